/* unknown_lists - selects unknowns by their ID, and those that can be simulated together */
#include "analysis/unknowns/unknown_lists.h"

#include <string.h>

#include "analysis/unknowns/trials_p.h"
#include "base/table.h"
#include "model/model.h"

void unknowns_list_open_in(const struct model *m, const struct state *s, unknown_list *ret)
{
	vec_clear(ret);
	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		if (unknown_is_open_in(s, u) && u->interpretation != INTERPRET_PLAN) /* no trial has it */
			vec_push(ret, u);
}

void unknowns_list_open(const struct model *m, unknown_list *ret)
{
	unknowns_list_open_in(m, NULL, ret);
}

static void add_new_ids(const unknown_list *all, bool listed, struct table *seen, unknown_list *ret)
{
	VEC_EACH(d, all) {
		uint64_t hash = hash_bytes((*d)->id, strlen((*d)->id));
		bool is_new = (*d)->is_listed == listed;

		TABLE_EACH(at, seen, hash)
			is_new &= strcmp(ret->at[table_value(seen, at)]->id, (*d)->id) != 0;
		if (!is_new)
			continue;
		table_add(seen, hash, (uint32_t)ret->len);
		vec_push(ret, *d);
	}
}

void unknowns_list_first_of_each_id(const unknown_list *all, unknown_list *ret)
{
	CLEANUP(table_release) struct table seen = {0};

	vec_clear(ret);
	add_new_ids(all, true, &seen, ret);
	add_new_ids(all, false, &seen, ret);
}

static bool is_about_failures(const struct unknown *u)
{
	if (u->interpretation == INTERPRET_GAP)
		return u->gap.verbs >> VERB_KILL & 1;
	return u->interpretation == INTERPRET_MORE || unknown_changes_model(u) ||
	       unknown_row(u)->round == ROUND_MACHINES;
}

void unknowns_list_about_failures(const struct model *m, unknown_list *ret)
{
	CLEANUP(vec_release) unknown_list open = {0};

	unknowns_list_open(m, &open);
	VEC_KEEP(u, &open, is_about_failures(*u));
	unknowns_list_first_of_each_id(&open, ret);
}

void unknowns_list_reported(const struct model *m, unknown_list *ret)
{
	CLEANUP(vec_release) unknown_list all = {0};

	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		if ((u->is_plausible && !unknown_gap(u)->is_about_disks &&
		     !unknown_gap(u)->allows_one_failure) ||
		    u->is_listed || (u->is_assumed && u->interpretation != INTERPRET_METADATA))
			vec_push(&all, u);
	unknowns_list_first_of_each_id(&all, ret);
}

void unknowns_list_unchecked(const struct state *before, const struct step *step, unknown_list *ret)
{
	const struct model *m = engine_model(state_engine(before));
	CLEANUP(vec_release) unknown_list all = {0};

	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		if (u->interpretation == INTERPRET_NONE && u->text && !u->is_assumed && !u->group &&
		    (!step || !u->nmachines || step_takes_uncertain(before, step, u)))
			vec_push(&all, u);
	unknowns_list_first_of_each_id(&all, ret);
}

/* A guest isn't a part of the job that its host has. */
static bool takes_whole_machine(const struct model *m, const struct step *step,
                                const struct unknown *u)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		ARRAY_EACH(machine, u->machines, u->nmachines)
			if (action_takes_down(a) && place_covers(m, a->place, *machine))
				return true;
	return false;
}

void unknowns_list_taken_groups(const struct state *before, const struct step *step,
                                unknown_list *ret)
{
	const struct model *m = engine_model(state_engine(before));
	CLEANUP(vec_release) read_actions actions = {0};
	const struct step whole = step_with_lost_supplies(before, step, &actions);

	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		if (u->group && !u->is_assumed && takes_whole_machine(m, &whole, u))
			vec_push(ret, u);
}

void unknowns_list_with_id(const unknown_list *all, const char *id, unknown_list *ret)
{
	vec_clear(ret);
	VEC_EACH(d, all)
		if (!strcmp((*d)->id, id))
			vec_push(ret, *d);
}

const struct unknown *unknowns_find_id(const unknown_list *all, const char *id)
{
	VEC_EACH(u, all)
		if (!strcmp((*u)->id, id))
			return *u;
	return NULL;
}

void unknowns_list_with_ids(const unknown_list *all, const unknown_list *ids, unknown_list *ret)
{
	CLEANUP(table_release) struct table index = {0};

	VEC_EACH(u, ids)
		table_add(&index, hash_text(0, (*u)->id), (uint32_t)(u - ids->at));
	vec_clear(ret);
	VEC_EACH(u, all) {
		bool has_id = false;

		TABLE_EACH(at, &index, hash_text(0, (*u)->id))
			has_id |= !strcmp(ids->at[table_value(&index, at)]->id, (*u)->id);
		if (has_id)
			vec_push(ret, *u);
	}
}

bool unknowns_have_kind(const unknown_list *unknowns, enum interpretation kind)
{
	VEC_EACH(u, unknowns)
		if ((*u)->interpretation == kind)
			return true;
	return false;
}

static int compare_weights(const void *a, const void *b)
{
	const struct unknown *x = *(const struct unknown *const *)a;
	const struct unknown *y = *(const struct unknown *const *)b;
	const struct unknown_value *of_x = unknown_value(x), *of_y = unknown_value(y);

	if (x->is_choice != y->is_choice)
		return ORDER(y->is_choice, x->is_choice);
	if (of_x->is_default_time != of_y->is_default_time)
		return ORDER(of_y->is_default_time, of_x->is_default_time);
	const bool are_of_clients[] = {x->interpretation == INTERPRET_CLIENTS,
	                               y->interpretation == INTERPRET_CLIENTS};

	if (are_of_clients[0] != are_of_clients[1])
		return ORDER(are_of_clients[0], are_of_clients[1]);
	return order_by(ORDER(of_x->setting != NULL, of_y->setting != NULL), ORDER(x, y));
}

void unknowns_sort_by_weight(unknown_list *all)
{
	vec_sort(all, compare_weights);
}
