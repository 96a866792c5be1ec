/* ranking - the worst failures: places sorted by the damage that their failure would do now. */
#include "ui/view/view_p.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/ascii.h"
#include "base/prose.h"
#include "words/name_words.h"
#include "words/unit_words.h"

/*
 * ---- two failures at once: pairs of the same level that break shards which neither failure breaks
 * alone ----
 *
 * The pairs are minimal cut sets of size two. A background process finds them, and then applies
 * each pair, worst first, to get its total.
 */

#define PAIR 2
#define MAX_PAIRS 100 /* for each target */

static uint32_t count_places_of_level(const struct ui *ui)
{
	return RANKING(ui)->level == LEVEL_SHARED ? ui->m->nshared
	                                          : ui->m->level_count[RANKING(ui)->level];
}

/* ---- in the background process ---- */

/*
 * The record of a row. The process writes the pairs of each target, worst first, then a record for
 * NO_TARGET, and then each pair again with its total.
 */
#define NO_TARGET (TARGETS + 1u)
struct pairs_record {
	unsigned target; /* enum target, or ALL_EFFECTS */
	uint32_t at;
	bool undecided;
	struct ranked pair;
};

/* Adds the pairs of a shard. A shard counts once for each pair. */
static void count_cut_sets(ranked_list *all, struct table *index, const struct cut_sets *cuts,
                           uint32_t shard)
{
	for (size_t i = 0; i < cuts->nsets; i++) {
		const place_id *d = cuts->sets[i].domains;

		if (cuts->sets[i].size != PAIR)
			continue;
		uint32_t at = table_find_or_add(index, hash_pair(d[0], d[1]), (uint32_t)all->len);
		if (at == all->len)
			vec_push(all, (struct ranked){.places = {d[0], d[1]}, .last_shard = NO_SHARD});
		all->at[at].only_together += all->at[at].last_shard != shard;
		all->at[at].last_shard = shard;
	}
}

static int compare_pairs(const void *x, const void *y)
{
	const struct ranked *a = x, *b = y;

	return order_by(ORDER(b->only_together, a->only_together),
	                order_by(ORDER(a->places[0], b->places[0]), ORDER(a->places[1], b->places[1])));
}

/*
 * Finds the pairs for each target and for all of them together. Returns whether the search was
 * exhaustive.
 */
static bool find_pairs(struct analysis *a, const struct level_set *levels,
                       ranked_list ret[TARGETS + 1])
{
	const struct model *m = engine_model(analysis_engine(a));
	struct cut_finder *finders[TARGETS];
	struct table index[TARGETS + 1] = {{0}};
	bool all = true;

	for (enum target t = 0; t < TARGETS; t++)
		finders[t] = cut_finder_new(a, t, levels, PAIR);
	for (uint32_t g = 0; g < m->nshards; g++) {
		if (is_part_of_service(&m->services[model_service_of(m, g)]))
			continue;
		for (enum target t = 0; t < TARGETS; t++) {
			struct cut_sets cuts;

			cut_finder_shard(finders[t], g, &cuts);
			all &= cuts.broken_at_start || cuts.complete == PAIR;
			count_cut_sets(&ret[t], &index[t], &cuts, g);
			count_cut_sets(&ret[TARGETS], &index[TARGETS], &cuts, g);
		}
	}
	for (int t = 0; t <= TARGETS; t++) {
		table_release(&index[t]);
		if (t < TARGETS)
			cut_finder_free(finders[t]);
		vec_sort(&ret[t], compare_pairs);
		ret[t].len = ret[t].len < MAX_PAIRS ? ret[t].len : MAX_PAIRS;
	}
	return all;
}

