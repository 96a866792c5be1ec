/*
 * check_tables - the tables `tolerances` and `findings`, which are always about the healthy state
 */
#include <string.h>

#include "advice/adviser.h"
#include "analysis/whatif/failure_caveats.h"
#include "check/rule_list.h"
#include "model/names.h"
#include "sql/tables/query_p.h"

/* ---- tolerances ---- */

enum {
	TOLERANCE_SERVICE,
	TOLERANCE_LEVEL,
	TOLERANCE_TARGET,
	TOLERANCE_TOLERANCE,
	TOLERANCE_UNDECIDED,
	TOLERANCE_IN_DOUBT
};
static const struct sql_column tolerance_columns[] = {
	{"service", SQL_INT, "the service", false},
	{"level", SQL_TEXT, "the level of the failing domains", false},
	{"target", SQL_TEXT, "writes, reads or data", false},
	{"tolerance", SQL_INT,
     "number of simultaneous failures tolerated; -1 if broken with everything up; infinite if no "
     "number of failures breaks it",
     false},
	{"undecided", SQL_INT, "1 if the search was stopped; the real value may be higher", false},
	{"in_doubt", SQL_INT, "1 if an unknown makes one failure worse; NULL if not all were tried",
     false},
};

static uint64_t rows_each(const struct model *m)
{
	return (uint64_t)m->nlevels * TARGETS;
}

static const struct tolerance *tolerance_of(struct query *q, uint32_t service)
{
	if (!q->tolerances)
		q->tolerances = xcalloc(q->m->nservices, sizeof(*q->tolerances));
	if (!q->tolerances[service]) {
		q->tolerances[service] = xcalloc(1, sizeof(**q->tolerances));
		analysis_tolerance_for_clients(query_analysis(q), service, q->tolerances[service]);
	}
	return q->tolerances[service];
}

static void tolerance_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	struct query *q = c->context;
	uint32_t service = (uint32_t)(c->row / rows_each(q->m)),
	         rest = (uint32_t)(c->row % rows_each(q->m));
	uint32_t level = rest / TARGETS + 1, target = rest % TARGETS;

	switch (column) {
	case TOLERANCE_SERVICE: sql_give_int(out, service); break;
	case TOLERANCE_LEVEL:
		sql_give_word(out, level_label(q->m, level));
		break;
	case TOLERANCE_TARGET: sql_give_word(out, target_names[target]); break;
	case TOLERANCE_TOLERANCE:
		if (tolerance_of(q, service)->at[target][level] == TOLERANCE_UNBREAKABLE)
			sql_give_real(out, (double)INFINITY);
		else
			sql_give_int(out, tolerance_of(q, service)->at[target][level]);
		break;
	case TOLERANCE_UNDECIDED: sql_give_int(out, tolerance_of(q, service)->undecided); break;
	case TOLERANCE_IN_DOUBT:
		if (caveat_at_level(query_analysis(q), service, (uint8_t)level, CAVEAT_DOUBT))
			sql_give_int(out, true);
		else if (!analysis_caveats(query_analysis(q))->is_incomplete)
			sql_give_int(out, false);
		break;
	}
}

static void span_tolerances(struct sql_cursor *c, const struct sql_path *path,
                            const struct sql_wanted *w, uint64_t *ret_first, uint64_t *ret_end)
{
	const struct model *m = ((struct query *)c->context)->m;

	(void)path;
	clamp_range(w, m->nservices, ret_first, ret_end);
	*ret_first *= rows_each(m);
	*ret_end *= rows_each(m);
}
static const struct sql_path tolerance_paths[] = {PATH_SORTED(TOLERANCE_SERVICE, 10)};

/* ---- findings ---- */

#define MAX_FINDINGS 1000000u

