/* The worst placement that Kubernetes permits, compared with a slow scheduler that moves single pods. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/work_scale.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/workloads_p.h"
#include "lib/between.h"
#include "lib/randoms.h"
#include "reference/twin_scheduler.h"

#define SEED 20261220u

/* A plan, read as its manifest. */
struct planned { struct source nodes, source; struct diag_list diags; struct cluster *cluster; struct manifests *m; };

static void read_plan(struct planned *ret, const struct scheduler_plan *p, struct strbuf *text)
{
	struct strbuf nodes = {0};

	*ret = (struct planned){0};
	sb_add_planned_nodes(&nodes, p);
	sb_add_planned_manifest(text, p);
	source_from_text(&ret->nodes, "nodes", sb_text(&nodes), nodes.len);
	source_from_text(&ret->source, "manifest", sb_text(text), text->len);
	ret->cluster = cluster_read(&ret->nodes, &ret->diags);
	assert_non_null(ret->cluster);
	ret->m = manifests_new(ret->cluster, &(struct manifest_options){0});
	assert_true(manifests_add(ret->m, &ret->source, &ret->diags));
	manifests_check(ret->m);
	assert_int_equal(ret->m->workloads.len, p->others ? 2 : 1);
	sb_addf(text, "\n%s", sb_text(&nodes));
	sb_release(&nodes);
}

static void release_plan(struct planned *p)
{
	manifests_free(p->m);
	cluster_free(p->cluster);
	diag_release(&p->diags);
	source_release(&p->nodes);
	source_release(&p->source);
}

static void assert_same(const struct worst_placement_result *a, const struct twin_answer *t, const char *text)
{
	struct strbuf found = {0}, expected = {0};

	sb_addf(&found, "first %u %u worst %u %u pending %d fails %d %d", a->first[0], a->first[1], a->worst[0], a->worst[1],
	        a->pending, a->fails[0], a->fails[1]);
	sb_addf(&expected, "first %u %u worst %u %u pending %d fails %d %d", t->first_zone, t->first_host, t->worst_zone,
	        t->worst_host, t->pending, t->zone_fails, t->host_fails);
	if (!a->pending) { /* otherwise, it isn't reported */
		sb_addf(&found, " stuck %d", a->stuck);
		sb_addf(&expected, " stuck %d", t->stuck);
	}
	if (strcmp(sb_text(&found), sb_text(&expected)) != 0 || !t->permits)
		printf("%s\n", text);
	assert_string_equal(sb_text(&found), sb_text(&expected));
	assert_true(t->permits);
	sb_release(&found);
	sb_release(&expected);
}

/* Limits for large workloads are never too low. */
static void assert_limited(const struct planned *p, const struct worst_placement_result *exact, const char *text)
{
	const struct workload *w = p->m->workloads.at;
	struct placement_question q = question_of(p->m, w);
	uint32_t pods[PLAN_NODES] = {0};
	struct worst_placement_result limits = {.pods = pods};

	if (q.volumes_first || w->peak)
		return;
	limit_placements(&q, filter_of_rules(q.cluster, q.rules), FAILURE_OF_ZONE, &limits);
	for (enum failure_level l = 0; l < FAILURE_LEVELS; l++) {
		if (limits.worst[l] < exact->worst[l] || limits.first[l] < exact->first[l])
			printf("%s\nlevel %d: limits %u %u, exact %u %u\n", text, l, limits.first[l], limits.worst[l],
			       exact->first[l], exact->worst[l]);
		assert_true(limits.worst[l] >= exact->worst[l]);
		assert_true(limits.first[l] >= exact->first[l]);
	}
}

static void worst_placement__is_that_of_a_slow_scheduler(void **state)
{
	(void)state;
	struct rng r = rng_seeded(first_seed(SEED));
	uint32_t compared = 0, rounds = random_cases(2000);

	print_message("seed %llu\n", (unsigned long long)first_seed(SEED));
	for (uint32_t round = 0; round < rounds; round++) {
		struct scheduler_plan plan;
		struct strbuf text = {0};
		struct planned p;
		uint32_t asked[PLAN_NODES] = {0};

		scheduler_plan_make(&plan, &r);
		read_plan(&p, &plan, &text);
		const struct workload *w = p.m->workloads.at;
		memcpy(asked, w->worst.pods, plan.nnodes * sizeof(*asked));
		struct twin_answer twin = twin_schedule(&plan, w->result.needs, asked);
		if (!twin.given_up && w->worst.exact) {
			assert_same(&w->worst, &twin, sb_text(&text));
			assert_limited(&p, &w->worst, sb_text(&text));
			compared++;
		}
		release_plan(&p);
		sb_release(&text);
	}
	assert_true(compared > rounds * 9 / 10);
}

