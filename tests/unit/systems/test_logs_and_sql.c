/*
 * Tests the documented behavior of logs, distributed SQL, relational databases and patterns, and
 * their topologies.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lib/stories.h"

/* ---- sequences of steps ---- */

#define THREE_AZS "faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}\n"
#define SERVICE(fields) THREE_AZS "services: {s: {" fields "}}\n"
#define KAFKA(fields) SERVICE("system: kafka, " fields ", replicas: [a1, b1, c1]")

#define TWO_AND_A_HALF \
	"faultline: 1\nlevels: [dc, node]\n" \
	"topology: {one: [b1, b2, b3, k1, k2], two: [b4, b5, b6, k3, k4], half: [k5]}\n" \
	"services: {s: {system: kafka-observers, min_insync: 3, needs: {controllers: freeze}, replicas: " \
	"[b1, b2, b4, b5, {at: b3, role: standby}, {at: b6, role: standby}]}, " \
	"controllers: {system: kraft, replicas: [k1, k2, k3, k4, k5]}}\n"
#define OBSERVERS " (Confluent Platform, Multi-Region Clusters)"

#define DR_AUTO_SYNC "faultline: 1\nlevels: [az, node]\ntopology: {primary: [p1, p2, p3], dr: [d1, d2, d3]}\n" \
	"services: {s: {system: tidb-dr-auto-sync, replicas: [p1, p2, p3, d1, d2, {at: d3, role: learner}]}}\n"
#define PINGCAP " (PingCAP, Two Availability Zones in One Region Deployment)"

#define PATRONI(system, replicas) THREE_AZS "services: {s: {system: " system ", needs: {dcs: read-only}, " \
	"replicas: [" replicas "]}, dcs: {system: consensus, replicas: [a2, b2, c2]}}\n"
#define PATRONI_DOC " (Patroni, replication modes)"

#define VOLUME SERVICE("system: aurora, replicas: [a1, a2, b1, b2, c1, c2]")
#define SIGMOD " (Verbitski et al., SIGMOD 2017)"

#define STRETCHED "faultline: 1\nlevels: [az, node]\ntopology: {a: [1, 2], b: [3, 4], c: [vote]}\n" \
	"services: {s: {system: stretch-cluster, replicas: [1, 2, 3, 4, {at: vote, role: arbiter}]}}\n"

