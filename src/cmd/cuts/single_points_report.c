/* single_points_report - what the failure of each domain alone breaks: `cuts --failures 1` */
#include <string.h>

#include "base/sort.h"
#include "cmd/cuts/cuts_text_p.h"
#include "model/names.h"
#include "output/columns.h"
#include "output/cut_reasons.h"
#include "output/design_parts.h"
#include "words/caveat_lines.h"
#include "words/document/document_columns.h"
#include "words/role_lines.h"
#include "words/uncertain_failure_lines.h"
#include "words/unknown_lines.h"

#define POINTS_SHOWN 30
#define REASONS_SHOWN 8

/* What the failure of a domain breaks. */
struct point {
	place_id place;
	char *path;
	uint32_t shards[TARGETS];
	named_ids services[TARGETS], any; /* any: with one of the targets broken */
};

struct points {
	struct cut_finder *finders[TARGETS];
	struct point *of; /* [place], later the `n` that break something, the worst first */
	size_t n;
	named_ids broken_at_start[TARGETS];
	bool is_incomplete;
	struct arena arena;
};

static void points_release(struct points *all)
{
	for (enum target t = 0; t < TARGETS; t++) {
		cut_finder_free(all->finders[t]);
		vec_free(&all->broken_at_start[t]);
		ARRAY_EACH(p, all->of, all->n)
			vec_free(&p->services[t]);
	}
	ARRAY_EACH(p, all->of, all->n)
		vec_free(&p->any);
	arena_release(&all->arena);
}

/* Services come in their order. */
static void add_service_once(named_ids *services, uint32_t service)
{
	if (!services->len || services->at[services->len - 1] != service)
		vec_push(services, service);
}

static void collect_shard_points(struct points *all, uint32_t service, uint32_t shard)
{
	for (enum target t = 0; t < TARGETS; t++) {
		struct cut_sets cuts;

		cut_finder_shard(all->finders[t], shard, &cuts);
		if (cuts.broken_at_start)
			add_service_once(&all->broken_at_start[t], service);
		all->is_incomplete |= !cuts.broken_at_start && !cuts.complete;
		ARRAY_EACH(set, cuts.sets, cuts.nsets) {
			struct point *point = &all->of[set->domains[0]];

			point->shards[t]++;
			add_service_once(&point->services[t], service);
			add_service_once(&point->any, service);
		}
	}
}

static uint32_t most_shards(const struct point *p)
{
	uint32_t most = 0;

	for (enum target t = 0; t < TARGETS; t++)
		most = p->shards[t] > most ? p->shards[t] : most;
	return most;
}

/* Sorts by the number of broken shards, then by target, level and path. */
static int compare_points(const void *x, const void *y, void *model)
{
	const struct point *a = x, *b = y;
	int order = ORDER(most_shards(b), most_shards(a));

	for (enum target t = 0; t < TARGETS; t++)
		order = order_by(order, ORDER(b->shards[t], a->shards[t]));
	order = order_by(order, ORDER(place_level(model, a->place), place_level(model, b->place)));
	return order_by(order, strcmp(a->path, b->path));
}

static void find_points(struct points *all, struct analysis *a, const struct cuts_report *r,
                        enum format format)
{
	const struct model *m = engine_model(analysis_engine(a));
	const uint32_t nplaces = m->ndomains + m->nshared;

	all->of = arena_alloc(&all->arena, nplaces * sizeof(*all->of));
	for (enum target t = 0; t < TARGETS; t++)
		all->finders[t] = cut_finder_new(a, t, &r->levels, 1);
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		work_set_progress(analysis_work_limit(a), "shards", shard, m->nshards);
		if (format == FORMAT_TEXT ? cuts_show_shard(m, r, shard) : cuts_include_shard(m, r, shard))
			collect_shard_points(all, model_service_of(m, shard), shard);
	}
	for (place_id p = 0; p < nplaces; p++) {
		struct point point = all->of[p];

		if (!point.any.len)
			continue;
		point.place = p;
		point.path = place_path(m, p, &all->arena);
		all->of[all->n++] = point;
	}
	sort_stable_with(all->of, all->n, sizeof(*all->of), compare_points, (void *)(uintptr_t)m);
}

