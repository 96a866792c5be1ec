/* to_json - converts YAML exports to JSON, for importers that read only JSON */
#ifndef YAML_TO_JSON_H
#define YAML_TO_JSON_H

#include <stddef.h>

#include "base/diag.h"

/* A YAML document converted to JSON. Each value is in the same line as in the YAML. */
struct yaml_meaning {
	char *json;          /* allocated with malloc, as is `fault`; NULL after an error */
	size_t len;
	char *fault;         /* error message, or NULL */
	struct src_pos pos;  /* position of the error */
};

/*
 * Converts an export from YAML to JSON, as the callback `yaml` in struct import_options. The limits
 * for placement files apply. Aliases are errors, because exports don't have any.
 */
void yaml_to_json(const char *text, size_t len, struct yaml_meaning *ret);

#endif
