/* Tests the requirements that only several unknowns together leave open. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "analysis/unknowns/uncertain_requirements.h"
#include "base/work_meter.h"
#include "lib/given.h"

#define TOPOLOGY(more) \
	"faultline: 1\nlevels: [zone, node]\n" \
	"topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2], d: [d1], e: [e1]" more "}\nservices:\n"
#define ZONES TOPOLOGY("")
#define WITH_UNLOCATED TOPOLOGY(", unknown: [u1]")
#define VALUE(id, service, value) \
	"  " #id ": {text: unknown, reading: value, services: " #service ", else: {" value "}}\n"

/* It pauses for an hour if it needs etcd, and that is slow. */
#define PATRONI(keys) \
	"  etcd: {system: etcd, replicas: [a1, b1, c1]}\n" \
	"  db: {system: postgres-patroni, replicas: [c2, d1, e1], " keys "}\n"
#define SLOW_ETCD "doubts:\n" VALUE(slow, etcd, "detect: 1h")
/* Its last copy lags, and is all that is left if u1 is in zone a. */
#define LAGGING(keys) \
	"  db: {system: sync-standby, replicas: [a1, u1, {at: b1, role: async}], lag: 1s, " keys "}\n"
#define LONG_LAG "doubts:\n" VALUE(lag, db, "lag: 1h")
#define FIVE_COPIES(name, keys) \
	"  " #name ": {system: cockroachdb, replicas: [a1, b1, c1, d1, u1], " keys "}\n"
#define GUESSED_LEVELS \
	"faultline: 1\ntopology: {p: {a: [a1], b: [b1]}, q: {c: [c1], d: [d1]}, r: {e: [e1]}}\n" \
	"services: {db: {system: etcd, replicas: [a1, b1, c1, d1, e1], survive: {writes: [az]}}}\n" \
	"doubts:\n" VALUE(four, db, "write: 4")
#define BEHIND_SWITCH \
	ZONES "  db: {system: primary-standby, failover: quorum, fencing: quorum, may_lose: 5m, " \
		  "replicas: [a1, b1, c1], survive: {data: [shared]}}\n" \
		  "shared: {sw: {kind: switch, members: [a1]}}\ndoubts:\n"
#define BESIDE_FEED(member) \
	ZONES "  db: {system: etcd, replicas: [a1, b, c1, d1, e1], survive: {writes: [shared]}}\n" \
		  "shared: {feed: {members: [a1, " member "]}}\ndoubts:\n" VALUE(four, db, "write: 4")
#define MASTERS(third) \
	"  fs: {system: seaweedfs, survive: {data: [zone]}, replicas: [a2, b2, c2, " \
	"{at: a1, role: master}, {at: b1, role: master}, {at: " third ", role: master}]}\n"

static const struct example {
	const char *why, *yaml;
	const char *expected; /* see sb_add_doubt() */
	const char *assumed, *unwanted;
} examples[] = {
	{"a target", WITH_UNLOCATED FIVE_COPIES(db, "survive: [zone]"),
     "db 1 writes: cockroachdb-copies unknown-zone"},
	{"which is met if one unknown is settled", WITH_UNLOCATED FIVE_COPIES(db, "survive: [zone]"),
     "", "unknown-zone"},
	{"only the entry that is missed", WITH_UNLOCATED FIVE_COPIES(db, "survive: [node, zone]"),
     "db 2 writes: cockroachdb-copies unknown-zone"},
	{"each service",
     WITH_UNLOCATED FIVE_COPIES(one, "survive: [zone]") FIVE_COPIES(two, "survive: [zone]"),
     "one 1 writes: cockroachdb-copies unknown-zone; "
     "two 1 writes: cockroachdb-copies unknown-zone"},
	{"that is wanted",
     WITH_UNLOCATED FIVE_COPIES(one, "survive: [zone]") FIVE_COPIES(two, "survive: [zone]"),
     "two 1 writes: cockroachdb-copies unknown-zone", .unwanted = "one"},
	{"nothing that is missed as stated",
     WITH_UNLOCATED FIVE_COPIES(db, "survive: {writes: [3 zone]}"), ""},
	{"no set for what one unknown leaves open",
     WITH_UNLOCATED
     "  db: {system: etcd, replicas: [a1, b1, u1], survive: [zone]}\ndoubts:\n" VALUE(slow, db,
                                                                                      "detect: 2s"),
     "db 1 writes: unknown-zone"},

	{"an rto", ZONES PATRONI("rto: 5m, survive: {writes: [zone]}") SLOW_ETCD,
     "db 1 rto: slow postgres-patroni-etcd"},
	{"but none that is long enough", ZONES PATRONI("rto: 2h, survive: {writes: [zone]}") SLOW_ETCD,
     ""},
	{"or isn't set", ZONES PATRONI("rpo: 5m, survive: {writes: [zone]}") SLOW_ETCD, ""},
	{"an rpo", WITH_UNLOCATED LAGGING("rpo: 1m, survive: {data: [zone]}") LONG_LAG,
     "db 1 data: lag unknown-zone; db 1 rpo: lag unknown-zone"},
	{"an unknown about needed shards, under which no time is checked, hides no rto",
     ZONES "  store: {system: stateless, shards: {one: [a2, b2], two: [b2, c2]}}\n" PATRONI(
		 "rto: 5m, survive: {writes: [zone]}, needs: [store]") SLOW_ETCD,
     "db 1 rto: slow postgres-patroni-etcd"},
	{"needed shards, of which one stops under another unknown",
     ZONES
     "  store: {system: etcd, shards: {one: [a1, b1, c1], two: [a2, b2, c2]}}\n"
     "  app: {system: stateless, replicas: [d1, e1], needs: [store], survive: {writes: [node]}}\n"
     "doubts:\n" VALUE(all, store, "write: all"),
     "app 1 writes: all store-needed-shards"},

	{"a gap that a zone only meets with an unlocated machine", WITH_UNLOCATED MASTERS("u1"),
     "fs 1 gap: seaweedfs-role-master unknown-zone"},
	{"but not with one that has no part in it", WITH_UNLOCATED MASTERS("c1"), ""},
	{"an unlocated machine and a replica on a wider domain",
     "faultline: 1\nlevels: [region, zone, node]\n"
     "topology: {eu: {a: [a1], b: [b1], c: [c1], unknown: [u1]}}\n"
     "services: {db: {system: etcd, replicas: [a1, b1, c1, u1, eu], survive: [zone]}}\n",
     "db 1 writes: placement unknown-zone"},
	{"a replica on a wider domain that may share a feed, and a larger quorum", BESIDE_FEED("b2"),
     "db 1 writes: four placement"},
	{"but not if the feed is in other zones", BESIDE_FEED("c2"), ""},
	{"a switch that may leave a leader running, and a leader that may not be fenced",
     BEHIND_SWITCH VALUE(unfenced, db, "fencing: none"), "db 1 data: unfenced network-effect"},
	{"guessed levels, under which a zone has two members, and a larger quorum", GUESSED_LEVELS,
     "db 1 writes: four levels"},
	{"but not if the guess is settled", GUESSED_LEVELS, "", "levels"},
};

