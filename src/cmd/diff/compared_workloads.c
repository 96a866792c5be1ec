/* compared_workloads - leaves workloads out of the comparison of two manifests */
#include "cmd/diff/diff_run_p.h"
#include "diff/diff_result.h"
#include "io/exit_status.h"

/* Returns a service's workload in the other version, or NULL. */
static const struct placed_workload *find_counterpart(const struct compared_workloads *w,
                                                      enum diff_side side, uint32_t service)
{
	const uint32_t other = w->d->services[side][service];

	return other == NO_MATCH ? NULL : file_version_workload(w->versions[!side], other);
}

bool diff_omit_uncritical_workloads(const struct compared_workloads *w)
{
	bool has_any = false;

	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		for (uint32_t v = 0; v < w->versions[side]->workloads.all.len; v++) {
			const struct placed_workload *other = find_counterpart(w, side, v);

			if (!file_version_workload(w->versions[side], v)->is_critical &&
			    !(other && other->is_critical))
				has_any = w->omitted[side][v] = true;
		}
	return has_any;
}

/* ---- stateless workloads that gain pods ---- */

static bool has_gained_pods(const struct placed_workload *old, const struct placed_workload *now)
{
	return old->is_stateless && now->is_stateless && now->replicas >= old->replicas &&
	       now->peak >= old->peak && (now->replicas > old->replicas || now->peak > old->peak);
}

/* Lists the workloads that are worse and have gained pods, by their old names and new sizes. */
static void list_grown(const struct compared_workloads *w, struct placed_workloads *ret,
                       bool *ret_is_grown)
{
	for (uint32_t v = 0; v < w->versions[DIFF_NEW]->workloads.all.len; v++) {
		const struct placed_workload *old = find_counterpart(w, DIFF_NEW, v);
		struct placed_workload grown = *file_version_workload(w->versions[DIFF_NEW], v);

		if (!old || w->omitted[DIFF_NEW][v] || !(w->d->service_senses[v] & DIFF_WORSE) ||
		    !has_gained_pods(old, &grown))
			continue;
		grown.name = old->name;
		grown.namespace = old->namespace;
		vec_push(&ret->all, grown);
		ret_is_grown[v] = true;
	}
}

/* Compares them again, with an old version that has as many pods. That leaves the other edits. */
bool diff_omit_grown_workloads(struct diff_run *c, const struct compared_workloads *w)
{
	struct file_version *old = w->versions[DIFF_OLD], *new = w->versions[DIFF_NEW];
	CLEANUP(free_pointer) bool *is_grown = xcalloc(new->model->nservices + 1ul, sizeof(*is_grown));
	CLEANUP(placed_workloads_release) struct placed_workloads grown = {0};
	CLEANUP(file_version_release)
	struct file_version resized = {.name = old->name, .prefix = old->prefix};
	struct manifest_version how = old->placed_as;

	list_grown(w, &grown, is_grown);
	how.sizes = &grown;
	if (!grown.all.len || diff_place_version(c, old, how, &resized) != EXIT_OK ||
	    file_version_load(&resized) != LOAD_OK ||
	    diff_apply_options(c, &resized, DIFF_OLD) != EXIT_OK)
		return false;
	const struct diff_file before = diff_check_version(c, &resized, NULL);
	struct diff *d = diff_of_services(
		(struct diff_file[]){before, diff_check_version(c, new, NULL)}, is_grown);
	bool has_any = false;

	for (uint32_t v = 0; v < new->model->nservices; v++)
		if (is_grown[v] && !(d->service_senses[v] & DIFF_WORSE))
			has_any = w->omitted[DIFF_NEW][v] = true;
	diff_free(d);
	return has_any;
}
