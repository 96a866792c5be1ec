/* traffic_command - `faultline traffic`, to show replication traffic, link utilization and cost */
#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/traffic/traffic_report.h"
#include "input/command_input.h"
#include "input/streams/left_out_services.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

#define TOP_DEFAULT 5
#define MAX_TOP 100000000
#define AWAY_DEFAULT ((duration)3600 * 1000000)

struct traffic_options {
	const char *away;
	uint64_t top; /* 0 if not set */
};
#define OWN_OPTIONS struct traffic_options

static const struct option_row traffic_option_rows[] = {
	TABLE_FORMAT_ROW,
	OPTION_ROW(0, "away", OPTION_TEXT, away, .argument = "TIME",
               .help = "outage length for the catch-up time (default: 1h)"),
	OPTION_ROW('t', "top", OPTION_NUMBER, top, .argument = "N", .least = 1, .most = MAX_TOP,
               .help = "text: number of links and of failures to list (default: 5)"),
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL & ~USES_LOAD),
	OPTIONS_END,
};

static int answer_traffic(const struct input_request *in, const void *options,
                          struct command_input *s)
{
	const struct traffic_options *set = options;
	struct traffic_report r = {.file = s->source.name,
	                           .after = in->input.after,
	                           .away = AWAY_DEFAULT,
	                           .look = look_of_text(&in->output),
	                           .top = in->output.verbose ? MAX_TOP : TOP_DEFAULT};
	CLEANUP(traffic_release) struct traffic t = {0};
	const char *why;

	if (set->top)
		r.top = (size_t)set->top;
	if (set->away && !duration_parse(set->away, &r.away, &why))
		return report_argument_error("--away: %s", why);
	analysis_traffic(s->analysis, r.away, true, &t);
	traffic_print(s->out, (enum format)in->output.format, s->analysis, &t, &r);
	if (in->output.format == FORMAT_CSV) /* the other formats say it themselves */
		left_out_services_note(s->model, NULL);
	return EXIT_OK;
}

const struct command traffic_command = {
	.name = "traffic",
	.topic = TOPIC_ANALYSIS,
	.arguments = "FILE...",
	.summary = "show replication traffic, link utilization and cost",
	.examples = "  faultline traffic cluster.yaml\n",
	.about =
		"Computes replication traffic between domains, link utilization, cost per 30-day month\n"
		"and catch-up times, now and after each single failure at the levels listed in\n"
		"'survive'. Uses each service's 'traffic' (write rate per shard) and 'size' (data per\n"
		"shard), and the 'bandwidth' and 'price' of domains and links. Missing bandwidths are\n"
		"assumed by level and marked as such. FILE can be '-' for standard input.\n",
	.options = traffic_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.traits.needs = NEEDS_ANALYSIS,
	.check = require_one_file,
	.answer = answer_traffic,
};
