/* command - the description of a command, and the options and checks that commands share */
#include "cli/command.h"

#include <string.h>

#include "cli/options.h"
#include "input/file_arguments.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

const struct command *command_named(const struct command *const *all, const char *name)
{
	for (; *all; all++)
		if (strcmp((*all)->name, name) == 0)
			return *all;
	return NULL;
}

struct input_traits command_traits(const struct command *command)
{
	const struct option_row *after = option_named(command->options, "after");
	struct input_traits traits = command->traits;

	traits.reads_manifests = option_named(command->options, "nodes") != NULL;
	traits.has_export_options = option_named(command->options, "from") != NULL;
	traits.has_after = after && after->group != OPTION_IDLE;
	return traits;
}

struct option_storage *option_storage_new(const struct command *command)
{
	struct option_storage *storage = xcalloc(1, sizeof(*storage) + command->options_size);

	storage->request.traits = command_traits(command);
	return storage;
}

void option_storage_free(struct option_storage *storage, const struct command *command)
{
	options_release(command->options, storage);
	free(storage);
}

const void *option_field(const struct invocation *call, const struct option_row *row)
{
	const size_t own = offsetof(struct option_storage, own);

	if (row->offset < own)
		return (const char *)call->request + row->offset;
	return (const char *)call->options + (row->offset - own);
}

enum option_source option_source(const struct invocation *call, const char *name)
{
	const struct option_row *row = option_named(call->command->options, name);

	return row ? (enum option_source)call->sources[row - call->command->options] : SOURCE_NONE;
}

int require_files(const struct invocation *call)
{
	return call->request->nwords ?
	           EXIT_OK :
	           report_usage_error("no input file; name one, or use '-' for standard input");
}

int require_one_file(const struct invocation *call)
{
	if (call->request->nwords > 1 && !argument_is_export(call->request->words[0]))
		return report_usage_error("only one file can be given");
	return require_files(call);
}
