/* shard_cells - what a row of the list says about its shard */
#include "ui/view/shards/shards_p.h"

#include "base/text.h"
#include "model/labels.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/quorum_words.h"
#include "words/state_words.h"

struct shard_row shard_row_of(const struct ui *ui, uint32_t shard)
{
	struct shard_row row = {shard, .why = state_explain_closest_side(ui->state, shard)};

	row.now = snapshot_of(ui->state, &row.why);
	row.leaders = leaders_of(ui->state, &row.why);
	row.is_in_doubt = is_shard_in_doubt(ui, shard);
	if (shard_is_cut_off(ui->state, shard))
		row.now.flags |= SHARD_CUT_OFF;
	return row;
}

void shard_row_release(struct shard_row *row)
{
	shard_why_release(&row->why);
}

/* ---- Leader ---- */

enum { MIN_LEADER_W = 8 }; /* fewest cells for a shortened leader name */
/*
 * Adds the leader's name, or "elected" if it is only a guess. Without one, adds "none (was n1)" or
 * as much of that as fits. Adds nothing if the service has no leader or the name would become
 * unreadable.
 */
static void add_leader_name(struct strbuf *sb, const struct ui *ui, const struct shard_row *row,
                            int cells)
{
	const uint32_t leader = row->leaders.nknown ? row->leaders.known[0] : row->why.outcome.leader;

	if (!shard_semantics(ui->m, row->shard)->has_leader || leader >= row->why.nreplicas)
		return;
	CLEANUP(arena_release) struct arena arena = {0};
	const domain_id place = row->why.replicas[leader].place;
	const char *name = TEXT(&arena, sb_add_fitted_place, ui->m, place, UI_MAX_W, ui->ascii);
	const char *fitted = TEXT(&arena, sb_add_fitted_place, ui->m, place, cells, ui->ascii);

	if (row->leaders.nknown && cells >= least(text_cells(name), MIN_LEADER_W))
		sb_add(sb, fitted);
	else if (row->leaders.nknown || cells < text_cells("none"))
		return;
	else if (row->leaders.is_elected)
		sb_add(sb, cells < text_cells("elected") ? "new" : "elected");
	else if (row->now.leader_is_guessed || cells < text_cells(name) + text_cells("none (was )"))
		sb_add(sb, "none");
	else
		sb_addf(sb, "none (was %s)", name);
}

/* Adds the most important fact about the shard that its status doesn't show. */
static void add_shard_note(struct strbuf *note, const struct ui *ui, const struct shard_row *row,
                           int room)
{
	enum { MIN_W_FOR_MISSED = 24 }; /* cells for "requirement missed" and the leader */
	const struct shard_why *w = &row->why;
	const struct outcome *o = &w->outcome;
	const bool lacks_service = w->unmet.service != NO_SERVICE && row->now.waits_for == NO_SERVICE &&
	                           !service_is_part(&ui->m->services[w->unmet.service]);
	uint32_t cut_off = 0;

	for (uint32_t i = 0; i < w->nreplicas; i++)
		cut_off += w->replicas[i].cut_off;
	if (o->split)
		sb_addf(note, "%u sides", o->sides);
	else if (w->need_freezes)
		sb_add(note, "no failover");
	else if (lacks_service)
		sb_add_phrase(note, ui->m, "%s {service %u}", w->unmet.going ? "lacks part of" : "lacks",
		              w->unmet.service);
	else if (o->fallback)
		sb_add(note, "fallback");
	else if (cut_off)
		sb_addf(note, "%u unreachable", cut_off);
	else if (o->accepted || o->promoted)
		sb_add(note, o->accepted ? "forced" : "took over");
	else if (!ui->lasting.forecasts_hidden && !state_position(ui->state) &&
	         room >= MIN_W_FOR_MISSED && requirements_missed_by_shard(ui, row->shard))
		sb_add(note, "requirement missed");
}

/* Shortens the leader's name rather than the note. */
static void put_leader(const struct ui *ui, struct pen *p, const struct shard_row *row)
{
	CLEANUP(sb_release) struct strbuf name = {0}, note = {0};
	const int room = pen_room(p);

	add_shard_note(&note, ui, row, room);
	CLEANUP(free_pointer) char *fitted = name_fit(sb_text(&note), room, ui->ascii);

	add_leader_name(&name, ui, row, room - (note.len ? text_cells(sb_text(&note)) + 2 : 0));
	if (!name.len && ui_is_narrow(ui))
		return;
	pen_put(p, STYLE_PLAIN, sb_text(&name));
	pen_put(p, STYLE_FAINT, name.len && note.len ? ", " : "");
	pen_put(p, STYLE_ASIDE, fitted);
}

/* ---- the other columns ---- */

static struct verdict verdict_of_shard(struct arena *arena, const struct ui *ui,
                                       const struct shard_row *row)
{
	return verdict_of_present(
		arena, ui,
		&(struct verdict_subject){health_of_one_shard(&row->now), row->is_in_doubt, NULL});
}

static void put_data(const struct ui *ui, struct pen *p, const struct shard_row *row)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct verdict v = verdict_of_shard(&arena, ui, row);

	if (ui_is_narrow(ui)) /* the state follows in the same row */
		p->end -= text_cells(", ?") + text_cells(v.state.word);
	v.state = cell_text_of("");
	v.ndetails = 0;
	if (row->now.missing.flags)
		put_verdict(ui, p, &v);
	else if (!row->is_in_doubt && !awaits_doubts(ui) && !ui_is_narrow(ui))
		/* without its heading, "safe" would be a riddle */
		pen_put(p, STYLE_FAINT, TEXT(&arena, sb_add_data, &row->now));
}

/* A doubt that has no room beside a worse state is a question mark. */
static void put_now(const struct ui *ui, struct pen *p, const struct shard_row *row)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct verdict v = verdict_of_shard(&arena, ui, row);

	v.data = cell_text_of("");
	if (!put_verdict(ui, p, &v))
		pen_put(p, STYLE_AT_RISK, "?");
}

static void put_quorum(const struct ui *ui, struct pen *p, const struct shard_row *row)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct quorum_figures f = row->now.figures;
	const char *text = quorum_in_words(&arena, ui, &row->now);

	if (text_cells(text) > pen_room(p) && f.need)
		text = arena_printf(&arena, "%u/%u, needs %u", f.up, f.of, f.need);
	pen_put(p, style_of_quorum(&row->now), text);
}

/* Draws "for 9 s" if writes resumed by themselves, otherwise "until promoted". */
static void put_rto(const struct ui *ui, struct pen *p, const struct shard_row *row)
{
	const struct outcome *o = &row->why.outcome;
	const char *end = state_end_of_outage(o, row->why.nreplicas);
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!o->rto)
		sb_add(&text, ui_is_narrow(ui) ? "" : "no");
	else if (end)
		sb_add(&text, end);
	else
		sb_add_phrase(&text, ui->m, "for {about %jd}", o->rto);
	pen_put(p, o->rto ? STYLE_PLAIN : STYLE_FAINT, sb_text(&text));
}

void put_shard_cell(const struct ui *ui, struct pen *p, const struct shard_row *row,
                    enum shard_column column)
{
	static void (*const put[SHARD_COLUMNS])(const struct ui *, struct pen *,
	                                        const struct shard_row *) = {[COL_DATA] = put_data,
	                                                                     [COL_NOW] = put_now,
	                                                                     [COL_QUORUM] = put_quorum,
	                                                                     [COL_RTO] = put_rto,
	                                                                     [COL_LEADER] = put_leader};

	if (put[column])
		put[column](ui, p, row);
}
