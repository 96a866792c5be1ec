/* can_precautions - what a yes of `faultline can` depends on, and what to do around the step */
#include "cmd/can/can_p.h"

#include "analysis/can/network_steps.h"
#include "analysis/unknowns/taken_machines.h"
#include "words/repair_words.h"
#include "words/step_lines.h"
#include "words/unknown_words.h"

enum { MAX_PRECAUTIONS = 3, MAX_KEPT_UP = 6 };

/* ---- the next failure ---- */

static void add_keep_up(struct can_parts *c)
{
	const place_list *all = &c->result->risk.keep_up;
	const size_t most = c->report->detail == DETAIL_ALL ? all->len : MAX_KEPT_UP;

	if (all->len)
		document_line(&c->form, LABEL_KEEP_UP, "%s",
		              document_list(&c->form, all->at, all->len, most, sb_add_place));
	if (c->result->risk.is_incomplete)
		document_line(&c->form, LABEL_NOT_CHECKED,
		              "what else must stay up; allow more time with --budget");
}

/* Any quorum without a spare may lose recent writes. It is news if it has the last current copy. */
static void add_data_risk(struct can_parts *c)
{
	static const char *const rest[DATA_VERDICTS] = {
		[DATA_RECENT_LOST] = "if {place %u} fails meanwhile, %s may lose writes",
		[DATA_STALE] = "if {place %u} fails meanwhile, only a lagging copy of %s is left",
		[DATA_BACKUP] = "if {place %u} fails meanwhile, only a backup of %s is left",
		[DATA_LOST] = "if {place %u} fails meanwhile, no copy of %s would be up",
	};
	static const bool is_usual[DATA_VERDICTS] = {[DATA_RECENT_LOST] = true};
	const struct data_risk *r = &c->result->risk;
	struct document *doc = &c->form;

	if (r->domain == NO_PLACE || (is_usual[r->data] && c->report->detail != DETAIL_ALL))
		return;
	const uint32_t service = model_service_of(doc->model, r->first);
	const char *name = doc->model->services[service].implied ?
	                       document_text(doc, "{service %u}", service_owner(doc->model, service)) :
	                       document_text(doc, "{whose %u}", r->first);

	if (r->affected > 1)
		name = document_text(doc, "%s and %u more", name, r->affected - 1);
	document_line(doc, LABEL_RISK, rest[r->data], r->domain, name);
}

static uint32_t service_uncertain(const struct model *m, const struct deciding_unknown *deciding)
{
	if (deciding->unknown->service != NO_SERVICE)
		return deciding->unknown->service;
	return service_owner(m, model_service_of(m, deciding->harm.shard));
}

static void add_uncertain_spares(struct can_parts *c)
{
	const struct model *m = c->form.model;

	VEC_EACH(deciding, &c->result->spare_unknowns) {
		add_unknown_text(c, LABEL_UNKNOWN, deciding->unknown);
		document_line(
			&c->form, LABEL_RISK, "if %s, {service %u} has no spare",
			TEXT(&c->form.arena, sb_add_interpretation, m, deciding->unknown, c->question->step),
			service_uncertain(m, deciding));
	}
}

static void add_automatic_repairs(struct can_parts *c)
{
	const struct maintenance_result *a = c->result;

	if (!a->repaired || c->report->detail != DETAIL_ALL)
		return;
	if (a->repaired_after)
		document_line(&c->form, LABEL_REPAIRS,
		              "{count %u} [shard gets|shards get] a new replica, after "
		              "{least %jd} at the earliest",
		              a->repaired, repair_whole_seconds(a->repaired_after));
	else
		document_line(&c->form, LABEL_REPAIRS, "{count %u} [shard gets|shards get] a new replica",
		              a->repaired);
}

/* ---- voters and leaders that the answer takes for granted ---- */

static void add_removed_voters(struct can_parts *c)
{
	struct document *doc = &c->form;

	VEC_EACH(removed, &c->caveats.voters)
		document_line(doc, LABEL_FIRST, "check that {service %u} has removed %s from its voters",
		              model_service_of(doc->model, removed->shard),
		              document_list(doc, removed->places.at, removed->places.len, MAX_KEPT_UP,
		                            sb_add_place));
}

