/* missing_services - adds services that the file lacks, to find out whether they change a result */
#ifndef MODEL_MISSING_SERVICES_H
#define MODEL_MISSING_SERVICES_H

#include <stdint.h>

#include "base/intern.h"
#include "model/ids.h"
#include "model/need.h"
#include "model/semantics.h"

/* A service with one shard that works while a majority of its members is up. */
struct missing_service {
	str_id name;
	const domain_id *places; /* each has a member, unless `copies` says that fewer have one */
	uint32_t nplaces;        /* 1 to MAX_REPLICAS */
	struct copies copies;
};

/* A dependency that a service lacks. Missing services are numbered after the model's own. */
struct missing_need {
	uint32_t needed_by, service;
	enum need_mode mode;
};

/*
 * Returns a copy of the model with these services and dependencies. The copy has its own array of
 * services, and shares everything else with `m`. Free it with model_free_members(). It leaves out
 * a dependency that would close a cycle.
 */
struct model *model_with_missing_services(const struct model *m, const struct missing_service *all,
                                          uint32_t n, const struct missing_need *needs,
                                          size_t nneeds);

#endif
