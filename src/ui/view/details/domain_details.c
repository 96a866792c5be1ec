/*
 * domain_details - the details of a domain: its status, and what killing or draining it would do.
 */
#include "ui/view/details/details_p.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/reasons/reasons.h"
#include "analysis/traffic/traffic.h"
#include "base/amount.h"
#include "base/ascii.h"
#include "base/prose.h"
#include "model/names.h"
#include "output/words/forecast_words.h"
#include "output/words/name_words.h"
#include "output/words/outcome_text.h"
#include "ui/view/view_p.h"

/* Returns whether the results for a place are for this one and up to date. */
static inline bool details_knows_place(const struct ui *ui, place_id p)
{
	return WHY(ui)->place == p && WHY(ui)->place_version == state_version(ui->state);
}

void details_write_action(struct ui *ui, enum text_style style, int width, const char *text,
                          const char *command, const char *what)
{
	struct lines *ls = &WHY(ui)->lines;
	CLEANUP(sb_release) struct strbuf action = {0};

	if (!ui_is_narrow(ui)) {
		sb_addf(&action, "%s %s %s to %s.", text, ui_press_word(ui, "Press"),
		        ui_key(ui, command), what);
		details_write_wrapped(ui, style, width, sb_text(&action));
		return;
	}
	sb_addf(&action, "%c%s", ascii_upper(*what), what + 1);
	lines_begin(ls, NO_PLACE);
	lines_addf(ls, STYLE_PLAIN, "%s ", text);
	lines_add_link(ls, link_to_command(ui, command), sb_text(&action));
	lines_wrap_last(ls, width);
}

/*
 * Writes "If it fails: 3 shards stop". `marked`: number of marked domains, or 0 for a single place.
 * `i` is NULL while the forecast isn't known.
 */
static void details_write_forecast(struct ui *ui, enum mark mark, size_t marked,
                                   const struct forecast_total *i, int width)
{
	const bool fails = mark == MARK_KILLED;
	const enum health c = i ? health_of_total(i) : HEALTH_RUNNING;
	CLEANUP(sb_release) struct strbuf text = {0};

	if (marked > 1)
		sb_addf(&text, "If these %zu %s: ", marked, fails ? "fail" : "are shut down");
	else
		sb_addf(&text, "If %s %s: ", marked ? "the marked one" : "it",
		        fails ? "fails" : "is shut down");
	if (i)
		sb_add_hurt_shards(&text, ui->m, i, UI_MAX_W);
	else
		sb_add(&text, glyph(ui->ascii, GLYPH_PENDING));
	details_write_wrapped(ui, health_is_problem(c) ? style_of_forecast(c) : STYLE_PLAIN, width,
	                      sb_text(&text));
}

/* Adds the rows that `can` has for the step. */
static void add_affected_rows(struct document *doc, const struct ui *ui, const struct forecast *f)
{
	CLEANUP(free_pointer) bool *is_affected = xcalloc(ui->m->nshards + 1ul, sizeof(*is_affected));
	CLEANUP(outcome_table_release) struct outcome_table t;
	size_t naffected;
	const uint32_t *affected = state_affected(f->then, &naffected);

	ARRAY_EACH(shard, affected, naffected)
		is_affected[*shard] = true;
	outcome_table_init(&t, &(struct outcome_source){.state = f->then, .only = is_affected});
	document_add_outcome_rows(doc, &t, TENSE_THEN, DETAIL_DECISIVE);
}

static struct forecast_request request_rows(enum forecast_subject subject, place_id p)
{
	return (struct forecast_request){.subject = subject, .place = p, .explain = add_affected_rows};
}

static void write_affected_rows(struct ui *ui, const struct cached_forecast *f, int width)
{
	if (f && !ui->forecasts_hidden) /* the layout only sorts its lines */
		details_write_document(ui, (struct document *)&f->answer, 2, width);
}

/* Computes the forecasts that have rows, if the panel is on the screen. */
static bool work_on_rows(struct ui *ui, place_id p, uint32_t *budget)
{
	const struct forecast_request requests[] = {
		request_rows(IF_PLACE_FAILS, p),
		request_rows(IF_MARKED_FAIL, NO_PLACE),
		{.subject = IF_MARKED_ARE_DRAINED},
	};

	if (!layout_has(&ui->layout, VIEW_DETAILS))
		return false;
	return forecasts_work(ui, requests, ui->marked.len ? COUNT_OF(requests) : 1, budget);
}

/* ---- replication traffic, and what it costs ---- */

/*
 * It is computed for all shards at once and cached until the next step. Files that are too large
 * for that need the command `faultline traffic`.
 */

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

