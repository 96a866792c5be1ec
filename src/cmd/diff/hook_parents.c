/* hook_parents - the revisions that a merge or a push joins, and the downgrades of each */
#include "cmd/diff/hook_parents.h"

#include <stdlib.h>
#include <string.h>

#include "git/history.h"
#include "input/hook_range.h"
#include "io/input_file.h"
#include "yaml/source.h"

#define ASK_GIT(arena, ...) git_ask(&hook_repository, (const char *[]){__VA_ARGS__, NULL}, arena)

extern char **environ;

/* ---- the commits that are merged ---- */

/* Adds the hash that follows `prefix`, if a text begins like that. */
static void add_hash_after(const char *prefix, const char *text, struct arena *a, word_list *ret)
{
	if (strncmp(text, prefix, strlen(prefix)) != 0)
		return;
	const char *hash = text + strlen(prefix);
	const size_t len = strspn(hash, "0123456789abcdef");

	if (len)
		word_list_add_once(ret, arena_strndup(a, hash, len));
}

/* Adds the hashes in a file that git keeps during a merge. */
static void read_merge_file(const char *name, const char *prefix, struct arena *a, word_list *ret)
{
	const char *path = ASK_GIT(a, "rev-parse", "--git-path", name), *why;
	CLEANUP(source_release) struct source file = {0};
	size_t at = 0, len;

	if (!path || !input_file_read(&file, path, &why))
		return;
	for (const char *line; (line = source_next_line(&file, &at, &len));)
		add_hash_after(prefix, line, a, ret);
}

/* While `git merge` itself runs the hook, there is no MERGE_HEAD yet. */
static void list_merged_commits(struct arena *a, word_list *ret)
{
	for (char **variable = environ; variable && *variable; variable++)
		add_hash_after("GITHEAD_", *variable, a, ret);
	read_merge_file("MERGE_HEAD", "", a, ret);
}

/* Returns the name of a branch at a commit, or else its short hash. NULL: it doesn't exist. */
static const char *name_commit(const char *hash, struct arena *a)
{
	const char *branch = ASK_GIT(a, "for-each-ref", "--format=%(refname:short)", "--sort=-refname",
	                             "--points-at", hash, "refs/heads", "refs/remotes");

	return branch && *branch && *branch != '-' ? branch : git_commit_of(&hook_repository, hash, a);
}

/* ---- remotes ---- */

/* Returns the remote of the current branch, or else origin, or else the first one. */
static const char *find_usual_remote(const word_list *remotes, struct arena *a)
{
	const char *branch = ASK_GIT(a, "symbolic-ref", "--quiet", "--short", "HEAD");
	const char *own = ASK_GIT(a, "config",
	                          arena_printf(a, "branch.%s.remote", branch ? branch : ""));

	if (own && word_list_has(remotes, own))
		return own;
	return word_list_has(remotes, "origin") ? "origin" : *remotes->at;
}

/* Lists the remotes with a branch at a commit, or else past it, or else the usual remote. */
static void list_remotes_of(const char *commit, struct arena *a, word_list *ret)
{
	static const char *const relations[] = {"--points-at", "--contains"};
	CLEANUP(vec_release) word_list remotes = {0};

	git_list(&hook_repository, (const char *[]){"remote", NULL}, a, &remotes);
	for (size_t i = 0; i < COUNT_OF(relations) && !ret->len; i++)
		VEC_EACH(remote, &remotes) {
			const char *branches = arena_printf(a, "refs/remotes/%s", *remote);
			const char *found = ASK_GIT(a, "for-each-ref", relations[i], commit, branches);

			if (found && *found)
				vec_push(ret, *remote);
		}
	if (!ret->len && remotes.len)
		vec_push(ret, find_usual_remote(&remotes, a));
}

static const char *find_remote_branch(const char *remote, const char *branch, struct arena *a)
{
	return git_commit_of(&hook_repository, arena_printf(a, "refs/remotes/%s/%s", remote, branch),
	                     a);
}

