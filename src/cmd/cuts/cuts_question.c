/* cuts_question - the shards that `cuts` was asked about */
#include <string.h>

#include "cmd/cuts/cuts_text_p.h"
#include "model/shown_services.h"
#include "output/design_parts.h"

bool cuts_include_shard(const struct model *m, const struct cuts_report *r, uint32_t shard)
{
	if (r->service != NO_SERVICE && r->service != model_service_of(m, shard))
		return false;
	return !r->shard || strcmp(str_text(m->strings, m->shards[shard].name), r->shard) == 0;
}

bool cuts_show_shard(const struct model *m, const struct cuts_report *r, uint32_t shard)
{
	if (r->service == NO_SERVICE && !r->shard)
		return !shard_is_of_part(m, shard);
	return cuts_include_shard(m, r, shard);
}

void add_broken_services(struct document *doc, enum target target, const named_ids *services)
{
	if (!services->len)
		return;
	if (target == TARGET_DATA)
		document_line(doc, LABEL_RISK, "data of %s is at risk already",
		              design_service_names(doc, services));
	else
		document_line(doc, LABEL_DOWN_ALREADY, "%s of %s", target_names[target],
		              design_service_names(doc, services));
}
