/* step_harm - whether steps cause an outage or a loss, for `whatif --fail-on` */
#include "analysis/whatif/step_harm.h"

#include "analysis/unknowns/unknowns.h"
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

/* Returns an open unknown that could hide such a harm in a state, or NULL. */
static const struct unknown *find_hiding_doubt(const struct state *s, bool only_loss)
{
	const struct model *m = engine_model(state_first_engine(s));
	CLEANUP(named_unknown_release) struct named_unknown doubts;

	named_unknown_find(s, (struct harm_filter){NO_SERVICE, .only_loss = only_loss}, &doubts);
	if (doubts.about.len)
		return doubts.about.at[0];
	if (model_find_split_brain(m))
		return model_find_split_brain(m);
	return state_position(s) ? model_find_saved_plan(m) : NULL;
}

struct step_harm step_harm_find(struct engine *e, const step_list *steps, size_t nfound,
                                bool only_loss)
{
	struct state *state = state_new(e);
	struct step_harm found = {.is_possible = false};

	for (size_t n = steps->len > 0; n <= steps->len; n++) {
		if (n)
			state_step(state, &steps->at[n - 1], NULL);
		if (is_harmed(state, only_loss, n && n <= nfound)) {
			found = (struct step_harm){true, n, NULL};
			break;
		}
		const struct unknown *doubt = n < nfound ? NULL : find_hiding_doubt(state, only_loss);

		if (doubt)
			found = (struct step_harm){true, n, doubt};
	}
	state_free(state);
	return found;
}
