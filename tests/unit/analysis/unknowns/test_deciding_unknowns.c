/*
 * Tests which unknowns are blamed if a step isn't allowed. For machines of unknown state, the twin
 * asks about each subset of them that can be down, in a file without unknowns.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "analysis/can/maintenance.h"
#include "analysis/unknowns/unknowns.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "lib/stories.h"
#include "model/shard.h"

/* A step in a file, after some earlier ones. */
struct situation {
	struct arena arena;
	struct model *m;
	struct engine *engine;
	struct state *start;
	step_list steps;
	struct maintenance_question question;
};

static void situation_begin(struct situation *s, const char *yaml, const char *step)
{
	s->m = given_model(yaml);
	s->engine = engine_new(s->m);
	s->start = state_new(s->engine);
	s->steps = given_steps(s->m, step, &s->arena);
	s->question = (struct maintenance_question){
		.start = s->start, .step = s->steps.at, .pause = DURATION_NONE, .only_verdict = true};
}

static void situation_release(struct situation *s)
{
	vec_free(&s->steps);
	state_free(s->start);
	engine_free(s->engine);
	model_free(s->m);
	arena_release(&s->arena);
}

/* Also checks that the step is allowed exactly if nothing is blamed, and that no ID repeats. */
static void explain(const struct situation *s, deciding_list *ret)
{
	struct unknown_check *check = unknown_check_new(s->start, &s->question);

	unknown_check_explain(check, s->question.step, ret);
	assert_int_equal(unknown_check_allows(check, s->question.step), !ret->len);
	unknown_check_free(check);
	VEC_EACH(d, ret)
		for (const struct deciding_unknown *earlier = ret->at; earlier < d; earlier++)
			assert_string_not_equal(earlier->unknown->id, d->unknown->id);
}

/* ---- examples ---- */

#define NODES "faultline: 1\ntopology: [a, b, c, d, e, f, g, x, y]\n"
#define DOWN(machine) "  " #machine ": {text: unknown, reading: state, machines: [" #machine "]}\n"
#define UNSEEN(id, keys) "  " #id ": {text: unknown, reading: more, " keys "}\n"
#define WRITES_ALL(services) \
	"  all: {text: unknown, reading: value, services: [" services "], else: {write: all}}\n"
#define RAFT(name, machines) "  " #name ": {system: etcd, replicas: [" machines "]}\n"
#define KAFKA(name, keys) "  " #name ": {system: kafka, replication_factor: 5, " keys "}\n"
#define APP(keys) "  app: {system: stateless, replicas: [x, y], " keys "}\n"
#define FILE_OF(services, doubts) NODES "services:\n" services "doubts:\n" doubts

#define BOTH_DOWN FILE_OF(RAFT(db, "a, b, c") RAFT(other, "e, f, g"), DOWN(a) DOWN(b))
#define SWITCHES \
	"shared:\n  own: {members: [c], effect: apart}\n  left: {members: [c], effect: apart}\n" \
	"  right: {members: [c], effect: apart, paired_with: left}\n"
#define SEVEN_BROKERS \
	NODES \
	"services: {log: {system: kafka, replication_factor: 7, replicas: [a, b, c, d, e, f, g]}}\n"
#define SEVEN_COPIES \
	NODES "services: {db: {system: cockroachdb, replicas: [a, b, c, d, e, f, g]}}\n"
#define WRITES_ANYWHERE "  db: {system: cassandra, write_consistency: ANY, replicas: [a, b, c]}\n"
#define WITH_GAP NODES "services:\n" WRITES_ANYWHERE APP("")
#define ZOOKEEPER NODES "services:\n  zk: {system: zookeeper, replicas: [f]}\n"
#define LOG_ON_ZOOKEEPER ZOOKEEPER KAFKA(log, "needs: {zk: freeze}, replicas: [a, b, c, d, e]")
#define PATRONI(machines) "  db: {system: postgres-patroni, replicas: [" machines "]}\n"
#define SIX_BYSTANDERS DOWN(d) DOWN(e) DOWN(f) DOWN(g) DOWN(x) DOWN(y)

