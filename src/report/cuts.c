/* cuts - minimal cut sets as text, CSV and JSON */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/survive.h"
#include "base/sort.h"
#include "base/text.h"
#include "model/names.h"
#include "model/shown_services.h"
#include "report/columns.h"
#include "report/cut_tally_p.h"
#include "report/cuts.h"
#include "report/report_p.h"
#include "words/name_words.h"
#include "words/phrases.h"

#define MAX_LISTED 10000          /* cut sets of a shard in JSON */
#define SETS_SHOWN 20             /* cut sets of a service in text */

static bool cuts_includes_shard(const struct model *m, const struct cuts_report *r, uint32_t shard)
{
	if (r->service != NO_SERVICE && r->service != model_service_of(m, shard))
		return false;
	return !r->shard || strcmp(str_text(m->strings, m->shards[shard].name), r->shard) == 0;
}

/* The cut sets of a service have the effect of its parts, so text has these only on request. */
static bool is_hidden_part(const struct model *m, const struct cuts_report *r, uint32_t shard)
{
	return r->service == NO_SERVICE && !r->shard && is_shard_of_part(m, shard);
}

/* ---- CSV and JSON ---- */

#define SHARD_COLUMNS \
	{.key = "service", .outer = true}, {.key = "group", .outer = true}, \
	{.key = "broken_already", .outer = true}, {.key = "complete_up_to", .outer = true}

static const struct report_column count_columns[] = {
	SHARD_COLUMNS, {.key = "levels"}, {.key = "cuts"},
};
static const struct report_column set_columns[] = {SHARD_COLUMNS, {.key = "domains"}};

/* Begins a row. Returns the value of the first column that describes the set. */
static struct value *next_set(struct rows_out *rows, const struct model *m,
                              const struct cuts_report *r, uint32_t shard,
                              const struct cut_sets *cuts)
{
	struct value *v = rows_add(rows, m, "shard %u, !%d", shard, cuts->broken_at_start);

	if (cuts->complete < r->max)
		value_int(v, cuts->complete);
	return v + 1;
}

static void add_counts(struct rows_out *rows, const struct model *m, const struct cuts_report *r,
                       uint32_t shard, const struct cut_sets *cuts)
{
	ARRAY_EACH(count, cuts->counts, cuts->ncounts) {
		struct value *v = next_set(rows, m, r, shard, cuts);

		for (uint32_t k = 0; k < count->size; k++)
			value_item(v, level_label(m, count->levels[k]));
		value_int(v + 1, (int64_t)count->cuts);
	}
}

static void add_sets(struct rows_out *rows, const struct model *m, const struct cuts_report *r,
                     uint32_t shard, const struct cut_sets *cuts)
{
	for (size_t i = 0; i < cuts->nsets; i++)
		value_places(next_set(rows, m, r, shard, cuts), m, cuts->sets[i].domains,
		             cuts->sets[i].size);
}

/* Returns the path of a place as a JSON string. `paths` keeps them, [place]. */
static const struct strbuf *quoted_path(struct strbuf *paths, const struct model *m, place_id p)
{
	if (!paths[p].len) {
		struct json quoted = json_to(NULL);

		json_path(&quoted, NULL, m, p);
		paths[p] = quoted.text;
	}
	return &paths[p];
}

/* The sets are nearly all of the output, so each is put together from finished pieces. */
static void json_sets(struct json *j, const struct model *m, struct strbuf *paths,
                      const struct cut_sets *cuts)
{
	CLEANUP(sb_release) struct strbuf element = {0};

	json_open_array(j, "cuts");
	struct json opening = json_element_writer(j);
	json_open_object(&opening, NULL);
	json_open_array(&opening, "domains");
	ARRAY_EACH(set, cuts->sets, cuts->nsets < MAX_LISTED ? cuts->nsets : MAX_LISTED) {
		sb_clear(&element);
		sb_addn(&element, opening.text.text, opening.text.len);
		for (uint32_t i = 0; i < set->size; i++) {
			const struct strbuf *path = quoted_path(paths, m, set->domains[i]);

			sb_addn(&element, path->text, path->len);
			sb_addn(&element, i + 1 < set->size ? ", " : "]}", 2);
		}
		json_raw(j, element.text, element.len);
	}
	sb_release(&opening.text);
	json_close(j);
}

