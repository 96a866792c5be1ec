/* sql_report - results of SQL queries as a table, CSV or JSON, and the list of tables */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "output/columns.h"
#include "output/sql/sql_report.h"
#include "output/wide_table_p.h"

/* Returns a unique column name, because members of JSON and {column} in rules need one. */
static char *distinct_name(char *const *names, uint32_t n, const char *name)
{
	struct strbuf sb = {0};
	bool taken = true;

	for (unsigned k = 0; taken; k++) {
		sb_clear(&sb);
		sb_add(&sb, name);
		if (k)
			sb_addf(&sb, ":%u", k);
		taken = false;
		for (uint32_t i = 0; i < n; i++)
			taken |= !strcmp(names[i], sb_text(&sb));
	}
	return sb.text ? sb.text : xstrdup("");
}

static void set_sql_value(struct value *v, const struct sql_value *from)
{
	switch (from->type) {
	case SQL_NULL: value_null(v); break;
	case SQL_INT: value_int(v, from->number); break;
	case SQL_REAL: value_real(v, from->real); break;
	case SQL_TEXT:
		value_text(v, "");
		sb_addn(&v->text, from->text, from->len);
		break;
	case SQL_BLOB:
		value_text(v, "X'");
		for (size_t i = 0; i < from->len; i++)
			sb_addf(&v->text, "%02X", (unsigned char)from->text[i]);
		sb_addc(&v->text, '\'');
	}
}

void sb_add_sql_value(struct strbuf *sb, const struct sql_value *v)
{
	struct value value = {.type = VALUE_ABSENT};

	set_sql_value(&value, v);
	if (v->type == SQL_NULL)
		sb_add(sb, "-");
	else if (v->type == SQL_INT)
		sb_addf(sb, "%jd", (intmax_t)v->number);
	else if (v->type == SQL_REAL)
		sb_add_real(sb, v->real);
	else
		sb_add_clean(sb, sb_text(&value.text), value.text.len);
	sb_release(&value.text);
}

struct printed_rows {
	struct rows_out out;     /* for CSV and JSON */
	struct wide_table table; /* for text */
	FILE *file;
	bool any;
};

static bool print_row(void *context, const struct sql_value *values, uint32_t n)
{
	struct printed_rows *r = context;
	struct value *v = rows_next(&r->out);

	for (uint32_t i = 0; i < n; i++)
		set_sql_value(&v[i], &values[i]);
	return !ferror(r->file);
}

static bool print_text_row(void *context, const struct sql_value *values, uint32_t n)
{
	struct printed_rows *r = context;
	CLEANUP(sb_release) struct strbuf text = {0};

	r->any = true;
	ARRAY_EACH(v, values, n) {
		sb_clear(&text);
		sb_add_sql_value(&text, v);
		wide_table_add(&r->table, sb_text(&text), v->type == SQL_TEXT || v->type == SQL_BLOB);
	}
	return !ferror(r->file);
}

static struct wide_table begin_text_table(FILE *out, char *const *names, uint32_t n)
{
	struct wide_table table = {.out = out, .ncolumns = n, .is_ruled = true};
	CLEANUP(arena_release) struct arena arena = {0};

	ARRAY_EACH(name, names, n)
		wide_table_add(&table, TEXT(&arena, sb_add_clean, *name, strlen(*name)), false);
	return table;
}

enum sql_end sql_print_rows(FILE *out, enum rows_format format, const char *file,
                            const struct sql_limits *limits, struct sql_query *query,
                            struct sql_result *ret, struct sql_problem *ret_problem)
{
	struct printed_rows r = {.file = out};
	uint32_t n = sql_columns(query);
	CLEANUP(free_pointer) char **names = xcalloc(n, sizeof(*names));
	CLEANUP(free_pointer) struct report_column *columns = xcalloc(n, sizeof(*columns));
	struct json json = json_to(out);

	for (uint32_t i = 0; i < n; i++) {
		names[i] = distinct_name(names, i, sql_column_name(query, i));
		columns[i] = (struct report_column){.key = names[i]};
	}
	if (format == ROWS_TABLE) {
		r.table = begin_text_table(out, names, n);
	} else if (format == ROWS_CSV) {
		r.out = rows_csv(out, columns, n);
	} else {
		json = json_report(out, file);
		json_words(&json, "columns", (const char *const *)names, n);
		r.out = rows_json(&json, "rows", columns, n);
	}
	enum sql_end end = sql_run(query, limits, format == ROWS_TABLE ? print_text_row : print_row, &r,
	                           ret, ret_problem);
	if (end == SQL_ANSWERED || r.any)
		wide_table_flush(&r.table);
	wide_table_release(&r.table);
	rows_done(&r.out);
	if (format == ROWS_JSON) {
		json_bool(&json, "complete", end == SQL_ANSWERED && !ret->more);
		json_end(&json);
	}
	for (uint32_t i = 0; i < n; i++)
		free(names[i]);
	return end;
}

/* ---- errors ---- */

void sb_add_sql_problem(struct strbuf *sb, const char *text, const struct sql_problem *p)
{
	size_t len = strlen(text), from, to;
	CLEANUP(sb_release) struct strbuf before = {0};

	sb_add_clean(sb, sb_text(&p->message), p->message.len);
	if (p->at > len)
		return;
	from = to = p->at;
	while (from > 0 && text[from - 1] != '\n')
		from--;
	to += strcspn(text + to, "\n");
	sb_add_clean(&before, text + from, p->at - from);
	sb_add(sb, "\n  ");
	sb_addn(sb, sb_text(&before), before.len);
	sb_add_clean(sb, text + p->at, to - p->at);
	sb_add(sb, "\n  ");
	sb_repeat(sb, " ", (size_t)text_cells(sb_text(&before)));
	sb_addc(sb, '^');
}

/* ---- list of tables ---- */

static void print_table(FILE *out, const struct sql_relation *r)
{
	CLEANUP(sb_release) struct strbuf line = {0};
	int widest = 0;

	for (uint32_t i = 0; i < r->ncolumns; i++) {
		int cells = text_cells(r->columns[i].name);

		widest = cells > widest ? cells : widest;
	}
	fprintf(out, "%s: %s\n", r->name, r->about);
	ARRAY_EACH(c, r->columns, r->ncolumns) {
		sb_clear(&line);
		sb_add(&line, "  ");
		sb_add_clean(&line, c->name, strlen(c->name));
		sb_repeat(&line, " ", (size_t)(widest - text_cells(c->name)));
		sb_addf(&line, "  %-7s  ", sql_type_names[c->type]);
		sb_add_clean(&line, c->about, strlen(c->about));
		fprintf(out, "%s\n", sb_text(&line));
	}
}

void sql_print_tables(FILE *out, enum rows_format format, const struct sql_relation *relations,
                      size_t n)
{
	for (size_t i = 0; i < n && format != ROWS_JSON; i++) {
		fputs(i ? "\n" : "", out);
		print_table(out, &relations[i]);
	}
	if (format != ROWS_JSON)
		return;
	struct json j = json_report(out, NULL);

	json_open_array(&j, "tables");
	for (size_t i = 0; i < n; i++) {
		json_add(&j, "{name: %s, about: %s, columns: [", relations[i].name, relations[i].about);
		ARRAY_EACH(c, relations[i].columns, relations[i].ncolumns)
			json_add(&j, "{name: %s, type: %s, about: %s, argument: !%d}", c->name,
			         sql_type_names[c->type], c->about, c->argument);
		json_add(&j, "]}");
	}
	json_end(&j);
}
