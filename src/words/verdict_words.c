/* verdict_words - groups the services with the same fate, and gives each group a sentence. */
#include "words/verdict_words.h"

#include "base/prose.h"
#include "base/sort.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/situation_words.h"
#include "words/unit_words.h"

const char *const damage_words[DAMAGES] = {
	[DAMAGE_NONE] = "ok",
	[DAMAGE_REPLICA_SHORT] = "degraded",
	[DAMAGE_NO_SPARE] = "at risk",
	[DAMAGE_SLOW] = "slow",
	[DAMAGE_PAUSE] = "pause",
	[DAMAGE_OVERLOAD] = "overload",
	[DAMAGE_CUT_OFF] = "cut off",
	[DAMAGE_PARTIAL] = "partial outage",
	[DAMAGE_WRITES_AT_RISK] = "data at risk",
	[DAMAGE_WRITES_LOST] = "data loss",
	[DAMAGE_OUTAGE] = "outage",
	[DAMAGE_SPLIT_BRAIN] = "split brain",
	[DAMAGE_DATA_OFFLINE] = "outage",
	[DAMAGE_DATA_LOST] = "data loss",
};

static const struct outage_limits verdict_limits = {
	.most_named = 3, .sentences = 3, .has_each_kind = true};

/* ---- subjects ---- */

typedef VEC(uint32_t) service_ids;

/* Adds "db and web", or "5 services". */
static void add_services(struct strbuf *sb, const struct model *m, const service_ids *services,
                         size_t most_named)
{
	if (services->len > most_named)
		sb_addf(sb, "%zu services", services->len);
	else
		sb_add_list_of(sb, m, services->at, services->len, most_named, sb_add_name_of_service);
}

/* Adds "2 partitions of ". Several services have shards, whatever each of them calls these. */
static void add_shards_of(struct strbuf *sb, const struct model *m, const service_ids *services,
                          uint32_t nshards)
{
	sb_addf(sb, "%u ", nshards);
	if (services->len == 1)
		sb_add_unit(sb, &m->services[services->at[0]], nshards > 1);
	else
		sb_add(sb, "shards");
	sb_add(sb, " of ");
}

/* ---- outages ---- */

enum { MOST_ALSO_NAMED = 8 };

/* What a verdict says first: the worst outage of each service that the file has. */
enum outage_rank { RANK_WORST_OF_SERVICE, RANK_FURTHER, RANK_IMPLIED };

/* The shards of a service with the same kind of outage. */
struct outage {
	const struct situation *now;
	uint32_t service, nshards;
	uint64_t predicate;
	enum outage_rank rank;
};
typedef VEC(struct outage) outage_list;

static uint64_t hash_predicate(const struct model *m, const struct situation *now)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_outage_predicate(&text, m, now, false);
	return hash_bytes(text.text, text.len);
}

static int worst_outage_first(const void *a, const void *b)
{
	return ORDER(gravity_of(((const struct outage *)b)->now),
	             gravity_of(((const struct outage *)a)->now));
}

/* Returns the outage that is like this one, among those of the last service, or NULL. */
static struct outage *find_same_outage(outage_list *all, const struct outage *like)
{
	for (size_t i = all->len; i > 0 && all->at[i - 1].service == like->service; i--)
		if (all->at[i - 1].predicate == like->predicate)
			return &all->at[i - 1];
	return NULL;
}

static void find_outages(outage_list *ret, const struct replica_table *t, bool has_each_kind)
{
	VEC_EACH(row, &t->rows) {
		const struct situation *now = row_situation(t, row);
		struct outage *last = ret->len ? &ret->at[ret->len - 1] : NULL;

		if (gravity_of(now) < GRAVITY_WRITES_LOST || is_inside_of_replicas(t->model, row->service))
			continue;
		struct outage found = {.now = now, .service = row->service, .nshards = row->nshards,
		                       .predicate = hash_predicate(t->model, now)};
		struct outage *same = find_same_outage(ret, &found);

		if (same)
			same->nshards += row->nshards;
		else if (has_each_kind || !last || last->service != row->service)
			vec_push(ret, found);
		else if (gravity_of(now) > gravity_of(last->now))
			*last = found;
	}
	vec_sort(ret, worst_outage_first);
}