static void json_shard(struct json *j, const struct model *m, const struct cuts_report *r,
                       struct strbuf *paths, uint32_t shard, const struct cut_sets *cuts)
{
	json_open_object(j, NULL);
	json_named_shard(j, m, shard);
	json_add(j, "broken_already: ?!%d", cuts->broken_at_start);
	if (cuts->complete < r->max)
		json_int(j, "complete_up_to", cuts->complete);
	if (!r->count_only && cuts->nsets > MAX_LISTED)
		json_int(j, "listed", MAX_LISTED);
	struct rows_out rows = rows_json(j, "counts", count_columns, COUNT_OF(count_columns));
	add_counts(&rows, m, r, shard, cuts);
	rows_done(&rows);
	if (!r->count_only)
		json_sets(j, m, paths, cuts);
	json_close(j);
}

/* Writes the shards as CSV, or as an array of JSON if `j` isn't NULL. */
static void cuts_by_shard(FILE *out, struct json *j, struct analysis *a,
                          const struct cuts_report *r)
{
	const struct model *m = engine_model(analysis_engine(a));
	struct cut_finder *finder = cut_finder_new(a, r->target, &r->levels, r->max);
	const size_t nplaces = (size_t)m->ndomains + m->nshared;
	CLEANUP(free_pointer) struct strbuf *paths = xcalloc(nplaces, sizeof(*paths));
	struct rows_out csv;

	if (!j)
		csv = r->count_only ? rows_csv(out, count_columns, COUNT_OF(count_columns))
		                    : rows_csv(out, set_columns, COUNT_OF(set_columns));
	for (uint32_t g = 0; g < m->nshards; g++) {
		struct cut_sets cuts;

		if (!cuts_includes_shard(m, r, g))
			continue;
		work_set_progress(analysis_work_limit(a), "shards", g, m->nshards);
		if (r->count_only)
			cut_finder_count(finder, g, &cuts);
		else
			cut_finder_shard(finder, g, &cuts);
		if (j)
			json_shard(j, m, r, paths, g, &cuts);
		else if (r->count_only)
			add_counts(&csv, m, r, g, &cuts);
		else
			add_sets(&csv, m, r, g, &cuts);
		/* a shard that is already broken, or whose search was incomplete, has at least one row */
		if (!j && !cuts.ncounts && (cuts.broken_at_start || cuts.complete < r->max))
			next_set(&csv, m, r, g, &cuts);
	}
	if (!j)
		rows_done(&csv);
	ARRAY_EACH(path, paths, nplaces)
		sb_release(path);
	cut_finder_free(finder);
}

/* ---- text: cut sets of all shards of a service, merged ---- */

struct merged {
	const struct analysis *a;
	const struct model *m;
	struct cut_tally sets;
	VEC(struct cut_count) counts;
	/* untried: shards that the search didn't reach */
	uint32_t shards, broken_at_start, complete, untried;
};

static int compare_levels(const void *x, const void *y)
{
	const struct cut_count *a = x, *b = y;

	return order_by(ORDER(a->size, b->size), memcmp(a->levels, b->levels, a->size));
}

static void merge_count(struct merged *all, const struct cut_count *count)
{
	VEC_EACH(known, &all->counts)
		if (!compare_levels(known, count)) {
			known->cuts += count->cuts;
			return;
		}
	vec_push(&all->counts, *count);
}

static const struct report_column merged_count_columns[] = {
	{.heading = "cut sets", .width = 9}, {.heading = "of"},
};
static const struct report_column merged_set_columns[] = {
	{.heading = "shards", .width = 9}, {.heading = "domains"},
};

