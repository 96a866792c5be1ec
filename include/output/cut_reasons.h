/* cut_reasons - why a set of domains breaks a service */
#ifndef OUTPUT_CUT_REASONS_H
#define OUTPUT_CUT_REASONS_H

#include "analysis/survive/survive.h"
#include "words/document/document.h"

/* What a set breaks. */
struct cut_subject {
	uint32_t service;
	const char *shard; /* only shards with this name, or NULL */
	enum target target;
};

/* Adds "site a + host b1 + b2". */
void add_cut_members(struct strbuf *sb, const struct model *m, const struct cut_set *set);
/*
 * Returns why a set breaks the first of the subject's shards, in a few words: "depends
 * on db". `start` is unchanged afterward. Returns "-" if it newly breaks none of them.
 */
const char *explain_cut(struct document *doc, struct state *start, struct cut_subject subject,
                        const struct cut_set *set);

#endif
