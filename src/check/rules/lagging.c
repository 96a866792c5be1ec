/* lagging - checks for data that is safe only while all replicas are in sync, FL408 */
#include "base/messages.h"
#include "check/check_p.h"
#include "model/members.h"
#include "output/words/phrases.h"

static bool falls_back_to_leader(const struct semantics *sem)
{
	return sem->has_fallback && sem->fallback.ack_rule == ACK_LEADER;
}

static bool drops_lagging_replicas(const struct semantics *sem)
{
	return sem->quorums.ack_rule == ACK_INSYNC || falls_back_to_leader(sem);
}

/* Lets as few replicas acknowledge a write as do when the others lag. */
static void shrink_in_sync_set(struct semantics *sem)
{
	struct quorums *q = &sem->quorums;

	if (falls_back_to_leader(sem))
		q->ack_rule = ACK_LEADER;
	if (q->ack_rule != ACK_INSYNC)
		return;
	q->ack_rule = ACK_EXPR;
	q->ack = q->write;
}

static struct analysis *lagging_analysis(const struct check *c)
{
	const struct state *start = analysis_start(c->a);
	struct lagging_model *lagging = c->lagging;

	if (lagging->analysis)
		return lagging->analysis;
	struct model *m = model_with_own_services(start ? engine_model(state_first_engine(start)) :
	                                                  c->m);
	ARRAY_EACH(sv, m->services, m->nservices) {
		sv->by_roles = arena_copy(&m->arena, sv->by_roles, sv->nby_roles * sizeof(*sv->by_roles));
		ARRAY_EACH(own, sv->by_roles, sv->nby_roles)
			shrink_in_sync_set(&own->sem);
		shrink_in_sync_set(&sv->sem);
	}
	lagging->model = m;
	lagging->engine = engine_new(m);
	lagging->analysis = analysis_with_engine(c->a, lagging->engine);
	return lagging->analysis;
}

void lagging_model_release(struct lagging_model *lagging)
{
	analysis_free(lagging->analysis);
	engine_free(lagging->engine);
	model_free_members(lagging->model);
}

struct lagging_results {
	const struct survive_requirement *requirement;
	const struct survival *in_sync; /* by placement class - c->first */
	struct survival *lagging;       /* by placement class of the lagging analysis - `first` */
	uint32_t first;
};

static const struct survival *survival_with_lag(const struct check *c, uint32_t shard)
{
	const struct lagging_results *r = c->context;

	return &r->lagging[analysis_class_of(c->lagging->analysis, shard) - r->first];
}

static bool loses_data_with_lag(const struct check *c, uint32_t shard)
{
	return !survival_with_lag(c, shard)->holds[TARGET_DATA];
}

/* If no setting prevents the loss, or only the provider has one, it is how the system works. */
static bool has_setting_against_lag(const struct service *sv)
{
	const struct offers *offers = offers_of(sv);

	ARRAY_EACH(change, offers->changes, offers->nchanges)
		if (change->against & 1u << AILMENT_LAG)
			return true;
	return false;
}

/* Data that is lost even with all replicas in sync is reported as FL202. */
static bool is_safe_only_in_sync(const struct check *c, uint32_t class)
{
	const struct lagging_results *r = c->context;

	if (!r->in_sync[class - c->first].holds[TARGET_DATA] ||
	    !is_met_when_healthy(c, class, TARGET_DATA))
		return false;
	/* from the healthy state, all shards of a placement class have the same result */
	return analysis_start(c->a) ||
	       loses_data_with_lag(c, analysis_placement_class(c->a, class)->first_shard);
}

/* With few replicas in sync, data can be at risk even without a failure. */
static void describe_lag(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct survive_requirement *requirement =
		((const struct lagging_results *)c->context)->requirement;

	ret->requirement = requirement->text;
	set_counterexample(c, shard, &survival_with_lag(c, shard)->broken_by[TARGET_DATA], ret);
	if (ret->failed.len)
		sb_add_phrase(&ret->message, c->m, "'{shard %u}' can lose writes if %s while replicas lag",
		              shard, sb_text(&ret->when));
	else
		sb_add_phrase(&ret->message, c->m, "'{shard %u}' can lose writes while replicas lag",
		              shard);
	sb_add(&ret->why, "it keeps accepting writes when too few replicas are in sync");
	sb_add(&ret->assumption, "can lose writes in a failure while replicas lag");
	set_fault(c, ret, AILMENT_LAG, requirement);
	share_note(ret, ret->rounds.len);
	identify(c, ret, ID_SAFE_ONLY_IN_SYNC, shard, requirement->text);
	identify_failures(c, ret);
	identify(c, ret, ", %s", "its newest writes may be gone");
}

void evaluate_lagging(const struct check *c, const struct survive_requirement *requirement,
                      const struct survival *of)
{
	struct lagging_results r = {.requirement = requirement, .in_sync = of};
	struct survive_requirement data_only = *requirement;

	if (!drops_lagging_replicas(&c->sv->sem) || !has_setting_against_lag(c->sv) ||
	    c->has_other_roles)
		return;
	struct analysis *a = lagging_analysis(c);
	const uint32_t end = analysis_end_of_classes(a, c->service, &r.first);

	r.lagging = xcalloc(end - r.first + 1, sizeof(*r.lagging));
	data_only.targets[TARGET_WRITES] = data_only.targets[TARGET_READS] = false;
	for (uint32_t i = r.first; i < end; i++)
		analysis_survive(a, i, &data_only, &r.lagging[i - r.first]);
	report_finding(c, &(struct finding){"FL408", requirement->pos, is_safe_only_in_sync,
	                                    loses_data_with_lag, describe_lag, .context = &r});
	free(r.lagging);
}
