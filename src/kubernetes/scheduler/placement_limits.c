/*
 * placement_limits - upper limits for the pods in one domain, without a search
 *
 * The limit of a spread constraint follows from the worst order in which pods can be placed. Each
 * limit is reached or too high, never too low. One placement is made as an example.
 */
#include <string.h>

#include "kubernetes/scheduler/worst_placement_p.h"

#define MAX_PLACED 10000u /* pods in an example */

struct limiting {
	const struct placement_question *q;
	const struct pod_filter *f;
	uint32_t *next_in_zone; /* [node]; ends with NO_DOMAIN */
	uint32_t *first_in_zone;
	uint32_t *known;        /* [rule]: domains that count */
	uint32_t *single;       /* [rule]: a domain with only one node, NO_DOMAIN, or SEVERAL */
	uint32_t *seen;         /* [domain]: the last zone or node that was counted for it, plus one */
};

#define SEVERAL (UINT32_MAX - 1)
#define NO_SINGLE_DOMAIN (UINT32_MAX - 2)

static uint32_t smaller(uint32_t a, uint32_t b)
{
	return a < b ? a : b;
}

/* ---- what is known of the rules ---- */

static void describe_domains(struct limiting *l, uint32_t rule_number)
{
	const struct filter_rule *rule = &l->f->rules[rule_number];
	CLEANUP(free_pointer) uint32_t *nodes = xcalloc(rule->ndomains + 1, sizeof(*nodes));

	l->single[rule_number] = NO_DOMAIN;
	for (uint32_t i = 0; i < l->f->nnodes; i++)
		if (rule->domain[i] != NO_DOMAIN)
			nodes[rule->domain[i]]++;
	for (uint32_t d = 0; d < rule->ndomains; d++) {
		l->known[rule_number] += nodes[d] > 0;
		if (nodes[d] == 1)
			l->single[rule_number] = l->single[rule_number] == NO_DOMAIN ? d : SEVERAL;
	}
}

static struct limiting limiting_new(const struct placement_question *q, const struct pod_filter *f)
{
	struct limiting l = {
		.q = q, .f = f, .next_in_zone = xcalloc(f->nnodes + 1, sizeof(uint32_t)),
		.first_in_zone = xcalloc(f->nzones + 1, sizeof(uint32_t)),
		.known = xcalloc(f->nrules + 1, sizeof(uint32_t)),
		.single = xcalloc(f->nrules + 1, sizeof(uint32_t)),
		.seen = xcalloc(f->ndomains + 1, sizeof(uint32_t)),
	};

	memset(l.first_in_zone, 0xff, f->nzones * sizeof(uint32_t));
	for (uint32_t i = f->nnodes; i--;) {
		l.next_in_zone[i] = l.first_in_zone[f->zone[i]];
		l.first_in_zone[f->zone[i]] = i;
	}
	for (uint32_t i = 0; i < f->nrules; i++)
		describe_domains(&l, i);
	return l;
}

static void limiting_free(struct limiting *l)
{
	free_all(l->next_in_zone, l->first_in_zone, l->known, l->single, l->seen);
}

/* ---- limits ---- */

/* The most pods in one of `domains` domains while `pods` exist at once. */
static uint32_t spread_limit(const struct filter_rule *rule, uint32_t replicas, uint32_t domains,
                             uint32_t pods)
{
	uint64_t skew = rule->max_skew, level;

	if (domains < rule->min_domains || replicas <= skew)
		return smaller(replicas, rule->max_skew);
	level = ((uint64_t)pods + (domains - 1) * skew) / domains;
	return smaller(replicas, (uint32_t)(level > skew ? level : skew));
}

/*
 * The limit for one domain of a rule. Later, pods of a rolling update count, too, and a domain with
 * one node doesn't count while that node is gone. `own`: the domain itself.
 */
static uint32_t domain_limit(const struct limiting *l, uint32_t rule_number, uint32_t own,
                             bool later)
{
	const struct filter_rule *rule = &l->f->rules[rule_number];
	uint32_t replicas = l->q->replicas, known = l->known[rule_number];
	uint32_t surge = later && !rule->per_revision ? l->q->surge : 0, limit, without;

	limit = spread_limit(rule, replicas, known, replicas + surge + rule->others);
	if (!later || known < 2 || l->single[rule_number] == NO_DOMAIN || l->single[rule_number] == own)
		return limit;
	without = spread_limit(rule, replicas, known - 1, replicas + rule->others);
	return without > limit ? without : limit;
}

