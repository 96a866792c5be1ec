/*
 * analysed - a model with an engine and an analysis, either of the healthy state or after some
 * actions
 *
 *	struct analysed f;
 *	analysed_after(&f, yaml, "kill a then cut b c");
 *	struct state *s = analysed_after_failures(&f, places, n);
 *	bool broken = analysed_breaks(&f, s, shard, TARGET_WRITES);
 *	state_free(s);
 *	analysed_end(&f);
 */
#ifndef TESTS_ANALYSED_H
#define TESTS_ANALYSED_H

#include "analysis/survive/survive.h"
#include "lib/randoms.h"

struct analysed {
	struct model *model;
	struct engine *engine;
	struct state *start;       /* NULL for the healthy state */
	struct analysis *analysis;
	struct strbuf yaml, actions;
};

/* Both end the running test if the text can't be parsed. */
void analysed_healthy(struct analysed *f, const char *yaml);
void analysed_after(struct analysed *f, const char *yaml, const char *actions);
/*
 * Creates a random model that depends only on the seed. With `after`, up to three random steps are
 * taken first. The second function creates a model without dependencies.
 */
void analysed_random(struct analysed *f, struct rng *r, bool after);
void analysed_random_alone(struct analysed *f, struct rng *r, bool after);
void analysed_end(struct analysed *f);

/* Returns the state after these places failed at once. The caller frees it. */
struct state *analysed_after_failures(const struct analysed *f, const place_id *dead, uint32_t n);
/* Returns whether the target holds at the start but not in `s`. */
bool analysed_breaks(const struct analysed *f, const struct state *s, uint32_t shard, enum target target);
/* Returns whether the target holds at the start, and after an empty step. */
bool analysed_holds(const struct analysed *f, uint32_t shard, enum target target);
/*
 * Returns whether killing the place would change anything: it isn't killed yet, and neither is
 * everything in it.
 */
bool analysed_can_fail(const struct analysed *f, place_id p);

/* Accepts "shared" too. */
uint8_t analysed_level(const struct model *m, const char *name);
/* Ends the running test and prints the seed, the model and the actions. */
_Noreturn void analysed_fail(const struct analysed *f, uint64_t seed, const char *what);

#endif
