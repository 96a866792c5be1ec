/* worst_report - the worst failures of each level as text, CSV and JSON */
#include <stdio.h>
#include <string.h>

#include "cmd/worst/worst_report.h"
#include "output/columns.h"
#include "output/output.h"
#include "words/name_words.h"

enum { COL_LEVEL, COL_BREAKS, COL_REMARK, COL_DOMAINS, COL_SHARDS };
static const struct report_column columns[] = {
	[COL_LEVEL] = {.key = "level", .outer = true},
	[COL_BREAKS] = {.key = "breaks", .outer = true},
	[COL_REMARK] = {.key = "remark", .outer = true},
	[COL_DOMAINS] = {.key = "domains"},
	[COL_SHARDS] = {.key = "groups"},
};

static bool same_sets(const struct worst *w, enum target a, enum target b)
{
	const struct worst_target *x = &w->of[a], *y = &w->of[b];

	if (x->nsets != y->nsets || x->proven != y->proven)
		return false;
	for (size_t i = 0; i < x->nsets; i++)
		if (x->sets[i].shards != y->sets[i].shards ||
		    memcmp(x->sets[i].domains, y->sets[i].domains, w->size * sizeof(*x->sets[i].domains)) !=
		        0)
			return false;
	return true;
}

/* Returns a new row for all targets that have the same sets as `target`. */
static struct value *next_row(struct rows_out *rows, const struct model *m, uint8_t level,
                              const struct worst *w, enum target target)
{
	struct value *row = rows_next(rows);

	value_text(&row[COL_LEVEL], level_label(m, level));
	for (enum target t = target; t < TARGETS; t++)
		if (same_sets(w, target, t))
			value_item(&row[COL_BREAKS], target_names[t]);
	return row;
}

static void add_sets(struct rows_out *rows, const struct model *m, uint8_t level,
                     const struct worst *w, enum target target)
{
	const struct worst_target *t = &w->of[target];

	ARRAY_EACH(set, t->sets, t->nsets) {
		struct value *row = next_row(rows, m, level, w, target);

		if (!t->proven)
			value_text(&row[COL_REMARK], "perhaps not the worst");
		value_places(&row[COL_DOMAINS], m, set->domains, w->size);
		value_int(&row[COL_SHARDS], (int64_t)set->shards);
	}
}

static const char *why_unknown(const struct worst *w)
{
	if (w->undecided)
		return "time was up: allow more, or use a smaller size";
	return w->domains < w->size ? "there are not so many" : NULL;
}

static const char *remark_without_sets(const struct worst *w, enum target target)
{
	if (!w->of[target].proven)
		return "none found";
	if (w->partial.nsets && target != TARGET_DATA)
		return "some requests fail";
	if (w->after)
		return "no more shards";
	return target == TARGET_DATA ? "no data at risk" : "at most a pause";
}

void worst_rows(struct rows_out *rows, const struct model *m, uint8_t level, const struct worst *w)
{
	if (why_unknown(w)) {
		struct value *row = rows_next(rows);

		value_text(&row[COL_LEVEL], level_label(m, level));
		value_text(&row[COL_REMARK], why_unknown(w));
		return;
	}
	for (enum target t = 0; t < TARGETS; t++) {
		if ((t > 0 && same_sets(w, 0, t)) || (t > 1 && same_sets(w, 1, t)))
			continue; /* printed with that target */
		add_sets(rows, m, level, w, t);
		if (!w->of[t].nsets)
			value_text(&next_row(rows, m, level, w, t)[COL_REMARK], remark_without_sets(w, t));
	}
}

struct rows_out worst_begin_csv(FILE *out)
{
	return rows_csv(out, columns, COUNT_OF(columns));
}

void worst_level_json(struct json *j, uint8_t level, const struct worst *w, bool complete)
{
	bool proven = complete && !w->undecided;

	for (enum target t = 0; t < TARGETS; t++)
		proven &= w->of[t].proven;
	json_add(j, "level: %s, size: %u, proven: !%d, worst: {", level_label(j->model, level), w->size,
	         proven);
	for (enum target t = 0; t < TARGETS; t++) {
		struct rows_out rows = rows_json(j, target_names[t], columns, COUNT_OF(columns));

		add_sets(&rows, j->model, level, w, t);
		rows_done(&rows);
	}
	json_close(j);
}

void worst_uncertain_rows(struct rows_out *rows, const struct model *m,
                          const struct uncertain_failures *found)
{
	VEC_EACH(failure, &found->all) {
		struct value *row = rows_next(rows);

		value_text(&row[COL_LEVEL], level_label(m, failure->level));
		value_places(&row[COL_DOMAINS], m, failure->domains, failure->size);
		value_text(&row[COL_REMARK], "in doubt");
	}
}

void worst_write_outages_json(struct json *j, const struct write_outages *outages)
{
	const struct model *m = j->model;

	json_open_array(j, "outages");
	for (uint32_t s = 0; outages->of && s < m->nservices; s++) {
		const struct write_outage *o = &outages->of[s];

		if (o->place != NO_PLACE)
			json_add(j, "{service: name %u, domain: place %u, no_writes_s: seconds %jd, "
			         "because_of: name %u}", m->services[s].name, o->place, o->delta.pause.length,
			         m->services[o->delta.pause.cause].name);
	}
	json_close(j);
}

/* ---- slow domains ---- */

enum { SLOW_LEVEL, SLOW_DOMAIN, SLOW_SHARDS, SLOW_LONGER };
static const struct report_column slow_columns[] = {
	[SLOW_LEVEL] = {.key = "level", .outer = true},
	[SLOW_DOMAIN] = {.key = "domain"},
	[SLOW_SHARDS] = {.key = "slower"},
	[SLOW_LONGER] = {.key = "longer_ms"},
};

static void add_slow_domains(struct rows_out rows, const struct slow_ranking *r)
{
	for (size_t i = 0; i < r->domains.len && i < r->top; i++) {
		const struct slow_domain *d = &r->domains.at[i];
		struct value *row = rows_next(&rows);

		value_text(&row[SLOW_LEVEL], level_label(r->model, r->level));
		value_place(&row[SLOW_DOMAIN], r->model, d->place);
		value_int(&row[SLOW_SHARDS], d->shards);
		value_ms(&row[SLOW_LONGER], d->longer);
	}
	rows_done(&rows);
}

static void slow_ranking_text(FILE *out, const struct slow_ranking *r, struct text_look look)
{
	CLEANUP(document_release) struct document doc = {.model = r->model};

	worst_describe_slow(&doc, r);
	document_print(out, &doc, look);
}

void worst_print_slow(FILE *out, enum format format, const char *file,
                      const struct slow_ranking *r, struct text_look look)
{
	if (format == FORMAT_TEXT) {
		slow_ranking_text(out, r, look);
	} else if (format == FORMAT_CSV) {
		add_slow_domains(rows_csv(out, slow_columns, COUNT_OF(slow_columns)), r);
	} else {
		struct json j = json_report(out, file);

		json_add(&j, "level: %s, slow_ms: %u, disk: !%d", level_label(r->model, r->level),
		         r->late_ms, r->disk);
		add_slow_domains(rows_json(&j, "domains", slow_columns, COUNT_OF(slow_columns)), r);
		json_unknown_placements(&j, r->model);
		json_end(&j);
	}
}
