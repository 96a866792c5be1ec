/*
 * Kubernetes manifests: cases from its documentation, its issues, and charts, and files that are broken or hostile. A
 * case is a JSON object on a line of tests/semantics/engine/manifests.jsonl:
 *
 *   name, why   what is tested, and where the answer comes from
 *   manifest    the text of the file
 *   nodes       "3x3", or a list of nodes as an object
 *   workload    the workload that is meant, if there are several
 *   expect      error   names of all findings
 *               worst, first   the most pods in one zone and on one host
 *               safe    whether nothing is found but selectors without a match
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <jansson.h>

#include "input/exports/from_manifests.h"

#define CASES "tests/semantics/engine/manifests.jsonl"
#define LINE_MAX_BYTES (1 << 16)

/* ---- one manifest ---- */

struct checked { struct source nodes, source; struct diag_list diags; struct cluster *cluster; struct manifests *m; };

/* Nearly every quorum here lacks a budget and minDomains. tests/cli has cases for these notes. */
static void drop_usual_notes(struct diag_list *diags)
{
	DIAG_REMOVE(d, diags, d->severity == SEVERITY_NOTE &&
	                      (!strcmp(d->code, "FL609") || !strcmp(d->code, "FL610")));
}

static void check_text(struct checked *c, const char *text, const char *size, const char *nodes)
{
	*c = (struct checked){0};
	source_from_text(&c->source, "manifest.yaml", text, strlen(text));
	if (nodes) {
		source_from_text(&c->nodes, "nodes.json", nodes, strlen(nodes));
		c->cluster = cluster_read(&c->nodes, &c->diags);
	} else {
		c->cluster = cluster_of_size(size);
	}
	assert_non_null(c->cluster);
	c->m = manifests_new(c->cluster, &(struct manifest_options){.members_needed = members_needed});
	manifests_add(c->m, &c->source, &c->diags);
	manifests_check(c->m);
	drop_usual_notes(&c->diags);
}

static void end_check(struct checked *c)
{
	manifests_free(c->m);
	cluster_free(c->cluster);
	diag_release(&c->diags);
	source_release(&c->source);
	source_release(&c->nodes);
}

/* The same for an export of nodes and pods. */
static void check_running(struct checked *c, const char *text)
{
	*c = (struct checked){0};
	source_from_text(&c->source, "cluster.yaml", text, strlen(text));
	c->m = manifests_new(NULL, &(struct manifest_options){.running = true});
	assert_true(manifests_add(c->m, &c->source, &c->diags));
	manifests_check(c->m);
}

#define ZONE_NODE(name) \
	"---\n{apiVersion: v1, kind: Node, metadata: {name: " name ", labels: {topology.kubernetes.io/zone: " name \
	", kubernetes.io/hostname: " name "}}, status: {allocatable: {cpu: 4, memory: 1Gi, pods: 9}}}\n"
#define OWNER(kind, name) ", ownerReferences: [{kind: " kind ", name: " name "}]"
#define POD(name, app, owner, spec) \
	"---\n{apiVersion: v1, kind: Pod, metadata: {name: " name ", labels: {app: " app "}" owner "}, spec: {" spec "}}\n"

/* ---- cases ---- */

static const struct workload_result *workload_of(const struct checked *c, const json_t *name)
{
	size_t n;
	const struct workload_result *all = manifests_results(c->m, &n), *found = NULL;

	for (size_t i = 0; i < n; i++)
		if (!name || !strcmp(all[i].name, json_string_value(name))) {
			assert_null(found);
			found = &all[i];
		}
	return found;
}

static void add_most(struct strbuf *sb, const char *what, const uint32_t most[FAILURE_LEVELS], const json_t *expected)
{
	static const char *const levels[] = {"zone", "host"};

	for (enum failure_level l = 0; l < FAILURE_LEVELS; l++)
		if (json_object_get(expected, levels[l]))
			sb_addf(sb, " %s %s %u", what, levels[l],
			        most ? most[l] : (uint32_t)json_integer_value(json_object_get(expected, levels[l])));
}

/* What a case expects, or with a workload what was found of it. */
static void describe(struct strbuf *sb, const json_t *expect, const struct workload_result *w)
{
	bool safe = true;

	for (enum manifest_finding f = 0; f < MANIFEST_FINDINGS; f++) {
		const json_t *name;
		size_t i;
		bool has = w && w->found[f];

		json_array_foreach(json_object_get(expect, "error"), i, name)
			has |= !w && !strcmp(json_string_value(name), manifest_finding_names[f]);
		safe &= !has || f == FINDING_NO_MATCH;
		sb_addf(sb, "%s%s", has ? " " : "", has ? manifest_finding_names[f] : "");
	}
	add_most(sb, "first", w ? w->first : NULL, json_object_get(expect, "first"));
	add_most(sb, "worst", w ? w->worst : NULL, json_object_get(expect, "worst"));
	if (json_object_get(expect, "safe"))
		sb_add(sb, (w ? safe : json_is_true(json_object_get(expect, "safe"))) ? " safe" : " unsafe");
}

static bool try_case(const json_t *c)
{
	const json_t *expect = json_object_get(c, "expect"), *nodes = json_object_get(c, "nodes");
	char *list = json_is_string(nodes) ? NULL : json_dumps(nodes, 0);
	CLEANUP(sb_release) struct strbuf expected = {0}, found = {0};
	const struct workload_result *w;
	struct checked checked;
	bool ok;

	check_text(&checked, json_string_value(json_object_get(c, "manifest")), json_string_value(nodes), list);
	w = workload_of(&checked, json_object_get(c, "workload"));
	describe(&expected, expect, NULL);
	if (w)
		describe(&found, expect, w);
	ok = w ? !strcmp(sb_text(&expected), sb_text(&found)) : !json_object_size(json_object_get(expect, "worst"));
	if (!ok)
		print_error("%s: expected%s, found%s\n", json_string_value(json_object_get(c, "name")), sb_text(&expected),
		            sb_text(&found));
	free(list);
	end_check(&checked);
	return ok;
}

static void cases__hold(void **state)
{
	(void)state;
	char *line = malloc(LINE_MAX_BYTES);
	FILE *cases = fopen(CASES, "r");
	size_t n = 0, wrong = 0;

	assert_non_null(cases);
	while (fgets(line, LINE_MAX_BYTES, cases)) {
		json_t *c = json_loads(line, 0, NULL);

		assert_non_null(c);
		wrong += !try_case(c);
		n++;
		json_decref(c);
	}
	fclose(cases);
	free(line);
	assert_true(n >= 50);
	assert_int_equal(wrong, 0);
}

/* ---- other findings ---- */

#define STATEFUL_SET(metadata, replicas, pod) \
	"apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db" metadata "}\nspec:\n  replicas: " replicas \
	"\n  selector: {matchLabels: {app: db}}\n  template:\n    metadata: {labels: {app: db}}\n    spec: {" pod "}\n"
/* The same until the lines of the pod. */
#define STATEFUL_SET_HEAD(replicas) \
	"apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db}\nspec:\n  replicas: " replicas \
	"\n  selector: {matchLabels: {app: db}}\n  template:\n    metadata: {labels: {app: db}}\n    spec:\n"
#define SPREAD "topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, " \
	"whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: db}}}]"

/* Fails unless the headline, a reason or the hint contains `part`. */
static void assert_says(const struct diag *d, const char *part)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add(&text, d->message);
	for (size_t i = 0; d->details && d->details[i]; i++)
		sb_addf(&text, "\nwhy: %s", d->details[i]);
	sb_addf(&text, "\nhint: %s", d->hint ? d->hint : "");
	if (!strstr(sb_text(&text), part))
		fail_msg("not '%s', but: %s", part, sb_text(&text));
}

static void assert_finding(const char *text, const char *size, const char *code, const char *part)
{
	struct checked c;
	const struct diag *found = NULL;

	check_text(&c, text, size, NULL);
	for (size_t i = 0; i < c.diags.all.len && !found; i++)
		if (!strcmp(c.diags.all.at[i]->code, code))
			found = c.diags.all.at[i];
	if (!found)
		fail_msg("no %s in:\n%s", code, text);
	assert_says(found, part);
	assert_int_not_equal(found->pos.line, 0);
	end_check(&c);
}

static void assert_silent(const char *text, const char *size)
{
	struct checked c;

	check_text(&c, text, size, NULL);
	for (size_t i = 0; i < c.diags.all.len; i++)
		fail_msg("%s: %s", c.diags.all.at[i]->code, c.diags.all.at[i]->message);
	end_check(&c);
}

static void remedies__were_tried(void **state)
{
	(void)state;
	assert_finding(STATEFUL_SET("", "3", "containers: [{image: etcd}]"), "3x3", "FL601",
	               "add a topologySpreadConstraint for topology.kubernetes.io/zone with whenUnsatisfiable: "
	               "DoNotSchedule, maxSkew: 1, minDomains: 3 and labelSelector: {matchLabels: {app: db}}; any zone may then fail");
	assert_finding(STATEFUL_SET("", "3", "containers: [{image: etcd}], " SPREAD), "3x1", "FL601", "set minDomains: 3");
	assert_finding(STATEFUL_SET("", "4", "containers: [{image: etcd}], " SPREAD), "3x3", "FL601", "replicas: 5");
	assert_finding(STATEFUL_SET("", "3", "containers: [{image: etcd}], nodeSelector: {topology.kubernetes.io/zone: zone-1}"),
	               "3x3", "FL601", "only 1 of 3 zones");
}

/*
 * Writes the lines that the advice names. It is "add a topologySpreadConstraint for KEY to PLACE with A, B and C; any
 * zone may then fail", where the place and the list can be missing, or "set KEY: VALUE; any zone may then fail".
 */