static const struct example {
	const char *why, *yaml, *step;
	const char *expected; /* see sb_add_risks() */
	const char *only_service, *earlier_steps;
	bool keeps_only_data;
} examples[] = {
	{"an unknown that decides alone hides no set that harms another service",
     FILE_OF(RAFT(db, "a, b, c, d, e"), UNSEEN(page, "machines: [c]") DOWN(a) DOWN(b)), "drain c",
     "page: unlisted stops; a and b: db stops"},
	{"a set adds nothing if each of its members decides alone",
     FILE_OF(RAFT(one, "a, c, x") RAFT(two, "b, c, x") RAFT(db, "a, b, c, d, e"), DOWN(a) DOWN(b)),
     "drain c", "a: one stops; b: two stops"},
	{"a set can have a member that also decides alone",
     FILE_OF(RAFT(one, "a, c, x") RAFT(db, "a, b, c, d, e"), DOWN(a) DOWN(b)), "drain c",
     "a: one stops; a and b: db stops"},
	{"each service has its own set",
     FILE_OF(RAFT(one, "a, b, c, x, y") RAFT(two, "c, d, e, x, y"),
             DOWN(a) DOWN(b) DOWN(d) DOWN(e)),
     "drain c", "a and b: one stops; d and e: two stops"},
	{"only the shards with the worst harm are counted",
     FILE_OF(RAFT(pair, "a, c") RAFT(one, "a, c, x") RAFT(two, "a, c, y"), DOWN(a)), "drain c",
     "a: one and 1 more stops"},
	{"fewer copies leave no room for a machine that is down",
     FILE_OF("  db: {system: cockroachdb, replicas: [a, b, c, d, e]}\n", DOWN(a)), "drain c",
     "a and cockroachdb-copies@db: db stops"},
	{"of the unknowns with one ID, the one about the harmed service is named",
     FILE_OF(RAFT(one, "e, f, g") RAFT(two, "a, b, c"), WRITES_ALL("one, two")), "drain c",
     "all@two: two stops"},
	{"the ninth ID counts like the first",
     FILE_OF(RAFT(db, "a, b, c"),
             SIX_BYSTANDERS UNSEEN(p, "machines: [x]") UNSEEN(q, "machines: [y]") DOWN(a)),
     "drain c", "a: db stops"},

	{"the harm to a quorum that the file lacks counts to its user, not to the last service",
     FILE_OF(KAFKA(log, "replicas: [a, b, c, d, e]") RAFT(db, "c, x, y"), DOWN(a) DOWN(x)),
     "drain c", "x: db stops; a and kafka-controllers@log: unlisted stops"},
	{"nor to another service that lacks one",
     FILE_OF(PATRONI("x, c") KAFKA(log, "replicas: [a, b, c, d, e]"), DOWN(a)), "drain c",
     "postgres-patroni-etcd@db: unlisted stops; a and kafka-controllers@log: unlisted stops"},

	{"an outage under both unknowns hides no harm under one", BOTH_DOWN, "isolate c",
     "a: db stops; b: db stops"},
	{"nor does one under a single unknown about two machines",
     FILE_OF(RAFT(db, "a, b, c"), "  both: {text: unknown, reading: state, machines: [a, b]}\n"),
     "isolate c", "both: db stops"},
	{"to be safe, it counts if a replica is on the first end of a cut", BOTH_DOWN, "cut c x",
     "a and b: db stops"},
	{"or on its second end", BOTH_DOWN, "cut x c", "a and b: db stops"},
	{"a cut elsewhere can't harm it", BOTH_DOWN, "cut x y", ""},
	{"nor can a drain elsewhere", BOTH_DOWN, "drain x", ""},
	{"a service that runs under all unknowns hides nothing", BOTH_DOWN, "isolate g", ""},
	{"an outage doesn't count for another service", BOTH_DOWN, "isolate c", "", "other"},
	{"or if only data counts", BOTH_DOWN, "isolate c", "", .keeps_only_data = true},
	{"or if the service may stop",
     FILE_OF("  db: {system: etcd, replicas: [a, b, c], survive: none}\n", DOWN(a) DOWN(b)),
     "isolate c", ""},
	{"or if it has stopped as stated", FILE_OF(RAFT(db, "a, b, c"), DOWN(x) DOWN(y)), "isolate c",
     "", .earlier_steps = "kill a b"},
	{"a network that fails cuts off its members", BOTH_DOWN SWITCHES, "kill own",
     "a: db stops; b: db stops"},
	{"so does a pair of networks", BOTH_DOWN SWITCHES, "drain left right",
     "a: db stops; b: db stops"},
	{"but not one of the pair", BOTH_DOWN SWITCHES, "drain left", ""},
	{"a quorum that the file lacks may have lost only one member", SEVEN_BROKERS, "isolate c",
     "kafka-controllers@log: unlisted is failing already", .earlier_steps = "kill a b"},
	{"so may a shard with fewer copies", SEVEN_COPIES, "cut c d",
     "cockroachdb-copies@db: db is failing already", .earlier_steps = "kill a b"},
	{"a machine that is down can be cut off", SEVEN_COPIES, "isolate a", "",
     .earlier_steps = "kill a b"},
	{"unless it may be up", SEVEN_COPIES "doubts:\n" DOWN(a), "cut a x",
     "a and cockroachdb-copies@db: db stops", .earlier_steps = "kill a b"},

	{"unseen shards stop with their machine",
     FILE_OF(RAFT(db, "a, b, c"), UNSEEN(page, "machines: [x]")), "drain x",
     "page: unlisted stops"},
	{"but keep their data", FILE_OF(RAFT(db, "a, b, c"), UNSEEN(page, "machines: [x]")), "drain x",
     "", .keeps_only_data = true},
	{"lost metadata matters to steps that concern its service", LOG_ON_ZOOKEEPER, "drain a",
     "kafka-metadata@log: unlisted stops", .earlier_steps = "kill f then replace f"},
	{"but not to other steps", LOG_ON_ZOOKEEPER, "drain x", "",
     .earlier_steps = "kill f then replace f"},
	{"nor before it is lost", LOG_ON_ZOOKEEPER, "drain a", ""},

	{"an unknown matters to its own service", FILE_OF(RAFT(db, "a, b, c"), WRITES_ALL("db")),
     "drain c", "all@db: db stops", "db"},
	{"and to one that needs it", FILE_OF(RAFT(db, "a, b, c") APP("needs: [db]"), WRITES_ALL("db")),
     "drain c", "all@db: app stops", "app"},
	{"but not to others", FILE_OF(RAFT(db, "a, b, c") APP(""), WRITES_ALL("db")), "drain c", "",
     "app"},
	{"a gap of the model matters to its own service", WITH_GAP, "drain c",
     "cassandra-any@db: unlisted stops", "db"},
	{"but not to the rest", WITH_GAP, "drain c", "", "app"},
	{"one about machines matters to every service", FILE_OF(RAFT(db, "a, b, c"), DOWN(a)),
     "drain c", "a: db stops", "db"},
	{"an unknown matters to a service that may need its own",
     FILE_OF(RAFT(etcd, "a, b, c") PATRONI("x, y"), WRITES_ALL("etcd")), "drain c",
     "all@etcd and postgres-patroni-etcd@db: db stops", "db"},
};

