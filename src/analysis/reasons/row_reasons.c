/* row_reasons - what the row of a shard in a table leaves open */
#include "analysis/reasons/reasons_p.h"

#include "model/assumed_setting.h"
#include "model/level_names.h"
#include "model/unknowns.h"

/* ---- requests ---- */

/* The row names `awaited`. */
static void list_wait(struct reason_list *list, uint32_t awaited)
{
	const struct shard_why *why = list->why;
	uint32_t others[MAX_UNMET], n = 0;

	ARRAY_EACH(need, why->all_unmet, why->nunmet) {
		const uint32_t service = need->service;

		if (service_is_part(&why->model->services[service]))
			continue;
		if (service != awaited && !is_blocking_need(why, need))
			continue;
		if (need->lacks_local_quorum)
			add_reason(list, REASON_NEEDS_LOCAL_QUORUM, .service = service);
		else if (need->within != NO_DOMAIN && why->unserved)
			add_reason(list, REASON_NEEDS_BESIDE, .service = service);
		else if (need->mode == NEED_FREEZE && semantics_of(why)->frozen == FROZEN_FAILSAFE)
			add_reason(list, REASON_NEEDS_ALL_MEMBERS, .service = service);
		else if (need->mode == NEED_FREEZE && is_blocking_need(why, need))
			add_reason(list, REASON_NEEDS_FOR_FAILOVER, .service = service);
		else if (service != awaited && !need->elsewhere)
			others[n++] = service;
		if (need->elsewhere)
			add_reason(list, REASON_NEED_ACROSS_PARTITION, .service = service);
	}
	if (n)
		add_reason(list, REASON_ALSO_WAITS, .ids = others, .nids = n);
	list_more_needs(list);
}

static void list_limits(struct reason_list *list)
{
	uint32_t services[MAX_UNMET], n = 0;

	ARRAY_EACH(need, list->why->all_unmet, list->why->nunmet)
		if (need->met)
			services[n++] = need->service;
	if (n)
		add_reason(list, REASON_NEEDS, .ids = services, .nids = n);
	list_more_needs(list);
}

static void list_leaders(struct reason_list *list)
{
	const struct shard_why *why = list->why;
	const place_id leaders[] = {place_of(why, why->speakers[0]), place_of(why, why->speakers[1])};

	if (semantics_of(why)->has_leader && why->outcome.sides <= 2)
		add_reason(list, REASON_TWO_LEADERS, .ids = leaders, .nids = 2);
}

/* Returns a term under which some domain lacks its local quorum, or NULL. */
static const struct term_result *find_partial_term(const struct shard_why *why)
{
	const struct verdict_why *const quorums[] = {&why->write, &why->ack, &why->read};

	ARRAY_EACH(quorum, quorums, COUNT_OF(quorums))
		ARRAY_EACH(term, (*quorum)->tallies, (*quorum)->ntallies)
			if (term->partial && term->short_domain != NO_DOMAIN)
				return term;
	return NULL;
}

static void list_failing_requests(struct reason_list *list)
{
	const struct outcome *o = &list->why->outcome;
	const struct term_result *term = find_partial_term(list->why);
	const struct assumed_setting *setting = service_setting_that_limits_reads(
		list->why->model, model_service_of(list->why->model, list->why->shard));

	if (term && outcome_is_running(o)) {
		const uint32_t others = term->of - term->have - 1;

		add_reason(list, others ? REASON_NO_LOCAL_QUORUMS : REASON_NO_LOCAL_QUORUM,
		           .place = term->short_domain, .others = others);
	} else if (o->writes == AVAILABLE_YES && setting) {
		add_reason(list, REASON_READS_BY_SETTING, .text = setting->effect);
	} else if (o->writes == AVAILABLE_YES) {
		reasons_for_reads(list);
	} else {
		reasons_for_writes(list);
	}
}

/* ---- a row ---- */

/* Returns whether a dependency is down, so that other data needn't work, either. */
static bool is_stopped_by_dependency(const struct state *s, uint32_t shard)
{
	const struct model *m = engine_model(state_engine(s));
	const struct service *sv = &m->services[model_service_of(m, shard)];

	ARRAY_EACH(need, sv->needs, sv->nneeds) {
		const struct service *needed = &m->services[need->service];

		if (need->mode != NEED_START && need->mode != NEED_NO_NEW_MEMBERS && needed->nshards == 1 &&
		    !needed->sem.copies.n && !outcome_is_running(state_outcome(s, needed->first_shard)))
			return true;
	}
	return false;
}

