/* requirements_checker - finds the requirements that an explored file misses */
#ifndef EXPLORER_REQUIREMENTS_CHECKER_P_H
#define EXPLORER_REQUIREMENTS_CHECKER_P_H

#include "ui/ui.h"

/* Returns a checker that uses the rules and suppressions of `check`. It borrows `source`. */
struct ui_checker requirements_checker(const struct source *source);

#endif
