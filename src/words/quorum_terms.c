/* quorum_terms - says which terms of a quorum expression hold: see quorum_terms_p.h */
#include "words/quorum_terms_p.h"

#include "base/prose.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/words_p.h"

static const char *const purposes[] = {
	[ABOUT_WRITES] = "to write", [ABOUT_READS] = "to read", [ABOUT_BOTH] = "to read or write",
};

/* ---- unit that is counted ---- */

/* `sole` names the only one of a shard, or is NULL if it has several. */
struct noun { const char *one, *many, *sole; };

/*
 * Returns what a quorum counts. These are voters if some replicas have a vote but no data, or if
 * others could be mistaken for them.
 */
static struct noun voter_noun(const struct shard_why *w)
{
	const struct semantics *sem = semantics_of(w);
	const uint8_t *roles = shard_roles(w->model, w->shard);
	uint32_t size = shard_size(w->model, w->shard), voters = 0, with_data = 0, backups = 0;
	struct noun noun = {.one = "voter", .many = "voters"};

	for (uint32_t i = 0; i < size; i++) {
		voters += role_info[roles[i]].votes;
		with_data += role_info[roles[i]].votes && role_info[roles[i]].holds_data;
		backups += roles[i] == ROLE_BACKUP;
	}
	if (!sem->min_fragments)
		noun = (struct noun){.one = "instance", .many = "instances"};
	else if (with_data == voters && sem->quorums.ack_rule == ACK_INSYNC)
		noun = (struct noun){.one = "in-sync replica", .many = "in-sync replicas"};
	else if (with_data == voters && voters + backups == size)
		noun = (struct noun){.one = "replica", .many = "replicas"};
	if (size == 1)
		noun.sole = sem->min_fragments ? "its only replica" : "its only instance";
	else if (voters == 1)
		noun.sole = sem->min_fragments ? "the primary" : "the active instance";
	return noun;
}

/* ---- a single term ---- */

/* `where` is " in dc-a", or empty. */
struct counted_votes { uint32_t have, need, of; const char *where; };

static void add_count(struct strbuf *sb, struct counted_votes c, struct noun noun,
                      const char *purpose)
{
	if (noun.sole && c.of == 1 && c.need == 1)
		sb_addf(sb, "%s is %s", noun.sole, c.have ? "up" : "unavailable");
	else if (c.have >= c.need && c.of == 1)
		sb_addf(sb, "the only replica needed%s %s is up", c.where, purpose);
	else if (c.have >= c.need)
		sb_addf(sb, "%u of %u %s%s %s available, %u %s needed %s", c.have, c.of, noun.many, c.where,
		        is_or_are(c.have), c.need, is_or_are(c.need), purpose);
	else if (c.need == 1)
		sb_addf(sb, "no %s%s is available %s", noun.one, c.where, purpose);
	else if (!c.have)
		sb_addf(sb, "none of the %u %s needed%s %s is available", c.need, noun.many, c.where, purpose);
	else
		sb_addf(sb, "only %u of the %u %s needed%s %s %s available", c.have, c.need, noun.many, c.where,
		        purpose, is_or_are(c.have));
}

/* Adds "b has only 1 of the 2 votes required in each dc to write". */
static void add_domain_without_votes(struct strbuf *sb, const struct model *m,
                                     const struct term_result *t, struct noun noun,
                                     const char *purpose)
{
	sb_add_place(sb, m, t->short_domain);
	if (t->short_need == 1)
		sb_addf(sb, " has no %s, and each ", noun.one);
	else if (!t->short_have)
		sb_addf(sb, " has none of the %u %s required in each ", t->short_need, noun.many);
	else
		sb_addf(sb, " has only %u of the %u %s required in each ", t->short_have, t->short_need,
		        noun.many);
	sb_add_level(sb, m, t->term->level);
	sb_addf(sb, t->short_need == 1 ? " needs one %s" : " %s", purpose);
}

/* Adds "1 of 3 domains at level dc has enough votes". Users name the levels, so no plurals here. */
static void add_domains(struct strbuf *sb, const struct model *m, const struct term_result *t,
                        struct noun noun, const char *purpose)
{
	if (t->have)
		sb_addf(sb, "%u of %u domains at level ", t->have, t->of);
	else
		sb_add(sb, "no domain at level ");
	sb_add_level(sb, m, t->term->level);
	sb_addf(sb, " %s enough %s %s", t->have > 1 ? "have" : "has", noun.many, purpose);
}

/* Adds ": b has 1 of 2". */
static void add_shortage(struct strbuf *sb, const struct model *m, const struct term_result *t)
{
	if (t->short_domain == NO_DOMAIN)
		return;
	sb_add_phrase(sb, m, ": {place %u} has %u of %u", t->short_domain, t->short_have,
	              t->short_need);
}

