/* busiest_failures - finds the failures that give a machine the most load or leaders */
#include <math.h>
#include <stdlib.h>

#include "analysis/survive/survive.h"
#include "analysis/worst/worst.h"

struct busiest_search {
	const struct model *m;
	struct machine_load *start; /* [domain] before the failure; zeros if everything is up */
	struct busiest_failure of[MAX_LEVELS + 1]; /* by level_index(); `failed` can be NO_PLACE */
};

static bool gets_more(const struct busiest_search *b, domain_id d, const struct machine_load *load)
{
	if (b->m->knows_load)
		return load->now > fmax(load->before, b->start[d].now);
	return load->leads > 1 && rint(load->leads) > rint(fmax(load->leads_before, b->start[d].leads));
}

static double burden_of(const struct model *m, const struct machine_load *load)
{
	return m->knows_load ? load->now : load->leads;
}

static void keep_busiest(void *context, const struct failure_load *f)
{
	struct busiest_search *b = context;
	struct busiest_failure *most = &b->of[level_index(place_level(b->m, f->failed))];

	ARRAY_EACH(d, f->touched, f->ntouched) {
		const struct machine_load *load = &f->machines[*d];
		const double now = burden_of(b->m, load), best = burden_of(b->m, &most->load);
		const bool is_first = most->failed == f->failed && *d < most->machine;

		if (gets_more(b, *d, load) && (now > best || (now == best && is_first)))
			*most = (struct busiest_failure){f->failed, *d, *load};
	}
}

void worst_find_busiest_failures(const struct analysis *a, uint8_t level, busiest_list *ret)
{
	const struct state *start = analysis_start(a);
	struct engine *e = start ? state_first_engine(start) : analysis_engine(a);
	const struct model *m = engine_model(e);
	struct busiest_search b = {.m = m, .start = xcalloc(m->ndomains, sizeof(*b.start))};
	struct level_set levels = {{false}};
	struct loads *l = loads_new(e);

	ARRAY_EACH(sv, m->services, m->nservices)
		survive_levels(sv, &levels);
	for (unsigned i = 0; i <= MAX_LEVELS; i++) {
		levels.has[i] &= !level || i == level_index(level);
		b.of[i].failed = NO_PLACE;
	}
	if (start)
		loads_in(l, start, b.start);
	load_for_each_failure(l, start, &levels, analysis_work_limit(a), keep_busiest, &b);
	for (unsigned i = 1; i <= m->nlevels + 1; i++) {
		const struct busiest_failure *f = &b.of[i <= m->nlevels ? i : level_index(LEVEL_SHARED)];

		if (f->failed != NO_PLACE)
			vec_push(ret, *f);
	}
	free(b.start);
	loads_free(l);
}
