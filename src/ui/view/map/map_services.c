/* map_services - what the selected domain of the map holds, whether it is up or not */
#include "ui/view/map/map_p.h"

#include "base/bisect.h"
#include "output/words/phrases.h"

/* ---- finding it ---- */

/* Returns the grid's table that the marks come from, or 0 if services are only named. */
static uint64_t version_of_marks(const struct ui *ui)
{
	return is_too_large_for_frame(ui) ? 0 : grid_table_version(ui);
}

static void count_held_replicas(const struct ui *ui, uint32_t shard, domain_id d,
                                struct hosted_service *hosted)
{
	const bool *is_close = shown_close_replicas(ui);

	for (uint32_t i = 0; i < shard_size(ui->m, shard); i++) {
		if (shard_places(ui->m, shard)[i] != d)
			continue;
		hosted->replicas.of[grid_replica_states(ui, shard)[i]]++;
		hosted->is_close |= is_close && is_close[ui->m->first_replica[shard] + i];
	}
}

/* Updates `all`, [nservices]. The shards on a domain ascend, so each service has a run of them. */
static void mark_services_on(const struct ui *ui, domain_id d, struct hosted_service *all)
{
	const struct shards_on *on = model_shards_on(ui->m);

	for (size_t i = on->first[d], end = on->first[d + 1]; i < end;) {
		const uint32_t service = model_service_of(ui->m, on->shards[i]);
		const struct service *sv = &ui->m->services[service];
		const size_t n = bisect_first_from(on->shards + i, end - i, sizeof(*on->shards),
		                                   sv->first_shard + sv->nshards);

		all[service].is_there = all[service_owner(ui->m, service)].is_there = true;
		ARRAY_EACH(shard, on->shards + i, version_of_marks(ui) ? n : 0)
			count_held_replicas(ui, *shard, d, &all[service]);
		i += n;
	}
}

/* Leaves out the services that the loader has added. */
void hosted_services_find(struct ui *ui)
{
	const struct model *m = ui->m;
	struct hosted_services *hosted = &MAP(ui)->hosted;
	const place_id p = MAP(ui)->selected;

	if (p == NO_PLACE ||
	    (hosted->model == m && hosted->version == version_of_marks(ui) && hosted->place == p))
		return;
	CLEANUP(free_pointer) struct hosted_service *all = xcalloc(m->nservices + 1ul, sizeof(*all));
	uint32_t n;
	const domain_id *members = place_listed_domains(m, &p, &n);

	vec_free(&hosted->all);
	*hosted = (struct hosted_services){.model = m, .version = version_of_marks(ui), .place = p};
	ARRAY_EACH(member, members, n)
		for (domain_id d = *member; d < m->domains[*member].end; d++)
			mark_services_on(ui, d, all);
	for (uint32_t service = 0; service < model_count_own_services(m); service++) {
		all[service].service = service;
		if (all[service].is_there || m->services[service].outside == p)
			vec_push(&hosted->all, all[service]);
	}
}

/* ---- showing it ---- */

/* Adds "config (leader)", or "sessions ! (2 replicas)". */
static void add_hosted_service(struct strbuf *sb, const struct ui *ui,
                               const struct hosted_service *hosted)
{
	const uint32_t n = count_tally(&hosted->replicas);

	sb_addf(sb, "%s%s", service_name(ui, hosted->service), hosted->is_close ? " !" : "");
	if (n > 1)
		sb_addf(sb, " (%u replicas)", n);
	for (enum replica_state state = 0; n == 1 && state < REPLICA_STATES; state++)
		if (hosted->replicas.of[state] && state != REPLICA_UP)
			sb_addf(sb, " (%s%s)", replica_state_words[state],
			        state == REPLICA_FAILED ? " replica" : ""); /* the service may be fine */
}

/* Names the partner of a paired feed or switch, and the domains that have only this one. */
static void brief_pair(struct briefing *b, const struct ui *ui, const struct shared *shared)
{
	const bool is_partner_up = state_mark(ui->state, shared->partner) == MARK_NONE;

	briefing_topic(b, "partner", TOPIC_INVENTORY, is_partner_up ? STYLE_PLAIN : STYLE_AT_RISK);
	briefing_item(b, TEXT(&b->arena, sb_add_phrase, ui->m,
	                      is_partner_up ? "{place %u}, which is up" : "{place %u}, which is down",
	                      shared->partner));
	briefing_topic(b, "only here", TOPIC_INVENTORY, STYLE_PLAIN);
	ARRAY_EACH(d, shared->members, shared->nmembers)
		briefing_item(b, TEXT(&b->arena, sb_add_place, ui->m, *d));
	if (!shared->nmembers)
		briefing_item(b, "nothing: every member has both");
}

void brief_holdings(struct briefing *b, const struct ui *ui)
{
	const place_id p = MAP(ui)->selected;
	const struct hosted_services *known = &MAP(ui)->hosted;

	if (place_partner(ui->m, p)) {
		brief_pair(b, ui, &ui->m->shared[p - ui->m->ndomains]);
		return;
	}
	if (known->model != ui->m || known->place != p || place_is_external(ui->m, p))
		return;
	briefing_topic(b, "holds", TOPIC_INVENTORY, STYLE_PLAIN);
	VEC_EACH(hosted, &known->all) {
		CLEANUP(free_pointer)
		char *text = ui_clean(TEXT(&b->arena, add_hosted_service, ui, hosted));

		briefing_item(b, text);
	}
	if (!known->all.len)
		briefing_item(b, "no replicas");
}
