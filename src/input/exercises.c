/* exercises - prints the task of an exercise, writes its starting file, and grades answers */
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "base/path.h"
#include "base/text.h"
#include "exercises/submission_files.h"
#include "input/exercises.h"
#include "input/lessons.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/output_file.h"
#include "io/text_output.h"
#include "loader/builtin_systems.h"

/* An exercise, and the words for it in the commands that messages recommend. */
struct opened_exercise {
	struct assignment assignment;
	const char *word;         /* that names it on the command line */
	const char *default_file; /* of the answer */
};

static void add_word(struct strbuf *sb, const char *word)
{
	CLEANUP(sb_release) struct strbuf clean = {0};

	sb_add_clean(&clean, word, strlen(word));
	sb_add_shell_word(sb, sb_text(&clean), "-_./");
}

/* Adds "faultline lesson e1 --grade", and the file unless it is the default. */
static void add_command(struct strbuf *sb, const struct opened_exercise *x, const char *option,
                        const char *file)
{
	sb_add(sb, "faultline lesson ");
	add_word(sb, x->word);
	sb_addf(sb, " %s", option);
	if (strcmp(file, x->default_file) != 0) {
		sb_addc(sb, ' ');
		add_word(sb, file);
	}
	sb_addc(sb, '\n');
}

static bool needs_text_editor(const struct exercise *exercise)
{
	ARRAY_EACH(assigned, exercise->services, exercise->nservices)
		if (assigned->nsettings || assigned->roles.n)
			return true;
	return false;
}

static void add_next_steps(struct strbuf *sb, const struct opened_exercise *x, const char *file)
{
	sb_add(sb, "Work on it:    faultline ");
	add_word(sb, file);
	sb_add(sb, "\nKeys:          arrows select a replica, M moves it, Delete removes it,\n"
	           "               L makes it the leader, + adds one, E saves\n");
	if (needs_text_editor(x->assignment.model->exercise))
		sb_add(sb, "               Change settings and roles in a text editor, then press r\n");
	sb_add(sb, GRADE_LABEL);
	add_command(sb, x, "--grade", file);
}

static int print_task(const struct opened_exercise *x)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_task(&text, &x->assignment);
	sb_add(&text, "\nStart:         ");
	add_command(&text, x, "--start", x->default_file);
	sb_add(&text, "Edit:          ");
	add_word(&text, x->default_file);
	sb_addc(&text, '\n');
	add_next_steps(&text, x, x->default_file);
	fputs(sb_text(&text), text_output());
	return EXIT_OK;
}

/* Fails if the solution doesn't pass, as may happen in a changed copy of an exercise. */
static int print_notes(const struct assignment *a)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_task(&text, a);
	if (a->model->exercise->hint) {
		sb_addc(&text, '\n');
		sb_add_paragraphs(&text, "Hint: ", a->model->exercise->hint);
	}
	fprintf(text_output(), "%s\n", sb_text(&text));
	if (!a->solution) {
		fputs("The section 'exercise' has no 'solution'.\n", text_output());
		return EXIT_OK;
	}
	CLEANUP(grade_release) struct grade g = grade_solution(a);

	grade_print_solution(text_output(), a, &g);
	return g.result == GRADE_PASSED ? EXIT_OK : EXIT_FINDINGS;
}

static int write_starting_file(const struct opened_exercise *x, const char *file)
{
	CLEANUP(sb_release) struct strbuf steps = {0}, text = {0}, message = {0};
	bool is_printed = !strcmp(file, "-");

	add_next_steps(&steps, x, is_printed ? x->default_file : file);
	sb_add_starting_file(&text, &x->assignment, sb_text(&steps));
	if (is_printed) {
		text_output_print_clean(sb_text(&text), text.len);
		return EXIT_OK;
	}
	if (!output_file_write_new(file, &text)) {
		if (errno != EEXIST)
			return report_write_error(file, errno);
		return report_argument_error("'%s' already exists; to start over, delete it or name "
		                             "another file after --start", file);
	}
	sb_add_task(&message, &x->assignment);
	sb_add(&message, "\nNow edit:      ");
	add_word(&message, file);
	fprintf(text_output(), "%s\n%s", sb_text(&message), sb_text(&steps));
	return EXIT_OK;
}

static int grade_submissions(const struct opened_exercise *x, const char *const *paths, size_t n,
                             enum format format, struct text_look look)
{
	CLEANUP(graded_files_release) struct graded_files files = {
		.assignment = &x->assignment, .has_several_paths = n > 1};
	int status = EXIT_OK;