static void print_counts(FILE *out, struct merged *all)
{
	if (all->sets.too_many)
		fputs("  too many to merge; each set is counted once per shard it breaks:\n", out);
	else
		vec_clear(&all->counts);
	/* counts each set once, no matter how many shards it breaks */
	for (uint32_t i = 0; i < all->sets.nsets && !all->sets.too_many; i++) {
		const struct cut_set set = cut_tally_at(&all->sets, i).set;
		struct cut_count count = {.size = set.size, .cuts = 1};

		for (uint32_t j = 0; j < set.size; j++)
			count.levels[j] = place_level(all->m, set.domains[j]);
		merge_count(all, &count);
	}
	vec_sort(&all->counts, compare_levels);
	struct rows_out rows = rows_text(out, 2, merged_count_columns, COUNT_OF(merged_count_columns));
	VEC_EACH(c, &all->counts) {
		struct value *v = rows_add(&rows, NULL, "%jd", c->cuts);

		for (uint32_t j = 0; j < c->size; j++)
			value_item(v, level_label(all->m, c->levels[j]));
	}
	rows_done(&rows);
}

static void print_sets(FILE *out, struct merged *all)
{
	if (all->sets.too_many) {
		fputs("  too many sets to rank; select a --group or fewer --levels\n", out);
		return;
	}
	struct tallied_set top[SETS_SHOWN];
	const uint32_t n = cut_tally_top(&all->sets, SETS_SHOWN, top);
	struct rows_out rows = rows_text(out, 2, merged_set_columns, COUNT_OF(merged_set_columns));
	ARRAY_EACH(s, top, n)
		value_places(rows_add(&rows, NULL, "%u", s->shards), all->m, s->set.domains, s->set.size);
	rows_done(&rows);
	if (all->sets.nsets > n)
		fprintf(out, "  and %u more; see the JSON output\n", all->sets.nsets - n);
}

static const char *const effect_words[TARGETS] = {"stops writes", "stops reads",
                                                  "puts data at risk"};
/* Words for shards that are broken without any failure, such as "can't be written". */
static const char *const already_broken_words[TARGETS] = {
	"can't be written", "can't be read", "have data at risk",
};

/* Returns whether the leader has writes that only some of the other replicas have. */
static bool leader_has_more(const struct semantics *sem)
{
	return semantics_elect_leader(sem) && sem->min_fragments == 1 &&
	       sem->quorums.ack_rule == ACK_EXPR;
}

static void print_service_cuts(FILE *out, const struct cuts_report *r, uint32_t service,
                               struct merged *all)
{
	print_phrase(out, all->m, "service {service %u}, {count %u|shard|shards}:\n", service,
	             all->shards);
	if (all->broken_at_start)
		fprintf(out, "  %u of them %s even %s\n", all->broken_at_start,
		        already_broken_words[r->target], analysis_start_words(all->a));
	if (all->complete < r->max)
		fprintf(out, "  search limit reached: only sets of up to %u domains were checked\n",
		        all->complete);
	if (all->untried)
		fprintf(out, "  search limit reached: %u of them %s not checked\n",
		        all->untried, all->untried == 1 ? "was" : "were");
	if (!all->counts.len && all->broken_at_start + all->untried < all->shards)
		fputs("  none\n", out);
	if (all->counts.len) {
		if (r->max > 1 || r->count_only)
			print_counts(out, all);
		if (!r->count_only)
			print_sets(out, all);
		if (r->target == TARGET_DATA && leader_has_more(&all->m->services[service].sem))
			fputs("  these sets put data at risk if one of their replicas is the leader\n", out);
	}
}

/* Prints the file name, `what`, and the selected levels. */
static void cuts_heading(FILE *out, const struct model *m, const struct cuts_report *r,
                         const char *what)
{
	bool first = true;

	print_phrase(out, NULL, "{file %s}: %s", r->file, what);
	for (uint32_t i = 1; i <= m->nlevels + 1; i++) {
		uint8_t level = i > m->nlevels ? LEVEL_SHARED : (uint8_t)i;

		if (!r->levels.has[level_index(level)] || is_unused_level(m, level))
			continue;
		print_phrase(out, m, "%s{level %u}", first ? "" : ", ", level);
		first = false;
	}
	fputc('\n', out);
}

