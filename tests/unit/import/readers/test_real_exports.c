/*
 * Tests exports of real clusters, tests/fixtures/import-real-SYSTEM-STATE. All formats of a state must
 * give the same placement: its members, the leader first, their roles, and what was down.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/strbuf.h"
#include "import/exports.h"
#include "model/roles.h"
#include "yaml/source.h"

#define COUNT(a) (sizeof(a) / sizeof(*(a)))
#define MAX_FORMATS 9
#define MAX_TESTED_FILES 5

/*
 * `formats` are files of one state, separated by spaces if they belong together. Each is imported
 * together with `beside`. `expected` is the result as described below, and `message` a part of a
 * note, a warning or an error that each import must have. Without `expected`, all are errors.
 */
static const struct sample {
	const char *state, *formats[MAX_FORMATS], *beside, *expected, *message;
} samples[] = {
	/* n3 leads; later, it was killed, and n1 leads */
	{"etcd-up", {"members.json", "members.simple", "members.table", "members.fields"}, NULL, "etcd: n1 n2 n3", NULL},
	{"etcd-up", {"status.json", "status.simple", "status.table", "status.fields"}, "members.json", "etcd: n3 n1 n2", NULL},
	{"etcd-up", {"health.json", "health.simple.err", "health.table", "health.fields"}, "members.json", "etcd: n1 n2 n3",
	 NULL},
	{"etcd-leader-down", {"members.json", "members.simple", "members.table", "members.fields"}, NULL, "etcd: n1 n2 n3",
	 "machines of etcd that were down can count as up"},
	{"etcd-leader-down",
	 {"status.json", "status.simple", "status.table", "status.fields", "status.json status.json.err", "status-2and1.simple",
	  "health.json", "health.simple.err"}, "members.json", "etcd: n1 n2 n3; down: n3", NULL},
	{"etcd-leader-down", {"health.table", "health.fields"}, "members.simple", "etcd: n1 n2 n3; down: n3", NULL},
	/* n4 is a learner, and n6 was added, but never started */
	{"etcd-learner", {"members.json", "members.fields"}, NULL, "etcd: n1 n2 n3 n4:learner n5", NULL},
	{"etcd-learner", {"status.json", "status.table", "status.fields"}, "members.json", "etcd: n3 n1 n2 n4:learner n5", NULL},
	{"etcd-unstarted", {"members.json", "members.simple", "members.table", "members.fields"}, NULL,
	 "etcd: member-8d3541f37d2008c0 n1 n2 n3 n4:learner n5; down: member-8d3541f37d2008c0", NULL},
	{"etcd-unstarted", {"status.json", "status.simple", "status.table", "status.fields"}, "members.table",
	 "etcd: n3 member-8d3541f37d2008c0 n1 n2 n4:learner n5; down: member-8d3541f37d2008c0", NULL},
	/* 6371 was the primary; it was killed, and 6373 replaced it */
	{"redis-up", {"masters-n2.json replicas-n2.json", "masters-n2.txt replicas-n2.txt", "masters-n2.txt replicas-n2.json"},
	 NULL, "m: 127.0.0.1:6371 127.0.0.1:6372:standby 127.0.0.1:6373:standby", NULL},
	{"redis-primary-down", {"masters-n2.json replicas-n2.json", "masters-n2.txt replicas-n2.txt"}, NULL,
	 "m: 127.0.0.1:6373 127.0.0.1:6371:standby 127.0.0.1:6372:standby; down: 127.0.0.1:6371", NULL},
	/* g3 was killed, then g2 */
	{"galera-up",
	 {"members.txt", "members-table.txt", "members-vertical.txt", "members-all.txt", "members-all-table.txt",
	  "members-all-vertical.txt"}, NULL, "galera: g1 g2 g3", NULL},
	{"galera-up", {"status.txt", "status-table.txt", "status-vertical.txt"}, "members.txt", "galera: g1 g2 g3", NULL},
	{"galera-up", {"status.txt", "status-table.txt", "status-vertical.txt"}, NULL,
	 "galera: 127.0.0.1:31001 127.0.0.1:31002 127.0.0.1:31003", NULL},
	{"galera-one-down", {"members.txt", "members.txt status.txt"}, NULL, "galera: g1 g2", "disappears"},
	{"galera-no-quorum", {"members.txt", "members-table.txt", "members-vertical.txt"}, NULL, "galera: g1 g2",
	 "machines of Galera that were down can count as up"},
	{"galera-no-quorum", {"members.txt", "members-table.txt", "members-vertical.txt"}, "status.txt",
	 "galera: g1 g2; down: g2", NULL},
	{"galera-no-quorum", {"members.txt", "members-table.txt", "members-vertical.txt"}, "status-vertical.txt",
	 "galera: g1 g2; down: g2", NULL},
	/* p1 was the leader; it was killed, and p2 replaced it */
	{"patroni-up", {"list.json", "list.yaml", "list.tsv", "list.pretty", "list-extended.txt", "topology.txt"}, "etcd.json",
	 "etcd: e1; wiki: p1 p2:standby p3:standby", NULL},
	{"patroni-up", {"cluster-p1.json"}, NULL, "postgres: p1 p2:standby p3:standby", NULL},
	{"patroni-primary-down", {"list.json", "list.yaml", "list.tsv", "list.pretty", "list-extended.txt", "topology.txt"},
	 NULL, "wiki: p2 p3:standby", "a member that fails disappears from this list"},
	/* r3 was killed */
	{"rabbitmq-up", {"list_queues.json", "list_queues.csv", "list_queues.table", "list_queues.table cluster_status.txt"},
	 NULL, "quorum: r1@localhost r2@localhost r3@localhost", NULL},
	{"rabbitmq-up", {"api-queues.json"}, "cluster_status.json",
	 "classic: r1@localhost; quorum: r1@localhost r2@localhost r3@localhost", NULL},
	{"rabbitmq-one-down", {"list_queues.json", "list_queues.csv", "list_queues.table", "list_queues.csv cluster_status.txt"},
	 NULL, "quorum: r1@localhost r2@localhost r3@localhost; down: r3@localhost", NULL},
	{"rabbitmq-one-down", {"cluster_status.json", "cluster_status.txt", "api-nodes.json"}, "api-queues.json",
	 "classic: r1@localhost; quorum: r1@localhost r2@localhost r3@localhost; down: r3@localhost", NULL},
	/* h1 was killed; later, it was up again, but h2 was down, and three shards waited for it */
	{"ceph-up", {"dump.json", "pools.json", "dump.json crush.json", "dump.json df.json"}, "tree.json pgs.json",
	 "ec21: 8 with 3 replicas; ec22: 8 with 4 replicas; three: 16 with 3 replicas; two: 16 with 2 replicas", NULL},
	{"ceph-up", {"monitors.json"}, NULL, "mons: mon.a mon.b mon.c", NULL},
	{"ceph-host-down", {"dump.json"}, "tree.json pgs.json",
	 "ec21: 8 with 3 replicas; ec22: 8 with 4 replicas; three: 16 with 3 replicas; two: 16 with 2 replicas; down: osd.0 osd.1",
	 "30 replicas of placement groups were on failed OSDs"},
	{"ceph-groups-down", {"dump.json"}, "tree.json pgs.json",
	 "ec21: 8 with 3 replicas, 4.1 stopped; ec22: 8 with 4 replicas; three: 16 with 3 replicas; "
	 "two: 16 with 2 replicas, 3.a 3.f stopped; down: osd.2 osd.3", "33 replicas of placement groups were on failed OSDs"},
	/* n1 was killed; n4 is an observer */
	{"zookeeper-up", {"zoo.cfg", "conf-n1.txt"}, NULL,
	 "zookeeper: 127.0.0.1:2801 127.0.0.1:2802 127.0.0.1:2803 127.0.0.1:2804:learner", "count as up"},
	{"zookeeper-up", {"conf-n1.txt conf-n2.txt", "zoo.cfg conf-n2.txt conf-n1.txt"}, "conf-n3.txt conf-n4.txt",
	 "zookeeper: 127.0.0.1:2801 127.0.0.1:2802 127.0.0.1:2803 127.0.0.1:2804:learner", NULL},
	{"zookeeper-follower-down", {"conf-n2.txt conf-n3.txt conf-n4.txt", "conf-n4.txt conf-n3.txt conf-n2.txt"}, NULL,
	 "zookeeper: 127.0.0.1:2801 127.0.0.1:2802 127.0.0.1:2803 127.0.0.1:2804:learner; down: 127.0.0.1:2801", NULL},
	{"patroni-up", {"pg_stat_replication.txt", "pg_stat_replication-short.txt", "pg_stat_replication-x.txt"}, NULL,
	 "postgres: primary p2:standby p3:standby", "doesn't have its name"},
	{"nats-up", {"jsz-n1.json"}, NULL, "S: n1 n2 n3", "also import /jsz of the others"},
	/* errors, which name what to run instead */
	{"redis-up", {"replication-n1.txt"}, NULL, NULL, "SENTINEL MASTERS"},
	{"redis-primary-down", {"replication-n2.txt", "replication-n3.txt"}, NULL, NULL, "SENTINEL MASTERS"},
	{"redis-up", {"sentinels-n2.json", "sentinels-n2.txt"}, NULL, NULL, "SENTINEL MASTERS"},
	{"redis-up", {"replicas-n1.json", "replicas-n1.txt"}, "masters-n1.json", NULL, "this export is empty"},
	{"patroni-up", {"patroni-p1.json"}, NULL, NULL, "the output of 'patronictl list"},
	{"rabbitmq-up", {"list_queues.pretty_table"}, NULL, NULL, "this table joins the names of members"},
	{"zookeeper-up", {"srvr-n3.txt", "stat-n3.txt", "mntr-n3.txt"}, NULL, NULL, "import zoo.cfg"},
	{"nats-up", {"varz-n1.json", "routez-n1.json"}, NULL, NULL, "for each server"},
	{"rabbitmq-up", {"list_queues-plain.txt", "quorum_status.txt"}, NULL, NULL, "rabbitmqctl list_queues name type leader"},
};

