/* odds_text - the downtime of each service in a year, and the domains that cause it */
#include <math.h>

#include "analysis/odds/failover_time.h"
#include "analysis/odds/odds.h"
#include "base/prose.h"
#include "cmd/odds/odds_reasons_p.h"
#include "cmd/odds/odds_text_p.h"
#include "model/implied.h"
#include "model/shown_services.h"
#include "output/design_parts.h"
#include "words/caveat_lines.h"
#include "words/document/document_columns.h"
#include "words/unit_words.h"
#include "words/unknown_lines.h"

#define REASONS_SHOWN 10
#define LEAST_SHARE 0.01   /* of a domain that is worth a row */
#define SAME_ESTIMATE 1.05 /* bounds that are closer than this are shown as one number */

/* The shard of a service with the most downtime. */
struct service_downtime {
	uint32_t service, shard;
	double most, least; /* seconds in a year, with failovers */
	struct failover_time failover;
	struct shard_odds odds;
	double data_at_risk; /* the highest probability among all shards */
	bool lacks_rate;     /* for some shard, as in struct failover_time */
};

struct odds_facts {
	enum target target;
	struct odds *odds;
	struct fleet_odds fleet;
	struct failover_times failovers;       /* only for writes */
	VEC(struct service_downtime) services; /* the worst first */
};

static void odds_facts_release(struct odds_facts *f)
{
	fleet_odds_release(&f->fleet);
	failover_times_release(&f->failovers);
	vec_free(&f->services);
	odds_free(f->odds);
}

/* Shards come in the order of their services. Differences in the last digits don't count. */
static void keep_worst_shard(void *context, uint32_t service, uint32_t shard,
                             const struct shard_odds *odds)
{
	struct odds_facts *f = context;
	const struct failover_time failover = f->failovers.of ? f->failovers.of[shard] :
	                                                        (struct failover_time){0};
	const double most = failover_yearly_downtime(odds->broken[f->target], &failover);

	if (!f->services.len || f->services.at[f->services.len - 1].service != service)
		vec_push(&f->services, (struct service_downtime){.service = service, .most = -1});
	struct service_downtime *worst = &f->services.at[f->services.len - 1];

	worst->data_at_risk = fmax(worst->data_at_risk, odds->at_least[TARGET_DATA]);
	worst->lacks_rate |= failover.lacks_rate;
	if ((float)most <= (float)worst->most)
		return;
	worst->shard = shard;
	worst->most = most;
	worst->least = failover_yearly_downtime(odds->at_least[f->target], &failover);
	worst->failover = failover;
	worst->odds = *odds;
}

static int most_downtime_first(const void *x, const void *y)
{
	const struct service_downtime *a = x, *b = y;

	return ORDER((float)b->most, (float)a->most);
}

static void find_odds_facts(struct analysis *a, const struct odds_report *r, struct odds_facts *ret)
{
	const struct model *m = engine_model(analysis_engine(a));

	*ret = (struct odds_facts){.target = r->target, .odds = odds_new(a, r->seed)};
	if (r->target == TARGET_WRITES)
		failover_times_find(a, &ret->failovers);
	odds_leave_out_parts(ret->odds);
	if (!model_is_sharded(m) && !r->look.is_verbose)
		odds_only_bound_any(ret->odds);
	odds_fleet(ret->odds, r->target, keep_worst_shard, ret, &ret->fleet);
	vec_sort(&ret->services, most_downtime_first);
	/* nothing is known about external services, so a row would promise too much */
	VEC_KEEP(d, &ret->services, d->most > 0 || !m->services[d->service].outside);
}

/* ---- numbers ---- */

static const char *time_within(struct document *doc, double least, double most)
{
	if (most < 0.995 || most <= least * SAME_ESTIMATE)
		return rough_seconds(doc, most);
	return rough_upper_bound(doc, most);
}

/* Rounds down, at the first digit after the nines: "99.96%". */
static const char *uptime_text(struct document *doc, double seconds)
{
	const double percent_down = 100 * seconds / SECONDS_A_YEAR;
	double scale = 10;
	int digits = 1;

	if (seconds <= 0)
		return "100%";
	for (; digits < 5 && percent_down * scale < 1; digits++)
		scale *= 10;
	return arena_printf(&doc->arena, "%.*f%%", digits,
	                    100 - ceil(percent_down * scale * (1 - 1e-9)) / scale);
}

