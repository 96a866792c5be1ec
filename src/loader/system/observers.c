/* observers - which of Data Guard's observers is the master, and which standby is its target */
#include "base/text.h"
#include "loader/system/system_p.h"

#define MASTER_KEY "master_observer"

/* ---- the master that the file names ---- */

/* Swaps the named master with the first observer. Returns whether the master is known. */
static bool put_master_first(struct loader *l, const struct system *system, uint32_t shard)
{
	const struct listed_members listed = listed_members_of(&l->builder, shard);
	domain_id *places = l->builder.replicas.at + l->builder.first_replica.at[shard];
	uint32_t observers = 0, masters = 0, first = 0, master = 0;

	for (uint32_t i = 0; i < listed.n; i++) {
		if (role_info[role_meant_in(l, system, listed.roles[i])].holds_data)
			continue;
		if (!observers++)
			first = i;
		if (count_members_with(l, shard, places[i], MASTER_KEY, "true") &&
		    (!masters || places[i] != places[master])) {
			master = i;
			masters++;
		}
	}
	if (masters != 1)
		return observers < 2;
	const domain_id place = places[master];

	places[master] = places[first];
	places[first] = place;
	return true;
}

void put_master_observer_first(struct loader *l, struct service_draft *draft,
                               const struct system *system)
{
	struct scalar *promoted_by = &draft->by_settings.fields[SYSTEM_PROMOTED_BY];
	bool is_known = true;

	if (!l->member_values.len || !text_is_any_of(promoted_by->text, "observer"))
		return;
	for (uint32_t i = 0; i < draft->service.nshards; i++)
		is_known &= put_master_first(l, system, draft->service.first_shard + i);
	if (is_known)
		promoted_by->text = "first-observer";
}

/* ---- what it leaves open ---- */

struct open_parts {
	bool master, target;
};

static void find_open_parts(const struct semantics *sem, struct listed_members listed,
                            struct open_parts *ret)
{
	uint32_t count[ROLES] = {0};

	if (!sem->has_observer ||
	    (!semantics_promote_automatically(sem) && !semantics_fence_by_witness(sem)))
		return;
	ARRAY_EACH(role, listed.roles, listed.n)
		count[*role]++;
	ret->master |= count[ROLE_ARBITER] > 1 && sem->promoted_by == PROMOTED_BY_OBSERVER;
	ret->target |= sem->has_second_voter ? count[ROLE_VOTER] > 2 : count[ROLE_STANDBY] > 1;
}

/* Lets any observer and any standby do, and returns the semantics that need each of them. */
static const struct changed_semantics *trust_any_observer(struct arena *arena, struct service *s)
{
	struct changed_semantics other = service_changeable_semantics(s);

	other.by_roles = arena_copy(arena, s->by_roles, s->nby_roles * sizeof(*s->by_roles));
	s->sem.trusts_any_observer = true;
	ARRAY_EACH(by_roles, s->by_roles, s->nby_roles)
		by_roles->sem.trusts_any_observer = true;
	return arena_copy(arena, &other, sizeof(other));
}

#define NAME_MASTER "add '" MASTER_KEY ": true' to the one that SHOW OBSERVER calls the master"
#define NAME_TARGET "give each standby but the target 'role: learner'"

static void describe_open_parts(struct open_parts open, const char **ret_what, struct unknown *ret)
{
	if (open.master && open.target) {
		*ret_what = "master observer and its target standby";
		ret->worse = "those are the ones that fail";
		ret->fix = "of its observers, " NAME_MASTER "; and " NAME_TARGET;
	} else if (open.master) {
		*ret_what = "master observer";
		ret->worse = "that is the one that fails";
		ret->fix = NAME_MASTER;
	} else {
		*ret_what = "target standby";
		ret->worse = "that is the one that fails";
		ret->fix = NAME_TARGET ", because only the target takes part in a fast-start failover";
	}
}

void suspect_observers(const struct system_use *u, const struct service_draft *draft)
{
	struct builder *b = &u->l->builder;
	struct service *s = u->s;
	struct open_parts open = {0};
	const char *what;

	for (uint32_t shard = s->first_shard;
	     s->sem.promoted_by >= PROMOTED_BY_OBSERVER && shard < s->first_shard + s->nshards; shard++)
		find_open_parts(semantics_of_roles(s, b->shards.at[shard].roles),
		                listed_members_of(b, shard), &open);
	if (!open.master && !open.target)
		return;
	struct unknown d = system_unknown(u->l, u->system, (uint32_t)u->l->services.len,
	                                  open.master ? "master-observer" : "target");

	describe_open_parts(open, &what, &d);
	d.text = arena_printf(&b->model->arena, "%s doesn't name its %s", draft->entry.name, what);
	d.interpretation = INTERPRET_VALUE;
	d.is_plausible = true;
	d.value.otherwise = trust_any_observer(&b->model->arena, s);
	d.pos = s->pos;
	vec_push(&u->l->unknowns, d);
}
