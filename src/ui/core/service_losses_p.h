/* service_losses - the data that services miss, now or in a forecast, as the panes list it. */
#ifndef UI_CORE_SERVICE_LOSSES_P_H
#define UI_CORE_SERVICE_LOSSES_P_H

#include "analysis/whatif/outcome_table.h"

/* The shards of a service that miss the same data. */
struct service_loss {
	struct missing_data missing;
	uint32_t service, nshards;
	shard_flags added; /* the kinds of loss that are new, or larger than before */
};
typedef VEC(struct service_loss) service_losses;

/*
 * Lists the losses in a table, the worst first. `added` has the flags that a step has added to each
 * line, and limits the list to what that step loses. It can be NULL.
 */
void list_losses(const struct outcome_table *t, const shard_flags *added, service_losses *ret);
/* Adds the losses as bytes, to send them from a child process. Their number isn't included. */
void pack_losses(struct strbuf *sb, const service_losses *losses);
/* Copy the next part of what a child process has sent, and advance *bytes past it. */
void take_bytes(const char **bytes, void *ret, size_t size);
service_losses take_losses(const char **bytes, size_t n);

#endif
