/*
 * hook_range - the revisions between which a hook judges changes
 *
 * A commit or a merge is compared with HEAD. Before a push and with --from-ref, pre-commit names a
 * range of commits, whose changes begin at the merge base of its ends.
 */
#ifndef INPUT_HOOK_RANGE_H
#define INPUT_HOOK_RANGE_H

#include "git/git.h"

/* Hooks run at the top of the repository, so git's variables, such as its index, are right. */
extern const struct git_repository hook_repository;

/* These return whether a hook judges commits that exist, or the one that is staged. */
bool hook_has_range(void);
bool hook_is_of_commit(void);
/* Returns whether the staged commit may change a file. */
bool hook_changes_file(const char *path);
/* Returns whether a file had other contents at `base`, or at HEAD for NULL. A new one had none. */
bool hook_modifies_file(const char *base, const char *path);

struct hook_range {
	const char *base;
	const char *tip; /* the end of a range, if the working tree differs from it; otherwise NULL */
};

/*
 * Returns what a revision on the command line stands for: itself, unless it is "HEAD" and
 * pre-commit runs for a range. `revision` may be NULL. New texts belong to the arena.
 */
struct hook_range hook_range_of(const char *revision, struct arena *a);

#endif
