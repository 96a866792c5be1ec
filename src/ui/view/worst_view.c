/* worst_view - the overlay with the worst failures, alone or two at once, as in `worst`. */
#include "ui/view/overlay_p.h"

#include <string.h>

#include "analysis/survive/survive.h"
#include "analysis/whatif/lookahead.h"
#include "analysis/worst/worst.h"
#include "output/words/forecast_words.h"
#include "output/words/loss_lines.h"
#include "output/words/name_words.h"
#include "output/words/role_lines.h"
#include "output/words/state_words.h"
#include "output/words/vocabulary.h"

enum { PAIR = 2, MAX_PAIRS = 100, MAX_SINGLES = 200, MAX_NAMED = 8 };

struct ranking {
	struct list list;
	/* the cursor stays on these while the rows change; NO_PLACE: it stays in the first row */
	place_id chosen[PAIR];
	unsigned effects; /* that count: enum target, or ALL_EFFECTS */
	unsigned level;   /* LEVEL_ALL, LEVEL_SHARED, or a level */
	bool shows_pairs;
};

#define RANKING(of) VIEW_STATE(of, struct ranking, VIEW_WORST)

typedef VEC(struct ranked) ranked_list;

static bool is_chosen(const struct ui *ui, const struct ranked *one)
{
	return !memcmp(one->places, RANKING(ui)->chosen, sizeof(one->places));
}

/* ---- single failures, in the child process ---- */

static struct failure_rank rank_of_row(const struct ranked *one)
{
	return (struct failure_rank){&one->total, one->places, PAIR};
}

/* Moves a failure up to its rank among those before it. */
static void rank_failure(ranked_list *all, size_t at)
{
	struct ranked moved = all->at[at];

	for (; at > 0 && worst_failure_first(rank_of_row(&moved), rank_of_row(&all->at[at - 1])) < 0;
	     at--)
		all->at[at] = all->at[at - 1];
	all->at[at] = moved;
}

static bool is_candidate(const struct ui *ui, place_id p)
{
	const bool has_level = RANKING(ui)->level == LEVEL_ALL ?
	                           !place_is_hidden(ui->m, p) :
	                           RANKING(ui)->level == place_level(ui->m, p);

	return has_level && domain_status_of(ui, p).mark != MARK_KILLED;
}

/* The failures that have no rows. */
struct unranked {
	uint32_t lesser, harmless;
	bool lacks_caveats;
};

/* Returns [places], for the caller to free: the number of services with each kind of caveat. */
static struct caveat_counts *count_caveats(const struct ui *ui, bool *ret_incomplete)
{
	struct caveat_counts *counts = xcalloc((size_t)ui->m->ndomains + ui->m->nshared,
	                                       sizeof(*counts));
	CLEANUP(vec_release) struct failure_caveats caveats;

	failure_caveats_find(ui->state, NO_SERVICE, &caveats);
	VEC_EACH(caveat, &caveats.all)
		if (RANKING(ui)->effects != TARGET_DATA || caveat->kind == CAVEAT_DOUBT)
			counts[caveat->place].of[caveat->kind]++;
	*ret_incomplete = caveats.is_incomplete;
	return counts;
}

static struct unranked rank_singles(const struct ui *ui, ranked_list *ret)
{
	struct unranked rest = {0};
	CLEANUP(free_pointer) struct caveat_counts *caveats = count_caveats(ui, &rest.lacks_caveats);

	for (place_id p = ROOT + 1; p < ui->m->ndomains + ui->m->nshared; p++) {
		struct quick_forecast f = {.is_complete = false};

		if (!is_candidate(ui, p))
			continue;
		while (!f.is_complete)
			forecast_place(ui->state, p, MARK_KILLED, ui->m->nshards + 1, &f);
		struct ranked new = {{p, NO_PLACE},
		                     .total = forecast_effects_on(&f.total, RANKING(ui)->effects)};

		forecast_total_add_caveats(&new.total, &caveats[p]);
		if (!new.total.count[IMPACT_ANY]) {
			rest.harmless++;
			continue;
		}
		vec_push(ret, new);
		rank_failure(ret, ret->len - 1);
		rest.lesser += ret->len > MAX_SINGLES;
		ret->len = MIN(ret->len, (size_t)MAX_SINGLES);
	}
	return rest;
}

