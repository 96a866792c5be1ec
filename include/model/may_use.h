/* may_use - finds the domains that an entry of `may_use` stands for */
#ifndef MODEL_MAY_USE_H
#define MODEL_MAY_USE_H

#include "model/model.h"
#include "model/topology.h"

/* Appends what a name, a path or a glob matches. Everything inside those domains is meant, too. */
void may_use_list_matches(const struct model *m, const char *entry, domain_list *ret);
/* Returns whether an entry has wildcards, so that each domain has to be compared with it. */
bool may_use_is_glob(const char *entry);

#endif
