/* can_run - runs `can`: reads files or asks a cluster, and waits for a yes */
#include "cmd/can/can_run.h"

#include <math.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/work_limit.h"
#include "cmd/can/ask_cluster_p.h"
#include "cmd/can/can_answer_p.h"
#include "input/file_arguments.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

#define LONGEST_REST 10u /* seconds between attempts with --wait; the first is 1 */

bool can_uses_command_output(const struct input_request *in)
{
	return in->nbefore && argument_is_action(in->words[0]);
}

static int answer_once(const struct input_request *in, const struct can_options *set,
                       bool is_repeated)
{
	if (!can_uses_command_output(in))
		return can_answer(in, set, NULL);
	return ask_cluster(in, set, is_repeated);
}

/* Asks until the answer is yes, or the time has passed. */
static int answer_after_wait(const struct input_request *in, struct can_options set)
{
	struct waiting *waiting = in->waiting;
	/* a cluster can be out of reach for a while, but a command that never works has a mistake */
	const unsigned first_attempts = can_uses_command_output(in) ? 3 : 1;
	bool has_answered = false;

	for (unsigned attempt = 1;; attempt++) {
		waiting->has_withheld = false;
		const int status = answer_once(in, &set, attempt > 1);
		const double left = waiting->end - monotonic_now();

		set.connection.forget = false; /* a member that disappears during the wait has failed */
		has_answered |= status == EXIT_FINDINGS || waiting->reason;
		if ((status != EXIT_FINDINGS && status != EXIT_IO) || (left < 1 && !waiting->has_withheld))
			return status;
		if (!has_answered && attempt >= first_attempts) {
			if (attempt > 1)
				print_note("not waiting any longer: none of the first %u attempts could read the "
				           "cluster", attempt);
			return status;
		}
		/*
		 * a machine that restarts is often back soon, but a cluster that can't be read needs time
		 */
		const unsigned rest = has_answered && attempt < LONGEST_REST ? attempt : LONGEST_REST;

		sleep((unsigned)fmax(0, fmin(left, rest)));
	}
}

int can_run(const struct input_request *in, const struct can_options *set)
{
	struct waiting waiting = {.end = monotonic_now() + duration_seconds(set->wait.value)};
	struct input_request ask = *in;

	ask.waiting = set->wait.text ? &waiting : NULL;
	const int status = ask.waiting ? answer_after_wait(&ask, *set) : answer_once(&ask, set, false);

	free(waiting.reason);
	return status == BROKEN_FILE ? EXIT_FINDINGS : status;
}
