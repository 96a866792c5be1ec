/* revive_command - `faultline revive`, to say what to bring back first */
#include "advice/recovery/recovery.h"
#include "analysis/revive/revive.h"
#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/revive/revive_report.h"
#include "input/command_input.h"
#include "io/exit_status.h"

static const struct option_row revive_option_rows[] = {
	FORMAT_ROW,
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL & ~USES_LOAD),
	OPTIONS_END,
};

static int answer_revive(const struct input_request *in, const void *options,
                         struct command_input *s)
{
	CLEANUP(revivals_release) struct revivals r;

	(void)options;
	VEC_EACH(step, &s->steps)
		state_step(s->state, step, NULL);
	CLEANUP(ways_out_release) struct ways_out *ways = ways_out_find_unsampled(s->state);

	revivals_find(s->state, &s->task->work_limit, &r);
	revive_print(
		s->out, (enum format)in->output.format,
		&(struct revive_report){s->source.name, s->state, &r, ways, look_of_text(&in->output)});
	return EXIT_OK;
}

const struct command revive_command = {
	.name = "revive",
	.arguments = "FILE... [ACTIONS...]",
	.summary = "plan a recovery, with or without the failed domains",
	.examples = "  faultline revive cluster.yaml kill rack-1 rack-2\n",
	.about = "Finds the fewest failed domains to bring back so that as much as possible runs\n"
			 "again. The choices that save the most data come first. Starts from the failures\n"
			 "that the exports or the file's scenario 'as-found' record, and then applies\n"
			 "ACTIONS as 'whatif' does.\n\n"
			 "Then plans how to continue if those domains don't return: what to promote, force\n"
			 "or restore, in which order, what that loses, and how long it takes. The plan has\n"
			 "been simulated. faultline prints its commands, but never runs them.\n",
	.options = revive_option_rows,
	.traits.needs = NEEDS_STEPS,
	.traits.more_words = true,
	.traits.starts_as_found = true,
	.traits.mentions_plan = true,
	.check = require_files,
	.answer = answer_revive,
};
