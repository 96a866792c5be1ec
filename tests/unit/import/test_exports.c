/*
 * Tests exports in the forms in which people provide them: from Windows, pasted with prompts,
 * truncated, damaged or reordered.
 *
 * Each form of a file must give the same result or an error, and every result must load.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>
#include <yaml.h>

#include "base/amount.h"
#include "base/random.h"
#include "import/exports.h"
#include "import/kind_texts_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/recognize_p.h"
#include "import/text/lines_p.h"
#include "import/text/natural_order_p.h"
#include "import/text/slice_p.h"
#include "input/exports/write_placement.h"
#include "lib/randoms.h"
#include "loader/loader.h"
#include "model/scenario.h"
#include "model/service.h"
#include "model/shard.h"
#include "model/topology.h"

#define COUNT(a) (sizeof(a) / sizeof(*(a)))

/* ---- a file of each format; add one for each new format ---- */

static const struct {
	const char *file;
	bool any_order; /* lines can be in any order, except for the first `fixed` */
	size_t fixed;
	/*
	 * the file names systems and parameters; errors in them are found only when the result is
	 * loaded
	 */
	bool own_words;
} files[] = {
	{"import-csv/copies.csv", true, 1, true},
	{"import-csv/machines.csv", true, 2},
	{"import-csv/wide.csv", true, 1},
	{"import-csv/shared.csv", true, 1},
	{"import-csv/twice.csv"},
	{"import-csv-disks/machines.csv", true, 1},
	{"import-csv-disks/both.csv", true, 1},
	{"import-csv-disks/odd.csv", true, 1},
	{"import-table/any-order.csv", true, 1},
	{"import-table/attributes.csv", true, 1},
	{"import-table/unknown-words.csv", true, 1},
	{"import-table/counts.csv", true, 1},
	{"import-unknown/machines.csv", true, 1},
	{"import-unknown/nodes.json"},
	{"import-join/kube.json"},
	{"import-kubernetes-tables/pods-wide.txt", true, 2},
	{"import-kubernetes-tables/nodes-zones.txt", true, 1},
	{"import-kubernetes-tables/labels.txt", true, 1},
	{"import-kubernetes-tables/sets.txt", true, 1},
	{"import-kafka/topics.txt", true},
	{"import-kafka/old.txt", true},
	{"import-kafka/brokers.txt"},
	{"import-kafka/quorum.txt", true},
	{"import-kafka/plan.txt"},
	{"import-kafka/kcat.json"},
	{"import-outages/topics.txt", true},
	{"import-outages/kcat.txt"},
	{"import-outages/shards.txt", true, 1},
	{"import-outages/regions.json"},
	{"import-outages/ranges.csv", true, 1},
	{"import-outages/counts.txt"},
	{"import-kafka-down/adding.txt", true},
	{"import-kafka-down/lagging.txt", true},
	{"import-kafka-down/kcat.txt"},
	{"import-kafka-down/endpoints.txt", true, 1},
	{"import-kafka-down/replication.txt", true, 1},
	{"import-kubernetes/nodes.json"},
	{"import-kubernetes/pods.json"},
	{"import-kubernetes/nodes.yaml"},
	{"import-kubernetes/node.json"},
	{"import-ceph/tree.json"},
	{"import-ceph/dump.json"},
	{"import-ceph/pgs.json"},
	{"import-ceph/crush.json"},
	{"import-ceph/crushmap.txt"},
	{"import-ceph/monitors.json"},
	{"import-ceph-rules/crushmap.txt"},
	{"import-ceph-outages/pools.json"},
	{"import-ceph-outages/pgs.json"},
	{"import-ceph-stretch/dump.json"},
	{"import-ceph-stretch/monitors.json"},
	{"import-ceph-disks/df.json"},
	{"import-ceph-disks/df-tree.json"},
	{"import-ceph-disks/df.txt", true, 1},
	{"import-ceph-disks/df-tree.txt"},
	{"import-ceph-disks/df-old.txt", true, 1},
	{"import-elasticsearch/state.json"},
	{"import-elasticsearch/opensearch.json"},
	{"import-elasticsearch/shards.txt", true, 1},
	{"import-elasticsearch/page.json"},
	{"import-elasticsearch/shards.json"},
	{"import-elasticsearch/attributes.json"},
	{"import-elasticsearch/nodes.json"},
	{"import-elasticsearch-tables/reason.txt", true, 1},
	{"import-elasticsearch-tables/spaces.txt", true},
	{"import-elasticsearch-tables/nodes.txt", true, 2},
	{"import-elasticsearch-tables/attributes.txt", true},
	{"import-elasticsearch-disks/bytes.json"},
	{"import-elasticsearch-disks/table.txt", true, 1},
	{"import-elasticsearch-disks/unheaded.txt", true},
	{"import-elasticsearch-disks/version-8.txt", true, 1},
	{"import-cassandra/describering-orders.txt"},
	{"import-cassandra/status.txt"},
	{"import-cassandra/ring.json"},
	{"import-cassandra/ring.txt"},
	{"import-cassandra/keyspaces.txt"},
	{"import-cassandra-states/status.txt"},
	{"import-cassandra-states/collapsed.txt"},
	{"import-cassandra-states/wrapped.txt"},
	{"import-cassandra-states/part.txt"},
	{"import-cassandra-states/ring.txt"},
	{"import-cassandra-states/schema.txt"},
	{"import-etcd/members.json"},
	{"import-etcd/old.json"},
	{"import-etcd/lines.txt", true},
	{"import-etcd/table.txt"},
	{"import-etcd-status/fields.txt"},
	{"import-etcd-status/boxes.txt"},
	{"import-etcd-status/version-2.txt", true},
	{"import-etcd-status/status.txt"},
	{"import-etcd-status/lines.txt", true},
	{"import-etcd-status/status.json"},
	{"import-etcd-down/no-leader.txt"},
	{"import-etcd-down/lines.txt", true},
	{"import-etcd-down/health.json"},
	{"import-etcd-down/health.txt"},
	{"import-etcd-down/health-table.txt"},
	{"import-etcd-down/health-fields.txt"},
	{"import-etcd-down/health-version-2.txt", true},
	{"import-consul/peers.txt", true, 1},
	{"import-consul/vault.txt", true, 2},
	{"import-consul/vault.json"},
	{"import-consul/leaderless.txt"},
	{"import-consul/autopilot.json"},
	{"import-consul/members.txt", true, 1},
	{"import-consul-tables/collapsed.txt", true, 2},
	{"import-consul-tables/renamed.txt", true, 1},
	{"import-consul-tables/grep.txt", true, 1},
	{"import-consul-tables/wan.txt", true, 1},
	{"import-consul-tables/configuration.json"},
	{"import-consul-tables/agents.json"},
	{"import-zookeeper/zoo.cfg", true},
	{"import-zookeeper/replies.txt"},
	{"import-zookeeper/dynamic.cfg", true},
	{"import-mongodb/conf.json"},
	{"import-mongodb/status.json"},
	{"import-mongodb-shell/status.txt"},
	{"import-mongodb-shell/members.txt"},
	{"import-patroni/list.json"},
	{"import-patroni/cluster.json"},
	{"import-patroni/table.txt"},
	{"import-patroni-tables/topology.txt"},
	{"import-patroni-tables/priority.json"},
	{"import-patroni-tables/version-1.0.txt"},
	{"import-patroni-tables/tags.txt"},
	{"import-patroni-tables/spaces.txt", true, 1},
	{"import-patroni/list.yaml"},
	{"import-patroni-tables/member.json"},
	{"import-cockroachdb/ranges.csv", true, 1},
	{"import-cockroachdb/nodes.txt"},
	{"import-cockroachdb-formats/ranges.tsv", true, 1},
	{"import-cockroachdb-formats/records.txt"},
	{"import-cockroachdb-formats/ranges.json"},
	{"import-cockroachdb-formats/nodes.json"},
	{"import-cockroachdb-disks/stores.csv", true, 1},
	{"import-cockroachdb-disks/stores.json"},
	{"import-cockroachdb-disks/stores.txt"},
	{"import-cockroachdb-disks/debug.txt", true, 1},
	{"import-tikv/stores.json"},
	{"import-tikv/regions.json"},
	{"import-tikv/members.json"},
	{"import-tikv/config.json"},
	{"import-tikv-states/stores.json"},
	{"import-tikv-disks/stores.json"},
	{"import-tikv-states/region.json"},
	{"import-tikv-states/store.json"},
	{"import-tikv-states/health.json"},
	{"import-minio/info.json"},
	{"import-minio/sites.json"},
	{"import-minio-offline/offline.json"},
	{"import-minio-offline/old.json"},
	{"import-hdfs/blocks.txt", true},
	{"import-hdfs/storages.txt", true},
	{"import-hdfs/coded.txt"},
	{"import-hdfs/beside.txt"},
	{"import-hdfs/report.txt"},
	{"import-hdfs-disks/report.txt"},
	{"import-hdfs/tree.txt"},
	{"import-hdfs/maintenance.txt"},
	{"import-netbox/devices.json"},
	{"import-netbox/sites.json"},
	{"import-netbox/feeds.json"},
	{"import-netbox/devices.csv", true, 1},
	{"import-foundationdb/halls.json"},
	{"import-foundationdb/double.json"},
	{"import-foundationdb/unavailable.json"},
	{"import-glusterfs/volumes.txt"},
	{"import-glusterfs/peers.txt", true, 1},
	{"import-redis/nodes.txt", true},
	{"import-redis-down/check.txt"},
	{"import-redis-down/minority.txt", true},
	{"import-redis-down/majority.txt", true},
	{"import-redis-sentinel/masters.txt"},
	{"import-redis-sentinel/masters.json"},
	{"import-mysql/members.txt"},
	{"import-mysql/tabs.txt", true, 1},
	{"import-mysql-shell/status.txt"},
	{"import-mysql-shell/describe.json"},
	{"import-mysql-shell/rows.json"},
	{"import-mysql-shell/vertical.txt"},
	{"import-mysql-shell/unheaded.txt", true},
	{"import-mysql-shell/spaces.txt", true, 1},
	{"import-galera/members.txt"},
	{"import-galera/membership.txt", true, 1},
	{"import-galera/view.txt"},
	{"import-galera/status.txt", true, 1},
	{"import-galera-tables/view.txt", true, 1},
	{"import-galera-tables/vertical.txt"},
	{"import-galera-tables/status-spaces.txt", true},
	{"import-rabbitmq/queues.json"},
	{"import-rabbitmq/page.json"},
	{"import-rabbitmq/table.txt", true, 3},
	{"import-rabbitmq/vhosts.txt"},
	{"import-rabbitmq/nodes.json"},
	{"import-rabbitmq-nodes/status.txt"},
	{"import-rabbitmq-nodes/api.json"},
	{"import-rabbitmq-nodes/pretty.txt"},
	{"import-etcd-down/silence.txt"},
	{"import-nats/quay-1.json"},
	{"import-nats/quay-3.json"},
	{"import-postgres/standbys.txt"},
	{"import-postgres/receiver.txt"},
	{"import-postgres/elm-1.txt"},
	{"import-galera/address.txt"},
	{"import-table-states/power.csv", true, 1},
	{"import-table-states/health.csv", true, 1},
};

