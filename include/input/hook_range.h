/*
 * hook_range - the revisions between which a hook judges changes
 *
 * A commit or a merge is compared with HEAD. Before a push and with --from-ref, pre-commit names a
 * range of commits, whose changes begin at the merge base of its ends.
 */
#ifndef INPUT_HOOK_RANGE_H
#define INPUT_HOOK_RANGE_H

#include "base/mem.h"

struct hook_range {
	const char *base;
	const char *tip; /* the end of a range, if the working tree differs from it; otherwise NULL */
};

/*
 * Returns what a revision on the command line stands for: itself, unless it is "HEAD" and
 * pre-commit runs for a range. `revision` may be NULL. New texts belong to the arena.
 */
struct hook_range hook_range_of(const char *revision, struct arena *a);

/* What the team has accepted already. */
struct hook_upstream {
	const char *remote;   /* NULL unless a hook runs for a merge or a push, and there is a remote */
	const char *revision; /* of its default branch; NULL if that is unknown */
};

/* Like hook_range_of(), it only applies to "HEAD". Texts belong to the arena. */
struct hook_upstream hook_upstream_of(const char *revision, struct arena *a);

#endif