static void add_recommended_lines(struct strbuf *sb, const char *hint)
{
	static const char before[] = "add a topologySpreadConstraint for ", with[] = " with ", and[] = " and ", set[] = "set ";
	const char *end = strstr(hint, "; "), *list = strstr(hint, with), *last;

	assert_non_null(end);
	if (!strncmp(hint, set, strlen(set))) {
		sb_addn(sb, hint + strlen(set), (size_t)(end - hint) - strlen(set));
		return;
	}
	assert_memory_equal(hint, before, strlen(before));
	hint += strlen(before);
	sb_add(sb, "topologySpreadConstraints: [{topologyKey: ");
	sb_addn(sb, hint, strcspn(hint, " ;"));
	if (list) {
		list += strlen(with);
		last = strstr(list, and);
		sb_add(sb, ", ");
		if (last && last < end) {
			sb_addn(sb, list, (size_t)(last - list));
			sb_add(sb, ", ");
			list = last + strlen(and);
		}
		sb_addn(sb, list, (size_t)(end - list));
	}
	sb_add(sb, "}]");
}

/* Adds a text with these lines in each place "RULES". */
static void add_with_rules(struct strbuf *sb, const char *text, const char *lines)
{
	static const char mark[] = "RULES";

	for (const char *at; (at = strstr(text, mark)); text = at + strlen(mark)) {
		sb_addn(sb, text, (size_t)(at - text));
		sb_add(sb, lines);
	}
	sb_add(sb, text);
}

/* Follows the advice of FL601 in each place "RULES", which must solve the problem. */
static void follow_advice(const char *text, const char *labels)
{
	CLEANUP(sb_release) struct strbuf changed = {0}, lines = {0};
	struct checked c;
	const char *hint = NULL;

	add_with_rules(&changed, text, "unset: []");
	check_text(&c, sb_text(&changed), "3x3", NULL);
	for (size_t i = 0; i < c.diags.all.len; i++)
		if (!strcmp(c.diags.all.at[i]->code, "FL601"))
			hint = c.diags.all.at[i]->hint;
	if (!hint || !strstr(hint, labels))
		fail_msg("not '%s', but: %s", labels, hint ? hint : "no advice");
	add_recommended_lines(&lines, hint);
	sb_clear(&changed);
	add_with_rules(&changed, text, sb_text(&lines));
	end_check(&c);
	check_text(&c, sb_text(&changed), "3x3", NULL);
	for (size_t i = 0; i < c.diags.all.len; i++)
		if (c.diags.all.at[i]->severity != SEVERITY_NOTE ||
		    !strcmp(c.diags.all.at[i]->code, "FL608"))
			fail_msg("%s: %s\n%s", c.diags.all.at[i]->code, c.diags.all.at[i]->message,
			         sb_text(&changed));
	end_check(&c);
}

static void advice__solves_the_problem(void **state)
{
	(void)state;
	static const struct { const char *text, *labels; } all[] = {
		{"apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: keeper}\nspec:\n  replicas: 3\n"
		 "  selector: {matchLabels: {instance: shop, component: keeper}}\n  template:\n    metadata: {labels: {chart: a-1.2, "
		 "instance: shop, component: keeper}}\n    spec: {containers: [{image: clickhouse-keeper}], RULES}\n",
		 "{matchLabels: {instance: shop, component: keeper}}"},
		{"apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  replicas: 3\n  selector: {matchLabels: "
		 "{app: web}, matchExpressions: [{key: tier, operator: In, values: [a, 'true']}, {key: old, operator: DoesNotExist}]}\n"
		 "  template:\n    metadata: {labels: {app: web, tier: a}}\n    spec: {containers: [{image: web}], RULES}\n",
		 "{matchLabels: {app: web}, matchExpressions: [{key: tier, operator: In, values: [a, \"true\"]}, "
		 "{key: old, operator: DoesNotExist}]}"},
		{"apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: pg}\nspec:\n  instances: 3\n"
		 "  storage: {size: 1Gi}\n  RULES\n", "{matchLabels: {cnpg.io/cluster: pg}, matchExpressions: "
		 "[{key: cnpg.io/podRole, operator: NotIn, values: [pooler]}]}"},
		{"apiVersion: elasticsearch.k8s.elastic.co/v1\nkind: Elasticsearch\nmetadata: {name: logs}\nspec:\n  version: 9.1.0\n"
		 "  nodeSets: [{name: default, count: 3, podTemplate: {spec: {RULES}}}]\n",
		 "elasticsearch.k8s.elastic.co/statefulset-name: logs-es-default}"},
		{"apiVersion: kafka.strimzi.io/v1\nkind: KafkaNodePool\nmetadata: {name: broker, labels: {strimzi.io/cluster: a}}\n"
		 "spec: {replicas: 3, roles: [broker], storage: {type: ephemeral}, template: {pod: {RULES}}}\n",
		 "{strimzi.io/cluster: a, strimzi.io/pool-name: broker}"},
		{"apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: a}\nspec: {zookeeper: {replicas: 3, "
		 "storage: {type: ephemeral}, template: {pod: {RULES}}}}\n", "{strimzi.io/name: a-zookeeper}"},
		{"apiVersion: etcd.aenix.io/v1alpha1\nkind: EtcdCluster\nmetadata: {name: a}\nspec: {replicas: 3, podTemplate: {spec: "
		 "{RULES}}}\n", "app.kubernetes.io/instance: a, "},
		{"apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: queue}\nspec: {replicas: 3, override: "
		 "{statefulSet: {spec: {template: {spec: {RULES}}}}}}\n", " to spec.override.statefulSet.spec.template.spec with "},
		{"apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: {name: a}\nspec: {version: v8.5.2, pd: {replicas: 3, "
		 "RULES}}\n", " to spec.pd with minDomains: 3; "},
		{"apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: {name: a}\nspec: {version: v8.5.2, tikv: {replicas: "
		 "3, RULES}}\n", " to spec.tikv with minDomains: 3; "},
		{"apiVersion: crdb.cockroachlabs.com/v1alpha1\nkind: CrdbCluster\nmetadata: {name: a}\nspec: {nodes: 3, RULES}\n",
		 " to spec with "},
		{"apiVersion: ceph.rook.io/v1\nkind: CephCluster\nmetadata: {name: a}\nspec: {cephVersion: {}, mon: {count: 3}, "
		 "placement: {all: {RULES}}}\n", "{app: rook-ceph-mon}"},
		{"apiVersion: ceph.rook.io/v1\nkind: CephBlockPool\nmetadata: {name: a}\nspec: {replicated: {size: 3}, RULES}\n",
		 "failureDomain: zone"},
		{"apiVersion: ceph.rook.io/v1\nkind: CephFilesystem\nmetadata: {name: a}\nspec: {dataPools: [{erasureCoded: "
		 "{dataChunks: 2, codingChunks: 1}, RULES}]}\n", "failureDomain: zone"},
	};

	for (size_t i = 0; i < sizeof(all) / sizeof(*all); i++)
		follow_advice(all[i].text, all[i].labels);
}

/* ---- failed domains that still count ---- */

#define WEB(replicas, key, more) \
	"apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  replicas: " replicas \
	"\n  selector: {matchLabels: {app: web}}\n  template:\n    metadata: {labels: {app: web}}\n    spec:\n" \
	"      containers: [{image: nginx}]\n      topologySpreadConstraints:\n      - {maxSkew: 1, topologyKey: " key \
	", whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}" more "}\n"
#define ZONE_KEY "topology.kubernetes.io/zone"
#define NODE_KEY "kubernetes.io/hostname"

static void failed_domains__still_count(void **state)
{
	(void)state;
	static const struct { const char *text, *size, *message, *hint; } found[] = {
		{WEB("3", ZONE_KEY, ""), "3x3",
		 "1 of 3 pods of 'web' can't restart elsewhere if a zone fails\n"
		 "why: the failed zone still counts", "set nodeTaintsPolicy: Honor"},
		{WEB("2", ZONE_KEY, ""), "2x1",
		 "1 of 2 pods of 'web' can't restart elsewhere if a zone fails",
		 "set nodeTaintsPolicy: Honor"},
		/* one zone has 2 pods, and the others 1: either can fail */
		{WEB("4", ZONE_KEY, ""), "3x3",
		 "at least 1 of 4 pods of 'web' can't restart elsewhere if a zone fails",
		 "set nodeTaintsPolicy: Honor"},
		{WEB("6", ZONE_KEY, ""), "3x3",
		 "2 of 6 pods of 'web' can't restart elsewhere if a zone fails",
		 "set nodeTaintsPolicy: Honor"},
		{WEB("3", ZONE_KEY, ", minDomains: 3"), "3x3",
		 "1 of 3 pods of 'web' can't restart elsewhere if a zone fails",
		 "set nodeTaintsPolicy: Honor, and remove minDomains"},
		{WEB("3", ZONE_KEY, ", minDomains: 3, nodeTaintsPolicy: Honor"), "3x3",
		 "why: fewer zones are left than minDomains", "remove minDomains"},
		{WEB("9", NODE_KEY, ""), "3x3",
		 "1 of 9 pods of 'web' can't restart elsewhere if a node fails\n"
		 "why: the failed node still counts", "set nodeTaintsPolicy: Honor"},
		/* a node is free, but not 3 of them */
		{WEB("5", NODE_KEY, ""), "2x3",
		 "2 of 5 pods of 'web' can't restart elsewhere if a zone fails\n"
		 "why: its nodes still count", "set nodeTaintsPolicy: Honor"},
	};
	static const struct { const char *text, *size; } silent[] = {
		{WEB("2", ZONE_KEY, ""), "3x3"}, /* the third zone has none */
		{WEB("3", ZONE_KEY, ", nodeTaintsPolicy: Honor"), "3x3"},
		{WEB("3", NODE_KEY, ""), "1x4"},
		{WEB("1", ZONE_KEY, ""), "1x2"}, /* no other zone */
	};

	for (size_t i = 0; i < sizeof(found) / sizeof(*found); i++) {
		struct checked c;

		check_text(&c, found[i].text, found[i].size, NULL);
		DIAG_REMOVE(d, &c.diags, !strcmp(d->code, "FL601")); /* two nodes are too few */
		assert_int_equal(c.diags.all.len, 1);
		assert_string_equal(c.diags.all.at[0]->code, "FL608");
		assert_int_equal(c.diags.all.at[0]->pos.line, 12);
		assert_says(c.diags.all.at[0], found[i].message);
		assert_string_equal(c.diags.all.at[0]->hint, found[i].hint);
		end_check(&c);
	}
	for (size_t i = 0; i < sizeof(silent) / sizeof(*silent); i++)
		assert_silent(silent[i].text, silent[i].size);
	/* members that vote should wait, and the pods of a StatefulSet do anyway */
	assert_silent(STATEFUL_SET("", "3", "containers: [{image: etcd}], " SPREAD), "3x3");
	assert_silent(STATEFUL_SET("", "3", "containers: [{image: redis}], " SPREAD), "3x3");
}