static void add_harm_as_leader(struct document *doc, const struct harm_as_leader *h)
{
	const char *command = shard_semantics(doc->model, h->shard)->move_command;

	if (h->harm == HARM_RECENT_WRITES)
		document_line(doc, LABEL_RISK, "if {place %u} leads {shard %u}, writes may be lost",
		              h->place, h->shard);
	else if (h->pause == DURATION_NONE)
		document_line(doc, LABEL_RISK, "if {place %u} leads {shard %u}, writes pause", h->place, h->shard);
	else
		document_line(doc, LABEL_RISK,
		              "if {place %u} leads {shard %u}, writes pause for {about %jd}", h->place,
		              h->shard, h->pause);
	if (!command)
		return;
	document_line(doc, LABEL_FIRST, "if {place %u} leads {shard %u}, hand over", h->place,
	              h->shard);
	document_command(doc, "{text %s}", command);
}

static void add_assumed_followers(struct can_parts *c)
{
	const size_t n = c->caveats.leaders.len;
	const size_t shown = c->report->detail == DETAIL_ALL || n < MAX_PRECAUTIONS ? n :
	                                                                              MAX_PRECAUTIONS;

	ARRAY_EACH(h, c->caveats.leaders.at, shown)
		add_harm_as_leader(&c->form, h);
	if (shown < n)
		document_line(&c->form, LABEL_RISK,
		              "the leader matters for {count %zu} more [service|services]", n - shown);
}

/* Returns the command that moves the leader of a paused line in advance, or NULL. */
static const char *handover_command(const struct can_parts *c, const struct outcome_table *t,
                                    const struct outcome_line *line)
{
	if (!line->pause || state_same_leader(c->question->start, t->state, line->paused_shard))
		return NULL;
	return shard_semantics(t->model, line->paused_shard)->move_command;
}

static void explain_optional_handover(struct document *doc, const struct outcome_table *t,
                                      const struct outcome_line *line, const void *context)
{
	const char *command = handover_command(context, t, line);

	if (!command)
		return;
	document_line(doc, LABEL_OPTIONAL, "switch over first, to choose when it pauses");
	document_command(doc, "{text %s}", command);
}

/* ---- disruption budgets ---- */

/* Adds the budgets that a yes rests on, and those that make the drain wait. */
static void add_used_budgets(struct can_parts *c)
{
	const struct model *m = c->form.model;

	UNKNOWNS_EACH(u, m, NO_SERVICE) {
		if (unknown_row(u)->changes != CHANGES_SHARDS || !unknown_pods(u)->spare || u->is_assumed ||
		    unknown_pods(u)->is_movable ||
		    !step_count_taken_pods(c->question->start, c->question->step, u))
			continue;
		add_unknown_text(c, LABEL_BUDGETS, u);
	}
	VEC_EACH(budget, &c->result->slowing) {
		add_unknown_text(c, LABEL_BUDGETS, budget->unknown);
		document_line(&c->form, LABEL_BUDGETS, "the drain waits while %u pods move, and they have room",
		              budget->pods);
	}
}

/* ---- afterward ---- */

static bool may_hide_missed_writes(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv->sem.returns_without == WITHOUT_WRITES)
			return true;
	return false;
}

static void add_optional_handovers(struct can_parts *c, const struct outcome_table *t)
{
	CLEANUP(vec_release) outcome_line_list lines = {0};

	outcome_table_worst_lines(t, &lines);
	if (document_explain_in_order(&c->form, t, &lines, explain_optional_handover, c,
	                              c->report->detail) < lines.len)
		document_point_to_verbose(&c->form);
}

/* Adds what an operator has to do once the domains are back. */
static void add_afterward(struct can_parts *c)
{
	CLEANUP(vec_release) place_list places = step_stopped_places(c->form.model, c->question->step);
	const size_t before = c->form.lines.len;

	document_add_completions(&c->form, LABEL_THEN, places.at, (uint32_t)places.len);
	if (c->form.lines.len > before && c->report->now && may_hide_missed_writes(c->form.model))
		document_line(&c->form, LABEL_ASSUMES,
		              "this was done after the last outage, because "
		              "exports don't show missed writes");
}

void add_can_precautions(struct can_parts *c, const struct outcome_table *t)
{
	add_uncertain_spares(c);
	add_keep_up(c);
	add_data_risk(c);
	add_removed_voters(c);
	add_assumed_followers(c);
	add_optional_handovers(c, t);
	document_add_pauses(&c->form, t, c->report->detail);
	document_add_load(&c->form, c->result->machines);
	add_automatic_repairs(c);
	add_used_budgets(c);
	add_can_pods(c);
	add_afterward(c);
}