static const char *probability_text(struct document *doc, double least, double most)
{
	if (most <= least)
		return arena_printf(&doc->arena, "%.3g", most);
	return arena_printf(&doc->arena, "%.3g to %.3g", least, most);
}

/* ---- services ---- */

static double outage_seconds(const struct odds_facts *f, const struct service_downtime *d)
{
	return d->odds.broken[f->target] * SECONDS_A_YEAR;
}

/* Without exact odds, domains have no shares, but single failures have been tried. */
static const char *name_cause_of_estimate(struct document *doc, const struct odds_facts *f,
                                          const struct service_downtime *d)
{
	if (!f->failovers.of || f->failovers.undecided)
		return "unknown";
	if (d->failover.outage_cause != ROOT)
		return document_text(doc, "failures such as {domain %u}", d->failover.outage_cause);
	return "overlapping failures";
}

static const char *name_outage_causes(struct document *doc, const struct odds_facts *f,
                                      const struct service_downtime *d)
{
	size_t n, similar = 0;
	CLEANUP(free_pointer) struct importance *causes = odds_causes(f->odds, d->shard, f->target, &n);

	if (!n || causes->share <= 0)
		return name_cause_of_estimate(doc, f, d);
	if (!breaks_alone(causes))
		return "overlapping failures";
	ARRAY_EACH(cause, causes + 1, n - 1)
		similar += breaks_alone(cause) && cause->share >= causes->share / 2;
	if (similar)
		return document_text(doc, "{domain %u} or {count %zu} [other|others]", causes->place,
		                     similar);
	return document_text(doc, "{domain %u} fails", causes->place);
}

static bool is_broken_already(const struct odds_facts *f, const struct service_downtime *d)
{
	return d->odds.at_least[f->target] >= 1 - 1e-9;
}

static bool is_mostly_failovers(const struct odds_facts *f, const struct service_downtime *d)
{
	return d->failover.seconds > d->odds.at_least[f->target] * SECONDS_A_YEAR;
}

static const char *name_main_cause(struct document *doc, const struct odds_facts *f,
                                   const struct service_downtime *d)
{
	if (d->most <= 0)
		return "-";
	if (is_broken_already(f, d))
		return "broken already";
	if (is_mostly_failovers(f, d))
		return arena_printf(&doc->arena, "failovers, %.*f a year", d->failover.count < 1 ? 2 : 1,
		                    d->failover.count);
	return name_outage_causes(doc, f, d);
}

static bool lacks_failovers(const struct odds_facts *f, const struct service_downtime *d)
{
	return d->lacks_rate || f->failovers.undecided;
}

static void add_downtime_row(struct document *doc, const struct odds_facts *f,
                             const struct service_downtime *d)
{
	begin_design_row(doc, d->service);
	document_cell(doc, TONE_PLAIN, "%s", time_within(doc, d->least, d->most));
	if (f->target == TARGET_WRITES && lacks_failovers(f, d))
		document_cell(doc, TONE_WARNING, "unknown");
	else if (f->target == TARGET_WRITES)
		document_cell(doc, TONE_PLAIN, "%s", rough_seconds(doc, d->failover.seconds));
	if (f->target != TARGET_DATA)
		document_cell(doc, TONE_PLAIN, "%s", uptime_text(doc, d->most));
	document_cell(doc, TONE_PLAIN, "%s", name_main_cause(doc, f, d));
}

static void add_downtime_table(struct document *doc, const struct odds_facts *f)
{
	static const char *const titles[TARGETS] = {"Down a year", "No reads a year", "At risk a year"};
	const size_t shown = document_limit(doc, f->services.len, SERVICES_IN_TABLE);

	document_column(doc, COLUMN_OF_WORDS, "Service");
	document_column(doc, COLUMN_OF_AMOUNTS, titles[f->target]);
	if (f->target == TARGET_WRITES)
		document_column(doc, COLUMN_OF_AMOUNTS, "In failovers");
	if (f->target != TARGET_DATA)
		document_column(doc, COLUMN_OF_AMOUNTS, "Uptime");
	document_column(doc, COLUMN_OF_WORDS, "Main cause");
	ARRAY_EACH(d, f->services.at, shown)
		add_downtime_row(doc, f, d);
	document_add_rest(doc, f->services.len - shown, "service", "services");
}

