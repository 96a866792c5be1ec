/* cuts_text - the smallest sets of domains that break each service, and why they do */
#include <string.h>

#include "cmd/cuts/cut_tally_p.h"
#include "cmd/cuts/cuts_text_p.h"
#include "output/cut_reasons.h"
#include "output/design_parts.h"
#include "words/caveat_lines.h"
#include "words/document/document_columns.h"
#include "words/role_lines.h"
#include "words/uncertain_failure_lines.h"
#include "words/unit_words.h"
#include "words/unknown_lines.h"

enum {
	SETS_IN_TABLE = 16, /* are shared among the services, but each gets SETS_OF_SERVICE */
	SETS_OF_SERVICE = 3,
	SETS_IF_VERBOSE = 200,
};

/* The cut sets of all shards of a service. */
struct service_cuts {
	uint32_t service, shards, broken_at_start;
	uint32_t complete;            /* all sets up to this size were found */
	VEC(struct cut_count) counts; /* the smallest sets first */
	VEC(struct tallied_set) top;
	bool too_many; /* `counts` has a set once for each shard, and `top` may miss worse ones */
};
typedef VEC(struct service_cuts) service_cuts_list;

/* ---- merging the shards of a service ---- */

static int compare_levels(const void *x, const void *y)
{
	const struct cut_count *a = x, *b = y;

	return order_by(ORDER(a->size, b->size), memcmp(a->levels, b->levels, a->size));
}

static void merge_count(struct service_cuts *all, const struct cut_count *count)
{
	VEC_EACH(known, &all->counts)
		if (!compare_levels(known, count)) {
			known->cuts += count->cuts;
			return;
		}
	vec_push(&all->counts, *count);
}

/* Counts each set once, no matter how many shards it breaks. */
static void count_distinct_sets(const struct model *m, const struct cut_tally *sets,
                                struct service_cuts *ret)
{
	vec_clear(&ret->counts);
	for (uint32_t i = 0; i < sets->nsets; i++) {
		const struct cut_set set = cut_tally_at(sets, i).set;
		struct cut_count count = {.size = set.size, .cuts = 1};

		for (uint32_t j = 0; j < set.size; j++)
			count.levels[j] = place_level(m, set.domains[j]);
		merge_count(ret, &count);
	}
}

static void merge_shard(struct cut_finder *finder, uint32_t shard, struct cut_tally *sets,
                        struct service_cuts *ret)
{
	struct cut_sets cuts;

	if (sets->too_many)
		cut_finder_count(finder, shard, &cuts);
	else
		cut_finder_shard(finder, shard, &cuts);
	ret->shards++;
	ret->broken_at_start += cuts.broken_at_start;
	ret->complete = MIN(ret->complete, cuts.complete);
	ARRAY_EACH(count, cuts.counts, cuts.ncounts)
		merge_count(ret, count);
	cut_tally_add(sets, cuts.sets, cuts.nsets);
}

static struct service_cuts merge_service(struct analysis *a, struct cut_finder *finder,
                                         const struct cuts_report *r, uint32_t service)
{
	const struct model *m = engine_model(analysis_engine(a));
	const struct service *sv = &m->services[service];
	CLEANUP(cut_tally_release) struct cut_tally sets = {.max = r->max};
	struct service_cuts all = {.service = service, .complete = r->max};
	struct tallied_set top[SETS_IF_VERBOSE];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		work_set_progress(analysis_work_limit(a), "shards", shard, m->nshards);
		if (cuts_show_shard(m, r, shard))
			merge_shard(finder, shard, &sets, &all);
	}
	all.too_many = sets.too_many;
	if (!sets.too_many)
		count_distinct_sets(m, &sets, &all);
	vec_sort(&all.counts, compare_levels);
	const uint32_t n = cut_tally_top(&sets, r->look.is_verbose ? SETS_IF_VERBOSE : SETS_IN_TABLE,
	                                 top);

	ARRAY_EACH(set, top, n)
		vec_push(&all.top, *set);
	return all;
}

/* Returns UINT32_MAX if no set was found. */
static uint32_t fewest_failures(const struct service_cuts *c)
{
	return c->counts.len ? c->counts.at->size : UINT32_MAX;
}

