/*
 * forecast_words - health levels as labels of places, and as counts of services
 */
#include "words/forecast_words.h"

#include "base/ascii.h"
#include "base/text.h"
#include "words/phrases.h"
#include "words/rough_time.h"
#include <string.h>

/* ---- the label of a place ---- */

void sb_add_failure_label(struct strbuf *sb, const struct model *m,
                          const struct forecast_total *total, const struct damage_tally *tally)
{
	/* A label must not read as the present state. */
	static const char *const labels[HEALTH_LEVELS] = {
		[HEALTH_PAUSE] = "would pause",
		[HEALTH_OVERLOADED] = "would overload machines",
		[HEALTH_SOME_REQUESTS_FAIL] = "would fail some requests",
		[HEALTH_MAY_LOSE_WRITES] = "may lose writes",
		[HEALTH_LOST_WRITES] = "would lose writes",
		[HEALTH_DOWN] = "would do more damage",
		[HEALTH_SPLIT_BRAIN] = "would cause a split brain",
		[HEALTH_DATA_OFFLINE] = "may lose data",
		[HEALTH_DATA_LOST] = "would lose data",
	};
	const uint32_t nstopped = tally->counts.of[DAMAGE_STOPPED];
	const enum health c = health_of_total(total);

	if (nstopped)
		sb_add_phrase(sb, m, "would stop {count %u} [service|services]", nstopped);
	else if (tally->counts.doubted && c <= HEALTH_PAUSE)
		sb_add(sb, "in doubt");
	else if (!health_is_problem(c))
		sb_add(sb, forecast_are_all_out(total) ? "" : NO_OUTAGE);
	else if (c == HEALTH_PAUSE && total->pause && total->pause != DURATION_NONE)
		sb_add_phrase(sb, m, "%s {rough %jd}", labels[c], total->pause);
	else
		sb_add(sb, labels[c]);
}

/* ---- lists ---- */

/* Items go into a list until the first one that doesn't fit. */
struct fitted_list {
	struct strbuf *sb;
	int cells;
};

static void add_item(struct fitted_list *list, const struct strbuf *item)
{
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
	bool is_minor;   /* it is neither a stop nor about data */
	uint32_t shards; /* follow in parentheses, if they are more than `n` */
};

/* From the longest form to the shortest. Those from LOSSES_BY_KIND on count no shards. */
enum tally_form { WITH_AMOUNTS, WITH_SHARDS, LOSSES_BY_KIND, WRITES_TOGETHER, LOSSES_TOGETHER };

typedef VEC(struct impact_count) impact_counts;

static void add_impact_count(struct strbuf *sb, const struct impact_count *count, bool has_time)
{
	sb_add(sb, count->n == 1 ? count->one : count->many);
	if (has_time && count->time)
		sb_add_phrase(sb, NULL, " %s{exact %jd}",
		              count->n > 1 || count->is_limit ? "up to " : "", count->time);
	else if (count->without_time)
		sb_add(sb, count->without_time);
	if (count->shards > count->n)
		sb_addf(sb, " (%u shards)", count->shards);
}

static void list_lost_copies(const struct damage_tally *t, impact_counts *ret)
{
	const uint32_t lost = t->lose[AMOUNT_ALL] + t->lose[AMOUNT_PART];

	vec_push(ret, (struct impact_count){lost, "loses data", .many = "lose data"});
	vec_push(ret, (struct impact_count){t->may_lose[AMOUNT_ALL], "may lose all",
	                                    .many = "may lose all"});
	vec_push(ret, (struct impact_count){t->may_lose[AMOUNT_PART], "may lose part",
	                                    .many = "may lose part"});
}

