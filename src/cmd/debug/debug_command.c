/*
 * debug_command - `faultline debug`, a hidden command that prints the data structures of a state
 * and checks them
 */
#include <stdio.h>

#include "cli/command.h"
#include "cli/shared_options.h"
#include "engine/state.h"
#include "input/command_input.h"
#include "io/exit_status.h"
#include "io/text_output.h"

static int answer_debug(const struct input_request *in, const void *options,
                        struct command_input *s)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	(void)in, (void)options;
	for (size_t i = 0; i < s->steps.len; i++)
		state_step(s->state, &s->steps.at[i], NULL);
	sb_add_state(&text, s->state);
	text_output_print_clean(sb_text(&text), text.len);
	const char *wrong = model_check(engine_model(state_engine(s->state)));
	wrong = wrong ? wrong : state_check(s->state);
	wrong = wrong ? wrong : engine_check(state_engine(s->state));
	printf("%s\n", wrong ? wrong : "all of it is sound");
	return wrong ? EXIT_FINDINGS : EXIT_OK;
}

const struct command debug_command = {
	.name = "debug",
	.arguments = "FILE [ACTIONS]...",
	.summary = "show what the engine knows, and whether it is sound",
	.examples = "  faultline debug cluster.yaml kill us-1\n",
	.about =
		"Prints the domains, shards, states and situations that the engine has after these steps.\n",
	.options = no_options,
	.hidden = true,
	.traits.needs = NEEDS_STEPS,
	.traits.more_words = true,
	.answer = answer_debug,
};
