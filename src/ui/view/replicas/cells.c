/* cells - the marks for replicas in the cells of the grid. */
#include "ui/view/replicas/replicas_p.h"

#include "analysis/reasons/reasons.h"
#include "base/bisect.h"
#include "base/text.h"

/* More replicas in a cell have no names, or become a count. */
enum { MAX_NAMED = 3, MAX_MARKS = 5, MAX_DENSE_MARKS = 2 };
enum { LEAST_COUNT_W = 4 };

size_t first_mark_in(const struct shown_line *line, uint32_t column)
{
	return bisect_first_from(line->marks.at, line->marks.len, sizeof(*line->marks.at), column);
}

/* ---- the text of a cell ---- */

/* A cell while it is measured, searched or drawn. */
struct cell_writer {
	const struct ui *ui;
	const struct shown_line *line;
	uint32_t column;
	const struct replica_mark *marks;
	size_t nmarks;
	struct grid *g;     /* NULL: draws nothing */
	int x, y, end;
	enum text_style fill; /* of a column that is down, or STYLE_PLAIN */
	bool has_cursor;
	bool is_measured;   /* its width must not depend on the state */
	int wanted_x;       /* `found` is the machine of the last mark that begins before it */
	place_id found;
	struct strbuf *text; /* collects what is written, or NULL */
};

static struct cell_writer writer_for(const struct ui *ui, const struct shown_line *line,
                                     uint32_t column)
{
	size_t first = first_mark_in(line, column);

	return (struct cell_writer){
		.ui = ui, .line = line, .column = column, .marks = line->marks.at + first,
		.nmarks = first_mark_in(line, column + 1) - first, .found = NO_PLACE};
}

static void emit(struct cell_writer *w, enum text_style style, const char *text)
{
	if (w->g)
		grid_put(w->g, w->x, w->y, w->end - w->x,
		         w->fill && style != STYLE_CHOSEN && style != STYLE_KILLED ? w->fill : style, text);
	if (w->text)
		sb_add(w->text, text);
	w->x += text_cells(text);
}

/* Without colors, or on a filled column, the style of the cursor doesn't stand out. */
static void emit_pointer(const struct cell_writer *w, int x)
{
	if (w->g && (w->ui->ascii || w->fill))
		grid_put(w->g, x - 1, w->y, 1, STYLE_FOCUS, glyph(true, GLYPH_SELECTED));
}

/* Returns whether a place has the replica of a mark, or for a count all of its column. */
static bool has_mark(const struct cell_writer *w, place_id p, const struct replica_mark *mark)
{
	const domain_id d = mark->place != NO_DOMAIN ? mark->place
	                                             : REPLICAS(w->ui)->columns.all.at[w->column];

	return d != NO_DOMAIN && place_covers(w->ui->m, p, d);
}

static enum text_style style_of_mark(const struct cell_writer *w, const struct replica_mark *mark)
{
	const struct replicas *v = REPLICAS(w->ui);
	const place_id crowd = v->crowds[v->line_rows.at[w->line->first]].domain;

	if ((v->cursor.part == ON_SHARED || v->cursor.part == ON_MARKS) &&
	    has_mark(w, v->cursor.place, mark) && mark->state != REPLICA_FAILED)
		return STYLE_CHOSEN;
	if (mark->is_partial || mark->strain ||
	    (mark->is_close && !replica_serves_nothing(mark->state)))
		return STYLE_AT_RISK;
	if (w->line->is_weak && all_is_up(w->ui) && crowd != NO_DOMAIN && has_mark(w, crowd, mark))
		return STYLE_AT_RISK;
	if (mark->state == REPLICA_LEADS && looks_like_slide(v) && v->box_h < LABELED_BOX_H)
		return STYLE_BADGE_OK;
	return style_of_replica(mark->state);
}

static bool has_name(const struct cell_writer *w, const struct replica_mark *mark)
{
	return mark->place != NO_DOMAIN && mark->columns.first == mark->columns.last &&
	       mark->place != REPLICAS(w->ui)->columns.all.at[w->column];
}

