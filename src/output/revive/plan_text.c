/* plan_text - the plan without the failed domains, as a headline, a table and lines */
#include "output/words/recovery_words.h"

#include "output/words/outcome_text.h"

enum { MOST_NAMED = 3, MOST_ROWS = 40, MOST_LINES = 12 /* with one label */ };

typedef VEC(uint32_t) service_list;

static const char *name_services(struct answer_form *a, const service_list *services)
{
	return answer_list(a, services->at, services->len, MOST_NAMED, sb_add_row_name);
}

static void add_hint_at_rest(struct answer_form *a)
{
	answer_line(a, LABEL_MORE, "'faultline revive --verbose' has the whole plan");
}

/* ---- the headline ---- */

static const char *name_premise(struct answer_form *a, const struct state *s)
{
	CLEANUP(vec_release) place_list down = {0};

	list_marked_places(s, &down);
	if (down.len)
		return answer_text(a, "Without %s",
		                   answer_list(a, down.at, down.len, MOST_NAMED, sb_add_place));
	return state_partitioned(s) ? "While the partition lasts" : "With what is left";
}

static const char *count_recovered(struct answer_form *a, const struct recovery_plan *plan)
{
	if (!plan->nrecovered)
		return "only a part of what has stopped";
	if (plan->nrecovered < plan->nstopped)
		return answer_text(a, "%u of %u services", plan->nrecovered, plan->nstopped);
	return answer_text(a, "{count %u|service|services}", plan->nstopped);
}

static void set_headline(struct answer_form *a, const struct state *s,
                         const struct recovery_plan *plan)
{
	const char *premise = name_premise(a, s), *count = count_recovered(a, plan);

	if (!plan->steps.len)
		answer_headline(a, NULL, TONE_PLAIN, "%s, nothing that has stopped can run again.",
		                premise);
	else if (plan->done_after <= 0)
		answer_headline(a, NULL, TONE_PLAIN, "%s, %s can run again.", premise, count);
	else
		answer_headline(a, NULL, TONE_PLAIN, "%s, %s can run again, in about %s.", premise, count,
		                TEXT(&a->arena, sb_add_estimate, a->model, plan->done_after));
}

/* ---- the table ---- */

void answer_add_step_costs(struct answer_form *a, const struct recovery_step *step)
{
	answer_cell(a, step->loss.extent ? TONE_LOSS : TONE_PLAIN, "%s",
	            TEXT(&a->arena, sb_add_recovery_loss, step->loss));
	answer_cell(a, TONE_PLAIN, "%s", TEXT(&a->arena, sb_add_estimate, a->model, step->done_after));
}

static void add_step_row(struct answer_form *a, const struct recovery_step *step, bool begins_stage)
{
	const char *subject = TEXT(&a->arena, sb_add_step_subject, step);

	answer_row(a);
	answer_cell(a, TONE_PLAIN, "%s", begins_stage ? answer_text(a, "%u", step->stage + 1) : "");
	answer_cell(a, step->remedy ? TONE_STRONG : TONE_PLAIN, "%s",
	            TEXT(&a->arena, sb_add_remedy, step, subject));
	answer_add_step_costs(a, step);
	answer_add_procedure(a, step);
	answer_pin_lines(a);
}

static void add_table(struct answer_form *a, const struct recovery_plan *plan)
{
	const size_t shown = answer_limit(a, plan->steps.len, MOST_ROWS);

	answer_headings(a, "Step", "Action", "Loses", "Done after");
	ARRAY_EACH(step, plan->steps.at, shown)
		add_step_row(a, step, step == plan->steps.at || step[-1].stage != step->stage);
	if (plan->steps.len == shown)
		return;
	answer_row(a);
	answer_cell(a, TONE_FAINT, "and %zu more", plan->steps.len - shown);
	add_hint_at_rest(a);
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
	        (all[a].fate != FATE_WAITS || all[a].waits_for == all[b].waits_for));
}

static void add_fate_line(struct answer_form *a, const struct recovery_plan *plan, uint32_t first,
                          bool *is_named)
{
	const struct service_fate *own = &plan->services[first];
	const struct recovery_step part = {
		.advice = plan->advice, .service = first, .nshards = own->nshards};
	const char *why = TEXT(&a->arena, sb_add_fate, a->model, own);
	CLEANUP(vec_release) service_list same = {0};

	for (uint32_t v = first; v < a->model->nservices; v++) {
		if (!share_line(plan, first, v))
			continue;
		is_named[v] = true;
		vec_push(&same, v);
	}
	if (own->fate == FATE_RUNS_APART)
		answer_line(a, LABEL_NEVER, "force or promote it while %s", why);
	else
		answer_line(a, own->fate == FATE_GONE ? LABEL_GONE : LABEL_STAYS_DOWN, "%s", why);
	if (!is_whole_service(plan, first))
		answer_subject(a, "%s", TEXT(&a->arena, sb_add_step_subject, &part));
	else if (own->fate == FATE_GONE)
		answer_subject(a, "%s", answer_list(a, same.at, same.len, same.len, sb_add_row_name));
	else
		answer_subject(a, "%s", name_services(a, &same));
}