static void details_write_traffic_of_place(struct ui *ui, place_id p, int width)
{
	const struct traffic *t = current_traffic(ui);
	uint32_t shown = 0;

	for (uint32_t i = 0; t && i < t->nflows && shown < MAX_FLOWS; i++) {
		if (t->flows[i].from != p || t->flows[i].bytes_per_s <= 0)
			continue;
		/* "sends 60 MB/s to us-west-2, 9.6 % of 5 Gbps, 3110.40 USD a month" */
		const struct traffic_flow *f = &t->flows[i];
		double used = f->bytes_per_s / f->bandwidth;
		CLEANUP(sb_release) struct strbuf text = {0};
		char sent[32], bandwidth[32];
		sb_addf(&text, "sends %s to ", rate_text(f->bytes_per_s, sent));
		sb_add_short(&text, ui->m, f->to);
		sb_add(&text, ", ");
		sb_add_percent(&text, used);
		sb_addf(&text, " of %s%s", f->assumed ? "some " : "",
		        bandwidth_text(f->bandwidth, bandwidth));
		add_monthly_price(&text, ui, t, f->price_month);
		lines_wrap(&WHY(ui)->lines, f->to, used > 1 ? STYLE_AT_RISK : STYLE_PLAIN, 2, width,
		           sb_text(&text));
		shown++;
	}
}

void details_write_traffic_of_shard(struct ui *ui, uint32_t shard, int width)
{
	const struct traffic *t = current_traffic(ui);
	uint32_t service = model_service_of(ui->m, shard);
	CLEANUP(sb_release) struct strbuf text = {0};
	char sent[32];

	if (!t || !t->services[service].is_set || shard_has_chosen_machines(ui->m, shard))
		return;
	sb_addf(&text, "its service sends %s to replicas",
	        rate_text(t->services[service].bytes_per_s, sent));
	add_monthly_price(&text, ui, t, t->services[service].price_month);
	lines_wrap(&WHY(ui)->lines, NO_PLACE, STYLE_PLAIN, 2, width, sb_text(&text));
}

static enum domain_side side_of_shard(const struct ui *ui, const struct shard_why *why, place_id p)
{
	bool cut = false;

	if (why->outcome.split)
		return SIDE_BOTH;
	for (uint32_t i = 0; i < why->nreplicas; i++) {
		if (why->replicas[i].cut_off && place_covers(ui->m, p, why->replicas[i].place))
			return SIDE_OTHER;
		cut |= why->replicas[i].cut_off;
	}
	return cut ? SIDE_HERE : SIDE_WHOLE;
}

/* ---- in slices ---- */

/* Counts the side of a shard, and compares its delay with the longest one. Returns the cost. */
static uint32_t visit_shard(struct ui *ui, uint32_t shard)
{
	struct why *w = WHY(ui);
	bool partitioned = state_partitioned(ui->state);
	struct shard_failure delay;

	if (service_is_part(&ui->m->services[model_service_of(ui->m, shard)]))
		return 1;
	if (partitioned) {
		CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(ui->state, shard);
		struct side_tally *side = &WHY(ui)->sides[side_of_shard(ui, &why, WHY(ui)->place)];

		if (!side->n++)
			side->first = shard;
	}
	if (details_find_delay(ui, shard, w->place, &delay) &&
	    (!w->ndelayed++ || delay.after > w->slowest.after)) {
		w->slowest = delay;
		w->slowest_shard = shard;
	}
	return 1 + shard_size(ui->m, shard) / 8 + 8 * partitioned;
}

#define SHARDS_PER_VISIT 16 /* shards to skip for one visit of the budget */

/* Goes through the shards worst first, so that the worst shard of each side becomes its example. */
bool details_work_place(struct ui *ui, place_id p, uint32_t *budget)
{
	struct why *w = WHY(ui);

	if (forecasts_work_on_total(ui, p, MARK_KILLED, budget) || !shards_are_ordered(ui))
		return true;
	if (!details_knows_place(ui, p)) {
		w->place = p;
		w->place_version = state_version(ui->state);
		w->next_shard = w->ndelayed = 0;
		memset(w->sides, 0, sizeof(w->sides));
	}
	if (forecasts_work_on_total(ui, p, MARK_DRAINED, budget) || work_on_rows(ui, p, budget))
		return true;
	for (; w->next_shard < ui->m->nshards && *budget; w->next_shard++) {
		uint32_t shard = shards_in_order(ui, w->next_shard);
		uint32_t cost = shard_has_replica_in(ui->m, shard, p) ? visit_shard(ui, shard)
		                                             : w->next_shard % SHARDS_PER_VISIT == 0;

		*budget -= cost < *budget ? cost : *budget;
	}
	return w->next_shard < ui->m->nshards;
}

