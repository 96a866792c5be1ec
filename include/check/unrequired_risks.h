/* unrequired_risks - what can happen to services in the failures that `survive` doesn't list */
#ifndef CHECK_UNREQUIRED_RISKS_H
#define CHECK_UNREQUIRED_RISKS_H

#include "check/level_table.h"

/* The smallest failure that stops a service without `survive`, or loses its data. */
struct first_risk {
	uint32_t service;
	uint8_t level;          /* without any harm: the widest level that it survives */
	struct level_harm harm; /* without pauses, and without what the file accepts */
	const char *caveat;     /* without any harm: why that level isn't harmless either, or NULL */
};
typedef VEC(struct first_risk) first_risks;

/*
 * Lists those of all rows, the worst first. Leaves out a service around which nothing can fail, and
 * one that accepts all of its risks.
 */
void first_risks_list(const struct level_table *t, first_risks *ret);
/* Returns "down, may lose all if one node fails". */
const char *first_risk_text(struct document *doc, const struct first_risk *risk);

enum grave_harm { LOSES_ALL_DATA, LOSES_SOME_SHARDS, HAS_SPLIT_BRAIN };

/* A harm that neither a requirement nor a first_risk covers, at the narrowest level that has it. */
struct grave_risk {
	enum grave_harm harm;
	uint8_t level;
	uint32_t service;
};
typedef VEC(struct grave_risk) grave_risks;

/* Lists those of all rows, by harm and then by level. */
void grave_risks_list(const struct level_table *t, grave_risks *ret);

#endif
