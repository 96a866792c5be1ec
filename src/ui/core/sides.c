/* sides - the sides of a split brain: their leaders, and which side keeps its writes. */
#include "ui/core/core_p.h"

#include "analysis/whatif/lookahead.h"

void sides_update(struct ui *ui)
{
	struct split_brain *s = &ui->sides;
	struct shard_why why = {.replicas = NULL};

	if (s->known && s->version == state_version(ui->state))
		return;
	*s = (struct split_brain){
		.known = true, .version = state_version(ui->state), .shard = NO_SHARD};
	bool any = ui->current.summary.flags & SHARD_SPLIT && !is_too_large_to_explain(ui);
	for (uint32_t shard = ui->m->nshards; any && shard-- > 0;)
		s->shard = state_outcome(ui->state, shard)->split ? shard : s->shard;
	if (s->shard == NO_SHARD)
		return;
	state_why(ui->state, s->shard, &why);
	s->count = why.outcome.sides < MAX_SIDES_SHOWN ? why.outcome.sides : MAX_SIDES_SHOWN;
	s->more = why.outcome.sides > MAX_SIDES_SHOWN;
	for (unsigned i = 0; i < s->count; i++)
		s->leaders[i] = shard_places(ui->m, s->shard)[why.speakers[i]];
	if (shard_semantics(ui->m, s->shard)->has_leader)
		s->survivor = lookahead_surviving_side(ui->state, &why);
}

/* Returns whether the place, or a member of a shared one, is inside the domain. */
static bool has_inside(const struct model *m, domain_id d, place_id p)
{
	const struct shared *sh = p < m->ndomains ? NULL : &m->shared[p - m->ndomains];

	for (uint32_t i = 0; sh && i < sh->nmembers; i++)
		if (has_inside(m, d, sh->members[i]))
			return true;
	return !sh && p != d && domain_contains(m, d, p);
}

/* Returns whether a cut or a failed network separates parts of the domain. */
static bool is_cut_inside(const struct ui *ui, domain_id d)
{
	const struct model *m = ui->m;
	size_t n;
	const struct cut *cuts = state_cuts(ui->state, &n);

	for (size_t i = 0; i < n; i++)
		if ((cuts[i].place != NO_PLACE && has_inside(m, d, cuts[i].place)) ||
		    (cuts[i].other != NO_PLACE && has_inside(m, d, cuts[i].other)))
			return true;
	for (uint32_t i = 0; i < m->nshared; i++)
		if (m->shared[i].apart && state_mark(ui->state, m->ndomains + i) != MARK_NONE &&
		    has_inside(m, d, m->ndomains + i))
			return true;
	return false;
}

unsigned side_of_domain(const struct ui *ui, domain_id d)
{
	const struct split_brain *s = &ui->sides;
	unsigned side = 0;

	if (!s->known || s->shard == NO_SHARD || s->more || is_cut_inside(ui, d))
		return 0;
	for (unsigned i = 0; i < s->count; i++) {
		if (!state_connected(ui->state, d, s->leaders[i]))
			continue;
		if (side)
			return 0;
		side = i + 1;
	}
	return side;
}
