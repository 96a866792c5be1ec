/* grade_report - prints grades as text, CSV or JSON. */
#include <string.h>

#include "base/prose.h"
#include "base/text.h"
#include "exercises/submission_p.h"
#include "output/columns.h"
#include "words/phrases.h"

static const char *const result_names[GRADE_RESULTS] = {
	[GRADE_PASSED] = "passed", [GRADE_FAILED] = "failed", [GRADE_INVALID] = "invalid",
};

static void add_error(struct strbuf *sb, const struct diag *d)
{
	sb_add(sb, d->message);
	if (d->hint)
		sb_addf(sb, "; %s", d->hint);
}

/* ---- one submission, for the student ---- */

static void add_errors(struct strbuf *sb, const struct grade *g)
{
	DIAG_EACH(d, &g->errors) {
		sb_add_file_name(sb, g->file);
		if (d->pos.line)
			sb_addf(sb, ":%u:%u", d->pos.line, d->pos.col);
		sb_add(sb, ": ");
		add_error(sb, d);
		sb_addc(sb, '\n');
	}
}

static void add_criterion(struct strbuf *sb, const struct grade *g,
                          const struct graded_criterion *c)
{
	static const char indent[] = "          ";
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add(&text, c->text);
	if (c->is_met && c->reason)
		sb_addf(&text, " (%s)", c->reason);
	sb_add_paragraphs(sb, c->is_met ? "  met     " : "  MISSED  ", sb_text(&text));
	if (c->is_met)
		return;
	sb_clear(&text);
	sb_addf(&text, "Why: %s.", c->reason);
	sb_add_paragraphs(sb, indent, sb_text(&text));
	if (!c->actions)
		return;
	CLEANUP(sb_release) struct strbuf file = {0};

	sb_add_clean(&file, g->file, strlen(g->file));
	sb_addf(sb, "%sSee: faultline whatif ", indent);
	sb_add_shell_word(sb, sb_text(&file), "-_./");
	sb_addf(sb, " %s\n", c->actions);
}

static void add_ignored(struct strbuf *sb, const struct grade *g)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!g->ignored.len)
		return;
	sb_add(&text, "Your changes to ");
	sb_add_list(&text, g->ignored.at, g->ignored.len, "and");
	sb_add(&text, " were ignored: the grade uses the exercise's version. Undo them, or 'whatif' "
	              "and the explorer may disagree with the grade.");
	sb_addc(sb, '\n');
	sb_add_paragraphs(sb, "Note: ", sb_text(&text));
}

static void add_kept_settings(struct strbuf *sb, const struct grade *g)
{
	VEC_EACH(kept, &g->kept) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_addf(&text, "%s is missing, so the grade uses '%s', as in the starting file. 'whatif' "
		        "and the explorer use its default, and may disagree.", kept->key, kept->value);
		sb_addc(sb, '\n');
		sb_add_paragraphs(sb, "Note: ", sb_text(&text));
	}
}

void grade_print(FILE *out, const struct assignment *a, const struct grade *g)
{
	CLEANUP(sb_release) struct strbuf sb = {0};
	const char *hint = a->model->exercise->hint;

	if (g->result == GRADE_INVALID) {
		sb_add_phrase(&sb, NULL, "invalid: {file %s} can't be graded\n\n", g->file);
		add_errors(&sb, g);
	} else {
		sb_add_phrase(&sb, NULL, "%s: {file %s} meets %u of %zu requirements\n\n",
		              result_names[g->result], g->file, g->nmet, g->criteria.len);
		VEC_EACH(c, &g->criteria)
			add_criterion(&sb, g, c);
	}
	add_ignored(&sb, g);
	add_kept_settings(&sb, g);
	if (g->result == GRADE_FAILED && hint) {
		sb_addc(&sb, '\n');
		sb_add_paragraphs(&sb, "Hint: ", hint);
	}
	fputs(sb_text(&sb), out);
}

/* ---- the solution, for the teacher ---- */

void grade_print_solution(FILE *out, const struct assignment *a, const struct grade *g)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	if (g->result == GRADE_INVALID) {
		sb_add(&sb, "The solution can't be graded:\n");
		add_errors(&sb, g);
	} else {
		sb_add(&sb, "Solution (others may also pass):\n");
		sb_add_solution(&sb, a);
		sb_addf(&sb, "\nIt meets %u of %zu requirements:\n", g->nmet, g->criteria.len);
		VEC_EACH(c, &g->criteria)
			add_criterion(&sb, g, c);
		add_kept_settings(&sb, g);
	}
	fputs(sb_text(&sb), out);
}

/* ---- a table, for the teacher ---- */

enum {
	COL_FILE, COL_EXERCISE, COL_RESULT, COL_MET, COL_TOTAL, COL_IGNORED, COL_PROBLEMS, COL_STUDENT,
};
static const struct report_column grade_columns[] = {
	[COL_FILE] = {.key = "file"},
	[COL_EXERCISE] = {.key = "exercise"},
	[COL_RESULT] = {.key = "result"},
	[COL_MET] = {.key = "met"},
	[COL_TOTAL] = {.key = "total"},
	[COL_IGNORED] = {.key = "ignored"},
	[COL_PROBLEMS] = {.key = "problems"},
	[COL_STUDENT] = {.key = "student"},
};