/* ---- pairs that break shards which neither breaks alone: minimal cut sets of size two ---- */

/* Adds the pairs of a shard. A shard counts once for each pair. */
static void count_cut_sets(ranked_list *all, struct table *index, const struct cut_sets *cuts,
                           const struct service *sv, uint32_t shard)
{
	for (size_t i = 0; i < cuts->nsets; i++) {
		const place_id *d = cuts->sets[i].domains;

		if (cuts->sets[i].size != PAIR)
			continue;
		uint32_t at = table_find_or_add(index, hash_pair(d[0], d[1]), (uint32_t)all->len);
		if (at == all->len)
			vec_push(all, (struct ranked){.places = {d[0], d[1]}, .last_shard = NO_SHARD});
		struct ranked *pair = &all->at[at];

		pair->only_together += pair->last_shard == NO_SHARD || pair->last_shard < sv->first_shard;
		pair->nshards += pair->last_shard != shard;
		pair->last_shard = shard;
	}
}

static int compare_pairs(const void *x, const void *y)
{
	const struct ranked *a = x, *b = y;

	return order_by(ORDER(b->nshards, a->nshards),
	                order_by(ORDER(a->places[0], b->places[0]), ORDER(a->places[1], b->places[1])));
}

/* Returns whether the search was exhaustive. */
static bool find_pairs(const struct ui *ui, ranked_list *ret)
{
	const struct ranking *r = RANKING(ui);
	struct analysis *a = analysis_after(ui->state);
	CLEANUP(vec_release) VEC(struct cut_finder *) finders = {0};
	CLEANUP(table_release) struct table index = {0};
	struct level_set levels = {.has = {false}};
	bool is_exhaustive = true;

	levels.has[r->level == LEVEL_SHARED ? 0 : r->level] = true;
	for (enum target t = 0; t < TARGETS; t++)
		if (r->effects == ALL_EFFECTS || r->effects == t)
			vec_push(&finders, cut_finder_new(a, t, &levels, PAIR));
	for (uint32_t shard = 0; shard < ui->m->nshards; shard++) {
		const struct service *sv = &ui->m->services[model_service_of(ui->m, shard)];

		if (service_is_part(sv))
			continue;
		VEC_EACH(finder, &finders) {
			struct cut_sets cuts;

			cut_finder_shard(*finder, shard, &cuts);
			is_exhaustive &= cuts.broken_at_start || cuts.complete == PAIR;
			count_cut_sets(ret, &index, &cuts, sv, shard);
		}
	}
	VEC_EACH(finder, &finders)
		cut_finder_free(*finder);
	analysis_free(a);
	return is_exhaustive;
}

static void rank_pairs(const struct ui *ui, ranked_list *pairs)
{
	vec_sort(pairs, compare_pairs);
	pairs->len = MIN(pairs->len, (size_t)MAX_PAIRS);
	for (size_t i = 0; i < pairs->len; i++) {
		const struct forecast_total total = lookahead_total(ui->state, pairs->at[i].places, PAIR);

		pairs->at[i].total = forecast_effects_on(&total, RANKING(ui)->effects);
		rank_failure(pairs, i);
	}
}

/* ---- the rows ---- */

enum { COL_FAILURE, COL_IMPACT, RANKING_COLUMNS };

