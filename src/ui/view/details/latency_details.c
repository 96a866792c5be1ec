/* latency_details - details about changes in write latency, for shards that still accept writes. */
#include "ui/view/details/details_p.h"

bool details_find_delay(struct ui *ui, uint32_t shard, place_id p, const struct state *then,
                        struct shard_failure *ret)
{
	*ret = (struct shard_failure){.place = p};
	ret->before = current_write_time(ui, shard, state_transition(ui->state, shard));
	if (ret->before == DURATION_NONE)
		return false;
	ret->after = current_write_time(ui, shard, state_transition(then, shard));
	ret->severity = ret->after;
	return ret->after != DURATION_NONE && ret->after != ret->before;
}

#define MAX_DELAYS 4

static void add_delay(struct document *doc, const struct shard_failure *d)
{
	char before[32], after[32];

	document_line(doc, LABEL_LATENCY, "writes take %s instead of %s if {place %u} fails",
	              duration_text(d->after, after), duration_text(d->before, before), d->place);
}

void details_add_delays_of_shard(struct document *doc, const struct ui *ui)
{
	const shard_failures *all = &WHY(ui)->delays;
	const size_t shown = document_limit(doc, all->len, MAX_DELAYS);

	ARRAY_EACH(d, all->at, shown) {
		add_delay(doc, d);
		document_link_line(doc, (struct document_link){.place = d->place});
	}
	if (shown < all->len)
		document_line(doc, LABEL_LATENCY, "%zu more failures change it", all->len - shown);
}

void details_add_delays_of_place(struct document *doc, const struct ui *ui)
{
	const struct why *w = WHY(ui);

	if (!w->ndelayed)
		return;
	add_delay(doc, &w->slowest);
	document_subject(doc, "{text %s}", TEXT(&doc->arena, sb_add_shard, ui, w->slowest_shard));
	if (w->ndelayed > 1)
		document_line(doc, LABEL_LATENCY, "it changes for {count %u} more [shard|shards]",
		              w->ndelayed - 1);
}
