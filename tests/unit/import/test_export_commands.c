/*
 * Tests that the commands that `faultline connect` runs only read.
 *
 * A new command fails this test until somebody adds it to the list below.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "import/kind_texts_p.h"
#include "import/text/lines_p.h"
#include "import/text/slice_p.h"

/* What may follow each of these can't make it write. */
static const char *const reading[] = {
	"bao operator raft autopilot state ",
	"ceph mon dump ",
	"ceph osd dump ",
	"ceph osd tree ",
	"ceph pg dump ",
	"cockroach node status ",
	"cockroach sql --format=csv -e 'SELECT ",
	"cockroach sql --format=csv -e 'SET allow_unsafe_internals = on' -e 'SELECT ", /* for the session */
	"cockroach sql --format=csv -e 'SHOW ",
	"consul members",
	"consul operator raft list-peers",
	"curl -sS 'http://HOST:",
	"curl -sS -H 'Authorization: Token TOKEN' 'https://HOST/",
	"curl -sS -u USER:PASSWORD http://HOST:",
	"curl -sS http://HOST:",
	"curl -sS gopher://HOST:2181/_srvr ", /* one of ZooKeeper's commands that only print */
	"etcdctl endpoint status ",
	"etcdctl member list ",
	"fdbcli --exec 'status json'",
	"gluster pool list ",
	"gluster volume info ",
	"hdfs dfsadmin -report",
	"hdfs fsck / -files -blocks -racks",
	"kafka-broker-api-versions.sh ",
	"kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe ",
	"kafka-topics.sh --bootstrap-server HOST:9092 --describe",
	"kubectl get ",
	"mariadb -e \"SHOW ",
	"mariadb -e 'SELECT ",
	"mc admin info ",
	"mongosh --quiet --eval 'EJSON.stringify(rs.conf())'",
	"mongosh --quiet --eval 'EJSON.stringify(rs.status())'",
	"mysql -E -e \"SELECT ",
	"mysql -e 'SELECT ",
	"nodetool describering ",
	"nodetool status",
	"nomad operator raft list-peers",
	"nomad server members",
	"patronictl list ",
	"pd-ctl -u http://HOST:2379 health >",
	"pd-ctl -u http://HOST:2379 member >",
	"pd-ctl -u http://HOST:2379 region >",
	"pd-ctl -u http://HOST:2379 store >",
	"psql -h HOST -d postgres -c \"SELECT ",
	"rabbitmqctl cluster_status ",
	"rabbitmqctl list_queues ",
	"rabbitmqctl list_vhosts",
	"redis-cli -h HOST -p 26379 SENTINEL MASTERS",
	"redis-cli -h HOST -p 26379 SENTINEL REPLICAS ",
	"redis-cli -h HOST CLUSTER NODES",
	"vault operator raft autopilot state ",
	"zkCli.sh -server HOST:2181 config",
};

/* Options and words that make some of these programs write. */
static const char *const writing[] = {
	" -X", " --request", " -d '", " --data", " -T ", " --upload", "INSERT ", "UPDATE ", "DELETE ",
	"DROP ", "ALTER ", " INTO ", "pg_terminate", "pg_promote", " -delete", " -move",
};

static void assert_reads(const char *path, struct slice command)
{
	size_t i = 0, n = sizeof(reading) / sizeof(*reading);

	while (i < n && !slice_begins(command, reading[i]))
		i++;
	if (i == n)
		fail_msg("%s: '%.*s' isn't known to only read", path, (int)command.len, command.at);
	for (i = 0; i < sizeof(writing) / sizeof(*writing); i++)
		if (memmem(command.at, command.len, writing[i], strlen(writing[i])))
			fail_msg("%s: '%.*s' can write", path, (int)command.len, command.at);
}

static void test_commands_only_read(void **state)
{
	size_t found = 0;

	(void)state;
	for (size_t i = 0; i < kind_texts_len; i++) {
		const struct kind_text *entry = &kind_texts[i];
		bool instead = strstr(entry->path, "/instead/") || strstr(entry->path, "/pages/") ||
		               strstr(entry->path, "/parts/list") || strstr(entry->path, "/parts/read");
		const char *how = strstr(entry->path, "/how");
		if (!instead && !(how && !how[strlen("/how")]) && !strstr(entry->path, "/variants/"))
			continue;
		struct text_lines lines = lines_of(slice_of(entry->value));
		while (lines_next(&lines) && !slice_begins(lines.now, "faultline ")) {
			if (!instead && !memchr(lines.now.at, '>', lines.now.len))
				break;
			assert_reads(entry->path, lines.now);
			found++;
		}
	}
	assert_true(found > 40);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_commands_only_read),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