#define APART_FROM(app) "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: " \
	"[{topologyKey: " NODE_KEY ", labelSelector: {matchLabels: {app: " app "}}}]}}"

#define ELASTIC_SET(name, count, pod) "{name: " name ", count: " count ", podTemplate: {spec: {" pod "}}}"
#define ELASTIC(sets, more) "apiVersion: elasticsearch.k8s.elastic.co/v1\nkind: Elasticsearch\nmetadata: {name: a}\nspec: {version: 9, " \
	"nodeSets: [" sets "]" more "}\n"
#define ELASTIC_IN(name, a, b, c) "apiVersion: elasticsearch.k8s.elastic.co/v1\nkind: Elasticsearch\nmetadata: {name: " name \
	"}\nspec: {version: 9, nodeSets: [" ELASTIC_SET("a", "1", IN_ZONE(a)) ", " ELASTIC_SET("b", "1", IN_ZONE(b)) ", " \
	ELASTIC_SET("c", "1", IN_ZONE(c)) "]}\n"
#define IN_ZONE(zone) "nodeSelector: {topology.kubernetes.io/zone: " zone "}"
#define CONTROLLERS(name) "---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaNodePool\nmetadata: {name: " name ", labels: " \
	"{strimzi.io/cluster: a}}\nspec: {replicas: 1, roles: [controller], storage: {type: ephemeral}, template: {pod: {RULES}}}\n"

/* Pools of one cluster, such as one in each zone, need a majority of all their pods. */
static void pools__are_checked_together(void **state)
{
	(void)state;
	assert_silent(ELASTIC(ELASTIC_SET("a", "1", IN_ZONE("eu-a")) ", " ELASTIC_SET("b", "1", IN_ZONE("eu-b")) ", "
	                      ELASTIC_SET("c", "1", IN_ZONE("eu-c")), ""), "3x3");
	assert_finding(ELASTIC(ELASTIC_SET("a", "1", IN_ZONE("eu-a")) ", " ELASTIC_SET("b", "1", IN_ZONE("eu-a")) ", "
	                       ELASTIC_SET("c", "1", IN_ZONE("eu-c")), ""), "3x3", "FL601", "up to 2 of their 3 pods in eu-a");
	assert_finding(ELASTIC(ELASTIC_SET("a", "1", IN_ZONE("eu-a")) ", " ELASTIC_SET("b", "1", IN_ZONE("eu-a")) ", "
	                       ELASTIC_SET("c", "1", IN_ZONE("eu-c")), ""), "3x3", "FL601", "let each of them run in another zone");
	assert_finding(ELASTIC(ELASTIC_SET("a", "1", IN_ZONE("eu-a")) ", " ELASTIC_SET("b", "1", IN_ZONE("eu-b")) ", "
	                       ELASTIC_SET("c", "1", IN_ZONE("eu-c")), ", podDisruptionBudget: {spec: {maxUnavailable: 2}}"), "3x3",
	               "FL602", "lets a drain take 2 of 3 members; a needs 2");
	follow_advice(ELASTIC(ELASTIC_SET("a", "1", "RULES") ", " ELASTIC_SET("b", "2", "RULES"), ""),
	              "{matchLabels: {elasticsearch.k8s.elastic.co/cluster-name: a, elasticsearch.k8s.elastic.co/node-master: \"true\"}}");
	/* nodes without data, and those with other data, are no replacement */
	assert_finding("apiVersion: elasticsearch.k8s.elastic.co/v1\nkind: Elasticsearch\nmetadata: {name: a}\nspec: {version: 9, "
	               "nodeSets: [{name: hot, count: 3, config: {node.roles: [data_hot]}}, {name: ml, count: 1, config: {node.roles: "
	               "[ml]}}]}\n", "3x3", "FL601",
	               "'a-es-hot' may not survive the failure of a zone\n"
	               "why: it may end up in one zone");
	/* the template of a pool replaces that of the cluster */
	assert_finding("apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: a}\nspec: {kafka: {config: {default.replication.factor: 3}, template: {pod: "
	               "{priorityClassName: high}}}}\n---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaNodePool\nmetadata: {name: b, "
	               "labels: {strimzi.io/cluster: a}}\nspec: {replicas: 3, roles: [broker], storage: {type: ephemeral}}\n", "3x3",
	               "FL601", " to a copy of the Kafka resource's template in spec.template.pod with ");
	follow_advice(CONTROLLERS("a") CONTROLLERS("b") CONTROLLERS("c"),
	              "{matchLabels: {strimzi.io/cluster: a, strimzi.io/controller-role: \"true\"}}");
}

/* K8ssandra has no spread constraints. */
static void racks__are_recommended_for_cassandra(void **state)
{
	(void)state;
#define CASSANDRA(center, all) "apiVersion: k8ssandra.io/v1alpha1\nkind: K8ssandraCluster\nmetadata: {name: a}\nspec: {cassandra: " \
	"{datacenters: [{metadata: {name: dc1}, size: 3" center "}]" all "}}\n"
#define RACK(number) "{name: r" number ", nodeAffinityLabels: {topology.kubernetes.io/zone: zone-" number "}}"
	struct checked c;

	assert_finding(CASSANDRA("", ""), "3x3", "FL601", "nodeAffinityLabels: {topology.kubernetes.io/zone: ZONE}");
	check_text(&c, CASSANDRA(", racks: [" RACK("1") ", " RACK("2") ", " RACK("3") "]", ""), "3x3", NULL);
	for (size_t i = 0; i < c.diags.all.len; i++)
		assert_int_equal(c.diags.all.at[i]->severity, SEVERITY_NOTE);
	end_check(&c);
}

/* Two of them share a node only if the operator may do that. The value of the datacenter comes first. */
static void cassandra_pods__have_nodes_of_their_own(void **state)
{
	(void)state;
	static const struct { const char *text; uint32_t most; } all[] = {
		{CASSANDRA("", ""), 1}, {CASSANDRA(", softPodAntiAffinity: true", ""), 3},
		{CASSANDRA("", ", softPodAntiAffinity: true"), 3},
		{CASSANDRA(", softPodAntiAffinity: false", ", softPodAntiAffinity: true"), 1},
	};

	for (size_t i = 0; i < sizeof(all) / sizeof(*all); i++) {
		struct checked c;

		check_text(&c, all[i].text, "1x5", NULL);
		assert_int_equal(workload_of(&c, NULL)->worst[FAILURE_OF_HOST], all[i].most);
		assert_int_equal(workload_of(&c, NULL)->found[FINDING_HOST], all[i].most > 1);
		end_check(&c);
	}
}

#define RABBITMQ(rules) "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: a}\nspec: {replicas: 3, " rules \
	"}\n"
#define TIDB(rules) "apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: {name: a}\nspec: {version: v8, pd: {replicas: 3}, " \
	rules "}\n"
#define COCKROACH(rules) "apiVersion: crdb.cockroachlabs.com/v1alpha1\nkind: CrdbCluster\nmetadata: {name: a}\nspec: {nodes: 3, " rules \
	"}\n"
#define CEPH(kind, spec) "apiVersion: ceph.rook.io/v1\nkind: " kind "\nmetadata: {name: a}\nspec: {" spec "}\n"
#define ZONES(rest) "topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone" rest "}]"

/* Worst placements with the rules that each operator adds, and how many members it needs. */
static void operators__add_rules(void **state)
{
	(void)state;
	static const struct { const char *text; uint32_t zone, host, needs; } all[] = {
		{RABBITMQ(""), 3, 3, 2},
		/* a constraint for zones is merged with the default, and gets its selector */
		{RABBITMQ("override: {statefulSet: {spec: {template: {spec: {" ZONES(", whenUnsatisfiable: DoNotSchedule") "}}}}}"), 1, 1, 2},
		{RABBITMQ("override: {statefulSet: {spec: {replicas: 2}}}"), 2, 2, 2},
		{TIDB(""), 3, 3, 2}, {TIDB(ZONES("")), 1, 1, 2},
		{TIDB(ZONES(", maxSkew: 2")), 2, 2, 2},
		{COCKROACH(""), 3, 3, 2},
		{CEPH("CephCluster", "cephVersion: {}"), 3, 1, 2},
		{CEPH("CephCluster", "cephVersion: {}, mon: {count: 5, allowMultiplePerNode: true}"), 5, 5, 3},
		{CEPH("CephCluster", "cephVersion: {}, mon: {count: 5, stretchCluster: {zones: [{name: a}, {name: b}, {name: c}]}}"), 2, 1, 3},
		{CEPH("CephBlockPool", "replicated: {size: 3}"), 3, 1, 2},
		{CEPH("CephBlockPool", "failureDomain: zone, replicated: {size: 3}"), 1, 1, 2},
		{CEPH("CephBlockPool", "failureDomain: osd, replicated: {size: 3}"), 3, 3, 2},
		{CEPH("CephBlockPool", "failureDomain: zone, replicated: {size: 4, replicasPerFailureDomain: 2}"), 2, 1, 2},
		{CEPH("CephBlockPool", "erasureCoded: {dataChunks: 4, codingChunks: 2}"), 3, 1, 5},
		{CEPH("CephBlockPool", "erasureCoded: {dataChunks: 2, codingChunks: 1}"), 3, 1, 2},
	};

	for (size_t i = 0; i < sizeof(all) / sizeof(*all); i++) {
		struct checked c;
		const struct workload_result *w;

		check_text(&c, all[i].text, "3x3", NULL);
		w = workload_of(&c, NULL);
		assert_non_null(w);
		if (w->worst[FAILURE_OF_ZONE] != all[i].zone || w->worst[FAILURE_OF_HOST] != all[i].host || w->needs != all[i].needs)
			fail_msg("%u in a zone, %u on a node, needs %u:\n%s", w->worst[FAILURE_OF_ZONE], w->worst[FAILURE_OF_HOST],
			         w->needs, all[i].text);
		end_check(&c);
	}
	assert_finding(COCKROACH(ZONES("")), "3x3", "FL605", "-feature-gates=TopologySpreadRules=true");
	assert_silent(CEPH("CephCluster", "cephVersion: {}, external: {enable: true}"), "3x3");
}

