/*
 * chosen_standbys - doubts which members are synchronous, if the product chooses them
 *
 * A list begins with its primary. Patroni picks the synchronous standbys itself, so the order of
 * the other members says nothing. The model takes the first ones, and has an unknown for each other
 * choice. If the file writes out the roles, these unknowns are only assumptions.
 */
#include "loader/roles_p.h"
#include "loader/system/system_p.h"
#include "model/actions.h"
#include "model/names.h"

enum { MAX_STANDBY_CHOICES = 64 };

/* The members of the shards with one list of roles, and a choice among them. */
struct standby_search {
	struct loader *l;
	struct unknown about; /* without what depends on the choice */
	struct listed_members listed;
	bool names_machines;         /* the service has no other shard */
	VEC(uint16_t) seats, others; /* the positions of the synchronous standbys, and of the rest */
	uint16_t *order;
	uint32_t nchoices;
};

static void list_standby_positions(struct standby_search *s)
{
	const uint32_t primary = leading_position(s->listed.roles, s->listed.n);

	for (uint16_t i = 0; i < s->listed.n; i++) {
		s->order[i] = i;
		if (s->listed.roles[i] == ROLE_VOTER && i != primary)
			vec_push(&s->seats, i);
		else if (s->listed.roles[i] == ROLE_STANDBY)
			vec_push(&s->others, i);
	}
}

static void add_standby_choice(struct standby_search *s, uint16_t chosen)
{
	struct model *m = s->l->builder.model;
	struct unknown d = s->about;

	if (s->names_machines)
		d.worse = arena_printf(&m->arena, "%s is synchronous",
		                       place_name(m, s->listed.places[chosen]));
	d.value.order = arena_copy(&m->arena, s->order, s->listed.n * sizeof(*s->order));
	d.value.norder = s->listed.n;
	vec_push(&s->l->unknowns, d);
}

/* Gives the seats from `seat` on to the standbys from `other` on, in every way. */
static void swap_standbys(struct standby_search *s, size_t seat, size_t other)
{
	for (size_t i = seat; i < s->seats.len; i++)
		for (size_t k = other; k < s->others.len; k++) {
			const uint16_t leaves = s->seats.at[i], joins = s->others.at[k];

			if (++s->nchoices > MAX_STANDBY_CHOICES)
				return;
			s->order[leaves] = joins;
			s->order[joins] = leaves;
			add_standby_choice(s, joins);
			swap_standbys(s, i + 1, k + 1);
			s->order[leaves] = leaves;
			s->order[joins] = joins;
		}
}

/* Returns whether the file has a role for each synchronous standby, or for each of the others. */
static bool names_standbys(const struct standby_search *s, const struct service_draft *draft)
{
	const struct roleset *written = &s->l->builder.rolesets.at[draft->written_roles];
	bool names_seats = written->len == s->listed.n, names_others = names_seats;

	VEC_EACH(i, &s->seats)
		names_seats = names_seats && written->roles[*i] != ROLE_UNSET;
	VEC_EACH(i, &s->others)
		names_others = names_others && written->roles[*i] != ROLE_UNSET;
	return names_seats || names_others;
}

static struct unknown describe_standbys(const struct system_use *u, const char *service)
{
	struct arena *arena = &u->l->builder.model->arena;

	return (struct unknown){
		.id = "sync-standby",
		.interpretation = INTERPRET_STANDBYS,
		.text = arena_printf(arena, "the file doesn't say which standby of %s is synchronous",
	                         service),
		.assumes = "its synchronous standby is still the listed one",
		.fix = "write 'role: sync-standby' for the member that 'patronictl list' shows as one",
		.service = (uint32_t)u->l->services.len,
		.pos = u->s->pos,
	};
}

/* Adds the choices for the shards with the roles of this one. Returns how many there are. */
static uint32_t add_choices_of_shard(const struct system_use *u, const struct service_draft *draft,
                                     uint32_t shard)
{
	struct loader *l = u->l;
	struct standby_search s = {l, describe_standbys(u, draft->entry.name),
	                           listed_members_of(&l->builder, shard), u->s->nshards == 1,
	                           .nchoices = 0};

	s.order = arena_alloc(&l->arena, s.listed.n * sizeof(*s.order));
	list_standby_positions(&s);
	s.about.value.roles = l->builder.shards.at[shard].roles;
	s.about.is_plausible = !names_standbys(&s, draft);
	if (s.about.is_plausible || !l->source->is_imported)
		swap_standbys(&s, 0, 0);
	free_all(s.seats.at, s.others.at);
	return s.about.is_plausible ? s.nchoices : 0;
}

void suspect_chosen_standbys(const struct system_use *u, const struct service_draft *draft)
{
	struct loader *l = u->l;
	CLEANUP(table_release) struct table seen = {0};
	const size_t first = l->unknowns.len;
	uint32_t most = 0;

	if (!semantics_choose_roles(&u->s->sem) || has_open_order(u))
		return;
	for (uint32_t i = 0; i < u->s->nshards; i++) {
		const uint32_t shard = u->s->first_shard + i;

		if (table_find_or_add(&seen, hash_mix(l->builder.shards.at[shard].roles), i) != i)
			continue;
		const uint32_t nchoices = add_choices_of_shard(u, draft, shard);

		most = MAX(most, nchoices);
	}
	if (most > MAX_STANDBY_CHOICES)
		add_untried_orders(l, describe_standbys(u, draft->entry.name), first);
}
