/* command - the description of a command, and the options and checks that commands share */

#include "cli/command_p.h"

#include <string.h>

#include "cli/file_arguments_p.h"
#include "cli/options_p.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

const struct option_row no_options[] = {OPTIONS_END};
const char *const format_words[] = {"text", "json", NULL};
const char *const table_format_words[] = {"text", "json", "csv", NULL};
const char *const text_format_words[] = {"text", NULL};
const char *const color_words[] = {"auto", "always", "never", NULL};
const char *const target_words[] = {"writes", "reads", "data", NULL};
const char *const outage_words[] = {"outage", "loss", "never", NULL};

const struct command *command_named(const struct command *const *all, const char *name)
{
	for (; *all; all++)
		if (strcmp((*all)->name, name) == 0)
			return *all;
	return NULL;
}

enum option_source option_source(const struct invocation *in, const char *name)
{
	const struct option_row *row = option_named(in->command->options, name);

	return row ? (enum option_source)in->sources[row - in->command->options] : SOURCE_NONE;
}

int require_files(struct invocation *in)
{
	return in->nwords ?
	           EXIT_OK :
	           report_usage_error("no input file; name one, or use '-' for standard input");
}

int require_one_file(struct invocation *in)
{
	if (in->nwords > 1 && !is_export_file(in->words[0]))
		return report_usage_error("only one file can be given");
	return require_files(in);
}