static void print_points_csv(FILE *out, const struct model *m, const struct points *all)
{
	enum { COL_WRITES, COL_READS, COL_DATA, COL_DOMAIN, COL_SERVICES };
	static const struct report_column columns[] = {
		[COL_WRITES] = {.key = "writes"},
		[COL_READS] = {.key = "reads"},
		[COL_DATA] = {.key = "data"},
		[COL_DOMAIN] = {.key = "domain"},
		[COL_SERVICES] = {.key = "services"},
	};
	struct rows_out rows = rows_csv(out, columns, COUNT_OF(columns));

	ARRAY_EACH(p, all->of, all->n) {
		struct value *row = rows_next(&rows);

		value_int(&row[COL_WRITES], p->shards[TARGET_WRITES]);
		value_int(&row[COL_READS], p->shards[TARGET_READS]);
		value_int(&row[COL_DATA], p->shards[TARGET_DATA]);
		value_place(&row[COL_DOMAIN], m, p->place);
		value_int(&row[COL_SERVICES], (int64_t)p->any.len);
	}
	rows_done(&rows);
}

/* ---- the answer ---- */

static const char *name_victims(struct document *doc, const struct point *p, enum target t)
{
	const char *names = design_service_names(doc, &p->services[t]);

	VEC_EACH(service, &p->services[t])
		if (doc->model->services[*service].nshards > 1)
			return document_text(doc, "{count %u} [shard|shards] of %s", p->shards[t], names);
	return names;
}

/* Names the widest domain around it, whose row it often explains. */
static const char *name_point(struct document *doc, place_id p)
{
	const struct model *m = doc->model;

	if (p >= m->ndomains || m->domains[p].level < 2 || m->level_count[1] < 2)
		return document_text(doc, "{domain %u}", p);
	return document_text(doc, "{domain %u} in {place %u}", p, domain_at_level(m, p, 1));
}

static void add_point_row(struct document *doc, const struct point *p)
{
	document_row(doc);
	document_cell(doc, TONE_STRONG, "%s", name_point(doc, p->place));
	for (enum target t = 0; t < TARGETS; t++)
		if (p->shards[t])
			document_cell(doc, t == TARGET_DATA ? TONE_LOSS : TONE_BAD, "%s",
			              name_victims(doc, p, t));
		else
			document_cell(doc, TONE_FAINT, "-");
}

static void describe_points(struct document *doc, const struct cuts_report *r,
                            const struct points *all, bool is_in_doubt, const caveat_list *cut_off)
{
	const size_t shown = document_limit(doc, all->n, POINTS_SHOWN);

	for (enum target t = 0; t < TARGETS; t++)
		add_broken_services(doc, t, &all->broken_at_start[t]);
	const bool is_broken = doc->lines.len > 0;
	const char *none = add_skipped_levels(doc, &r->levels) ? "at these levels" :
	                                                         "no single point of failure";

	if (all->n)
		document_headline(
			doc, document_text(doc, "{count %zu} [single point|single points] of failure", all->n),
			TONE_BAD, "the failure of {domain %u} harms {count %zu} [service|services].",
			all->of->place, all->of->any.len);
	else if (cut_off->len)
		document_headline(doc, "cut off", TONE_WARNING, "%s.", document_caveat(doc, cut_off->at));
	else if (all->is_incomplete || is_in_doubt)
		document_headline(doc, "unknown", TONE_WARNING,
		                  "can't tell whether one failure does harm.");
	else if (is_broken)
		document_headline(doc, "already broken", TONE_BAD,
		                  "no single failure breaks anything else.");
	else
		document_headline(doc, none, TONE_STRONG, "one failure stops nothing and risks no data.");
	document_headings(doc, "If this fails", "Writes stop", "Reads stop", "Data at risk");
	doc->wrapping = UINT8_MAX - 1; /* all but the first column */
	ARRAY_EACH(p, all->of, shown)
		add_point_row(doc, p);
	document_add_rest(doc, all->n - shown, "domain", "domains");
	if (all->is_incomplete)
		document_line(doc, LABEL_NOT_CHECKED,
		              "some failures, because the search limit was reached");
}

