/* rules_command - `faultline rules`, to list the codes of all findings */
#include <stdio.h>

#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "output/rules/rules_report.h"

static const struct option_row rules_option_rows[] = {FORMAT_ROW, OPTIONS_END};

static int run_rules(const struct invocation *call)
{
	const struct input_request *in = call->request;

	if (in->nwords)
		return report_usage_error(
			"rules takes no arguments; use 'faultline explain %s' for one code", in->words[0]);
	rules_print(stdout, (enum format)in->output.format);
	return EXIT_OK;
}

const struct command rules_command = {
	.name = "rules",
	.topic = TOPIC_REFERENCE,
	.summary = "list the codes of all findings",
	.examples = "  faultline rules\n",
	.about = "Lists every finding code with its default severity.\n",
	.options = rules_option_rows,
	.run = run_rules,
};
