/* can_precautions - what a yes of `faultline can` depends on, and what to do around the step */
#include "output/can/can_p.h"

#include "analysis/unknowns/interpretations.h"
#include "output/words/repair_words.h"
#include "output/words/step_lines.h"
#include "output/words/unknown_words.h"

enum { MOST_SHOWN = 3, MOST_KEPT_UP = 6 };

/* ---- the next failure ---- */

static void add_keep_up(struct can_parts *c)
{
	const place_list *all = &c->answer->risk.keep_up;
	const size_t most = c->report->detail == DETAIL_ALL ? all->len : MOST_KEPT_UP;

	if (all->len)
		answer_line(&c->form, LABEL_KEEP_UP, "%s",
		            answer_list(&c->form, all->at, all->len, most, sb_add_place));
}

/* Any quorum without a spare may lose recent writes. It is news if it has the last current copy. */
static void add_data_risk(struct can_parts *c)
{
	static const char *const rest[DATA_VERDICTS] = {
		[DATA_RECENT_LOST] = "if {place %u} fails meanwhile, %s may lose writes",
		[DATA_STALE] = "if {place %u} fails meanwhile, only a lagging copy of %s is left",
		[DATA_BACKUP] = "if {place %u} fails meanwhile, only a backup of %s is left",
		[DATA_LOST] = "if {place %u} fails meanwhile, the data of %s is offline",
	};
	static const bool is_usual[DATA_VERDICTS] = {[DATA_RECENT_LOST] = true};
	const struct data_risk *r = &c->answer->risk;
	struct answer_form *a = &c->form;

	if (r->domain == NO_PLACE || (is_usual[r->data] && c->report->detail != DETAIL_ALL))
		return;
	const uint32_t service = model_service_of(a->model, r->first);
	const char *name = a->model->services[service].implied
	                           ? answer_text(a, "{service %u}", owner_of_service(a->model, service))
	                           : answer_text(a, "{whose %u}", r->first);

	if (r->affected > 1)
		name = answer_text(a, "%s and %u more", name, r->affected - 1);
	answer_line(a, LABEL_RISK, rest[r->data], r->domain, name);
}

static uint32_t service_in_doubt(const struct model *m, const struct deciding_doubt *deciding)
{
	if (deciding->doubt->service != NO_SERVICE)
		return deciding->doubt->service;
	return owner_of_service(m, model_service_of(m, deciding->harm.shard));
}

static void add_doubted_spares(struct can_parts *c)
{
	const struct model *m = c->form.model;

	VEC_EACH(deciding, &c->answer->spare_doubts) {
		CLEANUP(sb_release) struct strbuf doubt = {0}, reading = {0};

		sb_add_doubt(&doubt, m, deciding->doubt);
		sb_add_reading(&reading, m, deciding->doubt, c->question->step);
		answer_line(&c->form, LABEL_UNKNOWN, "%s", sb_text(&doubt));
		answer_line(&c->form, LABEL_RISK, "if %s, {service %u} has no spare", sb_text(&reading),
		            service_in_doubt(m, deciding));
	}
}

static void add_automatic_repairs(struct can_parts *c)
{
	const struct maintenance_answer *a = c->answer;

	if (!a->repaired || c->report->detail != DETAIL_ALL)
		return;
	if (a->repaired_after)
		answer_line(&c->form, LABEL_REPAIRS,
		            "{count %u|shard gets|shards get} a new replica, after "
		            "{least %jd} at the earliest",
		            a->repaired, whole_seconds(a->repaired_after));
	else
		answer_line(&c->form, LABEL_REPAIRS, "{count %u|shard gets|shards get} a new replica",
		            a->repaired);
}

/* ---- voters and leaders that the answer takes for granted ---- */

static void add_removed_voters(struct can_parts *c)
{
	struct answer_form *a = &c->form;

	VEC_EACH(removed, &c->caveats.voters)
		answer_line(a, LABEL_FIRST, "check that {service %u} has removed %s from its voters",
		            model_service_of(a->model, removed->shard),
		            answer_list(a, removed->places.at, removed->places.len, MOST_KEPT_UP,
		                        sb_add_place));
}

