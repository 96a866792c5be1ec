/* diff_report - prints a comparison for the reviewers of a change, as text or Markdown */
#include <stdio.h>
#include <string.h>

#include "cmd/diff/diff_report.h"
#include "cmd/diff/diff_text_p.h"
#include "diff/diff_result.h"

void diff_text(FILE *out, const struct diff *d, struct text_look look)
{
	CLEANUP(diff_document_release) struct diff_document a;

	diff_document_fill(d, look.is_verbose, &a);
	if (look.width) /* a list of levels can be long; in a log, each row stays on one line */
		a.parts[DIFF_PART_WORSE].wrapping = a.parts[DIFF_PART_COST].wrapping =
			a.parts[DIFF_PART_BETTER].wrapping = 1 << 1;
	ARRAY_EACH(part, a.parts, DIFF_PARTS) {
		if (part->rows.len || (part->lines.len && !part->headline))
			fputc('\n', out);
		document_print(out, part, look);
	}
	diff_print_way_to_cancel(out, d, look);
}

void diff_text_for_passing_hook(FILE *out, const struct diff *d, struct text_look look)
{
	CLEANUP(document_release) struct document doc = document_for(diff_model(d, DIFF_OLD), look);
	CLEANUP(document_release) struct document costs = document_for(diff_model(d, DIFF_NEW), look);
	CLEANUP(document_release) struct document added = document_for(diff_model(d, DIFF_NEW), look);
	struct document *const parts[] = {&doc, &costs, &added};
	CLEANUP(vec_release) first_risks risks = {0};
	const char *between = "";

	diff_describe_for_passing_hook(&doc, d);
	diff_describe_costs(&costs, d);
	diff_list_added_risks(d, &risks);
	diff_describe_added(&added, d->files[DIFF_NEW].name, &risks);
	ARRAY_EACH(part, parts, COUNT_OF(parts)) {
		if (!(*part)->headline)
			continue;
		fputs(between, out);
		document_print(out, *part, look);
		between = "\n";
	}
}

void diff_text_new_file(FILE *out, const struct diff_file *file, const bool *skipped,
                        struct text_look look)
{
	CLEANUP(document_release) struct document doc = document_for(file->model, look);
	CLEANUP(vec_release) first_risks risks = {0};

	diff_list_risks(file, skipped, &risks);
	diff_describe_added(&doc, file->name, &risks);
	if (doc.headline)
		document_print(out, &doc, look);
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

static void print_markdown_row(FILE *out, const struct document_row *row)
{
	ARRAY_EACH(cell, row->cells, row->ncells) {
		fputs("| ", out);
		print_escaped(out, cell->text);
		fputc(' ', out);
	}
	fputs("|\n", out);
}

static void print_markdown(FILE *out, const struct document *doc)
{
	if (doc->headline) {
		fputs("### ", out);
		print_escaped(out, doc->headline);
		fputc('\n', out);
	}
	if (doc->rows.len) {
		fputc('\n', out);
		print_markdown_row(out, &doc->headings);
		for (uint8_t i = 0; i < doc->headings.ncells; i++)
			fputs("|---", out);
		fputs("|\n", out);
	}
	VEC_EACH(row, &doc->rows)
		print_markdown_row(out, row);
	VEC_EACH(line, &doc->lines) {
		fprintf(out, "\n**%s:** ", document_labels[line->label]);
		print_escaped(out, line->text);
		fputc('\n', out);
	}
}

void diff_markdown(FILE *out, const struct diff *d)
{
	CLEANUP(diff_document_release) struct diff_document a;

	diff_document_fill(d, false, &a);
	ARRAY_EACH(part, a.parts, DIFF_PARTS)
		print_markdown(out, part);
}

void diff_markdown_without_old(FILE *out, const char *name, const char *is,
                               const struct diag_list *diags)
{
	CLEANUP(document_release) struct document doc = {.model = NULL};

	diff_describe_without_old(&doc, name, is, diags);
	print_markdown(out, &doc);
}

void diff_markdown_unchanged(FILE *out, const char *revision)
{
	CLEANUP(document_release) struct document doc = {.model = NULL};

	document_headline(&doc, NULL, TONE_PLAIN, "No file has relevant differences from {text %s}",
	                  revision);
	print_markdown(out, &doc);
}

/* ---- notes about whole files ---- */

static void print_in_form(struct diff_notes to, struct document *doc)
{
	if (to.is_markdown)
		print_markdown(to.out, doc);
	else
		document_print(to.out, doc, to.look);
}

void diff_note_deleted(struct diff_notes to, const struct former_file *file)
{
	CLEANUP(document_release) struct document doc = {.model = file->model};

	diff_describe_deleted(&doc, file);
	print_in_form(to, &doc);
}

void diff_note_moved(struct diff_notes to, const struct former_file *file)
{
	CLEANUP(document_release) struct document doc = {.model = file->model};

	diff_describe_moved(&doc, file);
	VEC_EACH(row, &doc.rows)
		if (to.is_markdown)
			print_markdown(to.out, &(struct document){.headline = row->cells->text});
		else
			fprintf(to.out, "%s\n", row->cells->text);
}

void diff_note_loosened(struct diff_notes to, const char *name, const word_list *changes)
{
	CLEANUP(document_release) struct document doc = {.model = NULL};

	document_headline(&doc, NULL, TONE_WARNING, "{file %s} now lets more findings pass", name);
	VEC_EACH(change, changes)
		document_line(&doc, LABEL_WHY, "{text %s}", *change);
	print_in_form(to, &doc);
}
