/*
 * Compares the suggested order of followers with a second implementation, which builds a model for
 * each order that it tries, and kills each domain in it.
 */
#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "advice/moves/suggest.h"
#include "lib/given.h"
#include "lib/randoms.h"

enum { ZONES = 3, MACHINES = 6, LISTS = 8, COPIES = 4, KILLS = ZONES + MACHINES };

struct case_ {
	uint64_t seed;
	uint32_t loads[MACHINES];                   /* percent */
	uint32_t nshards, copies;
	uint32_t lists[LISTS][COPIES];         /* machines, the leader first */
	const char *system, *survive;
	double most;
};

static struct case_ random_case(uint64_t seed)
{
	static const char *const systems[] = {"kafka, min_insync: 2", "kafka", "ceph"};
	static const char *const survive[] = {"[node]", "[az]", "[az, node]", "{load: {node: 80%, az: 80%}}"};
	struct rng r = rng_seeded(seed);
	struct case_ c = {.seed = seed, .nshards = 1 + rng_below(&r, LISTS), .copies = 3 + rng_below(&r, 2)};
	uint32_t requirement = rng_below(&r, 4);

	c.system = systems[rng_below(&r, 3)];
	c.survive = survive[requirement];
	c.most = requirement == 3 ? 0.8 : 1;
	for (uint32_t i = 0; i < MACHINES; i++)
		c.loads[i] = 10 * rng_below(&r, 12);
	for (uint32_t shard = 0; shard < c.nshards; shard++) {
		uint32_t machines[MACHINES] = {0, 1, 2, 3, 4, 5};

		for (uint32_t i = 0; i < c.copies; i++) {
			uint32_t other = i + rng_below(&r, MACHINES - i), chosen = machines[other];

			machines[other] = machines[i];
			machines[i] = c.lists[shard][i] = chosen;
		}
	}
	return c;
}

static void sb_add_case(struct strbuf *sb, const struct case_ *c)
{
	sb_add(sb, "faultline: 1\nlevels: [az, node]\n"
	           "topology: {a: [m0, m3], b: [m1, m4], c: [m2, m5]}\ndomains:\n");
	for (uint32_t i = 0; i < MACHINES; i++)
		sb_addf(sb, "  m%u: {load: %u%%}\n", i, c->loads[i]);
	sb_addf(sb, "services:\n  db:\n    {system: %s, survive: %s, shards: {", c->system, c->survive);
	for (uint32_t shard = 0; shard < c->nshards; shard++) {
		sb_addf(sb, "%ss%u: [", shard ? ", " : "", shard);
		for (uint32_t i = 0; i < c->copies; i++)
			sb_addf(sb, "%sm%u", i ? ", " : "", c->lists[shard][i]);
		sb_add(sb, "]");
	}
	sb_add(sb, "}}\n");
}

static struct model *model_of(const struct case_ *c)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	sb_add_case(&sb, c);
	return given_model(sb_text(&sb));
}

static uint32_t machine_number(const struct model *m, domain_id d)
{
	return (uint32_t)(str_text(m->strings, m->domains[d].name)[1] - '0');
}

/* The load of each machine after each failure that must be survived. */
struct after { double load[KILLS][MACHINES]; bool down[KILLS][MACHINES]; };

/* Returns the number of failures. */
static uint32_t kill_each(const struct case_ *c, struct after *ret)
{
	struct model *m = model_of(c);
	struct engine *e = engine_new(m);
	struct loads *l = loads_new(e);
	struct machine_load machines[1 + ZONES + MACHINES];
	uint32_t n = 0;

	for (domain_id failed = 1; failed < m->ndomains; failed++) {
		bool required = false;
		struct state *s = state_new(e);

		for (uint32_t i = 0; i < m->services[0].nload_requirements; i++)
			required |= m->services[0].load_requirements[i].level == m->domains[failed].level;
		state_step_on(s, VERB_KILL, &failed, 1);
		loads_in(l, s, machines);
		for (domain_id d = 1; d < m->ndomains && required; d++) {
			if (m->domains[d].level != 2)
				continue;
			ret->load[n][machine_number(m, d)] = machines[d].now / c->most;
			ret->down[n][machine_number(m, d)] = place_covers(m, failed, d);
		}
		n += required;
		state_free(s);
	}
	loads_free(l);
	engine_free(e);
	model_free(m);
	return n;
}

