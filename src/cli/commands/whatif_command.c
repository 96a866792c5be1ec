/* whatif_command - `faultline whatif`, to simulate failures step by step and report the effects */
#include <stdio.h>

#include "cli/command_input_p.h"
#include "cli/command_p.h"
#include "cli/environment_p.h"
#include "cli/manifest_nodes_p.h"
#include "cli/options_p.h"
#include "engine/harm.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "output/format.h"
#include "output/whatif/whatif_report.h"

static const struct option_row whatif_options[] = {
	FORMAT_ROW,
	SCENARIO_ROW,
	FAIL_ON_OUTAGE_ROW("a shard stops, may lose data, has a split brain, or pauses longer than its "
                       "'rto' (without one, for 10s or more)"),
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
static int answer_against(const struct invocation *in, struct command_input *s)
{
	CLEANUP(vec_release) step_list steps = {0};
	int status = plan_option(s->model, "after", in->set.after, &s->arena, &steps);

	if (status == EXIT_OK)
		status = plan_option(s->model, "against", in->set.against, &s->arena, &steps);
	if (s->nas_found_steps)
		prepend_as_found_scenario(&steps, find_as_found_scenario(s->model));
	if (status == EXIT_OK) {
		struct state *other = state_new(s->engine);
		struct state_after_steps a = after_steps(s->state, &s->steps),
								 b = after_steps(other, &steps);

		if (in->set.format == FORMAT_JSON)
			whatif_against_json(s->out, s->source.name, &a, &b);
		else
			whatif_against_text(s->out, &a, &b, look_of_output(in->set.color));
		state_free(other);
	}
	return status;
}

/* Returns whether a state meets the condition of --fail-on. `found`: its pauses are over. */
static bool fails(const struct options *set, const struct state *s, bool found)
{
	const struct model *m = engine_model(state_engine(s));
	enum shard_harm least = set->fail_on_outage == FAIL_ON_LOSS ? HARM_RECENT_WRITES :
	                        found                               ? HARM_READS :
	                                                              HARM_PAUSE;

	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		const uint32_t service = model_service_of(m, shard);

		if (service_is_part(&m->services[service]))
			continue;
		if (shard_harm_unaccepted(m, service, state_outcome(s, shard)) >= least)
			return true;
	}
	return false;
}

/*
 * Returns EXIT_FINDINGS if the state after any step meets the condition. Without steps, checks the
 * healthy state.
 */
static int status_after(const struct invocation *in, const struct command_input *s)
{
	if (in->set.fail_on_outage != FAIL_ON_OUTAGE && in->set.fail_on_outage != FAIL_ON_LOSS)
		return EXIT_OK;
	struct state *state = state_new(s->engine);
	bool failed = !s->steps.len && fails(&in->set, state, false);
	for (size_t i = 0; i < s->steps.len && !failed; i++) {
		state_step(state, &s->steps.at[i], NULL);
		failed = fails(&in->set, state, i < s->nas_found_steps);
	}
	state_free(state);
	return failed ? EXIT_FINDINGS : EXIT_OK;
}

static int answer(const struct invocation *in, struct command_input *s)
{
	const step_list *steps = &s->steps;
	int status = EXIT_OK;

	if (s->nas_found_steps)
		print_note("step 1 kills what was down in %s; begin with 'heal' for everything up",
		           s->imported.any ? "the exports" : "the scenario '" AS_FOUND "'");
	if (in->set.against)
		status = answer_against(in, s);
	else if (in->set.format == FORMAT_JSON)
		whatif_json(s->out, s->source.name, s->state, steps->at, steps->len, in->set.steps);
	else
		whatif_text(s->out, s->state, &(struct whatif_question){
			.steps = steps->at, .nsteps = steps->len, .nfound = s->nas_found_steps,
			.detail = in->set.verbose ? DETAIL_ALL : DETAIL_DECISIVE,
			.look = look_of_output(in->set.color)});
	return worse_status(status, status_after(in, s));
}

static int check(struct invocation *in)
{
	if (in->set.against && in->set.steps)
		return report_usage_error("--against can't be combined with --steps");
	return require_files(in);
}

const struct command whatif_command = {
	.name = "whatif",
	.arguments = "FILE... [ACTIONS...]",
	.summary = "simulate failures step by step and report the effects",
	.examples = "  faultline whatif cluster.yaml kill us-1 then drain dc-b/rack-1 and kill feed-7\n"
				"  faultline whatif cluster.yaml kill us-1 --against 'drain us-1'\n"
				"  faultline whatif topics.txt brokers.txt drain broker-2 --fail-on outage\n",
	.about =
		"Applies the steps of a scenario and then ACTIONS, and prints a verdict, a table of the\n"
		"services, and recovery options for each problem. --verbose answers after each step.\n"
		"FILE can be '-' for standard input, or exports of a running cluster: what was down in them,\n"
		"or in the scenario 'as-found', is killed first, unless the first action is 'heal' without a\n"
		"domain, or --scenario sets another start.\n\n" ABOUT_ACTIONS,
	.options = whatif_options,
	.needs = NEEDS_STEPS,
	.more_words = true,
	.starts_as_found = true,
	.check = check,
	.answer = answer,
};
