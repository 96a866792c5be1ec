/* open_other - opens what the user chose in the explorer: a file, a session or a lesson */
#ifndef EXPLORER_OPEN_OTHER_P_H
#define EXPLORER_OPEN_OTHER_P_H

#include "explorer/explorer_model_p.h"
#include "ui/lesson_score.h"

/* Replaces the current model with what the user chose, or shows why that can't be opened. */
void explorer_open_other(struct explorer_session *s);

#endif