static void add_odds_headline(struct document *doc, const struct odds_facts *f)
{
	const struct service_downtime *d = f->services.at;
	const char *time = time_within(doc, d->least, d->most);
	const char *name = design_service_name(doc, d->service);

	if (d->most <= 0 && !lacks_failovers(f, d))
		document_headline(doc, NULL, TONE_PLAIN,
		                  f->target == TARGET_DATA ? "No domain with a failure rate affects %s." :
		                                             "No domain with a failure rate stops %s.",
		                  target_names[f->target]);
	else if (f->target == TARGET_DATA)
		document_headline(doc, "data at risk", TONE_STRONG, "%s a year for %s.", time, name);
	else if (f->target == TARGET_READS)
		document_headline(doc, "no reads", TONE_STRONG, "%s a year for %s, plus failovers.", time,
		                  name);
	else if (lacks_failovers(f, d))
		document_headline(doc, "downtime", TONE_STRONG, "%s a year for %s, plus failovers.", time,
		                  name);
	else
		document_headline(doc, "downtime", TONE_STRONG, "%s a year for %s, including failovers.",
		                  time, name);
}

/* ---- further tables ---- */

static void explain_main_cause(struct document *doc, const struct odds_facts *f,
                               const struct service_downtime *d, struct state *start)
{
	const struct odds_subject subject = {start, d->service, d->shard, f->target};
	struct cut_set set = {{d->failover.outage_cause}, d->failover.outage_cause != ROOT};
	size_t n;

	if (is_mostly_failovers(f, d)) {
		explain_failover(doc, &subject, d->failover.cause);
		return;
	}
	CLEANUP(free_pointer) struct importance *causes = odds_causes(f->odds, d->shard, f->target, &n);

	if (n && breaks_alone(causes))
		set = (struct cut_set){{causes->place}, 1};
	else if (n)
		set = find_overlap(&subject, causes, n);
	explain_outage(doc, &subject, &set);
}

static void add_cause_table(struct document *doc, const struct analysis *analysis,
                            const struct odds_facts *f)
{
	const size_t shown = document_limit(doc, f->services.len, REASONS_SHOWN);
	struct state *start = state_at_start(analysis);

	document_column(doc, COLUMN_OF_WORDS, "Service");
	document_column(doc, COLUMN_OF_WORDS, "Typical failure");
	document_column(doc, COLUMN_OF_WORDS, "What happens");
	ARRAY_EACH(d, f->services.at, shown)
		if (d->most > 0 && !is_broken_already(f, d) && !work_ended(analysis_work_limit(analysis)))
			explain_main_cause(doc, f, d, start);
	if (shown < f->services.len)
		document_line(doc, LABEL_MORE, "--verbose explains the other services");
	state_free(start);
}

/* It covers outages with exact odds, so it would mislead if failovers or estimates matter more. */
static bool is_ranking_useful(const struct odds_facts *f)
{
	return outage_seconds(f, f->services.at) > f->services.at->failover.seconds &&
	       f->fleet.covered_expected > f->fleet.expected[f->target] / 2;
}

