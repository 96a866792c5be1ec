/* diff_report - prints a comparison for the reviewers of a change, as text or Markdown */
#include <stdio.h>
#include <string.h>

#include "output/diff/diff_report.h"
#include "output/diff/diff_text_p.h"

void diff_text(FILE *out, const struct diff *d, struct text_look look)
{
	CLEANUP(diff_answer_release) struct diff_answer a;

	diff_answer_fill(d, look.is_verbose, &a);
	ARRAY_EACH(part, a.parts, DIFF_PARTS) {
		if (part->rows.len || (part->lines.len && !part->headline))
			fputc('\n', out);
		answer_print(out, part, look);
	}
}

/* ---- Markdown ---- */

/* A comment after '@' and '#' prevents mentions of users and links to issues. */
static void print_escaped(FILE *out, const char *text)
{
	for (; *text; text++) {
		if (strchr("\\`*_[]<~&|", *text))
			fputc('\\', out);
		fputc(*text, out);
		if (*text == '@' || *text == '#')
			fputs("<!-- -->", out);
	}
}

static void print_markdown_row(FILE *out, const struct answer_row *row)
{
	ARRAY_EACH(cell, row->cells, row->ncells) {
		fputs("| ", out);
		print_escaped(out, cell->text);
		fputc(' ', out);
	}
	fputs("|\n", out);
}

static void print_markdown(FILE *out, const struct answer_form *a)
{
	if (a->headline) {
		fputs("### ", out);
		print_escaped(out, a->headline);
		fputc('\n', out);
	}
	if (a->rows.len) {
		fputc('\n', out);
		print_markdown_row(out, &a->headings);
		for (uint8_t i = 0; i < a->headings.ncells; i++)
			fputs("|---", out);
		fputs("|\n", out);
	}
	VEC_EACH(row, &a->rows)
		print_markdown_row(out, row);
	VEC_EACH(line, &a->lines) {
		fprintf(out, "\n**%s:** ", answer_labels[line->label]);
		print_escaped(out, line->text);
		fputc('\n', out);
	}
}

void diff_markdown(FILE *out, const struct diff *d)
{
	CLEANUP(diff_answer_release) struct diff_answer a;

	diff_answer_fill(d, false, &a);
	ARRAY_EACH(part, a.parts, DIFF_PARTS)
		print_markdown(out, part);
}

void diff_markdown_without_old(FILE *out, const char *name, const char *is,
                               const struct diag_list *diags)
{
	CLEANUP(answer_release) struct answer_form a = {.model = NULL};

	diff_answer_without_old(&a, name, is, diags);
	print_markdown(out, &a);
}