static struct source read_case(const char *name)
{
	struct source source;
	const char *why;
	char path[256];

	snprintf(path, sizeof(path), "tests/fixtures/%s", name);
	if (!source_read(&source, path, &why))
		fail_msg("%s: %s", path, why);
	return source;
}

/* ---- the resulting placement files ---- */

static void assert_loads(const char *yaml, size_t len)
{
	struct source source;
	struct diag_list diags = {0};
	struct model *model = NULL;

	source_from_text(&source, "written", yaml, len);
	if (load_model(&source, &diags, &model) != LOAD_OK)
		fail_msg("%s\n%.*s", diags.all.len ? diags.all.at[0]->message : "foreign", (int)len, yaml);
	model_free(model);
	diag_release(&diags);
	source_release(&source);
}

static const char no_machines[] = "there are no machines in this";

/*
 * Returns the placement file for an export. With `refer`, the file refers to the export 'x' instead
 * of containing its data. Returns `no_machines` if the export has no machines of its own, or NULL
 * on other errors. The caller frees the result.
 */
static char *made_of(const char *text, size_t len, bool loads, const struct referred_exports *refer)
{
	struct import_options options = {.yaml = yaml_to_json};
	struct diag_list diags = {0};
	struct inventory inv;
	char *yaml = NULL;
	size_t size;
	char *copy = xstrndup(text, len);

	inventory_init(&inv, &options, &diags);
	inventory_read(&inv, &(struct export){.name = "x", .text = copy, .len = len, .file = 1});
	if (inventory_finish(&inv)) {
		FILE *out = open_memstream(&yaml, &size);
		inventory_yaml(out, &inv, "import x", "x", refer);
		fclose(out);
		assert_true(inv.domains.len > 0);
		if (loads)
			assert_loads(yaml, size);
	} else {
		assert_true(diags.errors > 0);
		if (!strncmp(diags.all.at[diags.all.len - 1]->message, no_machines, strlen(no_machines)))
			yaml = xstrdup(no_machines);
	}
	inventory_release(&inv);
	diag_release(&diags);
	free(copy);
	return yaml;
}

