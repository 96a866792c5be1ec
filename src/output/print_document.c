/* print_document - prints an answer as text or JSON */
#include "output/print_document.h"

#include "output/output_p.h"
#include "output/words/unknown_lines.h"

/* ---- text ---- */

struct answer_printer { FILE *out; bool colour; };

static void print_piece(void *context, enum tone tone, const char *text, size_t len)
{
	static const enum text_ink inks[TONES] = {
		[TONE_PLAIN] = INK_PLAIN, [TONE_FAINT] = INK_FAINT, [TONE_STRONG] = INK_STRONG,
		[TONE_WARNING] = INK_WARNING, [TONE_BAD] = INK_ERROR, [TONE_LOSS] = INK_LOST,
	};
	const struct answer_printer *p = context;
	const bool has_ink = p->colour && tone != TONE_PLAIN;

	fputs(ink_code(has_ink, inks[tone]), p->out);
	fwrite(text, 1, len, p->out);
	fputs(ink_code(has_ink, INK_PLAIN), p->out);
}

static void print_line_end(void *context)
{
	fputc('\n', ((const struct answer_printer *)context)->out);
}

void answer_print(FILE *out, struct answer_form *a, struct text_look look)
{
	struct answer_printer printer = {out, look.colour};

	answer_lay_out(a, &(struct answer_output){
		.put = print_piece, .end_line = print_line_end, .context = &printer,
		.width = look.width, .indent = 2, .is_ascii = look.is_ascii});
}

void answer_print_table(FILE *out, struct answer_form *a, struct text_look look)
{
	struct answer_form table = *a;

	table.lines.len = 0;
	answer_print(out, &table, look);
	if (a->headline || a->rows.len)
		fputc('\n', out);
	a->headline = NULL;
	a->headings.ncells = a->right_aligned = a->wrapping = 0;
	vec_clear(&a->rows);
}

void print_guesses(FILE *out, const struct model *m, struct text_look look)
{
	CLEANUP(answer_release) struct answer_form a = {.model = m};

	answer_add_guesses(&a);
	if (!a.lines.len)
		return;
	fputc('\n', out);
	answer_print(out, &a, look);
}

/* ---- JSON ---- */

static void json_row(struct json *j, const char *key, const struct answer_row *row)
{
	json_open_array(j, key);
	ARRAY_EACH(cell, row->cells, row->ncells)
		json_text(j, NULL, cell->text);
	json_close(j);
}

void answer_json(struct json *j, struct answer_form *a)
{
	answer_order_lines(a);
	json_optional(j, "headline", a->headline);
	json_row(j, "columns", &a->headings);
	json_open_array(j, "rows");
	VEC_EACH(row, &a->rows)
		json_row(j, NULL, row);
	json_close(j);
	json_open_array(j, "lines");
	VEC_EACH(line, &a->lines)
		json_add(j, "{label: %s, subject: ?%s, text: %s, command: ?%s}", answer_labels[line->label],
		         line->subject, line->text, line->command);
	json_close(j);
}
