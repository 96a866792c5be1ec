/*
 * pool_groups - pools of one cluster that are checked together
 *
 * Elasticsearch and Kafka often have one pool for each zone. A zone has at most the sum of what
 * each pool can have there. If rules count the pods of all, they are also placed like one workload.
 * The ingesters of Mimir have one copy in each pool, so that no domain may have pods of two.
 */
#include <stdlib.h>

#include "base/ascii.h"
#include "base/messages.h"
#include "base/prose.h"
#include "base/text.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/resources/arbiters_p.h"
#include "kubernetes/resources/resources_p.h"
#include "kubernetes/rules/fixes_p.h"
#include "kubernetes/rules/manifest_finding_p.h"
#include "kubernetes/rules/requirements_p.h"
#include "kubernetes/rules/rules_p.h"
#include "kubernetes/workloads_p.h"
#include "systems/catalog.h"

#define MAX_POOLS_NAMED 3u
#define MAX_POOLS_COMPARED 100u /* rules of more are not compared with each other */

/* ---- which pools belong together ---- */

/* `last`: the pool that was found before. */
static void join_group(struct manifests *m, struct workload *last, struct workload *w)
{
	if (!last->group) {
		last->group = arena_alloc(&m->arena, sizeof(*last->group));
		*last->group = (struct pool_group){
			.name = last->part_of, .selector = last->group_selector, .first = last, .pools = 1,
			.replicas = last->result.replicas, .has_copy_in_each = last->has_one_copy,
		};
	}
	last->next_pool = w;
	w->group = last->group;
	w->group->last = w;
	w->group->replicas += w->result.replicas;
	w->group->pools++;
}

/* Makes a workload a pool if its system joins several by a label or by their names. */
static void find_group_of_system(struct manifests *m, struct workload *w)
{
	const struct pod_signs *signs = builtin_pod_signs(w->result.system);

	w->part_of = workload_group(&m->arena, signs, w->result.name, w->rules.labels);
	w->task = w->result.system;
	w->has_one_copy = w->part_of != NULL;
}

static bool is_set_of_voters(const struct workload *w)
{
	return w->need == NEEDS_MAJORITY && !w->is_arbiter && !w->has_one_copy &&
	       !strcmp(w->result.kind, "StatefulSet");
}

/* Whether a text has the host name of the first pod of a StatefulSet. */
static bool names_first_pod(const char *text, const struct workload *w)
{
	const size_t len = strlen(w->result.name);

	for (const char *at = text; len && (at = strstr(at, w->result.name)); at++)
		if ((at == text || (!ascii_is_alnum(at[-1]) && at[-1] != '-')) &&
		    !strncmp(at + len, "-0.", 3))
			return true;
	return false;
}

static bool lists_both(const struct manifests *m, const struct workload *w,
                       const struct workload *other)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_configuration(&text, m, w);
	return names_first_pod(sb_text(&text), w) && names_first_pod(sb_text(&text), other);
}

/* StatefulSets are one quorum if each lists the pods of both. It has the name of the first. */
static void find_common_quorum(struct manifests *m, struct workload *w)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_configuration(&text, m, w);
	if (!names_first_pod(sb_text(&text), w) || strstr(sb_text(&text), ":observer"))
		return;
	VEC_EACH(first, &m->workloads)
		if (is_set_of_voters(first) && text_is_any_of(first->result.system, w->result.system) &&
		    are_neighbors(m, first, w) && names_first_pod(sb_text(&text), first) &&
		    lists_both(m, first, w)) {
			w->part_of = first->result.name;
			return;
		}
}

/* Returns a selector for the labels that the pods of all pools have. */
static struct selector common_labels(struct arena *a, const struct pool_group *group)
{
	struct selector common = {0};

	for (const struct label *label = group->first->rules.labels; label; label = label->next) {
		const struct workload *w = group->first;

		while (w && text_is_any_of(label_value(w->rules.labels, label->key), label->value))
			w = w->next_pool;
		if (!w)
			common.first = match_expression_equality(a, label->key, label->value, common.first);
	}
	return common;
}

