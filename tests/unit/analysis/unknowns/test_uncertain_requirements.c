/* Tests which unknowns leave a requirement open, alone or together. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "analysis/unknowns/uncertain_requirements.h"
#include "doubtful_files.h"
#include "lib/analysed.h"
#include "model/service.h"

#define REGIONS \
	"faultline: 1\nlevels: [region, zone, node]\ntopology:\n" \
	"  eu: {a: [a1, a2], b: [b1, b2], c: [c1, c2], d: [d1, d2]}\n" \
	"  us: {e: [e1, e2], f: [f1, f2]}\nservices:\n"

static const char *what_is_open(const struct uncertain_requirement *r)
{
	if (r->kind == UNCERTAIN_GAP)
		return "gap";
	if (r->kind == UNCERTAIN_TIME)
		return r->target == TARGET_DATA ? "rpo" : "rto";
	return target_names[r->target];
}

/* Adds a text like "db writes: value + zone-a1". */
static void sb_add_doubt(struct strbuf *sb, const struct model *m,
                         const struct uncertain_requirement *r)
{
	sb_addf(sb, "%s %s: %s", str_text(m->strings, m->services[r->service].name), what_is_open(r),
	        r->unknown->id);
	for (uint32_t i = 1; i < r->ntogether; i++)
		sb_addf(sb, " + %s", r->together[i]->id);
}

/* Asks about one service, or about all for NO_SERVICE. */
static void assert_open_for(uint32_t only, const char *yaml, const char *expected)
{
	CLEANUP(analysed_end) struct analysed f;
	CLEANUP(vec_release) uncertain_requirements open = {0};
	CLEANUP(sb_release) struct strbuf found = {0};

	analysed_healthy(&f, yaml);
	CLEANUP(free_pointer) bool *wanted = xcalloc(f.model->nservices, sizeof(*wanted));

	for (uint32_t service = 0; service < f.model->nservices; service++)
		wanted[service] = only == NO_SERVICE || service == only;
	uncertain_requirements_find(f.analysis, wanted, &open);
	VEC_EACH(r, &open) {
		sb_add(&found, found.len ? "; " : "");
		sb_add_doubt(&found, f.model, r);
	}
	assert_string_equal(sb_text(&found), expected);
}

static void assert_open(const char *yaml, const char *expected)
{
	assert_open_for(NO_SERVICE, yaml, expected);
}

static void a_location__matters_only_in_its_own_region(void **state)
{
	(void)state;
	assert_open(REGIONS ETCD("db", "a1, b1, e1") DOUBTS UNLOCATED("a1"), "db writes: zone-a1");
	assert_open(REGIONS ETCD("db", "a1, e1, f1") DOUBTS UNLOCATED("a1"), "");
}

static void a_wide_replica__is_not_blamed_alone_for_a_location(void **state)
{
	(void)state;
	assert_open(REGIONS ETCD("db", "a1, b1, c1, d1, eu"), "");
	assert_open(REGIONS ETCD("db", "a1, b1, c1, d1, eu") DOUBTS UNLOCATED("d1"),
	            "db writes: zone-d1 + placement");
}

#define APP_ON_WIDE_DB \
	"  db: {system: etcd, replicas: [a1, b1, c1, d1, eu]}\n" \
	"  app: {system: stateless, needs: [db], survive: [zone], replicas: [e1, f1]}\n"

static void a_wide_replica_of_a_dependency__is_tried_with_locations(void **state)
{
	(void)state;
	assert_open(REGIONS APP_ON_WIDE_DB DOUBTS UNLOCATED("d1"), "app writes: zone-d1 + placement");
}

static void a_requirement_that_is_missed__is_not_open(void **state)
{
	(void)state;
	assert_open(REGIONS ETCD("db", "a1, a2, b1") DOUBTS UNLOCATED("b1") VALUE("db", "write: all"),
	            "");
}

