/*
 * suggest_view - the answer of `suggest` for the selected shard or service, or else for the whole
 * file: the moves, and then other changes for what they leave. A background process tries them.
 * Simulated failures don't change that plan. Once it is applied, they get one of their own.
 */
#include "ui/view/overlay_p.h"

#include <stdio.h>

#include "advice/adviser.h"
#include "analysis/fault.h"
#include "analysis/whatif/lookahead.h"
#include "base/table.h"
#include "output/suggest/suggest_text.h"
#include "output/suggest/suggest_words.h"
#include "output/words/advice_words.h"
#include "output/words/phrases.h"
#include "ui/view/suggest_rows_p.h"
#include "ui/view/suggest_scope_p.h"

#define MAX_SECONDS 20.0 /* time limit for the whole file */

struct proposal {
	struct list list;
	struct suggest_scope scope;
};
#define PROPOSAL(of) VIEW_STATE(of, struct proposal, VIEW_SUGGEST)

/* ---- in the background process ---- */

enum { COL_SHARD, COL_APPLIED, COL_MOVE, SUGGESTION_COLUMNS };

static const struct diag *first_miss_of(const struct suggestions *s, uint32_t service)
{
	DIAG_EACH(d, &s->missed)
		if (d->fault && d->fault->service == service)
			return d;
	return NULL;
}

static void explain_moves(struct document *doc, const struct state *real,
                          const struct suggestions *s, const struct shard_moves *moves)
{
	const struct model *m = doc->model;
	const struct diag *left = first_miss_of(s, model_service_of(m, moves->shard));

	if (left)
		document_headline(doc, NULL, TONE_PLAIN, "This remains: %s.", left->message);
	else if (!moves->why_incomplete)
		document_headline(doc, NULL, TONE_PLAIN, "{shard %u} then meets its requirements.",
		                  moves->shard);
	VEC_EACH(change, &s->latencies)
		if (change->service == model_service_of(m, moves->shard))
			document_line(doc, LABEL_THEN, "%s",
			              TEXT(&doc->arena, sb_add_latency_change, m, change));
	if (suggest_has_nothing_to_copy(real, moves->shard))
		document_line(doc, LABEL_RISK, "the moves don't bring back its data");
	if (!moves->fewest)
		document_line(doc, LABEL_NOT_CHECKED, "fewer moves: the search limit was reached");
}

static void write_moves(FILE *out, const struct state *real, const struct suggestions *s)
{
	const struct model *m = engine_model(state_engine(real));
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(table_release) struct table of_shard = {0};
	const struct advice all = suggest_advice_of_moves(&arena, m, s);
	CLEANUP(vec_release) fix_steps steps = fix_steps_of(&arena, &all);
	struct document doc = {.model = m};

	for (uint32_t i = 0; i < s->shards.len; i++)
		table_add(&of_shard, s->shards.at[i].shard, i);
	VEC_EACH(step, &steps) {
		const struct replica_edit *move = step->part.change.edits;
		const uint32_t found = table_value(&of_shard, table_first(&of_shard, move->shard));

		add_move_cells(&doc, move);
		add_fix_costs(&doc, s->costs, s->ncosts);
		explain_moves(&doc, real, s, &s->shards.at[found]);
		add_fix_steps(&doc, &step->part);
		write_change_row(out, &doc, &step->part.change, CHANGE_MOVE);
	}
}

static void add_reason(struct document *doc, const struct suggestions *s,
                       const struct advice *advice)
{
	const struct diag *d = suggest_finding_of_advice(s, advice);

	if (d)
		document_line(doc, LABEL_WHY, "%s", d->message);
}

static bool has_advice(const struct diag *d, const struct advice *advice)
{
	for (size_t i = 0; d->advice && i < d->advice->n; i++)
		if (suggest_is_same_advice(&d->advice->at[i], advice))
			return true;
	return false;
}

