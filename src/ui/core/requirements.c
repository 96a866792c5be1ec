/*
 * requirements - requirements that the present members miss while everything is up. They are found
 * as `check` does, in a child process, and saved for all views.
 */
#include "ui/core/core_p.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advice/adviser.h"
#include "base/bisect.h"
#include "check/close_replicas.h"
#include "check/level_table.h"
#include "model/advice.h"
#include "model/names.h"
#include "words/advice_words.h"
#include "words/name_words.h"
#include "words/requirement_words.h"

/* ---- in the child process ---- */

/*
 * The record of a row is a struct missed without its pointers, followed by the shards and by the
 * places. A finding about anti-affinity also has a message and a reason for its first shards.
 *
 * Four rows follow: requirements.is_close or nothing, requirements.unchecked, and
 * requirements.worse_roles. The last has a bool for each service, whether it is uncertain, and
 * requirements.doubts as its texts.
 */
enum { MESSAGE, REASON, HELP, TEXTS };
enum { ROWS_AFTER_FINDINGS = 4, MAX_DESCRIBED_SHARDS = 2000 };

/* Findings are in the order of the file, so the search begins at the service of the last one. */
static uint32_t find_service(const struct ui *ui, const char *name, uint32_t *last)
{
	for (uint32_t i = 0; name && i < ui->m->nservices; i++) {
		if (!strcmp(service_name(ui, *last), name))
			return *last;
		*last = (*last + 1) % ui->m->nservices;
	}
	return NO_SERVICE;
}

static void write_finding(FILE *out, struct close_replicas *close, const struct diag *d,
                          uint32_t service)
{
	const struct model *m = engine_model(close->engine);
	struct missed f = {
		.service = service,
		.pos = d->pos,
		.is_anti_affinity = finding_is_anti_affinity(d),
		.other = NO_SERVICE,
		.nshards = !d->shards   ? 0 :
	               d->count > 1 ? d->count :
	                              1,
	};
	const uint32_t described = f.is_anti_affinity ? MIN(f.nshards, MAX_DESCRIBED_SHARDS) : 0;
	const uint32_t ntexts = TEXTS + 2 * described;
	CLEANUP(free_pointer) struct strbuf *texts = xcalloc(ntexts, sizeof(*texts));
	CLEANUP(sb_release) struct strbuf places = {0}, record = {0};

	if (f.is_anti_affinity)
		f.other = close_replicas_add(close, service, d);
	for (uint32_t i = 0; i < described; i++) {
		struct strbuf *own = &texts[TEXTS + 2 * i];

		close_replicas_describe(close, d, d->shards[i], &own[MESSAGE], &own[REASON]);
	}
	for (size_t i = 0; d->domains && d->domains[i]; i++) {
		place_id p;

		if (place_resolve(m, d->domains[i], strlen(d->domains[i]), &p, NULL, 0, NULL) == RESOLVE_OK)
			sb_addn(&places, (const char *)&p, sizeof(p));
	}
	f.nplaces = (uint32_t)(places.len / sizeof(*f.places));
	sb_addn(&record, (const char *)&f, sizeof(f));
	sb_addn(&record, (const char *)d->shards, f.nshards * sizeof(*f.shards));
	sb_addn(&record, sb_text(&places), places.len);
	sb_add(&texts[MESSAGE], d->message);
	sb_add(&texts[REASON], d->details && d->details[0] ? d->details[0] : "");
	sb_add(&texts[HELP], d->hint ? d->hint : "");
	query_write_row(out, record.text, record.len, texts, ntexts);
}

static void find_uncertain_services(struct engine *e, bool *ret)
{
	struct analysis *a = analysis_new(e);
	struct level_table t;

	level_table_begin(&t, a, NULL);
	for (uint32_t service = 0; service < model_count_own_services(t.model); service++)
		level_table_add_row(&t, service);
	level_table_add_caveats(&t);
	VEC_EACH(row, &t.rows)
		ARRAY_EACH(cell, row->cells, t.nlevels)
			ret[row->service] |= cell->mark == LEVEL_UNCERTAIN;
	level_table_release(&t);
	analysis_free(a);
}

