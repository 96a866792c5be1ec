/* make_leader - the edit that lets the selected replica lead its shard. */
#include "ui/view/edit/edit_p.h"

#include "analysis/reasons/reasons.h"

uint32_t first_leader(const struct ui *ui, uint32_t shard)
{
	struct engine *e = state_first_engine(ui->state);

	if (!shard_semantics(ui->m, shard)->has_leader || shard_has_chosen_machines(ui->m, shard))
		return ANY_REPLICA;
	const uint32_t leader = evaluate_outcome(e, evaluate_healthy(e, shard))->leader;

	return leader < shard_size(ui->m, shard) ? leader : ANY_REPLICA;
}

/* Finds the two moves that swap the replicas. Returns why there are none, or NULL. */
static const char *find_swap(const struct ui *ui, struct replica_edit ret[2])
{
	CLEANUP(vec_release) edit_list selected = {0};

	if (!ui_shows_grid(ui) || !grid_is_row_selected(ui))
		return "Select a replica first, with the arrow keys.";
	list_selected_replicas(ui, PENDING_MOVE, &selected);
	if (!selected.len)
		return "Select a replica first, with the arrow keys.";
	const struct replica_edit *next = &selected.at[0];
	const uint32_t leader = first_leader(ui, next->shard);

	if (leader == ANY_REPLICA)
		return "This service has no leader to choose.";
	if (shard_places(ui->m, next->shard)[leader] == next->from)
		return "It leads already while everything is up.";
	if (next->role == ROLE_WITNESS || next->role == ROLE_ARBITER || next->role == ROLE_BACKUP)
		return "A witness, an arbiter or a backup can't lead.";
	ret[0] = ret[1] = *next;
	ret[0].replica = leader;
	ret[0].role = shard_roles(ui->m, next->shard)[leader];
	ret[0].from = ret[1].to = shard_places(ui->m, next->shard)[leader];
	return NULL;
}

bool can_make_leader(const struct ui *ui)
{
	struct replica_edit swap[2];

	return !is_too_large_for_frame(ui) && !find_swap(ui, swap);
}

void make_leader(struct ui *ui)
{
	struct replica_edit swap[2];
	const char *why_not = find_swap(ui, swap);

	if (why_not)
		ui_say(ui, "%s", why_not);
	else if (edits_check_shard(ui, swap[0].shard))
		edits_make(ui, swap, COUNT_OF(swap));
}
