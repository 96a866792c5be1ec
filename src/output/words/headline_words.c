/* headline_words - the counts in a headline: "5 of 8 services stop, 2 lose writes" */
#include "output/words/vocabulary.h"

#include "base/mem.h"
#include "engine/state.h"
#include "model/service.h"
#include "output/words/phrases.h"
#include "output/words/unit_words.h"

struct predicate { const char *one, *many, *would; };

static const struct predicate *predicate_of(enum health c)
{
	static const struct predicate stop = {"stops", "stop", "would stop"};
	static const struct predicate predicates[HEALTH_LEVELS] = {
		[HEALTH_RUNNING] = {"keeps running", "keep running", "would keep running"},
		[HEALTH_DEGRADED] = {"keeps running", "keep running", "would keep running"},
		[HEALTH_NO_SPARE] = {"has no spare", "have no spare", "would have no spare"},
		[HEALTH_SLOW] = {"is slower", "are slower", "would be slower"},
		[HEALTH_PAUSE] = {"pauses", "pause", "would pause"},
		[HEALTH_OVERLOADED] = {"is overloaded", "are overloaded", "would be overloaded"},
		[HEALTH_CUT_OFF] = {"is cut off", "are cut off", "would be cut off"},
		[HEALTH_SOME_REQUESTS_FAIL] = {"fails some requests", "fail some requests",
		                               "would fail some requests"},
		[HEALTH_CONFLICTS] = {"has conflicts", "have conflicts", "would have conflicts"},
		[HEALTH_MAY_LOSE_WRITES] = {"may lose writes", "may lose writes", "may lose writes"},
		[HEALTH_LOST_WRITES] = {"loses writes", "lose writes", "would lose writes"},
		[HEALTH_SPLIT_BRAIN] = {"accepts writes on several sides", "accept writes on several sides",
		                        "would accept writes on several sides"},
		[HEALTH_DATA_LOST] = {"loses data", "lose data", "would lose data"},
	};

	return predicates[c].one ? &predicates[c] : &stop;
}

static void add_counted_services(struct strbuf *sb, const struct model *m,
                                 struct service_count count)
{
	if (count.n == 1)
		sb_add_name_of_service(sb, m, count.first);
	else if (count.n < count.of)
		sb_addf(sb, "%u of %u services", count.n, count.of);
	else if (count.of == 2)
		sb_add(sb, "both services");
	else
		sb_addf(sb, count.of ? "all %u services" : "%u services", count.n);
}

static const char *conjugate(const struct predicate *predicate, uint32_t n, enum mood mood)
{
	if (mood == MOOD_WOULD)
		return predicate->would;
	return n == 1 ? predicate->one : predicate->many;
}

void sb_add_services_with(struct strbuf *sb, const struct model *m, struct service_count count,
                          enum health c, enum mood mood)
{
	add_counted_services(sb, m, count);
	sb_addf(sb, " %s", conjugate(predicate_of(c), count.n, mood));
}

/* ---- the worst of all services ---- */

/* A quorum that we infer can stop while its owner runs. */
static void add_implied_to_owners(const struct model *m, shard_flags *flags)
{
	for (uint32_t v = model_count_own_services(m); v < m->nservices; v++) {
		const shard_flags of_quorum = ~(STOP_FLAGS | SHARD_DATA_OFFLINE);
		const shard_flags passed = service_is_part(&m->services[v]) ? RESERVE_FLAGS : of_quorum;

		flags[m->services[v].owner] |= flags[v] & passed & ~SHARD_WAITS;
	}
}

static uint32_t find_stopped_quorum(const struct model *m, const shard_flags *flags)
{
	for (uint32_t v = model_count_own_services(m); v < m->nservices; v++)
		if (m->services[v].quorum_name && flags[v] & STOP_FLAGS)
			return v;
	return NO_SERVICE;
}

enum { LOSS_CLAUSES = 5 };

/* One count of a headline: the services with any of some flags. */
struct clause {
	shard_flags counted; /* 0 for all services */
	const struct predicate *predicate;
	shard_flags required, excluded; /* they must also have all of these, and none of these */
};
struct clauses { struct clause at[2 + LOSS_CLAUSES]; size_t len; };

static void add_clause(struct clauses *clauses, shard_flags counted, enum health c)
{
	clauses->at[clauses->len++] = (struct clause){.counted = counted, .predicate = predicate_of(c)};
}

