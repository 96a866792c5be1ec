/*
 * stated_delays - excuses a loss that only differs from one that we had assumed
 *
 * `check` asks for `lag` and `every`. The answer changes nothing in the cluster.
 */
#include <string.h>

#include "analysis/diff/diff_p.h"
#include "analysis/survive/survive.h"
#include "model/delays.h"
#include "model/recovery_limits.h"

/* Returns whether a service states this time for a backup, or for another replica. */
static bool states_delay(const struct model *m, const struct service *sv, bool of_backup,
                         duration time)
{
	if (of_backup ? sv->sem.states_every && sv->sem.backup_interval == time :
	                sv->sem.states_lag && sv->sem.lag == time)
		return true;
	ARRAY_EACH(own, m->delays, m->ndelays)
		for (uint32_t i = 0; own->shard - sv->first_shard < sv->nshards && i < own->n; i++)
			if (own->of[i] == time && (shard_roles(m, own->shard)[i] == ROLE_BACKUP) == of_backup)
				return true;
	return false;
}

static bool keeps_system(const struct diff *d, uint32_t service)
{
	const struct service *old = &diff_model(d, DIFF_OLD)->services[d->services[DIFF_NEW][service]];

	return !strcmp(old->sem.system, diff_model(d, DIFF_NEW)->services[service].sem.system);
}

/* Returns whether the old loss is a time that we assumed, and the new one the stated time. */
static bool replaces_assumed_delay(const struct diff *d, uint32_t service,
                                   const struct result_change *c)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);
	const duration before = harm_loss(&c->at[DIFF_OLD]).limit,
				   now = harm_loss(&c->at[DIFF_NEW]).limit;

	if (d->services[DIFF_NEW][service] == NO_MATCH)
		return false;
	const struct service *was = &old->services[d->services[DIFF_NEW][service]];

	if (!keeps_system(d, service))
		return false; /* that does change the cluster */
	for (int of_backup = 0; of_backup < 2; of_backup++)
		if (before == (of_backup ? was->sem.backup_interval : was->sem.lag) &&
		    !states_delay(old, was, of_backup, before) && !states_delay(old, was, of_backup, now) &&
		    states_delay(new, &new->services[service], of_backup, now))
			return true;
	return false;
}

static bool is_stated_within_limit(const struct diff *d, const struct result_change *c)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	const struct service *sv = &m->services[c->service];
	const duration loss = harm_loss(&c->at[DIFF_NEW]).limit;

	if (!loss || !harm_loss(&c->at[DIFF_OLD]).limit)
		return false;
	if (replaces_assumed_delay(d, c->service, c))
		return !duration_exceeds(loss, service_strictest_loss(m, c->service));
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need_is_storage(sv, need) && replaces_assumed_delay(d, need->service, c))
			return !duration_exceeds(loss, service_strictest_loss(m, need->service));
	return false;
}

/* Returns whether the loss on a side is the lag that we assume, and its failure may lose that. */
static bool is_assumed_within_limit(const struct diff *d, enum diff_side side,
                                    const struct result_change *c)
{
	const struct model *m = diff_model(d, side);
	const uint32_t service = diff_service_number(d, side, c->service);
	const struct service *sv = &m->services[service];
	const struct survive_requirement *failure = diff_required_failure(d, side, sv, c->level);
	const duration loss = harm_loss(&c->at[side]).limit;

	if (loss <= 0 || loss == DURATION_NONE || loss != sv->sem.lag)
		return false;
	/* within one system, a derived lag only differs if the file has changed its setting */
	if (sv->sem.derives_lag ? keeps_system(d, c->service) : states_delay(m, sv, false, loss))
		return false;
	if (failure && failure->targets[TARGET_DATA] &&
	    duration_exceeds(loss, survive_accepts_loss(m, service, failure)))
		return false;
	return !duration_exceeds(loss, service_strictest_loss(m, service));
}

bool diff_is_excused_delay(const struct diff *d, const struct result_change *c)
{
	if (c->loss_sense == DIFF_WORSE && is_stated_within_limit(d, c))
		return true;
	return is_assumed_within_limit(d, DIFF_OLD, c) && is_assumed_within_limit(d, DIFF_NEW, c);
}

void diff_excuse_stated_delays(struct diff *d)
{
	ARRAY_EACH(results, d->results, DESIGN_EVENTS)
		VEC_EACH(c, results)
			if (c->loss_sense && diff_is_excused_delay(d, c))
				c->loss_sense = DIFF_CHANGED;
}
