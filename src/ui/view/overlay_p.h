/*
 * overlay - the answer of a command over the panels: rows to choose from, and a pane about the
 * selected one. A child process writes it, and starts again when the state changes.
 *
 * The file of a command has the `query` that writes the rows, and says what Enter does with the
 * record of a row. Its table includes OVERLAY_TABLE, and its view OVERLAY_VIEW.
 */
#ifndef UI_OVERLAY_P_H
#define UI_OVERLAY_P_H

#include "ui/view/view_p.h"

/* ---- in the child process. Both empty `doc`, so that it can be filled again. ---- */

/*
 * Sends one row, with `size` bytes of `record` for the view's own use. `doc` has the row's cells,
 * and a headline and lines for the pane.
 */
void overlay_write_row(FILE *out, struct document *doc, const void *record, size_t size);

/*
 * Sends what applies to all rows. Call it after the last row, or not at all. The lines of `doc` end
 * the pane of every row. Its headline is only shown if there are no rows.
 */
void overlay_write_summary(FILE *out, struct document *doc);

/* ---- about the open overlay ---- */

size_t overlay_count_rows(const struct ui *ui);
/* Returns whether all rows have arrived. */
bool overlay_is_complete(const struct ui *ui);

/*
 * The record from overlay_write_row(), valid until more rows arrive. `size` is 0 if there is no
 * such row, or if it has no record.
 */
struct overlay_record { const void *at; size_t size; };

struct overlay_record overlay_record(const struct ui *ui, size_t row);
struct overlay_record overlay_selected_record(const struct ui *ui);

void overlay_draw_cell(const struct ui *ui, size_t row, int column, struct pen *p);
void overlay_explain(const struct ui *ui, size_t row, struct document *ret);
/* The same without the summary. */
void overlay_explain_row(const struct ui *ui, size_t row, struct document *ret);
/* Adds the summary, once it is known. */
void overlay_read_summary(const struct ui *ui, struct document *ret);

#define OVERLAY_TABLE \
	.rows = overlay_count_rows, .cell = overlay_draw_cell, .explain = overlay_explain
#define OVERLAY_VIEW UI_TABLE_VIEW, .work = open_query_work

#endif
