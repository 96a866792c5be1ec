/*
 * level_table - services against levels: the worst single failure, and whether it is acceptable
 *
 *	If one fails  rack          az
 *	etcd          pauses 2 s    ✕ down
 *	└ pg          loses 30 s    ✕ waits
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

#include "analysis/survive/design_events.h"
#include "analysis/survive/level_harm.h"
#include "analysis/survive/separate_failures.h"
#include "check/requirement_results.h"
#include "words/document/document.h"

enum { MAX_LEVEL_COLUMNS = MAX_DOCUMENT_COLUMNS - 1 };

/*
 * Whether the requirements for a cell are met, from best to worst. A cell without a requirement is
 * LEVEL_UNMARKED or LEVEL_UNCERTAIN.
 */
enum level_mark { LEVEL_UNMARKED, LEVEL_MET, LEVEL_UNCERTAIN, LEVEL_MISSED, LEVEL_MARKS };

struct level_cell {
	struct level_harm harm;
	enum level_mark mark;
	uint8_t required;              /* the targets that `survive` asks for at this level, as bits */
	const struct survive_requirement *failure; /* the first that asks for them, or NULL */
	const struct unknown *unknown; /* an unknown that could make the harm worse, or NULL */
	bool is_overloaded, is_cut_off;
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
	struct other_role_harms other_roles; /* found for the first row */
	struct harm_search search;
	struct separate_failures separate;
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
/* Adds doubts, overloads and dead networks to the cells of all rows: see failure_caveats.h. */
void level_table_add_caveats(struct level_table *t);
/* Returns the worst that the failures of a requirement do to the service of a row. */
struct level_harm level_table_harm_of(struct level_table *t, const struct level_row *row,
                                      const struct survive_requirement *requirement);
enum level_mark level_mark_of(enum requirement_status status);

/* ---- level_words.c ---- */

/* What a cell says, without its mark: "down" and "may lose all". It has at least one phrase. */
struct level_phrases {
	struct level_phrase {
		const char *text;
		place_id place; /* the failure that it is about, or NO_PLACE */
	} at[HARM_PARTS + 4];
	bool names_what_passed; /* the first phrase says what the check mark stands for */
	size_t len;
};

/* The short form has "waits" and "some fail". Losses and pauses are the same in both. */
enum level_form { LEVEL_FORM_FULL, LEVEL_FORM_SHORT, LEVEL_FORM_SHORT_ASCII };
static inline enum level_form level_short_form(bool is_ascii)
{
	return is_ascii ? LEVEL_FORM_SHORT_ASCII : LEVEL_FORM_SHORT;
}

/* Returns the phrases of a cell. Their texts belong to the document. */
struct level_phrases level_cell_phrases(struct document *doc, const struct level_row *row,
                                        unsigned column, enum level_form form);
/* Returns the same as one text, with commas. */
const char *level_cell_text(struct document *doc, const struct level_row *row, unsigned column,
                            enum level_form form);
/* Returns the text of a cell beside a requirement, which names what must survive by itself. */
const char *level_worst_case(struct document *doc, uint32_t service, const struct level_cell *cell);
/* Returns the sign for a mark. It is one character wide, and blank for LEVEL_UNMARKED. */
const char *level_mark_text(enum level_mark mark, bool is_ascii);
/* Returns the tone of the cell's mark. An unmarked cell is faint unless requests or data suffer. */
enum tone level_cell_tone(const struct level_cell *cell);
/* Returns the flags of the losses that the cells of a row name. */
shard_flags level_row_losses(const struct level_table *t, const struct level_row *row);

/* ---- level_layout.c ---- */

/*
 * Adds the table to a document that has `width` columns of text for it. Levels with equal results
 * share a column. Every phrase is shown at any width: a cell continues on further lines, and if the
 * levels still don't fit side by side, each service gets a row for each distinct result. With
 * `shares_rows`, services with equal results share a row.
 */
void level_table_describe(struct document *doc, const struct level_table *t, int width,
                          bool shares_rows, bool is_ascii);

#endif
