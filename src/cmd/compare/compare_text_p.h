/* compare_text - the text of compare */
#ifndef CMD_COMPARE_COMPARE_TEXT_P_H
#define CMD_COMPARE_COMPARE_TEXT_P_H

#include "cmd/compare/compare_report.h"

void print_compare_text(FILE *out, const struct file_profiles *c, struct text_look look);

#endif
