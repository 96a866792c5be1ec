/*
 * data_changes - compares the events without a level: only backups are left, or a quick restart
 *
 * A deletion that was replicated spares every backup. A failure of all domains with a live copy
 * also takes the backups there. Both files get the same failure, so that one more live copy beside
 * a backup is no change for the worse.
 */
#include "analysis/survive/restarts.h"
#include "diff/diff_p.h"
#include "model/delays.h"

static const struct missing_data all_data_lost = {.flags = SHARD_DATA_LOST,
                                                  .whole = SHARD_DATA_LOST};

/* ---- only backups are left ---- */

struct backup_question {
	const struct diff *d;
	uint32_t shards[DIFF_SIDES];
	uint8_t levels[DIFF_SIDES]; /* of the domains that fail; 0 if none does */
};

/* Returns whether a domain of one file has a live copy in either file. */
static bool has_live_copy(const struct backup_question *q, enum diff_side side, domain_id domain)
{
	for (enum diff_side listing = 0; listing < DIFF_SIDES; listing++) {
		const struct model *m = diff_model(q->d, listing);
		const uint32_t shard = q->shards[listing];
		const domain_id same = listing == side ? domain : q->d->places[side][domain];

		for (uint32_t i = 0; same != NO_MATCH && i < shard_size(m, shard); i++)
			if (role_info[shard_roles(m, shard)[i]].holds_live_copy &&
			    domain_contains(m, same, shard_places(m, shard)[i]))
				return true;
	}
	return false;
}

static bool is_backup_spared(const struct backup_question *q, enum diff_side side, domain_id place)
{
	const domain_id domain = domain_at_level(diff_model(q->d, side), place, q->levels[side]);

	return !q->levels[side] || domain == NO_DOMAIN || !has_live_copy(q, side, domain);
}

static struct missing_data loss_with_only_backups(const struct backup_question *q,
                                                  enum diff_side side)
{
	const struct model *m = diff_model(q->d, side);
	const uint32_t shard = q->shards[side];
	duration age = DURATION_NONE;
	bool is_any_left = false;

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		if (shard_roles(m, shard)[i] != ROLE_BACKUP ||
		    !is_backup_spared(q, side, shard_places(m, shard)[i]))
			continue;
		is_any_left = true;
		age = duration_min(age, replica_delay(m, shard, i));
	}
	if (!is_any_left)
		return all_data_lost;
	return (struct missing_data){.flags = age ? SHARD_WRITES_AT_RISK : 0, .at_risk = age};
}

/* Systems differ in the interval that we assume, but another system changes no backup. */
static bool only_changes_assumed_interval(const struct backup_question *q,
                                          const struct result_change *c)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		if (shard_semantics(diff_model(q->d, side), q->shards[side])->states_every ||
		    harm_loss(&c->at[side]).kind == AMOUNT_ALL)
			return false;
	return true;
}

/* Adds the change unless its sense is among those that are `listed`. */
static void add_backup_change(struct diff *d, const struct backup_question *q, uint32_t service,
                              unsigned *listed)
{
	struct result_change c = diff_compare_losses(service, loss_with_only_backups(q, DIFF_OLD),
	                                             loss_with_only_backups(q, DIFF_NEW));

	if (!(c.loss_sense & ~*listed) || only_changes_assumed_interval(q, &c))
		return;
	if (q->levels[DIFF_NEW])
		c.level = q->levels[DIFF_NEW];
	vec_push(&d->results[ON_ONLY_BACKUPS], c);
	*listed |= c.loss_sense;
}

static bool has_backup_on_any_side(const struct backup_question *q)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const struct model *m = diff_model(q->d, side);

		if (memchr(shard_roles(m, q->shards[side]), ROLE_BACKUP, shard_size(m, q->shards[side])))
			return true;
	}
	return false;
}

/* Tries a deletion, and then the levels from the narrowest up. */
static void compare_backups_of_shard(struct diff *d, struct backup_question q, uint32_t service,
                                     unsigned *listed)
{
	add_backup_change(d, &q, service, listed);
	for (uint8_t level = (uint8_t)diff_model(d, DIFF_NEW)->nlevels; level; level--) {
		q.levels[DIFF_NEW] = level;
		q.levels[DIFF_OLD] = d->old_level[level];
		if (q.levels[DIFF_OLD] && d->is_edited[service])
			add_backup_change(d, &q, service, listed);
	}
}

