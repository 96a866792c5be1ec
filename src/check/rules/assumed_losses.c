/* assumed_losses - finds the limits on data loss that are met with a default `lag` or `every` */
#include "analysis/survive/survive.h"
#include "check/check_p.h"

typedef VEC(uint32_t) holder_list; /* a service and its storage */

/* Returns how much a service may lose in the failures of a requirement, or DURATION_NONE. */
static duration limit_for_requirement(const struct check *c,
                                      const struct survive_requirement *requirement)
{
	const duration rpo = c->sv->rpo.set ? c->sv->rpo.limit : DURATION_NONE;

	if (!requirement->targets[TARGET_DATA])
		return rpo;
	const duration accepted = survive_accepts_loss(c->m, c->service, requirement);

	return duration_max(rpo, accepted) == rpo ? accepted : rpo;
}

/* Returns whether the worst loss of a shard depends on how far its replicas are behind. */
static bool depends_on_lag(const struct check *c, uint32_t shard, const struct survival *s)
{
	const transition_id worst = counterexample_transition(c->a, shard, &s->rpo_by);
	const loss_causes causes = evaluate_outcome(c->engine, worst)->loss.causes;

	if (causes & LOST_BY_NO_COPY || shard_has_one_server(c->m, shard))
		return false;
	return duration_max(s->rpo, shard_semantics(c->m, shard)->lag) == s->rpo;
}

static void record_assumed_loss(const struct check *c, uint32_t service, enum loss_setting setting)
{
	struct requirement_results *r = c->results;

	if (!r->assumed_losses)
		r->assumed_losses = arena_alloc(&r->arena, c->m->nservices);
	r->assumed_losses[service] |= (uint8_t)(1u << setting);
}

/* Records the defaults that keep the losses of a service's own shards within a limit. */
static void record_defaults_of_shards(const struct check *c, uint32_t service,
                                      const struct survive_requirement *requirement, duration limit)
{
	const struct semantics *sem = &c->m->services[service].sem;
	const bool assumes_lag = !sem->states_lag && sem->lag != DURATION_NONE;
	const bool assumes_interval = !sem->states_every && sem->backup_interval != DURATION_NONE;

	if (!assumes_lag && !assumes_interval)
		return;
	CLASSES_EACH(i, c->a, service) {
		const uint32_t shard = analysis_placement_class(c->a, i)->first_shard;
		struct survival s;

		analysis_survive(c->a, i, requirement, &s);
		if (!s.rpo || duration_max(s.rpo, limit) != limit)
			continue;
		if (assumes_interval && s.rpo == sem->backup_interval)
			record_assumed_loss(c, service, LOSS_SETTING_EVERY);
		else if (assumes_lag && depends_on_lag(c, shard, &s))
			record_assumed_loss(c, service, LOSS_SETTING_LAG);
	}
}

static void add_holder_once(holder_list *holders, uint32_t service)
{
	VEC_EACH(holder, holders)
		if (*holder == service)
			return;
	vec_push(holders, service);
}

void record_defaults_within(const struct check *c, const struct survive_requirement *requirement,
                            duration limit)
{
	CLEANUP(vec_release) holder_list holders = {0};

	if (!c->results || !limit || limit == DURATION_NONE)
		return;
	vec_push(&holders, c->service);
	for (size_t i = 0; i < holders.len; i++) {
		const struct service *sv = &c->m->services[holders.at[i]];

		record_defaults_of_shards(c, holders.at[i], requirement, limit);
		ARRAY_EACH(need, sv->needs, sv->nneeds)
			if (need_is_storage(sv, need))
				add_holder_once(&holders, need->service);
	}
}

void record_assumed_losses(const struct check *c, const struct survive_requirement *requirement)
{
	record_defaults_within(c, requirement, limit_for_requirement(c, requirement));
}
