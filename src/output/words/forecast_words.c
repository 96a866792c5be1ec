/*
 * forecast_words - health levels as labels of places, as counts of services, and as cells
 */
#include "output/words/forecast_words.h"

#include "base/ascii.h"
#include "base/text.h"
#include "output/words/phrases.h"
#include "output/words/rough_time.h"
#include "output/words/unit_words.h"
#include <string.h>

/* ---- the label of a place ---- */

enum { LABEL_FORMS = 2 };

static void add_label_in_form(struct strbuf *sb, const struct model *m,
                              const struct forecast_total *total, int form)
{
	/* Even the shortest labels must not read as the present state. */
	static const char *const labels[HEALTH_LEVELS][LABEL_FORMS] = {
		[HEALTH_PAUSE] = {"would pause", "would pause"},
		[HEALTH_OVERLOADED] = {"would overload machines", "would overload"},
		[HEALTH_SOME_REQUESTS_FAIL] = {"would fail some requests", "some would fail"},
		[HEALTH_MAY_LOSE_WRITES] = {"may lose writes", "may lose writes"},
		[HEALTH_LOST_WRITES] = {"would lose writes", "loses writes"},
		[HEALTH_DOWN] = {"would stop", "would stop"},
		[HEALTH_SPLIT_BRAIN] = {"would cause a split brain", "split brain?"},
		[HEALTH_DATA_OFFLINE] = {"may lose data", "may lose data"},
		[HEALTH_DATA_LOST] = {"would lose data", "data lost?"},
	};
	const enum health c = total->count[IMPACT_STOP] ? HEALTH_DOWN : health_of_total(total);

	if (!health_is_problem(c)) {
		sb_add(sb, forecast_are_all_out(total) ? "" : NO_OUTAGE);
		return;
	}
	sb_add(sb, labels[c][form]);
	if (c == HEALTH_PAUSE && total->pause && total->pause != DURATION_NONE)
		sb_add_phrase(sb, m, " {rough %jd}", total->pause);
	if (c == HEALTH_DOWN)
		sb_addf(sb, " %u", total->count[IMPACT_STOP]);
	if (c == HEALTH_DOWN && form == 0)
		sb_add(sb, total->count[IMPACT_STOP] == 1 ? " service" : " services");
}

void sb_add_failure_label(struct strbuf *sb, const struct model *m,
                          const struct forecast_total *total, int cells)
{
	CLEANUP(sb_release) struct strbuf label = {0};

	for (int form = 0; form < LABEL_FORMS; form++) {
		sb_clear(&label);
		add_label_in_form(&label, m, total, form);
		if (text_cells(sb_text(&label)) <= cells)
			break;
	}
	sb_add(sb, sb_text(&label));
}

/* ---- lists ---- */

/* Items go into a list until the first one that doesn't fit. */
struct fitted_list {
	struct strbuf *sb;
	int cells;
	bool follows_badge; /* the next item needs no comma */
	enum limit_style limit_style;
};

static void add_item(struct fitted_list *list, const struct strbuf *item)
{
	list->follows_badge = false;
	list->cells -= text_cells(sb_text(item));
	if (list->cells >= 0)
		sb_add(list->sb, sb_text(item));
}

/* ---- counts of services ---- */

struct impact_count {
	uint32_t n;
	const char *one, *many;
	duration time;                  /* follows them if it is known */
	const char *without_time;       /* follows them otherwise */
	bool is_limit;
	bool is_minor; /* it is neither a stop nor about data */
};

/* How losses are counted, from the longest form to the shortest. */
enum loss_counts { LOSSES_WITH_AMOUNTS, LOSSES_BY_KIND, WRITES_TOGETHER, LOSSES_TOGETHER };

typedef VEC(struct impact_count) impact_counts;

static void add_impact_count(struct strbuf *sb, const struct impact_count *count, bool has_time)
{
	sb_add(sb, count->n == 1 ? count->one : count->many);
	if (has_time && count->time && count->time != DURATION_NONE)
		sb_add_phrase(sb, NULL, " %s{exact %jd}",
		              count->n > 1 || count->is_limit ? "up to " : "", count->time);
	else if (count->without_time)
		sb_add(sb, count->without_time);
}

static void list_lost_copies(const struct forecast_total *total, impact_counts *ret)
{
	const uint32_t *n = total->count, offline = n[IMPACT_NO_DATA] - n[IMPACT_DATA_LOST];
	const uint32_t partly = MIN(total->partly_offline, offline);

	vec_push(ret, (struct impact_count){n[IMPACT_DATA_LOST], "loses data", .many = "lose data"});
	vec_push(ret, (struct impact_count){offline - partly, "may lose all", .many = "may lose all"});
	vec_push(ret, (struct impact_count){partly, "may lose part", .many = "may lose part"});
}

