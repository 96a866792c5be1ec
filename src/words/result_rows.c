/* result_rows - a long table of services: harm is named in shared rows, and the rest is counted */
#include "words/outcome_rows_p.h"

#include <string.h>

#include "analysis/whatif/damage.h"
#include "base/table.h"
#include "base/text.h"
#include "words/forecast_words.h"

enum {
	MAX_NAMED_WITHOUT_SPARE = 3,
	MAX_SPLIT_SERVICES = 3, /* so many services can keep a row for each group of their shards */
	SHARED_NAMES_W = 24,    /* longer names of a shared row get a row of their own */
	STATE_W = 15,           /* "STALE READ-ONLY". A longer state takes the room of safe data */
};

/* A result, and the services that have it. */
struct shared_result {
	const char *name; /* of the first one */
	struct document_cell quorum, state, data;
	bool has_loss;
	VEC(uint32_t) services;
};
typedef VEC(struct shared_result) result_rows;

struct result_table {
	struct document *doc;
	const struct outcome_table *t;
	struct row_form form;
	result_rows rows;
	struct table index; /* of the rows that can be shared */
};

/* ---- results ---- */

static void add_result(struct result_table *r, struct shared_result row, uint32_t service,
                       bool can_share)
{
	const uint32_t n = (uint32_t)r->rows.len;
	const uint64_t key = hash_text(hash_text(0, row.state.text), row.data.text);
	const uint32_t at = can_share ? table_find_or_add(&r->index, key, n) : n;

	if (at == n)
		vec_push(&r->rows, row);
	else if (strcmp(r->rows.at[at].quorum.text, row.quorum.text) != 0)
		r->rows.at[at].quorum.text = "";
	vec_push(&r->rows.at[at].services, service);
}

static struct shared_result result_of_line(struct result_table *r, const struct outcome_line *line)
{
	return (struct shared_result){.name = document_name_of_line(r->doc, line),
	                              .quorum = cell_of_quorum(r->doc, line),
	                              .state = cell_of_state(r->doc, line, &r->form),
	                              .data = cell_of_data(r->doc, line, &r->form),
	                              .has_loss = line->now->missing.flags != 0};
}

/* The shards of a service together. */
struct service_sum {
	struct outcome_line worst; /* by what clients notice */
	uint32_t nworst, nstopped;
	struct missing_data missing;
	uint32_t nwithout_copy;
	bool has_mixed_waits; /* one cell can't name all that its stopped shards wait for */
};

static void add_to_sum(struct service_sum *sum, const struct outcome_line *line)
{
	const enum health now = health_of_requests(line->flags);
	const enum health worst = health_of_requests(sum->worst.flags);
	const unknown_bits unknowns = sum->worst.unknowns | line->unknowns;

	if (sum->nstopped && line->flags & STOP_FLAGS)
		sum->has_mixed_waits |= line->now->waits_for != sum->worst.now->waits_for;
	if (!sum->nworst || now > worst) {
		sum->worst = *line;
		sum->nworst = 0;
	}
	if (now >= worst)
		sum->nworst += now == HEALTH_CUT_OFF ? line->ncut_off : line->nshards;
	sum->worst.unknowns = unknowns;
	sum->nstopped += line->flags & STOP_FLAGS ? line->nshards : 0;
	sum->nwithout_copy += line->now->missing.whole_shard ? line->nshards : 0;
	missing_data_merge(&sum->missing, line->now->missing);
}

/* Returns "PARTLY DOWN: 2 of 6", "PARTLY DOWN: 2 of 6 READ-ONLY" or "CUT OFF in 2 of 6". */
static struct document_cell state_of_sum(struct result_table *r, const struct service_sum *sum)
{
	const enum health now = health_of_requests(shown_flags(&sum->worst, r->form.tense));
	const uint32_t nshards = r->t->model->services[sum->worst.service].nshards;
	const uint32_t nmore = sum->nstopped - (sum->worst.flags & STOP_FLAGS ? sum->nworst : 0);
	struct outcome_line sure = sum->worst;

