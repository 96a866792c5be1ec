/*
 * traffic_details - replication traffic, and what it costs. It is computed for all shards at once,
 * and kept until the next step. Files that are too large for that need `faultline traffic`.
 */
#include "ui/view/details/details_p.h"

#include <stdlib.h>

#include "analysis/reasons/reasons.h"
#include "analysis/traffic/traffic.h"
#include "base/amount.h"
#include "base/prose.h"
#include "words/name_words.h"

#define MAX_SHARDS 200000u /* takes about 40 ms */
#define MAX_FLOWS 3

void details_release_traffic(struct ui *ui)
{
	struct why *w = WHY(ui);

	if (w->traffic)
		traffic_release(w->traffic);
	free(w->traffic);
	w->traffic = NULL;
}

/* Returns NULL if the file has no write rates or too many shards. */
static const struct traffic *current_traffic(struct ui *ui)
{
	struct why *w = WHY(ui);

	if (ui->m->nshards > MAX_SHARDS || !model_sets_traffic(ui->m))
		return NULL;
	if (w->traffic && w->traffic_version == state_version(ui->state))
		return w->traffic;
	details_release_traffic(ui);
	w->traffic = xcalloc(1, sizeof(*w->traffic));
	w->traffic_version = state_version(ui->state);
	struct analysis *a = analysis_after(ui->state);
	analysis_traffic(a, 0, false, w->traffic);
	analysis_free(a);
	return w->traffic;
}

static void add_monthly_price(struct strbuf *sb, const struct ui *ui, const struct traffic *t,
                              double price)
{
	if (!t->priced)
		return;
	sb_add(sb, ", ");
	sb_add_money(sb, ui->m, price);
	sb_add(sb, " a month");
}

static void add_flow(struct document *doc, const struct ui *ui, const struct traffic *t,
                     const struct traffic_flow *f)
{
	char sent[32], bandwidth[32];

	document_line(doc, LABEL_TRAFFIC, "sends %s to {place %u}, %s of %s%s%s",
	              rate_text(f->bytes_per_s, sent), f->to,
	              TEXT(&doc->arena, sb_add_percent, f->bytes_per_s / f->bandwidth),
	              f->assumed ? "some " : "", bandwidth_text(f->bandwidth, bandwidth),
	              TEXT(&doc->arena, add_monthly_price, ui, t, f->price_month));
	document_link_line(doc, (struct document_link){.place = f->to});
}

void details_add_traffic_of_place(struct document *doc, struct ui *ui, place_id p)
{
	const struct traffic *t = current_traffic(ui);
	uint32_t shown = 0;

	if (!t)
		return;
	ARRAY_EACH(flow, t->flows, t->nflows)
		if (flow->from == p && flow->bytes_per_s > 0 && shown++ < MAX_FLOWS)
			add_flow(doc, ui, t, flow);
}

void details_add_traffic_of_shard(struct document *doc, struct ui *ui, uint32_t shard)
{
	const struct traffic *t = current_traffic(ui);
	const uint32_t service = model_service_of(ui->m, shard);
	char sent[32];

	if (!t || !t->services[service].is_set || shard_has_chosen_machines(ui->m, shard))
		return;
	document_line(doc, LABEL_TRAFFIC, "its service sends %s to replicas%s",
	              rate_text(t->services[service].bytes_per_s, sent),
	              TEXT(&doc->arena, add_monthly_price, ui, t, t->services[service].price_month));
}