/* ---- a description of the result ---- */

static const char *name_of_machine(const struct inventory *inv, uint32_t machine)
{
	return inv->domains.at[inv->machines.at[machine].domain].name;
}

static void describe_shard(struct strbuf *sb, const struct inventory *inv, const struct found_shard *shard)
{
	static const char *const roles[] = {
		[ROLE_VOTER] = "", [ROLE_FOLLOWER] = ":follower", [ROLE_STANDBY] = ":standby", [ROLE_LEARNER] = ":learner",
		[ROLE_WITNESS] = ":witness", [ROLE_ARBITER] = ":arbiter",
	};

	sb_addf(sb, "%s%s:", sb->len ? "; " : "", shard->name);
	for (uint32_t i = 0; i < shard->nreplicas; i++) {
		const struct found_replica *r = &inv->replicas.at[shard->first + i];
		sb_addf(sb, " %s%s%s", name_of_machine(inv, r->machine), roles[r->role], r->stopped ? ":stopped" : "");
	}
}

static bool has_stopped_replica(const struct inventory *inv, const struct found_shard *shard)
{
	for (uint32_t i = 0; i < shard->nreplicas; i++)
		if (inv->replicas.at[shard->first + i].stopped)
			return true;
	return false;
}

static void count_shards(struct strbuf *sb, const struct inventory *inv, const struct found_shard *shard, size_t n)
{
	size_t stopped = 0;

	sb_addf(sb, "%s%s: %zu with %u replicas", sb->len ? "; " : "", inv->services.at[shard->service].name, n, shard->nreplicas);
	for (size_t i = 0; i < n; i++)
		if (has_stopped_replica(inv, &shard[i]))
			sb_addf(sb, "%s %s", stopped++ ? "" : ",", shard[i].name);
	sb_add(sb, stopped ? " stopped" : "");
}