/* Adds which side of a partition the shards of a place are on. */
static void details_write_sides(struct ui *ui, place_id p, int width)
{
	const struct why *w = WHY(ui);

	details_begin_section(ui, DETAILS_SIDES);
	if (!details_knows_place(ui, p) || w->next_shard < ui->m->nshards) {
		lines_start(&WHY(ui)->lines, STYLE_FAINT, glyph(ui->ascii, GLYPH_PENDING));
		return;
	}
	static const struct {
		enum domain_side side;
		enum text_style style;
		const char *one, *many;
	} side_texts[] = {
		{SIDE_BOTH, STYLE_STOPS, "is in split brain: each side accepts its own writes",
	     "are in split brain: each side accepts its own writes"},
		{SIDE_OTHER, STYLE_CUT,
	     "is shown as the other side sees it: its replicas here are unreachable",
	     "are shown as the other side sees them: their replicas here are unreachable"},
		{SIDE_HERE, STYLE_CUT, "is shown as this side sees it", "are shown as this side sees them"},
	};
	for (size_t i = 0; i < COUNT_OF(side_texts); i++) {
		uint32_t n = WHY(ui)->sides[side_texts[i].side].n;
		CLEANUP(sb_release) struct strbuf text = {0};

		if (!n)
			continue;
		sb_add_shard(&text, ui, WHY(ui)->sides[side_texts[i].side].first);
		if (n > 1)
			sb_addf(&text, " and %u more", n - 1);
		sb_addf(&text, " %s", n == 1 ? side_texts[i].one : side_texts[i].many);
		details_write_wrapped(ui, side_texts[i].style, width, sb_text(&text));
	}
}

/* ---- marked domains ---- */

static bool changes_marked(const struct ui *ui, enum verb verb)
{
	VEC_EACH(p, &ui->marked) {
		const struct action a = action_on(verb, *p, NO_PLACE);

		if (state_predict_effect(ui->state, &a) == EFFECT_DONE)
			return true;
	}
	return false;
}

static void details_write_marked(struct ui *ui, int width)
{
	if (!ui->marked.len)
		return;
	if (!changes_marked(ui, VERB_KILL)) {
		details_write_action(ui, STYLE_STRONG, width, "All marked domains are killed.", "restore",
		                     "bring them back");
		return;
	}
	const struct cached_forecast *f = known_forecast(ui, request_rows(IF_MARKED_FAIL, NO_PLACE));

	details_write_forecast(ui, MARK_KILLED, ui->marked.len, f ? &f->total : NULL, width);
	write_affected_rows(ui, f, width);
	if (!changes_marked(ui, VERB_DRAIN))
		return;
	f = known_forecast(ui, (struct forecast_request){.subject = IF_MARKED_ARE_DRAINED});
	details_write_forecast(ui, MARK_DRAINED, ui->marked.len, f ? &f->total : NULL, width);
}

/* ---- status and partitions ---- */

static void add_partitions_of(struct strbuf *sb, const struct ui *ui, place_id p, bool itself)
{
	size_t n;
	const struct cut *cuts = state_cuts(ui->state, &n);

	for (size_t i = 0; i < n; i++) {
		if (cuts[i].place != p && cuts[i].other != p)
			continue;
		sb_add(sb, sb->len ? "; " : "");
		if (!itself)
			sb_addf(sb, "with %s ", place_name(ui->m, p));
		if (cuts[i].other != NO_PLACE) {
			sb_add(sb, "cut off from ");
			sb_add_short(sb, ui->m, cuts[i].place == p ? cuts[i].other : cuts[i].place);
		} else {
			sb_add(sb, "isolated: up, but cut off from everything outside it");
		}
	}
}

/*
 * Lists the partitions that separate the place from others: its own, and those of its ancestors and
 * shared domains.
 */
static void write_partitions(struct ui *ui, place_id p, int width)
{
	const struct current_state *present = &ui->current;
	CLEANUP(sb_release) struct strbuf text = {0};

	add_partitions_of(&text, ui, p, true);
	for (domain_id d = p; p < ui->m->ndomains && d != ROOT; d = ui->m->domains[d].parent) {
		if (d != p)
			add_partitions_of(&text, ui, d, false);
		for (size_t i = 0; i < present->members.len; i++)
			if (present->members.at[i].member == d)
				add_partitions_of(&text, ui, ui->m->ndomains + present->members.at[i].shared,
				                  false);
	}
	if (text.len)
		details_write_wrapped(ui, STYLE_CUT, width, sb_text(&text));
}

