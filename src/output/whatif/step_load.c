/* step_load - keeps the leaders and the load of machines from one step to the next */
#include <stdlib.h>

#include "analysis/load/load.h"
#include "output/whatif/whatif_p.h"

void load_report_begin(struct load_report *r, const struct state *s)
{
	const struct model *m = engine_model(state_first_engine(s));

	*r = (struct load_report){.loads = loads_new(state_first_engine(s)),
	                          .before = state_clone(s),
	                          .machines = xcalloc(m->ndomains, sizeof(*r->machines))};
}

void load_report_end(struct load_report *r)
{
	loads_free(r->loads);
	state_free(r->before);
	free(r->machines);
	leader_moves_release(&r->moves);
}

void load_report_step(struct load_report *r, const struct state *s, const struct step *step)
{
	loads_in(r->loads, s, r->machines);
	leader_moves_release(&r->moves);
	leader_moves_find(r->loads, r->before, s, step, &r->moves);
	state_step(r->before, step, NULL);
}