#define SMALL 1e-6

/* Returns the machine that leads a shard after a failure. */
static uint32_t next_of(const struct case_ *c, const struct after *now, uint32_t failure, uint32_t shard)
{
	uint32_t i = 0;

	while (i + 1 < c->copies && now->down[failure][c->lists[shard][i]])
		i++;
	return c->lists[shard][i];
}

/* Tries all orders that relieve a machine, and takes the best one. */
static bool relieve(struct case_ *c, const struct after *now, uint32_t nfailures, uint32_t failure,
                    uint32_t machine)
{
	double best = now->load[failure][machine];
	struct case_ changed = *c;
	bool found = false;

	for (uint32_t shard = 0; shard < c->nshards; shard++) {
		if (!now->down[failure][c->lists[shard][0]] || next_of(c, now, failure, shard) != machine)
			continue;
		uint32_t from = 1;

		while (c->lists[shard][from] != machine)
			from++;
		for (uint32_t to = from + 1; to < c->copies; to++) {
			struct case_ other = *c;
			struct after then;
			double highest = 0;

			if (now->down[failure][c->lists[shard][to]])
				continue;
			other.lists[shard][from] = c->lists[shard][to];
			other.lists[shard][to] = machine;
			kill_each(&other, &then);
			for (uint32_t f = 0; f < nfailures; f++)
				for (uint32_t i = 0; i < MACHINES; i++)
					if (then.load[f][i] > now->load[f][i] + SMALL)
						highest = fmax(highest, then.load[f][i]);
			if (then.load[failure][machine] > now->load[failure][machine] - SMALL || highest > best - SMALL)
				continue;
			best = highest;
			changed = other;
			found = true;
		}
	}
	*c = changed;
	return found;
}

/* Changes the lists of a case. */
static void order_plainly(struct case_ *c)
{
	bool hopeless[KILLS][MACHINES] = {{false}};

	for (;;) {
		struct after now;
		uint32_t n = kill_each(c, &now), failure = 0, machine = 0;
		double most = 1 + SMALL;

		for (uint32_t f = 0; f < n; f++)
			for (uint32_t zone = 0; zone < ZONES; zone++)
				for (uint32_t i = zone; i < MACHINES; i += ZONES) /* in the order of the file */
					if (!hopeless[f][i] && now.load[f][i] > most + SMALL && !now.down[f][i]) {
						most = now.load[f][i];
						failure = f;
						machine = i;
					}
		if (most <= 1 + SMALL)
			return;
		hopeless[failure][machine] = !relieve(c, &now, n, failure, machine);
	}
}

/* Sets the lists to those that the program suggests. */
static void order_as_suggested(struct case_ *c)
{
	struct model *m = model_of(c);
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);
	struct suggestions s;

	suggest_leaders(a, NO_SERVICE, &s);
	for (size_t i = 0; i < s.shards.len; i++)
		for (uint32_t k = 0; k < c->copies; k++)
			c->lists[s.shards.at[i].shard][k] = machine_number(m, s.shards.at[i].order[k]);
	suggestions_release(&s);
	analysis_free(a);
	engine_free(e);
	model_free(m);
}

static void followers_are_ordered_as_by_trying_everything(void **state)
{
	uint32_t n = random_cases(150), changed = 0;
	uint64_t seed = first_seed(5300);

	(void)state;
	for (uint32_t i = 0; i < n; i++) {
		struct case_ c = random_case(seed + i), expected = c, got = c;

		order_plainly(&expected);
		order_as_suggested(&got);
		changed += memcmp(got.lists, c.lists, sizeof(c.lists)) != 0;
		if (!memcmp(got.lists, expected.lists, sizeof(c.lists)))
			continue;
		CLEANUP(sb_release) struct strbuf sb = {0};

		sb_add_case(&sb, &c);
		sb_add(&sb, "suggested:\n");
		sb_add_case(&sb, &got);
		sb_add(&sb, "expected:\n");
		sb_add_case(&sb, &expected);
		fail_msg("FAULTLINE_SEED=%ju FAULTLINE_CASES=1 gives other orders:\n%s", (uintmax_t)c.seed,
		         sb_text(&sb));
	}
	assert_true(cases_are_overridden() || changed > n / 5);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(followers_are_ordered_as_by_trying_everything),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