/* `part` is a smaller domain that does the same harm alone, or NO_PLACE. */
static void begin_failure_row(struct document *doc, const place_id places[PAIR], place_id part)
{
	const char *first = TEXT(&doc->arena, sb_add_place_and_kind, doc->model, places[0]);

	document_row(doc);
	if (places[1] != NO_PLACE)
		document_cell(doc, TONE_STRONG, "{place %u} and {place %u}", places[0], places[1]);
	else if (part != NO_PLACE)
		document_cell(doc, TONE_STRONG, "%s ({kind %u}) or {place %u} ({kind %u})", first,
		              place_level(doc->model, places[0]), part, place_level(doc->model, part));
	else if (places[0] < doc->model->ndomains)
		document_cell(doc, TONE_STRONG, "%s ({kind %u})", first,
		              place_level(doc->model, places[0]));
	else
		document_cell(doc, TONE_STRONG, "%s", first);
}

/* What the user has just killed keeps a row, so that the same key heals it. */
static void write_unranked_choice(FILE *out, const struct ui *ui)
{
	const struct ranked chosen = {.places = {RANKING(ui)->chosen[0], RANKING(ui)->chosen[1]}};
	const struct domain_status status = domain_status_of(ui, chosen.places[0]);
	struct document doc = {.model = ui->m};

	begin_failure_row(&doc, chosen.places, NO_PLACE);
	if (status.origin != ORIGIN_NONE)
		document_cell(&doc, TONE_BAD, "%s", domain_status_look(&status)->word);
	else
		document_cell(&doc, TONE_FAINT, "not among the worst");
	overlay_write_row(out, &doc, &chosen, sizeof(chosen));
}

static struct damage_tally tally_failure(const struct ui *ui, struct forecast *f,
                                         const place_id places[PAIR])
{
	struct action kills[PAIR] = {action_on(VERB_KILL, places[0], NO_PLACE),
	                             action_on(VERB_KILL, places[1], NO_PLACE)};

	forecast_steps(f, &(struct step){kills, places[1] == NO_PLACE ? 1 : PAIR}, 1);
	return damage_tally_of_forecast(f, RANKING(ui)->effects);
}

/* Returns whether `part` is inside `whole`, and stops and loses as much without the rest of it. */
static bool has_same_cause(const struct ui *ui, const struct ranked *whole,
                           const struct ranked *part)
{
	const impact_mask stops_and_losses = (1u << IMPACT_PAUSE) - 1;
	const place_id outer = whole->places[0], inner = part->places[0];

	if (RANKING(ui)->shows_pairs || outer >= inner || inner >= ui->m->ndomains ||
	    is_chosen(ui, part))
		return false;
	return domain_contains(ui->m, outer, inner) && whole->total.rpo == part->total.rpo &&
	       (part->total.count[IMPACT_STOP] || part->total.count[IMPACT_UNSAFE]) &&
	       !forecast_compare(&whole->total, &part->total, stops_and_losses);
}

static bool repeats_cause(const struct ui *ui, const ranked_list *all, const struct ranked *one)
{
	VEC_EACH(whole, all)
		if (has_same_cause(ui, whole, one))
			return true;
	return false;
}

/* Names the smaller domains that a row stands for. */
static void add_equal_parts(struct document *doc, const struct ui *ui, const ranked_list *all,
                            const struct ranked *whole)
{
	CLEANUP(vec_release) place_list parts = {0};

	VEC_EACH(part, all)
		if (has_same_cause(ui, whole, part))
			vec_push(&parts, part->places[0]);
	if (parts.len)
		document_headline(doc, NULL, TONE_PLAIN, "Just as bad alone: %s.",
		                  document_list(doc, parts.at, parts.len, MAX_NAMED, sb_add_place));
}

/* Returns the smallest domain that a row stands for besides its own, or NO_PLACE. */
static place_id find_smallest_equal_part(const struct ui *ui, const ranked_list *all,
                                         const struct ranked *whole)
{
	place_id found = NO_PLACE;

	VEC_EACH(part, all)
		if (has_same_cause(ui, whole, part) &&
		    (found == NO_PLACE || place_level(ui->m, part->places[0]) > place_level(ui->m, found)))
			found = part->places[0];
	return found;
}

