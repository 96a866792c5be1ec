/*
 * given - parses the models and actions that tests start with
 *
 * Except for model_or_null(), all functions end the running test with the text and the error if it
 * can't be parsed.
 */
#ifndef TESTS_GIVEN_H
#define TESTS_GIVEN_H

#include "base/mem.h"
#include "engine/outcome.h"
#include "model/actions.h"
#include "model/scenario.h"
#include "model/service.h"
#include "model/topology.h"

struct model *given_model(const char *yaml);                     /* free with model_free */
struct model *model_or_null(const char *yaml);                     /* the same, but returns NULL on errors */
/* The steps are allocated in `arena`. The caller frees the list with vec_free. */
step_list given_steps(const struct model *m, const char *actions, struct arena *arena);

/*
 * Appends, for example, "writes yes, reads stale, data tail, status stale, rpo 1.5 s, rto
 * unbounded, live 2, leader 0, promoted".
 */
void sb_add_outcome(struct strbuf *sb, const struct outcome *o);
/* Compares all fields, but the leader only if `has_leader` is set. */
bool outcomes_equal(const struct outcome *a, const struct outcome *b, bool has_leader);

#endif
