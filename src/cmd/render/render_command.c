/* render_command - `faultline render`, to print the explorer's screen without a terminal */
#include <stdio.h>
#include <string.h>

#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "explorer/render.h"
#include "input/command_input.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "ui/ui.h"

static const char *const format_names[] = {"text", "cells", "svg", "animation", "cast", NULL};
static const char *const theme_names[] = {"dark", "light", NULL}; /* by enum theme */

#define OWN_OPTIONS struct render_options

static const struct option_row render_option_rows[] = {
	OPTION_ROW(0, "size", OPTION_TEXT, size_text, .argument = "WxH",
               .help = "screen size in columns and rows (default: 80x24)"),
	OPTION_ROW('p', "panel", OPTION_CHOICE, panel, .choices = render_panel_names, .first = 1,
               .argument = "PANEL",
               .help = "panel to show instead of the explorer's first one. The choices are"),
	OPTION_ROW('k', "keys", OPTION_TEXT, keys, .argument = "KEYS",
               .help = "keys to press before printing: 'jjK', '<Down>', '<C-r>', '<lt>'"),
	OPTION_ROW('f', "format", OPTION_CHOICE, format, .choices = format_names,
               .help = "output format"),
	OPTION_ROW(0, "theme", OPTION_CHOICE, theme, .choices = theme_names,
               .help = "color theme of images"),
	OPTION_ROW(0, "ascii", OPTION_FLAG, ascii, .help = "ASCII only"),
	SCENARIO_ROW,
	TOPOLOGY_ROW,
	NODES_ROW,
	COMMON_ROWS(USES_AFTER | USES_LOAD | USES_ASSUME | USES_COLOR),
	OPTIONS_END,
};

_Static_assert(UI_MAX_W == UI_MAX_H, "one number is told of both");

static bool parse_screen_size(const char *text, struct screen_size *ret)
{
	int end = 0;

	return !text[strspn(text, "0123456789x")] &&
	       sscanf(text, "%9dx%9d%n", &ret->w, &ret->h, &end) == 2 && !text[end] &&
	       ret->w >= 1 && ret->w <= UI_MAX_W && ret->h >= 1 && ret->h <= UI_MAX_H;
}

static int validate_render_usage(const struct invocation *call)
{
	struct render_options *set = call->options;

	set->size = (struct screen_size){80, 24};
	if (set->size_text && !parse_screen_size(set->size_text, &set->size))
		return report_usage_error(
			"a size is columns x rows, each from 1 to %d, like 80x24; not '%s'", UI_MAX_W,
			set->size_text);
	return EXIT_OK;
}

static int answer_render(const struct input_request *in, const void *options,
                         struct command_input *s)
{
	const struct render_options *set = options;

	return render_explorer(in, set, s);
}

const struct command render_command = {
	.name = "render",
	.topic = TOPIC_SESSIONS,
	.arguments = "[FILE... [ACTIONS...]]",
	.summary = "print the explorer's screen without a terminal",
	.examples = "  faultline render cluster.yaml kill us-1 --format svg > outage.svg\n",
	.about =
		"Prints the explorer's screen after the given actions and keys. FILE can be '-';\n"
		"without it, the explorer's demo is shown. The screen starts from the failures that the\n"
		"exports or the file's scenario 'as-found' record. To start with everything up, make\n"
		"'heal' the first action.\n"
		"The output is deterministic. Keys can edit the placement and show the patch, but no file\n"
		"is written.\n\n"
		"Formats: text; cells (text with the meaning of each cell); svg (an image); animation (an\n"
		"animated SVG with one frame per step and key); cast (for asciinema).\n\n" ABOUT_ACTIONS,
	.traits.allows_no_shards = true,
	.traits.starts_as_found = true,
	.traits.mentions_plan = true,
	.options = render_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.traits.needs = NEEDS_STEPS,
	.traits.more_words = true,
	.check = validate_render_usage,
	.answer = answer_render,
};
