/* compare_text - what each service survives, and what that costs */
#include "analysis/latency/inner_latency.h"
#include "analysis/survive/needs.h"
#include "base/amount.h"
#include "cmd/compare/compare_text_p.h"
#include "model/shown_services.h"
#include "output/cut_reasons.h"
#include "output/design_parts.h"
#include "output/write_path.h"
#include "words/caveat_lines.h"
#include "words/document/document_columns.h"
#include "words/rough_time.h"
#include "words/shard_counts.h"
#include "words/unknown_lines.h"

#define REASONS_SHOWN 10
#define MAX_TRIALS 200000 /* shards times domains, to find the failures behind the times */

/* The failures behind the times of a service. `shard` is NO_SHARD where none is known. */
struct worst_failures {
	struct longest_time rpo, rto;
};

static struct worst_failures find_worst_failures(struct document *doc,
                                                 const struct file_profiles *c, uint32_t service)
{
	struct worst_failures w = {.rpo.shard = NO_SHARD, .rto.shard = NO_SHARD};
	struct level_requirement any;

	if ((uint64_t)c->model->nshards * c->model->level_count[c->level] <= MAX_TRIALS)
		analysis_longest_times(c->analysis, service, survive_any(&any, 1, c->level), &doc->arena,
		                       &w.rpo, &w.rto);
	if (w.rto.time != c->all[service].rto || !w.rto.by.nfailed)
		w.rto.shard = NO_SHARD;
	if (w.rpo.time != c->all[service].rpo)
		w.rpo.shard = NO_SHARD;
	return w;
}

/* ---- cells ---- */

static void add_tolerance_cell(struct document *doc, const struct profile *p, enum target target,
                               uint8_t level)
{
	const int32_t n = p->tolerance[target];

	if (n == TOLERANCE_UNBREAKABLE)
		document_cell(doc, TONE_PLAIN, "all");
	else if (n == TOLERANCE_NOT_EVEN_HEALTHY)
		document_cell(doc, TONE_BAD, "broken");
	else if (n && p->is_in_doubt)
		document_cell(doc, TONE_WARNING, "%s?", document_count_domains(doc, (uint32_t)n, level));
	else if (n)
		document_cell(doc, TONE_PLAIN, "%s", document_count_domains(doc, (uint32_t)n, level));
	else
		document_cell(doc, TONE_BAD, p->undecided ? "unknown" : "none");
}

static void add_duration_cell(struct document *doc, duration time, const char *if_none)
{
	if (time == DURATION_NONE)
		document_cell(doc, TONE_WARNING, "%s", if_none);
	else
		document_cell(doc, TONE_PLAIN, "{time %jd}", time);
}

static void add_rpo_cell(struct document *doc, duration rpo, const struct longest_time *worst)
{
	if (rpo != DURATION_NONE) {
		document_cell(doc, TONE_PLAIN, "{exact %jd}", rpo);
	} else if (worst->shard == NO_SHARD) {
		document_cell(doc, TONE_WARNING, "up to all");
	} else if (shard_flags_of(&worst->outcome) & (SHARD_DATA_OFFLINE | SHARD_DATA_LOST)) {
		document_cell(doc, TONE_LOSS, "all data");
	} else {
		document_cell(doc, TONE_WARNING, "unknown");
		document_line(doc, LABEL_UNKNOWN,
		              "how old the other copies are: set 'lag', or 'every' for backups");
	}
}

static bool has_known_traffic(const struct file_profiles *c, uint32_t service)
{
	return c->all[service].traffic.is_set && !c->model->services[service].sem.copies.n;
}

static void add_traffic_cell(struct document *doc, const struct file_profiles *c, uint32_t service,
                             bool as_price)
{
	const struct service_traffic *t = &c->all[service].traffic;

	if (!has_known_traffic(c, service))
		document_cell(doc, TONE_FAINT, "-");
	else if (as_price)
		document_cell(doc, TONE_PLAIN, "{money %f}", t->price_month);
	else
		document_cell(doc, TONE_PLAIN, "%s", rate_text(t->bytes_per_s, (char[32]){0}));
}

/* ---- tables ---- */

