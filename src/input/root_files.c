/* root_files - explains why a team's file doesn't load alone, by the files that include it */
#include "input/root_files.h"

#include <dirent.h>
#include <sys/stat.h>

#include "base/path.h"
#include "base/prose.h"
#include "base/repository.h"
#include "base/text.h"
#include "git/git.h"
#include "io/input_file.h"
#include "loader/load_quietly.h"
#include "loader/loader.h"
#include "model/model.h"
#include "words/phrases.h"

enum { ROOTS_NAMED = 3 };

/* A placement that includes others, or that has a topology for others. */
struct nearby_placement {
	const char *path; /* real, like those in `parts` */
	word_list parts;
	bool is_valid;
};

/* ---- finding them ---- */

static bool mentions_key(const struct source *file, const char *key)
{
	for (const char *at = file->text; at && (at = strstr(at, key)); at++)
		if (at[strlen(key) + strspn(at + strlen(key), "\"' ")] == ':')
			return true;
	return false;
}

static void add_nearby_placement(struct root_files *r, const char *folder, const char *name)
{
	CLEANUP(source_release) struct source file = {0};
	struct nearby_placement p = {.path = arena_printf(&r->arena, "%s/%s", folder, name)};
	const char *why;
	struct stat st;

	if (!git_is_yaml_file(name) || lstat(p.path, &st) != 0 || !S_ISREG(st.st_mode) ||
	    !input_file_read(&file, p.path, &why) || !load_is_placement_file(&file) ||
	    (!mentions_key(&file, "include") && mentions_key(&file, "services")))
		return;
	struct model *m = load_quietly(&file);

	p.is_valid = m;
	model_free(m);
	for (size_t i = 1; i < source_nfiles(&file); i++) {
		CLEANUP(free_pointer) char *real = path_real(source_file(&file, i)->name);

		if (real)
			vec_push(&p.parts, arena_strdup(&r->arena, real));
	}
	if (p.is_valid || p.parts.len)
		vec_push(&r->all, p);
}

static bool search_repository(struct root_files *r, const char *top)
{
	static const char *const list[] = {"ls-files", "-zco", "--exclude-standard", NULL};
	CLEANUP(vec_release) word_list names = {0};

	if (!git_list(&(struct git_repository){.top = top}, list, &r->arena, &names))
		return false;
	VEC_EACH(name, &names)
		add_nearby_placement(r, top, *name);
	return true;
}

static void search_one_folder(struct root_files *r, const char *folder)
{
	DIR *entries = opendir(folder);

	if (!entries)
		return;
	for (const struct dirent *entry; (entry = readdir(entries));)
		add_nearby_placement(r, folder, entry->d_name);
	closedir(entries);
}

/* Searches a directory, and those above it up to the working directory. It shortens `folder`. */
static void search_upward(struct root_files *r, char *folder)
{
	CLEANUP(free_pointer) char *here = path_real(".");

	search_one_folder(r, folder);
	while (here && strchr(folder, '/') && path_relative_to(folder, here)) {
		*strrchr(folder, '/') = '\0';
		search_one_folder(r, folder);
	}
}

static int by_placement_path(const void *a, const void *b)
{
	const struct nearby_placement *x = a, *y = b;

	return strcmp(x->path, y->path);
}

static void find_nearby_placements(struct root_files *r, const char *real)
{
	CLEANUP(free_pointer) char *folder = path_directory(real);
	CLEANUP(free_pointer) char *top = folder ? repository_above(folder) : NULL;

	if (!folder || (r->searched && !strcmp(r->searched, top ? top : folder)))
		return;
	root_files_release(r);
	r->searched = arena_strdup(&r->arena, top ? top : folder);
	if (!top || !search_repository(r, top))
		search_upward(r, folder);
	vec_sort(&r->all, by_placement_path);
}

void root_files_release(struct root_files *r)
{
	VEC_EACH(p, &r->all)
		vec_free(&p->parts);
	vec_free(&r->all);
	arena_release(&r->arena);
	*r = (struct root_files){.searched = NULL};
}

/* ---- which of them belong to a file ---- */

static bool is_root_file(const struct root_files *r, const struct nearby_placement *p)
{
	VEC_EACH(other, &r->all)
		if (other != p && word_list_has(&other->parts, p->path))
			return false;
	return true;
}