/* Names the services that miss a requirement for lack of something, which can be a dependency's. */
static void add_waiting_services(struct document *doc, const struct suggestions *s,
                                 const struct advice *lack)
{
	CLEANUP(table_release) struct table said = {0};

	DIAG_EACH(d, &s->missed) {
		const uint32_t n = (uint32_t)said.len;

		if (has_advice(d, lack) && table_find_or_add(&said, d->fault->service, n) == n)
			document_line(doc, LABEL_WHY, "%s", d->message);
	}
}

static enum change_role role_of_advice(const struct advice *advice)
{
	return advice->kind == ADVICE_CHANGES && !advice->is_alternative ? CHANGE_PLANNED :
	                                                                   CHANGE_OTHER;
}

typedef VEC(struct model_change) planned_changes;

/* Returns the advice without the steps that earlier rows of the plan show, as for a dependency. */
static struct advice without_planned_steps(struct arena *arena, struct advice advice,
                                           const planned_changes *plan)
{
	return role_of_advice(&advice) == CHANGE_PLANNED ?
	           advice_without(arena, &advice, plan->at, plan->len) :
	           advice;
}

static void write_advice(FILE *out, const struct ui *ui, const struct suggestions *s,
                         const struct advice *tried, const planned_changes *plan)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct advice advice = without_planned_steps(&arena, *tried, plan);
	struct document doc = {.model = advice.model};

	add_advice_cells(&doc, ui, &advice);
	if (advice.kind == ADVICE_LACKS) {
		document_headline(&doc, NULL, TONE_PLAIN, "No edit helps without that.");
		add_waiting_services(&doc, s, tried);
		overlay_write_row(out, &doc, NULL, 0);
		return;
	}
	add_fix_costs(&doc, advice.notes, advice.nnotes);
	add_reason(&doc, s, tried);
	add_fix_steps(&doc, &advice);
	add_other_fix_notes(&doc, &advice);
	if (!advice_needs_new_machine(&advice)) {
		write_change_row(out, &doc, &advice.change, role_of_advice(&advice));
		return;
	}
	document_headline(&doc, NULL, TONE_PLAIN, "Add that machine to the file, or use the next row.");
	overlay_write_row(out, &doc, NULL, 0);
	struct advice on_listed = advice_on_listed_machines(&arena, tried);

	on_listed.is_alternative = true;
	write_advice(out, ui, s, &on_listed, plan);
}

static bool edits_listed_shards(const struct model *m, const struct model_change *change)
{
	ARRAY_EACH(edit, change->edits, change->nedits)
		if (shard_why_unmovable(m, edit->shard))
			return false;
	return true;
}

/* The groups of rows for advice, in their order. Enter only applies those of the first at once. */
enum advice_group { GROUP_READY, GROUP_WAITING, GROUP_LACKS, GROUP_ACCEPTS };

static enum advice_group group_of_advice(const struct advice *advice)
{
	if (advice->kind != ADVICE_CHANGES)
		return advice->kind == ADVICE_LACKS ? GROUP_LACKS : GROUP_ACCEPTS;
	return advice_needs_new_machine(advice) ||
	               !edits_listed_shards(advice->model, &advice->change) ?
	           GROUP_WAITING :
	           GROUP_READY;
}

/* Returns whether Enter can apply any of the plan for the file's own requirements. */
static bool has_ready_changes(const struct model *m, const struct suggestions *s)
{
	CLEANUP(vec_release) suggested_advice all = {0};

	VEC_EACH(moves, &s->shards)
		if (!shard_why_unmovable(m, moves->shard))
			return true;
	suggest_list_advice(s, NO_SERVICE, &all);
	VEC_EACH(advice, &all)
		if (!advice->is_alternative && group_of_advice(advice) == GROUP_READY)
			return true;
	return false;
}

/* Each piece is followed by its alternatives, which can be of any kind. */
static void write_advice_group(FILE *out, const struct ui *ui, const struct suggestions *s,
                               enum advice_group group)
{
	CLEANUP(vec_release) suggested_advice all = {0};
	CLEANUP(vec_release) planned_changes plan = {0};
	bool is_in_group = false;

