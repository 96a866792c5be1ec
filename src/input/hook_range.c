/* hook_range - the revisions between which a hook judges changes */
#include "input/hook_range.h"

#include <stdlib.h>
#include <string.h>

#include "git/git.h"
#include "io/environment.h"

/* Returns the first line that git prints, or NULL if it fails. */
static const char *ask_git(const char *const *arguments, struct arena *a)
{
	/* pre-commit runs hooks at the top of the repository, so git's variables are right */
	const struct git_repository here = {.top = ".", .set = true};
	CLEANUP(sb_release) struct strbuf out = {0}, why = {0};

	if (!git_run(&here, arguments, &out, &why))
		return NULL;
	return arena_strndup(a, sb_text(&out), strcspn(sb_text(&out), "\n"));
}

static const char *abbreviate_revision(const char *revision, struct arena *a)
{
	const char *hash = ask_git((const char *[]){"rev-parse", "--short", revision, NULL}, a);

	return hash ? hash : revision;
}

static bool is_revision_name(const char *text)
{
	return text && *text && *text != '-';
}

struct hook_range hook_range_of(const char *revision, struct arena *a)
{
	const char *from = getenv("PRE_COMMIT_FROM_REF"), *to = getenv("PRE_COMMIT_TO_REF");
	const bool has_range = hook_is_pre_commit() && is_revision_name(from) && is_revision_name(to);

	if (!has_range || !revision || strcmp(revision, "HEAD") != 0)
		return (struct hook_range){.base = revision};
	const char *base = ask_git((const char *[]){"merge-base", from, to, NULL}, a);
	const bool is_checked_out =
		ask_git((const char *[]){"diff", "--quiet", "--no-ext-diff", to, "--", NULL}, a);

	/* without a merge base, as in a shallow clone, pre-commit also compares the two ends */
	return (struct hook_range){
		.base = base ? abbreviate_revision(base, a) : from,
		.tip = is_checked_out ? NULL : abbreviate_revision(to, a),
	};
}

/* ---- the remote's default branch ---- */

static bool has_revision(const char *name, struct arena *a)
{
	return ask_git((const char *[]){"rev-parse", "--quiet", "--verify", name, NULL}, a);
}

/* Returns the remote of the current branch, or else origin, or else the first one. */
static const char *find_usual_remote(struct arena *a)
{
	const char *branch = ask_git(
		(const char *[]){"symbolic-ref", "--quiet", "--short", "HEAD", NULL}, a);
	const char *key = arena_printf(a, "branch.%s.remote", branch ? branch : "");
	const char *own = ask_git((const char *[]){"config", key, NULL}, a);

	if (own && strcmp(own, ".") != 0)
		return own;
	if (ask_git((const char *[]){"config", "remote.origin.url", NULL}, a))
		return "origin";
	return ask_git((const char *[]){"remote", NULL}, a);
}

static const char *find_remote_of_hook(struct arena *a)
{
	if (hook_is_pre_commit() && getenv("PRE_COMMIT_FROM_REF")) /* a push, or --from-ref */
		return getenv("PRE_COMMIT_REMOTE_NAME");
	if (hook_is_git() && (hook_is_of_merge() || has_revision("MERGE_HEAD", a)))
		return find_usual_remote(a);
	return NULL;
}

/* Only a clone knows the remote's HEAD. Without it, a lone main or master is taken. */
static const char *find_default_branch(const char *remote, struct arena *a)
{
	const char *head = arena_printf(a, "refs/remotes/%s/HEAD", remote);
	const char *usual[] = {arena_printf(a, "refs/remotes/%s/main", remote),
	                       arena_printf(a, "refs/remotes/%s/master", remote)};

	if (has_revision(head, a))
		return head;
	const bool has_master = has_revision(usual[1], a);

	return has_revision(usual[0], a) != has_master ? usual[has_master] : NULL;
}

struct hook_upstream hook_upstream_of(const char *revision, struct arena *a)
{
	const char *remote = strcmp(revision, "HEAD") ? NULL : find_remote_of_hook(a);

	if (!is_revision_name(remote))
		return (struct hook_upstream){.remote = NULL};
	return (struct hook_upstream){remote, find_default_branch(remote, a)};
}
