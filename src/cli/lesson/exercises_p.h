/* exercises - what `faultline lesson` does with an exercise */
#ifndef CLI_LESSON_EXERCISES_P_H
#define CLI_LESSON_EXERCISES_P_H

#include "cli/command_input_p.h"

/*
 * Prints the task of the exercise in `s`, writes its starting file, or grades answers. The first
 * word names the exercise. Returns an exit status.
 */
int run_exercise(const struct invocation *in, const struct command_input *s);

#endif
