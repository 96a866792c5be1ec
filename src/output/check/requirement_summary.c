/* requirement_summary - the worst case of each requirement, and of services without any */
#include <string.h>

#include "analysis/survive/survive.h"
#include "base/sort.h"
#include "base/text.h"
#include "check/result_findings.h"
#include "check/unrequired_risks.h"
#include "model/objectives.h"
#include "output/check/summary_p.h"
#include "words/phrases.h"
#include "words/requirement_words.h"
#include "words/vocabulary.h"

enum { WIDEST_REQUIREMENTS = 24 }; /* cells for those that share a line */

/* The service whose lines are being listed. */
struct summarized_service {
	struct document *doc;
	struct level_table *table;
	const struct level_row *row; /* NULL if its failures weren't searched */
	const struct service *sv;
	const struct diag_list *printed; /* or NULL */
};

/* ---- results that a finding has ---- */

static bool has_printed_finding(const struct summarized_service *s,
                                const struct requirement_result *r)
{
	const char *name = str_text(s->table->model->strings, s->sv->name);

	if (!s->printed || result_with_limits(r) == REQUIREMENT_MET)
		return false;
	DIAG_EACH(d, s->printed)
		if (d->requirement && text_is_any_of(d->service, name) &&
		    finding_states_result(s->sv, d, r, result_with_limits(r)))
			return true;
	return false;
}

/* ---- the line of one requirement ---- */

static const char *name_requirement(struct document *doc, const struct requirement_result *r)
{
	const struct service_requirement which = {r->service, r->item};

	if (r->item >= requirements_of(doc->model, r->service))
		return TEXT(&doc->arena, sb_add_checked_requirement, doc->model, r);
	return TEXT(&doc->arena, sb_add_requirement, doc->model, which, REQUIREMENT_BRIEF, NO_PLACE);
}

/* Adds ", rpo 60 s, rto 1 h". */
static void add_limits_of_failure(struct strbuf *sb, const struct survive_requirement *failure)
{
	if (limit_is_stated(&failure->rpo))
		sb_add_phrase(sb, NULL, ", rpo {exact %jd}", failure->rpo.limit);
	if (limit_is_stated(&failure->rto))
		sb_add_phrase(sb, NULL, ", rto {exact %jd}", failure->rto.limit);
}

/* Returns whether the harm that was found says more about a result than its reason does. */
static bool is_told_by_harm(const struct summary_line *line, const struct requirement_result *r)
{
	const bool has_harm = line->harm.requests || line->harm.missing.flags;

	if (line->mark == LEVEL_MET)
		return has_harm || line->harm.pause || !line->harm.is_incomplete;
	if (line->mark != LEVEL_MISSED || line->harm.is_incomplete)
		return false;
	return has_harm || (r->status != REQUIREMENT_MISSED && line->harm.pause);
}

static void describe_failure(const struct summarized_service *s, const struct requirement_result *r,
                             const struct survive_requirement *failure, struct summary_line *line)
{
	struct level_cell cell = {.harm.is_incomplete = true,
	                          .failure = failure,
	                          .mark = level_mark_of(result_with_limits(r))};

	if (s->row)
		cell.harm = level_table_harm_of(s->table, s->row, failure);
	for (enum target t = 0; t < TARGETS; t++)
		cell.required |= (uint8_t)(failure->targets[t] << t);
	line->is_failure = true;
	line->mark = cell.mark;
	line->limits = TEXT(&s->doc->arena, add_limits_of_failure, failure);
	line->harm = cell.harm;
	if (r->of_limits > r->status)
		line->worst = r->reason_of_limits;
	if (failure->rto.set)
		line->harm.missing = level_harm_missing_after_recovery(&cell.harm, s->sv);
	if (is_told_by_harm(line, r))
		line->worst = level_worst_case(s->doc, line->service, &cell);
	else if (line->harm.missing.flags)
		line->worst = document_text(
			s->doc, "%s; %s", line->worst,
			TEXT(&s->doc->arena, sb_add_missing_data, line->harm.missing, MOOD_WOULD));
}

