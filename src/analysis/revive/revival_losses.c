/* revival_losses - what services miss after a set of places has come back */
#include "analysis/revive/revival_losses_p.h"

#include "analysis/revive/losses.h"

static int worst_first(const void *a, const void *b)
{
	const struct service_cost *one = a, *other = b;

	return loss_compare(other->loss, one->loss);
}

void revival_find_losses(struct revivals *all, const struct state *before,
                         const struct state *after, struct revival *r)
{
	const struct model *m = engine_model(state_engine(before));
	CLEANUP(vec_release) VEC(struct service_cost) losses = {0};

	ARRAY_EACH(shard, all->shards, all->nshards) {
		const struct outcome *is = state_outcome(after, *shard);

		if (is->loss.verdict_if_moved == DATA_SAFE)
			continue;
		const uint32_t service = model_service_of(m, *shard);
		struct recovery_loss loss = loss_after_return(state_outcome(before, *shard), after, *shard);

		loss.extent = MAX(loss.extent, LOSES_MAYBE);
		if (losses.len && losses.at[losses.len - 1].service == service)
			losses.at[losses.len - 1].loss = greater_loss(losses.at[losses.len - 1].loss, loss);
		else
			vec_push(&losses, (struct service_cost){service, loss});
	}
	vec_sort(&losses, worst_first);
	r->losses = ARENA_COPY(&all->arena, &losses);
	r->nlosses = (uint32_t)losses.len;
}

int revival_compare_losses(const struct revival *a, const struct revival *b)
{
	for (uint32_t i = 0; i < a->nlosses && i < b->nlosses; i++) {
		const int order = loss_compare(a->losses[i].loss, b->losses[i].loss);

		if (order)
			return order;
	}
	return order_by(ORDER(a->nlosses, b->nlosses), ORDER(a->unsafe, b->unsafe));
}

bool plan_loses_less(const struct recovery_plan *plan, struct service_cost cost)
{
	const struct service_fate *own = &plan->services[cost.service];

	return own->fate == FATE_RECOVERS && cost.loss.extent > LOSES_MAYBE &&
	       loss_compare(own->loss, cost.loss) < 0;
}

bool plan_beats_revival(const struct recovery_plan *plan, const struct revivals *all,
                        const struct revival *r)
{
	const struct model *m = plan->advice.model;
	CLEANUP(free_pointer) struct recovery_loss *lost = xcalloc(m->nservices + 1ul, sizeof(*lost));
	bool saves = false;

	ARRAY_EACH(one, r->losses, r->nlosses)
		lost[one->service] = one->loss;
	ARRAY_EACH(shard, all->shards, all->nshards) {
		const uint32_t service = model_service_of(m, *shard);
		const int order = loss_compare(plan->services[service].loss, lost[service]);

		if (plan->services[service].fate > FATE_RECOVERS || order > 0)
			return false;
		saves |= plan_loses_less(plan, (struct service_cost){service, lost[service]});
	}
	return saves;
}
