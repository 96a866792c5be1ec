/* domain_details - what `whatif` doesn't say about a domain: its status, a drain, its supplies */
#include "ui/view/details/details_p.h"

#include "analysis/whatif/lookahead.h"
#include "ui/view/view_p.h"
#include "words/state_words.h"

/* Returns whether the results for a place are for this one and up to date. */
static inline bool details_knows_place(const struct ui *ui, place_id p)
{
	return WHY(ui)->place == p && WHY(ui)->place_version == state_version(ui->state);
}

/* A forecast only keeps its damage if it is explained. */
static void add_no_rows(struct cached_forecast *ret, const struct ui *ui, const struct forecast *f)
{
	(void)ret, (void)ui, (void)f;
}

/* With marked domains, keys don't apply to the selected one. */
static struct forecast_request request_for_drain(const struct ui *ui, place_id p)
{
	return (struct forecast_request){
		.subject = ui->marked.len ? IF_MARKED_ARE_DRAINED : IF_PLACE_IS_DRAINED,
		.place = p,
		.explain = add_no_rows};
}

/* ---- in slices ---- */

/* Compares the delay of a shard with the longest one. Returns the cost. */
static uint32_t visit_shard(struct ui *ui, uint32_t shard)
{
	struct why *w = WHY(ui);
	struct shard_failure delay;

	if (service_is_part(&ui->m->services[model_service_of(ui->m, shard)]))
		return 1;
	if (!w->if_failed &&
	    current_write_time(ui, shard, state_transition(ui->state, shard)) != DURATION_NONE)
		w->if_failed = state_after_failure(ui->state, w->place);
	if (w->if_failed && details_find_delay(ui, shard, w->place, w->if_failed, &delay) &&
	    (!w->ndelayed++ || delay.after > w->slowest.after)) {
		w->slowest = delay;
		w->slowest_shard = shard;
	}
	return 1 + shard_size(ui->m, shard) / 8;
}

#define SHARDS_PER_VISIT 16 /* shards to skip for one visit of the budget */

/* Goes through the shards worst first, so that of equal delays, the worst shard is named. */
bool details_work_place(struct ui *ui, place_id p, uint32_t *budget)
{
	struct why *w = WHY(ui);
	const struct forecast_request drain = request_for_drain(ui, p);

	if (!shards_are_ordered(ui))
		return true;
	if (!details_knows_place(ui, p)) {
		w->place = p;
		w->place_version = state_version(ui->state);
		w->next_shard = w->ndelayed = 0;
		state_free(w->if_failed);
		w->if_failed = NULL;
	}
	if (forecasts_work(ui, &drain, 1, budget))
		return true;
	for (; w->next_shard < ui->m->nshards && *budget; w->next_shard++) {
		uint32_t shard = shards_in_order(ui, w->next_shard);
		uint32_t cost = shard_has_replica_in(ui->m, shard, p) ? visit_shard(ui, shard)
		                                             : w->next_shard % SHARDS_PER_VISIT == 0;

		*budget -= cost < *budget ? cost : *budget;
	}
	return w->next_shard < ui->m->nshards;
}

/* ---- the status ---- */

static void add_cuts_of(struct document *doc, const struct ui *ui, place_id p)
{
	size_t n;
	const struct cut *cuts = state_cuts(ui->state, &n);

	ARRAY_EACH(cut, cuts, n) {
		if (cut->place == p && cut->other == NO_PLACE)
			document_line(doc, LABEL_STATUS,
			              "{place %u} is up, but cut off from everything outside it", p);
		else if (cut->place == p || cut->other == p)
			document_line(doc, LABEL_STATUS, "{place %u} is cut off from {place %u}", p,
			              cut->place == p ? cut->other : cut->place);
	}
}

/* Adds the partitions of the place, of the domains around it, and of their shared domains. */
static void add_partitions(struct document *doc, const struct ui *ui, place_id p)
{
	if (p >= ui->m->ndomains) {
		add_cuts_of(doc, ui, p);
		return;
	}
	for (domain_id d = p; d != ROOT; d = ui->m->domains[d].parent) {
		add_cuts_of(doc, ui, d);
		VEC_EACH(one, &ui->current.members)
			if (one->member == d)
				add_cuts_of(doc, ui, ui->m->ndomains + one->shared);
	}
}

