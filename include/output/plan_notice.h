/* plan_notice - the first line of an answer about a file that has a saved plan */
#ifndef OUTPUT_PLAN_NOTICE_H
#define OUTPUT_PLAN_NOTICE_H

#include "model/model.h"

/* Prints one line that points to the plan's next step. Returns false if there is no plan. */
bool plan_notice_print(FILE *out, const struct model *m);

#endif