/* Returns the number of shards of the same service and size, beginning with `shard`. */
static size_t count_similar(const struct inventory *inv, const struct found_shard *shard)
{
	size_t n = 1;

	while (shard + n < inv->shards.at + inv->shards.len - 1 && shard[n].service == shard->service && shard[n].nreplicas == shard->nreplicas)
		n++;
	return n;
}

/*
 * Describes the result, such as "db: n2 n1 n3:learner; down: n1". Many shards are only counted:
 * "data: 16 with 3 replicas".
 */
static void describe(struct strbuf *sb, const struct inventory *inv)
{
	size_t down = 0;

	for (size_t i = 0, n; i + 1 < inv->shards.len; i += n) {
		n = count_similar(inv, &inv->shards.at[i]);
		if (n > 4)
			count_shards(sb, inv, &inv->shards.at[i], n);
		for (size_t k = 0; k < n && n <= 4; k++)
			describe_shard(sb, inv, &inv->shards.at[i + k]);
	}
	for (size_t i = 0; i < inv->domains.len; i++)
		if (inv->domains.at[i].down)
			sb_addf(sb, "%s %s", down++ ? "" : "; down:", inv->domains.at[i].name);
}

/* ---- imports ---- */

struct result { struct strbuf text; struct diag_list diags; };

