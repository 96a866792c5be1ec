/* rule_process - the child process that runs custom rules, and sends their rows to its parent */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/ascii.h"
#include "base/diag.h"
#include "model/names.h"
#include "sql/tables/query.h"
#include "sql/tables/query_p.h"
#include "sql/tables/rule_process_p.h"

#define NO_COLUMN UINT32_MAX
#define MIN_SECONDS 0.001 /* smallest limit, because 0 means no limit */

struct rule_run {
	FILE *out;
	struct query *q;
	uint32_t number; /* index of the rule */
	const struct custom_rule *rule;
	struct sql_query *query;
	uint32_t shard, service; /* columns with the shard and service of a row, or NO_COLUMN */
	struct sql_limits limits; /* remaining limits */
	size_t findings;          /* estimated size of the findings in bytes */
};

static void send_message(struct rule_run *a, struct rule_message message, const char *text,
                         size_t len)
{
	a->findings += sizeof(struct diag) + sizeof(message) + len;
	message.rule = a->number;
	message.len = (uint32_t)len;
	fwrite(&message, sizeof(message), 1, a->out);
	fwrite(text, 1, len, a->out);
}

static void send_text(struct rule_run *a, enum rule_message_kind kind, const char *text, size_t len)
{
	send_message(a, (struct rule_message){.kind = kind, .service = NO_SERVICE, .shard = NO_SHARD},
	             text, len);
}

/* ---- messages: {column} is replaced, {{ and }} are braces ---- */

static uint32_t column_named(const struct sql_query *q, const char *name, size_t len)
{
	for (uint32_t i = 0; i < sql_columns(q); i++)
		if (strlen(sql_column_name(q, i)) == len &&
		    !ascii_ncasecmp(sql_column_name(q, i), name, len))
			return i;
	return NO_COLUMN;
}

/* Returns the length of the next part of a message, or 0. For a {column}, sets its name. */
static size_t next_part(const char *text, const char **ret_name, size_t *ret_len)
{
	const char *close = strchr(text, '}');

	*ret_name = NULL;
	*ret_len = 0;
	if (!*text)
		return 0;
	if ((*text == '{' && text[1] == '{') || (*text == '}' && text[1] == '}'))
		return 2;
	if (*text != '{' || !close)
		return 1 + strcspn(text + 1, "{}");
	*ret_name = text + 1;
	*ret_len = (size_t)(close - text - 1);
	return (size_t)(close - text) + 1;
}

static bool check_message(struct rule_run *a)
{
	const char *text = a->rule->message, *name;
	size_t len, n;

	for (; text && (n = next_part(text, &name, &len)); text += n)
		if (name && column_named(a->query, name, len) == NO_COLUMN) {
			send_text(a, RULE_NO_COLUMN, name, len);
			return false;
		}
	return true;
}

static void add_sql_value(struct strbuf *sb, const struct sql_value *v)
{
	switch (v->type) {
	case SQL_NULL: sb_add(sb, "nothing"); break;
	case SQL_INT: sb_addf(sb, "%" PRId64, v->number); break;
	case SQL_REAL: sb_addf(sb, "%.15g", v->real); break;
	case SQL_TEXT: sb_addn(sb, v->text, v->len); break;
	case SQL_BLOB: sb_add(sb, "a blob"); break;
	}
}

static void sb_add_message(struct strbuf *sb, const struct rule_run *a,
                           const struct sql_value *values, uint32_t n)
{
	const char *text = a->rule->message, *name;
	size_t len, size;

	for (uint32_t i = 0; !text && i < n; i++) {
		sb_addf(sb, "%s%s ", i ? ", " : "", sql_column_name(a->query, i));
		add_sql_value(sb, &values[i]);
	}
	for (; text && (size = next_part(text, &name, &len)); text += size) {
		if (name)
			add_sql_value(sb, &values[column_named(a->query, name, len)]);
		else if (size == 2 && text[0] == text[1] && strchr("{}", *text))
			sb_addc(sb, *text);
		else
			sb_addn(sb, text, size);
	}
}

/* ---- service and shard of a row, by id or name ---- */

