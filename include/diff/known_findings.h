/*
 * known_findings - decides which findings are new, and which are worse than they were
 *
 * The known ones come from a baseline, or from an earlier version of a file. Each of them accepts
 * one finding with the same key, if that is neither more severe nor has a worse extent.
 */
#ifndef DIFF_KNOWN_FINDINGS_H
#define DIFF_KNOWN_FINDINGS_H

#include "base/extent.h"
#include "base/table.h"

enum finding_match { FINDING_UNMATCHED, FINDING_WORSE, FINDING_ACCEPTED };

struct compared_finding {
	uint64_t key;            /* what it is about; 0 matches nothing */
	const char *requirement; /* a partner with the same one is preferred; or NULL */
	enum severity severity;
	const struct extent *extent; /* or NULL */
	enum finding_match match;
	uint32_t partner; /* for a current finding with a match: the index of the known one */
};
typedef VEC(struct compared_finding) compared_findings;

/* A zeroed one is empty. */
struct known_findings {
	compared_findings all;
	struct table index;
};

/* The result borrows from the finding. */
static inline struct compared_finding compared_finding_of(const struct diag *d, uint64_t key)
{
	return (struct compared_finding){key,       d->requirement,    d->severity,
	                                 d->extent, FINDING_UNMATCHED, 0};
}

void known_findings_add(struct known_findings *known, struct compared_finding finding);
/* Pairs current and known findings that are still unmatched, and sets `match` in both. */
void known_findings_match(struct known_findings *known, compared_findings *current);
void known_findings_release(struct known_findings *known);

#endif
