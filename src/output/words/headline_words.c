/* headline_words - the counts in a headline: "5 of 8 services stop, 2 lose writes" */
#include "output/words/vocabulary.h"

#include "base/mem.h"
#include "model/service.h"
#include "output/words/phrases.h"

struct predicate { const char *one, *many, *would; };

static const struct predicate *predicate_of(enum condition c)
{
	static const struct predicate stop = {"stops", "stop", "would stop"};
	static const struct predicate predicates[CONDITIONS] = {
		[CONDITION_RUNNING] = {"keeps running", "keep running", "would keep running"},
		[CONDITION_DEGRADED] = {"keeps running", "keep running", "would keep running"},
		[CONDITION_NO_SPARE] = {"has no spare", "have no spare", "would have no spare"},
		[CONDITION_SLOW] = {"is slower", "are slower", "would be slower"},
		[CONDITION_PAUSE] = {"pauses", "pause", "would pause"},
		[CONDITION_OVERLOADED] = {"is overloaded", "are overloaded", "would be overloaded"},
		[CONDITION_CUT_OFF] = {"is cut off", "are cut off", "would be cut off"},
		[CONDITION_SOME_REQUESTS_FAIL] = {"fails some requests", "fail some requests",
		                                  "would fail some requests"},
		[CONDITION_CONFLICTS] = {"has conflicts", "have conflicts", "would have conflicts"},
		[CONDITION_MAY_LOSE_WRITES] = {"may lose writes", "may lose writes", "may lose writes"},
		[CONDITION_LOST_WRITES] = {"loses writes", "lose writes", "would lose writes"},
		[CONDITION_SPLIT_BRAIN] = {"accepts writes on several sides", "accept writes on several sides",
		                           "would accept writes on several sides"},
		[CONDITION_DATA_LOST] = {"loses data", "lose data", "would lose data"},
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
                          enum condition c, enum mood mood)
{
	add_counted_services(sb, m, count);
	sb_addf(sb, " %s", conjugate(predicate_of(c), count.n, mood));
}

/* ---- the worst of all services ---- */

/* A quorum that we infer can stop while its owner runs. */
static void add_implied_to_owners(const struct model *m, trouble_set *troubles)
{
	for (uint32_t v = count_own_services(m); v < m->nservices; v++) {
		const trouble_set passed = is_part_of_service(&m->services[v]) ? RESERVE_TROUBLES
		                                                               : ~STOP_TROUBLES;

		troubles[m->services[v].owner] |= troubles[v] & passed & ~TROUBLE_WAITS;
	}
}

static uint32_t find_stopped_quorum(const struct model *m, const trouble_set *troubles)
{
	for (uint32_t v = count_own_services(m); v < m->nservices; v++)
		if (m->services[v].quorum_name && troubles[v] & STOP_TROUBLES)
			return v;
	return NO_SERVICE;
}

/* One count of a headline: the services with any of some troubles. */
struct clause {
	trouble_set counted; /* 0 for all services */
	const struct predicate *predicate;
};
struct clauses { struct clause at[3]; size_t len; };

static void add_clause(struct clauses *clauses, trouble_set counted, enum condition c)
{
	clauses->at[clauses->len++] = (struct clause){counted, predicate_of(c)};
}

/* Chooses what clients notice, then what is gone for good. `all`: the troubles of any service */
static void choose_outage_and_loss(trouble_set all, struct clauses *ret)
{
	static const struct predicate offline = {"has data offline", "have data offline",
	                                         "would have data offline"};

	if (all & TROUBLE_SPLIT)
		add_clause(ret, TROUBLE_SPLIT, CONDITION_SPLIT_BRAIN);

	if (all & STOP_TROUBLES)
		add_clause(ret, STOP_TROUBLES, CONDITION_DOWN);
	else if (all & TROUBLE_DATA_OFFLINE) /* in a forecast for services that have stopped already */
		ret->at[ret->len++] = (struct clause){TROUBLE_DATA_OFFLINE, &offline};
	else if (all & TROUBLE_SOME_CLIENTS && !(all & TROUBLE_SPLIT))
		add_clause(ret, TROUBLE_SOME_CLIENTS, CONDITION_SOME_REQUESTS_FAIL);

	if (all & TROUBLE_DATA_LOST)
		add_clause(ret, TROUBLE_DATA_LOST | TROUBLE_WRITES_LOST, CONDITION_DATA_LOST);
	else if (all & TROUBLE_WRITES_LOST)
		add_clause(ret, TROUBLE_WRITES_LOST, CONDITION_LOST_WRITES);
}

static void choose_lesser_trouble(trouble_set all, struct clauses *ret)
{
	const enum condition worst = condition_of(all);
	trouble_set counted = 0;

	ARRAY_EACH(row, condition_scale.rows, condition_scale.nrows)
		if (row->label == worst && worst > CONDITION_DEGRADED)
			counted = row->all;
	add_clause(ret, counted, worst);
}

static struct service_count count_services(const trouble_set *own, uint32_t nown,
                                           trouble_set counted)
{
	struct service_count count = {.n = 0};

	for (uint32_t service = nown; service-- > 0;) {
		if (counted && !(own[service] & counted))
			continue;
		count.n++;
		count.first = service;
	}
	return count;
}

/* Adds ", 2 lose writes", ", cache loses data", or for the same service " and loses data". */
static void add_further_count(struct strbuf *sb, const struct model *m, struct service_count count,
                              struct service_count previous, const struct predicate *predicate,
                              enum mood mood)
{
	const char *verb = conjugate(predicate, count.n, mood);

	if (count.n > 1)
		sb_addf(sb, previous.n == 1 ? ", %u services %s" : ", %u %s", count.n, verb);
	else if (previous.n == 1 && previous.first == count.first)
		sb_addf(sb, " and %s", mood == MOOD_WOULD ? predicate->many : verb);
	else
		sb_add_phrase(sb, m, ", {service %u} %s", count.first, verb);
}

void sb_add_overall(struct strbuf *sb, const struct model *m, const trouble_set *troubles,
                    enum mood mood)
{
	const uint32_t nown = count_own_services(m), quorum = find_stopped_quorum(m, troubles);
	CLEANUP(free_pointer) trouble_set *own = xcalloc(m->nservices + 1ul, sizeof(*own));
	struct clauses clauses = {.len = 0};
	struct service_count previous = {.n = 0};
	trouble_set all = 0;

	if (!nown) {
		sb_add(sb, "there are no services");
		return;
	}
	memcpy(own, troubles, m->nservices * sizeof(*own));
	add_implied_to_owners(m, own);
	ARRAY_EACH(of_service, own, nown)
		all |= *of_service;
	choose_outage_and_loss(all, &clauses);
	if (quorum != NO_SERVICE && !(all & (STOP_TROUBLES | TROUBLE_SPLIT))) {
		previous = (struct service_count){.n = 1, .first = m->services[quorum].owner};
		sb_add_phrase(sb, m, "{service %u} %s the quorum of its {text %s}", previous.first,
		              mood == MOOD_IS ? "loses" : "would lose", m->services[quorum].quorum_name);
	} else if (!clauses.len) {
		choose_lesser_trouble(all, &clauses);
	}
	VEC_EACH(clause, &clauses) {
		struct service_count count = count_services(own, nown, clause->counted);

		if (previous.n) {
			add_further_count(sb, m, count, previous, clause->predicate, mood);
		} else {
			count.of = mood == MOOD_IS ? nown : 0;
			add_counted_services(sb, m, count);
			sb_addf(sb, " %s", conjugate(clause->predicate, count.n, mood));
		}
		previous = count;
	}
}
