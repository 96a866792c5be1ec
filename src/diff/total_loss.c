/*
 * total_loss - finds the shards that two failures wipe out in only one of the files
 *
 * Tolerances miss that for asynchronous replication: one failure already loses writes, so they are
 * 0 with any number of copies. The table of single failures covers the last domain. Current copies
 * are also counted alone, because a backup or a delayed replica can't stand in for a standby.
 */
#include "diff/diff_p.h"
#include "engine/harm.h"
#include "model/delays.h"
#include "model/names.h"

enum { NOT_COUNTED, TWO_DOMAINS = 2, MORE_DOMAINS };
enum counted_copies { ALL_COPIES, CURRENT_COPIES };

static bool is_current_copy(const struct model *m, uint32_t shard, uint32_t replica)
{
	const duration own = own_delay(shard_own_delays(m, shard), replica);

	return shard_roles(m, shard)[replica] != ROLE_BACKUP &&
	       (own == USUAL_DELAY ||
	        !duration_exceeds(own, duration_max(shard_semantics(m, shard)->lag, SHORT_WAIT)));
}

/*
 * Counts the domains of a level with a copy, up to MORE_DOMAINS. An unknown one may be any other.
 */
static uint32_t count_domains_with_copies(const struct diff *d, enum diff_side side, uint32_t shard,
                                          uint8_t level, enum counted_copies which)
{
	const struct model *m = diff_model(d, side);
	domain_id found[MORE_DOMAINS] = {NO_DOMAIN, NO_DOMAIN, NO_DOMAIN};
	uint32_t n = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		if (!role_info[shard_roles(m, shard)[i]].holds_data ||
		    (which == CURRENT_COPIES && !is_current_copy(m, shard, i)))
			continue;
		const domain_id at = domain_at_level(m, shard_places(m, shard)[i], level);

		if (at == NO_DOMAIN)
			return NOT_COUNTED;
		if (n < MORE_DOMAINS && at != found[0] && at != found[1] && !domain_is_unknown(m, at))
			found[n++] = at;
	}
	return n;
}

/* Returns whether each member with data has all of it, and the data matters. */
static bool has_whole_copies(const struct model *m, uint32_t service)
{
	const struct semantics *sem = &m->services[service].sem;

	return sem->min_fragments == 1 && !sem->copies.n && !m->services[service].implied &&
	       !service_is_disposable(m, service);
}

/* Returns the outermost level at which two failures wipe out a shard only on this side, or 0. */
static uint8_t find_fragile_level(const struct diff *d, uint32_t shard, enum diff_side fragile,
                                  enum counted_copies which)
{
	const uint32_t shards[DIFF_SIDES] = {d->shards[DIFF_NEW][shard], shard};

	if (shards[DIFF_OLD] == NO_MATCH || !d->is_shard_edited[shard])
		return 0;
	for (uint8_t level = 1; level <= diff_model(d, DIFF_NEW)->nlevels; level++) {
		const uint8_t levels[DIFF_SIDES] = {d->old_level[level], level};

		if (!levels[DIFF_OLD] || count_domains_with_copies(d, fragile, shards[fragile],
		                                                   levels[fragile], which) != TWO_DOMAINS)
			continue;
		if (count_domains_with_copies(d, !fragile, shards[!fragile], levels[!fragile], which) ==
		    MORE_DOMAINS)
			return level;
	}
	return 0;
}

/* Adds a change for the first such shard of a service that no other change accounts for. */
static void find_fragile_shard(struct diff *d, uint32_t service, enum diff_side fragile)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	const struct service *sv = &m->services[service];
	struct setting_change c = {
		.service = diff_name_in(m, sv->name),
		.sense = fragile == DIFF_NEW ? DIFF_WORSE : DIFF_BETTER,
		.measure = MEASURES_TOTAL_LOSS,
	};

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		if ((d->shard_senses[shard] | d->harm_senses[shard]) & c.sense)
			continue;
		const uint8_t of_all = find_fragile_level(d, shard, fragile, ALL_COPIES);
		const uint8_t level = of_all ? of_all :
		                               find_fragile_level(d, shard, fragile, CURRENT_COPIES);

		if (!level)
			continue;
		c.what = arena_printf(&d->arena,
		                      !of_all         ? "%s failures that take every current copy" :
		                      sv->nshards > 1 ? "%s failures that lose a whole shard" :
		                                        "%s failures that lose all data",
		                      level_label(m, level));
		c.at[fragile] = "2";
		c.at[!fragile] = "3 or more";
		vec_push(&d->requirements, c);
		return;
	}
}

void diff_find_total_losses(struct diff *d)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);

	for (uint32_t v = 0; v < new->nservices; v++) {
		if (!d->is_compared[v] || !has_whole_copies(new, v) ||
		    !has_whole_copies(old, d->services[DIFF_NEW][v]))
			continue;
		find_fragile_shard(d, v, DIFF_NEW);
		if (!d->is_more_doubtful[v])
			find_fragile_shard(d, v, DIFF_OLD);
	}
}