static int by_rank(const void *a, const void *b)
{
	return order_by(ORDER(((const struct outage *)a)->rank, ((const struct outage *)b)->rank),
	                worst_outage_first(a, b));
}

/* `all` has the worst outages first. */
static void rank_outages(outage_list *all, const struct model *m)
{
	CLEANUP(free_pointer) bool *is_seen = xcalloc(m->nservices + 1ul, sizeof(*is_seen));

	VEC_EACH(o, all) {
		if (m->services[o->service].implied)
			o->rank = RANK_IMPLIED;
		else if (is_seen[o->service])
			o->rank = RANK_FURTHER;
		is_seen[o->service] = true;
	}
	vec_sort(all, by_rank);
}

static bool is_whole(const struct model *m, const struct outage *o)
{
	return o->nshards == m->services[o->service].nshards;
}

static bool share_sentence(const struct model *m, const struct outage *a, const struct outage *b)
{
	return a->predicate == b->predicate && is_whole(m, a) == is_whole(m, b) &&
	       (a->rank == RANK_IMPLIED) == (b->rank == RANK_IMPLIED);
}

/* Adds a sentence about the first outage and all like it, and removes them from the list. */
static void add_outage_sentence(struct strbuf *sb, const struct model *m, outage_list *all,
                                size_t most_named)
{
	const struct outage first = all->at[0];
	CLEANUP(vec_release) service_ids services = {0};
	uint32_t nshards = 0;

	VEC_EACH(o, all)
		if (share_sentence(m, o, &first)) {
			vec_push(&services, o->service);
			nshards += o->nshards;
		}
	VEC_KEEP(o, all, !share_sentence(m, o, &first));
	sb_add(sb, sb->len ? " " : "");
	if (!is_whole(m, &first))
		add_shards_of(sb, m, &services, nshards);
	add_services(sb, m, &services, most_named);
	sb_addc(sb, ' ');
	sb_add_outage_predicate(sb, m, first.now, is_whole(m, &first) ? services.len > 1 : nshards > 1);
	sb_addc(sb, '.');
}

static bool is_first_stop(const struct outage *o)
{
	return o->rank == RANK_WORST_OF_SERVICE && gravity_of(o->now) >= GRAVITY_WAITS &&
	       !o->now->outcome.split;
}

/* Names the services that stop and got no sentence, and removes them from the list. */
static void add_other_stops(struct strbuf *sb, const struct model *m, outage_list *all)
{
	CLEANUP(vec_release) service_ids services = {0};

	VEC_EACH(o, all)
		if (is_first_stop(o))
			vec_push(&services, o->service);
	if (!services.len)
		return;
	VEC_KEEP(o, all, !is_first_stop(o));
	sb_addc(sb, ' ');
	sb_add_list_of(sb, m, services.at, services.len, MOST_ALSO_NAMED, sb_add_name_of_service);
	sb_addf(sb, " also %s an outage.", services.len == 1 ? "has" : "have");
}

void sb_add_outages(struct strbuf *sb, const struct replica_table *t, struct outage_limits most)
{
	CLEANUP(vec_release) outage_list all = {0};

	find_outages(&all, t, most.has_each_kind);
	if (most.has_each_kind)
		rank_outages(&all, t->model);
	for (size_t i = 0; i < most.sentences && all.len; i++)
		add_outage_sentence(sb, t->model, &all, most.most_named);
	if (most.has_each_kind && all.len > 1)
		add_other_stops(sb, t->model, &all);
	if (most.has_each_kind && all.len == 1) /* that is as short as counting it */
		add_outage_sentence(sb, t->model, &all, most.most_named);
	if (all.len && most.has_each_kind)
		sb_addf(sb, " There are %zu more problems.", all.len);
	else if (all.len)
		sb_addf(sb, " %zu more %s hurt.", all.len, is_or_are(all.len));
}

/* ---- what clients notice of services that run ---- */

enum symptom { SYMPTOM_PARTIAL, SYMPTOM_CUT_OFF, SYMPTOM_OVERLOAD, SYMPTOM_PAUSE, SYMPTOM_SLOW,
               SYMPTOMS };