/*
 * With a replication factor, the row counts the worst placement, and not the machines that are up.
 */
static void list_worst_placement(struct reason_list *list, const struct state *s,
                                 const struct quorum_count *quorum)
{
	const struct model *m = list->why->model;
	const uint32_t shard = list->why->shard;
	uint32_t up = 0;

	if (!semantics_of(list->why)->copies.n || is_stopped_by_dependency(s, shard))
		return;
	ARRAY_EACH(machine, shard_places(m, shard), shard_size(m, shard))
		up += !state_gone(s, *machine);
	if (up >= quorum->needed && quorum->up < quorum->needed)
		add_reason(list, REASON_WORST_PLACEMENT);
}

/* Explains a row that leaves out voters that are up, because they don't acknowledge writes. */
static void list_missing_acks(struct reason_list *list, const struct quorum_count *quorum)
{
	const struct verdict_why *write = &list->why->write;
	bool counts_more = false;

	ARRAY_EACH(term, write->tallies, write->ntallies) {
		if (!term->holds)
			return;
		counts_more |= term->term->scope == SCOPE_WHOLE && term->have > quorum->up;
	}
	if (counts_more && quorum->unit == UNIT_VOTES)
		list_ack_terms(list);
}

/* Explains that only reads stop. The row of a split brain has no room for their quorum. */
static void list_stop_of_reads(struct reason_list *list, const struct shard_snapshot *now)
{
	if (now->flags & SHARD_SPLIT)
		reasons_for_reads(list);
	else if (now->outcome.writes == AVAILABLE_YES)
		add_reason(list, REASON_WRITES_CONTINUE);
}

/* Returns whether a host only counts as down because all of its guests are. */
static bool has_failed_with_guests(const struct model *m, const struct state *s, domain_id host)
{
	if (!domain_has_children(m, host) || !state_gone(s, host) ||
	    !domain_is_machine_or_part(m, host))
		return false;
	for (domain_id d = host; d != ROOT; d = m->domains[d].parent)
		if (state_mark(s, d) != MARK_NONE)
			return false;
	return state_mark(s, host + 1) != MARK_NONE;
}

static void list_last_guest(struct reason_list *list, const struct state *s)
{
	const struct model *m = list->why->model;

	ARRAY_EACH(place, shard_places(m, list->why->shard), shard_size(m, list->why->shard))
		if (has_failed_with_guests(m, s, *place)) {
			add_reason(list, REASON_LAST_GUEST, .place = *place,
			           .level = m->domains[*place + 1].level);
			return;
		}
}

void reasons_for_problem(struct reason_list *list, const struct state *s,
                         const struct shard_snapshot *now)
{
	const bool is_failing = now->flags & (STOP_FLAGS | SHARD_SOME_CLIENTS);

	if (now->outcome.is_cut_short) {
		add_reason(list, REASON_CUT_SHORT);
		return;
	}
	if (now->flags & SHARD_SPLIT)
		list_leaders(list);
	else if (now->waits_for != NO_SERVICE)
		list_wait(list, now->waits_for);
	else if (now->limited_by != NO_SERVICE)
		list_limits(list);
	else if (is_failing && now->quorum.margin != QUORUM_LOST && !list->why->waiting)
		list_failing_requests(list);
	else if (is_failing)
		add_standby_minority(list);
	if ((now->flags & STOP_FLAGS) == SHARD_NO_READS)
		list_stop_of_reads(list, now);
	if (is_failing && now->quorum.margin == QUORUM_LOST) {
		list_worst_placement(list, s, &now->quorum);
		list_missing_acks(list, &now->quorum);
	}
	if (has_waiting_replicas(list->why))
		list_waiting_replicas(list);
	list_last_guest(list, s);
	list_former_members(list);
	list_empty_replicas(list);
	list_paused_members(list);
	list_incomplete_members(list, false);
	reasons_for_start_circle(list, s);
}

void reasons_for_smaller_quorum(struct reason_list *list, const struct quorum_count *quorum)
{
	const struct shard_why *why = list->why;
	uint32_t listed = 0;

	if (quorum->unit != UNIT_VOTES || quorum->margin == QUORUM_LOST)
		return;
	if (!semantics_count_current_members(semantics_of(why)))
		return;
	ARRAY_EACH(role, shard_roles(why->model, why->shard), shard_size(why->model, why->shard))
		listed += role_info[*role].votes;
	if (quorum->of < listed && 2 * quorum->needed <= listed)
		add_reason(list, REASON_VOTERS_REMOVED);
}