/* Returns whether the cursor is on this mark: on its machine, or on the cell as a whole. */
static bool is_selected(const struct cell_writer *w, const struct replica_mark *mark)
{
	place_id selected = REPLICAS(w->ui)->cursor.place;

	if (!w->has_cursor)
		return false;
	ARRAY_EACH(other, w->marks, w->nmarks)
		if (other->place == selected)
			return mark->place == selected;
	return true;
}

/* ---- a mark for each replica ---- */

static const char *close_sign(const struct cell_writer *w, const struct replica_mark *mark)
{
	return mark->is_close ? glyph(w->ui->ascii, GLYPH_WEAK) : "";
}

static const char *sign_of_mark(const struct cell_writer *w, const struct replica_mark *mark)
{
	return mark->is_partial ? sign_of_partial(w->ui) : sign_of_replica(w->ui, mark->state);
}

/* The sign of a strain, or else of being too close, takes the blank before the name. */
static void emit_mark(struct cell_writer *w, const struct replica_mark *mark, enum cell_form form)
{
	const bool selected = is_selected(w, mark);
	const bool is_named = form < CELL_MARKS_ONLY && has_name(w, mark);
	const char *flaw = mark->strain ? strain_signs[mark->strain] : close_sign(w, mark);
	CLEANUP(sb_release) struct strbuf name = {0};
	enum text_style style = w->g ? style_of_mark(w, mark) : STYLE_PLAIN;

	if (w->is_measured || form == CELL_DENSE)
		flaw = "";
	if (w->x <= w->wanted_x || w->found == NO_PLACE)
		w->found = mark->place;
	if (selected) {
		if (form != CELL_DENSE || mark == w->marks)
			emit_pointer(w, w->x);
		style = style_of_lit_replica(mark->state);
	}
	emit(w, style, sign_of_mark(w, mark));
	emit(w, style, is_named && !*flaw ? " " : flaw);
	if (is_named)
		add_machine_name(&name, w->ui, mark->place, form);
	emit(w, style == STYLE_OK ? STYLE_FAINT : style, sb_text(&name));
}

static int width_of_mark(struct cell_writer w, const struct replica_mark *mark, enum cell_form form)
{
	w.g = NULL;
	w.text = NULL;
	w.x = 0;
	emit_mark(&w, mark, form);
	return w.x;
}

/* In a picture, the mark is followed by its last write, and may have a box. */
static void emit_pictured_mark(struct cell_writer *w, const struct replica_mark *mark,
                               enum cell_form form)
{
	enum { BOX_PADDING = 2, LABELED_BOX_W = 11 };
	const int start = w->x, box_h = REPLICAS(w->ui)->box_h;
	CLEANUP(sb_release) struct strbuf write = {0};
	const enum text_style style = add_write_of_mark(&write, w->ui, w->line, mark);
	const int inner_w = width_of_mark(*w, mark, form) + text_cells(sb_text(&write));
	const int outer_w = larger(inner_w + (box_h ? 2 * BOX_PADDING : 0),
	                           box_h >= LABELED_BOX_H ? LABELED_BOX_W : 0);

	w->x += (outer_w - inner_w) / 2;
	emit_mark(w, mark, form);
	emit(w, style, sb_text(&write));
	w->x = start + outer_w;
	if (w->g && box_h)
		put_mark_box(w->ui, w->g, (struct rect){start, w->y, outer_w, 1}, mark->state, w->fill);
}

static void emit_marks(struct cell_writer *w, enum cell_form form)
{
	ARRAY_EACH(mark, w->marks, w->nmarks) {
		w->x += mark > w->marks && form != CELL_DENSE;
		if (looks_like_slide(REPLICAS(w->ui)) && form != CELL_DENSE)
			emit_pictured_mark(w, mark, form);
		else
			emit_mark(w, mark, form);
	}
}

/* Lists the machines that the shards of the line have in the column. */
static void list_machines_of_cell(const struct cell_writer *w, place_list *ret)
{
	VEC_EACH(d, &w->line->machines)
		if (REPLICAS(w->ui)->columns.of[*d].first == w->column)
			vec_push(ret, *d);
}

/*
 * Writes "● 4 nodes" for shards on different machines. The cursor is on one of them, which it
 * names.
 */