/*
 * Compares the time of a restore, which no single failure shows while there is a standby. Returns
 * false if the shard lacks a backup in one of the files.
 */
static bool compare_restores(struct diff *d, const struct backup_question *q, uint32_t service)
{
	struct result_change c = {service, .level = LEVEL_SHARED};
	int64_t ranks[DIFF_SIDES];

	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const struct semantics *sem = &diff_service_on(d, side, service)->sem;

		c.at[side].missing = loss_with_only_backups(q, side);
		if (harm_loss(&c.at[side]).kind == AMOUNT_ALL)
			return false;
		c.at[side].by_hand = duration_add(sem->detect, duration_add(sem->operator, sem->restore));
		ranks[side] = harm_rank(&(struct failure_harm){.wait = c.at[side].by_hand}, SCALE_TIME);
	}
	const enum diff_side slower = ranks[DIFF_NEW] > ranks[DIFF_OLD] ? DIFF_NEW : DIFF_OLD;
	const struct time_requirement *rto = &diff_service_on(d, slower, service)->rto;

	c.requests_sense = slower == DIFF_NEW ? DIFF_WORSE : DIFF_BETTER;
	if (wait_has_grown(ranks[slower], ranks[!slower], rto->set ? rto->limit : SHORT_WAIT))
		vec_push(&d->results[ON_ONLY_BACKUPS], c);
	else if (slower == DIFF_NEW)
		diff_excuse(d, service, SETBACK_TIME);
	return true;
}

/* Lists a service's first shard whose backups are worse, and the first whose are better. */
static void compare_backups(struct diff *d, uint32_t service)
{
	const struct service *was = &diff_model(d, DIFF_OLD)->services[d->services[DIFF_NEW][service]];
	const struct service *is = &diff_model(d, DIFF_NEW)->services[service];
	const bool is_resharded = d->shards_only[DIFF_NEW][service] == is->nshards;
	unsigned listed = 0;
	bool has_restore = false;

	for (uint32_t shard = is->first_shard; shard < is->first_shard + is->nshards; shard++) {
		const uint32_t former = is_resharded ? was->first_shard : d->shards[DIFF_NEW][shard];
		const struct backup_question q = {d, .shards = {[DIFF_OLD] = former, [DIFF_NEW] = shard}};

		if (former == NO_MATCH || !has_backup_on_any_side(&q))
			continue;
		compare_backups_of_shard(d, q, service, &listed);
		has_restore = has_restore || compare_restores(d, &q, service);
	}
}

/* ---- a quick restart ---- */

static struct missing_data find_loss_by_restart(struct analysis *a, uint32_t service)
{
	const struct restart_loss loss = analysis_find_own_restart_loss(a, service);
	const struct missing_data writes = {.flags = loss.time ? SHARD_WRITES_LOST : 0,
	                                    .lost = loss.time};

	if (loss.loses_all)
		return all_data_lost;
	return writes;
}

static void compare_restarts(struct diff *d, uint32_t service)
{
	const uint32_t former = d->services[DIFF_NEW][service];

	if (!diff_model(d, DIFF_OLD)->services[former].sem.flush &&
	    !diff_model(d, DIFF_NEW)->services[service].sem.flush)
		return;
	const struct missing_data before = find_loss_by_restart(d->files[DIFF_OLD].analysis, former);
	const struct result_change c = diff_compare_losses(
		service, before, find_loss_by_restart(d->files[DIFF_NEW].analysis, service));

	if (c.loss_sense)
		vec_push(&d->results[ON_QUICK_RESTART], c);
}

/* ---- both ---- */

static bool keeps_own_data(const struct service *sv)
{
	return sv->sem.min_fragments;
}

void diff_find_data_results(struct diff *d)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);

	for (uint32_t v = 0, n = model_count_own_services(new); v < n; v++) {
		if (!d->is_compared[v] || !keeps_own_data(&new->services[v]) ||
		    !keeps_own_data(&old->services[d->services[DIFF_NEW][v]]))
			continue;
		if (d->is_edited[v] && !work_ended(analysis_work_limit(d->files[DIFF_NEW].analysis)))
			compare_restarts(d, v);
		compare_backups(d, v);
	}
}
