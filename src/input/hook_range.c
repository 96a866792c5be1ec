/* hook_range - the revisions between which a hook judges changes */
#include "input/hook_range.h"

#include <stdlib.h>
#include <string.h>

#include "git/history.h"
#include "io/environment.h"

const struct git_repository hook_repository = {.top = ".", .set = true};

static bool is_revision_name(const char *text)
{
	return text && *text && *text != '-';
}

bool hook_has_range(void)
{
	return hook_is_pre_commit() && is_revision_name(getenv("PRE_COMMIT_FROM_REF")) &&
	       is_revision_name(getenv("PRE_COMMIT_TO_REF"));
}

bool hook_is_of_commit(void)
{
	return (hook_is_git() || hook_is_pre_commit()) && !hook_has_range();
}

bool hook_changes_file(const char *path)
{
	const char *const compare[] = {"diff", "--quiet", "--no-ext-diff", "HEAD", "--", path, NULL};
	CLEANUP(arena_release) struct arena texts = {0};

	return !git_ask(&hook_repository, compare, &texts);
}

bool hook_modifies_file(const char *base, const char *path)
{
	const char *const list[] = {
		"diff", "--name-only", "--diff-filter=M", base ? base : "HEAD", "--", path, NULL};
	CLEANUP(arena_release) struct arena texts = {0};
	const char *modified = git_ask(&hook_repository, list, &texts);

	return modified && *modified;
}

struct hook_range hook_range_of(const char *revision, struct arena *a)
{
	const char *from = getenv("PRE_COMMIT_FROM_REF"), *to = getenv("PRE_COMMIT_TO_REF");

	if (!hook_has_range() || !revision || strcmp(revision, "HEAD") != 0)
		return (struct hook_range){.base = revision};
	const char *const compare[] = {"diff", "--quiet", "--no-ext-diff", to, "--", NULL};
	const char *base = git_merge_base(&hook_repository, from, to, a);

	/* without a merge base, as in a shallow clone, pre-commit also compares the two ends */
	struct hook_range range = {.base = base ? base : from};

	if (!git_ask(&hook_repository, compare, a)) {
		const char *tip = git_commit_of(&hook_repository, to, a);

		range.tip = tip ? tip : to;
	}
	return range;
}
