/* submission_checker - finds the exercise of a submission, and reports its grade as findings */
#include "explorer/submission_checker_p.h"

#include <string.h>

#include "base/path.h"
#include "base/text.h"
#include "exercises/grade.h"
#include "explorer/requirements_checker_p.h"
#include "input/exercises.h"
#include "input/lessons.h"
#include "loader/builtin_systems.h"
#include "loader/loader.h"
#include "model/names.h"
#include "sql/journal/saved_file.h"
#include "words/requirement_words.h"

#define GRADE_CODE "FL043"
#define MAX_TASK_LINES 500

/* ---- which exercise ---- */

/* Adds the first word of a shell command, as sb_add_shell_word() has quoted it. */
static void add_unquoted_word(struct strbuf *sb, const char *at, const char *end)
{
	for (bool is_quoted = false; at < end && (is_quoted || *at != ' '); at++) {
		if (*at == '\'')
			is_quoted = !is_quoted;
		else if (*at == '\\' && !is_quoted && at + 1 < end)
			sb_addc(sb, *++at);
		else
			sb_addc(sb, *at);
	}
}

static void add_exercise_in_comment(struct strbuf *sb, const struct source *submission)
{
	static const char start[] = "# " GRADE_LABEL "faultline lesson ";
	size_t at = 0, len;

	for (unsigned n = 0; n < MAX_TASK_LINES && !sb->len; n++) {
		const char *line = source_next_line(submission, &at, &len);

		if (!line)
			return;
		if (len > strlen(start) && !memcmp(line, start, strlen(start)))
			add_unquoted_word(sb, line + strlen(start), line + len);
	}
}

/* Adds the name of a built-in exercise, or a path, or nothing if the file is no submission. */
static void add_exercise_name(struct strbuf *sb, const struct source *submission,
                              const struct model *m)
{
	CLEANUP(sb_release) struct strbuf title = {0};

	add_exercise_in_comment(sb, submission);
	sb_addf(&title, "\ntitle: %s\n", m->title);
	for (const struct embedded *e = builtin_exercises; e->name && !sb->len; e++)
		if (strstr(e->text, sb_text(&title)))
			sb_add(sb, e->name);
}

/* The path comes from a submission, so it is as untrusted as one from a journal. */
static bool read_regular_file(struct source *ret, const char *path)
{
	CLEANUP(free_pointer) char *real = path_real(path);
	const char *why;
	const bool ok = real && saved_file_read(ret, real, &why);

	ret->name = "<exercise>";
	return ok;
}

/* Looks where --grade would, and then beside the submission. */
static bool read_exercise(struct source *ret, const char *name, const struct source *submission)
{
	const struct embedded *builtin = lessons_find_exercise(name);
	CLEANUP(free_pointer) char *folder = path_directory(submission->name);
	CLEANUP(sb_release) struct strbuf beside = {0};

	if (builtin) {
		source_from_text(ret, builtin->name, builtin->text, builtin->len);
		return true;
	}
	sb_addf(&beside, "%s/%s", folder, path_file_name(name));
	return read_regular_file(ret, name) || read_regular_file(ret, sb_text(&beside));
}

/* ---- the grade as findings about the model of the submission ---- */

/* Findings are counted by their positions, so those without a line get columns of their own. */
static struct src_pos next_free_position(const struct diag_list *found)
{
	return (struct src_pos){.col = (uint32_t)found->all.len + 1};
}

static void report_missed_criterion(const struct model *m, const struct criterion *c,
                                    const struct graded_criterion *graded, struct diag_list *ret)
{
	const uint32_t service = graded->service ?
	                             service_named(m, graded->service, strlen(graded->service)) :
	                             NO_SERVICE;
	struct src_pos pos = next_free_position(ret);

	if (service != NO_SERVICE && c->kind == CRITERION_OF_SERVICE &&
	    c->item < requirements_of(m, service))
		pos = requirement_pos(m, (struct service_requirement){service, c->item});
	struct diag *d = diag_error(ret, GRADE_CODE, pos, "%s. Now: %s", graded->text, graded->reason);

	if (service != NO_SERVICE)
		d->service = arena_strdup(&ret->arena, graded->service);
}

static void report_grade(const struct assignment *a, const struct source *submission,
                         const struct model *m, struct diag_list *ret)
{
	CLEANUP(grade_release) struct grade g = grade_submission(a, submission);
	CLEANUP(vec_release) criterion_list criteria = {0};

	DIAG_EACH(d, &g.errors)
		if (d->severity == SEVERITY_ERROR)
			diag_error(ret, GRADE_CODE, next_free_position(ret), "the answer is invalid: %s",
			           d->message);
	assignment_list_criteria(a->model, &criteria);
	for (size_t i = 0; i < criteria.len && g.result == GRADE_FAILED; i++)
		if (!g.criteria.at[i].is_met)
			report_missed_criterion(m, &criteria.at[i], &g.criteria.at[i], ret);
}

/* Returns false if the source is no valid exercise. */
static bool grade_by(struct source *exercise, const char *name, const struct source *submission,
                     const struct model *m, struct diag_list *ret)
{
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct model *loaded = NULL;

	if (load_model(exercise, &diags, &loaded) != LOAD_OK)
		return false;
	struct assignment a = {.name = name, .source = exercise, .model = loaded};
	const bool is_valid = loaded->exercise && assignment_open(&a, &diags);

	if (is_valid)
		report_grade(&a, submission, m, ret);
	assignment_release(&a);
	model_free(loaded);
	return is_valid;
}

static void find_missed_criteria(void *with, struct engine *e, struct diag_list *ret)
{
	const struct source *submission = with;
	const struct model *m = engine_model(e);
	CLEANUP(sb_release) struct strbuf name = {0}, shown = {0};
	CLEANUP(source_release) struct source exercise = {0};

	if (m->exercise) {
		sb_add(&name, submission->name);
		source_from_text(&exercise, submission->name, submission->text, submission->len);
	} else {
		add_exercise_name(&name, submission, m);
	}
	sb_add_clean(&shown, sb_text(&name), name.len);
	if (!m->exercise && !read_exercise(&exercise, sb_text(&name), submission))
		diag_error(ret, GRADE_CODE, next_free_position(ret),
		           "not graded: put the exercise '%s' beside this file", sb_text(&shown));
	else if (!grade_by(&exercise, sb_text(&shown), submission, m, ret))
		diag_error(ret, GRADE_CODE, next_free_position(ret),
		           "not graded: '%s' is not a valid exercise; --grade says why", sb_text(&shown));
}

struct ui_checker checker_of_file(const struct source *source, const struct model *m)
{
	struct ui_checker checker = requirements_checker(source);
	CLEANUP(sb_release) struct strbuf name = {0};

	add_exercise_name(&name, source, m);
	checker.is_grader = m->exercise || name.len;
	if (checker.is_grader)
		checker.find = find_missed_criteria;
	return checker;
}
