/* drain_harm - the definitions of harm and of headroom for one shard, for `can` and `batches` */
#ifndef ANALYSIS_DRAIN_HARM_P_H
#define ANALYSIS_DRAIN_HARM_P_H

#include "analysis/analysis_p.h"
#include "analysis/can/maintenance.h"

/* What a maintenance step does to a shard. */
struct shard_step {
	const struct outcome *was, *is; /* before and after the step */
	shard_flags flags;              /* the flags that the step adds */
	bool takes_replica; /* the step takes a replica; only matters if the shard was broken before */
	bool may_stop;      /* see may_stop() */
	duration may_lose;  /* see service_accepted_loss() */
};

/* Returns whether harm to a service counts. Harm to a part only counts through its owner. */
static inline bool counts_harm_to(const struct protection *only, const struct model *m,
                                  uint32_t service)
{
	return protection_covers_service(only, service) && !service_is_part(&m->services[service]);
}
/* Returns whether only harm to the data of a service counts. */
static inline bool may_stop(const struct model *m, uint32_t service)
{
	return m->services[service_owner(m, service)].may_stop;
}
/* Returns whether a shard runs, and on one side only. */
bool is_sound(const struct outcome *o);
/* Returns the harm that counts, other than HARM_HEADROOM and HARM_UNUSABLE. */
enum shard_harm maintenance_harm(const struct shard_step *step, const struct protection *only);
/* Returns whether some clients get a protected target with `was`, but not with `is`. */
bool loses_protected(const struct protection *only, duration may_lose, const struct outcome *was,
                     const struct outcome *is);

/* Up to `most` more domains of a level fail during the maintenance. */
struct further_failures { uint8_t level; uint32_t most; const struct protection *only; };
enum headroom { HEADROOM_KEPT, HEADROOM_UNKNOWN, HEADROOM_LOST };
/*
 * Compares the failures that a shard survives by its own replicas, without and with a maintenance.
 * It must survive each single failure that it survived before, and as many at once as before. The
 * classes differ only in their state. Returns HEADROOM_UNKNOWN if a search reached its limit and
 * none found a loss.
 */
enum headroom compare_headroom(struct analysis *a, const struct further_failures *further,
                               const struct placement_class *was, const struct placement_class *is);

#endif
