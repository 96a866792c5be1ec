/* render_command - `faultline render`, to print the explorer's screen without a terminal */

#include <stdio.h>
#include <string.h>

#include "cli/check/suppressed_findings_p.h"
#include "cli/command_input_p.h"
#include "cli/command_p.h"
#include "cli/error_messages_p.h"
#include "cli/manifest_nodes_p.h"
#include "cli/options_p.h"
#include "cli/read_files_p.h"
#include "ui/screen_recording.h"

static const char *const panel_words[] = {
	"domains", "groups", "why", "timeline", "map", "services", "matrix", "lesson", "stage",
	"replicas", NULL,
};
static const char panel_keys[] = "123456mtP7";
enum render_format {
	RENDER_TEXT = GRID_TEXT, RENDER_CELLS = GRID_CELLS, RENDER_SVG, RENDER_ANIMATION, RENDER_CAST
};
static const char *const format_names[] = {"text", "cells", "svg", "animation", "cast", NULL};
static const char *const theme_names[] = {"dark", "light", NULL}; /* by enum theme */

static const struct option_row render_options[] = {
	OPTION_ROW(0, "size", OPTION_TEXT, size, .argument = "WxH",
	           .help = "screen size in columns and rows (default: 80x24)"),
	OPTION_ROW('p', "panel", OPTION_CHOICE, panel, .choices = panel_words, .argument = "PANEL",
	           .help = "panel to show (default: replicas; with keys to press, map)"),
	OPTION_ROW('k', "keys", OPTION_TEXT, keys, .argument = "KEYS",
	           .help = "keys to press before printing: 'jjK', '<Down>', '<C-r>', '<lt>'"),
	OPTION_ROW('f', "format", OPTION_CHOICE, grid_format, .choices = format_names,
	           .help = "output format"),
	OPTION_ROW(0, "theme", OPTION_CHOICE, theme, .choices = theme_names,
	           .help = "color theme of images"),
	OPTION_ROW(0, "color", OPTION_CHOICE, colour, .choices = colour_words,
	           .help = "never: images without colors"),
	OPTION_ROW(0, "ascii", OPTION_FLAG, ascii, .help = "ASCII only"),
	SCENARIO_ROW,
	LOAD_ROW,
	TOPOLOGY_ROW,
	NODES_ROW,
	OPTIONS_END,
};

_Static_assert(UI_MAX_W == UI_MAX_H, "one number is told of both");

struct size { int w, h; };

static bool parse_screen_size(const char *text, struct size *ret)
{
	int end = 0;

	return !text[strspn(text, "0123456789x")] &&
	       sscanf(text, "%9dx%9d%n", &ret->w, &ret->h, &end) == 2 && !text[end] &&
	       ret->w >= 1 && ret->w <= UI_MAX_W && ret->h >= 1 && ret->h <= UI_MAX_H;
}

static int no_such_key(const char *keys)
{
	return report_argument_error(
		"'%s' contains an unknown key name; run 'faultline keys' to list them", keys);
}

/* ---- animations ---- */

/* How long a screen is shown, in milliseconds: with a new step, after a key, and the last one */
enum { READ_MS = 3500, SEEN_MS = 700, LAST_MS = 6000 };

struct screen_recorder {
	struct ui *ui;
	struct size size;
	struct grid grid;
	struct screen_recording film;
};

static void record_screen(struct screen_recorder *f, uint32_t ms, const char *label)
{
	ui_render(f->ui, f->size.w, f->size.h, &f->grid);
	screen_recording_add(&f->film, &f->grid, ms, label);
}

static void record_step_screen(struct screen_recorder *f, const struct model *m,
                               const struct step *step, uint32_t ms)
{
	CLEANUP(sb_release) struct strbuf label = {0};

	sb_add_step(&label, m, step);
	record_screen(f, ms, sb_text(&label));
}

/* Records a screen for each key. Keys that take a step are labeled with it. */
static bool record_keys(struct screen_recorder *f, const struct command_input *s, const char *keys)
{
	while (keys && *keys) {
		size_t before = state_position(s->state);

		keys = ui_press(f->ui, keys);
		if (keys && state_position(s->state) > before)
			record_step_screen(f, s->model, state_step_at(s->state, state_position(s->state) - 1),
			                   *keys ? READ_MS : LAST_MS);
		else if (keys)
			record_screen(f, *keys ? SEEN_MS : LAST_MS, NULL);
	}
	return keys;
}

