/*
 * table_cells - what the rows on the screen say, and what they leave to the pane.
 *
 * Readers count the marks beside a quorum. So it only says a bare "needs 2" if any two of the
 * living ones suffice.
 */
#include "ui/view/map/map_p.h"

#include <string.h>

#include "analysis/reasons/reasons.h"
#include "analysis/whatif/any_suffice.h"
#include "base/text.h"
#include "output/words/outcome_text.h"
#include "output/words/unit_words.h"

static const char new_leader[] = "new leader";

/* ---- the quorum ---- */

/* Returns whether the quorum counts all living marks but those of standbys and backups. */
static bool omits_only_nonvoters(const struct ui *ui, uint32_t shard, const struct quorum_count *q)
{
	uint32_t voters = 0, others = 0;

	ARRAY_EACH(state, grid_replica_states(ui, shard), shard_size(ui->m, shard)) {
		voters += *state <= REPLICA_WITNESSES;
		others += *state == REPLICA_FOLLOWS || *state == REPLICA_BACKS_UP;
	}
	return q->unit == UNIT_VOTES && others && voters == q->up;
}

static struct shown_shard find_shown_shard(const struct ui *ui, uint32_t shard)
{
	struct shown_shard shown = {shard, *grid_snapshot_of(ui, shard), .count = COUNT_IS_HIDDEN};
	struct shard_snapshot *now = &shown.now;

	now->quorum.omits_nonvoters |= omits_only_nonvoters(ui, shard, &now->quorum);
	shown.count = count_in_marks(ui, shard, now);
	if (shown.count == COUNT_IS_HIDDEN || !outcome_is_running(&now->outcome))
		return shown;
	const enum sufficiency sufficiency = find_sufficiency(ui->state, shard, now->quorum.needed);

	shown.does_choice_matter = sufficiency == SOME_FALL_SHORT;
	shown.count = sufficiency == ANY_SUFFICE ? COUNT_IS_SHOWN : COUNT_IS_HIDDEN;
	return shown;
}

/* Returns the quorum in full. If the marks are machines, it counts copies on some of them. */
static const char *name_whole_quorum(struct arena *arena, const struct ui *ui,
                                     const struct shown_shard *shown)
{
	const struct quorum_count *q = &shown->now.quorum;
	const char *text = quorum_cell(arena, ui, &shown->now, shown->count, UI_MAX_W);

	if (shown->does_choice_matter)
		return arena_printf(arena, "%s, but it matters which", text);
	if (shown->now.local_need && q->unit == UNIT_DOMAINS)
		return arena_printf(arena, "needs %u locally; %u of %u do", shown->now.local_need, q->up,
		                    q->of);
	if (!counts_single_replicas(&shown->now) || !shard_has_chosen_machines(ui->m, shown->shard))
		return text;
	return arena_printf(arena, "%u %s, needs %u", q->up, q->up == 1 ? "copy" : "copies", q->needed);
}

static const char *fit_quorum(struct arena *arena, const struct ui *ui,
                              const struct shown_shard *shown, int cells)
{
	const char *whole = name_whole_quorum(arena, ui, shown);

	if (text_cells(whole) <= cells)
		return whole;
	if (shown->count == COUNT_IS_SHOWN)
		return quorum_cell(arena, ui, &shown->now, shown->count, cells);
	return cells >= LEAST_QUORUM_W ? SEE_DETAILS : "";
}

static bool is_quorum_text(const char *cell)
{
	return *cell && strcmp(cell, SEE_DETAILS) != 0;
}

void brief_quorum(struct briefing *b, const struct ui *ui, uint32_t shard)
{
	const struct shown_shard shown = find_shown_shard(ui, shard);

	briefing_topic(b, "quorum", TOPIC_NAMES, STYLE_PLAIN);
	briefing_item(b, name_whole_quorum(&b->arena, ui, &shown));
}

/* ---- a row ---- */