static int write_pairs(void *context, FILE *out)
{
	const struct ui *ui = context;
	unsigned level = RANKING(ui)->level;
	struct analysis *a = analysis_after(ui->state);
	struct level_set levels = {.has = {false}};
	ranked_list found[TARGETS + 1] = {{0}};
	struct pairs_record r = {.at = 0};

	levels.has[level == LEVEL_SHARED ? 0 : level] = true;
	r.undecided = !find_pairs(a, &levels, found);
	analysis_free(a);
	for (r.target = 0; r.target <= TARGETS; r.target++)
		for (r.at = 0; r.at < found[r.target].len; r.at++) {
			r.pair = found[r.target].at[r.at];
			query_write_row(out, &r, sizeof(r), NULL, 0);
		}
	r.target = NO_TARGET;
	query_write_row(out, &r, sizeof(r), NULL, 0);
	for (r.at = 0; r.at < MAX_PAIRS; r.at++)
		for (r.target = 0; r.target <= TARGETS; r.target++) {
			if (r.at >= found[r.target].len)
				continue;
			r.pair = found[r.target].at[r.at];
			struct step_delta delta;
			state_step_on(ui->state, VERB_KILL, r.pair.places, PAIR);
			state_last_delta(ui->state, &delta);
			r.pair.total = delta.harm;
			r.pair.tried = true;
			state_undo(ui->state);
			query_write_row(out, &r, sizeof(r), NULL, 0);
		}
	for (int t = 0; t <= TARGETS; t++)
		vec_free(&found[t]);
	return 0;
}

/* ---- reading the answer ---- */

/* Moves a failure up to its rank among those before it. Equal ones keep their order. */
static void rank_failure(ranked_list *all, size_t at)
{
	struct ranked moved = all->at[at];

	for (; at > 0 && is_worse_failure(&moved.total, &all->at[at - 1].total); at--)
		all->at[at] = all->at[at - 1];
	all->at[at] = moved;
}

static void list_pairs(struct ui *ui)
{
	const struct background_query *q = view_query(ui, VIEW_RANKING);
	struct ranking *r = RANKING(ui);

	vec_clear(&r->best);
	r->complete = r->undecided = false;
	for (size_t i = 0; q && i < q->rows.len; i++) {
		const struct pairs_record *record = query_record(q, i);

		r->complete |= record->target == NO_TARGET;
		r->undecided |= record->undecided;
		if (record->target != r->effects)
			continue;
		if (record->at == r->best.len)
			vec_push(&r->best, record->pair);
		r->best.at[record->at] = record->pair;
		r->best.at[record->at].total = effects_on(&record->pair.total, r->effects);
	}
	for (size_t i = 1; q && !q->working && i < r->best.len; i++)
		rank_failure(&r->best, i);
}

/* ---- cells and sentences ---- */

static void put_ranked_place(const struct ui *ui, struct pen *p, place_id place)
{
	CLEANUP(sb_release) struct strbuf name = {0}, level = {0};

	sb_add_place_and_kind(&name, ui->m, place);
	pen_put(p, INK_STRONG, sb_text(&name));
	if (place < ui->m->ndomains) { /* the kind of a shared domain belongs to its name */
		sb_add(&level, " (");
		sb_add_level_word(&level, ui->m, place_level(ui->m, place), false);
		sb_add(&level, ")");
	}
	pen_put(p, INK_FAINT, sb_text(&level));
}

/*
 * Draws the status of the selected places if they aren't in the list, for example because they have
 * failed.
 */
static void put_chosen_status(const struct ui *ui, struct pen *p)
{
	const struct ranking *r = RANKING(ui);
	struct domain_status status = domain_status_of(ui, r->chosen[0]);

	if (status.origin != ORIGIN_NONE)
		pen_putf(p, domain_status_look(&status)->ink, " %s ", domain_status_look(&status)->word);
	else
		pen_put(p, INK_FAINT, !r->complete   ? glyph(ui->ascii, GLYPH_PENDING)
		                      : r->has_pairs ? "no more damage than each alone"
		                                     : NO_OUTAGE);
}

enum { MAX_FORECASTS = 8, MAX_NAMED = 8 };

/* The services for which the selected failure has the same word. */
struct equal_forecasts {
	struct strbuf word;
	VEC(uint32_t) services;
};
typedef VEC(struct equal_forecasts) forecast_groups;

static enum condition condition_for_target(const struct service_change *f, unsigned target)
{
	if (f->trend == TREND_SAME)
		return CONDITION_RUNNING;
	const struct service_condition then = news_of_change(f);

	if (target == ALL_EFFECTS)
		return then.worst;
	return target == TARGET_DATA ? then.data : then.requests;
}

