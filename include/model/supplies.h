/* supplies - tells power feeds and network devices from other shared domains */
#ifndef MODEL_SUPPLIES_H
#define MODEL_SUPPLIES_H

#include "model/model.h"
#include "model/requirements.h"

/* Returns whether the `kind` of a shared domain says switch, router or network. */
bool kind_is_network(const char *kind);

/*
 * Returns [ndomains], for the caller to free: whether a domain is on no power feed, although others
 * at its site are. It would seem to survive every power cut.
 */
bool *find_unfed_domains(const struct model *m);
/*
 * Returns a copy in which the `unfed` domains, [ndomains], fail with any one feed of their site.
 * Its failures are those of all ways to connect them. Free it with model_free_members().
 */
struct model *model_with_shared_feeds(const struct model *m, const bool *unfed);
/*
 * Returns [ndomains], for the caller to free: whether the file describes the power of a domain's
 * site, with several feeds, or one for most of it. One feed for a few racks only says what these
 * have in common, so advice may still use the others.
 */
bool *find_domains_with_power_plan(const struct model *m);
/* The same for one domain. */
bool site_has_power_plan(const struct model *m, domain_id d);
bool survive_has_shared(const struct survive_requirement *requirement);
/* Returns whether the `survive` of a service names shared domains. */
bool service_requires_shared(const struct service *sv);

#endif