	if (!health_is_problem(now))
		return cell_of_state(r->doc, &sum->worst, &r->form);
	sure.unknowns = 0;
	struct document_cell cell = cell_of_state(r->doc, &sure, &r->form);

	if (sum->nstopped && sum->nstopped < nshards && now != HEALTH_SPLIT_BRAIN) {
		const bool names_outage = now != HEALTH_DOWN && !nmore;

		cell.text = document_text(
			r->doc, "%s: %u of %u%s%s",
			r->form.tense == TENSE_NOW ? WORD_PARTLY_DOWN :
										 TEXT(&r->doc->arena, sb_add_as_forecast, WORD_PARTLY_DOWN),
			sum->nstopped, nshards, names_outage ? " " : "", names_outage ? cell.text : "");
		return cell;
	}
	if (sum->nworst < nshards)
		cell.text = document_text(r->doc, "%s in %u of %u", cell.text, sum->nworst, nshards);
	if (nmore)
		cell.text = document_text(r->doc, "%s, {count %u} more [stops|stop]", cell.text, nmore);
	return cell;
}

static struct shared_result result_of_sum(struct result_table *r, const struct service_sum *sum)
{
	const uint32_t service = sum->worst.service;
	const struct missing_data missing = missing_data_in_shards(
		sum->missing, sum->nwithout_copy, r->t->model->services[service].nshards);
	struct shared_result row = result_of_line(r, &sum->worst);

	row.name = TEXT(&r->doc->arena, sb_add_row_name, r->t->model, service);
	row.state = state_of_sum(r, sum);
	row.has_loss = missing.flags != 0;
	if (row.has_loss)
		row.data = (struct document_cell){
			TEXT(&r->doc->arena, sb_add_missing_data, missing, MOOD_IS),
			tone_of_missing_data(missing)};
	return row;
}

static void add_result_of_line(struct result_table *r, const struct outcome_line *line)
{
	add_result(r, result_of_line(r, line), line->service,
	           line->nshards == r->t->model->services[line->service].nshards);
}

/* Adds one result for each service, or one for each of its lines if their waits differ. */
static void add_results_of_services(struct result_table *r, const outcome_line_list *harmed,
                                    const damaged_services *services)
{
	CLEANUP(free_pointer)
	struct service_sum *sums = xcalloc(r->t->model->nservices + 1ul, sizeof(*sums));

	VEC_EACH(line, harmed)
		add_to_sum(&sums[(*line)->service], *line);
	VEC_EACH(v, services) {
		if (!sums[*v].has_mixed_waits) {
			add_result(r, result_of_sum(r, &sums[*v]), *v, true);
			continue;
		}
		VEC_EACH(line, harmed)
			if ((*line)->service == *v)
				add_result_of_line(r, *line);
	}
}

/* ---- rows ---- */

/* Returns how many names each row can have, so that all together are within the limit. */
static size_t count_names_per_row(const result_rows *rows)
{
	for (size_t most = MAX_ALWAYS_NAMED;; most--) {
		size_t n = 0;

		VEC_EACH(row, rows)
			n += MIN(row->services.len, most);
		if (n <= MAX_ALWAYS_NAMED || most == 1)
			return most;
	}
}

static void add_cells(struct result_table *r, const struct shared_result *row, const char *name)
{
	const bool omits_data = !row->has_loss && text_cells(row->state.text) > STATE_W;

	document_row(r->doc)->runs_on = omits_data;
	document_cell(r->doc, TONE_PLAIN, "%s", name);
	document_add_cell(r->doc, row->quorum);
	document_add_cell(r->doc, row->state);
	if (r->form.has_data && !omits_data)
		document_add_cell(r->doc, row->data);
}

