/* quorum_reasons - which terms of a quorum expression hold */
#include "analysis/reasons/reasons_p.h"

/* What the terms of an expression count, and for what. */
struct counted_members {
	enum reason_topic about;
	enum member_noun member;
	bool has_one_member, has_one_voter;
};

/* They are voters if some have a vote but no data, or if others could be mistaken for them. */
static struct counted_members find_counted_members(const struct shard_why *why)
{
	const struct semantics *sem = semantics_of(why);
	const uint32_t size = shard_size(why->model, why->shard);
	uint32_t voters = 0, with_data = 0, backups = 0;

	ARRAY_EACH(role, shard_roles(why->model, why->shard), size) {
		voters += role_info[*role].votes;
		with_data += role_info[*role].votes && role_info[*role].holds_data;
		backups += *role == ROLE_BACKUP;
	}
	struct counted_members counted = {
		.member = NOUN_VOTER, .has_one_member = size == 1, .has_one_voter = voters == 1};

	if (!sem->min_fragments)
		counted.member = NOUN_INSTANCE;
	else if (with_data == voters && sem->quorums.ack_rule == ACK_INSYNC)
		counted.member = NOUN_IN_SYNC;
	else if (with_data == voters && voters + backups == size)
		counted.member = NOUN_REPLICA;
	return counted;
}

/* ---- a single term: `r` has its numbers, and gets its kind ---- */

static void add_votes(struct reason_list *list, struct counted_members counted, struct reason r)
{
	const bool is_one_of_one = r.of == 1 && r.need == 1;

	if (is_one_of_one && counted.has_one_member) {
		add_reason(list, r.have ? REASON_ONLY_MEMBER_UP : REASON_ONLY_MEMBER_DOWN,
		           .member = member_of(list->why));
		return;
	}
	if (is_one_of_one && counted.has_one_voter) {
		add_reason(list, r.have ? REASON_ONLY_VOTER_UP : REASON_ONLY_VOTER_DOWN,
		           .member = list->why->min_fragments ? NOUN_PRIMARY : NOUN_ACTIVE_INSTANCE);
		return;
	}
	if (r.have >= r.need)
		r.kind = r.of == 1 ? REASON_NEEDED_REPLICA_UP : REASON_ENOUGH_VOTES;
	else if (r.need == 1)
		r.kind = REASON_NO_VOTE;
	else
		r.kind = r.have ? REASON_FEW_VOTES : REASON_NO_VOTES;
	push_reason(list, r);
}

static void add_short_domain(struct reason_list *list, const struct term_result *t, struct reason r)
{
	r.level = t->term->level;
	r.place = t->short_domain;
	r.have = t->short_have;
	r.need = t->short_need;
	if (r.need == 1)
		r.kind = REASON_NO_VOTE_IN_DOMAIN;
	else
		r.kind = r.have ? REASON_FEW_VOTES_IN_DOMAIN : REASON_NO_VOTES_IN_DOMAIN;
	push_reason(list, r);
}

/* Also names a domain without enough votes, or else the one with the least headroom. */
static void add_domains(struct reason_list *list, const struct term_result *t, struct reason r)
{
	r.level = t->term->level;
	if (t->holds && t->partial)
		r.kind = REASON_SOME_LOCAL_QUORUMS;
	else
		r.kind = t->have ? REASON_DOMAINS_WITH_VOTES : REASON_NO_DOMAIN_WITH_VOTES;
	if (t->short_domain != NO_DOMAIN) {
		r.place = t->short_domain;
		r.there.have = t->short_have;
		r.there.need = t->short_need;
	} else if (t->holds && !t->partial && t->scarce_have < t->scarce_of) {
		r.place = t->scarce_domain;
		r.there.have = t->scarce_have;
		r.there.need = t->scarce_need;
		r.there.of = t->scarce_of;
	}
	push_reason(list, r);
}

static void add_term(struct reason_list *list, const struct term_result *t,
                     struct counted_members counted)
{
	const bool is_scoped = t->term->scope != SCOPE_WHOLE;
	struct reason r = {.about = counted.about, .member = counted.member,
	                   .have = t->have, .need = t->need, .of = t->of};

	if (t->need > t->of) {
		r.kind = is_scoped ? REASON_FEW_DOMAINS_CONFIGURED : REASON_FEW_CONFIGURED;
		r.level = t->term->level;
		r.have = t->of;
		push_reason(list, r);
	} else if (t->counts_sites) {
		r.kind = t->holds ? REASON_ENOUGH_SITES : REASON_FEW_SITES;
		push_reason(list, r);
	} else if (!is_scoped) {
		add_votes(list, counted, r);
	} else if (t->of == 1 && t->scarce_domain != NO_DOMAIN) {
		/* the level has a single domain, so count the votes inside it */
		r.place = t->scarce_domain;
		r.have = t->scarce_have;
		r.need = t->scarce_need;
		r.of = t->scarce_of;
		add_votes(list, counted, r);
	} else if (!t->holds && t->term->scope == SCOPE_EACH && t->short_domain != NO_DOMAIN) {
		add_short_domain(list, t, r);
	} else {
		add_domains(list, t, r);
	}
}

/* ---- quorum expressions ---- */

/* Stale reads are explained by the terms that fail. */
static bool explains_availability(const struct term_result *t, uint8_t answer)
{
	if (answer == AVAILABLE_YES)
		return true;
	return answer == AVAILABLE_PARTIAL ? t->partial : !t->holds;
}

/* Returns whether the same result is among those that explain the answer. */
static bool has_equal_term(const struct verdict_why *quorum, uint8_t answer,
                           const struct term_result *t)
{
	ARRAY_EACH(other, quorum->tallies, quorum->ntallies) {
		if (other->term->scope != t->term->scope || other->term->level != t->term->level)
			continue;
		if (other->have != t->have || other->need != t->need || other->of != t->of)
			continue;
		if (other->short_domain == t->short_domain && explains_availability(other, answer))
			return true;
	}
	return false;
}

bool list_quorum_terms(struct reason_list *list, enum reason_topic about, bool with_other)
{
	const struct shard_why *why = list->why;
	const struct verdict_why *const quorums[] = {&why->write, &why->read};
	const uint8_t answers[] = {why->outcome.writes, why->outcome.reads};
	const enum reason_topic other = about == ABOUT_WRITES ? ABOUT_READS : ABOUT_WRITES;
	struct counted_members counted = find_counted_members(why);
	bool any = false;

	ARRAY_EACH(t, quorums[about]->tallies, quorums[about]->ntallies) {
		if (!explains_availability(t, answers[about]))
			continue;
		counted.about = about;
		if (with_other && has_equal_term(quorums[other], answers[other], t))
			counted.about = ABOUT_BOTH;
		add_term(list, t, counted);
		any = true;
	}
	return any;
}

static bool is_own_ack_term(const struct shard_why *why, const struct term_result *t)
{
	const uint8_t answer = why->outcome.writes;

	return explains_availability(t, answer) && !has_equal_term(&why->write, answer, t);
}

bool has_ack_terms(const struct shard_why *why)
{
	ARRAY_EACH(t, why->ack.tallies, why->ack.ntallies)
		if (is_own_ack_term(why, t))
			return true;
	return false;
}

void list_ack_terms(struct reason_list *list)
{
	ARRAY_EACH(t, list->why->ack.tallies, list->why->ack.ntallies)
		if (is_own_ack_term(list->why, t))
			add_term(list, t, (struct counted_members){.about = ABOUT_ACKS});
}
