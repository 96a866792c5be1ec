/* returns_json - what an operator has to do when drained members are back: `returns_without` */
#ifndef OUTPUT_RETURNS_JSON_H
#define OUTPUT_RETURNS_JSON_H

#include "output/json.h"

/* Writes the array "then", if some service needs an operator after these places are back. */
void json_completions(struct json *j, const struct model *m, const place_id *places, uint32_t n);

#endif