/* Of equally small sets, more of them are worse. */
static int weakest_first(const void *x, const void *y)
{
	const struct service_cuts *both[] = {x, y};
	uint64_t smallest[2] = {0};

	for (size_t i = 0; i < 2; i++)
		VEC_EACH(count, &both[i]->counts)
			smallest[i] += count->size == fewest_failures(both[i]) ? count->cuts : 0;
	return order_by(ORDER(fewest_failures(x), fewest_failures(y)), ORDER(smallest[1], smallest[0]));
}

/* ---- the table ---- */

struct cuts_table {
	struct document *a;
	const struct cuts_report *r;
	struct state *start; /* NULL if there is no time to find reasons */
	bool has_shards;
	bool is_crowded; /* each service has only the fewest rows */
	size_t sets_of_service;
};

/* Adds "1 AZ + 2 nodes". */
static void add_levels(struct strbuf *sb, const struct model *m, const struct cut_count *c)
{
	for (uint32_t first = 0, end = 0; first < c->size; first = end) {
		while (end < c->size && c->levels[end] == c->levels[first])
			end++;
		sb_addf(sb, "%s%u ", first ? " + " : "", end - first);
		sb_add_level_word(sb, m, c->levels[first], end - first > 1);
	}
}

static void begin_service_row(struct document *doc, const struct service_cuts *c, bool is_first)
{
	if (is_first) {
		begin_design_row(doc, c->service);
		return;
	}
	document_row(doc);
	document_cell(doc, TONE_PLAIN, "%s", "");
}

static void add_count_rows(struct document *doc, const struct service_cuts *c)
{
	VEC_EACH(count, &c->counts) {
		begin_service_row(doc, c, count == c->counts.at);
		document_cell(doc, TONE_PLAIN, "%s", TEXT(&doc->arena, add_levels, doc->model, count));
		document_cell(doc, TONE_PLAIN, "%ju", (uintmax_t)count->cuts);
	}
}

/* Counts the sets that have no row: "and 12 more sets of 2 to 3". */
static void add_further_sets(struct document *doc, const struct service_cuts *c, size_t shown)
{
	const uint32_t most = c->counts.at[c->counts.len - 1].size;
	uint32_t least = 0;
	uintmax_t all = 0;

	VEC_EACH(count, &c->counts) {
		all += count->cuts;
		if (!least && all > shown)
			least = count->size;
	}
	if (!least)
		return;
	begin_service_row(doc, c, false);
	if (least == most)
		document_cell(doc, TONE_FAINT,
		              "{count %ju} [more set|more sets] of {count %u} [failure|failures]", all - shown,
		              least);
	else
		document_cell(doc, TONE_FAINT, "%ju more, of %u to %u failures", all - shown, least, most);
	document_line(doc, LABEL_MORE,
	              doc->is_verbose ? "--format csv lists every set" :
	                                "--verbose lists more sets, and --format csv all");
}

/* Single points of failure come before the usual limit. */
static size_t count_shown_sets(const struct cuts_table *t, const struct service_cuts *c)
{
	size_t shown = document_limit(t->a, c->top.len, t->sets_of_service);

	while (shown < c->top.len && c->top.at[shown].set.size == 1)
		shown++;
	return shown;
}

/* Returns whether a set is one domain around another single point that stops as many shards. */
static bool is_around_other_set(const struct model *m, const struct service_cuts *c,
                                const struct tallied_set *s)
{
	VEC_EACH(other, &c->top)
		if (other != s && s->set.size == 1 && other->set.size == 1 && other->shards == s->shards &&
		    MAX(*s->set.domains, *other->set.domains) < m->ndomains &&
		    domain_contains(m, *s->set.domains, *other->set.domains))
			return true;
	return false;
}

