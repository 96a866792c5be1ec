/* suggest_words - explains why moves can't help, and lists alternatives. */
#include "words/suggest_words.h"

#include <stdlib.h>
#include <string.h>

#include "base/prose.h"
#include "model/names.h"
#include "model/quorums.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/setting_words.h"

/* ---- requirements ---- */

static void add_spread(struct strbuf *sb, const struct model *m, const struct spread_goal *goal)
{
	sb_add_phrase(sb, m, "spread: {{{level %u}", goal->level);
	if (goal->kind == SPREAD_EVEN)
		sb_add(sb, ": even}");
	else
		sb_addf(sb, goal->kind == SPREAD_AT_LEAST ? ": at least %u}" : ": %u}",
		        goal->count);
}

void sb_add_goal(struct strbuf *sb, const struct model *m, const struct goal_list *g, uint32_t i)
{
	if (i < g->nspread) {
		add_spread(sb, m, g->spread[i]);
		return;
	}
	sb_add_phrase(sb, NULL, "survive: {text %s}", g->survive[i - g->nspread]->text);
}

void sb_add_goals(struct strbuf *sb, const struct model *m, const struct goal_list *g)
{
	CLEANUP(vec_release) VEC(char *) all = {0};

	for (uint32_t i = 0; i < g->nspread + g->nsurvive; i++) {
		CLEANUP(sb_release) struct strbuf goal = {0};
		size_t same = 0;

		sb_add_goal(&goal, m, g, i);
		while (same < all.len && strcmp(all.at[same], sb_text(&goal)) != 0)
			same++;
		if (same == all.len)
			vec_push(&all, xstrdup(sb_text(&goal)));
	}
	for (size_t i = 0; i < all.len; i++) {
		sb_addf(sb, "%s'%s'", !i ? "" : i + 1 == all.len ? " and " : ", ", all.at[i]);
		free(all.at[i]);
	}
}

/* ---- why there is no solution ---- */

static void add_spread_shortage(struct strbuf *sb, const struct model *m,
                                const struct spread_goal *goal, const struct shortage *s)
{
	sb_add(sb, "'");
	add_spread(sb, m, goal);
	sb_add(sb, "'");
	if (goal->kind == SPREAD_AT_LEAST && s->total < goal->count) {
		sb_addf(sb, " requires more domains than the shard has replicas, %u", s->total);
		return;
	}
	sb_add_phrase(sb, m, ": only {count %u|domain|domains} at level {level %u} %s available",
	              s->domains, s->level, is_or_are(s->domains));
	if (goal->kind == SPREAD_AT_MOST)
		sb_addf(sb, " for %u replicas, so one of them would have to hold %u",
		        s->total, s->in_fullest);
}

/* Adds "3 replicas", or "3 voting replicas" if the shard has others, too. */
static void add_voters(struct strbuf *sb, const struct shortage *s, uint32_t n)
{
	if (s->all_vote)
		sb_add_count(sb, n, "replica", "replicas");
	else
		sb_add_count(sb, n, "voting replica", "voting replicas");
}

/* Adds the effect of a failure of the domains with the most votes. */
static void add_consequence(struct strbuf *sb, const struct shortage *s)
{
	static const char *const breaks[TARGETS] = {"writes stop", "reads stop",
	                                            "recent writes may be lost"};

	if (s->votes_needed <= s->votes_left) {
		sb_add(sb, breaks[s->target]);
		return;
	}
	add_voters(sb, s, s->votes_left);
	sb_addf(sb, " %s left, but writes need %u", is_or_are(s->votes_left), s->votes_needed);
}

/* Adds "only 1 domain for replicas is outside feed-7, which holds at least 2 of 3 replicas" */
static void add_votes_outside_shared(struct strbuf *sb, const struct model *m,
                                     const struct shortage *s)
{
	sb_add_phrase(sb, m, "%s{count %u|domain|domains} for replicas %s outside {domain %u}",
	              s->domains ? "only " : "", s->domains, is_or_are(s->domains),
	              m->ndomains + s->shared);
	if (s->in_fullest < s->total)
		sb_addf(sb, ", which holds at least %u of ", s->in_fullest);
	else
		sb_add(sb, ", which holds all ");
	add_voters(sb, s, s->total);
	sb_add(sb, "; if it fails, ");
	add_consequence(sb, s);
}