static void add_profile_table(struct document *doc, const struct file_profiles *c,
                              const uint32_t *services, const struct worst_failures *worst,
                              size_t n)
{
	const bool has_traffic = model_sets_traffic(c->model);

	document_column(doc, COLUMN_OF_WORDS, "Service");
	document_column(doc, COLUMN_OF_AMOUNTS, "Runs in");
	document_column(doc, COLUMN_OF_AMOUNTS, "Survives");
	document_column(doc, COLUMN_OF_AMOUNTS, "RTO");
	document_column(doc, COLUMN_OF_AMOUNTS, "RPO");
	document_column(doc, COLUMN_OF_AMOUNTS, "Latency");
	if (has_traffic)
		document_column(doc, COLUMN_OF_AMOUNTS, c->priced ? "Per month" : "Sends");
	ARRAY_EACH(service, services, n) {
		const struct profile *p = &c->all[*service];

		begin_design_row(doc, *service);
		document_cell(doc, TONE_PLAIN, "%s",
		              p->domains ? document_count_domains(doc, p->domains, c->level) : "-");
		add_tolerance_cell(doc, p, TARGET_WRITES, c->level);
		add_duration_cell(doc, rough_time(c->model, p->rto), "until repair");
		add_rpo_cell(doc, p->rpo, &worst[service - services].rpo);
		add_duration_cell(doc, p->write, "-");
		if (has_traffic)
			add_traffic_cell(doc, c, *service, c->priced);
	}
}

static void add_detail_table(struct document *doc, const struct file_profiles *c,
                             const uint32_t *services, size_t n)
{
	document_column(doc, COLUMN_OF_WORDS, "Service");
	document_column(doc, COLUMN_OF_AMOUNTS, "Replicas");
	document_column(doc, COLUMN_OF_AMOUNTS, "Reads survive");
	document_column(doc, COLUMN_OF_AMOUNTS, "Data survives");
	document_column(doc, COLUMN_OF_AMOUNTS, "Read latency");
	document_column(doc, COLUMN_OF_AMOUNTS, "Sends");
	ARRAY_EACH(service, services, n) {
		const struct profile *p = &c->all[*service];

		begin_design_row(doc, *service);
		document_cell(doc, TONE_PLAIN, "%u", p->replicas);
		add_tolerance_cell(doc, p, TARGET_READS, c->level);
		add_tolerance_cell(doc, p, TARGET_DATA, c->level);
		add_duration_cell(doc, p->read, "-");
		add_traffic_cell(doc, c, *service, false);
	}
}

/* ---- reasons ---- */

/* Returns a domain whose failure stops the service, or NO_PLACE. */
static place_id find_stopping_domain(const struct file_profiles *c, uint32_t service)
{
	const struct service *sv = &c->model->services[service];
	struct level_set levels = {{false}};
	struct cut_sets cuts = {.complete = 1};

	levels.has[c->level] = true;
	struct cut_finder *finder = cut_finder_new(c->analysis, TARGET_WRITES, &levels, 1);

	for (uint32_t i = 0; i < sv->nshards && cuts.complete && !cuts.nsets; i++)
		cut_finder_shard(finder, sv->first_shard + i, &cuts);
	const place_id found = cuts.nsets ? cuts.sets->domains[0] : NO_PLACE;

	cut_finder_free(finder);
	return found;
}

static void begin_reason_row(struct document *doc, uint32_t service, place_id failed)
{
	begin_design_row(doc, service);
	document_cell(doc, TONE_PLAIN, "{place %u}", failed);
}

static void explain_stop(struct document *doc, const struct file_profiles *c, struct state *start,
                         uint32_t service, const struct longest_time *rto)
{
	const struct cut_subject subject = {service, .target = TARGET_WRITES};
	const bool is_longest = rto->shard != NO_SHARD && !target_holds(TARGET_WRITES, &rto->outcome);
	const place_id failed = is_longest ? *rto->by.failed : find_stopping_domain(c, service);

	if (failed == NO_PLACE)
		return;
	begin_reason_row(doc, service, failed);
	document_cell(doc, TONE_PLAIN, "stops: %s",
	              explain_cut(doc, start, subject, &(struct cut_set){{failed}, 1}));
	if (!is_longest || rto->time == DURATION_NONE)
		return;
	document_row(doc);
	document_cell(doc, TONE_PLAIN, "%s", "");
	document_cell(doc, TONE_PLAIN, "%s", "");
	document_cell(doc, TONE_PLAIN, "RTO: %s",
	              explain_recovery_time(doc, rto->shard, &rto->outcome));
}

