/*
 * unordered_members - doubts the order of members whose rows in a table have no role or number
 *
 * A list begins with its leader, and its order decides roles such as that of a synchronous standby.
 * Rows say neither. The model has them sorted by name, and an unknown for each other order that
 * gives another leader or other roles. If votes elect the leader, the model already has the longest
 * pause, so these unknowns only decide what else depends on the order.
 */
#include <string.h>

#include "loader/roles_p.h"
#include "loader/system/system_p.h"
#include "model/actions.h"
#include "model/names.h"

#define MAX_ORDERS 256u
#define MAX_TRIED_ORDERS 20000u

struct order_search {
	const struct system_use *u;
	uint32_t n;
	domain_id *places;   /* [n] the builder's list, which trials change */
	domain_id *stated;   /* [n] */
	uint8_t *roles;      /* [n] as stated */
	uint32_t roleset;    /* their number */
	VEC(uint16_t) open;  /* the positions of the members that can change places */
	struct table shapes; /* of the choices so far */
};

static void list_open_positions(struct order_search *s)
{
	const domain_list *unordered = &s->u->l->unordered_members;
	CLEANUP(table_release) struct table index = {0};

	VEC_EACH(d, unordered)
		table_add(&index, hash_mix(*d), 0);
	for (uint32_t i = 0; i < s->n; i++)
		if (role_info[s->roles[i]].holds_live_copy &&
		    table_first(&index, hash_mix(s->stated[i])) != TABLE_END)
			vec_push(&s->open, (uint16_t)i);
}

static bool is_leader_open(const struct order_search *s)
{
	return s->u->s->sem.has_leader && s->open.at[0] == leading_position(s->roles, s->n);
}

/* Counts the open positions at the start of the list for which it matters who has them. */
static uint32_t count_special_positions(const struct order_search *s)
{
	const struct default_roles *defaults = &s->u->s->default_roles;
	uint32_t n = (uint32_t)s->open.len - 1;

	while (n && !defaults->outside && s->roles[s->open.at[n - 1]] == s->roles[s->open.at[n]])
		n--;
	if (s->u->names_members) /* a setting says which members have the other roles */
		n = 0;
	if (defaults->outside)
		n = MIN(n, MAX(defaults->n, 1u) - 1);
	return MAX(n, (uint32_t)is_leader_open(s));
}

/*
 * Returns the order with this number, [n], as a partial Fisher-Yates shuffle by the digits of the
 * number. The first digit picks the leader, so the first orders try each one.
 */
static uint16_t *order_with_number(const struct order_search *s, uint64_t number,
                                   struct arena *arena)
{
	uint16_t *order = arena_alloc(arena, s->n * sizeof(*order));

	for (uint32_t i = 0; i < s->n; i++)
		order[i] = (uint16_t)i;
	for (size_t i = 0; number; number /= s->open.len - i, i++) {
		const uint16_t a = s->open.at[i], b = s->open.at[i + number % (s->open.len - i)];
		const uint16_t member = order[a];

		order[a] = order[b];
		order[b] = member;
	}
	return order;
}

/* Puts the builder's shard into an order. Where roles go by site, they follow the new leader. */
static void use_order(struct order_search *s, const uint16_t *order)
{
	struct builder *b = &s->u->l->builder;
	uint8_t written[s->n];

	for (uint32_t i = 0; i < s->n; i++)
		s->places[i] = s->stated[order[i]];
	if (!s->u->s->default_roles.outside)
		return;
	memcpy(written, s->roles, s->n);
	VEC_EACH(position, &s->open)
		written[*position] = ROLE_UNSET;
	b->shards.at[s->u->s->first_shard].roles = builder_roles(b, written, s->n);
	set_default_roles(s->u);
}

/* Remembers the leader and the roles that the builder's shard has. Returns whether they are new. */
static bool add_choice(struct order_search *s)
{
	const struct listed_members now = listed_members_of(&s->u->l->builder, s->u->s->first_shard);
	const uint32_t number = (uint32_t)s->shapes.len;
	uint64_t hash = s->u->s->sem.has_leader ? now.places[leading_position(now.roles, now.n)] : 0;

	for (uint32_t i = 0; i < now.n; i++)
		hash += hash_summand(hash_pair(now.places[i], now.roles[i]));
	return table_find_or_add(&s->shapes, hash_mix(hash), number) == number;
}

static const char *leader_word(const struct service *sv)
{
	return semantics_elect_leader(&sv->sem) ? "leader" : "primary";
}