static void emit_named_marks(struct cell_writer *w, enum cell_form form)
{
	CLEANUP(vec_release) place_list machines = {0};
	CLEANUP(sb_release) struct strbuf names = {0};
	const place_id selected = REPLICAS(w->ui)->cursor.place;

	list_machines_of_cell(w, &machines);
	const bool are_the_same = w->line->nshards == 1 || machines.len == w->nmarks;

	emit_marks(w, are_the_same && w->nmarks <= MAX_NAMED ? form : CELL_MARKS_ONLY);
	if (are_the_same || !has_name(w, w->marks))
		return;
	if (w->has_cursor && selected < w->ui->m->ndomains)
		add_machine_name(&names, w->ui, selected, form);
	else if (machines.len)
		add_machine_range(&names, w->ui, machines.at, machines.len, form);
	if (w->is_measured && machines.len > 2) { /* a count isn't worth the names in other lines */
		w->x += LEAST_COUNT_W;
		return;
	}
	emit(w, w->has_cursor ? STYLE_CHOSEN : STYLE_FAINT, names.len ? " " : "");
	emit(w, w->has_cursor ? STYLE_CHOSEN : STYLE_FAINT, sb_text(&names));
}

/* ---- counts ---- */

static bool counts_machines(const struct ui *ui, const struct shown_line *line)
{
	return shard_has_chosen_machines(ui->m, row_of_line(REPLICAS(ui), line)->first);
}

static bool is_counted(const struct cell_writer *w, enum cell_form form)
{
	return is_summary(w->line) || counts_machines(w->ui, w->line) ||
	       w->nmarks > (form == CELL_DENSE ? MAX_DENSE_MARKS : MAX_MARKS);
}

bool is_counted_cell(const struct ui *ui, const struct shown_line *line, uint32_t column)
{
	const struct cell_writer w = writer_for(ui, line, column);

	return w.nmarks && is_counted(&w, REPLICAS(ui)->layout.plan.cell_form);
}

static void emit_count(struct cell_writer *w, const struct replica_mark *sum)
{
	const enum text_style style = w->has_cursor ? style_of_lit_replica(sum->state) :
	                              w->g          ? style_of_mark(w, sum) :
	                                              STYLE_PLAIN;
	char number[16];

	emit(w, style, short_number(sum->count, number));
	emit(w, style, sign_of_mark(w, sum));
	emit(w, style, close_sign(w, sum));
}

/* Writes "16●". Replicas that serve nothing must be all of them or none. */
static void emit_total(struct cell_writer *w)
{
	struct replica_mark sum = *w->marks;

	sum.is_close = false; /* a dense cell has that sign once, at its end */

	ARRAY_EACH(mark, w->marks + 1, w->nmarks - 1) {
		sum.count += mark->count;
		sum.is_partial |= mark->is_partial;
		if (mark->state != sum.state && !replica_serves_nothing(sum.state))
			sum.state = REPLICA_UP;
	}
	emit_count(w, &sum);
}

/* Adds up the replicas of the cell that serve nothing, or the others. */
static struct replica_mark sum_of_marks(const struct cell_writer *w, bool serve_nothing)
{
	struct replica_mark sum = {.state = REPLICA_UP, .place = NO_DOMAIN};

	ARRAY_EACH(mark, w->marks, w->nmarks) {
		if (replica_serves_nothing(mark->state) != serve_nothing)
			continue;
		if (!sum.count || mark->state == REPLICA_FAILED || mark->state == REPLICA_UP)
			sum.state = mark->state;
		sum.count += mark->count;
	}
	return sum;
}

static void emit_signs(struct cell_writer *w, const struct replica_mark *sum, uint32_t n)
{
	while (n--)
		emit(w, w->has_cursor ? style_of_lit_replica(sum->state) : style_of_replica(sum->state),
		     sign_of_replica(w->ui, sum->state));
}

static bool has_close_mark(const struct cell_writer *w)
{
	ARRAY_EACH(mark, w->marks, w->nmarks)
		if (mark->is_close)
			return true;
	return false;
}

static int width_of_count(const struct replica_mark *sum)
{
	char number[16];

	return text_cells(short_number(sum->count, number)) + 1;
}

