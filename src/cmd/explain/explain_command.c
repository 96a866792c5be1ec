/* explain_command - `faultline explain`, to explain a finding code or describe a file */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/did_you_mean.h"
#include "check/rule_list.h"
#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/explain/assumptions.h"
#include "input/command_input.h"
#include "input/file_arguments.h"
#include "input/read_files.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/text_output.h"
#include "output/explain/about.h"
#include "output/rules/rules_report.h"

struct explain_options {
	bool commands;
};
#define OWN_OPTIONS struct explain_options

static int unknown_code(const char *code)
{
	struct did_you_mean s = did_you_mean_begin(code);

	for (const struct rule *r = rules; r->code; r++)
		did_you_mean_offer(&s, r->code);
	return s.best ? report_unknown_name("there is no code", &s) :
	                report_argument_error(
						"'%s' is neither a code nor a file; run 'faultline rules' to list the codes",
						code);
}

/* A file wins over a topic with its name. */
static bool is_code(const char *word)
{
	return rule_by_code(word) || (rule_by_code_or_topic(word) && access(word, F_OK) != 0);
}

static int explain_files(const struct input_request *in, const struct explain_options *set,
                         const struct files *files)
{
	CLEANUP(command_input_release) struct command_input s = {0};
	CLEANUP(arena_release) struct arena arena = {0};
	int status = command_input_open(&s, in, files);

	if (status != EXIT_OK)
		return status;
	input_note_saved_plan(s.model);
	const char *words = files_to_shell_words(in, files, &arena);
	if (set->commands) {
		assumptions_script(text_output(), words, s.model);
		return status;
	}
	about_print(text_output(), s.source.name, s.model);
	assumptions_print(text_output(), words, s.model);
	return status;
}

static int run_explain(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct explain_options *set = call->options;
	int worst = EXIT_OK;

	if (!in->nwords)
		return report_usage_error("missing code or file; run 'faultline rules' to list the codes");
	for (size_t i = 0; i < in->nwords; i++)
		if (!is_code(in->words[i]) && strcmp(in->words[i], "-") != 0 &&
		    !strchr(in->words[i], '/') && access(in->words[i], F_OK) != 0)
			return unknown_code(in->words[i]);
		else if (set->commands && is_code(in->words[i]))
			return report_usage_error("--commands needs a file, not the code '%s'", in->words[i]);
	for (size_t i = 0, n = 1; i < in->nwords; i += n) {
		int status = EXIT_OK;

		n = 1;

		if (i)
			putchar('\n');
		if (is_code(in->words[i])) {
			rule_text(stdout, rule_by_code_or_topic(in->words[i]));
		} else {
			n = arguments_count_exports(in->words + i, in->nwords - i);
			status = explain_files(in, set, &(struct files){in->words + i, n});
		}
		worst = status > worst ? status : worst;
	}
	return worst;
}

static const struct option_row explain_option_rows[] = {
	OPTION_ROW(0, "commands", OPTION_FLAG, commands,
               .help = "print only a script that reads the assumed settings from the real cluster"),
	TEXT_FORMAT_ROW,
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ASSUME | USES_COLOR),
	OPTIONS_END,
};

const struct command explain_command = {
	.name = "explain",
	.arguments = "CODE|FILE...",
	.summary = "explain a finding code or describe a file",
	.examples = "  faultline explain FL202\n"
				"  faultline explain anti-affinity\n"
				"  faultline explain cluster.yaml --commands > ask.sh\n"
				"  sh ask.sh > settings.txt && faultline check cluster.yaml settings.txt\n",
	.about =
		"Explains what a code means, with an example and a fix. For a FILE, prints its\n"
		"description, the annotated steps of its scenarios, and the assumptions behind its\n"
		"answers.\n\n"
		"--commands prints a script that reads the assumed settings from the real cluster. Run\n"
		"it, and pass its output to 'check', which warns about each difference.\n",
	.traits.allows_no_shards = true,
	.options = explain_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.run = run_explain,
};