static void add_result_row(struct result_table *r, const struct shared_result *row, size_t most)
{
	const size_t n = row->services.len;
	CLEANUP(sb_release) struct strbuf names = {0};

	sb_add_list_of(&names, r->t->model, row->services.at, n, most, sb_add_row_name);
	if (n == 1 || text_cells(sb_text(&names)) <= SHARED_NAMES_W) {
		add_cells(r, row, n == 1 ? row->name : sb_text(&names));
		return;
	}
	add_cells(r, row, document_text(r->doc, "%zu services:", n));
	struct document_row *below = document_row(r->doc);

	below->depth = 1;
	below->is_part = true;
	document_cell(r->doc, TONE_PLAIN, "%s", sb_text(&names));
}

static void add_result_rows(struct result_table *r)
{
	const size_t most = count_names_per_row(&r->rows);
	size_t unnamed = 0;

	for (size_t i = 0; i < r->rows.len; i++) {
		if (i < MAX_ALWAYS_NAMED)
			add_result_row(r, &r->rows.at[i], most);
		else
			unnamed += r->rows.at[i].services.len;
	}
	if (!unnamed)
		return;
	document_row(r->doc);
	document_cell(r->doc, TONE_WARNING, "and {count %zu} more [is|are] harmed", unnamed);
}

/* ---- the healthy services ---- */

static void count_healthy(struct result_table *r, const bool *is_harmed)
{
	const struct model *m = r->t->model;
	struct document *doc = r->doc;
	CLEANUP(vec_release) damaged_services healthy = {0}, weak = {0};

	VEC_EACH(line, &r->t->lines) {
		const uint32_t v = line->service;

		if (is_harmed[v] || m->services[v].implied ||
		    (healthy.len && healthy.at[healthy.len - 1] == v))
			continue;
		vec_push(&healthy, v);
		if (r->t->flags[v] & SHARD_NO_SPARE)
			vec_push(&weak, v);
	}
	if (!healthy.len)
		return;
	const char *count = document_text(doc,
	                                  r->rows.len ?
	                                      "{count %zu} [other keeps|others keep] running" :
	                                      "{count %zu} [service keeps|services keep] running",
	                                  healthy.len);

	document_row(doc);
	document_cell(doc, TONE_FAINT, weak.len ? "%s; no spare: %s" : "%s%s", count,
	              document_list(doc, weak.at, weak.len, MAX_NAMED_WITHOUT_SPARE, sb_add_row_name));
}

/* ---- the table ---- */

static bool is_harmed_line(const struct outcome_line *line, enum row_tense tense)
{
	return health_is_problem(health_of(shown_flags(line, tense))) || line->unknowns ||
	       line->now->handicap;
}

void document_add_result_rows(struct document *doc, const struct outcome_table *t,
                              const outcome_line_list *lines, struct row_form form)
{
	struct result_table r = {.doc = doc, .t = t, .form = form};
	CLEANUP(free_pointer) bool *is_harmed = xcalloc(t->model->nservices + 1ul, sizeof(bool));
	CLEANUP(vec_release) outcome_line_list harmed = {0};
	CLEANUP(vec_release) damaged_services services = {0};

	VEC_EACH(line, lines) {
		if (!is_harmed_line(*line, form.tense))
			continue;
		vec_push(&harmed, *line);
		if (!is_harmed[(*line)->service])
			vec_push(&services, (*line)->service);
		is_harmed[(*line)->service] = true;
	}
	if (harmed.len <= MAX_PLAIN_ROWS && services.len <= MAX_SPLIT_SERVICES)
		VEC_EACH(line, &harmed)
			add_result_of_line(&r, *line);
	else
		add_results_of_services(&r, &harmed, &services);
	VEC_EACH(v, &services)
		is_harmed[service_owner(t->model, *v)] = true;
	if (r.rows.len)
		document_add_row_headings(doc, &form);
	add_result_rows(&r);
	count_healthy(&r, is_harmed);
	VEC_EACH(row, &r.rows)
		vec_free(&row->services);
	vec_free(&r.rows);
	table_release(&r.index);
}
