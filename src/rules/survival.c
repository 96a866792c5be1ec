/* survival - checks whether services survive required failures, FL201 to FL203 */
#include <stdlib.h>

#include "rules/check_p.h"
#include "words/phrases.h"
#include "words/why_words.h"

/* ---- survival ---- */

/* The results for one requirement of a service. */
struct goal_results {
	struct survival *of;             /* by placement class - first */
	const struct survive_goal *goal;
	/* the same with the minimum of in-sync replicas, by placement class of `lax` - first_lax */
	struct survival *of_lax;
	struct analysis *lax;
	uint32_t first_lax;
};

static const struct survival *survival_of(const struct check *c, uint32_t class)
{
	return &((const struct goal_results *)c->context)->of[class - c->first];
}

static const struct survive_goal *goal_of(const struct check *c)
{
	return ((const struct goal_results *)c->context)->goal;
}

/* ---- failures that break the service ---- */

static void add_outage(const struct check *c, struct finding_text *w, const struct outcome *o)
{
	static const char both[] = "writes and reads stop";

	if (is_yes_or_partial(o->writes))
		sb_add(&w->message, "reads stop");
	else if (is_yes_or_partial(o->reads))
		sb_add(&w->message, "writes stop");
	else
		add_reworded(w, c->sv->sem.min_fragments ? both : "it is down", both);
}

static void add_loss(struct finding_text *w, enum data_verdict data)
{
	static const char *const losses[DATA_VERDICTS] = {
		[DATA_SAFE] = "its data is safe",
		[DATA_RECENT_LOST] = "recent writes may be lost",
		[DATA_STALE] = "only stale copies of its data remain",
		[DATA_BACKUP] = "only a backup of its data remains",
		[DATA_LOST] = "no copy of its data remains",
	};

	add_text(w, losses[data]);
}

/* Appends "'g' does not survive 'az': when az a fails, ". The caller adds the consequence. */
static void describe_failure(const struct check *c, uint32_t shard, const struct counterexample *w,
                             struct finding_text *ret, struct shard_why *why)
{
	evaluate_why(c->engine, shard, counterexample_transition(c->a, shard, w), why);
	sb_add_phrase(&ret->message, c->m, "'{shard %u}' does not survive '{text %s}': when ", shard,
	              goal_of(c)->text);
	add_counterexample(c, shard, w, ret);
	sb_add(&ret->message, ", ");
}

static bool causes_outage(const struct check *c, uint32_t class)
{
	const struct survival *s = survival_of(c, class);

	return !s->holds[TARGET_WRITES] || !s->holds[TARGET_READS];
}

static void describe_stop(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct survival *s = survival_of(c, analysis_class_of(c->a, shard));
	struct shard_why why = {0};

	describe_failure(c, shard,
	                 &s->broken_by[s->holds[TARGET_WRITES] ? TARGET_READS : TARGET_WRITES], ret,
	                 &why);
	add_outage(c, ret, &why.outcome);
	why_sentence(&ret->detail, &why);
	hint_availability(c, shard, goal_of(c), s, &ret->hint);
}

static bool causes_loss(const struct check *c, uint32_t class)
{
	return !survival_of(c, class)->holds[TARGET_DATA];
}

static void describe_loss(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct survival *s = survival_of(c, analysis_class_of(c->a, shard));
	struct shard_why why = {0};

	describe_failure(c, shard, &s->broken_by[TARGET_DATA], ret, &why);
	bool only_if_moved = why.outcome.data != why.outcome.data_if_moved;
	if (only_if_moved)
		why.outcome.data = why.step_data = why.outcome.data_if_moved;
	add_loss(ret, why.outcome.data);
	why_data(&ret->detail, &why);
	sb_add(&ret->detail, only_if_moved ? ", and one of them may lead" : "");
	hint_durability(c, shard, goal_of(c), &ret->hint);
}

/* If some failure breaks a target, the result is certain even if the search was stopped. */
static bool is_undecided(const struct check *c, uint32_t class)
{
	const struct survival *s = survival_of(c, class);

	for (enum target t = 0; t < TARGETS; t++)
		if (s->undecided && goal_of(c)->targets[t] && s->holds[t])
			return true;
	return false;
}

static void describe_undecided(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	add_text(ret, "can't determine whether ");
	sb_add_phrase(&ret->message, c->m, "'{shard %u}' survives '{text %s}", shard, goal_of(c)->text);
	add_text(ret, "': there are too many combinations of domains to check");
	sb_add(&ret->hint, "require fewer simultaneous failures");
}

