/*
 * shrink - reduces a failing random case to the smallest one that still fails
 *
 *	shrink(&plan, &actions, still_fails, context);
 */
#ifndef TESTS_SHRINK_H
#define TESTS_SHRINK_H

#include "lib/randoms.h"

/*
 * Returns whether the case fails. It returns false if the model is invalid or the actions name
 * missing items.
 */
typedef bool (*fails_fn)(const struct plan *p, const char *actions, void *context);

/* Removes parts of both in place. The case must fail, and still fails afterwards. */
void shrink(struct plan *p, struct strbuf *actions, fails_fn fails, void *context);
/* The same for a case without a plan: `fails` gets NULL. */
void shrink_actions(struct strbuf *actions, fails_fn fails, void *context);

#endif