static void add_harm_as_leader(struct answer_form *a, const struct harm_as_leader *h)
{
	const char *command = shard_semantics(a->model, h->shard)->move_command;

	if (h->harm == HARM_RECENT_WRITES)
		answer_line(a, LABEL_RISK, "if {place %u} leads {shard %u}, writes may be lost", h->place,
		            h->shard);
	else if (h->pause == DURATION_NONE)
		answer_line(a, LABEL_RISK, "if {place %u} leads {shard %u}, writes pause", h->place, h->shard);
	else
		answer_line(a, LABEL_RISK, "if {place %u} leads {shard %u}, writes pause for {about %jd}",
		            h->place, h->shard, h->pause);
	if (!command)
		return;
	answer_line(a, LABEL_FIRST, "if {place %u} leads {shard %u}, hand over", h->place, h->shard);
	answer_command(a, "{text %s}", command);
}

static void add_assumed_followers(struct can_parts *c)
{
	const size_t n = c->caveats.leaders.len;
	const size_t shown = c->report->detail == DETAIL_ALL || n < MOST_SHOWN ? n : MOST_SHOWN;

	ARRAY_EACH(h, c->caveats.leaders.at, shown)
		add_harm_as_leader(&c->form, h);
	if (shown < n)
		answer_line(&c->form, LABEL_RISK, "the leader matters for {count %zu|more service|more "
		            "services}", n - shown);
}

/* Returns the command that moves the leader of a paused line in advance, or NULL. */
static const char *handover_command(const struct can_parts *c, const struct outcome_table *t,
                                    const struct outcome_line *line)
{
	if (!line->pause || state_same_leader(c->question->start, t->state, line->paused_shard))
		return NULL;
	return shard_semantics(t->model, line->paused_shard)->move_command;
}

static void explain_optional_handover(struct answer_form *a, const struct outcome_table *t,
                                      const struct outcome_line *line, const void *context)
{
	const char *command = handover_command(context, t, line);

	if (!command)
		return;
	answer_line(a, LABEL_OPTIONAL, "switch over first, to time the pause");
	answer_command(a, "{text %s}", command);
}

/* ---- disruption budgets ---- */

/* Adds the budgets that a yes rests on, and those that make the drain wait. */
static void add_used_budgets(struct can_parts *c)
{
	const struct model *m = c->form.model;
	CLEANUP(sb_release) struct strbuf text = {0};

	DOUBTS_EACH(d, m, NO_SERVICE) {
		if (d->reading != READING_MORE || !d->spare || d->is_assumed || d->is_movable ||
		    !count_taken_pods(c->question->start, c->question->step, d))
			continue;
		sb_clear(&text);
		sb_add_doubt(&text, m, d);
		answer_line(&c->form, LABEL_BUDGETS, "%s", sb_text(&text));
	}
	VEC_EACH(budget, &c->answer->slowing) {
		sb_clear(&text);
		sb_add_doubt(&text, m, budget->doubt);
		answer_line(&c->form, LABEL_BUDGETS, "%s", sb_text(&text));
		answer_line(&c->form, LABEL_BUDGETS, "the drain waits while %u pods move, and they have room",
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

/* Adds what an operator has to do once the domains are back. */
static void add_afterward(struct can_parts *c)
{
	CLEANUP(vec_release) place_list places = step_places(c->question->step);
	const size_t before = c->form.lines.len;

	answer_add_completions(&c->form, LABEL_THEN, places.at, (uint32_t)places.len);
	if (c->form.lines.len > before && c->report->now && may_hide_missed_writes(c->form.model))
		answer_line(&c->form, LABEL_ASSUMES,
		            "this was done after the last outage, because "
		            "exports don't show missed writes");
}

void add_can_precautions(struct can_parts *c, const struct outcome_table *t)
{
	add_doubted_spares(c);
	add_keep_up(c);
	add_data_risk(c);
	add_removed_voters(c);
	add_assumed_followers(c);
	answer_explain_lines(&c->form, t, explain_optional_handover, c, c->report->detail);
	answer_add_pauses(&c->form, t, c->report->detail);
	answer_add_load(&c->form, c->answer->machines);
	add_automatic_repairs(c);
	add_used_budgets(c);
	add_can_pods(c);
	add_afterward(c);
}