static void add_importance_table(struct document *doc, const struct fleet_odds *f,
                                 const struct odds_report *r)
{
	const double least = r->always_ranks ? 0 : LEAST_SHARE;
	const size_t top = r->top;
	size_t n = 0;

	while (n < f->nimportance && f->importance[n].share > least)
		n++;
	document_column(doc, COLUMN_OF_WORDS, "Domain");
	document_column(doc, COLUMN_OF_AMOUNTS, "Down a year");
	document_column(doc, COLUMN_OF_AMOUNTS,
	                f->target == TARGET_DATA ? "Share of all services' risk" :
	                                           "Share of all services' outages");
	if (doc->is_verbose)
		document_column(doc, COLUMN_OF_AMOUNTS, "Birnbaum importance");
	ARRAY_EACH(d, f->importance, MIN(n, top)) {
		document_row(doc);
		document_cell(doc, TONE_STRONG, "{domain %u}", d->place);
		document_cell(doc, TONE_PLAIN, "%s", rough_seconds(doc, d->down * SECONDS_A_YEAR));
		document_cell(doc, TONE_PLAIN, "%s", TEXT(&doc->arena, sb_add_percent, d->share));
		if (doc->is_verbose)
			document_cell(doc, TONE_PLAIN, "%s", probability_text(doc, d->birnbaum, d->birnbaum));
	}
	document_add_rest(doc, n - MIN(n, top), "domain", "domains");
	if (n && f->left_out)
		document_line(doc, LABEL_NOT_CHECKED,
		              "the table of domains leaves out %s without exact odds",
		              TEXT(&doc->arena, sb_add_shards, doc->model, f->left_out));
}

static void add_probability_table(struct document *doc, const struct odds_facts *f)
{
	document_headings(doc, "Probability for", "No writes", "No reads", "Data at risk");
	doc->wrapping = UINT8_MAX;
	VEC_EACH(d, &f->services) {
		document_row(doc);
		document_cell(doc, TONE_STRONG, "{whose %u}", d->shard);
		for (enum target t = 0; t < TARGETS; t++)
			document_cell(doc, TONE_PLAIN, "%s",
			              probability_text(doc, d->odds.at_least[t], d->odds.broken[t]));
	}
	if (model_count_shown_shards(doc->model) < 2)
		return;
	document_row(doc);
	document_cell(doc, TONE_PLAIN, "any %s", shard_word(doc->model, false));
	ARRAY_EACH(any, f->fleet.any_shard, TARGETS)
		document_cell(doc, TONE_PLAIN, "%s",
		              probability_text(doc, any->exact ? any->most : any->at_least, any->most));
}

/* ---- lines ---- */

static void add_rate_example(struct document *doc)
{
	document_line(doc, LABEL_FIND_OUT, "add the mean time between failures and to repair, such as");
	document_command(doc, "domains: {{{level %u}: {{mtbf: 1y, mttr: 4h}}",
	                 model_lowest_level(doc->model));
}

/* Names the levels, and otherwise the places, that have no rate. */
static void add_places_without_rates(struct document *doc)
{
	const struct model *m = doc->model;
	CLEANUP(vec_release) named_ids places = {0};
	struct level_set rated = {{false}};

	rated.has[level_index(LEVEL_SHARED)] = true;
	for (place_id p = ROOT + 1; p < m->ndomains + m->nshared; p++)
		if (place_down_probability(m, p) > 0 || place_attributes(m, p).down >= 0)
			rated.has[level_index(place_level(m, p))] = true;
		else if (!place_is_external(m, p) && !place_is_hidden(m, p))
			vec_push(&places, p);
	add_skipped_levels(doc, &rated);
	VEC_KEEP(p, &places, level_set_has(&rated, m, *p));
	if (places.len)
		document_line(doc, LABEL_NOT_CHECKED, "failures of %s",
		              document_list(doc, places.at, places.len, NAMES_IN_LINE, sb_add_place));
	if (doc->lines.len)
		document_detail(doc, "the file has no 'mtbf' and 'mttr' for them");
}

static void add_failover_lines(struct document *doc, const struct odds_facts *f)
{
	CLEANUP(vec_release) named_ids unknown = {0};

	VEC_EACH(d, &f->services)
		if (d->lacks_rate)
			vec_push(&unknown, d->service);
	if (unknown.len) {
		document_line(doc, LABEL_UNKNOWN, "how often failovers pause %s",
		              design_service_names(doc, &unknown));
		document_line(doc, LABEL_FIND_OUT, "add 'mttr' to the domains that only have 'down'");
	}
	if (f->failovers.undecided)
		document_line(doc, LABEL_NOT_CHECKED,
		              "some failovers, because the search limit was reached");
}