static void add_to_group(forecast_groups *groups, const struct ui *ui, uint32_t service,
                         enum condition c)
{
	struct service_condition then = known_changes(ui, IF_STEP_IS_TAKEN)[service].then;
	struct equal_forecasts new = {.word = {0}};

	then.worst = c;
	sb_add_service_word(&new.word, ui->m, &then, MOOD_WOULD);
	VEC_EACH(group, groups)
		if (!strcmp(sb_text(&group->word), sb_text(&new.word))) {
			vec_push(&group->services, service);
			sb_release(&new.word);
			return;
		}
	vec_push(&new.services, service);
	vec_push(groups, new);
}

/* Adds the words for the selected failure, the worst first: "Down: a and b. Pauses 30 s: c." */
static void add_service_changes(struct strbuf *sb, const struct ui *ui, unsigned target)
{
	CLEANUP(vec_release) forecast_groups groups = {0};
	const struct service_change *changes = known_changes(ui, IF_STEP_IS_TAKEN);

	if (!changes)
		return;
	for (enum condition c = CONDITIONS - 1; is_problem(c); c--)
		for (uint32_t s = 0; s < ui->m->nservices && groups.len < MAX_FORECASTS; s++)
			if (condition_for_target(&changes[s], target) == c)
				add_to_group(&groups, ui, s, c);
	VEC_EACH(group, &groups) {
		sb_addf(sb, "%s%c%s: ", sb->len ? " " : "", ascii_upper(*group->word.text),
		        group->word.text + 1);
		sb_add_list_of(sb, ui->m, group->services.at, group->services.len, MAX_NAMED,
		               sb_add_name_of_service);
		sb_addc(sb, '.');
		free_all(group->word.text, group->services.at);
	}
}

enum { HURT_X = 25, DAMAGE_X = 45 };

/* ---- narrow screens: the first items of the list ---- */

#define MOST 4

static const struct sheet *get_ranking_sheet(const struct ui *ui)
{
	return RANKING(ui)->has_pairs ? &pairs_sheet : &ranking_sheet;
}

/* Draws the items, unless `g` is NULL. Returns the rows of the block. */
static int put_first_failures(const struct ui *ui, struct grid *g, struct rect r)
{
	const struct ranking *ranking = RANKING(ui);
	size_t n = ranking->best.len + (ranking->complete && ranking->nsafe > 0);
	int y = 1; /* the heading */

	for (size_t i = 0; i < n && i < MOST; i++) {
		size_t row = i + (i == ranking->best.len && ranking->chosen_unlisted);

		y += sheet_put_item(ui, get_ranking_sheet(ui), row, g,
		                    (struct rect){r.x, r.y + y, r.w, r.h - y});
	}
	return y;
}

static int worst_failures_rows(const struct ui *ui, int width)
{
	return ui->forecasts_hidden ? 0 : put_first_failures(ui, NULL, (struct rect){.w = width});
}

void worst_draw(const struct ui *ui, struct grid *g, struct rect r)
{
	const struct ranking *ranking = RANKING(ui);
	size_t shown = ranking->best.len < (size_t)r.h - 1 ? ranking->best.len : (size_t)r.h - 1;

	struct pen p = pen_at(g, r.x, r.y, HURT_X - 1);

	pen_put(&p, ui_is_narrow(ui) ? INK_LINK : INK_FAINT,
	        anything_is_down(ui) ? "Worst next failures" : "Worst failures");
	if (ui_is_narrow(ui)) {
		ui_link_command(ui, g, r.x, r.y, p.x - r.x, "hurts");
		put_first_failures(ui, g, r);
		return;
	}
	p = pen_at(g, r.x + HURT_X, r.y, DAMAGE_X - HURT_X - 1);
	pen_putf(&p, INK_FAINT, "%s hurt, of %" PRIu32, shard_heading(ui->m, true),
	         count_shown_shards(ui->m));
	grid_put(g, r.x + DAMAGE_X, r.y, r.w - DAMAGE_X, INK_FAINT, "What happens to them");
	if (!shown)
		grid_put(g, r.x, r.y + 1, r.w, INK_FAINT,
		         !ranking->complete      ? glyph(g->ascii, GLYPH_PENDING)
		         : anything_is_down(ui) ? "No other failure does more damage."
		                                : "No single failure does any damage.");
	for (size_t i = 0; i < shown; i++) {
		const struct ranked *one = &ranking->best.at[i];
		int y = r.y + 1 + (int)i;
		struct pen place = pen_at(g, r.x, y, HURT_X - 1), bar = pen_at(g, r.x + HURT_X, y, 18),
		           damage = pen_at(g, r.x + DAMAGE_X, y, r.w - DAMAGE_X);

		put_ranked_place(ui, &place, one->places[0]);
		ranking_put_bar(ui, &bar, &one->total);
		ranking_put_damage(&damage, ui->m, &one->total);
	}
}

