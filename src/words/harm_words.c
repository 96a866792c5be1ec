/* harm_words - the question of `can`, and the reasons for a no. */
#include "words/harm_words.h"

#include <string.h>

#include "analysis/situation.h"
#include "base/bisect.h"
#include "base/prose.h"
#include "words/forecast.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/situation_words.h"
#include "words/unit_words.h"
#include "words/why_words.h"

#define PLACES_NAMED 3u
#define SERVICES_NAMED 3u

const char *const harm_keys[SHARD_HARMS] = {
	[HARM_HEADROOM] = "headroom", [HARM_REPAIR] = "repair", [HARM_UNUSABLE] = "unusable",
	[HARM_PARTIAL] = "partial", [HARM_PAUSE] = "pause", [HARM_READS] = "reads",
	[HARM_WRITES] = "writes", [HARM_RECENT_WRITES] = "recent-writes", [HARM_DATA] = "data",
};

static const struct { const char *one, *many; } predicates[SHARD_HARMS] = {
	[HARM_HEADROOM] = {"would not survive", "would not survive"},
	[HARM_REPAIR] = {"is down already and would lose another replica",
	                 "are failing already and would lose another replica"},
	[HARM_UNUSABLE] = {"can't work as configured", "can't work as configured"},
	[HARM_PARTIAL] = {"would serve only some clients", "would serve only some clients"},
	[HARM_PAUSE] = {"would pause writes", "would pause writes"},
	[HARM_READS] = {"would stop answering reads", "would stop answering reads"},
	[HARM_WRITES] = {"would stop accepting writes", "would stop accepting writes"},
	[HARM_RECENT_WRITES] = {"could lose recent writes", "could lose recent writes"},
	[HARM_DATA] = {"would go offline with all its data", "would go offline with all their data"},
};

/* For further services with the same harm. */
static const char *const also_predicates[SHARD_HARMS] = {
	[HARM_HEADROOM] = "wouldn't either",
	[HARM_REPAIR] = "would also lose a replica while failing",
	[HARM_UNUSABLE] = "can't either",
	[HARM_PARTIAL] = "would also lose some clients",
	[HARM_PAUSE] = "would also pause",
	[HARM_READS] = "would also stop answering reads",
	[HARM_WRITES] = "would also stop",
	[HARM_RECENT_WRITES] = "could also lose recent writes",
	[HARM_DATA] = "would also go offline",
};

/* As users rank them: an outage comes before the loss of recent writes. */
static const enum shard_harm worst_first[] = {
	HARM_DATA, HARM_WRITES, HARM_READS, HARM_PARTIAL, HARM_RECENT_WRITES, HARM_PAUSE,
	HARM_UNUSABLE, HARM_REPAIR, HARM_HEADROOM,
};

typedef VEC(uint32_t) id_list;

/* ---- the question ---- */

/* Adds the places that the step has with a verb. Returns their number. */
static size_t add_places_with(struct strbuf *sb, const struct model *m, const struct step *step,
                              enum verb verb)
{
	CLEANUP(vec_release) id_list places = {0};

	ARRAY_EACH(a, step->actions, step->nactions)
		if (a->verb == verb)
			vec_push(&places, a->place);
	sb_add_list_of(sb, m, places.at, places.len, PLACES_NAMED, sb_add_place);
	return places.len;
}

static const char *participle(enum verb verb)
{
	return verb == VERB_DRAIN ? "drained" : "killed";
}

void sb_add_question(struct strbuf *sb, const struct maintenance_question *q, bool can)
{
	const struct model *m = engine_model(state_engine(q->start));
	const enum verb verb = q->step->actions[0].verb;
	const enum verb other = verb == VERB_DRAIN ? VERB_KILL : VERB_DRAIN;
	const size_t n = add_places_with(sb, m, q->step, verb);

	sb_addf(sb, " %s be %s", can ? "can" : "can't", participle(verb));
	if (n < q->step->nactions) {
		sb_add(sb, " with ");
		add_places_with(sb, m, q->step, other);
		sb_addf(sb, " %s", participle(other));
	} else if (n > 1) {
		sb_add(sb, " together");
	}
}

