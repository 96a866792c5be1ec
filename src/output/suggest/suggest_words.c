/* suggest_words - explains why moves can't help. */
#include "output/suggest/suggest_words.h"

#include <assert.h>
#include <string.h>

#include "analysis/latency/latency.h"
#include "words/advice_words.h"
#include "words/phrases.h"
#include "words/requirement_words.h"
#include "words/shard_counts.h"

static const struct service *service_of(const struct model *m, const struct infeasibility *d)
{
	return &m->services[model_service_of(m, d->shard)];
}

static bool has_data(const struct model *m, const struct infeasibility *d)
{
	return service_of(m, d)->sem.min_fragments > 0;
}

/* ---- requirements ---- */

void sb_add_suggest_requirement(struct strbuf *sb, const struct model *m, const char *spread_key,
                                const struct requirement_list *g, uint32_t i)
{
	if (i < g->nspread) {
		sb_addf(sb, "%s: {", spread_key);
		sb_add_spread_entry(sb, m, g->spread[i]);
		sb_addc(sb, '}');
		return;
	}
	i -= g->nspread;
	if (i < g->napart)
		sb_add_apart_rule(sb, m, &g->apart[i]);
	else
		sb_add_phrase(sb, NULL, "survive: {text %s}", g->survive[i - g->napart]->text);
}

typedef VEC(const char *) requirement_texts;

/* Lists each text once: requirements for different targets can have the same. */
static void list_requirement_texts(struct document *doc, uint32_t shard,
                                   const struct requirement_list *g, requirement_texts *ret)
{
	const struct service *sv = &doc->model->services[model_service_of(doc->model, shard)];

	for (uint32_t i = 0; i < requirement_list_count(g); i++) {
		CLEANUP(sb_release) struct strbuf requirement = {0};
		bool is_known = false;

		sb_add_suggest_requirement(&requirement, doc->model, service_spread_key(sv), g, i);
		VEC_EACH(known, ret)
			is_known |= !strcmp(*known, sb_text(&requirement));
		if (!is_known)
			vec_push(ret, document_text(doc, "%s", sb_text(&requirement)));
	}
}

/* Adds all requirements: "'spread: {az: 1}' and 'survive: az'". */
static void sb_add_requirements(struct strbuf *sb, const struct model *m, uint32_t shard,
                                const struct requirement_list *g)
{
	CLEANUP(document_release) struct document doc = {.model = m};
	CLEANUP(vec_release) requirement_texts all = {0};

	list_requirement_texts(&doc, shard, g, &all);
	for (size_t i = 0; i < all.len; i++) {
		if (i)
			sb_add(sb, i + 1 < all.len ? ", " : " and ");
		sb_addf(sb, "'%s'", all.at[i]);
	}
}

const char *suggest_list_requirements(struct document *doc, uint32_t shard,
                                      const struct requirement_list *g)
{
	CLEANUP(vec_release) requirement_texts all = {0};
	CLEANUP(sb_release) struct strbuf text = {0};

	list_requirement_texts(doc, shard, g, &all);
	for (size_t i = 0; i < all.len; i++)
		sb_addf(&text, i ? ", %s" : "%s", all.at[i]);
	return document_text(doc, "%s", all.len ? sb_text(&text) : "-");
}

/* ---- why there is no solution ---- */

static const char *why_spread_fails(struct document *doc,
                                    const struct spread_requirement *requirement,
                                    const struct shortage *s)
{
	if (requirement->kind == SPREAD_AT_LEAST && s->total < requirement->count)
		return document_text(doc, "it has only {count %u} [replica|replicas]", s->total);
	if (requirement->kind == SPREAD_AT_MOST)
		return document_text(doc, "it has %u replicas, and can use only %s", s->total,
		                     document_count_domains(doc, s->domains, s->level));
	return document_text(doc, "it can use only %s",
	                     document_count_domains(doc, s->domains, s->level));
}

/* Even with each replica in a domain of its own, the failures take too many. */
static const char *why_too_few_replicas(struct document *doc, const struct infeasibility *d,
                                        const char *replicas)
{
	const struct shortage *s = &d->shortage;

	if (s->total == 1 && !s->all_vote)
		return "it stops without its primary";
	if (s->total == 1)
		return has_data(doc->model, d) ? "it has only 1 replica" : "it has only 1 instance";
	if (s->votes_needed > s->votes_left && s->votes_needed < s->total)
		return document_text(doc, "it needs %u of its %u %s", s->votes_needed, s->total, replicas);
	if (s->target == TARGET_DATA && s->votes_needed <= s->votes_left)
		return "recent writes are on too few replicas";
	if (s->in_fullest == 1 || s->votes_needed >= s->total)
		return document_text(doc, "it needs all of its %s", replicas);
	return document_text(doc, "it can't do without %u of its %u %s", s->in_fullest, s->total,
	                     replicas);
}

static const char *why_survive_fails(struct document *doc, const struct infeasibility *d)
{
	const struct shortage *s = &d->shortage;
	const char *replicas = s->all_vote ? "replicas" : "voting replicas";

	if (s->level == LEVEL_SHARED)
		return document_text(doc, "%u of its %u %s can't leave {place %u}", s->in_fullest, s->total,
		                     replicas, doc->model->ndomains + s->shared);
	if (s->fullest == s->domains)
		return document_text(doc, "it can use only %s",
		                     document_count_domains(doc, s->domains, s->level));
	if (s->in_fullest <= s->fullest)
		return why_too_few_replicas(doc, d, replicas);
	if (s->votes_needed > s->votes_left)
		return document_text(doc, "in %s, a failure can leave %u of %u, and it needs %u",
		                     document_count_domains(doc, s->domains, s->level), s->votes_left,
		                     s->total, s->votes_needed);
	return document_text(doc, "in %s, it can lose %u of %u %s at once",
	                     document_count_domains(doc, s->domains, s->level), s->in_fullest, s->total,
	                     replicas);
}