static void cuts_text(FILE *out, struct analysis *a, const struct cuts_report *r)
{
	const struct model *m = engine_model(analysis_engine(a));
	struct cut_finder *finder = cut_finder_new(a, r->target, &r->levels, r->max);
	CLEANUP(sb_release) struct strbuf what = {0};

	if (r->max == 1)
		sb_addf(&what, "single points of failure (one failure %s), levels ",
		        effect_words[r->target]);
	else
		sb_addf(&what, "minimal cut sets (up to %u simultaneous failures; each %s), levels ",
		        r->max, effect_words[r->target]);
	cuts_heading(out, m, r, sb_text(&what));
	for (uint32_t s = 0; s < m->nservices; s++) {
		const struct service *sv = &m->services[s];
		struct merged all = {.a = a, .m = m, .sets.max = r->max, .complete = r->max};

		for (uint32_t g = sv->first_shard; g < sv->first_shard + sv->nshards; g++) {
			struct cut_sets cuts;

			if (!cuts_includes_shard(m, r, g) || is_hidden_part(m, r, g))
				continue;
			work_set_progress(analysis_work_limit(a), "shards", g, m->nshards);
			if (all.sets.too_many)
				cut_finder_count(finder, g, &cuts);
			else
				cut_finder_shard(finder, g, &cuts);
			all.shards++;
			all.broken_at_start += cuts.broken_at_start;
			all.untried += !cuts.complete;
			if (cuts.complete && cuts.complete < all.complete)
				all.complete = cuts.complete;
			for (size_t i = 0; i < cuts.ncounts; i++)
				merge_count(&all, &cuts.counts[i]);
			cut_tally_add(&all.sets, cuts.sets, cuts.nsets);
		}
		if (all.shards)
			print_service_cuts(out, r, s, &all);
		cut_tally_release(&all.sets);
		vec_free(&all.counts);
	}
	cut_finder_free(finder);
}

/* ---- single points of failure of all services, with all targets in one table ---- */

#define POINTS_SHOWN 50
#define NAMES_SHOWN 3

/* What the failure of a domain breaks. */
struct point {
	place_id place;
	char *path;
	uint32_t shards[TARGETS];
	uint32_t services, last, names[NAMES_SHOWN];
};

struct points {
	struct analysis *a;
	const struct model *m;
	const struct cuts_report *r;
	struct cut_finder *finders[TARGETS];
	struct point *of;            /* [place], later sorted */
	uint32_t shards, broken_at_start[TARGETS], untried;
};

