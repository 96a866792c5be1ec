/* open_other - opens what the user chose in the explorer: a file, a session or a lesson */
#ifndef EXPLORER_OPEN_OTHER_P_H
#define EXPLORER_OPEN_OTHER_P_H

#include "ui/lesson_score.h"

struct ui *explorer_open_other(void *with, struct ui *ui);

#endif
