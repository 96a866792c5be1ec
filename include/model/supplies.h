/* supplies - supplies - tells power feeds and network devices from other shared domains */
#ifndef MODEL_SUPPLIES_H
#define MODEL_SUPPLIES_H

#include "model/model.h"

/* Returns whether the `kind` of a shared domain says switch, router or network. */
bool kind_is_network(const char *kind);

/*
 * Returns [ndomains], for the caller to free: whether a domain is on no power feed, although others
 * at its site are. It would seem to survive every power cut.
 */
bool *find_unfed_domains(const struct model *m);
/* Returns whether the file lists a power feed at the site of a domain. */
bool site_has_feeds(const struct model *m, domain_id d);
/* Returns whether the `survive` of a service names shared domains. */
bool service_requires_shared(const struct service *sv);

#endif