static char *written_of(const char *text, size_t len, bool loads)
{
	return made_of(text, len, loads, NULL);
}

static size_t count_blocking_unknowns(const char *yaml)
{
	size_t n = 0;

	for (const char *at = yaml; (at = strstr(at, "\n    reading: ")); at++)
		n += strncmp(at, "\n    reading: none", strlen("\n    reading: none")) != 0;
	return n;
}

/* Texts of unknowns name the first entry that has them, and skipped lines, so only the rest must be equal. */
static bool is_same_placement(const char *a, const char *b)
{
	const char *end_a = strstr(a, "\ndoubts:"), *end_b = strstr(b, "\ndoubts:");
	size_t len = end_a ? (size_t)(end_a - a) : strlen(a);

	return len == (end_b ? (size_t)(end_b - b) : strlen(b)) && !strncmp(a, b, len);
}

static void assert_same(const char *file, const char *how, const char *expected, const struct strbuf *text)
{
	char *got = written_of(sb_text(text), text->len, true);

	if (!got || !is_same_placement(got, expected) || count_blocking_unknowns(got) < count_blocking_unknowns(expected))
		fail_msg("%s %s is read otherwise:\n%s\nnot\n%s", file, how, got ? got : "(refused)", expected);
	free(got);
}

/* ---- forms ---- */

static void with_crlf(struct strbuf *sb, const struct source *s)
{
	for (size_t i = 0; i < s->len; i++)
		sb_addf(sb, s->text[i] == '\n' && (!i || s->text[i - 1] != '\r') ? "\r\n" : "%c", s->text[i]);
}

static void with_mark(struct strbuf *sb, const struct source *s)
{
	sb_add(sb, "\xef\xbb\xbf");
	sb_addn(sb, s->text, s->len);
}

static void pasted(struct strbuf *sb, const struct source *s)
{
	sb_add(sb, "```console\n[root@k1 ~]# ./print-it --all\n");
	sb_addn(sb, s->text, s->len);
	sb_add(sb, "```\n");
}

static void coloured(struct strbuf *sb, const struct source *s)
{
	sb_add(sb, "\x1b[0;32m");
	sb_addn(sb, s->text, s->len);
	sb_add(sb, "\x1b(B\x1b[m");
}

/* With the invisible characters that chat programs and web pages add. */
static void with_odd_blanks(struct strbuf *sb, const struct source *s)
{
	for (size_t i = 0; i < s->len; i++)
		sb_add(sb, s->text[i] == ' ' ? "\xc2\xa0" : s->text[i] == '\n' ? "\xe2\x80\x8b\n" : (char[]){s->text[i], '\0'});
}

/* Adds a prefix to each line, like quoted mail or indented Markdown. */
static void with_lead(struct strbuf *sb, const struct source *s, const char *lead)
{
	size_t at = 0, len;

	for (const char *line; (line = source_next_line(s, &at, &len));) {
		sb_add(sb, len ? lead : "");
		sb_addn(sb, line, len);
		sb_addc(sb, '\n');
	}
}

static void quoted(struct strbuf *sb, const struct source *s)
{
	sb_add(sb, "Hello,\n\nthis is it:\n\n");
	with_lead(sb, s, "> ");
}

static void indented(struct strbuf *sb, const struct source *s)
{
	sb_add(sb, "This is it:\n\n");
	with_lead(sb, s, "    ");
	sb_add(sb, "\nand no more.\n");
}

static void from_container(struct strbuf *sb, const struct source *s)
{
	with_lead(sb, s, "kafka-1  | ");
}

static void from_pod(struct strbuf *sb, const struct source *s)
{
	with_lead(sb, s, "[pod/kafka-0/kafka] ");
}

static void from_host(struct strbuf *sb, const struct source *s)
{
	with_lead(sb, s, "n1: ");
}

static void reviewed(struct strbuf *sb, const struct source *s)
{
	with_lead(sb, s, "+");
}

static void commented(struct strbuf *sb, const struct source *s)
{
	with_lead(sb, s, "# ");
}

static void logged(struct strbuf *sb, const struct source *s)
{
	size_t at = 0, len;

	for (const char *line; (line = source_next_line(s, &at, &len));)
		sb_addf(sb, "[2026-12-01 10:22:%02zu,%03zu] INFO %.*s\n", at % 60, at % 1000, (int)len, line);
}

static void twice(struct strbuf *sb, const struct source *s)
{
	sb_addn(sb, s->text, s->len);
	sb_add(sb, s->len && s->text[s->len - 1] != '\n' ? "\n" : "");
	sb_addn(sb, s->text, s->len);
}

static void exports__are_read_however_they_were_saved(void **state)
{
	static const struct { const char *how; void (*make)(struct strbuf *sb, const struct source *s); } ways[] = {
		{"with CRLF", with_crlf}, {"with a byte order mark", with_mark}, {"pasted", pasted}, {"coloured", coloured},
		{"with no-break spaces", with_odd_blanks}, {"quoted", quoted}, {"indented", indented},
		{"from a container", from_container}, {"from a pod", from_pod}, {"in a review", reviewed},
		{"in comments", commented}, {"in a log", logged}, {"from a host", from_host}, {"twice", twice},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(files); i++) {
		struct source source = read_case(files[i].file);
		char *expected = written_of(source.text, source.len, true);
		if (!expected)
			fail_msg("%s is refused", files[i].file);
		for (size_t k = 0; k < COUNT(ways); k++) {
			if (!is_sampled(i * COUNT(ways) + k))
				continue;
			struct strbuf text = {0};
			ways[k].make(&text, &source);
			if (ways[k].make != twice || strstr(files[i].file, ".json"))
				assert_same(files[i].file, ways[k].how, expected, &text);
			sb_release(&text);
		}
		free(expected);
		source_release(&source);
	}
}

/* ---- several exports in one text ---- */

/* Returns the placement file for several exports, or NULL on errors. The caller frees it. */
static char *written_together(const struct strbuf *texts, size_t n)
{
	struct import_options options = {.yaml = yaml_to_json};
	struct diag_list diags = {0};
	struct inventory inv;
	char *yaml = NULL;
	size_t size;

	inventory_init(&inv, &options, &diags);
	for (size_t i = 0; i < n; i++)
		inventory_read(&inv, &(struct export){.name = "x", .text = sb_text(&texts[i]), .len = texts[i].len, .file = 1});
	if (inventory_finish(&inv)) {
		FILE *out = open_memstream(&yaml, &size);
		inventory_yaml(out, &inv, "import x", "x", NULL);
		fclose(out);
	}
	inventory_release(&inv);
	diag_release(&diags);
	return yaml;
}