static void write_failures(FILE *out, const struct ui *ui, const ranked_list *all)
{
	struct document doc = {.model = ui->m};
	bool lacks_chosen = RANKING(ui)->chosen[0] != NO_PLACE;
	CLEANUP(forecast_release) struct forecast f;

	forecast_init(&f, ui->state, ui->current.loads);
	VEC_EACH(one, all) {
		if (repeats_cause(ui, all, one))
			continue;
		one->tally = tally_failure(ui, &f, one->places);
		begin_failure_row(&doc, one->places, find_smallest_equal_part(ui, all, one));
		add_equal_parts(&doc, ui, all, one);
		if (one->only_together)
			document_headline(&doc, NULL, TONE_PLAIN,
			                  "{count %u} [service is|services are] hurt only if both fail.",
			                  one->only_together);
		overlay_write_row(out, &doc, one, sizeof(*one));
		lacks_chosen &= !is_chosen(ui, one);
	}
	if (lacks_chosen)
		write_unranked_choice(out, ui);
}

static void write_rest(FILE *out, uint32_t n, bool follows_rows, const char *what)
{
	struct document doc = {.model = NULL};

	if (!n)
		return;
	document_row(&doc);
	document_cell(&doc, TONE_FAINT,
	              follows_rows ? "{count %u} [other|others]" : "{count %u} [domain|domains]", n);
	document_cell(&doc, TONE_FAINT, "%s", what);
	overlay_write_row(out, &doc, NULL, 0);
}

static void write_singles(FILE *out, const struct ui *ui, struct document *summary)
{
	CLEANUP(vec_release) ranked_list all = {0};
	const struct unranked rest = rank_singles(ui, &all);

	write_failures(out, ui, &all);
	write_rest(out, rest.lesser, true, "damage, but no more than these");
	write_rest(out, rest.harmless, all.len > 0,
	           rest.lacks_caveats ? NO_OUTAGE "; doubts and load not checked" : NO_OUTAGE);
	document_headline(summary, NULL, TONE_PLAIN, "Nothing is up that could fail.");
}

static void write_pairs(FILE *out, const struct ui *ui, struct document *summary)
{
	const unsigned level = RANKING(ui)->level;
	CLEANUP(vec_release) ranked_list all = {0};

	if ((level == LEVEL_SHARED ? ui->m->nshared : ui->m->level_count[level]) < PAIR)
		document_headline(summary, NULL, TONE_PLAIN, "There are no two domains of this level.");
	else if (find_pairs(ui, &all))
		document_headline(summary, NULL, TONE_PLAIN,
		                  "No two of them break anything that neither breaks alone.");
	else
		document_line(summary, LABEL_NOT_CHECKED, "some pairs, because there are too many");
	const size_t nfound = all.len;

	rank_pairs(ui, &all);
	write_failures(out, ui, &all);
	write_rest(out, (uint32_t)(nfound - all.len), true, "break fewer shards together");
}

static void add_other_roles(struct document *summary, const struct ui *ui)
{
	struct analysis *a = analysis_after(ui->state);

	document_add_worse_roles(summary, a, RANKING(ui)->shows_pairs ? PAIR : 1);
	analysis_free(a);
}

static int write_ranking(void *context, FILE *out)
{
	const struct ui *ui = context;
	struct document summary = {.model = ui->m};

	if (RANKING(ui)->shows_pairs)
		write_pairs(out, ui, &summary);
	else
		write_singles(out, ui, &summary);
	add_other_roles(&summary, ui);
	overlay_write_summary(out, &summary);
	return 0;
}

static uint64_t subject_of_ranking(const struct ui *ui)
{
	return hash_pair(RANKING(ui)->level, 2 * RANKING(ui)->effects + RANKING(ui)->shows_pairs);
}

/* ---- the table and its pane ---- */

