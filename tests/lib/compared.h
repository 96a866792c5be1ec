/* compared - runs `faultline diff` on two texts, without running the program */
#ifndef TESTS_COMPARED_H
#define TESTS_COMPARED_H

#include "diff/diff_result.h"

struct compared_files {
	struct compared_side {
		struct model *m;
		struct engine *engine;
		struct analysis *analysis;
		struct diag_list findings;
	} side[DIFF_SIDES];
	struct diff *diff;
};

enum compared_shards { CHECK_ALL_SHARDS, SKIP_UNCHANGED_SHARDS };

/* Ends the running test if a text can't be loaded. */
void compare_texts(const char *old, const char *new, enum compared_shards shards,
                   struct compared_files *ret);
void compared_files_release(struct compared_files *c);

#endif
