/* objectives - the `rpo` and `rto` of a service, which can differ from failure to failure */
#ifndef MODEL_OBJECTIVES_H
#define MODEL_OBJECTIVES_H

#include "model/service.h"

/* Returns the `rpo` or `rto` of a service. Of a mapping, that is the largest value. */
static inline const struct time_requirement *service_limit(const struct service *sv, bool is_rpo)
{
	return is_rpo ? &sv->rpo : &sv->rto;
}

/* Returns the `rpo` or `rto` that applies to one failure in `survive`. */
static inline const struct time_requirement *failure_limit(
	const struct survive_requirement *failure, bool is_rpo)
{
	return is_rpo ? &failure->rpo : &failure->rto;
}

/* Returns whether the file sets this limit, with a single value or an entry for its failure. */
static inline bool limit_is_stated(const struct time_requirement *limit)
{
	return limit->set && !limit->is_cap;
}

static inline bool service_has_limits_by_failure(const struct service *sv)
{
	return sv->rpo.is_by_failure || sv->rto.is_by_failure;
}

/* Returns whether two requirements of a model are about the same failure, however it is spelled. */
bool failures_are_same(const struct survive_requirement *a, const struct survive_requirement *b);
/* Returns how often a service lists the same failure before this one, for other targets. */
uint32_t failure_count_earlier_mentions(const struct service *sv,
                                        const struct survive_requirement *failure);
/*
 * Returns whether a mapping lists this failure, and no earlier requirement is about the same one.
 */
bool failure_is_entry(const struct service *sv, const struct survive_requirement *failure,
                      bool is_rpo);
/*
 * Returns the smallest `rto`. A failure without one, or a service without any, counts as `usual`.
 */
duration service_smallest_rto(const struct service *sv, duration usual);

#endif