/* Returns NULL if the row has no failure. */
static const struct ranked *ranked_in_row(const struct ui *ui, size_t row)
{
	const struct overlay_record record = overlay_record(ui, row);

	return record.size ? record.at : NULL;
}

/* The impact is worded for the room that it has. */
static void draw_ranking_cell(const struct ui *ui, size_t row, int column, struct pen *p)
{
	const struct ranked *one = ranked_in_row(ui, row);
	CLEANUP(sb_release) struct strbuf impact = {0};

	if (column != COL_IMPACT || !one || !one->total.count[IMPACT_ANY]) {
		overlay_draw_cell(ui, row, column, p);
		return;
	}
	if (damage_tally_has_news(&one->tally))
		sb_add_damage_tally(&impact, ui->m, &one->tally, pen_room(p));
	else
		sb_add(&impact, NO_FURTHER_STOP);
	pen_put(p, style_of_forecast(health_of_total(&one->total)), sb_text(&impact));
}

/* Losses have rows of their own, so a service with one is also listed under its outage. */
static enum health health_for_target(const struct service_change *f, unsigned target)
{
	if (f->trend == TREND_SAME)
		return HEALTH_RUNNING;
	const struct service_health then = service_change_news(f);

	return target == TARGET_DATA ? then.data : then.requests;
}

/* Adds a row for each loss that the selected failure leads to, with its amount. */
static void add_missing_data(struct document *doc, const struct ui *ui)
{
	const struct service_change *changes = known_changes(ui);
	CLEANUP(loss_groups_release) loss_groups groups = {0};

	for (uint32_t s = 0; changes && s < ui->m->nservices; s++)
		if (changes[s].added & LOSS_FLAGS)
			loss_groups_add(&groups, changes[s].then.missing, s, changes[s].then.ndata);
	loss_groups_sort(&groups);
	VEC_EACH(group, &groups) {
		document_row(doc);
		document_cell(doc, tone_of_missing_data(group->missing), "%s",
		              TEXT(&doc->arena, sb_add_missing_data, group->missing, MOOD_WOULD));
		document_cell(doc, TONE_PLAIN, "%s",
		              document_list(doc, group->services.at, group->services.len, MAX_NAMED,
		                            sb_add_name_of_service));
	}
	document_add_loss_condition(doc, loss_groups_flags(&groups) & PENDING_LOSS_FLAGS, NULL);
}

static bool health_is_loss(enum health c)
{
	return c == HEALTH_MAY_LOSE_WRITES || c == HEALTH_LOST_WRITES || c >= HEALTH_DATA_OFFLINE;
}

/* Adds a row for each other health level that the selected failure leads to, the worst first. */
static void add_harmed_services(struct document *doc, const struct ui *ui)
{
	const struct service_change *changes = known_changes(ui);

	for (enum health c = HEALTH_LEVELS - 1; changes && health_is_problem(c); c--) {
		CLEANUP(vec_release) VEC(uint32_t) services = {0};

		for (uint32_t s = 0; s < ui->m->nservices; s++)
			if (health_for_target(&changes[s], RANKING(ui)->effects) == c)
				vec_push(&services, s);
		if (!services.len || health_is_loss(c))
			continue;
		document_row(doc);
		document_cell(doc, health_terms[c].tone, "%s",
		              TEXT(&doc->arena, sb_add_as_forecast, health_word_alone(c)));
		document_cell(
			doc, TONE_PLAIN, "%s",
			document_list(doc, services.at, services.len, MAX_NAMED, sb_add_name_of_service));
	}
}

static void add_services_in_doubt(struct document *doc, const struct ui *ui)
{
	const struct service_change *changes = known_changes(ui);
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	for (uint32_t s = 0; changes && s < ui->m->nservices; s++)
		if (changes[s].is_in_doubt)
			vec_push(&services, s);
	if (!services.len)
		return;
	document_row(doc);
	document_cell(doc, TONE_WARNING, "in doubt");
	document_cell(doc, TONE_PLAIN, "%s",
	              document_list(doc, services.at, services.len, MAX_NAMED, sb_add_name_of_service));
}

