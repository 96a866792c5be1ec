/* new_leaders - puts the survivor that takes over at the head of a saved list */
#include "advice/new_leaders.h"

#include "advice/edit_plan_p.h"
#include "base/table.h"
#include "check/missed_requirements.h"
#include "model/delays.h"
#include "model/offers.h"
#include "model/shard.h"
#include "words/phrases.h"

/* A shard whose leader leaves. The indexes are those of its new members. */
struct succession {
	const struct new_members *shard;
	uint32_t head;     /* the position that counts as the leader's */
	uint32_t survivor; /* who belongs there; `head` if the list stays as it is */
	bool has_happened; /* the old leader is down */
	bool is_certain;
};
typedef VEC(struct succession) successions;

static bool can_take_over(const struct listed_member *member)
{
	return member->role == ROLE_VOTER || member->role == ROLE_STANDBY;
}

static bool is_old_member(const struct model *m, uint32_t shard, const struct listed_member *member)
{
	return !member_is_new(member) && shard_places(m, shard)[member->was] == member->place;
}

static bool is_down(const struct leader_question *q, domain_id d)
{
	return q->start && state_gone(q->start, d);
}

/* Returns the index of the first voter, or the length of the list. */
static uint32_t find_head(const member_list *members)
{
	uint32_t i = 0;

	while (i < members->len && members->at[i].role != ROLE_VOTER)
		i++;
	return i;
}

static bool has_member_on(const member_list *members, domain_id d)
{
	VEC_EACH(member, members)
		if (member->place == d)
			return true;
	return false;
}

/* Returns whether a position also carries a priority, or a seat in a list of another service. */
static bool has_fixed_positions(const struct model *m, const struct service *sv)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->service < model_count_own_services(m) &&
		    m->services[need->service].sem.failover == FAILOVER_SHARD)
			return true;
	return sv->sem.failover == FAILOVER_SHARD || offers_of(sv)->has_member_priorities;
}

/* Returns 0 for a member that doesn't take over, and more for a likelier one. */
static unsigned rate_survivor(const struct leader_question *q, const struct succession *t,
                              uint32_t i)
{
	const struct model *m = q->model;
	const uint32_t shard = t->shard->shard;
	const struct listed_member *all = t->shard->members.at, *member = &all[i];
	const unsigned level = m->services[model_service_of(m, shard)].default_roles.outside;
	const bool is_at_home = domain_at_level(m, member->place, level) ==
	                        domain_at_level(m, all[t->head].place, level);

	if (!can_take_over(member) || !is_old_member(m, shard, member) || is_down(q, member->place) ||
	    (!is_at_home && !t->has_happened))
		return 0;
	const bool leads_now = t->has_happened && state_outcome(q->start, shard)->leader == member->was;
	const bool is_prompt = own_delay(shard_own_delays(m, shard), member->was) == USUAL_DELAY;

	return 1u + is_prompt + 2u * (member->role == ROLE_VOTER) + 4u * is_at_home + 8u * leads_now;
}

static void choose_survivor(const struct leader_question *q, struct succession *t)
{
	const struct model *m = q->model;
	const member_list *members = &t->shard->members;
	const bool stays = has_fixed_positions(m, &m->services[model_service_of(m, t->shard->shard)]);
	uint32_t nsurvivors = 0, npossible = 0;
	unsigned best = 0;

	t->survivor = t->head;
	for (uint32_t i = 0; i < members->len; i++) {
		const unsigned rating = stays ? 0 : rate_survivor(q, t, i);

		npossible += can_take_over(&members->at[i]);
		nsurvivors += rating > 0;
		if (rating > best) {
			best = rating;
			t->survivor = i;
		}
	}
	t->is_certain = npossible == 1 || (t->has_happened && nsurvivors == 1);
}

/* Returns whether a step takes the leader out of a list whose order only says who leads now. */
static bool does_leader_leave(const struct leader_question *q, const struct table *vacated,
                              const struct new_members *shard, domain_id leader)
{
	const struct semantics *sem = shard_semantics(q->model, shard->shard);

	return sem->has_leader && !sem->leads_in_order && !sem->copies.n &&
	       table_first(vacated, hash_pair(shard->shard, leader)) != TABLE_END &&
	       !has_member_on(&shard->members, leader);
}

