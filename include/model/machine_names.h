/* machine_names - finds machines by their addresses, host names and numbers */
#ifndef MODEL_MACHINE_NAMES_H
#define MODEL_MACHINE_NAMES_H

#include <stdbool.h>

#include "model/ids.h"

/*
 * Adds another name of a machine, such as its address. `domain` is a reference to it. Only
 * model_find_other_name() uses these names.
 */
void model_add_other_name(struct model *m, const char *name, const char *domain);
/*
 * Finds the machine that people mean with another name than that of its domain: an added one, its
 * host name with or without the domain name, or its number. Returns false if there is none, or if
 * several machines have it.
 */
bool model_find_other_name(const struct model *m, const char *name, place_id *ret);

#endif
