/* odds_command - `faultline odds`, to compute the probability of outages and data loss */
#include <inttypes.h>

#include "analysis/odds/odds.h"
#include "cli/command.h"
#include "cli/level_and_service_options.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/odds/loss_report.h"
#include "cmd/odds/odds_report.h"
#include "input/command_input.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

#define TOP_TEXT 5
#define MAX_TOP 100000000
#define MAX_SEED 999999999

struct odds_options {
	int target;                   /* enum target */
	uint64_t top, failures, seed; /* 0 if not set */
	const char *level;
};
#define OWN_OPTIONS struct odds_options

static const struct option_row odds_option_rows[] = {
	TABLE_FORMAT_ROW,
	OPTION_ROW('T', "target", OPTION_CHOICE, target, .choices = target_words,
               .help = "what the text and the importance ranking are about (default: writes)"),
	OPTION_ROW('t', "top", OPTION_NUMBER, top, .argument = "N", .least = 1, .most = MAX_TOP,
               .help = "number of domains in the importance ranking (default: 5; JSON: all)"),
	FAILURES_ROW(MAX_DOMAINS,
                 "compute the probability of data loss when N random domains of --level fail"),
	OPTION_ROW('l', "level", OPTION_TEXT, level, .argument = "LEVEL",
               .help = "with --failures: level of the failing domains"),
	OPTION_ROW('s', "seed", OPTION_NUMBER, seed, .argument = "N", .least = 1, .most = MAX_SEED,
               .help = "random seed for simulated results (default: 1)"),
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL & ~USES_LOAD),
	OPTIONS_END,
};

static int print_odds(const struct input_request *in, const struct odds_options *set,
                      struct command_input *s)
{
	bool wants_all = in->output.format == FORMAT_JSON || in->output.verbose;
	struct odds_report r = {.file = s->source.name,
	                        .look = look_of_text(&in->output),
	                        .target = (enum target)set->target,
	                        .top = set->top  ? (size_t)set->top :
	                               wants_all ? MAX_TOP :
	                                           TOP_TEXT,
	                        .always_ranks = set->top || in->output.verbose,
	                        .seed = set->seed ? set->seed : ODDS_SEED};

	/* the text says it itself */
	if (in->output.format != FORMAT_TEXT && !model_has_failure_rates(s->model))
		print_note("no domain has a probability of failure: set 'down', or 'mtbf' and 'mttr', under "
		           "'domains'");
	odds_print(s->out, (enum format)in->output.format, s->analysis, &r);
	return EXIT_OK;
}

static int print_loss(const struct input_request *in, const struct odds_options *set,
                      struct command_input *s)
{
	struct loss_report r = {.file = s->source.name,
	                        .look = look_of_text(&in->output),
	                        .kill = (uint32_t)set->failures,
	                        .seed = set->seed ? set->seed : LOSS_SEED};
	int status = level_option(set->level, s->model, &r.level);

	if (status != EXIT_OK)
		return status;
	if (r.level == LEVEL_SHARED)
		return report_argument_error("--failures does not support shared domains");
	uint32_t there = odds_loss_domains(s->analysis, r.level);
	if (r.kill > there)
		return report_argument_error("--failures %" PRIu64
		                             ": level %s has only %u domains that can fail",
		                             set->failures, set->level, there);
	loss_print(s->out, (enum format)in->output.format, s->analysis, &r);
	return EXIT_OK;
}

static int validate_odds_usage(const struct invocation *call)
{
	const struct odds_options *set = call->options;
	int status = require_one_file(call);

	if (status != EXIT_OK)
		return status;
	if (set->failures && !set->level)
		return report_usage_error("--failures requires --level");
	if (!set->failures && set->level)
		return report_usage_error("'--level' requires --failures N");
	if (set->failures && set->top)
		return report_usage_error("'--top' can't be combined with --failures");
	return EXIT_OK;
}

static int answer_odds(const struct input_request *in, const void *options, struct command_input *s)
{
	const struct odds_options *set = options;

	return set->failures ? print_loss(in, set, s) : print_odds(in, set, s);
}

const struct command odds_command = {
	.name = "odds",
	.topic = TOPIC_ANALYSIS,
	.arguments = "FILE...",
	.summary = "estimate the downtime in a year, and the risk of data loss",
	.examples = "  faultline odds cluster.yaml\n"
				"  faultline odds cluster.yaml --after \"kill us-east-1a\"\n"
				"  faultline odds cluster.yaml --failures 3 --level node\n",
	.about =
		"Estimates how long each service accepts no writes in a year, in outages and in\n"
		"failovers, from the domains' failure rates ('mtbf' and 'mttr'). If a domain only has\n"
		"the key 'down' (the probability that it is down), faultline doesn't know how often it\n"
		"fails, and can't count its failovers. JSON and CSV have the probability that each\n"
		"shard is without writes, reads or data, which doesn't count failovers. Domains fail\n"
		"independently.\n\n"
		"The result for a shard is usually exact if the shard and its dependencies run in at\n"
		"most 16 places. Otherwise, it may be a range. The command also ranks domains by how\n"
		"much it would help if they never failed. FILE can be '-' for standard input.\n\n"
		"With --after, shards that are already broken count with a probability of 1.\n\n"
		"With --failures N and --level, computes the probability of data loss when N random\n"
		"domains of that level fail at the same time.\n",
	.options = odds_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.traits.needs = NEEDS_ANALYSIS,
	.check = validate_odds_usage,
	.answer = answer_odds,
};
