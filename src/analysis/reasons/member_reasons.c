/* member_reasons - why replicas don't count although their machines are up */
#include "analysis/reasons/reasons_p.h"

bool has_waiting_replicas(const struct shard_why *why)
{
	if (semantics_of(why)->starts_empty)
		return why->waiting;
	return why->waiting > why->outcome.empty;
}

/* For replicas that wait although all of them are back. */
static void add_manual_start(struct reason_list *list)
{
	const struct shard_why *why = list->why;
	struct reason reason = {.have = why->waiting, .text = semantics_of(why)->start_command};

	if (why->older) {
		reason.kind = REASON_WAIT_FOR_OLDER;
		reason.place = place_of(why, why->first_older);
	} else {
		reason.kind = why->separated ? REASON_WAIT_FOR_NETWORK : REASON_WAIT_FOR_OPERATOR;
	}
	push_reason(list, reason);
}

static void add_awaited_replicas(struct reason_list *list)
{
	const struct shard_why *why = list->why;
	CLEANUP(vec_release) VEC(place_id) awaited = {0};

	ARRAY_EACH(replica, why->replicas, why->nreplicas)
		if (replica->awaited)
			vec_push(&awaited, replica->place);
	if (!awaited.len) {
		add_manual_start(list);
		return;
	}
	const bool has_choice = why->awaits_one && awaited.len > 1;

	add_reason(list, has_choice ? REASON_WAIT_FOR_ANY : REASON_WAIT_FOR_ALL, .have = why->waiting,
	           .ids = awaited.at, .nids = (uint32_t)awaited.len,
	           .needs_operator = why->started_by_hand);
}

void list_waiting_replicas(struct reason_list *list)
{
	const struct shard_why *why = list->why;

	if (why->joining)
		add_reason(list, REASON_JOINING, .have = why->joining);
	else if (why->blaming)
		add_reason(list, REASON_BLAMING);
	else if (why->replicas)
		add_awaited_replicas(list);
	else
		add_reason(list, why->awaits_one ? REASON_WAIT_FOR_SHUT_DOWN : REASON_WAIT_FOR_IN_SYNC,
		           .have = why->waiting, .needs_operator = why->started_by_hand);
}

void list_former_members(struct reason_list *list)
{
	const struct shard_why *why = list->why;
	bool lacks_votes = false;

	ARRAY_EACH(term, why->write.tallies, why->write.ntallies)
		lacks_votes |= !term->holds;
	if (!lacks_votes || why->outcome.writes != AVAILABLE_NO)
		return;
	if (why->voteless == 1)
		add_reason(list, REASON_FORMER_MEMBER, .place = place_of(why, why->first_voteless));
	else if (why->voteless)
		add_reason(list, REASON_FORMER_MEMBERS, .have = why->voteless);
}

void list_empty_replicas(struct reason_list *list)
{
	const struct shard_why *why = list->why;
	const uint32_t empty = why->outcome.empty;
	const bool has_source = why->copies_present >= MAX(why->min_fragments, 1u);

	if (!empty)
		return;
	if (why->need_stops_members)
		add_need_of_members(list, (struct reason){.kind = REASON_EMPTY_FOR_NEED, .have = empty});
	else if (why->outcome.writes == AVAILABLE_NO && semantics_of(why)->empty == EMPTY_QUORUM)
		add_reason(list, REASON_EMPTY_FOR_QUORUM, .have = empty);
	else if (empty > why->empty_down)
		add_reason(list, has_source ? REASON_CATCHING_UP : REASON_EMPTY,
		           .have = empty - why->empty_down);
}

void reasons_for_election(struct reason_list *list)
{
	const struct shard_why *why = list->why;
	CLEANUP(vec_release) place_list behind = {0};

	if (!why->replicas || why->outcome.leader == NO_PEER)
		return;
	ARRAY_EACH(r, why->replicas, why->nreplicas)
		if (r->was_behind_in_election)
			vec_push(&behind, r->place);
	if (behind.len)
		add_reason(list, REASON_BEHIND_IN_ELECTION, .ids = behind.at, .nids = (uint32_t)behind.len,
		           .place = place_of(why, why->outcome.leader));
}

void list_paused_members(struct reason_list *list)
{
	const struct shard_why *why = list->why;

	if (why->outcome.paused && why->stopped)
		add_reason(list, REASON_STOPPED, .have = why->stopped);
	if (why->outcome.paused > why->stopped)
		add_reason(list, REASON_PAUSED, .have = why->outcome.paused - why->stopped);
}

void list_incomplete_members(struct reason_list *list, bool with_repair)
{
	const struct shard_why *why = list->why;
	const struct semantics *sem = semantics_of(why);
	const bool lacks_vote = sem->returns_without == WITHOUT_VOTE;

	if (!why->outcome.incomplete)
		return;
	add_reason(list, lacks_vote ? REASON_BACK_WITHOUT_VOTE : REASON_BACK_WITHOUT_WRITES,
	           .have = why->outcome.incomplete, .member = member_of(why),
	           .place = place_of(why, why->first_incomplete), .needs_operator = with_repair,
	           .text = sem->return_command);
}