/* ---- failures that end a local quorum ---- */

/* Returns whether a requirement has only failures inside the domains of a level. */
static bool fails_only_inside(const struct survive_goal *goal, uint8_t level)
{
	SURVIVE_TERMS_EACH(term, goal)
		if (term->level == LEVEL_SHARED || term->level <= level)
			return false;
	return true;
}

/* Returns a target that clients lose although their domain is up, or TARGETS. FL201 comes first. */
static enum target target_of_stranded_clients(const struct check *c, uint32_t class)
{
	for (enum target t = TARGET_WRITES; t <= TARGET_READS; t++) {
		const uint8_t local = local_quorum_level(&c->sv->sem, t);

		if (local && survival_of(c, class)->partial_by[t].found && !causes_outage(c, class) &&
		    fails_only_inside(goal_of(c), local))
			return t;
	}
	return TARGETS;
}

static bool strands_clients(const struct check *c, uint32_t class)
{
	return target_of_stranded_clients(c, class) != TARGETS;
}

static void describe_stranded(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const uint32_t class = analysis_class_of(c->a, shard);
	const enum target t = target_of_stranded_clients(c, class);
	const uint8_t local = local_quorum_level(&c->sv->sem, t);

	sb_add_phrase(&ret->message, c->m, "'{shard %u}' survives '{text %s}' only for some clients: when ",
	              shard, goal_of(c)->text);
	add_counterexample(c, shard, &survival_of(c, class)->partial_by[t], ret);
	sb_add_phrase(&ret->message, c->m, ", %s stop in that {kind %u}", target_names[t], local);
	sb_add_phrase(&ret->hint, c->m, "add or spread replicas in each {kind %u}, or let clients use "
	              "another one", local);
}

/* ---- data that is safe only while all replicas are in sync ---- */

static const struct survival *lax_survival(const struct check *c, uint32_t shard)
{
	const struct goal_results *v = c->context;

	return &v->of_lax[analysis_class_of(v->lax, shard) - v->first_lax];
}

/* Data that is lost even with all replicas in sync is reported as FL202. */
static bool has_safe_data(const struct check *c, uint32_t class)
{
	return survival_of(c, class)->holds[TARGET_DATA] && is_met_when_healthy(c, class, TARGET_DATA);
}

static bool loses_data_out_of_sync(const struct check *c, uint32_t shard)
{
	return !lax_survival(c, shard)->holds[TARGET_DATA];
}

/* With few replicas in sync, data can be at risk even without a failure. */
static void describe_sync(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct counterexample *w = &lax_survival(c, shard)->broken_by[TARGET_DATA];

	sb_add_shard_name(&ret->message, c->m, shard);
	add_text(ret, " survives '");
	sb_add_phrase(&ret->message, c->m, "{text %s}", goal_of(c)->text);
	add_text(ret, w->nunits ? "' only while all replicas are in sync: if some are behind when " :
	                          "' only while all replicas are in sync: if some are behind");
	add_counterexample(c, shard, w, ret);
	sb_add(&ret->message, ", ");
	add_loss(ret, DATA_RECENT_LOST);
	hint_more_writers(c, shard, goal_of(c), &ret->hint);
}

static void evaluate_sync(const struct check *c, struct goal_results *v)
{
	struct survive_goal data_only = *v->goal;

	v->lax = variant_analysis(c, MINIMUM_IN_SYNC);
	uint32_t end = end_of_classes(v->lax, c->service, &v->first_lax);
	v->of_lax = xcalloc(end - v->first_lax + 1, sizeof(*v->of_lax));
	data_only.targets[TARGET_WRITES] = data_only.targets[TARGET_READS] = false;
	for (uint32_t i = v->first_lax; i < end; i++)
		analysis_survive(v->lax, i, &data_only, &v->of_lax[i - v->first_lax]);
	report_finding(c, &(struct finding){"FL408", v->goal->pos, has_safe_data,
	                                    loses_data_out_of_sync, describe_sync, v});
	free(v->of_lax);
}

/* ---- shards that are broken without a failure ---- */

static bool broken_when_healthy(const struct check *c, uint32_t class)
{
	return analysis_placement_class(c->a, class)->broken && !has_impossible_expression(c, class);
}

/* Returns a broken service that this one depends on with mode 'pass', or NO_SERVICE. */
static uint32_t broken_dependency(const struct check *c)
{
	ARRAY_EACH(need, c->sv->needs, c->sv->nneeds)
		CLASSES_EACH(i, c->a, need->service)
			if (analysis_placement_class(c->a, i)->broken && is_plain_need(need))
				return need->service;
	return NO_SERVICE;
}