static void sb_add_blamed(struct strbuf *sb, const struct model *m, const struct unknown *u)
{
	sb_add(sb, u->id);
	if (u->service != NO_SERVICE)
		sb_addf(sb, "@%s", str_text(m->strings, m->services[u->service].name));
}

static void sb_add_harm(struct strbuf *sb, const struct model *m, const struct possible_harm *harm)
{
	const bool is_listed = harm->shard != NO_SHARD;
	const str_id name = is_listed ? m->services[model_service_of(m, harm->shard)].name : 0;

	sb_addf(sb, ": %s", is_listed ? str_text(m->strings, name) : "unlisted");
	if (harm->nshards != 1)
		sb_addf(sb, " and %u more", harm->nshards - 1);
	if (harm->harm == HARM_REPAIR)
		sb_add(sb, " is failing already");
	else
		sb_add(sb, harm->harm == HARM_WRITES ? " stops" : " has another harm");
}

/* Adds "ID@SERVICE: HARM" for each unknown that decides alone, and "ID and ID: HARM" for sets. */
static void sb_add_risks(struct strbuf *sb, const struct model *m, const deciding_list *all)
{
	VEC_EACH(last, all) {
		if (!last->alone && !last->together)
			continue;
		assert_false(last->alone && last->together);
		sb_add(sb, sb->len ? "; " : "");
		for (const struct deciding_unknown *d = all->at; d < last; d++)
			if (last->together & unknown_bit((size_t)(d - all->at))) {
				sb_add_blamed(sb, m, d->unknown);
				sb_add(sb, " and ");
			}
		sb_add_blamed(sb, m, last->unknown);
		sb_add_harm(sb, m, &last->harm);
	}
}

