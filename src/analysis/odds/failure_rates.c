/* failure_rates - the probability that each place fails by itself */
#include "analysis/odds/odds_p.h"

/* A certain failure counts as almost certain, so that `up` can be a divisor. */
#define LEAST_UP 1e-150

struct place_odds availability_of(const struct model *m, place_id p)
{
	struct attributes a = place_attributes(m, p);
	struct place_odds v = {.up = 1};

	if (a.down >= 0) {
		v.down = a.down;
		v.up = 1 - a.down;
	} else if (a.mtbf != DURATION_NONE && a.mttr != DURATION_NONE && a.mtbf + a.mttr > 0) {
		double all = (double)a.mtbf + (double)a.mttr;

		v.down = (double)a.mttr / all;
		v.up = (double)a.mtbf / all;
	}
	if (v.up < LEAST_UP)
		v.up = LEAST_UP;
	return v;
}

double place_down_probability(const struct model *m, place_id p)
{
	return availability_of(m, p).down;
}

bool model_has_failure_rates(const struct model *m)
{
	for (place_id p = 0; p < m->ndomains + m->nshared; p++)
		if (place_down_probability(m, p) > 0)
			return true;
	return false;
}