/* ---- ranking ---- */

#define RANKED_MAX 200

/* Other views show the worst single failures. */
static bool wants_pairs(const struct ui *ui)
{
	return RANKING(ui)->shows_pairs && ui->open == VIEW_RANKING;
}

static void restart_ranking(struct ui *ui)
{
	struct ranking *r = RANKING(ui);

	r->version = state_version(ui->state);
	r->next_place = r->nlisted = ROOT + 1;
	r->nsafe = 0;
	r->complete = r->stopped = r->undecided = false;
	r->has_pairs = wants_pairs(ui);
	vec_clear(&r->best);
}

static void restart_outdated_ranking(struct ui *ui)
{
	if (RANKING(ui)->version != state_version(ui->state) ||
	    RANKING(ui)->has_pairs != wants_pairs(ui))
		restart_ranking(ui);
}

/* Also forgets the chosen places. */
static void reset_ranking(struct ui *ui)
{
	struct ranking *r = RANKING(ui);

	r->list = (struct list){0};
	r->chosen[0] = r->chosen[1] = NO_PLACE;
	restart_ranking(ui);
}

static bool open_ranking(struct ui *ui)
{
	if (is_hidden_by_quiz(ui, "the worst failures"))
		return false;
	reset_ranking(ui);
	return true;
}

/* Pairs need a single level, so LEVEL_ALL is skipped for them. */
static void change_ranking_level(struct ui *ui, int by)
{
	struct ranking *r = RANKING(ui);

	r->level = next_level(ui, r->level, by, !r->shows_pairs);
	reset_ranking(ui);
}

/* ---- the row under the cursor ---- */

/* Returns the row of the chosen places, or the number of rows if they aren't listed. */
static size_t row_of_chosen(const struct ui *ui)
{
	const struct ranking *r = RANKING(ui);
	size_t row = 0;

	while (row < r->best.len && memcmp(r->best.at[row].places, r->chosen, sizeof(r->chosen)) != 0)
		row++;
	return row;
}

static bool has_chosen(const struct ui *ui)
{
	return RANKING(ui)->chosen[0] != NO_PLACE;
}

/* Chooses the places under the cursor, so that the cursor stays on them while the list changes. */
static void choose_row(struct ranking *r)
{
	if (r->list.cur < r->best.len)
		memcpy(r->chosen, r->best.at[r->list.cur].places, sizeof(r->chosen));
}

static void update_ranking(struct ui *ui, struct rect room)
{
	struct ranking *r = RANKING(ui);

	ranking_update(ui);
	if (list_was_moved(&r->list))
		choose_row(r);
	size_t row = has_chosen(ui) ? row_of_chosen(ui) : 0;
	r->chosen_unlisted = has_chosen(ui) && row == r->best.len;
	list_follow(&r->list, get_ranking_sheet(ui)->rows(ui), row);
	sheet_view_update(ui, room);
}

static size_t get_ranking_places(const struct ui *ui, place_id ret[2])
{
	const struct ranking *r = RANKING(ui);

	if (!has_chosen(ui) && r->list.cur >= r->best.len)
		return 0;
	memcpy(ret, has_chosen(ui) ? r->chosen : r->best.at[r->list.cur].places, sizeof(r->chosen));
	return ret[1] == NO_PLACE ? 1 : 2;
}

static void hold_ranking_cursor(struct ui *ui)
{
	if (!has_chosen(ui))
		choose_row(RANKING(ui));
}

/* ---- levels and effects ---- */

void ranking_switch_size(struct ui *ui)
{
	struct ranking *r = RANKING(ui);

	r->shows_pairs = !r->shows_pairs;
	reset_ranking(ui);
	if (r->shows_pairs && r->level == LEVEL_ALL)
		r->level = ui_widest_level(ui);
}

