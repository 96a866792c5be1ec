/* need_reasons - what dependencies do to a shard */
#include "analysis/reasons/reasons_p.h"
#include "model/id_lists.h"

#define MODE(mode) (1u << (mode))
#define READ_MODES (MODE(NEED_PASS) | MODE(NEED_DOWN))
#define COORDINATOR_MODES (READ_MODES | MODE(NEED_READ_ONLY) | MODE(NEED_FREEZE))

/* A reason with a level is about dependencies within the domain of each replica. */
static bool is_cause(const struct unmet_need *need, const struct reason *reason, unsigned modes)
{
	const bool is_local = need->within != NO_DOMAIN && !need->stops_writes;

	if (!(MODE(need->mode) & modes) || is_local != (reason->level != 0))
		return false;
	if (reason->kind == REASON_NEED_NOT_READABLE)
		return need->stops_reads;
	if (reason->kind == REASON_NEED_NOT_WRITABLE)
		return need->stops_writes;
	if (reason->kind == REASON_NEED_STALE)
		return need->makes_stale;
	return !need->met;
}

static void add_for_need(struct reason_list *list, struct reason reason,
                         const struct unmet_need *need)
{
	reason.ids = &need->service;
	reason.nids = 1;
	reason.is_elsewhere = need->elsewhere;
	push_reason(list, reason);
}

/* Adds the reason for each dependency that is known to cause it, or once for all that could. */
static void add_with_needs(struct reason_list *list, struct reason reason, unsigned modes)
{
	const struct shard_why *why = list->why;
	const struct service *sv = service_of(why);
	/* a dependency with local quorums can be needed at two levels, for reads and for writes */
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	ARRAY_EACH(need, why->all_unmet, why->nunmet) {
		if (!is_cause(need, &reason, modes))
			continue;
		id_list_add_once(&services, need->service);
		if (!reason.level) /* otherwise, its number of replicas is for all of them together */
			add_for_need(list, reason, need);
	}
	if (services.len && !reason.level)
		return;
	if (!services.len)
		ARRAY_EACH(need, sv->needs, sv->nneeds)
			if (MODE(need->mode) & modes && !need->level == !reason.level)
				id_list_add_once(&services, need->service);
	reason.ids = services.at;
	reason.nids = (uint32_t)services.len;
	push_reason(list, reason);
}

bool is_blocking_need(const struct shard_why *why, const struct unmet_need *need)
{
	if (need->stops_writes || need->stops_reads)
		return true;
	if (need->within != NO_DOMAIN)
		return why->unserved;
	if (need->mode == NEED_FREEZE)
		return why->frozen_stop && why->need_freezes;
	return need->mode == NEED_START && why->outcome.starting;
}

void list_more_needs(struct reason_list *list)
{
	if (list->why->more_unmet)
		add_reason(list, REASON_MORE_NEEDS, .have = list->why->more_unmet);
}

/* ---- requests ---- */

static enum reason_kind reason_for_no_failover(const struct semantics *sem)
{
	if (semantics_replace_leader_by_hand(sem) || sem->never_promotes == NEVER_NOBODY)
		return REASON_MANUAL_LEADER;
	if (sem->never_promotes == NEVER_MINORITY)
		return REASON_STANDBY_MINORITY;
	return sem->never_promotes == NEVER_UNWATCHED ? REASON_UNWATCHED : REASON_OLD_TIMELINE;
}

void list_blocking_needs(struct reason_list *list, bool with_writes)
{
	const struct shard_why *why = list->why;
	const struct reason not_writable = {.kind = REASON_NEED_NOT_WRITABLE};

	if (why->need_stops_reads)
		add_with_needs(list, (struct reason){.kind = REASON_NEED_NOT_READABLE}, READ_MODES);
	else if (why->need_stops_writes)
		add_with_needs(list, not_writable, MODE(NEED_READ_ONLY) | MODE(NEED_PASS));
	if (why->need_stops_reads && with_writes)
		ARRAY_EACH(need, why->all_unmet, why->nunmet)
			if (need->stops_writes && !need->stops_reads)
				add_for_need(list, not_writable, need);
	list_more_needs(list);
}

static void add_limiting_need(struct reason_list *list, const struct unmet_need *need,
                              enum reason_topic about)
{
	if (need->mode == NEED_DOWN)
		about = ABOUT_READS;
	else if (need->mode != NEED_PASS)
		about = ABOUT_WRITES;
	if (!need->met) /* another reason covers its writes */
		add_reason(list, REASON_NEED_PARTLY_READABLE, .service = need->service);
	else if (need->going < need->shards)
		add_reason(list, REASON_NEED_SOME_SHARDS, .about = about, .service = need->service,
		           .have = need->going, .of = need->shards);
	else
		add_reason(list, REASON_NEED_PARTIAL, .about = about, .service = need->service);
}

