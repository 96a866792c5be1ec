/* leader_moves - finds where the leaders of failed domains move */
#include "analysis/analysis_p.h"
#include "analysis/load/load_p.h"

void leader_moves_release(struct leader_moves *moves)
{
	free_all(moves->from.at, moves->to.at);
}

static bool same_servers(const struct served_shard *a, const struct served_shard *b)
{
	for (uint16_t i = 0; a->now->n == b->now->n && i < a->now->n; i++)
		if (a->places[a->now->at[i]] != b->places[b->now->at[i]])
			return false;
	return a->now->n == b->now->n;
}

/* Lists the places that a step kills, drains or isolates, without duplicates. */
static void list_places_left(const struct step *step, place_list *ret)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		if ((a->verb == VERB_KILL || a->verb == VERB_DRAIN || a->verb == VERB_ISOLATE) &&
		    a->place != NO_PLACE)
			vec_push(ret, a->place);
	if (ret->len)
		place_list_unique(ret);
}

struct leader_count {
	const struct model *m;
	const bool *down;   /* [domain] the step takes it away */
	uint8_t level;      /* whose domains are the destinations */
	uint32_t *arrivals; /* [domain] leaders that move there */
};

/* Counts where the leader of a shard goes, if the step took it away. */
static void count_leader_move(const struct leader_count *c, const struct served_shard *was,
                              const struct served_shard *is, struct leader_moves *ret)
{
	uint32_t lost = 0;

	for (uint16_t i = 0; i < was->now->n; i++)
		lost += c->down[was->places[was->now->at[i]]];
	if (!was->now->led || !lost || same_servers(was, is))
		return;
	if (!is->now->led) {
		ret->left += (double)lost / was->now->n;
	} else if (was->now->n == 1 && is->now->n == 1) {
		domain_id d = is->places[is->now->at[0]], above = domain_at_level(c->m, d, c->level);

		c->arrivals[above == NO_DOMAIN ? d : above]++;
	} else {
		ret->voted += (double)lost / was->now->n;
	}
}

void leader_moves_find(struct loads *l, const struct state *before, const struct state *after,
                       const struct step *step, struct leader_moves *ret)
{
	const struct model *m = l->m;
	CLEANUP(free_pointer) bool *down = xcalloc(m->ndomains, sizeof(*down));
	CLEANUP(free_pointer) uint32_t *arrivals = xcalloc(m->ndomains, sizeof(*arrivals));
	struct leader_count count = {.m = m, .down = down, .arrivals = arrivals};
	uint32_t n;

	*ret = (struct leader_moves){.voted = 0};
	list_places_left(step, &ret->from);
	if (!ret->from.len)
		return;
	VEC_EACH(p, &ret->from)
		mark_place(m, *p, down, true);
	const domain_id *first = place_listed_domains(m, &ret->from.at[0], &n);
	count.level = n ? m->domains[first[0]].level : 0;
	for (uint32_t shard = 0, service = 0; shard < m->nshards; shard++) {
		transition_id from = state_transition(before, shard), to = state_transition(after, shard);

		while (shard >= m->services[service].first_shard + m->services[service].nshards)
			service++;
		if (state_engine(before) == state_engine(after) && from == to)
			continue;
		struct served_shard was = find_served_shard(l, state_engine(before), service, shard, from);
		struct served_shard is = find_served_shard(l, state_engine(after), service, shard, to);
		count_leader_move(&count, &was, &is, ret);
	}
	for (domain_id d = 1; d < m->ndomains; d++)
		if (arrivals[d])
			vec_push(&ret->to, (struct leader_destination){d, arrivals[d]});
}
