/* render - prints the explorer's screen, or an animation, without a terminal */
#include "explorer/render.h"

#include <stdio.h>
#include <string.h>

#include "explorer/edit_effects_p.h"
#include "explorer/effects_p.h"
#include "explorer/explorer_model_p.h"
#include "explorer/file_watch_p.h"
#include "input/command_input.h"
#include "input/read_files.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "ui/widget/screen_recording.h"

const char *const render_panel_names[] = {
	"why", "timeline", "map", "services", "matrix", "lesson", "stage", "replicas", "shards", NULL,
};
static const char panel_keys[] = "3456mtP72";

static int no_such_key(const char *keys)
{
	return report_argument_error(
		"'%s' contains an unknown key name; run 'faultline keys' to list them", keys);
}

/* ---- keys ---- */

/* Returns false for an unknown key name. */
static bool press_keys(struct explorer_session *s, const char *keys)
{
	while (keys && *keys)
		keys = explorer_press(s, keys);
	return keys;
}

/* ---- animations ---- */

/* How long a screen is shown, in milliseconds: with a new step, after a key, and the last one */
enum { READ_MS = 3500, SEEN_MS = 700, LAST_MS = 6000 };

struct screen_recorder {
	struct explorer_session *session;
	struct screen_size size;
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

		keys = explorer_press(f->session, keys);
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
static int print_film(struct explorer_session *session, const struct render_options *set,
                      const step_list *steps, FILE *out)
{
	const struct input_request *in = session->in;
	const struct command_input *s = &session->current->subject;
	CLEANUP(free_pointer) char *title =
		xstrdup(*s->model->title ? s->model->title : s->source.name);
	struct screen_recorder f = {
		.session = session,
		.size = {session->w, session->h},
		.film = {
			.format = set->format == RENDER_CAST ? RECORDING_CAST : RECORDING_SVG,
			.theme = (enum theme)set->theme,
			.depth = in->output.color == WHEN_NEVER ? DEPTH_MONO : DEPTH_256,
			.title = title,
		}};
	CLEANUP(sb_release) struct strbuf text = {0};
	bool moves = set->format != RENDER_SVG;
	bool has_keys = moves && set->keys && *set->keys;

	grid_init(&f.grid, set->ascii);
	record_screen(&f, moves ? READ_MS : 0, NULL);
	for (size_t i = 0; i < steps->len; i++) {
		ui_take_step(session->current->ui, &steps->at[i]);
		record_step_screen(&f, &steps->at[i], i + 1 < steps->len || has_keys ? READ_MS : LAST_MS);
	}
	bool ok = !has_keys || record_keys(&f, set->keys);
	screen_recording_end(&f.film, &text);
	if (ok)
		fwrite(sb_text(&text), 1, text.len, out);
	grid_release(&f.grid);
	return ok ? EXIT_OK : no_such_key(set->keys);
}

/* ---- a single screen ---- */

static bool opens_on_grid(const struct render_options *set)
{
	return set->panel && !strcmp(render_panel_names[set->panel - 1], "replicas");
}

static bool is_animated(const struct render_options *set)
{
	return set->format == RENDER_ANIMATION || set->format == RENDER_CAST;
}

static int show(struct explorer_session *s, const struct render_options *set,
                const step_list *later_steps, FILE *out)
{
	const struct input_request *in = s->in;

	ui_finish_work(s->current->ui); /* the first selection follows the check and the forecasts */
	if (in->input.scenario)
		ui_show_level_of_steps(s->current->ui);
	if (set->panel)
		press_keys(s, (char[]){panel_keys[set->panel - 1], '\0'});
	if (!is_animated(set) && set->keys && !press_keys(s, set->keys))
		return no_such_key(set->keys);
	if (set->format >= RENDER_SVG)
		return print_film(s, set, later_steps, out);
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(grid_release) struct grid grid;
	grid_init(&grid, set->ascii);
	ui_render(s->current->ui, s->w, s->h, &grid);
	grid_print(&text, &grid, (enum grid_format)set->format);
	fwrite(sb_text(&text), 1, text.len, out);
	return EXIT_OK;
}

int render_explorer(const struct input_request *in, const struct render_options *set,
                    struct command_input *s)
{
	struct explorer_model *w = xcalloc(1, sizeof(*w));
	struct explorer_session session = {.in = in,
	                                   .current = w,
	                                   .editor = explorer_editor,
	                                   .ascii = set->ascii,
	                                   .never_writes = true,
	                                   .opens_on_grid = opens_on_grid(set)};
	CLEANUP(vec_release) step_list later_steps = {0};

	session.w = set->size.w;
	session.h = set->size.h;
	/* the explorer owns its input, and creates its own state */
	w->subject = *s;
	*s = (struct command_input){.task = s->task, .out = s->out};
	explorer_model_end(w);
	explorer_keep_files(w, &(struct files){in->words, in->nwords - w->subject.nwords});
	if (is_animated(set)) {
		later_steps = w->subject.steps;
		w->subject.steps = (step_list){0};
	}
	explorer_model_begin(&session, w, 0);
	session.stamp = stamp_when_read(w);
	int status = show(&session, set, &later_steps, s->out);

	explorer_model_free(session.current);
	return status;
}