/* Chooses what clients notice. `all`: the flags of any service */
static void choose_outage(shard_flags all, struct clauses *ret)
{
	static const struct predicate no_reads = {"stops serving reads", "stop serving reads",
	                                          "would stop serving reads"};

	if (all & SHARD_SPLIT)
		add_clause(ret, SHARD_SPLIT, HEALTH_SPLIT_BRAIN);

	if ((all & STOP_FLAGS) == SHARD_NO_READS)
		ret->at[ret->len++] = (struct clause){.counted = SHARD_NO_READS, .predicate = &no_reads};
	else if (all & STOP_FLAGS)
		add_clause(ret, STOP_FLAGS, HEALTH_DOWN);
	else if (all & SHARD_SOME_CLIENTS && !(all & SHARD_SPLIT))
		add_clause(ret, SHARD_SOME_CLIENTS, HEALTH_SOME_REQUESTS_FAIL);
}

static void choose_lesser_flag(shard_flags all, struct clauses *ret)
{
	const enum health worst = health_of(all);
	shard_flags counted = 0;

	ARRAY_EACH(row, health_scale.rows, health_scale.nrows)
		if (row->label == worst && worst > HEALTH_DEGRADED)
			counted = row->all;
	add_clause(ret, counted, worst);
}

static bool is_counted(const struct clause *clause, shard_flags flags)
{
	if (clause->counted && !(flags & clause->counted))
		return false;
	return (flags & (clause->required | clause->excluded)) == clause->required;
}

static struct service_count count_services(const shard_flags *own, uint32_t nown,
                                           const struct clause *clause)
{
	struct service_count count = {.n = 0};

	for (uint32_t service = nown; service-- > 0;) {
		if (!is_counted(clause, own[service]))
			continue;
		count.n++;
		count.first = service;
	}
	return count;
}

/* Chooses the larger amounts first. A service counts only for its largest. */
static void choose_losses(const shard_flags *own, uint32_t nown, struct clauses *ret)
{
	static const struct predicate all_lost = {"loses all data", "lose all data", "would lose all data"};
	static const struct predicate no_copy = {
		"has no copy left", "have no copy left", "would have no copy left"};
	static const struct predicate part_lost = {
		"loses part of its data", "lose part of their data", "would lose part of the data"};
	static const struct predicate part_at_risk = {
		"may lose part of its data", "may lose part of their data", "may lose part of the data"};
	const struct clause losses[LOSS_CLAUSES] = {
		{SHARD_DATA_LOST, &all_lost, .excluded = SHARD_PART_REMAINS},
		{SHARD_DATA_OFFLINE, &no_copy, .excluded = SHARD_PART_REMAINS | SHARD_DATA_LOST},
		{SHARD_DATA_LOST, &part_lost, .required = SHARD_PART_REMAINS},
		{SHARD_DATA_OFFLINE, &part_at_risk, .required = SHARD_PART_REMAINS,
		 .excluded = SHARD_DATA_LOST},
		{SHARD_WRITES_LOST, predicate_of(HEALTH_LOST_WRITES), .excluded = NO_COPY_FLAGS},
	};

	ARRAY_EACH(clause, losses, LOSS_CLAUSES)
		if (count_services(own, nown, clause).n)
			ret->at[ret->len++] = *clause;
}

/* ---- services of which only some shards are harmed ---- */

struct headline_form {
	enum mood mood;
	const struct state *state; /* NULL: shards aren't counted */
	bool is_brief;
};

/* Returns how many shards of a service a clause is about, or 0 if that is all or unknown. */
static uint32_t count_some_shards(const struct state *s, uint32_t service,
                                  const struct clause *clause)
{
	struct summary sum;
	uint32_t n = 0;

	state_service_summary(s, service, &sum);
	if (clause->counted == STOP_FLAGS)
		n = sum.stopped;
	else if (clause->counted & sum.missing.whole_shard)
		n = sum.by_health[health_of(clause->counted)];
	return n < sum.shards ? n : 0;
}

static uint32_t count_partly_stopped(const struct state *s, const struct clause *clause)
{
	const uint32_t nown = model_count_own_services(engine_model(state_engine(s)));
	uint32_t n = 0;

	for (uint32_t service = 0; service < nown && clause->counted == STOP_FLAGS; service++)
		n += count_some_shards(s, service, clause) > 0;
	return n;
}

