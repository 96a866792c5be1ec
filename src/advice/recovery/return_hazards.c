/* return_hazards - finds the places whose return would erase what survivors still have */
#include "advice/recovery/recovery_p.h"

/* Only compares with the hazards from `first` on. */
static void add_hazard(hazard_list *found, size_t first, struct return_hazard hazard)
{
	for (size_t i = first; i < found->len; i++) {
		struct return_hazard *known = &found->at[i];

		if (known->place != hazard.place || known->service != hazard.service)
			continue;
		known->loss = greater_loss(known->loss, hazard.loss);
		return;
	}
	vec_push(found, hazard);
}

static bool is_among_first(const hazard_list *found, size_t n, uint32_t service)
{
	ARRAY_EACH(known, found->at, n)
		if (known->service == service)
			return true;
	return false;
}

static bool brings_back_member(const struct model *m, const struct action *action, uint32_t shard)
{
	ARRAY_EACH(member, shard_places(m, shard), shard_size(m, shard))
		if (action->verb == VERB_HEAL && place_supplies(m, action->place, *member))
			return true;
	return false;
}

struct service_cost note_return_hazards(const struct state *start, const struct state *trial,
                                        const struct step *step, hazard_list *found)
{
	const struct model *m = model_of_state(start);
	const size_t nknown = found->len;
	struct service_cost worst = {0};
	size_t ntouched;
	const uint32_t *touched = state_touched(trial, &ntouched);

	ARRAY_EACH(shard, touched, ntouched) {
		const struct outcome before = *state_outcome(start, *shard);
		const struct outcome *after = state_outcome(trial, *shard);

		if (!return_erases_writes(&before, after))
			continue;
		const uint32_t service = model_service_of(m, *shard);
		const struct recovery_loss loss = loss_after_return(&before, trial, *shard);
		const bool is_explained = step->nactions > 1 && is_among_first(found, nknown, service);

		ARRAY_EACH(action, step->actions, step->nactions) {
			if (service_is_part(&m->services[service]) || !brings_back_member(m, action, *shard))
				continue;
			keep_worse_loss(&worst, (struct service_cost){service, loss});
			if (!is_explained)
				add_hazard(found, nknown, (struct return_hazard){action->place, service, loss});
		}
	}
	return worst;
}
