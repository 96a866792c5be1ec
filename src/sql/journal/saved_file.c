/* saved_file - converts between a loaded file with its inclusions and its copy in a journal */
#include "sql/journal/saved_file.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "base/path.h"
#include "loader/loader.h"

bool saved_file_read(struct source *source, const char *path, const char **ret_why)
{
	struct stat st;

	*source = (struct source){0};
	*ret_why = "it is no file";
	if (*path != '/')
		return false;
	if (stat(path, &st))
		*ret_why = strerror(errno);
	else if (S_ISREG(st.st_mode))
		return source_read(source, path, ret_why);
	return false;
}

bool saved_file_is_placement(const struct saved_session *e)
{
	CLEANUP(source_release) struct source current = {0};
	const char *why;

	return saved_file_read(&current, e->about.path, &why) &&
	       load_is_placement_file(&current);
}

static void save_inclusions(struct saved_file *file, const struct source *source, struct arena *a)
{
	const struct inclusion *all = source_inclusions(source, &file->ninclusions);
	struct saved_inclusion *kept = arena_alloc(a, (file->ninclusions + 1) * sizeof(*kept));

	for (size_t i = 0; i < file->ninclusions; i++) {
		const struct source *other = source_file(source, all[i].number);

		kept[i] = (struct saved_inclusion){.parent = all[i].parent, .number = all[i].number,
		                                   .written = all[i].written,
		                                   .name = other->name, .text = other->text,
		                                   .len = other->len};
		sha256_hex(other->text, other->len, kept[i].hash);
	}
	file->inclusions = kept;
}

struct saved_file saved_file_from_source(const struct source *source, struct arena *a)
{
	struct saved_file file = {.name = source->name,
	                          .path = "",
	                          .text = source->text,
	                          .len = source->len,
	                          .usual_load = source->usual_load};
	CLEANUP(free_pointer) char *path = *source->name == '<' ? NULL : path_real(source->name);

	if (path)
		file.path = arena_strdup(a, path);
	save_inclusions(&file, source, a);
	return file;
}

void saved_file_set_hash(struct saved_file *file)
{
	if (!*file->hash)
		sha256_hex(file->text ? file->text : "", file->len, file->hash);
}

bool saved_file_add_inclusions(struct source *source, const struct saved_session *e,
                               const char **ret_why)
{
	ARRAY_EACH(k, e->inclusions, e->ninclusions) {
		struct inclusion inclusion = {(uint16_t)k->parent, (uint16_t)k->number, k->written};

		*ret_why = "an included file was too large to be saved";
		if (!k->text)
			return false;
		*ret_why = "the journal is damaged";
		if (k->parent > UINT16_MAX || k->number > UINT16_MAX ||
		    !source_add_included(source, &inclusion, k->name, k->text, k->len))
			return false;
	}
	return true;
}

bool saved_file_has_inclusions(const struct source *source, const struct saved_session *e)
{
	size_t n;
	const struct inclusion *all = source_inclusions(source, &n);
	bool same = n == e->ninclusions;

	for (size_t i = 0; same && i < n; i++) {
		const struct source *other = source_file(source, all[i].number);
		char hash[SHA256_HEX];

		same = all[i].parent == e->inclusions[i].parent &&
		       all[i].number == e->inclusions[i].number &&
		       !strcmp(all[i].written, e->inclusions[i].written) &&
		       !strcmp(sha256_hex(other->text, other->len, hash), e->inclusions[i].hash);
	}
	return same;
}

bool saved_file_is_unchanged(const struct source *source, const struct saved_session *e)
{
	char hash[SHA256_HEX];

	return !strcmp(sha256_hex(source->text, source->len, hash), e->about.hash) &&
	       saved_file_has_inclusions(source, e);
}

/* ---- names ---- */

const char *saved_file_name_from_here(const char *name, const char *path, struct arena *a)
{
	if (*path != '/' || path_leads_to(name, path))
		return name;
	CLEANUP(free_pointer) char *here = path_real(".");
	CLEANUP(free_pointer) char *relative = here ? path_from(path, here) : NULL;
	const bool is_shorter = relative && strlen(relative) < strlen(path);

	/* "-" and "<demo>" aren't files */
	return is_shorter && !strchr("-<", *relative) ? arena_strdup(a, relative) : path;
}

/* Returns the path of the file that `parent` includes as `written`, even if it has gone. */
static const char *path_of_inclusion(const char *parent, const char *written, struct arena *a)
{
	const int directory_len = (int)(path_file_name(parent) - parent);
	const char *joined = arena_printf(a, "%.*s%s", directory_len, parent, written);
	CLEANUP(free_pointer) char *real = path_real(joined);

	return real ? arena_strdup(a, real) : joined;
}

void saved_session_resolve_names(struct saved_session *e, struct arena *a)
{
	CLEANUP(vec_release) VEC(const char *) paths = {0}; /* by the number of the file */

	if (*e->about.path != '/')
		return;
	e->about.file = saved_file_name_from_here(e->about.file, e->about.path, a);
	vec_push(&paths, e->about.path);
	ARRAY_EACH(k, e->inclusions, e->ninclusions) {
		if (k->parent >= paths.len || k->number != paths.len)
			continue;
		const char *path = path_of_inclusion(paths.at[k->parent], k->written, a);

		k->name = saved_file_name_from_here(k->name, path, a);
		vec_push(&paths, path);
	}
}