/* ---- sets of shards ---- */

/* Returns how many shards at the start of a list are of the same service. */
static size_t count_of_first_service(const struct model *m, const uint32_t *shards, size_t n)
{
	const uint32_t service = model_service_of(m, shards[0]);
	size_t same = 1;

	while (same < n && model_service_of(m, shards[same]) == service)
		same++;
	return same;
}

/* Adds "orders-3", or "partition pay-0 of kafka" if the name doesn't tell the service. */
static void add_shard(struct strbuf *sb, const struct model *m, uint32_t shard)
{
	const uint32_t service = model_service_of(m, shard);
	const struct service *sv = &m->services[service];
	const char *owner = str_text(m->strings, sv->name);
	const char *name = str_text(m->strings, m->shards[shard].name);

	if (sv->nshards == 1 || !strncmp(name, owner, strlen(owner))) {
		sb_add_name_of_shard(sb, m, shard);
		return;
	}
	sb_add_unit(sb, sv, false);
	sb_add_phrase(sb, m, " {shard %u} of {service %u}", shard, service);
}

/* Adds `n` shards of one service, starting with `first`. Returns whether that is a plural. */
static bool add_shards_of_service(struct strbuf *sb, const struct model *m, uint32_t first,
                                  size_t n)
{
	const uint32_t service = model_service_of(m, first);
	const struct service *sv = &m->services[service];

	if (n == 1) {
		add_shard(sb, m, first);
		return false;
	}
	if (n < sv->nshards)
		sb_addf(sb, "%zu of %u ", n, sv->nshards);
	else
		sb_addf(sb, n == 2 ? "both " : "all %zu ", n);
	sb_add_unit(sb, sv, true);
	sb_add_phrase(sb, m, " of {service %u}", service);
	return true;
}

static size_t count_services(const struct model *m, const uint32_t *shards, size_t n)
{
	size_t services = 0;

	for (size_t i = 0; i < n; i += count_of_first_service(m, shards + i, n - i))
		services++;
	return services;
}

bool sb_add_shard_set(struct strbuf *sb, const struct model *m, const uint32_t *shards, size_t n)
{
	const size_t services = count_services(m, shards, n);
	const size_t named = services <= SERVICES_NAMED ? services : SERVICES_NAMED - 1;
	bool is_plural = services > 1;
	size_t at = 0;

	for (size_t i = 0; i < named; i++) {
		const size_t same = count_of_first_service(m, shards + at, n - at);

		if (i)
			sb_add(sb, i + 1 == services ? " and " : ", ");
		is_plural |= add_shards_of_service(sb, m, shards[at], same);
		at += same;
	}
	if (named < services)
		sb_addf(sb, " and %zu more services", services - named);
	return is_plural;
}

/* ---- reasons ---- */

void sb_add_why_harmed(struct strbuf *sb, const struct state *after, const struct harmed_shard *h)
{
	CLEANUP(shard_why_release) struct shard_why why = explain_shard(after, h->shard);
	const bool is_about_either = h->harm == HARM_PARTIAL || h->harm == HARM_UNUSABLE;
	const bool lacks_writes = why.outcome.writes != ANSWER_YES;

	if (h->harm == HARM_WRITES || (lacks_writes && (is_about_either || h->harm == HARM_REPAIR)))
		why_write(sb, &why);
	else if (h->harm == HARM_READS || is_about_either)
		why_read(sb, &why);
	else if (h->harm == HARM_RECENT_WRITES || h->harm == HARM_DATA)
		why_data(sb, &why);
	else if (h->harm == HARM_PAUSE)
		why_rto(sb, why.model, h->shard, &why.outcome);
}

