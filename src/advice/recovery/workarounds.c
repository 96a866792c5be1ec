/*
 * workarounds - finds what clients can change to get around an outage, such as their consistency
 * level
 */
#include "advice/recovery/recovery_p.h"

#include "model/members.h"
#include "model/offers.h"
#include "model/unknowns.h"

/* Returns whether a service would run after the same steps, with other semantics. */
static bool runs_with(const struct state *s, uint32_t service,
                      const struct changed_semantics *other)
{
	struct model *m = model_with_own_services(engine_model(state_first_engine(s)));
	struct summary sum;

	service_use_semantics(&m->services[service], other);
	struct engine *e = engine_new(m);
	struct state *then = state_replayed(s, e);

	state_service_summary(then, service, &sum);
	state_free(then);
	engine_free(e);
	model_free_members(m);
	return !sum.stopped && !(sum.flags & SHARD_SPLIT);
}

const struct offered_change *find_workaround(const struct state *s, uint32_t service)
{
	const struct offers *offers = offers_of(&model_of_state(s)->services[service]);

	ARRAY_EACH(change, offers->changes, offers->nchanges)
		if (change->is_in_clients && change->then && change->how &&
		    runs_with(s, service, change->then))
			return change;
	return NULL;
}
