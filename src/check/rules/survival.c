/* survival - checks whether services survive required failures, FL201 to FL203 */
#include <stdlib.h>

#include "analysis/survive/stranded_clients.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "words/phrases.h"
#include "words/why_words.h"

/* ---- survival ---- */

/* The results for one requirement of a service. */
struct survive_results {
	struct survival *of;             /* by placement class - first */
	const struct survive_requirement *requirement;
};

static const struct survival *survival_of(const struct check *c, uint32_t class)
{
	return &((const struct survive_results *)c->context)->of[class - c->first];
}

static const struct survive_requirement *requirement_of(const struct check *c)
{
	return ((const struct survive_results *)c->context)->requirement;
}

/* ---- failures that break the service ---- */

static void identify_outage(const struct check *c, struct finding_text *w, const struct outcome *o)
{
	if (availability_serves(o->writes))
		identify(c, w, "reads stop");
	else if (availability_serves(o->reads))
		identify(c, w, "writes stop");
	else
		identify(c, w, ID_ALL_REQUESTS_STOP);
}

static void identify_loss(const struct check *c, struct finding_text *w, enum data_verdict data)
{
	static const char *const losses[DATA_VERDICTS] = {
		[DATA_SAFE] = "its data is safe",
		[DATA_RECENT_LOST] = "its newest writes may be gone",
		[DATA_STALE] = "only older copies of its data are left",
		[DATA_BACKUP] = "only a backup of its data is left",
		[DATA_LOST] = "its data is lost",
	};

	identify(c, w, "%s", losses[data]);
}

/* Sets the headline and the result of the failures. `harm` is a predicate, such as "stops". */
static void describe_harm(const struct check *c, uint32_t shard, const char *harm,
                          struct finding_text *ret)
{
	ret->requirement = requirement_of(c)->text;
	sb_add_phrase(&ret->message, c->m, "'{shard %u}' %s if %s", shard, harm, sb_text(&ret->when));
	set_result(c, survive_item(c, requirement_of(c)), REQUIREMENT_MISSED, "%s if %s", harm,
	           sb_text(&ret->when));
}

static void identify_missed(const struct check *c, uint32_t shard, struct finding_text *w)
{
	identify(c, w, ID_NOT_SURVIVED, shard, requirement_of(c)->text);
	identify_failures(c, w);
	identify(c, w, ", ");
}

static bool causes_outage(const struct check *c, uint32_t class)
{
	const struct survival *s = survival_of(c, class);

	return !s->holds[TARGET_WRITES] || !s->holds[TARGET_READS];
}

static void describe_stop(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct survival *s = survival_of(c, analysis_class_of(c->a, shard));
	const enum target target = s->holds[TARGET_WRITES] ? TARGET_READS : TARGET_WRITES;
	struct shard_why why = {0};

	evaluate_why(c->engine, shard, counterexample_transition(c->a, shard, &s->broken_by[target]),
	             &why);
	set_counterexample(c, shard, &s->broken_by[target], ret);
	describe_harm(c, shard, "stops", ret);
	add_failure_reason(&ret->why, c, ret, &why, TARGET_WRITES);
	note_fixed_votes(c, &(root_cause_list){0}, ret);
	set_fault(c, ret, AILMENT_OUTAGE, requirement_of(c));
	identify_missed(c, shard, ret);
	identify_outage(c, ret, &why.outcome);
}

static bool causes_loss(const struct check *c, uint32_t class)
{
	return !survival_of(c, class)->holds[TARGET_DATA];
}

static void describe_loss(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct counterexample *w =
		&survival_of(c, analysis_class_of(c->a, shard))->broken_by[TARGET_DATA];
	struct shard_why why = {0};

	evaluate_why(c->engine, shard, counterexample_transition(c->a, shard, w), &why);
	const char *harm = loss_words(c, missing_data_of(&why.outcome));

	if (why.outcome.loss.verdict != why.outcome.loss.verdict_if_moved) {
		why.outcome.loss.verdict = why.step_data = why.outcome.loss.verdict_if_moved;
		sb_add(&ret->further_why, "the leader may have moved there");
	}
	set_counterexample(c, shard, w, ret);
	describe_harm(c, shard, harm, ret);
	add_failure_reason(&ret->why, c, ret, &why, TARGET_DATA);
	struct fault *fault = set_fault(c, ret, AILMENT_LOSS, requirement_of(c));
	fault->limit = LIMIT_MAY_LOSE;
	fault->time = duration_max(fault->time, survival_of(c, analysis_class_of(c->a, shard))->rpo);
	identify_missed(c, shard, ret);
	identify_loss(c, ret, why.outcome.loss.verdict);
}

