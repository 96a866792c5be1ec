/* cuts_report - minimal cut sets as CSV and JSON */
#include <stdio.h>
#include <stdlib.h>

#include "analysis/survive/survive.h"
#include "cmd/cuts/cuts_report.h"
#include "cmd/cuts/cuts_text_p.h"
#include "output/columns.h"
#include "output/output.h"
#include "output/unknowns_json.h"
#include "words/name_words.h"

#define MAX_LISTED 10000 /* cut sets of a shard in JSON */

enum { COL_SERVICE, COL_SHARD, COL_BROKEN, COL_COMPLETE, COL_MEMBERS, COL_CUTS };
#define SHARD_COLUMNS \
	[COL_SERVICE] = {.key = "service", .outer = true}, \
	[COL_SHARD] = {.key = "group", .outer = true}, \
	[COL_BROKEN] = {.key = "broken_already", .outer = true}, \
	[COL_COMPLETE] = {.key = "complete_up_to", .outer = true}

static const struct report_column level_columns[] = {
	SHARD_COLUMNS,
	[COL_MEMBERS] = {.key = "levels"},
	[COL_CUTS] = {.key = "cuts"},
};
static const struct report_column set_columns[] = {
	SHARD_COLUMNS,
	[COL_MEMBERS] = {.key = "domains"},
};

/* Returns a new row, in which the columns about the shard are set. */
static struct value *next_set(struct rows_out *rows, const struct model *m,
                              const struct cuts_report *r, uint32_t shard,
                              const struct cut_sets *cuts)
{
	struct value *row = rows_next(rows);

	value_shard(&row[COL_SERVICE], &row[COL_SHARD], m, shard);
	value_bool(&row[COL_BROKEN], cuts->broken_at_start);
	if (cuts->complete < r->max)
		value_int(&row[COL_COMPLETE], cuts->complete);
	return row;
}

static void add_counts(struct rows_out *rows, const struct model *m, const struct cuts_report *r,
                       uint32_t shard, const struct cut_sets *cuts)
{
	ARRAY_EACH(count, cuts->counts, cuts->ncounts) {
		struct value *row = next_set(rows, m, r, shard, cuts);

		for (uint32_t k = 0; k < count->size; k++)
			value_item(&row[COL_MEMBERS], level_label(m, count->levels[k]));
		value_int(&row[COL_CUTS], (int64_t)count->cuts);
	}
}

static void add_sets(struct rows_out *rows, const struct model *m, const struct cuts_report *r,
                     uint32_t shard, const struct cut_sets *cuts)
{
	ARRAY_EACH(set, cuts->sets, cuts->nsets) {
		struct value *row = next_set(rows, m, r, shard, cuts);

		value_places(&row[COL_MEMBERS], m, set->domains, set->size);
	}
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
	struct rows_out rows = rows_json(j, "counts", level_columns, COUNT_OF(level_columns));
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
		csv = r->count_only ? rows_csv(out, level_columns, COUNT_OF(level_columns)) :
		                      rows_csv(out, set_columns, COUNT_OF(set_columns));
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		struct cut_sets cuts;

		if (!cuts_include_shard(m, r, shard))
			continue;
		work_set_progress(analysis_work_limit(a), "shards", shard, m->nshards);
		if (r->count_only)
			cut_finder_count(finder, shard, &cuts);
		else
			cut_finder_shard(finder, shard, &cuts);
		if (j)
			json_shard(j, m, r, paths, shard, &cuts);
		else if (r->count_only)
			add_counts(&csv, m, r, shard, &cuts);
		else
			add_sets(&csv, m, r, shard, &cuts);
		/* a shard that is already broken, or whose search was incomplete, has at least one row */
		if (!j && !cuts.ncounts && (cuts.broken_at_start || cuts.complete < r->max))
			next_set(&csv, m, r, shard, &cuts);
	}
	if (!j)
		rows_done(&csv);
	ARRAY_EACH(path, paths, nplaces)
		sb_release(path);
	cut_finder_free(finder);
}

static void json_doubts_of_cuts(struct json *j, struct analysis *a, const struct cuts_report *r)
{
	CLEANUP(vec_release) struct uncertain_failures uncertain = {.only = cuts_harm_filter(r)};

	find_uncertain_failures(a, &r->levels, r->max, &uncertain);
	j->model = engine_model(analysis_engine(a));
	json_uncertain_failures(j, &uncertain);
	json_failure_caveats(j, a, cuts_caveat_filter(r));
}

void cuts_print(FILE *out, enum format format, struct analysis *a, const struct cuts_report *r)
{
	if (format == FORMAT_JSON) {
		struct json j = json_report(out, r->file);

		json_add(&j, "target: %s, max: %u, groups: [", target_names[r->target], r->max);
		cuts_by_shard(out, &j, a, r);
		json_close(&j);
		json_doubts_of_cuts(&j, a, r);
		json_stopped_early(&j, a);
		json_end(&j);
	} else if (r->all_targets) {
		print_single_points(out, format, a, r);
	} else if (format == FORMAT_CSV) {
		cuts_by_shard(out, NULL, a, r);
	} else {
		print_cuts_text(out, a, r);
	}
}
