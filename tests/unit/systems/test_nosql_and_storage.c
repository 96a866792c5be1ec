/*
 * Tests the documented behavior of NoSQL databases, object storage, coordination services and load
 * balancers, and their topologies.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "check/rule_list.h"
#include "engine/state.h"
#include "lib/given.h"
#include "lib/stories.h"

/* ---- known results ---- */

enum { ANY = 0xff };      /* not checked */
#define RTO_ANY ((duration)-2)
#define SECONDS(n) ((duration)(n) * 1000000)

/* The expected state of the only shard of the first service. */
struct baseline_findings {
	const char *name;      /* with the source */
	const char *yaml, *actions;
	uint8_t writes, reads, data;
	duration rto;
};

#define YES AVAILABLE_YES
#define PARTIAL AVAILABLE_PARTIAL
#define STALE AVAILABLE_STALE
#define NO AVAILABLE_NO
#define SAFE DATA_SAFE
#define TAIL DATA_RECENT_LOST
#define OLD DATA_STALE
#define LOST DATA_LOST

#define HEAD "faultline: 1\nlevels: [dc, rack, node]\n"
#define THREE_THREE HEAD "topology: {a: {'a(1..3)': [n]}, b: {'b(1..3)': [n]}}\nservices: {s: {system: cassandra, " \
	"replicas: ['a(1..3)/n', 'b(1..3)/n'], "
#define THREE_TWO HEAD "topology: {a: {'a(1..3)': [n]}, b: {'b(1..2)': [n]}}\nservices: {s: {system: cassandra, " \
	"replicas: ['a(1..3)/n', 'b(1..2)/n'], "
#define LEVEL(level) "write_consistency: " level ", read_consistency: " level "}}\n"
#define BLOCK_FOR " (Apache Cassandra, ConsistencyLevel.java, blockFor)"

#define DRIVES HEAD "topology: {d: {'m(1..4)': ['d(1..4)']}}\n" \
	"services: {s: {system: minio, data: 12, replicas: ['m(1..4)/d(1..4)']}}\n"
#define ERASURE " (MinIO, cmd/erasure-object.go)"

#define RACKS HEAD "topology: {d: {'r(1..3)': ['n(1..2)']}}\n"
#define POOL RACKS "services: {s: {system: ceph, min_size: 2, replicas: [r1/n1, r2/n1, r3/n1]}}\n"
#define CODED RACKS "services: {s: {system: ceph-ec, k: 4, min_size: 5, replicas: ['r(1..3)/n(1..2)']}}\n"
#define SHARDS HEAD "topology: {d: {'r(1..3)': ['n(1..3)']}}\n" \
	"services: {s: {system: hdfs-ec, replicas: ['r(1..3)/n(1..3)']}}\n"
#define STRETCH HEAD "topology: {a: {ra: [a1, a2, ma1, ma2]}, b: {rb: [b1, b2, mb1, mb2]}, c: {rc: [mc]}}\n" \
	"services: {s: {system: ceph-stretch, needs: {mons: freeze}, replicas: [a1, a2, b1, b2]}, " \
	"mons: {replicas: [ma1, ma2, mb1, mb2, mc]}}\n"

#define SITES "faultline: 1\nlevels: [region, node]\ntopology: {a: [a1], b: [b1], c: [c1]}\n"
#define ARBITER(w) SITES "services: {s: {system: mongodb, w: " w ", replicas: [a1, b1, {at: c1, role: arbiter}]}}\n"
#define WITNESS SITES "services: {s: {system: dynamodb-mrsc, replicas: [a, b, {at: c, role: witness}]}}\n"
#define EVENTUAL SITES "services: {s: {system: dynamodb-mrec, replicas: [a, b, c]}}\n"
#define THREE_OF(system) SITES "services: {s: {system: " system ", replicas: [a1, b1, c1]}}\n"
#define GROUPS "faultline: 1\nlevels: [region, node]\ntopology: {a: ['a(1..3)'], b: ['b(1..3)'], c: ['c(1..3)']}\n" \
	"services: {s: {system: zookeeper-hierarchical, replicas: ['a(1..3)', 'b(1..3)', 'c(1..3)']}}\n"
