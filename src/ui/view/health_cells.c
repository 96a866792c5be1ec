/* health_cells - draws the condition of a service or a shard */
#include "ui/view/health_cells_p.h"

#include "base/ascii.h"
#include "base/text.h"
#include "output/words/forecast_words.h"

/* An outage is a badge, with a blank on each side. */
static void put_word(struct pen *p, enum condition c, const struct strbuf *word)
{
	pen_putf(p, condition_inks[c], is_outage(c) ? " %s " : "%s", sb_text(word));
}

static void add_texts(struct strbuf *word, struct strbuf *extent, const struct ui *ui,
                      uint32_t service, const struct service_condition *c, int cells)
{
	sb_add_service_word(word, ui->m, c, MOOD_IS);
	cells -= text_cells(sb_text(word)) + 2 * is_outage(c->worst);
	cells += is_outage(c->worst) && c->nworst == c->nshards; /* see text_after_word */
	sb_add_service_extent(extent, ui->m, service, c, MOOD_IS, cells);
}

/* The blank of a badge replaces the comma after the word. */
static const char *text_after_word(enum condition c, const struct strbuf *extent)
{
	return sb_text(extent) + (is_outage(c) && *sb_text(extent) == ',');
}

void put_service_condition(const struct ui *ui, struct pen *p, uint32_t service,
                           const struct service_condition *c)
{
	CLEANUP(sb_release) struct strbuf word = {0}, extent = {0};

	add_texts(&word, &extent, ui, service, c, pen_room(p));
	put_word(p, c->worst, &word);
	pen_put(p, is_outage(c->worst) ? INK_PLAIN : condition_inks[c->worst],
	        text_after_word(c->worst, &extent));
}

void put_service_change(const struct ui *ui, struct pen *p, uint32_t service,
                        const struct service_change *f)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	const enum condition c = condition_of_change(f);
	const bool is_good_news = f->trend == TREND_RUNS_AGAIN && !is_problem(c);

	sb_add_service_change(&text, ui->m, service, f, pen_room(p));
	pen_put(p, is_good_news ? INK_OK : style_of_forecast(c), sb_text(&text));
}

void put_listed_service(const struct ui *ui, struct pen *p, uint32_t service)
{
	const char *quorum = ui->m->services[service].quorum_name;
	CLEANUP(free_pointer) char *name = name_fit(service_name(ui, service), pen_room(p), ui->ascii);

	if (quorum)
		pen_putf(p, INK_PLAIN, "  its %s", quorum);
	else
		pen_put(p, INK_STRONG, name);
}

void put_situation(const struct model *m, struct pen *p, const struct situation *now)
{
	const struct condition_details details = {.rpo = now->outcome.rpo, .waits_for = now->waits_for};
	const enum condition worst = condition_of_situation(now);
	const enum condition requests = condition_of_requests(now->troubles);
	const enum condition other = worst == requests ? condition_of_data(now->troubles) : requests;
	CLEANUP(sb_release) struct strbuf word = {0}, rest = {0};

	sb_add_condition(&word, m, worst, &details);
	put_word(p, worst, &word);
	if (!is_problem(other) || worst >= CONDITION_DATA_OFFLINE)
		return;
	sb_add(&rest, ", ");
	sb_add_condition(&rest, m, other, &details);
	if (text_cells(text_after_word(worst, &rest)) <= pen_room(p))
		pen_put(p, INK_PLAIN, text_after_word(worst, &rest));
}

static const char *const brief_words[CONDITIONS] = {
	[CONDITION_SLOW] = "slower",
	[CONDITION_PAUSE] = "pauses",
	[CONDITION_OVERLOADED] = "OVERLOAD",
	[CONDITION_CUT_OFF] = "CUT OFF",
	[CONDITION_SOME_REQUESTS_FAIL] = "SOME FAIL",
	[CONDITION_CONFLICTS] = "conflicts",
	[CONDITION_MAY_LOSE_WRITES] = "may lose",
	[CONDITION_LOST_WRITES] = "LOST WRITES",
	[CONDITION_WAITS] = "WAITS",
	[CONDITION_NO_READS] = "NO READS",
	[CONDITION_READ_ONLY] = "READ-ONLY",
	[CONDITION_STALE_READS] = "STALE READS",
	[CONDITION_DOWN] = "DOWN",
	[CONDITION_SPLIT_BRAIN] = "SPLIT BRAIN",
	[CONDITION_DATA_OFFLINE] = "OFFLINE",
	[CONDITION_DATA_LOST] = "DATA LOST",
};

void sb_add_brief_condition(struct strbuf *sb, enum condition c, enum mood mood)
{
	const char *word = brief_words[c] ? brief_words[c] : condition_word(c);

	for (; *word; word++)
		sb_addc(sb, mood == MOOD_WOULD ? ascii_lower(*word) : *word);
}
