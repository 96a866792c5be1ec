/* health_cells - draws the health of a service or a shard */
#include "ui/view/health_cells_p.h"

#include "base/ascii.h"
#include "base/text.h"
#include "output/words/forecast_words.h"
#include "output/words/quorum_words.h"

void put_health_word(struct pen *p, enum health c, const struct strbuf *word)
{
	pen_putf(p, health_styles[c], health_is_outage(c) ? " %s " : "%s", sb_text(word));
}

static void add_texts(struct strbuf *word, struct strbuf *extent, const struct ui *ui,
                      uint32_t service, const struct service_health *c, int cells)
{
	sb_add_service_word(word, ui->m, c, MOOD_IS);
	cells -= text_cells(sb_text(word)) + 2 * health_is_outage(c->worst);
	sb_add_service_extent(extent, ui->m, service, c, MOOD_IS, cells, health_is_outage(c->worst),
	                      LIMIT_OMITTED);
}

void put_service_health(const struct ui *ui, struct pen *p, uint32_t service,
                        const struct service_health *c)
{
	CLEANUP(sb_release) struct strbuf word = {0}, extent = {0};

	add_texts(&word, &extent, ui, service, c, pen_room(p));
	put_health_word(p, c->worst, &word);
	pen_put(p, health_is_outage(c->worst) ? STYLE_PLAIN : health_styles[c->worst],
	        sb_text(&extent));
}

static void add_further_word(struct strbuf *sb, const struct model *m, enum health first,
                             enum health c, const struct health_details *details)
{
	sb_add(sb, !sb->len && health_is_outage(first) ? " " : ", "); /* a badge needs no comma */
	sb_add_health(sb, m, c, details);
}

void put_snapshot(const struct model *m, struct pen *p, const struct shard_snapshot *now)
{
	const struct health_details details = {.missing = missing_data_per_shard(now->missing),
	                                       .waits_for = now->waits_for,
	                                       .limit_style = LIMIT_OMITTED};
	const struct data_words data = data_words_of_cell(details.missing);
	const enum health worst = health_of_snapshot(now);
	const enum health requests = health_of_requests(now->flags);
	CLEANUP(sb_release) struct strbuf word = {0}, rest = {0};

	sb_add_health(&word, m, worst, &details);
	put_health_word(p, worst, &word);
	VEC_EACH(other, &data)
		if (*other != worst)
			add_further_word(&rest, m, worst, *other, &details);
	if (health_is_problem(requests) && requests != worst)
		add_further_word(&rest, m, worst, requests, &details);
	if (text_cells(sb_text(&rest)) <= pen_room(p))
		pen_put(p, STYLE_PLAIN, sb_text(&rest));
}

static const char *const brief_words[HEALTH_LEVELS] = {
	[HEALTH_SLOW] = "slower",
	[HEALTH_PAUSE] = "pauses",
	[HEALTH_OVERLOADED] = "OVERLOAD",
	[HEALTH_CUT_OFF] = "CUT OFF",
	[HEALTH_SOME_REQUESTS_FAIL] = "SOME FAIL",
	[HEALTH_CONFLICTS] = "conflicts",
	[HEALTH_MAY_LOSE_WRITES] = "may lose",
	[HEALTH_LOST_WRITES] = "LOST",
	[HEALTH_WAITS] = "WAITS",
	[HEALTH_NO_READS] = "NO READS",
	[HEALTH_READ_ONLY] = "READ-ONLY",
	[HEALTH_STALE_READS] = "READ-ONLY",
	[HEALTH_DOWN] = "DOWN",
	[HEALTH_SPLIT_BRAIN] = "SPLIT BRAIN",
	[HEALTH_DATA_OFFLINE] = "may lose",
	[HEALTH_DATA_LOST] = "LOST",
};

void sb_add_brief_health(struct strbuf *sb, enum health c, enum mood mood)
{
	const char *word = brief_words[c] ? brief_words[c] : health_word(c);

	if (mood == MOOD_WOULD && (c == HEALTH_LOST_WRITES || c == HEALTH_DATA_LOST))
		word = c == HEALTH_DATA_LOST ? "loses data" : "loses";
	for (; *word; word++)
		sb_addc(sb, mood == MOOD_WOULD ? ascii_lower(*word) : *word);
}

/* Adds "2 up, needs 2". A count of domains has no "up", which would read as one of replicas. */
static void add_bare_quorum(struct strbuf *sb, const struct ui *ui, const struct quorum_count *q)
{
	const bool is_up = q->unit != UNIT_DOMAINS && q->up < 10 && !state_partitioned(ui->state);

	sb_addf(sb, is_up ? "%u up, needs %u" : "has %u, needs %u", q->up, q->needed);
}

enum text_style sb_add_fitting_quorum(struct strbuf *sb, const struct ui *ui, uint32_t shard,
                                      const struct shard_snapshot *now, int cells)
{
	static const uint16_t unnumbered_sides[2];
	const struct quorum_count *q = &now->quorum;
	/* "2 of 3 datacenters" begins with its numbers, so its end can be cut */
	const bool has_bare_form = q->needed > (q->unit == UNIT_DOMAINS) && !now->outcome.split &&
	                           q->unit != UNIT_PRIMARY && q->unit != UNIT_LEADER;

	if (health_of_requests(now->flags) < HEALTH_CUT_OFF && shard_is_cut_off(ui->state, shard)) {
		sb_add_quorum_outside(sb, now);
		return STYLE_STOPS;
	}
	sb_add_quorum(sb, ui->m, now, unnumbered_sides, WORDING_FULL);
	if (text_cells(sb_text(sb)) > cells) {
		sb_clear(sb);
		sb_add_quorum(sb, ui->m, now, unnumbered_sides, WORDING_SHORT);
	}
	if (text_cells(sb_text(sb)) > cells && has_bare_form) {
		sb_clear(sb);
		add_bare_quorum(sb, ui, q);
	}
	if (text_cells(sb_text(sb)) > cells && has_bare_form && (q->needed >= 10 || cells > 0)) {
		sb_clear(sb);
		sb_addf(sb, "%u, needs %u", q->up, q->needed);
	}
	return now->outcome.split || q->margin == QUORUM_LOST ? STYLE_STOPS : STYLE_PLAIN;
}
