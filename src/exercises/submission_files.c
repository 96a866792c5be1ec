/* submission_files - finds and reads the files that students have handed in */
#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/ascii.h"
#include "base/path.h"
#include "base/shell_words.h"
#include "exercises/submission_files.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"

/* ---- the names of students ---- */

static bool has_yaml_name(const char *path)
{
	const char *extension = strrchr(path, '.');

	return extension && (!ascii_casecmp(extension, ".yaml") || !ascii_casecmp(extension, ".yml"));
}

enum { SHORTEST_ID = 4 }; /* digits; a shorter number is rather part of a name */

/* Returns the text after "_12345", or NULL if it doesn't begin with such an ID. */
static const char *skip_id(const char *text, size_t least_digits)
{
	size_t digits = *text == '_' ? strspn(text + 1, "0123456789") : 0;

	return digits >= least_digits ? text + 1 + digits : NULL;
}

static const char *skip_text(const char *text, const char *start)
{
	return strncmp(text, start, strlen(start)) ? NULL : text + strlen(start);
}

/* Moodle appends "_12345_assignsubmission_file_" to the name. */
static bool is_moodle_suffix(const char *text)
{
	const char *rest = skip_id(text, 1);

	return rest && skip_text(rest, "_assignsubmission_");
}

/* Canvas appends "_12345_67890_FILE", or "_LATE_12345_67890_FILE". */
static bool is_canvas_suffix(const char *text)
{
	const char *after_late = skip_text(text, "_LATE");
	const char *rest = skip_id(after_late ? after_late : text, SHORTEST_ID);

	if (rest)
		rest = skip_id(rest, SHORTEST_ID);
	return rest && *rest == '_';
}

/* Returns whether the name had such a suffix. */
static bool cut_download_suffix(char *name)
{
	for (char *at = name + 1; at[-1]; at++) {
		if (is_moodle_suffix(at) || is_canvas_suffix(at)) {
			*at = '\0';
			return true;
		}
	}
	return false;
}

/* Editors save "kim.yaml" as "kim.yaml.txt". */
static void cut_extensions(char *name)
{
	char *dot = strrchr(name, '.');

	if (dot && dot != name)
		*dot = '\0';
	if (has_yaml_name(name))
		*strrchr(name, '.') = '\0';
}

static const char *name_in_path(const char *path, bool is_directory, struct arena *arena)
{
	CLEANUP(free_pointer) char *simple = path_simplified(path);
	char *name = arena_strdup(arena, simple ? path_file_name(simple) : path);

	if (!cut_download_suffix(name) && !is_directory)
		cut_extensions(name);
	return name;
}

/*
 * Returns who handed in a file or a directory, as far as its path tells. `exercise` is the name of
 * the exercise. The result is in the arena.
 */
static const char *student_of_path(const char *path, bool is_directory, const char *exercise,
                                   struct arena *arena)
{
	const char *name = name_in_path(path, is_directory, arena);
	const char *after_exercise = skip_text(name, exercise);
	bool is_anonymous = !strcmp(name, "answer") ||
	                    (after_exercise && !strcmp(after_exercise, "-answer"));

	if (is_directory || !is_anonymous)
		return name;
	CLEANUP(free_pointer) char *folder = path_directory(path);

	return folder && strchr(path, '/') ? name_in_path(folder, true, arena) : name;
}

/* ---- files ---- */

static struct grade grade_unreadable(struct graded_files *files, const char *path, const char *why)
{
	return grade_invalid(files->assignment, path,
	                     arena_printf(&files->arena, "can't read it: %s", why));
}

static struct grade grade_file(struct graded_files *files, const char *path, const struct stat *st)
{
	CLEANUP(source_release) struct source source = {0};
	const char *why;

	if ((uintmax_t)st->st_size > files->assignment->source->len + MAX_SUBMISSION_BYTES)
		return grade_unreadable(files, path, "it is far larger than the exercise");
	if (!input_file_read(&source, path, &why))
		return grade_unreadable(files, path, why);
	return grade_submission(files->assignment, &source);
}

/* ---- directories ---- */

