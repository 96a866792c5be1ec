/* idle_options - reports options that would have no effect, so that none is dropped silently */
#include "cmd/idle_options_p.h"

#include "base/shell_words.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

/*
 * The options apply only with, or only without, one of the others. Lists are separated by spaces.
 */
static const struct option_rule { const char *commands, *options, *with, *without;
} idle_option_rules[] = {
	{"connect watch", "fail-on budget verbose", .with = "once"},
	{"can watch", "timeout", .with = "connect"},
	{"connect import", "force", .with = "output"},
	{"connect watch", "every ascii no-mouse", .without = "once output"},
	{"connect", "once fail-on after load assume", .without = "output"},
	{"connect can", "once output force keep every wait forget timeout", .without = "dry-run"},
	{"import",
     "topology from level only except survive service per as-of-now proposed refer nodes "
     "output force strict format",
     .without = "how"},
};

/* These choose the cluster or the state that an answer is about. */
#define SINGLE_OPTIONS "after connect via scenario"

/* Returns the first option of a list that is on the command line, or NULL. */
static const char *find_given(const struct invocation *call, const char *list)
{
	for (const struct option_row *row = call->command->options; row->name; row++)
		if (words_contain(list, row->name) && option_source(call, row->name) == SOURCE_COMMAND_LINE)
			return row->name;
	return NULL;
}

static void note_if_idle(const struct invocation *call, const char *option)
{
	ARRAY_EACH(rule, idle_option_rules, COUNT_OF(idle_option_rules)) {
		if (!words_contain(rule->commands, call->command->name) ||
		    !words_contain(rule->options, option))
			continue;
		const char *other = rule->without ? find_given(call, rule->without) : NULL;

		if (other)
			print_note("--%s has no effect with --%s", option, other);
		else if (rule->with && !find_given(call, rule->with))
			print_note("--%s has no effect without --%s", option, rule->with);
		else
			continue;
		return;
	}
}

int report_idle_options(const struct invocation *call, const struct parsed_options *parsed)
{
	for (size_t i = 0; call->command->options[i].name; i++) {
		const char *name = call->command->options[i].name;

		if (parsed->sources[i] && call->command->options[i].group == OPTION_IDLE) {
			if (words_contain(SINGLE_OPTIONS, name)) /* the answer would be about another state */
				return report_usage_error("--%s doesn't apply to '%s'", name, call->command->name);
			print_note("--%s has no effect on '%s'", name, call->command->name);
		}
		if (parsed->replaced[i] && words_contain(SINGLE_OPTIONS, name))
			return report_usage_error("--%s can be given only once", name);
		if (parsed->replaced[i])
			print_note("--%s is given more than once; only the last one counts", name);
		if (parsed->sources[i] == SOURCE_COMMAND_LINE)
			note_if_idle(call, name);
	}
	return EXIT_OK;
}
