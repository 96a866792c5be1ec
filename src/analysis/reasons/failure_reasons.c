/* failure_reasons - why the failures of a finding stop a shard or lose its data */
#include "analysis/reasons/reasons_p.h"
#include "model/topology.h"

static bool has_partner_failed(const struct model *m, struct failed_places failed, place_id p)
{
	ARRAY_EACH(place, failed.at, failed.n)
		if (place_partner(m, *place) == p)
			return true;
	return false;
}

static bool takes_with_it(const struct model *m, struct failed_places failed, place_id p,
                          domain_id d)
{
	return has_partner_failed(m, failed, p) ? place_supplies(m, p, d) : place_covers(m, p, d);
}

static bool has_failed(const struct shard_why *why, struct failed_places failed, uint32_t replica)
{
	ARRAY_EACH(place, failed.at, failed.n)
		if (takes_with_it(why->model, failed, *place, place_of(why, replica)))
			return true;
	return false;
}

/* Backups don't count. */
static bool is_nothing_left(const struct shard_why *why, struct failed_places failed)
{
	uint32_t all = 0, left = 0;

	if (why->viewpoint != NO_PEER) /* after a network failure, they are still up */
		return false;
	for (uint32_t i = 0; i < shard_size(why->model, why->shard); i++) {
		if (shard_roles(why->model, why->shard)[i] == ROLE_BACKUP)
			continue;
		all++;
		left += !has_failed(why, failed, i);
	}
	const bool loses_its_domain = all == 1 && failed.n && !why->outcome.live && !why->unserved;

	return !left || loses_its_domain;
}

static void add_nothing_left(struct reason_list *list)
{
	const struct shard_why *why = list->why;

	if (shard_size(why->model, why->shard) == 1 && place_of(why, 0) == ROOT)
		add_reason(list, REASON_IS_OUTSIDE, .place = NO_PLACE);
	else if (shard_size(why->model, why->shard) == 1)
		add_reason(list, REASON_RUNS_ONLY_ON, .place = place_of(why, 0));
	else if (why->outcome.loss.verdict == DATA_BACKUP)
		add_reason(list, REASON_ONLY_BACKUP_ELSEWHERE, .time = why->outcome.backup_age);
	else
		add_reason(list, REASON_ALL_THERE, .member = member_of(why));
}

/* ---- outages ---- */

/* Returns the first count over the whole shard that a quorum lacks, or NULL. */
static const struct term_result *find_short_count(const struct verdict_why *quorum)
{
	ARRAY_EACH(term, quorum->tallies, quorum->ntallies)
		if (!term->holds && term->term->scope == SCOPE_WHOLE)
			return term;
	return NULL;
}

bool shard_lacks_own_quorum(const struct shard_why *why, enum target target)
{
	if (target == TARGET_DATA || why->outcome.held || why->unserved)
		return false;
	return find_short_count(target == TARGET_WRITES ? &why->write : &why->read);
}

static enum member_noun counted_member(const struct shard_why *why, const struct term_result *term)
{
	const uint32_t size = shard_size(why->model, why->shard);

	if (!why->min_fragments)
		return NOUN_INSTANCE;
	ARRAY_EACH(role, shard_roles(why->model, why->shard), size)
		if (*role != ROLE_VOTER)
			return NOUN_VOTE;
	return term->of == size ? NOUN_REPLICA : NOUN_VOTE;
}

/* Returns whether too few members are left, and adds that reason. */
static bool add_short_quorum(struct reason_list *list, enum reason_topic about)
{
	const struct shard_why *why = list->why;
	const struct term_result *term =
		find_short_count(about == ABOUT_WRITES ? &why->write : &why->read);
	const bool is_manual = why->standbys && why->outcome.way == WAY_PROMOTE;
	const bool is_some = shard_has_chosen_machines(why->model, why->shard);

	if (!term)
		return false;
	if (term->of == 1 && is_manual)
		add_reason(list, REASON_MANUAL_FAILOVER);
	else if (term->of == 1)
		return false;
	else if (!term->have && is_manual)
		add_reason(list, REASON_ONLY_STANDBYS);
	else
		add_reason(list, is_some ? REASON_FEW_COPIES_LEFT : REASON_FEW_LEFT, .about = about,
		           .member = counted_member(why, term), .have = term->have, .need = term->need,
		           .of = term->of);
	return true;
}