static void write_unknowns(FILE *out, const struct ui *ui, struct close_replicas *close)
{
	CLEANUP(free_pointer) bool *uncertain = xcalloc(ui->m->nservices + 1ul, sizeof(bool));
	CLEANUP(free_pointer) struct strbuf *doubts = xcalloc(ui->m->nservices + 1ul, sizeof(*doubts));
	bool has_doubts = false;

	for (uint32_t v = 0; v < ui->m->nservices; v++) {
		uncertain[v] = close_replicas_describe_doubt(close, v, &doubts[v]);
		has_doubts |= uncertain[v];
	}
	if (ui->m->nunknowns && !is_too_large_for_frame(ui))
		find_uncertain_services(state_engine(ui->state), uncertain);
	query_write_row(out, uncertain, ui->m->nservices, doubts, has_doubts ? ui->m->nservices : 0);
}

static struct unchecked_requirements find_unchecked(struct engine *e)
{
	struct analysis *a = analysis_new(e);
	CLEANUP(diag_release) struct diag_list findings = {0};
	CLEANUP(requirement_results_release) struct requirement_results results;
	struct unchecked_requirements found = {0};

	requirement_results_begin(&results, engine_model(e));
	check_requirements(a, CHECK_MERGED, NULL, &findings, &results);
	VEC_EACH(r, &results.all) {
		found.uncertain += r->status == REQUIREMENT_UNCERTAIN;
		found.trusted += r->status == REQUIREMENT_TRUSTED;
	}
	analysis_free(a);
	return found;
}

static void write_row_of_roles(FILE *out, struct engine *e)
{
	struct analysis *a = analysis_new(e);
	CLEANUP(vec_release) worse_roles_list all = {0};

	worse_roles_find(a, 1, &all);
	query_write_row(out, all.at, all.len * sizeof(*all.at), NULL, 0);
	analysis_free(a);
}

static int run_check(void *context, FILE *out)
{
	const struct ui *ui = context;
	const struct ui_checker *checker = &ui->requirements.checker;
	struct engine *e = state_engine(ui->state); /* with the members that steps have changed */
	struct diag_list found = {0};
	CLEANUP(close_replicas_release) struct close_replicas close = {.engine = e};
	uint32_t last = 0;

	checker->find(checker->with, e, &found);
	DIAG_EACH(d, &found)
		write_finding(out, &close, d, find_service(ui, d->service, &last));
	query_write_row(out, close.is_close, close.is_close ? engine_model(e)->nreplicas : 0, NULL, 0);
	struct unchecked_requirements unchecked = {0};
	if (!found.all.len)
		unchecked = find_unchecked(e);
	query_write_row(out, &unchecked, sizeof(unchecked), NULL, 0);
	write_row_of_roles(out, e);
	write_unknowns(out, ui, &close);
	return 0;
}

/* Writes a row with the fix for each finding of run_check. */
static int run_adviser(void *context, FILE *out)
{
	const struct ui *ui = context;
	const struct ui_checker *checker = &ui->requirements.checker;
	struct engine *e = state_first_engine(ui->state);
	struct analysis *a = analysis_new(e);
	CLEANUP(diag_release) struct diag_list found = {0};

	checker->find(checker->with, e, &found);
	if (!checker->is_grader)
		advise_findings(a, &checker->text, &found);
	DIAG_EACH(d, &found) {
		struct strbuf fix = {0};

		if (d->advice && d->advice->n) /* the view of `S` has the instructions */
			sb_add_brief_advice(&fix, d->advice->at);
		else if (d->hint)
			sb_add(&fix, d->hint);
		query_write_row(out, NULL, 0, &fix, 1);
	}
	analysis_free(a);
	return 0;
}

/* Returns the finding in a row. It uses the memory of the query. */
static struct missed read_finding(const struct background_query *q, size_t row)
{
	const struct missed *record = query_record(q, row);
	const char *reason = query_text(q, row, REASON), *help = query_text(q, row, HELP);
	struct missed f = *record;

	f.message = query_text(q, row, MESSAGE);
	f.reason = *reason ? reason : NULL;
	f.help = *help ? help : NULL;
	f.shards = (const uint32_t *)(record + 1);
	f.places = f.shards + f.nshards;
	return f;
}

static void read_close_replicas(struct requirements *rs, const struct model *m, size_t row)
{
	CLEANUP(table_release) struct table seen = {0};

	if (rs->query.rows.at[row].record_bytes != m->nreplicas)
		return;
	rs->is_close = query_record(&rs->query, row);
	for (uint32_t v = 0; v < m->nservices; v++) {
		const uint32_t *first = &m->first_replica[m->services[v].first_shard];

		for (uint32_t i = *first; i < first[m->services[v].nshards]; i++)
			if (rs->is_close[i] && table_find_or_add(&seen, hash_pair(m->replicas[i], v), i) == i)
				vec_push(&rs->close_spots, (struct close_spot){m->replicas[i], v});
	}
	vec_sort(&rs->close_spots, bisect_compare);
}