static void add_set_rows(const struct cuts_table *t, const struct service_cuts *c)
{
	struct document *doc = t->a;
	const size_t shown = count_shown_sets(t, c);
	const size_t first_row = doc->rows.len;

	ARRAY_EACH(s, c->top.at, shown) {
		if (t->is_crowded && is_around_other_set(doc->model, c, s)) {
			document_line(doc, LABEL_TERMS, "a single domain also stands for those around it");
			continue;
		}
		begin_service_row(doc, c, doc->rows.len == first_row);
		document_cell(doc, s->set.size == 1 ? TONE_BAD : TONE_PLAIN, "%s",
		              TEXT(&doc->arena, add_cut_members, doc->model, &s->set));
		if (t->has_shards)
			document_cell(doc, TONE_PLAIN, "%u of %u", s->shards, c->shards);
		document_cell(
			doc, TONE_PLAIN, "%s",
			t->start ?
				explain_cut(doc, t->start,
		                    (struct cut_subject){c->service, t->r->shard, t->r->target}, &s->set) :
				"-");
	}
	add_further_sets(doc, c, shown);
}

static void add_cuts_table(struct document *doc, const struct analysis *analysis,
                           const struct cuts_report *r, const service_cuts_list *all)
{
	static const char *const titles[TARGETS] = {
		"Writes stop if these fail",
		"Reads stop if these fail",
		"Data is at risk if these fail",
	};
	struct cuts_table t = {.a = doc, .r = r};
	size_t n = 0;

	VEC_EACH(c, all) {
		n += c->counts.len > 0;
		t.has_shards |= c->counts.len && c->shards > 1 && !r->count_only;
	}
	if (!n)
		return;
	const size_t shown = document_limit(doc, n, SERVICES_IN_TABLE);

	t.sets_of_service = MAX(SETS_IN_TABLE / n, (size_t)SETS_OF_SERVICE);
	t.is_crowded = t.sets_of_service == SETS_OF_SERVICE && !doc->is_verbose;
	document_column(doc, COLUMN_OF_WORDS, "Service");
	document_column(doc, COLUMN_OF_WORDS, titles[r->target]);
	if (t.has_shards)
		document_column(doc, COLUMN_OF_AMOUNTS, "Shards");
	if (r->count_only) {
		document_column(doc, COLUMN_OF_AMOUNTS, "Such sets");
		ARRAY_EACH(c, all->at, shown)
			add_count_rows(doc, c);
	} else {
		document_column(doc, COLUMN_OF_WORDS, "Why");
		t.start = work_ended(analysis_work_limit(analysis)) ? NULL : state_at_start(analysis);
		ARRAY_EACH(c, all->at, shown)
			add_set_rows(&t, c);
		state_free(t.start);
	}
	document_add_rest(doc, n - shown, "service", "services");
}

/* ---- the headline and the lines ---- */

static const char *const effects[TARGETS] = {"stop writes", "stop reads", "risk data"};

/* Names the services that the fewest failures break. Implied ones count for their owners. */
static const char *name_weakest(struct document *doc, const service_cuts_list *all)
{
	uint32_t n = 0, of = 0, service = all->at->service;

	VEC_EACH(c, all) {
		if (doc->model->services[c->service].implied || doc->model->services[c->service].outside)
			continue;
		of++;
		if (fewest_failures(c) == fewest_failures(all->at)) {
			service = c->service;
			n++;
		}
	}
	if (n > 1 && n == of)
		return "every service";
	return n > 1 ? document_text(doc, "%u of your %u services", n, of) :
	               design_service_name(doc, service);
}

static void add_cuts_headline(struct document *doc, const struct cuts_report *r,
                              const service_cuts_list *all,
                              const struct uncertain_failures *uncertain,
                              const caveat_list *cut_off)
{
	const uint32_t fewest = all->len ? fewest_failures(all->at) : UINT32_MAX;
	const char *effect = effects[r->target];
	const char *none = add_skipped_levels(doc, &r->levels) ? "at these levels" :
	                                                         "no single point of failure";
	uint32_t complete = r->max, broken = 0;

	VEC_EACH(c, all) {
		complete = MIN(complete, c->complete);
		broken += c->broken_at_start;
	}
	if (fewest == 1)
		document_headline(doc, "single point of failure", TONE_BAD, "one failure can %s in %s.",
		                  effect, name_weakest(doc, all));
	else if (broken)
		document_headline(doc, "already broken", TONE_BAD, "it takes no failure to %s in %s.",
		                  effect, TEXT(&doc->arena, sb_add_shards, doc->model, broken));
	else if (cut_off->len && !cut_off->at->second)
		document_headline(doc, "cut off", TONE_WARNING, "%s.", document_caveat(doc, cut_off->at));
	else if (!complete || (uncertain->all.len && uncertain->all.at->size == 1))
		document_headline(doc, "unknown", TONE_WARNING, "can't tell whether one failure can %s.",
		                  effect);
	else if (cut_off->len && fewest > 2)
		document_headline(doc, none, TONE_WARNING, "%s.", document_caveat(doc, cut_off->at));
	else if (uncertain->all.len && uncertain->all.at->size < fewest)
		document_headline(doc, none, TONE_WARNING, "can't tell whether %u failures can %s.",
		                  uncertain->all.at->size, effect);
	else if (fewest != UINT32_MAX)
		document_headline(doc, none, TONE_STRONG, "%u failures can %s in %s.", fewest, effect,
		                  name_weakest(doc, all));
	else
		document_headline(doc, none, TONE_STRONG, "{count %u} [failure|failures at once] can't %s.",
		                  complete, effect);
}