/* The limit of a rule for some nodes: those from `first` on in a zone, or `first` alone. */
static uint32_t rule_limit(struct limiting *l, uint32_t rule_number, uint32_t first, bool zone,
                           bool later)
{
	const struct filter_rule *rule = &l->f->rules[rule_number];
	uint32_t domains = 0, mark = first + 1, own = NO_DOMAIN;

	for (uint32_t i = first; i != NO_DOMAIN; i = zone ? l->next_in_zone[i] : NO_DOMAIN) {
		if (!l->f->usable[i])
			continue;
		if (rule->domain[i] == NO_DOMAIN)
			return l->q->replicas; /* a node that anti-affinity never excludes */
		own = rule->domain[i];
		domains += l->seen[rule->first + own] != mark;
		l->seen[rule->first + own] = mark;
	}
	if (rule->kind == RULE_TOGETHER || own == NO_DOMAIN)
		return l->q->replicas;
	if (domains > 1)
		own = NO_SINGLE_DOMAIN;
	uint64_t limit = rule->kind == RULE_APART ? 1 : domain_limit(l, rule_number, own, later);
	limit *= domains;
	return limit < l->q->replicas ? (uint32_t)limit : l->q->replicas;
}

static uint32_t limit_of(struct limiting *l, uint32_t first, bool zone, bool later)
{
	uint32_t limit = 0;

	for (uint32_t i = first; i != NO_DOMAIN; i = zone ? l->next_in_zone[i] : NO_DOMAIN)
		limit = l->f->usable[i] ? l->q->replicas : limit;
	for (uint32_t i = 0; i < l->f->nrules && limit; i++)
		limit = smaller(limit, rule_limit(l, i, first, zone, later));
	return limit;
}

/* The first node of a zone, or the node itself. */
static uint32_t first_node(const struct limiting *l, enum failure_level level, uint32_t domain)
{
	return level == FAILURE_OF_ZONE ? l->first_in_zone[domain] : domain;
}

static uint32_t *limits_of(struct limiting *l, enum failure_level level, bool later)
{
	bool zone = level == FAILURE_OF_ZONE;
	uint32_t n = zone ? l->f->nzones : l->f->nnodes, *limits = xcalloc(n + 1, sizeof(*limits));

	memset(l->seen, 0, l->f->ndomains * sizeof(*l->seen));
	for (uint32_t i = 0; i < n; i++)
		limits[i] = limit_of(l, first_node(l, level, i), zone, later);
	return limits;
}

/* Returns the largest limit of any domain of a level, and the first node of that domain. */
static uint32_t largest_limit(struct limiting *l, enum failure_level level, bool later,
                              uint32_t *ret_node)
{
	uint32_t n = level == FAILURE_OF_ZONE ? l->f->nzones : l->f->nnodes, largest = 0;
	CLEANUP(free_pointer) uint32_t *limits = limits_of(l, level, later);

	*ret_node = 0;
	for (uint32_t i = 0; i < n; i++)
		if (limits[i] > largest) {
			largest = limits[i];
			*ret_node = first_node(l, level, i);
		}
	return largest;
}

uint32_t *domain_limits(const struct placement_question *q, const struct pod_filter *filter,
                        enum failure_level level)
{
	struct limiting l = limiting_new(q, filter);
	uint32_t *limits = limits_of(&l, level, true);

	limiting_free(&l);
	return limits;
}

uint32_t *first_domain_limits(const struct placement_question *q, const struct pod_filter *filter,
                              enum failure_level level)
{
	struct limiting l = limiting_new(q, filter);
	uint32_t *limits = limits_of(&l, level, false);

	limiting_free(&l);
	return limits;
}

/* ---- an example ---- */

/* The accepting node that comes first: `target`, then its zone, then the emptiest one. */
static uint32_t choose_node(const struct pod_filter *f, const struct domain_counts *counts,
                            const struct node_pods *pods, uint32_t target)
{
	uint32_t best = NO_DOMAIN, best_cost = UINT32_MAX;

	for (uint32_t i = 0; i < f->nnodes; i++) {
		uint32_t cost = i == target                   ? 0 :
		                f->zone[i] == f->zone[target] ? 1 :
		                                                2u + pods[i].old;

		if (cost < best_cost && node_accepts(f, counts, pods, i, REVISION_OLD)) {
			best = i;
			best_cost = cost;
		}
	}
	return best;
}

static bool can_be_closed(const struct pod_filter *f, const struct domain_counts *counts,
                          const struct node_pods *pods)
{
	for (uint32_t i = 0; i < f->nrules; i++)
		if (others_can_close_spread(f, counts, pods, NULL, i))
			return true;
	return false;
}

/*
 * Fills the domain of `target` as far as the rules permit. Returns how many pods were placed.
 * Lowers `fewest` to the number at which pods of other workloads can keep out the next one.
 */