/*
 * Writes the total, or if only some replicas are down, "✕✕●" or "1✕4●". Survivors always have their
 * count.
 */
static void emit_dense_count(struct cell_writer *w)
{
	enum { MOST_SIGNS = 3 };
	const struct replica_mark down = sum_of_marks(w, true), up = sum_of_marks(w, false);

	if (w->is_measured || !down.count || !up.count) {
		emit_total(w);
	} else if (down.count + up.count <= MOST_SIGNS) {
		emit_signs(w, &down, down.count);
		emit_signs(w, &up, up.count);
	} else {
		if (w->x + width_of_count(&down) + width_of_count(&up) + has_close_mark(w) < w->end)
			emit_count(w, &down);
		else
			emit_signs(w, &down, 1);
		emit_count(w, &up);
	}
}

/* Writes "12● 4✕". Replicas that are too close have their own number. */
static void emit_counts(struct cell_writer *w)
{
	struct replica_mark sums[2 * REPLICA_STATES] = {0};
	const int start = w->x;

	ARRAY_EACH(mark, w->marks, w->nmarks) {
		struct replica_mark *sum = &sums[2 * mark->state + mark->is_close];

		*sum = (struct replica_mark){.state = mark->state,
		                             .count = sum->count + mark->count,
		                             .is_close = mark->is_close,
		                             .strain = mark->strain ? mark->strain : sum->strain,
		                             .place = NO_DOMAIN};
	}
	ARRAY_EACH(sum, sums, COUNT_OF(sums)) {
		if (!sum->count)
			continue;
		w->x += w->x > start;
		emit_count(w, sum);
		emit(w, STYLE_AT_RISK, strain_signs[sum->strain]);
	}
}

/* ---- a cell ---- */

static void emit_cell(struct cell_writer *w, enum cell_form form)
{
	if (!w->nmarks) {
		emit(w, STYLE_FRAME, w->ui->ascii ? "." : "·");
	} else if (!is_counted(w, form)) {
		if (form < CELL_MARKS_ONLY)
			emit_named_marks(w, form);
		else
			emit_marks(w, form);
	} else {
		if (w->has_cursor)
			emit_pointer(w, w->x);
		if (form == CELL_DENSE || w->is_measured)
			emit_dense_count(w);
		else
			emit_counts(w);
	}
	if (form == CELL_DENSE && has_close_mark(w))
		emit(w, STYLE_AT_RISK, glyph(w->ui->ascii, GLYPH_WEAK));
}

static int width_in_form(struct cell_writer w, enum cell_form form)
{
	w.g = NULL;
	w.text = NULL;
	w.x = 0;
	emit_cell(&w, form);
	return w.x;
}

int cell_width(const struct ui *ui, const struct shown_line *line, uint32_t column,
               enum cell_form form)
{
	struct cell_writer w = writer_for(ui, line, column);

	w.is_measured = true;
	if (w.nmarks && is_counted(&w, form) && form != CELL_DENSE)
		return 2 * width_in_form(w, form) + 1; /* the living ones, and the dead ones */
	return width_in_form(w, form);
}

/* ---- cells on the screen ---- */

/* Writes the most detailed form that fits. */
static void write_cell(struct cell_writer *w)
{
	const struct grid_layout *l = &REPLICAS(w->ui)->layout;
	const struct shown_column *c = shown_column(l, w->column);
	enum cell_form form = l->plan.cell_form == CELL_SHORT_NAMES ? CELL_NAMES : l->plan.cell_form;

	while (form < CELL_DENSE && width_in_form(*w, form) > c->w - 1)
		form++;
	w->x = c->x;
	w->end = c->x + c->w; /* after an edit, a count may need the gap */
	emit_cell(w, form);
}

void add_text_of_cell(struct strbuf *sb, const struct ui *ui, const struct shown_line *line,
                      uint32_t column)
{
	struct cell_writer w = writer_for(ui, line, column);

	w.text = sb;
	write_cell(&w);
}

static enum text_style fill_of_column(const struct ui *ui, uint32_t column)
{
	domain_id d = REPLICAS(ui)->columns.all.at[column];
	enum mark mark = d == NO_DOMAIN ? MARK_NONE : domain_status_of(ui, d).mark;

