/*
 * kubernetes_budgets - finds the drains that disruption budgets hold up
 *
 * The rules are those of the eviction API of Kubernetes 1.34. The lab compares them with it.
 */
#include "import/readers/kubernetes_budgets_p.h"

#include <inttypes.h>

#include "base/messages.h"

#define BUDGETS_COMMAND "kubectl get poddisruptionbudgets -A"
#define MAX_BUDGETS 10000u
#define MAX_COMPARISONS 500000000u /* of labels with selectors, for all budgets */

struct kube_budget {
	struct reader *r;
	struct slice name, space, owner, where;
	struct selector selector;     /* in the arena of the inventory */
	uint64_t selector_size;       /* its expressions and their values */
	bool always_evicts_unhealthy;
	bool has_status;
	uint64_t allowed, healthy, desired, expected; /* as in its status */
	VEC(uint32_t) pods;           /* those for which it is the first budget */
	uint32_t selected, seen_healthy;
};

static uint64_t hash_name(struct slice space, struct slice name)
{
	return hash_mix(slice_hash(space)) + slice_hash(name);
}

static uint64_t smaller(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

/* ---- what readers add ---- */

uint32_t kube_add_pod(struct kube_budgets *b, struct kube_pod pod)
{
	uint32_t number =
		table_find_or_add(&b->pod_index, hash_name(pod.space, pod.name), (uint32_t)b->pods.len);

	pod.budgets[0] = pod.budgets[1] = NOTHING;
	if (number == b->pods.len)
		vec_push(&b->pods, pod);
	b->pods.at[number].is_healthy &= pod.is_healthy;
	return number;
}

static void read_match_labels(struct jr *j, void *target)
{
	struct kube_budget *budget = target;
	struct arena *arena = &budget->r->inv->arena;

	for (unsigned in = jr_enter(j, JR_OBJECT); jr_more(j, in);) {
		const char *key = slice_copy(arena, j->key), *value = slice_copy(arena, jr_text(j));

		budget->selector.first = match_expression_equality(arena, key, value,
		                                                   budget->selector.first);
		budget->selector_size++;
	}
}

static void read_expression(struct jr *j, void *target)
{
	struct kube_budget *budget = target;
	struct arena *arena = &budget->r->inv->arena;
	struct slice where = j->token, key = {0}, operator = {0};
	CLEANUP(vec_release) slice_list listed = {0};

	jr_read(j, NULL, {"key", .text = &key}, {"operator", .text = &operator},
	        {"values[]", .texts = &listed});
	if (!slice_is_any(operator, listed.len ? "In|NotIn" : "Exists|DoesNotExist"))
		jr_fail(j, where, "a selector needs In or NotIn with values, or Exists or DoesNotExist");
	const char **values = arena_alloc(arena, (listed.len + 1) * sizeof(*values));
	for (size_t i = 0; i < listed.len; i++)
		values[i] = slice_copy(arena, listed.at[i]);
	const struct match_expression e = {
		.key = slice_copy(arena, key),
		.operator= match_operator_named(slice_copy(arena, operator)),
		.values = values,
		.next = budget->selector.first,
	};
	budget->selector.first = arena_copy(arena, &e, sizeof(e));
	budget->selector_size += listed.len + 1;
}

static void read_selector(struct jr *j, void *target)
{
	struct kube_budget *budget = target;

	budget->selector.missing = j->event != JR_OBJECT;
	jr_read(j, budget, {"matchExpressions[]", .call = read_expression},
	        {"matchLabels", .call = read_match_labels});
}

static void read_fields(struct jr *j, struct kube_budget *budget)
{
	uint64_t generation = 0, observed = 0, allowed = UINT64_MAX;
	struct slice policy = {0};

	jr_read(j, budget, {"metadata.generation", .number = &generation},
	        {"metadata.name", .text = &budget->name},
	        {"metadata.ownerReferences[].name", .text = &budget->owner},
	        {"metadata.namespace", .text = &budget->space}, {"spec.selector", .call = read_selector},
	        {"spec.unhealthyPodEvictionPolicy", .text = &policy},
	        {"status.currentHealthy", .number = &budget->healthy},
	        {"status.desiredHealthy", .number = &budget->desired},
	        {"status.disruptionsAllowed", .number = &allowed},
	        {"status.expectedPods", .number = &budget->expected},
	        {"status.observedGeneration", .number = &observed});
	budget->always_evicts_unhealthy = slice_is(policy, "AlwaysAllow");
	budget->has_status = allowed != UINT64_MAX;
	/* nothing is evicted until the controller has seen the last change of a budget */
	budget->allowed = budget->has_status && observed >= generation ? allowed : 0;
}

static void free_budget(struct kube_budget *budget)
{
	free_all(budget->pods.at, budget);
}

void kube_read_budget(struct kube_budgets *b, struct reader *r, struct jr *json, struct slice where)
{
	struct kube_budget *budget = xcalloc(1, sizeof(*budget));
	struct jr j;

	*budget = (struct kube_budget){.r = r, .where = where, .selector.missing = true};
	jr_reopen(json, where, &j);
	read_fields(&j, budget);
	if (j.fault)
		jr_fail(json, where, j.fault);
	uint32_t number =
		table_find_or_add(&b->index, hash_name(budget->space, budget->name), (uint32_t)b->all.len);

	if (number == b->all.len) {
		vec_push(&b->all, budget);
		return;
	}
	/* of two exports of a budget, the stricter one counts */
	if (budget->allowed < b->all.at[number]->allowed) {
		free_budget(b->all.at[number]);
		b->all.at[number] = budget;
	} else {
		free_budget(budget);
	}
}

void kube_budgets_release(struct kube_budgets *b)
{
	VEC_EACH(budget, &b->all)
		free_budget(*budget);
	free_all(b->all.at, b->pods.at);
	table_release(&b->pod_index);
	table_release(&b->index);
}

/* ---- selectors ---- */

const struct label *kube_read_labels(struct slice json, struct arena *arena)
{
	const struct label *labels = NULL;
	struct jr j;

	if (!json.len)
		return NULL;
	jr_init(&j, json, arena);
	jr_next(&j);
	for (unsigned in = jr_enter(&j, JR_OBJECT); jr_more(&j, in);) {
		const char *key = slice_copy(arena, j.key);

		labels = label_new(arena, key, slice_copy(arena, jr_text(&j)), labels);
	}
	return labels;
}

static uint64_t count_labels(const struct label *labels)
{
	uint64_t n = 0;

	for (; labels; labels = labels->next)
		n++;
	return n;
}

/* Adds the number of its comparisons to `work`. */
static bool selects(const struct kube_budget *budget, const struct label *labels, uint64_t nlabels,
                    uint64_t *work)
{
	*work += 1 + budget->selector_size * (nlabels + 1);
	return *work <= MAX_COMPARISONS && selector_matches(&budget->selector, labels);
}

static void add_to_budget(struct kube_budgets *b, uint32_t number, struct kube_pod *pod)
{
	struct kube_budget *budget = b->all.at[number];

	budget->selected++;
	budget->seen_healthy += pod->is_healthy;
	if (pod->budgets[0] == NOTHING) {
		pod->budgets[0] = number;
		vec_push(&budget->pods, (uint32_t)(pod - b->pods.at));
	} else if (pod->budgets[1] == NOTHING) {
		pod->budgets[1] = number;
	}
}

/* Returns false if there are too many budgets or labels. */
static bool match_pods(struct kube_budgets *b)
{
	CLEANUP(table_release) struct table by_space = {0};
	uint64_t work = 0;

	if (b->all.len > MAX_BUDGETS)
		return false;
	for (uint32_t i = 0; i < b->all.len; i++)
		table_add(&by_space, slice_hash(b->all.at[i]->space), i);
	VEC_EACH(pod, &b->pods) {
		if (pod->node == NOTHING || table_first(&by_space, slice_hash(pod->space)) == TABLE_END)
			continue;
		CLEANUP(arena_release) struct arena arena = {0};
		const struct label *labels = kube_read_labels(pod->labels, &arena);
		const uint64_t nlabels = count_labels(labels);

		TABLE_EACH(at, &by_space, slice_hash(pod->space)) {
			uint32_t number = table_value(&by_space, at);

			if (slice_equal(b->all.at[number]->space, pod->space) &&
			    selects(b->all.at[number], labels, nlabels, &work))
				add_to_budget(b, number, pod);
			if (work > MAX_COMPARISONS)
				return false;
		}
	}
	return true;
}

/* ---- what budgets permit ---- */

/* The pods can have been exported later than their budget, and show that some have failed since. */
static void correct_status(struct kube_budget *budget)
{
	if (budget->seen_healthy >= budget->healthy)
		return;
	budget->allowed -= smaller(budget->allowed, budget->healthy - budget->seen_healthy);
	budget->healthy = budget->seen_healthy;
}

static bool needs_permission(const struct kube_budget *budget, const struct kube_pod *pod)
{
	bool is_intact = budget->desired && budget->healthy >= budget->desired;

	return pod->asks_budget && (pod->is_healthy || !(budget->always_evicts_unhealthy || is_intact));
}

/* Adds an unknown that has no machines yet. `text` is all of its text. */
static struct found_unknown *add_budget_unknown(const struct kube_budget *budget, const char *id,
                                                enum interpretation interpretation,
                                                struct slice text)
{
	const struct unknown_form form = {
		.id = inv_printf(budget->r, "%s-%.*s.%.*s", id, SLICE_ARGS(budget->name),
		                 SLICE_ARGS(budget->space)).at,
		.interpretation = interpretation, .text = "{detail}", .run = BUDGETS_COMMAND, .message = "",
	};

	return inv_add_unknown_once(budget->r, budget->where, &form, text);
}

static struct slice describe_limit(const struct kube_budget *budget)
{
	struct reader *r = budget->r;
	const char *name = inv_printf(r, "the disruption budget %.*s/%.*s", SLICE_ARGS(budget->space),
	                              SLICE_ARGS(budget->name)).at;

	if (!budget->has_status)
		return inv_printf(r, "the exports lack the status of %s", name);
	if (budget->allowed)
		return inv_printf(r, "%s permits only %" PRIu64 " eviction%s at a time", name,
		                  budget->allowed, budget->allowed > 1 ? "s" : "");
	if (!budget->desired || budget->healthy > budget->desired)
		return inv_printf(r, "%s permits no eviction", name);
	return inv_printf(r, "%s permits no eviction (%" PRIu64 " ready, needs %" PRIu64 ")", name,
	                  budget->healthy, budget->desired);
}

static void state_limit(const struct kube_budgets *b, const struct kube_budget *budget)
{
	CLEANUP(vec_release) VEC(uint32_t) nodes = {0};
	/* if it lacks pods already, new ones may not start either */
	bool is_movable = budget->healthy >= budget->expected;

	VEC_EACH(number, &budget->pods) {
		const struct kube_pod *pod = &b->pods.at[*number];

		if (pod->budgets[1] != NOTHING || !needs_permission(budget, pod))
			continue;
		vec_push(&nodes, pod->node);
		is_movable &= pod->is_movable;
	}
	if (nodes.len <= budget->allowed)
		return;
	struct found_unknown *u = add_budget_unknown(
		budget, "budget", budget->has_status ? INTERPRET_BUDGET : INTERPRET_MORE, describe_limit(budget));

	u->spare = (uint32_t)budget->allowed;
	u->is_movable = is_movable && u->spare;
	vec_append_all(&u->machines, &nodes);
}

/* The API refuses to evict a pod that several budgets select, whatever they permit. */
static void state_overlap(const struct kube_budgets *b, const struct kube_budget *budget)
{
	CLEANUP(table_release) struct table unknowns = {0}; /* by the other budget */
	struct inventory *inv = budget->r->inv;

	VEC_EACH(number, &budget->pods) {
		const struct kube_pod *pod = &b->pods.at[*number];

		if (pod->budgets[1] == NOTHING || !pod->asks_budget)
			continue;
		uint32_t at = table_find_or_add(&unknowns, pod->budgets[1], (uint32_t)inv->unknowns.len);

		if (at == inv->unknowns.len)
			add_budget_unknown(budget, "budgets", INTERPRET_BUDGET, inv_printf(budget->r,
				"the disruption budgets %.*s/%.*s and %.*s select the same pods, which forbids to evict them",
				SLICE_ARGS(budget->space), SLICE_ARGS(budget->name),
				SLICE_ARGS(b->all.at[pod->budgets[1]]->name)));
		vec_push(&inv->unknowns.at[at].machines, pod->node);
	}
}

void kube_match_budgets(struct kube_budgets *b)
{
	static const struct unknown_form too_many = {
		"budgets", INTERPRET_MORE, MSG_KUBERNETES_TOO_MANY,
		.fix = "export fewer namespaces",
	};

	if (!b->all.len)
		return;
	if (!match_pods(b)) {
		inv_add_unknown(b->all.at[0]->r, b->all.at[0]->where, &too_many);
		return;
	}
	VEC_EACH(budget, &b->all)
		correct_status(*budget);
}

/* An operator owns its budgets, or names them as the owner of the pod. */
static bool is_of_owner(const struct kube_budget *budget, const struct kube_pod *pod)
{
	return pod->keeper == KEPT_BY_OPERATOR &&
	       (slice_equal(budget->owner, pod->owner) || slice_equal(budget->name, pod->owner));
}

bool kube_lift_budget(struct kube_budgets *b, uint32_t number, uint32_t like)
{
	struct kube_pod *pod = &b->pods.at[number];

	if (pod->budgets[0] == NOTHING)
		return true;
	struct kube_budget *own = b->all.at[pod->budgets[0]];

	if (pod->budgets[1] != NOTHING || !is_of_owner(own, pod))
		return false;
	VEC_KEEP(other, &own->pods, *other != number);
	pod->budgets[0] = like == NOTHING ? NOTHING : b->pods.at[like].budgets[0];
	if (pod->budgets[0] != NOTHING)
		vec_push(&b->all.at[pod->budgets[0]]->pods, number);
	return true;
}

void kube_state_budgets(const struct kube_budgets *b)
{
	VEC_EACH(budget, &b->all) {
		state_limit(b, *budget);
		state_overlap(b, *budget);
	}
}

struct kube_allowance kube_allowance_of(const struct kube_budgets *b, uint32_t number)
{
	const struct kube_pod *pod = &b->pods.at[number];

	if (pod->budgets[0] == NOTHING || pod->budgets[1] != NOTHING ||
	    !b->all.at[pod->budgets[0]]->has_status)
		return (struct kube_allowance){.budget = NOTHING};
	const struct kube_budget *budget = b->all.at[pod->budgets[0]];

	return (struct kube_allowance){
		.budget = pod->budgets[0], .pods = budget->selected,
		.evictions = (uint32_t)smaller(budget->allowed, budget->selected),
	};
}
