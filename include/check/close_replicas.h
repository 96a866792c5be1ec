/* close_replicas - the replicas behind findings about anti-affinity, which the explorer marks. */
#ifndef CHECK_CLOSE_REPLICAS_H
#define CHECK_CLOSE_REPLICAS_H

#include "analysis/analysis.h"
#include "base/diag.h"

/* Set `engine` to the one that the findings are from. The rest is created on demand. */
struct close_replicas {
	struct engine *engine;
	bool *is_close; /* by index of model.replicas; NULL if no replica is too close */
	struct analysis *analysis;
	struct apart_index *apart;
};
void close_replicas_release(struct close_replicas *r);

/* Returns whether a finding says that shards break `spread` or `apart_from`. */
bool finding_is_anti_affinity(const struct diag *d);
/*
 * For such a finding of a service: marks the replicas that are too close. Returns the other service
 * of an `apart_from` rule, whose replicas it also marks, or NO_SERVICE.
 */
uint32_t close_replicas_add(struct close_replicas *r, uint32_t service, const struct diag *d);
/* Adds the headline and the reason that `check` has for one shard of such a finding. */
void close_replicas_describe(struct close_replicas *r, const struct diag *d, uint32_t shard,
                             struct strbuf *message, struct strbuf *reason);
/* Adds why `check` can't tell whether a service meets `apart_from`. Returns false if it can. */
bool close_replicas_describe_doubt(struct close_replicas *r, uint32_t service, struct strbuf *sb);

#endif