const char *suggest_why_moves_fail(struct document *doc, const struct infeasibility *d)
{
	if (d->crowded_out)
		return "other services move to the machines it needs";
	if (!d->proven)
		return "the search limit was reached";
	if (d->needs_foreign_machines)
		return "other services have the machines it needs";
	if (d->needs_witness_site)
		return "the only place that would help is for witnesses";
	if (d->is_kept_apart)
		return "'apart_from' rules out the machines it needs";
	if (d->nowhere)
		return "there is nowhere to move its replicas";
	if (d->shortage.found && d->requirements.nspread)
		return why_spread_fails(doc, d->requirements.spread[0], &d->shortage);
	if (d->shortage.found)
		return why_survive_fails(doc, d);
	if (requirement_list_count(&d->requirements) > 1)
		return "no placement meets them together";
	return "no placement meets it";
}

void sb_add_dead_end(struct strbuf *sb, const struct model *m, const struct infeasibility *d)
{
	CLEANUP(document_release) struct document doc = {.model = m};

	sb_add_requirements(sb, m, d->shard, &d->requirements);
	if (requirement_list_count(&d->requirements))
		sb_add(sb, ": ");
	sb_add(sb, suggest_why_moves_fail(&doc, d));
}

const char *suggest_advise_waiting(const struct state *start)
{
	return start && state_partitioned(start) ?
	           "wait until everything that is cut off or shut down is back" :
	           "wait until everything that is shut down is back";
}

/* ---- moves ---- */

void sb_add_moves(struct strbuf *sb, const struct model *m, const struct shard_moves *moves)
{
	ARRAY_EACH(move, moves->moves, moves->nmoves) {
		const char *member = name_special_member(shard_roles(m, moves->shard)[move->replica]);

		if (move > moves->moves)
			sb_add(sb, ", ");
		if (member)
			sb_addf(sb, "the %s from ", member);
		sb_add_phrase(sb, m, "{place %u} to {place %u}", move->from, move->to);
	}
}

/* Returns whether a replica stays on a domain that is shut down. */
static bool waits_for_drained(const struct state *s, const struct suggestions *moves)
{
	const struct model *m = engine_model(state_engine(s));
	size_t next = 0;

	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		bool moves_some = moves && next < moves->shards.len &&
		                  moves->shards.at[next].shard == shard;
		const struct shard_moves *own = moves_some ? &moves->shards.at[next++] : NULL;
		uint32_t moved = 0;

		for (uint32_t i = 0; i < shard_size(m, shard); i++) {
			uint8_t gone = state_gone(s, shard_places(m, shard)[i]);

			if (own && moved < own->nmoves && own->moves[moved].replica == i)
				moved++;
			else if (gone && !(gone & GONE_LOST))
				return true;
		}
	}
	return false;
}

/* Returns whether replicas of a shard can't reach each other after the moves. */
static bool waits_for_partition(const struct state *s, const struct suggestions *moves)
{
	const struct model *m = engine_model(state_engine(s));
	domain_id at[MAX_REPLICAS];
	size_t next = 0;

	for (uint32_t shard = 0; state_partitioned(s) && shard < m->nshards; shard++) {
		memcpy(at, shard_places(m, shard), shard_size(m, shard) * sizeof(*at));
		for (; moves && next < moves->shards.len && moves->shards.at[next].shard == shard; next++)
			ARRAY_EACH(move, moves->shards.at[next].moves, moves->shards.at[next].nmoves)
				at[move->replica] = move->to;
		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			for (uint32_t k = 0; k < i; k++)
				if (!state_connected(s, at[i], at[k]))
					return true;
	}
	return false;
}

const char *suggest_name_awaited(struct document *doc, const struct state *s,
                                 const struct suggestions *moves)
{
	const uint32_t drained = state_count_marks(s, MARK_DRAINED);
	const bool needs_drained = drained && waits_for_drained(s, moves);
	place_id p = ROOT + 1;

	if (waits_for_partition(s, moves))
		return needs_drained ? "everything that is cut off or shut down" :
		                       "everything that is cut off";
	if (!needs_drained)
		return NULL;
	if (drained > 1)
		return "everything that is shut down";
	while (state_mark(s, p) != MARK_DRAINED)
		p++;
	return document_text(doc, "{place %u}", p);
}

void sb_add_wait_for_drained(struct strbuf *sb, const struct state *s,
                             const struct suggestions *moves)
{
	CLEANUP(document_release) struct document doc = {.model = engine_model(state_engine(s))};
	const char *awaited = suggest_name_awaited(&doc, s, moves);

	if (awaited)
		sb_addf(sb, " when %s is back", awaited);
}

/* ---- write latency ---- */

static const char *name_latency(duration time, char buffer[32])
{
	return time == DURATION_NONE ? "forever" : duration_text(time, buffer);
}

void sb_add_latency_change(struct strbuf *sb, const struct model *m, const struct latency_change *c)
{
	const bool is_typical = c->before.typical != c->after.typical;
	const bool is_worst = c->before.worst != c->after.worst;
	const bool all_alike =
		c->before.typical == c->before.worst && c->after.typical == c->after.worst;
	char before[32], after[32];

	if (all_alike || (is_typical && !is_worst))
		sb_addf(sb, "writes take %s instead of %s", name_latency(c->after.typical, after),
		        name_latency(c->before.typical, before));
	else
		sb_addf(sb, "the slowest writes take %s instead of %s", name_latency(c->after.worst, after),
		        name_latency(c->before.worst, before));
	if (!model_sets_rtt(m))
		sb_add(sb, " (estimated)");
}
