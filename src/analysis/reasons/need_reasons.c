/* need_reasons - what dependencies do to a shard */
#include "analysis/reasons/reasons_p.h"

#define MODE(mode) (1u << (mode))
#define READ_MODES (MODE(NEED_PASS) | MODE(NEED_DOWN))
#define COORDINATOR_MODES (READ_MODES | MODE(NEED_READ_ONLY) | MODE(NEED_FREEZE))

/*
 * Adds a reason for the dependency that is known to be unavailable, or else one with all that could
 * be. A reason with a level is about dependencies within the domain of each replica.
 */
static void add_with_needs(struct reason_list *list, struct reason reason, unsigned modes)
{
	const struct service *sv = service_of(list->why);
	const struct unmet_need *unmet = &list->why->unmet;
	CLEANUP(vec_release) VEC(uint32_t) possible = {0};

	reason.is_elsewhere = unmet->service != NO_SERVICE && unmet->elsewhere;
	ARRAY_EACH(need, sv->needs, sv->nneeds) {
		if (!(MODE(need->mode) & modes) || !need->level != !reason.level)
			continue;
		if (need->service == unmet->service)
			vec_clear(&possible);
		vec_push(&possible, need->service);
		if (need->service == unmet->service)
			break;
	}
	reason.ids = possible.at;
	reason.nids = (uint32_t)possible.len;
	push_reason(list, reason);
}

/* ---- requests ---- */

void list_blocking_needs(struct reason_list *list)
{
	if (list->why->need_stops_reads)
		add_with_needs(list, (struct reason){.kind = REASON_NEED_NOT_READABLE}, READ_MODES);
	else if (list->why->need_stops_writes)
		add_with_needs(list, (struct reason){.kind = REASON_NEED_NOT_WRITABLE},
		               MODE(NEED_READ_ONLY) | MODE(NEED_PASS));
}

static void add_limiting_need(struct reason_list *list, const struct unmet_need *need,
                              enum about about)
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

void list_limiting_needs(struct reason_list *list, enum about about)
{
	if (list->why->unmet.service == NO_SERVICE)
		add_reason(list, REASON_SOME_NEED_PARTIAL);
	else
		add_limiting_need(list, &list->why->unmet, about);
}

void list_stale_needs(struct reason_list *list)
{
	add_with_needs(list, (struct reason){.kind = REASON_NEED_STALE}, MODE(NEED_PASS));
}

/* ---- decisions ---- */

void list_blocked_decision(struct reason_list *list, bool lacks_votes)
{
	const struct shard_why *why = list->why;
	const struct semantics *sem = semantics_of(why);
	struct reason reason = {0};

	if (why->frozen_stop && !why->need_freezes) {
		add_reason(list, REASON_MANUAL_LEADER);
		return;
	}
	if (!why->frozen_stop)
		reason.kind = REASON_FROZEN_ELECTION;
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

	if (!is_part_of_service(&why->model->services[need->service]))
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