static successions find_successions(const struct leader_question *q, const changed_shards *changed)
{
	CLEANUP(table_release) struct table vacated = {0};
	CLEANUP(vec_release) member_list old = {0};
	successions all = {0};

	ARRAY_EACH(edit, q->steps.edits, q->steps.nedits)
		table_find_or_add(&vacated, hash_pair(edit->shard, edit->from), 0);
	VEC_EACH(shard, changed) {
		struct succession t = {shard, .head = find_head(&shard->members)};

		members_of_shard(q->model, shard->shard, &old);
		if (t.head == shard->members.len || find_head(&old) == old.len)
			continue;
		const domain_id leader = old.at[find_head(&old)].place;

		if (!does_leader_leave(q, &vacated, shard, leader))
			continue;
		t.has_happened = is_down(q, leader);
		choose_survivor(q, &t);
		vec_push(&all, t);
	}
	return all;
}

/* ---- the edits ---- */

static struct model_change with_successions(struct arena *arena, const struct model_change *change,
                                            const successions *all)
{
	CLEANUP(vec_release) edit_list edits = {0};

	ARRAY_EACH(edit, change->edits, change->nedits)
		vec_push(&edits, *edit);
	VEC_EACH(t, all) {
		const uint32_t shard = t->shard->shard;
		const domain_id head = t->shard->members.at[t->head].place;
		const domain_id survivor = t->shard->members.at[t->survivor].place;

		if (head == survivor)
			continue;
		vec_push(&edits, (struct replica_edit){shard, t->survivor, survivor, head, ROLES});
		vec_push(&edits, (struct replica_edit){shard, t->head, head, survivor, ROLES});
	}
	return (struct model_change){ARENA_COPY(arena, &edits), edits.len, change->settings,
	                             change->nsettings};
}

static size_t count_missed(const struct checked_edit *c)
{
	size_t n = 0;

	DIAG_EACH(d, &c->findings)
		n += finding_is_missed_requirement(d);
	return n;
}

/* Returns whether `check` or `diff` objects to one change, and less to another. */
static bool is_worse_change(const struct leader_question *q, const struct model_change *change,
                            const struct model_change *other)
{
	CLEANUP(checked_edit_release) struct checked_edit now = {0}, one = {0}, another = {0};

	if (!checked_edit_begin(&another, q->model, q->text, other, NULL))
		return false;
	if (!checked_edit_begin(&one, q->model, q->text, change, NULL) ||
	    count_missed(&one) > count_missed(&another))
		return true;
	checked_edit_begin(&now, q->model, q->text, &(struct model_change){0}, NULL);
	return is_refused_by_diff(&now, &one) && !is_refused_by_diff(&now, &another);
}

/* Lets the leaders that are up hand over to the new members. */
static void keep_positions(successions *all)
{
	VEC_EACH(t, all)
		if (!t->has_happened)
			t->survivor = t->head;
}

/* Returns whether a fix only works with the leader on the new member's machine. */
static bool needs_new_members_to_lead(const struct leader_question *q, const successions *all)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) successions happened = {0};

	VEC_EACH(t, all)
		if (t->has_happened)
			vec_push(&happened, *t);
	const struct model_change kept = with_successions(&arena, &q->all, &happened);
	const struct model_change swapped = with_successions(&arena, &q->all, all);

	return kept.nedits != swapped.nedits && is_worse_change(q, &swapped, &kept);
}

/* ---- the marks ---- */

static void sb_add_reminder(struct strbuf *sb, const struct model *m, const struct succession *t)
{
	const struct listed_member *first = &t->shard->members.at[t->survivor];

	if (m->services[model_service_of(m, t->shard->shard)].nshards > 1)
		sb_add(sb, "the first member of each shard counts as its leader; if another one leads, "
		           "hand over, or list it first");
	else if (is_old_member(m, t->shard->shard, first))
		sb_add_phrase(sb, m, "if the leader isn't {place %u}, list it first", first->place);
	else
		sb_add_phrase(sb, m, "hand over to {place %u}, or else list the leader first",
		              first->place);
}

static void add_reminders(struct arena *arena, const struct model *m, const successions *all,
                          planned_lines *lines)
{
	uint32_t last = NO_SERVICE;

	VEC_EACH(t, all) {
		const uint32_t service = model_service_of(m, t->shard->shard);

		if (t->is_certain || service == last)
			continue;
		vec_push(lines, (struct planned_line){service, "then",
		                                      .text = TEXT(arena, sb_add_reminder, m, t)});
		last = service;
	}
}

struct model_change new_leaders_list_first(struct arena *arena, const struct leader_question *q,
                                           planned_lines *lines)
{
	CLEANUP(changed_shards_release) changed_shards changed = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	if (!q->steps.nedits || !members_after_change(q->model, &q->all, &changed, &why))
		return q->all;
	edits_imply_roles(q->model, &changed);
	CLEANUP(vec_release) successions all = find_successions(q, &changed);

	if (needs_new_members_to_lead(q, &all))
		keep_positions(&all);
	add_reminders(arena, q->model, &all, lines);
	return with_successions(arena, &q->all, &all);
}