void list_limiting_needs(struct reason_list *list, enum reason_topic about)
{
	const unsigned modes = about == ABOUT_READS ? READ_MODES : READ_MODES | MODE(NEED_READ_ONLY);
	bool any = false;

	ARRAY_EACH(need, list->why->all_unmet, list->why->nunmet) {
		if (!(MODE(need->mode) & modes) || need->within != NO_DOMAIN)
			continue;
		if (!need->met && !need->limits_reads)
			continue;
		add_limiting_need(list, need, about);
		any = true;
	}
	if (!any)
		add_reason(list, REASON_SOME_NEED_PARTIAL);
	list_more_needs(list);
}

void list_stale_needs(struct reason_list *list)
{
	add_with_needs(list, (struct reason){.kind = REASON_NEED_STALE}, MODE(NEED_PASS));
}

/* ---- decisions ---- */

bool add_manager_minority(struct reason_list *list)
{
	const struct shard_why *why = list->why;
	const uint32_t majority = why->manager_votes / 2 + 1;
	const bool is_fenced = semantics_fence_by_witness(semantics_of(why));

	if (!why->manager_votes || why->manager_votes_up >= majority)
		return false;
	if (semantics_of(why)->has_observer) {
		add_reason(list, why->frozen_stop ? REASON_NOT_OBSERVED : REASON_PRIMARY_ISOLATED);
		return true;
	}
	add_reason(list, is_fenced ? REASON_PRIMARY_MINORITY : REASON_MANAGER_MINORITY,
	           .have = why->manager_votes_up, .need = majority, .of = why->manager_votes);
	return true;
}

bool add_standby_minority(struct reason_list *list)
{
	const struct shard_why *why = list->why;
	const bool is_cause = why->frozen_stop && !why->need_freezes &&
	                      reason_for_no_failover(semantics_of(why)) == REASON_STANDBY_MINORITY;

	if (is_cause)
		add_reason(list, REASON_STANDBY_MINORITY);
	return is_cause;
}

void list_blocked_decision(struct reason_list *list, bool lacks_votes)
{
	const struct shard_why *why = list->why;
	const struct semantics *sem = semantics_of(why);
	struct reason reason = {0};

	if (why->frozen_stop && !why->need_freezes) {
		add_reason(list, reason_for_no_failover(sem));
		return;
	}
	if (!why->frozen_stop)
		reason.kind = REASON_FROZEN_ELECTION;
	else if (sem->frozen == FROZEN_FAILSAFE)
		reason.kind = REASON_FROZEN_FAILSAFE;
	else if (!lacks_votes && sem->quorums.ack_rule == ACK_INSYNC)
		reason.kind = REASON_FROZEN_IN_SYNC;
	else if (!lacks_votes)
		reason.kind = REASON_FROZEN_LEADER;
	else if (why->outcome.held && why->standbys)
		reason.kind = REASON_FROZEN_PROMOTION;
	else if (why->outcome.held && sem->has_fallback)
		reason.kind = REASON_FROZEN_FALLBACK;
	else
		return;
	add_with_needs(list, reason, MODE(NEED_FREEZE));
}

void add_need_of_members(struct reason_list *list, struct reason reason)
{
	unsigned modes = MODE(NEED_NO_NEW_MEMBERS);

	if (semantics_of(list->why)->coordinator != COORDINATOR_LEADERS)
		modes |= COORDINATOR_MODES;
	add_with_needs(list, reason, modes);
}

void list_blocked_changes(struct reason_list *list)
{
	const struct shard_why *why = list->why;
	const bool is_stopped = why->need_stops_writes || why->need_stops_reads;

	if (why->need_freezes && semantics_of(why)->has_leader) {
		if (!why->frozen_stop)
			list_blocked_decision(list, false);
	} else if (why->need_stops_members && !why->outcome.empty && !is_stopped) {
		add_need_of_members(list, (struct reason){.kind = REASON_FROZEN_MEMBERS});
	}
}

/* ---- single replicas ---- */

static void list_unserved_replicas(struct reason_list *list)
{
	const struct shard_why *why = list->why;
	const struct need *need = service_of(why)->needs;

	while (!need->level)
		need++;
	struct reason reason = {.kind = REASON_LOCAL_NEED_DOWN, .member = member_of(why),
	                        .have = why->unserved, .level = need->level};

	if (!service_is_part(&why->model->services[need->service]))
		add_with_needs(list, reason, READ_MODES);
	else if (why->unmet.within != NO_DOMAIN && why->unserved == 1)
		add_reason(list, REASON_FEW_INSIDE_ONE, .level = need->level, .place = why->unmet.within);
	else
		add_reason(list, REASON_FEW_INSIDE, .level = need->level, .have = why->unserved);
}

void list_inactive_replicas(struct reason_list *list)
{
	const struct shard_why *why = list->why;
	const uint32_t explained = why->waiting + why->joined + why->outcome.incomplete;
	struct reason reason = {.kind = REASON_NEED_TO_START};
	unsigned modes = MODE(NEED_START);

	if (why->unserved)
		list_unserved_replicas(list);
	if (why->outcome.starting <= explained)
		return;
	if (semantics_of(why)->coordinator >= COORDINATOR_BOTH)
		modes |= COORDINATOR_MODES;
	reason.have = why->outcome.starting - explained;
	add_with_needs(list, reason, modes);
}