static void list_loss_counts(const struct forecast_total *total, enum loss_counts form,
                             impact_counts *ret)
{
	const uint32_t *n = total->count, all = MAX(n[IMPACT_UNSAFE], n[IMPACT_NO_DATA]);
	/* several services can have different amounts */
	const duration at_risk = all == 1 ? total->rpo : 0;

	if (form == LOSSES_TOGETHER) {
		vec_push(ret, (struct impact_count){all, "risks data", .many = "risk data"});
		return;
	}
	list_lost_copies(total, ret);
	if (form == WRITES_TOGETHER) {
		vec_push(ret, (struct impact_count){all - n[IMPACT_NO_DATA], "risks writes",
		                                    .many = "risk writes"});
		return;
	}
	vec_push(ret,
	         (struct impact_count){n[IMPACT_WRITES_LOST], "loses writes", .many = "lose writes"});
	vec_push(ret, (struct impact_count){n[IMPACT_WRITES_AT_RISK], "may lose", "may lose", at_risk,
	                                    " writes", .is_limit = true});
}

static void list_impact_counts(const struct model *m, const struct forecast_total *total,
                               enum loss_counts form, impact_counts *ret)
{
	const uint32_t *n = total->count;
	const struct impact_count others[] = {
		{n[IMPACT_SPLIT], "has a split brain", .many = "have a split brain"},
		{total->in_doubt, "is in doubt", "are in doubt", .is_minor = true},
		{n[IMPACT_SOME_REQUESTS], "fails some requests", "fail some requests", .is_minor = true},
		{n[IMPACT_OVERLOAD], "is overloaded", "are overloaded", .is_minor = true},
		{n[IMPACT_PAUSE], "pauses", "pause", rough_time(m, total->pause), .is_minor = true},
	};

	vec_push(ret, (struct impact_count){n[IMPACT_STOP], "stops", .many = "stop"});
	list_loss_counts(total, form, ret);
	ARRAY_EACH(count, others, COUNT_OF(others))
		vec_push(ret, *count);
	VEC_KEEP(count, ret, count->n > 0);
}

/* Returns the first count that doesn't fit, or NULL. The one with the unit is always added. */
static const struct impact_count *add_impact_counts(struct strbuf *sb, const impact_counts *counts,
                                                    const char *unit, bool has_amounts, int cells)
{
	struct fitted_list list = {.sb = sb, .cells = cells};

	VEC_EACH(count, counts) {
		CLEANUP(sb_release) struct strbuf item = {0};

		if (sb->len)
			sb_addf(&item, ", %u ", count->n);
		else
			sb_addf(&item, "%u %s%s ", count->n, unit, count->n == 1 ? "" : "s");
		add_impact_count(&item, count, has_amounts);
		add_item(&list, &item);
		if (!sb->len)
			sb_add(sb, sb_text(&item));
		if (list.cells < 0)
			return count;
	}
	return NULL;
}

static void add_hurt(struct strbuf *sb, const struct model *m, const struct forecast_total *total,
                     const char *unit, int cells)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	for (enum loss_counts form = 0; form <= LOSSES_TOGETHER; form++) {
		CLEANUP(vec_release) impact_counts counts = {0};

		list_impact_counts(m, total, form, &counts);
		sb_clear(&text);
		const struct impact_count *cut = add_impact_counts(&text, &counts, unit,
		                                                   form == LOSSES_WITH_AMOUNTS, cells);

		if (cut && text_cells(sb_text(&text)) + text_cells(", etc.") <= cells)
			sb_add(&text, ", etc.");
		if (!cut || (cut->is_minor && form != LOSSES_WITH_AMOUNTS))
			break;
	}
	if (text.len)
		sb_add(sb, sb_text(&text));
	else
		sb_add(sb, forecast_are_all_out(total) ? NO_CHANGE : NO_OUTAGE);
}

void sb_add_hurt_services(struct strbuf *sb, const struct model *m,
                          const struct forecast_total *total, int cells)
{
	add_hurt(sb, m, total, "service", cells);
}

void sb_add_hurt_shards(struct strbuf *sb, const struct model *m,
                        const struct forecast_total *total, int cells)
{
	add_hurt(sb, m, total, "shard", cells);
}

/* ---- a state that isn't the present one ---- */

