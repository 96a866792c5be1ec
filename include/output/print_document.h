/*
 * print_document - prints a document of words/document/document.h, as text or as members of a JSON
 * object.
 */
#ifndef OUTPUT_PRINT_DOCUMENT_H
#define OUTPUT_PRINT_DOCUMENT_H

#include <stdio.h>

#include "output/json.h"
#include "words/document/document.h"

/* What the output can show. */
struct text_look {
	bool color;
	bool is_ascii;
	int width; /* in cells; 0 if the output isn't a terminal, and then no line wraps */
	bool is_verbose;
};

/* Returns an empty document for this output. */
static inline struct document document_for(const struct model *m, struct text_look look)
{
	return (struct document){.model = m, .is_verbose = look.is_verbose};
}

/*
 * Prints the document with document_lay_out(), which sorts its lines. The caller still releases it.
 */
void document_print(FILE *out, struct document *doc, struct text_look look);
/*
 * Prints the headline and the table with an empty line after them, and removes them, so that a
 * further table can follow. The labeled lines stay for document_print().
 */
void document_print_table(FILE *out, struct document *doc, struct text_look look);
/*
 * Prints an empty line and document_add_guesses(), if there are any guesses: unset systems and
 * zones. It is for reports that have no labeled lines of their own.
 */
void document_print_guesses(FILE *out, const struct model *m, struct text_look look);
/* Writes `headline`, `columns`, `rows` and `lines`. */
void document_json(struct json *j, struct document *doc);

#endif
