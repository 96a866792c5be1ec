/* export_age - finds out how old the files are that an answer about "now" rests on */
#ifndef OUTPUT_CAN_EXPORT_AGE_H
#define OUTPUT_CAN_EXPORT_AGE_H

#include "output/can/can_report.h"
#include "yaml/source.h"

/* Returns the oldest export among the files of a source. Its name is NULL if all are fresh. */
struct old_export export_find_oldest(const struct source *source);

#endif
