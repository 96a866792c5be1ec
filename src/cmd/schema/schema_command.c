/* schema_command - `faultline schema`, to print the JSON Schema of placement files or settings */
#include <stdio.h>

#include "cli/command.h"
#include "cli/shared_options.h"
#include "cmd/schema/schema_report.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

static int run_schema(const struct invocation *call)
{
	const struct input_request *in = call->request;

	if (in->nwords > 1)
		return report_usage_error("one schema at a time: file or settings");
	if (!schema_json(in->nwords ? in->words[0] : "file", stdout))
		return report_usage_error("unknown schema '%s'; use file or settings", in->words[0]);
	return EXIT_OK;
}

const struct command schema_command = {
	.name = "schema",
	.topic = TOPIC_REFERENCE,
	.arguments = "[file|settings]",
	.summary = "print the JSON Schema of placement files or settings",
	.examples = "  faultline schema > faultline.schema.json\n",
	.about =
		"Prints the JSON Schema (draft-07) of placement files or of .faultline.yaml. Editors with a\n"
		"YAML language server use it for completion and validation if the first line of a file\n"
		"refers to it:\n\n"
		"  # yaml-language-server: $schema=faultline.schema.json\n",
	.options = no_options,
	.run = run_schema,
};
