/*
 * level_table - services against levels: the worst single failure, and whether it is acceptable
 *
 *	If one fails  rack          az
 *	etcd          pauses 2 s    ✕ DOWN
 *	└ pg          loses 30 s    ✕ WAITS
 *	kafka         pauses 9 s    ✓ pauses 9 s
 *
 *	CLEANUP(level_table_release) struct level_table t;
 *
 *	level_table_begin(&t, analysis, results);
 *	level_table_add_row(&t, service);      for any services of the file, at any time
 *	level_table_nest(&t);                  optional
 */
#ifndef CHECK_LEVEL_TABLE_H
#define CHECK_LEVEL_TABLE_H

#include "analysis/survive/level_harm.h"
#include "check/requirement_results.h"
#include "output/document/document.h"

enum { MAX_LEVEL_COLUMNS = MAX_DOCUMENT_COLUMNS - 1 };

/*
 * Whether the requirements for a cell are met, from best to worst. A cell without a requirement is
 * LEVEL_UNMARKED or LEVEL_UNCERTAIN.
 */
enum level_mark { LEVEL_UNMARKED, LEVEL_MET, LEVEL_UNCERTAIN, LEVEL_MISSED, LEVEL_MARKS };

struct level_cell {
	struct level_harm harm;
	enum level_mark mark;
	const struct unknown *unknown; /* an unknown that could make the harm worse, or NULL */
};

struct level_row {
	uint32_t service;
	uint8_t depth; /* indentation: the service waits for the nearest row above with less depth */
	struct level_cell cells[MAX_LEVEL_COLUMNS];
};

struct level_table {
	const struct model *model;
	const struct requirement_results *results; /* NULL: no requirement is marked */
	uint8_t levels[MAX_LEVEL_COLUMNS];         /* the narrowest first, and LEVEL_SHARED last */
	uint8_t nlevels;
	VEC(struct level_row) rows;
	struct harm_search search;
};

/* ---- level_table.c ---- */

/* Borrows its arguments. Failures happen in the start state of the analysis. */
void level_table_begin(struct level_table *ret, struct analysis *a,
                       const struct requirement_results *results);
void level_table_release(struct level_table *t);
/* Computes and appends the row of a service. The result is valid until the rows change. */
const struct level_row *level_table_add_row(struct level_table *t, uint32_t service);
/* Moves the row of each service below the dependency that it waits for, and sets `depth`. */
void level_table_nest(struct level_table *t);
/*
 * Marks the cells of all rows that stop or lose data only under an open unknown. That takes an
 * analysis for each kind of unknown, so large models, and those after steps, are left as they are.
 */
void level_table_mark_unknowns(struct level_table *t);
/* Returns whether a cell of the row covers this requirement, so that it needs no extra line. */
bool level_is_marked_in_row(const struct level_table *t, const struct level_row *row,
                            const struct requirement_result *r);

/* ---- level_words.c ---- */

#define LEVEL_TABLE_TITLE "If one fails"

/* From longest to shortest: "loses 30 s, pauses 40 s", "loses 30 s", and times without "pauses". */
enum level_form { LEVEL_FORM_FULL, LEVEL_FORM_WORST, LEVEL_FORM_SHORT, LEVEL_FORMS };

/* Adds the words of a cell, without its mark. */
void sb_add_level_cell(struct strbuf *sb, const struct level_table *t, const struct level_row *row,
                       unsigned column, enum level_form form);
/* Returns the symbol for a mark, one screen cell wide. It is blank for LEVEL_UNMARKED. */
const char *level_mark_text(enum level_mark mark, bool is_ascii);
/* Returns the tone of the cell's mark. An unmarked cell is faint unless requests or data suffer. */
enum tone level_cell_tone(const struct level_cell *cell);
/* Adds the table to a document, in the longest form that fits into `width` cells. */
void level_table_describe(struct document *doc, const struct level_table *t, int width,
                          bool is_ascii);

#endif
