/* submission_files - finds and grades the files that students have handed in */
#ifndef EXERCISES_SUBMISSION_FILES_H
#define EXERCISES_SUBMISSION_FILES_H

#include "exercises/grade.h"

/* ---- student_names.c ---- */

bool has_yaml_name(const char *path);
/*
 * Returns who handed in a file or a directory, as far as its path tells. `exercise` is the name of
 * the exercise. The result is in the arena.
 */
const char *student_of_path(const char *path, bool is_directory, const char *exercise,
                            struct arena *arena);

/* ---- submission_files.c ---- */

struct graded_files {
	const struct assignment *assignment;
	grade_list grades;
	bool has_several_paths; /* then an empty directory is that of a student, and not of the class */
	bool has_directory;
	struct arena arena;
};
/*
 * Grades a file, or a directory: each file or subdirectory in it gets exactly one grade, which is
 * invalid if it has no submission. Returns EXIT_OK, or EXIT_IO after a message if `path` itself
 * can't be read.
 */
int grade_path(struct graded_files *files, const char *path);
void graded_files_release(struct graded_files *files);

#endif
