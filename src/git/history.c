/* history - finds commits, and names them by their short hashes */
#include "git/history.h"

const char *git_commit_of(const struct git_repository *r, const char *revision, struct arena *a)
{
	const char *const ask[] = {"rev-parse", "-q", "--verify", "--short", revision, NULL};

	return git_ask_once(r, ask, a);
}

const char *git_merge_base(const struct git_repository *r, const char *one, const char *other,
                           struct arena *a)
{
	const char *hash = git_ask_once(r, (const char *[]){"merge-base", one, other, NULL}, a);

	return hash ? git_commit_of(r, hash, a) : NULL;
}

const char *git_before_last_change(const char *revision, const word_list *files, struct arena *a)
{
	const char *const command[] = {"rev-list", "-1", "--first-parent", revision, "--"};
	CLEANUP(vec_release) word_list words = {0};
	CLEANUP(sb_release) struct strbuf why = {0};
	struct git_repository r;

	if (!git_repository_of(*files->at, a, &r, &why))
		return NULL;
	vec_append(&words, command, COUNT_OF(command));
	VEC_EACH(file, files) {
		const char *path = git_path_of(&r, *file, a);

		if (path)
			vec_push(&words, path);
	}
	vec_push(&words, NULL);
	const char *change = git_ask_once(&r, words.at, a);

	return change && *change ? git_commit_of(&r, arena_printf(a, "%s^", change), a) : NULL;
}
