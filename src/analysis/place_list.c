/* place_list - sorts lists of places */
#include <string.h>

#include "analysis/analysis_p.h"
#include "base/bisect.h"
#include "base/sort.h"
#include "model/names.h"

void place_list_unique(place_list *list)
{
	vec_sort(list, bisect_compare);
	VEC_KEEP(p, list, p == list->at || p[-1] != *p);
}

struct place_with_path { char *path; place_id place; };

static int compare_paths(const void *x, const void *y)
{
	return strcmp(((const struct place_with_path *)x)->path,
	              ((const struct place_with_path *)y)->path);
}

void sort_by_path(const struct model *m, place_id *places, uint32_t n)
{
	CLEANUP(free_pointer) struct place_with_path *all = xcalloc(n + 1, sizeof(*all));
	CLEANUP(arena_release) struct arena arena = {0};

	for (uint32_t i = 0; i < n; i++)
		all[i] = (struct place_with_path){place_path(m, places[i], &arena), places[i]};
	if (n > 1)
		sort_stable(all, n, sizeof(*all), compare_paths);
	for (uint32_t i = 0; i < n; i++)
		places[i] = all[i].place;
}
