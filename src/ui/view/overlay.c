/* overlay - carries the rows of an answer from a child process to a table. */
#include "ui/view/overlay_p.h"

#include "base/text.h"
#include "model/labels.h"

/* The record of the command follows it, and then the packed answer. */
struct overlay_header { uint32_t record_bytes, is_summary; };

static void write_entry(FILE *out, struct document *doc, struct overlay_header header,
                        const void *record)
{
	const struct model *m = doc->model;
	CLEANUP(sb_release) struct strbuf bytes = {0};

	sb_addn(&bytes, (const char *)&header, sizeof(header));
	if (record)
		sb_addn(&bytes, record, header.record_bytes);
	pack_document(&bytes, doc);
	query_write_row(out, bytes.text, bytes.len, NULL, 0);
	document_release(doc);
	*doc = (struct document){.model = m};
}

void overlay_write_row(FILE *out, struct document *doc, const void *record, size_t size)
{
	write_entry(out, doc, (struct overlay_header){.record_bytes = (uint32_t)size}, record);
}

void overlay_write_summary(FILE *out, struct document *doc)
{
	write_entry(out, doc, (struct overlay_header){.is_summary = true}, NULL);
}

/* ---- reading ---- */

static const struct overlay_header *header_of(const struct ui *ui, size_t entry)
{
	return query_record(&ui->queries[ui->open], entry);
}

static void unpack_entry(const struct ui *ui, size_t entry, struct document *ret)
{
	const struct overlay_header *header = header_of(ui, entry);

	unpack_document((const char *)(header + 1) + header->record_bytes, ret);
}

static bool has_summary(const struct ui *ui)
{
	const struct background_query *q = view_query(ui, ui->open);

	return q && q->rows.len && header_of(ui, q->rows.len - 1)->is_summary;
}

size_t overlay_count_rows(const struct ui *ui)
{
	const struct background_query *q = view_query(ui, ui->open);

	return q ? q->rows.len - has_summary(ui) : 0;
}

bool overlay_is_complete(const struct ui *ui)
{
	const struct background_query *q = view_query(ui, ui->open);

	return q && !q->working && !q->stopped && !q->why;
}

struct overlay_record overlay_record(const struct ui *ui, size_t row)
{
	if (row >= overlay_count_rows(ui))
		return (struct overlay_record){NULL, 0};
	return (struct overlay_record){header_of(ui, row) + 1, header_of(ui, row)->record_bytes};
}

struct overlay_record overlay_selected_record(const struct ui *ui)
{
	const struct list *rows = ui->own[ui->open];

	return overlay_record(ui, rows->cur);
}

static void add_first_cell(struct strbuf *sb, const struct ui *ui, size_t row)
{
	CLEANUP(document_release) struct document doc = {0};

	unpack_entry(ui, row, &doc);
	if (doc.rows.len && doc.rows.at->ncells)
		sb_add(sb, doc.rows.at->cells->text);
}

void overlay_draw_cell(const struct ui *ui, size_t row, int column, struct pen *p)
{
	CLEANUP(document_release) struct document doc = {0};

	unpack_entry(ui, row, &doc);
	if (!doc.rows.len || column >= doc.rows.at[0].ncells)
		return;
	const struct document_cell *cell = &doc.rows.at[0].cells[column];

	const int cells = larger(pen_room(p), 0);
	const char *text = TEXT(&doc.arena, sb_add_fitted_text, ui->m, cell->text, cells, ui->ascii);

	if (!column && text_cells(text) > cells && !strchr(text, ' ')) /* it is only a name */
		text = fit_row_name(&doc.arena, ui, ui->own[ui->open], row, add_first_cell, cells);
	pen_put(p, style_of_tone(cell->tone), text);
}

static void explain_progress(const struct ui *ui, struct document *doc)
{
	const struct background_query *q = view_query(ui, ui->open);

	if (q && q->why)
		document_headline(doc, NULL, TONE_PLAIN, "The answer is incomplete: %s.", q->why);
	else if (q && q->stopped)
		document_headline(doc, NULL, TONE_PLAIN, "Stopped. The answer is incomplete.");
	else
		document_headline(doc, NULL, TONE_PLAIN, "Searching%s", glyph(ui->ascii, GLYPH_PENDING));
}

void overlay_read_summary(const struct ui *ui, struct document *ret)
{
	if (has_summary(ui))
		unpack_entry(ui, overlay_count_rows(ui), ret);
}

void overlay_explain(const struct ui *ui, size_t row, struct document *ret)
{
	overlay_read_summary(ui, ret);
	overlay_explain_row(ui, row, ret);
}

void overlay_explain_row(const struct ui *ui, size_t row, struct document *ret)
{
	if (row < overlay_count_rows(ui))
		unpack_entry(ui, row, ret);
	vec_clear(&ret->rows);
	if (!overlay_is_complete(ui))
		explain_progress(ui, ret);
}