static uint32_t place_example(const struct limiting *l, uint32_t target, uint32_t *ret_pods,
                              uint32_t *fewest)
{
	const struct pod_filter *f = l->f;
	CLEANUP(free_pointer) struct node_pods *pods = xcalloc(f->nnodes + 1, sizeof(*pods));
	struct domain_counts counts = domain_counts_new(f);
	uint32_t placed = 0, node = 0;

	count_pods(f, pods, &counts);
	for (; placed < l->q->replicas && placed < MAX_PLACED; placed++) {
		node = choose_node(f, &counts, pods, target);
		if (node == NO_DOMAIN || work_spend(l->q->work_limit, 1 + f->nnodes / 64))
			break;
		if (placed < *fewest && can_be_closed(f, &counts, pods))
			*fewest = placed;
		pods[node].old++;
		count_new_pod(f, node, &counts);
	}
	for (uint32_t i = 0; i < f->nnodes; i++)
		ret_pods[i] = pods[i].old;
	domain_counts_free(&counts);
	return placed;
}

/* Whether an update of the example needs more new pods beside the old ones than nodes accept. */
static bool is_example_stuck(const struct limiting *l, const uint32_t *old)
{
	const struct placement_question *q = l->q;
	const struct pod_filter *f = l->f;

	if (!q->surge || q->unavailable || !f->nrules)
		return false;
	CLEANUP(free_pointer) struct node_pods *pods = xcalloc(f->nnodes + 1, sizeof(*pods));
	struct domain_counts counts = domain_counts_new(f);
	uint32_t missing = q->keeps_old_pods ? smaller(q->replicas, MAX_PLACED) : 1;

	for (uint32_t i = 0; i < f->nnodes; i++)
		pods[i].old = (uint16_t)old[i];
	for (; missing && !work_spend(q->work_limit, 1 + f->nnodes / 16); missing--) {
		uint32_t node = 0;

		count_pods(f, pods, &counts);
		while (node < f->nnodes && !node_accepts(f, &counts, pods, node, REVISION_NEW))
			node++;
		if (node == f->nnodes)
			break;
		pods[node].new++;
	}
	domain_counts_free(&counts);
	return missing > 0;
}

/* The most pods of the example in one domain, by level. */
static void measure_example(const struct limiting *l, const uint32_t *pods,
                            uint32_t ret[FAILURE_LEVELS])
{
	for (uint32_t z = 0; z < l->f->nzones; z++) {
		uint32_t in_zone = 0;

		for (uint32_t i = l->first_in_zone[z]; i != NO_DOMAIN; i = l->next_in_zone[i]) {
			in_zone += pods[i];
			ret[FAILURE_OF_HOST] = pods[i] > ret[FAILURE_OF_HOST] ? pods[i] : ret[FAILURE_OF_HOST];
		}
		ret[FAILURE_OF_ZONE] = in_zone > ret[FAILURE_OF_ZONE] ? in_zone : ret[FAILURE_OF_ZONE];
	}
}

void limit_placements(const struct placement_question *q, const struct pod_filter *filter,
                      enum failure_level level, struct worst_placement_result *ret)
{
	struct limiting l = limiting_new(q, filter);
	uint32_t node, target = 0, placed, shown[FAILURE_LEVELS] = {0};

	for (enum failure_level i = 0; i < FAILURE_LEVELS; i++) {
		ret->first[i] = largest_limit(&l, i, false, &node);
		ret->worst[i] = largest_limit(&l, i, true, &node);
		target = i == level ? node : target;
	}
	ret->fewest = q->replicas;
	placed = place_example(&l, target, ret->pods, &ret->fewest);
	measure_example(&l, ret->pods, shown);
	ret->pending = placed < q->replicas && placed < MAX_PLACED;
	if (placed < MAX_PLACED)
		ret->fewest = smaller(ret->fewest, placed);
	/* Pods of other workloads can be in so many domains that fewer pods start. */
	for (uint32_t i = 0; i < l.f->nrules; i++) {
		const struct filter_rule *rule = &l.f->rules[i];
		uint32_t left = l.known[i] > rule->others ? l.known[i] - rule->others : 0;

		if (rule->kind == RULE_APART && rule->others && left < ret->fewest)
			ret->fewest = left;
	}
	ret->pending |= ret->fewest < l.q->replicas;
	ret->stuck = placed == q->replicas && is_example_stuck(&l, ret->pods);
	ret->exact = true;
	for (enum failure_level i = 0; i < FAILURE_LEVELS; i++) {
		ret->exact &= shown[i] == ret->worst[i];
		ret->fails[i] = q->replicas - ret->worst[i] < q->needs ||
		                (ret->pending && placed >= q->needs && placed - shown[i] < q->needs);
	}
	ret->shown = shown[level] == ret->worst[level];
	limiting_free(&l);
}
