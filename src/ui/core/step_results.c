/*
 * step_results - the headline and the doubts after each step of the history; for many shards, from
 * a child process.
 */
#include "ui/core/core_p.h"

#include <string.h>

#include "words/damage_words.h"
#include "words/unknown_lines.h"

enum { SERVICE_COST = 16 }; /* of summing up a service, in visits of shards */

/* ---- a result as bytes: this, the headline, the doubts, and the lines about them ---- */

struct packed_result {
	uint32_t step;
	enum health worst;
	bool is_open;
	size_t nunknowns;
};

/* Returns a state after a step, which is valid until the next call. */
static const struct state *state_after(struct ui *ui, uint32_t step)
{
	if (step == step_history_here(ui))
		return ui->state;
	history_cursor_go(ui, &ui->history.result_cursor, step);
	return ui->history.result_cursor.state;
}

static void pack_result(struct strbuf *sb, struct ui *ui, uint32_t step)
{
	const struct state *s = state_after(ui, step);
	CLEANUP(document_release)
	struct document lines = {.model = engine_model(state_first_engine(s))};
	CLEANUP(outcome_table_release) struct outcome_table t;
	CLEANUP(answer_basis_release) struct answer_basis basis;

	make_outcome_table(&t, ui, s, NULL);
	find_basis_of_state(s, &basis);
	document_add_open_unknowns(&lines, &basis.doubts, DETAIL_DECISIVE);
	CLEANUP(damage_release) struct damage damage = damage_with_doubts(&t, basis.doubts.of_shard);
	const bool is_open = is_result_open(ui->m, doubts_decide(&basis.doubts, &t), t.worst);
	const struct packed_result result = {step, t.worst, is_open, basis.doubts.about.len};

	sb_addn(sb, (const char *)&result, sizeof(result));
	if (is_open && !damage_count(&damage).of[DAMAGE_IN_DOUBT])
		sb_add(sb, "as far as is known, ");
	sb_add(sb, TEXT(&lines.arena, sb_add_damage, &damage, (struct headline_form){.is_past = true}));
	sb_addn(sb, "", 1);
	pack_array(sb, basis.doubts.of_shard, ui->m->nshards * sizeof(unknown_bits));
	pack_document(sb, &lines);
}

static void unpack_result(struct ui *ui, const char *bytes)
{
	struct packed_result packed;

	take_bytes(&bytes, &packed, sizeof(packed));
	struct step_result *result = &step_history_step(ui, packed.step)->result;

	if (result->headline)
		return;
	*result = (struct step_result){xstrdup(bytes), packed.worst, packed.is_open,
	                               .nunknowns = packed.nunknowns};
	bytes += strlen(bytes) + 1;
	result->doubts = take_array(&bytes, ui->m->nshards * sizeof(unknown_bits));
	unpack_document(bytes, &result->unknowns);
}

/* ---- finding those that are missing ---- */

/* Returns the first step from `at` on that lacks its result, or the number of steps. */
static uint32_t next_without_result(const struct ui *ui, uint32_t at)
{
	while (at < ui->history.all.len &&
	       (step_history_step(ui, at)->result.headline || step_history_step(ui, at)->dropped))
		at++;
	return at;
}

#define EACH_WITHOUT_RESULT(at, ui) \
	for (uint32_t at = next_without_result((ui), START); at < (ui)->history.all.len; \
	     at = next_without_result((ui), at + 1))

/* Finds at least one result, even if that exceeds the budget. */
static bool work_in_slices(struct ui *ui, uint32_t *budget)
{
	EACH_WITHOUT_RESULT(at, ui)
	{
		CLEANUP(sb_release) struct strbuf bytes = {0};

		if (!*budget || must_wait(ui, ui->m->nshards, *budget))
			return true;
		pack_result(&bytes, ui, at);
		unpack_result(ui, bytes.text);
		*budget -= MIN(*budget, ui->m->nshards + SERVICE_COST * ui->m->nservices + 1);
	}
	history_cursor_release(&ui->history.result_cursor);
	return false;
}

static int write_results(void *context, FILE *out)
{
	struct ui *ui = context;

	EACH_WITHOUT_RESULT(at, ui)
	{
		CLEANUP(sb_release) struct strbuf bytes = {0};

		pack_result(&bytes, ui, at);
		query_write_row(out, bytes.text, bytes.len, NULL, 0);
		fflush(out);
	}
	return 0;
}

static void give_up_results(struct ui *ui, const char *why)
{
	EACH_WITHOUT_RESULT(at, ui)
	{
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_addf(&text, "not checked: %s", why);
		step_history_step(ui, at)->result = (struct step_result){xstrdup(sb_text(&text)),
		                                                         .is_open = true};
	}
}

static bool lacks_results(const struct ui *ui)
{
	return next_without_result(ui, START) < ui->history.all.len;
}

/* Steps keep their numbers, so the answers of a child stay valid while the user goes on. */
static bool work_in_child(struct ui *ui, uint32_t budget)
{
	struct background_query *q = &ui->history.result_query;

	if ((!q->started && !lacks_results(ui)) || must_wait(ui, UINT64_MAX, budget))
		return false;
	if (!q->started)
		background_query_start(ui, q, NULL, write_results);
	const bool goes_on = background_query_wait(ui, q, CHILD_WAIT_MS);

	for (size_t row = 0; row < q->rows.len; row++)
		unpack_result(ui, query_record(q, row));
	if (goes_on)
		return true;
	if (q->why)
		give_up_results(ui, q->why);
	background_query_end(q);
	return lacks_results(ui);
}

bool step_results_work(struct ui *ui, uint32_t *budget)
{
	return is_too_large_for_frame(ui) ? work_in_child(ui, *budget) : work_in_slices(ui, budget);
}

void step_results_release(struct ui *ui)
{
	background_query_end(&ui->history.result_query);
	history_cursor_release(&ui->history.result_cursor);
	VEC_EACH(s, &ui->history.all) {
		free_all(s->result.headline, s->result.doubts);
		document_release(&s->result.unknowns);
	}
}
