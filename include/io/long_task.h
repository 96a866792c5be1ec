/* long_task - progress line, time limit and Ctrl-C for long work */
#ifndef IO_LONG_TASK_H
#define IO_LONG_TASK_H

#include <stdio.h>

#include "base/duration.h"
#include "base/work_limit.h"

/*
 * Long work of a command, with a progress line and the time limit of --budget. The first Ctrl-C
 * ends the work with the best result so far, and the second one ends the program.
 */

struct long_task {
	struct work_limit work_limit;
	/* for the result: standard output, or memory while the progress line is shown */
	FILE *out;
	char *text;         /* contents of that memory */
	size_t len;
	double begun;       /* time from monotonic_now */
	duration budget;    /* 0: no limit */
};

/* Begins the work. `budget` is its time limit, or 0; `doing` is the first progress text. */
void long_task_begin(struct long_task *w, duration budget, const char *doing);
/* From now on, Ctrl-C ends the work instead of the program. Call it after loading. */
void long_task_catch_interrupts(struct long_task *w);
/*
 * Removes the progress line and prints the result. Returns `status`, or EXIT_STOPPED after a
 * message if the work ended early.
 */
int long_task_end(struct long_task *w, int status);

/* Handles Ctrl-C without a struct long_task: the first is recorded, the next ends the process. */
void interrupts_catch(void);
bool interrupt_was_caught(void);

#endif
