/* requirements_checker - finds the requirements that an explored file misses */
#ifndef EXPLORER_REQUIREMENTS_CHECKER_P_H
#define EXPLORER_REQUIREMENTS_CHECKER_P_H

#include "ui/ui.h"

/* Finds the requirements that a file misses, by the rules of `check`. `source` is borrowed. */
struct ui_checker requirements_checker(const struct source *source);

#endif
