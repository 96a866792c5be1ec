/* edit_effects - what the program does when the explorer edits the placement or saves it */
#include "explorer/edit_effects_p.h"

#include "explorer/apply_edits_p.h"
#include "explorer/file_watch_p.h"
#include "explorer/reload_p.h"
#include "explorer/save_edits_p.h"
#include "session/session_recorder.h"
#include "sql/journal/saved_file.h"

const struct ui_editor explorer_editor = {.preview = explorer_preview, .offer = explorer_offer};

/* Gives the model without edits to `w`, and frees the rest of `old`. */
static void hand_over(struct explorer_model *old, struct explorer_model *w)
{
	old->recorder = NULL;
	w->unedited = old->unedited ? old->unedited : old;
	old->unedited = NULL;
	if (w->unedited == old)
		explorer_model_end(old);
	else
		explorer_model_free(old);
}

/* Returns a model and a ui with these edits and the current steps, or NULL with the reason. */
static struct explorer_model *begin_with_edits(struct explorer_session *s,
                                               const struct edit_log *edits, struct strbuf *why)
{
	struct explorer_model *old = s->current, *w = xcalloc(1, sizeof(*w));

	w->recorder = old->recorder; /* the session goes on */
	if (load_with_edits(w, without_edits(old), edits, why) && explorer_begin_like(s, w, old, why))
		return w;
	w->recorder = NULL;
	explorer_model_free(w);
	return NULL;
}

static void make_current(struct explorer_session *s, struct explorer_model *w)
{
	hand_over(s->current, w);
	s->current = w;
	const char *problem =
		w->recorder ? session_recorder_set_edits(w->recorder, w->subject.state, ui_edits(w->ui))
		            : NULL;

	if (problem)
		ui_notice(w->ui, problem);
}

void explorer_edit(struct explorer_session *s)
{
	struct ui *ui = s->current->ui;
	CLEANUP(sb_release) struct strbuf why = {0};

	sb_add(&why, "Not changed: ");
	struct explorer_model *w = begin_with_edits(s, ui_wanted_edits(ui), &why);

	if (!w) {
		show_clean_notice(ui, sb_text(&why));
		return;
	}
	ui_continue_after_edit(w->ui, ui, without_edits(s->current)->subject.model);
	make_current(s, w);
}

/* Continues with the text that was saved, which has marks. The edits can still be undone. */
static void show_saved_plan(struct explorer_session *s)
{
	struct explorer_model *old = s->current;
	CLEANUP(sb_release) struct strbuf why = {0};

	if (!old->unedited)
		return;
	const bool had_plan = old->unedited->has_saved_plan;

	old->unedited->has_saved_plan = edits_include_fix(ui_edits(old->ui));
	if (had_plan || !old->unedited->has_saved_plan)
		return;
	struct explorer_model *w = begin_with_edits(s, ui_edits(old->ui), &why);

	if (!w)
		return;
	ui_set_edits(w->ui, old->unedited->subject.model, ui_edits(old->ui), ui_edits(old->ui));
	ui_hand_over(w->ui, old->ui);
	make_current(s, w);
}

/* Continues with the copy that has just been written, if it can be read. */
static void open_copy(struct explorer_session *s, const char *name)
{
	struct explorer_model *old = s->current, *w = xcalloc(1, sizeof(*w));
	CLEANUP(sb_release) struct strbuf why = {0};
	bool ok = explorer_reload_from(s, w, &(struct files){&name, 1}, old->subject.source.usual_load,
	                               &why);

	if (ok)
		w->file = saved_file_from_source(&w->subject.source, &w->subject.arena);
	ok = ok && explorer_continue_with(s, w, &(struct edit_log){0}, &why, &why);
	explorer_model_free(ok ? old : w);
}

/* Watches the files from now on. Somebody else may have written them since they were saved. */
static void watch_saved_files(struct explorer_session *s)
{
	const struct explorer_model *w = s->current;

	s->stamp = stamp_on_disk(w);
	const bool is_same = do_files_have_edits(w, ui_saved_edits(w->ui));

	ui_set_file_problem(w->ui, is_same ? NULL : FILE_HAS_CHANGED);
}

void explorer_save(struct explorer_session *s)
{
	CLEANUP(sb_release) struct strbuf said = {0}, copy = {0};
	enum save_result result = save_edits(s->current, &said, &copy);

	if (result != SAVE_FAILED)
		ui_mark_edits_saved(s->current->ui);
	if (result == SAVED_IN_PLACE)
		show_saved_plan(s);
	if (result == SAVED_IN_PLACE && s->current->recorder)
		session_recorder_note_save(s->current->recorder, s->current->subject.state);
	if (result == SAVED_AS_COPY)
		open_copy(s, sb_text(&copy));
	else if (result == SAVED_IN_PLACE)
		watch_saved_files(s);
	show_clean_notice(s->current->ui, sb_text(&said));
}
