/*
 * rules_report - the list of rules, and the explanation of one.
 *
 * All texts come from the table `rules` in check/rule_list.h.
 */
#ifndef OUTPUT_RULES_RULES_REPORT_H
#define OUTPUT_RULES_RULES_REPORT_H

#include <stdio.h>

#include "check/rule_list.h"
#include "output/format.h"

/* Prints the code, severity and title of each rule. FORMAT_JSON also has the explanations. */
void rules_print(FILE *out, enum format format);
/* Prints the meaning, an example and the fix. */
void rule_text(FILE *out, const struct rule *r);

#endif