static bool goes_as_expected(const struct example *x)
{
	CLEANUP(situation_release) struct situation s = {0};
	CLEANUP(vec_release) deciding_list deciding = {0};
	CLEANUP(sb_release) struct strbuf risks = {0};
	struct protection only = {x->keeps_only_data ? TARGET_DATA : TARGETS, .service = NO_SERVICE};

	situation_begin(&s, x->yaml, x->step);
	if (x->only_service)
		only.service = model_service_of(s.m, first_shard_of(s.m, x->only_service));
	if (x->earlier_steps)
		play_actions(s.start, x->earlier_steps);
	s.question.only = &only;
	explain(&s, &deciding);
	sb_add_risks(&risks, s.m, &deciding);
	if (!strcmp(sb_text(&risks), x->expected))
		return true;
	print_error("%s: '%s' instead of '%s'\n", x->why, sb_text(&risks), x->expected);
	return false;
}

static void examples__blame_the_right_unknowns(void **state)
{
	uint32_t wrong = 0;

	(void)state;
	ARRAY_EACH(x, examples, COUNT_OF(examples))
		wrong += !goes_as_expected(x);
	assert_int_equal(wrong, 0);
}

/* ---- machines of unknown state ---- */

enum { MACHINES = 7, UNCERTAIN = 4, WORLDS = 1 << UNCERTAIN };

/* Machines n0 to n3 may be down, and the step takes n4. Each service has one shard. */
struct worlds {
	struct strbuf yaml; /* without unknowns */
	const char *step;
	uint32_t harmed[WORLDS]; /* [a bit for each machine that is down] a bit for each service */
};

static void worlds_release(struct worlds *w)
{
	sb_release(&w->yaml);
}

static void add_random_services(struct strbuf *yaml, struct rng *r, uint32_t n)
{
	sb_add(yaml, "faultline: 1\ntopology: ['n(0..6)']\nservices:\n");
	for (uint32_t v = 0; v < n; v++) {
		uint32_t missing = 3 + 2 * rng_below(r, 3);

		sb_addf(yaml, "  s%u: {system: etcd, replicas: [", v);
		for (uint32_t i = 0; i < MACHINES; i++)
			if (rng_below(r, MACHINES - i) < missing)
				sb_addf(yaml, "n%u%s", i, --missing ? ", " : "]}\n");
	}
}

static uint32_t find_harmed_services(const struct situation *s, uint32_t down)
{
	struct maintenance_question question = s->question;
	struct state *start = state_new(s->engine);
	struct maintenance_result result;
	uint32_t harmed = 0;

	for (uint32_t i = 0; i < UNCERTAIN; i++)
		if (down >> i & 1)
			state_step_on(start, VERB_KILL, &(place_id){i + 1}, 1);
	question.start = start;
	maintenance_check(&question, &result);
	VEC_EACH(h, &result.harmed)
		harmed |= 1u << h->shard;
	maintenance_release(&result);
	state_free(start);
	return harmed;
}

static void make_random_worlds(struct worlds *w, uint64_t seed, uint32_t nservices,
                               const char *step)
{
	CLEANUP(situation_release) struct situation s = {0};
	struct rng r = rng_seeded(seed);

	add_random_services(&w->yaml, &r, nservices);
	w->step = step;
	situation_begin(&s, sb_text(&w->yaml), step);
	for (uint32_t down = 0; down < WORLDS; down++)
		w->harmed[down] = find_harmed_services(&s, down);
}

