/*
 * revive_view - what to repair first: the smallest sets of failed places whose return makes every
 * shard run again that can, and below them the plan without these places. A background process
 * finds both. Enter applies the selected set, or takes one step of the plan.
 */
#include "ui/view/overlay_p.h"

#include <stdio.h>
#include <string.h>

#include "advice/recovery/recovery.h"
#include "analysis/revive/revive.h"
#include "model/implied.h"
#include "output/words/name_words.h"
#include "output/words/outcome_text.h"
#include "output/words/phrases.h"
#include "output/words/recovery_words.h"
#include "output/words/unit_words.h"
#include "ui/core/ui_actions_p.h"

struct revive_view {
	struct list list;
	bool follows_plan; /* the cursor goes to the next step, as soon as that is known */
};
#define REVIVE(of) VIEW_STATE(of, struct revive_view, VIEW_REVIVE)

/* ---- in the background process ---- */

enum row_kind { ROW_COMEBACK, ROW_PLAN, ROW_STEP };
struct revive_record {
	enum row_kind kind;
	struct action actions[]; /* none for a step that has to wait for others */
};
enum { COL_PLACES, COL_SHARDS, COL_LOSS, COL_TIME, COLUMNS };
#define PARTS_NAMED 6
#define SHARDS_NAMED 10

static void write_row(FILE *out, struct document *doc, enum row_kind kind, struct step step)
{
	const size_t size = sizeof(struct revive_record) + step.nactions * sizeof(*step.actions);
	CLEANUP(free_pointer) struct revive_record *record = xcalloc(1, size);

	record->kind = kind;
	for (uint32_t i = 0; i < step.nactions; i++)
		record->actions[i] = step.actions[i];
	overlay_write_row(out, doc, record, size);
}

static void add_revived_place(struct strbuf *sb, const struct model *m, const struct action *a)
{
	if (a->verb == VERB_ACCEPT)
		sb_add_phrase(sb, m, "a start of {service %u} by hand", a->service);
	else if (a->other == NO_PLACE)
		sb_add_place(sb, m, a->place);
	else
		sb_add_phrase(sb, m, "{place %u} joined with {place %u}", a->place, a->other);
}

/* Adds " These run again: carts-0, catalogue-0 and 5 more." */
static void add_revived_shards(struct strbuf *sb, const struct ui *ui, const struct revivals *all)
{
	uint32_t n = all->nshards < SHARDS_NAMED ? all->nshards : SHARDS_NAMED;

	sb_addf(sb, "%s%s again: ", sb->len ? " " : "", all->nshards == 1 ? "This runs" : "These run");
	for (uint32_t i = 0; i < n; i++) {
		sb_add(sb, !i ? "" : i + 1 == all->nshards ? " and " : ", ");
		sb_add_shard_brief(sb, ui, all->shards[i]);
	}
	if (all->nshards > n)
		sb_addf(sb, " and %u more", all->nshards - n);
	sb_addc(sb, '.');
}

/* Adds "With c-rack-1, 40 shards run again, then with b-rack-1, 20 more." */
static void add_sequence(struct strbuf *sb, const struct model *m, const struct revival *r)
{
	bool any = false;

	for (uint32_t i = 0; i < r->n && i < PARTS_NAMED; i++) {
		uint32_t back = r->parts[i].back;

		sb_add(sb, !i ? "With " : ", then with ");
		add_revived_place(sb, m, &r->parts[i].action);
		if (!back)
			sb_add(sb, any ? ", no more" : ", none runs again yet");
		else if (any)
			sb_addf(sb, ", %u more", back);
		else
			sb_addf(sb, ", %u %s %s again", back, shard_word(m, back != 1),
			        back == 1 ? "runs" : "run");
		any |= back > 0;
	}
	sb_addc(sb, '.');
}

