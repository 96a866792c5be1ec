/* edit_effects - what the program does when the explorer edits the placement or saves it */
#ifndef EXPLORER_EDIT_EFFECTS_P_H
#define EXPLORER_EDIT_EFFECTS_P_H

#include "ui/ui.h"

/* For struct explorer_session. */
extern const struct ui_editor explorer_editor;

/*
 * Callbacks with the session, for UI_EDIT and UI_SAVE. They return the ui to continue with, or NULL
 * if it stays.
 */
struct ui *explorer_edit(void *with, struct ui *ui);
struct ui *explorer_save(void *with, struct ui *ui);

#endif
