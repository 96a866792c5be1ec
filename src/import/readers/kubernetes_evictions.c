/* kubernetes_evictions - what a drain does to pods that are members of no service */
#include <string.h>

#include "import/readers/kubernetes_p.h"

typedef VEC(const struct kube_pod *) pod_list;

static const char *name_of_workload(const struct kube_pod *pod)
{
	return inv_printf(pod->r, "%.*s.%.*s", SLICE_ARGS(pod->workload), SLICE_ARGS(pod->space)).at;
}

void kube_add_drain_fact(struct reader *r, uint32_t node, enum drain_fact fact, const char *name)
{
	vec_push(&r->inv->drain_facts, (struct found_drain_fact){fact, node, name});
}

/* Adds an unknown that has no machines yet. `text` is all of its text. */
static struct found_unknown *add_eviction(const struct kube_pod *pod, struct slice text,
                                          const char *fix)
{
	const struct unknown_form form = {
		.id = name_of_workload(pod),
		.interpretation = INTERPRET_EVICTION,
		.text = "{detail}",
		.fix = fix,
		.message = "",
	};

	return inv_add_unknown_once(pod->r, pod->where, &form, text);
}

/* ---- single pods ---- */

static void state_unmanaged_pod(const struct kube_pod *pod)
{
	const char *name = name_of_workload(pod);

	kube_add_drain_fact(pod->r, pod->node, DRAIN_UNMANAGED, name);
	if (pod->is_leaving)
		return;
	struct found_unknown *u = add_eviction(
		pod, inv_printf(pod->r, "the pod %s has no controller, so it would be gone for good", name),
		inv_printf(pod->r, "move or delete the pod %s", name).at);

	vec_push(&u->machines, pod->node);
}

/* Such a pod, like an OSD of Rook, belongs to a Deployment, but its data can't move with it. */
static void suspect_shards_on_host(const struct kube_pod *pod)
{
	static const struct unknown_form shards = {
		.id = "shards-on-nodes",
		.interpretation = INTERPRET_MORE,
		.text = "pods such as {detail} keep shards on their nodes, and don't show their copies",
		.fix = KUBE_CHECK_SHARDS,
		.message = "",
	};

	inv_add_detail(pod->r, inv_unknown_add_machine(pod->r, pod->where, &shards, pod->node),
	               slice_of(name_of_workload(pod)));
}

static void state_pod(const struct kube_pod *pod)
{
	if (pod->node == NOTHING || pod->stays)
		return;
	if (pod->has_scratch)
		kube_add_drain_fact(pod->r, pod->node, DRAIN_SCRATCH, name_of_workload(pod));
	if (pod->has_shards_on_host && pod->is_healthy)
		suspect_shards_on_host(pod);
	if (!pod->has_controller)
		state_unmanaged_pod(pod);
}

/* ---- Deployments and the like ---- */

static bool is_serving(const struct kube_pod *pod)
{
	return pod->is_healthy && pod->node != NOTHING;
}

/* Returns whether budgets keep one of the pods until others are ready elsewhere. */
static bool keeps_one(const struct kube_budgets *b, const pod_list *serving)
{
	CLEANUP(table_release) struct table first_of_budget = {0};
	CLEANUP(free_pointer) uint32_t *selected = xcalloc(serving->len, sizeof(*selected));

	for (uint32_t i = 0; i < serving->len; i++) {
		const struct kube_pod *pod = serving->at[i];
		const struct kube_allowance allowed = kube_allowance_of(b, (uint32_t)(pod - b->pods.at));

		if (allowed.budget != NOTHING &&
		    ++selected[table_find_or_add(&first_of_budget, allowed.budget, i)] > allowed.evictions)
			return true;
	}
	return false;
}

static void state_last_pods(const pod_list *serving)
{
	const struct kube_pod *first = serving->at[0];
	const char *name = name_of_workload(first);
	struct found_unknown *u = add_eviction(
		first, inv_printf(first->r, "%s would lose all of its ready pods at once", name),
		inv_printf(first->r, "give %s a disruption budget with minAvailable: 1", name).at);

	u->spare = (uint32_t)serving->len - 1;
	VEC_EACH(pod, serving)
		vec_push(&u->machines, (*pod)->node);
}

static void state_workload(const struct kube_budgets *b, const struct kube_pod *const *pods,
                           size_t n)
{
	CLEANUP(vec_release) pod_list serving = {0};

	ARRAY_EACH(pod, pods, n)
		if (is_serving(*pod))
			vec_push(&serving, *pod);
	if (!serving.len)
		return;
	if (n == 1)
		kube_add_drain_fact(pods[0]->r, pods[0]->node, DRAIN_RESTART, name_of_workload(pods[0]));
	else if (!keeps_one(b, &serving))
		state_last_pods(&serving);
}

static int compare_slices(struct slice a, struct slice b)
{
	if (a.len != b.len || !a.len)
		return ORDER(a.len, b.len);
	return memcmp(a.at, b.at, a.len);
}

static int compare_workloads(const void *a, const void *b)
{
	const struct kube_pod *x = *(const struct kube_pod *const *)a;
	const struct kube_pod *y = *(const struct kube_pod *const *)b;
	const int by_space = compare_slices(x->space, y->space);

	return by_space ? by_space : compare_slices(x->workload, y->workload);
}

void kube_state_evictions(const struct kube_budgets *b)
{
	CLEANUP(vec_release) pod_list replicas = {0};

	VEC_EACH(pod, &b->pods) {
		state_pod(pod);
		if (pod->keeper == KEPT_BY_COUNT && !pod->is_member && !pod->is_leaving)
			vec_push(&replicas, pod);
	}
	vec_sort(&replicas, compare_workloads);
	for (size_t first = 0, end = 0; first < replicas.len; first = end) {
		while (end < replicas.len && !compare_workloads(&replicas.at[first], &replicas.at[end]))
			end++;
		state_workload(b, &replicas.at[first], end - first);
	}
}