static const struct { const char *one, *many; } symptom_words[SYMPTOMS] = {
	[SYMPTOM_PARTIAL] = {"fails some requests", "fail some requests"},
	[SYMPTOM_CUT_OFF] = {"accepts writes only inside the isolated domain",
	                     "accept writes only inside the isolated domain"},
	[SYMPTOM_OVERLOAD] = {"is overloaded", "are overloaded"},
	[SYMPTOM_PAUSE] = {"paused", "paused"},
	[SYMPTOM_SLOW] = {"is slower", "are slower"},
};

static bool has_symptom(const struct outcome_line *line, enum symptom symptom)
{
	const struct outcome *o = &line->now->outcome;

	if (line->damage >= DAMAGE_OUTAGE)
		return false;
	switch (symptom) {
	case SYMPTOM_PARTIAL: return o->writes != ANSWER_YES || o->reads != ANSWER_YES;
	case SYMPTOM_CUT_OFF: return line->ncut_off > 0;
	case SYMPTOM_OVERLOAD: return line->is_overloaded;
	case SYMPTOM_PAUSE: return line->pause != 0;
	default: return line->slower > 0;
	}
}

/* Adds " for 9 s" or " by up to 400 ms", for a symptom with a known duration. */
static void add_duration(struct strbuf *sb, const struct outcome_table *t, enum symptom symptom)
{
	bool is_pause = symptom == SYMPTOM_PAUSE, differ = false;
	duration longest = 0;

	if (!is_pause && symptom != SYMPTOM_SLOW)
		return;
	VEC_EACH(line, &t->lines) {
		duration length = is_pause ? line->pause : line->slower;

		if (!has_symptom(line, symptom) || t->model->services[line->service].implied)
			continue;
		differ |= longest && length != longest;
		differ |= is_pause ? line->pauses_differ : line->nshards > 1;
		longest = duration_max(longest, length);
	}
	if (longest == DURATION_NONE)
		sb_add(sb, " for an unknown time");
	else
		sb_add_phrase(sb, NULL, " %s %s{time %jd}", is_pause ? "for" : "by",
		              differ ? "up to " : "", longest);
}

/* The services with a symptom, and how many of their shards have it. */
struct symptom_scope { service_ids services; uint32_t nshards, of; };

static void symptom_scope_release(struct symptom_scope *scope)
{
	vec_free(&scope->services);
}

static struct symptom_scope find_scope(const struct outcome_table *t, enum symptom symptom)
{
	struct symptom_scope scope = {.nshards = 0};
	service_ids *all = &scope.services;

	VEC_EACH(line, &t->lines) {
		if (!has_symptom(line, symptom) || t->model->services[line->service].implied)
			continue;
		scope.nshards += symptom == SYMPTOM_CUT_OFF ? line->ncut_off : line->nshards;
		if (all->len && all->at[all->len - 1] == line->service)
			continue;
		vec_push(all, line->service);
		scope.of += t->model->services[line->service].nshards;
	}
	return scope;
}

static void add_symptom(struct strbuf *sb, const struct outcome_table *t, enum symptom symptom)
{
	CLEANUP(symptom_scope_release) struct symptom_scope scope = find_scope(t, symptom);
	bool counts_shards = symptom <= SYMPTOM_CUT_OFF && scope.nshards < scope.of;
	bool many = counts_shards ? scope.nshards > 1 : scope.services.len > 1;

	if (!scope.services.len)
		return;
	if (sb->len && t->model->nshards == 1) {
		sb_add(sb, " It");
	} else {
		sb_add(sb, sb->len ? " " : "");
		if (counts_shards)
			add_shards_of(sb, t->model, &scope.services, scope.nshards);
		add_services(sb, t->model, &scope.services, verdict_limits.most_named);
	}
	sb_addf(sb, " %s", many ? symptom_words[symptom].many : symptom_words[symptom].one);
	add_duration(sb, t, symptom);
	sb_addc(sb, '.');
}

/* ---- the services that run ---- */

/*
 * The services that serve all clients with all data, and how much they have to spare. Implied
 * services are named if they are weak, but they aren't in `all`.
 */
struct survivors { service_ids all, no_spare, replica_short; size_t npaused; };

static void survivors_release(struct survivors *s)
{
	free_all(s->all.at, s->no_spare.at, s->replica_short.at);
}

