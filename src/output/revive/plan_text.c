/* plan_text - the plan without the failed domains, as a headline, a table and lines */
#include "model/id_lists.h"
#include "words/recovery_words.h"

#include "base/prose.h"
#include "words/assumption_words.h"
#include "words/outcome_text.h"
#include "model/objectives.h"

enum { MAX_NAMED = 3, MAX_ROWS = 40, MAX_LINES = 12 /* with one label */ };

typedef VEC(uint32_t) service_list;

static const char *name_services(struct document *doc, const service_list *services)
{
	return document_list(doc, services->at, services->len, MAX_NAMED, sb_add_row_name);
}

static void add_hint_at_rest(struct document *doc)
{
	document_line(doc, LABEL_MORE, "'faultline revive --verbose' has the whole plan");
}

/* ---- the headline ---- */

static const char *name_situation(struct document *doc, const struct state *s)
{
	CLEANUP(vec_release) place_list down = {0};

	state_marked_places(s, &down);
	if (down.len)
		return document_text(doc, "Without %s",
		                     document_list(doc, down.at, down.len, MAX_NAMED, sb_add_place));
	return state_partitioned(s) ? "While the partition lasts" : "With what is left";
}

static const char *count_recovered(struct document *doc, const struct recovery_plan *plan)
{
	if (!plan->nrecovered)
		return "only a part of what has stopped";
	if (plan->nrecovered < plan->nstopped)
		return document_text(doc, "%u of %u services", plan->nrecovered, plan->nstopped);
	return document_text(doc, "{count %u} [service|services]", plan->nstopped);
}

/* Returns whether a step takes as long as a provider needs, which the file doesn't say. */
static bool waits_for_provider(const struct recovery_step *step)
{
	return step->is_by_provider && step->assumed_parts;
}

static bool plan_waits_for_provider(const struct recovery_plan *plan)
{
	VEC_EACH(step, &plan->steps)
		if (waits_for_provider(step))
			return true;
	return false;
}

static void set_headline(struct document *doc, const struct state *s,
                         const struct recovery_plan *plan)
{
	const char *situation = name_situation(doc, s), *count = count_recovered(doc, plan);

	if (!plan->steps.len)
		document_headline(doc, NULL, TONE_PLAIN, "%s, nothing that has stopped can run again.",
		                  situation);
	else if (plan_waits_for_provider(plan))
		document_headline(doc, NULL, TONE_PLAIN, "%s, %s can run again once a provider has acted.",
		                  situation, count);
	else if (plan->done_after <= 0)
		document_headline(doc, NULL, TONE_PLAIN, "%s, %s can run again.", situation, count);
	else
		document_headline(doc, NULL, TONE_PLAIN, "%s, %s can run again, in %s.", situation, count,
		                  TEXT(&doc->arena, sb_add_estimate, doc->model, plan->done_after));
}

/* ---- the table ---- */

void document_add_step_costs(struct document *doc, const struct recovery_step *step)
{
	document_cell(doc, step->loss.extent ? TONE_LOSS : TONE_PLAIN, "%s",
	              TEXT(&doc->arena, sb_add_recovery_loss, step->loss));
	document_cell(doc, TONE_PLAIN, "%s",
	              TEXT(&doc->arena, sb_add_estimate, doc->model, step->done_after));
}

static bool only_waits(const struct recovery_step *step)
{
	return !step->recovery_action && !step->loss.extent && !step->breaches.len;
}

/* Returns how many of the first steps share a row, because they only wait, and for equally long. */
static size_t count_steps_of_row(const struct recovery_step *steps, size_t n)
{
	size_t same = 1;

	while (same < MIN(n, (size_t)MAX_NAMED) && only_waits(steps) && only_waits(&steps[same]) &&
	       steps[same].stage == steps->stage && steps[same].done_after == steps->done_after)
		same++;
	return same;
}

static const char *name_subjects(struct document *doc, const struct recovery_step *steps, size_t n)
{
	const char *subjects[MAX_NAMED];

	for (size_t i = 0; i < n; i++)
		subjects[i] = TEXT(&doc->arena, sb_add_step_subject, &steps[i]);
	return TEXT(&doc->arena, sb_add_list, subjects, n, "and");
}

static void add_step_row(struct document *doc, const struct recovery_step *step,
                         const char *subject, bool begins_stage)
{
	document_row(doc);
	document_cell(doc, TONE_PLAIN, "%s",
	              begins_stage ? document_text(doc, "%u", step->stage + 1) : "");
	document_cell(doc, step->recovery_action ? TONE_STRONG : TONE_PLAIN, "%s",
	              TEXT(&doc->arena, sb_add_recovery_action, step, subject));
	document_add_step_costs(doc, step);
	document_add_procedure(doc, step);
	document_pin_lines(doc);
}

