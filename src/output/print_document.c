/* print_document - prints a document as text or JSON */
#include "output/print_document.h"

#include "output/output.h"
#include "words/unknown_lines.h"

/* ---- text ---- */

struct document_printer { FILE *out; bool color; };

static void print_piece(void *context, enum tone tone, const char *text, size_t len)
{
	static const enum report_style styles[TONES] = {
		[TONE_PLAIN] = STYLE_PLAIN, [TONE_FAINT] = STYLE_FAINT, [TONE_STRONG] = STYLE_STRONG,
		[TONE_WARNING] = STYLE_WARNING, [TONE_BAD] = STYLE_ERROR, [TONE_LOSS] = STYLE_LOST,
	};
	const struct document_printer *p = context;
	const bool has_style = p->color && tone != TONE_PLAIN;

	fputs(style_code(has_style, styles[tone]), p->out);
	fwrite(text, 1, len, p->out);
	fputs(style_code(has_style, STYLE_PLAIN), p->out);
}

static void print_line_end(void *context)
{
	fputc('\n', ((const struct document_printer *)context)->out);
}

void document_print(FILE *out, struct document *doc, struct text_look look)
{
	struct document_printer printer = {out, look.color};

	document_lay_out(doc, &(struct document_output){
		.put = print_piece, .end_line = print_line_end, .context = &printer,
		.width = look.width, .indent = 2, .is_ascii = look.is_ascii});
}

void document_print_table(FILE *out, struct document *doc, struct text_look look)
{
	struct document table = *doc;

	table.lines.len = 0;
	document_print(out, &table, look);
	if (doc->headline || doc->rows.len)
		fputc('\n', out);
	doc->headline = NULL;
	doc->headings.ncells = doc->right_aligned = doc->wrapping = 0;
	vec_clear(&doc->rows);
}

void document_print_guesses(FILE *out, const struct model *m, struct text_look look)
{
	CLEANUP(document_release) struct document doc = {.model = m};

	document_add_guesses(&doc);
	if (!doc.lines.len)
		return;
	fputc('\n', out);
	document_print(out, &doc, look);
}

/* ---- JSON ---- */

static void json_document_row(struct json *j, const char *key, const struct document_row *row)
{
	json_open_array(j, key);
	ARRAY_EACH(cell, row->cells, row->ncells)
		json_text(j, NULL, cell->text);
	json_close(j);
}

/* Scripts can depend on labels, so JSON keeps those that the text has reworded. */
static const char *label_in_json(enum document_label label)
{
	if (label == LABEL_KEEP_UP)
		return "keep up";
	return label == LABEL_MANUAL ? "manual" : document_labels[label];
}

void document_json(struct json *j, struct document *doc)
{
	document_order_lines(doc);
	json_optional(j, "headline", doc->headline);
	json_document_row(j, "columns", &doc->headings);
	json_open_array(j, "rows");
	VEC_EACH(row, &doc->rows)
		json_document_row(j, NULL, row);
	json_close(j);
	json_open_array(j, "lines");
	VEC_EACH(line, &doc->lines)
		json_add(j, "{label: %s, subject: ?%s, text: %s, command: ?%s}", label_in_json(line->label),
		         line->subject, line->text, line->command);
	json_close(j);
}