/*
 * Puts each export between the topics and the brokers of Kafka, to test that its first line is
 * recognized.
 */
static void outputs_in_one_text__are_read_as_separate_files(void **state)
{
	static const char *const between[] = {"", "\n", "[root@k1 ~]# ./another\n", "```\n\nand\n\n```\n"};
	struct source topics = read_case("import-kafka/topics.txt"), brokers = read_case("import-kafka/brokers.txt");

	(void)state;
	for (size_t i = 0; i < COUNT(files) * COUNT(between); i++) {
		if (!is_sampled(i))
			continue;
		const char *gap = between[i % COUNT(between)];
		struct source source = read_case(files[i / COUNT(between)].file);
		struct strbuf texts[3] = {0}, one = {0};
		sb_add(&texts[0], topics.text);
		sb_addn(&texts[1], source.text, source.len);
		sb_add(&texts[2], brokers.text);
		sb_addf(&one, "%s%s%s%s%s%s", topics.text, gap, source.text, source.text[source.len - 1] == '\n' ? "" : "\n", gap,
		        brokers.text);
		char *expected = written_together(texts, 3), *got = written_together(&one, 1);
		if (!expected != !got || (got && strcmp(got, expected) != 0))
			fail_msg("%s between other outputs, with '%s' around it:\n%s\nnot\n%s", files[i / COUNT(between)].file, gap,
			         got ? got : "(refused)", expected ? expected : "(refused)");
		free(expected);
		free(got);
		for (int k = 0; k < 3; k++)
			sb_release(&texts[k]);
		sb_release(&one);
		source_release(&source);
	}
	source_release(&topics);
	source_release(&brokers);
}

/* Shuffles the lines except for the first `fixed`. */
static void shuffle(struct strbuf *sb, const struct source *s, size_t fixed, struct random *r)
{
	VEC(const char *) lines = {0};
	size_t len;

	for (size_t at = 0; at < s->len; at += len + 1) {
		vec_push(&lines, s->text + at);
		len = strcspn(s->text + at, "\n");
	}
	for (size_t i = lines.len; i > fixed + 1; i--) {
		size_t other = fixed + random_below(r, (uint32_t)(i - fixed));
		const char *line = lines.at[i - 1];
		lines.at[i - 1] = lines.at[other];
		lines.at[other] = line;
	}
	for (size_t i = 0; i < lines.len; i++) {
		sb_addn(sb, lines.at[i], strcspn(lines.at[i], "\n"));
		sb_addc(sb, '\n');
	}
	vec_free(&lines);
}

static void the_order_of_lines__does_not_matter(void **state)
{
	struct random r = {13};

	(void)state;
	for (size_t i = 0; i < COUNT(files); i++) {
		struct source source = read_case(files[i].file);
		char *expected = written_of(source.text, source.len, true);
		for (uint32_t n = 0, most = random_cases(20); files[i].any_order && n < most; n++) {
			struct strbuf text = {0};
			shuffle(&text, &source, files[i].fixed, &r);
			assert_same(files[i].file, "shuffled", expected, &text);
			sb_release(&text);
		}
		free(expected);
		source_release(&source);
	}
}

/* ---- lines wrapped by a terminal or mail program ---- */

static void add_line_end(struct strbuf *sb)
{
	while (sb->len && sb->text[sb->len - 1] == ' ')
		sb->text[--sb->len] = '\0';
	sb_addc(sb, '\n');
}

/*
 * Wraps lines after `width` characters, or before the word that would be too long. Tabs become
 * spaces.
 */
static void break_lines(struct strbuf *sb, const struct source *s, size_t width, bool words)
{
	size_t column = 0, space = 0; /* `space` is the position after the last space of the line */

	for (const char *at = s->text; at < s->text + s->len; at++) {
		size_t spaces = *at == '\t' ? 8 - column % 8 : *at == ' ';
		if (*at == '\n') {
			add_line_end(sb);
			column = space = 0;
			continue;
		}
		if (column >= width && ((unsigned char)*at & 0xc0) != 0x80) {
			struct strbuf word = {0};
			if (words && space && !spaces)
				sb_add(&word, sb_text(sb) + space);
			sb->len -= word.len;
			sb->text[sb->len] = '\0';
			add_line_end(sb);
			sb_add(sb, sb_text(&word));
			column = word.len;
			space = 0;
			sb_release(&word);
		}
		for (size_t i = 0; i < spaces; i++)
			sb_addc(sb, ' ');
		if (!spaces)
			sb_addc(sb, *at);
		column += spaces ? spaces : ((unsigned char)*at & 0xc0) != 0x80;
		space = spaces ? sb->len : space;
	}
}

static void broken_lines__are_joined_or_refused(void **state)
{
	static const char *const names[] = {
		"import-kafka/topics.txt", "import-kafka-down/adding.txt", "import-kafka-down/down.txt",
		"import-kafka-down/kcat.txt", "import-kafka-down/brokers.txt", "import-kafka-down/endpoints.txt",
		"import-redis-down/minority.txt", "import-cassandra-states/status.txt", "import-cassandra-states/ring.txt",
		"import-rabbitmq/table.txt", "import-mongodb-shell/status.txt",
		"import-ceph-rules/crushmap.txt",
	};

	(void)state;
	for (size_t i = 0; i < COUNT(names); i++) {
		struct source source = read_case(names[i]);
		char *expected = written_of(source.text, source.len, true);
		size_t same = 0;
		for (size_t width = 50; width < 170; width += 7) {
			for (int words = 0; words < 2; words++) {
				struct strbuf text = {0};
				break_lines(&text, &source, width, words);
				char *got = written_of(sb_text(&text), text.len, true);
				if (got && !is_same_placement(got, expected))
					fail_msg("%s in lines of %zu:\n%s\nis read as\n%s", names[i], width, sb_text(&text), got);
				same += got != NULL;
				free(got);
				sb_release(&text);
			}
		}
		assert_true(same > 0);
		free(expected);
		source_release(&source);
	}
}

/* ---- JSON objects with reordered members ---- */

static const char *pass_blanks(const char *at)
{
	return at + strspn(at, " \t\r\n");
}

static const char *pass_string(const char *at)
{
	for (at++; *at != '"'; at++)
		at += *at == '\\';
	return at + 1;
}

/* Returns the end of the value at `at`. The text must be valid. */
static const char *pass_value(const char *at)
{
	int depth = 0;

	do {
		if (*at == '"') {
			at = pass_string(at);
			continue;
		}
		depth += (*at == '{' || *at == '[') - (*at == '}' || *at == ']');
		at++;
	} while (depth || !strchr(",]} \t\r\n", *at));
	return at;
}

