/*
 * outage_timeline - draws the lost time and the outage of services as bars around the failure.
 *
 * Seconds stand beside days, so the distance from the failure is the cube root of the time. Each
 * phase of an outage has at least one cell. A bar passes the mark of its objective exactly if its
 * time is longer.
 */
#include "ui/view/outage_timeline_p.h"

#include <math.h>
#include <string.h>

#include "base/text.h"
#include "model/labels.h"
#include "words/phrases.h"

enum {
	WIDEST_SPAN_NAME = 16,
	NARROWEST_LOST_SIDE = 17,
	OBJECTIVES_X = 2,
	LONGEST_BAR = 256,
	ENDLESS_EXTRA = 3, /* the cells by which a bar without a limit is longer than any other */
};

/* What a cell of a bar shows. The phases of an outage come first. */
enum bar_cell {
	PHASE_WAIT,
	PHASE_DETECT,
	PHASE_OPERATOR,
	PHASE_RECOVER,
	PHASE_REROUTE,
	OUTAGE_PHASES,
	BAR_OBJECTIVE = OUTAGE_PHASES,
	BAR_EMPTY,
	BAR_GOES_BACK,
	BAR_GOES_ON,
};

static const struct {
	const char *sign, *ascii, *word;
} bar_cells[] = {
	[PHASE_WAIT] = {"·", ".", "waiting"},
	[PHASE_DETECT] = {"░", "-", "noticing"},
	[PHASE_OPERATOR] = {"▄", "o", "operator"},
	[PHASE_RECOVER] = {"█", "#", "recovering"},
	[PHASE_REROUTE] = {"▒", "=", "clients switching"},
	[BAR_OBJECTIVE] = {"┆", ":", "objective"},
	[BAR_EMPTY] = {" ", " ", NULL},
	[BAR_GOES_BACK] = {"<", "<", NULL},
	[BAR_GOES_ON] = {">", ">", NULL},
};

/* The cells of one side of a service, from the failure outward. */
struct time_bar {
	uint8_t cells[LONGEST_BAR];
	int len;
};

struct timeline_writer {
	struct lines *ls;
	const struct ui *ui;
	struct arena arena;
	int start, failure, end;  /* columns */
	int lost_room, down_room; /* for the bars, without their labels */
	bool has_lost_side;
	double lost_scale, down_scale; /* cells for the cube root of a time */
	bool is_used[BAR_OBJECTIVE + 1];
};

static enum bar_cell phase_of_part(enum rto_part part)
{
	switch (part) {
	case RTO_NEEDS:
		return PHASE_WAIT;
	case RTO_OPERATOR:
		return PHASE_OPERATOR;
	case RTO_REROUTE:
		return PHASE_REROUTE;
	default:
		return part < RTO_OPERATOR ? PHASE_DETECT : PHASE_RECOVER;
	}
}

static const char *sign_of_bar_cell(const struct ui *ui, enum bar_cell cell)
{
	return ui->ascii ? bar_cells[cell].ascii : bar_cells[cell].sign;
}

/* ---- labels ---- */

static const char *label_lost_time(struct timeline_writer *w, const struct outage_span *span)
{
	if (span->loses_all)
		return "all data";
	if (span->lost == DURATION_NONE)
		return span->loses_only_recent ? "recent writes" : "no limit";
	return span->lost ? TEXT(&w->arena, sb_add_phrase, NULL, "{time %jd}", span->lost) : "nothing";
}

static const char *label_down_time(struct timeline_writer *w, const struct outage_span *span)
{
	if (span->down == DURATION_NONE)
		return span->has_ended ? "unknown time" : "until repaired";
	return span->down ? TEXT(&w->arena, sb_add_phrase, w->ui->m, "{recovery %jd}", span->down) :
	                    "no outage";
}

/* Returns "detect 9 s + elect 1 s", or "". */
static const char *name_outage_parts(struct timeline_writer *w, const struct outage_span *span)
{
	struct strbuf text = {0};

	for (enum rto_part part = 0; part < RTO_PARTS; part++)
		if (span->parts[part])
			sb_add_phrase(&text, NULL, "%s%s {exact %jd}", text.len ? " + " : "",
			              part == RTO_NEEDS ? "wait" : rto_part_names[part], span->parts[part]);
	return sb_to_arena(&text, &w->arena);
}

