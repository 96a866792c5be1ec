/*
 * zone_sets - a sharded cluster that has one StatefulSet for each zone
 *
 * The sets become the pools of one group. Their pods are then in several zones, but the copies of a
 * shard are only if the product knows the zones.
 */
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/resources/resources_p.h"
#include "kubernetes/rules/manifest_finding_p.h"
#include "kubernetes/rules/rules_p.h"
#include "kubernetes/workloads_p.h"
#include "systems/catalog.h"

#define AWARENESS "cluster.routing.allocation.awareness.attributes"

struct zone_set {
	struct workload *w;
	const struct zone_product *product;
	const char *configuration; /* from sb_add_configuration() */
	const char *cluster, *seeds;
	const char *part; /* its datacenter or its roles: only sets of one part replace each other */
	uint32_t zone;    /* or NO_ZONE */
	bool has_shards, votes;
	struct zone_set *next; /* the next one of all sets */
};

struct zone_doubt {
	const char *why, *fix;
};

/* Each list has the names of one setting, separated by spaces. */
struct zone_product {
	const char *systems[2];
	const char *cluster, *seeds, *part;
	/* Returns why copies may share a zone. If they can't, `why` is NULL. */
	struct zone_doubt (*find_doubt)(struct manifests *m, const struct pool_group *group);
	bool has_roles; /* `part` is Elasticsearch's list of roles */
};

/* ---- settings ---- */

static const char *find_setting(struct arena *a, const struct zone_set *set, const char *names)
{
	return find_configured(a, set->w, set->configuration, names);
}

static bool is_known(const char *value)
{
	return value && *value && !strchr(value, '$');
}

static bool are_equal(const char *a, const char *b)
{
	return a && b ? !strcmp(a, b) : a == b;
}

/* ---- which sets belong together ---- */

uint32_t only_zone_of(const struct manifests *m, const struct workload *w)
{
	uint32_t zone = NO_ZONE;

	VEC_EACH(node, &m->cluster->nodes) {
		if (!node_is_selected(&w->rules, node))
			continue;
		if (zone != NO_ZONE && zone != node->zone)
			return NO_ZONE;
		zone = node->zone;
	}
	return zone;
}

static bool are_one_cluster(const struct manifests *m, const struct zone_set *a,
                            const struct zone_set *b)
{
	if (!text_is_any_of(a->w->result.system, b->w->result.system) ||
	    !are_neighbors(m, a->w, b->w) || !are_equal(a->cluster, b->cluster))
		return false;
	return (a->w->service_name && are_equal(a->w->service_name, b->w->service_name)) ||
	       (is_known(a->seeds) && are_equal(a->seeds, b->seeds));
}

/* Masters vote together, whatever other roles they have. */
static bool have_same_task(const struct zone_set *a, const struct zone_set *b)
{
	return a->votes == b->votes && (a->votes || are_equal(a->part, b->part));
}

/* ---- whether the product knows the zones ---- */

