/* worst_report - the worst failures of each level as text, CSV and JSON */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/load.h"
#include "analysis/survive.h"
#include "base/sort.h"
#include "report/columns.h"
#include "report/report_p.h"
#include "report/worst_report.h"
#include "words/forecast.h"
#include "words/load_words.h"
#include "words/name_words.h"
#include "words/phrases.h"

static const struct report_column columns[] = {
	{.heading = "level", .key = "level", .outer = true},
	{.heading = "breaks", .key = "breaks", .outer = true},
	{.heading = "shards"},
	{.heading = "remark", .key = "remark", .outer = true},
	{.heading = "domains", .key = "domains"},
	{.key = "groups"},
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

/* Begins a row for all targets that have the same sets as `target`. Returns its third value. */
static struct value *next_row(struct rows_out *rows, const struct model *m, uint8_t level,
                              const struct worst *w, enum target target)
{
	struct value *v = rows_next(rows);

	value_text(v, level_label(m, level));
	for (enum target t = target; t < TARGETS; t++)
		if (same_sets(w, target, t))
			value_item(v + 1, target_names[t]);
	return v + 2;
}

static void add_sets(struct rows_out *rows, const struct model *m, uint8_t level,
                     const struct worst *w, enum target target)
{
	const struct worst_target *t = &w->of[target];

	ARRAY_EACH(set, t->sets, t->nsets) {
		struct value *v = next_row(rows, m, level, w, target);

		value_int(v, (int64_t)set->shards);
		if (!t->proven)
			value_text(v + 1, "perhaps not the worst");
		value_places(v + 2, m, set->domains, w->size);
		value_int(v + 3, (int64_t)set->shards);
	}
}

static const char *why_unknown(const struct worst *w)
{
	if (w->undecided)
		return "time was up: allow more, or use a smaller size";
	return w->domains < w->size ? "there are not so many" : NULL;
}

void worst_rows(struct rows_out *rows, const struct model *m, uint8_t level, const struct worst *w)
{
	if (why_unknown(w)) {
		rows_add(rows, m, "%s, -, -, %s", level_label(m, level), why_unknown(w));
		return;
	}
	for (enum target t = 0; t < TARGETS; t++) {
		if ((t > 0 && same_sets(w, 0, t)) || (t > 1 && same_sets(w, 1, t)))
			continue; /* printed with that target */
		add_sets(rows, m, level, w, t);
		if (!w->of[t].nsets)
			value_text(next_row(rows, m, level, w, t) + 1,
			           !w->of[t].proven ? "none found"
			           : w->after         ? "no more shards"
			           : t == TARGET_DATA ? "no data at risk" : "at most a pause");
	}
}

struct rows_out worst_begin(FILE *out, enum format format, const char *file, const struct model *m,
                            uint32_t size)
{
	if (format == FORMAT_CSV)
		return rows_csv(out, columns, COUNT_OF(columns));
	print_phrase(out, NULL, "{file %s}, {count %u|shard|shards}: ", file, m->nshards);
	if (size > 1)
		fprintf(out, "sets of %u simultaneous ", size);
	fputs("failures that break the most shards\n"
	      "(writes or reads break if they stop, and data if any of it is offline or may be lost)\n",
	      out);
	return rows_text(out, 2, columns, COUNT_OF(columns));
}

/* ---- services that can't write because of a dependency ---- */

struct outage_row { uint32_t service; const struct write_outage *outage; };

static int longest_first(const void *pa, const void *pb)
{
	const struct outage_row *a = pa, *b = pb;
	duration x = a->outage->delta.pause.length, y = b->outage->delta.pause.length;

	if (x != y)
		return duration_max(x, y) == x ? -1 : 1;
	return a->service < b->service ? -1 : 1;
}

void write_outages_text(FILE *out, const struct model *m, const struct write_outages *outages,
                        size_t top)
{
	CLEANUP(free_pointer) struct outage_row *rows = xcalloc(m->nservices + 1ul, sizeof(*rows));
	CLEANUP(sb_release) struct strbuf text = {0};
	size_t n = 0;

	for (uint32_t s = 0; s < m->nservices; s++)
		if (outages->of[s].place != NO_PLACE)
			rows[n++] = (struct outage_row){s, &outages->of[s]};
	if (n)
		sort_stable(rows, n, sizeof(*rows), longest_first);
	for (size_t i = 0; i < n && i < top; i++) {
		sb_add(&text, i ? "" : "\n");
		sb_add_write_outage(&text, m, rows[i].outage->place, rows[i].service,
		                    &rows[i].outage->delta);
		sb_addc(&text, '\n');
	}
	if (n > top) {
		sb_add_more_outages(&text, n - top);
		sb_addc(&text, '\n');
	}
	fputs(sb_text(&text), out);
	if (outages->incomplete)
		fprintf(out, "%sOther failures may stop writes for longer: not all were tried.\n", n ? "" : "\n");
}

/* ---- machines that get the most leaders or load ---- */

/* The failure after which a machine leads or carries the most. */
struct busiest_failure {
	place_id failed; /* NO_PLACE: no machine gets more */
	domain_id machine;
	struct machine_load load;
};
struct busiest_failures {
	const struct model *m;
	struct machine_load *start; /* [domain] before the failure; zeros if everything is up */
	struct busiest_failure of[MAX_LEVELS + 1];
};

static void keep_busiest(void *context, const struct failure_load *f)
{
	struct busiest_failures *b = context;
	struct busiest_failure *most = &b->of[level_index(place_level(b->m, f->failed))];

	for (uint32_t i = 0; i < f->ntouched; i++) {
		const struct machine_load *load = &f->machines[f->touched[i]];
		bool known = b->m->knows_load;
		double now = known ? load->now : load->leads;
		const struct machine_load *start = &b->start[f->touched[i]];
		double was = known ? fmax(load->before, start->now) :
		                     fmax(load->leads_before, start->leads);
		double best = known ? most->load.now : most->load.leads;
		bool more = known ? now > was : rint(now) > rint(was) && now > 1;
		bool is_first = most->failed == f->failed && f->touched[i] < most->machine;

		if (more && (now > best || (now == best && is_first)))
			*most = (struct busiest_failure){f->failed, f->touched[i], *load};
	}
}

void busiest_failures_text(FILE *out, const struct model *m, const struct analysis *a,
                           uint8_t level)
{
	const struct state *start = analysis_start(a);
	struct busiest_failures b = {.m = m, .start = xcalloc(m->ndomains, sizeof(*b.start))};
	struct level_set levels = {{false}};
	bool any = false;

	for (uint32_t v = 0; v < m->nservices; v++)
		survive_levels(&m->services[v], &levels);
	for (unsigned i = 0; i <= MAX_LEVELS; i++) {
		levels.has[i] &= !level || i == level_index(level);
		b.of[i].failed = NO_PLACE;
	}
	struct loads *l = loads_new(start ? state_first_engine(start) : analysis_engine(a));
	if (start)
		loads_in(l, start, b.start);
	each_failure_load(l, start, &levels, analysis_work_limit(a), keep_busiest, &b);
	for (unsigned i = 1; i <= m->nlevels + 1; i++) {
		const struct busiest_failure *f = &b.of[i <= m->nlevels ? i : 0];
		CLEANUP(sb_release) struct strbuf text = {0};

		if (f->failed == NO_PLACE)
			continue;
		sb_add_phrase(&text, m, "If {place %u} fails, ", f->failed);
		if (m->knows_load)
			sb_add_overload(&text, m, f->machine, &f->load, LOAD_MUST);
		else
			sb_add_leads(&text, m, f->machine, &f->load);
		if (!any)
			fprintf(out, "\nWhere a failure puts the most %s:\n",
			        m->knows_load ? "load" : "leaders");
		fprintf(out, "  %s.\n", sb_text(&text));
		any = true;
	}
	free(b.start);
	loads_free(l);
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

void write_outages_json(struct json *j, const struct write_outages *outages)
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

static void add_slow_domains(struct rows_out rows, const struct slow_ranking *r)
{
	for (size_t i = 0; i < r->domains.len && i < r->top; i++) {
		const struct slow_domain *d = &r->domains.at[i];

		rows_add(&rows, r->model, "%s, place %u, %u, ms %jd", level_label(r->model, r->level),
		         d->place, d->shards, d->longer);
	}
	rows_done(&rows);
}

#define SLOW_COLUMNS(name) { \
	{.key = "level", .outer = true}, {.heading = (name), .key = "domain"}, \
	{.heading = "slower shards", .key = "slower"}, \
	{.heading = "by up to", .key = "longer_ms", .align = ALIGN_RIGHT}}

static void slow_ranking_text(FILE *out, const struct slow_ranking *r)
{
	CLEANUP(sb_release) struct strbuf domain = {0};

	print_phrase(out, r->model, "{file %s}, {count %u|shard|shards}: {kinds %u} that slow down the "
	             "most shards if %s {time %jd} later\n", r->file, r->model->nshards, r->level,
	             r->disk ? "their disks answer" : "they answer", r->late_ms * (duration)1000);
	sb_add_level_word(&domain, r->model, r->level, false);
	const struct report_column columns_of_text[] = SLOW_COLUMNS(sb_text(&domain));
	uint32_t unknown = count_unknown_placements(r->model);

	if (r->domains.len)
		add_slow_domains(rows_text(out, 2, columns_of_text, COUNT_OF(columns_of_text)), r);
	print_unknown_placements(out, r->model, "Writes of the data on a slow machine can take longer.");
	if (!r->domains.len && (!unknown || unknown < r->model->nservices))
		print_phrase(out, r->model, "  no {kind %u} slows down any shard%s\n", r->level,
		             unknown ? " of the other services" : "");
}

static const struct report_column slow_columns[] = SLOW_COLUMNS("domain");

void slow_ranking_print(FILE *out, enum format format, const struct slow_ranking *r)
{
	if (format == FORMAT_TEXT) {
		slow_ranking_text(out, r);
	} else if (format == FORMAT_CSV) {
		add_slow_domains(rows_csv(out, slow_columns, COUNT_OF(slow_columns)), r);
	} else {
		struct json j = json_report(out, r->file);

		json_add(&j, "level: %s, slow_ms: %u, disk: !%d", level_label(r->model, r->level),
		         r->late_ms, r->disk);
		add_slow_domains(rows_json(&j, "domains", slow_columns, COUNT_OF(slow_columns)), r);
		json_unknown_placements(&j, r->model);
		json_end(&j);
	}
}