static void list_loss_counts(const struct damage_tally *t, enum tally_form form, impact_counts *ret)
{
	const uint32_t all = t->counts.miss_data;
	/* several services can have different amounts */
	const duration at_risk = all == 1 ? t->longest_at_risk : 0;

	if (form == LOSSES_TOGETHER) {
		vec_push(ret, (struct impact_count){all, "risks data", .many = "risk data"});
		return;
	}
	list_lost_copies(t, ret);
	if (form == WRITES_TOGETHER) {
		vec_push(ret, (struct impact_count){all - MIN(all, t->miss_copies), "risks writes",
		                                    .many = "risk writes"});
		return;
	}
	vec_push(ret, (struct impact_count){t->lose[AMOUNT_LIMITED] + t->lose[AMOUNT_WRITES],
	                                    "loses writes", .many = "lose writes"});
	vec_push(ret,
	         (struct impact_count){t->may_lose[AMOUNT_LIMITED] + t->may_lose[AMOUNT_WRITES],
	                               "may lose", "may lose", at_risk, " writes", .is_limit = true});
}

static void list_impact_counts(const struct model *m, const struct damage_tally *t,
                               enum tally_form form, impact_counts *ret)
{
	const uint32_t *n = t->counts.of, *impaired = t->impaired;
	const struct impact_count others[] = {
		{n[DAMAGE_SPLIT], "has a split brain", .many = "have a split brain"},
		{n[DAMAGE_CUT_OFF], "is cut off", .many = "are cut off"},
		{n[DAMAGE_IN_DOUBT], "is in doubt", "are in doubt", .is_minor = true},
		{impaired[IMPAIRED_QUORUM], "loses a quorum", "lose a quorum", .is_minor = true},
		{impaired[IMPAIRED_FOR_SOME], "fails some requests", "fail some requests",
	     .is_minor = true},
		{impaired[IMPAIRED_BY_LOAD], "is overloaded", "are overloaded", .is_minor = true},
		{t->pause, "pauses", "pause", rough_time(m, t->longest_pause), .is_minor = true},
	};

	vec_push(ret, (struct impact_count){n[DAMAGE_STOPPED], "stops", "stop",
	                                    .shards = form <= WITH_SHARDS ? t->stopped_shards : 0});
	vec_push(ret, (struct impact_count){t->counts.stop_more, "stops in more shards",
	                                    .many = "stop in more shards"});
	list_loss_counts(t, form, ret);
	ARRAY_EACH(count, others, COUNT_OF(others))
		vec_push(ret, *count);
	VEC_KEEP(count, ret, count->n > 0);
}

/* Returns the first count that doesn't fit, or NULL. The one with the unit is always added. */
static const struct impact_count *add_impact_counts(struct strbuf *sb, const impact_counts *counts,
                                                    bool has_amounts, int cells)
{
	struct fitted_list list = {.sb = sb, .cells = cells};

	VEC_EACH(count, counts) {
		CLEANUP(sb_release) struct strbuf item = {0};

		if (sb->len)
			sb_addf(&item, ", %u ", count->n);
		else
			sb_addf(&item, "%u service%s ", count->n, count->n == 1 ? "" : "s");
		add_impact_count(&item, count, has_amounts);
		add_item(&list, &item);
		if (!sb->len)
			sb_add(sb, sb_text(&item));
		if (list.cells < 0)
			return count;
	}
	return NULL;
}

void sb_add_damage_tally(struct strbuf *sb, const struct model *m, const struct damage_tally *tally,
                         int cells)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	for (enum tally_form form = 0; form <= LOSSES_TOGETHER; form++) {
		CLEANUP(vec_release) impact_counts counts = {0};

		list_impact_counts(m, tally, form, &counts);
		sb_clear(&text);
		const struct impact_count *cut = add_impact_counts(&text, &counts, form == WITH_AMOUNTS,
		                                                   cells);

		if (cut && text_cells(sb_text(&text)) + text_cells(", etc.") <= cells)
			sb_add(&text, ", etc.");
		if (!cut || (cut->is_minor && form != WITH_AMOUNTS))
			break;
	}
	if (text.len)
		sb_add(sb, sb_text(&text));
	else
		sb_add(sb, tally->counts.doubted ? "in doubt" : NO_OUTAGE);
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
			sb_add(sb, "would lose");
			phrase += strlen("LOST");
		} else {
			sb_addc(sb, ascii_lower(*phrase++));
		}
	}
}