enum {
	FINDING_ID, FINDING_CODE, FINDING_SEVERITY, FINDING_LINE, FINDING_FILE, FINDING_COL,
	FINDING_SERVICE, FINDING_SHARD, FINDING_MESSAGE, FINDING_HINT
};
static const struct sql_column finding_columns[] = {
	{"id", SQL_INT, "from 0, in the order of `check`", false},
	{"code", SQL_TEXT, "FL and three digits", false},
	{"severity", SQL_TEXT, "error, warning or note", false},
	{"line", SQL_INT, "line in the file", false},
	{"file", SQL_TEXT, "the file; NULL for exports", false},
	{"col", SQL_INT, "in code points, from 1", false},
	{"service", SQL_INT, "the service of the finding, or NULL", false},
	{"grp", SQL_INT, "the shard of the finding, or NULL", false},
	{"message", SQL_TEXT, "what is wrong", false},
	{"hint", SQL_TEXT, "suggested fix, or NULL", false},
};
static const struct sql_path finding_paths[] = {PATH_BY_ROW(FINDING_ID)};

static void find_findings(struct query *q, enum check_detail detail)
{
	diag_release(&q->findings);
	q->findings.cap = MAX_FINDINGS;
	check_model(query_analysis(q), detail, NULL, &q->findings);
	advise_findings(query_analysis(q), &q->text_of_file, &q->findings);
	diag_sort(&q->findings);
	q->checked = true;
	q->has_texts = detail != CHECK_WITHOUT_TEXTS;
}

static uint64_t finding_rows(void *context)
{
	struct query *q = context;

	if (!q->checked)
		find_findings(q, CHECK_WITHOUT_TEXTS);
	return q->findings.all.len;
}

/* Most queries about many shards only count findings, so texts are written when one is needed. */
static const struct diag *finding_with_texts(struct query *q, uint64_t row)
{
	if (!q->has_texts)
		find_findings(q, CHECK_UNIDENTIFIED);
	return q->findings.all.at[row];
}

static void finding_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	struct query *q = c->context;
	const struct diag *d = q->findings.all.at[c->row];
	uint32_t service = NO_SERVICE, shard = NO_SHARD;

	if ((column == FINDING_SERVICE || column == FINDING_SHARD) && d->service)
		service = service_named(q->m, d->service, strlen(d->service));
	if (column == FINDING_SHARD && d->shard)
		shard = query_shard_named(q, service, d->shard, strlen(d->shard));
	switch (column) {
	case FINDING_ID: sql_give_int(out, (int64_t)c->row); break;
	case FINDING_CODE: sql_give_word(out, d->code); break;
	case FINDING_SEVERITY: sql_give_word(out, severity_name(d->severity)); break;
	case FINDING_LINE: give_line(out, q->m, d->pos.line); break;
	case FINDING_FILE: give_file(out, q->m, d->pos); break;
	case FINDING_COL: give_line(out, q->m, d->pos.col); break;
	case FINDING_SERVICE:
		if (service != NO_SERVICE)
			sql_give_int(out, service);
		break;
	case FINDING_SHARD:
		if (shard != NO_SHARD)
			sql_give_int(out, shard);
		break;
	case FINDING_MESSAGE: sql_give_word(out, finding_with_texts(q, c->row)->message); break;
	case FINDING_HINT:
		d = finding_with_texts(q, c->row);
		if (d->hint)
			sql_give_word(out, d->hint);
		break;
	}
}

void add_check_tables(struct query *q)
{
	q->tables[TABLE_TOLERANCES] = (struct sql_relation){
		"tolerances", "failure tolerance of services, from the healthy state",
		TABLE_COLUMNS(tolerance_columns),
		TABLE_PATHS(tolerance_paths), .nrows = q->m->nservices * rows_each(q->m),
		.value = tolerance_value, .span = span_tolerances};
	q->tables[TABLE_FINDINGS] = (struct sql_relation){
		"findings",
		"most findings of `check`, in the healthy state, one row per shard",
		TABLE_COLUMNS(finding_columns), TABLE_PATHS(finding_paths), .rows = finding_rows,
		.value = finding_value};
}