/* Data is at risk in most outages. It is news where that takes longer than the downtime. */
static void add_data_risk(struct document *doc, const struct odds_facts *f)
{
	CLEANUP(vec_release) named_ids services = {0};

	VEC_EACH(d, &f->services)
		if (d->data_at_risk * SECONDS_A_YEAR > d->most * SAME_ESTIMATE)
			vec_push(&services, d->service);
	if (!services.len)
		return;
	document_line(doc, LABEL_RISK, "%s can lose data even while running",
	              design_service_names(doc, &services));
	document_line(doc, LABEL_MORE, "--target data shows how long data is at risk, and why");
}

static void add_odds_lines(struct document *doc, const struct odds_facts *f)
{
	const struct any_shard_odds *any = &f->fleet.any_shard[f->target];

	add_places_without_rates(doc);
	add_rates_of_levels(doc);
	add_external_services(doc);
	if (!model_has_failure_rates(doc->model))
		add_rate_example(doc);
	add_failover_lines(doc, f);
	add_data_risk(doc, f);
	if (model_is_sharded(doc->model)) {
		document_line(doc, LABEL_OVERALL,
		              f->target == TARGET_DATA ? "some shard's data is at risk for %s a year" :
		                                         "some shard is down for %s a year, plus failovers",
		              time_within(doc, any->at_least * SECONDS_A_YEAR, any->most * SECONDS_A_YEAR));
		document_line(doc, LABEL_TERMS, "a service's row is about its worst shard");
	}
	if (f->target == TARGET_WRITES)
		document_line(doc, LABEL_TERMS, "a service is down while it accepts no writes");
	if (f->target == TARGET_DATA)
		document_line(doc, LABEL_TERMS, "data at risk is lost if the failed domains never return");
}

/* Adds what the figures leave out. Every combination of failures counts, so every doubt does. */
static void add_odds_basis(struct document *doc, struct analysis *a)
{
	CLEANUP(named_unknown_release) struct named_unknown doubts = {0};

	unknowns_list_about_failures(doc->model, &doubts.about);
	if (doubts.about.len)
		document_line(doc, LABEL_UNCERTAIN, "these figures may be too good");
	document_add_open_unknowns(doc, &doubts, doc->is_verbose ? DETAIL_ALL : DETAIL_DECISIVE);
	const size_t nlines = doc->lines.len;

	document_add_caveats(doc, a, CAVEATS_OF_ODDS);
	if (doc->lines.len > nlines)
		document_line(doc, LABEL_TERMS, "a service that is cut off or overloaded counts as up");
	document_add_other_guesses(doc, NULL, &doubts.about);
	document_line(doc, LABEL_ASSUMES, "domains fail independently, and nobody fails over by hand");
}

static bool has_own_replicas(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv->nshards && !sv->outside && !service_is_part(sv))
			return true;
	return false;
}

void print_odds_text(FILE *out, struct analysis *analysis, const struct odds_report *r)
{
	const struct model *m = engine_model(analysis_engine(analysis));
	CLEANUP(document_release) struct document doc = document_for(m, r->look);

	if (!has_own_replicas(m)) {
		document_headline(&doc, NULL, TONE_PLAIN, "The file has no service with replicas.");
	} else if (odds_are_zero(analysis)) {
		document_headline(&doc, "unknown", TONE_WARNING,
		                  "can't tell the downtime, because no domain has a failure rate.");
		add_rate_example(&doc);
		document_line(&doc, LABEL_INSTEAD,
		              "'faultline cuts' shows which failures stop each service");
	} else {
		CLEANUP(odds_facts_release) struct odds_facts f;

		find_odds_facts(analysis, r, &f);
		add_odds_lines(&doc, &f);
		add_odds_basis(&doc, analysis);
		add_odds_headline(&doc, &f);
		add_downtime_table(&doc, &f);
		document_print_table(out, &doc, r->look);
		add_cause_table(&doc, analysis, &f);
		document_print_table(out, &doc, r->look);
		if (doc.is_verbose) {
			add_probability_table(&doc, &f);
			document_print_table(out, &doc, r->look);
		}
		if (r->always_ranks || is_ranking_useful(&f))
			add_importance_table(&doc, &f.fleet, r);
	}
	document_print(out, &doc, r->look);
}
