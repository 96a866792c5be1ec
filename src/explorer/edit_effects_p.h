/* edit_effects - what the program does when the explorer edits the placement or saves it */
#ifndef EXPLORER_EDIT_EFFECTS_P_H
#define EXPLORER_EDIT_EFFECTS_P_H

#include "ui/ui.h"

/* The callbacks with which the ui previews edits and offers to save them. */
extern const struct ui_editor explorer_editor;

/*
 * Handles UI_EDIT: loads the file with the edits that `ui` wants. `with` is the struct
 * explorer_session. Returns the new ui, or NULL after a notice if the edit fails.
 */
struct ui *explorer_edit(void *with, struct ui *ui);
/* Handles UI_SAVE: writes the edits, and shows the result. Returns the ui to continue with. */
struct ui *explorer_save(void *with, struct ui *ui);

#endif
