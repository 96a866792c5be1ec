/* assumption_words - what a result assumes, as sentences that several services can share */
#ifndef WORDS_ASSUMPTION_WORDS_H
#define WORDS_ASSUMPTION_WORDS_H

#include "base/diag.h"
#include "engine/outcome.h"
#include "model/unknowns.h"

struct document;

/* The sentence is `before`, `name` and `after`. Those with the same other parts are merged. */
struct stated_assumption {
	const char *id; /* the same for each service: "operator" */
	uint32_t service; /* NO_SERVICE if it is about the topology */
	const char *before, *name, *after;
	const char *fix;               /* what to write in the file, or NULL */
	bool shows_fix;                /* it is short enough for the same line */
	bool is_minor;                 /* text only has it with --verbose */
	const struct unknown *unknown; /* its source, or NULL */
	const struct diag *finding;    /* the note that says the same, or NULL */
};
typedef VEC(struct stated_assumption) assumption_list;

/* These put their texts into the arena. */
struct stated_assumption assumption_about(const struct model *m, uint32_t service, const char *id,
                                          struct arena *arena);
struct stated_assumption assumption_of_unknown(const struct model *m, const struct unknown *u,
                                               struct arena *arena);
/* Adds the default times. `parts` has the bits of assumed_parts_of_way_back() for each service. */
void assumptions_add_times(const struct model *m, const uint16_t *parts, struct arena *arena,
                           assumption_list *ret);

/* Returns the sentence for the first assumption and all that say the same, and removes them. */
const char *document_take_assumption(struct document *doc, assumption_list *left);
/* Adds `assumes` lines for assumptions_add_times(). */
void document_add_assumed_times(struct document *doc, const uint16_t *parts);

#endif