static void add_cuts_lines(struct document *doc, const struct cuts_report *r,
                           const service_cuts_list *all)
{
	CLEANUP(vec_release) named_ids broken = {0}, safe = {0}, incomplete = {0}, crowded = {0};
	uint32_t complete = r->max;

	VEC_EACH(c, all) {
		complete = MIN(complete, c->complete);
		if (c->broken_at_start)
			vec_push(&broken, c->service);
		if (c->too_many)
			vec_push(&crowded, c->service);
		if (c->complete < r->max)
			vec_push(&incomplete, c->service);
		else if (!c->counts.len && !c->broken_at_start && !doc->model->services[c->service].outside)
			vec_push(&safe, c->service);
	}
	add_broken_services(doc, r->target, &broken);
	if (safe.len && safe.len < all->len)
		document_line(doc, LABEL_NO_EFFECT, "{count %u} [failure|failures] can't %s in %s", r->max,
		              effects[r->target], design_service_names(doc, &safe));
	if (incomplete.len)
		document_line(doc, LABEL_NOT_CHECKED, "sets of %u or more for %s: search limit reached",
		              complete + 1, design_service_names(doc, &incomplete));
	if (crowded.len) {
		document_line(doc, LABEL_NOT_CHECKED, "which sets of %s are the worst: there are too many",
		              design_service_names(doc, &crowded));
		document_detail(doc, "a set counts once for each shard; try --shard or --levels");
	}
	add_external_services(doc);
}

void print_cuts_text(FILE *out, struct analysis *analysis, const struct cuts_report *r)
{
	const struct model *m = engine_model(analysis_engine(analysis));
	struct cut_finder *finder = cut_finder_new(analysis, r->target, &r->levels, r->max);
	CLEANUP(document_release) struct document doc = document_for(m, r->look);
	CLEANUP(vec_release) service_cuts_list all = {0};

	for (uint32_t s = 0; s < m->nservices; s++) {
		const struct service_cuts cuts = merge_service(analysis, finder, r, s);

		if (cuts.shards)
			vec_push(&all, cuts);
	}
	cut_finder_free(finder);
	vec_sort(&all, weakest_first);
	CLEANUP(vec_release) struct uncertain_failures uncertain = {.only = cuts_harm_filter(r)};
	CLEANUP(vec_release) caveat_list cut_off = {0};

	find_uncertain_failures(analysis, &r->levels, r->max, &uncertain);
	list_caveats(analysis, cuts_caveat_filter(r), &cut_off);
	add_cuts_headline(&doc, r, &all, &uncertain, &cut_off);
	add_cuts_table(&doc, analysis, r, &all);
	add_cuts_lines(&doc, r, &all);
	CLEANUP(vec_release) struct printed_failures printed = printed_failures_of(analysis);

	ARRAY_EACH(c, all.at, document_limit(&doc, all.len, SERVICES_IN_TABLE))
		if (c->top.len)
			printed_failures_add(&printed, VERB_KILL, c->top.at->set.domains, c->top.at->set.size);
	document_add_caveats(&doc, analysis, cuts_caveat_filter(r));
	document_add_uncertain_failures(&doc, &uncertain, &printed.assumptions);
	document_add_worse_roles(&doc, analysis, r->max);
	document_print(out, &doc, r->look);
	VEC_EACH(c, &all)
		free_all(c->counts.at, c->top.at);
}
