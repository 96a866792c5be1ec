/* service_losses - groups the lines of a table by service and by the data that they miss */
#include "analysis/whatif/service_losses.h"

#include <string.h>

#include "base/bisect.h"
#include "base/sort.h"

static int compare_losses(const void *pa, const void *pb)
{
	const struct service_loss *a = pa, *b = pb;

	return order_by(missing_data_compare(a->missing, b->missing), ORDER(a->service, b->service));
}

static void join_losses(struct service_loss *sum, const struct service_loss *more)
{
	for (uint32_t i = 0; i < more->nshards && sum->nshards + i < LINE_EXAMPLES; i++)
		sum->examples[sum->nshards + i] = more->examples[i];
	sum->nshards += more->nshards;
	sum->added |= more->added;
	sort_stable(sum->examples, MIN(sum->nshards, (uint32_t)LINE_EXAMPLES), sizeof(*sum->examples),
	            bisect_compare);
}

static void sort_and_join_losses(service_losses *all)
{
	size_t n = 0;

	vec_sort(all, compare_losses);
	VEC_EACH(loss, all) {
		if (n && compare_losses(&all->at[n - 1], loss) == 0)
			join_losses(&all->at[n - 1], loss);
		else
			all->at[n++] = *loss;
	}
	all->len = n;
}

void service_losses_of_table(const struct outcome_table *t, const shard_flags *added,
                             service_losses *ret)
{
	VEC_EACH(line, &t->lines) {
		const shard_flags news = added ? added[line - t->lines.at] & DATA_FLAGS : DATA_FLAGS;
		struct service_loss loss = {line->now->missing, line->service, line->nshards,
		                            .added = news};

		if (!news || !loss.missing.flags || line->now->is_stateless)
			continue;
		memcpy(loss.examples, line->examples, sizeof(loss.examples));
		vec_push(ret, loss);
	}
	sort_and_join_losses(ret);
}

/* Returns the largest amount of a kind that each shard misses, and nothing else. */
static struct missing_data missing_of_kind(struct missing_data all, shard_flags kind)
{
	const shard_flags flags = all.flags & kind, no_copy = flags & NO_COPY_FLAGS;

	if (no_copy)
		return (struct missing_data){.flags = no_copy, .whole = all.whole_shard & no_copy};
	return (struct missing_data){.flags = flags,
	                             .lost = flags & SHARD_WRITES_LOST ? all.lost : 0,
	                             .at_risk = flags & SHARD_WRITES_AT_RISK ? all.at_risk : 0};
}

service_losses service_losses_of_kind(const service_losses *all, shard_flags kind)
{
	service_losses some = {0};

	VEC_EACH(loss, all) {
		struct service_loss part = *loss;

		part.missing = missing_of_kind(loss->missing, kind);
		if (loss->missing.flags & loss->added & kind)
			vec_push(&some, part);
	}
	sort_and_join_losses(&some);
	return some;
}

bool service_loss_has_line(const struct service_loss *loss, shard_flags kind,
                           const struct outcome_line *line)
{
	return line->service == loss->service &&
	       missing_data_compare(loss->missing, missing_of_kind(line->now->missing, kind)) == 0;
}
