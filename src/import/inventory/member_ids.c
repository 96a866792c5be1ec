/*
 * member_ids - tells the members of a cluster apart by their IDs, or else by their addresses.
 *
 * Names needn't be unique, because many products name a member after its host. Members with one
 * name are replicas on one machine, so they count separately and fail together.
 */
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"

void inv_identify_member(struct reader *r, struct slice id, struct slice address)
{
	if (r->topology || (!id.len && !address.len))
		return;
	struct inventory_work *w = r->inv->work;
	const uint32_t machine = r->inv->replicas.at[r->inv->replicas.len - 1].machine;
	const uint64_t key = hash_mix((uintptr_t)r->kind) ^ slice_hash(id.len ? id : address);
	const uint32_t member = table_find_or_add(&w->member_index, key, (uint32_t)w->member_index.len);
	const uint64_t place = hash_mix(hash_pair(member, machine)) + r->source;

	inv_set_instance(r, member + 1);
	if (table_find_or_add(&w->seen_index, place, (uint32_t)w->seen.len) < w->seen.len)
		return;
	vec_push(&w->seen,
	         (struct identified_member){member, machine, inv_copy_text(r, host_of(address)),
	                                    r->source, .has_id = id.len > 0});
}

/* ---- one ID with two names ---- */

static bool is_gone(const struct inventory *inv, uint32_t machine)
{
	return inv->machines.at[machine].flags & FOUND_FORGOTTEN;
}

/* Joins the machines on which one output has the same ID. */
static void join_equal_ids(struct inventory *inv)
{
	struct reader r = {.inv = inv};
	CLEANUP(free_pointer) uint32_t *same = inv_new_machine_map(&r);
	CLEANUP(table_release) struct table first = {0};
	bool has_any = false;

	VEC_EACH(s, &inv->work->seen) {
		if (!s->has_id || is_gone(inv, s->machine))
			continue;
		const uint32_t known = table_find_or_add(&first, hash_pair(s->member, s->source),
		                                         s->machine);
		const uint32_t kept = kept_machine(same, known), other = kept_machine(same, s->machine);

		if (kept == other)
			continue;
		same[other] = kept;
		if (inv->machines.at[other].host)
			inv_add_id(&r, kept, slice_of(inv->machines.at[other].host));
		has_any = true;
	}
	if (has_any)
		inv_join_machines(&r, same);
}

/* ---- one name with two hosts ---- */

static bool has_list_of_hosts(const struct inventory *inv)
{
	VEC_EACH(o, &inv->work->sources)
		if (o->topology)
			return true;
	VEC_EACH(m, &inv->machines)
		if (m->flags & FOUND_CAN_HOST)
			return true;
	return false;
}

/* A machine has one location, so a list of hosts would show the other host as empty. */
static void report_namesakes(struct inventory *inv)
{
	static const struct unknown_form namesakes = {
		.id = "namesakes",
		.interpretation = INTERPRET_MORE,
		.text = "members on different hosts are called {detail}, so one may be in the wrong place",
		.fix = "give each member a name of its own",
	};
	CLEANUP(table_release) struct table first = {0};
	const bool has_locations = has_list_of_hosts(inv);

	VEC_EACH(s, &inv->work->seen) {
		const uint32_t at = (uint32_t)(s - inv->work->seen.at);
		const struct identified_member *other =
			&inv->work->seen.at[table_find_or_add(&first, hash_pair(s->machine, s->source), at)];
		const struct found_machine *m = &inv->machines.at[s->machine];

		if (!*s->host || !*other->host || can_be_same_host(s->host, other->host))
			continue;
		count_note_at(
			inv, m->pos, NOTE_GUESSED,
			"[member has|members have] the name of one at another address, and [counts|count] as failing with it");
		if (has_locations)
			add_unknown(inv, (struct found_unknown){.form = &namesakes,
			                                        .kind = inv->work->sources.at[s->source].kind,
			                                        .pos = m->pos,
			                                        .detail = m->name});
	}
}

void resolve_member_ids(struct inventory *inv)
{
	if (!inv->work->seen.len)
		return;
	report_namesakes(inv);
	join_equal_ids(inv);
}