/* The point that explains each target of a service, or ROOT. */
struct point_reason {
	place_id of[TARGETS];
};

/* Prefers the point that breaks the least, which is most specific. */
static void choose_reasons(const struct points *all, struct point_reason *ret)
{
	for (enum target t = 0; t < TARGETS; t++)
		ARRAY_EACH(p, all->of, all->n)
			VEC_EACH(service, &p->services[t])
				ret[*service].of[t] = p->place;
}

/* Reads only get a line if writes have none. */
static void explain_service(struct document *doc, struct state *start, const char *shard,
                            uint32_t service, const struct point_reason *points)
{
	for (enum target t = 0; t < TARGETS; t++) {
		const struct cut_set set = {{points->of[t]}, 1};

		if (points->of[t] == ROOT || (t == TARGET_READS && points->of[TARGET_WRITES] != ROOT))
			continue;
		document_line(doc, LABEL_WHY, "if {place %u} fails: %s", points->of[t],
		              explain_cut(doc, start, (struct cut_subject){service, shard, t}, &set));
		document_subject(doc, "%s", design_service_name(doc, service));
	}
}

static void add_point_reasons(struct document *doc, const struct analysis *analysis,
                              const struct cuts_report *r, const struct points *all)
{
	if (!all->n || work_ended(analysis_work_limit(analysis)))
		return;
	CLEANUP(free_pointer) struct point_reason *of = xcalloc(doc->model->nservices, sizeof(*of));
	struct state *start = state_at_start(analysis);
	size_t shown = 0;

	choose_reasons(all, of);
	for (uint32_t s = 0; s < doc->model->nservices; s++) {
		if (!of[s].of[TARGET_WRITES] && !of[s].of[TARGET_READS] && !of[s].of[TARGET_DATA])
			continue;
		if (shown++ == REASONS_SHOWN && !doc->is_verbose) {
			document_line(doc, LABEL_MORE, "--verbose explains the other services");
			break;
		}
		explain_service(doc, start, r->shard, s, &of[s]);
	}
	state_free(start);
}

void print_single_points(FILE *out, enum format format, struct analysis *analysis,
                         const struct cuts_report *r)
{
	const struct model *m = engine_model(analysis_engine(analysis));
	CLEANUP(document_release) struct document doc = document_for(m, r->look);
	CLEANUP(points_release) struct points all = {.n = 0};

	find_points(&all, analysis, r, format);
	if (format == FORMAT_CSV) {
		print_points_csv(out, m, &all);
		return;
	}
	CLEANUP(vec_release) struct uncertain_failures uncertain = {.only = cuts_harm_filter(r)};
	CLEANUP(vec_release) caveat_list cut_off = {0};

	find_uncertain_failures(analysis, &r->levels, 1, &uncertain);
	list_caveats(analysis, cuts_caveat_filter(r), &cut_off);
	describe_points(&doc, r, &all, uncertain.all.len, &cut_off);
	add_point_reasons(&doc, analysis, r, &all);
	add_external_services(&doc);
	document_add_worse_roles(&doc, analysis, 1);
	CLEANUP(vec_release) struct printed_failures printed = printed_failures_of(analysis);

	ARRAY_EACH(p, all.of, document_limit(&doc, all.n, POINTS_SHOWN))
		printed_failures_add(&printed, VERB_KILL, &p->place, 1);
	document_add_caveats(&doc, analysis, cuts_caveat_filter(r));
	document_add_uncertain_failures(&doc, &uncertain, &printed.assumptions);
	document_print(out, &doc, r->look);
}
