/*
 * host_families - what the names of hosts say about their jobs
 *
 * The family of a host is the words of its name, without digits, single letters and the words
 * of its places. So pg1.fra and pg7.ams are one family, and pg1.stg.fra is another.
 */
#ifndef MODEL_HOST_FAMILIES_H
#define MODEL_HOST_FAMILIES_H

#include "model/model.h"
#include "model/topology.h"

enum { NO_FAMILY }; /* for names such as a1, and for domains that aren't machines */

struct host_families {
	uint32_t *of;        /* [domain] a number. A disk has that of its machine */
	uint32_t *size;      /* [family] its number of machines */
	bool *has_role_name; /* [domain] its first label has a number, and a word of its own */
	bool are_mixed;      /* some place has such names of two families */
};

struct host_families host_families_find(const struct model *m);
void host_families_release(struct host_families *f);
/*
 * Returns whether hosts of other families have other jobs than these distinct members. That isn't
 * so with pet names, with random ones, or where names only tell places.
 */
bool host_families_tell_jobs(const struct host_families *f, const domain_list *members);

#endif