#define POSTGRES(affinity) "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: pg}\nspec: {instances: 3, storage: " \
	"{size: 1Gi}, affinity: {" affinity "}}\n"
#define POSTGRES_TERM "{requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: topology.kubernetes.io/zone, " \
	"labelSelector: {matchLabels: {cnpg.io/cluster: pg}}}]}"

/* CloudNativePG adds these terms to its own. It has no key podAntiAffinity. */
static void additional_affinity__counts_for_postgres(void **state)
{
	(void)state;
	assert_silent(POSTGRES("additionalPodAntiAffinity: " POSTGRES_TERM), "3x3");
	assert_silent(POSTGRES("enablePodAntiAffinity: false, additionalPodAntiAffinity: " POSTGRES_TERM), "3x3");
	assert_finding(POSTGRES("podAntiAffinity: " POSTGRES_TERM), "3x3", "FL601", "all 3 pods in zone-1");
	assert_finding(POSTGRES("additionalPodAffinity: " POSTGRES_TERM ", topologyKey: topology.kubernetes.io/zone, "
	                        "podAntiAffinityType: required"), "3x3", "FL603", "only 1 of 3");
}

#define KAFKA(annotations) "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: a, annotations: {" annotations \
	"}}\nspec: {kafka: {replicas: 3, storage: {type: ephemeral}}, zookeeper: {replicas: 3, storage: {type: ephemeral}}}\n"
#define KAFKA_POOL(cluster, role) "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaNodePool\nmetadata: {name: pool, labels: " \
	"{strimzi.io/cluster: " cluster "}}\nspec: {replicas: 1, roles: [" role "], storage: {type: ephemeral}}\n"

/* Strimzi ignores replicas of brokers with node pools, and ZooKeeper with KRaft. */
static void ignored_replicas__are_not_checked(void **state)
{
	(void)state;
	static const struct { const char *text; bool brokers, zookeeper; } all[] = {
		{KAFKA(""), true, true},
		{KAFKA("strimzi.io/node-pools: disabled"), true, true},
		{KAFKA("strimzi.io/node-pools: enabled"), false, true},
		{KAFKA("strimzi.io/node-pools: enabled, strimzi.io/kraft: enabled"), false, false},
		{KAFKA("") KAFKA_POOL("a", "broker"), false, true},
		{KAFKA("") KAFKA_POOL("a", "controller"), false, false},
		{KAFKA("") KAFKA_POOL("b", "controller"), true, true},
	};

	for (size_t i = 0; i < sizeof(all) / sizeof(*all); i++) {
		json_t *brokers = json_string("a-kafka"), *zookeeper = json_string("a-zookeeper");
		struct checked c;

		check_text(&c, all[i].text, "3x3", NULL);
		assert_int_equal(workload_of(&c, brokers) != NULL, all[i].brokers);
		assert_int_equal(workload_of(&c, zookeeper) != NULL, all[i].zookeeper);
		json_decref(brokers);
		json_decref(zookeeper);
		end_check(&c);
	}
}

/* A node pool of production says nothing about the cluster of the same name in staging. */
static void node_pools__belong_to_the_closest_cluster(void **state)
{
	(void)state;
	static const struct { const char *name, *text; } files[] = {
		{"staging/kafka.yaml", KAFKA("")}, {"production/kafka.yaml", KAFKA("")},
		{"production/pool.yaml", KAFKA_POOL("a", "controller")},
	};
	struct cluster *cluster = cluster_of_size("3x3");
	struct manifests *m = manifests_new(cluster, &(struct manifest_options){0});
	struct source sources[3];
	struct diag_list diags = {0};
	const struct workload_result *results;
	size_t n;

	for (size_t i = 0; i < 3; i++) {
		source_from_text(&sources[i], files[i].name, files[i].text, strlen(files[i].text));
		manifests_add(m, &sources[i], &diags);
	}
	manifests_check(m);
	results = manifests_results(m, &n);
	assert_int_equal(n, 3);
	assert_int_equal(results[0].file, 0);
	assert_int_equal(results[1].file, 0);
	assert_string_equal(results[2].name, "pool");
	manifests_free(m);
	cluster_free(cluster);
	diag_release(&diags);
	for (size_t i = 0; i < 3; i++)
		source_release(&sources[i]);
}

static void annotations__override_the_image(void **state)
{
	(void)state;
	assert_silent(STATEFUL_SET(", annotations: {faultline/survive: none}", "3", "containers: [{image: etcd}]"), "3x3");
	assert_finding(STATEFUL_SET(", annotations: {faultline/system: raft}", "3", "containers: [{image: own}], " SPREAD), "3x1",
	               "FL601", "needs 2");
	assert_silent(STATEFUL_SET("", "3", "containers: [{image: own}], " SPREAD), "3x1");
	assert_silent("apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: pg, annotations: {faultline/survive: none}}\n"
	              "spec: {instances: 3, storage: {size: 1Gi}}\n", "3x3");
	assert_finding(STATEFUL_SET(", annotations: {faultline/system: rafd}", "3", "containers: [{image: own}], " SPREAD), "3x1",
	               "FL050", "unknown system 'rafd'");
}

static void budgets__can_block_drains(void **state)
{
	(void)state;
	static const char set[] = STATEFUL_SET("", "3", "containers: [{image: etcd}], " SPREAD)
		"---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: a}\nspec: {selector: {matchLabels: {app: db}}, ";
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_addf(&text, "%smaxUnavailable: 0}\n", set);
	assert_finding(sb_text(&text), "3x3", "FL606", "never permits");
	sb_clear(&text);
	sb_addf(&text, "%sminAvailable: 100%%}\n", set);
	assert_finding(sb_text(&text), "3x3", "FL606", "never permits");
}

static void mistakes__are_errors(void **state)
{
	(void)state;
	static const struct { const char *text, *code, *part; } mistakes[] = {
		{STATEFUL_SET("", "five", ""), "FL041", "'five'"},
		{STATEFUL_SET("", "{{ .Values.replicas }}", ""), "FL001", "begins an expression of a template"},
		{STATEFUL_SET("", "3", "") "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\n"
		 "spec: {maxUnavailble: 1, selector: {}}\n", "FL020", "did you mean 'maxUnavailable'?"},
		{STATEFUL_SET("", "3", "topologySpreadConstraint: []"), "FL020", "'topologySpreadConstraints'"},
		{STATEFUL_SET("", "3", "podAntiAffinity: {}"), "FL020", "move it to spec.template.spec.affinity"},
		{STATEFUL_SET("", "3", "") "  topologySpreadConstraints: []\n", "FL020", "move it to spec.template.spec"},
		{STATEFUL_SET("", "3", "topologySpreadConstraints: [{maxSkew: 1, labelSelector: {matchLabels: {app: db}}}]"), "FL023",
		 "no topologyKey"},
		/* only preferred terms have a weight and a podAffinityTerm */
		{STATEFUL_SET("", "3", "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{weight: 1, "
		              "podAffinityTerm: {topologyKey: a}}]}}"), "FL023", "no topologyKey"},
		{STATEFUL_SET("", "3", "topologySpreadConstraints: [{topologyKey: a}]"), "FL604", "its selector is missing or empty, the pods have"},
		{STATEFUL_SET(", annotations: {faultline/survives: node}", "3", ""), "FL020", "faultline/survive"},
		{STATEFUL_SET(", annotations: {faultline/survive: zones}", "3", ""), "FL043", "zone, node or none"},
		{STATEFUL_SET("", "3", "topologySpreadConstraints: [{topologyKey: a, whenUnsatisfiable: DoNotSchedul}]"), "FL043",
		 "'DoNotSchedul'"},
		{STATEFUL_SET("", "3", "topologySpreadConstraints: [{topologyKey: a, maxSkew: 0}]"), "FL041", "maxSkew must be at least 1"},
		{STATEFUL_SET("", "3", "topologySpreadConstraints: [{topologyKey: a, maxSkew: -1}]"), "FL041", "'-1'"},
		{STATEFUL_SET("", "3", "topologySpreadConstraints: [{topologyKey: a, maxSkew: 1, minDomains: 0}]"), "FL041", "minDomains"},
		{"apiVersion: apps/v1\nkind: Statefulset\nmetadata: {name: a}\n", "FL043", "'StatefulSet'"},
		{"apiVersion: v1\nkind: Service\nmetadata: {name: a}\nkind: StatefulSet\n", "FL021", "'---' missing"},
	};

	for (size_t i = 0; i < sizeof(mistakes) / sizeof(*mistakes); i++)
		assert_finding(mistakes[i].text, "3x3", mistakes[i].code, mistakes[i].part);
}

static void pending_pods__have_a_reason(void **state)
{
	(void)state;
	assert_finding(STATEFUL_SET("", "3", "nodeSelector: {kubernetes.io/hostnam: a}"), "3x3", "FL603",
	               "no node matches its nodeSelector");
	assert_finding(STATEFUL_SET("", "3", "topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zon, "
	                                     "whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: db}}}]"),
	               "3x3", "FL603", "no node has the label 'topology.kubernetes.io/zon'");
}