static void mix_value(struct strbuf *sb, const char *at, struct random *r);

/* Shuffles the members of an object. Items of an array keep their order. */
static void mix_members(struct strbuf *sb, const char *at, struct random *r)
{
	VEC(const char *) members = {0};
	bool object = *at == '{';

	sb_addc(sb, *at);
	for (at = pass_blanks(at + 1); *at != '}' && *at != ']'; at = pass_blanks(at)) {
		at = *at == ',' ? pass_blanks(at + 1) : at;
		vec_push(&members, at);
		if (object)
			at = pass_blanks(strchr(pass_string(at), ':') + 1);
		at = pass_value(at);
	}
	for (size_t i = members.len; object && i > 1; i--) {
		size_t other = random_below(r, (uint32_t)i);
		const char *member = members.at[i - 1];
		members.at[i - 1] = members.at[other];
		members.at[other] = member;
	}
	for (size_t i = 0; i < members.len; i++) {
		const char *value = members.at[i];
		sb_add(sb, i ? "," : "");
		if (object) {
			const char *colon = strchr(pass_string(value), ':') + 1;
			sb_addn(sb, value, (size_t)(colon - value));
			value = pass_blanks(colon);
		}
		mix_value(sb, value, r);
	}
	sb_addc(sb, *at);
	vec_free(&members);
}

static void mix_value(struct strbuf *sb, const char *at, struct random *r)
{
	if (*at == '{' || *at == '[')
		mix_members(sb, at, r);
	else
		sb_addn(sb, at, (size_t)(pass_value(at) - at));
}

static void the_order_of_keys__does_not_matter(void **state)
{
	struct random r = {17};

	(void)state;
	for (size_t i = 0; i < COUNT(files); i++) {
		struct source source = read_case(files[i].file);
		const char *begin = pass_blanks(source.text);
		char *expected = written_of(source.text, source.len, true);
		for (uint32_t n = 0, most = random_cases(20); (*begin == '{' || *begin == '[') && n < most; n++) {
			struct strbuf text = {0};
			mix_value(&text, begin, &r);
			assert_same(files[i].file, "with its keys in another order", expected, &text);
			sb_release(&text);
		}
		free(expected);
		source_release(&source);
	}
}

/* JSON is also YAML, so both must give the same result. */
static void yaml__is_read_as_the_json_that_it_means(void **state)
{
	(void)state;
	for (size_t i = 0; i < COUNT(files); i++) {
		struct source source = read_case(files[i].file);
		const char *begin = pass_blanks(source.text);
		struct yaml_meaning m = {0};
		if ((*begin != '{' && *begin != '[') || strstr(files[i].file, ".txt")) {
			source_release(&source);
			continue;
		}
		yaml_to_json(source.text, source.len, &m);
		if (m.fault)
			fail_msg("%s:%u: %s", files[i].file, m.pos.line, m.fault);
		struct strbuf text = {0};
		sb_addn(&text, m.json, m.len);
		char *expected = written_of(source.text, source.len, true);
		assert_same(files[i].file, "as YAML", expected, &text);
		free(expected);
		free(m.json);
		sb_release(&text);
		source_release(&source);
	}
}

static void assert_fault(const char *yaml, const char *expected)
{
	struct yaml_meaning m;

	yaml_to_json(yaml, strlen(yaml), &m);
	assert_null(m.json);
	if (!strstr(m.fault, expected))
		fail_msg("%s, not %s", m.fault, expected);
	free(m.fault);
}

static void hostile_yaml__has_no_meaning(void **state)
{
	struct strbuf deep = {0}, long_text = {0};

	(void)state;
	assert_fault("a: &a [x, x]\nb: &b [*a, *a]\nc: [*b, *b]\n", "alias");
	assert_fault("{[a]: b}", "where a key should");
	assert_fault("a: [", "did not find");
	assert_fault("a: \xff", "UTF-8");
	for (int i = 0; i < 100000; i++)
		sb_add(&deep, i % 2 ? "[" : "{a: ");
	assert_fault(sb_text(&deep), "deeper");
	sb_add(&long_text, "a: '");
	for (int i = 0; i < 3 << 20; i++)
		sb_addc(&long_text, 'x');
	assert_fault(sb_text(&long_text), "does not end");
	sb_release(&deep);
	sb_release(&long_text);
}

/* ---- errors ---- */

/* Expects an error with the position and the command that converts the file. */
static void assert_encoding_error(const char *text, struct src_pos pos)
{
	struct diag_list diags = {0};
	struct inventory inv;
	struct export e = {.name = "halls.csv", .text = text, .len = strlen(text), .file = 1};

	inventory_init(&inv, &(struct import_options){0}, &diags);
	assert_false(inventory_read(&inv, &e));
	assert_int_equal(diags.errors, 1);
	assert_int_equal(diags.all.at[0]->pos.line, pos.line);
	assert_int_equal(diags.all.at[0]->pos.col, pos.col);
	if (!strstr(diags.all.at[0]->hint, "iconv"))
		fail_msg("%s", diags.all.at[0]->hint);
	inventory_release(&inv);
	diag_release(&diags);
}

static void legacy_code_pages__are_errors_with_the_command_to_run(void **state)
{
	(void)state;
	assert_encoding_error("node,az\nb1,Halle S\xfc"
	                      "d\nb2,Halle S\xf8"
	                      "d\n",
	                      (struct src_pos){2, 11});
	assert_encoding_error("node,az\nb1,\xcc\xee\xf1\xea\xe2\xe0\n", (struct src_pos){2, 4});
	assert_encoding_error("node,az\nb1,S\xc3\xbc"
	                      "d\nb2,S\xf8"
	                      "d\n",
	                      (struct src_pos){3, 5});
}

/* Removed text, such as a byte order mark, doesn't change positions. */
static void positions__are_those_of_the_file(void **state)
{
	static const struct { const char *text; struct src_pos pos; } cases[] = {
		{"group,node,role\ng,n1,boss\n", {2, 6, 4}},
		{"\xef\xbb\xbfgroup,node,role\r\ng,n1,boss\r\n", {2, 6, 4}},
		{"\x1b[1mgroup\x1b[m,node,role\n\x1b[32mg\x1b(B\x1b[m,n1,boss\n", {2, 17, 4}},
		{"group,node,role\ng\xe2\x80\x8b,\xc2\xa0n1,bo\xe2\x81\xa0ss\n", {2, 8, 5}},
		{"group,node,role\rg,Su\xcc\x88" "d,boss\r", {2, 8, 4}},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct diag_list diags = {0};
		struct inventory inv;
		struct export e = {.name = "x", .text = cases[i].text, .len = strlen(cases[i].text), .file = 1};

		inventory_init(&inv, &(struct import_options){0}, &diags);
		assert_false(inventory_read(&inv, &e));
		struct src_pos pos = diags.all.at[0]->pos;
		if (pos.line != cases[i].pos.line || pos.col != cases[i].pos.col || pos.width != cases[i].pos.width)
			fail_msg("case %zu: %u:%u, %u wide", i, pos.line, pos.col, pos.width);
		inventory_release(&inv);
		diag_release(&diags);
	}
}