static void rank_by_next_effects(struct ui *ui)
{
	struct ranking *r = RANKING(ui);

	r->effects = (r->effects + 1) % (TARGETS + 1);
	restart_ranking(ui);
	ranking_update(ui);
	if (row_of_chosen(ui) == RANKING(ui)->best.len)
		reset_ranking(ui);
}

/* Returns false if the list is already complete. */
static bool stop_ranking(struct ui *ui)
{
	struct ranking *r = RANKING(ui);

	if (r->shows_pairs ? !open_query_stop(ui) : r->stopped || r->complete)
		return false;
	r->stopped = !r->shows_pairs;
	ui_say(ui,
	       ui_is_narrow(ui) ? "Stopped. The list is incomplete."
	                        : "Stopped. The list is incomplete. %s and %s start again with another level.",
	       ui_key(ui, "fold"), ui_key(ui, "unfold"));
	return true;
}

/* ---- finding the worst failures ---- */

/* Returns whether the place contains the new one, whose failure does the same damage. */
static bool is_implied_by(const struct ui *ui, const struct ranked *one, const struct ranked *new)
{
	if (*one->places >= ui->m->ndomains || !domain_contains(ui->m, *one->places, *new->places))
		return false;
	if (one->total.pause != new->total.pause)
		return false;
	return compare_forecasts(&one->total, &new->total, BY_PROBLEMS) == 0;
}

static void insert_ranked(struct ui *ui, struct ranked new)
{
	struct ranking *r = RANKING(ui);

	if (!new.total.count[DAMAGE_ANY]) {
		r->nsafe++;
		return;
	}
	if (r->level == LEVEL_ALL)
		VEC_KEEP(one, &r->best, !is_implied_by(ui, one, &new));
	vec_push(&r->best, new);
	rank_failure(&r->best, r->best.len - 1);
	if (r->best.len > RANKED_MAX)
		r->best.len--;
}

static bool is_candidate(const struct ui *ui, place_id p)
{
	bool has_level = RANKING(ui)->level == LEVEL_ALL ? !contains_everything(ui->m, p)
	                                                 : RANKING(ui)->level == place_level(ui->m, p);

	return has_level && domain_status_of(ui, p).mark != MARK_KILLED;
}

static bool compute_ranking(struct ui *ui, uint32_t *budget)
{
	struct ranking *r = RANKING(ui);
	place_id end = ui->m->ndomains + ui->m->nshared;

	restart_outdated_ranking(ui);
	if (r->has_pairs) {
		if (count_places_of_level(ui) >= PAIR)
			view_query_start(ui, VIEW_RANKING);
		return false;
	}
	if (r->stopped)
		return false;
	for (; r->next_place < end && *budget; r->next_place++) {
		if (is_candidate(ui, r->next_place) &&
		    forecasts_work_on_total(ui, r->next_place, MARK_KILLED, budget))
			return true;
		*budget -= *budget > 0;
	}
	r->complete = r->next_place == end;
	return !r->complete;
}

void ranking_update(struct ui *ui)
{
	struct ranking *r = RANKING(ui);

	restart_outdated_ranking(ui);
	if (r->has_pairs)
		list_pairs(ui);
	for (; r->nlisted < r->next_place; r->nlisted++)
		if (is_candidate(ui, r->nlisted))
			insert_ranked(ui, (struct ranked){
				.places = {r->nlisted, NO_PLACE}, .tried = true,
				.total = effects_on(known_total(ui, r->nlisted, MARK_KILLED), r->effects)});
}

/* ---- the table ---- */

enum { COL_PLACE, COL_SECOND, COL_HURT, COL_DAMAGE, COLUMNS };
static const struct sheet_column ranking_columns[] = {
	{"What fails", .max_cells = 40},
	{"Shards hurt", "Services hurt", .max_cells = 18, .rank = 1, .narrow = NARROW_HIDDEN},
	{"What happens to them", .shortens = true},
};
static const struct sheet_column pair_columns[COLUMNS] = {
	[COL_PLACE] = {"First", .max_cells = 30},
	[COL_SECOND] = {"Second", .max_cells = 30, .narrow = NARROW_BESIDE, .before = "and"},
	[COL_HURT] = {"Shards hurt", "Services hurt", .max_cells = 18, .rank = 1,
	              .narrow = NARROW_HIDDEN},
	[COL_DAMAGE] = {"If both fail", .shortens = true},
};

