/* answer_files - finds and reads the files that students have handed in */
#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/ascii.h"
#include "base/sort.h"
#include "cli/course/exercises_p.h"
#include "cli/error_messages_p.h"
#include "cli/pipes_p.h"

static void add_unreadable(struct graded_files *files, const char *path, const char *why)
{
	vec_push(&files->grades, grade_unreadable(files->assignment, path, why));
}

static void grade_file(struct graded_files *files, const char *path, const struct stat *st)
{
	CLEANUP(source_release) struct source source = {0};
	const char *why;

	if ((uintmax_t)st->st_size > files->assignment->source->len + MAX_ANSWER_BYTES)
		add_unreadable(files, path, "it is far larger than the exercise");
	else if (!read_named_file(&source, path, &why))
		add_unreadable(files, path, why);
	else
		vec_push(&files->grades, grade_answer(files->assignment, &source));
}

/* ---- directories ---- */

static int by_path(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Lists the paths of the entries that aren't hidden, sorted. Returns false with errno. */
static bool list_directory(const char *directory, struct arena *arena, word_list *ret)
{
	DIR *folder = opendir(directory);
	const char *slash = directory[strlen(directory) - 1] == '/' ? "" : "/";

	if (!folder)
		return false;
	for (const struct dirent *entry = readdir(folder); entry; entry = readdir(folder))
		if (entry->d_name[0] != '.')
			vec_push(ret, arena_printf(arena, "%s%s%s", directory, slash, entry->d_name));
	closedir(folder);
	vec_sort(ret, by_path);
	return true;
}

static bool has_yaml_name(const char *path)
{
	const char *extension = strrchr(path, '.');

	return extension && (!ascii_casecmp(extension, ".yaml") || !ascii_casecmp(extension, ".yml"));
}

static bool grade_directory(struct graded_files *files, const char *directory);

/* A link could lead to the answer of somebody else, and reading a pipe could block forever. */
static void grade_entry(struct graded_files *files, const char *path)
{
	struct stat st;

	if (lstat(path, &st) != 0) {
		add_unreadable(files, path, strerror(errno));
	} else if (S_ISDIR(st.st_mode)) {
		if (!grade_directory(files, path))
			add_unreadable(files, path, strerror(errno));
	} else if (!has_yaml_name(path)) {
		print_note("skipped '%s': only *.yaml and *.yml files are graded", path);
	} else if (!S_ISREG(st.st_mode)) {
		add_unreadable(files, path, "it is a link or a special file");
	} else {
		grade_file(files, path, &st);
	}
}

/* Returns false with errno if it can't be read. */
static bool grade_directory(struct graded_files *files, const char *directory)
{
	word_list paths = {0};

	if (!list_directory(directory, &files->arena, &paths))
		return false;
	VEC_EACH(path, &paths)
		grade_entry(files, *path);
	vec_free(&paths);
	return true;
}

int grade_path(struct graded_files *files, const char *path)
{
	struct stat st = {0};

	if (strcmp(path, "-") != 0 && stat(path, &st) != 0)
		return report_read_error(path, strerror(errno));
	if (!S_ISDIR(st.st_mode)) {
		grade_file(files, path, &st);
		return EXIT_OK;
	}
	files->has_directory = true;
	return grade_directory(files, path) ? EXIT_OK : report_read_error(path, strerror(errno));
}

void graded_files_release(struct graded_files *files)
{
	VEC_EACH(g, &files->grades)
		grade_release(g);
	vec_free(&files->grades);
	arena_release(&files->arena);
}