static void add_fate_lines(struct answer_form *a, const struct recovery_plan *plan, enum fate fate)
{
	CLEANUP(free_pointer) bool *is_named = xcalloc(a->model->nservices + 1ul, sizeof(bool));
	const size_t all = a->model->nservices;
	const size_t most = fate == FATE_GONE ? all : answer_limit(a, all, MOST_LINES);
	size_t n = 0;

	for (uint32_t v = 0; v < a->model->nservices; v++)
		if (plan->services[v].fate == fate && !is_named[v] && n++ < most)
			add_fate_line(a, plan, v, is_named);
	if (n > most)
		add_hint_at_rest(a);
}

static const char *describe_outage(struct answer_form *a, const struct service_fate *own)
{
	if (own->fate > FATE_RECOVERS)
		return "it stays down";
	if (own->done_after == DURATION_NONE)
		return "the time is unknown";
	return answer_text(a, "it takes about {rough %jd}", own->done_after);
}

static void add_missed(struct answer_form *a, uint32_t service, const struct service_fate *own)
{
	const struct service *sv = &a->model->services[service];
	const bool is_open_ended = own->loss.bound == DURATION_NONE && own->loss.extent <= LOSES_RECENT;

	if (own->misses_rpo) {
		answer_line(a, LABEL_MISSED, "rpo of {exact %jd}: it %s%s", sv->rpo.limit,
		            TEXT(&a->arena, sb_add_cost, own->loss),
		            is_open_ended ? ", without a bound" : "");
		answer_subject(a, "{service %u}", service);
	}
	if (own->misses_rto) {
		answer_line(a, LABEL_MISSED, "rto of {exact %jd}: %s", sv->rto.limit,
		            describe_outage(a, own));
		answer_subject(a, "{service %u}", service);
	}
}

static void add_fates(struct answer_form *a, const struct recovery_plan *plan)
{
	const size_t most = answer_limit(a, a->model->nservices, MOST_LINES);
	size_t n = 0;

	for (enum fate fate = FATE_GONE; fate > FATE_RECOVERS; fate--)
		add_fate_lines(a, plan, fate);
	add_fate_lines(a, plan, FATE_RUNS_APART);
	for (uint32_t v = 0; v < a->model->nservices; v++)
		if ((plan->services[v].misses_rpo || plan->services[v].misses_rto) && n++ < most)
			add_missed(a, v, &plan->services[v]);
	if (n > most)
		add_hint_at_rest(a);
}

/* ---- what its times and places rest on ---- */

static void add_once(service_list *list, uint32_t service)
{
	VEC_EACH(listed, list)
		if (*listed == service)
			return;
	vec_push(list, service);
}

static void add_premises(struct answer_form *a, const struct recovery_plan *plan)
{
	CLEANUP(vec_release) service_list assumed = {0}, unknown = {0}, moved = {0};

	VEC_EACH(step, &plan->steps) {
		if (step->is_time_assumed)
			add_once(&assumed, step->service);
		if (step->remedy && step->takes == DURATION_NONE)
			add_once(&unknown, step->service);
		if (step->remedy && changes_members(step->advice.steps->actions))
			add_once(&moved, step->service);
	}
	if (unknown.len)
		answer_line(a, LABEL_NOT_CHECKED,
		            "how long it takes to copy the data of %s; set 'restore'",
		            name_services(a, &unknown));
	if (assumed.len)
		answer_line(a, LABEL_ASSUMES, "a person needs {time %jd} for %s; set 'operator'",
		            USUAL_OPERATOR_TIME, name_services(a, &assumed));
	if (moved.len)
		answer_line(a, LABEL_ASSUMES, "there is room for %s, or for new machines nearby",
		            name_services(a, &moved));
}

static void add_outcome(struct answer_form *a, const struct state *s,
                        const struct recovery_plan *plan)
{
	if (plan->nstopped || plan->steps.len)
		set_headline(a, s, plan);
	add_fates(a, plan);
}

void answer_plan_summary(struct answer_form *a, const struct state *s,
                         const struct recovery_plan *plan)
{
	add_outcome(a, s, plan);
	add_premises(a, plan);
}

void answer_recovery_plan(struct answer_form *a, const struct state *s,
                          const struct recovery_plan *plan)
{
	add_outcome(a, s, plan);
	answer_order_lines(a);
	answer_add_precautions(a, s, plan->steps.at, plan->steps.len);
	answer_pin_lines(a);
	if (plan->steps.len)
		add_table(a, plan);
	answer_add_follow_ups(a, plan->steps.at, plan->steps.len);
	add_premises(a, plan);
}
