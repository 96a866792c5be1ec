/*
 * Tests published incidents: which services stopped, what data was lost, and the state at the end.
 *
 * Also tests the topologies for the systems in test_dynamic_members.c, test_power_failures.c,
 * test_block_and_file_storage.c and test_failover.c.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "lib/stories.h"

#define PAGERDUTY " (PagerDuty, Outage Post-Mortem, April 13, 2013)"
#define DATADOG " (Datadog, 2023-03-08 Incident)"
#define KAKAO " (Ministry of Science and ICT, 2022-12-06)"
#define UNISUPER " (Google Cloud blog, 2024-05-24)"
#define NIRS " (Ministry of the Interior and Safety, 2025-10-01)"
#define AWS " (aws.amazon.com/message/101925)"
#define FACEBOOK " (Facebook, More details about the October 4 outage, 2021-10-05)"
#define GITHUB " (GitHub, October 21 post-incident analysis, 2018-10-30)"

static const struct step_history stories[] = {
	{.name = "PagerDuty 2013: two of three datacenters behind one peering point, and no majority anywhere" PAGERDUTY,
	 .file = "pagerduty-2013", .scenario = "april-13", .service = "dispatch",
	 .chapters = {{NULL, "no no safe, 0, unbounded"}, {"", "no no safe, 0, unbounded", "queue"},
	              {"", "no no safe, 0, unbounded", "coordination"}, {NULL, "yes yes safe, 0, 60 s"},
	              {"", "yes yes safe, 0, 0", "queue"}}},
	{.name = "PagerDuty 2013: what it was built for, one datacenter" PAGERDUTY,
	 .file = "pagerduty-2013", .scenario = "as-planned-for", .service = "dispatch",
	 .chapters = {{NULL, "yes yes safe, 0, 11 s"}, {NULL, "yes yes safe, 0, 0"}, {NULL, "yes yes safe, 0, 0"}}},
	{.name = "Datadog 2023: one update, five regions, nothing dead and nothing lost" DATADOG,
	 .file = "datadog-2023", .scenario = "march-8", .service = "monitors",
	 .chapters = {{NULL, "no no safe, 0, unbounded"}, {"", "no yes safe, 0, unbounded", "intake"},
	              {NULL, "yes yes safe, 0, 0"}, {"", "yes yes safe, 0, 0", "intake"}}},
	{.name = "Datadog 2023: a region alone is what regions are for" DATADOG,
	 .file = "datadog-2023", .scenario = "a-region", .service = "monitors",
	 .chapters = {{NULL, "yes yes safe, 0, 6 s"}}},
	{.name = "Kakao 2022: the copies were there, the tools to start them were not" KAKAO,
	 .file = "kakao-2022", .scenario = "october-15", .service = "messages",
	 .chapters = {{NULL, "no no stale, 1 s, unbounded"}, {"", "no no safe, 0, unbounded", "talk"},
	              {"", "yes yes stale, 1 s, 2 min 30 s", "as-it-might-have-been"}, {NULL, "yes yes stale, 1 s, 0"},
	              {"", "no no safe, 0, unbounded", "talk"}, {NULL, "yes yes stale, 1 s, 0"},
	              {"", "yes yes safe, 0, 0", "talk"}}},
	{.name = "UniSuper 2024: both zones in one private cloud, and a backup outside it" UNISUPER,
	 .file = "unisuper-2024", .scenario = "may-2", .service = "member-records",
	 .chapters = {{NULL, "no no backup, 24 h, 13 d"}, {"", "no no lost, unbounded, unbounded", "without-a-copy-outside"},
	              {NULL, "no no backup, 24 h, 13 d"}, {NULL, "yes yes backup, 24 h, 13 d"},
	              {"", "no no lost, unbounded, unbounded", "without-a-copy-outside"}}},
	{.name = "NIRS Daejeon 2025: no copy outside, nothing to bring back" NIRS,
	 .file = "nirs-daejeon-2025", .scenario = "september-26", .service = "g-drive",
	 .chapters = {{NULL, "no no lost, unbounded, unbounded"}, {NULL, "no no lost, unbounded, unbounded"},
	              {NULL, "no no lost, unbounded, unbounded"}, {NULL, "no no lost, unbounded, unbounded"}}},
	{.name = "NIRS Daejeon 2025: a daily copy in a second place brings back yesterday" NIRS,
	 .file = "nirs-daejeon-2025", .scenario = "september-26", .service = "documents",
	 .chapters = {{NULL, "no no backup, 24 h, 10 d"}, {"", "yes yes safe, 0, 0", "tax"},
	              {NULL, "no no backup, 24 h, 10 d"}, {"", "no no safe, 0, unbounded", "tax"},
	              {NULL, "no no backup, 24 h, 10 d"}, {"", "yes yes safe, 0, 0", "tax"},
	              {NULL, "no no backup, 24 h, 10 d"}, {NULL, "yes yes backup, 24 h, 10 d"}}},
	{.name = "AWS 2025: the endpoint without an address, the table as well as ever" AWS,
	 .file = "aws-us-east-1-2025", .scenario = "october-19", .service = "dynamodb",
	 .chapters = {{NULL, "no no safe, 0, unbounded"}, {"", "no no safe, 0, unbounded", "launches"},
	              {"", "yes yes safe, 0, 0", "running"}, {NULL, "yes yes safe, 0, 1 s"},
	              {"", "no no safe, 0, unbounded", "launches"}, {NULL, "yes yes safe, 0, 0"},
	              {"", "no no safe, 0, unbounded", "balancers"}}},
	{.name = "AWS 2025: a global table goes on in the other region" AWS,
	 .file = "aws-us-east-1-2025", .scenario = "october-19", .service = "global-table",
	 .chapters = {{NULL, "partial partial safe, 0, 0"}, {NULL, "yes yes safe, 0, 0"}}},
	{.name = "Facebook 2021: the backbone dies, nothing else does, and everybody is alone" FACEBOOK,
	 .file = "facebook-2021", .scenario = "october-4", .service = "name-servers",
	 .chapters = {{NULL, "no no safe, 0, unbounded"}, {"", "no no safe, 0, unbounded", "database"},
	              {"", "no no safe, 0, unbounded", "tools"}, {NULL, "yes yes safe, 0, 5 s"},
	              {"", "yes yes safe, 0, 5 s", "database"}}},
	{.name = "GitHub 2018: the West is primary at the end, and what the East took is gone" GITHUB,
	 .file = "github-2018", .scenario = "october-21", .service = "mysql",
	 .chapters = {{NULL, "yes yes tail, unbounded, 0, split"}, {NULL, "yes yes tail, unbounded, 0", NULL, "mysql-w1"}}},

	/* topologies for the systems in the other tests */
	{.name = "redis-cluster.yaml: two masters drifted into one zone (Redis Cluster specification)",
	 .file = "redis-cluster", .scenario = "zone-b", .service = "masters-after-a-failover",
	 .chapters = {{NULL, "no no safe, 0, unbounded"}, {"", "yes yes safe, 0, 15 s", "masters"}}},
	{.name = "vault-redundancy-zones.yaml: a cold start with a circle in it (Vault, auto-unseal)",
	 .file = "vault-redundancy-zones", .scenario = "cold-start", .service = "spared",
	 .chapters = {{NULL, "no no safe, 0, unbounded"}, {NULL, "no no safe, 0, unbounded"},
	              {"", "no no safe, 0, unbounded", "kms"}, {NULL, "yes yes safe, 0, 10 s"}}},
	{.name = "queues-on-one-feed.yaml: a majority had it, and no disk (Jepsen, NATS 2.12.1)",
	 .file = "queues-on-one-feed", .scenario = "power-cut", .service = "events",
	 .chapters = {{NULL, "no no lost, unbounded, unbounded"}, {NULL, "yes yes tail, 2 min, 9 s"},
	              {"", "yes yes safe, 0, 9 s", "events-always"}, {"", "yes yes safe, 0, 1 s", "orders"},
	              {"", "yes yes tail, 30 s, 0", "log"}}},
	{.name = "queues-on-one-feed.yaml: shut down in order (Kafka, NATS)",
	 .file = "queues-on-one-feed", .scenario = "shut-down", .service = "log",
	 .chapters = {{NULL, "no no safe, 0, unbounded"}, {NULL, "yes yes safe, 0, 0"}, {"", "yes yes safe, 0, 9 s", "events"}}},
	{.name = "sqlserver-ag.yaml: a secondary that was given up is not made primary (Microsoft Learn, availability modes)",
	 .file = "sqlserver-ag", .scenario = "secondary-then-primary", .service = "careful",
	 .chapters = {{NULL, "no no safe, 0, 30 min 20 s"}, {NULL, "no no stale, 10 s, unbounded"}, {NULL, "yes yes safe, 0, 0"}}},
	{.name = "file-stores.yaml: a store goes on while a volume does (SeaweedFS wiki)",
	 .file = "file-stores", .scenario = "two-servers", .service = "uploads",
	 .chapters = {{NULL, "partial yes safe, 0, 0"}, {NULL, "no partial safe, 0, unbounded"}}},
	{.name = "minio-16-drives.yaml: one set of two without its quorum stops the deployment (MinIO)",
	 .file = "minio-16-drives", .scenario = "five-drives-of-a-set", .service = "s3",
	 .chapters = {{NULL, "no no safe, 0, unbounded"}, {NULL, "yes yes safe, 0, 0"}}},
};

static const char *const topologies[] = {
	"pagerduty-2013", "datadog-2023", "kakao-2022", "unisuper-2024", "nirs-daejeon-2025", "aws-us-east-1-2025", "facebook-2021", "github-2018",
	"redis-cluster", "queues-on-one-feed", "clickhouse", "yugabytedb-three-zones", "sqlserver-ag", "block-stores",
	"file-stores", "galera-two-rooms", "minio-16-drives", "elasticsearch-two-zones", "redis-sentinel",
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