static void describe_healthy(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	struct shard_why why = {0};
	uint32_t dependency = broken_dependency(c);
	bool started = analysis_start(c->a);

	evaluate_why(c->engine, shard, class_of(c, shard)->start, &why);
	sb_add_shard_name(&ret->message, c->m, shard);
	add_text(ret, " is unavailable or unsafe ");
	add_text(ret, started ? "before any further failure: " : "even with everything up: ");
	if (!is_yes_or_partial(why.outcome.writes) || !is_yes_or_partial(why.outcome.reads)) {
		add_outage(c, ret, &why.outcome);
		why.outcome.data = DATA_SAFE; /* leaves only the reason for the outage in the sentence */
		why_sentence(&ret->detail, &why);
	} else if (started && state_outcome(analysis_start(c->a), shard)->stopped_by_shard) {
		add_text(ret, "it stops because another shard of the service is down");
	} else if (started && why.outcome.data == DATA_SAFE) {
		add_text(ret, "it becomes unavailable once the current failover completes");
	} else if (started) {
		add_loss(ret, why.outcome.data);
	} else {
		add_text(ret, "a write can be acknowledged by fewer than the ");
		sb_addf(&ret->message, "%u ", why.min_fragments);
		add_text(ret, "replicas needed to reconstruct it");
	}
	struct analysis *a = dependency == NO_SERVICE ? NULL : variant_analysis(c, NEEDS_READS_ONLY);
	if (a && !analysis_placement_class(a, analysis_class_of(a, shard))->broken)
		hint_dependency_for_reads(c, dependency, &ret->hint);
	else if (!started)
		sb_add(&ret->hint,
		       "compare 'write', 'read', 'ack' and 'rebuild' with the number of voting replicas");
}

/* Skips targets that are missed even without a failure, because FL203 reports them. */
static void evaluate_class(const struct check *c, const struct goal_results *v, uint32_t class)
{
	struct survival *ret = &v->of[class - c->first];
	struct survive_goal required = *v->goal;
	/* evaluate_needs() reports these */
	bool simulated = analysis_needs_simulation(c->a, c->service, v->goal);

	for (enum target t = 0; t < TARGETS; t++)
		required.targets[t] &= !simulated && is_met_when_healthy(c, class, t);
	analysis_survive(c->a, class, &required, ret);
}

/* ---- checking requirements ---- */

static void accept_fallback_reads(const struct check *c, const struct goal_results *v)
{
	bool hold = true;

	for (uint32_t i = 0; i < c->end - c->first; i++)
		hold &= v->of[i].holds[TARGET_READS];
	if (hold || !analysis_reads_continue(c->a, c->service, v->goal))
		return;
	for (uint32_t i = 0; i < c->end - c->first; i++)
		v->of[i].holds[TARGET_READS] = true;
}

void evaluate_survival(const struct check *c)
{
	uint32_t n = c->end - c->first;
	struct goal_results v = {.of = xcalloc(n + 1, sizeof(*v.of))};
	struct times times = {.of = xcalloc(n + 1, sizeof(*times.of))};

	report_finding(c, &(struct finding){"FL203", c->sv->quorum_pos, broken_when_healthy,
	                                    .describe = describe_healthy});
	ARRAY_EACH(goal, c->sv->survive, c->sv->nsurvive) {
		v.goal = goal;
		for (uint32_t k = c->first; k < c->end; k++)
			evaluate_class(c, &v, k);
		accept_fallback_reads(c, &v);
		report_finding(c, &(struct finding){"FL201", v.goal->pos, causes_outage,
		                                    .describe = describe_stop, .context = &v});
		report_finding(c, &(struct finding){"FL202", v.goal->pos, causes_loss,
		                                    .describe = describe_loss, .context = &v});
		report_finding(c, &(struct finding){"FL206", v.goal->pos, strands_clients,
		                                    .describe = describe_stranded, .context = &v});
		report_finding(c, &(struct finding){"FL411", v.goal->pos, is_undecided,
		                                    .describe = describe_undecided, .context = &v});
		evaluate_needs(c, v.goal);
		if (v.goal->targets[TARGET_DATA] && c->sv->sem.quorums.ack_rule == ACK_INSYNC)
			evaluate_sync(c, &v);
		times_add(c, &times, v.goal, v.of);
	}
	evaluate_time(c, &(struct time_finding){&times, &c->sv->rpo, true});
	evaluate_time(c, &(struct time_finding){&times, &c->sv->rto, false});
	free_all(v.of, times.of);
}