void find_pool_groups(struct manifests *m)
{
	CLEANUP(table_release) struct table clusters = {0};

	find_zone_sets(m);
	for (size_t i = 0; i < m->workloads.len; i++) {
		struct workload *w = &m->workloads.at[i], *last = NULL;

		if (!w->part_of)
			find_group_of_system(m, w);
		if (!w->part_of && is_set_of_voters(w))
			find_common_quorum(m, w);
		if (!w->part_of)
			continue;
		uint64_t hash = hash_text(m->files.at[w->result.file].scope, w->part_of);

		hash = hash_text(hash_text(hash, w->task), w->result.namespace);
		TABLE_EACH(at, &clusters, hash)
			last = &m->workloads.at[table_value(&clusters, at)];
		if (last && last->group)
			last = last->group->last;
		if (last)
			join_group(m, last, w);
		else
			table_add(&clusters, hash, (uint32_t)i);
	}
	VEC_EACH(w, &m->workloads) {
		if (!w->group)
			continue;
		w->group->needs = w->group->drain_needs =
			pods_needed(m, w, w->group->replicas, FAILURE_OF_NOTHING);
		if ((w->has_one_copy || w->zone_set || is_set_of_voters(w)) && w->group->first == w)
			w->group->selector = common_labels(&m->arena, w->group);
	}
}

/* ---- the worst placement of all ---- */

struct group_check {
	struct manifests *m;
	const struct pool_group *group;
	enum failure_level level;
	uint32_t *pods; /* [domain] at most */
	size_t worst;   /* the domain with the most */
};

static size_t count_domains(const struct group_check *c)
{
	return c->level == FAILURE_OF_ZONE ? c->m->cluster->zones.len : c->m->cluster->nodes.len;
}

/* The most pods of a pool in each domain, to be freed. */
static uint32_t *limit_pool(const struct group_check *c, const struct workload *w)
{
	struct placement_question q = question_of(c->m, w);
	uint32_t *limits = domain_limits(&q, filter_of_rules(q.cluster, q.rules), c->level);

	for (size_t i = 0; i < count_domains(c); i++)
		limits[i] = MIN(limits[i], w->result.worst[c->level]);
	return limits;
}

static void add_pools(struct group_check *c)
{
	size_t n = count_domains(c);

	c->pods = xcalloc(n + 1, sizeof(*c->pods));
	for (const struct workload *w = c->group->first; w; w = w->next_pool) {
		CLEANUP(free_pointer) uint32_t *limits = limit_pool(c, w);

		for (size_t i = 0; i < n; i++)
			c->pods[i] += limits[i];
	}
	for (size_t i = 0; i < n; i++)
		if (c->pods[i] > c->pods[c->worst])
			c->worst = i;
}

static struct placement_question question_like_one(const struct group_check *c,
                                                   const struct pod_rules *rules)
{
	struct placement_question q = question_of(c->m, c->group->first);

	q.rules = rules;
	q.replicas = c->group->replicas;
	q.needs = c->group->needs;
	q.volumes = VOLUME_ANYWHERE;
	q.volumes_first = false;
	return q;
}

static bool survives_like_one(const struct group_check *c, const struct pod_rules *rules)
{
	const struct placement_question q = question_like_one(c, rules);
	struct worst_placement_result result;

	find_worst_placement(&q, c->level, &result);
	bool survives = !result.fails[c->level] && !result.pending;
	free(result.pods);
	return survives;
}

static bool all_have_same_nodes(const struct group_check *c)
{
	const struct workload *first = c->group->first;

	for (const struct workload *w = first->next_pool; w; w = w->next_pool)
		VEC_EACH(node, &c->m->cluster->nodes)
			if (node_is_open(&first->rules, node) != node_is_open(&w->rules, node))
				return false;
	return true;
}

/* The rules of a pool that count the pods of all pools. */
static struct pod_rules rules_for_all(const struct group_check *c, const struct workload *w)
{
	struct pod_rules rules = w->rules;

	for (const struct workload *other = c->group->first; other; other = other->next_pool)
		if (other != w)
			rules = common_rules(&c->m->arena, &rules, other);
	return rules;
}

