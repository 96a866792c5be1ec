/* lesson_command - `faultline lesson`: lessons and exercises, built in or in files */
#include <stdio.h>
#include <string.h>

#include "cli/command_input_p.h"
#include "cli/command_p.h"
#include "cli/commands/explore_command_p.h"
#include "cli/explore/lessons_p.h"
#include "cli/lesson/exercises_p.h"
#include "cli/options_p.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/text_output.h"
#include "loader/builtin_systems.h"
#include "output/format.h"
#include "output/lesson/lesson_report.h"

static const struct option_row lesson_options[] = {
	OPTION_ROW('p', "present", OPTION_FLAG, present,
               .help = "presentation mode: slides for an audience"),
	OPTION_ROW('n', "notes", OPTION_FLAG, notes,
               .help = "print the instructor's notes: a lesson's answers, an exercise's solution"),
	OPTION_ROW(0, "start", OPTION_FLAG, start,
               .help = "write the starting file of an exercise (default: NAME-answer.yaml)"),
	OPTION_ROW(0, "grade", OPTION_FLAG, grade,
               .help = "grade answers: files or directories (default: NAME-answer.yaml)"),
	OPTION_ROW('f', "format", OPTION_CHOICE, format, .choices = table_format_words,
               .help = "output format of --grade"),
	OPTION_ROW(0, "source", OPTION_FLAG, source,
               .help = "print the YAML of a lesson or exercise, as a template for your own"),
	SCREEN_ROWS,
	COMMON_ROWS(USES_AFTER | USES_COLOR),
	OPTIONS_END,
};

/* ---- the list ---- */

static int list_builtin(const struct options *set, const struct embedded *all)
{
	for (const struct embedded *e = all; e->name; e++) {
		CLEANUP(command_input_release) struct command_input s = {.out = stdout};
		int status = command_input_open_embedded(&s, set, e);
		int number = (int)strcspn(e->name, "-");

		if (status != EXIT_OK)
			return status;
		printf("  %2.*s  %-16s %s\n", number, e->name, e->name + number + 1, s.model->title);
	}
	return EXIT_OK;
}

/* The list and the next prompt fit into 24 rows. */
static int list_course(const struct options *set)
{
	int status = list_builtin(set, builtin_lessons);

	status = worse_status(status, list_builtin(set, builtin_exercises));
	puts("Run: faultline lesson 0 (q twice quits). Solve: faultline lesson e1 --start");
	return status;
}

/* ---- a lesson or an exercise ---- */

static int check_usage(const struct invocation *in)
{
	const struct options *set = &in->set;
	int modes = set->start + set->grade + set->source + (set->notes || set->after);

	if (set->after && (!in->nwords || set->notes))
		return report_usage_error("--after needs a lesson, and can't be combined with --notes");
	if (modes > 1)
		return report_usage_error("use only one of --start, --grade, --source and --notes");
	if (!in->nwords && (set->start || set->grade || set->source))
		return report_usage_error("name an exercise, as in 'faultline lesson e1 --start'");
	if (set->format != FORMAT_TEXT && !set->grade)
		return report_usage_error("--format needs --grade");
	if (set->start && in->nwords > 2)
		return report_usage_error("--start writes only one file");
	if (in->nwords > 1 && !set->start && !set->grade)
		return report_usage_error(find_exercise(in->words[0]) ? "add --grade to grade an answer"
		                                                      : "only one lesson can be opened");
	return EXIT_OK;
}

static int run_on_exercise(const struct invocation *in, const struct command_input *s)
{
	if (!s->model->exercise)
		return report_argument_error("'%s' is not an exercise; run 'faultline lesson' to list them",
		                             in->words[0]);
	return run_exercise(in, s);
}

static bool is_about_exercise(const struct options *set, const struct model *m)
{
	return set->start || set->grade || (m->exercise && !m->nlesson && !set->after);
}

/* Releases `s`. */
static int run_on_lesson(const struct invocation *in, struct command_input *s)
{
	int status = plan_option(s->model, "after", in->set.after, &s->arena, &s->steps);

	if (status == EXIT_OK && !in->set.notes)
		status = require_terminal(in, "lesson --notes", "LESSON");
	if (status == EXIT_OK && !in->set.notes)
		return explore_lesson(in, s);
	if (status == EXIT_OK) {
		s->engine = engine_new(s->model);
		lesson_page(text_output(), s->engine);
	}
	if (status == EXIT_OK && s->model->exercise) {
		fputc('\n', text_output());
		status = run_exercise(in, s);
	}
	command_input_release(s);
	return status;
}

static int run(const struct invocation *in)
{
	struct command_input s = {0};
	int status = check_usage(in);

	if (status != EXIT_OK)
		return status;
	if (!in->nwords)
		return list_course(&in->set);
	status = open_lesson_or_exercise(&s, in, in->words[0]);
	if (status == EXIT_OK && in->set.source)
		text_output_print_clean(s.source.text, s.source.len);
	else if (status == EXIT_OK && is_about_exercise(&in->set, s.model))
		status = run_on_exercise(in, &s);
	else if (status == EXIT_OK)
		return run_on_lesson(in, &s);
	command_input_release(&s);
	return status;
}

const struct command lesson_command = {
	.name = "lesson",
	.arguments = "[LESSON|FILE] [ANSWER...]",
	.summary = "run a five-minute lesson, or solve and grade an exercise",
	.examples = "  faultline lesson 1\n"
				"  faultline lesson e1 --start\n"
				"  faultline lesson e1 --grade\n"
				"  faultline lesson e1 --grade answers/ --format csv > grades.csv\n"
				"  faultline lesson e6 --source > mine.yaml\n"
				"  faultline lesson mine.yaml --grade answers/\n",
	.about =
		"Lists the lessons and exercises, or opens one by number, name or file. Each lesson asks\n"
		"you to predict a failure before showing it: answer with the arrow keys, press Space to\n"
		"continue, i for a hint, and t to try things in the explorer. With an audience, type the\n"
		"number of votes for each answer.\n"
		"\n"
		"In an exercise, a student edits the file from --start and checks it with --grade. Only\n"
		"the replicas and the allowed settings are read from an answer. Machines, systems and\n"
		"requirements always come from the exercise. In a directory, each file or folder is one\n"
		"student's answer. It exits with 1 unless all answers pass.\n",
	.options = lesson_options,
	.run = run,
};