static struct situation find_situation(const struct state *s, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why why = explain_shard(s, shard);

	return situation_of(s, &why);
}

/* Adds "no quorum: 1 up, needs 2". Returns false if it takes more to explain the outage. */
static bool add_plain_cause(struct strbuf *sb, const struct state *after, uint32_t shard)
{
	const struct model *m = engine_model(state_engine(after));
	const struct situation now = find_situation(after, shard);
	const struct quorum_count *count = &now.quorum;
	const bool lacks_primary = count->unit == UNIT_PRIMARY && !count->up;

	if (now.waits_for != NO_SERVICE || count->margin != QUORUM_LOST)
		return false;
	if (shard_size(m, shard) == 1) {
		sb_add_phrase(sb, m, "it runs only on {place %u}", shard_places(m, shard)[0]);
	} else if (count->unit == UNIT_INSTANCES) {
		sb_add(sb, "no instance would be left");
	} else if (count->unit == UNIT_VOTES || count->unit == UNIT_IN_SYNC) {
		sb_add(sb, count->unit == UNIT_VOTES ? "no quorum: " : "");
		sb_add_quorum_cell(sb, &(struct row_facts){.model = m, .now = &now}, WORDING_FULL);
	} else if (lacks_primary && !count->standbys) {
		sb_add(sb, "its primary would be down, with no standby left");
	} else if (lacks_primary && now.outcome.rto_parts & 1u << RTO_OPERATOR) {
		sb_add(sb, "its primary would be down, and failover is manual");
	} else {
		return false;
	}
	return true;
}

/* Adds the reason in parentheses. `is_example`: the shard stands for several, and is named. */
static void add_reason(struct strbuf *sb, const struct state *after, const struct harmed_shard *h,
                       bool is_example)
{
	CLEANUP(sb_release) struct strbuf reason = {0};
	const bool is_outage = h->harm == HARM_WRITES || h->harm == HARM_REPAIR;

	if (!is_outage || !add_plain_cause(&reason, after, h->shard))
		sb_add_why_harmed(&reason, after, h);
	if (is_example)
		sb_add_phrase(sb, engine_model(state_engine(after)), ", for example {shard %u}", h->shard);
	if (reason.len)
		sb_addf(sb, " (%s)", sb_text(&reason));
}

/* ---- consequences ---- */

/* Returns the harm to name first: a shard that may lose recent writes often stops, too. */
static enum shard_harm leading_harm(const struct maintenance_question *q,
                                    const struct maintenance_answer *a,
                                    const struct harmed_shard *h)
{
	const enum answer was = state_outcome(q->start, h->shard)->writes;
	const enum answer is = state_outcome(a->after, h->shard)->writes;

	if (h->harm != HARM_RECENT_WRITES || is <= was)
		return h->harm;
	return is == ANSWER_PARTIAL ? HARM_PARTIAL : HARM_WRITES;
}

static bool harms_own_service(const struct maintenance_answer *a)
{
	const struct model *m = engine_model(state_engine(a->after));

	VEC_EACH(h, &a->harmed)
		if (!m->services[model_service_of(m, h->shard)].implied)
			return true;
	return false;
}

/* The shards with the same leading harm. */
struct consequence {
	enum shard_harm harm;
	id_list named;  /* those of one service, which has the harm by itself if any has */
	id_list others;
	id_list losing; /* those of both lists that stop, and may also lose recent writes */
};

static void consequence_release(struct consequence *c)
{
	free_all(c->named.at, c->others.at, c->losing.at);
}

/* Returns the first service whose harm doesn't come from another one, or else the first. */
static uint32_t choose_service(const struct state *after, const id_list *shards)
{
	const struct model *m = engine_model(state_engine(after));

	for (size_t i = 0; i < shards->len;) {
		const uint32_t shard = shards->at[i];

		if (!state_outcome(after, shard)->wait.length &&
		    find_situation(after, shard).waits_for == NO_SERVICE)
			return model_service_of(m, shard);
		i += count_of_first_service(m, shards->at + i, shards->len - i);
	}
	return model_service_of(m, shards->at[0]);
}