#define HALLS "faultline: 1\nlevels: [hall, node]\ntopology: {a: ['a(1..3)'], b: ['b(1..3)'], c: ['c(1..3)']}\n" \
	"services: {s: {system: foundationdb-three-data-hall, replicas: ['a(1..3)', 'b(1..3)', 'c(1..3)']}}\n"

#define NEEDING(system, mode) "faultline: 1\nlevels: [site, node]\n" \
	"topology: {a: [a1, ca], b: [b1, cb], c: [cc]}\nservices: {s: {system: " system ", needs: {c: " mode "}, " \
	"replicas: [a1, b1]}, c: {replicas: [ca, cb, cc]}}\n"
#define SENTINEL "faultline: 1\nlevels: [site, node]\n" \
	"topology: {a: [a1, ca], b: [b1, cb], c: [cc]}\nservices: {s: {system: redis-sentinel, needs: {c: freeze}, " \
	"replicas: [a1, {at: b1, role: standby}]}, c: {replicas: [ca, cb, cc]}}\n"

static const struct baseline_findings answers[] = {
	/* Cassandra, 3 + 3 */
	{"cassandra 3+3: QUORUM stops with either datacenter, the first" BLOCK_FOR, THREE_THREE LEVEL("QUORUM"),
	 "kill a", NO, NO, SAFE, DURATION_NONE},
	{"cassandra 3+3: QUORUM stops with either datacenter, the second" BLOCK_FOR, THREE_THREE LEVEL("QUORUM"),
	 "kill b", NO, NO, SAFE, DURATION_NONE},
	{"cassandra 3+3: LOCAL_QUORUM goes on in the other datacenter, without what it had not got" BLOCK_FOR,
	 THREE_THREE LEVEL("LOCAL_QUORUM"), "kill a", PARTIAL, PARTIAL, TAIL, SECONDS(2)},
	{"cassandra 3+3: EACH_QUORUM stops and loses nothing" BLOCK_FOR, THREE_THREE LEVEL("EACH_QUORUM"),
	 "kill b", NO, NO, SAFE, DURATION_NONE},
	{"cassandra 3+3: EACH_QUORUM to write, LOCAL_QUORUM to read: reads go on" BLOCK_FOR,
	 THREE_THREE "write_consistency: EACH_QUORUM, read_consistency: LOCAL_QUORUM}}\n",
	 "kill b", NO, PARTIAL, SAFE, DURATION_NONE},
	{"cassandra 3+3: LOCAL_QUORUM with two nodes of each datacenter dead stops" BLOCK_FOR,
	 THREE_THREE LEVEL("LOCAL_QUORUM"), "kill a1 a2 b1 b2", NO, NO, TAIL, DURATION_NONE},
	{"cassandra 3+3: ONE needs one" BLOCK_FOR, THREE_THREE LEVEL("ONE"), "kill a b1 b2", YES, YES, TAIL, SECONDS(2)},
	{"cassandra 3+3: TWO needs two" BLOCK_FOR, THREE_THREE LEVEL("TWO"), "kill a b1", YES, YES, TAIL, SECONDS(2)},
	{"cassandra 3+3: THREE needs three" BLOCK_FOR, THREE_THREE LEVEL("THREE"), "kill a b1", NO, NO, TAIL, DURATION_NONE},
	{"cassandra 3+3: ALL needs everyone" BLOCK_FOR, THREE_THREE LEVEL("ALL"), "kill a1", NO, NO, SAFE, DURATION_NONE},
	{"cassandra 3+3: LOCAL_ONE needs one in some datacenter" BLOCK_FOR, THREE_THREE LEVEL("LOCAL_ONE"),
	 "kill a b1 b2", PARTIAL, PARTIAL, TAIL, SECONDS(2)},

	/* Cassandra, 3 + 2 */
	{"cassandra 3+2: QUORUM survives the smaller datacenter" BLOCK_FOR, THREE_TWO LEVEL("QUORUM"),
	 "kill b", YES, YES, SAFE, SECONDS(2)},
	{"cassandra 3+2: QUORUM does not survive the larger datacenter" BLOCK_FOR, THREE_TWO LEVEL("QUORUM"),
	 "kill a", NO, NO, TAIL, DURATION_NONE},

	/* MinIO, 16 drives, EC:4 */
	{"minio 16 drives EC:4: 4 down, writes and reads" ERASURE, DRIVES, "kill m1", YES, YES, SAFE, SECONDS(25)},
	{"minio 16 drives EC:4: 5 down, new objects are written, old ones can't be read" ERASURE, DRIVES,
	 "kill m1 m2/d1", YES, NO, LOST, SECONDS(25)},
	{"minio 16 drives EC:4: 7 down, new objects are written" ERASURE, DRIVES,
	 "kill m1 m2/d1 m2/d2 m2/d3", YES, NO, LOST, SECONDS(25)},
	{"minio 16 drives EC:4: 8 down, neither" ERASURE, DRIVES, "kill m1 m2", NO, NO, LOST, DURATION_NONE},
	{"minio 16 drives EC:4: 5 drained lose nothing" ERASURE, DRIVES, "drain m1 m2/d1", YES, NO, SAFE, RTO_ANY},
	{"minio 16 drives EC:4: 8 drained lose nothing" ERASURE, DRIVES, "drain m1 m2", NO, NO, SAFE, RTO_ANY},
	{"minio 16 drives EC:4: dead drives that come back bring everything back" ERASURE, DRIVES,
	 "kill m1 m2 then heal", YES, YES, SAFE, 0},

	/* HDFS, RS-6-3 */
	{"hdfs RS-6-3, three shards a rack: a rack costs nothing (HDFSErasureCoding)", SHARDS, "kill r1", YES, YES,
	 SAFE, RTO_ANY},
	{"hdfs RS-6-3: a fourth shard stops a writer and is everything lost (DFSStripedOutputStream)", SHARDS,
	 "kill r1 r2/n1", NO, NO, LOST, DURATION_NONE},
	{"hdfs RS-6-3: four drained lose nothing", SHARDS, "drain r1 r2/n1", NO, NO, SAFE, RTO_ANY},

	/* Ceph */
	{"ceph size 3 min_size 2 over three racks: one rack costs nothing (doc/rados/operations)", POOL,
	 "kill r1", YES, YES, SAFE, SECONDS(32)},
	{"ceph size 3 min_size 2 over three racks: two racks stop both (doc/rados/operations)", POOL,
	 "kill r1 r2", NO, NO, SAFE, DURATION_NONE},
	{"ceph size 3 min_size 2: two racks, one after the other, stop both and lose nothing", POOL,
	 "kill r1 then kill r2", NO, NO, SAFE, DURATION_NONE},
	{"ceph size 3 min_size 1: the second rack lost has writes that the first lacks ('unfound', PR 54052)",
	 RACKS "services: {s: {system: ceph, min_size: 1, replicas: [r1/n1, r2/n1, r3/n1]}}\n",
	 "kill r1 r2 then kill r3 then heal r1", NO, NO, OLD, DURATION_NONE},
	{"ceph k 4 m 2, two shards a rack: a rack leaves k, less than min_size, and the data", CODED,
	 "kill r1", NO, NO, SAFE, DURATION_NONE},
	{"ceph k 4 m 2: more than m destroyed is everything lost", CODED, "kill r1 r2/n1", NO, NO, LOST, DURATION_NONE},
	{"ceph stretch: a site lost, the other goes on with min_size 1 (stretch-mode.rst)", STRETCH,
	 "kill a", YES, YES, SAFE, SECONDS(37)},
	{"ceph stretch: a site and then a disk of the other, still going on", STRETCH,
	 "kill a then kill b1", YES, YES, SAFE, RTO_ANY},
	{"ceph stretch: the tiebreaker lost costs nothing", STRETCH, "kill c", YES, YES, SAFE, 0},

	/* MongoDB, primary-secondary-arbiter */
	{"mongodb PSA, w majority: the secondary dead stops majority writes, reads go on (DOCS-9790)", ARBITER("majority"),
	 "kill b", NO, YES, SAFE, DURATION_NONE},
	{"mongodb PSA, w majority: the primary dead, the same (DOCS-9790)", ARBITER("majority"),
	 "kill a", NO, YES, SAFE, DURATION_NONE},
	{"mongodb PSA, w majority: the arbiter dead costs nothing (DOCS-9790)", ARBITER("majority"),
	 "kill c", YES, YES, SAFE, 0},
	{"mongodb PSA, w 1: the secondary dead, writes go on (manual, write concern)", ARBITER("1"),
	 "kill b", YES, YES, SAFE, 0},
	{"mongodb PSA, w 1: a dead primary takes the newest writes with it (manual, rollbacks)", ARBITER("1"),
	 "kill a", YES, YES, TAIL, SECONDS(20)},
	{"mongodb PSA, w 1: they are rolled back when it returns (manual, rollbacks)", ARBITER("1"),
	 "kill a then heal a", YES, YES, TAIL, 0},

	/* two replicas and a witness that has the log */
	{"two replicas and a witness: the first site goes without loss (DynamoDB, MRSC)", WITNESS,
	 "kill a", YES, YES, SAFE, RTO_ANY},
	{"two replicas and a witness: the second site goes without loss (DynamoDB, MRSC)", WITNESS,
	 "kill b", YES, YES, SAFE, RTO_ANY},
	{"two replicas and a witness: the witness goes without loss (DynamoDB, MRSC)", WITNESS,
	 "kill c", YES, YES, SAFE, RTO_ANY},
	{"two replicas and a witness: two sites gone leave eventually consistent reads (DynamoDB, MRSC)", WITNESS,
	 "kill a c", NO, STALE, TAIL, DURATION_NONE},
	{"eventual regions: each goes on alone, without the last second of the others (DynamoDB, MREC)", EVENTUAL,
	 "kill a b", PARTIAL, PARTIAL, TAIL, RTO_ANY},

	/* coordination services */
	{"etcd: one of three (FAQ, failure tolerance)", THREE_OF("etcd"), "kill a", YES, YES, SAFE, SECONDS(2)},
	{"etcd: not two of three (FAQ, failure tolerance)", THREE_OF("etcd"), "kill a b", NO, NO, TAIL, DURATION_NONE},
	{"zookeeper groups: five of nine, well placed (QuorumHierarchical.java)", GROUPS,
	 "kill a b1 c1", YES, YES, SAFE, RTO_ANY},
	{"zookeeper groups: not four of nine, badly placed (QuorumHierarchical.java)", GROUPS,
	 "kill a1 a2 b1 b2", NO, NO, ANY, DURATION_NONE},
	{"consul: without a majority DNS goes on with what was known (dns_config.allow_stale)", THREE_OF("consul"),
	 "kill a b", NO, STALE, TAIL, DURATION_NONE},
	{"foundationdb: a hall and a machine of another (configuration.rst, three_data_hall)", HALLS,
	 "kill a b1", YES, YES, SAFE, SECONDS(5)},
	{"foundationdb: not a hall and two machines of another (configuration.rst, three_data_hall)", HALLS,
	 "kill a b1 b2", NO, NO, TAIL, DURATION_NONE},
	{"garage: one of three copies (configuration.md)", THREE_OF("garage"), "kill a", YES, YES, SAFE, SECONDS(85)},
	{"s3: an availability zone", THREE_OF("s3"), "kill a", YES, YES, SAFE, 0},

	/* failed dependencies */
	{"kong: the control plane lost, nothing stops (Kong, control plane outage)", NEEDING("kong", "freeze"),
	 "kill ca cb", YES, YES, SAFE, 0},
	{"kong: the control plane and a data plane lost, nothing stops (Kong, control plane outage)",
	 NEEDING("kong", "freeze"), "kill ca cb a1", YES, YES, SAFE, SECONDS(10)},
	{"elasticsearch: without a master no writes (cluster.no_master_block: write)", NEEDING("elasticsearch", "read-only"),
	 "kill ca cb", NO, YES, SAFE, DURATION_NONE},
	{"opensearch: without a cluster manager writes go on (no_master_block: metadata_write)",
	 NEEDING("opensearch", "freeze"), "kill ca cb", YES, YES, SAFE, 0},
	{"opensearch: until a copy is lost, which nobody takes out of the in-sync set", NEEDING("opensearch", "freeze"),
	 "kill ca cb then kill b1", NO, YES, SAFE, DURATION_NONE},
	{"hbase: without zookeeper every region stops", NEEDING("hbase", "down"), "kill ca cb", NO, NO, SAFE, DURATION_NONE},
	{"hbase: a dead server's region is away for its session and its log", NEEDING("hbase", "down"),
	 "kill a1", YES, YES, SAFE, SECONDS(70)},
	{"redis: a replica is promoted, without the newest writes", SENTINEL, "kill a1", YES, YES, OLD, SECONDS(32)},
	{"redis: without sentinels nothing stops", SENTINEL, "kill ca cb", YES, YES, SAFE, 0},
	{"redis: without sentinels nothing is promoted, either", SENTINEL,
	 "kill ca cb then kill a1", NO, ANY, ANY, DURATION_NONE},

	/* failure detection and DNS caching */
	{"route53: 90 s of health checks and a TTL of 60 s (developer guide)", THREE_OF("route53"),
	 "kill a", YES, YES, SAFE, SECONDS(150)},
	{"load balancer: inter 2 s, fall 3 (HAProxy configuration manual)", THREE_OF("load-balancer"),
	 "kill a", YES, YES, SAFE, SECONDS(6)},
};

