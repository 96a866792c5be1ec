/*
 * Tests the documented behavior of block, file and object storage, and of tables that need a
 * coordination service.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "lib/stories.h"

#define THREE_AZS "faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}\n"
#define SERVICE(fields) THREE_AZS "services: {s: {" fields "}}\n"
#define THREE(system) SERVICE("system: " system ", replicas: [a1, b1, c1]")

#define GUIDE " (LINBIT, DRBD User's Guide)"
#define CONCEPTS " (Longhorn, concepts)"
#define ARBITER " (Gluster, arbiter volumes and quorum)"
#define REPLICATION " (SeaweedFS wiki, replication)"
#define TABLES " (ClickHouse, data replication)"

#define VOLUMES THREE_AZS "services: {s: {system: seaweedfs, needs: {masters: read-only}, " \
	"groups: {'1': [a1, b1], '2': [b2, c2], '3': [c1, a2]}}, masters: {replicas: [a3, b3, c3]}, " \
	"app: {system: load-balancer, needs: [s], replicas: [a2, b2, c2]}}\n"
#define TABLE(fields) THREE_AZS "services: {s: {system: clickhouse-replicated, needs: {keeper: read-only}, " fields \
	"replicas: [a1, b1]}, keeper: {system: clickhouse-keeper, replicas: [a2, b2, c1]}}\n"
#define SETS THREE_AZS "services: {s: {system: minio, data: 2, groups: {'1': [a1, a2, b1, b2], '2': [b3, c1, c2, c3]}}, " \
	"s3: {system: load-balancer, needs: {s: {mode: pass, of: all}}, replicas: [a3, b3, c3]}}\n"

static const struct step_history stories[] = {
	/* Longhorn */
	{.name = "longhorn: down to one replica, which then has the newest alone" CONCEPTS, .yaml = THREE("longhorn"),
	 .chapters = {{"kill b1", "yes yes safe, 0, 8 s"}, {"kill a1", "yes yes safe, 0, 8 s"},
	              {"kill c1", "no no lost, unbounded, unbounded"}, {"heal a1 b1", "no no stale, unbounded, unbounded"},
	              {"heal c1", "yes yes safe, 0, 0"}}},
	{.name = "longhorn: all at once come back as they were (Longhorn, auto-salvage)", .yaml = THREE("longhorn"),
	 .chapters = {{"kill a b c then heal a", "yes yes safe, 0, 0"}}},

	/* DRBD */
	{.name = "drbd: two disks and a tiebreaker live through any one" GUIDE,
	 .yaml = SERVICE("system: drbd, quorum: majority, replicas: [a1, b1, {at: c1, role: arbiter}]"),
	 .chapters = {{"kill a1", "yes yes safe, 0, 16 s"}, {"kill c1", "no no safe, 0, unbounded"},
	              {"heal", "yes yes safe, 0, 10 s"}, {"kill c1", "yes yes safe, 0, 0"}}},
	{.name = "drbd: two disks alone stop at one death, with quorum majority" GUIDE,
	 .yaml = SERVICE("system: drbd, quorum: majority, replicas: [a1, b1]"), .chapters = {{"kill b1", "no no safe, 0, unbounded"}}},
	{.name = "drbd: without quorum they go on, and on both sides of a cut" GUIDE,
	 .yaml = SERVICE("system: drbd, replicas: [a1, b1]"),
	 .chapters = {{"kill b1", "yes yes safe, 0, 6 s"}, {"heal", "yes yes safe, 0, 0"},
	              {"cut a b", "yes yes tail, unbounded, 6 s, split"}}},
	{.name = "drbd: protocol A acknowledges what is on its way" GUIDE,
	 .yaml = SERVICE("system: drbd, quorum: majority, protocol: A, replicas: [a1, b1, {at: c1, role: arbiter}]"),
	 .chapters = {{"kill a1", "yes yes tail, 1 s, 16 s"}}},

	/* GlusterFS */
	{.name = "glusterfs: three bricks live through one, and answer nothing without a majority" ARBITER,
	 .yaml = THREE("glusterfs"), .chapters = {{"kill b1", "yes yes safe, 0, 84 s"}, {"kill a1", "no no safe, 0, unbounded"}}},
	{.name = "glusterfs: the arbiter knows who was behind" ARBITER,
	 .yaml = SERVICE("system: glusterfs, replicas: [a1, b1, {at: c1, role: arbiter}]"),
	 .chapters = {{"kill b1", "yes yes safe, 0, 84 s"}, {"kill a1", "no no lost, unbounded, unbounded"},
	              {"heal b1", "no no stale, unbounded, unbounded"}, {"heal a1", "yes yes safe, 0, 0"}}},

	{.name = "glusterfs: each of two bricks continues alone (Gluster, quorum-type none)",
	 .yaml = SERVICE("system: glusterfs, replicas: [a1, b1]"), .chapters = {{"kill b1", "yes yes safe, 0, 84 s"}}},
	{.name = "glusterfs: replica 2 with a quorum needs both (Gluster, client quorum)",
	 .yaml = SERVICE("system: glusterfs, cluster.quorum-type: auto, replicas: [a1, b1]"),
	 .chapters = {{"kill b1", "no no safe, 0, unbounded"}}},
	{.name = "glusterfs: a set that stopped takes its share of the files, and no more" ARBITER,
	 .yaml = THREE_AZS "services: {s: {system: glusterfs, groups: {'1': [a1, b1, c1], '2': [a2, b2, c2]}}, "
	         "app: {system: load-balancer, needs: [s], replicas: [a3, b3, c3]}}\n",
	 .chapters = {{"kill a1 b1", "partial partial safe, 0, 0", "app"}}},

	/* SeaweedFS */
	{.name = "seaweedfs: a dead server makes its volumes read-only, the store goes on with the others" REPLICATION,
	 .yaml = VOLUMES,
	 .chapters = {{"kill a1", "no yes safe, 0, unbounded"}, {"", "partial yes safe, 0, 0", "app"},
	              {"kill c1 c2", "no yes safe, 0, unbounded"}, {"", "no yes safe, 0, unbounded", "app"}}},
	{.name = "seaweedfs: without masters nothing new is placed" REPLICATION, .yaml = VOLUMES,
	 .chapters = {{"kill a3 b3", "no yes safe, 0, unbounded"}, {"heal a3", "yes yes safe, 0, 0"}}},

	{.name = "seaweedfs: as many servers as copies, and one death leaves no volume to write to" REPLICATION,
	 .yaml = THREE_AZS "services: {s: {system: seaweedfs, groups: {'1': [a1, b1], '2': [b1, a1]}}, "
	         "app: {system: load-balancer, needs: [s], replicas: [a2, b2, c2]}}\n",
	 .chapters = {{"kill a1", "no yes safe, 0, unbounded", "app"}}},

	/* MinIO */
	{.name = "minio: a set without its quorum stops the deployment (MinIO, healthcheck-handler.go)", .yaml = SETS,
	 .chapters = {{"kill a1", "yes yes safe, 0, 25 s", "s3"}, {"kill b1 b2", "no no safe, 0, unbounded", "s3"},
	              {"heal b1", "no yes safe, 0, unbounded", "s3"}, {"heal b2", "yes yes safe, 0, 0", "s3"}}},

	/* Ceph */
	{.name = "ceph: with too few reporters an OSD is dead after a quarter of an hour (mon_osd_report_timeout)",
	 .yaml = THREE_AZS "services: {s: {system: ceph, reporters: too-few, replicas: [a1, b1, c1]}, "
	         "t: {system: ceph, replicas: [a1, b1, c1]}}\n",
	 .chapters = {{"kill a1", "yes yes safe, 0, 15 min 2 s"}, {"", "yes yes safe, 0, 32 s", "t"}}},
	{.name = "ceph-stretch: so is a site (rook/rook issues 12446, 12650)",
	 .yaml = THREE_AZS "services: {s: {system: ceph-stretch, site: az, reporters: too-few, replicas: [a1, a2, b1, b2]}, "
	         "t: {system: ceph-stretch, site: az, replicas: [a1, a2, b1, b2]}}\n",
	 .chapters = {{"kill b", "yes yes safe, 0, 15 min 5 s, fallback"}, {"", "yes yes safe, 0, 35 s, fallback", "t"}}},

	{.name = "clickhouse-replicated: a shard is not another's replica" TABLES,
	 .yaml = THREE_AZS "services: {s: {system: clickhouse-replicated, groups: {'1': [a1, b1], '2': [a2, b2]}}, "
	         "app: {system: load-balancer, needs: [s], replicas: [a3, b3, c3]}}\n",
	 .chapters = {{"kill a1 b1", "no no lost, unbounded, unbounded"}, {"", "partial partial safe, 0, 0", "app"}}},

	/* ClickHouse */
	{.name = "clickhouse-replicated: what one replica took alone goes with it" TABLES, .yaml = TABLE(""),
	 .chapters = {{"kill a1", "yes yes tail, 1 s, 1 s"}}},
	{.name = "clickhouse-replicated: insert_quorum 2 is on both, and needs both" TABLES, .yaml = TABLE("insert_quorum: 2, "),
	 .chapters = {{"kill a1", "no yes safe, 0, unbounded"}, {"heal", "yes yes safe, 0, 0"}}},
	{.name = "clickhouse-keeper: lost, tables are read-only with every replica in good health" TABLES, .yaml = TABLE(""),
	 .chapters = {{"kill a2 c1", "no yes safe, 0, unbounded"}, {"heal c1", "yes yes safe, 0, 0"}}},
	{.name = "clickhouse-keeper: one of three is an election (ClickHouse Keeper)", .yaml = THREE("clickhouse-keeper"),
	 .chapters = {{"kill a1", "yes yes safe, 0, 3 s"}, {"kill b1", "no no safe, 0, unbounded"}}},
};

int main(void)
{
	static struct CMUnitTest tests[COUNT(stories)];

	for (size_t i = 0; i < COUNT(stories); i++)
		tests[i] = (struct CMUnitTest){.name = stories[i].name, .test_func = step_history_goes_as_told,
			.initial_state = (void *)(uintptr_t)&stories[i]};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
