/* relied_on - finds the assumptions that the results of required failures depend on */
#ifndef ANALYSIS_UNKNOWNS_RELIED_ON_H
#define ANALYSIS_UNKNOWNS_RELIED_ON_H

#include "analysis/analysis.h"
#include "analysis/unknowns/unknown_lists.h"

struct required_failure {
	uint32_t service;
	const struct survive_requirement *requirement;
	bool counts_pause; /* a long one makes the failure worse */
};
typedef VEC(struct required_failure) required_failures;

/*
 * Lists, in the model's order, each assumption without which one of the failures is worse for its
 * service or a dependency: all that `whatif` can name for it. If there are too many failures to
 * try, lists all assumptions about these services.
 */
void unknowns_list_relied_on(struct analysis *a, const required_failures *failures,
                             unknown_list *ret);

#endif