/* Returns the unknown without what depends on the order. */
static struct unknown describe_open_order(const struct order_search *s, const char *service)
{
	const struct loader *l = s->u->l;
	struct model *m = l->builder.model;
	struct unknown d = {.id = "primary", .is_choice = true, .pos = s->u->s->pos};

	if (!is_leader_open(s)) {
		d.text = arena_printf(&m->arena, "%s doesn't say which role each member of %s has",
		                      l->table_of_members, service);
		d.assumes = "the members have their roles in the order of their names";
		d.fix = arena_printf(&m->arena, "give each of its rows in %s a 'role'",
		                     l->table_of_members);
		return d;
	}
	d.text = arena_printf(&m->arena, "%s doesn't say which member of %s is the %s",
	                      l->table_of_members, service, leader_word(s->u->s));
	d.assumes = "the first member by name leads";
	d.fix = arena_printf(&m->arena, "write '%s' for that member in a column 'role' of %s",
	                     leader_word(s->u->s), l->table_of_members);
	return d;
}

/* Says how the builder's shard differs from the stated one. */
static const char *describe_choice(const struct order_search *s)
{
	struct model *m = s->u->l->builder.model;
	const uint32_t leader = leading_position(s->roles, s->n);
	uint32_t i = 0;

	if (s->places[leader] != s->stated[leader] && s->u->s->sem.has_leader)
		return arena_printf(&m->arena, "%s is the %s", place_name(m, s->places[leader]),
		                    leader_word(s->u->s));
	while (i + 1 < s->n && s->places[i] == s->stated[i])
		i++;
	return arena_printf(&m->arena, "%s and %s have each other's roles", place_name(m, s->places[i]),
	                    place_name(m, s->stated[i]));
}

/* Returns the number of orders, or more than MAX_TRIED_ORDERS if there are too many. */
static uint64_t count_orders(const struct order_search *s)
{
	uint64_t n = 1;

	for (uint32_t i = count_special_positions(s); i-- > 0 && n <= MAX_TRIED_ORDERS;)
		n *= s->open.len - i;
	return n;
}

/* Adds an unknown for each order that makes a difference. Returns false if there are too many. */
static bool add_orders(struct order_search *s, struct unknown d, const struct service_draft *draft,
                       struct system *written)
{
	struct loader *l = s->u->l;
	const uint64_t n = count_orders(s);

	if (n > MAX_TRIED_ORDERS)
		return false;
	add_choice(s);
	for (uint64_t number = 1; number < n && s->shapes.len <= MAX_ORDERS; number++) {
		const uint16_t *order = order_with_number(s, number, &l->arena);

		use_order(s, order);
		if (!add_choice(s))
			continue;
		d.worse = describe_choice(s);
		d.value.order = arena_copy(&l->builder.model->arena, order, s->n * sizeof(*order));
		d.value.norder = s->n;
		d.value.roles = l->builder.shards.at[draft->service.first_shard].roles;
		d.value.has_other_roles = d.value.roles != s->roleset;
		add_plausible(l, draft, written, d, NULL, 0);
	}
	return s->shapes.len <= MAX_ORDERS;
}

void add_untried_orders(struct loader *l, struct unknown d, size_t first)
{
	d.interpretation = INTERPRET_GAP;
	d.gap.verbs = VERBS_THAT_TAKE_DOWN;
	d.is_plausible = true;
	d.worse = "they have other roles, in more ways than can be tried";
	d.service = (uint32_t)l->services.len;
	l->unknowns.len = first;
	vec_push(&l->unknowns, d);
}

void suspect_order_of_members(const struct system_use *u, const struct service_draft *draft,
                              struct system *written)
{
	struct loader *l = u->l;
	struct builder *b = &l->builder;
	const uint32_t shard = u->s->first_shard;

	if (!has_open_order(u))
		return;
	const struct listed_members listed = listed_members_of(b, shard);
	const size_t first = l->unknowns.len;
	struct order_search s = {
		.u = u,
		.n = listed.n,
		.places = b->replicas.at + b->first_replica.at[shard],
		.stated = arena_copy(&l->arena, listed.places, listed.n * sizeof(*listed.places)),
		.roles = arena_copy(&l->arena, listed.roles, listed.n),
		.roleset = b->shards.at[shard].roles,
	};

	list_open_positions(&s);
	if (s.open.len > 1) {
		const struct unknown d = describe_open_order(&s, draft->entry.name);

		if (!add_orders(&s, d, draft, written))
			add_untried_orders(l, d, first);
	}
	memcpy(s.places, s.stated, s.n * sizeof(*s.places));
	b->shards.at[shard].roles = s.roleset;
	free_all(s.open.at, s.shapes.slots);
}
