/* advice_json - advice as JSON, in the same form for all commands */
#ifndef OUTPUT_ADVICE_JSON_H
#define OUTPUT_ADVICE_JSON_H

#include "model/advice.h"
#include "output/json.h"

/* Writes the members of a piece of advice into the open object. */
void json_advice_members(struct json *j, const struct advice *a);
/* Writes the member `advice`, and `advice_ran_out` if set->ran_out. Writes nothing for NULL. */
void json_advice_set(struct json *j, const struct advice_set *set);

#endif