/* ---- advice ---- */

/* The number after a key, or `otherwise`. */
static uint32_t number_in(const char *hint, const char *key, uint32_t otherwise)
{
	const char *at = strstr(hint, key);

	return at ? (uint32_t)strtoul(at + strlen(key), NULL, 10) : otherwise;
}

/* The spread constraint on a line of the manifest: each is on a line of its own. */
static struct planned_rule *find_rule(struct scheduler_plan *p, const char *text, uint32_t line)
{
	uint32_t number = 0;

	for (const char *at = text; line; at = strchr(at, '\n') + 1, line--)
		if (!strncmp(at, "      - {maxSkew", 16))
			number++;
	for (uint32_t i = 0; i < p->nrules; i++)
		if (p->rules[i].kind == PLANNED_SPREAD && !--number)
			return &p->rules[i];
	return NULL;
}

/* Changes the plan as the help line of a finding says. Returns false if it promises nothing. */
static bool follow(struct scheduler_plan *p, const struct diag *d, const char *text)
{
	static const char and[] = ", and ";
	struct planned_rule *rule;
	const char *hint = d->hint;

	if (d->hint && strstr(d->hint, "its anti-affinity also excludes")) {
		for (uint32_t i = 0; i < p->nrules; i++)
			p->rules[i].own_only |= p->rules[i].kind == PLANNED_APART;
		return true;
	}
	if (d->hint && strstr(d->hint, "also counts pods of other")) {
		for (uint32_t i = 0; i < p->nrules; i++)
			p->rules[i].own_only |= p->rules[i].kind == PLANNED_SPREAD;
		return true;
	}
	if (!d->hint || !strstr(d->hint, "may then fail"))
		return false;
	if (!strncmp(hint, "set volumeBindingMode", 21)) {
		p->volume = p->volume == PLANNED_EARLY_DISK ? PLANNED_DISK : PLANNED_LOCAL_DISK;
		if (!strstr(hint, and))
			return true;
		hint = strstr(hint, and) + strlen(and);
	}
	if (!strncmp(hint, "remove nodeName", 15)) {
		p->node_name = 0;
		if (!strstr(hint, and))
			return true;
		hint = strstr(hint, and) + strlen(and);
	}
	p->replicas = number_in(hint, "replicas: ", number_in(hint, "minReplicas: ", p->replicas));
	if (!strncmp(hint, "add ", 4)) {
		rule = &p->rules[p->nrules++];
		*rule = (struct planned_rule){.key = strstr(hint, "hostname") ? "host" : "zone", .matches = true};
	} else if (!strncmp(hint, "set replicas", 12) || !strncmp(hint, "set minReplicas", 15)) {
		return true;
	} else {
		rule = find_rule(p, text, d->pos.line);
		if (!rule)
			fail_msg("no constraint in line %u: %s\n%s", d->pos.line, hint, text);
	}
	rule->required = true;
	rule->skew = number_in(hint, "maxSkew: ", rule->skew);
	rule->min_domains = number_in(hint, "minDomains: ", rule->min_domains);
	rule->honors_taints |= strstr(hint, "nodeTaintsPolicy: Honor") != NULL;
	rule->per_revision |= strstr(hint, "[pod-template-hash]") != NULL;
	rule->matches |= strstr(hint, "labelSelector: ") != NULL;
	rule->own_only |= strstr(hint, "labelSelector: {matchLabels: {name: db}}") != NULL;
	return true;
}

static const struct diag *find_failure(const struct planned *p)
{
	for (size_t i = 0; i < p->diags.all.len; i++)
		if (!strcmp(p->diags.all.at[i]->code, "FL601") &&
		    !strcmp(p->diags.all.at[i]->service, "db"))
			return p->diags.all.at[i];
	return NULL;
}

static void fail_with(const char *hint, const char *text, const char *changed)
{
	printf("%s\n\n%s\nchanged:\n%s", hint, text, changed);
	fail_msg("the advice does not help");
}

