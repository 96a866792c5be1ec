/* service_losses - the data that services miss, now or in a forecast, and in which shards */
#ifndef ANALYSIS_WHATIF_SERVICE_LOSSES_H
#define ANALYSIS_WHATIF_SERVICE_LOSSES_H

#include "analysis/whatif/outcome_table.h"

/* The shards of a service that miss the same data. */
struct service_loss {
	struct missing_data missing;
	uint32_t service, nshards;
	shard_flags added;                /* the kinds of loss that are new, or larger than before */
	uint32_t examples[LINE_EXAMPLES]; /* its first shards */
};
typedef VEC(struct service_loss) service_losses;

/*
 * Lists the losses in a table, the worst first. `added` has the flags that a step has added to each
 * line, and limits the list to what that step loses. It can be NULL.
 */
void service_losses_of_table(const struct outcome_table *t, const shard_flags *added,
                             service_losses *ret);
/*
 * Lists the part of each loss that is of one kind, such as PERMANENT_LOSS_FLAGS. Those of a service
 * that are then equal become one.
 */
service_losses service_losses_of_kind(const service_losses *all, shard_flags kind);
/* Returns whether a line of a table belongs to a result of service_losses_of_kind(). */
bool service_loss_has_line(const struct service_loss *loss, shard_flags kind,
                           const struct outcome_line *line);

#endif
