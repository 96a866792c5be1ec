/* trusted_facts - what a yes of `can` assumes about members, because no output shows it */
#include "import/inventory/inventory_p.h"

/* What no output shows about some member that counts as healthy. */
struct unproven {
	bool position, link, pause;
};

static void add_unproven(const struct inventory *inv, size_t shard, struct unproven *ret)
{
	FOUND_REPLICAS_EACH(replica, inv, shard) {
		if (replica->lagging || replica->role == ROLE_ARBITER)
			continue;
		if (starts_down(&inv->machines.at[replica->machine]))
			continue;
		ret->position |= !replica->has_position;
		ret->link |= replica->is_idle && !replica->shows_link;
		ret->pause |= replica->is_idle && !replica->shows_pause;
	}
}

static void trust(struct inventory *inv, const char *fact)
{
	if (fact)
		vec_push(&inv->trusted, fact);
}

static void trust_members_of_kind(struct inventory *inv, const struct kind *kind)
{
	struct unproven unproven = {0};

	for (size_t shard_id = 0; shard_id < inv->shards.len; shard_id++) {
		const struct found_shard *shard = &inv->shards.at[shard_id];

		if (inv->work->sources.at[shard->source].kind == kind &&
		    !is_coordinator(inv, shard->service))
			add_unproven(inv, shard_id, &unproven);
	}
	if (unproven.position)
		trust(inv, text_of_kind(kind->name, "trusts", NULL));
	if (unproven.link)
		trust(inv, text_of_kind(kind->name, "idle", "link"));
	if (unproven.pause)
		trust(inv, text_of_kind(kind->name, "idle", "pause"));
}

static bool has_unasked_arbiter(const struct inventory *inv)
{
	VEC_EACH(replica, &inv->replicas) {
		const struct found_machine *m = &inv->machines.at[replica->machine];

		if (replica->role == ROLE_ARBITER && !m->contact && !starts_down(m))
			return true;
	}
	return false;
}

void list_trusted_facts(struct inventory *inv)
{
	uint32_t done = 0;

	if (inv->options.live && has_unasked_arbiter(inv))
		trust(inv, "arbiters are up, as the other members say");
	gather_replicas(inv);
	VEC_EACH(o, &inv->work->sources) {
		if (!(done & o->kind_bit))
			trust_members_of_kind(inv, o->kind);
		done |= o->kind_bit;
	}
}
