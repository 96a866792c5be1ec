/* edit_effects - what the program does when the explorer edits the placement or saves it */
#ifndef EXPLORER_EDIT_EFFECTS_P_H
#define EXPLORER_EDIT_EFFECTS_P_H

#include "explorer/explorer_model_p.h"

/* The callbacks with which the ui previews edits and offers to save them. */
extern const struct ui_editor explorer_editor;

/* Handles UI_EDIT: continues with the edits that the ui wants, or shows why that fails. */
void explorer_edit(struct explorer_session *s);
/* Handles UI_SAVE: writes the edits, and shows the result. */
void explorer_save(struct explorer_session *s);

#endif