static bool agrees(uint8_t expected, uint8_t got)
{
	return expected == ANY || expected == got;
}

static void answer_is_known(void **state)
{
	const struct baseline_findings *a = *state;
	struct model *m = given_model(a->yaml);
	struct engine *e = engine_new(m);
	struct state *s = state_new(e);
	play_actions(s, a->actions);
	const struct outcome *o = state_outcome(s, 0);
	if (!agrees(a->writes, o->writes) || !agrees(a->reads, o->reads) ||
	    !agrees(a->data, o->loss.verdict) || (a->rto != RTO_ANY && a->rto != o->rto)) {
		struct strbuf sb = {0};
		sb_add_outcome(&sb, o);
		fail_msg("%s: after '%s': %s", a->name, a->actions, sb_text(&sb));
	}
	state_free(s);
	engine_free(e);
	model_free(m);
}

/* ---- the files in topologies/ ---- */

static const char *const topologies[] = {
	"cassandra-two-datacenters", "scylladb-rack-list", "dynamodb-global-tables", "mongodb-arbiter", "foundationdb",
	"redis-sentinel", "elasticsearch-two-zones", "hadoop", "minio-16-drives", "minio-two-sites", "s3-two-regions",
	"ceph-three-racks", "ceph-stretch", "garage-three-zones", "kubernetes-etcd", "zookeeper-three-regions",
	"consul-three-datacenters", "kong-postgres-powerdns", "route53-two-regions", "anycast-edge", "request-chain",
	"cloudflare-2023", "facebook-2021", "roblox-2021", "copysets",
};