static void write_status(struct ui *ui, place_id p)
{
	const struct domain_status status = domain_status_of(ui, p);
	const bool is_dead = status.mark == MARK_KILLED;
	CLEANUP(document_release) struct document doc = {.model = ui->m};

	document_row(&doc);
	if (p < ui->m->ndomains)
		document_cell(&doc, TONE_STRONG, "{place %u} ({kind %u})", p, ui->m->domains[p].level);
	else
		document_cell(&doc, TONE_STRONG, "%s", TEXT(&doc.arena, sb_add_place_and_kind, ui->m, p));
	if (status.mark == MARK_NONE) {
		add_partitions(&doc, ui, p);
	} else if (status.origin == ORIGIN_OWN) {
		document_line(&doc, LABEL_STATUS, is_dead ? "killed" : "shut down");
		details_add_command(&doc, ui, "restore", "bring it back");
	} else {
		document_line(&doc, LABEL_STATUS, "%s because {text %s} is", is_dead ? "down" : "shut down",
		              name_cause(ui, &status));
	}
	details_write(ui, DETAILS_STATE, &doc);
}

/* ---- forecasts ---- */

static bool changes_marked(const struct ui *ui, enum verb verb)
{
	VEC_EACH(p, &ui->marked) {
		const struct action a = action_on(verb, *p, NO_PLACE);

		if (state_predict_effect(ui->state, &a) == EFFECT_DONE)
			return true;
	}
	return false;
}

static const char *name_drain(struct document *doc, size_t nmarked)
{
	if (nmarked > 1)
		return document_text(doc, "If these %zu are shut down", nmarked);
	return nmarked ? "If the marked one is shut down" : "If it is shut down";
}

/* Writes "If it is shut down: 3 services stop". */
static void write_drain(struct ui *ui, place_id p)
{
	const struct cached_forecast *f = known_forecast(ui, request_for_drain(ui, p));
	const bool can_drain = ui->marked.len ? changes_marked(ui, VERB_DRAIN) :
	                                        domain_status_of(ui, p).mark == MARK_NONE;
	CLEANUP(document_release) struct document doc = {.model = ui->m};

	if (ui->lasting.forecasts_hidden || !can_drain)
		return;
	document_headline(&doc, name_drain(&doc, ui->marked.len), TONE_STRONG, "%s",
	                  f ? TEXT(&doc.arena, sb_add_forecast_in_short, ui, &f->damage, &f->total) :
	                      glyph(ui->ascii, GLYPH_PENDING));
	details_write(ui, DETAILS_FAILURES, &doc);
}

/* ---- further facts ---- */

static void add_shared_domains(struct document *doc, const struct ui *ui, domain_id d)
{
	VEC_EACH(one, &ui->current.members) {
		const place_id shared = ui->m->ndomains + one->shared;

		if (one->member != d)
			continue;
		const char *name = TEXT(&doc->arena, sb_add_place_and_kind, ui->m, shared);

		if (!place_covers(ui->m, shared, d))
			document_line(doc, LABEL_SHARED, "has %s, which {place %u} backs up", name,
			              place_partner(ui->m, shared));
		else
			document_line(
				doc, LABEL_SHARED,
				place_is_network(ui->m, shared) ? "needs %s to reach others" : "fails with %s",
				name);
		document_link_line(doc, (struct document_link){.place = shared});
	}
}

static void add_members(struct document *doc, const struct shared *shared)
{
	enum { MAX_NAMED = 16 };

	if (shared->nmembers || !shared->partner)
		document_line(
			doc, LABEL_SHARED, "by %s",
			document_list(doc, shared->members, shared->nmembers, MAX_NAMED, sb_add_place));
	if (shared->nredundant)
		document_line(
			doc, LABEL_SHARED, "with {place %u} as a second supply, by %s", shared->partner,
			document_list(doc, shared->redundant, shared->nredundant, MAX_NAMED, sb_add_place));
}

static void write_facts(struct ui *ui, place_id p)
{
	const bool is_known = details_knows_place(ui, p) && WHY(ui)->next_shard == ui->m->nshards;
	CLEANUP(document_release) struct document doc = {.model = ui->m};

	details_add_missed_of_place(&doc, ui, p);
	details_add_traffic_of_place(&doc, ui, p);
	if (is_known && !ui->lasting.forecasts_hidden)
		details_add_delays_of_place(&doc, ui);
	if (p < ui->m->ndomains)
		add_shared_domains(&doc, ui, p);
	else
		add_members(&doc, &ui->m->shared[p - ui->m->ndomains]);
	if (ui->marked.len && !changes_marked(ui, VERB_KILL))
		details_add_command(&doc, ui, "restore", "bring back the marked domains");
	if (ui->lasting.forecasts_hidden)
		details_add_command(&doc, ui, "predict", "end quiz mode, which hides what would happen");
	details_write(ui, DETAILS_FACTS, &doc);
}

void details_write_place(struct ui *ui, place_id p)
{
	write_status(ui, p);
	write_drain(ui, p);
	write_facts(ui, p);
}