/* ---- the scale of each side ---- */

static void fit_timeline_scale(double *scale, duration time, int cells)
{
	if (time && time != DURATION_NONE)
		*scale = MIN(*scale, cells / cbrt((double)time));
}

static int cells_of_time(double scale, duration time)
{
	return (int)ceil(cbrt((double)time) * scale);
}

static void lay_out_timeline(struct timeline_writer *w, const outage_spans *spans)
{
	int lost_label_w = 0, down_label_w = 0, parts_w = 0;

	VEC_EACH(span, spans) {
		w->has_lost_side |= span->lost || span->rpo.set;
		lost_label_w = larger(lost_label_w, text_cells(label_lost_time(w, span)) + 1);
		down_label_w = larger(down_label_w, text_cells(label_down_time(w, span)) + 1);
		parts_w = larger(parts_w, text_cells(name_outage_parts(w, span)) + 1);
	}
	w->start = least(longest_service_name(w->ui), WIDEST_SPAN_NAME) + 1;
	const int both_w = w->end - w->start;
	const int lost_w = larger(least(both_w / 3, both_w - parts_w), NARROWEST_LOST_SIDE);

	w->failure = w->start + (w->has_lost_side ? lost_w : text_cells("FAI"));
	w->lost_room = least(w->failure - w->start - lost_label_w, LONGEST_BAR);
	w->down_room = least(w->end - w->failure - 1 - down_label_w, LONGEST_BAR);
	VEC_EACH(span, spans) {
		fit_timeline_scale(&w->lost_scale, span->lost, w->lost_room - ENDLESS_EXTRA);
		fit_timeline_scale(&w->lost_scale, span->rpo.limit, w->lost_room - ENDLESS_EXTRA);
		fit_timeline_scale(&w->down_scale, span->down, w->down_room - OUTAGE_PHASES);
		fit_timeline_scale(&w->down_scale, span->rto.limit, w->down_room - OUTAGE_PHASES);
	}
}

/* ---- bars ---- */

/* Extends a bar to `len` cells, if it is shorter. */
static void extend_bar(struct time_bar *bar, enum bar_cell cell, int len)
{
	while (bar->len < least(len, LONGEST_BAR))
		bar->cells[bar->len++] = (uint8_t)cell;
}

/* Puts the mark of an objective into the bar for `time`, or after it. */
static void mark_objective(struct timeline_writer *w, struct time_bar *bar, double scale,
                           duration time, const struct time_requirement *objective)
{
	if (!objective->set)
		return;
	int at = cells_of_time(scale, objective->limit);

	if (time_exceeds(time, objective))
		extend_bar(bar, bar->cells[bar->len - 1], at + 1);
	else
		at = larger(at, bar->len);
	extend_bar(bar, BAR_EMPTY, at);
	extend_bar(bar, BAR_EMPTY, bar->len + 1);
	at = least(at, bar->len - 1);
	memmove(&bar->cells[at + 1], &bar->cells[at], (size_t)(bar->len - 1 - at));
	bar->cells[at] = BAR_OBJECTIVE;
	w->is_used[BAR_OBJECTIVE] = true;
}

static struct time_bar bar_of_loss(struct timeline_writer *w, const struct outage_span *span)
{
	struct time_bar bar = {.len = 0};

	if (span->loses_only_recent) /* nobody knows its length, which is usually short */
		return bar;
	if (span->lost == DURATION_NONE) {
		extend_bar(&bar, PHASE_RECOVER, w->lost_room - 1 - span->rpo.set);
		extend_bar(&bar, BAR_GOES_BACK, bar.len + 1);
	} else {
		extend_bar(&bar, PHASE_RECOVER, cells_of_time(w->lost_scale, span->lost));
	}
	mark_objective(w, &bar, w->lost_scale, span->lost, &span->rpo);
	return bar;
}

static struct time_bar bar_of_outage(struct timeline_writer *w, const struct outage_span *span)
{
	struct time_bar bar = {.len = 0};
	duration phases[OUTAGE_PHASES] = {0}, elapsed = 0;

