/* share_command - `faultline share`: the explorer with a placement, as a web page */
#include <string.h>
#include <unistd.h>

#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/share/shared_page.h"
#include "input/command_input.h"
#include "input/lessons.h"
#include "input/read_files.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

#define OWN_OPTIONS struct share_options

static const struct option_row share_option_rows[] = {
	OPTION_ROW('o', "output", OPTION_TEXT, output, .argument = "FILE",
               .help = "write the page to this file (default: standard output)"),
	OPTION_ROW(0, "lesson", OPTION_TEXT, lesson, .argument = "LESSON|FILE",
               .help = "open this lesson with its questions, as 'faultline lesson' does"),
	SCENARIO_ROW,
	OPTION_ROW(0, "title", OPTION_TEXT, title, .argument = "TEXT",
               .help = "page title (default: the file's title)"),
	OPTION_ROW(0, "say", OPTION_TEXT, say, .argument = "TEXT",
               .help = "message that the page shows first: 'Look at b-rack-1'"),
	OPTION_ROW(0, "rename", OPTION_FLAG, rename,
               .help = "replace names with neutral ones, such as rack-1, and remove descriptions"),
	TOPOLOGY_ROW,
	NODES_ROW,
	SHARED_ROW('q', "quiet", OPTION_FLAG, output.quiet,
               .help = "don't print what the page contains"),
	COMMON_ROWS(USES_AFTER | USES_LOAD | USES_ASSUME | USES_COLOR),
	OPTIONS_END,
};

static int answer_share(const struct input_request *in, const void *options,
                        struct command_input *s)
{
	const struct share_options *set = options;

	return shared_page_write(in, set, s);
}

static int validate_share_usage(const struct invocation *call)
{
	const struct input_request *in = call->request;
	struct share_options *set = call->options;

	if (set->output && !strcmp(set->output, "-"))
		set->output = NULL;
	if (set->lesson && (in->nwords || in->input.scenario))
		return report_usage_error("--lesson can't be combined with a file, actions or --scenario");
	if (set->lesson && set->rename)
		return report_usage_error("--rename leaves out the lesson");
	if (!set->output && isatty(STDOUT_FILENO))
		return report_usage_error("the page is too long for a terminal; use '-o page.html'");
	return EXIT_OK;
}

/* A lesson takes precedence over a file with the same name, as in `faultline lesson`. */
static int open_input(struct command_input *s, const struct input_request *in, const void *options,
                      const struct files *files)
{
	const struct share_options *set = options;
	const struct embedded *lesson = files->n == 1 ? lessons_find(*files->paths) : NULL;

	return set->lesson ? lessons_open(s, in, set->lesson) :
	       lesson      ? lessons_open_builtin(s, in, lesson) :
	                     command_input_open(s, in, files);
}

const struct command share_command = {
	.name = "share",
	.topic = TOPIC_SESSIONS,
	.arguments = "[LESSON|FILE... [ACTIONS...]]",
	.summary = "export the explorer and a file as one web page",
	.examples = "  faultline share cluster.yaml kill b-rack-1 -o page.html\n"
				"  faultline share cluster.yaml --rename --say 'Look at b-rack-1' -o page.html\n"
				"  faultline share --lesson 1 -o lesson.html\n",
	.about =
		"Writes one HTML file that contains the explorer with FILE, a lesson, or the explorer's\n"
		"demo. It opens in any current browser, also on a phone and without a network, and\n"
		"starts after the actions.\n\n"
		"The page contains the file's title and descriptions, and the names of all domains,\n"
		"services, shards, scenarios and files, but no YAML comments. --rename removes the\n"
		"descriptions and replaces every name except level names with a neutral one,\n"
		"including names in --title and --say.\n",
	.prints_data = true,
	.options = share_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.traits.needs = NEEDS_STEPS,
	.traits.allows_no_shards = true,
	.traits.starts_as_found = true,
	.traits.more_words = true,
	.check = validate_share_usage,
	.open = open_input,
	.answer = answer_share,
};
