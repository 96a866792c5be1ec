/*
 * stated_quorum - the key `quorum` of a service
 *
 * For a pattern such as `raft`, it sets `write` and `read`. A product has its own rule, which the
 * key must agree with. If the system has a parameter with this name, the key sets that instead.
 */
#ifndef LOADER_SYSTEM_STATED_QUORUM_P_H
#define LOADER_SYSTEM_STATED_QUORUM_P_H

#include "loader/system/system_p.h"

#define QUORUM_KEY "quorum"

struct stated_quorum {
	/* By QUORUM_WRITE and QUORUM_READ. A text is NULL if it is missing or invalid. */
	struct scalar written[QUORUM_READ + 1];
	struct src_pos key;
	bool is_mapping, is_of_product;
};

/* The reader of the field. Until the system is known, it keeps the key among the parameters. */
void store_quorum(struct loader *l, void *target, const struct field *field);
/* Takes the key from the parameters, unless it is one. For a pattern, sets the draft's fields. */
struct stated_quorum take_quorum(struct loader *l, struct service_draft *draft,
                                 const struct system *system);
/*
 * Compares the key with a product's rule, or enters it in `set_by` of a pattern. Call it after
 * resolve_semantics(). `system` is the one that take_quorum() got.
 */
void settle_quorum(const struct system_use *u, const struct service_draft *draft,
                   struct system *system, const struct stated_quorum *q);

/* ---- quorum_values.c ---- */

#define WHOLE 10000u /* 100%, in hundredths of a percent */

/* Returns 6670 for "66.7%", or 0 if the text isn't a percentage up to 100 with two decimals. */
unsigned parse_percentage(const char *text);
/* Returns whether `quorum` accepts a text, such as "2", "majority" or "50%". */
bool is_valid_quorum(struct loader *l, const char *text);
/* Returns a valid value in the form that `write` and `read` take. */
const char *quorum_text(struct loader *l, const char *text);
/* Parses an expression without formulas. Reports nothing. */
bool parse_quorum(struct loader *l, const char *text, struct expr *ret);
/* Returns whether a system, which the file calls `name`, is a product and not just a pattern. */
bool has_rule_of_product(struct loader *l, const struct system *system, const char *name);

#endif
