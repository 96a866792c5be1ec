/* table_rows - lays out the table of a document row by row, with any number of columns. */
#ifndef WORDS_DOCUMENT_TABLE_ROWS_H
#define WORDS_DOCUMENT_TABLE_ROWS_H

#include "words/document/document.h"

struct column_layout {
	int w, least; /* its width in cells, and how far it can be narrowed */
	bool is_number;
	bool is_whole; /* a wider cell shifts the rest of its row instead of wrapping */
};

/* Writes `n` cells below their headings, and leaves their texts empty. */
void document_lay_out_row(const struct document_output *out, const struct column_layout *columns,
                          struct document_cell *cells, size_t n);

#endif