/* A size says nothing about labels of the user's own: their rules permit all nodes, with a note. */
static void unknown_labels__permit_all_nodes(void **state)
{
	(void)state;
	static const char *const rules[] = {
		"nodeSelector: {pool: db}", "nodeSelector: {kubernetes.io/arch: arm64}",
		"affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: "
		"[{key: pool, operator: In, values: [db, web]}]}]}}}",
		"affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: example.net/rack, "
		"labelSelector: {matchLabels: {app: db}}}]}}",
	};

	for (size_t i = 0; i < sizeof(rules) / sizeof(*rules); i++) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_addf(&text, "%s      containers: [{image: etcd}]\n      %s\n      %s\n", STATEFUL_SET_HEAD("3"), SPREAD, rules[i]);
		assert_finding(sb_text(&text), "3x3", "FL605", "--nodes nodes.json");
		sb_clear(&text);
		sb_addf(&text, "%s      containers: [{image: etcd}]\n      %s\n", STATEFUL_SET_HEAD("3"), rules[i]);
		assert_finding(sb_text(&text), "3x3", "FL601", "all in zone-1");
	}
	assert_finding(STATEFUL_SET("", "3", "containers: [{image: etcd}], topologySpreadConstraints: [{maxSkew: 1, topologyKey: "
	                                     "example.net/rack, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: db}}}]"),
	               "3x3", "FL605", "example.net/rack");
}

/* Zones of a size are called as in the manifests, so that each pod that is bound to a zone finds its own. */
static void zones__have_the_names_of_the_manifests(void **state)
{
	(void)state;
	struct checked c;

	check_text(&c, STATEFUL_SET("", "3", "containers: [{image: etcd}], nodeSelector: {topology.kubernetes.io/zone: eu-b}"), "3x3",
	           NULL);
	assert_int_equal(c.diags.all.len, 1);
	assert_says(c.diags.all.at[0], "all in eu-b");
	end_check(&c);
	assert_silent("apiVersion: ceph.rook.io/v1\nkind: CephCluster\nmetadata: {name: a}\nspec: {cephVersion: {}, mon: {count: 5, "
	              "zones: [{name: a}, {name: zone-1}, {name: c}]}}\n", "3x3");
	/* two clusters, with more names than there are zones */
	assert_silent(ELASTIC_IN("a", "us-a", "us-b", "us-c") "---\n" ELASTIC_IN("b", "eu-a", "eu-b", "eu-c"), "3x3");
	assert_finding(ELASTIC_IN("a", "us-a", "us-b", "us-c") "---\n" ELASTIC_IN("b", "eu-a", "eu-b", "eu-a"), "3x3", "FL601",
	               "'b' needs 2");
}

/* Only labels that differ are shown, with those of the pods that are like them. */
static void findings_about_selectors__show_what_differs(void **state)
{
	(void)state;
#define MANY_LABELS "a: 1, b: 2, c: 3, d: 4, part: web"
#define TERM(labels) "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db}\nspec: {replicas: 1, selector: {matchLabels: {a: 1}}, " \
	"template: {metadata: {labels: {" MANY_LABELS "}}, spec: {affinity: {podAntiAffinity: {" \
	"preferredDuringSchedulingIgnoredDuringExecution: [{podAffinityTerm: {topologyKey: kubernetes.io/hostname, " \
	"labelSelector: {matchLabels: {" labels "}}}}]}}}}}\n"
	assert_finding(TERM("a: 1, b: 2, c: 3, d: 4, part: db"), "3x3", "FL604", "it asks for part=db, the pods have part=web");
	assert_finding(TERM("role: web"), "3x3", "FL604", "it asks for role=web, the pods have part=web");
	assert_finding(TERM("role: db"), "3x3", "FL604", "it asks for role=db, the pods have a=1, b=2, c=3, d=4, ...");
}

/* Kubernetes still sets these labels on every node. */
static void old_labels__are_on_nodes_of_a_size(void **state)
{
	(void)state;
	assert_silent(STATEFUL_SET("", "3", "containers: [{image: etcd}], nodeSelector: {beta.kubernetes.io/os: linux, "
	                                    "beta.kubernetes.io/arch: amd64, failure-domain.beta.kubernetes.io/region: region-1}, " SPREAD),
	              "3x3");
	assert_silent(STATEFUL_SET("", "3", "containers: [{image: etcd}], topologySpreadConstraints: [{maxSkew: 1, topologyKey: "
	                                    "failure-domain.beta.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: "
	                                    "{matchLabels: {app: db}}}]"), "3x3");
}

#define BUDGET(space, limit) "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b, namespace: " space \
	"}\nspec: {selector: {matchLabels: {app: db}}, " limit "}\n"

static void budgets__count_pods_of_their_namespace(void **state)
{
	(void)state;
	assert_finding(STATEFUL_SET("", "3", "containers: [{image: etcd}], " SPREAD) BUDGET("other", "maxUnavailable: 1"), "3x3",
	               "FL604", "in the namespace 'other'");
	assert_finding(STATEFUL_SET("", "3", "containers: [{image: etcd}], " SPREAD) BUDGET("default", "minAvailable: 1"), "3x3",
	               "FL602", "replace minAvailable with maxUnavailable: 1");
}

/* Returns whether a budget has a finding. Sets `ret` to its advice, such as "maxUnavailable: 1", or to nothing. */
static bool check_limit(const char *image, uint32_t replicas, const char *limit, char ret[32])
{
	CLEANUP(sb_release) struct strbuf text = {0};
	struct checked c;
	bool found = false;

	sb_addf(&text, "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db}\nspec: {replicas: %u, selector: {matchLabels: "
	               "{app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{image: %s}]}}}\n%s%s}\n", replicas,
	        image, "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec: {selector: {matchLabels: "
	               "{app: db}}, ", limit);
	check_text(&c, sb_text(&text), "3x3", NULL);
	for (size_t i = 0; i < c.diags.all.len; i++) {
		const struct diag *d = c.diags.all.at[i];
		const char *advice = d->hint ? strstr(d->hint, "maxUnavailable: ") : NULL;

		if (strcmp(d->code, "FL602") != 0 && strcmp(d->code, "FL606") != 0)
			continue;
		found = true;
		snprintf(ret, 32, "%s", advice ? advice : "");
	}
	end_check(&c);
	return found;
}

static void advice_for_budgets__solves_the_problem(void **state)
{
	(void)state;
	static const char *const limits[] = {
		"maxUnavailable: 0", "maxUnavailable: 2", "maxUnavailable: 50%", "maxUnavailable: 9", "minAvailable: 0",
		"minAvailable: 1", "minAvailable: 4", "minAvailable: 30%", "minAvailable: 100%",
	};
	static const char *const images[] = {"etcd", "nginx"};
	char advice[32], more[32];
	unsigned followed = 0;

	for (uint32_t replicas = 1; replicas < 8; replicas++)
		for (size_t i = 0; i < 2 * sizeof(limits) / sizeof(*limits); i++) {
			if (!check_limit(images[i % 2], replicas, limits[i / 2], advice) || !*advice)
				continue;
			followed++;
			if (check_limit(images[i % 2], replicas, advice, more))
				fail_msg("%u replicas of %s with %s: %s, then %s", replicas, images[i % 2], limits[i / 2], advice, more);
		}
	assert_true(followed > 20);
}

/* ---- several files ---- */

struct named_text { const char *name, *text; };

static size_t findings_of(const struct named_text *files, size_t n)
{
	struct cluster *cluster = cluster_of_size("3x3");
	struct manifests *m = manifests_new(cluster, &(struct manifest_options){0});
	struct source sources[8];
	struct diag_list diags = {0};
	size_t found;

	assert_true(n <= sizeof(sources) / sizeof(*sources));
	for (size_t i = 0; i < n; i++) {
		source_from_text(&sources[i], files[i].name, files[i].text, strlen(files[i].text));
		manifests_add(m, &sources[i], &diags);
	}
	manifests_check(m);
	drop_usual_notes(&diags);
	found = diags.all.len;
	manifests_free(m);
	cluster_free(cluster);
	diag_release(&diags);
	for (size_t i = 0; i < n; i++)
		source_release(&sources[i]);
	return found;
}

#define DB STATEFUL_SET("", "3", "containers: [{image: etcd}], " SPREAD)

/* Two budgets for the same pods would be a finding. */
static void files_with_the_same_resources__are_for_different_clusters(void **state)
{
	(void)state;
	static const char text[] = DB BUDGET("default", "maxUnavailable: 1");
	static const struct named_text directories[] = {{"staging/db.yaml", text}, {"production/db.yaml", text}};
	static const struct named_text files[] = {{"db/staging.yaml", text}, {"db/production.yaml", text}};

	assert_int_equal(findings_of(directories, 2), 0);
	assert_int_equal(findings_of(files, 2), 0);
}

/* The budgets in other files permit no drain, which is only found if they are for the same cluster. */
static void files_with_the_same_resources__separate_no_other_directories(void **state)
{
	(void)state;
	static const char budget[] = BUDGET("default", "maxUnavailable: 0");
	static const struct named_text two_directories[] = {
		{"examples/a.yaml", DB}, {"examples/b.yaml", DB}, {"apps/db.yaml", DB}, {"budgets/db.yaml", budget},
	};
	static const struct named_text two_clusters[] = {
		{"examples/a.yaml", DB}, {"examples/b.yaml", DB}, {"staging/db.yaml", DB}, {"staging/budget.yaml", budget},
		{"production/db.yaml", DB}, {"production/budget.yaml", budget},
	};

	assert_int_equal(findings_of(two_directories, 4), 1);
	assert_int_equal(findings_of(two_clusters, 6), 2);
}

static void autoscalers__set_the_replicas(void **state)
{
	(void)state;
	assert_finding("apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  selector: {matchLabels: {app: web}}\n"
	               "  template:\n    metadata: {labels: {app: web}}\n    spec: {containers: [{image: nginx}]}\n---\n"
	               "apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: web}\nspec: {minReplicas: 4, scaleTargetRef: {kind: "
	               "Deployment, name: web}}\n", "3x3", "FL601", "all 4 pods");
	/* the least number is 1 by default */
	assert_finding(DB "---\napiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: db}\n"
	               "spec: {scaleTargetRef: {kind: StatefulSet, name: db}}\n" BUDGET("default", "minAvailable: 50%"),
	               "3x3", "FL606", "while 'db' has one pod");
}

/* ---- broken and hostile files ---- */