static void write_revival(FILE *out, const struct ui *ui, const struct revivals *all,
                          const struct revival *r)
{
	const struct model *m = ui->m;
	CLEANUP(vec_release) VEC(struct action) actions = {0};
	CLEANUP(sb_release) struct strbuf places = {0}, shards = {0}, sentence = {0};
	CLEANUP(document_release) struct document doc = {.model = m};

	for (uint32_t i = 0; i < r->n; i++)
		vec_push(&actions, r->parts[i].action);
	for (uint32_t i = 0; i < r->n && i < PARTS_NAMED; i++) {
		sb_add(&places, !i ? "" : i + 1 == r->n ? " and " : ", ");
		add_revived_place(&places, m, &r->parts[i].action);
	}
	if (r->n > PARTS_NAMED)
		sb_addf(&places, " and %u more", r->n - PARTS_NAMED);
	sb_addf(&shards, all->stay_down ? "%u of %u" : "all %u", all->nshards,
	        all->nshards + all->stay_down);
	if (r->n > 1)
		add_sequence(&sentence, m, r);
	add_revived_shards(&sentence, ui, all);
	if (r->unsafe)
		sb_addf(&sentence, " %u of them %s lost writes or data.", r->unsafe,
		        r->unsafe == 1 ? "has" : "have");
	if (all->stay_down)
		sb_addf(&sentence, " %u %s down whatever comes back.", all->stay_down,
		        all->stay_down == 1 ? "stays" : "stay");
	if (!all->smallest)
		sb_add(&sentence, " Less may be enough: the search limit was reached.");
	document_row(&doc);
	document_cell(&doc, TONE_STRONG, "%s", sb_text(&places));
	document_cell(&doc, TONE_PLAIN, "%s", sb_text(&shards));
	document_cell(&doc, r->unsafe ? TONE_LOSS : TONE_PLAIN, r->unsafe ? "writes" : "nothing");
	document_headline(&doc, NULL, TONE_PLAIN, "%s", sb_text(&sentence));
	write_row(out, &doc, ROW_COMEBACK, (struct step){actions.at, (uint32_t)actions.len});
}

static void write_plan_heading(FILE *out, const struct ui *ui, const struct recovery_plan *plan)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};

	recovery_plan_summarize(&doc, ui->state, plan);
	document_row(&doc);
	document_cell(&doc, TONE_STRONG, "If nothing comes back:");
	document_cell(&doc, TONE_PLAIN, "%u of %u%s", plan->nrecovered, plan->nstopped,
	              model_is_sharded(ui->m) ? " services" : "");
	write_row(out, &doc, ROW_PLAN, (struct step){NULL, 0});
}

static void write_plan_step(FILE *out, const struct ui *ui, const struct recovery_step *step)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};
	const char *subject = TEXT(&doc.arena, sb_add_step_subject, step);
	const bool is_ready = step->recovery_action && !step->stage;

	document_row(&doc);
	document_cell(&doc, is_ready ? TONE_STRONG : TONE_PLAIN, "%u. %s", step->stage + 1,
	              TEXT(&doc.arena, sb_add_recovery_action, step, subject));
	document_cell(&doc, TONE_PLAIN, "%u", step->ends_outage ? step->nshards : 0);
	document_add_step_costs(&doc, step);
	if (!step->recovery_action)
		document_headline(&doc, NULL, TONE_PLAIN, "%s follows automatically.", subject);
	else if (!is_ready)
		document_headline(&doc, NULL, TONE_PLAIN, "Step %u comes first.", step->stage);
	else
		document_headline(&doc, NULL, TONE_PLAIN, "This %s.",
		                  TEXT(&doc.arena, sb_add_cost, step->loss));
	document_add_precautions(&doc, ui->state, step, 1);
	document_add_procedure(&doc, step);
	document_add_follow_ups(&doc, step, 1);
	document_pin_lines(&doc);
	document_remove_subjects(&doc);
	/* the pane is short, and its headline has the loss */
	VEC_KEEP(line, &doc.lines, line->label != LABEL_RISK || !step->loss.extent);
	write_row(out, &doc, ROW_STEP, is_ready ? *step->advice.steps : (struct step){NULL, 0});
}