	suggest_list_advice(s, NO_SERVICE, &all);
	VEC_EACH(advice, &all) {
		if (!advice->is_alternative)
			is_in_group = group_of_advice(advice) == group;
		if (is_in_group)
			write_advice(out, ui, s, advice, &plan);
		if (role_of_advice(advice) == CHANGE_PLANNED && !advice_needs_new_machine(advice))
			vec_push(&plan, advice->change);
	}
}

static void write_dead_end(FILE *out, const struct model *m, const char *name, const char *why,
                           const char *lacks)
{
	struct document doc = {.model = m};

	document_row(&doc);
	document_cell(&doc, TONE_STRONG, "{text %s}", name);
	if (lacks)
		document_cell(&doc, TONE_WARNING, "lacks %s", lacks);
	else
		document_cell(&doc, TONE_WARNING, "no fix was found");
	document_line(&doc, LABEL_WHY, "%s", why);
	overlay_write_row(out, &doc, NULL, 0);
}

static bool has_real_advice(const struct suggestions *s, uint32_t service)
{
	CLEANUP(vec_release) suggested_advice all = {0};

	suggest_list_advice(s, service, &all);
	VEC_EACH(advice, &all)
		if (advice->kind != ADVICE_ACCEPTS)
			return true;
	return false;
}

/* Returns whether the fix of any finding edits the service, such as that of one that needs it. */
static bool is_edited_by_plan(const struct suggestions *s, uint32_t service)
{
	DIAG_EACH(d, &s->missed) {
		const struct advice *first = d->advice && d->advice->n ? d->advice->at : NULL;

		if (first && role_of_advice(first) == CHANGE_PLANNED &&
		    model_change_touches(first->model, &first->change, service))
			return true;
	}
	return false;
}

/* These rows come before those that only accept a risk, so that the cursor never starts on one. */
static void write_dead_ends(FILE *out, const struct model *m, const struct suggestions *s)
{
	CLEANUP(arena_release) struct arena arena = {0};

	DIAG_EACH(d, &s->missed) {
		const char *lacks = d->advice ? d->advice->lacks : NULL;

		if (lacks || !d->fault || !has_real_advice(s, d->fault->service))
			write_dead_end(out, m, d->service ? d->service : "-", d->message, lacks);
	}
	VEC_EACH(u, &s->unsolved)
		if (!first_miss_of(s, model_service_of(m, u->shard)) &&
		    !is_edited_by_plan(s, model_service_of(m, u->shard)) &&
		    !has_real_advice(s, model_service_of(m, u->shard)))
			write_dead_end(out, m, str_text(m->strings, m->shards[u->shard].name),
			               TEXT(&arena, sb_add_dead_end, m, u->why), NULL);
}

/* Returns what Enter applies in the first row: the moves, and the rest of the plan. */
static struct model_change join_plan(struct arena *arena, const struct model *m,
                                     const struct suggestions *s)
{
	CLEANUP(vec_release) suggested_advice all = {0};
	CLEANUP(vec_release) planned_changes plan = {0};
	CLEANUP(vec_release) edit_list edits = {0};
	CLEANUP(vec_release) setting_edits settings = {0};

	suggest_list_edits(m, s, NO_SERVICE, &edits);
	suggest_list_advice(s, NO_SERVICE, &all);
	VEC_KEEP(advice, &all, role_of_advice(advice) == CHANGE_PLANNED);
	VEC_EACH(advice, &all) {
		const struct model_change own =
			without_planned_steps(arena, advice_on_listed_machines(arena, advice), &plan).change;

		ARRAY_EACH(edit, own.edits, own.nedits)
			vec_push(&edits, *edit);
		ARRAY_EACH(setting, own.settings, own.nsettings)
			vec_push(&settings, *setting);
		vec_push(&plan, advice->change);
	}
	return (struct model_change){ARENA_COPY(arena, &edits), edits.len, ARENA_COPY(arena, &settings),
	                             settings.len};
}

