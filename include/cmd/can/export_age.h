/* export_age - finds out how old the exports behind an answer are */
#ifndef CMD_CAN_EXPORT_AGE_H
#define CMD_CAN_EXPORT_AGE_H

#include "cmd/can/can_report.h"
#include "yaml/source.h"

/*
 * Returns the oldest export among the files of a source, by modification time. Its name is NULL if
 * all are fresh, or if SOURCE_DATE_EPOCH is set.
 */
struct old_export export_find_oldest(const struct source *source);

#endif