static uint32_t service_of_row(const struct rule_run *a, const struct sql_value *values)
{
	const struct sql_value *v = a->service == NO_COLUMN ? NULL : &values[a->service];

	if (v && v->type == SQL_INT && v->number >= 0 && v->number < a->q->m->nservices)
		return (uint32_t)v->number;
	return v && v->type == SQL_TEXT ? service_named(a->q->m, v->text, v->len) : NO_SERVICE;
}

static uint32_t shard_of_row(const struct rule_run *a, const struct sql_value *values,
                             uint32_t service)
{
	const struct sql_value *v = a->shard == NO_COLUMN ? NULL : &values[a->shard];

	if (v && v->type == SQL_INT && v->number >= 0 && v->number < a->q->m->nshards)
		return (uint32_t)v->number;
	return v && v->type == SQL_TEXT ? query_shard_named(a->q, service, v->text, v->len) : NO_SHARD;
}

static bool send_row(void *context, const struct sql_value *values, uint32_t n)
{
	struct rule_run *a = context;
	struct rule_message message = {.kind = RULE_ROW, .service = service_of_row(a, values)};
	CLEANUP(sb_release) struct strbuf text = {0};

	message.shard = shard_of_row(a, values, message.service);
	if (message.shard != NO_SHARD)
		message.service = model_service_of(a->q->m, message.shard);
	sb_add_message(&text, a, values, n);
	send_message(a, message, sb_text(&text), text.len);
	return a->findings <= a->limits.bytes / 2;
}

/* ---- running a rule ---- */

/* Subtracts the used time and steps from the limits. Returns false if nothing is left. */
static bool charge(struct rule_run *a, uint64_t steps, double started)
{
	a->limits.steps -= steps < a->limits.steps ? steps : a->limits.steps;
	if (a->limits.seconds > 0) {
		a->limits.seconds -= sql_seconds() - started;
		if (a->limits.seconds < MIN_SECONDS)
			return false;
	}
	return a->limits.steps > 0 && a->findings <= a->limits.bytes / 2;
}

static bool run_rule(struct rule_run *a)
{
	static const char too_many[] = "the findings take too much memory";
	double started = sql_seconds();
	CLEANUP(sql_problem_release) struct sql_problem problem = {0};
	struct sql_result answer = {0};
	enum sql_end end;
	char rows[32];

	a->query = sql_prepare(a->q->db, a->rule->sql, &problem);
	if (!a->query) {
		send_text(a, RULE_INVALID, sb_text(&problem.message), problem.message.len);
	} else if (check_message(a)) {
		a->service = column_named(a->query, "service", strlen("service"));
		a->shard = column_named(a->query, "grp", strlen("grp"));
		if (a->shard == NO_COLUMN)
			a->shard = column_named(a->query, "group", strlen("group"));
		end = sql_run(a->query, &a->limits, send_row, a, &answer, &problem);
		if (a->findings > a->limits.bytes / 2)
			send_text(a, RULE_STOPPED, too_many, strlen(too_many));
		else if (end != SQL_ANSWERED)
			send_text(a, end == SQL_STOPPED ? RULE_STOPPED : RULE_FAILED, sb_text(&problem.message),
			          problem.message.len);
		else if (answer.more)
			send_text(a, RULE_MORE_ROWS, rows,
			          (size_t)snprintf(rows, sizeof(rows), "%" PRIu64, answer.rows));
	}
	sql_query_free(a->query);
	return charge(a, answer.steps, started);
}

int run_custom_rules(void *context, FILE *out)
{
	struct rules_run *run = context;
	struct engine *e = analysis_engine(run->analysis);
	const struct model *m = engine_model(e);
	struct state *s = state_new(e);
	struct analysis *healthy = analysis_start(run->analysis) ? analysis_new(e) : run->analysis;
	struct rule_run a = {.out = out, .q = query_new(s, healthy), .limits = run->limits};

	for (; a.number < m->nrules; a.number++) {
		a.rule = &m->rules[a.number];
		send_text(&a, RULE_STARTED, "", 0);
		fflush(out); /* the process may be killed while it runs the rule */
		if (!run_rule(&a))
			break;
	}
	query_free(a.q);
	if (healthy != run->analysis)
		analysis_free(healthy);
	state_free(s);
	return 0;
}
