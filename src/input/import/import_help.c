/* import_help - lists the kinds of exports, and the commands that produce them */
#include "input/import/import_help.h"

#include <stdio.h>
#include <string.h>

#include "base/shell_words.h"
#include "import/exports.h"
#include "import/paste/sketch.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "loader/builtin_systems.h"

static void print_kind(const char *name, const char *title, const char *about, void *context)
{
	(void)context;
	printf("  %-14s %s: %s\n", name, title, about);
}

int import_help_unknown_kind(const char *name, const char *near)
{
	if (near)
		return report_argument_error("unknown kind '%s'; did you mean '%s'?", name, near);
	return report_argument_error("unknown kind '%s'; run 'faultline import' to list them", name);
}

/* Systems of other products can have the name of a kind as a keyword. */
static bool is_system_of_kind(const struct embedded *system, const char *kind)
{
	return system_has_keyword(system, kind) &&
	       (strstr(system->name, kind) || export_can_have_system(kind, system->name));
}

/* Prints the commands that show the settings of the systems that a kind imports, each once. */
static void print_setting_commands(const char *kind)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) word_list seen = {0};

	for (const struct embedded *b = builtin_systems; b->name; b++) {
		const char *const *command =
			is_system_of_kind(b, kind) ? system_setting_commands(b, &arena) : NULL;

		for (; command && *command; command++) {
			/* a general system, such as primary-standby, has commands for one product */
			if (word_list_has(&seen, *command) || export_is_command_of_other_kind(kind, *command))
				continue;
			fputs(seen.len ? "" : "\nAssumed settings, to save as another file for the import:\n"
			                      "  (set -x; :\n", stdout);
			printf("  %s\n", *command);
			vec_push(&seen, *command);
		}
	}
	fputs(seen.len ? "  ) > settings.txt 2>&1\n" : "", stdout);
}

int import_help_print_how(const char *kind)
{
	const char *how = export_kind_commands(kind);
	const char *sketched = sketched_command_of(kind);
	const char *near;

	if (!how && sketched) {
		printf("%s > status.txt\nfaultline check status.txt\n\n"
		       "This output can't be imported, so 'check' prints a draft of a placement file.\n",
		       sketched);
		return EXIT_OK;
	}
	if (!how) {
		export_kind_exists(kind, &near);
		return import_help_unknown_kind(kind, near);
	}
	fputs(how, stdout);
	print_setting_commands(kind);
	return EXIT_OK;
}

void import_help_list_kinds(void)
{
	fputs("faultline import reads:\n\n", stdout);
	export_list_kinds(print_kind, NULL);
	fputs(
		"\n'faultline import --how KIND' shows what to run; then: faultline import FILE... -o cluster.yaml\n",
		stdout);
}