/* If some failure breaks a target, the result is certain even if the search was stopped. */
static bool is_undecided(const struct check *c, uint32_t class)
{
	const struct survival *s = survival_of(c, class);

	for (enum target t = 0; t < TARGETS; t++)
		if (s->undecided && requirement_of(c)->targets[t] && s->holds[t])
			return true;
	return false;
}

static void describe_undecided(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	ret->requirement = requirement_of(c)->text;
	sb_add_phrase(&ret->message, c->m, "can't tell whether '{shard %u}' survives '{text %s}'", shard,
	              ret->requirement);
	sb_add(&ret->why, "there are too many combinations of domains to check");
	sb_add(&ret->hint, "require fewer simultaneous failures");
	set_result(c, survive_item(c, requirement_of(c)), REQUIREMENT_UNCERTAIN,
	           "too many combinations");
	identify(c, ret, ID_SURVIVAL_UNDECIDED, shard, ret->requirement);
}

/* ---- failures that end a local quorum ---- */

/* Returns a target that clients lose although their domain is up, or TARGETS. FL201 comes first. */
static enum target target_of_stranded_clients(const struct check *c, uint32_t class)
{
	for (enum target t = TARGET_WRITES; t <= TARGET_READS && !causes_outage(c, class); t++)
		if (survival_of(c, class)->partial_by[t].found)
			return t;
	return TARGETS;
}

static bool strands_clients(const struct check *c, uint32_t class)
{
	return target_of_stranded_clients(c, class) != TARGETS;
}

/* Writes the texts of FL206 for the failures in `ret`. */
static void describe_lost_quorum(const struct check *c, uint32_t shard, enum target t,
                                 struct finding_text *ret)
{
	const uint8_t local = survive_level_of_clients(&c->sv->sem, t);

	describe_harm(c, shard, "fails some requests", ret);
	sb_add_phrase(&ret->why, c->m, "clients in that {kind %u} lose their local quorum for %s", local,
	              target_names[t]);
	set_fault(c, ret, AILMENT_OUTAGE, requirement_of(c));
	identify(c, ret, ID_SOME_CLIENTS, shard, requirement_of(c)->text);
	identify_failures(c, ret);
	identify(c, ret, ID_CLIENTS_STOP, target_names[t], local);
}

static void describe_stranded(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const uint32_t class = analysis_class_of(c->a, shard);
	const enum target t = target_of_stranded_clients(c, class);

	set_counterexample(c, shard, &survival_of(c, class)->partial_by[t], ret);
	describe_lost_quorum(c, shard, t, ret);
}

static void report_stranding(const struct check *c, const struct stranding *found, enum target t)
{
	CLEANUP(finding_text_release) struct finding_text w = {0};

	set_need_failures(c, &found->failure, &w);
	describe_lost_quorum(c, found->shard, t, &w);
	if (found->failure.needed != NO_SERVICE)
		sb_add_phrase(&w.further_why, c->m, "its replicas there need {service %u}",
		              found->failure.needed);
	w.extent = measure_failures(
		c, (struct fatal_question){
			   .shard = NO_SHARD, .requirement = requirement_of(c), .asked = MISSES_CLIENTS});
	report_text(c, "FL206", requirement_of(c)->pos, NULL, &w);
}

/* Reports a local quorum that ends through a dependency, unless a finding already says as much. */
static void evaluate_stranding_needs(const struct check *c)
{
	for (uint32_t k = c->first; k < c->end; k++)
		if (strands_clients(c, k))
			return;
	for (enum target t = TARGET_WRITES; t <= TARGET_READS; t++) {
		if (!requirement_of(c)->targets[t])
			continue;
		const struct stranding found = analysis_find_stranding_need(
			c->a, c->service, t, requirement_of(c), &c->diags->arena);

		if (found.failure.found) {
			report_stranding(c, &found, t);
			return;
		}
		if (found.failure.undecided) {
			report_undecided_need(c, requirement_of(c), t);
			return;
		}
	}
}

/* ---- shards that are broken without a failure ---- */

