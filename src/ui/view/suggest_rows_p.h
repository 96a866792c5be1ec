/* suggest_rows - how the background process of `S` writes rows, and what Enter applies for them */
#ifndef UI_VIEW_SUGGEST_ROWS_P_H
#define UI_VIEW_SUGGEST_ROWS_P_H

#include <stdio.h>

#include "advice/survival_plan.h"
#include "ui/core/core_p.h"

enum change_role {
	CHANGE_MOVE,     /* such rows come first, and are always applied */
	CHANGE_PLANNED,  /* the rest of the plan, applied as a whole if one of them is selected */
	CHANGE_SURVIVAL, /* the plan for the failure on the screen, likewise */
	CHANGE_OTHER,    /* an alternative, or a risk to accept */
};

/* The settings and the edits of a row follow this. A row that Enter can't apply has no record. */
struct change_record {
	uint32_t nsettings, nedits;
	enum change_role role;
};

/* ---- suggest_rows.c ---- */

void write_change_row(FILE *out, struct document *doc, const struct model_change *change,
                      enum change_role role);
/* Adds the cells of a step that moves one replica. */
void add_move_cells(struct document *doc, const struct replica_edit *move);
/* Adds the cells of any other advice, and a warning if it reaches further services. */
void add_advice_cells(struct document *doc, const struct ui *ui, const struct advice *advice);
/* Begins the pane with what a change makes worse, because its instructions can fill the pane. */
void add_fix_costs(struct document *doc, const struct advice_note *notes, size_t n);
/* Adds the steps and their instructions to the pane. */
void add_fix_steps(struct document *doc, const struct advice *advice);
/* Adds the notes that aren't costs below the steps. */
void add_other_fix_notes(struct document *doc, const struct advice *advice);
/* Names the other services that a change reaches through the file's anchors, or returns NULL. */
const char *name_heirs(struct document *doc, const struct ui *ui,
                       const struct model_change *change);

/* ---- survival_rows.c ---- */

/* Writes the new requirements, their fixes, and what the other services lack. */
void write_survival_rows(FILE *out, const struct ui *ui, const struct survival_plan *plan);

#endif
