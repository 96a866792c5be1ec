/* verdict_texts - what a line of the grid says beside its replicas: now, and in a forecast. */
#include "ui/view/replicas/replicas_p.h"

#include <limits.h>

#include "base/text.h"
#include "output/words/quorum_words.h"
#include "output/words/unit_words.h"

/* ---- the quorum ---- */

static uint32_t count_singles_up(const struct replicas *v, const struct shown_line *line)
{
	uint32_t n = 0;

	ARRAY_EACH(at, &v->line_rows.at[line->first], line->nrows) {
		const struct replica_row *row = &v->table.rows.at[*at];

		if (replica_row_snapshot(&v->table, row)->quorum.up)
			n += row->nshards;
	}
	return n;
}

const char *quorum_of_line(struct arena *arena, const struct ui *ui, const struct shown_line *line,
                           int cells)
{
	const struct replicas *v = REPLICAS(ui);
	const struct shard_snapshot *now = snapshot_of_line(v, line);

	if (line->kind == LINE_FOLD)
		return "";
	if (line->kind == LINE_SINGLES) {
		const char *text = arena_printf(arena, "%u of %u up", count_singles_up(v, line),
		                                line->nshards);

		return text_cells(text) <= cells ? text : "";
	}
	return quorum_cell(arena, ui, now, count_in_marks(ui, row_of_line(v, line)->first, now), cells);
}

/* ---- now ---- */

/* Returns what a snapshot doesn't show, and sets the delay of writes. */
static shard_flags find_strains_of_line(const struct ui *ui, const struct shown_line *line,
                                        duration *ret_slower)
{
	const uint32_t service = row_of_line(REPLICAS(ui), line)->service;
	shard_flags flags = 0;

	*ret_slower = line->slower;
	VEC_EACH(mark, &line->marks)
		if (mark->strain == STRAIN_OVERLOADED)
			flags |= SHARD_OVERLOAD;
	if (ui->current.slower && line->nshards > 1 && is_of_one_service(line))
		*ret_slower = ui->current.slower[service].longer;
	return *ret_slower > 0 ? flags | SHARD_SLOW : flags;
}

struct service_health present_of_line(const struct ui *ui, const struct shown_line *line)
{
	const struct replicas *v = REPLICAS(ui);
	struct service_health sum = {.nworst = 0};
	duration slower;
	const shard_flags strains = find_strains_of_line(ui, line, &slower);

	ARRAY_EACH(at, &v->line_rows.at[line->first], line->nrows) {
		const struct service_health part = health_of_row(ui, &v->table.rows.at[*at], strains,
		                                                 slower);

		service_health_merge(&sum, &part);
	}
	return sum;
}

/* Returns whether no write of a split brain is lost or in conflict yet. */
static bool has_yet_to_diverge(const struct ui *ui, const struct shown_line *line)
{
	const struct shard_ledger *sl = ledger_of_line(REPLICAS(ui), line);

	return sl && sl->nsides > 1 && sl->has_unseen_loss;
}

static struct verdict_subject subject_of_line(const struct ui *ui, const struct shown_line *line)
{
	const uint32_t service = row_of_line(REPLICAS(ui), line)->service;
	struct verdict_subject subject = {present_of_line(ui, line), .unit = NULL};

	if (is_of_one_service(line)) {
		/* a picture hides the forecasts, but not that its result is open */
		subject.is_in_doubt = REPLICAS(ui)->is_picture ? ui->report.uncertain[service] :
		                                                 is_in_doubt_now(ui, service);
		subject.unit = unit_word(&ui->m->services[service], true);
	} else if (line->kind == LINE_SINGLES) {
		subject.unit = "services";
	}
	return subject;
}

static struct verdict beat_of_line(struct arena *arena, const struct ui *ui,
                                   const struct shown_line *line)
{
	struct strbuf text = {0};
	const enum text_style style = add_beat_of_line(&text, ui, line);

	return verdict_of_text(sb_to_arena(&text, arena), style);
}

/* Returns what the column Data has if nothing is missing: "safe", "-", or in doubt "". */
static const char *name_safe_data(struct arena *arena, const struct ui *ui,
                                  const struct shown_line *line, bool is_in_doubt)
{
	if (is_in_doubt || awaits_doubts(ui))
		return "";
	if (is_of_one_service(line))
		return TEXT(arena, sb_add_data, snapshot_of_line(REPLICAS(ui), line));
	return TEXT(arena, sb_add_data_health, (struct missing_data){0});
}

struct verdict verdict_of_line(struct arena *arena, const struct ui *ui,
                               const struct shown_line *line, bool has_data_column)
{
	if (REPLICAS(ui)->picture.beat)
		return beat_of_line(arena, ui, line);
	const struct verdict_subject subject = subject_of_line(ui, line);
	struct verdict v = verdict_of_present(arena, ui, &subject);
	const char *data;

	if (has_yet_to_diverge(ui, line)) {
		const bool merges = ledger_of_line(REPLICAS(ui), line)->sides->leader == NO_PEER;

		data = merges ? "no conflict yet" : "same so far";
		v.data_style = STYLE_AT_RISK;
	} else if (!subject.now.missing.flags) {
		data = name_safe_data(arena, ui, line, subject.is_in_doubt);
		v.data_style = STYLE_FAINT;
	} else {
		return v;
	}
	v.data.word = v.data.detailed = has_data_column ? data : "";
	return v;
}

/* ---- forecasts ---- */

