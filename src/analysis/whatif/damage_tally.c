/* damage_tally - counts the services of a forecast's damage by kind and amount */
#include "analysis/whatif/damage_tally.h"

static void count_losses(struct damage_tally *t, const struct service_damage *s)
{
	if (service_damage_is(s, DAMAGE_LOST))
		t->lose[service_damage_amount(s, DAMAGE_LOST).kind]++;
	if (service_damage_is(s, DAMAGE_MAY_LOSE)) {
		const struct data_amount amount = service_damage_amount(s, DAMAGE_MAY_LOSE);

		t->may_lose[amount.kind]++;
		t->longest_at_risk = MAX(t->longest_at_risk, amount.limit);
	}
	t->miss_copies += missing_data_amount(s->missing, LOSS_FLAGS).kind >= AMOUNT_PART;
}

struct damage_tally damage_tally_of(const struct damage *d, const struct forecast_total *total)
{
	struct damage_tally t = {.counts = damage_count(d),
	                         .longest_pause = total->pause == DURATION_NONE ? 0 : total->pause};

	VEC_EACH(s, &d->services) {
		if (s->missing.flags)
			count_losses(&t, s);
		t.impaired[service_damage_impairment(s)]++;
		t.pause += s->flags & SHARD_PAUSE && !(s->flags & STOP_FLAGS);
	}
	return t;
}

/* ---- the effects on one target ---- */

static const shard_flags flags_of_target[TARGETS] = {
	[TARGET_WRITES] = SHARD_NO_WRITES | SHARD_SOME_CLIENTS | SHARD_CUT_OFF | SHARD_OVERLOAD |
                      SHARD_PAUSE,
	[TARGET_READS] = SHARD_NO_READS | SHARD_STALE_READS | SHARD_SOME_CLIENTS | SHARD_CUT_OFF |
                     SHARD_OVERLOAD,
	[TARGET_DATA] = DATA_FLAGS | SHARD_SPLIT,
};

/* A service that was read-only already stops once more, as far as its readers are concerned. */
static void keep_effects_on(struct service_damage *s, const struct forecast *f, uint32_t service,
                            enum target target)
{
	const shard_flags stops = flags_of_target[target] & STOP_FLAGS;
	const struct service_change *change = &f->services[service];
	struct summary before;

	state_service_summary(forecast_start(f), service, &before);
	s->flags &= flags_of_target[target];
	s->had_stopped = before.flags & stops;
	if (change->worsens_outage && !s->had_stopped)
		s->flags |= change->then.flags & stops;
	s->stopped_quorum = NO_SERVICE;
	if (target != TARGET_DATA)
		s->missing = (struct missing_data){.flags = 0};
}

static uint32_t count_stopped_shards(const struct damage *d, const struct forecast *f)
{
	uint32_t n = 0;

	for (uint32_t v = 0; v < d->services.len; v++)
		if (service_damage_is(&d->services.at[v], DAMAGE_STOPPED))
			n += f->services[v].then.stopped;
	return n;
}

struct damage_tally damage_tally_of_forecast(const struct forecast *f, unsigned target)
{
	CLEANUP(damage_release) struct damage d = damage_of_forecast(f);

	for (uint32_t v = 0; target != ALL_EFFECTS && v < d.services.len; v++)
		keep_effects_on(&d.services.at[v], f, v, target);
	struct damage_tally t = damage_tally_of(&d, &f->total);

	if (target == ALL_EFFECTS)
		t.stopped_shards = count_stopped_shards(&d, f);
	return t;
}

bool damage_tally_has_news(const struct damage_tally *t)
{
	ARRAY_EACH(n, t->counts.of, DAMAGE_KINDS)
		if (*n)
			return true;
	return t->counts.stop_more || t->counts.doubted || t->pause;
}