/* Imports files that are separated by spaces. `text` is empty after an error. */
static struct result import_files(const char *state, const char *files)
{
	struct import_options options = {.yaml = yaml_to_json};
	struct source sources[MAX_TESTED_FILES];
	struct result result = {0};
	struct inventory inv;
	char *names = xstrdup(files), *rest = names, *name;
	uint16_t n = 0;

	inventory_init(&inv, &options, &result.diags);
	while ((name = strtok_r(rest, " ", &rest)) != NULL) {
		const char *why;
		char path[256];
		snprintf(path, sizeof(path), "tests/fixtures/import-real-%s/%s", state, name);
		assert_true(n < MAX_TESTED_FILES);
		if (!source_read(&sources[n], path, &why))
			fail_msg("%s: %s", path, why);
		inventory_read(&inv, &(struct export){
			.name = name, .text = sources[n].text, .len = sources[n].len, .file = (uint16_t)(n + 1),
		});
		n++;
	}
	if (inventory_finish(&inv))
		describe(&result.text, &inv);
	inventory_release(&inv);
	while (n)
		source_release(&sources[--n]);
	free(names);
	return result;
}

static bool has_message(const struct diag_list *diags, const char *part)
{
	for (size_t i = 0; i < diags->all.len; i++)
		if (strstr(diags->all.at[i]->message, part) ||
		    (diags->all.at[i]->hint && strstr(diags->all.at[i]->hint, part)))
			return true;
	return false;
}

static bool is_as_expected(const struct sample *s, const struct result *r)
{
	return !strcmp(sb_text(&r->text), s->expected ? s->expected : "") &&
	       (!s->message || has_message(&r->diags, s->message));
}

static void each_format__gives_what_was_so(void **state)
{
	size_t wrong = 0;

	(void)state;
	for (size_t i = 0; i < COUNT(samples); i++) {
		for (size_t f = 0; f < MAX_FORMATS && samples[i].formats[f]; f++) {
			struct strbuf files = {0};
			sb_addf(&files, "%s%s%s", samples[i].beside ? samples[i].beside : "", samples[i].beside ? " " : "",
			        samples[i].formats[f]);
			struct result r = import_files(samples[i].state, sb_text(&files));
			if (!is_as_expected(&samples[i], &r)) {
				print_error("%s, %s:\n%s\nnot\n%s\n", samples[i].state, sb_text(&files), r.text.len ? sb_text(&r.text) : "(refused)",
				            samples[i].expected ? samples[i].expected : "(refused)");
				for (size_t k = 0; k < r.diags.all.len; k++)
					print_error("  %s: %s\n", r.diags.all.at[k]->code, r.diags.all.at[k]->message);
				wrong++;
			}
			sb_release(&r.text);
			diag_release(&r.diags);
			sb_release(&files);
		}
	}
	assert_int_equal(wrong, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_format__gives_what_was_so),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