/*
 * Adds "stops in 2 of 3 shards", "stop (2 partly)", or else the plain predicate. 
 */
static void add_verb_with_shards(struct strbuf *sb, struct headline_form form,
                                 const struct clause *clause, struct service_count count)
{
	const struct state *s = form.state;
	const uint32_t nshards = s && count.n == 1 && !form.is_brief ?
	                             count_some_shards(s, count.first, clause) :
	                             0;

	if (nshards) {
		const struct service *sv = &engine_model(state_engine(s))->services[count.first];
		const char *of_data = clause->counted == SHARD_DATA_LOST ? "loses" : "may lose";

		sb_add_phrase(sb, NULL, "%s %u of %u {text %s}",
		              clause->counted == STOP_FLAGS ? "stops in" : of_data, nshards, sv->nshards,
		              unit_word(sv, true));
		return;
	}
	const uint32_t partly = s ? count_partly_stopped(s, clause) : 0;

	sb_add(sb, conjugate(clause->predicate, count.n, form.mood));
	if (partly == count.n && partly)
		sb_add(sb, " partly");
	else if (partly)
		sb_addf(sb, " (%u partly)", partly);
}

/* ---- the sentence ---- */

/* Adds ", 2 lose writes", ", cache loses data", or for the same service " and loses data". */
static void add_further_count(struct strbuf *sb, const struct model *m, struct service_count count,
                              struct service_count previous, const char *verb)
{
	const bool repeats_would = !strncmp(verb, "would ", strlen("would "));

	if (count.n > 1)
		sb_addf(sb, previous.n == 1 ? ", %u services %s" : ", %u %s", count.n, verb);
	else if (previous.n == 1 && previous.first == count.first)
		sb_addf(sb, " and %s", repeats_would ? verb + strlen("would ") : verb);
	else
		sb_add_phrase(sb, m, ", {service %u} %s", count.first, verb);
}

static void add_overall(struct strbuf *sb, const struct model *m, const shard_flags *flags,
                        struct headline_form form)
{
	const enum mood mood = form.mood;
	const uint32_t nown = model_count_own_services(m), quorum = find_stopped_quorum(m, flags);
	CLEANUP(free_pointer) shard_flags *own = xcalloc(m->nservices + 1ul, sizeof(*own));
	struct clauses clauses = {.len = 0};
	struct service_count previous = {.n = 0};
	shard_flags all = 0;

	if (!nown) {
		sb_add(sb, "there are no services");
		return;
	}
	memcpy(own, flags, m->nservices * sizeof(*own));
	add_implied_to_owners(m, own);
	ARRAY_EACH(of_service, own, nown)
		all |= *of_service;
	choose_outage(all, &clauses);
	choose_losses(own, nown, &clauses);
	if (quorum != NO_SERVICE && !(all & (STOP_FLAGS | SHARD_SPLIT))) {
		previous = (struct service_count){.n = 1, .first = m->services[quorum].owner};
		sb_add_phrase(sb, m, "{service %u} %s the quorum of its {text %s}", previous.first,
		              mood == MOOD_IS ? "loses" : "would lose", m->services[quorum].quorum_name);
	} else if (!clauses.len) {
		choose_lesser_flag(all, &clauses);
	}
	VEC_EACH(clause, &clauses) {
		struct service_count count = count_services(own, nown, clause);
		CLEANUP(sb_release) struct strbuf verb = {0};

		add_verb_with_shards(&verb, form, clause, count);
		if (previous.n) {
			add_further_count(sb, m, count, previous, sb_text(&verb));
		} else {
			count.of = mood == MOOD_IS ? nown : 0;
			add_counted_services(sb, m, count);
			sb_addf(sb, " %s", sb_text(&verb));
		}
		previous = count;
	}
}

void sb_add_overall(struct strbuf *sb, const struct model *m, const shard_flags *flags,
                    enum mood mood)
{
	add_overall(sb, m, flags, (struct headline_form){.mood = mood});
}

void sb_add_overall_of_state(struct strbuf *sb, const struct state *s, const shard_flags *flags,
                             bool is_brief)
{
	add_overall(sb, engine_model(state_engine(s)), flags,
	            (struct headline_form){MOOD_IS, s, is_brief});
}
