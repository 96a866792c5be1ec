/*
 * disputes - lets the worse evidence win if outputs contradict each other.
 *
 * Readers only report what each output says. A member whose state is disputed gets an unknown here,
 * so it counts as down when others are drained, and as up when it is the one to drain.
 */

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"

/* Turns "down" into "probably down". */
static void suspect_machine_down(struct inventory *inv, uint32_t machine,
                                 struct found_unknown unknown)
{
	struct found_machine *m = &inv->machines.at[machine];

	VEC_EACH(earlier, &inv->unknowns) /* which "down" had settled */
		if (form_changes(earlier->form) == CHANGES_STATES)
			VEC_KEEP(other, &earlier->machines, *other != machine);
	unknown.pos = m->pos;
	struct found_unknown *u = add_unknown(inv, unknown);

	vec_push(&u->machines, machine);
	m->flags = (m->flags | FOUND_SUSPECT) & ~(uint32_t)(FOUND_UP | FOUND_DOWN);
	m->up_for = 0;
}

static bool is_placed(const struct found_machine *m)
{
	return !(m->flags & (FOUND_MERGED | FOUND_UNASSIGNED | FOUND_PLACEHOLDER));
}

/* ---- up in one output, and down in another ---- */

static void suspect_disputed_states(struct inventory *inv)
{
	static const struct unknown_form disputed = {
		.id = "disputed", .interpretation = INTERPRET_STATE, .starts_down = true,
		.text = MSG_STATE_DISPUTED,
		.fix = "export the cluster again, and use only the new outputs",
	};

	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_machine *m = &inv->machines.at[i];

		if (is_placed(m) && (m->flags & FOUND_DOWN) && m->up_for)
			suspect_machine_down(inv, i, (struct found_unknown){.form = &disputed});
	}
}

/* ---- the view of a minority ---- */

/* Returns whether each machine votes in a shard of the kind. The caller frees the array. */
static bool *find_voters(struct inventory *inv, const struct kind *kind)
{
	bool *votes = xcalloc(inv->machines.len + 1, sizeof(*votes));

	gather_replicas(inv);
	for (size_t shard = 0; shard < inv->shards.len; shard++) {
		if (inv->work->service_kinds.at[inv->shards.at[shard].service] != kind)
			continue;
		FOUND_REPLICAS_EACH(replica, inv, shard)
			votes[replica->machine] |= role_info[replica->role].votes;
	}
	return votes;
}

/* A list of hosts, as of Kubernetes, isn't what one member sees. */
static bool lists_hosts(const struct inventory *inv, const struct kind *kind)
{
	VEC_EACH(named, &inv->work->named_machines)
		if ((named->flags & FOUND_CAN_HOST) && inv->work->sources.at[named->source].kind == kind)
			return true;
	return false;
}

/* Members that are cut off see all others as down, while those can be the working majority. */
static void suspect_view_of_minority(struct inventory *inv, const struct read_output *o)
{
	static const struct unknown_form minority = {
		.id = "minority", .interpretation = INTERPRET_STATE, .starts_down = true, .message = "",
		.text = "only members without a majority say that {machines} [is|are] down",
		.fix = "ask another member, or check whether these run",
	}, other_side = {
		.id = "other-side", .interpretation = INTERPRET_MORE, .message = "",
		.text = "{machines} may be the majority that still works",
		.fix = "ask one of them",
	};
	CLEANUP(free_pointer) bool *votes = find_voters(inv, o->kind);
	size_t voters = 0, down = 0, up = 0;

	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const struct found_machine *m = &inv->machines.at[i];

		votes[i] &= is_placed(m);
		voters += votes[i];
		down += votes[i] && starts_down(m);
		up += votes[i] && !starts_down(m) && (m->up_for & o->kind_bit);
	}
	if (!up || 2 * down < voters)
		return;
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		if (!votes[i] || !(inv->machines.at[i].flags & FOUND_DOWN))
			continue;
		suspect_machine_down(inv, i, (struct found_unknown){.form = &minority, .kind = o->kind});
		if (2 * down == voters)
			continue;
		struct found_unknown *u =
			add_unknown(inv, (struct found_unknown){.form = &other_side, .kind = o->kind});

		vec_push(&u->machines, i);
	}
}

void suspect_disputes(struct inventory *inv)
{
	uint32_t done = 0;

	suspect_disputed_states(inv);
	VEC_EACH(o, &inv->work->sources) {
		if (o->topology || (done & o->kind_bit))
			continue;
		done |= o->kind_bit;
		if (!has_own_tables(o->kind) && !lists_hosts(inv, o->kind) &&
		    !text_of_kind(o->kind->name, "agreed_states", NULL))
			suspect_view_of_minority(inv, o);
	}
}

/* ---- shards ---- */