static void write_summary(FILE *out, const struct ui *ui, struct state *real,
                          const struct suggestions *s, struct uncovered_failure *failure,
                          bool is_late)
{
	struct document doc = {.model = ui->m};
	const struct model_change plan = join_plan(&doc.arena, engine_model(state_engine(real)), s);
	const bool is_uncovered = describe_simulated_steps(&doc, ui, real, &plan, failure);

	if (is_late)
		document_headline(&doc, NULL, TONE_PLAIN, "Nothing was found in time.");
	else if (s->nunknowns || s->nuncertain)
		document_headline(&doc, NULL, TONE_PLAIN,
		                  "Nothing has to move, but requirements are in doubt.");
	else if (s->ntrusted)
		document_headline(
			&doc, NULL, TONE_PLAIN,
			"Nothing has to move; {count %zu} [requirement is|requirements are] taken on trust.",
			s->ntrusted);
	else if (is_uncovered)
		document_headline(&doc, NULL, TONE_PLAIN,
		                  "Nothing has to change for the current requirements.");
	else if (PROPOSAL(ui)->scope.shard != NO_SHARD)
		document_headline(&doc, NULL, TONE_PLAIN, "Nothing has to change for {shard %u}%s.",
		                  PROPOSAL(ui)->scope.shard,
		                  TEXT(&doc.arena, sb_add_wait_for_drained, real, NULL));
	else if (PROPOSAL(ui)->scope.service != NO_SERVICE)
		document_headline(&doc, NULL, TONE_PLAIN, "Nothing has to change for {service %u}%s.",
		                  PROPOSAL(ui)->scope.service,
		                  TEXT(&doc.arena, sb_add_wait_for_drained, real, NULL));
	else
		document_headline(&doc, NULL, TONE_PLAIN,
		                  "Nothing has to change: all requirements are met%s.",
		                  TEXT(&doc.arena, sb_add_wait_for_drained, real, NULL));
	ARRAY_EACH(unknown, s->unknowns, s->nunknowns)
		document_line(&doc, LABEL_UNKNOWN, "%s", *unknown);
	if (is_late)
		document_line(&doc, LABEL_NOT_CHECKED, "the rest, because the search stopped after 20 s");
	overlay_write_summary(out, &doc);
}

static int write_suggestions(void *context, FILE *out)
{
	const struct ui *ui = context;
	struct work_limit work_limit = {.deadline = monotonic_now() + MAX_SECONDS};
	struct state *real = state_after_first_steps(ui->state, count_real_steps(ui));
	CLEANUP(suggestions_release) struct suggestions s = {0};
	CLEANUP(uncovered_failure_release) struct uncovered_failure failure = {0};

	find_suggestions(ui, real, PROPOSAL(ui)->scope, &work_limit, &s);
	uncovered_failure_find(ui, real, PROPOSAL(ui)->scope.service, &failure);
	if (!has_ready_changes(engine_model(state_engine(real)), &s))
		uncovered_failure_plan(ui, real, &work_limit, &failure);
	write_survival_rows(out, ui, &failure.plan);
	write_moves(out, real, &s);
	write_advice_group(out, ui, &s, GROUP_READY);
	write_advice_group(out, ui, &s, GROUP_WAITING);
	write_advice_group(out, ui, &s, GROUP_LACKS);
	write_dead_ends(out, ui->m, &s);
	write_advice_group(out, ui, &s, GROUP_ACCEPTS);
	write_summary(out, ui, real, &s, &failure, work_ended(&work_limit));
	state_free(real);
	return 0;
}

static uint64_t subject_of_moves(const struct ui *ui)
{
	return hash_pair(PROPOSAL(ui)->scope.service, PROPOSAL(ui)->scope.shard);
}