	for (enum rto_part part = 0; part < RTO_PARTS; part++)
		phases[phase_of_part(part)] += span->parts[part];
	for (enum bar_cell phase = 0; phase < OUTAGE_PHASES; phase++) {
		if (!phases[phase])
			continue;
		elapsed += phases[phase];
		extend_bar(&bar, phase, larger(bar.len + 1, cells_of_time(w->down_scale, elapsed)));
		w->is_used[phase] = true;
	}
	if (span->down == DURATION_NONE) {
		extend_bar(&bar, PHASE_WAIT, w->down_room - 1 - span->rto.set);
		extend_bar(&bar, BAR_GOES_ON, bar.len + 1);
	}
	mark_objective(w, &bar, w->down_scale, span->down, &span->rto);
	return bar;
}

static void add_bar_cell(const struct timeline_writer *w, enum bar_cell cell, enum text_style style)
{
	lines_add(w->ls, cell == BAR_OBJECTIVE ? STYLE_STRONG : style, sign_of_bar_cell(w->ui, cell));
}

/* ---- a service ---- */

static void write_lost_time(struct timeline_writer *w, const struct outage_span *span)
{
	const struct time_bar bar = bar_of_loss(w, span);
	const char *label = label_lost_time(w, span);
	const enum text_style style = span->lost ? STYLE_LOSES : STYLE_OK;

	lines_tab(w->ls, w->failure - bar.len - 1 - text_cells(label), style, label);
	lines_add(w->ls, style, " ");
	for (int i = bar.len; i-- > 0;)
		add_bar_cell(w, bar.cells[i], style);
}

static void write_down_time(struct timeline_writer *w, const struct outage_span *span)
{
	const struct time_bar bar = bar_of_outage(w, span);
	const enum text_style style = span->down ? STYLE_AT_RISK : STYLE_OK;

	ARRAY_EACH(cell, bar.cells, (size_t)bar.len)
		add_bar_cell(w, *cell, style);
	lines_addf(w->ls, style, " %s", label_down_time(w, span));
}

static void write_outage_span(struct timeline_writer *w, const struct outage_span *span)
{
	const char *name = service_label_in(w->ui->m, span->service, larger(w->start - 1, 0),
	                                    w->ui->ascii);

	lines_start(w->ls, STYLE_STRONG, name);
	if (w->has_lost_side)
		write_lost_time(w, span);
	lines_tab(w->ls, w->failure, STYLE_STRONG, w->ui->ascii ? "|" : "┃");
	write_down_time(w, span);
}

/* Returns "rpo 60 s, rto 5 min", or "". */
static const char *name_objectives(struct timeline_writer *w, const struct outage_span *span)
{
	struct strbuf text = {0};

	if (span->rpo.set)
		sb_add_phrase(&text, NULL, "rpo {exact %jd}", span->rpo.limit);
	if (span->rto.set)
		sb_add_phrase(&text, NULL, "%srto {exact %jd}", text.len ? ", " : "", span->rto.limit);
	return sb_to_arena(&text, &w->arena);
}

/* Returns the objectives that all services have, or NULL if they differ. */
static const char *name_common_objectives(struct timeline_writer *w, const outage_spans *spans)
{
	const char *first = name_objectives(w, spans->at);

	VEC_EACH(span, spans)
		if (strcmp(name_objectives(w, span), first) != 0)
			return NULL;
	return first;
}

/* Lists the parts of the outage on its side of the failure, after `objectives`, which can be "". */
static void write_outage_parts(struct timeline_writer *w, const struct outage_span *span,
                               const char *objectives)
{
	const char *parts = name_outage_parts(w, span);
	const bool shares_line = OBJECTIVES_X + text_cells(objectives) < w->failure;

	if (*objectives) {
		lines_begin(w->ls, NO_PLACE);
		lines_tab(w->ls, OBJECTIVES_X, STYLE_PLAIN, objectives);
	}
	if (!*parts)
		return;
	if (!*objectives || !shares_line)
		lines_begin(w->ls, NO_PLACE);
	lines_wrap_on(w->ls, STYLE_FAINT, w->failure + 1, w->failure + 1, w->end, parts);
}

/* ---- the frame ---- */

