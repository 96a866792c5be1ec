/* odds_command - `faultline odds`, to compute the probability of outages and data loss */
#include <inttypes.h>

#include "analysis/odds/odds.h"
#include "cli/command_input_p.h"
#include "cli/command_p.h"
#include "cli/environment_p.h"
#include "cli/level_and_service_options_p.h"
#include "cli/options_p.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "output/odds/loss_report.h"
#include "output/odds/odds_report.h"

#define TOP_TEXT 5
#define MAX_TOP 100000000
#define MAX_SEED 999999999

static const struct option_row odds_options[] = {
	TABLE_FORMAT_ROW,
	OPTION_ROW('T', "target", OPTION_CHOICE, target, .choices = target_words,
               .help = "what the text and the importance ranking are about (default: writes)"),
	OPTION_ROW('t', "top", OPTION_NUMBER, top, .argument = "N", .least = 1, .most = MAX_TOP,
               .help = "number of domains in the importance ranking (default: 5; JSON: all)"),
	FAILURES_ROWS('k', "kill", MAX_DOMAINS,
                  "compute the probability of data loss when N random domains of --level fail"),
	OPTION_ROW('l', "level", OPTION_TEXT, level, .argument = "LEVEL",
               .help = "with --failures: level of the failing domains"),
	OPTION_ROW('s', "seed", OPTION_NUMBER, seed, .argument = "N", .least = 1, .most = MAX_SEED,
               .help = "random seed for simulated results (default: 1)"),
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL & ~USES_LOAD),
	OPTIONS_END,
};

static int print_odds(const struct invocation *in, struct command_input *s)
{
	bool wants_all = in->set.format == FORMAT_JSON || in->set.verbose;
	struct odds_report r = {.file = s->source.name,
	                        .look = look_of_text(&in->set),
	                        .target = (enum target)in->set.target,
	                        .top = in->set.top ? (size_t)in->set.top :
	                               wants_all   ? MAX_TOP :
	                                             TOP_TEXT,
	                        .always_ranks = in->set.top || in->set.verbose,
	                        .seed = in->set.seed ? in->set.seed : ODDS_SEED};

	if (in->set.format != FORMAT_TEXT && !model_has_failure_rates(s->model)) /* text says it, too */
		print_note("no domain has a probability of failure: set 'down', or 'mtbf' and 'mttr', under "
		           "'domains'");
	odds_print(s->out, (enum format)in->set.format, s->analysis, &r);
	return EXIT_OK;
}

static int print_loss(const struct invocation *in, struct command_input *s)
{
	struct loss_report r = {.file = s->source.name,
	                        .look = look_of_text(&in->set),
	                        .kill = (uint32_t)in->set.failures,
	                        .seed = in->set.seed ? in->set.seed : LOSS_SEED};
	int status = level_option(in, s->model, &r.level);

	if (status != EXIT_OK)
		return status;
	if (r.level == LEVEL_SHARED)
		return report_argument_error("--failures does not support shared domains");
	uint32_t there = odds_loss_domains(s->analysis, r.level);
	if (r.kill > there)
		return report_argument_error("--failures %" PRIu64
		                             ": level %s has only %u domains that can fail",
		                             in->set.failures, in->set.level, there);
	loss_print(s->out, (enum format)in->set.format, s->analysis, &r);
	return EXIT_OK;
}

static int check(struct invocation *in)
{
	int status = require_one_file(in);

	if (status != EXIT_OK)
		return status;
	if (in->set.failures && !in->set.level)
		return report_usage_error("--failures requires --level");
	if (!in->set.failures && in->set.level)
		return report_usage_error("'--level' requires --failures N");
	if (in->set.failures && in->set.top)
		return report_usage_error("'--top' can't be combined with --failures");
	return EXIT_OK;
}

static int answer(const struct invocation *in, struct command_input *s)
{
	return (in->set.failures ? print_loss : print_odds)(in, s);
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
		"Estimates how long each service accepts no writes in a year, in outages and in failovers,\n"
		"from the domains' failure rates ('mtbf' and 'mttr'). 'down' alone leaves out failovers.\n"
		"JSON and CSV have the probability that each shard is without writes, reads or data,\n"
		"which doesn't count failovers. Domains fail independently.\n\n"
		"Results are exact for most shards with up to 16 locations, including those of\n"
		"dependencies. For other shards, the result may be an interval. Also ranks domains by\n"
		"importance: how much an outage-free domain would help. FILE can be '-' for standard\n"
		"input.\n\n"
		"With --after, shards that are already broken count with a probability of 1.\n\n"
		"With --failures N and --level, computes the probability of data loss when N random\n"
		"domains of that level fail at the same time.\n",
	.options = odds_options,
	.needs = NEEDS_ANALYSIS,
	.check = check,
	.answer = answer,
};
