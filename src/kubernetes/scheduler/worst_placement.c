/* worst_placement - the worst placement of a workload, from a cache, a search or upper limits */
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/strbuf.h"
#include "kubernetes/scheduler/worst_placement_p.h"

/* The most pods of the example in one domain. */
static uint32_t most_shown(const struct cluster *c, const uint32_t *pods, enum failure_level level)
{
	uint32_t *in_domain = xcalloc(c->nodes.len + 1, sizeof(*in_domain)), most = 0;

	for (size_t i = 0; i < c->nodes.len; i++) {
		size_t domain = domain_of_node(c, i, level);

		in_domain[domain] += pods[i];
		most = in_domain[domain] > most ? in_domain[domain] : most;
	}
	free(in_domain);
	return most;
}

/* ---- known answers ---- */

static struct worst_placement_result copy_result(const struct placement_question *q,
                                                 const struct worst_placement_result *result)
{
	size_t n = q->cluster->nodes.len + 1;
	struct worst_placement_result copy = *result;

	copy.pods = xcalloc(n, sizeof(*copy.pods));
	memcpy(copy.pods, result->pods, n * sizeof(*copy.pods));
	return copy;
}

void placement_cache_release(struct placement_cache *cache)
{
	VEC_EACH(c, &cache->all)
		free_all(c->question, c->result.pods);
	vec_free(&cache->all);
	vec_free(&cache->crowded);
	table_release(&cache->index);
	vec_free(&cache->held);
	table_release(&cache->held_index);
}

/* Searches unless it is known that there are too many placements. */
static bool search_unless_crowded(const struct placement_question *q,
                                  const struct pod_filter *filter, enum failure_level level,
                                  struct worst_placement_result *ret)
{
	uint32_t crowded = UINT32_MAX;

	if (!q->cache || q->volumes_first)
		return search_placements(q, filter, level, ret, &crowded);
	VEC_EACH(c, &q->cache->crowded)
		if (q->replicas >= c->replicas && c->filter == filter->hash)
			return false;
	bool found = search_placements(q, filter, level, ret, &crowded);
	if (crowded != UINT32_MAX)
		vec_push(&q->cache->crowded, (struct crowded_rules){filter->hash, crowded});
	return found;
}

/* ---- the answer ---- */

static void answer_question(const struct placement_question *q, const struct pod_filter *filter,
                            enum failure_level level, struct worst_placement_result *ret)
{
	size_t n = q->cluster->nodes.len + 1;
	struct worst_placement_result searched = {.pods = xcalloc(n, sizeof(*searched.pods))};

	*ret = (struct worst_placement_result){.pods = xcalloc(n, sizeof(*ret->pods))};
	limit_placements(q, filter, level, ret);
	/* without rules, all pods can be on one node, and the limits are exact */
	if ((filter->nrules || q->volumes_first) && !(q->accepts_limits && ret->exact) &&
	    search_unless_crowded(q, filter, level, &searched)) {
		searched.stuck |= ret->stuck;
		free(ret->pods);
		*ret = searched;
		ret->exact = true;
		ret->shown = most_shown(q->cluster, ret->pods, level) == ret->worst[level];
	} else {
		free(searched.pods);
	}
}

void find_worst_placement(const struct placement_question *q, enum failure_level level,
                          struct worst_placement_result *ret)
{
	CLEANUP(sb_release) struct strbuf question = {0};
	const struct pod_filter *filter = filter_of_rules(q->cluster, q->rules);

	if (!q->cache) {
		answer_question(q, filter, level, ret);
		return;
	}
	/* Adds everything that the answer depends on. */
	const uint32_t numbers[] = {q->replicas, q->needs, q->surge, q->unavailable, q->volumes,
	                            q->volumes_first, q->keeps_old_pods, q->accepts_limits, level};