static void read_doubts(struct requirements *rs, size_t row)
{
	const uint32_t n = rs->query.rows.at[row].ntexts;
	const char *text = query_text(&rs->query, row, 0);

	rs->doubts = n ? xcalloc(n, sizeof(*rs->doubts)) : NULL;
	for (uint32_t v = 0; v < n; v++, text += strlen(text) + 1)
		rs->doubts[v] = text;
}

/* ---- running the check ---- */

/*
 * A requirement can have several findings, for example "writes stop" and "data is lost". Findings
 * are sorted by position.
 */
static bool is_repeated(const struct requirements *rs, size_t at)
{
	const struct missed *m = &rs->all.at[at], *other = m;

	while (other > rs->all.at && (--other)->pos.file == m->pos.file &&
	       other->pos.line == m->pos.line && other->pos.col == m->pos.col)
		if (other->service == m->service)
			return true;
	return false;
}

static uint64_t hash_members(const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));

	if (state_engine(s) == state_first_engine(s))
		return 0;
	uint64_t hash = hash_bytes(m->replicas, m->nreplicas * sizeof(*m->replicas));

	for (uint32_t shard = 0; shard < m->nshards; shard++)
		hash = hash_mix(hash ^ hash_bytes(shard_roles(m, shard), shard_size(m, shard)));
	return hash;
}

void requirements_forget(struct ui *ui)
{
	struct requirements *rs = &ui->requirements;

	if (rs->progress == CHECK_NONE)
		return;
	requirements_release(ui);
	*rs = (struct requirements){.checker = rs->checker, .progress = CHECK_WANTED};
}

void requirements_follow_members(struct ui *ui)
{
	struct requirements *rs = &ui->requirements;

	if (rs->progress <= CHECK_WANTED || rs->members == hash_members(ui->state))
		return;
	requirements_forget(ui);
}

void requirements_begin(struct ui *ui)
{
	struct requirements *rs = &ui->requirements;

	if (rs->progress != CHECK_WANTED)
		return;
	rs->progress = CHECK_RUNS;
	rs->members = hash_members(ui->state);
	background_query_start(ui, &rs->query, NULL, run_check);
}

bool requirements_wait(struct ui *ui, int ms)
{
	struct requirements *rs = &ui->requirements;

	if (rs->progress != CHECK_RUNS)
		return rs->progress == CHECK_WANTED;
	if (background_query_wait(ui, &rs->query, ms))
		return true;
	rs->progress = rs->query.why ? CHECK_FAILED : CHECK_DONE;
	if (rs->progress == CHECK_DONE) {
		size_t n = rs->query.rows.len - ROWS_AFTER_FINDINGS;

		read_close_replicas(rs, ui->m, n);
		memcpy(&rs->unchecked, query_record(&rs->query, n + 1), sizeof(rs->unchecked));
		rs->worse_roles = query_record(&rs->query, n + 2);
		rs->nworse_roles = rs->query.rows.at[n + 2].record_bytes / sizeof(*rs->worse_roles);
		read_doubts(rs, n + 3);
		rs->shards = xcalloc(ui->m->nshards + 1ul, sizeof(*rs->shards));
		for (size_t i = 0; i < n; i++)
			vec_push(&rs->all, read_finding(&rs->query, i));
		for (size_t i = 0; i < n; i++) {
			struct missed *m = &rs->all.at[i];

			m->counts = !is_repeated(rs, i);
			rs->missed += m->counts;
			for (uint32_t shard = 0; shard < m->nshards; shard++)
				rs->shards[m->shards[shard]] = true;
		}
	}
	return true; /* views need an update */
}

bool fixes_work(struct ui *ui, bool are_shown, int ms)
{
	struct requirements *rs = &ui->requirements;

	if (are_shown && !rs->fixes.started && rs->all.len && !rs->members)
		background_query_start(ui, &rs->fixes, NULL, run_adviser);
	if (!rs->fixes.working)
		return false;
	if (background_query_wait(ui, &rs->fixes, ms) || rs->fixes.rows.len != rs->all.len)
		return true;
	for (size_t i = 0; i < rs->all.len; i++) {
		const char *fix = query_text(&rs->fixes, i, 0);

		rs->all.at[i].help = *fix ? fix : NULL;
	}
	return true; /* views need an update */
}

