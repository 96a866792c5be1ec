/* worst_command - `faultline worst`, to rank single or simultaneous failures by impact */
#include "analysis/latency/latency.h"
#include "cli/command.h"
#include "cli/level_and_service_options.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/worst/worst_levels.h"
#include "cmd/worst/worst_report.h"
#include "input/command_input.h"
#include "input/streams/left_out_services.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

#define TOP_DEFAULT 10
#define TOP_VERBOSE 100
#define MAX_TOP 1000000

struct worst_options {
	const char *level, *slow;
	uint64_t failures, top; /* 0 if not set */
};
#define OWN_OPTIONS struct worst_options

static const struct option_row worst_option_rows[] = {
	TABLE_FORMAT_ROW,
	OPTION_ROW('l', "level", OPTION_TEXT, level, .argument = "LEVEL",
               .help = "level of the failing domains, or 'shared' (default: all levels)"),
	FAILURES_ROW(WORST_MAX_SIZE, "number of simultaneous failures, 1 to 8 (default: 1)"),
	OPTION_ROW('t', "top", OPTION_NUMBER, top, .argument = "N", .least = 1, .most = MAX_TOP,
               .help = "how many of the worst failures to list for each of writes, reads and data "
                       "(default: 10; --verbose: 100)"),
	OPTION_ROW(0, "slow", OPTION_TEXT, slow, .argument = "TIME",
               .help = "rank domains by the shards they slow down with this much added latency, "
                       "such as 200ms or '200ms disk' (default level: the lowest)"),
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL),
	OPTIONS_END,
};

static uint64_t choose_top(const struct input_request *in, const struct worst_options *set)
{
	if (set->top)
		return set->top;
	return in->output.verbose ? TOP_VERBOSE : TOP_DEFAULT;
}

static int rank_slow_domains(const struct input_request *in, const struct worst_options *set,
                             struct command_input *s)
{
	struct slow_ranking r = {
		.model = s->model, .level = model_lowest_level(s->model), .top = choose_top(in, set)};
	const char *why;
	int status = level_option(set->level, s->model, &r.level);

	if (status != EXIT_OK)
		return status;
	if (!slow_time_parse(set->slow, &r.late_ms, &r.disk, &why))
		return report_argument_error("--slow: '%s' %s", set->slow, why);
	if (!r.late_ms)
		return report_argument_error("--slow needs a time above 0, such as 200ms");
	struct state *healthy = s->state ? NULL : state_new(s->engine);
	latency_find_worst_slow_domains(healthy ? healthy : s->state, r.level, r.late_ms, r.disk,
	                                &r.domains);
	worst_print_slow(s->out, (enum format)in->output.format, s->source.name, &r,
	                 look_of_text(&in->output));
	if (in->output.format == FORMAT_CSV) /* the other formats say it themselves */
		left_out_services_note(s->model, NULL);
	vec_free(&r.domains);
	state_free(healthy);
	return EXIT_OK;
}

static int validate_worst_usage(const struct invocation *call)
{
	const struct worst_options *set = call->options;

	if (set->slow && set->failures > 1)
		return report_usage_error("--slow tries one domain after the other; "
		                          "leave --failures out");
	return require_one_file(call);
}

static int answer_worst(const struct input_request *in, const void *options,
                        struct command_input *s)
{
	const struct worst_options *set = options;
	struct worst_question q = {
		.file = s->source.name,
		.model = s->model,
		.analysis = s->analysis,
		.size = set->failures ? set->failures : 1,
		.top = choose_top(in, set),
		.format = (enum format)in->output.format,
		.look = look_of_text(&in->output),
	};

	if (set->slow)
		return rank_slow_domains(in, set, s);
	int status = level_option(set->level, s->model, &q.level);
	if (status != EXIT_OK)
		return status;
	worst_print_levels(s->out, &q);
	return EXIT_OK;
}

const struct command worst_command = {
	.name = "worst",
	.arguments = "FILE...",
	.summary = "rank single or simultaneous failures by impact",
	.examples = "  faultline worst cluster.yaml\n"
				"  faultline worst cluster.yaml --failures 2 --level rack\n",
	.about =
		"Ranks failures by the shards that have no copy left, then by those that stop, and then\n"
		"by those that lose writes. JSON and CSV have a list for each of writes, reads and\n"
		"data. With --failures N, it ranks combinations of N domains of one level that fail at\n"
		"the same time. For three or more, it doesn't try every combination: it adds domains to\n"
		"the worst smaller ones, and says so if it may have missed a worse one. FILE can be '-'\n"
		"for standard input.\n\n"
		"Text output also lists failures that affect only some clients, and the longest pauses.\n"
		"For single failures, it also names the services that can't write because a\n"
		"dependency stops or fails over.\n\n"
		"For each level in 'survive', it also reports the failure that puts the most leaders\n"
		"on one machine, or the most load if loads are known.\n\n"
		"With --slow, ranks domains by the effect of slowing them down instead.\n",
	.options = worst_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.traits.needs = NEEDS_ANALYSIS,
	.check = validate_worst_usage,
	.answer = answer_worst,
};
