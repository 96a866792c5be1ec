/* exercises - what `faultline lesson` does with an exercise */
#ifndef CLI_COURSE_EXERCISES_P_H
#define CLI_COURSE_EXERCISES_P_H

#include "cli/command_input_p.h"
#include "course/grade.h"

/* ---- exercises.c ---- */

/*
 * Prints the task of the exercise in `s`, writes its starting file, or grades answers. The first
 * word names the exercise. Returns an exit status.
 */
int run_exercise(const struct invocation *in, const struct command_input *s);

/* ---- answer_files.c ---- */

struct graded_files {
	const struct assignment *assignment;
	grade_list grades;
	bool has_directory;
	struct arena arena;
};
/*
 * Grades a file, or the YAML files in a directory and below it. A file in a directory that can't be
 * read is invalid. Returns EXIT_OK, or EXIT_IO after a message if `path` itself can't be read.
 */
int grade_path(struct graded_files *files, const char *path);
void graded_files_release(struct graded_files *files);

#endif
