/* urgency - moves what ends an outage to the front of a plan, as far as that is safe */
#include "advice/urgency.h"

#include <string.h>

#include "base/table.h"
#include "model/level_names.h"
#include "model/service.h"
#include "model/shard.h"
#include "model/topology.h"

/* What a change can rely on. */
struct task_basis {
	bool *services;            /* [nservices] its own, and all that these need */
	struct table destinations; /* the machines that it uses */
};

static void task_basis_release(struct task_basis *basis)
{
	free(basis->services);
	table_release(&basis->destinations);
}

/* Marks the services that a new value of `needs` may name. */
static void mark_new_needs(const struct model *m, const struct setting_edit *setting, bool *ret)
{
	if (strcmp(setting->key, "needs") != 0)
		return;
	for (uint32_t v = 0; v < m->nservices; v++)
		ret[v] |= strstr(setting->value, str_text(m->strings, m->services[v].name)) != NULL;
}

static struct task_basis find_task_basis(const struct model *m, const struct model_change *change)
{
	struct task_basis basis = {.services = xcalloc(m->nservices + 1ul, sizeof(bool))};

	ARRAY_EACH(setting, change->settings, change->nsettings) {
		basis.services[setting->service] = true;
		mark_new_needs(m, setting, basis.services);
	}
	ARRAY_EACH(edit, change->edits, change->nedits) {
		basis.services[model_service_of(m, edit->shard)] = true;
		if (edit->to != NO_DOMAIN && domain_is_machine_or_part(m, edit->to))
			table_find_or_add(&basis.destinations, hash_mix(edit->to), 0);
	}
	services_mark_dependencies(m, basis.services);
	return basis;
}

/* Returns whether an earlier change affects one of the services, or frees one of the machines. */
static bool is_part_of_basis(const struct model *m, const struct model_change *earlier,
                             const struct task_basis *basis)
{
	ARRAY_EACH(setting, earlier->settings, earlier->nsettings)
		if (basis->services[setting->service])
			return true;
	ARRAY_EACH(edit, earlier->edits, earlier->nedits)
		if (basis->services[model_service_of(m, edit->shard)] ||
		    table_first(&basis->destinations, hash_mix(edit->from)) != TABLE_END)
			return true;
	return false;
}

static int by_task_rank(const void *a, const void *b)
{
	const struct ranked_change *x = a, *y = b;

	return ORDER(x->rank, y->rank);
}

static struct ranked_change *change_at(void *items, size_t i, size_t size)
{
	return (void *)((char *)items + i * size);
}

void sort_by_urgency(const struct model *m, void *items, size_t n, size_t size)
{
	/* from the last one on, so that a rank passes along a chain of changes */
	for (size_t i = n; i-- > 0;) {
		const struct ranked_change *task = change_at(items, i, size);
		CLEANUP(task_basis_release) struct task_basis basis = find_task_basis(m, &task->change);

		for (size_t k = 0; k < i; k++) {
			struct ranked_change *earlier = change_at(items, k, size);

			if (earlier->rank > task->rank && is_part_of_basis(m, &earlier->change, &basis))
				earlier->rank = task->rank;
		}
	}
	sort_stable(items, n, size, by_task_rank);
}