static void cut_and_damaged_exports__are_refused_or_load(void **state)
{
	struct random r = {4711};

	(void)state;
	for (size_t i = 0; i < COUNT(files); i++) {
		struct source source = read_case(files[i].file);
		for (size_t n = 0; n < 16; n++)
			free(written_of(source.text, source.len * n / 16, !files[i].own_words));
		for (uint32_t n = 0, most = random_cases(300); n < most && source.len; n++) {
			char *text = xstrndup(source.text, source.len);
			for (uint32_t changes = 1 + random_below(&r, 3); changes; changes--)
				text[random_below(&r, (uint32_t)source.len)] = (char)random_below(&r, 256);
			free(written_of(text, source.len, !files[i].own_words));
			free(text);
		}
		source_release(&source);
	}
}

/* The filter only saves time. Without it, each line is compared with all marks and headings. */
static void the_filter_of_lines__rejects_no_format(void **state)
{
	static struct line_filter filter, none;

	(void)state;
	line_filter_init(&filter);
	assert_false(filter.useless);
	none.useless = true;
	memset(none.headings, 0xff, sizeof(none.headings));
	for (size_t i = 0; i < COUNT(files); i++) {
		struct source source = read_case(files[i].file);
		struct text_lines lines = lines_of((struct slice){source.text, source.len});
		while (lines_next(&lines)) {
			struct slice line = slice_trim(lines.now);
			struct format_set found = formats_of_line(&filter, line, true),
			                  all = formats_of_line(&none, line, true);
			if (found.n != all.n || common_formats(&found, &all).n != all.n)
				fail_msg("%s: the filter rejects '%.*s'", files[i].file, (int)line.len, line.at);
		}
		source_release(&source);
	}
}

static void too_many_machines__are_refused_at_the_first_one_beyond_the_limit(void **state)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	struct import_options options = {.yaml = yaml_to_json};
	struct diag_list diags = {0};
	struct inventory inv;

	(void)state;
	sb_add(&text, "host,rack\n");
	for (unsigned i = 0; i < MAX_DOMAINS + 2; i++)
		sb_addf(&text, "h%u,r1\n", i);
	inventory_init(&inv, &options, &diags);
	inventory_read(&inv, &(struct export){.name = "x", .text = text.text, .len = text.len, .file = 1});
	assert_int_equal(inv.machines.len, MAX_DOMAINS + 1);
	assert_false(inventory_finish(&inv));
	assert_int_equal(diags.errors, 1);
	assert_int_equal(diags.all.at[0]->pos.line, MAX_DOMAINS + 2);
	inventory_release(&inv);
	diag_release(&diags);
}

static void a_shard_that_no_file_can_have__is_refused(void **state)
{
	struct strbuf text = {0};

	(void)state;
	sb_add(&text, "group,node\n");
	for (unsigned i = 0; i < MAX_REPLICAS; i++)
		sb_addf(&text, "g,n%u\n", i);
	char *yaml = written_of(sb_text(&text), text.len, true);
	assert_non_null(yaml);
	free(yaml);
	sb_add(&text, "g,one-more\n");
	assert_null(written_of(sb_text(&text), text.len, true));
	sb_clear(&text);
	sb_add(&text, "group,node\n");
	for (int i = 0; i < 2 << 20; i++)
		sb_addc(&text, 'x');
	sb_add(&text, ",n1\n");
	assert_null(written_of(sb_text(&text), text.len, true));
	sb_clear(&text);
	sb_addn(&text, "group,node\ng\0,n1\n", 18);
	assert_null(written_of(sb_text(&text), text.len, true));
	sb_release(&text);
}

/* ---- sorting of names ---- */

static int sign(int n)
{
	return (n > 0) - (n < 0);
}

static void add_random_name(struct strbuf *sb, struct random *r)
{
	sb_add(sb, random_below(r, 2) ? "orders-" : "");
	for (uint32_t parts = 1 + random_below(r, 4); parts; parts--)
		if (random_below(r, 2))
			sb_addf(sb, "%0*u", 1 + (int)random_below(r, 11), random_below(r, random_below(r, 2) ? 12 : UINT32_MAX));
		else
			sb_addc(sb, "./-ab\xc3"[random_below(r, 6)]);
}

static void keys_of_names__have_their_order(void **state)
{
	struct random r = {23};

	(void)state;
	for (uint32_t n = 0, most = random_cases(200000); n < most; n++) {
		CLEANUP(sb_release) struct strbuf a = {0}, b = {0};
		add_random_name(&a, &r);
		add_random_name(&b, &r);
		const char *x = sb_text(&a), *y = sb_text(&b);
		size_t same = natural_start(x, y, strlen(x));
		uint64_t j = natural_key(x), k = natural_key(y), l = natural_key(x + same), m = natural_key(y + same);
		int order = sign(natural_order(x, y));
		assert_int_equal(order, -sign(natural_order(y, x)));
		if ((j != k && (j > k) - (j < k) != order) || (l != m && (l > m) - (l < m) != order))
			fail_msg("'%s' and '%s'", x, y);
	}
}

/* So many shards are sorted without comparing names. */
static void many_shards__come_out_in_order(void **state)
{
	enum { SHARDS = 5000 };
	struct random r = {29};
	uint32_t numbers[SHARDS] = {0};
	struct strbuf text = {0};
	struct diag_list diags = {0};
	struct inventory inv;

	(void)state;
	for (uint32_t i = 0; i < SHARDS; i++) {
		uint32_t other = random_below(&r, i + 1);
		numbers[i] = numbers[other];
		numbers[other] = i;
	}
	sb_add(&text, "group,node,service\n");
	for (uint32_t copy = 0; copy < 3; copy++) /* so that replicas of a shard aren't adjacent */
		for (uint32_t i = 0; i < SHARDS; i++)
			sb_addf(&text, "long-and-alike-%u-%u,n%u,s%u\n", numbers[i], numbers[i] % 7, (numbers[i] + copy) % 50,
			        numbers[i] % 2);
	inventory_init(&inv, &(struct import_options){0}, &diags);
	assert_true(inventory_read(&inv, &(struct export){.name = "x", .text = sb_text(&text), .len = text.len, .file = 1}));
	assert_true(inventory_finish(&inv));
	assert_int_equal(inv.shards.len, SHARDS + 1);
	assert_int_equal(inv.replicas.len, SHARDS * 3);
	for (uint32_t i = 0; i < SHARDS; i++) {
		uint32_t number = i % (SHARDS / 2) * 2 + i / (SHARDS / 2), found;
		const struct found_shard *shard = &inv.shards.at[i];
		assert_int_equal(sscanf(shard->name, "long-and-alike-%u", &found), 1);
		assert_int_equal(found, number);
		assert_int_equal(shard->nreplicas, 3);
		for (uint32_t c = 0; c < 3; c++) {
			uint32_t node, near;
			assert_int_equal(sscanf(inv.machines.at[inv.replicas.at[shard->first + c].machine].name, "n%u", &node), 1);
			near = (node + 50 - number % 50) % 50;
			assert_true(near < 3);
		}
	}
	inventory_release(&inv);
	diag_release(&diags);
	sb_release(&text);
}