static void add_votes(struct strbuf *sb, const struct model *m, const struct shortage *s)
{
	if (s->level == LEVEL_SHARED) {
		add_votes_outside_shared(sb, m, s);
		return;
	}
	if (s->fullest == s->domains) {
		sb_add_phrase(sb, m, "only {count %u|domain|domains} at level {level %u} %s available, and %s",
		              s->domains, s->level, is_or_are(s->domains),
		              s->domains == 1 ? "it fails" : "all of them fail");
		return;
	}
	if (s->in_fullest <= s->fullest) {
		if (s->in_fullest == 1)
			sb_add(sb, "if any one replica fails, ");
		else
			sb_addf(sb, "if any %u replicas fail, ", s->in_fullest);
		add_consequence(sb, s);
		return;
	}
	sb_add_phrase(sb, m, "{count %u|domain|domains} at level {level %u} hold ", s->domains,
	              s->level);
	add_voters(sb, s, s->total);
	if (s->fullest == 1)
		sb_addf(sb, ", so one of them holds at least %u; if it fails, ", s->in_fullest);
	else
		sb_addf(sb, ", so some %u of them hold at least %u; if they fail, ",
		        s->fullest, s->in_fullest);
	add_consequence(sb, s);
}

void sb_add_dead_end(struct strbuf *sb, const struct model *m, const struct infeasibility *d)
{
	const struct goal_list *g = &d->goals;

	sb_add(sb, d->crowded_out ? "other services move to the machines that it needs; then " : "");
	sb_add(sb, d->needs_foreign_machines ? "machines of other services are left out; then " : "");
	if (!d->proven && !d->crowded_out) {
		sb_add(sb, "no solution was found before the search limit was reached");
	} else if (d->nowhere) {
		sb_add(sb, "there are too few domains to move its replicas to");
	} else if (d->shortage.found && g->nspread) {
		add_spread_shortage(sb, m, g->spread[0], &d->shortage);
	} else if (d->shortage.found) {
		sb_add_goals(sb, m, g);
		sb_add(sb, ": ");
		add_votes(sb, m, &d->shortage);
	} else {
		sb_add(sb, "no placement satisfies ");
		sb_add_goals(sb, m, g);
		sb_add(sb, g->nspread + g->nsurvive > 1 ? " together" : "");
	}
}

/* ---- alternatives ---- */

static const char *const ordinals[] = {
	NULL, "first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth",
};

/* Adds "a third az", "one more rack" or "2 more domains at level az". */
static void add_new_domains(struct strbuf *sb, const struct model *m, const struct alternative *w)
{
	uint32_t n = count_known_domains(m, w->new_level) + 1;

	if (w->new_domains > 1)
		sb_addf(sb, "%u more domains at level ", w->new_domains);
	else if (n < COUNT_OF(ordinals) && !w->beside)
		sb_addf(sb, "a%s %s ", n == 8 ? "n" : "", ordinals[n]);
	else
		sb_add(sb, "one more ");
	sb_add_level(sb, m, w->new_level);
	if (w->beside)
		sb_add_phrase(sb, m, " in {domain %u}", w->inside);
}

static bool names_shared_domains(const struct goal_list *g)
{
	bool shared = false;

	for (uint32_t i = 0; i < g->nspread; i++)
		shared |= g->spread[i]->level == LEVEL_SHARED;
	for (uint32_t i = 0; i < g->nsurvive; i++)
		for (uint32_t s = 0; s < g->survive[i]->nsteps; s++)
			for (uint32_t t = 0; t < g->survive[i]->steps[s].nterms; t++)
				shared |= g->survive[i]->steps[s].terms[t].level == LEVEL_SHARED;
	return shared;
}