/* ---- what Enter applies ---- */

bool moves_can_be_tried(const struct ui *ui)
{
	return overlay_selected_record(ui).size && overlay_is_complete(ui);
}

static struct model_change change_of_record(const struct change_record *record)
{
	const struct setting_edit *settings = (const struct setting_edit *)(record + 1);

	return (struct model_change){(const struct replica_edit *)(settings + record->nsettings),
	                             record->nedits, settings, record->nsettings};
}

/* Returns whether the planned changes are nothing but further moves. */
static bool does_plan_only_move(const struct ui *ui)
{
	for (size_t row = 0; row < overlay_count_rows(ui); row++) {
		const struct change_record *record = overlay_record(ui, row).at;

		if (!overlay_record(ui, row).size || record->role != CHANGE_PLANNED)
			continue;
		if (record->nsettings)
			return false;
		ARRAY_EACH(edit, change_of_record(record).edits, record->nedits)
			if (edit->from == NO_DOMAIN || edit->to == NO_DOMAIN)
				return false;
	}
	return true;
}

/* Returns the record of a row if Enter applies it: the plan, or the moves and the selected row. */
static const struct change_record *record_to_apply(const struct ui *ui, size_t row)
{
	const struct change_record *selected = overlay_selected_record(ui).at;
	const struct change_record *record = overlay_record(ui, row).at;

	if (!overlay_record(ui, row).size)
		return NULL;
	if (selected->role == CHANGE_SURVIVAL)
		return record->role == CHANGE_SURVIVAL ? record : NULL;
	if (record == selected || record->role == CHANGE_MOVE)
		return record;
	if (record->role != CHANGE_PLANNED || selected->role == CHANGE_OTHER)
		return NULL;
	return selected->role == CHANGE_PLANNED || does_plan_only_move(ui) ? record : NULL;
}

/* Counts the edits of a row that Enter applies, as the title counts those that aren't saved. */
static size_t count_applied_edits(const struct ui *ui, size_t row)
{
	const struct change_record *record = moves_can_be_tried(ui) ? record_to_apply(ui, row) : NULL;

	return record ? record->nedits + record->nsettings : 0;
}

/* ---- the table ---- */

static const struct ui_table_column move_columns[SUGGESTION_COLUMNS] = {
	[COL_SHARD] = {"Shard", "Service", .max_cells = 24},
	[COL_APPLIED] = {"On Enter", .cells = 8, .narrow = NARROW_BESIDE},
	[COL_MOVE] = {"Change", .max_cells = 0},
};

static void add_moves_question(const struct ui *ui, struct strbuf *sb)
{
	CLEANUP(vec_release) place_list failed = {0};

	list_real_failures(ui, &failed);
	sb_add(sb, "What should change");
	if (PROPOSAL(ui)->scope.shard != NO_SHARD)
		sb_add_phrase(sb, ui->m, " for {shard %u}", PROPOSAL(ui)->scope.shard);
	else if (PROPOSAL(ui)->scope.service != NO_SERVICE)
		sb_add_phrase(sb, ui->m, " for {service %u}", PROPOSAL(ui)->scope.service);
	if (failed.len == 1)
		sb_add_phrase(sb, ui->m, " to evacuate {place %u}, which has failed", failed.at[0]);
	else if (failed.len)
		sb_addf(sb, " to evacuate the %zu domains that have failed", failed.len);
	sb_addc(sb, '?');
}

static bool is_about_uncovered_harm(const struct document_line *line)
{
	return line->label == LABEL_RISK || line->label == LABEL_FIX;
}

/* Puts what the changes won't fix below them, where nobody applies them without seeing it. */
static void describe_uncovered_harm(const struct ui *ui, struct document *ret)
{
	overlay_read_summary(ui, ret);
	ret->headline = NULL;
	VEC_KEEP(line, &ret->lines, is_about_uncovered_harm(line));
}