static struct summary_line describe_result(const struct summarized_service *s,
                                           const struct requirement_result *r)
{
	const struct survive_requirement *failure = failure_of_result(s->sv, r);
	struct summary_line line = {.service = r->service,
	                            .mark = level_mark_of(r->status),
	                            .requirements = name_requirement(s->doc, r),
	                            .limits = "",
	                            .worst = r->reason ? r->reason : "met",
	                            .has_finding = has_printed_finding(s, r)};

	if (failure)
		describe_failure(s, r, failure, &line);
	line.is_plain = result_with_limits(r) == REQUIREMENT_MET && !r->reason && !line.harm.requests &&
	                !line.harm.missing.flags;
	return line;
}

/* ---- all lines ---- */

/* A failure that takes a person keeps its own line, because a smaller one may not deserve that. */
static bool can_share_line(const struct summary_line *a, const struct summary_line *b)
{
	const bool is_by_hand = a->mark == LEVEL_MET && *a->limits &&
	                        health_is_outage(a->harm.requests);

	return a->mark == b->mark && a->is_failure == b->is_failure && !is_by_hand &&
	       a->has_finding == b->has_finding && !strcmp(a->worst, b->worst) &&
	       !strcmp(a->limits, b->limits) &&
	       text_cells(a->requirements) + text_cells(b->requirements) + text_cells(a->limits) <=
	           WIDEST_REQUIREMENTS;
}

/* Adds a line, or joins it with one from `first` on that has the same result. */
static void add_or_join(struct document *doc, const struct summary_line *line, size_t first,
                        summary_lines *all)
{
	for (size_t i = first; i < all->len; i++) {
		struct summary_line *same = &all->at[i];

		if (!can_share_line(same, line))
			continue;
		same->requirements = document_text(doc, "%s, %s", same->requirements, line->requirements);
		return;
	}
	vec_push(all, *line);
}

/* Returns whether a result is that of `rpo` or `rto`, which the lines of the failures include. */
static bool is_limit_of_failures(const struct model *m, const struct requirement_result *r)
{
	const struct service *sv = &m->services[r->service];

	return sv->nsurvive && r->item >= service_count_anti_affinity(sv) + sv->nsurvive &&
	       r->item < requirements_of(m, r->service);
}

static void list_lines_of_service(struct document *doc, struct level_table *t, uint32_t service,
                                  const struct diag_list *printed, summary_lines *ret)
{
	struct summarized_service s = {doc, t, .sv = &t->model->services[service], .printed = printed};
	const size_t first = ret->len;

	VEC_EACH(row, &t->rows)
		if (row->service == service)
			s.row = row;
	for (uint32_t i = t->results->first[service]; i < t->results->first[service + 1]; i++) {
		const struct requirement_result *r = &t->results->all.at[i];

		if (!requirement_counts(r) || is_limit_of_failures(t->model, r))
			continue;
		const struct summary_line line = describe_result(&s, r);

		add_or_join(doc, &line, first, ret);
	}
}

static struct summary_line describe_risk(struct document *doc, const struct first_risk *risk)
{
	return (struct summary_line){.service = risk->service,
	                             .requirements = NO_SURVIVE,
	                             .limits = "",
	                             .worst = first_risk_text(doc, risk),
	                             .harm = risk->harm,
	                             .is_failure = true};
}

static int worst_mark_first(const void *a, const void *b)
{
	const struct summary_line *x = a, *y = b;

	return ORDER(y->mark, x->mark);
}

void summary_list_lines(struct document *doc, struct level_table *t,
                        const struct diag_list *printed, summary_lines *ret)
{
	for (uint32_t service = 0; service < model_count_own_services(t->model); service++)
		list_lines_of_service(doc, t, service, printed, ret);
	sort_stable(ret->at, ret->len, sizeof(*ret->at), worst_mark_first);
}

void summary_list_risks(struct document *doc, const struct level_table *t, summary_lines *ret)
{
	CLEANUP(vec_release) first_risks risks = {0};

	first_risks_list(t, &risks);
	VEC_EACH(risk, &risks)
		vec_push(ret, describe_risk(doc, risk));
}