/* Only a clone knows the remote's HEAD. Without it, a lone main or master is taken. */
static const char *find_default_branch(struct hook_parents *p, const char *remote)
{
	const char *head = find_remote_branch(remote, "HEAD", &p->arena);

	if (head)
		return head;
	const char *main_branch = find_remote_branch(remote, "main", &p->arena);
	const char *master = find_remote_branch(remote, "master", &p->arena);

	if (!main_branch != !master)
		return master ? master : main_branch;
	p->remote_without_head = remote;
	return NULL;
}

/* ---- parents and the sides that they are merged with ---- */

static void add_other_side(struct hook_parents *p, struct hook_parent *parent, const char *side,
                           const char *published)
{
	const char *base = git_merge_base(&hook_repository, parent->revision, side, &p->arena);

	if (base)
		vec_push(&parent->other_sides, (struct other_side){side, base, published});
}

/* Adds what a default branch has now, or had when the incoming side last took from it. */
static void add_incoming_side(struct hook_parents *p, struct hook_parent *parent, const char *side)
{
	CLEANUP(vec_release) word_list remotes = {0};

	list_remotes_of(side, &p->arena, &remotes);
	VEC_EACH(remote, &remotes) {
		const char *head = find_default_branch(p, *remote);
		const char *taken = head ? git_merge_base(&hook_repository, side, head, &p->arena) : NULL;

		if (head)
			add_other_side(p, parent, side, head);
		if (taken && strcmp(taken, head) != 0)
			add_other_side(p, parent, side, taken);
	}
}

/* Adds a parent, unless our side has all of its history. */
static void add_incoming_parent(struct hook_parents *p, const char *hash)
{
	const char *ours = p->all.at->revision;
	struct hook_parent parent = {
		.revision = name_commit(hash, &p->arena),
		.merge_base = git_merge_base(&hook_repository, ours, hash, &p->arena),
	};

	if (!parent.revision || ASK_GIT(&p->arena, "merge-base", "--is-ancestor", hash, ours))
		return;
	add_other_side(p, &parent, ours, NULL);
	vec_push(&p->all, parent);
}

/* A squashed branch brings its downgrades, but is no parent: a later merge can take the rest. */
static void find_parents_of_commit(struct hook_parents *p)
{
	CLEANUP(vec_release) word_list merged = {0}, squashed = {0};

	list_merged_commits(&p->arena, &merged);
	VEC_EACH(hash, &merged)
		add_incoming_parent(p, *hash);
	VEC_EACH(parent, &p->all)
		ARRAY_EACH(other, p->all.at + 1, p->all.len - 1)
			if (other != parent)
				add_incoming_side(p, parent, other->revision);
	read_merge_file("SQUASH_MSG", "commit ", &p->arena, &squashed);
	if (squashed.len)
		add_incoming_side(p, p->all.at, *squashed.at);
}

/* The pushed commits can have merged the default branch, or be rebased onto it. */
static void find_parents_of_push(struct hook_parents *p, const char *remote, const char *pushed)
{
	const char *head = find_default_branch(p, remote);
	const char *taken = head ? git_merge_base(&hook_repository, pushed, head, &p->arena) : NULL;

	if (!taken)
		return;
	add_other_side(p, p->all.at, head, NULL);
	if (strcmp(taken, head) != 0)
		add_other_side(p, p->all.at, taken, NULL);
	add_incoming_parent(p, taken);
}

void hook_parents_find(const char *revision, const char *base, struct hook_parents *ret)
{
	const char *remote = getenv("PRE_COMMIT_REMOTE_NAME");

	vec_push(&ret->all, (struct hook_parent){.revision = base});
	if (strcmp(revision, "HEAD") != 0)
		return;
	if (hook_is_of_commit())
		find_parents_of_commit(ret);
	else if (hook_has_range() && remote)
		find_parents_of_push(ret, remote, getenv("PRE_COMMIT_TO_REF"));
}

void hook_parents_release(struct hook_parents *p)
{
	VEC_EACH(parent, &p->all)
		vec_free(&parent->other_sides);
	vec_free(&p->all);
	arena_release(&p->arena);
}