/* For terms that hold: also names the domain with the least headroom if votes are missing. */
static void add_satisfied_domains(struct strbuf *sb, const struct model *m,
                                  const struct term_result *t, struct noun noun,
                                  const char *purpose)
{
	add_domains(sb, m, t, noun, purpose);
	sb_addf(sb, ", %u %s needed", t->need, is_or_are(t->need));
	if (t->short_domain != NO_DOMAIN)
		add_shortage(sb, m, t);
	else if (t->scarce_have < t->scarce_of)
		sb_add_phrase(sb, m, ": {place %u} has %u of %u and needs %u", t->scarce_domain,
		              t->scarce_have, t->scarce_of, t->scarce_need);
}

static void add_scoped_term(struct strbuf *sb, const struct model *m, const struct term_result *t,
                            struct noun noun, const char *purpose)
{
	if (t->of == 1 && t->scarce_domain != NO_DOMAIN) {
		/* the level has a single domain, so count the votes inside it */
		CLEANUP(sb_release) struct strbuf where = {0};

		sb_add_phrase(&where, m, " in {place %u}", t->scarce_domain);
		add_count(sb, (struct counted_votes){t->scarce_have, t->scarce_need, t->scarce_of,
		                                     sb_text(&where)}, noun, purpose);
	} else if (!t->holds && t->term->scope == SCOPE_EACH && t->short_domain != NO_DOMAIN) {
		add_domain_without_votes(sb, m, t, noun, purpose);
	} else if (t->holds && !t->partial) {
		add_satisfied_domains(sb, m, t, noun, purpose);
	} else {
		sb_add(sb, t->holds ? "only " : "");
		add_domains(sb, m, t, noun, purpose);
		if (!t->holds)
			sb_addf(sb, ", %u %s needed", t->need, is_or_are(t->need));
		add_shortage(sb, m, t);
	}
}

/* For terms that need more votes than there are members. */
static void add_impossible_term(struct strbuf *sb, const struct shard_why *w,
                                const struct term_result *t, struct noun noun, const char *purpose)
{
	const char *which =
		counts_current_members(semantics_of(w)) ? "are counted now" : "are configured";

	if (t->term->scope == SCOPE_WHOLE) {
		sb_addf(sb, "%u %s are needed %s, but only %u %s", t->need, noun.many, purpose, t->of,
		        which);
		return;
	}
	sb_add_phrase(sb, w->model, "%s in %u domains at level {level %u} are needed %s, but only %u "
	              "%s", noun.many, t->need, t->term->level, purpose, t->of, which);
}

static void add_tally(struct strbuf *sb, const struct shard_why *w, const struct term_result *t,
                      struct noun noun, const char *purpose)
{
	if (t->need > t->of)
		add_impossible_term(sb, w, t, noun, purpose);
	else if (t->term->scope == SCOPE_WHOLE)
		add_count(sb, (struct counted_votes){t->have, t->need, t->of, ""}, noun, purpose);
	else
		add_scoped_term(sb, w->model, t, noun, purpose);
}

/* ---- quorum expressions ---- */

static bool explains_answer(const struct term_result *t, uint8_t answer)
{
	return answer == ANSWER_YES || (answer == ANSWER_PARTIAL ? t->partial : !t->holds);
}

/* Returns whether the same result is among those that explain the answer. */
static bool has_equal_term(const struct verdict_why *v, uint8_t answer, const struct term_result *t)
{
	ARRAY_EACH(a, v->tallies, v->ntallies)
		if (explains_answer(a, answer) && a->have == t->have && a->need == t->need &&
		    a->of == t->of && a->term->scope == t->term->scope &&
		    a->term->level == t->term->level && a->short_domain == t->short_domain)
			return true;
	return false;
}

/* Stale reads are explained by the terms that fail. */
static uint8_t answer_to_explain(const struct shard_why *w, enum about about)
{
	if (about == ABOUT_WRITES)
		return w->outcome.writes;
	return w->outcome.reads == ANSWER_STALE ? ANSWER_NO : w->outcome.reads;
}

void add_quorum_terms(struct strbuf *sb, const struct shard_why *w, enum about about,
                      bool with_other)
{
	enum about another = about == ABOUT_WRITES ? ABOUT_READS : ABOUT_WRITES;
	const struct verdict_why *v = about == ABOUT_WRITES ? &w->write : &w->read;
	const struct verdict_why *other = about == ABOUT_WRITES ? &w->read : &w->write;

	ARRAY_EACH(t, v->tallies, v->ntallies) {
		bool both = with_other && has_equal_term(other, answer_to_explain(w, another), t);

		if (!explains_answer(t, answer_to_explain(w, about)))
			continue;
		sb_add(sb, PIECE_SEPARATOR);
		add_tally(sb, w, t, voter_noun(w), purposes[both ? ABOUT_BOTH : about]);
	}
}

void add_ack_terms(struct strbuf *sb, const struct shard_why *w)
{
	static const struct noun replicas = {.one = "replica", .many = "replicas"};

	ARRAY_EACH(t, w->ack.tallies, w->ack.ntallies) {
		if (!explains_answer(t, w->outcome.writes) ||
		    has_equal_term(&w->write, w->outcome.writes, t))
			continue;
		sb_add(sb, PIECE_SEPARATOR);
		add_tally(sb, w, t, replicas, "to acknowledge a write");
	}
}
