/* machine_names - finds machines by their addresses, host names and numbers */
#ifndef MODEL_MACHINE_NAMES_H
#define MODEL_MACHINE_NAMES_H

#include <stdbool.h>

#include "model/ids.h"

/*
 * Adds another name for a machine, such as its address. `domain` is the machine's name or path.
 * Only model_find_other_name() uses these names. Copies `name`. Does nothing unless `domain` means
 * exactly one topology domain.
 */
void model_add_other_name(struct model *m, const char *name, const char *domain);
/*
 * Finds a machine by something other than its domain's name: an added name, its host name with or
 * without the DNS domain, or its number. Returns false if no machine matches, or several do. `name`
 * can have a port, or be a URL, or a path of first DNS labels.
 */
bool model_find_other_name(const struct model *m, const char *name, place_id *ret);

#endif
