/* joined_machines - makes one machine of two that a reader knows to be the same */
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"

uint32_t *inv_new_machine_map(const struct reader *r)
{
	uint32_t *map = xcalloc(r->inv->machines.len + 1, sizeof(*map));

	for (size_t i = 0; i < r->inv->machines.len; i++)
		map[i] = NOTHING;
	return map;
}

uint32_t kept_machine(const uint32_t *same, uint32_t machine)
{
	while (machine != NOTHING && same[machine] != NOTHING)
		machine = same[machine];
	return machine;
}

static void hand_over(struct reader *r, uint32_t machine, uint32_t kept)
{
	struct inventory *inv = r->inv;
	struct found_machine *from = &inv->machines.at[machine], *to = &inv->machines.at[kept];

	for (uint32_t l = from->labels; l != NOTHING; l = inv->labels.at[l].next)
		if (!find_machine_label(inv, kept, inv->labels.at[l].level))
			add_machine_label(inv, kept, inv->labels.at[l]);
	inv_add_id(r, kept, slice_of(from->name));
	if (from->address)
		inv_add_id(r, kept, slice_of(from->address));
	to->flags |= from->flags;
	to->up_for |= from->up_for;
	to->host = to->host ? to->host : from->host;
	to->lag = to->lag ? to->lag : from->lag;
	to->fault = to->fault ? to->fault : from->fault;
	to->list = to->list ? to->list : from->list;
	from->flags = FOUND_MERGED | FOUND_FORGOTTEN;
	from->host = NULL;
}

void inv_join_machines(struct reader *r, const uint32_t *same)
{
	struct inventory *inv = r->inv;

	for (uint32_t i = 0; i < inv->machines.len; i++)
		if (same[i] != NOTHING)
			hand_over(r, i, kept_machine(same, i));
	VEC_EACH(replica, &inv->replicas)
		replica->machine = kept_machine(same, replica->machine);
	VEC_EACH(named, &inv->work->named_machines)
		named->machine = kept_machine(same, named->machine);
	VEC_EACH(alias, &inv->work->aliases)
		alias->machine = kept_machine(same, alias->machine);
	VEC_EACH(id, &inv->work->printed_ids)
		id->machine = kept_machine(same, id->machine);
	VEC_EACH(report, &inv->work->reports)
		report->machine = kept_machine(same, report->machine);
	VEC_EACH(pod, &inv->work->pods)
		pod->machine = kept_machine(same, pod->machine);
	VEC_EACH(u, &inv->unknowns)
		VEC_EACH(machine, &u->machines)
			*machine = kept_machine(same, *machine);
}
