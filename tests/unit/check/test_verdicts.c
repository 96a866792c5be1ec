/*
 * Compares the result of each requirement, and the exit status of `check`, with trying each
 * failure and counting replicas, for random placements of the built-in systems.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "check/requirement_results.h"
#include "lib/estates.h"
#include "reference/each_failure.h"
#include "words/requirement_words.h"

#define SEED 20270301u
#define MAX_ITEMS 12u /* requirements of a service */
#define MISSED_CODES "FL101 FL102 FL103 FL104 FL201 FL202 FL204 FL206 FL301 FL302 "
#define BROKEN_CODES "FL203 FL404 " /* even without a failure */

/* ---- anti-affinity, by counting ---- */

/* ANSWER_OPEN: the file doesn't say enough about where the copies are. */
enum counted_answer { ANSWER_MET, ANSWER_OPEN, ANSWER_MISSED };

static bool is_at_level(const struct model *m, place_id p, uint8_t level)
{
	if (p < m->ndomains)
		return m->domains[p].level == level;
	return level == LEVEL_SHARED && !m->shared[p - m->ndomains].apart && !place_is_external(m, p);
}

static uint32_t count_replicas_in(const struct model *m, uint32_t shard, place_id p)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		n += shard_roles(m, shard)[i] != ROLE_BACKUP && place_covers(m, p, shard_places(m, shard)[i]);
	return n;
}

/* Returns whether each replica is on a node, and has a copy. */
static bool has_known_copies(const struct model *m, const struct service *sv)
{
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		ARRAY_EACH(d, shard_places(m, shard), shard_size(m, shard))
			if (m->domains[*d].level != ESTATE_NODE || shard_copies(m, shard) < shard_size(m, shard))
				return false;
	return true;
}

/* Divides a shard among the domains of a level in the smallest wider domain that contains it. */
static uint32_t even_share(const struct model *m, uint32_t shard, uint8_t level)
{
	const uint32_t replicas = count_replicas_in(m, shard, ROOT);
	domain_id around = ROOT;
	uint32_t domains = 0;

	for (domain_id d = 1; d < m->ndomains; d++)
		if (m->domains[d].level < level && count_replicas_in(m, shard, d) == replicas)
			around = d;
	for (domain_id d = around + 1; d < m->domains[around].end; d++)
		domains += m->domains[d].level == level;
	return domains ? (replicas + domains - 1) / domains : replicas;
}

/* Returns whether one learner beside a voter is all that exceeds a limit, as during a migration. */
static bool has_only_joining_learner(const struct model *m, uint32_t shard, uint8_t level,
                                     uint32_t limit)
{
	uint32_t excess = 0, with_votes = 0;
	bool joins = false;

	for (place_id p = 1; p < m->ndomains + m->nshared; p++) {
		const uint32_t n = is_at_level(m, p, level) ? count_replicas_in(m, shard, p) : 0;
		bool votes = false, learns = false;

		for (uint32_t i = 0; n && i < shard_size(m, shard); i++) {
			const bool is_here = place_covers(m, p, shard_places(m, shard)[i]);

			votes |= is_here && role_info[shard_roles(m, shard)[i]].votes;
			learns |= is_here && shard_roles(m, shard)[i] == ROLE_LEARNER;
		}
		with_votes += votes;
		excess += n - MIN(n, limit);
		joins |= n > limit && votes && learns;
	}
	return excess == 1 && joins && with_votes >= 3;
}

static bool breaks_spread(const struct model *m, uint32_t shard, const struct spread_requirement *rule)
{
	uint32_t most = 0, domains = 0;

	for (place_id p = 1; p < m->ndomains + m->nshared; p++) {
		const uint32_t n = is_at_level(m, p, rule->level) ? count_replicas_in(m, shard, p) : 0;

		most = MAX(most, n);
		domains += n > 0;
	}
	if (rule->kind == SPREAD_AT_LEAST)
		return domains < rule->count;
	const uint32_t limit = rule->kind == SPREAD_EVEN ? even_share(m, shard, rule->level) :
	                                                   rule->count;

	return most > limit && !has_only_joining_learner(m, shard, rule->level, limit);
}