static void write_timeline_heading(const struct timeline_writer *w)
{
	const char *lost = w->ui->ascii ? "lost <- " : "lost ← ";
	const int x = w->failure - text_cells("FAI");

	lines_begin(w->ls, NO_PLACE);
	if (w->has_lost_side)
		lines_tab(w->ls, x - text_cells(lost), STYLE_LOSES, lost);
	lines_tab(w->ls, x, STYLE_STRONG, "FAILURE");
	lines_add(w->ls, STYLE_AT_RISK, w->ui->ascii ? " -> down" : " → down");
}

/* Returns how many cells are between the failure and the objective of a bar, or -1. */
static int find_objective(struct time_bar bar)
{
	const uint8_t *mark = memchr(bar.cells, BAR_OBJECTIVE, (size_t)bar.len);

	return mark ? (int)(mark - bar.cells) : -1;
}

/* Writes "RPO ┆" and "┆ RTO" above the marks of a service. */
static void write_objective_labels(struct timeline_writer *w, const struct outage_span *span)
{
	const int rpo = find_objective(bar_of_loss(w, span)),
			  rto = find_objective(bar_of_outage(w, span));

	if (rpo < 0 && rto < 0)
		return;
	lines_begin(w->ls, NO_PLACE);
	if (rpo >= 0) {
		lines_tab(w->ls, w->failure - 1 - rpo - text_cells("RPO "), STYLE_PLAIN, "RPO ");
		add_bar_cell(w, BAR_OBJECTIVE, STYLE_PLAIN);
	}
	lines_tab(w->ls, w->failure, STYLE_STRONG, w->ui->ascii ? "|" : "┃");
	if (rto >= 0) {
		lines_tab(w->ls, w->failure + 1 + rto, STYLE_STRONG,
		          sign_of_bar_cell(w->ui, BAR_OBJECTIVE));
		lines_add(w->ls, STYLE_PLAIN, " RTO");
	}
}

static void write_timeline_legend(const struct timeline_writer *w, const char *objectives)
{
	lines_start(w->ls, STYLE_FAINT, "Not to scale.");
	for (enum bar_cell phase = 0; phase < OUTAGE_PHASES; phase++) {
		if (!w->is_used[phase])
			continue;
		lines_addf(w->ls, STYLE_AT_RISK, "  %s ", sign_of_bar_cell(w->ui, phase));
		lines_add(w->ls, STYLE_FAINT, bar_cells[phase].word);
	}
	if (!w->is_used[BAR_OBJECTIVE])
		return;
	lines_start(w->ls, STYLE_STRONG, sign_of_bar_cell(w->ui, BAR_OBJECTIVE));
	lines_addf(w->ls, STYLE_PLAIN, " objectives%s%s. A bar that crosses one misses it.",
	           objectives ? ": " : "", objectives ? objectives : "");
}

static void write_timeline_in_form(struct timeline_writer *w, const outage_spans *spans,
                                   enum timeline_form form)
{
	const char *common = name_common_objectives(w, spans);

	write_timeline_heading(w);
	write_objective_labels(w, spans->at);
	VEC_EACH(span, spans) {
		write_outage_span(w, span);
		if (form != TIMELINE_BARS)
			write_outage_parts(w, span, common ? "" : name_objectives(w, span));
		if (form == TIMELINE_ROOMY)
			lines_begin(w->ls, NO_PLACE);
	}
	write_timeline_legend(w, common);
}

enum timeline_form write_outage_timeline(struct lines *ls, const struct ui *ui,
                                         const outage_spans *spans, int width, int room)
{
	struct timeline_writer w = {.ui = ui, .end = width, .lost_scale = width, .down_scale = width};
	CLEANUP(lines_release) struct lines tried = {0};
	enum timeline_form form = TIMELINE_ROOMY;

	if (width < NARROWEST_TIMELINE || !spans->len)
		return form;
	lay_out_timeline(&w, spans);
	w.ls = &tried;
	for (;; form--) {
		lines_clear(&tried);
		write_timeline_in_form(&w, spans, form);
		if ((int)tried.all.len <= room || form == TIMELINE_BARS)
			break;
	}
	lines_append(ls, &tried);
	arena_release(&w.arena);
	return form;
}