static bool has_rules_for_all(const struct group_check *c)
{
	if (c->group->pools > MAX_POOLS_COMPARED || !all_have_same_nodes(c))
		return false;
	for (const struct workload *w = c->group->first; w; w = w->next_pool) {
		const struct pod_rules rules = rules_for_all(c, w);

		if (!survives_like_one(c, &rules))
			return false;
	}
	return true;
}

/* ---- advice ---- */

/* Whether each pool can run in one zone only. */
static bool are_bound(const struct group_check *c)
{
	for (const struct workload *w = c->group->first; w; w = w->next_pool)
		if (only_zone_of(c->m, w) == NO_ZONE)
			return false;
	return true;
}

/* Whether the group survives with each pool in a zone of its own. */
static bool survives_apart(const struct group_check *c)
{
	uint32_t most = 0;

	for (const struct workload *w = c->group->first; w; w = w->next_pool)
		most = w->result.replicas > most ? w->result.replicas : most;
	return c->group->pools <= c->m->cluster->zones.len &&
	       c->group->replicas - most >= c->group->needs;
}

/* The same constraint for each pool, which counts the pods of all. */
static const char *find_common_constraint(const struct group_check *c)
{
	const struct pool_group *group = c->group;
	struct pod_rules rules = group->first->rules;
	uint32_t all_domains = choose_min_domains(c->m, &rules, group->replicas, c->level);
	struct domain_rule s = {
		.kind = RULE_SPREAD, .key = key_of_level(c->level), .max_skew = 1,
		.required = true, .own = COUNTS_ALL_PODS, .min_domains = group->needs > 1 ? all_domains : 0,
	};
	struct arena *a = &c->m->arena;
	const char *replaces = "";

	rules.domain_rules = &s;
	for (; !survives_like_one(c, &rules); s.min_domains = all_domains)
		if (s.min_domains == all_domains)
			return NULL;
	for (const struct workload *w = group->first; w && !*replaces; w = w->next_pool)
		replaces = replacement_text(w, s.key);
	return arena_printf(a, "add a topologySpreadConstraint for %s to each of them with "
	                    "whenUnsatisfiable: DoNotSchedule, maxSkew: 1%s and %s%s",
	                    s.key, s.min_domains ? arena_printf(a, ", minDomains: %u", s.min_domains) : "",
	                    selector_text(&group->selector, a), replaces);
}

static const char *find_change_for_pool(const struct group_check *c)
{
	if (c->level == FAILURE_OF_ZONE && are_bound(c))
		return survives_apart(c) ? "let each of them run in another zone" : NULL;
	return all_have_same_nodes(c) ? find_common_constraint(c) : NULL;
}

static const char *find_advice(const struct group_check *c)
{
	const struct workload *first = c->group->first;

	if (first->zone_set)
		return advice_for_zone_sets(c->m, c->group, c->level);
	const char *change = find_change_for_pool(c);

	if (!change)
		return explain_too_few_domains(c->m, first, c->group->replicas, c->level);
	return arena_printf(&c->m->arena, "%s%s", change,
	                    promise_text(c->m, first, c->group->replicas, c->level));
}

/* ---- findings ---- */

static void measure_group(const struct group_check *required, struct diag *d)
{
	const struct pool_group *group = required->group;
	const uint32_t fatal = group->replicas - MIN(group->needs, group->replicas) + 1;

	for (enum failure_level level = required->level; level < FAILURE_LEVELS; level++) {
		struct group_check c = {.m = required->m, .group = group, .level = level};
		uint32_t domains = 0;

		if (has_rules_for_all(&c))
			continue;
		add_pools(&c);
		ARRAY_EACH(pods, c.pods, count_domains(&c))
			domains += *pods >= fatal;
		add_measure(c.m, d, MEASURE_STOPS, name_of_level(level),
		            MIN(domains, group->replicas / fatal));
		add_measure(c.m, d, MEASURE_LOSES_ALL, name_of_level(level),
		            c.pods[c.worst] >= group->replicas);
		free(c.pods);
	}
}