/* Returns the highest required level: a new replica needs its own domain there. */
static uint8_t highest_level(const struct goal_list *g)
{
	uint8_t level = LEVEL_SHARED;

	for (uint32_t i = 0; i < g->nspread; i++)
		level = g->spread[i]->level < level ? g->spread[i]->level : level;
	for (uint32_t i = 0; i < g->nsurvive; i++)
		level = g->survive[i]->steps[0].terms[0].level < level
		            ? g->survive[i]->steps[0].terms[0].level
		            : level;
	return level;
}

/* Adds "one more voter in az c" or "a witness in a third az". */
static void add_replica(struct strbuf *sb, const struct model *m, const struct infeasibility *d,
                        const struct alternative *w)
{
	uint8_t level = highest_level(&d->goals);
	place_id at = w->at;

	sb_addf(sb, w->role == ROLE_VOTER ? "one more %s" : "a %s", role_info[w->role].name);
	sb_add(sb, w->new_domains > 1 ? " and " : " in ");
	if (at == NO_DOMAIN) {
		add_new_domains(sb, m, w);
		return;
	}
	if (level < m->domains[at].level)
		at = domain_at_level(m, at, level);
	sb_add_places(sb, m, &at, 1);
}

/* Adds "accept the loss of up to 30 s of writes: 'survive: {writes: [az]}' and 'rpo: 30s'". */
static void add_accepted_loss(struct strbuf *sb, const struct model *m,
                              const struct infeasibility *d)
{
	duration lag = m->services[model_service_of(m, d->shard)].sem.lag;
	char time[32];

	sb_add(sb, "accept the loss of ");
	if (lag == DURATION_NONE)
		sb_add(sb, "recent writes: 'survive: {");
	else
		sb_addf(sb, "up to %s of writes: 'survive: {", duration_text(lag, time));
	for (enum target t = 0; t < TARGET_DATA; t++) {
		sb_addf(sb, "%s%s: [", t ? ", " : "", target_names[t]);
		for (uint32_t i = 0; i < d->goals.nsurvive; i++)
			sb_add_phrase(sb, NULL, "%s{text %s}", i ? ", " : "", d->goals.survive[i]->text);
		sb_add(sb, "]");
	}
	sb_add(sb, "}'");
	if (lag == DURATION_NONE)
		return;
	sb_add(sb, " and 'rpo: ");
	sb_add_duration(sb, lag);
	sb_addc(sb, '\'');
}

/* Adds the additional replication traffic for a new replica. */
static void add_traffic(struct strbuf *sb, const struct model *m, const struct infeasibility *d,
                        const struct alternative *w)
{
	const struct service *sv = &m->services[model_service_of(m, d->shard)];
	char more[32];

	if (w->role != ROLES && w->role != ROLE_ARBITER && w->instead_of == ROLES && sv->traffic > 0)
		sb_addf(sb, "; replication traffic increases by %s",
		        rate_text(sv->traffic / (sv->sem.min_fragments > 1 ? sv->sem.min_fragments : 1),
		                  more));
}

void sb_add_alternative(struct strbuf *sb, const struct model *m, const struct infeasibility *d,
                        const struct alternative *w)
{
	const struct service *sv = &m->services[model_service_of(m, d->shard)];

	if (w->instead_of != ROLES) {
		sb_addf(sb, "'role: %s'", role_info[w->role].name);
		if (w->field != QUORUM_FIELDS) {
			sb_add(sb, " and ");
			sb_add_setting(sb, sv, w->field, w->expr);
		}
		sb_addf(sb, " instead of 'role: %s'", role_info[w->instead_of].name);
	} else if (w->field != QUORUM_FIELDS) {
		sb_add_setting(sb, sv, w->field, w->expr);
	} else if (w->drops_data) {
		add_accepted_loss(sb, m, d);
	} else if (w->role != ROLES) {
		add_replica(sb, m, d, w);
	} else {
		add_new_domains(sb, m, w);
	}
	if (w->new_level && names_shared_domains(&d->goals))
		sb_add(sb, " outside all shared domains");
	if (w->uncounted) {
		sb_add(sb, ", plus moves that differ from shard to shard");
	} else if (w->moves) {
		sb_add(sb, w->least_moves < w->moves ? ", plus up to " : ", plus ");
		sb_add_count(sb, w->moves, "move", "moves");
	}
	if (w->write_now != DURATION_NONE && w->write_then != DURATION_NONE &&
	    w->write_now != w->write_then)
		sb_add_phrase(sb, NULL, "; write latency becomes {time %jd} (now {time %jd})",
		              w->write_then, w->write_now);
	add_traffic(sb, m, d, w);
}