static void collect_shard_points(struct points *all, uint32_t service, uint32_t shard)
{
	all->shards++;
	for (enum target t = 0; t < TARGETS; t++) {
		struct cut_sets cuts;

		cut_finder_shard(all->finders[t], shard, &cuts);
		all->broken_at_start[t] += cuts.broken_at_start;
		all->untried += !cuts.broken_at_start && !cuts.complete;
		ARRAY_EACH(set, cuts.sets, cuts.nsets) {
			struct point *point = &all->of[set->domains[0]];

			point->shards[t]++;
			if (point->services && point->last == service)
				continue;
			if (point->services < NAMES_SHOWN)
				point->names[point->services] = service;
			point->services++;
			point->last = service;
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

static void show_or_dash(struct strbuf *sb, double n)
{
	sb_addf(sb, n > 0 ? "%.0f" : "-", n);
}

static const struct report_column columns[] = {
	{.heading = "writes", .key = "writes", .width = 9, .show = show_or_dash},
	{.heading = "reads", .key = "reads", .width = 9, .show = show_or_dash},
	{.heading = "data", .key = "data", .width = 9, .show = show_or_dash},
	{.heading = "domain", .key = "domain"},
	{.heading = "services"}, /* a few names in text, their number in CSV */
	{.key = "services"},
};

static void add_rows(struct rows_out rows, const struct points *all, size_t n)
{
	ARRAY_EACH(p, all->of, n) {
		struct value *v = rows_add(&rows, all->m, "%u, %u, %u, place %u", p->shards[TARGET_WRITES],
		                           p->shards[TARGET_READS], p->shards[TARGET_DATA], p->place);

		sb_add_list_of(value_sb(v++), all->m, p->names, p->services, NAMES_SHOWN,
		               sb_add_name_of_service);
		value_int(v, p->services);
	}
	rows_done(&rows);
}

static void print_points(FILE *out, const struct points *all, size_t n)
{
	if (!n) {
		fputs("  none\n", out);
		return;
	}
	fputs("  shards affected by the failure of each domain (no writes, no reads, data at risk):\n",
	      out);
	add_rows(rows_text(out, 2, columns, COUNT_OF(columns)), all,
	         n < POINTS_SHOWN ? n : POINTS_SHOWN);
	if (n > POINTS_SHOWN)
		fprintf(out, "  and %zu more; CSV lists them all\n", n - POINTS_SHOWN);
}

static size_t find_points(struct points *all, bool is_text, struct arena *arena)
{
	all->of = xcalloc(all->m->ndomains + all->m->nshared + 1, sizeof(*all->of));
	for (enum target t = 0; t < TARGETS; t++)
		all->finders[t] = cut_finder_new(all->a, t, &all->r->levels, 1);
	for (uint32_t g = 0; g < all->m->nshards; g++) {
		if (!cuts_includes_shard(all->m, all->r, g))
			continue;
		if (is_text && is_hidden_part(all->m, all->r, g))
			continue;
		work_set_progress(analysis_work_limit(all->a), "shards", g, all->m->nshards);
		collect_shard_points(all, model_service_of(all->m, g), g);
	}
	for (enum target t = 0; t < TARGETS; t++)
		cut_finder_free(all->finders[t]);
	size_t n = 0;
	for (place_id p = 0; p < all->m->ndomains + all->m->nshared; p++) {
		if (!all->of[p].services)
			continue;
		all->of[n] = all->of[p];
		all->of[n].place = p;
		all->of[n++].path = place_path(all->m, p, arena);
	}
	sort_stable_with(all->of, n, sizeof(*all->of), compare_points, (void *)(uintptr_t)all->m);
	return n;
}

static void cuts_single(FILE *out, bool csv, struct analysis *a, const struct cuts_report *r)
{
	struct points all = {.a = a, .m = engine_model(analysis_engine(a)), .r = r};
	CLEANUP(arena_release) struct arena arena = {0};
	size_t n = find_points(&all, !csv, &arena);

	if (csv) {
		add_rows(rows_csv(out, columns, COUNT_OF(columns)), &all, n);
	} else {
		cuts_heading(out, all.m, r, "single points of failure, levels ");
		for (enum target t = 0; t < TARGETS; t++)
			if (all.broken_at_start[t])
				fprintf(out, "  %u of %u shards %s even %s\n", all.broken_at_start[t],
				        all.shards, already_broken_words[t], analysis_start_words(all.a));
		if (all.untried)
			fputs("  search limit reached: the list may be incomplete\n", out);
		print_points(out, &all, n);
	}
	free(all.of);
}

void cuts_print(FILE *out, enum format format, struct analysis *a, const struct cuts_report *r)
{
	if (format == FORMAT_JSON) {
		struct json j = json_report(out, r->file);

		json_add(&j, "target: %s, max: %u, groups: [", target_names[r->target], r->max);
		cuts_by_shard(out, &j, a, r);
		json_close(&j);
		json_stopped_early(&j, a);
		json_end(&j);
	} else if (r->all_targets) {
		cuts_single(out, format == FORMAT_CSV, a, r);
	} else if (format == FORMAT_CSV) {
		cuts_by_shard(out, NULL, a, r);
	} else {
		cuts_text(out, a, r);
	}
}
