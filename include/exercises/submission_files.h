/* submission_files - finds and grades the files that students have handed in */
#ifndef EXERCISES_SUBMISSION_FILES_H
#define EXERCISES_SUBMISSION_FILES_H

#include "exercises/grade.h"

struct graded_files {
	const struct assignment *assignment;
	grade_list grades;
	/* the user named several paths, so an empty directory is one student's, not the class's */
	bool has_several_paths;
	bool has_directory; /* set once grade_path() was given a directory */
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
