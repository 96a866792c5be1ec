/* objectives - the `rpo` and `rto` of a service, which can differ from failure to failure */
#include "model/objectives.h"

static uint32_t count_at_level(const struct survive_step *step, uint8_t level)
{
	uint32_t n = 0;

	ARRAY_EACH(term, step->terms, step->nterms)
		n += term->level == level ? term->count : 0;
	return n;
}

static bool has_terms_of(const struct survive_step *step, const struct survive_step *other)
{
	ARRAY_EACH(term, other->terms, other->nterms)
		if (count_at_level(step, term->level) != count_at_level(other, term->level))
			return false;
	return true;
}

bool failures_are_same(const struct survive_requirement *a, const struct survive_requirement *b)
{
	if (a->nsteps != b->nsteps)
		return false;
	for (uint32_t i = 0; i < a->nsteps; i++)
		if (!has_terms_of(&a->steps[i], &b->steps[i]) || !has_terms_of(&b->steps[i], &a->steps[i]))
			return false;
	return true;
}

uint32_t failure_count_earlier_mentions(const struct service *sv,
                                        const struct survive_requirement *failure)
{
	uint32_t n = 0;

	for (const struct survive_requirement *other = sv->survive; other < failure; other++)
		n += failures_are_same(other, failure);
	return n;
}

bool failure_is_entry(const struct service *sv, const struct survive_requirement *failure,
                      bool is_rpo)
{
	const struct time_requirement *limit = failure_limit(failure, is_rpo);

	return limit->is_by_failure && !limit->is_cap && !failure_count_earlier_mentions(sv, failure);
}

duration service_smallest_rto(const struct service *sv, duration usual)
{
	duration smallest = sv->rto.set ? sv->rto.limit : usual;

	ARRAY_EACH(failure, sv->survive, sv->rto.is_by_failure ? sv->nsurvive : 0)
		smallest = duration_min(smallest, failure->rto.is_cap ? usual : failure->rto.limit);
	return smallest;
}
