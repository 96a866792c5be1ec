/* render_command - `faultline render`, to print the explorer's screen without a terminal */

#include <stdio.h>
#include <string.h>

#include "cli/command_input_p.h"
#include "cli/command_p.h"
#include "cli/explore/edit_effects_p.h"
#include "cli/explore/explorer_model_p.h"
#include "cli/manifest_nodes_p.h"
#include "cli/options_p.h"
#include "cli/read_files_p.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "ui/widget/screen_recording.h"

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
               .help = "panel to show (default: replicas; with -k, map)"),
	OPTION_ROW('k', "keys", OPTION_TEXT, keys, .argument = "KEYS",
               .help = "keys to press before printing: 'jjK', '<Down>', '<C-r>', '<lt>'"),
	OPTION_ROW('f', "format", OPTION_CHOICE, grid_format, .choices = format_names,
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

/* ---- keys ---- */

/* Presses the first key as ui_press does. Edits are made, but nothing is read or written. */
static const char *press_key(struct explorer_session *s, const char *keys)
{
	enum ui_effect effect;

	keys = ui_press(s->current->ui, keys, &effect);
	if (effect == UI_EDIT && explorer_edit(s, s->current->ui))
		ui_finish_work(s->current->ui);
	else if (effect == UI_SAVE)
		ui_notice(s->current->ui, "Not saved: 'faultline render' never writes a file.");
	return keys;
}

/* Returns false for an unknown key name. */
static bool press_keys(struct explorer_session *s, const char *keys)
{
	while (keys && *keys)
		keys = press_key(s, keys);
	return keys;
}

/* ---- animations ---- */

/* How long a screen is shown, in milliseconds: with a new step, after a key, and the last one */
enum { READ_MS = 3500, SEEN_MS = 700, LAST_MS = 6000 };

struct screen_recorder {
	struct explorer_session *session;
	struct size size;
	struct grid grid;
	struct screen_recording film;
};

static void record_screen(struct screen_recorder *f, uint32_t ms, const char *label)
{
	ui_render(f->session->current->ui, f->size.w, f->size.h, &f->grid);
	screen_recording_add(&f->film, &f->grid, ms, label);
}

static void record_step_screen(struct screen_recorder *f, const struct step *step, uint32_t ms)
{
	CLEANUP(sb_release) struct strbuf label = {0};

	sb_add_step(&label, f->session->current->subject.model, step);
	record_screen(f, ms, sb_text(&label));
}

/* Records a screen for each key. Keys that take a step are labeled with it. */
static bool record_keys(struct screen_recorder *f, const char *keys)
{
	while (keys && *keys) {
		const struct ui *was = f->session->current->ui;
		size_t before = state_position(f->session->current->subject.state);

		keys = press_key(f->session, keys);
		if (!keys)
			break;
		const struct explorer_model *w = f->session->current;
		size_t after = state_position(w->subject.state);
		uint32_t ms = after > before || w->ui != was || ui_is_asking(w->ui) ? READ_MS : SEEN_MS;

		if (after > before)
			record_step_screen(f, state_step_at(w->subject.state, after - 1), *keys ? ms : LAST_MS);
		else
			record_screen(f, *keys ? ms : LAST_MS, NULL);
	}
	return keys;
}

/* `steps` are those that aren't taken yet. */
static int print_film(struct explorer_session *session, const step_list *steps, FILE *out)
{
	const struct invocation *in = session->in;
	const struct command_input *s = &session->current->subject;
	CLEANUP(free_pointer) char *title =
		xstrdup(*s->model->title ? s->model->title : s->source.name);
	struct screen_recorder f = {.session = session, .size = {session->w, session->h}, .film = {
		.format = in->set.grid_format == RENDER_CAST ? RECORDING_CAST : RECORDING_SVG,
		.theme = (enum theme)in->set.theme,
		.depth = in->set.color == WHEN_NEVER ? DEPTH_MONO : DEPTH_256,
		.title = title,
	}};
	CLEANUP(sb_release) struct strbuf text = {0};
	bool moves = in->set.grid_format != RENDER_SVG;
	bool has_keys = moves && in->set.keys && *in->set.keys;

	grid_init(&f.grid, in->set.ascii);
	record_screen(&f, moves ? READ_MS : 0, NULL);
	for (size_t i = 0; i < steps->len; i++) {
		ui_take_step(session->current->ui, &steps->at[i]);
		record_step_screen(&f, &steps->at[i], i + 1 < steps->len || has_keys ? READ_MS : LAST_MS);
	}
	bool ok = !has_keys || record_keys(&f, in->set.keys);
	screen_recording_end(&f.film, &text);
	if (ok)
		fwrite(sb_text(&text), 1, text.len, out);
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

static bool is_animated(const struct invocation *in)
{
	return in->set.grid_format == RENDER_ANIMATION || in->set.grid_format == RENDER_CAST;
}

static int show(struct explorer_session *s, const step_list *later_steps, FILE *out)
{
	const struct invocation *in = s->in;

	if (in->set.scenario)
		ui_show_level_of_steps(s->current->ui);
	if (option_source(in, "panel"))
		press_keys(s, (char[]){panel_keys[in->set.panel], '\0'});
	if (!is_animated(in) && in->set.keys && !press_keys(s, in->set.keys))
		return no_such_key(in->set.keys);
	if (in->set.grid_format >= RENDER_SVG)
		return print_film(s, later_steps, out);
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(grid_release) struct grid grid;
	grid_init(&grid, in->set.ascii);
	ui_render(s->current->ui, s->w, s->h, &grid);
	grid_print(&text, &grid, (enum grid_format)in->set.grid_format);
	fwrite(sb_text(&text), 1, text.len, out);
	return EXIT_OK;
}

/* Renders the screen after the steps. Animations start before them. */
static int answer(const struct invocation *in, struct command_input *s)
{
	struct explorer_model *w = xcalloc(1, sizeof(*w));
	struct explorer_session session = {.in = in, .current = w, .editor = explorer_editor,
	                                   .ascii = in->set.ascii, .opens_on_map = !opens_on_grid(in)};
	CLEANUP(vec_release) step_list later_steps = {0};
	struct size size = {80, 24};

	if (in->set.size)
		parse_screen_size(in->set.size, &size);
	session.w = size.w;
	session.h = size.h;
	/* the explorer owns its input, and creates its own state */
	w->subject = *s;
	*s = (struct command_input){.task = s->task, .out = s->out};
	explorer_model_end(w);
	explorer_keep_files(w, &(struct files){in->words, in->nwords - w->subject.nwords});
	if (is_animated(in)) {
		later_steps = w->subject.steps;
		w->subject.steps = (step_list){0};
	}
	explorer_model_begin(&session, w, 0);
	int status = show(&session, &later_steps, s->out);

	explorer_model_free(session.current);
	return status;
}

const struct command render_command = {
	.name = "render",
	.topic = TOPIC_SESSIONS,
	.arguments = "[FILE... [ACTIONS...]]",
	.summary = "print the explorer's screen without a terminal",
	.examples = "  faultline render cluster.yaml kill us-1 --format svg > outage.svg\n",
	.about =
		"Prints the explorer's screen after the given actions and keys. FILE can be '-'; without\n"
		"it, the built-in example is used. What was down in exports, or in the scenario 'as-found',\n"
		"is down from the start, unless the first action is 'heal' without a domain. The output is\n"
		"deterministic. Keys can edit the placement and show the patch, but no file is written.\n\n"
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