void sb_add_as_forecast(struct strbuf *sb, const char *phrase)
{
	const char *awaited = strstr(phrase, " FOR ");
	const char *name = awaited ? awaited + strlen(" FOR ") : NULL;

	while (*phrase) {
		if (phrase == name) {
			sb_addn(sb, name, strcspn(name, ","));
			phrase += strcspn(name, ",");
			name = NULL;
		} else if (!strncmp(phrase, "LOST", strlen("LOST"))) {
			sb_add(sb, "loses");
			phrase += strlen("LOST");
		} else {
			sb_addc(sb, ascii_lower(*phrase++));
		}
	}
}

/* ---- a service ---- */

static struct missing_data missing_with_shards(const struct service_health *c)
{
	return c->worst == c->data ? missing_data_in_shards(c->missing, c->nworst, c->nshards) :
	                             c->missing;
}

static void add_word(struct strbuf *sb, const struct model *m, const struct service_health *of,
                     enum health c, enum mood mood, enum limit_style limit_style)
{
	const struct health_details details = {.pause = of->pause,
	                                       .missing = missing_with_shards(of),
	                                       .slower = of->slower,
	                                       .waits_for = of->waits_for,
	                                       .limit_style = limit_style};

	if (mood == MOOD_IS)
		sb_add_health(sb, m, c, &details);
	else
		sb_add_future_health(sb, m, c, &details);
}

void sb_add_service_word(struct strbuf *sb, const struct model *m,
                         const struct service_health *c, enum mood mood)
{
	add_word(sb, m, c, c->worst, mood, LIMIT_IN_WORDS);
}

static void add_shards_with_worst(struct fitted_list *list, const struct service *sv,
                                  const struct service_health *c)
{
	CLEANUP(sb_release) struct strbuf part = {0}, unit = {0}, others = {0};
	const uint32_t more = c->stopped > c->nworst ? c->stopped - c->nworst : 0;

	if (c->nworst == c->nshards)
		return;
	if (c->worst == HEALTH_PAUSE || c->worst == HEALTH_OVERLOADED)
		return; /* service_health_find_all() knows these only for a whole service */
	sb_addf(&part, " in %u of %u", c->nworst, c->nshards);
	sb_add_phrase(&unit, NULL, " {text %s}", unit_word(sv, true));
	if (more)
		sb_addf(&others, ", %u more %s", more, more == 1 ? "stops" : "stop");
	if (!missing_with_shards(c).shards) { /* otherwise, the word has the count */
		add_item(list, &part);
		if (text_cells(sb_text(&unit)) + text_cells(sb_text(&others)) <= list->cells)
			add_item(list, &unit);
	}
	add_item(list, &others);
}

static void add_further_word(struct fitted_list *list, const struct model *m,
                             const struct service_health *of, enum health c, enum mood mood)
{
	CLEANUP(sb_release) struct strbuf item = {0};

	sb_add(&item, list->follows_badge ? " " : ", ");
	add_word(&item, m, of, c, mood, list->limit_style);
	add_item(list, &item);
}

void sb_add_service_extent(struct strbuf *sb, const struct model *m, uint32_t service,
                           const struct service_health *c, enum mood mood, int cells,
                           bool follows_badge, enum limit_style limit_style)
{
	const struct data_words data = data_words_of_cell(c->missing);
	struct fitted_list list = {sb, cells, follows_badge, limit_style};

	add_shards_with_worst(&list, &m->services[service], c);
	VEC_EACH(word, &data)
		if (health_is_problem(c->data) && *word != c->worst)
			add_further_word(&list, m, c, *word, mood);
	if (health_is_problem(c->requests) && c->requests != c->worst)
		add_further_word(&list, m, c, c->requests, mood);
	if (c->pause && c->requests != HEALTH_PAUSE && !health_is_outage(c->worst))
		add_further_word(&list, m, c, HEALTH_PAUSE, mood);
}

void sb_add_service_change(struct strbuf *sb, const struct model *m, uint32_t service,
                           const struct service_change *change, int cells)
{
	const struct service_health then = service_change_news(change);
	const size_t start = sb->len;

	if (service_change_is_only_doubt(change)) {
		sb_add(sb, "in doubt");
		return;
	}
	if (change->trend == TREND_SAME) {
		sb_add(sb, NO_CHANGE);
		return;
	}
	if (change->trend == TREND_RUNS_AGAIN && !health_is_problem(then.worst)) {
		sb_add(sb, "runs again");
		return;
	}
	sb_add_service_word(sb, m, &then, MOOD_WOULD);
	cells -= text_cells(sb_text(sb) + start);
	sb_add_service_extent(sb, m, service, &then, MOOD_WOULD, cells, false, LIMIT_IN_WORDS);
}
