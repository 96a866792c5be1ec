/* submission_checker - lets the explorer judge the submission to an exercise as --grade does */
#ifndef EXPLORER_SUBMISSION_CHECKER_P_H
#define EXPLORER_SUBMISSION_CHECKER_P_H

#include "ui/ui.h"
#include "yaml/source.h"

/*
 * Returns a grader for a file that has an exercise, names one after GRADE_LABEL, or has the title
 * of a built-in one. Other files get the checker of their requirements. It borrows the source.
 */
struct ui_checker checker_of_file(const struct source *source, const struct model *m);

#endif