/* Returns whether a shard runs with an elected leader that has no star, as any could have won. */
static bool has_unknown_leader(const struct shard_snapshot *now)
{
	return now->leader_is_guessed && !(now->flags & (SHARD_NO_WRITES | SHARD_SPLIT));
}

static struct verdict_subject subject_of_service_row(const struct ui *ui,
                                                     const struct service_row *row)
{
	return (struct verdict_subject){row->now, is_in_doubt_now(ui, row->service),
	                                unit_word(&ui->m->services[row->service], true)};
}

static struct verdict forecast_of_row(struct arena *arena, const struct ui *ui,
                                      const struct service_row *row)
{
	const struct cached_forecast *f = forecast_of_selection(ui);
	const struct verdict_subject subject = subject_of_service_row(ui, row);

	if (!f && is_all_healthy(ui))
		return verdict_of_text(glyph(ui->ascii, GLYPH_PENDING), STYLE_FAINT);
	if (!f)
		return verdict_of_present(arena, ui, &subject);
	const struct service_change change = change_of_service_row(row, f);

	return verdict_of_future(arena, ui, &subject, &change);
}

/* Returns the verdict in the columns State, Data and Detail. Only the last one names a shard. */
static struct verdict verdict_of_row(struct arena *arena, const struct ui *ui,
                                     const struct service_row *row, const struct shown_shard *shown)
{
	const struct verdict_subject subject = subject_of_service_row(ui, row);
	const bool is_forecast = table_has_forecast_inside(ui);
	struct verdict v = is_forecast ? forecast_of_row(arena, ui, row) :
	                                 verdict_of_present(arena, ui, &subject);

	if (!is_forecast && has_unknown_leader(&shown->now))
		verdict_add_detail(&v, new_leader);
	if (row->now.nshards > 1 && MAP(ui)->service_columns.cells[MAP_COLUMN_DETAIL].w)
		verdict_add_detail(
			&v, arena_printf(arena, "worst is %s",
		                     TEXT(arena, sb_add_name, ui->m, ui->m->shards[shown->shard].name)));
	return v;
}

static struct placed_verdict place_next_forecast(struct arena *arena, const struct ui *ui,
                                                 const struct service_row *row, int end)
{
	const struct rect *cells = MAP(ui)->service_columns.cells;
	const struct verdict news = forecast_of_selection(ui) ?
	                                news_of_verdict(forecast_of_row(arena, ui, row)) :
	                                verdict_of_text(glyph(ui->ascii, GLYPH_PENDING), STYLE_FAINT);

	return place_verdict(
		arena, ui, &news,
		(struct verdict_room){cells[MAP_COLUMN_DATA].x, cells[MAP_COLUMN_NEXT].x, .end = end});
}

/* Returns the first column after a shard's marks and a gap. They may not fill their cell. */
static int find_end_of_marks(const struct ui *ui, uint32_t shard)
{
	const struct service_columns *c = &MAP(ui)->service_columns;
	const struct rect marks = c->cells[MAP_COLUMN_MARKS];
	CLEANUP(mark_strip_release)
	struct mark_strip strip = fit_mark_strip(ui, shard, c->marks_form, marks.w);

	return marks.x + mark_strip_cells(ui, &strip) + 1;
}

/* A quorum without room in its column can begin as early as `first_x`. */
static void place_quorum(struct arena *arena, const struct ui *ui, const struct shown_shard *shown,
                         int first_x, struct placed_row *p)
{
	const struct rect column = MAP(ui)->service_columns.cells[MAP_COLUMN_QUORUM];
	const int end = least(column.x + column.w, p->end_before);

	p->quorum = fit_quorum(arena, ui, shown, end - column.x);
	if (!is_quorum_text(p->quorum))
		p->quorum = fit_quorum(arena, ui, shown, end - first_x);
	p->quorum_x = least(column.x, end - text_cells(p->quorum));
}

