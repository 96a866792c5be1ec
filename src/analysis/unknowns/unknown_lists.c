/* unknown_lists - selects unknowns by their ID, and those that can be simulated together */
#include "analysis/unknowns/unknown_lists.h"

#include <string.h>

#include "analysis/unknowns/unknown_effects.h"
#include "base/table.h"
#include "model/model.h"

void unknowns_list_open(const struct model *m, unknown_list *ret)
{
	vec_clear(ret);
	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		if (unknown_is_open(u) && u->interpretation != INTERPRET_PLAN) /* it can't be simulated */
			vec_push(ret, u);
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
	if (u->interpretation == INTERPRET_MORE)
		return !u->verbs || u->verbs >> VERB_KILL & 1;
	return unknown_changes_model(u) || u->interpretation == INTERPRET_STATE ||
	       u->interpretation == INTERPRET_LOCATION;
}

void unknowns_list_about_failures(const struct model *m, unknown_list *ret)
{
	CLEANUP(vec_release) unknown_list open = {0};

	unknowns_list_open(m, &open);
	VEC_KEEP(u, &open, is_about_failures(*u));
	unknowns_list_first_of_each_id(&open, ret);
}

void unknowns_list_with_id(const unknown_list *all, const char *id, unknown_list *ret)
{
	vec_clear(ret);
	VEC_EACH(d, all)
		if (!strcmp((*d)->id, id))
			vec_push(ret, *d);
}

bool unknowns_choose_one_of_each_service(const unknown_list *all, uint32_t round, unknown_list *ret)
{
	uint32_t n = 0;

	vec_clear(ret);
	VEC_EACH(u, all) {
		n = u > all->at && u[-1]->service == (*u)->service ? n + 1 : 0;
		if (n == round)
			vec_push(ret, *u);
	}
	return ret->len;
}

static int compare_weights(const void *a, const void *b)
{
	const struct unknown *x = *(const struct unknown *const *)a;
	const struct unknown *y = *(const struct unknown *const *)b;

	if (x->is_choice != y->is_choice)
		return ORDER(y->is_choice, x->is_choice);
	if (x->bounds_loss != y->bounds_loss)
		return ORDER(y->bounds_loss, x->bounds_loss);
	const bool are_of_clients[] = {x->interpretation == INTERPRET_CLIENTS,
	                               y->interpretation == INTERPRET_CLIENTS};

	if (are_of_clients[0] != are_of_clients[1])
		return ORDER(are_of_clients[0], are_of_clients[1]);
	return order_by(ORDER(x->setting != NULL, y->setting != NULL), ORDER(x, y));
}

void unknowns_sort_by_weight(unknown_list *all)
{
	vec_sort(all, compare_weights);
}

bool unknowns_choose_round(const unknown_list *all, uint32_t round, unknown_list *ret)
{
	uint32_t service = NO_SERVICE, values = 0;
	bool has_value = false;

	vec_clear(ret);
	VEC_EACH(each, all) {
		const struct unknown *u = *each;

		if (u->service != service)
			values = 0;
		service = u->service;
		values += u->otherwise != NULL;
		has_value |= u->otherwise && values == round;
		if (u->otherwise ? values == round : u->interpretation != INTERPRET_MORE)
			vec_push(ret, u);
	}
	return !round || has_value;
}