static const struct step_history stories[] = {
	/* Kafka */
	{.name =
         "kafka, RF 3, min_insync 2: one broker costs nothing, two stop writes, no loss (min.insync.replicas)",
     .yaml = KAFKA("min_insync: 2"),
     .chapters = {{"kill a1", "yes yes safe, 0, 9 s"},
                  {"kill b1", "no yes safe, 0, unbounded"},
                  {"heal then kill b1 c1", "no yes safe, 0, unbounded"},
                  {"heal", "yes yes safe, 0, 0"}}},
	{.name =
         "kafka, min_insync 1: the last in-sync broker is waited for (Kafka, unclean.leader.election.enable)",
     .yaml = KAFKA("min_insync: 1, flush_ms: 0s"),
     .chapters = {{"kill a1", "yes yes safe, 0, 9 s"},
                  {"kill b1", "yes yes safe, 0, 9 s"},
                  {"kill c1", "no no lost, unbounded, unbounded"},
                  {"heal a1", "no no stale, unbounded, unbounded"},
                  {"heal c1", "yes yes safe, 0, 0"}}},
	{.name =
         "kafka, min_insync 1: accept goes on without its writes (unclean.leader.election.enable)",
     .yaml = KAFKA("min_insync: 1"),
     .chapters = {{"kill a1 then kill b1 then kill c1 then heal a1",
                   "no no stale, unbounded, unbounded"},
                  {"accept s", "yes yes stale, unbounded, 0"},
                  {"heal", "yes yes stale, unbounded, 0"}}},
	{.name =
         "kafka, a broker that is drained hands over and costs nothing (Kafka, controlled.shutdown.enable)",
     .yaml = KAFKA("min_insync: 2"),
     .chapters = {{"drain a1", "yes yes safe, 0, 0"}}},
	{.name = "kafka without its controllers goes on, until a leader dies (Kafka, KRaft)",
     .yaml = THREE_AZS "services: {s: {system: kafka, min_insync: 2, needs: {k: freeze}, "
                       "replicas: [a1, b1, c1]}, k: {system: kraft, replicas: [a2, b2, c2]}}\n",
     .chapters = {{"kill a2 b2", "yes yes safe, 0, 0"},
                  {"kill a1", "no no safe, 0, unbounded"},
                  {"heal a2", "yes yes safe, 0, 10 s"}}},
	{.name = "kafka-acks1: a dead leader takes its newest with it, for good (Kafka, acks=1)",
     .yaml = SERVICE("system: kafka-acks1, min_insync: 2, replicas: [a1, b1, c1]"),
     .chapters = {{"kill b1 c1", "yes stale safe, 0, 0"},
                  {"heal", "yes yes safe, 0, 0"},
                  {"kill a1", "yes yes tail, 30 s, 9 s"},
                  {"heal", "yes yes tail, 30 s, 0"}}},

	/* two and a half datacenters */
	{.name =
         "kafka-observers: a datacenter lost, an observer is promoted, nothing is lost" OBSERVERS,
     .yaml = TWO_AND_A_HALF,
     .chapters = {{"kill one", "yes yes safe, 0, 13 s"}, {"heal", "yes yes safe, 0, 0"}}},
	{.name = "kafka-observers: nor with the other one" OBSERVERS,
     .yaml = TWO_AND_A_HALF,
     .chapters = {{"kill two", "yes yes safe, 0, 10 s"}}},
	{.name = "kafka-observers: the half datacenter costs nothing" OBSERVERS,
     .yaml = TWO_AND_A_HALF,
     .chapters = {{"kill half", "yes yes safe, 0, 0"}}},
	{.name = "kafka-observers: a half and a whole one leave no controllers to promote by" OBSERVERS,
     .yaml = TWO_AND_A_HALF,
     .chapters = {{"kill half one", "no no safe, 0, unbounded"},
                  {"heal half", "yes yes safe, 0, 11 s"}}},
	{.name = "kafka-observers: without the observer it would be one too few" OBSERVERS,
     .yaml = TWO_AND_A_HALF,
     .chapters = {{"kill b6 one", "no yes safe, 0, unbounded"}}},

	/* other logs */
	{.name = "mirrormaker: nobody moves by himself; accept loses the lag (Kafka, geo-replication)",
     .yaml =
         "faultline: 1\nlevels: [region, broker]\ntopology: {dub: [d1, d2, d3], lon: [l1, l2]}\nservices: {s: {"
         "system: mirrormaker, min_insync: 2, "
         "replicas: [d1, d2, d3, {at: l1, role: standby}, {at: l2, role: standby}]}}\n",
     .chapters = {{"kill d1", "yes yes safe, 0, 9 s"},
                  {"kill dub", "no no stale, 1 s, 35 min 9 s"},
                  {"accept s", "yes yes stale, 1 s, 0"},
                  {"heal", "yes yes stale, 1 s, 0"}}},
	{.name =
         "bookkeeper, ensemble 3 of 4, ack quorum 2: one bookie is replaced, two are not (BookKeeper protocol)",
     .yaml = SERVICE("system: bookkeeper, read_quorum: 3, replicas: [a1, a2, b1, c1]"),
     .chapters = {{"kill a1", "yes yes safe, 0, 5 s"},
                  {"heal then kill a1 b1", "no no lost, unbounded, unbounded"}}},
	{.name =
         "bookkeeper, an ensemble without a spare: one bookie stops writes (BookKeeper, NotEnoughBookies)",
     .yaml = SERVICE("system: bookkeeper, replicas: [a1, b1, c1]"),
     .chapters = {{"kill a1", "no yes safe, 0, unbounded"}}},
	{.name =
         "pulsar, 2/2/2: one of three bookies costs nothing, two hold some ledgers alone (Pulsar, broker.conf)",
     .yaml = SERVICE("system: pulsar, replicas: [a1, b1, c1]"),
     .chapters = {{"kill a1", "yes yes safe, 0, 5 s"},
                  {"heal then kill a1 b1", "no no lost, unbounded, unbounded"}}},

	/* distributed SQL */
	{.name =
         "tikv: a follower's death costs nothing, a leader's an election (TiKV, raft-election-timeout-ticks)",
     .yaml = SERVICE("system: tikv, replicas: [a1, b1, c1]"),
     .chapters = {{"kill b1", "yes yes safe, 0, 0"},
                  {"heal then kill a1", "yes yes safe, 0, 20 s"},
                  {"kill b1", "no no safe, 0, unbounded"}}},
	{.name =
         "DR Auto-Sync: the second zone lost, writes are on again after 60 s and nothing is lost" PINGCAP,
     .yaml = DR_AUTO_SYNC,
     .chapters = {{"kill dr", "yes yes safe, 0, 60 s, fallback"},
                  {"heal dr", "yes yes safe, 0, 0"}}},
	{.name =
         "DR Auto-Sync: the primary lost in the state sync, nothing is lost, writes need an operator" PINGCAP,
     .yaml = DR_AUTO_SYNC,
     .chapters = {{"kill primary", "no no safe, 0, unbounded"},
                  {"accept s", "yes yes safe, 0, 0"}}},
	{.name =
         "DR Auto-Sync: the primary lost after the second zone takes what it wrote alone" PINGCAP,
     .yaml = DR_AUTO_SYNC,
     .chapters = {{"kill dr then kill primary then heal dr",
                   "no no stale, unbounded, unbounded, fallback"},
                  {"accept s", "yes yes stale, unbounded, 0, fallback"}}},
	{.name =
         "cockroachdb: 2 + 2 + 1 survives the home region (CockroachDB, Multi-Region Survival Goals)",
     .yaml = SERVICE("system: cockroachdb, replicas: [a1, a2, b1, b2, c1]"),
     .chapters = {{"kill a", "yes yes safe, 0, 9 s"}, {"kill b1", "no no safe, 0, unbounded"}}},
	{.name = "cockroachdb: non-voters serve old reads and can't vote (CockroachDB, follower reads)",
     .yaml = SERVICE(
		 "system: cockroachdb, stale: serve, replicas: [a1, a2, a3, {at: b1, role: learner}]"),
     .chapters = {{"kill a", "no stale stale, unbounded, unbounded"},
                  {"heal", "yes yes safe, 0, 3 s"}}},
	{.name =
         "aurora: a zone costs no writes, a zone and one more no reads, two more no data" SIGMOD,
     .yaml = VOLUME,
     .chapters = {{"kill a", "yes yes safe, 0, 0"},
                  {"heal then kill a b1", "no yes safe, 0, unbounded"},
                  {"heal then kill a b", "no no tail, unbounded, unbounded"}}},
	{.name = "aurora in two regions: the second one waits for an operator (Aurora Global Database)",
     .yaml =
         "faultline: 1\nlevels: [region, az]\ntopology: {east: [a, b, c], west: [d, e, f]}\n"
         "services: {s: {system: aurora, replicas_are: copies, replicas: [a, b, c, d, e, f]}}\n",
     .chapters = {{"kill a", "yes yes safe, 0, 0"},
                  {"kill east", "no no stale, unbounded, 35 min"},
                  {"accept s", "yes yes stale, unbounded, 0"}}},
	{.name =
         "aurora: the zones share the volume, also one that is called a standby (Amazon Aurora User Guide, storage)",
     .yaml = SERVICE("system: aurora, replicas_are: copies, replicas: [a, {at: b, role: standby}]"),
     .chapters = {{"kill a", "yes yes safe, 0, 0"}, {"heal then kill b", "yes yes safe, 0, 0"}}},
	{.name =
         "aurora: two machines are instances, one of which takes over (Amazon Aurora User Guide, high availability)",
     .yaml = SERVICE("system: aurora, replicas: [a1, b1]"),
     .chapters = {{"kill a1", "yes yes safe, 0, 60 s"}, {"kill b1", "no no safe, 0, 10 min"}}},
	{.name = "aurora: instances with a time of their own are still instances",
     .yaml = SERVICE("system: aurora, detect: 5s, replicas: [a1, b1]"),
     .chapters = {{"kill a1", "yes yes safe, 0, 35 s"}, {"kill b1", "no no safe, 0, 10 min"}}},
	{.name =
         "aurora-instances: a replica becomes the writer within a minute, and holds nothing (Aurora User Guide)",
     .yaml = THREE_AZS
     "services: {s: {system: aurora-instances, needs: {v: down}, replicas: [a3, b3]}, "
     "v: {system: aurora, replicas: [a1, a2, b1, b2, c1, c2]}}\n",
     .chapters = {{"kill a", "yes yes safe, 0, 60 s"}, {"kill b1 c1", "no no safe, 0, unbounded"}}},
	{.name =
         "aurora-global: the region lost waits for an operator, and costs a second (Aurora Global Database)",
     .yaml =
         "faultline: 1\nlevels: [region, node]\ntopology: {east: ['e(1..6)'], west: ['w(1..6)']}\nservices: {s: {"
         "system: aurora-global, replicas: ['e(1..6)', {at: w1, role: standby}, {at: w2, role: standby}, "
         "{at: w3, role: standby}, {at: w4, role: standby}]}}\n",
     .chapters = {{"kill east", "no no stale, 1 s, 35 min"},
                  {"accept s", "yes yes stale, 1 s, 0"}}},
	{.name = "spanner: two regions of two and a witness, any one may go (Spanner, region types)",
     .yaml = SERVICE("system: spanner, replicas: [a1, a2, b1, b2, {at: c1, role: witness}]"),
     .chapters = {{"kill a", "yes yes safe, 0, 11 s"},
                  {"heal then kill b", "yes yes safe, 0, 11 s"},
                  {"heal then kill c", "yes yes safe, 0, 0"},
                  {"kill a", "no no safe, 0, unbounded"}}},

	/* relational */
	{.name = "patroni with its DCS lost is read-only, every database in good health" PATRONI_DOC,
     .yaml = PATRONI("postgres-patroni", "a1, {at: b1, role: standby}"),
     .chapters = {{"kill a2 b2", "no yes safe, 0, unbounded"},
                  {"heal a2", "yes yes safe, 0, 10 s"}}},
	{.name =
         "patroni, asynchronous: failover after ttl and loop_wait, and what was not replicated is gone" PATRONI_DOC,
     .yaml = PATRONI("postgres-patroni", "a1, {at: b1, role: standby}"),
     .chapters = {{"kill a1", "yes yes stale, 30 s, 40 s"}, {"heal a1", "yes yes stale, 30 s, 0"}}},
	{.name = "patroni, asynchronous: a switchover loses nothing" PATRONI_DOC,
     .yaml = PATRONI("postgres-patroni", "a1, {at: b1, role: standby}"),
     .chapters = {{"drain a1", "yes yes safe, 0, 8 s"}}},
	{.name = "patroni, synchronous: the standby takes over with everything" PATRONI_DOC,
     .yaml = PATRONI("postgres-patroni-sync", "a1, b1"),
     .chapters = {{"kill a1", "yes yes safe, 0, 40 s"}, {"heal", "yes yes safe, 0, 0"}}},
	{.name = "patroni, synchronous: a standby that was given up may not take over" PATRONI_DOC,
     .yaml = PATRONI("postgres-patroni-sync", "a1, b1"),
     .chapters = {{"kill b1", "yes yes safe, 0, 40 s"},
                  {"kill a1", "no no lost, unbounded, unbounded"},
                  {"heal b1", "no stale stale, unbounded, 30 min 50 s"},
                  {"heal a1", "yes yes safe, 0, 10 s"}}},
	{.name = "patroni, strict: two members stop at one death, three do not" PATRONI_DOC,
     .yaml = PATRONI("postgres-patroni-strict", "a1, b1, c1"),
     .chapters = {{"kill a1", "yes yes safe, 0, 40 s"},
                  {"kill b1", "no yes safe, 0, 30 min 40 s"}}},
	{.name =
         "mysql-semisync: the source's death loses nothing (MySQL, semisynchronous replication)",
     .yaml = SERVICE("system: mysql-semisync, replicas: [a1, b1, c1]"),
     .chapters = {{"kill a1", "yes yes safe, 0, 13 s"}}},
	{.name =
         "mysql-semisync: without replicas asynchronous after 10 s, then the source's death loses (MySQL, timeout)",
     .yaml = SERVICE("system: mysql-semisync, promote_asynchronous: false, replicas: [a1, b1, c1]"),
     .chapters = {{"kill b1 then kill c1", "yes yes safe, 0, 10 s, fallback"},
                  {"kill a1 then heal b1 c1", "no no stale, unbounded, unbounded"},
                  {"accept s", "yes yes stale, unbounded, 0"}}},
	{.name =
         "mysql-group-replication: a minority stops and serves old reads (MySQL, Group Replication)",
     .yaml = SERVICE("system: mysql-group-replication, replicas: [a1, b1, c1]"),
     .chapters = {{"kill a1", "yes yes safe, 0, 22 s"},
                  {"kill b1", "no stale safe, 0, unbounded"}}},

	/* patterns */
	{.name = "primary-standby waits for an operator; master-slave is another name of it",
     .yaml = SERVICE("system: master-slave, replicas: [a1, {at: b1, role: standby}]"),
     .chapters = {{"kill a1", "no stale stale, 1 s, 31 min 30 s"},
                  {"accept s", "yes yes stale, 1 s, 0"}}},
	{.name = "primary-backup waits for a restore of yesterday; backup is another name of it",
     .yaml = SERVICE("system: backup, replicas: [a1, {at: b1, role: backup}]"),
     .chapters = {{"kill a1", "no no backup, 24 h, 4 h 35 min"},
                  {"kill b1", "no no lost, unbounded, unbounded"}}},
	{.name = "active-passive with automatic failover adds the way of the clients",
     .yaml = SERVICE(
		 "system: active-passive, failover: auto, replicas: [a1, {at: b1, role: standby}]"),
     .chapters = {{"kill a1", "yes yes stale, 1 s, 2 min 30 s"},
                  {"heal", "yes yes stale, 1 s, 0"}}},
	{.name =
         "vault: with its data in Consul, any server is enough (Vault documentation, high availability)",
     .yaml = SERVICE("system: vault, storage: consul, replicas: [a1, b1]"),
     .chapters = {{"kill a1", "yes yes safe, 0, 30 s"}, {"kill b1", "no no safe, 0, unbounded"}}},
	{.name =
         "s3: a region has more zones than the two that the file lists, so losing one loses nothing",
     .yaml = SERVICE("system: s3, replicas: [a, b]"),
     .chapters = {{"kill a", "yes yes safe, 0, 0"}}},
	{.name = "active-active never stops, and forgets what a dead site had not told",
     .yaml = SERVICE("system: active-active, replicas: [a1, b1, c1]"),
     .chapters = {{"kill a1 b1", "yes yes tail, 1 s, 70 s"}, {"heal", "yes yes safe, 0, 0"}}},
	{.name =
         "stretch-cluster: a site lost costs half a minute, and nothing that was written on both sides",
     .yaml = STRETCHED,
     .chapters = {{"kill a", "yes yes safe, 0, 45 s, fallback"},
                  {"heal a", "yes yes safe, 0, 0"},
                  {"kill c", "yes yes safe, 0, 0"},
                  {"kill b", "no no safe, 0, unbounded"}}},
	{.name =
         "stretch-cluster: cut in two, the side that leads and sees the third vote goes on alone",
     .yaml = STRETCHED,
     .chapters = {{"cut a b", "yes yes safe, 0, 30 s, fallback"},
                  {"join a b", "yes yes safe, 0, 0"}}},
	{.name =
         "active-passive without a third opinion is split brain, and one side's writes are lost when it ends",
     .yaml = SERVICE(
		 "system: active-passive, failover: auto, replicas: [a1, {at: b1, role: standby}]"),
     .chapters = {{"cut a b", "yes yes tail, unbounded, 0, split"},
                  {"join a b", "yes yes tail, unbounded, 0"}}},
	{.name = "active-active cut apart diverges, and merges when it is joined",
     .yaml = SERVICE("system: active-active, replicas: [a1, b1]"),
     .chapters = {{"cut a b", "yes yes safe, 0, 0, split"}, {"join a b", "yes yes safe, 0, 0"}}},

	/* incidents */
	{.name =
         "OVH Strasbourg 2021: a backup in the next building burns with the server (OVHcloud status, 2021-03-10)",
     .file = "ovh-strasbourg-2021",
     .scenario = "march-2021",
     .service = "intranet",
     .chapters = {{NULL, "no no lost, unbounded, unbounded"},
                  {NULL, "no no lost, unbounded, unbounded"}}},
	{.name =
         "OVH Strasbourg 2021: a backup in Roubaix brings back yesterday (OVHcloud status, 2021-03-10)",
     .file = "ovh-strasbourg-2021",
     .scenario = "march-2021",
     .service = "forum",
     .chapters = {{NULL, "no no backup, 24 h, 4 h 35 min"}}},
	{.name =
         "OVH Strasbourg 2021: a standby in Gravelines goes on without a second (OVHcloud status, 2021-03-10)",
     .file = "ovh-strasbourg-2021",
     .scenario = "march-2021",
     .service = "shop",
     .chapters = {{NULL, "yes yes stale, 1 s, 90 s"}}},
	{.name =
         "OVH Strasbourg 2021: power cut on the site stops what did not burn (OVHcloud status, 2021-03-10)",
     .file = "ovh-strasbourg-2021",
     .scenario = "march-2021",
     .service = "webs",
     .chapters = {{NULL, "yes yes safe, 0, 0"},
                  {NULL, "no no safe, 0, unbounded"},
                  {NULL, "yes yes safe, 0, 0"}}},
	{.name =
         "Azure South Central 2018: recovered late, nothing is lost (Hodges, Postmortem: VSTS 4 September 2018)",
     .file = "azure-south-central-2018",
     .scenario = "recover-late",
     .service = "vsts",
     .chapters = {{NULL, "no stale stale, 60 s, 21 h 6 min"}, {NULL, "yes yes safe, 0, 0"}}},
	{.name =
         "Azure South Central 2018: failed over, the newest is lost (Hodges, Postmortem: VSTS 4 September 2018)",
     .file = "azure-south-central-2018",
     .scenario = "lose-data",
     .service = "vsts",
     .chapters = {{NULL, "no stale stale, 60 s, 21 h 6 min"},
                  {NULL, "yes yes stale, 60 s, 0"},
                  {NULL, "yes yes stale, 60 s, 0"}}},
	{.name =
         "Azure South Central 2018: zones in step go on (Hodges, Postmortem: VSTS 4 September 2018)",
     .file = "azure-south-central-2018",
     .scenario = "recover-late",
     .service = "pipelines",
     .chapters = {{NULL, "yes yes safe, 0, 15 s"}}},
};