static void write_place_status(struct ui *ui, place_id p, int width)
{
	struct domain_status status = domain_status_of(ui, p);
	CLEANUP(sb_release) struct strbuf text = {0};

	if (status.mark == MARK_NONE) {
		write_partitions(ui, p, width);
		return;
	}
	if (status.origin == ORIGIN_OWN) {
		details_write_action(ui, STYLE_STRONG, width,
		                     status.mark == MARK_KILLED ? "Killed." : "Shut down.", "restore",
		                     "bring it back");
		return;
	}
	sb_addf(&text, "%s because %s is.", status.mark == MARK_KILLED ? "Down" : "Shut down",
	        name_cause(ui, &status));
	details_write_wrapped(ui, STYLE_STRONG, width, sb_text(&text));
}

static void write_place_forecasts(struct ui *ui, place_id p, int width)
{
	enum mark mark = domain_status_of(ui, p).mark;
	CLEANUP(sb_release) struct strbuf text = {0};

	if (ui->forecasts_hidden && ui_is_narrow(ui)) {
		details_write_action(ui, STYLE_PLAIN, width, "Quiz mode hides what would happen.",
		                     "predict", "end it");
		return;
	}
	if (ui->forecasts_hidden) {
		sb_addf(&text, "Quiz mode: predict first, then %s reveals it (%s: off)",
		        ui_key(ui, "toggle-kill"), ui_key(ui, "predict"));
		details_write_wrapped(ui, STYLE_FAINT, width, sb_text(&text));
		return;
	}
	if (mark != MARK_KILLED) {
		details_write_forecast(ui, MARK_KILLED, 0, known_total(ui, p, MARK_KILLED), width);
		write_affected_rows(ui, known_forecast(ui, request_rows(IF_PLACE_FAILS, p)), width);
	}
	if (mark == MARK_NONE && !(p >= ui->m->ndomains && ui->m->shared[p - ui->m->ndomains].apart))
		details_write_forecast(ui, MARK_DRAINED, 0, known_total(ui, p, MARK_DRAINED), width);
}

static void write_shared_domains(struct ui *ui, place_id p, int width)
{
	const struct current_state *present = &ui->current;

	for (size_t i = 0; i < present->members.len; i++) {
		const struct shared *sh = &ui->m->shared[present->members.at[i].shared];
		CLEANUP(sb_release) struct strbuf text = {0};

		if (present->members.at[i].member != p)
			continue;
		sb_addf(&text, sh->apart ? "needs %s to reach others" : "fails with %s",
		        str_text(ui->m->strings, sh->name));
		if (*str_text(ui->m->strings, sh->kind))
			sb_addf(&text, " (%s)", str_text(ui->m->strings, sh->kind));
		if (sh->nmembers > 1)
			sb_addf(&text, ", shared by %u domains", sh->nmembers);
		details_write_wrapped(ui, STYLE_PLAIN, width, sb_text(&text));
	}
}

void details_write_place(struct ui *ui, place_id p, int width)
{
	details_begin_section(ui, DETAILS_MARKED);
	details_write_marked(ui, width);
	details_begin_section(ui, DETAILS_STATUS);
	write_place_status(ui, p, width);
	details_begin_section(ui, DETAILS_IMPACTS);
	if (!ui->marked.len) /* with marked domains, keys don't apply to the selected one */
		write_place_forecasts(ui, p, width);
	details_begin_section(ui, DETAILS_PLACE_MISSED);
	details_write_missed_of_place(ui, p, width);
	details_begin_section(ui, DETAILS_PLACE_DELAYS);
	if (details_knows_place(ui, p) && !ui->forecasts_hidden)
		details_write_delays_of_place(ui, width);
	details_begin_section(ui, DETAILS_TRAFFIC);
	details_write_traffic_of_place(ui, p, width);
	details_begin_section(ui, DETAILS_SHARED);
	if (p < ui->m->ndomains)
		write_shared_domains(ui, p, width);
	else {
		const struct shared *sh = &ui->m->shared[p - ui->m->ndomains];
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_add(&text, "shared by ");
		for (uint32_t i = 0; i < sh->nmembers && i < 16; i++) {
			sb_add(&text, i ? ", " : "");
			sb_add_short(&text, ui->m, sh->members[i]);
		}
		if (sh->nmembers > 16)
			sb_addf(&text, " and %u more", sh->nmembers - 16);
		details_write_wrapped(ui, STYLE_PLAIN, width, sb_text(&text));
	}
	details_write_sides(ui, p, width);
}
