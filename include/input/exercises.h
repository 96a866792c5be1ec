/*
 * exercises - what `faultline lesson` does with an exercise
 *
 * `exercises` words tasks and grades submissions. This directory connects that to the student's
 * files and the terminal, as struct exercise_options says. It never replaces a student's file.
 */
#ifndef INPUT_EXERCISES_H
#define INPUT_EXERCISES_H

#include "input/command_input.h"

/* A line of the comment at the top of a starting file begins with this, and names its exercise. */
#define GRADE_LABEL "Grade it:      "

/* At most one is set. Without any, the task is printed. */
struct exercise_options {
	bool start; /* write the starting file */
	bool grade; /* grade submissions */
	bool notes; /* print the instructor's notes, with the solution */
};

/*
 * Prints the task of the exercise in `s`, writes its starting file, or grades answers. The first
 * word names the exercise. Returns an exit status.
 */
int exercises_run(const struct input_request *in, const struct exercise_options *set,
                  const struct command_input *s);
/* Lists the built-in lessons and exercises in fewer than 24 rows. Returns an exit status. */
int exercises_list_course(const struct input_request *in);

#endif
