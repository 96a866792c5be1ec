/*
 * wide_table - prints a table with more rows or columns than a document holds. The first rows
 * decide the widths, the others are streamed, and no cell is wrapped or shortened.
 */
#ifndef OUTPUT_WIDE_TABLE_P_H
#define OUTPUT_WIDE_TABLE_P_H

#include <stdio.h>

#include "words/document/table_rows.h"

/* Set the first four members, and zero the rest. */
struct wide_table {
	FILE *out;
	size_t ncolumns;
	int indent;
	bool is_ruled;    /* draw a line below the headings */
	bool is_measured; /* the widths are fixed */
	VEC(struct column_layout) columns;
	struct strbuf texts; /* cells that wait to be printed, each followed by a NUL byte */
	size_t ncells;
};

/* Adds the next cell of clean text, headings first. A column without words aligns right. */
void wide_table_add(struct wide_table *t, const char *text, bool is_words);
/* Prints the rows that still wait. */
void wide_table_flush(struct wide_table *t);
void wide_table_release(struct wide_table *t);

#endif
