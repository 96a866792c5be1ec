/* edit_effects - what the program does when the explorer edits the placement or saves it */
#include "explorer/edit_effects_p.h"

#include "explorer/apply_edits_p.h"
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

struct ui *explorer_edit(void *with, struct ui *ui)
{
	struct explorer_session *s = with;
	struct explorer_model *old = s->current, *w = xcalloc(1, sizeof(*w));
	CLEANUP(sb_release) struct strbuf why = {0};

	sb_add(&why, "Not changed: ");
	w->recorder = old->recorder; /* the session goes on */
	if (!load_with_edits(w, without_edits(old), ui_wanted_edits(ui), &why) ||
	    !explorer_begin_like(s, w, old, &why)) {
		show_clean_notice(ui, sb_text(&why));
		w->recorder = NULL;
		explorer_model_free(w);
		return NULL;
	}
	ui_continue_after_edit(w->ui, ui, without_edits(old)->subject.model);
	hand_over(old, w);
	s->current = w;
	const char *problem =
		w->recorder ? session_recorder_set_edits(w->recorder, w->subject.state, ui_edits(w->ui))
		            : NULL;

	if (problem)
		ui_notice(w->ui, problem);
	return w->ui;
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
	ok = ok && explorer_continue_with(s, w, &(struct edit_log){0}, &why);
	explorer_model_free(ok ? old : w);
}

struct ui *explorer_save(void *with, struct ui *ui)
{
	struct explorer_session *s = with;
	CLEANUP(sb_release) struct strbuf said = {0}, copy = {0};
	enum save_result result = save_edits(s->current, &said, &copy);

	if (result != SAVE_FAILED)
		ui_mark_edits_saved(ui);
	if (result == SAVED_AS_COPY)
		open_copy(s, sb_text(&copy));
	if (result == SAVED_AS_COPY || result == SAVED_IN_PLACE) {
		s->stamp = hash_modification_times(s->current);
		ui_set_file_problem(s->current->ui, NULL);
	}
	show_clean_notice(s->current->ui, sb_text(&said));
	return s->current->ui;
}
