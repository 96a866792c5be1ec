/*
 * map_table - the table of `whatif` below the map, and the causes. If room is short, the services
 * that nothing happens to are only counted, and the losses of rows that don't fit are named
 * together.
 */
#include "ui/view/damage_p.h"
#include "ui/view/loss_rows_p.h"
#include "ui/view/map/map_p.h"

struct map_table {
	const struct document *all;
	struct shown_losses losses;
	int width;
};

static void write_first_rows(struct pane *p, const struct map_table *t, size_t n)
{
	struct document part = *t->all;

	part.rows.len = n;
	if (n)
		lines_add_document(
			&p->lines, &part,
			(struct document_frame){.width = t->width, .is_dense = true, .has_sections = true});
}

/* Writes the losses that the first `n` rows don't show, in at most `rows` lines. */
static void write_later_losses(struct pane *p, const struct map_table *t, size_t n, int rows)
{
	enum { DATA_CELL = 3 };
	CLEANUP(free_pointer) bool *is_told = xcalloc(t->losses.model->nservices + 1ul, sizeof(bool));
	CLEANUP(vec_release) service_losses later = {0};

	for (size_t i = 0; i < t->all->rows.len; i++) {
		const struct document_row *row = &t->all->rows.at[i];

		if (row->service && row->cells[DATA_CELL].tone >= TONE_WARNING)
			is_told[row->service - 1] = i < n;
	}
	VEC_EACH(loss, t->losses.all)
		if (!is_told[loss->service])
			vec_push(&later, *loss);
	write_loss_rows(p, &(struct shown_losses){t->losses.model, &later, t->losses.mood}, rows);
}

/* Returns the lines that `n` rows take, together with the losses of the others. */
static int measure_rows(const struct map_table *t, size_t n, int loss_rows)
{
	CLEANUP(pane_release) struct pane trial = {.width = t->width};

	write_first_rows(&trial, t, n);
	write_later_losses(&trial, t, n, loss_rows);
	return (int)trial.lines.all.len;
}

/* Returns the number of rows before those that nothing happens to. */
static size_t count_affected_rows(const struct document *table)
{
	size_t n = table->rows.len;

	while (n && table->rows.at[n - 1].service && table->rows.at[n - 1].cells[0].tone == TONE_FAINT)
		n--;
	return n;
}

/* Returns the most rows, from `fewest` to `most`, that fit into `lines`. */
static size_t count_fitting_rows(const struct map_table *t, size_t fewest, size_t most, int lines)
{
	size_t n = MAX(MIN(most, (size_t)larger(lines - 1, 0)), fewest);

	while (n > fewest && measure_rows(t, n, lines) > lines)
		n--;
	return n;
}

/* Writes the table in `lines`, of which it leaves `wanted` to the causes if it can. */
static void write_table(struct pane *p, const struct map_table *t, int lines, int wanted)
{
	const size_t nall = t->all->rows.len, naffected = count_affected_rows(t->all);
	const int end = (int)p->lines.all.len + lines;
	size_t n = count_fitting_rows(t, lines > 3 && nall, naffected, lines);

	if (n >= naffected)
		n = count_fitting_rows(t, n, nall, lines - wanted - 1);
	if (n >= naffected && n + 1 == nall) /* the row is as long as its count */
		n = nall;
	write_first_rows(p, t, n);
	write_later_losses(p, t, n, larger(end - (int)p->lines.all.len, 1));
	if (n < naffected)
		p->withheld += nall - n;
	else if (n < nall)
		pane_fact(p, STYLE_FAINT, n ? "and %zu more: running" : "%zu running", nall - n);
}

void write_map_table(struct pane *p, const struct ui *ui, const struct cached_forecast *f, int rows)
{
	const struct map_table t = {
		.all = f ? &f->table : &ui->report.table,
		.losses = {ui->m, f ? &f->all_losses : &ui->report.losses, MOOD_IS},
		.width = p->width,
	};
	CLEANUP(pane_release) struct pane causes = {.width = p->width};

	write_causes(&causes, ui, f, rows);
	if (rows == WHOLE_PANE) {
		write_first_rows(p, &t, t.all->rows.len);
		write_later_losses(p, &t, t.all->rows.len, WHOLE_PANE);
	} else {
		if (is_all_healthy(ui))
			write_weak_spots(&causes, ui);
		write_table(p, &t, rows - (int)p->lines.all.len, (int)causes.lines.all.len);
	}
	lines_append(&p->lines, &causes.lines);
}
