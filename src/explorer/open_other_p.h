/* open_other - opens what the user chose in the explorer: a file, a session or a lesson */
#ifndef EXPLORER_OPEN_OTHER_P_H
#define EXPLORER_OPEN_OTHER_P_H

#include "ui/lesson_score.h"

/*
 * Replaces the current model with what the user chose in `ui`. `with` is the struct
 * explorer_session. Returns the new ui, or NULL after a notice if that can't be opened.
 */
struct ui *explorer_open_other(void *with, struct ui *ui);

#endif