static void add_table(struct document *doc, const struct recovery_plan *plan)
{
	const size_t shown = document_limit(doc, plan->steps.len, MAX_ROWS);

	document_headings(doc, "Step", "Action", "Loses", "Done after");
	for (size_t i = 0, n; i < shown; i += n) {
		const struct recovery_step *step = &plan->steps.at[i];

		n = count_steps_of_row(step, shown - i);
		add_step_row(doc, step, name_subjects(doc, step, n), !i || step[-1].stage != step->stage);
	}
	if (plan->steps.len == shown)
		return;
	document_row(doc);
	document_cell(doc, TONE_FAINT, "and %zu more", plan->steps.len - shown);
	add_hint_at_rest(doc);
}

/* ---- what the plan doesn't save ---- */

static bool is_whole_service(const struct recovery_plan *plan, uint32_t service)
{
	const struct service_fate *own = &plan->services[service];

	return !own->nshards || own->nshards == plan->advice.model->services[service].nshards;
}

static bool share_line(const struct recovery_plan *plan, uint32_t a, uint32_t b)
{
	const struct service_fate *all = plan->services;

	return a == b ||
	       (all[a].fate == all[b].fate && is_whole_service(plan, a) && is_whole_service(plan, b) &&
	        all[a].could_rebuild == all[b].could_rebuild &&
	        (all[a].fate != FATE_WAITS || all[a].waits_for == all[b].waits_for));
}

static void add_fate_line(struct document *doc, const struct recovery_plan *plan, uint32_t first,
                          bool *is_named)
{
	const struct service_fate *own = &plan->services[first];
	const struct recovery_step part = {
		.advice = plan->advice, .service = first, .nshards = own->nshards};
	const char *why = TEXT(&doc->arena, sb_add_fate, doc->model, own);
	CLEANUP(vec_release) service_list same = {0};

	for (uint32_t v = first; v < doc->model->nservices; v++) {
		if (!share_line(plan, first, v))
			continue;
		is_named[v] = true;
		vec_push(&same, v);
	}
	if (own->fate == FATE_RUNS_APART)
		document_line(doc, LABEL_NEVER, "force or promote it while %s", why);
	else
		document_line(doc, own->fate == FATE_GONE ? LABEL_GONE : LABEL_STAYS_DOWN, "%s", why);
	if (!is_whole_service(plan, first))
		document_subject(doc, "%s", TEXT(&doc->arena, sb_add_step_subject, &part));
	else if (own->fate == FATE_GONE)
		document_subject(doc, "%s",
		                 document_list(doc, same.at, same.len, same.len, sb_add_row_name));
	else
		document_subject(doc, "%s", name_services(doc, &same));
}

static void add_fate_lines(struct document *doc, const struct recovery_plan *plan, enum fate fate)
{
	CLEANUP(free_pointer) bool *is_named = xcalloc(doc->model->nservices + 1ul, sizeof(bool));
	const size_t all = doc->model->nservices;
	const size_t most = fate == FATE_GONE ? all : document_limit(doc, all, MAX_LINES);
	size_t n = 0;

	for (uint32_t v = 0; v < doc->model->nservices; v++)
		if (plan->services[v].fate == fate && !is_named[v] && n++ < most)
			add_fate_line(doc, plan, v, is_named);
	if (n > most)
		add_hint_at_rest(doc);
}

static const char *describe_outage(struct document *doc, const struct service_fate *own)
{
	if (own->fate > FATE_RECOVERS)
		return "it stays down";
	if (own->done_after == DURATION_NONE)
		return "it depends on how long the data takes to copy";
	return document_text(doc, "it takes {recovery %jd}", own->done_after);
}

/* Returns "rto of 8 h", or for an entry of a mapping "rto of 8 h for 'region'". */
static const char *name_limit(struct document *doc, const struct failure_limits *limits,
                              bool is_rpo)
{
	const struct time_requirement *limit = is_rpo ? &limits->rpo : &limits->rto;
	const char *key = is_rpo ? "rpo" : "rto";

	if (limit->is_by_failure && limit_is_stated(limit))
		return document_text(doc, "%s of {exact %jd} for '{text %s}'", key, limit->limit,
		                     limits->failure);
	return document_text(doc, "%s of {exact %jd}", key, limit->limit);
}

static void add_missed(struct document *doc, uint32_t service, const struct service_fate *own)
{
	const struct service *sv = &doc->model->services[service];
	const bool is_open_ended = own->loss.bound == DURATION_NONE && own->loss.extent <= LOSES_RECENT;

	if (own->misses_rpo || own->misses_may_lose) {
		const char *limit = own->misses_rpo ?
		                        name_limit(doc, &own->limits, true) :
		                        document_text(doc, "may_lose of {exact %jd}", sv->may_lose);

		document_line(doc, LABEL_MISSED, "%s: it %s%s", limit,
		              TEXT(&doc->arena, sb_add_cost, own->loss),
		              is_open_ended ? ", without a bound" : "");
		document_subject(doc, "{service %u}", service);
	}
	if (own->misses_rto) {
		document_line(doc, LABEL_MISSED, "%s: %s", name_limit(doc, &own->limits, false),
		              describe_outage(doc, own));
		document_subject(doc, "{service %u}", service);
	}
}

