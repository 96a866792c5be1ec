/* unknown_lists - selects doubts by their ID, and those that can be simulated together */
#include "analysis/unknowns/unknown_lists.h"

#include <string.h>

#include "base/table.h"
#include "model/model.h"

void list_open_doubts(const struct model *m, doubt_list *ret)
{
	vec_clear(ret);
	ARRAY_EACH(d, m->doubts, m->ndoubts)
		if (doubt_is_open(d))
			vec_push(ret, d);
}

static void add_new_ids(const doubt_list *all, bool listed, struct table *seen, doubt_list *ret)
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

void list_first_of_each_id(const doubt_list *all, doubt_list *ret)
{
	CLEANUP(table_release) struct table seen = {0};

	vec_clear(ret);
	add_new_ids(all, true, &seen, ret);
	add_new_ids(all, false, &seen, ret);
}

void list_doubts_with_id(const doubt_list *all, const char *id, doubt_list *ret)
{
	vec_clear(ret);
	VEC_EACH(d, all)
		if (!strcmp((*d)->id, id))
			vec_push(ret, *d);
}

bool choose_round(const doubt_list *all, uint32_t round, doubt_list *ret)
{
	uint32_t service = NO_SERVICE, values = 0;
	bool has_value = false;

	vec_clear(ret);
	VEC_EACH(each, all) {
		const struct doubt *d = *each;

		if (d->service != service)
			values = 0;
		service = d->service;
		values += d->otherwise != NULL;
		has_value |= d->otherwise && values == round;
		if (d->otherwise ? values == round : d->reading != READING_MORE)
			vec_push(ret, d);
	}
	return !round || has_value;
}