	sb_addn(&question, (const char *)numbers, sizeof(numbers));
	sb_addn(&question, (const char *)&filter->hash, sizeof(filter->hash));
	uint64_t hash = hash_bytes(sb_text(&question), question.len);
	TABLE_EACH(at, &q->cache->index, hash) {
		const struct cached_placement *c = &q->cache->all.at[table_value(&q->cache->index, at)];

		if (c->len == question.len && !memcmp(c->question, sb_text(&question), c->len)) {
			*ret = copy_result(q, &c->result);
			return;
		}
	}
	answer_question(q, filter, level, ret);
	table_add(&q->cache->index, hash, (uint32_t)q->cache->all.len);
	vec_push(&q->cache->all, (struct cached_placement){
		xstrndup(sb_text(&question), question.len), question.len, copy_result(q, ret),
	});
}

/* ---- scaling down ---- */

/* Keeps `n` pods of a placement: as many as possible in its fullest domain of the level. */
static void keep_fullest(const struct cluster *c, uint32_t *pods, uint32_t n,
                         enum failure_level level)
{
	CLEANUP(free_pointer) uint32_t *in_domain = xcalloc(c->nodes.len + 1, sizeof(*in_domain));
	size_t fullest = 0;

	for (size_t i = 0; i < c->nodes.len; i++) {
		size_t domain = domain_of_node(c, i, level);

		in_domain[domain] += pods[i];
		if (in_domain[domain] > in_domain[fullest])
			fullest = domain;
	}
	uint32_t inside = in_domain[fullest] < n ? in_domain[fullest] : n, outside = n - inside;
	for (size_t i = 0; i < c->nodes.len; i++) {
		uint32_t *left = domain_of_node(c, i, level) == fullest ? &inside : &outside;

		pods[i] = pods[i] < *left ? pods[i] : *left;
		*left -= pods[i];
	}
}

void add_scale_down(const struct placement_question *q, const struct placement_question *peak,
                    enum failure_level level, struct worst_placement_result *result)
{
	struct worst_placement_result at_peak;

	find_worst_placement(peak, level, &at_peak);
	keep_fullest(q->cluster, at_peak.pods, q->replicas, level);
	for (enum failure_level l = 0; l < FAILURE_LEVELS; l++) {
		uint32_t worst = at_peak.worst[l] < q->replicas ? at_peak.worst[l] : q->replicas;

		if (worst <= result->worst[l])
			continue;
		bool is_shown = most_shown(q->cluster, at_peak.pods, l) == worst;
		result->worst[l] = worst;
		result->exact &= at_peak.exact || is_shown;
		result->scaled_down[l] = !result->fails[l] && q->replicas - worst < q->needs;
		result->fails[l] |= result->scaled_down[l];
		if (l == level) {
			memcpy(result->pods, at_peak.pods, q->cluster->nodes.len * sizeof(*result->pods));
			result->shown = is_shown;
		}
	}
	free(at_peak.pods);
}

/* ---- a whole zone leaves ---- */

static bool gathers_without(const struct placement_question *q, uint32_t zone)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct pod_filter *filter = filter_without_zone(q->cluster, q->rules, zone, &arena);
	CLEANUP(free_pointer) uint32_t *limits = first_domain_limits(q, filter, FAILURE_OF_ZONE);

	for (uint32_t i = 0; i < filter->nzones; i++)
		if (q->replicas - limits[i] < q->needs)
			return true;
	return false;
}

/* It makes no difference to a zone which other one is gone, so two of them are enough to try. */
bool gathers_without_zone(const struct placement_question *q)
{
	uint32_t tried = NO_DOMAIN;

	VEC_EACH(node, &q->cluster->nodes) {
		if (node->zone == tried || !q->cluster->zones.at[node->zone] ||
		    !node_is_open(q->rules, node))
			continue;
		if (gathers_without(q, node->zone))
			return true;
		if (tried != NO_DOMAIN)
			break;
		tried = node->zone;
	}
	return false;
}
