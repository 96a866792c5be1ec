/*
 * suggest_view - one plan, which Enter applies as a whole: for surviving the failure on the screen,
 * or else for the file's requirements. A background process finds it (suggest_rows.c).
 */
#include "ui/view/overlay_p.h"

#include "ui/view/suggest_rows_p.h"
#include "words/phrases.h"

struct shown_plan {
	struct list list;
	struct lines lines;
	size_t edits_end;      /* the lines before this have the edits and their costs */
	uint64_t laid_out_for; /* identifies the rows and the width of `lines` */
	struct suggest_scope scope;
};
#define SHOWN_PLAN(of) VIEW_STATE(of, struct shown_plan, VIEW_SUGGEST)

static int find_plan_rows(void *context, FILE *out)
{
	const struct ui *ui = context;

	write_plan_rows(out, ui, SHOWN_PLAN(ui)->scope);
	return 0;
}

static uint64_t subject_of_plan(const struct ui *ui)
{
	return hash_pair(SHOWN_PLAN(ui)->scope.service, SHOWN_PLAN(ui)->scope.shard);
}

static void sb_add_plan_question(struct strbuf *sb, const struct ui *ui)
{
	const struct suggest_scope scope = SHOWN_PLAN(ui)->scope;
	CLEANUP(vec_release) place_list failed = {0};

	list_real_failures(ui, &failed);
	sb_add(sb, "What should change");
	if (scope.shard != NO_SHARD)
		sb_add_phrase(sb, ui->m, " for {shard %u}", scope.shard);
	else if (scope.service != NO_SERVICE)
		sb_add_phrase(sb, ui->m, " for {service %u}", scope.service);
	if (failed.len == 1)
		sb_add_phrase(sb, ui->m, " to evacuate {place %u}, which has failed", failed.at[0]);
	else if (failed.len)
		sb_addf(sb, " to evacuate the %zu domains that have failed", failed.len);
	sb_addc(sb, '?');
}

/* ---- the lines ---- */

static const struct {
	const char *start;
	enum text_style style;
} row_looks[PLAN_ROW_KINDS] = {
	[PLAN_ROW_HEADLINE] = {"", STYLE_STRONG},  [PLAN_ROW_EDIT] = {"- ", STYLE_PLAIN},
	[PLAN_ROW_REASON] = {"    ", STYLE_FAINT}, [PLAN_ROW_COST] = {"    ", STYLE_NOTICE},
	[PLAN_ROW_HEADING] = {"", STYLE_STRONG},   [PLAN_ROW_LACK] = {"- ", STYLE_NOTICE},
	[PLAN_ROW_ITEM] = {"- ", STYLE_PLAIN},     [PLAN_ROW_NOTE] = {"    ", STYLE_FAINT},
};

static void add_plan_row(struct lines *ls, const struct plan_row *row, int width)
{
	enum { LABEL_CELLS = 4 }; /* the texts of the usual labels are aligned */
	const enum text_style style = row_looks[row->kind].style;
	CLEANUP(sb_release) struct strbuf start = {0};

	sb_add(&start, row_looks[row->kind].start);
	if (*row->label)
		sb_addf(&start, "%s: %*s", row->label, larger(LABEL_CELLS - (int)strlen(row->label), 0),
		        "");
	if (row->kind == PLAN_ROW_HEADING)
		lines_begin(ls, NO_PLACE);
	lines_start(ls, style, sb_text(&start));
	lines_wrap_on(ls, style, (int)start.len, (int)start.len, width, row->text);
}

static void lay_out_plan(const struct ui *ui, struct shown_plan *p, int width)
{
	CLEANUP(document_release) struct document progress = {.model = ui->m};

	lines_clear(&p->lines);
	p->edits_end = 0;
	if (!overlay_is_complete(ui)) {
		overlay_explain_row(ui, SIZE_MAX, &progress);
		lines_wrap(&p->lines, STYLE_PLAIN, 0, width, progress.headline);
		return;
	}
	for (size_t i = 1; i < overlay_count_rows(ui); i++) {
		const struct plan_row *row = overlay_record(ui, i).at;

		add_plan_row(&p->lines, row, width);
		if (row->kind < PLAN_ROW_HEADING)
			p->edits_end = p->lines.all.len;
	}
}