static struct consequence find_consequence(const struct maintenance_question *q,
                                           const struct maintenance_answer *a, enum shard_harm harm)
{
	const struct model *m = engine_model(state_engine(a->after));
	CLEANUP(vec_release) id_list all = {0};
	const bool has_own = harms_own_service(a);
	struct consequence c = {.harm = harm};

	VEC_EACH(h, &a->harmed) {
		if (leading_harm(q, a, h) != harm)
			continue;
		if (has_own && is_inside_of_replicas(m, model_service_of(m, h->shard)))
			continue;
		vec_push(&all, h->shard);
		if (h->harm != harm)
			vec_push(&c.losing, h->shard);
	}
	if (!all.len)
		return c;
	vec_sort(&all, by_number);
	const uint32_t service = choose_service(a->after, &all);
	VEC_EACH(shard, &all) {
		id_list *list = model_service_of(m, *shard) == service ? &c.named : &c.others;

		vec_push(list, *shard);
	}
	return c;
}

/* The first of some shards with the longest pause. */
struct longest_pause { uint32_t shard; duration length; bool others_are_shorter; };

static struct longest_pause find_longest_pause(const struct state *after, const id_list *shards)
{
	struct longest_pause found = {shards->at[0], state_outcome(after, shards->at[0])->rto, false};

	VEC_EACH(shard, shards) {
		const duration pause = state_outcome(after, *shard)->rto;

		found.others_are_shorter |= pause != found.length;
		if (duration_max(pause, found.length) != found.length) {
			found.shard = *shard;
			found.length = pause;
		}
	}
	return found;
}

static void add_length(struct strbuf *sb, const struct longest_pause *pause)
{
	if (pause->length == DURATION_NONE)
		sb_add(sb, " until somebody intervenes");
	else
		sb_add_phrase(sb, NULL, " for %s{time %jd}", pause->others_are_shorter ? "up to " : "",
		              pause->length);
}

static void add_predicate(struct strbuf *sb, const struct maintenance_question *q,
                          const struct harmed_shard *h, bool many)
{
	const struct model *m = engine_model(state_engine(q->start));
	const bool has_data = shard_semantics(m, h->shard)->min_fragments > 0;
	const struct outcome *before = state_outcome(q->start, h->shard);
	const bool serves_something = before->writes != ANSWER_NO || before->reads != ANSWER_NO;

	if (h->harm == HARM_DATA && has_chosen_machines(m, h->shard))
		sb_add(sb, "would go offline with some of the data");
	else if (h->harm == HARM_WRITES && !has_data)
		sb_add(sb, "would stop");
	else if (h->harm == HARM_REPAIR && !many && serves_something)
		sb_add(sb, "is failing already and would lose another replica");
	else if (h->harm == HARM_PAUSE && !has_data)
		sb_add(sb, "would pause");
	else
		sb_add(sb, many ? predicates[h->harm].many : predicates[h->harm].one);
	if (h->harm == HARM_HEADROOM)
		sb_add_phrase(sb, NULL, " {count %u|more failure|more failures}", q->headroom);
}

/* Adds the pause of shards that may lose recent writes and keep running. */
static void add_pause_with_loss(struct strbuf *sb, const struct longest_pause *pause)
{
	if (!pause->length || pause->length == DURATION_NONE)
		return;
	sb_add(sb, " and pause");
	add_length(sb, pause);
}

static bool is_any_readable(const struct state *s, const id_list *shards)
{
	VEC_EACH(shard, shards)
		if (is_yes_or_partial(state_outcome(s, *shard)->reads))
			return true;
	return false;
}