static void explain_change(const struct ui *ui, size_t row, struct document *ret)
{
	overlay_read_summary(ui, ret);
	VEC_KEEP(line, &ret->lines, !is_about_uncovered_harm(line));
	overlay_explain_row(ui, row, ret);
}

/* The rows that the child has written lack the column COL_APPLIED, which follows the cursor. */
static void draw_suggestion_cell(const struct ui *ui, size_t row, int column, struct pen *p)
{
	if (column != COL_APPLIED) {
		overlay_draw_cell(ui, row, column - (column > COL_APPLIED), p);
		return;
	}
	const size_t n = count_applied_edits(ui, row);

	if (n)
		pen_putf(p, STYLE_FOCUS, "%zu %s", n, n == 1 ? "edit" : "edits");
	else if (!ui_is_narrow(ui))
		pen_put(p, STYLE_FAINT, "-");
}

static const struct ui_table moves_table = {
	.name = "Moves",
	.columns = move_columns,
	.ncolumns = SUGGESTION_COLUMNS,
	.add_question = add_moves_question,
	.preface = describe_uncovered_harm,
	.has_rows_first = true,
	.rows = overlay_count_rows,
	.cell = draw_suggestion_cell,
	.explain = explain_change,
};

/* ---- keys ---- */

static bool open_moves(struct ui *ui)
{
	struct proposal *p = PROPOSAL(ui);

	if (ui->requirements.checker.is_grader) {
		ui_say(ui, "This is an exercise, so the fix is yours to find.");
		return false;
	}
	p->scope = selected_scope(ui);
	p->list = (struct list){0};
	return true;
}

/* Adds the edits of a row. If one is impossible, says so and returns false. */
static bool add_edits(struct ui *ui, edit_list *edits, const struct change_record *record)
{
	const struct model_change change = change_of_record(record);

	ARRAY_EACH(edit, change.edits, change.nedits) {
		if (!edits_check_shard(ui, edit->shard))
			return false;
		vec_push(edits, *edit);
	}
	return true;
}

static void make_fix(struct ui *ui, const struct model_change *change)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};
	const char *heirs = name_heirs(&doc, ui, change);

	if (heirs)
		ui_say(ui, "That also changes %s.", heirs);
	edits_make_fix(ui, change);
}

/* Applies the chosen rows as one edit, since they were tried together. Skips impossible moves. */
static void apply_selected(struct ui *ui)
{
	CLEANUP(vec_release) edit_list edits = {0};
	CLEANUP(vec_release) VEC(struct setting_edit) settings = {0};

	if (!moves_can_be_tried(ui)) {
		ui_say(ui, overlay_is_complete(ui) ? "This row has no edit to apply" :
		                                     "Still trying changes: wait until all are known");
		return;
	}
	for (size_t row = 0; row < overlay_count_rows(ui); row++) {
		const struct change_record *record = record_to_apply(ui, row);

		if (!record)
			continue;
		if (!add_edits(ui, &edits, record) && record->role != CHANGE_MOVE)
			return;
		ARRAY_EACH(setting, change_of_record(record).settings, record->nsettings)
			vec_push(&settings, *setting);
	}
	if (edits.len || settings.len)
		make_fix(ui, &(struct model_change){edits.at, edits.len, settings.at, settings.len});
}

static void label_enter(const struct ui *ui, const char *command, struct strbuf *sb)
{
	size_t n = 0;

	if (strcmp(command, "enter") != 0)
		return;
	for (size_t row = 0; row < overlay_count_rows(ui); row++)
		n += count_applied_edits(ui, row);
	if (n)
		sb_add_phrase(sb, NULL, "apply {count %zu} [edit|edits]", n);
}

const struct view suggest_view = {
	.size = sizeof(struct proposal),
	.table = &moves_table,
	OVERLAY_VIEW,
	.query = write_suggestions,
	.subject = subject_of_moves,
	.open = open_moves,
	.enter = apply_selected,
	.word = label_enter,
};
