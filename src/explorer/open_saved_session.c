/* open_saved_session - opens a session of the journal in the explorer */
#include "explorer/open_saved_session_p.h"

#include <string.h>

#include "base/text.h"
#include "base/timestamp.h"
#include "explorer/apply_edits_p.h"
#include "explorer/explorer_model_p.h"
#include "explorer/file_watch_p.h"
#include "explorer/save_edits_p.h"
#include "model/names.h"
#include "output/log/file_changes.h"
#include "session/old_replace.h"
#include "session/session_recorder.h"
#include "session/undone_branches.h"
#include "sql/journal/saved_file.h"
#include "words/phrases.h"

static bool plan_saved_steps(struct explorer_model *w, const struct saved_session *e,
                             struct strbuf *why)
{
	const char *problem;

	for (size_t i = 0; i < e->nsteps; i++)
		if (!e->steps[i].undone &&
		    !actions_parse_step(w->subject.model, saved_step_to_replay(&e->steps[i]),
		                        &w->subject.arena, &w->subject.steps, &problem)) {
			sb_addf(why, "can't apply step %zu: %s", i + 1, problem);
			return false;
		}
	return true;
}

/* Loads the saved file, or if it wasn't saved, the one on disk if it is still the same. */
static bool load_saved_text(struct explorer_model *w, const struct saved_session *e,
                            struct strbuf *why)
{
	struct source *source = &w->subject.source;
	CLEANUP(diag_release) struct diag_list diags = {.cap = 1};
	const char *problem = "it was too large to save";
	char hash[SHA256_HEX];
	bool is_there, ok = false;

	if (e->text) {
		source_from_text(source, arena_strdup(&w->subject.arena, e->about.file), e->text, e->len);
		is_there = saved_file_add_inclusions(source, e, &problem);
	} else {
		is_there = *e->about.path &&
		           saved_file_read(source, arena_strdup(&w->subject.arena, e->about.path),
		                           &problem) &&
		           strcmp(sha256_hex(source->text, source->len, hash), e->about.hash) == 0;
	}
	if (e->usual_load)
		source->usual_load = arena_copy(&w->subject.arena, e->usual_load, sizeof(double));
	if (!is_there)
		sb_addf(why, "the saved file is not available: %s", problem);
	else if (load_model(source, &diags, &w->subject.model) != LOAD_OK)
		sb_addf(why, "the saved file no longer loads: %s",
		        diags.all.len ? diags.all.at[0]->message : "not a faultline file");
	else if (!saved_file_has_inclusions(source, e))
		sb_add(why, "a saved include file is not available");
	else
		ok = true;
	return ok;
}

#define MAX_TRIED_GROUPS 50

/* Undoes groups of edits until the files have those in force. Returns false if they never do. */
static bool find_saved_edits(const struct explorer_model *w, struct edit_log *log)
{
	for (int tried = 1; !do_files_have_edits(w, log); tried++) {
		if (!log->made)
			return false;
		log->made = tried < MAX_TRIED_GROUPS ? log->made - 1 : 0;
	}
	return true;
}

/*
 * Replaces the session's edits in `log` with those that were saved. Returns whether the files are
 * still like that. Without a record of a save, the files tell.
 */
static bool recall_saved_edits(const struct explorer_model *w, const struct saved_session *e,
                               struct edit_log *log)
{
	CLEANUP(sb_release) struct strbuf why = {0};

	if (!e->saved_edits || do_files_have_edits(w, log))
		return find_saved_edits(w, log);
	edit_log_release(log);
	*log = (struct edit_log){0};
	return edit_log_parse(log, without_edits(w)->subject.model, e->saved_edits, 0, &why) &&
	       do_files_have_edits(w, log);
}

/* Returns whether the file has some edits of the session, and no other change. */
static bool compare_with_file(struct explorer_model *w, const struct saved_session *e,
                              const struct edit_log *edits)
{
	CLEANUP(edit_log_release) struct edit_log saved = edit_log_copy(edits);
	const bool has_changed = !w->session && !recall_saved_edits(w, e, &saved);

	if (w->session)
		saved.made = 0;
	if (has_changed)
		ui_set_file_problem(w->ui, FILE_HAS_CHANGED);
	ui_set_edits(w->ui, without_edits(w)->subject.model, edits, &saved);
	w->is_superseded = has_changed && e->saved_edits && !ui_count_unsaved_edits(w->ui);
	return !has_changed && saved.made;
}

static void restore_selection(const struct explorer_model *w, const struct saved_session *e)
{
	place_id p;

	if (!*e->selection || place_resolve(w->subject.model, e->selection, strlen(e->selection), &p,
	                                    NULL, 0, NULL) != RESOLVE_OK)
		p = NO_PLACE;
	ui_restore_choice(w->ui, e->level, p);
}

