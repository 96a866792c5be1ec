/*
 * requirement_words - the requirements of a service in words: each item of `spread`, `apart_from`
 * and `survive`, and `rpo` and `rto`.
 */
#ifndef WORDS_REQUIREMENT_WORDS_H
#define WORDS_REQUIREMENT_WORDS_H

#include "base/diag.h"
#include "base/strbuf.h"
#include "model/ids.h"
#include "model/service.h"

/* One requirement. Items are numbered from 0: `spread`, `apart_from`, `survive`, `rpo`, `rto`. */
struct service_requirement { uint32_t service, item; };

/* Returns the number of requirements of a service. */
static inline uint32_t requirements_of(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	return service_count_anti_affinity(sv) + sv->nsurvive + sv->rpo.set + sv->rto.set;
}
/* Returns how many requirements are checked: `rpo` and `rto` need the failures in `survive`. */
static inline uint32_t checked_requirements_of(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	return sv->nsurvive ? requirements_of(m, service) : service_count_anti_affinity(sv);
}
/* Returns where the file sets a requirement. */
struct src_pos requirement_pos(const struct model *m, struct service_requirement r);
/* Finds the requirement at a position in the file. Returns false if there is none. */
bool requirement_at(const struct model *m, uint32_t service, struct src_pos pos,
                    struct service_requirement *ret);

enum requirement_form {
	REQUIREMENT_IF,     /* "if any one AZ fails, " or nothing, to be followed by REQUIREMENT_MUST */
	REQUIREMENT_MUST,   /* "must keep running" */
	REQUIREMENT_SHORT,  /* "must survive any one AZ" */
	REQUIREMENT_HOLDS,  /* "keeps running if any one AZ fails" */
	REQUIREMENT_AS_SET, /* "survive az (writes)", with the words of the file */
	REQUIREMENT_IN_TABLE, /* the same, but "(writes, reads)" instead of "(writes) (reads)" */
	REQUIREMENT_BRIEF,    /* "az (writes)" or "1 per rack", below the heading Requirement */
};
/* Adds a requirement. If `shown` isn't NO_PLACE, names this place instead of "any one AZ". */
void sb_add_requirement(struct strbuf *sb, const struct model *m, struct service_requirement r,
                        enum requirement_form form, place_id shown);
/* Adds "apart_from: {orders: rack}". Baselines depend on this wording. */
void sb_add_apart_rule(struct strbuf *sb, const struct model *m,
                       const struct apart_requirement *rule);

/* Adds a rule as an entry of `anti_affinity` in a file: "az: at least 3". */
void sb_add_spread_entry(struct strbuf *sb, const struct model *m,
                         const struct spread_requirement *rule);
/*
 * Adds the configuration with which a service's product spreads copies over a level: "each node's
 * --locality has its zone". Adds nothing if that isn't known.
 */
void sb_add_spread_condition(struct strbuf *sb, const struct model *m, uint32_t service,
                             uint8_t level);

#endif