static void add_ranking_question(const struct ui *ui, struct strbuf *sb)
{
	sb_add(sb, anything_is_down(ui) ? "Which next failure does the most damage?"
	                                : "Which single failure does the most damage?");
}

static void draw_ranking_settings(const struct ui *ui, struct pen *p)
{
	const struct ranking *r = RANKING(ui);
	const struct background_query *q = &ui->queries[VIEW_RANKING];

	if (r->has_pairs ? q->stopped : r->stopped)
		pen_put(p, INK_FAINT, "incomplete  ");
	else if (r->has_pairs ? q->working != NULL : !r->complete)
		pen_putf(p, INK_FAINT, "%s  ", glyph(ui->ascii, GLYPH_PENDING));
	else if (r->has_pairs && (r->undecided || q->why))
		pen_put(p, INK_FAINT, "not all  ");
	put_effects_setting(p, r->effects);
	if (!ui_is_narrow(ui) || r->level != LEVEL_ALL)
		put_level_setting(ui, p, r->level);
}

static size_t count_ranking_rows(const struct ui *ui)
{
	const struct ranking *r = RANKING(ui);

	return r->best.len + r->chosen_unlisted + (r->complete && r->nsafe > 0);
}

/* Returns the first requirement that a single failure violates, or NULL. */
static const struct missed *requirement_violated_by(const struct ui *ui, const struct ranked *one)
{
	const struct requirements *rs = &ui->requirements;

	for (size_t i = 0; one->places[1] == NO_PLACE && all_is_up(ui) && i < rs->all.len; i++)
		if (rs->all.at[i].nplaces == 1 && rs->all.at[i].places[0] == one->places[0])
			return &rs->all.at[i];
	return NULL;
}

/* Draws the last row: how many places can fail without an outage. */
static void draw_safe_places(const struct ui *ui, size_t row, int column, struct pen *p)
{
	uint32_t n = RANKING(ui)->nsafe;

	if (column == COL_PLACE)
		pen_putf(p, INK_FAINT, ui_is_narrow(ui) ? "%u %s: " NO_OUTAGE : "%u %s", n,
		         !row ? "places" : n == 1 ? "other" : "others");
	else if (column == COL_DAMAGE && !ui_is_narrow(ui))
		pen_put(p, INK_FAINT, NO_OUTAGE);
}

static void draw_ranking_cell(const struct ui *ui, size_t row, int column, struct pen *p)
{
	static const char badge[] = " REQUIREMENT MISSED ";
	const struct ranking *r = RANKING(ui);
	const struct ranked *one = row < r->best.len ? &r->best.at[row] : NULL;

	if (!r->has_pairs && column >= COL_SECOND)
		column++; /* single failures have no such column */
	if (row >= r->best.len + r->chosen_unlisted) {
		draw_safe_places(ui, row, column, p);
	} else if (column <= COL_SECOND) {
		put_ranked_place(ui, p, (one ? one->places : r->chosen)[column]);
	} else if (column == COL_HURT) {
		if (one && one->tried)
			ranking_put_bar(ui, p, &one->total);
	} else if (!one) {
		put_chosen_status(ui, p);
	} else if (!one->tried) {
		pen_put(p, INK_FAINT, glyph(ui->ascii, GLYPH_PENDING));
	} else {
		ranking_put_damage(p, ui->m, &one->total);
		if (!ui_is_narrow(ui) && requirement_violated_by(ui, one) &&
		    pen_room(p) > (int)sizeof(badge)) {
			pen_skip(p, 2);
			pen_put(p, INK_BADGE_RISK, badge);
		}
	}
}

