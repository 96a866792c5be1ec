/*
 * Tests joined exports: the result doesn't depend on their order, or on whether a list of machines
 * is a --topology.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/random.h"
#include "import/exports.h"
#include "input/exports/write_placement.h"

#define MAX_TESTED_FILES 5
#define COUNT(a) (sizeof(a) / sizeof(*(a)))

/* `lists` is the number of files at the end that contain only machines. */
static const struct { const char *files[MAX_TESTED_FILES]; size_t lists; } sets[] = {
	{{"import-join/shards.txt", "import-join/kube.json", "import-join/cages.csv"}, 1},
	{{"import-join/topics.txt", "import-join/brokers.txt", "import-join/kube.json"}, 0},
	{{"import-join/tree.json", "import-join/pgs.json", "import-lost/nodes.json"}, 1},
	{{"import-lost/shards.txt", "import-lost/zones.csv", "import-table/any-order.csv"}, 2},
	{{"import-kafka/topics.txt", "import-kafka/brokers.txt", "import-kafka/quorum.txt", "import-kafka/rest.csv"}, 1},
	{{"import-tikv/stores.json", "import-tikv/regions.json", "import-tikv/members.json", "import-tikv/config.json"}, 0},
	{{"import-netbox/members.json", "import-netbox/devices.json", "import-netbox/sites.json", "import-netbox/rest.csv"}, 0},
	{{"import-elasticsearch/shards.json", "import-elasticsearch/attributes.json", "import-elasticsearch/nodes.json",
	  "import-elasticsearch/rest.csv"}, 1},
	{{"import-hdfs/blocks.txt", "import-hdfs/report.txt", "import-hdfs/tree.txt"}, 0},
	{{"import-csv/copies.csv", "import-csv/machines.csv"}, 1},
	{{"import-ceph/tree.json", "import-ceph/dump.json", "import-ceph/pgs.json", "import-ceph/crush.json",
	  "import-ceph/monitors.json"}, 0},
	{{"import-ceph-outages/tree.json", "import-ceph-outages/dump.json", "import-ceph-outages/pgs.json",
	  "import-ceph-outages/crush.json"}, 0},
	{{"import-outages/conf.json", "import-outages/status.json"}, 0},
	{{"import-outages/report.txt", "import-outages/blocks.txt"}, 0},
	{{"import-cockroachdb/ranges.csv", "import-cockroachdb/nodes.txt"}, 1},
	{{"import-cassandra/describering-orders.txt", "import-cassandra/status.txt"}, 1},
	{{"import-mongodb/conf.json", "import-mongodb/status.json"}, 0},
	{{"import-consul/peers.txt", "import-consul/members.txt"}, 0},
	{{"import-consul-tables/paris-peers.txt", "import-consul-tables/wan.txt"}, 0},
	{{"import-etcd-down/members.json", "import-etcd-down/health.json", "import-etcd-down/lines.txt"}, 0},
	{{"import-zookeeper/zoo.cfg", "import-zookeeper/replies.txt", "import-zookeeper/one.txt"}, 0},
	{{"import-rabbitmq/queues.json", "import-rabbitmq/nodes.json"}, 1},
	{{"import-redis-sentinel/masters.txt", "import-redis-sentinel/carts.json", "import-redis-sentinel/sessions.txt"}, 0},
	{{"import-ceph-disks/tree.json", "import-ceph-disks/pgs.json", "import-ceph-disks/pools.json",
	  "import-ceph-disks/df-old.txt", "import-ceph-disks/df.json"}, 1},
	{{"import-elasticsearch-disks/shards.json", "import-elasticsearch-disks/attributes.json",
	  "import-elasticsearch-disks/bytes.json"}, 2},
	{{"import-cockroachdb-disks/ranges.csv", "import-cockroachdb-disks/nodes.csv",
	  "import-cockroachdb-disks/stores.csv"}, 2},
	{{"import-hdfs-disks/report.txt", "import-hdfs-disks/blocks.txt"}, 0},
	{{"import-csv-disks/groups.csv", "import-csv-disks/machines.csv", "import-csv-disks/odd.csv"}, 2},
	{{"import-galera-down/members.txt", "import-galera-down/status.txt"}, 0},
	{{"import-patroni/list.json", "import-etcd-down/members.json", "import-etcd-down/no-leader.txt"}, 0},
};

