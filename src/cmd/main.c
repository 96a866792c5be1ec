/*
 * main - selects and runs the command of a command line
 *
 * Exit statuses: 0 success, 1 findings or an invalid file, 2 usage error, 3 read or write error,
 * 4 stopped early.
 */
#include <locale.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "base/platform.h"
#include "base/text.h"
#include "base/work_scale.h"
#include "cli/command.h"
#include "cli/options.h"
#include "cmd/command_list_p.h"
#include "cmd/complete_line_p.h"
#include "cmd/environment_options_p.h"
#include "cmd/help/help_command_p.h"
#include "cmd/idle_options_p.h"
#include "cmd/unknown_word_p.h"
#include "cmd/version_p.h"
#include "engine/invariants.h"
#include "input/command_input.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"
#include "io/text_output.h"

/* Parses options, those of the environment first. --help works even if they are invalid. */
static enum options_result parse_all_options(const struct command *c,
                                             struct option_storage *storage,
                                             struct parsed_options *parsed, int argc, char **argv,
                                             struct arena *a, struct strbuf *why)
{
	CLEANUP(sb_release) struct strbuf also = {0};
	enum options_result result;
	bool fine = !c->variable ||
	            options_from_environment(c->variable, c->options, storage, parsed, a, why);

	parsed->source = SOURCE_COMMAND_LINE;
	vec_clear(&parsed->words);
	result = options_parse(c->options, argc, argv, storage, parsed, fine ? why : &also);
	if (c->variable)
		drop_overridden_options(c->options, storage, parsed);
	return fine || result != OPTIONS_OK ? result : OPTIONS_WRONG;
}

/* Returns whether the output is for programs. */
static bool prints_data(const struct invocation *call)
{
	const struct option_row *row = option_named(call->command->options, "format");
	const char *format = "";

	if (row && row->kind == OPTION_CHOICE)
		format = row->choices[*(const int *)option_field(call, row) - row->first];
	return call->command->prints_data || text_is_any_of(format, "json", "csv", "yaml", "patch",
	                                                    "kafka", "svg", "animation", "cast");
}

/* Runs a command. argv[0] is skipped. Without a command's name, --help shows the overview. */
static int run_command(const struct command *command, bool named, int argc, char **argv)
{
	struct option_storage *storage = option_storage_new(command);
	CLEANUP(sb_release) struct strbuf why = {0};
	struct parsed_options parsed = {0};
	CLEANUP(arena_release) struct arena arena = {0};
	enum options_result result = parse_all_options(command, storage, &parsed, argc, argv, &arena,
	                                               &why);
	const struct invocation call = {
		.command = command,
		.all = commands,
		.request = &storage->request,
		.options = storage->own,
		.sources = parsed.sources,
	};

	call.request->words = parsed.words.at;
	call.request->nwords = parsed.words.len;
	call.request->nbefore = parsed.nbefore;
	call.request->typed = argv + 1;
	call.request->ntyped = (size_t)argc - 1;

	current_command = command->unnamed ? NULL : command->name;
	result_output_choose(prints_data(&call));

	int status = EXIT_OK;
	if (result == OPTIONS_HELP) {
		print_help(call.all, named ? command : NULL, false);
	} else if (result == OPTIONS_VERSION) {
		print_version();
	} else if (result == OPTIONS_WRONG) {
		status = report_usage_error("%s", sb_text(&why));
	} else {
		status = report_idle_options(&call, &parsed);
		if (status == EXIT_OK && command->check)
			status = command->check(&call);
		if (status == EXIT_OK && command->run)
			status = command->run(&call);
		else if (status == EXIT_OK)
			status = command_input_run(call.request, call.options, command->open, command->answer);
	}
	vec_free(&parsed.words);
	option_storage_free(storage, command);
	return status;
}

static void apply_variables_of_tests(void)
{
	const char *divisor = getenv("FAULTLINE_WORK_DIVISOR");

	if (getenv("FAULTLINE_INVARIANTS"))
		engine_assert_invariants();
	if (divisor)
		work_scale_down((uint32_t)strtoul(divisor, NULL, 10));
}

int main(int argc, char **argv)
{
	const char *word = argc > 1 ? argv[1] : NULL;
	const struct command *command = word ? command_named(commands, word) : NULL;
	int status;

	platform_keep_freed_memory();
	setlocale(LC_CTYPE, "");
	apply_variables_of_tests();
	/* `faultline check | head` must end quietly, even if SIGPIPE was ignored */
	signal(SIGPIPE, SIG_DFL);
	signal(SIGXFSZ, SIG_IGN); /* a write beyond the limit then fails, which is reported */
	if (command)
		status = run_command(command, true, argc - 1, argv + 1);
	else if (word && !strcmp(word, "complete")) /* called by shells; the other words are no options */
		status = complete_line(commands, argv + 2);
	else if (word && (input_file_has_type(word, S_IFDIR) || /* or a mistyped command */
	                  (access(word, F_OK) != 0 && word[0] != '-' && !strpbrk(word, "./"))))
		status = explain_unknown_word(commands, argv + 1);
	else
		status = run_command(commands[0], false, argc, argv);
	return output_finish(status);
}