/* Returns the first requirement that a single failure violates, or NULL. */
static const struct missed *requirement_violated_by(const struct ui *ui, const struct ranked *one)
{
	const struct requirements *rs = &ui->requirements;

	for (size_t i = 0; one->places[1] == NO_PLACE && all_is_up(ui) && i < rs->all.len; i++)
		if (rs->all.at[i].nplaces == 1 && rs->all.at[i].places[0] == one->places[0] &&
		    !rs->all.at[i].is_anti_affinity)
			return &rs->all.at[i];
	return NULL;
}

/* The ranks are for the listed roles, so the risk of others stands above them. */
static void describe_other_roles(const struct ui *ui, struct document *ret)
{
	overlay_read_summary(ui, ret);
	ret->headline = NULL;
	VEC_KEEP(line, &ret->lines, line->label == LABEL_RISK);
}

static void explain_failure(const struct ui *ui, size_t row, struct document *ret)
{
	const struct ranked *one = ranked_in_row(ui, row);
	const struct missed *missed = one ? requirement_violated_by(ui, one) : NULL;

	overlay_explain(ui, row, ret);
	VEC_KEEP(line, &ret->lines, line->label != LABEL_RISK);
	if (one && selects_failure(ui)) {
		if (RANKING(ui)->effects == ALL_EFFECTS || RANKING(ui)->effects == TARGET_DATA)
			add_missing_data(ret, ui);
		add_harmed_services(ret, ui);
		add_services_in_doubt(ret, ui);
	}
	if (missed)
		document_line(ret, LABEL_MISSED, "%s", TEXT(&ret->arena, sb_add_missed_by_service, ui, missed));
}

static void add_ranking_question(const struct ui *ui, struct strbuf *sb)
{
	if (RANKING(ui)->shows_pairs)
		sb_add(sb, "Which two do the most damage together?");
	else
		sb_addf(sb, "Which %s failure does the most damage?", anything_is_down(ui) ? "next" : "single");
}

static void draw_ranking_settings(const struct ui *ui, struct pen *p)
{
	put_effects_setting(p, RANKING(ui)->effects);
	if (!ui_is_narrow(ui) || RANKING(ui)->level != LEVEL_ALL)
		put_level_setting(ui, p, RANKING(ui)->level);
}

static const struct ui_table_column ranking_columns[RANKING_COLUMNS] = {
	[COL_FAILURE] = {"What fails", .max_cells = 44},
	[COL_IMPACT] = {"What happens", .shortens = true},
};

static const struct ui_table ranking_table = {
	.name = "Worst failures",
	.columns = ranking_columns,
	.ncolumns = RANKING_COLUMNS,
	.add_question = add_ranking_question,
	.settings = draw_ranking_settings,
	.rows = overlay_count_rows,
	.cell = draw_ranking_cell,
	.preface = describe_other_roles,
	.explain = explain_failure,
};

/* ---- the cursor ---- */

static void choose_selected_row(struct ui *ui)
{
	struct ranking *r = RANKING(ui);
	const struct ranked *one = ranked_in_row(ui, r->list.cur);

	if (one)
		memcpy(r->chosen, one->places, sizeof(r->chosen));
}

static void follow_chosen_row(struct ui *ui)
{
	struct list *rows = &RANKING(ui)->list;

	if (list_was_moved(rows))
		choose_selected_row(ui);
	for (size_t i = 0; ranked_in_row(ui, i); i++)
		if (is_chosen(ui, ranked_in_row(ui, i)))
			list_follow(rows, overlay_count_rows(ui), i);
}