static void prepare_plan(struct ui *ui, struct rect r)
{
	struct shown_plan *p = SHOWN_PLAN(ui);
	const int width = larger(r.w - 2, UI_MIN_W / 2);
	const uint64_t parts[] = {(uint64_t)width, state_version(ui->state), subject_of_plan(ui)};
	const uint64_t key = overlay_is_complete(ui) ? hash_bytes(parts, sizeof(parts)) : 0;

	if (!key || key != p->laid_out_for)
		lay_out_plan(ui, p, width);
	p->laid_out_for = key;
	list_resize(&p->list, p->lines.all.len, p->lines.all.len > (size_t)r.h ? r.h - 1 : r.h);
}

static void draw_plan_title(const struct ui *ui, struct pen *p)
{
	CLEANUP(sb_release) struct strbuf question = {0};

	sb_add_plan_question(&question, ui);
	pen_skip(p, 1);
	pen_put(p, STYLE_CHOSEN, " Plan ");
	pen_putf(p, STYLE_STRONG, "  %s", sb_text(&question));
}

static void draw_plan(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	const struct list *l = &SHOWN_PLAN(ui)->list;
	const struct rect text = rect_after_marker(r);
	struct pen rest = pen_at(g, text.x, r.y + (int)l->rows, text.w);

	(void)focused;
	lines_put(&SHOWN_PLAN(ui)->lines, l->top, g, (struct rect){text.x, r.y, text.w, (int)l->rows});
	if (l->n > l->rows && r.h > 0)
		pen_putf(&rest, STYLE_FAINT, "lines %zu to %zu of %zu", l->top + 1, list_end(l), l->n);
}

void sb_add_spoken_plan(struct strbuf *sb, const struct ui *ui)
{
	sb_add(sb, "Plan. ");
	sb_add_plan_question(sb, ui);
	sb_addc(sb, '\n');
	if (!overlay_is_complete(ui))
		sb_add_lines(sb, &SHOWN_PLAN(ui)->lines);
	for (size_t i = 1; overlay_is_complete(ui) && i < overlay_count_rows(ui); i++) {
		const struct plan_row *row = overlay_record(ui, i).at;

		sb_addf(sb, "%s%s%s\n", row->label, *row->label ? ": " : "", row->text);
	}
}

/* ---- keys ---- */

static bool open_plan(struct ui *ui)
{
	struct shown_plan *p = SHOWN_PLAN(ui);

	if (ui->requirements.checker.is_grader) {
		ui_say(ui, "This is an exercise, so the fix is yours to find.");
		return false;
	}
	p->scope = selected_scope(ui);
	if (state_position(ui->state) > count_real_steps(ui)) /* a new `survive` is for all shards */
		p->scope.shard = NO_SHARD;
	p->list = (struct list){0};
	p->laid_out_for = 0;
	return true;
}

bool plan_can_be_applied(const struct ui *ui)
{
	const struct plan_row *row = overlay_record(ui, 0).at;

	return row && overlay_is_complete(ui) && (row->nedits || row->nsettings);
}

/* Plain mode reads the whole plan out. */
static bool has_edits_below(const struct ui *ui)
{
	const struct shown_plan *p = SHOWN_PLAN(ui);

	return !ui->typed && p->list.rows && list_end(&p->list) < p->edits_end;
}

static void apply_plan(struct ui *ui)
{
	struct list *l = &SHOWN_PLAN(ui)->list;

	if (!plan_can_be_applied(ui)) {
		ui_say(ui, overlay_is_complete(ui) ? "There is no edit to apply" :
		                                     "Still trying changes: wait until all are known");
		return;
	}
	if (has_edits_below(ui)) {
		list_scroll(l, (long)l->rows);
		return;
	}
	const struct model_change change = change_of_plan_row(overlay_record(ui, 0).at);

	ARRAY_EACH(edit, change.edits, change.nedits)
		if (!edits_check_shard(ui, edit->shard))
			return;
	edits_make_fix(ui, &change);
}

static void label_enter(const struct ui *ui, const char *command, struct strbuf *sb)
{
	if (!strcmp(command, "enter") && plan_can_be_applied(ui))
		sb_add(sb, has_edits_below(ui) ? "next page" : "apply all to the simulation");
}

const struct view suggest_view = {
	.size = sizeof(struct shown_plan),
	.owns = {OFFSETS_OF_LINES(struct shown_plan, lines)},
	.prepare = prepare_plan,
	.title = draw_plan_title,
	.draw = draw_plan,
	.work = open_query_work,
	.query = find_plan_rows,
	.subject = subject_of_plan,
	.open = open_plan,
	.scrolls = true,
	.enter = apply_plan,
	.word = label_enter,
};