static enum counted_answer count_spread(const struct model *m, const struct service *sv,
                                        const struct spread_requirement *rule)
{
	if (!has_known_copies(m, sv) || (rule->kind == SPREAD_EVEN && rule->level == LEVEL_SHARED))
		return ANSWER_OPEN;
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (breaks_spread(m, shard, rule))
			return ANSWER_MISSED;
	return ANSWER_MET;
}

static bool has_replica_in(const struct model *m, const struct service *sv, place_id p)
{
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (count_replicas_in(m, shard, p))
			return true;
	return false;
}

static enum counted_answer count_apart(const struct model *m, const struct service *sv,
                                       const struct apart_requirement *rule)
{
	const struct service *other = &m->services[rule->other];

	if (!has_known_copies(m, sv) || !has_known_copies(m, other))
		return ANSWER_OPEN;
	for (place_id p = 1; p < m->ndomains + m->nshared; p++)
		if (is_at_level(m, p, rule->level) && has_replica_in(m, sv, p) && has_replica_in(m, other, p))
			return ANSWER_MISSED;
	return ANSWER_MET;
}

/* ---- all requirements, the slow way ---- */

struct expected_service {
	enum counted_answer of[MAX_ITEMS]; /* by item, as in struct requirement_result */
	bool only_needs_person[MAX_ITEMS]; /* it is met if a recovery by hand can take any time */
	uint32_t n;
	duration rpo, rto; /* in all required failures */
	bool has_error;    /* it misses a requirement for more than some clients */
};

static void expect(struct expected_service *x, enum counted_answer answer)
{
	x->of[x->n++] = answer;
	x->has_error |= answer == ANSWER_MISSED;
}

/* Returns whether the clients in some domain lack a local quorum before anything fails. */
static bool strands_from_the_start(const struct state *healthy, uint32_t service,
                                   const struct survive_requirement *requirement)
{
	const struct model *m = engine_model(state_engine(healthy));
	const struct service *sv = &m->services[service];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome *o = state_outcome(healthy, shard);

		if (shard_size(m, shard) >= requirement->min_replicas &&
		    ((requirement->targets[TARGET_WRITES] && o->unserved_writes) ||
		     (requirement->targets[TARGET_READS] && o->unserved_reads)))
			return true;
	}
	return false;
}

static void expect_survival(struct state *s, uint32_t service,
                            const struct survive_requirement *requirement, struct expected_service *x)
{
	const struct worst_case worst = worst_case_of(s, service, requirement);
	bool misses = false, strands = false, misses_with_person = false;

	for (enum target t = 0; t < TARGETS; t++) {
		misses |= requirement->targets[t] && worst.misses[t];
		misses_with_person |= requirement->targets[t] && worst.misses_with_person[t];
		strands |= requirement->targets[t] && worst.strands[t];
	}
	expect(x, misses ? ANSWER_MISSED : ANSWER_MET);
	x->only_needs_person[x->n - 1] = misses && !misses_with_person;
	if (strands || strands_from_the_start(s, service, requirement))
		x->of[x->n - 1] = ANSWER_MISSED;
	x->rpo = is_longer_than(worst.rpo, x->rpo) ? worst.rpo : x->rpo;
	x->rto = is_longer_than(worst.rto, x->rto) ? worst.rto : x->rto;
}

static struct expected_service judge_slowly(const struct loaded_estate *l, uint32_t service)
{
	const struct service *sv = &l->m->services[service];
	struct state *s = state_new(l->engine);
	struct expected_service x = {.n = 0};

