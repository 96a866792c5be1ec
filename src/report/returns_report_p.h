/* returns_report - what an operator has to do when drained members are back: `returns_without` */
#ifndef REPORT_RETURNS_REPORT_P_H
#define REPORT_RETURNS_REPORT_P_H

#include "report/report_p.h"

/* Adds "let vault vote again: vault operator unseal", or the same for missed writes. */
void sb_add_completion(struct strbuf *sb, const struct model *m, uint32_t service);
/*
 * Adds a line for each service that needs an operator after these places are back. Each begins with
 * `before`.
 */
void sb_add_completions(struct strbuf *sb, const struct model *m, const place_id *places,
                        uint32_t n, const char *before);
/* Writes the same as the array "then", if it has an element. */
void json_completions(struct json *j, const struct model *m, const place_id *places, uint32_t n);

#endif