static void add_ranking_sentence(const struct ui *ui, size_t row, struct strbuf *sb)
{
	static const char *const breaks[TARGETS + 1][2] = {
		[TARGET_WRITES] = {"stop accepting writes", "stops accepting writes"},
		[TARGET_READS] = {"can't be read", "can't be read"},
		[TARGET_DATA] = {"have data at risk", "has data at risk"},
		[TARGETS] = {"stop or have data at risk", "stops or has data at risk"},
	};
	const struct ranking *r = RANKING(ui);

	if (row >= r->best.len)
		return;
	uint32_t both = r->best.at[row].only_together;
	if (both)
		sb_addf(sb, "%u %s %s only if both fail.", both, shard_word(ui->m, both != 1),
		        breaks[r->effects][both == 1]);
	if (!ui_is_narrow(ui) || !ui->layout.table.h) /* else the table above the keys has them */
		add_service_changes(sb, ui, r->effects);
	const struct missed *missed = requirement_violated_by(ui, &r->best.at[row]);
	if (!missed || state_position(ui->state))
		return;
	sb_add(sb, sb->len ? " Requirement missed: " : "Requirement missed: ");
	sb_add_missed_by_service(sb, ui, missed);
	sb_addc(sb, '.');
}

static void add_no_failures_text(const struct ui *ui, struct strbuf *sb)
{
	const struct ranking *r = RANKING(ui);

	sb_add(sb, r->complete ? "Nothing is up that could fail."
	           : r->stopped ? "Stopped before anything was found."
	                        : "Trying each failure");
	if (!r->complete && !r->stopped)
		sb_add(sb, glyph(ui->ascii, GLYPH_PENDING));
}

const struct sheet ranking_sheet = {
	.name = "Worst failures",
	.columns = ranking_columns,
	.ncolumns = COLUMNS - 1,
	.add_question = add_ranking_question,
	.settings = draw_ranking_settings,
	.rows = count_ranking_rows,
	.cell = draw_ranking_cell,
	.sentence = add_ranking_sentence,
	.add_empty_text = add_no_failures_text,
};

static void add_no_pairs_text(const struct ui *ui, struct strbuf *sb)
{
	const struct background_query *q = &ui->queries[VIEW_RANKING];

	if (count_places_of_level(ui) < PAIR)
		sb_add(sb, "There are no two places of this level.");
	else if (q->stopped)
		sb_addf(sb,
		        ui_is_narrow(ui) ? "Stopped before anything was found."
		                         : "Stopped before anything was found. %s %s twice to start again.",
		        ui_press_word(ui, "Press"), ui_key(ui, "hurts"));
	else if (q->why)
		sb_addf(sb, "Not known: %s.", q->why);
	else if (!RANKING(ui)->complete)
		sb_addf(sb, "Trying pairs%s", glyph(ui->ascii, GLYPH_PENDING));
	else if (RANKING(ui)->undecided)
		sb_add(sb, "Not known: this level has too many places to try all pairs.");
	else
		sb_add(sb, "No two of them break anything that neither breaks alone.");
}

const struct sheet pairs_sheet = {
	.name = "Two failures",
	.columns = pair_columns,
	.ncolumns = COLUMNS,
	.question = "Which two do the most damage together?",
	.settings = draw_ranking_settings,
	.rows = count_ranking_rows,
	.cell = draw_ranking_cell,
	.sentence = add_ranking_sentence,
	.add_empty_text = add_no_pairs_text,
};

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

/* ---- lifecycle ---- */

static uint64_t subject_of_pairs(const struct ui *ui)
{
	return RANKING(ui)->level;
}

static void init_ranking(struct ui *ui)
{
	RANKING(ui)->effects = ALL_EFFECTS;
	RANKING(ui)->chosen[0] = RANKING(ui)->chosen[1] = NO_PLACE;
}

const struct view ranking_view = {
	.size = sizeof(struct ranking),
	.start = init_ranking,
	.owns = {offsetof(struct ranking, best)},
	.choose_sheet = get_ranking_sheet,
	.names = &sheet_row_names,
	.prepare = update_ranking,
	.title = sheet_view_title,
	.draw = sheet_view_draw,
	.summary_rows = worst_failures_rows,
	.work = compute_ranking,
	.query = write_pairs,
	.subject = subject_of_pairs,
	.places = get_ranking_places,
	.open = open_ranking,
	.aside = change_ranking_level,
	.enter = go_to_ranked,
	.back = stop_ranking,
	.hold = hold_ranking_cursor,
	.aim = rank_by_next_effects,
	.word = add_ranking_key_word,
};