/* ---- the files in topologies/ ---- */

static const char *const topologies[] = {
	"kafka-three-azs", "kafka-two-and-a-half-dcs", "kafka-mirrored", "pulsar-three-azs", "tidb-three-azs",
	"tidb-dr-auto-sync", "cockroachdb-three-regions", "aurora-global", "spanner-multi-region", "postgres-patroni",
	"mysql-ha", "plain-replication", "two-sites-three-patterns", "ovh-strasbourg-2021", "azure-south-central-2018",
};

int main(void)
{
	static struct CMUnitTest tests[COUNT(stories) + 2 * COUNT(topologies)];
	size_t n = 0;

	for (size_t i = 0; i < COUNT(stories); i++)
		tests[n++] = (struct CMUnitTest){.name = stories[i].name, .test_func = step_history_goes_as_told,
			.initial_state = (void *)(uintptr_t)&stories[i]};
	for (size_t i = 0; i < COUNT(topologies); i++) {
		void *name = (void *)(uintptr_t)topologies[i];
		tests[n++] = (struct CMUnitTest){.name = topologies[i], .test_func = topology_keeps_what_it_promises,
			.initial_state = name};
		tests[n++] = (struct CMUnitTest){.name = topologies[i],
			.test_func = topology_has_scenarios_whose_every_action_does_something, .initial_state = name};
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
