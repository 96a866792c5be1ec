/* systems_command - `faultline systems`, to list the built-in replication systems, or print one */
#include <stdio.h>

#include "base/did_you_mean.h"
#include "cli/command.h"
#include "cli/shared_options.h"
#include "cmd/systems/systems_report.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

static int unknown_system(const char *name)
{
	struct did_you_mean s = did_you_mean_begin(name);

	system_offer_names(&s);
	const char *keyword = s.best ? NULL : system_closest_keyword(name);
	if (keyword)
		did_you_mean_offer(&s, keyword);
	return s.best ? report_unknown_name("there is no built-in system", &s) :
	                report_argument_error(
						"unknown system '%s'; run 'faultline systems' to list them", name);
}

static int run_systems(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const int width = look_of_output(WHEN_NEVER).width;

	for (size_t i = 0; i < in->nwords; i++)
		if (!systems_know_word(in->words[i]))
			return unknown_system(in->words[i]);
	if (!in->nwords)
		systems_print_all(stdout, width);
	for (size_t i = 0; i < in->nwords; i++) {
		if (in->nwords > 1)
			printf("%s# %s\n", i ? "\n" : "", in->words[i]);
		systems_print_meaning(stdout, in->words[i], width);
	}
	return EXIT_OK;
}

static const struct option_row systems_option_rows[] = {TEXT_FORMAT_ROW, OPTIONS_END};

const struct command systems_command = {
	.name = "systems",
	.arguments = "[SYSTEM]...",
	.summary = "list the built-in replication systems, or print one",
	.examples = "  faultline systems\n"
				"  faultline systems postgres\n",
	.about =
		"Lists the replication systems that a file can name, patterns first, or prints how one\n"
		"replicates and which keys to set. A pipe or a file also gets its definition, which a\n"
		"file's own 'systems' can copy, and how it compared with real clusters. A system is\n"
		"lab-tested if it was compared, and docs-only otherwise. For a word such as postgres or\n"
		"redis, lists the systems to choose from.\n",
	.options = systems_option_rows,
	.run = run_systems,
};