static void broken_files__have_an_error_at_its_place(void **state)
{
	(void)state;
	assert_finding("apiVersion: apps/v1\nkind: StatefulSet\nspec: {replicas: 3\n", "3x3", "FL001", "");
	assert_finding("apiVersion: apps/v1\nkind: StatefulSet\nspec: *none\n", "3x3", "FL012", "anchor 'none'");
	assert_finding("apiVersion: v1\nkind: List\nitems: &a [*a]\n", "3x3", "FL012", "anchor 'a'");
}

#define JSON_SET "{\"apiVersion\": \"apps/v1\", \"kind\": \"StatefulSet\", " JSON_REST
#define JSON_REST "\"metadata\": {\"name\": \"db\"}, \"spec\": {\"replicas\": 3, \"selector\": {\"matchLabels\": {\"a\": \"b\"}}, " \
	"\"template\": {\"metadata\": {\"labels\": {\"a\": \"b\"}}}}}"

static void lists__are_read(void **state)
{
	(void)state;
	assert_finding("{\"apiVersion\": \"apps/v1\", \"kind\": \"StatefulSetList\", \"items\": [{" JSON_REST "]}", "3x3", "FL601", "db");
	assert_finding("{\"kind\": \"List\", \"items\": [{\"kind\": \"List\", \"items\": [" JSON_SET "]}]}", "3x3", "FL601", "db");
	assert_finding("[" JSON_SET "]", "3x3", "FL601", "db");
	assert_finding(JSON_SET "\n" JSON_SET "\n", "3x3", "FL001", "jq -s");
}

static void aliases__do_not_grow_a_file(void **state)
{
	(void)state;
	struct strbuf text = {0};

	sb_add(&text, "apiVersion: v1\nkind: List\nx0: &x0 {kind: Pod}\n");
	for (int i = 1; i < 40; i++)
		sb_addf(&text, "x%d: &x%d [*x%d, *x%d, *x%d]\n", i, i, i - 1, i - 1, i - 1);
	sb_add(&text, "items: *x39\n");
	assert_finding(sb_text(&text), "3x3", "FL010", "aliases expanded");
	sb_release(&text);
}

static void odd_values__are_no_workloads(void **state)
{
	(void)state;
	static const char *const texts[] = {
		"", "---\n---\n", "apiVersion: apps/v1\n", "[1, {a: b}]\n", "kind: StatefulSet\napiVersion: apps/v1\nmetadata: []\n",
		"kind: [StatefulSet]\napiVersion: apps/v1\nmetadata: {name: a}\n", "kind: List\napiVersion: v1\nitems: {a: b}\n",
		STATEFUL_SET("", "0", ""),
	};

	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		assert_silent(texts[i], "3x3");
}

/* With --nodes, a static pod is skipped like a Service. What kubectl prints is an export. */
static void pods__are_manifests_unless_exported(void **state)
{
	(void)state;
	static const struct { const char *text; bool is; } cases[] = {
		{"apiVersion: v1\nkind: Pod\nmetadata: {name: etcd}\nspec: {containers: [{image: etcd}]}\n", true},
		{"apiVersion: v1\nkind: Pod\nmetadata: {name: etcd}\nspec: {nodeName: n1}\n", false},
		{"apiVersion: v1\nkind: Pod\nmetadata: {name: etcd, uid: 6f1c}\nstatus: {phase: Pending}\n", false},
		{"apiVersion: v1\nkind: List\nitems: [{kind: Node}, {kind: Pod}]\n", false},
		{"apiVersion: v1\nkind: PodList\nitems: []\n", false},
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		struct source source;

		source_from_text(&source, "pod.yaml", cases[i].text, strlen(cases[i].text));
		assert_int_equal(manifest_is_recognized(&source, true), cases[i].is);
		assert_false(manifest_is_recognized(&source, false));
		source_release(&source);
	}
}

#define BESIDE(name, replicas, labels, pod) "---\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: " name "}\n" \
	"spec: {replicas: " replicas ", selector: {matchLabels: {own: " name "}}, template: {metadata: {labels: {own: " name ", " \
	labels "}}, spec: {containers: [{image: etcd}], " pod "}}}\n"
#define APART(key, more) "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: " key \
	", labelSelector: {matchLabels: {app: db}}" more "}]}}"

/* Rules count all pods that their selector matches, also those of other workloads. */
static void assert_only_lone_pod(const char *text, const char *size)
{
	struct checked c;

	check_text(&c, text, size, NULL);
	assert_int_equal(c.diags.all.len, 1);
	assert_string_equal(c.diags.all.at[0]->code, "FL612");
	end_check(&c);
}

static void rules__count_pods_of_other_workloads(void **state)
{
	(void)state;
	static const char other[] = "labelSelector: {matchLabels: {own: a}}";

	assert_only_lone_pod(BESIDE("a", "3", "app: db", SPREAD) BESIDE("b", "1", "app: web", ""),
	                     "3x3");
	assert_finding(BESIDE("a", "3", "app: db", SPREAD) BESIDE("b", "1", "app: db", ""), "3x3", "FL601", other);
	assert_only_lone_pod(
		BESIDE("a", "3", "app: db", APART("kubernetes.io/hostname", "") ", " SPREAD)
			BESIDE("b", "1", "app: web", ""),
		"3x3");
	assert_finding(BESIDE("a", "3", "app: db", APART("topology.kubernetes.io/zone", "")) BESIDE("b", "1", "app: db", ""), "3x3",
	               "FL603", other);
	assert_finding(BESIDE("a", "3", "app: db", APART("topology.kubernetes.io/zone", ", namespaces: [old]")), "3x3", "FL604",
	               "only about the namespace 'old'");
	assert_finding(BESIDE("a", "3", "app: dbs", APART("topology.kubernetes.io/zone", ", namespaces: [default]")), "3x3", "FL604",
	               "it asks for app=db");
}

static void unknown_resources__are_named(void **state)
{
	(void)state;
	assert_finding("apiVersion: psmdb.percona.com/v1\nkind: PerconaServerMongoDB\nmetadata: {name: a}\nspec: {replsets: [{size: "
	               "3}]}\n", "3x3", "FL605", "PerconaServerMongoDB 'a' is not checked");
	assert_finding("apiVersion: crdb.cockroachlabs.com/v1beta1\nkind: CrdbCluster\nmetadata: {name: a}\nspec: {regions: [{nodes: "
	               "3}]}\n", "3x3", "FL605", "CrdbCluster 'a' is not checked");
	assert_finding("apiVersion: clickhouse.altinity.com/v1\nkind: ClickHouseInstallation\nmetadata: {name: a}\n"
	               "spec: {configuration: {clusters: [{layout: {replicasCount: 2}}]}}\n", "3x3", "FL605", "is not checked");
	assert_finding("apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: a}\nspec: {replicas: 3}\n",
	               "3x3", "FL605", "its brokers are not in these files");
	assert_silent("apiVersion: batch/v1\nkind: Job\nmetadata: {name: a}\nspec: {count: 3}\n", "3x3");
}

/* Two of three members can come together in a zone, which matters only if a majority is needed. */
static void strictest_container__decides(void **state)
{
	(void)state;
	assert_silent(STATEFUL_SET("", "3", "containers: [{image: 'bitnami/redis:8'}, {image: exporter}], " SPREAD), "3x1");
	assert_finding(STATEFUL_SET("", "3", "containers: [{image: 'bitnami/redis:8'}, {image: redis-sentinel}], " SPREAD), "3x1",
	               "FL601", "needs 2");
	assert_finding(STATEFUL_SET("", "3", "containers: [{image: 'redis:8', command: [redis-sentinel]}], " SPREAD), "3x1",
	               "FL601", "needs 2");
	assert_finding(STATEFUL_SET("", "3", "containers: [{image: kafka, env: [{name: KAFKA_CFG_PROCESS_ROLES, value: "
	                                     "'controller,broker'}]}], " SPREAD), "3x1", "FL601", "needs 2");
	assert_finding(STATEFUL_SET("", "3", "containers: [{image: 'bitnami/kafka:4', ports: [{name: controller}]}], " SPREAD),
	               "3x1", "FL601", "needs 2");
	assert_finding(STATEFUL_SET("", "3", "containers: [{image: elasticsearch, env: [{name: cluster.initial_master_nodes, "
	                                     "value: 'db-0,db-1,db-2'}]}], " SPREAD), "3x1", "FL601", "needs 2");
}

/* An option, a disk or a ConfigMap shows that NATS has JetStream. */
static void jetstream__needs_a_majority(void **state)
{
	(void)state;
#define NATS(args) STATEFUL_SET("", "3", "containers: [{image: 'nats:2.11', args: [" args "]}], " SPREAD)
#define CLAIM(name) "  volumeClaimTemplates: [{metadata: {name: " name "}}]\n"
	assert_silent(NATS("--config, /etc/nats.conf"), "3x1");
	assert_silent(NATS("--config, /etc/nats.conf") CLAIM("nats-resolver"), "3x1");
	assert_finding(NATS("--config, /etc/nats.conf") CLAIM("nats-js"), "3x1", "FL601", "needs 2");
	assert_finding(NATS("-js"), "3x1", "FL601", "needs 2");
#define NATS_CONFIG(volume, name, config) STATEFUL_SET("", "3", "containers: [{image: 'nats:2.11'}], volumes: [" volume "], " \
	SPREAD) "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: " name "}\ndata: {nats.conf: " config "}\n"
	static const struct { const char *text; bool enabled; } all[] = {
		{NATS_CONFIG("{configMap: {name: a}}", "a", "'{\"jetstream\": {\"max_memory_store\": 64}}'"), true},
		{NATS_CONFIG("{projected: {sources: [{configMap: {name: a}}]}}", "a", "\"port: 4222\\njetstream {\\n}\""), true},
		{NATS_CONFIG("{configMap: {name: a}}", "a", "'jetstream=enabled'"), true},
		{NATS_CONFIG("{configMap: {name: a}}", "b", "'jetstream: true'"), false},
		{NATS_CONFIG("{configMap: {name: a}}", "a", "'jetstream: false'"), false},
		{NATS_CONFIG("{configMap: {name: a}}", "a", "\"port: 4222\\n # jetstream: true\""), false},
		{NATS_CONFIG("{configMap: {name: a}}", "a", "'store: /data/jetstream'"), false},
	};

	for (size_t i = 0; i < sizeof(all) / sizeof(*all); i++)
		if (all[i].enabled)
			assert_finding(all[i].text, "3x1", "FL601", "needs 2");
		else
			assert_silent(all[i].text, "3x1");
}

