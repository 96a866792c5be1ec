/* state_doubts - which shards of a state may be worse off than their outcomes say */
#include "ui/core/core_p.h"

#include "model/unknowns.h"

void find_basis_of_state(const struct state *s, struct answer_basis *ret)
{
	const struct basis_question now = {BASIS_DOUBTS | BASIS_CAUSES, DURATION_NONE, NO_SERVICE,
	                                   .ignores_past = true};

	answer_basis_find(s, now, ret);
}

bool doubts_decide(const struct named_unknown *doubts, const struct outcome_table *t)
{
	return doubts->about.len && t->worst < HEALTH_LOST_WRITES;
}

bool is_result_open(const struct model *m, bool is_uncertain, enum health worst)
{
	return (is_uncertain || model_find_split_brain(m)) && !health_is_failing(worst);
}

bool has_shard_in_doubt(const struct service *sv, const unknown_bits *doubts)
{
	for (uint32_t i = 0; doubts && i < sv->nshards; i++)
		if (doubts[sv->first_shard + i])
			return true;
	return false;
}

struct damage damage_with_doubts(const struct outcome_table *t, const unknown_bits *doubts)
{
	struct damage damage = damage_of_table(t);

	for (uint32_t v = 0; v < t->model->nservices; v++)
		if (has_shard_in_doubt(&t->model->services[v], doubts))
			damage.services.at[service_owner(t->model, v)].is_in_doubt = true;
	return damage;
}
