/* odds_reasons - how failures cause the downtime in `odds`, and where their rates come from */
#include "cmd/odds/odds_reasons_p.h"

#include <string.h>

#include "analysis/odds/failover_time.h"
#include "analysis/whatif/lookahead.h"
#include "cmd/odds/odds_report.h"
#include "output/cut_reasons.h"
#include "output/design_parts.h"

/* ---- rates ---- */

static const char *name_interval(struct document *doc, duration time)
{
	const double seconds = (double)time / 1e6, years = seconds / SECONDS_A_YEAR;

	if (years < 0.99)
		return rough_seconds(doc, seconds);
	if (years < 1.05)
		return "year";
	return arena_printf(&doc->arena, years < 10 ? "%.2g years" : "%.0f years", years);
}

static void add_rate(struct document *doc, const char *who, const struct attributes *rate)
{
	if (rate->down > 0)
		document_line(doc, LABEL_SOURCE, "'down' in the file: %s is down for %s a year", who,
		              rough_seconds(doc, rate->down * SECONDS_A_YEAR));
	else if (rate->down < 0 && rate->mtbf > 0 && rate->mttr > 0)
		document_line(doc, LABEL_SOURCE, "'mtbf' and 'mttr': %s fails every %s, for {time %jd}",
		              who, name_interval(doc, rate->mtbf), rate->mttr);
}

void add_rates_of_levels(struct document *doc)
{
	for (uint32_t level = 1; level <= doc->model->nlevels; level++)
		add_rate(doc, document_text(doc, "each {kind %u}", level),
		         &doc->model->level_attributes[level]);
}

/* Adds the rate of a place, unless it is that of its level. */
static void add_own_rate(struct document *doc, place_id p)
{
	const struct model *m = doc->model;
	const struct attributes own = place_attributes(m, p);

	if (p != ROOT && p < m->ndomains) {
		const struct attributes *usual = &m->level_attributes[m->domains[p].level];

		if (!ORDER(own.down, usual->down) && own.mtbf == usual->mtbf && own.mttr == usual->mttr)
			return;
	}
	add_rate(doc, document_text(doc, "{domain %u}", p), &own);
}

/* ---- failures ---- */

static bool is_broken_by(const struct odds_subject *s, const struct cut_set *set)
{
	if (!set->size)
		return false;
	const struct outcome o = lookahead_outcome(s->start, s->shard, set->domains, set->size);

	return !target_holds(s->target, &o);
}

static struct cut_set without_needless(const struct odds_subject *s, struct cut_set set)
{
	for (size_t i = set.size; i-- > 0;) {
		struct cut_set fewer = set;

		fewer.size--;
		memcpy(fewer.domains + i, set.domains + i + 1, (fewer.size - i) * sizeof(place_id));
		if (is_broken_by(s, &fewer))
			set = fewer;
	}
	return set;
}

struct cut_set find_overlap(const struct odds_subject *s, const struct importance *causes, size_t n)
{
	struct cut_set set = {.size = 0};

	for (size_t i = 0; i < n && set.size < CUTS_MAX_SIZE; i++)
		if (!breaks_alone(&causes[i]))
			set.domains[set.size++] = causes[i].place;
	return is_broken_by(s, &set) ? without_needless(s, set) : (struct cut_set){.size = 0};
}

void explain_outage(struct document *doc, const struct odds_subject *s, const struct cut_set *set)
{
	const char *shard = str_text(doc->model->strings, doc->model->shards[s->shard].name);
	const struct cut_subject subject = {s->service, shard, s->target};

	ARRAY_EACH(place, set->domains, set->size)
		add_own_rate(doc, *place);
	if (!set->size || *set->domains == ROOT)
		return;
	document_row(doc);
	document_cell(doc, TONE_STRONG, "%s", design_service_name(doc, s->service));
	document_cell(doc, TONE_PLAIN, "%s", TEXT(&doc->arena, add_cut_members, doc->model, set));
	document_cell(doc, TONE_PLAIN, "%s", explain_cut(doc, s->start, subject, set));
}

void explain_failover(struct document *doc, const struct odds_subject *s, place_id failed)
{
	const struct outcome o = lookahead_outcome(s->start, s->shard, &failed, 1);

	add_own_rate(doc, failed);
	document_row(doc);
	document_cell(doc, TONE_STRONG, "%s", design_service_name(doc, s->service));
	document_cell(doc, TONE_PLAIN, "{domain %u}", failed);
	document_cell(doc, TONE_PLAIN, "pauses: %s", explain_recovery_time(doc, s->shard, &o));
}