/* Pods without data or votes get a note, unless something is required of them. */
static void failures_of_stateless_pods__are_notes(void **state)
{
	(void)state;
#define DEPLOYMENT(kind, image, annotation) kind "\nmetadata: {name: web, annotations: {" annotation "}}\nspec:\n  replicas: 3\n" \
	"  selector: {matchLabels: {app: web}}\n  template:\n    metadata: {labels: {app: web}}\n    spec: {containers: [{image: " \
	image "}]}\n"
	static const char apps[] = "apiVersion: apps/v1\nkind: ";
	static const struct { const char *text; enum severity severity; } all[] = {
		{DEPLOYMENT("Deployment", "nginx", ""), SEVERITY_NOTE}, {DEPLOYMENT("Deployment", "own", ""), SEVERITY_NOTE},
		{DEPLOYMENT("Deployment", "redis", ""), SEVERITY_ERROR},
		{DEPLOYMENT("StatefulSet", "redis", ""), SEVERITY_ERROR},
		{DEPLOYMENT("StatefulSet", "nginx", ""), SEVERITY_NOTE},
		{DEPLOYMENT("StatefulSet", "own", "") "  volumeClaimTemplates: [{metadata: {name: a}}]\n",
		 SEVERITY_ERROR},
		{DEPLOYMENT("Deployment", "nginx", "faultline/survive: zone"), SEVERITY_ERROR},
		{DEPLOYMENT("Deployment", "nginx", "faultline/system: load-balancer"), SEVERITY_NOTE},
		{DEPLOYMENT("Deployment", "own", "faultline/system: multi-master"), SEVERITY_ERROR},
	};

	for (size_t i = 0; i < sizeof(all) / sizeof(*all); i++) {
		CLEANUP(sb_release) struct strbuf text = {0};
		struct checked c;

		sb_addf(&text, "%s%s", apps, all[i].text);
		check_text(&c, sb_text(&text), "3x3", NULL);
		assert_int_equal(c.diags.all.len, 1);
		assert_string_equal(c.diags.all.at[0]->code, "FL601");
		assert_int_equal(c.diags.all.at[0]->severity, all[i].severity);
		end_check(&c);
	}
}

#define MONGO(name, replicas, mode, pod) "---\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: " name "}\nspec: {replicas: " \
	replicas ", selector: {matchLabels: {app: db, mode: " mode "}}, template: {metadata: {labels: {app: db, mode: " mode "}}, " \
	"spec: {containers: [{image: mongo, env: [{name: MONGODB_REPLICA_SET_MODE, value: " mode "}]}], " pod "}}}\n"

/* An arbiter in the zone of a member fails with it. */
static void arbiters__vote(void **state)
{
	(void)state;
	assert_silent(MONGO("db", "2", "secondary", SPREAD) MONGO("db-arbiter", "1", "arbiter", SPREAD), "3x3");
	assert_finding(MONGO("db", "2", "secondary", SPREAD) MONGO("db-arbiter", "1", "arbiter", ""), "3x3", "FL601",
	               "to 'db' and 'db-arbiter' with whenUnsatisfiable: DoNotSchedule, maxSkew: 1, minDomains: 3 and "
	               "labelSelector: {matchLabels: {app: db}, matchExpressions: [{key: mode, operator: In, "
	               "values: [secondary, arbiter]}]}, in place of the existing one");
}

/* A disk in one zone keeps its pod there. Other pods can come together in a zone after drains. */
static void disks__keep_pods_in_a_zone(void **state)
{
	(void)state;
	static const struct { const char *claim, *class; bool kept; } all[] = {
		{"storageClassName: a", "provisioner: disk.csi.azure.com, parameters: {skuName: Premium_LRS}", true},
		{"storageClassName: a", "provisioner: disk.csi.azure.com, parameters: {skuname: premium_zrs}", false},
		{"storageClassName: a", "provisioner: pd.csi.storage.gke.io, parameters: {type: pd-ssd}", true},
		{"storageClassName: a", "provisioner: pd.csi.storage.gke.io, parameters: {replication-type: regional-pd}", false},
		{"", "provisioner: diskplugin.csi.alibabacloud.com, parameters: {type: cloud_essd}", true},
		{"", "provisioner: diskplugin.csi.alibabacloud.com, parameters: {type: cloud_regional_disk_auto}", false},
		{"", "provisioner: ebs.csi.aws.com", true},
		{"", "provisioner: csi.scaleway.com", true},
		{"", "provisioner: unknown.example.com", false},
		{"storageClassName: null", "provisioner: ebs.csi.aws.com", true},
		{"storageClassName: ''", "provisioner: ebs.csi.aws.com", false},
		{"storageClassName: b", "provisioner: ebs.csi.aws.com", false},
	};

	for (size_t i = 0; i < 2 * sizeof(all) / sizeof(*all); i++) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_addf(&text, "%s  volumeClaimTemplates: [{metadata: {name: data}, spec: {%s}}]\n---\n{apiVersion: storage.k8s.io/v1, "
		               "kind: StorageClass, metadata: {name: a, annotations: {storageclass.kubernetes.io/is-default-class: "
		               "'true'}}, volumeBindingMode: %s, %s}\n", STATEFUL_SET("", "3", "containers: [{image: etcd}], " SPREAD),
		        all[i / 2].claim, i % 2 ? "Immediate" : "WaitForFirstConsumer", all[i / 2].class);
		if (all[i / 2].kept)
			assert_silent(sb_text(&text), "3x1");
		else
			assert_finding(sb_text(&text), "3x1", "FL601", "2 of its 3 pods");
	}
	assert_silent(STATEFUL_SET("", "3", "containers: [{image: etcd}], " SPREAD)
	              "  volumeClaimTemplates: [{spec: {storageClassName: a}}]\n---\n{apiVersion: storage.k8s.io/v1, kind: "
	              "StorageClass, metadata: {name: a}, volumeBindingMode: WaitForFirstConsumer, provisioner: "
	              "microk8s.io/hostpath}\n", "3x1");
}

/* Patches for Kustomize: their other rules are in the base. */
static void patches__are_no_workloads(void **state)
{
	(void)state;
	static const char *const texts[] = {
		"apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: etcd}\nspec: {replicas: 5}\n",
		"apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {replicas: 5, template: {spec: {containers: "
		"[{name: web, image: 'web:2'}]}}}\n",
		"apiVersion: argoproj.io/v1alpha1\nkind: Rollout\nmetadata: {name: web}\nspec: {replicas: 5, selector: {}}\n",
		STATEFUL_SET("", "3", "containers: [{image: etcd}], " SPREAD)
		"---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: a}\nspec: {maxUnavailable: 1}\n",
	};

	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		assert_finding(texts[i], "3x3", "FL605", "it counts as a patch");
	/* Kubernetes refuses it without a selector, but it is no patch */
	assert_finding("apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: a}\nspec: {replicas: 3, template: {metadata: "
	               "{labels: {app: a}}, spec: {containers: [{name: a, image: 'etcd:3.5'}]}}}\n", "3x3", "FL601",
	               "labelSelector: {matchLabels: {app: a}}");
	assert_finding("apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: a}\nspec: {selector: {}, templat: {}}\n", "3x3",
	               "FL020", "'template'");
	assert_finding("apiVersion: apps/v1beta1\nkind: StatefulSet\nmetadata: {name: a}\nspec: {replicas: 3, template: {metadata: "
	               "{labels: {app: a}}}}\n", "3x3", "FL601", "labelSelector: {matchLabels: {app: a}}");
}

static void sizes__are_zones_and_nodes(void **state)
{
	(void)state;
	static const char *const wrong[] = {"", "3", "x", "3x", "x3", "0x3", "3x0", "3x3x3", " 3x3", "-1x3", "99999x99999", "a.json"};
	struct cluster *c = cluster_of_size("2x3");
	struct strbuf text = {0};

	sb_add_cluster(&text, c);
	assert_string_equal(sb_text(&text), "2 zones of 3 nodes");
	for (size_t i = 0; i < sizeof(wrong) / sizeof(*wrong); i++)
		assert_null(cluster_of_size(wrong[i]));
	cluster_free(c);
	sb_release(&text);
}

static void failed_domains__count_beside_a_canary(void **state)
{
	(void)state;
	struct checked c;

	assert_finding(WEB("3", ZONE_KEY, "") "---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: canary}\n"
	               "spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}}}\n",
	               "3x3", "FL608", "pods of 'web' may be unable to restart elsewhere");
	check_running(&c, ZONE_NODE("a") ZONE_NODE("b") POD("p", "db", OWNER("ReplicaSet", "db"), "nodeName: a, " SPREAD)
	              POD("q", "db", OWNER("ReplicaSet", "db"), "nodeName: b, " SPREAD)
	              POD("r", "db", OWNER("ReplicaSet", "canary"), "nodeName: b"));
	assert_int_equal(c.diags.all.len, 1);
	assert_non_null(
		strstr(c.diags.all.at[0]->message, "at least 1 of 2 pods of 'db' can't restart"));
	end_check(&c);
}

static void selectors__match_pods_without_a_workload(void **state)
{
	(void)state;
	static const char *const others[] = {
		"{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: a}, spec: {template: {metadata: {labels: {app: a}}}}}",
		"{apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {template: {metadata: {labels: {app: a}}}}}",
		("{apiVersion: batch/v1, kind: CronJob, metadata: {name: a}, spec: {jobTemplate: {spec: {template: {metadata: "
		 "{labels: {app: a}}}}}}}"),
		"{apiVersion: v1, kind: Pod, metadata: {name: a, labels: {app: a}}}",
	};
	static const char selectors[] = STATEFUL_SET("", "3", "containers: [{image: etcd}], " SPREAD ", " APART_FROM("a"))
		"---\n{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: a}, spec: {minAvailable: 1, "
		"selector: {matchLabels: {app: a}}}}\n";

	assert_finding(selectors, "3x3", "FL604", "this budget matches no pod");
	for (size_t i = 0; i < sizeof(others) / sizeof(*others); i++) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_addf(&text, "%s---\n%s\n", selectors, others[i]);
		assert_silent(sb_text(&text), "3x3");
	}
}