/* ---- files that refer to exports ---- */

/*
 * Returns the CPU time in seconds for loading a file. Its services each use one shard of the
 * exports in turn.
 */
static double load_takings(unsigned exports, const struct strbuf *export)
{
	enum { SERVICES = 100 };
	struct strbuf yaml = {0};
	struct diag_list diags = {0};
	struct source source;
	struct model *m = NULL;

	sb_add(&yaml, "faultline: 1\ntopology: {from: {file: e0}}\nservices:\n");
	for (unsigned i = 0; i < SERVICES; i++)
		sb_addf(&yaml, "  s%u: {groups: {from: {file: e%u, only: g%u}}}\n", i, i % exports, i);
	source_from_text(&source, "x", sb_text(&yaml), yaml.len);
	for (unsigned i = 0; i < exports; i++) {
		char name[] = {'e', (char)('0' + i), '\0'};
		assert_true(source_add_included(&source, &(struct inclusion){0, (uint16_t)(i + 1), name}, name, sb_text(export),
		                            export->len));
	}
	clock_t start = clock();
	if (load_model(&source, &diags, &m) != LOAD_OK)
		fail_msg("%s", diags.all.at[0]->message);
	double seconds = (double)(clock() - start) / CLOCKS_PER_SEC;
	assert_int_equal(m->nshards, SERVICES);
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		char name[16];
		snprintf(name, sizeof(name), "g%u", shard);
		assert_string_equal(str_text(m->strings, m->shards[shard].name), name);
	}
	model_free(m);
	diag_release(&diags);
	source_release(&source);
	sb_release(&yaml);
	return seconds;
}

/* Without a cache, this would take about 30 times as long. */
static void exports_in_turn__are_read_once_each(void **state)
{
	struct strbuf export = {0};

	(void)state;
	sb_add(&export, "group,node\n");
	for (unsigned i = 0; i < 20000; i++)
		sb_addf(&export, "g%u,n%u\n", i, i % 9);
	double one = load_takings(1, &export), three = load_takings(3, &export);
	if (three > 8 * one + 0.05)
		fail_msg("%g s for three exports in turn, %g s for one", three, one);
	sb_release(&export);
}

/* ---- formats ---- */

/* Returns the detected format, for example "kafka:describe". The caller frees it. */
static char *shape_of(const char *file)
{
	struct source source = read_case(file);
	struct diag_list diags = {0};
	struct inventory inv;
	struct export e = {.name = "x", .text = source.text, .len = source.len, .file = 1};

	inventory_init(&inv, &(struct import_options){.yaml = yaml_to_json}, &diags);
	assert_true(inventory_read(&inv, &e));
	char *shape = xstrdup(e.shape);
	inventory_release(&inv);
	diag_release(&diags);
	source_release(&source);
	return shape;
}

/* All formats must have a file here and a seed for the fuzzer. */
static void each_shape__has_a_file(void **state)
{
	char *shapes[COUNT(files)];
	size_t known = 0;

	(void)state;
	for (size_t i = 0; i < COUNT(files); i++)
		shapes[i] = shape_of(files[i].file);
	for (const struct kind *const *k = export_kinds; *k; k++) {
		for (const struct export_shape *s = (*k)->shapes; s->name; s++) {
			struct strbuf name = {0};
			sb_addf(&name, "%s:%s", (*k)->name, s->name);
			bool has = !s->read;
			for (size_t i = 0; i < COUNT(files); i++)
				has |= !strcmp(shapes[i], sb_text(&name));
			if (!has)
				fail_msg("no file of the shape %s is tested", sb_text(&name));
			known += s->read != NULL;
			sb_release(&name);
		}
	}
	assert_true(known > 50);
	for (size_t i = 0; i < COUNT(files); i++)
		free(shapes[i]);
}

/* ---- files that refer to an export, compared with converted ones ---- */

static void add_shared(struct strbuf *sb, const struct model *m)
{
	for (uint32_t i = 0; i < m->nshared; i++) {
		const struct shared *s = &m->shared[i];
		sb_addf(sb, "%s, %s:", str_text(m->strings, s->name), str_text(m->strings, s->kind));
		for (uint32_t k = 0; k < s->nmembers; k++)
			sb_addf(sb, " %u", s->members[k]);
		sb_addc(sb, '\n');
	}
}

/* Appends the scenarios, such as the domains that were down. */
static void add_scenarios(struct strbuf *sb, const struct model *m)
{
	for (uint32_t i = 0; i < m->nscenarios; i++) {
		const struct scenario *s = &m->scenarios[i];
		sb_addf(sb, "%s:", s->name);
		for (uint32_t k = 0; k < s->nsteps; k++)
			for (uint32_t a = 0; a < s->steps[k].nactions; a++)
				sb_addf(sb, " %d %u", s->steps[k].actions[a].verb, s->steps[k].actions[a].place);
		sb_addc(sb, '\n');
	}
}

/* Appends all parts of a model that can come from exports. */
static void add_model(struct strbuf *sb, const struct model *m)
{
	add_shared(sb, m);
	add_scenarios(sb, m);
	for (domain_id d = 1; d < m->ndomains; d++) {
		struct attributes a = place_attributes(m, d);
		char capacity[32], used[32]; /* a written file has only three digits */
		sb_addf(sb, "%s%s %s %s\n", &"    "[m->domains[d].level < 4 ? 4 - m->domains[d].level : 0],
		        str_text(m->strings, m->domains[d].name), size_text(a.capacity, capacity), size_text(a.used, used));
	}
	for (uint32_t s = 0; s < m->nservices; s++) {
		const struct service *sv = &m->services[s];
		if (sv->implied) /* for exports, a missing quorum is an unknown instead */
			continue;
		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
			sb_addf(sb, "%s %s:", str_text(m->strings, sv->name), str_text(m->strings, m->shards[shard].name));
			for (uint32_t r = 0; r < shard_size(m, shard); r++)
				sb_addf(sb, " %u %s", shard_places(m, shard)[r],
				        role_info[shard_roles(m, shard)[r]].name);
			sb_addc(sb, '\n');
		}
	}
}

