/* cut_off_services - finds required failures that leave a service running behind a dead switch */
#include "analysis/survive/cut_off_services.h"

#include "analysis/survive/survive_p.h"
#include "analysis/whatif/outcome_table.h"
#include "model/supplies.h"

/* Returns true to stop, after setting the context to the network. */
static bool find_cutting_network(struct failure_sequence *q)
{
	const struct service *sv = &q->a->model->services[q->service];
	place_id *found = q->context;

	VEC_EACH(failure, &q->failed) {
		if (!place_is_network(q->a->model, failure->place))
			continue;
		q->evaluated += sv->nshards;
		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
			if (!placement_class_is_exempt(placement_class_of(q->a, shard), q->requirement) &&
			    shard_is_cut_off_by(q->state, shard, failure->place))
				*found = failure->place;
	}
	return *found != NO_PLACE;
}

place_id find_network_that_cuts_off(struct analysis *a, uint32_t service,
                                    const struct survive_requirement *requirement)
{
	place_id found = NO_PLACE;
	struct failure_sequence q = {.a = a,
	                             .service = service,
	                             .requirement = requirement,
	                             .visit = find_cutting_network,
	                             .context = &found};
	const bool needs_clients = requirement->targets[TARGET_WRITES] ||
	                           requirement->targets[TARGET_READS];

	if (a->simulates_shared && needs_clients && survive_has_shared(requirement) &&
	    !service_may_be_cut_off(a->model, service))
		simulate_sequence(&q);
	return found;
}
