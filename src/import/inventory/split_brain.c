/* split_brain - reports servers that are primaries of the same data */
#include "base/messages.h"
#include "base/prose.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"
#include "import/text/natural_order_p.h"

enum { MAX_NAMED_PRIMARIES = 3 };

const char *inv_name_primaries(struct inventory *inv, const uint32_t *machines, size_t n)
{
	CLEANUP(vec_release) VEC(const char *) names = {0};
	struct strbuf text = {0};

	ARRAY_EACH(machine, machines, n)
		vec_push(&names, inv->machines.at[*machine].name);
	vec_sort(&names, compare_naturally);
	sb_add_names(&text, names.at, MIN(n, (size_t)MAX_NAMED_PRIMARIES), n);
	sb_add(&text, n == 2 ? " are both primaries" : " are all primaries");
	return sb_to_arena(&text, &inv->arena);
}

void inv_suspect_split_brain(struct inventory *inv, const struct kind *kind,
                             const uint32_t *machines, size_t n)
{
	static const struct unknown_form rivals = {
		"split-brain",
		INTERPRET_MORE,
		MSG_RIVAL_PRIMARIES,
		.fix = "export the cluster again; if nothing has changed, keep clients off all but one",
	};

	if (n > 1)
		add_unknown(inv, (struct found_unknown){.form = &rivals,
		                                        .kind = kind,
		                                        .detail = inv_name_primaries(inv, machines, n),
		                                        .pos = inv->machines.at[machines[1]].pos});
}