/* Adds the finding at the last pool that can have pods in the domain. */
static void report_group(struct group_check *c)
{
	const struct cluster *nodes = c->m->cluster;
	bool zone = c->level == FAILURE_OF_ZONE;
	const char *zone_name = zone ? nodes->zones.at[c->worst] : nodes->nodes.at[c->worst].name;
	const char *domain = zone_name ? zone_name : "one zone", *names[MAX_POOLS_NAMED];
	uint32_t most = c->pods[c->worst], left = c->group->replicas - most;
	struct workload *last = c->group->first;
	CLEANUP(sb_release) struct strbuf pools = {0};
	const char *advice = find_advice(c);
	size_t n = 0;
	struct diag *d;

	for (struct workload *w = c->group->first; w; w = w->next_pool) {
		CLEANUP(free_pointer) uint32_t *limits = limit_pool(c, w);

		if (n < MAX_POOLS_NAMED)
			names[n] = w->result.name;
		n++;
		w->result.found[zone ? FINDING_ZONE : FINDING_HOST] = true;
		last = limits[c->worst] ? w : last;
	}
	sb_add_names(&pools, names, n < MAX_POOLS_NAMED ? n : MAX_POOLS_NAMED, n);
	d = add_manifest_finding(c->m, last, "FL601", failure_severity(c->m, last), last->replicas_pos,
	                         MSG_POOLS_MAY_FAIL, c->group->name, zone ? "zone" : "node");
	add_why(c->m, d, "%s may together have up to %u of their %u pods %s %s", sb_text(&pools), most,
	        c->group->replicas, zone ? "in" : "on", domain);
	add_why(c->m, d, "if %s fails, %u %s left, and '%s' needs %u%s", domain, left,
	        prose_is_or_are(left), c->group->name, c->group->needs,
	        reason_of_need(&c->m->arena, last));
	measure_group(c, d);
	if (advice)
		diag_hint(c->m->files.at[last->result.file].diags, d, "%s", advice);
	offer_to_require_nothing(c->m, last, d);
}

/* For pools that their own rules don't keep apart. */
static void check_common_rules(struct group_check *c)
{
	if (!has_rules_for_all(c)) {
		report_group(c);
		return;
	}
	const struct pod_rules rules = rules_for_all(c, c->group->first);
	const struct placement_question q = question_like_one(c, &rules);

	if (c->level == FAILURE_OF_ZONE)
		report_common_gathering(c->m, c->group->first, c->group->name, &q);
}

/* ---- pools that each have one copy ---- */

static bool avoids(const struct group_check *c, const struct workload *w,
                   const struct workload *other)
{
	for (const struct domain_rule *d = w->rules.domain_rules; d; d = d->next)
		if (d->kind == RULE_APART && d->required && !d->wrong_namespace &&
		    (is_zone_key(d->key) || is_key_of_level(d->key, c->level)) &&
		    selector_matches(&d->selector, other->rules.labels))
			return true;
	return false;
}

static bool may_share_domain(const struct group_check *c, const struct workload *a,
                             const struct workload *b)
{
	if (avoids(c, a, b) || avoids(c, b, a))
		return false;
	CLEANUP(free_pointer) uint32_t *of_a = limit_pool(c, a), *of_b = limit_pool(c, b);

	for (size_t i = 0; i < count_domains(c); i++)
		if (of_a[i] && of_b[i])
			return true;
	return false;
}

/* Returns false if no two pools can have pods in one domain. */
static bool find_shared_domain(const struct group_check *c, const struct workload **ret_a,
                               const struct workload **ret_b)
{
	for (*ret_a = c->group->first; *ret_a; *ret_a = (*ret_a)->next_pool)
		for (*ret_b = (*ret_a)->next_pool; *ret_b; *ret_b = (*ret_b)->next_pool)
			if (c->group->pools > MAX_POOLS_COMPARED || may_share_domain(c, *ret_a, *ret_b))
				return true;
	return false;
}

static void measure_shared_domains(struct group_check c, struct diag *d)
{
	const struct workload *a, *b;

	for (; c.level < FAILURE_LEVELS; c.level++)
		add_measure(c.m, d, MEASURE_STOPS, name_of_level(c.level), find_shared_domain(&c, &a, &b));
}

