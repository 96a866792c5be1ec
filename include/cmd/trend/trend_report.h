/*
 * trend_report - how the findings and failure tolerances of a file changed over recorded checks,
 * oldest first.
 *
 * `faultline trend` displays what the journal has recorded, and checks nothing again.
 */
#ifndef CMD_TREND_TREND_REPORT_H
#define CMD_TREND_TREND_REPORT_H

#include <stdio.h>

#include "output/format.h"
#include "output/print_document.h"
#include "sql/journal/journal.h"

/*
 * Prints since when the file meets its survival requirements, plots of findings and changed
 * tolerances, and a history. JSON has the recorded checks, and CSV their tolerances. Returns false
 * without output if there are too many values for text.
 */
bool trend_print(FILE *out, enum format format, const char *file, const check_list *checks,
                 struct text_look look);

#endif
