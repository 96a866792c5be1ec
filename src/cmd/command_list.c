/*
 * command_list - the list of commands, in the order of the help. `x` is x_command, defined in a
 * file of src/cmd/x.
 */
#include "cmd/command_list_p.h"

#include "cli/command.h"

#define COMMANDS(DO) \
	DO(explore) /* the first one runs if no command is named */ \
	DO(check) \
	DO(whatif) DO(can) DO(batches) DO(worst) DO(revive) DO(suggest) DO(diff) DO(connect) \
		DO(import) DO(lesson) DO(systems) DO(explain) DO(cuts) DO(odds) DO(compare) DO(latency) \
			DO(traffic) DO(trend) DO(sql) DO(watch) DO(share) DO(render) DO(log) DO(replay) \
				DO(rules) DO(schema) DO(keys) DO(completion) DO(help) DO(debug)

#define DECLARE(x) extern const struct command x##_command;
#define LIST(x) &x##_command,

COMMANDS(DECLARE)
const struct command *const commands[] = {COMMANDS(LIST) NULL};
