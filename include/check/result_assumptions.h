/* result_assumptions - the one list of what the results of `check` assume, for every format */
#ifndef CHECK_RESULT_ASSUMPTIONS_H
#define CHECK_RESULT_ASSUMPTIONS_H

#include "check/requirement_results.h"
#include "words/assumption_words.h"

/* A checked file. */
struct assuming_check {
	struct analysis *a;
	const struct requirement_results *results;
	const struct diag_list *findings;
	bool counts_any_pause; /* also list what only decides a pause that no `rto` limits */
};

/* Appends the assumptions to `ret`, with their texts in the arena. */
void assumptions_of_results(const struct assuming_check *check, struct arena *arena,
                            assumption_list *ret);
/* Returns the parts of a service's recoveries by hand whose length the file doesn't state. */
uint16_t assumed_parts_of_recoveries(const struct model *m,
                                     const struct requirement_results *results, uint32_t service);
/* Returns whether an error says that the same service misses the same requirement anyway. */
bool is_implied_by_error(const struct diag_list *all, const struct diag *d);

#endif
