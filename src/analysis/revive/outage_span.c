/* outage_span - splits an outage into its parts. */
#include "analysis/revive/outage_span.h"

#include <string.h>

#include "model/service.h"

/* Sets the service's own parts. For the rest of the outage, it waits for others. */
static void split_outage(struct outage_span *span, const struct semantics *sem, uint16_t parts)
{
	duration rest = span->down;

	if (rest == DURATION_NONE)
		return;
	for (enum rto_part part = RTO_NEEDS + 1; part < RTO_PARTS; part++) {
		if (!(parts >> part & 1))
			continue;
		span->parts[part] = MIN(rto_part_length(sem, part), rest);
		rest -= span->parts[part];
	}
	span->parts[RTO_NEEDS] = rest;
}

static void set_objectives(struct outage_span *span, struct failure_limits limits)
{
	span->rpo = limits.rpo;
	span->rto = limits.rto;
}

static bool loses_only_by_lag(const struct state *s, const struct service *sv)
{
	const unsigned recent = LOST_BY_LAG | LOST_BY_UNLIMITED_LAG | LOST_BY_CRASH;
	unsigned causes = 0;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		causes |= state_outcome(s, shard)->loss.causes;
	return causes && !(causes & ~recent);
}

static struct outage_span span_after_last_step(const struct state *s, uint32_t service)
{
	const struct model *m = engine_model(state_engine(s));
	const struct service *sv = &m->services[service];
	struct summary sum;

	state_service_summary(s, service, &sum);
	struct outage_span span = {.service = service,
	                           .lost = sum.rpo,
	                           .down = sum.rto,
	                           .loses_all = sum.data[DATA_LOST] == sum.shards,
	                           .loses_only_recent = sum.rpo == DURATION_NONE &&
	                                                loses_only_by_lag(s, &m->services[service]),
	                           .has_ended = !sum.writes[AVAILABLE_NO]};
	uint32_t slowest = sv->first_shard;

	while (slowest + 1 < sv->first_shard + sv->nshards && state_outcome(s, slowest)->rto != sum.rto)
		slowest++;
	split_outage(&span, shard_semantics(m, slowest), state_outcome(s, slowest)->rto_parts);
	return span;
}

static bool is_after_recovery_by_hand(const struct state *s)
{
	if (!state_position(s))
		return false;
	const struct step *last = state_step_at(s, state_position(s) - 1);

	ARRAY_EACH(a, last->actions, last->nactions)
		if (a->verb == VERB_ACCEPT || a->verb == VERB_RESTORE)
			return true;
	return false;
}

/* Gives a span the outage before the last recoveries. The engine only times their own steps. */
static void keep_ended_outage(struct outage_span *span, const struct state *s)
{
	struct state *earlier = state_clone(s);

	while (!span->down && is_after_recovery_by_hand(earlier) && state_undo(earlier)) {
		const struct outage_span was = span_after_last_step(earlier, span->service);

		span->down = was.down;
		memcpy(span->parts, was.parts, sizeof(span->parts));
	}
	state_free(earlier);
}

struct outage_span outage_span_in_state(const struct state *s, uint32_t service)
{
	struct outage_span span = span_after_last_step(s, service);

	if (!span.down && is_after_recovery_by_hand(s))
		keep_ended_outage(&span, s);
	set_objectives(&span, failure_limits_in(s, service));
	return span;
}

struct outage_span outage_span_in_plan(const struct model *m, const struct recovery_plan *plan,
                                       const struct recovery_step *step)
{
	const struct recovery_loss loss = plan->services[step->service].loss;
	struct outage_span span = {
		.service = step->service, .lost = loss.extent ? loss.bound : 0, .down = step->done_after};

	split_outage(&span, &m->services[step->service].sem, step->parts);
	set_objectives(&span, plan->services[step->service].limits);
	return span;
}
