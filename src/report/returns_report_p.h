/* returns_report - what an operator has to do when drained members are back: `returns_without` */
#ifndef REPORT_RETURNS_REPORT_P_H
#define REPORT_RETURNS_REPORT_P_H

#include "report/json.h"

/* Writes the array "then", if some service needs an operator after these places are back. */
void json_completions(struct json *j, const struct model *m, const place_id *places, uint32_t n);

#endif