static void explain_pause(struct document *doc, uint32_t service, const struct longest_time *rto)
{
	begin_reason_row(doc, service, *rto->by.failed);
	document_cell(doc, TONE_PLAIN, "pauses: %s",
	              explain_recovery_time(doc, rto->shard, &rto->outcome));
}

/* Stops come first. A service that stops for good with its only domain needs no row. */
static void add_reason_table(struct document *doc, const struct file_profiles *c,
                             const uint32_t *services, const struct worst_failures *worst, size_t n)
{
	CLEANUP(vec_release) named_ids rows = {0}, sandbox = {0};
	struct state *start = state_at_start(c->analysis);

	for (uint32_t i = 0; i < n; i++) {
		const struct profile *p = &c->all[services[i]];

		if (!p->tolerance[TARGET_WRITES] && p->domains == 1 && p->rto == DURATION_NONE)
			vec_push(&sandbox, services[i]);
		else if (!p->tolerance[TARGET_WRITES])
			vec_push(&rows, i);
	}
	for (uint32_t i = 0; i < n; i++)
		if (c->all[services[i]].tolerance[TARGET_WRITES] > 0 && worst[i].rto.shard != NO_SHARD)
			vec_push(&rows, i);
	const size_t shown = document_limit(doc, rows.len, REASONS_SHOWN);

	document_headings(doc, "Service", document_text(doc, "Worst {kind %u}", c->level));
	document_column(doc, COLUMN_OF_WORDS, "If it fails");
	ARRAY_EACH(i, rows.at, shown)
		if (c->all[services[*i]].tolerance[TARGET_WRITES])
			explain_pause(doc, services[*i], &worst[*i].rto);
		else
			explain_stop(doc, c, start, services[*i], &worst[*i].rto);
	document_add_rest(doc, rows.len - shown, "service", "services");
	if (sandbox.len)
		document_line(doc, LABEL_WHY, "one {kind %u} has all of %s", c->level,
		              design_service_names(doc, &sandbox));
	state_free(start);
}

static void add_latency_origins(struct document *doc, const struct file_profiles *c,
                                const uint32_t *services, size_t n)
{
	const struct state *start = analysis_start(c->analysis);
	struct engine *e = analysis_engine(c->analysis);
	const struct model *m = engine_model(e);
	CLEANUP(free_pointer) struct shard_latency *all = latency_compute_all(e, start);
	struct rtts *rtts = rtts_new(m, start);

	latency_include_inner(m, all);
	ARRAY_EACH(service, services, n) {
		if (c->all[*service].write <= 0)
			continue;
		const struct timed_write w = find_timed_write(m, rtts, all, *service,
		                                              c->all[*service].write);

		add_latency_origin(doc, &w);
	}
	rtts_free(rtts);
}

/* ---- the headline and the lines ---- */