/* ---- moves ---- */

void sb_add_moves(struct strbuf *sb, const struct model *m, const struct shard_moves *g)
{
	for (uint32_t i = 0; i < g->nmoves; i++)
		sb_add_phrase(sb, m, "%s{place %u} to {place %u}", i ? ", " : "", g->moves[i].from,
		              g->moves[i].to);
}

/* Returns whether a replica stays on a domain that is shut down. */
static bool waits_for_drained(const struct state *s, const struct suggestions *moves)
{
	const struct model *m = engine_model(state_engine(s));
	size_t next = 0;

	for (uint32_t g = 0; g < m->nshards; g++) {
		bool moves_some = moves && next < moves->shards.len && moves->shards.at[next].shard == g;
		const struct shard_moves *own = moves_some ? &moves->shards.at[next++] : NULL;
		uint32_t moved = 0;

		for (uint32_t i = 0; i < shard_size(m, g); i++) {
			uint8_t gone = state_gone(s, shard_places(m, g)[i]);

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

	for (uint32_t g = 0; state_partitioned(s) && g < m->nshards; g++) {
		memcpy(at, shard_places(m, g), shard_size(m, g) * sizeof(*at));
		for (; moves && next < moves->shards.len && moves->shards.at[next].shard == g; next++)
			ARRAY_EACH(move, moves->shards.at[next].moves, moves->shards.at[next].nmoves)
				at[move->replica] = move->to;
		for (uint32_t i = 0; i < shard_size(m, g); i++)
			for (uint32_t k = 0; k < i; k++)
				if (!state_connected(s, at[i], at[k]))
					return true;
	}
	return false;
}

void sb_add_wait_for_drained(struct strbuf *sb, const struct state *s,
                             const struct suggestions *moves)
{
	uint32_t drained = state_count_marks(s, MARK_DRAINED);
	place_id p = ROOT + 1;
	bool is_cut = waits_for_partition(s, moves);

	sb_add(sb, is_cut ? " when the partition ends" : "");
	if (!drained || !waits_for_drained(s, moves))
		return;
	sb_add(sb, is_cut ? " and" : " when");
	while (state_mark(s, p) != MARK_DRAINED)
		p++;
	if (drained == 1)
		sb_add_phrase(sb, engine_model(state_engine(s)), " {place %u} is back", p);
	else
		sb_add(sb, " everything that is shut down is back");
}

/* ---- write latency ---- */

static void add_latency(struct strbuf *sb, duration before, duration after)
{
	char text[32];

	sb_add(sb, after == DURATION_NONE ? "unavailable" : duration_text(after, text));
	if (after != before)
		sb_addf(sb, " (now %s)",
		        before == DURATION_NONE ? "unavailable" : duration_text(before, text));
}

void sb_add_latency_change(struct strbuf *sb, const struct latency_change *c)
{
	bool same = c->before.typical == c->before.worst && c->after.typical == c->after.worst;

	if (!same) {
		sb_add(sb, "typical write latency becomes ");
		add_latency(sb, c->before.typical, c->after.typical);
	}
	sb_add(sb, same ? "write latency becomes " : ", worst ");
	add_latency(sb, c->before.worst, c->after.worst);
}