/* Adds the errors of an invalid submission, or else what it misses. */
static void add_problems(struct strbuf *sb, const struct grade *g, size_t most)
{
	size_t n = 0;

	DIAG_EACH(d, &g->errors) {
		if (n++ >= most)
			continue;
		sb_add(sb, sb->len ? "; " : "");
		if (d->pos.line)
			sb_addf(sb, "line %u: ", d->pos.line);
		sb_add(sb, d->message);
	}
	VEC_EACH(c, &g->criteria) {
		if (c->is_met || g->result == GRADE_INVALID)
			continue;
		if (n++ < most)
			sb_addf(sb, "%s%s", sb->len ? "; " : "", c->text);
	}
	if (n > most)
		sb_addf(sb, " (and %zu more)", n - most);
}

static void add_ignored_keys(struct strbuf *sb, const struct grade *g)
{
	VEC_EACH(key, &g->ignored)
		sb_addf(sb, "%s%s", sb->len ? " " : "", *key);
	VEC_EACH(kept, &g->kept)
		sb_addf(sb, "%s%s", sb->len ? " " : "", kept->key);
}

static void print_grades_as_csv(FILE *out, const struct assignment *a, const grade_list *all)
{
	struct rows_out rows = rows_csv(out, grade_columns, COUNT_OF(grade_columns));
	CLEANUP(arena_release) struct arena arena = {0};

	VEC_EACH(g, all) {
		struct value *row = rows_next(&rows);

		value_text(&row[COL_FILE], g->file);
		value_text(&row[COL_EXERCISE], a->name);
		value_text(&row[COL_RESULT], result_names[g->result]);
		value_int(&row[COL_MET], g->nmet);
		value_int(&row[COL_TOTAL], (int64_t)g->criteria.len);
		value_nonempty_text(&row[COL_IGNORED], TEXT(&arena, add_ignored_keys, g));
		value_nonempty_text(&row[COL_PROBLEMS], TEXT(&arena, add_problems, g, SIZE_MAX));
		value_text(&row[COL_STUDENT], g->student);
	}
	rows_done(&rows);
}

static void add_grade_row(struct document *doc, const struct grade *g)
{
	const char *ignored = TEXT(&doc->arena, add_ignored_keys, g);
	const char *problems = TEXT(&doc->arena, add_problems, g, 1);

	document_row(doc);
	document_cell(doc, TONE_STRONG, "{text %s}", g->student);
	document_cell(doc, g->result == GRADE_PASSED ? TONE_PLAIN : TONE_BAD, "%s",
	              result_names[g->result]);
	document_cell(doc, TONE_PLAIN, "%u of %zu", g->nmet, g->criteria.len);
	document_cell(doc, TONE_PLAIN, "{text %s}", *problems ? problems : "-");
	if (!*ignored)
		return;
	document_line(doc, LABEL_NO_EFFECT, "ignored changes: {text %s}", ignored);
	document_subject(doc, "{text %s}", g->student);
}

static size_t count_results(const grade_list *all, enum grade_result result)
{
	size_t n = 0;

	VEC_EACH(g, all)
		n += g->result == result;
	return n;
}

static void print_grade_table(FILE *out, const grade_list *all, struct text_look look)
{
	CLEANUP(document_release) struct document doc = document_for(NULL, look);

	document_headline(&doc, NULL, TONE_PLAIN, "%zu passed, %zu failed, %zu invalid",
	                  count_results(all, GRADE_PASSED), count_results(all, GRADE_FAILED),
	                  count_results(all, GRADE_INVALID));
	document_headings(&doc, "Student", "Result", "Met", "Problems");
	VEC_EACH(g, all)
		add_grade_row(&doc, g);
	document_print(out, &doc, look);
}

/* ---- JSON ---- */

static void write_grade(struct json *j, const struct grade *g)
{
	json_open_object(j, NULL);
	json_add(j, "student: %s, file: %s, result: %s, met: %u, total: %zu", g->student, g->file,
	         result_names[g->result], g->nmet, g->criteria.len);
	json_open_array(j, "requirements");
	VEC_EACH(c, &g->criteria)
		json_add(j, "{text: %s, service: ?%s, met: !%d, reason: ?%s, actions: ?%s}", c->text,
		         c->service, c->is_met, c->reason, c->actions);
	json_close(j);
	json_open_array(j, "errors");
	DIAG_EACH(d, &g->errors)
		json_add(j, "{line: ?%u, column: ?%u, message: %s, hint: ?%s}", d->pos.line, d->pos.col,
		         d->message, d->hint);
	json_close(j);
	json_open_array(j, "ignored");
	VEC_EACH(key, &g->ignored)
		json_text(j, NULL, *key);
	VEC_EACH(kept, &g->kept)
		json_text(j, NULL, kept->key);
	json_close(j);
	json_close(j);
}

static void print_grades_as_json(FILE *out, const struct assignment *a, const grade_list *all)
{
	struct json j = json_report(out, NULL);

	json_text(&j, "exercise", a->name);
	json_open_array(&j, "answers");
	VEC_EACH(g, all)
		write_grade(&j, g);
	json_close(&j);
	json_open_object(&j, "totals");
	for (enum grade_result result = 0; result < GRADE_RESULTS; result++)
		json_int(&j, result_names[result], (int64_t)count_results(all, result));
	json_end(&j);
}

void grade_print_all(FILE *out, const struct assignment *a, const grade_list *all,
                     enum format format, struct text_look look)
{
	if (format == FORMAT_JSON)
		print_grades_as_json(out, a, all);
	else if (format == FORMAT_CSV)
		print_grades_as_csv(out, a, all);
	else
		print_grade_table(out, all, look);
}
