/* cells - the marks for replicas in the cells of the grid. */
#include "ui/view/replicas/replicas_p.h"

#include "base/bisect.h"
#include "words/name_words.h"
#include "words/why_words.h"

/* More replicas in a cell have no names, or become a count. */
enum { MOST_NAMED = 3, MOST_MARKS_NEEDED = 3, MOST_MARKS = 8 };

size_t first_mark_in(const struct shown_line *line, uint32_t column)
{
	return first_from(line->marks.at, line->marks.len, sizeof(*line->marks.at), column);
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
	enum text_style fill; /* of a column that is down, or INK_PLAIN */
	bool has_cursor;
	int wanted_x;       /* `found` is the machine of the last mark that begins before it */
	place_id found;
};

static struct cell_writer writer_for(const struct ui *ui, const struct shown_line *line,
                                     uint32_t column)
{
	size_t first = first_mark_in(line, column);

	return (struct cell_writer){
		.ui = ui, .line = line, .column = column, .marks = line->marks.at + first,
		.nmarks = first_mark_in(line, column + 1) - first, .found = NO_PLACE};
}

static void emit(struct cell_writer *w, enum text_style ink, const char *text)
{
	if (w->g)
		grid_put(w->g, w->x, w->y, w->end - w->x, w->fill && ink != INK_CHOSEN ? w->fill : ink,
		         text);
	w->x += text_cells(text);
}

/* Returns whether a place has the replica of a mark, or in each shard one of its column. */
static bool has_mark(const struct cell_writer *w, place_id p, const struct replica_mark *mark)
{
	const struct replicas *v = REPLICAS(w->ui);
	const struct replica_row *row = row_of_line(v, w->line);
	domain_id column = v->columns.all.at[w->column];

	if (mark->place != NO_DOMAIN)
		return place_covers(w->ui->m, p, mark->place);
	if (column != NO_DOMAIN && place_covers(w->ui->m, p, column))
		return true;
	if (is_summary(v, w->line) || p != v->crowds[row - v->table.rows.at].domain)
		return false;
	ARRAY_EACH(d, shard_places(w->ui->m, row->first), shard_size(w->ui->m, row->first))
		if (v->columns.of[*d].first == w->column && place_covers(w->ui->m, p, *d))
			return true;
	return false;
}

static enum text_style ink_of_mark(const struct cell_writer *w, const struct replica_mark *mark)
{
	const struct replicas *v = REPLICAS(w->ui);
	uint32_t row = v->line_rows.at[w->line->first];
	place_id crowd = v->crowds[row].domain;

	if ((v->cursor.part == ON_SHARED || v->cursor.part == ON_MARKS) &&
	    has_mark(w, v->cursor.place, mark))
		return INK_CHOSEN;
	if (is_weak_row(w->ui, row) && (crowd == NO_DOMAIN || has_mark(w, crowd, mark)))
		return INK_AT_RISK;
	return mark->strain ? INK_AT_RISK : ink_of_replica(mark->state);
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

static void emit_mark(struct cell_writer *w, const struct replica_mark *mark, bool named)
{
	bool selected = w->g && is_selected(w, mark);
	enum text_style ink = w->g ? ink_of_mark(w, mark) : INK_PLAIN;

	if (w->x <= w->wanted_x || w->found == NO_PLACE)
		w->found = mark->place;
	if (selected && w->ui->ascii)
		grid_put(w->g, w->x - 1, w->y, 1, INK_CHOSEN, glyph(true, GLYPH_SELECTED));
	emit(w, selected ? INK_CHOSEN : ink, sign_of_replica(w->ui, mark->state));
	emit(w, selected ? INK_CHOSEN : ink, strain_signs[mark->strain]);
	if (!named || !has_name(w, mark))
		return;
	CLEANUP(free_pointer) char *name = ui_clean(place_name(w->ui->m, mark->place));
	enum text_style name_ink = ink == INK_CHOSEN || ink == INK_AT_RISK ? ink : INK_FAINT;

	emit(w, selected ? INK_CHOSEN : name_ink, " ");
	emit(w, selected ? INK_CHOSEN : name_ink, name);
}

static bool counts_machines(const struct ui *ui, const struct shown_line *line)
{
	return has_chosen_machines(ui->m, row_of_line(REPLICAS(ui), line)->first);
}

/* Writes "12● 4✕". */
static void emit_counts(struct cell_writer *w)
{
	bool has_ones = is_summary(REPLICAS(w->ui), w->line) || counts_machines(w->ui, w->line);
	struct replica_mark sums[REPLICA_STATES][STRAINS] = {0};
	int start = w->x;
	char number[16];

	ARRAY_EACH(mark, w->marks, w->nmarks) {
		struct replica_mark *sum = &sums[mark->state][mark->strain];
		uint32_t before = sum->count;

		*sum = *mark;
		sum->count += before;
		sum->place = NO_DOMAIN;
	}
	for (size_t i = 0; i < (size_t)REPLICA_STATES * STRAINS; i++) {
		const struct replica_mark *sum = &sums[i / STRAINS][i % STRAINS];
		enum text_style ink = w->has_cursor ? INK_CHOSEN : INK_PLAIN;

		if (!sum->count)
			continue;
		if (w->g && !w->has_cursor)
			ink = ink_of_mark(w, sum);
		w->x += w->x > start;
		emit(w, ink, sum->count > 1 || has_ones ? short_number(sum->count, number) : "");
		emit(w, ink, sign_of_replica(w->ui, sum->state));
		emit(w, ink, strain_signs[sum->strain]);
	}
	if (w->has_cursor && w->g && w->ui->ascii)
		grid_put(w->g, start - 1, w->y, 1, INK_CHOSEN, glyph(true, GLYPH_SELECTED));
}

/* Writes " nodes" after the number of machines, if there is only one number. */
static void emit_machine_word(struct cell_writer *w)
{
	CLEANUP(sb_release) struct strbuf word = {0};

	ARRAY_EACH(mark, w->marks, w->nmarks)
		if (mark->state != w->marks->state || mark->strain || !has_name(w, mark))
			return;
	sb_addc(&word, ' ');
	sb_add_place_level(&word, w->ui->m, w->marks->place, w->nmarks > 1);
	emit(w, INK_FAINT, sb_text(&word));
}

static void emit_cell(struct cell_writer *w, enum cell_form form)
{
	if (!w->nmarks) {
		emit(w, INK_FRAME, w->ui->ascii ? "." : "·");
	} else if (counts_machines(w->ui, w->line)) {
		emit_counts(w);
		if (form == CELL_NAMES)
			emit_machine_word(w);
	} else if (form == CELL_COUNTS || w->nmarks > MOST_MARKS ||
	           is_summary(REPLICAS(w->ui), w->line)) {
		emit_counts(w);
	} else {
		ARRAY_EACH(mark, w->marks, w->nmarks) {
			w->x += mark > w->marks;
			emit_mark(w, mark, form == CELL_NAMES && w->nmarks <= MOST_NAMED);
		}
	}
}

static int width_in_form(struct cell_writer w, enum cell_form form)
{
	w.g = NULL;
	w.x = 0;
	emit_cell(&w, form);
	return w.x;
}

int cell_width(const struct ui *ui, const struct shown_line *line, uint32_t column,
               enum cell_form form)
{
	struct cell_writer w = writer_for(ui, line, column);
	bool is_dense = w.nmarks > MOST_MARKS_NEEDED && !counts_machines(ui, line);