/* The same for a quorum or a part that the loader has added to the service. */
static bool add_implied_cause(struct reason_list *list)
{
	const struct unmet_need *unmet = &list->why->unmet;

	if (unmet->service == NO_SERVICE)
		return false;
	const struct service *needed = &list->why->model->services[unmet->service];

	if (needed->quorum_name)
		add_reason(list, REASON_OWN_QUORUM_LOST, .text = needed->quorum_name);
	else if (service_is_part(needed) && unmet->within != NO_DOMAIN)
		add_reason(list, REASON_FEW_LEFT_INSIDE, .place = unmet->within);
	else
		return false;
	return true;
}

/* The same for the local quorum of a dependency. */
static bool add_lost_local_quorum(struct reason_list *list)
{
	const struct unmet_need *unmet = &list->why->unmet;

	if (!unmet->lacks_local_quorum || unmet->within == NO_DOMAIN)
		return false;
	add_reason(list, REASON_NEED_LACKS_LOCAL_QUORUM, .service = unmet->service,
	           .place = unmet->within);
	return true;
}

void reasons_for_stop(struct reason_list *list, struct failed_places failed)
{
	const bool stops_writes = !availability_serves(list->why->outcome.writes);

	if (add_implied_cause(list))
		return;
	if (is_nothing_left(list->why, failed)) {
		add_nothing_left(list);
		return;
	}
	if (add_lost_local_quorum(list))
		return;
	if (stops_writes && (add_manager_minority(list) || add_standby_minority(list)))
		return;
	if (add_short_quorum(list, stops_writes ? ABOUT_WRITES : ABOUT_READS))
		return;
	if (stops_writes)
		reasons_for_writes(list);
	else
		reasons_for_reads(list);
}

/* ---- lost data ---- */

static void add_lag(struct reason_list *list, struct failed_places failed, uint16_t leader)
{
	const struct shard_why *why = list->why;
	const struct semantics *sem = semantics_of(why);
	const bool knows_leader = sem->has_leader && leader < shard_size(why->model, why->shard);

	if (knows_leader && has_failed(why, failed, leader))
		add_reason(list, REASON_PRIMARY_THERE, .time = lag_of_survivors(why));
	else
		add_reason(list, REASON_ACKNOWLEDGED_THERE, .time = lag_of_survivors(why));
}

void reasons_for_loss(struct reason_list *list, struct failed_places failed, uint16_t leader)
{
	const struct shard_why *why = list->why;
	const enum data_verdict data = why->outcome.loss.verdict;
	const bool is_plain = why->min_fragments == 1 && why->set_lost && !why->set_discarded;
	const bool leader_acknowledges = semantics_of(why)->quorums.ack_rule == ACK_LEADER;
	const bool is_lag = data == DATA_STALE || (data == DATA_RECENT_LOST && leader_acknowledges);

	if (data >= DATA_BACKUP && is_nothing_left(why, failed))
		add_nothing_left(list);
	else if (is_plain && is_lag)
		add_lag(list, failed, leader);
	else if (is_plain && data == DATA_RECENT_LOST)
		add_reason(list, why->set_lost == 1 ? REASON_ONE_ACKNOWLEDGES : REASON_SOME_ACKNOWLEDGE,
		           .have = why->set_lost);
	else
		reasons_for_data(list);
	/* the headline says that the loss is permanent */
	VEC_KEEP(r, &list->all, r->kind != REASON_MISSING_LOST && r->kind != REASON_LOST_BY_RESUMING);
}