/* A manifest that was changed as advised has no such finding, and the slow scheduler agrees. */
static void advice__satisfies_a_slow_scheduler(void **state)
{
	(void)state;
	struct rng r = rng_seeded(first_seed(SEED + 1));
	uint32_t followed = 0, rounds = random_cases(2000);

	for (uint32_t round = 0; round < rounds; round++) {
		struct scheduler_plan plan;
		struct strbuf text = {0}, changed = {0};
		struct planned before, after;
		const struct diag *d;

		scheduler_plan_make(&plan, &r);
		read_plan(&before, &plan, &text);
		d = find_failure(&before);
		if (d && follow(&plan, d, sb_text(&text))) {
			read_plan(&after, &plan, &changed);
			const struct workload *w = after.m->workloads.at;
			struct twin_answer twin = twin_schedule(&plan, w->result.needs, (const uint32_t[PLAN_NODES]){0});

			if (find_failure(&after) || (!twin.given_up && (w->required == FAILURE_OF_ZONE ? twin.zone_fails : twin.host_fails)))
				fail_with(d->hint, sb_text(&text), sb_text(&changed));
			followed += !twin.given_up;
			release_plan(&after);
		}
		release_plan(&before);
		sb_release(&text);
		sb_release(&changed);
	}
	print_message("followed %u pieces of advice\n", followed);
	assert_true(followed > rounds / 20);
}

/* ---- many workloads ---- */

#define FEWEST 12u
#define MOST 22u

/* A StatefulSet for each number of replicas, some of which have too many placements. */
static void add_workloads(struct strbuf *sb, bool descending)
{
	for (uint32_t i = FEWEST; i <= MOST; i++) {
		uint32_t replicas = descending ? FEWEST + MOST - i : i;

		sb_addf(sb, "---\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db%u}\nspec:\n  replicas: %u\n"
		            "  selector: {matchLabels: {app: db%u}}\n  template:\n    metadata: {labels: {app: db%u}}\n    spec:\n"
		            "      topologySpreadConstraints: [{maxSkew: 2, topologyKey: topology.kubernetes.io/zone, "
		            "whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: db%u}}}]\n",
		        replicas, replicas, replicas, replicas, replicas);
	}
}

static struct planned check_workloads(bool descending, struct work_limit *work_limit)
{
	struct strbuf text = {0};
	struct planned p = {0};

	add_workloads(&text, descending);
	source_from_text(&p.source, "manifest", sb_text(&text), text.len);
	source_from_text(&p.nodes, "nodes", "", 0);
	sb_release(&text);
	p.cluster = cluster_of_size("3x100");
	p.m = manifests_new(p.cluster, &(struct manifest_options){.work_limit = work_limit});
	assert_true(manifests_add(p.m, &p.source, &p.diags));
	work_scale_down(10);
	manifests_check(p.m);
	work_scale_down(1);
	return p;
}

static void exactness__does_not_depend_on_the_order_of_workloads(void **state)
{
	(void)state;
	struct planned up = check_workloads(false, NULL), down = check_workloads(true, NULL);
	size_t n, m;
	const struct workload_result *a = manifests_results(up.m, &n), *b = manifests_results(down.m, &m);
	uint32_t exact = 0;

	assert_int_equal(n, MOST - FEWEST + 1);
	assert_int_equal(m, n);
	for (size_t i = 0; i < n; i++) {
		const struct workload_result *same = &b[n - 1 - i];

		assert_int_equal(a[i].replicas, same->replicas);
		assert_int_equal(a[i].exact, same->exact);
		assert_memory_equal(a[i].worst, same->worst, sizeof(a[i].worst));
		exact += a[i].exact;
	}
	assert_between(exact, 1, n - 1);
	release_plan(&up);
	release_plan(&down);
}

static unsigned calls_left;

static bool no_calls_left(void)
{
	return !calls_left || !--calls_left;
}

static void stopped_check__has_the_results_until_then(void **state)
{
	(void)state;
	struct planned whole = check_workloads(false, NULL);
	size_t n, all;
	const struct workload_result *a = manifests_results(whole.m, &all);
	unsigned nstopped = 0;

	for (unsigned calls = 1; calls <= 5; calls++) {
		struct work_limit work_limit = {.interrupted = no_calls_left};

		calls_left = calls;
		struct planned part = check_workloads(false, &work_limit);
		const struct workload_result *b = manifests_results(part.m, &n);

		assert_true(n <= all);
		assert_int_equal(manifests_are_checked(part.m, 0), n == all);
		assert_int_equal(work_ended(&work_limit), n < all);
		for (size_t i = 0; i < n; i++) {
			assert_int_equal(a[i].exact, b[i].exact);
			assert_memory_equal(a[i].worst, b[i].worst, sizeof(a[i].worst));
		}
		nstopped += n > 0 && n < all;
		release_plan(&part);
	}
	assert_true(nstopped >= 2);
	release_plan(&whole);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(worst_placement__is_that_of_a_slow_scheduler),
		cmocka_unit_test(advice__satisfies_a_slow_scheduler),
		cmocka_unit_test(exactness__does_not_depend_on_the_order_of_workloads),
		cmocka_unit_test(stopped_check__has_the_results_until_then),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
