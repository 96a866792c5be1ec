/* keys_command - `faultline keys`, to list the explorer's keys */
#include <stdio.h>

#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "explorer/user_preferences.h"
#include "input/command_input.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/text_output.h"
#include "output/check/diagnostics.h"

struct keys_options {
	bool check_keys;
};
#define OWN_OPTIONS struct keys_options

static const struct option_row keys_option_rows[] = {
	OPTION_ROW(0, "check", OPTION_FLAG, check_keys,
               .help = "check config.yaml for errors and key conflicts"),
	TEXT_FORMAT_ROW,
	OPTIONS_END,
};

static int validate_keys_usage(const struct input_request *in, struct user_preferences *p)
{
	if (p->why)
		return report_read_error(p->path, p->why);
	if (p->diags.errors)
		return input_report_invalid(&in->output, &p->source, &p->diags);
	if (p->diags.all.len)
		diagnostics_text(text_output(), &p->source, &p->diags,
		                 color_wanted(in->output.color, stdout));
	if (p->path)
		fprintf(text_output(), p->found ? "%s: no mistakes\n" : "%s: not found; default keys are used\n",
		       p->path);
	return EXIT_OK;
}

static int run_keys(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct keys_options *set = call->options;
	CLEANUP(user_preferences_release) struct user_preferences p = {0};
	CLEANUP(sb_release) struct strbuf text = {0}, problem = {0};

	if (in->nwords)
		return report_usage_error("keys takes no arguments");
	user_preferences_read(&p);
	if (set->check_keys)
		return validate_keys_usage(in, &p);
	ui_keys_text(&text, p.wants.commands);
	fputs(sb_text(&text), text_output());
	sb_add_preferences_errors(&problem, &p);
	if (problem.len)
		print_note("%s", sb_text(&problem));
	return EXIT_OK;
}

const struct command keys_command = {
	.name = "keys",
	.topic = TOPIC_REFERENCE,
	.summary = "list the explorer's keys",
	.examples = "  faultline keys\n",
	.about =
		"Lists the keys of the explorer and what they do. To change the theme, colors or keys,\n"
		"edit $XDG_CONFIG_HOME/faultline/config.yaml (by default under ~/.config). Use the\n"
		"names from the list. An empty list removes a command's keys:\n\n"
		"  theme: high-contrast          # auto, dark, light, mono\n"
		"  colors: {at-risk: 214 bold}\n"
		"  keys: {matrix: V, undo: [u, U], search: []}\n",
	.options = keys_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.run = run_keys,
};
