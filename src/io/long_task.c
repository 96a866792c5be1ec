/* long_task - progress line, time limit and Ctrl-C for long work */
#include "io/long_task.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/progress.h"
#include "io/text_output.h"

static volatile sig_atomic_t got_interrupt;

static void on_interrupt(int sig)
{
	(void)sig;
	got_interrupt = 1;
}

bool interrupt_was_caught(void)
{
	return got_interrupt != 0;
}

/*
 * SA_RESETHAND: the second Ctrl-C ends the program. Without SA_RESTART, Ctrl-C also interrupts
 * reading from a terminal.
 */
void interrupts_catch(void)
{
	struct sigaction act = {.sa_handler = on_interrupt, .sa_flags = (int)SA_RESETHAND}, was;

	got_interrupt = 0;
	sigemptyset(&act.sa_mask);
	sigaction(SIGINT, NULL, &was);
	if (was.sa_handler != SIG_IGN)
		sigaction(SIGINT, &act, NULL);
}

/* ---- the work of a command ---- */

void long_task_begin(struct long_task *w, duration budget, const char *doing)
{
	*w = (struct long_task){.out = result_output(), .budget = budget};
	work_set_progress(&w->work_limit, doing, 0, 0);
	w->begun = monotonic_now();
	if (budget)
		w->work_limit.deadline = w->begun + duration_seconds(budget);
	if (!progress_begin(&w->work_limit, w->begun))
		return;
	if (isatty(STDOUT_FILENO))
		w->out = open_memstream(&w->text, &w->len);
	if (!w->out)
		w->out = result_output();
}

void long_task_catch_interrupts(struct long_task *w)
{
	if (!w->work_limit.interrupted)
		interrupts_catch();
	w->work_limit.interrupted = interrupt_was_caught;
}

int long_task_end(struct long_task *w, int status)
{
	progress_end();
	signal(SIGINT, SIG_DFL);
	if (w->out != result_output()) {
		fclose(w->out);
		fwrite(w->text, 1, w->len, result_output());
		free(w->text);
	}
	if (!work_ended(&w->work_limit))
		return status;
	char budget[32];
	if (w->work_limit.ended == WORK_OVER_BUDGET)
		report_argument_error("stopped after %s (--budget): best result so far",
		                      duration_text(w->budget, budget));
	else
		report_argument_error("interrupted: best result so far");
	return worse_status(status, EXIT_STOPPED);
}
