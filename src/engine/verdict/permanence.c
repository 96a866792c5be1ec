/* permanence - how much of a loss remains if everything comes back */
#include <string.h>

#include "engine/verdict/step_p.h"

/* Evaluates the data after a step that heals all replicas, partitions and dependencies. */
static void try_return(const struct eval *ev, struct eval *trial)
{
	static const uint8_t no_faults[MAX_REPLICAS];
	uint8_t events[ev->class->n];
	struct config other_sides[MAX_OTHER_SIDES];
	const struct shard_state after = step_after(ev, other_sides);
	const struct step_input all_back = {.faults = no_faults, .events = events};

	memset(events, REPLICA_HEALED, ev->class->n);
	step_evaluate_availability(trial, &after, ev->quorum_levels, &all_back);
	transfer_leadership(trial);
	evaluate_durability(trial);
	add_split_losses(trial);
}

void find_permanent_loss(const struct eval *ev, struct eval *trial, struct outcome *o)
{
	o->final_data = o->data;
	o->final_rpo = o->rpo;
	if (ev->data != ev->final_data || ev->rpo != ev->final_rpo) {
		try_return(ev, trial);
		o->final_data = (uint8_t)MIN(ev->data, trial->data);
		if (duration_max(ev->rpo, trial->rpo) == ev->rpo)
			o->final_rpo = trial->rpo;
	}
	o->lost_for_good = o->final_data == DATA_LOST;
}