	if (mark == MARK_NONE)
		return STYLE_PLAIN;
	return mark == MARK_KILLED ? STYLE_KILLED_BODY : STYLE_DRAINED_BODY;
}

void put_column_fills(const struct ui *ui, struct grid *g, int y)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;

	for (uint32_t i = 0; i < l->columns.len; i++)
		grid_fill(g, l->columns.at[i].x, y, l->columns.at[i].w - 1,
		          fill_of_column(ui, l->first_column + i), " ");
}

/* ---- replicas that are a whole zone or region ---- */

static int32_t dot_of(const struct grid *g)
{
	return g->ascii ? '.' : 0xb7;
}

static bool has_text(const struct grid *g, int x, int y)
{
	int32_t cp = grid_peek(g, x, y).cp;

	return cp != ' ' && cp != dot_of(g) && cp != 0x2500 && !(g->ascii && cp == '-');
}

static bool is_filled(const struct cell *c)
{
	return c->style == STYLE_KILLED_BODY || c->style == STYLE_DRAINED_BODY;
}

/* Moves the mark at `x` to the first empty cell of a column that is up, if there is one. */
static void move_to_living_column(struct grid *g, int x, int end, int y, enum text_style style)
{
	struct cell *from = grid_at(g, x, y);

	for (struct cell *to = from + 1; to < from + (end - x); to++) {
		if (is_filled(to) || to->cp != dot_of(g))
			continue;
		to->cp = from->cp;
		to->style = (uint8_t)style;
		from->cp = ' ';
		return;
	}
}

/* Continues a mark as a line over its columns. The line leaves a blank beside each text. */
static void put_span(const struct ui *ui, struct grid *g, const struct shown_line *line,
                     const struct replica_mark *mark, int y)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	const struct shown_column *first = shown_column(l, mark->columns.first);
	const struct shown_column *last = shown_column(l, mark->columns.last);
	int x = first ? first->x : l->columns.at[0].x;
	int end = least(last ? last->x + last->w - 2 : l->columns_end - 1, g->w);
	enum text_style style = style_of_replica(mark->state);

	if (!grid_contains(g, x, y))
		return;
	if (mark->columns.last < l->first_column || (!first && mark->columns.first > l->first_column))
		return;
	while (first && x < end && grid_at(g, x, y)->cp == ' ')
		x++;
	if (first && x < end && is_filled(grid_at(g, x, y)) && mark->state < REPLICA_SHUT_DOWN &&
	    !has_text(g, x + 1, y) && writer_for(ui, line, mark->columns.first).nmarks == 1)
		move_to_living_column(g, x, end, y, style);
	for (; x < end; x++) {
		const struct cell *c = grid_at(g, x, y);

		if (c->cp != '-' && !has_text(g, x - 1, y) && !has_text(g, x, y) && !has_text(g, x + 1, y))
			grid_put(g, x, y, 1, is_filled(c) ? (enum text_style)c->style : style,
			         g->ascii ? "-" : "─");
	}
}

/* ---- a line of cells ---- */

void put_cells(const struct ui *ui, struct grid *g, size_t at, int y)
{
	const struct replicas *v = REPLICAS(ui);
	const struct shown_line *line = &v->lines.at[at];

	for (uint32_t i = 0; i < v->layout.columns.len; i++) {
		struct cell_writer w = writer_for(ui, line, v->layout.first_column + i);

		w.g = g;
		w.y = y;
		w.fill = fill_of_column(ui, w.column);
		w.has_cursor = v->cursor.part == ON_LINE && at == v->list.cur &&
		               w.column == v->cursor.column;
		write_cell(&w);
	}
	VEC_EACH(mark, &line->marks)
		if (mark->columns.first != mark->columns.last)
			put_span(ui, g, line, mark, y);
}

place_id place_in_cell(const struct ui *ui, size_t line, uint32_t column, int x)
{
	struct cell_writer w = writer_for(ui, &REPLICAS(ui)->lines.at[line], column);

	w.wanted_x = x;
	write_cell(&w);
	return w.found != NO_PLACE ? w.found : REPLICAS(ui)->columns.all.at[column];
}