	ARRAY_EACH(rule, sv->spread, sv->nspread)
		expect(&x, count_spread(l->m, sv, rule));
	ARRAY_EACH(rule, sv->apart, sv->napart)
		expect(&x, count_apart(l->m, sv, rule));
	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		expect_survival(s, service, requirement, &x);
	if (sv->rpo.set)
		expect(&x, is_longer_than(x.rpo, sv->rpo.limit) ? ANSWER_MISSED : ANSWER_MET);
	if (sv->rto.set)
		expect(&x, is_longer_than(x.rto, sv->rto.limit) ? ANSWER_MISSED : ANSWER_MET);
	state_free(s);
	return x;
}

/* ---- what check says ---- */

struct checked_estate {
	uint64_t seed;
	struct rng rng;
	struct estate estate;
	struct loaded_estate l;
	struct diag_list findings;
	struct requirement_results results;
};

static void begin_case(struct checked_estate *c, uint64_t seed)
{
	*c = (struct checked_estate){.seed = seed, .rng = rng_seeded(seed)};
}

static void run_check(struct checked_estate *c)
{
	struct analysis *a = analysis_new(c->l.engine);

	requirement_results_begin(&c->results, c->l.m);
	check_requirements(a, CHECK_EACH_SHARD, NULL, &c->findings, &c->results);
	analysis_free(a);
}

static void end_case(struct checked_estate *c)
{
	requirement_results_release(&c->results);
	diag_release(&c->findings);
	loaded_estate_release(&c->l);
}

static enum requirement_status status_of(const struct checked_estate *c, uint32_t service, uint32_t item)
{
	return requirement_result_of(&c->results, service, item)->status;
}

static _Noreturn void fail_item(const struct checked_estate *c, uint32_t service, uint32_t item,
                                const char *what)
{
	const struct requirement_result *r = requirement_result_of(&c->results, service, item);
	struct strbuf text = {0};

	sb_add_checked_requirement(&text, c->l.m, r);
	estate_fail(&c->l, c->seed, "s%u, %s: %s (check: %s)", service, sb_text(&text), what,
	            r->reason ? r->reason : "met");
}

/* `codes` is a list such as "FL201 FL202". NO_SERVICE stands for any. */
static bool has_finding(const struct checked_estate *c, uint32_t service, const char *codes)
{
	const struct model *m = c->l.m;

	DIAG_EACH(d, &c->findings)
		if (strstr(codes, d->code) &&
		    (service == NO_SERVICE ||
		     (d->service && !strcmp(d->service, str_text(m->strings, m->services[service].name)))))
			return true;
	return false;
}

/* Returns whether a finding says why a requirement that no failure misses still isn't confirmed. */
static bool explains_doubt(const struct checked_estate *c, uint32_t service)
{
	DIAG_EACH(d, &c->findings) /* these can be about a dependency */
		if (d->severity == SEVERITY_WARNING && strstr("FL408 FL449 FL451", d->code))
			return true;
	return has_finding(c, NO_SERVICE, "FL205") ||
	       has_finding(c, service, BROKEN_CODES "FL105 FL409 FL410 FL422 FL424 FL430");
}

/* ---- results and exit statuses ---- */

struct verdict_counts { uint32_t met, missed; };

