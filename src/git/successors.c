/* successors - finds out what has become of a file that no longer exists */
#include "git/successors.h"

#include <sys/stat.h>

#include "base/path.h"
#include "git/git.h"

#define MAX_FOLLOWED 20 /* former names of one file */

struct successor_search {
	struct git_repository repository;
	struct arena *arena;
	unsigned followed;
	word_list *ret;
};

static bool may_be_part_of(const char *added, const char *path)
{
	return git_is_yaml_file(added) == git_is_yaml_file(path) && *added != '.' &&
	       !strstr(added, "/.");
}

/* Runs a command with --name-status. Returns whether it removes the file, with its new paths. */
static bool list_new_paths(struct successor_search *s, const char *const *arguments,
                           const char *path, word_list *ret)
{
	CLEANUP(vec_release) word_list words = {0};
	bool is_removed = false;

	git_list(&s->repository, arguments, s->arena, &words);
	for (size_t i = 0; i + 1 < words.len; i += *words.at[i] == 'R' ? 3 : 2) {
		const char status = *words.at[i];
		const bool is_own = !strcmp(words.at[i + 1], path);

		is_removed |= is_own && (status == 'R' || status == 'D');
		if (status == 'R' && is_own && i + 2 < words.len)
			vec_push(ret, words.at[i + 2]);
		else if (status == 'A' && may_be_part_of(words.at[i + 1], path))
			vec_push(ret, words.at[i + 1]);
	}
	if (!is_removed)
		vec_clear(ret);
	return is_removed;
}

/* Looks in the index, in the file's last commit, and among the files that git doesn't track. */
static bool find_new_paths(struct successor_search *s, const char *path, word_list *ret)
{
	const char *const staged[] = {"diff-index",    "--cached", "-M", "-z",
	                              "--name-status", "HEAD",     "--", NULL};
	CLEANUP(vec_release) word_list last = {0};

	if (list_new_paths(s, staged, path, ret))
		return true;
	git_list(&s->repository, (const char *[]){"rev-list", "-1", "HEAD", "--", path, NULL}, s->arena,
	         &last);
	if (!last.len)
		return false;
	const char *commit = arena_strndup(s->arena, *last.at, strcspn(*last.at, "\n"));
	const char *const committed[] = {"diff-tree",      "-r",   "-m", "-M", "-z", "--name-status",
	                                 "--no-commit-id", commit, NULL};

	if (list_new_paths(s, committed, path, ret))
		return true;
	git_list(&s->repository,
	         (const char *[]){"ls-files", "-z", "--others", "--exclude-standard", NULL}, s->arena,
	         ret);
	VEC_KEEP(added, ret, may_be_part_of(*added, path));
	return true;
}

static bool follow_file(struct successor_search *s, const char *path)
{
	CLEANUP(vec_release) word_list new_paths = {0};
	struct stat st;

	if (s->followed++ >= MAX_FOLLOWED || !find_new_paths(s, path, &new_paths))
		return false;
	VEC_EACH(new_path, &new_paths) {
		const char *whole = arena_printf(s->arena, "%s/%s", s->repository.top, *new_path);

		if (lstat(whole, &st) == 0)
			vec_push(s->ret, whole);
		else
			follow_file(s, *new_path);
	}
	return true;
}

bool git_find_successors(const char *inside, const char *gone, struct arena *a, word_list *ret)
{
	struct successor_search s = {.arena = a, .ret = ret};
	CLEANUP(sb_release) struct strbuf why = {0};

	if (!git_repository_of(inside, a, &s.repository, &why))
		return false;
	const char *path = path_relative_to(gone, s.repository.top);

	return path && follow_file(&s, path);
}