static const char *what_is_doubted(const struct uncertain_requirement *r)
{
	if (r->kind == UNCERTAIN_GAP)
		return "gap";
	if (r->kind == UNCERTAIN_TIME)
		return r->target == TARGET_DATA ? "rpo" : "rto";
	return r->target == TARGET_DATA ? "data" : r->target == TARGET_READS ? "reads" : "writes";
}

/* Adds "SERVICE ENTRY WHAT: IDS", where the entries of `survive` count from 1. */
static void sb_add_doubt(struct strbuf *sb, const struct model *m,
                         const struct uncertain_requirement *r)
{
	const struct service *sv = &m->services[r->service];

	sb_addf(sb, "%s%s %td %s: %s", sb->len ? "; " : "", str_text(m->strings, sv->name),
	        r->requirement - sv->survive + 1, what_is_doubted(r), r->unknown->id);
	for (uint32_t i = 1; i < r->ntogether; i++)
		sb_addf(sb, " %s", r->together[i]->id);
}

static void sb_add_doubts(struct strbuf *sb, const struct model *m, const char *unwanted)
{
	CLEANUP(vec_release) uncertain_requirements found = {0};
	CLEANUP(free_pointer) bool *wanted = xcalloc(m->nservices, sizeof(*wanted));
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);

	for (uint32_t v = 0; v < m->nservices; v++)
		wanted[v] = !unwanted || strcmp(str_text(m->strings, m->services[v].name), unwanted) != 0;
	uncertain_requirements_find(a, wanted, &found);
	VEC_EACH(r, &found)
		sb_add_doubt(sb, m, r);
	analysis_free(a);
	engine_free(e);
}

static bool goes_as_expected(const struct example *x)
{
	CLEANUP(sb_release) struct strbuf doubts = {0};
	struct model *m = given_model(x->yaml);

	if (x->assumed)
		assert_true(model_assume(m, x->assumed));
	sb_add_doubts(&doubts, m, x->unwanted);
	model_free(m);
	if (!strcmp(sb_text(&doubts), x->expected))
		return true;
	print_error("%s: '%s' instead of '%s'\n", x->why, sb_text(&doubts), x->expected);
	return false;
}

static void examples__doubt_what_their_unknowns_miss_together(void **state)
{
	uint32_t wrong = 0;

	(void)state;
	ARRAY_EACH(x, examples, COUNT_OF(examples))
		wrong += !goes_as_expected(x);
	assert_int_equal(wrong, 0);
}

static uint64_t work_without(const char *unwanted, const char *yaml)
{
	CLEANUP(sb_release) struct strbuf doubts = {0};
	struct model *m = given_model(yaml);
	const uint64_t before = work_done.total;

	sb_add_doubts(&doubts, m, unwanted);
	model_free(m);
	assert_true(doubts.len);
	return work_done.total - before;
}

/* All searches share one allowance, so needless ones could make others give up. */
static void the_requirements_of_an_unwanted_service__take_no_work(void **state)
{
	static const char with[] = WITH_UNLOCATED FIVE_COPIES(db, "survive: [zone]")
		FIVE_COPIES(other, "survive: [2 node]");
	static const char without[] = WITH_UNLOCATED FIVE_COPIES(db, "survive: [zone]")
		FIVE_COPIES(other, "");

	(void)state;
	assert_int_equal(work_without("other", with), work_without("other", without));
	assert_true(work_without(NULL, with) > work_without("other", with));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(examples__doubt_what_their_unknowns_miss_together),
		cmocka_unit_test(the_requirements_of_an_unwanted_service__take_no_work),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