struct choice { const char *file; bool topology; };

static char *imported(const struct choice *chosen, size_t n)
{
	struct import_options options = {.yaml = yaml_to_json};
	struct source sources[MAX_TESTED_FILES];
	struct diag_list diags = {0};
	struct inventory inv;
	char *yaml = NULL;
	size_t size;

	inventory_init(&inv, &options, &diags);
	for (size_t i = 0; i < n; i++) {
		const char *why;
		char path[256];
		snprintf(path, sizeof(path), "tests/fixtures/%s", chosen[i].file);
		assert_true(source_read(&sources[i], path, &why));
		inventory_read(&inv, &(struct export){
			.name = chosen[i].file, .text = sources[i].text, .len = sources[i].len, .file = (uint16_t)(i + 1),
			.topology = chosen[i].topology,
		});
	}
	if (inventory_finish(&inv)) {
		FILE *out = open_memstream(&yaml, &size);
		inventory_yaml(out, &inv, "import", "x", NULL);
		fclose(out);
	}
	if (!yaml)
		fail_msg("%s: %s", chosen->file,
		         diags.all.len ? diags.all.at[diags.all.len - 1]->message : "refused");
	inventory_release(&inv);
	diag_release(&diags);
	for (size_t i = 0; i < n; i++)
		source_release(&sources[i]);
	return yaml;
}

static size_t first_choice(size_t set, struct choice *ret)
{
	size_t n = 0;

	for (; n < MAX_TESTED_FILES && sets[set].files[n]; n++)
		ret[n] = (struct choice){sets[set].files[n], false};
	return n;
}

static int by_text(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

/* Compares lines in any order, because the keys of a service follow the exports. */
static bool same_lines(const char *a, const char *b)
{
	VEC(char *) lines[2] = {{0}, {0}};
	char *texts[] = {xstrdup(a), xstrdup(b)};
	bool same;

	for (int i = 0; i < 2; i++) {
		for (char *line = strtok(texts[i], "\n"); line; line = strtok(NULL, "\n"))
			vec_push(&lines[i], line);
		qsort(lines[i].at, lines[i].len, sizeof(char *), by_text);
	}
	same = lines[0].len == lines[1].len;
	for (size_t i = 0; i < lines[0].len && same; i++)
		same = !strcmp(lines[0].at[i], lines[1].at[i]);
	for (int i = 0; i < 2; i++) {
		vec_free(&lines[i]);
		free(texts[i]);
	}
	return same;
}

static void assert_alike(const struct choice *chosen, size_t n, const char *expected)
{
	char *got = imported(chosen, n);

	if (!same_lines(got, expected)) {
		for (size_t i = 0; i < n; i++)
			print_error("%s%s\n", chosen[i].file, chosen[i].topology ? " as --topology" : "");
		fail_msg("is\n%s\nnot\n%s", got, expected);
	}
	free(got);
}

static void the_order_of_files__does_not_matter(void **state)
{
	struct random r = {29};

	(void)state;
	for (size_t set = 0; set < COUNT(sets); set++) {
		struct choice chosen[MAX_TESTED_FILES];
		size_t n = first_choice(set, chosen);
		char *expected = imported(chosen, n);
		for (int round = 0; round < 8; round++) {
			for (size_t i = n; i > 1; i--) {
				size_t other = random_below(&r, (uint32_t)i);
				struct choice c = chosen[i - 1];
				chosen[i - 1] = chosen[other];
				chosen[other] = c;
			}
			assert_alike(chosen, n, expected);
		}
		free(expected);
	}
}

static void a_list_of_machines__may_be_a_topology(void **state)
{
	(void)state;
	for (size_t set = 0; set < COUNT(sets); set++) {
		struct choice chosen[MAX_TESTED_FILES];
		size_t n = first_choice(set, chosen);
		char *expected = imported(chosen, n);
		for (size_t i = n - sets[set].lists; i < n; i++)
			chosen[i].topology = true;
		assert_alike(chosen, n, expected);
		free(expected);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_order_of_files__does_not_matter),
		cmocka_unit_test(a_list_of_machines__may_be_a_topology),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