static void room__counts_pods_without_a_workload(void **state)
{
	(void)state;
	static const struct { const char *pods; enum failure_level level; enum pod_room room; } all[] = {
		{POD("x", "x", OWNER("DaemonSet", "x"), "nodeName: b"), FAILURE_OF_ZONE, ROOM_YES},
		{POD("x", "x", OWNER("DaemonSet", "x"), "nodeName: b, " APART_FROM("web")), FAILURE_OF_ZONE, ROOM_MAYBE},
		{POD("x", "x", "", "nodeName: b, " APART_FROM("web")), FAILURE_OF_ZONE, ROOM_MAYBE},
		{POD("x", "x", "", "nodeName: b, " APART_FROM("other")), FAILURE_OF_ZONE, ROOM_YES},
		{POD("x", "x", "", "nodeName: b") POD("y", "x", OWNER("Job", "y"), "nodeName: a, " APART_FROM("x")),
		 FAILURE_OF_ZONE, ROOM_MAYBE},
		{POD("x", "x", "", "containers: [{resources: {requests: {cpu: 1}}}]"), FAILURE_OF_NOTHING, ROOM_YES},
		{POD("x", "x", "", "containers: [{resources: {requests: {cpu: 9}}}]"), FAILURE_OF_NOTHING, ROOM_NO},
	};

	for (size_t i = 0; i < sizeof(all) / sizeof(*all); i++) {
		CLEANUP(sb_release) struct strbuf text = {0};
		struct checked c;

		sb_addf(&text, "%s%s", ZONE_NODE("a") ZONE_NODE("b") POD("p", "web", OWNER("ReplicaSet", "web"), "nodeName: a"),
		        all[i].pods);
		check_running(&c, sb_text(&text));
		assert_int_equal(room_worst_result(manifests_room(c.m, 0), all[i].level)->room,
		                 all[i].room);
		end_check(&c);
	}
}

static bool is_interrupted(void)
{
	return true;
}

/* For exports, the search for room is the only work that is counted. */
static void room__stops_with_the_work_limit(void **state)
{
	(void)state;
	static const char text[] = ZONE_NODE("a") ZONE_NODE("b") POD("p", "web", OWNER("ReplicaSet", "web"), "nodeName: a");
	struct work_limit limit = {.interrupted = is_interrupted, .units = WORK_UNITS - 1};
	struct checked c = {.m = manifests_new(NULL, &(struct manifest_options){.running = true, .work_limit = &limit})};

	source_from_text(&c.source, "cluster.yaml", text, strlen(text));
	assert_true(manifests_add(c.m, &c.source, &c.diags));
	manifests_check(c.m);
	assert_true(work_ended(&limit));
	assert_null(manifests_room(c.m, 0));
	end_check(&c);
}

static void programs__show_the_system(void **state)
{
	(void)state;
#define RUNS(replicas, containers) STATEFUL_SET("", replicas, "containers: [" containers "], " SPREAD)
	static const char *const majority[] = {
		RUNS("3", "{image: bitnami/valkey}, {image: bitnami/valkey-sentinel}"),
		RUNS("3", "{image: redis, command: [redis-server, /etc/sentinel.conf, --sentinel]}"),
		RUNS("3", "{image: redis, args: [redis-sentinel, sentinel.conf]}"),
		RUNS("3", "{image: valkey/valkey, command: [sh, -c], args: ['cp a /b; exec valkey-sentinel /b']}"),
		RUNS("3", "{image: redpandadata/redpanda}"), RUNS("3", "{image: yugabytedb/yugabyte}"),
		RUNS("3", "{image: hashicorp/vault, command: [sh, -c], args: ['# no proxy here; vault server -config=a']}"),
	}, *const one[] = {
		RUNS("3", "{image: redis, command: [sh, -c, 'redis-cli -h redis-sentinel ping; redis-server']}"),
		RUNS("3", "{image: own, args: [--sentinel, redis-sentinel]}"),
		RUNS("3", "{image: nginx}, {image: hashicorp/vault, args: [agent, -config=a]}"),
		RUNS("3", "{image: nginx}, {image: hashicorp/vault, command: [vault, proxy]}"),
		RUNS("3", "{image: nginx}, {image: openbao, command: [sh, -ec], args: ['cp a b && bao agent -config=b']}"),
		RUNS("3", "{image: redis, command: {a: b}, args: [[], null]}"),
	};

	for (size_t i = 0; i < COUNT_OF(majority); i++)
		assert_finding(majority[i], "3x1", "FL601", "needs 2");
	for (size_t i = 0; i < COUNT_OF(one); i++)
		assert_silent(one[i], "3x1");
	assert_finding(RUNS("6", "{image: bitnami/valkey-cluster}"), "3x3", "FL605", "loss of all pods");
	assert_finding(RUNS("6", "{image: redpandadata/redpanda}"), "3x3", "FL605", "in different zones");
}

static void annotations__keep_the_note_about_data(void **state)
{
	(void)state;
#define OF_SYSTEM(system, replicas) \
	STATEFUL_SET(", annotations: {faultline/system: " system "}", replicas, "containers: [{image: own}], " SPREAD)
	assert_finding(OF_SYSTEM("kafka", "6"), "3x3", "FL605", "only for the loss of all pods");
	assert_finding(OF_SYSTEM("cockroachdb", "9"), "3x3", "FL605", "copies of its data were in different zones");
	assert_silent(OF_SYSTEM("cockroachdb", "3"), "3x3");
	assert_silent(OF_SYSTEM("raft", "9"), "3x3");
}

static void incomplete_resources_of_operators__get_a_note(void **state)
{
	(void)state;
	static const char *const texts[] = {
		"apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: pg}\nspec: {instances: 5}\n",
		"apiVersion: kafka.strimzi.io/v1\nkind: KafkaNodePool\nmetadata: {name: broker}\nspec: {replicas: 5}\n",
		"apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: a}\nspec: {kafka: {replicas: 5}}\n",
		"apiVersion: elasticsearch.k8s.elastic.co/v1\nkind: Elasticsearch\nmetadata: {name: a}\nspec: {nodeSets: [{name: a, count: 5}]}\n",
		"apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: {name: a}\nspec: {pd: {replicas: 5}}\n",
		"apiVersion: ceph.rook.io/v1\nkind: CephCluster\nmetadata: {name: a}\nspec: {mon: {count: 5}}\n",
	};

	for (size_t i = 0; i < COUNT_OF(texts); i++) {
		struct checked c;

		check_text(&c, texts[i], "3x3", NULL);
		assert_int_equal(c.diags.all.len, 1);
		assert_string_equal(c.diags.all.at[0]->code, "FL605");
		assert_non_null(strstr(c.diags.all.at[0]->message, "it counts as a patch"));
		end_check(&c);
	}
	assert_silent("apiVersion: ceph.rook.io/v1\nkind: CephCluster\nmetadata: {name: a}\nspec: {external: {enable: true}}\n", "3x3");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(cases__hold),
		cmocka_unit_test(remedies__were_tried),
		cmocka_unit_test(advice__solves_the_problem),
		cmocka_unit_test(failed_domains__still_count),
		cmocka_unit_test(pools__are_checked_together),
		cmocka_unit_test(racks__are_recommended_for_cassandra),
		cmocka_unit_test(cassandra_pods__have_nodes_of_their_own),
		cmocka_unit_test(operators__add_rules),
		cmocka_unit_test(additional_affinity__counts_for_postgres),
		cmocka_unit_test(ignored_replicas__are_not_checked),
		cmocka_unit_test(node_pools__belong_to_the_closest_cluster),
		cmocka_unit_test(annotations__override_the_image),
		cmocka_unit_test(annotations__keep_the_note_about_data),
		cmocka_unit_test(budgets__can_block_drains),
		cmocka_unit_test(mistakes__are_errors),
		cmocka_unit_test(pending_pods__have_a_reason),
		cmocka_unit_test(unknown_labels__permit_all_nodes),
		cmocka_unit_test(zones__have_the_names_of_the_manifests),
		cmocka_unit_test(findings_about_selectors__show_what_differs),
		cmocka_unit_test(old_labels__are_on_nodes_of_a_size),
		cmocka_unit_test(budgets__count_pods_of_their_namespace),
		cmocka_unit_test(advice_for_budgets__solves_the_problem),
		cmocka_unit_test(files_with_the_same_resources__are_for_different_clusters),
		cmocka_unit_test(files_with_the_same_resources__separate_no_other_directories),
		cmocka_unit_test(autoscalers__set_the_replicas),
		cmocka_unit_test(broken_files__have_an_error_at_its_place),
		cmocka_unit_test(lists__are_read),
		cmocka_unit_test(aliases__do_not_grow_a_file),
		cmocka_unit_test(odd_values__are_no_workloads),
		cmocka_unit_test(pods__are_manifests_unless_exported),
		cmocka_unit_test(rules__count_pods_of_other_workloads),
		cmocka_unit_test(unknown_resources__are_named),
		cmocka_unit_test(strictest_container__decides),
		cmocka_unit_test(room__stops_with_the_work_limit),
		cmocka_unit_test(programs__show_the_system),
		cmocka_unit_test(jetstream__needs_a_majority),
		cmocka_unit_test(failures_of_stateless_pods__are_notes),
		cmocka_unit_test(arbiters__vote),
		cmocka_unit_test(disks__keep_pods_in_a_zone),
		cmocka_unit_test(patches__are_no_workloads),
		cmocka_unit_test(incomplete_resources_of_operators__get_a_note),
		cmocka_unit_test(sizes__are_zones_and_nodes),
		cmocka_unit_test(failed_domains__count_beside_a_canary),
		cmocka_unit_test(selectors__match_pods_without_a_workload),
		cmocka_unit_test(room__counts_pods_without_a_workload),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