static size_t get_ranking_places(const struct ui *ui, place_id ret[PAIR])
{
	const struct ranking *r = RANKING(ui);
	const struct ranked *one = ranked_in_row(ui, r->list.cur);

	memcpy(ret, one && r->chosen[0] == NO_PLACE ? one->places : r->chosen, sizeof(r->chosen));
	return (size_t)(ret[0] != NO_PLACE) + (ret[1] != NO_PLACE);
}

static void hold_ranking_cursor(struct ui *ui)
{
	if (RANKING(ui)->chosen[0] == NO_PLACE)
		choose_selected_row(ui);
}

/* ---- keys ---- */

static void go_to_top(struct ranking *r)
{
	r->list = (struct list){0};
	r->chosen[0] = r->chosen[1] = NO_PLACE;
}

static bool open_ranking(struct ui *ui)
{
	if (RANKING(ui)->chosen[0] != NO_PLACE) /* the rows may have one for it */
		background_query_end(&ui->queries[VIEW_WORST]);
	go_to_top(RANKING(ui));
	return !is_hidden_by_quiz(ui, "the worst failures");
}

/* Pairs need a single level, so LEVEL_ALL is skipped for them. */
static void change_ranking_level(struct ui *ui, int by)
{
	struct ranking *r = RANKING(ui);

	r->level = next_level(ui, r->level, by, !r->shows_pairs);
	go_to_top(r);
}

void ranking_switch_size(struct ui *ui)
{
	struct ranking *r = RANKING(ui);

	r->shows_pairs = !r->shows_pairs;
	if (r->shows_pairs && r->level == LEVEL_ALL)
		r->level = ui_widest_level(ui);
	go_to_top(r);
}

static void rank_by_next_effects(struct ui *ui)
{
	RANKING(ui)->effects = (RANKING(ui)->effects + 1) % (TARGETS + 1);
}

static void add_ranking_key_word(const struct ui *ui, const char *command, struct strbuf *sb)
{
	if (!strcmp(command, "rank-by"))
		sb_add(sb, effects_next(RANKING(ui)->effects));
	else if (!strcmp(command, "pairs"))
		sb_add(sb, RANKING(ui)->shows_pairs ? "one at a time" : "two at once");
	else if (!strcmp(command, "suggest"))
		sb_add(sb, "see a fix");
}

/*
 * Selects the place in the domains panel. Marks both places of a pair, so that the next action
 * applies to both.
 */
static void go_to_ranked(struct ui *ui)
{
	place_id at[2];
	size_t n = get_ranking_places(ui, at);

	if (n > 1)
		vec_clear(&ui->marked);
	for (size_t i = 0; n > 1 && i < n; i++)
		vec_push(&ui->marked, at[i]);
	if (n)
		ui_go(ui, at[0]);
}

static void inherit_ranking(struct ui *ui, const struct ui *other)
{
	const struct ranking *was = RANKING(other);
	struct ranking *r = RANKING(ui);

	r->effects = was->effects;
	if (!level_has_places(ui, was->level))
		return;
	r->level = was->level;
	r->shows_pairs = was->shows_pairs;
	for (size_t i = 0; i < PAIR; i++)
		r->chosen[i] = same_place(ui, other, was->chosen[i]);
	if (r->chosen[0] == NO_PLACE || (r->shows_pairs && r->chosen[1] == NO_PLACE))
		go_to_top(r);
}

static void init_ranking(struct ui *ui)
{
	RANKING(ui)->effects = ALL_EFFECTS;
}

const struct view worst_view = {
	.size = sizeof(struct ranking),
	.start = init_ranking,
	.inherit = inherit_ranking,
	.table = &ranking_table,
	OVERLAY_VIEW,
	.arrange = follow_chosen_row,
	.query = write_ranking,
	.subject = subject_of_ranking,
	.places = get_ranking_places,
	.open = open_ranking,
	.aside = change_ranking_level,
	.enter = go_to_ranked,
	.back = open_query_stop,
	.hold = hold_ranking_cursor,
	.aim = rank_by_next_effects,
	.word = add_ranking_key_word,
};