	ARRAY_EACH(path, paths, n)
		status = worse_status(status, grade_path(&files, *path));
	if (!files.grades.len)
		return status != EXIT_OK ? status : report_argument_error("found no answers to grade");
	if (format == FORMAT_TEXT && n == 1 && !files.has_directory)
		grade_print(result_output(), &x->assignment, &files.grades.at[0]);
	else
		grade_print_all(result_output(), &x->assignment, &files.grades, format, look);
	VEC_EACH(g, &files.grades)
		if (g->result != GRADE_PASSED)
			status = worse_status(status, EXIT_FINDINGS);
	return status;
}

/* Returns "three-replicas" for "e1", and "shop" for "week-2/shop.yaml". */
static const char *name_of_exercise(const char *word, struct arena *arena)
{
	const struct embedded *builtin = lessons_find_exercise(word);

	if (builtin)
		return strchr(builtin->name, '-') + 1;
	const char *name = strcmp(word, "-") != 0 ? path_file_name(word) : "exercise";
	const char *extension = strrchr(name, '.');

	return arena_strndup(arena, name, extension ? (size_t)(extension - name) : strlen(name));
}

static int do_exercise(const struct input_request *in, const struct exercise_options *set,
                       const struct opened_exercise *x)
{
	enum format format = (enum format)in->output.format;

	if (set->start)
		return write_starting_file(x, in->nwords > 1 ? in->words[1] : x->default_file);
	if (set->notes)
		return print_notes(&x->assignment);
	if (!set->grade)
		return print_task(x);
	if (in->nwords > 1)
		return grade_submissions(x, in->words + 1, in->nwords - 1, format,
		                         look_of_text(&in->output));
	if (access(x->default_file, F_OK) != 0)
		return report_argument_error("there is no '%s' here; write it with --start, or name your "
		                             "file after --grade", x->default_file);
	return grade_submissions(x, &x->default_file, 1, format, look_of_text(&in->output));
}

int exercises_run(const struct input_request *in, const struct exercise_options *set,
                  const struct command_input *s)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(diag_release) struct diag_list diags = {0};
	const char *name = name_of_exercise(in->words[0], &arena);
	struct opened_exercise x = {
		.assignment = {.name = name, .source = &s->source, .model = s->model},
		.word = in->words[0], .default_file = arena_printf(&arena, "%s-answer.yaml", name),
	};
	int status = assignment_open(&x.assignment, &diags) ?
	                 do_exercise(in, set, &x) :
	                 input_report_invalid(&in->output, &s->source, &diags);

	assignment_release(&x.assignment);
	return status;
}

/* ---- the list of lessons and exercises ---- */

/* The heading is printed once, and is "" afterward. */
/* The list fills a screen of 24 rows, so these hints have no line of their own. */
static const char *how_to_start(const struct embedded *e)
{
	if (e == lessons_find("0"))
		return "    (faultline lesson 0)";
	if (e == lessons_find("1"))
		return "               (q twice quits)";
	return e == lessons_find_exercise("e1") ? "   (lesson e1 --start)" : "";
}

static int list_entry(const struct input_request *in, const struct embedded *e,
                      const char **heading)
{
	CLEANUP(command_input_release) struct command_input s = {.out = stdout};
	const int status = command_input_open_embedded(&s, in, e);
	const int number = (int)strcspn(e->name, "-");

	if (status != EXIT_OK)
		return status;
	printf("%-10s  %2.*s  %-16s %s%s\n", *heading, number, e->name, e->name + number + 1,
	       s.model->title, how_to_start(e));
	*heading = "";
	return EXIT_OK;
}

static int list_section(const struct input_request *in, const struct course_section *section)
{
	const char *heading = section->heading;
	int status = EXIT_OK;

	for (const char *const *number = section->numbers; *number; number++) {
		const struct embedded *e = **number == 'e' ? lessons_find_exercise(*number) :
		                                             lessons_find(*number);

		status = worse_status(status, list_entry(in, e, &heading));
	}
	return status;
}

static int list_others(const struct input_request *in, const struct embedded *all,
                       const char *heading)
{
	int status = EXIT_OK;

	for (const struct embedded *e = all; e->name; e++)
		if (!lesson_is_in_a_section(e))
			status = worse_status(status, list_entry(in, e, &heading));
	return status;
}

int exercises_list_course(const struct input_request *in)
{
	int status = EXIT_OK;

	ARRAY_EACH(section, course_sections, COURSE_SECTIONS)
		status = worse_status(status, list_section(in, section));
	status = worse_status(status, list_others(in, builtin_lessons, "More"));
	status = worse_status(status, list_others(in, builtin_exercises, "Exercises"));
	return status;
}