/* External services are in no domain, so they don't count. */
static void add_compare_headline(struct document *doc, const struct file_profiles *c)
{
	CLEANUP(vec_release) named_ids undecided = {0}, doubted = {0}, overloaded = {0};
	uint32_t all = 0, surviving = 0;

	for (uint32_t s = 0; s < c->model->nservices; s++) {
		if (c->model->services[s].implied || c->model->services[s].outside)
			continue;
		all++;
		surviving += c->all[s].tolerance[TARGET_WRITES] > 0;
		if (c->all[s].undecided)
			vec_push(&undecided, s);
		if (c->all[s].tolerance[TARGET_WRITES] > 0 && c->all[s].is_in_doubt)
			vec_push(&doubted, s);
		if (c->all[s].is_overloaded)
			vec_push(&overloaded, s);
	}
	if (undecided.len)
		document_line(doc, LABEL_NOT_CHECKED, "some failures of %s: search limit reached",
		              design_service_names(doc, &undecided));
	if (undecided.len && surviving < all)
		document_headline(doc, "unknown", TONE_WARNING,
		                  "can't tell for all services whether they survive a failure.");
	else if (!surviving)
		document_headline(doc, NULL, TONE_PLAIN,
		                  "None of your services survives every {kind %u} failure.", c->level);
	else if (surviving == all && doubted.len)
		document_headline(doc, "unknown", TONE_WARNING,
		                  "can't tell whether %s can survive every {kind %u} failure.",
		                  design_service_names(doc, &doubted), c->level);
	else if (surviving == all && overloaded.len)
		document_headline(doc, "overload", TONE_WARNING,
		                  "the failure of one {kind %u} can overload %s.", c->level,
		                  design_service_names(doc, &overloaded));
	else if (surviving == all)
		document_headline(doc, NULL, TONE_PLAIN,
		                  "Every service survives the failure of any one {kind %u}.", c->level);
	else
		document_headline(doc, NULL, TONE_PLAIN,
		                  "%s%u of your %u services can survive the failure of any one {kind %u}.",
		                  doubted.len ? "At most " : "", surviving, all, c->level);
}

static void add_caveats_of_level(struct document *doc, const struct file_profiles *c)
{
	struct level_set levels = {{false}};
	const struct caveat_filter only = {ALL_CAVEATS, &levels, .service = NO_SERVICE};
	CLEANUP(vec_release) caveat_list caveats = {0};
	CLEANUP(vec_release) unknown_list named = {0};

	levels.has[level_index(c->level)] = true;
	document_add_caveats(doc, c->analysis, only);
	list_caveats(c->analysis, only, &caveats);
	VEC_EACH(caveat, &caveats)
		vec_push(&named, caveat->unknown);
	document_add_other_guesses(doc, NULL, &named);
}

static void add_next_level(struct document *doc, uint8_t level)
{
	for (uint32_t next = level + 1u; next <= doc->model->nlevels; next++)
		if (doc->model->level_count[next] > doc->model->level_count[level]) {
			document_line(doc, LABEL_MORE, "--level {level %u} compares smaller failures", next);
			return;
		}
}

void print_compare_text(FILE *out, const struct file_profiles *c, struct text_look look)
{
	CLEANUP(document_release) struct document doc = document_for(c->model, look);
	CLEANUP(vec_release)
	named_ids own = {.at = model_list_shown_services(c->model),
	                 .len = model_count_shown_services(c->model)};

	VEC_KEEP(s, &own, !c->model->services[*s].outside);
	const uint32_t *services = own.at;
	const size_t n = own.len, shown = document_limit(&doc, n, SERVICES_IN_TABLE);
	struct worst_failures *worst = arena_alloc(&doc.arena, (shown + 1) * sizeof(*worst));

	for (size_t i = 0; i < shown; i++)
		worst[i] = find_worst_failures(&doc, c, services[i]);
	add_compare_headline(&doc, c);
	add_profile_table(&doc, c, services, worst, shown);
	document_add_rest(&doc, n - shown, "service", "services");
	if (doc.is_verbose) {
		document_print_table(out, &doc, look);
		add_detail_table(&doc, c, services, shown);
	}
	document_print_table(out, &doc, look);
	add_reason_table(&doc, c, services, worst, shown);
	document_line(&doc, LABEL_TERMS, "a service survives if its writes resume automatically");
	document_line(&doc, LABEL_TERMS,
	              "RTO is the time without writes after the worst {kind %u} failure", c->level);
	document_line(&doc, LABEL_TERMS,
	              "RPO is what it can lose: the lag of a copy, or age of a backup");
	document_line(&doc, LABEL_TERMS, "latency is what replication adds to a write");
	add_next_level(&doc, c->level);
	add_external_services(&doc);
	add_caveats_of_level(&doc, c);
	add_latency_origins(&doc, c, services, shown);
	if (c->priced && model_sets_traffic(c->model))
		document_line(&doc, LABEL_SOURCE,
		              "costs of replication: 'traffic' and 'price' in the file");
	document_print(out, &doc, look);
}
