/* cause_lines - the lines `why` and `pauses`: what the rows of an answer don't explain */
#include "output/words/outcome_text.h"

#include "output/words/reason_words.h"
#include "output/words/why_words.h"

static void add_risk_with_other_leader(struct answer_form *a, const struct outcome *o)
{
	if (o->data == DATA_SAFE && o->data_if_moved != DATA_SAFE)
		answer_line(a, LABEL_RISK, "its data is safe only if no failed replica was its leader");
}

static void explain_decisive(struct answer_form *a, const struct outcome_table *t,
                             const struct outcome_line *line, const void *context)
{
	CLEANUP(shard_why_release) struct shard_why why = {.model = t->model, .shard = *line->examples};
	CLEANUP(reasons_release) struct reason_list reasons = {.why = &why};

	(void)context;
	if (is_problem(condition_of_situation(line->now)) || line->now->outcome.incomplete) {
		why = explain_shard(t->state, why.shard);
		list_problem_reasons(&reasons, t->state, line->now);
	}
	list_smaller_quorum(&reasons, &line->now->quorum);
	if (line->nshards > 1) /* each has its own leaders */
		VEC_KEEP(r, &reasons.all, r->kind != REASON_TWO_LEADERS);
	answer_add_reasons(a, &reasons);
	if (line->now->troubles & (STOP_TROUBLES | TROUBLE_SOME_CLIENTS))
		add_risk_with_other_leader(a, &line->now->outcome);
}

static void explain_fully(struct answer_form *a, const struct outcome_table *t,
                          const struct outcome_line *line, const void *context)
{
	(void)context;
	if (!line->now->troubles)
		return;
	CLEANUP(shard_why_release) struct shard_why w = explain_shard(t->state, line->examples[0]);
	CLEANUP(reasons_release) struct reason_list reasons = {.why = &w};

	if (line->nshards > 1 && line->nshards < t->model->services[line->service].nshards)
		answer_line(a, LABEL_WHY, "these are %s",
		            answer_list(a, line->examples, line->nshards, LINE_EXAMPLES,
		                        sb_add_name_of_shard));
	list_reasons(&reasons);
	list_start_circle(&reasons, t->state);
	answer_add_reasons(a, &reasons);
	add_risk_with_other_leader(a, &w.outcome);
}

void answer_add_causes(struct answer_form *a, const struct outcome_table *t, enum detail detail)
{
	answer_explain_lines(a, t, detail == DETAIL_ALL ? explain_fully : explain_decisive, NULL,
	                     detail);
}

/* ---- pauses ---- */

static void add_parts_of_pause(struct answer_form *a, const struct outcome_table *t, uint32_t shard)
{
	CLEANUP(sb_release) struct strbuf parts = {0};

	why_rto(&parts, t->model, shard, state_outcome(t->state, shard), a->pause_limit);
	if (parts.len)
		answer_line(a, LABEL_PAUSES, "%s", sb_text(&parts));
}

static void explain_pause(struct answer_form *a, const struct outcome_table *t,
                          const struct outcome_line *line, const void *context)
{
	const enum detail *detail = context;
	const struct pause wait = state_outcome(t->state, line->paused_shard)->wait;
	const uint32_t owner = owner_of_service(t->model, line->service);
	const uint32_t cause = wait.length ? owner_of_service(t->model, wait.cause) : owner;
	const char *length = answer_text(a, line->pauses_differ ? "up to {most %jd}" : "{about %jd}",
	                                 line->pause);

	if (owner != line->service && *detail == DETAIL_DECISIVE)
		return; /* if its clients notice, its owner pauses */
	if (line->pause == DURATION_NONE)
		answer_line(a, LABEL_PAUSES, "for an unknown time");
	else if (line->pause && cause != owner)
		answer_line(a, LABEL_PAUSES, "%s, because of {service %u}", length, cause);
	else if (line->pause)
		answer_line(a, LABEL_PAUSES, "%s", length);
	if (*detail == DETAIL_ALL && line->pause)
		add_parts_of_pause(a, t, line->paused_shard);
}

void answer_add_pauses(struct answer_form *a, const struct outcome_table *t, enum detail detail)
{
	answer_explain_lines(a, t, explain_pause, &detail, detail);
}
