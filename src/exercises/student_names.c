/* student_names - finds the name of a student in the path of a submission */
#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/path.h"
#include "exercises/submission_files.h"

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

bool has_yaml_name(const char *path)
{
	const char *extension = strrchr(path, '.');

	return extension && (!ascii_casecmp(extension, ".yaml") || !ascii_casecmp(extension, ".yml"));
}

static const char *name_in_path(const char *path, bool is_directory, struct arena *arena)
{
	CLEANUP(free_pointer) char *simple = path_simplified(path);
	char *name = arena_strdup(arena, simple ? path_file_name(simple) : path);

	if (!cut_download_suffix(name) && !is_directory)
		cut_extensions(name);
	return name;
}

const char *student_of_path(const char *path, bool is_directory, const char *exercise,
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