struct placed_row place_service_row(struct arena *arena, const struct ui *ui, size_t nth)
{
	const struct map *map = MAP(ui);
	const struct rect *cells = map->service_columns.cells;
	const struct service_row *row = &map->services.at[map->service_list.top + nth];
	const struct verdict own = verdict_of_row(arena, ui, row, &map->shown.at[nth]);
	const bool has_one_row = map->service_columns.pitch == 1;
	const int end = map->table.x + map->table.w;
	const int after_marks = find_end_of_marks(ui, map->shown.at[nth].shard);
	struct verdict_room room = {
		cells[MAP_COLUMN_NAME].x + (has_one_row ? SHORTEST_LABEL_W : 0), cells[MAP_COLUMN_STATE].x,
		cells[MAP_COLUMN_DATA].w ? cells[MAP_COLUMN_DATA].x : 0,
		cells[MAP_COLUMN_DETAIL].w ? cells[MAP_COLUMN_DETAIL].x : 0, .end = end};
	struct placed_row p = {.has_next = table_has_forecast_beside(ui)};

	if (p.has_next) {
		p.next = place_next_forecast(arena, ui, row, end);
		room.end = p.next.x - 2;
	}
	room.first_x = least(room.first_x, room.x);
	room.spare_x = has_one_row ? after_marks : 0;
	p.verdict = own;
	p.own = place_verdict(arena, ui, &own, room);
	p.end_before = has_one_row ? p.own.x - 1 : end;
	place_quorum(arena, ui, &map->shown.at[nth], after_marks, &p);
	return p;
}

/* ---- what the rows tell ---- */

/* Returns the shard that the verdict is about. Without a forecast, that is the worst one. */
static uint32_t find_marked_shard(const struct ui *ui, const struct service_row *row)
{
	const struct cached_forecast *f = table_has_forecast_inside(ui) ? forecast_of_selection(ui) :
	                                                                  NULL;
	const struct worst_change *worst = NULL;

	ARRAY_EACH(change, f ? f->worst + row->first : NULL, f ? row->nrows : 0)
		if (!worst || worst_change_compare(change, worst) > 0)
			worst = change;
	return worst && worst->health > HEALTH_RUNNING ? worst->shard : row->shard;
}

/* A split brain is the one state that hides the stop of other shards. */
static void add_to_told(struct told_of_service *told, const struct service_health *c,
                        bool is_in_doubt, const struct placed_verdict *placed)
{
	if (!is_harmed(c, is_in_doubt))
		return;
	told->state &= placed && !(c->requests == HEALTH_SPLIT_BRAIN && c->stopped);
	told->loss &= placed && placed->has_whole_loss;
}

/* `p` is NULL for a row that isn't on the screen. An inferred quorum counts for its owner. */
static void add_row_to_told(struct ui *ui, const struct service_row *row,
                            const struct placed_row *p, const struct cached_forecast *f)
{
	const uint32_t owner = service_owner(ui->m, row->service);

	add_to_told(&MAP(ui)->told_now[owner], &row->now, is_in_doubt_now(ui, row->service),
	            p ? &p->own : NULL);
	if (!f)
		return;
	const struct service_change change = change_of_service_row(row, f);

	if (health_is_problem(health_of(change.added)) || change.is_in_doubt)
		add_to_told(&MAP(ui)->told_then[owner], &change.then, change.is_in_doubt,
		            !p          ? NULL :
		            p->has_next ? &p->next :
		                          &p->own);
}

static void find_told_harm(struct ui *ui)
{
	struct map *map = MAP(ui);
	const bool has_forecast = table_has_forecast_inside(ui) || table_has_forecast_beside(ui);
	const struct cached_forecast *f = has_forecast ? forecast_of_selection(ui) : NULL;
	const bool has_rows = map->table.h && map->services.len;

	for (uint32_t v = 0; v < ui->m->nservices; v++) {
		map->told_now[v] = (struct told_of_service){has_rows, has_rows};
		map->told_then[v] = (struct told_of_service){has_rows && f, has_rows && f};
	}
	for (size_t i = 0; i < map->services.len; i++) {
		CLEANUP(arena_release) struct arena arena = {0};
		const size_t nth = i - map->service_list.top;

		if (nth >= map->shown.len) {
			add_row_to_told(ui, &map->services.at[i], NULL, f);
			continue;
		}
		const struct placed_row p = place_service_row(&arena, ui, nth);

		map->shown.at[nth].lacks_quorum = !is_quorum_text(p.quorum);
		add_row_to_told(ui, &map->services.at[i], &p, f);
	}
}