static shard_flags shown_effects(const struct ui *ui)
{
	static const shard_flags of_target[TARGETS] = {
		[TARGET_WRITES] = SHARD_NO_WRITES | SHARD_PAUSE | SHARD_SOME_CLIENTS,
		[TARGET_READS] = SHARD_NO_READS | SHARD_STALE_READS | SHARD_SOME_CLIENTS,
		[TARGET_DATA] = DATA_FLAGS,
	};
	const unsigned effects = REPLICAS(ui)->effects;

	return effects && ui->lasting.grid_mode == GRID_MATRIX ? of_target[effects - 1] :
	                                                         ALL_SHARD_FLAGS;
}

static struct service_health keep_shown_effects(const struct ui *ui, struct service_health c)
{
	if (shown_effects(ui) == ALL_SHARD_FLAGS)
		return c;
	c.pause = shown_effects(ui) & SHARD_PAUSE ? c.pause : 0;
	return shown_effects(ui) == DATA_FLAGS ? service_health_of_data(&c) :
	                                         service_health_of_requests(&c);
}

struct service_change future_of_line(const struct ui *ui, const struct shown_line *line,
                                     const struct cached_forecast *f)
{
	const shard_flags shown = shown_effects(ui);
	struct service_change sum = {.added = 0};

	ARRAY_EACH(row, &REPLICAS(ui)->line_rows.at[line->first], line->nrows)
		if (shown == ALL_SHARD_FLAGS || f->changes[*row].then.flags & shown)
			service_change_merge(&sum, &f->changes[*row]);
	sum.then.nshards = line->nshards;
	sum.added &= shown;
	sum.then = keep_shown_effects(ui, sum.then);
	return sum;
}

struct verdict forecast_of_line(struct arena *arena, const struct ui *ui,
                                const struct shown_line *line, const struct cached_forecast *f)
{
	if (!f)
		return verdict_of_text(glyph(ui->ascii, GLYPH_PENDING), STYLE_FAINT);
	struct verdict_subject subject = subject_of_line(ui, line);
	const struct service_change change = future_of_line(ui, line, f);

	subject.now = keep_shown_effects(ui, subject.now);
	if (shown_effects(ui) != ALL_SHARD_FLAGS && !change.then.flags) /* none of them applies */
		return verdict_of_text(health_word(HEALTH_RUNNING), STYLE_FAINT);
	struct verdict v = verdict_of_future(arena, ui, &subject, &change);

	if (shown_effects(ui) == DATA_FLAGS) {
		v.state = (struct cell_text){"", ""};
		v.is_state_forecast = false;
	}
	return v;
}

/* ---- a line ---- */

/* A pause without room moves the forecast left, as far as `free_x`. */
static struct placed_verdict place_forecast_of_line(struct arena *arena, const struct ui *ui,
                                                    const struct shown_line *line, int free_x)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	const struct cached_forecast *f = forecast_of_selection(ui);
	const int x = l->verdicts[VERDICT_FORECAST].x;
	struct verdict v = forecast_of_line(arena, ui, line, f);
	struct verdict_room room = {l->verdicts[VERDICT_QUORUM].x, x,
	                            .end = x + l->verdicts[VERDICT_FORECAST].w};

	if (l->verdicts[VERDICT_NOW].w) {
		v = f ? news_of_verdict(v) : v;
		room.first_x = least(room.first_x + WHOLE_VERDICT_W + 2, x);
	}
	room.spare_x = room.first_x;
	const struct placed_verdict usual = place_verdict(arena, ui, &v, room);

	for (room.x--; v.pause && usual.ndetails < v.ndetails && room.x >= free_x; room.x--) {
		const struct placed_verdict moved = place_verdict(arena, ui, &v, room);

		if (moved.ndetails == v.ndetails)
			return moved;
	}
	return usual;
}

/* A slide is about its quorums, so only State and Data take their room, and no details. */
static struct verdict_room room_for_present(struct arena *arena, const struct ui *ui,
                                            const struct shown_line *line, int end)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	const enum verdict_column last = l->verdicts[VERDICT_DATA].w ? VERDICT_DATA : VERDICT_NOW;
	int spare_x = l->verdicts[VERDICT_QUORUM].x;

	if (looks_like_slide(REPLICAS(ui)))
		spare_x += text_cells(quorum_of_line(arena, ui, line, l->verdicts[VERDICT_QUORUM].w)) + 1;
	return (struct verdict_room){
		l->verdicts[VERDICT_QUORUM].x, l->verdicts[VERDICT_NOW].x, l->verdicts[VERDICT_DATA].x,
		.end = least(l->verdicts[last].x + l->verdicts[last].w, end), spare_x};
}

static struct placed_verdict place_present(struct arena *arena, const struct ui *ui,
                                           const struct shown_line *line, int end)
{
	const bool has_data = REPLICAS(ui)->layout.verdicts[VERDICT_DATA].w > 0;
	const struct verdict now = verdict_of_line(arena, ui, line, has_data);

	return place_verdict(arena, ui, &now, room_for_present(arena, ui, line, end));
}

struct placed_line place_line(struct arena *arena, const struct ui *ui,
                              const struct shown_line *line)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	const int quorum_x = l->verdicts[VERDICT_QUORUM].x;
	struct placed_line p = {.quorum = ""};
	int end = INT_MAX; /* of the room that the columns to the right leave */

	if (l->verdicts[VERDICT_FORECAST].w) {
		const int free_x = l->verdicts[VERDICT_NOW].w ?
		                       place_present(arena, ui, line, end).end + 2 :
		                       INT_MAX;

		p.forecast = place_forecast_of_line(arena, ui, line, free_x);
		end = p.forecast.x - 1;
	}
	if (l->verdicts[VERDICT_NOW].w) {
		p.now = place_present(arena, ui, line, end);
		end = p.now.x - 1;
	}
	p.quorum = quorum_of_line(arena, ui, line,
	                          least(l->verdicts[VERDICT_QUORUM].w, end - quorum_x));
	return p;
}