static void write_plan(FILE *out, const struct ui *ui)
{
	CLEANUP(recovery_plan_release) struct recovery_plan plan;

	recovery_plan_find(ui->state, &plan);
	if (plan.nstopped || plan.steps.len)
		write_plan_heading(out, ui, &plan);
	VEC_EACH(step, &plan.steps)
		write_plan_step(out, ui, step);
}

static void write_summary(FILE *out, const struct ui *ui)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};

	if (all_is_up(ui))
		document_headline(&doc, NULL, TONE_PLAIN, "Everything is up: nothing has to come back.");
	else if (!health_is_outage(health_of_summary(&ui->current.summary)))
		document_headline(&doc, NULL, TONE_PLAIN, "Nothing has to come back: all %s are running.",
		                  shard_word(ui->m, true));
	else
		document_headline(&doc, NULL, TONE_PLAIN, "Nothing that comes back makes a %s run again.",
		                  shard_word(ui->m, false));
	overlay_write_summary(out, &doc);
}

static int write_revivals(void *context, FILE *out)
{
	const struct ui *ui = context;
	CLEANUP(revivals_release) struct revivals found;

	revivals_find(ui->state, NULL, &found);
	for (size_t i = 0; i < found.all.len; i++)
		write_revival(out, ui, &found, &found.all.at[i]);
	write_plan(out, ui);
	write_summary(out, ui);
	return 0;
}

/* ---- the table ---- */

static const struct ui_table_column revival_columns[COLUMNS] = {
	[COL_PLACES] = {"What comes back", .max_cells = 60},
	[COL_SHARDS] = {"Shards back", "Services back", .rank = 1},
	[COL_LOSS] = {"Loses", .before = "loses"},
	[COL_TIME] = {"Done after", .before = "after"},
};

static const struct ui_table revive_table = {
	.name = "Come back first",
	.columns = revival_columns,
	.ncolumns = COLUMNS,
	.question = "What should come back first?",
	OVERLAY_TABLE,
};

/* ---- keys ---- */

static bool open_revive(struct ui *ui)
{
	*REVIVE(ui) = (struct revive_view){0};
	return !is_hidden_by_quiz(ui, "what should come back first");
}

/* Selects the first step of the plan, or its heading if no step is left. */
static void select_next_step(struct ui *ui)
{
	for (size_t row = 0; row < overlay_count_rows(ui); row++) {
		const struct revive_record *record = overlay_record(ui, row).at;

		if (record->kind != ROW_COMEBACK)
			REVIVE(ui)->list.cur = row;
		if (record->kind == ROW_STEP)
			return;
	}
}

static void follow_plan(struct ui *ui)
{
	if (!REVIVE(ui)->follows_plan || !overlay_is_complete(ui))
		return;
	REVIVE(ui)->follows_plan = false;
	select_next_step(ui);
}

static void apply_row(struct ui *ui)
{
	const struct overlay_record selected = overlay_selected_record(ui);
	const struct revive_record *record = selected.at;
	CLEANUP(vec_release) VEC(struct action) actions = {0};

	if (!selected.size || REVIVE(ui)->follows_plan)
		return;
	ARRAY_EACH(action, record->actions, (selected.size - sizeof(*record)) / sizeof(*action))
		vec_push(&actions, *action);
	if (!actions.len) {
		select_next_step(ui);
		return;
	}
	if (record->kind == ROW_COMEBACK)
		ui_close(ui);
	else
		REVIVE(ui)->follows_plan = true;
	actions_take(ui, &(struct step){actions.at, (uint32_t)actions.len});
}

static void add_key_word(const struct ui *ui, const char *command, struct strbuf *sb)
{
	const struct overlay_record selected = overlay_selected_record(ui);
	const struct revive_record *record = selected.at;

	if (!strcmp(command, "enter") && selected.size && record->kind != ROW_COMEBACK)
		sb_add(sb, selected.size > sizeof(*record) ? "take this step" : "go to the next step");
}

const struct view revive_view = {
	.size = sizeof(struct revive_view),
	.table = &revive_table,
	OVERLAY_VIEW,
	.query = write_revivals,
	.open = open_revive,
	.arrange = follow_plan,
	.enter = apply_row,
	.word = add_key_word,
};
