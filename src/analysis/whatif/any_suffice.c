/* any_suffice - fails all but n of the living replicas of a shard, for each choice of these */
#include "analysis/whatif/any_suffice.h"

#include "engine/evaluate.h"
#include "engine/shard_flags.h"
#include "model/shard.h"

enum { MAX_LIVING = 64, MAX_CHOICES = 500 };

struct survivor_choice {
	struct engine *engine;
	transition_id now;
	VEC(uint32_t) living; /* indexes of replicas */
	uint8_t *failures;    /* [replicas] GONE_* bits */
};

static bool has_few_choices(size_t of, uint32_t n)
{
	size_t choices = 1;

	for (size_t i = 0; i < MIN((size_t)n, of - n) && choices <= MAX_CHOICES; i++)
		choices = choices * (of - i) / (i + 1);
	return of <= MAX_LIVING && choices <= MAX_CHOICES;
}

/* Returns whether the shard runs, whichever `n` of the living replicas from `first` on fail. */
static bool runs_without_any(struct survivor_choice *c, size_t first, size_t n)
{
	bool runs = true;

	if (!n) {
		const struct outcome then = outcome_after(c->engine, c->now, c->failures, LIMITS_AS_BEFORE);

		return outcome_is_running(&then);
	}
	for (size_t i = first; runs && i + n <= c->living.len; i++) {
		c->failures[c->living.at[i]] = GONE_DOWN | GONE_LOST;
		runs = runs_without_any(c, i + 1, n - 1);
		c->failures[c->living.at[i]] = 0;
	}
	return runs;
}

enum sufficiency find_sufficiency(const struct state *s, uint32_t shard, uint32_t n)
{
	const struct model *m = engine_model(state_engine(s));
	struct survivor_choice c = {state_engine(s), state_transition(s, shard),
	                            .failures = xcalloc(shard_size(m, shard) + 1ul, 1)};
	enum sufficiency found = SUFFICIENCY_UNTRIED;

	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		if (!(state_gone(s, shard_places(m, shard)[i]) & GONE_DOWN))
			vec_push(&c.living, i);
	if (c.living.len < n)
		found = ANY_SUFFICE;
	else if (has_few_choices(c.living.len, n))
		found = runs_without_any(&c, 0, c.living.len - n) ? ANY_SUFFICE : SOME_FALL_SHORT;
	free_all(c.living.at, c.failures);
	return found;
}
