/* whatif_command - `faultline whatif`, to simulate failures step by step and report the effects */
#include "analysis/whatif/step_harm.h"
#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "input/command_input.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "output/format.h"
#include "output/whatif/whatif_report.h"

struct whatif_options {
	int fail_on; /* enum fail_on_outage */
	const char *against;
	bool steps;
};
#define OWN_OPTIONS struct whatif_options

static const struct option_row whatif_option_rows[] = {
	FORMAT_ROW,
	SCENARIO_ROW,
	FAIL_ON_OUTAGE_ROW("a shard stops, pauses too long, or may lose data, as in a split brain. "
                       "It also does if a doubt or a '# planned:' step could hide that. "
                       "Too long means more than its 'rto', or 10s or more if it has none"),
	OPTION_ROW(0, "against", OPTION_TEXT, against, .argument = "ACTIONS",
               .help = "compare with the state after these actions or this scenario"),
	TOPOLOGY_ROW,
	NODES_ROW,
	OPTION_ROW(0, "steps", OPTION_FLAG, steps,
               .help = "with JSON: include the state after each "
                       "step"),
	COMMON_ROWS(USES_ALL & ~USES_BUDGET),
	OPTIONS_END,
};

static struct state_after_steps after_steps(struct state *s, const step_list *steps)
{
	for (size_t i = 0; i < steps->len; i++)
		state_step(s, &steps->at[i], NULL);
	return (struct state_after_steps){s, steps->at, steps->len};
}

/* Compares the states after two lists of steps. Both begin with those of --after. */
static int answer_against(const struct input_request *in, const struct whatif_options *set,
                          struct command_input *s)
{
	CLEANUP(vec_release) step_list steps = {0};
	int status = input_plan_option(s->model, "after", in->input.after, &s->arena, &steps);

	if (status == EXIT_OK)
		status = input_plan_option(s->model, "against", set->against, &s->arena, &steps);
	if (s->nas_found_steps)
		as_found_prepend(&steps, as_found_scenario(s->model));
	if (status == EXIT_OK) {
		struct state *other = state_new(s->engine);
		struct state_after_steps a = after_steps(s->state, &s->steps),
								 b = after_steps(other, &steps);

		if (in->output.format == FORMAT_JSON)
			whatif_against_json(s->out, s->source.name, &a, &b);
		else
			whatif_against_text(s->out, &a, &b, look_of_output(in->output.color));
		state_free(other);
	}
	return status;
}

/*
 * Returns EXIT_FINDINGS if the state after any step meets the condition, or may do so. Without
 * steps, checks the healthy state.
 */
static int status_after(const struct whatif_options *set, const struct command_input *s)
{
	if (set->fail_on != FAIL_ON_OUTAGE && set->fail_on != FAIL_ON_LOSS)
		return EXIT_OK;
	const struct step_harm harm = step_harm_find(s->engine, &s->steps, s->nas_found_steps,
	                                             set->fail_on == FAIL_ON_LOSS);

	if (harm.doubt && harm.nsteps < s->steps.len) /* the answer only shows the last step's doubts */
		print_note("--fail-on can't rule out harm after step %zu; end the actions there to see why",
		           harm.nsteps);
	return harm.is_possible ? EXIT_FINDINGS : EXIT_OK;
}

static int answer_whatif(const struct input_request *in, const void *options,
                         struct command_input *s)
{
	const struct whatif_options *set = options;
	const step_list *steps = &s->steps;
	int status = EXIT_OK;

	if (s->nas_found_steps)
		print_note("step 1 kills what was down in %s; begin with 'heal' for everything up",
		           s->imported.any ? "the exports" : "the scenario '" AS_FOUND "'");
	if (set->against)
		status = answer_against(in, set, s);
	else if (in->output.format == FORMAT_JSON)
		whatif_json(s->out, s->source.name, s->state, steps->at, steps->len, set->steps);
	else
		whatif_text(
			s->out, s->state,
			&(struct whatif_question){.steps = steps->at,
		                              .nsteps = steps->len,
		                              .nfound = s->nas_found_steps,
		                              .detail = in->output.verbose ? DETAIL_ALL : DETAIL_DECISIVE,
		                              .look = look_of_output(in->output.color)});
	return worse_status(status, status_after(set, s));
}

static int validate_whatif_usage(const struct invocation *call)
{
	const struct whatif_options *set = call->options;

	if (set->against && set->steps)
		return report_usage_error("--against can't be combined with --steps");
	return require_files(call);
}

const struct command whatif_command = {
	.name = "whatif",
	.arguments = "FILE... [ACTIONS...]",
	.summary = "simulate failures step by step and report the effects",
	.examples = "  faultline whatif cluster.yaml kill us-1 then drain dc-b/rack-1 and kill feed-7\n"
				"  faultline whatif cluster.yaml kill us-1 --against 'drain us-1'\n"
				"  faultline whatif topics.txt brokers.txt drain broker-2 --fail-on outage\n",
	.about =
		"Simulates ACTIONS, and prints the result, a table of the services, and recovery\n"
		"options for each problem. --verbose shows the result of each step. FILE can be '-' for\n"
		"standard input, or exports of a running cluster.\n\n"
		"The simulation starts from the failures that the exports or the file's scenario\n"
		"'as-found' record. To start with everything up, make 'heal' the first action. To start\n"
		"from another scenario, use --scenario.\n\n" ABOUT_ACTIONS,
	.options = whatif_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.traits.needs = NEEDS_STEPS,
	.traits.more_words = true,
	.traits.starts_as_found = true,
	.traits.mentions_plan = true,
	.check = validate_whatif_usage,
	.answer = answer_whatif,
};