/* Begins the step in a file with unknowns about `size` machines each. */
static void begin_with_unknowns(struct situation *s, const struct worlds *w, uint32_t size)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	sb_addf(&yaml, "%sdoubts:\n", sb_text(&w->yaml));
	for (uint32_t i = 0; i < UNCERTAIN; i += size)
		sb_addf(&yaml, "  u%u: {text: unknown, reading: state, machines: ['n(%u..%u)']}\n", i, i,
		        i + size - 1);
	situation_begin(s, sb_text(&yaml), w->step);
}

/* Returns a bit for the machine of each unknown that `which` selects. */
static uint32_t machines_of(const deciding_list *all, unknown_bits which)
{
	uint32_t machines = 0;

	VEC_EACH(d, all)
		if (which & unknown_bit((size_t)(d - all->at)))
			machines |= 1u << (d->unknown->machines[0] - 1);
	return machines;
}

/* Returns the services that are harmed if these machines are down, but not if one fewer is. */
static uint32_t harmed_only_by_all(const struct worlds *w, uint32_t down)
{
	uint32_t harmed = w->harmed[down];

	for (uint32_t i = 0; i < UNCERTAIN; i++)
		if (down >> i & 1)
			harmed &= ~w->harmed[down & ~(1u << i)];
	return harmed;
}

/* Returns the number of sets. */
static uint32_t assert_blame(const struct worlds *w, const deciding_list *all)
{
	uint32_t alone = 0, in_sets = 0, nsets = 0;

	VEC_EACH(d, all) {
		const uint32_t down = machines_of(
			all, d->alone ? unknown_bit((size_t)(d - all->at)) : d->together);

		if (!down)
			continue;
		assert_true(harmed_only_by_all(w, down));
		assert_true(w->harmed[down] >> d->harm.shard & 1);
		*(d->alone ? &alone : &in_sets) |= down;
		nsets += !d->alone;
	}
	for (uint32_t i = 0; i < UNCERTAIN; i++)
		assert_int_equal(alone >> i & 1, w->harmed[1u << i] != 0);
	assert_int_equal(machines_of(all, ~0u), alone | in_sets);
	assert_int_equal(w->harmed[alone | in_sets], w->harmed[WORLDS - 1]);
	return nsets;
}

static void blamed_machines__explain_each_harm_and_none_is_a_bystander(void **state)
{
	uint32_t nsets = 0;

	(void)state;
	for (uint64_t seed = 0; seed < 60; seed++) {
		CLEANUP(worlds_release) struct worlds w = {0};
		CLEANUP(situation_release) struct situation s = {0};
		CLEANUP(vec_release) deciding_list deciding = {0};

		make_random_worlds(&w, seed, 3, seed % 2 ? "drain n4" : "kill n4");
		begin_with_unknowns(&s, &w, 1);
		explain(&s, &deciding);
		nsets += assert_blame(&w, &deciding);
	}
	assert_true(nsets > 20);
}

static void a_partition__is_only_allowed_if_it_is_whichever_machines_are_down(void **state)
{
	uint32_t nharmful = 0;

	(void)state;
	for (uint64_t seed = 0; seed < 60; seed++) {
		CLEANUP(worlds_release) struct worlds w = {0};
		bool can_harm = false;

		make_random_worlds(&w, seed, 1, seed % 2 ? "isolate n4" : "cut n4 n5");
		ARRAY_EACH(harmed, w.harmed, WORLDS)
			can_harm |= *harmed != 0;
		nharmful += can_harm;
		for (uint32_t size = 1; can_harm && size <= UNCERTAIN; size *= 2) {
			CLEANUP(situation_release) struct situation s = {0};
			CLEANUP(vec_release) deciding_list deciding = {0};

			begin_with_unknowns(&s, &w, size);
			explain(&s, &deciding);
			if (!deciding.len)
				fail_msg("%s, with unknowns about %u machines:\n%s", w.step, size,
				         sb_text(&w.yaml));
		}
	}
	assert_true(nharmful > 10);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(examples__blame_the_right_unknowns),
		cmocka_unit_test(blamed_machines__explain_each_harm_and_none_is_a_bystander),
		cmocka_unit_test(a_partition__is_only_allowed_if_it_is_whichever_machines_are_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
