/* cuts_command - `faultline cuts`, to list single points of failure and minimal cut sets */
#include <string.h>

#include "analysis/survive/survive.h"
#include "cli/command.h"
#include "cli/level_and_service_options.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/cuts/cuts_report.h"
#include "input/command_input.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "model/names.h"

#define MAX_DEFAULT 3

struct cuts_options {
	const char *service, *shard, *levels;
	int target;        /* 1 + enum target, or 0 if not set */
	uint64_t failures; /* 0 if not set */
	bool count;
};
#define OWN_OPTIONS struct cuts_options

static const struct option_row cuts_option_rows[] = {
	TABLE_FORMAT_ROW,
	OPTION_ROW('s', "service", OPTION_TEXT, service, .argument = "SERVICE",
               .help = "only this service"),
	OPTION_ROW(0, "shard", OPTION_TEXT, shard, .argument = "SHARD",
               .help = "only shards with this name"),
	OPTION_ROW(
		't', "target", OPTION_CHOICE, target, .choices = target_words, .first = 1,
		.help = "what must break (default: writes; with --failures 1, text and CSV cover all "
				"three)"),
	OPTION_ROW('l', "levels", OPTION_TEXT, levels, .argument = "LEVELS",
               .help = "levels of the failing domains, such as az,node,shared (default: all)"),
	FAILURES_ROW(CUTS_MAX_SIZE, "maximum number of simultaneous failures, 1 to 8 (default: 3)"),
	OPTION_ROW('c', "count", OPTION_FLAG, count, .help = "print only the number of sets by level"),
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL & ~USES_LOAD),
	OPTIONS_END,
};

static int answer_cuts(const struct input_request *in, const void *options, struct command_input *s)
{
	const struct cuts_options *set = options;
	struct cuts_report r = {.file = s->source.name,
	                        .look = look_of_text(&in->output),
	                        .target = (enum target)(set->target ? set->target - 1 : 0),
	                        .count_only = set->count,
	                        .shard = set->shard,
	                        .max = set->failures ? (uint32_t)set->failures : MAX_DEFAULT};
	int status = levels_option(set->levels, s->model, &r.levels);

	if (status == EXIT_OK)
		status = service_option(set->service, s->model, &r.service);
	if (status != EXIT_OK)
		return status;
	bool has_shard = !r.shard;
	for (uint32_t i = 0; i < s->model->nservices && !has_shard; i++)
		has_shard = (r.service == NO_SERVICE || r.service == i) &&
		            shard_named(s->model, i, r.shard, strlen(r.shard)) != NO_SHARD;
	if (!has_shard)
		return report_argument_error("%s has no shard '%s'",
		                             r.service == NO_SERVICE ? "the file" : "the service", r.shard);
	r.all_targets = r.max == 1 && !set->target && !r.count_only;
	cuts_print(s->out, (enum format)in->output.format, s->analysis, &r);
	return EXIT_OK;
}

const struct command cuts_command = {
	.name = "cuts",
	.topic = TOPIC_ANALYSIS,
	.arguments = "FILE...",
	.summary = "list single points of failure and minimal cut sets",
	.examples = "  faultline cuts cluster.yaml --failures 1\n"
				"  faultline cuts cluster.yaml --service db --target data\n",
	.about =
		"Lists minimal cut sets. Such a set of domains breaks a service or shard if all of them\n"
		"fail together, but not if only some of them do. The domains can be at any level.\n"
		"--failures limits the size of the sets, so '--failures 1' lists the single points of\n"
		"failure. Text merges the shards of a service and lists the smallest sets first; JSON\n"
		"lists every shard. FILE can be '-' for standard input.\n\n"
		"JSON lists at most 10,000 sets per shard; 'listed' shows whether there are more, and\n"
		"'counts' gives the total. CSV lists all of them.\n",
	.options = cuts_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.traits.needs = NEEDS_ANALYSIS,
	.check = require_one_file,
	.answer = answer_cuts,
};