static void compare_service(const struct checked_estate *c, uint32_t service, struct verdict_counts *counts)
{
	const struct service *sv = &c->l.m->services[service];
	struct expected_service x = judge_slowly(&c->l, service);
	bool is_any_missed = false;

	/* times mean nothing for a service that is broken from the start */
	for (uint32_t item = x.n - sv->rpo.set - sv->rto.set; item < x.n; item++)
		if (has_finding(c, service, BROKEN_CODES))
			x.of[item] = ANSWER_OPEN;

	for (uint32_t item = 0; item < x.n; item++) {
		const enum requirement_status status = status_of(c, service, item);

		if (x.of[item] == ANSWER_MISSED && status != REQUIREMENT_MISSED &&
		    !(status == REQUIREMENT_UNCERTAIN && has_finding(c, service, BROKEN_CODES)))
			fail_item(c, service, item, "it is missed");
		/* tests/properties/passes/reboots.py tries the other roles */
		if (x.of[item] == ANSWER_MET && status == REQUIREMENT_MISSED &&
		    !requirement_result_of(&c->results, service, item)->is_with_other_roles)
			fail_item(c, service, item, "nothing misses it");
		if (status == REQUIREMENT_UNCERTAIN && !explains_doubt(c, service))
			fail_item(c, service, item, "no finding says why it is in doubt");
		is_any_missed |= status == REQUIREMENT_MISSED;
		counts->met += status == REQUIREMENT_MET;
		counts->missed += status == REQUIREMENT_MISSED;
	}
	if (has_finding(c, service, MISSED_CODES) && !is_any_missed)
		estate_fail(&c->l, c->seed, "s%u has an error, but meets its requirements", service);
	if (is_any_missed && !has_finding(c, service, MISSED_CODES BROKEN_CODES))
		estate_fail(&c->l, c->seed, "s%u misses a requirement without a finding", service);
	if (x.has_error && !c->findings.errors)
		estate_fail(&c->l, c->seed, "s%u misses a requirement, but the exit status is 0", service);
}

/* Returns a limit that a time just meets, or just misses. */
static void set_limit_near(char text[ESTATE_TEXT], const char *key, duration time, struct rng *r)
{
	if (*text && time && time != DURATION_NONE)
		snprintf(text, ESTATE_TEXT, "%s: %lldus", key, (long long)time - rng_below(r, 2));
}

/* Random limits would hardly ever be at the edge. */
static void tighten_limits(struct checked_estate *c)
{
	for (uint32_t service = 0; service < c->estate.nservices; service++) {
		const struct expected_service x = judge_slowly(&c->l, service);

		set_limit_near(c->estate.keys[service][ESTATE_RPO], "rpo", x.rpo, &c->rng);
		set_limit_near(c->estate.keys[service][ESTATE_MAY_LOSE], "may_lose", x.rpo, &c->rng);
		set_limit_near(c->estate.keys[service][ESTATE_RTO], "rto", x.rto, &c->rng);
	}
	loaded_estate_release(&c->l);
	assert_true(estate_load(&c->estate, &c->l));
}

static void requirements__are_missed_if_and_only_if_some_failure_misses_them(void **state)
{
	const uint32_t cases = random_cases(8000);
	struct verdict_counts counts = {0};

	(void)state;
	for (uint32_t i = 0; i < cases; i++) {
		struct checked_estate c;

		begin_case(&c, first_seed(SEED) + i);
		estate_load_random(&c.estate, &c.rng, &c.l);
		if (rng_percent(&c.rng, 40))
			tighten_limits(&c);
		run_check(&c);
		for (uint32_t service = 0; service < c.estate.nservices; service++)
			compare_service(&c, service, &counts);
		end_case(&c);
	}
	assert_true(cases_are_overridden() || (counts.met > cases && counts.missed > cases));
}

/* ---- doubts ---- */

/* Expects that no required failure or time is confirmed that the other estate misses. Counts these. */
static uint32_t compare_with_worse(const struct checked_estate *c, const struct loaded_estate *worse)
{
	uint32_t doubted = 0;

	for (uint32_t service = 0; service < c->estate.nservices; service++) {
		const struct expected_service x = judge_slowly(worse, service);
		/* the `rto` is the last item */
		const bool misses_rto = worse->m->services[service].rto.set &&
		                        status_of(c, service, x.n - 1) == REQUIREMENT_MISSED;

		for (uint32_t item = service_count_anti_affinity(&worse->m->services[service]); item < x.n; item++) {
			const bool is_too_slow_anyway = misses_rto && x.only_needs_person[item];

			if (x.of[item] == ANSWER_MISSED &&
			    status_of(c, service, item) < REQUIREMENT_UNCERTAIN && !is_too_slow_anyway)
				fail_item(c, service, item, "it is missed if the doubt comes true");
			doubted += x.of[item] == ANSWER_MISSED && status_of(c, service, item) == REQUIREMENT_UNCERTAIN;
		}
	}
	return doubted;
}