static void report_shared_domain(const struct group_check *c, const struct workload *a,
                                 const struct workload *b)
{
	const bool zone = c->level == FAILURE_OF_ZONE;
	struct diag *d = add_manifest_finding(c->m, b, "FL601", failure_severity(c->m, b),
	                                      b->replicas_pos, MSG_POOLS_MAY_FAIL, c->group->name,
	                                      zone ? "zone" : "node");

	for (struct workload *w = c->group->first; w; w = w->next_pool)
		w->result.found[zone ? FINDING_ZONE : FINDING_HOST] = true;
	add_why(c->m, d, "nothing keeps '%s' and '%s' %s", a->result.name, b->result.name,
	        zone ? "in different zones" : "on different nodes");
	add_why(c->m, d, "each has one copy of the data, and a majority of the copies must be up");
	measure_shared_domains(*c, d);
	set_advice(c->m, b, d, zone ?
	           "give each of them a nodeSelector for another value of " ZONE_LABEL :
	           "give each of them a required podAntiAffinity to the others, for " HOST_LABEL);
	offer_to_require_nothing(c->m, b, d);
}

static void check_copies_apart(struct group_check *c)
{
	const struct workload *a, *b;

	if (!find_shared_domain(c, &a, &b))
		return;
	/* single pods are also kept apart by a rule that counts all of them */
	if (c->group->replicas == c->group->pools && has_rules_for_all(c))
		check_common_rules(c);
	else
		report_shared_domain(c, a, b);
}

/* ---- all groups ---- */

/* The strictest level that is set for any pool, or else the usual one. */
static enum failure_level find_group_level(const struct manifests *m,
                                           const struct pool_group *group)
{
	enum failure_level level = FAILURE_OF_NOTHING;
	bool is_set = false;

	for (const struct workload *w = group->first; w && level != FAILURE_OF_ZONE; w = w->next_pool) {
		enum failure_level own = find_required_level(m, w, group->replicas);

		is_set |= w->survive != NULL;
		level = w->survive && own != FAILURE_OF_NOTHING ? own : level;
	}
	return is_set ? level : find_required_level(m, group->first, group->replicas);
}

/* The strictest pool decides how many pods all pools need together. */
static uint32_t needed_of_group(const struct manifests *m, const struct pool_group *group,
                                enum failure_level level)
{
	const struct workload *first = group->first;
	uint32_t most = 0;

	if (first->zone_set && level == FAILURE_OF_ZONE) /* other zones have none of their copies */
		most = pods_for_copies(&first->data, group->replicas, count_zones_of_sets(group));
	for (const struct workload *w = first; w; w = w->next_pool) {
		uint32_t needs = pods_needed(m, w, group->replicas, level);

		most = needs > most ? needs : most;
	}
	return most;
}

static void report_stretched_group(struct manifests *m, const struct pool_group *group)
{
	struct group_check c = {.m = m, .group = group, .level = FAILURE_OF_ZONE};
	uint32_t zones = 0;

	add_pools(&c);
	ARRAY_EACH(pods, c.pods, count_domains(&c))
		zones += *pods > 0;
	free(c.pods);
	if (zones == 2 && m->cluster->nlabeled >= 2)
		report_two_zones(m, group->first, group->name, group->replicas,
		                 needed_of_group(m, group, FAILURE_OF_ZONE));
}

void check_pool_groups(struct manifests *m)
{
	for (size_t i = 0; i < m->workloads.len && !work_ended(m->set.work_limit); i++) {
		struct workload *w = &m->workloads.at[i];
		struct group_check c = {.m = m, .group = w->group};

		if (!w->group || w->group->first != w)
			continue;
		c.level = find_group_level(m, w->group);
		w->group->needs = needed_of_group(m, w->group, c.level);
		w->group->drain_needs = needed_of_group(m, w->group, FAILURE_OF_NOTHING);
		if (c.level == FAILURE_OF_NOTHING)
			continue;
		check_kafka_copies(m, w, c.level);
		add_pools(&c);
		if (w->group->has_copy_in_each && w->group->pools > 2)
			check_copies_apart(&c);
		else if (w->group->replicas - c.pods[c.worst] < w->group->needs)
			check_common_rules(&c);
		else if (w->zone_set)
			check_zone_sets(m, w->group, c.level);
		free(c.pods);
		if (c.level == FAILURE_OF_HOST)
			report_stretched_group(m, w->group);
	}
}
