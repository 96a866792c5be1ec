/* step_harm - whether steps cause an outage or a loss, for `whatif --fail-on` */
#include "analysis/whatif/step_harm.h"

#include "engine/harm.h"
#include "model/service.h"

/* Returns whether a state has a harm that counts. `found`: its pauses are over. */
static bool is_harmed(const struct state *s, bool only_loss, bool found)
{
	const struct model *m = engine_model(state_engine(s));
	enum shard_harm least = only_loss ? HARM_RECENT_WRITES : found ? HARM_READS : HARM_PAUSE;

	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		const uint32_t service = model_service_of(m, shard);

		if (service_is_part(&m->services[service]))
			continue;
		if (shard_harm_unaccepted(m, service, state_outcome(s, shard)) >= least)
			return true;
	}
	return false;
}

bool step_harm_any(struct engine *e, const step_list *steps, size_t nfound, bool only_loss)
{
	struct state *state = state_new(e);
	bool failed = !steps->len && is_harmed(state, only_loss, false);

	for (size_t i = 0; i < steps->len && !failed; i++) {
		state_step(state, &steps->at[i], NULL);
		failed = is_harmed(state, only_loss, i < nfound);
	}
	state_free(state);
	return failed;
}