static struct model *load_from(const char *yaml, const struct source *export)
{
	struct source source;
	struct diag_list diags = {0};
	struct model *model = NULL;

	source_from_text(&source, "referring", yaml, strlen(yaml));
	if (export)
		assert_true(source_add_included(&source, &(struct inclusion){0, 1, "x"}, "x", export->text, export->len));
	if (load_model(&source, &diags, &model) != LOAD_OK)
		fail_msg("%s\n%s", diags.all.len ? diags.all.at[0]->message : "foreign", yaml);
	diag_release(&diags);
	source_release(&source);
	return model;
}

static void files_that_refer_to_exports__have_the_model_of_what_is_written_of_them(void **state)
{
	const struct referred_exports x = {(const char *const []){"x"}, 1, NULL};

	(void)state;
	for (size_t i = 0; i < COUNT(files); i++) {
		struct source source = read_case(files[i].file);
		char *yaml = written_of(source.text, source.len, true);
		char *referring = made_of(source.text, source.len, false, &x);
		if (!strcmp(yaml, no_machines)) {
			free(referring);
			free(yaml);
			source_release(&source);
			continue;
		}
		struct model *written = load_from(yaml, NULL), *referred = load_from(referring, &source);
		struct strbuf expected = {0}, got = {0};

		add_model(&expected, written);
		add_model(&got, referred);
		if (strcmp(sb_text(&got), sb_text(&expected)) != 0)
			fail_msg("%s is taken otherwise:\n%s\nnot\n%s", files[i].file, sb_text(&got), sb_text(&expected));
		model_free(written);
		model_free(referred);
		free(referring);
		sb_release(&expected);
		sb_release(&got);
		free(yaml);
		source_release(&source);
	}
}

/* ---- the descriptions of kinds, read as YAML ---- */

struct flattening {
	yaml_parser_t parser;
	struct arena arena;
	VEC(struct kind_text) entries;
};

static void flatten(struct flattening *f, const char *path);

/* Reads the value of a key. Returns false at the end of the mapping. */
static bool flatten_pair(struct flattening *f, const char *path)
{
	yaml_event_t event;

	assert_true(yaml_parser_parse(&f->parser, &event));
	bool more = event.type == YAML_SCALAR_EVENT;
	if (more)
		flatten(f, arena_printf(&f->arena, "%s%s%s", path, *path ? "/" : "", (const char *)event.data.scalar.value));
	yaml_event_delete(&event);
	return more;
}

static void flatten(struct flattening *f, const char *path)
{
	yaml_event_t event;

	assert_true(yaml_parser_parse(&f->parser, &event));
	if (event.type == YAML_SCALAR_EVENT)
		vec_push(&f->entries, (struct kind_text){path, arena_strdup(&f->arena, (const char *)event.data.scalar.value)});
	else if (event.type == YAML_MAPPING_START_EVENT)
		while (flatten_pair(f, path))
			continue;
	else
		flatten(f, path); /* skip the start of the stream and of the document */
	yaml_event_delete(&event);
}

static void flatten_file(struct flattening *f, const char *path)
{
	FILE *file = fopen(arena_printf(&f->arena, "src/import/%s.yaml", path), "r");

	assert_non_null(file);
	assert_true(yaml_parser_initialize(&f->parser));
	yaml_parser_set_input_file(&f->parser, file);
	flatten(f, path);
	yaml_parser_delete(&f->parser);
	fclose(file);
}

static void the_texts_of_kinds__are_what_yaml_makes_of_them(void **state)
{
	struct flattening f = {0};
	size_t failures = 0, texts = 0;

	(void)state;
	flatten_file(&f, "failures");
	for (const struct kind *const *k = export_kinds; *k; k++)
		flatten_file(&f, arena_printf(&f.arena, "readers/%s", (*k)->name));
	for (size_t i = 0; i < f.entries.len; i++) {
		const struct kind_text *entry = &f.entries.at[i];

		if (!strncmp(entry->path, "failures/", strlen("failures/"))) {
			assert_true(failures < known_failures_len);
			assert_string_equal(known_failures[failures].path, entry->path);
			assert_string_equal(known_failures[failures++].value, entry->value);
			continue;
		}
		const struct kind_text *found = NULL;
		for (size_t k = 0; k < kind_texts_len && !found; k++)
			found = !strcmp(kind_texts[k].path, entry->path) ? &kind_texts[k] : NULL;
		assert_non_null(found);
		assert_string_equal(found->value, entry->value);
		texts++;
	}
	for (size_t k = 1; k < kind_texts_len; k++)
		assert_true(strcmp(kind_texts[k - 1].path, kind_texts[k].path) < 0);
	assert_int_equal(failures, known_failures_len);
	assert_int_equal(texts, kind_texts_len);
	vec_free(&f.entries);
	arena_release(&f.arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(exports__are_read_however_they_were_saved),
		cmocka_unit_test(outputs_in_one_text__are_read_as_separate_files),
		cmocka_unit_test(the_order_of_lines__does_not_matter),
		cmocka_unit_test(broken_lines__are_joined_or_refused),
		cmocka_unit_test(the_order_of_keys__does_not_matter),
		cmocka_unit_test(yaml__is_read_as_the_json_that_it_means),
		cmocka_unit_test(hostile_yaml__has_no_meaning),
		cmocka_unit_test(legacy_code_pages__are_errors_with_the_command_to_run),
		cmocka_unit_test(positions__are_those_of_the_file),
		cmocka_unit_test(the_filter_of_lines__rejects_no_format),
		cmocka_unit_test(too_many_machines__are_refused_at_the_first_one_beyond_the_limit),
		cmocka_unit_test(a_shard_that_no_file_can_have__is_refused),
		cmocka_unit_test(keys_of_names__have_their_order),
		cmocka_unit_test(many_shards__come_out_in_order),
		cmocka_unit_test(exports_in_turn__are_read_once_each),
		cmocka_unit_test(each_shape__has_a_file),
		cmocka_unit_test(cut_and_damaged_exports__are_refused_or_load),
		cmocka_unit_test(files_that_refer_to_exports__have_the_model_of_what_is_written_of_them),
		cmocka_unit_test(the_texts_of_kinds__are_what_yaml_makes_of_them),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
