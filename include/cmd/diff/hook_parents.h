/*
 * hook_parents - the revisions that a merge or a push joins, and the downgrades that each may bring
 *
 * The result must be no worse than any of them, apart from what another one has lowered since they
 * parted. Our own side has passed the hooks, or skipped them on purpose. For an incoming one, only
 * the default branch of its remote shows that somebody has accepted a downgrade.
 */
#ifndef CMD_DIFF_HOOK_PARENTS_H
#define CMD_DIFF_HOOK_PARENTS_H

#include "base/shell_words.h"

/* Another side, whose downgrades this commit only takes over. */
struct other_side {
	const char *side, *merge_base;
	const char *published; /* a revision that must have the downgrade, too; or NULL */
};

struct hook_parent {
	const char *revision;
	const char *merge_base; /* with the first parent; NULL for that one, or if there is none */
	VEC(struct other_side) other_sides;
};

struct hook_parents {
	VEC(struct hook_parent) all;     /* the first is our own side, and usually the only one */
	const char *remote_without_head; /* a remote whose default branch is unknown, or NULL */
	struct arena arena;
};

/*
 * Fills a zeroed `ret`. `revision` is that of the command line, and `base` what hook_range_of()
 * makes of it. Only "HEAD" in a hook can have further parents.
 */
void hook_parents_find(const char *revision, const char *base, struct hook_parents *ret);
void hook_parents_release(struct hook_parents *p);

#endif