static void topologies__keep_what_they_promise(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof(topologies) / sizeof(*topologies); i++) {
		struct model *m = given_topology(topologies[i]);
		struct engine *e = engine_new(m);
		struct analysis *a = analysis_new(e);
		struct diag_list diags = {0};

		check_model(a, CHECK_MERGED, NULL, &diags);
		for (size_t d = 0; d < diags.all.len; d++)
			if (diags.all.at[d]->severity == SEVERITY_ERROR)
				fail_msg("%s:%u: %s", topologies[i], diags.all.at[d]->pos.line,
				         diags.all.at[d]->message);
		diag_release(&diags);
		analysis_free(a);
		engine_free(e);
		model_free(m);
	}
}

/* The expected state of a service after the first step of a scenario. */
struct incident {
	const char *name, *file, *scenario, *service;
	uint8_t writes, reads, data;
};

#define STEP(file, scenario, service) file ", " scenario ": " service, file, scenario, service

static const struct incident incidents[] = {
	{STEP("cloudflare-2023", "november-2", "cluster"), YES, YES, SAFE},
	{STEP("cloudflare-2023", "november-2", "dashboard"), NO, NO, SAFE},
	{STEP("cloudflare-2023", "november-2", "analytics"), NO, NO, SAFE},
	{STEP("cloudflare-2023", "november-2", "traffic"), YES, YES, SAFE},
	{STEP("facebook-2021", "october-4", "web"), NO, NO, SAFE},
	{STEP("facebook-2021", "october-4", "name-servers"), NO, NO, SAFE},
	{STEP("roblox-2021", "october-28", "consul"), NO, NO, SAFE},
	{STEP("roblox-2021", "october-28", "games"), NO, NO, SAFE},
	{STEP("roblox-2021", "october-28", "monitoring"), NO, NO, SAFE},
	{STEP("roblox-2021", "october-28", "separate-monitoring"), YES, YES, SAFE},
	{STEP("roblox-2021", "as-planned-for", "games"), YES, YES, SAFE},
	{STEP("request-chain", "weakest-link", "database"), NO, YES, SAFE},
	{STEP("request-chain", "weakest-link", "application"), NO, YES, SAFE},
	{STEP("request-chain", "zone", "dns"), YES, YES, SAFE},
	{STEP("kong-postgres-powerdns", "control-plane-lost", "gateway"), YES, YES, SAFE},
	{STEP("kong-postgres-powerdns", "lyon", "dns"), YES, YES, SAFE},
	{STEP("anycast-edge", "both-origins", "edge"), NO, NO, SAFE},
	{STEP("anycast-edge", "core-lost", "edge"), YES, YES, SAFE},
};

