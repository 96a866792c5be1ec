/* batches_text - the answer of `faultline batches`: which domains can be drained together. */
#ifndef OUTPUT_BATCHES_BATCHES_TEXT_H
#define OUTPUT_BATCHES_BATCHES_TEXT_H

#include "analysis/batches/batches.h"
#include "words/document/document.h"

struct batches_facts {
	struct engine *engine;
	const struct batches_question *question;
	const struct batches *batches;
	const struct state *start; /* or NULL for the healthy state */
};

/* Adds a row for each batch, what to do first, and the domains that can't be drained. */
void batches_describe(struct document *doc, const struct batches_facts *f);

/* ---- single texts, which belong to the document ---- */

/* Returns "all of az-1a, n7 and 3 more". */
const char *batch_name(struct document *doc, uint8_t level, const struct batch *b);
/* Returns why a domain can't be drained: "redis would stop". */
const char *batches_why_undrainable(struct document *doc, struct engine *e,
                                    const struct undrainable *u);

#endif
