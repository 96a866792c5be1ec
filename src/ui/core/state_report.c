/*
 * state_report - asks about the current state as `whatif` does; for many shards, in a child
 * process.
 */
#include "ui/core/core_p.h"

#include <stdlib.h>
#include <string.h>

#include "advice/recovery/recovery.h"
#include "output/words/problem_table.h"
#include "output/words/step_lines.h"
#include "output/words/unknown_lines.h"
#include "output/words/vocabulary.h"

void make_outcome_table(struct outcome_table *t, const struct ui *ui, const struct state *s,
                        struct answer_form *a)
{
	CLEANUP(free_pointer) struct machine_load *machines = NULL;

	if (ui->m->knows_load) {
		machines = xcalloc(ui->m->ndomains, sizeof(*machines));
		loads_in(ui->present.loads, s, machines);
	}
	if (machines && a)
		answer_add_load(a, machines);
	outcome_table_init(t, &(struct outcome_source){.state = s, .machines = machines});
}

bool add_doubt_lines(struct answer_form *a, const struct outcome_table *t, bool *doubted)
{
	CLEANUP(named_doubt_release) struct named_doubt doubt;

	find_named_doubt(t->state, DURATION_NONE, NO_SERVICE, &doubt);
	a->model = engine_model(state_first_engine(t->state));
	answer_add_named_doubt(a, &doubt, DETAIL_DECISIVE);
	a->model = t->model;
	for (uint32_t shard = 0; doubted && doubt.of_shard && shard < t->model->nshards; shard++)
		if (doubt.of_shard[shard])
			doubted[model_service_of(t->model, shard)] = true;
	return doubt.decides && t->worst < CONDITION_LOST_WRITES;
}

const char *arrow_of_chains(const struct ui *ui)
{
	return ui->ascii ? "->" : "→";
}

/* ---- a report as bytes: its verdict, troubles and doubts by service, and the answer ---- */

struct packed_verdict { enum condition worst; bool is_in_doubt; };

static void pack_report(struct strbuf *sb, const struct ui *ui)
{
	CLEANUP(answer_release) struct answer_form a = {.model = ui->m};
	CLEANUP(free_pointer) bool *doubted = xcalloc(ui->m->nservices + 1ul, sizeof(bool));
	CLEANUP(outcome_table_release) struct outcome_table t;

	make_outcome_table(&t, ui, ui->state, &a);
	CLEANUP(ways_out_release) struct ways_out *ways = find_ways_out(t.state);
	answer_add_problems(&a, &t, ways, arrow_of_chains(ui));
	answer_add_repairs(&a, ui->state);
	answer_add_delays(&a, ui->state);
	answer_add_ignored_settings(&a, ui->state);
	answer_add_client_duties(&a, ui->state);
	const struct packed_verdict verdict = {t.worst, add_doubt_lines(&a, &t, doubted)};

	sb_addn(sb, (const char *)&verdict, sizeof(verdict));
	sb_addn(sb, (const char *)t.troubles, ui->m->nservices * sizeof(*t.troubles));
	sb_addn(sb, (const char *)doubted, ui->m->nservices);
	pack_answer(sb, &a);
}

static void unpack_report(struct ui *ui, const char *bytes)
{
	struct state_report *r = &ui->report;
	const size_t size = ui->m->nservices * sizeof(*r->troubles);
	struct packed_verdict verdict;

	memcpy(&verdict, bytes, sizeof(verdict));
	memcpy(r->troubles, bytes + sizeof(verdict), size);
	memcpy(r->doubted, bytes + sizeof(verdict) + size, ui->m->nservices);
	unpack_answer(bytes + sizeof(verdict) + size + ui->m->nservices, &r->answer);
	r->worst = verdict.worst;
	r->is_in_doubt = verdict.is_in_doubt;
	r->is_complete = true;
}

static int write_report(void *ui, FILE *out)
{
	CLEANUP(sb_release) struct strbuf bytes = {0};

	pack_report(&bytes, ui);
	query_write_row(out, bytes.text, bytes.len, NULL, 0);
	return 0;
}

/* ---- following the state ---- */

static void take_totals(struct ui *ui)
{
	struct state_report *r = &ui->report;

	r->worst = condition_of_summary(&ui->present.summary);
	for (uint32_t v = 0; v < ui->m->nservices; v++) {
		struct summary sum;

		state_service_summary(ui->state, v, &sum);
		r->troubles[v] = sum.troubles;
	}
}

void report_release(struct ui *ui)
{
	background_query_end(&ui->report.query);
	answer_release(&ui->report.answer);
	free_all(ui->report.troubles, ui->report.doubted);
}

void report_update(struct ui *ui)
{
	CLEANUP(sb_release) struct strbuf bytes = {0};

	if (ui->report.version == state_version(ui->state) + 1)
		return;
	present_update(ui);
	report_release(ui);
	ui->report = (struct state_report){
		.version = state_version(ui->state) + 1,
		.doubted = xcalloc(ui->m->nservices + 1ul, sizeof(bool)),
		.troubles = xcalloc(ui->m->nservices + 1ul, sizeof(trouble_set))};
	if (is_too_large_for_frame(ui)) {
		take_totals(ui);
		return;
	}
	pack_report(&bytes, ui);
	unpack_report(ui, bytes.text);
}

bool report_work(struct ui *ui, uint32_t budget)
{
	struct state_report *r = &ui->report;

	report_update(ui);
	if (r->is_complete || must_wait(ui, ui->m->nshards, budget))
		return false;
	if (!r->query.started)
		background_query_start(ui, &r->query, NULL, write_report);
	if (background_query_wait(&r->query, CHILD_WAIT_MS))
		return true;
	if (r->query.rows.len) {
		unpack_report(ui, query_record(&r->query, 0));
	} else {
		answer_line(&r->answer, LABEL_NOT_CHECKED, "the problems: %s",
		            r->query.why ? r->query.why : "there was no answer");
		r->is_complete = true;
	}
	return false;
}

const char *report_badge(const struct ui *ui)
{
	return ui->report.is_in_doubt ? "UNKNOWN" : condition_terms[ui->report.worst].badge;
}
