/* imported - relates an imported placement and its findings to the exports */
#include "input/exports/imported.h"

#include <string.h>

#include "model/names.h"

static struct src_pos find_export_position(const struct imported *i, const struct model *m,
                                           const struct diag *d)
{
	struct src_pos place = {0};
	uint32_t service = m && d->service ? service_named(m, d->service, strlen(d->service)) :
	                                     NO_SERVICE;

	if (d->shards && *d->shards < i->nshards)
		place = i->shards[*d->shards];
	else if (service < i->nservices)
		place = i->services[service];
	return place.line ? place : (struct src_pos){.file = 1};
}

void imported_set_positions(const struct imported *i, const struct model *m,
                            struct diag_list *diags)
{
	for (size_t k = 0; i->any && k < diags->all.len; k++) {
		struct diag *d = diags->all.at[k];

		if (d->pos.file)
			continue;
		d->imported = d->pos;
		d->pos = find_export_position(i, m, d);
		d->also = (struct src_pos){0};
	}
}
