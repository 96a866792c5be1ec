/* id_lists - searches short, unsorted lists of places, services or replicas. */
#ifndef MODEL_ID_LISTS_H
#define MODEL_ID_LISTS_H

#include <stdbool.h>

#include "base/mem.h"

static inline bool ids_have(const uint32_t *ids, size_t n, uint32_t id)
{
	ARRAY_EACH(listed, ids, n)
		if (*listed == id)
			return true;
	return false;
}

/* The same for a VEC. These evaluate their arguments more than once. */
#define id_list_has(list, id) ids_have((list)->at, (list)->len, (id))
#define id_list_add_once(list, id) \
	do { \
		if (!id_list_has(list, id)) \
			vec_push(list, id); \
	} while (0)

#endif