static int by_path(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Archives made on macOS have a folder that only macOS hides. */
static bool is_hidden(const char *name)
{
	return name[0] == '.' || !strcmp(name, "__MACOSX");
}

/* Lists the paths of the entries that aren't hidden, sorted. Returns false with errno. */
static bool list_directory(const char *directory, struct arena *arena, word_list *ret)
{
	DIR *folder = opendir(directory);
	const char *slash = directory[strlen(directory) - 1] == '/' ? "" : "/";

	if (!folder)
		return false;
	for (const struct dirent *entry = readdir(folder); entry; entry = readdir(folder))
		if (!is_hidden(entry->d_name))
			vec_push(ret, arena_printf(arena, "%s%s%s", directory, slash, entry->d_name));
	closedir(folder);
	vec_sort(ret, by_path);
	return true;
}

/* ---- what one student has handed in ---- */

/*
 * Grades a file, or all files in a directory and below it. A link could lead to the submission of
 * somebody else, and reading a pipe could block forever.
 */
static void grade_all_files(struct graded_files *files, const char *path, grade_list *ret)
{
	CLEANUP(vec_release) word_list entries = {0};
	struct stat st;

	if (lstat(path, &st) != 0)
		vec_push(ret, grade_unreadable(files, path, strerror(errno)));
	else if (S_ISREG(st.st_mode))
		vec_push(ret, grade_file(files, path, &st));
	else if (!S_ISDIR(st.st_mode))
		vec_push(ret, grade_unreadable(files, path, "it is a link or a special file"));
	else if (!list_directory(path, &files->arena, &entries))
		vec_push(ret, grade_unreadable(files, path, strerror(errno)));
	VEC_EACH(entry, &entries)
		grade_all_files(files, *entry, ret);
}

/* How likely a file is the one that the student wants to have graded. */
enum likelihood { OTHER_FILE, OTHER_YAML, RENAMED_SUBMISSION, YAML_SUBMISSION };

static enum likelihood likelihood_of(const struct grade *g)
{
	if (has_yaml_name(g->file))
		return g->is_attempt ? YAML_SUBMISSION : OTHER_YAML;
	return g->is_attempt ? RENAMED_SUBMISSION : OTHER_FILE;
}

/* Returns the index of the first of the most likely files, and how many are as likely. */
static size_t find_most_likely(const grade_list *all, size_t *ret_count)
{
	size_t best = 0, count = 0;

	for (size_t i = 0; i < all->len; i++)
		if (likelihood_of(&all->at[i]) > likelihood_of(&all->at[best]))
			best = i;
	VEC_EACH(g, all)
		count += likelihood_of(g) == likelihood_of(&all->at[best]);
	*ret_count = count;
	return best;
}

/* Takes the grade that counts out of the list. The best of several would reward guessing. */
static struct grade take_submission(struct graded_files *files, const char *path, grade_list *all)
{
	if (!all->len)
		return grade_invalid(files->assignment, path, "the folder is empty");
	size_t count;
	struct grade *best = &all->at[find_most_likely(all, &count)], taken = *best;

	if (best->is_attempt && count > 1) {
		const char *why = arena_printf(
			&files->arena, "the folder has %zu answers: name it after --grade to see each", count);

		return grade_invalid(files->assignment, path, why);
	}
	if (likelihood_of(best) == OTHER_FILE)
		return grade_invalid(files->assignment, best->file, "not a YAML file with an answer");
	*best = (struct grade){0};
	VEC_EACH(other, all)
		if (other != best && likelihood_of(other) != OTHER_FILE)
			print_note("skipped '%s': graded '%s' instead", other->file, taken.file);
	return taken;
}

static void add_grade(struct graded_files *files, const char *path, struct grade g)
{
	bool is_directory = input_file_has_type(path, S_IFDIR);

	g.student = student_of_path(path, is_directory, files->assignment->name, &files->arena);
	vec_push(&files->grades, g);
}

static void grade_student(struct graded_files *files, const char *path)
{
	CLEANUP(vec_release) grade_list all = {0};

	grade_all_files(files, path, &all);
	add_grade(files, path, take_submission(files, path, &all));
	VEC_EACH(g, &all)
		grade_release(g);
}

int grade_path(struct graded_files *files, const char *path)
{
	CLEANUP(vec_release) word_list entries = {0};
	struct stat st = {0};

	if (strcmp(path, "-") != 0 && stat(path, &st) != 0)
		return report_read_error(path, strerror(errno));
	if (!S_ISDIR(st.st_mode)) {
		add_grade(files, path, grade_file(files, path, &st));
		return EXIT_OK;
	}
	files->has_directory = true;
	if (!list_directory(path, &files->arena, &entries))
		return report_read_error(path, strerror(errno));
	if (!entries.len && files->has_several_paths)
		grade_student(files, path);
	VEC_EACH(entry, &entries)
		grade_student(files, *entry);
	return EXIT_OK;
}

void graded_files_release(struct graded_files *files)
{
	VEC_EACH(g, &files->grades)
		grade_release(g);
	vec_free(&files->grades);
	arena_release(&files->arena);
}