void prepare_shown_services(struct ui *ui)
{
	struct map *map = MAP(ui);

	vec_clear(&map->shown);
	for (size_t i = map->service_list.top; i < list_end(&map->service_list) && map->services.len;
	     i++)
		vec_push(&map->shown, find_shown_shard(ui, find_marked_shard(ui, &map->services.at[i])));
	map->shown_version = grid_table_version(ui);
	find_told_harm(ui);
}

/* ---- what the pane adds ---- */

static const char *name_of_shown(struct briefing *b, const struct ui *ui,
                                 const struct shown_shard *shown)
{
	return TEXT(&b->arena, sb_add_row_name, ui->m, model_service_of(ui->m, shown->shard));
}

void brief_hidden_quorums(struct briefing *b, const struct ui *ui)
{
	briefing_topic(b, "quorum", TOPIC_EXTRA, STYLE_PLAIN);
	VEC_EACH(shown, &MAP(ui)->shown)
		if (shown->lacks_quorum && MAP(ui)->shown_version == grid_table_version(ui))
			briefing_item(b, arena_printf(&b->arena, "%s: %s", name_of_shown(b, ui, shown),
			                              name_whole_quorum(&b->arena, ui, shown)));
}

/* Adds "billing: STALE READ-ONLY" or "users: 1 of 6 shards stops", if its row doesn't say that. */
static void brief_details_of_row(struct briefing *b, const char *name, const struct placed_row *p)
{
	const struct verdict *v = &p->verdict;
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add(&text, p->own.has_whole_state ? "" : v->state.detailed);
	for (size_t i = p->own.ndetails; i < v->ndetails; i++)
		if (v->details[i] == v->extent || v->details[i] == new_leader)
			sb_addf(&text, "%s%s", text.len ? ", " : "", v->details[i]);
	if (text.len)
		briefing_item(b, arena_printf(&b->arena, "%s: %s", name, sb_text(&text)));
}

/* Adds "api for db", if the nth row waits without naming for what. Returns whether it does. */
static bool brief_wait_of_row(struct briefing *b, const struct ui *ui, size_t nth,
                              const struct placed_row *p)
{
	const struct service_row *row = &MAP(ui)->services.at[MAP(ui)->service_list.top + nth];
	const struct cached_forecast *f = table_has_forecast_inside(ui) ? forecast_of_selection(ui) :
	                                                                  NULL;
	const struct service_health c = f ? change_of_service_row(row, f).then : row->now;

	if (c.requests != HEALTH_WAITS || (p->own.has_whole_state && c.stopped == c.nshards))
		return false;
	briefing_item(
		b, arena_printf(&b->arena, "%s for %s", name_of_shown(b, ui, &MAP(ui)->shown.at[nth]),
	                    TEXT(&b->arena, sb_add_needed_service, ui->m, c.waits_for)));
	return true;
}

void brief_hidden_details(struct briefing *b, const struct ui *ui)
{
	CLEANUP(vec_release) VEC(struct placed_row) rows = {0};

	briefing_topic(b, "waits", TOPIC_NAMES, STYLE_PLAIN);
	for (size_t nth = 0; nth < MAP(ui)->shown.len; nth++) {
		vec_push(&rows, place_service_row(&b->arena, ui, nth));
		rows.at[nth].own.has_whole_state |= brief_wait_of_row(b, ui, nth, &rows.at[nth]);
	}
	brief_hidden_quorums(b, ui);
	briefing_topic(b, "detail", TOPIC_FOOTNOTE, STYLE_PLAIN);
	for (size_t nth = 0; nth < rows.len; nth++)
		brief_details_of_row(b, name_of_shown(b, ui, &MAP(ui)->shown.at[nth]), &rows.at[nth]);
}