#define TIMED(limits) \
	REGIONS "  db: {system: etcd, survive: {writes: [zone]}, " limits ", replicas: [a1, b1, c1]}\n"

static void a_time__is_only_open_if_it_is_met_as_stated(void **state)
{
	(void)state;
	assert_open(TIMED("rto: 1m") DOUBTS VALUE("db", "detect: 5m"), "db rto: value");
	assert_open(TIMED("rto: 10m") DOUBTS VALUE("db", "detect: 5m"), "");
	assert_open(TIMED("rto: 1ms") DOUBTS VALUE("db", "detect: 5m"), "");
	assert_open(TIMED("rpo: 1m") DOUBTS VALUE("db", "detect: 5m"), "");
	assert_open(TIMED("rpo: 1m") DOUBTS VALUE("db", "ack: leader, lag: 5m"), "db rpo: value");
	assert_open(TIMED("rpo: 10m") DOUBTS VALUE("db", "ack: leader, lag: 5m"), "");
}

/* It needs a majority of its namenodes, which isn't simulated. */
#define NAMENODES(one, two, three, survive) \
	"  fs: {system: hdfs, survive: [" survive "],\n" \
	"       replicas: [b2, c2, f2, {at: " one ", role: namenode},\n" \
	"                  {at: " two ", role: namenode}, {at: " three ", role: namenode}]}\n"

static void unsimulated_members__leave_open_what_takes_too_many(void **state)
{
	(void)state;
	assert_open(REGIONS NAMENODES("a1", "b1", "e1", "zone"), "");
	assert_open(REGIONS NAMENODES("a1", "a2", "e1", "zone"), "fs gap: hdfs-role-namenode");
	assert_open(REGIONS NAMENODES("a1", "a2", "e1", "node"), "");
	assert_open(REGIONS NAMENODES("a1", "b1", "e1", "2 node"),
	            "fs writes: hdfs-journal; fs gap: hdfs-role-namenode");
}

static void an_unsimulated_member__can_only_join_those_of_its_region(void **state)
{
	(void)state;
	assert_open(REGIONS NAMENODES("a1", "b1", "e1", "zone") DOUBTS UNLOCATED("a1"),
	            "fs gap: zone-a1 + hdfs-role-namenode");
	assert_open(REGIONS NAMENODES("a1", "e1", "f1", "zone") DOUBTS UNLOCATED("a1"), "");
	assert_open(REGIONS NAMENODES("a1", "b1", "e1", "zone") DOUBTS UNLOCATED("d1"), "");
}

static void only_wanted_services__are_listed(void **state)
{
	static const char located[] = REGIONS ETCD("db", "a1, b1, c1") ETCD("other", "a1, c1, d1")
		DOUBTS UNLOCATED("a1");
	static const char valued[] = REGIONS ETCD("db", "a1, b1, c1") ETCD("other", "a1, c1, d1")
		DOUBTS VALUE("db, other", "write: all");

	(void)state;
	assert_open_for(0, located, "db writes: zone-a1");
	assert_open_for(1, located, "other writes: zone-a1");
	assert_open_for(1, valued, "other writes: value");
	assert_open_for(0, REGIONS ETCD("db", "a1, b1, c1") NAMENODES("a1", "a2", "e1", "zone"), "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_location__matters_only_in_its_own_region),
		cmocka_unit_test(a_wide_replica__is_not_blamed_alone_for_a_location),
		cmocka_unit_test(a_wide_replica_of_a_dependency__is_tried_with_locations),
		cmocka_unit_test(a_requirement_that_is_missed__is_not_open),
		cmocka_unit_test(a_time__is_only_open_if_it_is_met_as_stated),
		cmocka_unit_test(unsimulated_members__leave_open_what_takes_too_many),
		cmocka_unit_test(an_unsimulated_member__can_only_join_those_of_its_region),
		cmocka_unit_test(only_wanted_services__are_listed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