#define SHARD_SETS_EACH(set, group) \
	for (const struct workload *set##_pool = (group)->first; set##_pool; \
	     set##_pool = set##_pool->next_pool) \
		for (const struct zone_set *set = set##_pool->zone_set; set && set->has_shards; set = NULL)

uint32_t count_zones_of_sets(const struct pool_group *group)
{
	CLEANUP(table_release) struct table zones = {0};

	for (const struct workload *w = group->first; w; w = w->next_pool)
		table_find_or_add(&zones, hash_mix(w->zone_set->zone), 0);
	return (uint32_t)zones.len;
}

/* Returns why a setting doesn't give each zone a name of its own, or NULL. */
static const char *find_bad_name(struct manifests *m, const struct pool_group *group,
                                 const char *names)
{
	const int shown = (int)strcspn(names, " ");

	SHARD_SETS_EACH(set, group)
	{
		const char *name = find_setting(&m->arena, set, names);

		if (!is_known(name))
			return arena_printf(&m->arena, "the manifests show no value of %.*s for '%s'", shown,
			                    names, set->w->result.name);
		SHARD_SETS_EACH(other, group)
		{
			const char *others = find_setting(&m->arena, other, names);
			const bool share_zone = set->zone == other->zone;

			if (is_known(others) && share_zone != !strcmp(name, others))
				return arena_printf(&m->arena, "'%s' and '%s' %s %.*s", set->w->result.name,
				                    other->w->result.name,
				                    share_zone ? "are in one zone, but differ in" :
				                                 "are in different zones, but have the same",
				                    shown, names);
		}
	}
	return NULL;
}

/* Returns why the awareness attributes of one set don't tell the zones apart, or NULL. */
static const char *find_bad_awareness(struct manifests *m, const struct pool_group *group,
                                      const struct zone_set *decider)
{
	static const char separators[] = ", []\"'";
	const char *list = find_setting(&m->arena, decider, AWARENESS);
	const char *why = arena_printf(&m->arena, "the manifests show no " AWARENESS " for '%s'",
	                               decider->w->result.name);

	for (const char *at = is_known(list) ? list : ""; why && *(at += strspn(at, separators));
	     at += strcspn(at, separators))
		why = find_bad_name(
			m, group, arena_printf(&m->arena, "node.attr.%.*s", (int)strcspn(at, separators), at));
	return why;
}

/* The elected master places the shards. If the files have no master, the sets stand in for it. */
static struct zone_doubt find_search_doubt(struct manifests *m, const struct pool_group *group)
{
	struct zone_doubt doubt = {
		.fix = "give each set its zone in node.attr.zone, and set " AWARENESS
			   ": zone on all masters",
	};
	bool has_masters = false;

	for (const struct zone_set *set = m->zone_sets; set && !doubt.why; set = set->next) {
		if (!set->votes || !are_one_cluster(m, set, group->first->zone_set))
			continue;
		has_masters = true;
		doubt.why = find_bad_awareness(m, group, set);
	}
	SHARD_SETS_EACH(set, group)
	if (!has_masters && !doubt.why)
		doubt.why = find_bad_awareness(m, group, set);
	return doubt;
}

/* A cloud's snitch finds the zone itself, and the default one ignores racks. */
static struct zone_doubt find_cassandra_doubt(struct manifests *m, const struct pool_group *group)
{
	struct zone_doubt doubt = {
		.fix =
			"give each set a rack of its own, with GossipingPropertyFileSnitch; changing the rack "
			"of a node that has data means replacing it",
	};
	bool all_ask_cloud = true;

	SHARD_SETS_EACH(set, group)
	{
		const char *snitch = find_setting(&m->arena, set,
		                                  "CASSANDRA_ENDPOINT_SNITCH endpoint_snitch");

		if (snitch && (strstr(snitch, "Ec2") || strstr(snitch, "GoogleCloudSnitch")))
			continue;
		all_ask_cloud = false;
		if (!doubt.why && !(snitch && strstr(snitch, "GossipingPropertyFileSnitch")))
			doubt.why = arena_printf(&m->arena,
			                         "the manifests show no snitch that reads the rack of '%s'",
			                         set->w->result.name);
	}
	if (!doubt.why && !all_ask_cloud)
		doubt.why = find_bad_name(m, group, "CASSANDRA_RACK rack");
	return doubt;
}

static struct zone_doubt find_kafka_doubt(struct manifests *m, const struct pool_group *group)
{
	if (count_zones_of_sets(group) < ZONES_TO_SURVIVE_ONE)
		return (struct zone_doubt){
			"in two zones, one has most replicas of a partition, and too few may stay in sync",
			"add a StatefulSet in a third zone, and reassign the partitions",
		};
	return (struct zone_doubt){
		find_bad_name(m, group, "broker.rack KAFKA_BROKER_RACK KAFKA_CFG_BROKER_RACK"),
		"give each set its zone in broker.rack, and reassign the partitions of existing topics",
	};
}

static struct zone_doubt find_other_doubt(struct manifests *m, const struct pool_group *group)
{
	return (struct zone_doubt){
		arena_printf(&m->arena, "faultline doesn't read whether %s knows the zone of each pod",
	                 group->first->result.system),
		"tell it the zone of each set",
	};
}

static const struct zone_product products[] = {
	{{"elasticsearch", "opensearch"},
     "cluster.name ELASTICSEARCH_CLUSTER_NAME",
     "discovery.seed_hosts ELASTICSEARCH_CLUSTER_HOSTS",
     "node.roles ELASTICSEARCH_NODE_ROLES",
     find_search_doubt,
     .has_roles = true},
	{{"cassandra", "scylladb"},
     "CASSANDRA_CLUSTER_NAME cluster_name",
     "CASSANDRA_SEEDS seeds",
     "CASSANDRA_DC CASSANDRA_DATACENTER dc",
     find_cassandra_doubt,
     .has_roles = false},
	{{"kafka"},
     "CLUSTER_ID KAFKA_KRAFT_CLUSTER_ID",
     "controller.quorum.voters KAFKA_CONTROLLER_QUORUM_VOTERS KAFKA_CFG_CONTROLLER_QUORUM_VOTERS "
     "zookeeper.connect KAFKA_ZOOKEEPER_CONNECT KAFKA_CFG_ZOOKEEPER_CONNECT",
     "",
     find_kafka_doubt,
     .has_roles = false},
	{{NULL}, "", "", "", find_other_doubt, .has_roles = false},
};

/* ---- finding the sets ---- */

static bool is_sharded_set(const struct workload *w)
{
	const struct pod_signs *signs = builtin_pod_signs(w->result.system);

	return !w->part_of && w->containers && !strcmp(w->result.kind, "StatefulSet") &&
	       signs->need == NEEDS_DATA && !signs->group_label && !signs->has_erasure_sets;
}

static bool is_turned_off(struct arena *a, const struct zone_set *set, const char *name)
{
	return text_is_any_of(find_setting(a, set, name), "false");
}

/* A node has all roles unless they are listed, or turned off as before version 7.9. */
static void read_roles(struct arena *a, struct zone_set *set)
{
	const char *roles = set->part && !strchr(set->part, '$') ? set->part : NULL;

	set->votes = roles ? strstr(roles, "master") || strstr(roles, "cluster_manager") :
	                     !is_turned_off(a, set, "node.master");
	set->has_shards = roles ? strstr(roles, "data") != NULL : !is_turned_off(a, set, "node.data");
}

static struct zone_set *read_set(struct manifests *m, struct workload *w)
{
	struct zone_set *set = arena_alloc(&m->arena, sizeof(*set));
	const struct zone_product *product = products;
	CLEANUP(sb_release) struct strbuf text = {0};

	while (*product->systems &&
	       !text_is_any_of(w->result.system, product->systems[0], product->systems[1]))
		product++;
	sb_add_configuration(&text, m, w);
	*set = (struct zone_set){.w = w,
	                         .product = product,
	                         .has_shards = !w->has_no_data,
	                         .votes = w->need == NEEDS_MAJORITY,
	                         .configuration = sb_to_arena(&text, &m->arena)};
	set->cluster = find_setting(&m->arena, set, product->cluster);
	set->seeds = find_setting(&m->arena, set, product->seeds);
	set->part = find_setting(&m->arena, set, product->part);
	if (product->has_roles)
		read_roles(&m->arena, set);
	return set;
}

static void make_pool(struct zone_set *set, const struct zone_set *first)
{
	struct workload *w = set->w;

	w->zone_set = set;
	w->task = first->w->result.name;
	w->part_of = is_known(first->cluster) ? first->cluster :
	             first->w->service_name   ? first->w->service_name :
	                                        first->w->result.name;
	if (set->votes)
		w->need = NEEDS_MAJORITY;
}

static void join_later_sets(const struct manifests *m, struct zone_set *first)
{
	for (struct zone_set *set = first->next; set; set = set->next) {
		if (set->w->zone_set || set->zone == NO_ZONE || !are_one_cluster(m, first, set) ||
		    !have_same_task(first, set))
			continue;
		make_pool(first, first);
		make_pool(set, first);
	}
}

void find_zone_sets(struct manifests *m)
{
	struct zone_set **end = &m->zone_sets;

	if (m->cluster->nlabeled < 2)
		return;
	VEC_EACH(w, &m->workloads) {
		if (!is_sharded_set(w))
			continue;
		*end = read_set(m, w);
		(*end)->zone = only_zone_of(m, w);
		end = &(*end)->next;
	}
	for (struct zone_set *set = m->zone_sets; set; set = set->next)
		if (!set->w->zone_set && set->zone != NO_ZONE)
			join_later_sets(m, set);
}

/* ---- findings ---- */

const char *advice_for_zone_sets(const struct manifests *m, const struct pool_group *group,
                                 enum failure_level level)
{
	if (level == FAILURE_OF_HOST)
		return "give each of them a required podAntiAffinity to all of their pods, for " HOST_LABEL;
	if (count_zones_of_sets(group) >= ZONES_TO_SURVIVE_ONE)
		return "give each zone the same number of pods";
	return m->cluster->nlabeled < ZONES_TO_SURVIVE_ONE ?
	           "add nodes and a StatefulSet in a third zone" :
	           "run a StatefulSet of the same size in each of three zones";
}

/* Returns whether one failure can take several pods that have shards. */
static bool may_lose_several(const struct pool_group *group, enum failure_level level)
{
	SHARD_SETS_EACH(set, group)
	SHARD_SETS_EACH(other, group)
	if (other == set ? set->w->result.worst[level] > 1 : other->zone == set->zone)
		return true;
	return false;
}

/* Returns a set with shards if these are all in one zone, as beside masters in other zones. */
static const struct zone_set *find_gathered_shards(const struct pool_group *group)
{
	const struct zone_set *last = NULL;

	SHARD_SETS_EACH(set, group)
	{
		if (last && last->zone != set->zone)
			return NULL;
		last = set;
	}
	return last;
}

static void report_gathered_shards(struct manifests *m, struct workload *w)
{
	struct diag *d = add_manifest_finding(m, w, "FL601", failure_severity(m, w), w->replicas_pos,
	                                      MSG_WORKLOAD_MAY_FAIL, w->result.name, "zone");

	w->result.found[FINDING_ZONE] = true;
	add_why(m, d, "its masters are in several zones, but all of its data is in one");
	set_advice(m, w, d, "add a StatefulSet with the same roles in another zone");
}

void check_zone_sets(struct manifests *m, const struct pool_group *group, enum failure_level level)
{
	const struct zone_set *gathered = find_gathered_shards(group);
	const struct workload *first = group->first;

	if (gathered && level == FAILURE_OF_ZONE) {
		report_gathered_shards(m, gathered->w);
		return;
	}
	for (const struct workload *w = first; w; w = w->next_pool)
		if (w->is_zone_aware)
			return;
	if (!may_lose_several(group, level))
		return;
	const struct zone_doubt doubt = first->zone_set->product->find_doubt(m, group);

	if (!doubt.why)
		return;
	struct diag *d = add_manifest_finding(m, first, "FL430", SEVERITY_WARNING, first->pos,
	                                      MSG_ZONES_UNKNOWN_TO_PRODUCT, group->name,
	                                      level == FAILURE_OF_ZONE ? "zone" : "node");

	add_why(m, d, "%s", doubt.why);
	set_advice(m, first, d, doubt.fix);
	d->alternative =
		"if it already keeps them apart, set the annotation faultline/zone-aware: \"true\"";
}
