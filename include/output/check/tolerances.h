/*
 * tolerances - how many failures at each level the services of a file survive, as tables and JSON.
 */
#ifndef OUTPUT_CHECK_TOLERANCES_H
#define OUTPUT_CHECK_TOLERANCES_H

#include "output/json.h"

/*
 * Returns "all" for TOLERANCE_UNBREAKABLE, "broken" for TOLERANCE_NOT_EVEN_HEALTHY, or else the
 * number, written to `out`.
 */
const char *tolerance_text(int32_t tolerance, char out[16]);
/* Writes a tolerance, or null if every domain may fail. */
void json_tolerance(struct json *j, const char *key, int32_t tolerance);

#endif