static bool includes_neighbor(const struct nearby_placement *p, const char *real)
{
	const size_t len = (size_t)(path_file_name(real) - real);

	VEC_EACH(part, &p->parts)
		if (!strncmp(*part, real, len) && !strchr(*part + len, '/') && strcmp(*part, real) != 0)
			return true;
	return false;
}

void root_files_list_includers(struct root_files *r, const char *path, struct arena *arena,
                               word_list *ret)
{
	CLEANUP(free_pointer) char *real = path_real(path);

	if (!real)
		return;
	find_nearby_placements(r, real);
	VEC_EACH(p, &r->all)
		if (word_list_has(&p->parts, real) && is_root_file(r, p))
			word_list_add_once(ret, arena_strdup(arena, p->path));
}

bool root_files_include_neighbor(struct root_files *r, const char *path)
{
	CLEANUP(free_pointer) char *real = path_real(path);

	if (!real)
		return false;
	find_nearby_placements(r, real);
	VEC_EACH(p, &r->all)
		if (includes_neighbor(p, real))
			return true;
	return false;
}

static void add_root_name(struct root_files *r, const struct nearby_placement *p, word_list *ret)
{
	CLEANUP(free_pointer) char *here = path_real(".");
	CLEANUP(free_pointer) char *name = here ? path_from(p->path, here) : NULL;

	if (is_root_file(r, p))
		word_list_add_once(ret, name ? arena_strdup(&r->arena, name) : p->path);
}

/* ---- the message ---- */

static bool is_about_unknown_name(const struct diag *d)
{
	return text_is_any_of(d->code, "FL030", "FL034", "FL050", "FL072");
}

/* Returns whether all errors are about domains, levels, systems or services that are missing. */
static bool lacks_only_names(const struct diag_list *diags)
{
	DIAG_EACH(d, diags)
		if (d->severity == SEVERITY_ERROR && !is_about_unknown_name(d))
			return false;
	return diags->errors;
}

/* Keeps the first error, and gives it another message. */
static struct diag *keep_one_error(struct diag_list *diags, const char *message)
{
	DIAG_REMOVE(d, diags, d->severity != SEVERITY_ERROR);
	struct diag *d = diags->all.at[0];

	diags->all.len = diags->errors = 1;
	diags->dropped = 0;
	*d = (struct diag){.code = d->code, .severity = d->severity, .pos = d->pos, .message = message};
	return d;
}

static void report_part_of(const word_list *roots, struct diag_list *diags)
{
	const char *names = TEXT(&diags->arena, sb_add_names, roots->at, ROOTS_NAMED, roots->len);
	const char *message = TEXT(&diags->arena, sb_add_phrase, NULL,
	                           "this file is only a part of {text %s}", names);

	diag_hint(diags, keep_one_error(diags, message), "open or check %s instead", *roots->at);
}

static void report_without_root(struct root_files *r, const char *real, struct diag_list *diags)
{
	CLEANUP(vec_release) word_list roots = {0};
	struct diag *d = keep_one_error(diags, "no file includes this one, so it has no topology");

	VEC_EACH(p, &r->all)
		if (includes_neighbor(p, real))
			add_root_name(r, p, &roots);
	if (roots.len && roots.len <= ROOTS_NAMED)
		diag_hint(diags, d, "add it to 'include' in %s",
		          TEXT(&r->arena, sb_add_list, roots.at, roots.len, " or "));
	else
		diag_hint(diags, d, "list it and the topology under 'include' in a root file");
}

void root_files_explain(struct root_files *r, const struct source *part, struct diag_list *diags)
{
	if (part->not_on_disk || part->is_imported || !lacks_only_names(diags))
		return;
	CLEANUP(free_pointer) char *real = path_real(part->name);
	CLEANUP(vec_release) word_list roots = {0};
	const bool has_only_services = source_nfiles(part) == 1 && !mentions_key(part, "levels");

	if (!real || mentions_key(part, "topology"))
		return;
	find_nearby_placements(r, real);
	VEC_EACH(p, &r->all)
		if (word_list_has(&p->parts, real) && (p->is_valid || has_only_services))
			add_root_name(r, p, &roots);
	if (roots.len)
		report_part_of(&roots, diags);
	else if (has_only_services && r->all.len)
		report_without_root(r, real, diags);
}