static bool broken_when_healthy(const struct check *c, uint32_t class)
{
	for (enum target t = 0; t < TARGETS; t++)
		if (!is_met_when_healthy(c, class, t))
			return !has_impossible_expression(c, class);
	return judge_healthy_clients(c->a, analysis_placement_class(c->a, class)) != 0;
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

/* Like explain_broken(), for a shard that only serves the clients in some domains. */
static const char *explain_unserved_clients(const struct check *c, uint32_t shard,
                                            struct finding_text *ret)
{
	const enum target t = first_missed_target(judge_healthy_clients(c->a, class_of(c, shard)));
	const uint8_t local = survive_level_of_clients(&c->sv->sem, t);

	sb_add_phrase(&ret->why, c->m, "clients in some {kinds %u} have no local quorum for %s", local,
	              target_names[t]);
	sb_add_phrase(&ret->hint, c->m,
	              "give each {kind %u} with replicas enough of them, and all that they need",
	              local);
	identify(c, ret, ID_CLIENTS_STOP, target_names[t], local);
	return "fails some requests";
}

/* Sets the reason and the rest of the identity. Returns the harm as a predicate. */
static const char *explain_broken(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct state *start = analysis_start(c->a);
	struct shard_why why = {0};

	evaluate_why(c->engine, shard, class_of(c, shard)->start, &why);
	if (!availability_serves(why.outcome.writes) || !availability_serves(why.outcome.reads)) {
		vec_clear(&ret->failed);
		add_failure_reason(&ret->why, c, ret, &why, TARGET_WRITES);
		identify_outage(c, ret, &why.outcome);
		return availability_serves(why.outcome.writes) ? "serves no reads" : "accepts no writes";
	}
	if (judge_healthy_clients(c->a, class_of(c, shard)))
		return explain_unserved_clients(c, shard, ret);
	if (!start) {
		sb_addf(&ret->why, "a write can be acknowledged by fewer than the %u replicas needed to "
		        "reconstruct it", why.min_fragments);
		identify(c, ret, ID_FEW_ACKNOWLEDGMENTS, why.min_fragments);
		return "can lose writes";
	}
	if (state_outcome(start, shard)->stopped_by_shard) {
		sb_add(&ret->why, "another shard of the service is down");
		identify(c, ret, ID_OTHER_SHARD_DOWN);
		return "accepts no writes";
	}
	if (why.outcome.loss.verdict == DATA_SAFE) {
		sb_add(&ret->why, "it becomes unavailable once the current failover completes");
		identify(c, ret, ID_STOPS_WHEN_SETTLED);
		return "stops";
	}
	why_data(&ret->why, &why);
	identify_loss(c, ret, why.outcome.loss.verdict);
	return loss_words(c, missing_data_of(&why.outcome));
}

static void describe_healthy(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const uint32_t dependency = broken_dependency(c);
	const bool started = analysis_start(c->a);

	identify(c, ret, "'{shard %u}' is broken %s: ", shard,
	         started ? "before anything more dies" : "with everything alive");
	const char *harm = explain_broken(c, shard, ret);
	sb_add_phrase(&ret->message, c->m, started ? "'{shard %u}' %s already" :
	              "'{shard %u}' %s, even with everything up", shard, harm);
	set_fault(c, ret, AILMENT_OUTAGE, NULL);
	if (ret->hint.len)
		return;
	if (started)
		sb_add(&ret->hint, "'faultline revive' shows how to get it running again");
	else if (dependency != NO_SERVICE)
		sb_add_phrase(&ret->hint, c->m, "fix the quorums of {service %u} first", dependency);
	else
		sb_add(&ret->hint,
		       "compare 'write', 'read', 'ack' and 'rebuild' with the number of voting replicas");
}

/* A target that is missed before any failure has one finding, but is missed in each requirement. */
static void miss_broken_targets(const struct check *c, uint32_t class,
                                const struct survive_requirement *requirement)
{
	const struct placement_class *f = analysis_placement_class(c->a, class);
	const miss_set missed = judge_start(c->a, f, requirement);
	const miss_set unserved = placement_class_is_exempt(f, requirement) ?
	                              0 :
	                              judge_healthy_clients(c->a, f);

	for (enum target t = 0; t < TARGETS; t++)
		if (missed & miss_of_target(t))
			set_result(c, survive_item(c, requirement), REQUIREMENT_MISSED, "%s",
			           t == TARGET_DATA ? "data is unsafe already" : "stops already");
		else if (requirement->targets[t] && unserved & miss_of_clients(t))
			set_result(c, survive_item(c, requirement), REQUIREMENT_MISSED,
			           "fails some requests already");
}

/* Skips targets that are missed even without a failure, because FL203 reports them. */
static void evaluate_class(const struct check *c, const struct survive_results *v, uint32_t class)
{
	struct survival *ret = &v->of[class - c->first];
	/* FL302 reports a person who takes too long */
	struct survive_requirement required = survive_by_hand_within(v->requirement, DURATION_NONE);
	/* evaluate_needs() reports these */
	bool simulated = analysis_needs_simulation(c->a, c->service, v->requirement);

	for (enum target t = 0; t < TARGETS; t++)
		required.targets[t] &= !simulated && is_met_when_healthy(c, class, t);
	analysis_survive(c->a, class, &required, ret);
	if (simulated)
		analysis_find_stranded_clients(c->a, class, v->requirement, ret);
	miss_broken_targets(c, class, v->requirement);
}

/* ---- extents ---- */

static const struct extent *measure_stop(const struct check *c, uint32_t shard,
                                         const struct finding_text *w)
{
	const bool includes_votes = service_own_votes(c->m, c->sv) != NO_SERVICE;

	return measure_failures(c, (struct fatal_question){.shard = includes_votes ? NO_SHARD : shard,
	                                                   .requirement = requirement_of(c),
	                                                   .asked = MISSES_REQUESTS,
	                                                   .fewest = w->ndomains});
}

static const struct extent *measure_loss(const struct check *c, uint32_t shard,
                                         const struct finding_text *w)
{
	return measure_failures(c, (struct fatal_question){.shard = shard,
	                                                   .requirement = requirement_of(c),
	                                                   .asked = MISSES_DATA,
	                                                   .fewest = w->ndomains});
}

static const struct extent *measure_stranded(const struct check *c, uint32_t shard,
                                             const struct finding_text *w)
{
	return measure_failures(c, (struct fatal_question){.shard = shard,
	                                                   .requirement = requirement_of(c),
	                                                   .asked = MISSES_CLIENTS,
	                                                   .fewest = w->ndomains});
}

static const struct extent *measure_healthy(const struct check *c, uint32_t shard,
                                            const struct finding_text *w)
{
	int64_t broken = 0;

	(void)w;
	for (enum target t = 0; t < TARGETS; t++)
		broken += !is_met_when_healthy(c, analysis_class_of(c->a, shard), t);
	return extent_of(&c->diags->arena, MEASURE_BROKEN, "", broken);
}

/* ---- checking requirements ---- */

static void accept_fallback_reads(const struct check *c, const struct survive_results *v)
{
	bool hold = true;

	for (uint32_t i = 0; i < c->end - c->first; i++)
		hold &= v->of[i].holds[TARGET_READS];
	if (hold || !analysis_reads_continue(c->a, c->service, v->requirement))
		return;
	for (uint32_t i = 0; i < c->end - c->first; i++)
		v->of[i].holds[TARGET_READS] = true;
}

void evaluate_survival(const struct check *c)
{
	uint32_t n = c->end - c->first;
	struct survive_results v = {.of = xcalloc(n + 1, sizeof(*v.of))};
	struct times times = {.of = xcalloc(n + 1, sizeof(*times.of))};
	struct check with_results = *c;

	with_results.context = &v;
	report_finding(c, &(struct finding){"FL203", c->sv->quorum_pos, broken_when_healthy,
	                                    .describe = describe_healthy, .measure = measure_healthy});
	ARRAY_EACH(requirement, c->sv->survive, c->sv->nsurvive) {
		v.requirement = requirement;
		for (uint32_t k = c->first; k < c->end; k++)
			evaluate_class(c, &v, k);
		accept_fallback_reads(c, &v);
		report_finding(c, &(struct finding){"FL201", v.requirement->pos, causes_outage,
		                                    .describe = describe_stop, .measure = measure_stop,
		                                    .context = &v});
		report_finding(c, &(struct finding){"FL202", v.requirement->pos, causes_loss,
		                                    .describe = describe_loss, .measure = measure_loss,
		                                    .context = &v});
		report_finding(c, &(struct finding){"FL206", v.requirement->pos, strands_clients,
		                                    .describe = describe_stranded,
		                                    .measure = measure_stranded, .context = &v});
		report_finding(c, &(struct finding){"FL411", v.requirement->pos, is_undecided,
		                                    .describe = describe_undecided, .context = &v,
		                                    .is_undecided = true});
		if (!evaluate_needs(c, v.requirement))
			evaluate_stranding_needs(&with_results);
		if (v.requirement->targets[TARGET_DATA])
			evaluate_lagging(c, requirement, v.of);
		times_add(c, &times, v.requirement, v.of);
	}
	evaluate_time(c, &(struct time_finding){&times, &c->sv->rpo, true});
	evaluate_time(c, &(struct time_finding){&times, &c->sv->rto, false});
	free_all(v.of, times.of);
}
