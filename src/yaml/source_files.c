/* source_files - the files that are loaded with a main file, and the inclusions between them */
#include "base/mem.h"
#include "yaml/source.h"

/* ---- the other files that belong to a source, and the inclusions between them ---- */

/* Returns the list of files and creates it if necessary. */
static struct source_files *source_files_of(struct source *s)
{
	if (!s->files)
		s->files = xcalloc(1, sizeof(*s->files));
	return s->files;
}

size_t source_nfiles(const struct source *s)
{
	return 1 + (s->files ? s->files->all.len : 0);
}

const struct source *source_file(const struct source *s, size_t file)
{
	return file && s->files && file <= s->files->all.len ? &s->files->all.at[file - 1]->source : s;
}

struct other_source *source_add(struct source *s, const struct other_source *file)
{
	struct source_files *files = source_files_of(s);
	struct other_source *kept = xmalloc(sizeof(*kept));

	*kept = *file;
	vec_push(&files->all, kept);
	kept->source.file = (uint16_t)files->all.len;
	kept->source.name = arena_strdup(&files->arena, file->source.name);
	return kept;
}

void source_set_text(struct source *s, const char *text, size_t len)
{
	struct source_files *files = s->files;
	const char *name = s->name;

	s->files = NULL;
	source_release(s);
	source_from_text(s, name, text, len);
	s->files = files;
}

/* ---- inclusions ---- */

const struct inclusion *source_inclusions(const struct source *s, size_t *ret_n)
{
	*ret_n = s->files ? s->files->inclusions.len : 0;
	return s->files ? s->files->inclusions.at : NULL;
}

bool *source_find_includers(const struct source *s, uint16_t file)
{
	bool *includes = xcalloc(MAX(source_nfiles(s), file + 1ul), sizeof(*includes));
	size_t n;
	const struct inclusion *all = source_inclusions(s, &n);

	includes[file] = true;
	for (bool has_grown = true; has_grown;) {
		has_grown = false;
		ARRAY_EACH(one, all, n)
			if (includes[one->number] && !includes[one->parent])
				has_grown = includes[one->parent] = true;
	}
	return includes;
}

void source_add_inclusion(struct source *s, uint16_t parent, const char *written,
                          uint16_t number)
{
	struct source_files *files = source_files_of(s);

	vec_push(&files->inclusions, (struct inclusion){parent, number,
	                                                arena_strdup(&files->arena, written)});
}

bool source_add_included(struct source *s, const struct inclusion *i, const char *name,
                         const char *text, size_t len)
{
	struct other_source file = {0};
	size_t next = source_nfiles(s);

	if (i->number > next || i->parent >= next || i->number >= MAX_FILES)
		return false;
	if (i->number == next) {
		source_from_text(&file.source, name, text, len);
		source_add(s, &file);
	}
	source_add_inclusion(s, i->parent, i->written, i->number);
	return true;
}

const struct source *source_add_export(struct source *s, struct source *file)
{
	if (source_nfiles(s) >= MAX_FILES) {
		source_release(file);
		return NULL;
	}
	file->is_export = true;
	return &source_add(s, &(struct other_source){.source = *file})->source;
}

/* ---- files that don't exist ---- */

const char *const *source_missing_files(const struct source *s, size_t *ret_n)
{
	*ret_n = s->files ? s->files->missing.len : 0;
	return s->files ? s->files->missing.at : NULL;
}

void source_add_missing_file(struct source *s, const char *path)
{
	struct source_files *files = source_files_of(s);

	vec_push(&files->missing, arena_strdup(&files->arena, path));
}