/* Adds the service of the lines from `first` on, if it runs. Returns the next service's line. */
static size_t add_if_running(struct survivors *s, const struct outcome_table *t, size_t first)
{
	uint32_t service = t->lines.at[first].service;
	enum gravity worst = GRAVITY_NONE;
	bool is_hurt = false, has_paused = false;
	size_t i;

	for (i = first; i < t->lines.len && t->lines.at[i].service == service; i++) {
		const struct outcome_line *line = &t->lines.at[i];

		is_hurt |= line->damage >= DAMAGE_OVERLOAD;
		has_paused |= line->pause != 0;
		if (gravity_of(line->now) > worst)
			worst = gravity_of(line->now);
	}
	if (is_hurt)
		return i;
	if (!t->model->services[service].implied) {
		vec_push(&s->all, service);
		s->npaused += has_paused;
	}
	if (worst == GRAVITY_NO_SPARE)
		vec_push(&s->no_spare, service);
	else if (worst == GRAVITY_REPLICA_SHORT)
		vec_push(&s->replica_short, service);
	return i;
}

/* Adds "All 5 services", "The other 3 services", or the name of a single one. */
static void add_survivor_subject(struct strbuf *sb, const struct model *m, const service_ids *all)
{
	bool begins = sb->len > 0; /* otherwise it follows a colon */

	if (all->len == 1)
		sb_add_name_of_service(sb, m, all->at[0]);
	else if (all->len < count_own_services(m))
		sb_addf(sb, "%s other %zu services", begins ? "The" : "the", all->len);
	else if (all->len == 2)
		sb_addf(sb, "%s services", begins ? "Both" : "both");
	else
		sb_addf(sb, "%s %zu services", begins ? "All" : "all", all->len);
}

/* Adds ", with no spare left", or ", but db has no spare left". */
static void add_reserves(struct strbuf *sb, const struct model *m, const struct survivors *s)
{
	const service_ids *weak = s->no_spare.len ? &s->no_spare : &s->replica_short;
	const char *what = s->no_spare.len ? "no spare left" : "fewer replicas";
	size_t own = 0;

	VEC_EACH(service, weak)
		own += !m->services[*service].implied;
	if (own == s->all.len) {
		sb_addf(sb, ", with %s", what);
	} else if (weak->len) {
		sb_add(sb, ", but ");
		add_services(sb, m, weak, verdict_limits.most_named);
		sb_addf(sb, " %s %s", weak->len == 1 ? "has" : "have", what);
	}
}

/* Returns whether the services that paused are exactly those that run now. */
static bool have_only_survivors_paused(const struct outcome_table *t, const struct survivors *s)
{
	CLEANUP(symptom_scope_release) struct symptom_scope paused = find_scope(t, SYMPTOM_PAUSE);

	return s->npaused && s->npaused == s->all.len && s->npaused == paused.services.len;
}

static void add_survivors(struct strbuf *sb, const struct outcome_table *t,
                          const struct survivors *s)
{
	/* "the other services" would exclude those that were just named for their pause */
	const bool some_were_named = s->npaused && !have_only_survivors_paused(t, s) &&
	                             s->all.len < count_own_services(t->model);

	sb_add(sb, sb->len ? " " : "");
	if (sb->len && count_own_services(t->model) == 1)
		sb_add(sb, "It");
	else if (some_were_named)
		add_services(sb, t->model, &s->all, verdict_limits.most_named);
	else
		add_survivor_subject(sb, t->model, &s->all);
	if (have_only_survivors_paused(t, s)) {
		sb_add(sb, " paused");
		add_duration(sb, t, SYMPTOM_PAUSE);
		sb_add(sb, " and");
	}
	sb_addf(sb, " %s running%s", is_or_are(s->all.len), s->npaused ? " now" : "");
	add_reserves(sb, t->model, s);
	sb_addc(sb, '.');
}

void sb_add_verdict(struct strbuf *sb, const struct outcome_table *t)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(survivors_release) struct survivors running = {.npaused = 0};

	for (size_t i = 0; i < t->lines.len;)
		i = add_if_running(&running, t, i);
	sb_add_outages(&text, &t->replicas, verdict_limits);
	for (enum symptom symptom = 0; symptom < SYMPTOMS; symptom++)
		if (symptom != SYMPTOM_PAUSE || !have_only_survivors_paused(t, &running))
			add_symptom(&text, t, symptom);
	if (running.all.len)
		add_survivors(&text, t, &running);
	sb_add(sb, text.len ? sb_text(&text) : "there are no services with replicas.");
}