	return width_in_form(w, is_dense ? CELL_COUNTS : form);
}

/* ---- cells on the screen ---- */

/* Writes the most detailed form that fits. With names, cells begin below the name of the column. */
static void write_cell(struct cell_writer *w)
{
	const struct grid_layout *l = &REPLICAS(w->ui)->layout;
	const struct shown_column *c = shown_column(l, w->column);
	enum cell_form form = l->names_machines ? CELL_NAMES : CELL_MARKS_ONLY;
	int room = c->w - 1;

	while (form < CELL_COUNTS && width_in_form(*w, form) > room)
		form++;
	int spare = larger(room - width_in_form(*w, form), 0);

	w->x = c->x + (l->names_machines ? least(l->cell_indent, spare) : spare / 2);
	w->end = c->x + room;
	emit_cell(w, form);
}

static enum text_style fill_of_column(const struct ui *ui, uint32_t column)
{
	domain_id d = REPLICAS(ui)->columns.all.at[column];
	enum mark mark = d == NO_DOMAIN ? MARK_NONE : domain_status_of(ui, d).mark;

	if (mark == MARK_NONE)
		return INK_PLAIN;
	return mark == MARK_KILLED ? INK_KILLED_BODY : INK_DRAINED_BODY;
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
	int32_t cp = x < g->w ? grid_at(g, x, y)->cp : ' ';

	return cp != ' ' && cp != dot_of(g) && cp != 0x2500 && !(g->ascii && cp == '-');
}

static bool is_filled(const struct cell *c)
{
	return c->ink == INK_KILLED_BODY || c->ink == INK_DRAINED_BODY;
}

/* Moves the mark at `x` to the first empty cell of a column that is up, if there is one. */
static void move_to_living_column(struct grid *g, int x, int end, int y, enum text_style ink)
{
	struct cell *from = grid_at(g, x, y);

	for (struct cell *to = from + 1; to < from + (end - x); to++) {
		if (is_filled(to) || to->cp != dot_of(g))
			continue;
		to->cp = from->cp;
		to->ink = (uint8_t)ink;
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
	enum text_style ink = ink_of_replica(mark->state);

	if (mark->columns.last < l->first_column || (!first && mark->columns.first > l->first_column))
		return;
	while (first && x < end && grid_at(g, x, y)->cp == ' ')
		x++;
	if (first && x < end && is_filled(grid_at(g, x, y)) && mark->state < REPLICA_SHUT_DOWN &&
	    !has_text(g, x + 1, y) && writer_for(ui, line, mark->columns.first).nmarks == 1)
		move_to_living_column(g, x, end, y, ink);
	for (; x < end; x++) {
		const struct cell *c = grid_at(g, x, y);

		if (c->cp != '-' && !has_text(g, x - 1, y) && !has_text(g, x, y) && !has_text(g, x + 1, y))
			grid_put(g, x, y, 1, is_filled(c) ? (enum text_style)c->ink : ink, g->ascii ? "-" : "─");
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
