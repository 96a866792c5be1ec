/* next_failure - finds the worst next failure */
#include "analysis/analysis_p.h"
#include "analysis/can/maintenance_p.h"
#include "analysis/worst/worst.h"
#include "model/names.h"

void keep_worse_failure(const struct state *s, domain_id d, struct next_failure *ret)
{
	const struct forecast_total total = forecast_total_if_marked(s, d, MARK_KILLED);

	if (!forecast_is_worse(&total, &ret->total))
		return;
	ret->worst = d;
	ret->total = total;
}

void next_failure_find(struct analysis *a, uint8_t level, struct next_failure *ret)
{
	const struct model *m = engine_model(analysis_engine(a));
	struct worst w;

	*ret = (struct next_failure){.worst = NO_PLACE};
	analysis_worst(a, level, 1, 2, &w); /* two, because the first one may be the unknown domain */
	for (enum target t = 0; t < TARGETS && !w.undecided; t++)
		for (size_t i = 0; i < w.of[t].nsets && !ret->of[t].shards; i++) {
			domain_id d = w.of[t].sets[i].domains[0];

			if (domain_is_unknown(m, d))
				continue;
			ret->of[t] = (struct next_broken){d, w.of[t].sets[i].shards};
			keep_worse_failure(analysis_start(a), d, ret);
		}
	worst_release(&w);
}