static int print_film(const struct invocation *in, const struct command_input *s, struct ui *ui,
                      struct size size)
{
	struct screen_recorder f = {.ui = ui, .size = size, .film = {
		.format = in->set.grid_format == RENDER_CAST ? RECORDING_CAST : RECORDING_SVG,
		.theme = (enum theme)in->set.theme,
		.depth = in->set.colour == WHEN_NEVER ? DEPTH_MONO : DEPTH_256,
		.title = *s->model->title ? s->model->title : s->source.name,
	}};
	CLEANUP(sb_release) struct strbuf text = {0};
	bool moves = in->set.grid_format != RENDER_SVG;
	bool has_keys = moves && in->set.keys && *in->set.keys;

	grid_init(&f.grid, in->set.ascii);
	record_screen(&f, moves ? READ_MS : 0, NULL);
	for (size_t i = 0; i < s->steps.len && moves; i++) {
		ui_take_step(ui, &s->steps.at[i]);
		record_step_screen(&f, s->model, &s->steps.at[i],
		                   i + 1 < s->steps.len || has_keys ? READ_MS : LAST_MS);
	}
	bool ok = !has_keys || record_keys(&f, s, in->set.keys);
	screen_recording_end(&f.film, &text);
	if (ok)
		fwrite(sb_text(&text), 1, text.len, s->out);
	grid_release(&f.grid);
	return ok ? EXIT_OK : no_such_key(in->set.keys);
}

/* ---- a single screen ---- */

static int check(struct invocation *in)
{
	struct size size;

	if (in->set.size && !parse_screen_size(in->set.size, &size))
		return report_usage_error(
			"a size is columns x rows, each from 1 to %d, like 80x24; not '%s'", UI_MAX_W,
			in->set.size);
	return EXIT_OK;
}

/* Keys without a panel start on the map, as in earlier versions, so scripts select the same. */
static bool opens_on_grid(const struct invocation *in)
{
	if (option_source(in, "panel"))
		return !strcmp(panel_words[in->set.panel], "replicas");
	return !in->set.keys;
}

static int show(const struct invocation *in, struct command_input *s, struct ui *ui,
                struct size size)
{
	bool moves = in->set.grid_format == RENDER_ANIMATION || in->set.grid_format == RENDER_CAST;

	if (option_source(in, "panel"))
		ui_type(ui, (char[]){panel_keys[in->set.panel], '\0'});
	if (!moves && in->set.keys && !ui_type(ui, in->set.keys))
		return no_such_key(in->set.keys);
	if (in->set.grid_format >= RENDER_SVG)
		return print_film(in, s, ui, size);
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(grid_release) struct grid grid;
	grid_init(&grid, in->set.ascii);
	ui_render(ui, size.w, size.h, &grid);
	grid_print(&text, &grid, (enum grid_format)in->set.grid_format);
	fwrite(sb_text(&text), 1, text.len, s->out);
	return EXIT_OK;
}

/* Renders the screen after the steps. Animations start before them. */
static int answer(const struct invocation *in, struct command_input *s)
{
	const struct files files = {in->words, in->nwords - s->nwords};
	struct size size = {80, 24};

	if (in->set.size)
		parse_screen_size(in->set.size, &size);
	for (size_t i = 0; i < s->steps.len && in->set.grid_format <= RENDER_SVG; i++)
		state_step(s->state, &s->steps.at[i], NULL);
	struct ui *ui = ui_new(s->state, &(struct ui_options){
		.name = s->source.name, .ascii = in->set.ascii, .map = true, .w = size.w, .h = size.h,
		.replicas = opens_on_grid(in),
		.exports = s->imported.any ? files_to_shell_words(&in->set, &files, &s->arena) : NULL,
		.nodes = s->imported.any ? in->set.nodes : NULL, .manifests = s->imported.manifests,
		.checker = requirements_checker(&s->source)});
	int status = show(in, s, ui, size);
	ui_free(ui);
	return status;
}

const struct command render_command = {
	.name = "render",
	.topic = TOPIC_SESSIONS,
	.arguments = "[FILE... [ACTIONS...]]",
	.summary = "print the explorer's screen without a terminal",
	.about =
		"Prints the explorer's screen after the given actions and keys. FILE can be '-'; without\n"
		"it, the built-in example is used. What was down in exports, or in the scenario 'as-found',\n"
		"is down from the start, unless the first action is 'heal' without a domain. The output is\n"
		"deterministic.\n\n"
		"Formats: text; cells (text with the meaning of each cell); svg (an image); animation (an\n"
		"animated SVG with one frame per step and key); cast (for asciinema).\n\n" ABOUT_ACTIONS,
	.allows_no_shards = true,
	.starts_as_found = true,
	.options = render_options,
	.needs = NEEDS_STEPS,
	.more_words = true,
	.check = check,
	.answer = answer,
};