static void add_other_services(struct strbuf *sb, const struct state *after,
                               const struct consequence *c)
{
	if (!c->others.len)
		return;
	const struct longest_pause pause = find_longest_pause(after, &c->others);

	sb_add(sb, "; ");
	sb_add_shard_set(sb, engine_model(state_engine(after)), c->others.at, c->others.len);
	sb_addf(sb, " %s", also_predicates[c->harm]);
	if (c->harm == HARM_PAUSE)
		add_length(sb, &pause);
	else if (c->harm == HARM_WRITES && is_any_readable(after, &c->others))
		sb_add(sb, " accepting writes");
}

static void add_losses_of_stopped(struct strbuf *sb, const struct model *m,
                                  const struct consequence *c)
{
	if (!c->losing.len)
		return;
	if (!c->others.len && c->losing.len == c->named.len) {
		sb_addf(sb, ", and %s", predicates[HARM_RECENT_WRITES].one);
		return;
	}
	sb_add(sb, "; ");
	sb_add_shard_set(sb, m, c->losing.at, c->losing.len);
	sb_addf(sb, " %s", also_predicates[HARM_RECENT_WRITES]);
}

static void add_consequence(struct strbuf *sb, const struct maintenance_question *q,
                            const struct maintenance_answer *a, const struct consequence *c)
{
	const struct model *m = engine_model(state_engine(a->after));
	const struct longest_pause pause = find_longest_pause(a->after, &c->named);
	const struct harmed_shard example = {c->harm == HARM_PAUSE ? pause.shard : c->named.at[0],
	                                     c->harm};
	const bool many = add_shards_of_service(sb, m, example.shard, c->named.len);
	const bool keeps_running = is_yes_or_partial(state_outcome(a->after, pause.shard)->writes);

	sb_addc(sb, ' ');
	add_predicate(sb, q, &example, many);
	if (c->harm == HARM_PAUSE)
		add_length(sb, &pause);
	else if (c->harm == HARM_RECENT_WRITES && keeps_running)
		add_pause_with_loss(sb, &pause);
	add_reason(sb, a->after, &example, many);
	add_other_services(sb, a->after, c);
	add_losses_of_stopped(sb, m, c);
}

void sb_add_harms(struct strbuf *sb, const struct maintenance_question *q,
                  const struct maintenance_answer *a, const char *separator)
{
	const size_t start = sb->len;

	ARRAY_EACH(harm, worst_first, COUNT_OF(worst_first)) {
		CLEANUP(consequence_release) struct consequence c = find_consequence(q, a, *harm);

		if (!c.named.len)
			continue;
		sb_add(sb, sb->len > start ? separator : "");
		add_consequence(sb, q, a, &c);
		sb_addc(sb, '.');
	}
}

/* ---- under the reading of a doubt ---- */

static const char *harm_to_unlisted(const struct doubt *d, enum shard_harm harm)
{
	if (d->reading == READING_MORE)
		return d->verbs ? "the real cluster can do worse than the simulation" : "it would stop";
	if (d->reading == READING_BUDGET)
		return "the drain would never end";
	return harm == HARM_HEADROOM ? "their quorum would have too little headroom" :
	                               "they could lose their quorum";
}

void sb_add_doubted_harm(struct strbuf *sb, const struct maintenance_question *q,
                         const struct doubt *d, const struct doubted_harm *h)
{
	const struct model *m = engine_model(state_engine(q->start));

	if (h->overloaded != NO_DOMAIN) {
		sb_add_phrase(sb, m, "{place %u} would be overloaded", h->overloaded);
		return;
	}
	if (h->shard == NO_SHARD) {
		sb_add(sb, harm_to_unlisted(d, h->harm));
		return;
	}
	sb_add_name_of_shard(sb, m, h->shard);
	sb_add(sb, h->nshards == 2 ? " and 1 other " : " ");
	if (h->nshards > 2)
		sb_addf(sb, "and %u others ", h->nshards - 1);
	add_predicate(sb, q, &(struct harmed_shard){h->shard, h->harm}, h->nshards > 1);
}
