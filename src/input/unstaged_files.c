/* unstaged_files - finds the files that a placement uses, but that the commit would lack */
#include "input/unstaged_files.h"

#include <string.h>
#include <sys/stat.h>

#include "base/path.h"
#include "base/repository.h"
#include "base/text.h"
#include "input/hook_range.h"

/* A file or a link that the index must have. */
struct used_path {
	const char *path;            /* from the top of the repository */
	const struct inclusion *use; /* NULL for the placement itself */
};

struct used_paths {
	struct git_repository repository;
	VEC(struct used_path) all;
	struct arena arena;
};

/* Adds a file, unless it is in a submodule or outside of the repository. */
static void add_used_path(struct used_paths *u, const char *name, const struct inclusion *use)
{
	CLEANUP(free_pointer) char *folder = path_directory(name);
	CLEANUP(free_pointer) char *top = folder ? repository_above(folder) : NULL;

	if (!top || strcmp(top, u->repository.top) != 0)
		return;
	const char *whole = arena_printf(&u->arena, "%s/%s", folder, path_file_name(name));
	const char *path = path_relative_to(whole, top);

	if (path)
		vec_push(&u->all, (struct used_path){path, use});
}

/* Adds an included file, and the links that lead to it. */
static void add_paths_of_inclusion(struct used_paths *u, const struct source *loaded,
                                   const struct inclusion *use)
{
	CLEANUP(free_pointer) char *parent = path_real(source_file(loaded, use->parent)->name);
	CLEANUP(free_pointer) char *real = path_real(source_file(loaded, use->number)->name);
	struct stat st;

	if (!parent || !real)
		return;
	char *way = arena_printf(&u->arena, "%.*s%s", (int)(path_file_name(parent) - parent), parent,
	                         use->written);

	for (; *way; *strrchr(way, '/') = '\0')
		if (lstat(way, &st) == 0 && S_ISLNK(st.st_mode))
			add_used_path(u, way, use);
	add_used_path(u, real, use);
}

/* Runs a command, which ends with NULL, on the used paths. */
static bool list_among_used(struct used_paths *u, const char *const *command, word_list *ret)
{
	CLEANUP(vec_release) word_list words = {0};

	for (; *command; command++)
		vec_push(&words, *command);
	VEC_EACH(used, &u->all)
		vec_push(&words, used->path);
	vec_push(&words, NULL);
	return git_list(&u->repository, words.at, &u->arena, ret);
}

/* Keeps the paths that the commit would lack. `git add --intent-to-add` doesn't stage a file. */
static void keep_unstaged_paths(struct used_paths *u)
{
	static const char *const in_index[] = {"ls-files", "-z", "--", NULL};
	static const char *const only_intended[] = {
		"diff", "--name-only", "-z", "--no-renames", "--diff-filter=A", "--", NULL,
	};
	CLEANUP(vec_release) word_list tracked = {0}, intended = {0};

	if (!list_among_used(u, in_index, &tracked) || !list_among_used(u, only_intended, &intended))
		vec_clear(&u->all);
	VEC_KEEP(used, &u->all,
	         !word_list_has(&tracked, used->path) || word_list_has(&intended, used->path));
}

/* Returns where a file names another, outside of comments. */
static struct src_pos find_written_path(const struct source *parent, const char *written)
{
	size_t at = 0, len;
	const char *text;

	for (uint32_t line = 1; (text = source_next_line(parent, &at, &len)); line++)
		for (size_t i = 1; i < len && text[i - 1] != '#'; i++)
			if (strchr(" [,\"'", text[i - 1]) && !strncmp(text + i, written, strlen(written)))
				return (struct src_pos){line, (uint32_t)utf8_count(text, i) + 1,
				                        pos_width(utf8_count(written, strlen(written))),
				                        parent->file};
	return (struct src_pos){.file = parent->file};
}

static void report_unstaged_path(struct used_paths *u, const struct source *loaded,
                                 const struct used_path *used, struct diag_list *diags)
{
	const char *const ask[] = {"--no-literal-pathspecs", "check-ignore", "--", used->path, NULL};
	const char *const words[] = {used->path, NULL};
	const char *quoted = TEXT(&u->arena, sb_add_shell_words, words);
	const char *dashes = *used->path == '-' ? "-- " : "";
	const struct src_pos pos = find_written_path(source_file(loaded, used->use->parent),
	                                             used->use->written);
	const bool is_ignored = git_ask(&u->repository, ask, &u->arena);
	struct diag *d = diag_error(diags, "FL080", pos, "'%s' isn't in the commit%s", used->path,
	                            is_ignored ? ", because git ignores it" : "");

	diag_hint(diags, d, "git add %s%s%s", is_ignored ? "-f " : "", dashes, quoted);
}

/* Finds none for a placement that isn't part of the commit itself. */
static void find_unstaged_paths(struct used_paths *u, const struct source *loaded)
{
	size_t n;
	const struct inclusion *uses = source_inclusions(loaded, &n);

	add_used_path(u, loaded->name, NULL);
	if (!u->all.len)
		return;
	ARRAY_EACH(use, uses, n)
		add_paths_of_inclusion(u, loaded, use);
	keep_unstaged_paths(u);
	if (u->all.len && !u->all.at->use)
		vec_clear(&u->all);
}

bool unstaged_files_refuse(const struct source *loaded, struct diag_list *diags,
                           struct model **model)
{
	if (!hook_is_of_commit() || loaded->not_on_disk || source_nfiles(loaded) == 1)
		return false;
	CLEANUP(free_pointer) char *here = path_real(".");
	CLEANUP(free_pointer) char *top = here ? repository_above(here) : NULL;
	struct used_paths u = {.repository = {.top = top, .set = true}};

	if (top)
		find_unstaged_paths(&u, loaded);
	VEC_EACH(used, &u.all)
		report_unstaged_path(&u, loaded, used, diags);
	if (u.all.len) {
		model_free(*model);
		*model = NULL;
	}
	vec_free(&u.all);
	arena_release(&u.arena);
	return !*model;
}
