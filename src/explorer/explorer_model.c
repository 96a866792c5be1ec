/* explorer_model - the explored file, with its state and its ui */
#include "explorer/explorer_model_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "explorer/submission_checker_p.h"
#include "input/command_input.h"
#include "input/lessons.h"
#include "input/read_files.h"
#include "io/input_file.h"
#include "output/export_status.h"
#include "output/log/log_report.h"
#include "session/session_recorder.h"

/* ---- what was down at the time of the export ---- */

size_t count_as_found_steps(const struct explorer_model *w)
{
	const struct scenario *found = as_found_scenario(w->subject.model);
	size_t n = 0;

	while (found && n < found->nsteps && n < state_length(w->subject.state) &&
	       step_equals(state_step_at(w->subject.state, n), &found->steps[n]))
		n++;
	return found && n == found->nsteps ? n : 0;
}

void show_clean_notice(struct ui *ui, const char *text)
{
	CLEANUP(sb_release) struct strbuf clean = {0};

	sb_add_clean(&clean, text, strlen(text));
	ui_notice(ui, sb_text(&clean));
}

void show_as_found_notice(struct explorer_model *w)
{
	CLEANUP(sb_release) struct strbuf said = {0};
	struct export_status now;

	if (!count_as_found_steps(w) || !state_position(w->subject.state))
		return;
	struct analysis *a = analysis_after(w->subject.state);
	export_status_compute(a, as_found_scenario(w->subject.model), &now);
	if (export_status_any_down(&now)) {
		sb_add(&said, "already down: ");
		sb_add_down(&said, &now);
		sb_add(&said, "; ");
	}
	sb_add_export_status(&said, &now);
	if (state_position(w->subject.state) == count_as_found_steps(w))
		sb_addf(&said, ". %s %s to undo this step.", ui_press_word(w->ui, "Press"),
		        ui_key(w->ui, "undo"));
	if (w->subject.imported.missing)
		sb_addf(&said, " Removed on purpose? %s forgets it.", ui_key(w->ui, "forget"));
	show_clean_notice(w->ui, sb_text(&said));
	export_status_release(&now);
	analysis_free(a);
}

/* ---- the explored file, its state and its ui ---- */

void explorer_model_end(struct explorer_model *w)
{
	ui_free(w->ui);
	session_recorder_free(w->recorder);
	state_free(w->subject.state);
	engine_free(w->subject.engine);
	w->ui = NULL;
	w->recorder = NULL;
	w->subject.state = NULL;
	w->subject.engine = NULL;
}

void explorer_model_free(struct explorer_model *w)
{
	if (!w)
		return;
	explorer_model_end(w);
	command_input_release(&w->subject);
	explorer_model_free(w->unedited);
	free(w);
}

bool is_on_disk(const struct explorer_model *w)
{
	for (size_t i = 0; i < w->files.n; i++)
		if (input_file_is_pipe(w->files.paths[i]))
			return false;
	return w->files.n > 0;
}

/* ---- lessons ---- */

const struct embedded *explorer_next_lesson(const char *source)
{
	return lesson_after(lesson_of_source(source));
}

/* Returns the value of the line "title: ". */
static const char *title_of_lesson(const struct embedded *e, struct arena *arena)
{
	static const char key[] = "\ntitle: ";
	const char *at = strstr(e->text, key);

	if (!at)
		return e->name;
	at += strlen(key);
	at += *at == '"';
	return arena_strndup(arena, at, strcspn(at, "\"\n"));
}

void explorer_keep_files(struct explorer_model *w, const struct files *files)
{
	const char **paths = arena_alloc(&w->subject.arena, (files->n + 1) * sizeof(*paths));

	for (size_t i = 0; i < files->n; i++)
		paths[i] = arena_strdup(&w->subject.arena, files->paths[i]);
	w->files = (struct files){paths, files->n};
}

static void add_assume_options(struct strbuf *sb, const word_list *ids)
{
	VEC_EACH(id, ids)
		sb_add_command(sb, " --assume", *id, "");
}

void explorer_model_begin(struct explorer_session *s, struct explorer_model *w, size_t ahead)
{
	const step_list *steps = &w->subject.steps;
	struct arena *arena = &w->subject.arena;
	const struct embedded *next = explorer_next_lesson(w->subject.source.name);
	size_t taken = steps->len - ahead;

	/* a lesson from a file, or a saved session */
	if (!w->files.n && *w->subject.source.name != '<') {
		struct explorer_model *owner = w->unedited ? w->unedited : w;

		explorer_keep_files(owner, &(struct files){&w->subject.source.name, 1});
		w->files = owner->files;
	}
	input_assume_quietly(w->subject.model, &s->in->input.assumed);
	w->subject.engine = engine_new(w->subject.model);
	w->subject.state = state_new(w->subject.engine);
	for (size_t i = 0; i < taken; i++)
		state_step(w->subject.state, &steps->at[i], NULL);
	if (ahead)
		state_plan(w->subject.state, steps->at + taken, ahead);
	if (s->journal && !w->recorder)
		w->recorder = session_recorder_new(s->journal, &w->file);
	if (w->recorder)
		w->journal = session_recorder_interface(w->recorder);
	bool reads_exports = w->subject.imported.any && w->files.n && !s->poller;
	w->ui = ui_new(
		w->subject.state,
		&(struct ui_options){
			.name = w->subject.source.name,
			.ascii = s->ascii,
			.live = s->poller || s->in->live.known,
			.exports = reads_exports ? files_to_shell_words(s->in, &w->files, arena) : NULL,
			.nodes = reads_exports ? s->in->input.nodes : NULL,
			.assumptions = TEXT(arena, add_assume_options, &s->in->input.assumed),
			.session = w->session,
			.manifests = w->subject.imported.manifests,
			.editor = {.with = s, .preview = s->editor.preview, .offer = s->editor.offer},
			.replicas = s->opens_on_grid || s->set.plain,
			.typed = s->set.plain,
			.w = s->set.plain ? 200 : s->w,
			.h = s->h,
			.commands = s->own.wants.commands,
			.journal = w->recorder ? &w->journal : NULL,
			.checker = checker_of_file(&w->subject.source, w->subject.model),
			.next_lesson = next ? arena_printf(arena, "<lesson %s>", next->name) : NULL,
			.next_title = next ? title_of_lesson(next, arena) : NULL,
		});
}