static bool names_own_doubt(const struct checked_estate *c)
{
	DIAG_EACH(d, &c->findings)
		for (const char **why = d->details; why && *why; why++)
			if (!strcmp(d->code, "FL430") && strstr(*why, "nobody has looked"))
				return true;
	return false;
}

static bool never_accepts_writes(const struct loaded_estate *l, uint32_t service)
{
	struct state *healthy = state_new(l->engine);
	struct summary now;

	state_service_summary(healthy, service, &now);
	state_free(healthy);
	return now.flags & STOP_FLAGS;
}

static bool misses_anything(const struct checked_estate *c, const struct loaded_estate *worse)
{
	for (uint32_t service = 0; service < c->estate.nservices; service++) {
		const struct expected_service x = judge_slowly(worse, service);

		for (uint32_t item = 0; item < x.n; item++)
			if (x.of[item] == ANSWER_MISSED)
				return true;
		if (worse->m->services[service].rto.set && never_accepts_writes(worse, service))
			return true;
	}
	return false;
}

static void a_doubt_about_a_setting__leaves_open_what_that_setting_misses(void **state)
{
	const uint32_t cases = random_cases(4000);
	uint32_t doubted = 0;

	(void)state;
	for (uint32_t i = 0; i < cases; i++) {
		CLEANUP(loaded_estate_release) struct loaded_estate worse = {0};
		struct checked_estate c;
		struct estate other;

		begin_case(&c, first_seed(SEED) + i);
		estate_make(&c.estate, &c.rng);
		estate_doubt_setting(&c.estate, &c.rng, &other);
		if (!estate_load_with_doubt(&c.estate, &other, &c.l, &worse))
			continue;
		run_check(&c);
		doubted += compare_with_worse(&c, &worse);
		if (names_own_doubt(&c) && !misses_anything(&c, &worse))
			estate_fail(&c.l, c.seed, "the doubt is reported, but changes no result");
		end_case(&c);
	}
	assert_true(cases_are_overridden() || doubted > cases / 50);
}

/* Quorums and copies that count by zone would change with the location, too. */
static bool counts_by_zone(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices) {
		bool is_used[MAX_LEVELS + 1];

		service_levels(sv, is_used);
		if (is_used[ESTATE_ZONE] || sv->implied || !has_known_copies(m, sv))
			return true;
	}
	return false;
}

static void a_machine_of_unknown_location__leaves_open_what_any_location_misses(void **state)
{
	static const char *const zones[] = {"a", "b", "c"};
	const uint32_t cases = random_cases(3000);
	uint32_t doubted = 0;

	(void)state;
	for (uint32_t i = 0; i < cases; i++) {
		struct checked_estate c;

		begin_case(&c, first_seed(SEED) + i);
		estate_make(&c.estate, &c.rng);
		c.estate.zone_of_x1 = "unknown";
		if (!estate_load(&c.estate, &c.l))
			continue;
		run_check(&c);
		ARRAY_EACH(zone, zones, counts_by_zone(c.l.m) ? 0 : COUNT_OF(zones)) {
			CLEANUP(loaded_estate_release) struct loaded_estate located = {0};

			c.estate.zone_of_x1 = *zone;
			if (estate_load(&c.estate, &located))
				doubted += compare_with_worse(&c, &located);
		}
		end_case(&c);
	}
	assert_true(cases_are_overridden() || doubted > cases / 100);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(requirements__are_missed_if_and_only_if_some_failure_misses_them),
		cmocka_unit_test(a_doubt_about_a_setting__leaves_open_what_that_setting_misses),
		cmocka_unit_test(a_machine_of_unknown_location__leaves_open_what_any_location_misses),
	};

	cmocka_set_test_filter(getenv("FAULTLINE_TEST"));
	return cmocka_run_group_tests(tests, NULL, NULL);
}