void requirements_release(struct ui *ui)
{
	struct requirements *rs = &ui->requirements;

	background_query_end(&rs->query);
	background_query_end(&rs->fixes);
	vec_free(&rs->all);
	free_all(rs->shards, rs->close_spots.at, rs->doubts);
}

/* ---- queries about the result ---- */

bool missed_by_shard(const struct missed *m, uint32_t shard)
{
	size_t at = bisect_first_from(m->shards, m->nshards, sizeof(*m->shards), shard);

	return at < m->nshards && m->shards[at] == shard;
}

/* Returns whether one place contains the other, or a member of it. */
static bool places_overlap(const struct model *m, place_id a, place_id b)
{
	if (a == b)
		return true;
	if (a < m->ndomains && b < m->ndomains)
		return domain_contains(m, a, b) || domain_contains(m, b, a);
	if (a < m->ndomains)
		return places_overlap(m, b, a);
	for (uint32_t i = 0; b < m->ndomains && i < m->shared[a - m->ndomains].nmembers; i++)
		if (places_overlap(m, m->shared[a - m->ndomains].members[i], b))
			return true;
	return false;
}

bool missed_near(const struct ui *ui, const struct missed *m, place_id p)
{
	for (uint32_t i = 0; i < m->nplaces; i++)
		if (places_overlap(ui->m, m->places[i], p))
			return true;
	return !m->nplaces;
}

bool requirements_missed_by_shard(const struct ui *ui, uint32_t shard)
{
	return ui->requirements.shards && ui->requirements.shards[shard];
}

const bool *known_close_replicas(const struct ui *ui)
{
	const struct requirements *rs = &ui->requirements;

	if (!rs->is_close)
		return NULL;
	/* between a step and requirements_follow_members(), they can be for other members */
	return rs->query.rows.at[rs->all.len].record_bytes == ui->m->nreplicas ? rs->is_close : NULL;
}

const bool *shown_close_replicas(const struct ui *ui)
{
	return ui->lasting.forecasts_hidden ? NULL : known_close_replicas(ui);
}

struct missed missed_for_shard(const struct ui *ui, const struct missed *m, uint32_t shard)
{
	const struct requirements *rs = &ui->requirements;
	const size_t row = (size_t)(m - rs->all.at);
	const uint32_t at = (uint32_t)bisect_first_from(m->shards, m->nshards, sizeof(shard), shard);
	struct missed own = *m;

	if (m->is_anti_affinity && at < MAX_DESCRIBED_SHARDS && missed_by_shard(m, shard)) {
		own.message = query_text(&rs->query, row, TEXTS + 2 * at + MESSAGE);
		own.reason = query_text(&rs->query, row, TEXTS + 2 * at + REASON);
	}
	return own;
}

bool is_service_uncertain(const struct ui *ui, uint32_t service)
{
	const struct background_query *q = &ui->requirements.query;

	if (ui->requirements.progress != CHECK_DONE)
		return false;
	const bool *uncertain = query_record(q, q->rows.len - 1);

	return uncertain[service];
}

bool sb_add_missed_requirement(struct strbuf *sb, const struct ui *ui, const struct missed *m,
                               enum requirement_form form)
{
	struct service_requirement r;
	place_id shown = m->nplaces == 1 ? m->places[0] : NO_PLACE;

	if (m->service == NO_SERVICE || !requirement_at(ui->m, m->service, m->pos, &r))
		return false;
	/* "any one AZ" is more general than the name of one AZ, but a shared domain must be named */
	sb_add_requirement(sb, ui->m, r, form,
	                   shown != NO_PLACE && shown >= ui->m->ndomains ? shown : NO_PLACE);
	return true;
}

void sb_add_missed_by_service(struct strbuf *sb, const struct ui *ui, const struct missed *m)
{
	if (!sb_add_missed_requirement(sb, ui, m, REQUIREMENT_IF)) {
		sb_add(sb, m->message);
		return;
	}
	sb_add_name_of_service(sb, ui->m, m->service);
	sb_addc(sb, ' ');
	sb_add_missed_requirement(sb, ui, m, REQUIREMENT_MUST);
}