/* Names the failure whose limit a recovery meets, since those for other failures can be lower. */
static void add_met_limit(struct document *doc, uint32_t service,
                          const struct failure_limits *limits, bool is_rpo)
{
	const struct time_requirement *limit = is_rpo ? &limits->rpo : &limits->rto;

	if (!limit->is_by_failure || !limit_is_stated(limit))
		return;
	document_line(doc, LABEL_WITHIN, "the %s", name_limit(doc, limits, is_rpo));
	document_subject(doc, "{service %u}", service);
}

static void add_met_limits(struct document *doc, const struct recovery_plan *plan)
{
	for (uint32_t v = 0; v < doc->model->nservices; v++) {
		const struct service_fate *own = &plan->services[v];

		if (own->loss.extent && !own->misses_rpo)
			add_met_limit(doc, v, &own->limits, true);
		if (own->fate == FATE_RECOVERS && !own->misses_rto)
			add_met_limit(doc, v, &own->limits, false);
	}
}

static void add_empty_starts(struct document *doc, const struct recovery_plan *plan)
{
	for (uint32_t v = 0; v < doc->model->nservices; v++) {
		if (!plan->services[v].starts_empty)
			continue;
		document_line(doc, LABEL_GONE, "no copy is left, so it starts empty");
		document_subject(doc, "{service %u}", v);
	}
}

static void add_workarounds(struct document *doc, const struct recovery_plan *plan)
{
	for (uint32_t v = 0; v < doc->model->nservices; v++) {
		if (!plan->services[v].workaround)
			continue;
		document_add_workaround(doc, plan->services[v].workaround);
		document_subject(doc, "{service %u}", v);
		document_detail(doc, "its steps below are only needed if clients can't do that");
	}
}

static void add_fates(struct document *doc, const struct recovery_plan *plan)
{
	const size_t most = document_limit(doc, doc->model->nservices, MAX_LINES);
	size_t n = 0;

	add_workarounds(doc, plan);
	add_empty_starts(doc, plan);
	for (enum fate fate = FATE_GONE; fate > FATE_RECOVERS; fate--)
		add_fate_lines(doc, plan, fate);
	add_fate_lines(doc, plan, FATE_RUNS_APART);
	for (uint32_t v = 0; v < doc->model->nservices; v++)
		if ((plan->services[v].misses_rpo || plan->services[v].misses_may_lose ||
		     plan->services[v].misses_rto) &&
		    n++ < most)
			add_missed(doc, v, &plan->services[v]);
	add_met_limits(doc, plan);
	if (n > most)
		add_hint_at_rest(doc);
}

/* ---- what its times and places rest on ---- */

static void add_time_of_provider(struct document *doc, const struct recovery_step *step)
{
	document_line(doc, LABEL_ASSUMES,
	              "the provider needs {exact %jd} to attend to {service %u}, but it may take far "
	              "longer; set 'operator'",
	              rto_part_length(&doc->model->services[step->service].sem, RTO_OPERATOR),
	              service_owner(doc->model, step->service));
}

static void add_plan_assumptions(struct document *doc, const struct recovery_plan *plan)
{
	CLEANUP(vec_release) service_list unknown = {0}, moved = {0};
	uint16_t *assumed = arena_alloc(&doc->arena, doc->model->nservices * sizeof(*assumed));

	VEC_EACH(step, &plan->steps) {
		if (waits_for_provider(step))
			add_time_of_provider(doc, step);
		else
			assumed[step->service] |= step->assumed_parts;
		if (step->recovery_action && step->takes == DURATION_NONE)
			id_list_add_once(&unknown, step->service);
		if (step->recovery_action && action_changes_members(step->advice.steps->actions))
			id_list_add_once(&moved, step->service);
	}
	if (unknown.len)
		document_line(doc, LABEL_NOT_CHECKED,
		              "how long it takes to copy the data of %s; set 'restore'",
		              name_services(doc, &unknown));
	document_add_assumed_times(doc, assumed);
	if (moved.len)
		document_line(doc, LABEL_ASSUMES, "there is room for %s where the plan puts it",
		              name_services(doc, &moved));
}

static void add_outcome(struct document *doc, const struct state *s,
                        const struct recovery_plan *plan)
{
	if (plan->nstopped || plan->steps.len)
		set_headline(doc, s, plan);
	add_fates(doc, plan);
}

void recovery_plan_summarize(struct document *doc, const struct state *s,
                             const struct recovery_plan *plan)
{
	add_outcome(doc, s, plan);
	add_plan_assumptions(doc, plan);
}

void recovery_plan_describe(struct document *doc, const struct state *s,
                            const struct recovery_plan *plan)
{
	add_outcome(doc, s, plan);
	document_order_lines(doc);
	document_add_precautions(doc, s, plan->steps.at, plan->steps.len);
	document_pin_lines(doc);
	if (plan->steps.len)
		add_table(doc, plan);
	document_add_follow_ups(doc, plan->steps.at, plan->steps.len);
	add_plan_assumptions(doc, plan);
}
