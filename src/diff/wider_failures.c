/* wider_failures - whether a level or a failure of one file includes one of the other */
#include "diff/diff_p.h"

#include "model/service.h"

uint8_t diff_level_in(const struct diff *d, enum diff_side side, struct file_level l)
{
	if (l.level == LEVEL_SHARED)
		return 0;
	if (l.side == side)
		return l.level;
	return side == DIFF_OLD ? d->old_level[l.level] : d->new_level[l.level];
}

bool diff_level_covers(const struct diff *d, struct file_level outer, struct file_level inner)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		uint8_t a = diff_level_in(d, side, outer), b = diff_level_in(d, side, inner);

		if (a && b)
			return a <= b;
	}
	return outer.level == LEVEL_SHARED && inner.level == LEVEL_SHARED;
}

uint64_t diff_count_failures(const struct diff *d, enum diff_side side,
                             const struct survive_step *step, struct file_level level)
{
	uint64_t n = 0;

	for (uint32_t i = 0; i < step->nterms; i++)
		if (diff_level_covers(d, (struct file_level){side, step->terms[i].level}, level))
			n += step->terms[i].count;
	return n;
}

bool diff_failure_includes(const struct diff *d, enum diff_side side,
                           const struct survive_requirement *more,
                           const struct survive_requirement *less)
{
	for (uint32_t i = 0; i < less->nsteps && more->nsteps == less->nsteps; i++)
		for (uint32_t k = 0; k < less->steps[i].nterms; k++) {
			const struct file_level level = {!side, less->steps[i].terms[k].level};

			if (diff_count_failures(d, side, &more->steps[i], level) <
			    diff_count_failures(d, !side, &less->steps[i], level))
				return false;
		}
	return more->nsteps == less->nsteps && more->min_replicas <= less->min_replicas;
}

const struct survive_requirement *diff_required_failure(const struct diff *d, enum diff_side side,
                                                        const struct service *sv, uint8_t level)
{
	const uint8_t own = side == DIFF_OLD && level != LEVEL_SHARED ? d->old_level[level] : level;
	const struct survive_requirement *closest = NULL;
	uint8_t closest_level = 0;

	ARRAY_EACH(failure, sv->survive, sv->nsurvive)
		ARRAY_EACH(term, failure->steps->terms, failure->steps->nterms) {
			const bool covers = own == LEVEL_SHARED ? term->level == own : term->level <= own;
			const bool is_single = failure->nsteps == 1 && failure->steps->nterms == 1 &&
			                       term->count == 1;

			if (covers &&
			    (term->level > closest_level || (term->level == closest_level && is_single))) {
				closest = failure;
				closest_level = term->level;
			}
		}
	return closest;
}