static void incident_goes_as_published(void **state)
{
	const struct incident *i = *state;
	struct model *m = given_topology(i->file);
	struct engine *e = engine_new(m);
	struct state *s = state_new(e);
	state_step(s, &scenario_named(m, i->scenario)->steps[0], NULL);
	const struct outcome *o = state_outcome(s, first_shard_of(m, i->service));
	if (o->writes != i->writes || o->reads != i->reads || o->loss.verdict != i->data) {
		struct strbuf sb = {0};
		sb_add_outcome(&sb, o);
		fail_msg("%s, %s: %s: %s", i->file, i->scenario, i->service, sb_text(&sb));
	}
	state_free(s);
	engine_free(e);
	model_free(m);
}

/* After any scenario, healing all domains and partitions must result in a working system. */
static void scenarios__can_be_played_to_their_end(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof(topologies) / sizeof(*topologies); i++) {
		struct model *m = given_topology(topologies[i]);
		struct engine *e = engine_new(m);

		for (uint32_t c = 0; c < m->nscenarios; c++) {
			struct state *s = state_new(e);
			struct summary sum;

			for (uint32_t n = 0; n < m->scenarios[c].nsteps; n++)
				state_step(s, &m->scenarios[c].steps[n], NULL);
			state_summary(s, &sum);
			if (sum.worst != STATUS_OK)
				fail_msg("%s: after '%s' something is still %s", topologies[i], m->scenarios[c].name, status_names[sum.worst]);
			state_free(s);
		}
		engine_free(e);
		model_free(m);
	}
}

int main(void)
{
	static const struct CMUnitTest whole[] = {
		cmocka_unit_test(topologies__keep_what_they_promise),
		cmocka_unit_test(scenarios__can_be_played_to_their_end),
	};
	static struct CMUnitTest tests[COUNT(whole) + COUNT(answers) + COUNT(incidents)];
	size_t n = COUNT(whole);

	memcpy(tests, whole, sizeof(whole));
	for (size_t i = 0; i < COUNT(answers); i++)
		tests[n++] = (struct CMUnitTest){.name = answers[i].name, .test_func = answer_is_known,
			.initial_state = (void *)(uintptr_t)&answers[i]};
	for (size_t i = 0; i < COUNT(incidents); i++)
		tests[n++] = (struct CMUnitTest){.name = incidents[i].name, .test_func = incident_goes_as_published,
			.initial_state = (void *)(uintptr_t)&incidents[i]};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