static void announce_session(struct ui *ui, const struct saved_session *e, bool is_as_saved)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_addf(&text, "session %lld", (long long)e->about.id);
	if (*e->about.name) {
		sb_addc(&text, ' ');
		sb_add_quoted(&text, e->about.name, strlen(e->about.name));
	}
	sb_add(&text, " of ");
	sb_add_timestamp(&text, e->about.began);
	if (ui_count_unsaved_edits(ui))
		sb_addf(&text, ": %s saves its edits; ", ui_key(ui, "save"));
	else
		sb_addf(&text, ": %s and %s step through it; ", ui_key(ui, "redo"), ui_key(ui, "undo"));
	if (is_as_saved)
		sb_add(&text, "the file is as you saved it");
	else
		sb_add_file_changes(&text, e);
	ui_notice(ui, sb_text(&text));
}

static bool has_saved_fix(const struct saved_session *e, const struct model *m)
{
	CLEANUP(edit_log_release) struct edit_log saved = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	return e->saved_edits && edit_log_parse(&saved, m, e->saved_edits, 0, &why) &&
	       edits_include_fix(&saved);
}

bool open_saved_session(struct explorer_session *s, struct explorer_model **model, int64_t id,
                        enum session_position position, struct strbuf *why)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct explorer_model *w = *model;
	CLEANUP(edit_log_release) struct edit_log edits = {0};
	struct saved_session e;

	switch (journal_read(s->journal, id, &arena, &e)) {
	case JOURNAL_NO_SUCH:
		sb_addf(why, "no session %lld; run 'faultline log' to list them", (long long)id);
		return false;
	case JOURNAL_UNREAD:
		sb_add(why, journal_why(s->journal));
		return false;
	case JOURNAL_FOUND:
		sb_addf(why, "session %lld: ", (long long)id);
		saved_session_resolve_names(&e, &arena);
		if (!load_saved_text(w, &e, why))
			return false;
	}
	w->file = saved_file_from_source(&w->subject.source, &w->subject.arena);
	w->file.name = arena_strdup(&w->subject.arena, e.about.file);
	w->file.path = arena_strdup(&w->subject.arena, e.about.path);
	w->session = saved_file_is_placement(&e) ? 0 : id;
	if (e.tried && !edit_log_parse(&edits, w->subject.model, e.tried, 0, why))
		return false;
	w->has_saved_plan = has_saved_fix(&e, w->subject.model);
	if (!apply_first_edits(model, &edits, why))
		return false;
	w = *model;
	old_replace_translate_session(&e, w->subject.model, &arena);
	if (!plan_saved_steps(w, &e, why))
		return false;
	const size_t nsteps = w->subject.steps.len;

	explorer_model_begin(s, w, position == AT_FIRST_STEP && nsteps ? nsteps - 1 : 0);
	s->stamp = stamp_when_read(w);
	const bool is_as_saved = compare_with_file(w, &e, &edits);

	if (w->recorder) {
		session_recorder_keep_edits(w->recorder, w->subject.model, &edits);
		session_recorder_keep_saved_edits(w->recorder, e.saved_edits);
	}
	undone_branches_add(w->ui, w->subject.engine, &e);
	if (position == AT_LAST_STEP) {
		ui_take_size(w->ui, s->current->ui);
		restore_selection(w, &e);
	}
	announce_session(w->ui, &e, is_as_saved);
	return true;
}

/* Returns how many edits the file lacks. It is 0 if the file has changed otherwise. */
static size_t count_unsaved_edits(const struct saved_session *e)
{
	struct explorer_model *w = xcalloc(1, sizeof(*w));
	CLEANUP(edit_log_release) struct edit_log edits = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	const bool is_known = load_saved_text(w, e, &why) &&
	                      edit_log_parse(&edits, w->subject.model, e->tried, 0, &why) &&
	                      find_saved_edits(w, &edits);
	const struct model_change lacking = edit_log_change(&edits, edits.made, edits.groups.len);

	explorer_model_free(w);
	return is_known ? lacking.nedits + lacking.nsettings : 0;
}

void offer_unsaved_edits(const struct explorer_session *s)
{
	const struct log_filter last = {.path = s->current->file.path, .limit = 1};
	struct ui *ui = s->current->ui;
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) session_list found = {0};
	struct saved_session e;

	if (!s->journal || journal_error(s->journal) != JOURNAL_FINE || !last.path || !*last.path)
		return;
	if (!journal_list(s->journal, &last, &arena, &found) || !found.len)
		return;
	if (!journal_count_edits(s->journal, found.at[0].id) ||
	    journal_read(s->journal, found.at[0].id, &arena, &e) != JOURNAL_FOUND || !e.tried)
		return;
	if (e.saved_edits && !strcmp(e.saved_edits, e.tried))
		return;
	saved_session_resolve_names(&e, &arena);
	const size_t n = count_unsaved_edits(&e);

	if (!n)
		return;
	const char *when = TEXT(&arena, sb_add_timestamp, e.about.last);

	ui_preselect_session(ui, e.about.id);
	ui_notice(ui, TEXT(&arena, sb_add_phrase, NULL, "{count %zu} [unsaved edit|unsaved edits] from %s: %s %s, then %s.",
	                   n, when, ui_press_word(ui, "press"),
	                   ui_key(ui, "explorations"), ui_key(ui, "enter")));
}
