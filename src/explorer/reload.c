/* reload - loads the explored file again after a change, and keeps the user's steps */
#include "explorer/reload_p.h"

#include <string.h>
#include <sys/stat.h>

#include "explorer/apply_edits_p.h"
#include "explorer/carry_edits_p.h"
#include "explorer/explorer_model_p.h"
#include "explorer/file_watch_p.h"
#include "explorer/save_edits_p.h"
#include "input/command_input.h"
#include "input/poll/import_poller.h"
#include "input/poll/known_members.h"
#include "input/read_files.h"
#include "io/exit_status.h"
#include "session/session_recorder.h"
#include "sql/journal/saved_file.h"
#include "words/phrases.h"

#define MAX_ERRORS 100 /* limit for errors to collect; only the first one is shown */

bool explorer_model_load(struct explorer_model *w, const double *load, struct strbuf *why)
{
	CLEANUP(diag_release) struct diag_list diags = {.cap = MAX_ERRORS};
	struct command_input *s = &w->subject;

	s->source.usual_load = load ? arena_copy(&s->arena, load, sizeof(*load)) : NULL;
	if (files_load(&s->source, &s->imported, &diags, &s->model) == LOAD_OK)
		return true;
	DIAG_EACH(d, &diags) {
		if (d->severity != SEVERITY_ERROR)
			continue;
		if (d->pos.file && source_nfiles(&s->source) > 2)
			sb_addf(why, "%s: ", source_file(&s->source, d->pos.file)->name);
		w->error_line = d->pos.line;
		if (d->pos.line)
			sb_addf(why, "line %u: ", d->pos.line);
		sb_add(why, d->message);
		return false;
	}
	sb_add(why, "not a faultline file");
	return false;
}

bool explorer_reload_from(const struct explorer_session *s, struct explorer_model *w,
                          const struct files *files, const double *load, struct strbuf *why)
{
	struct read_error unread;

	explorer_keep_files(w, files);
	int status = files_read(s->in, &w->files, &w->subject.source, &w->subject.imported, &unread);
	if (status != EXIT_IO && status != EXIT_USAGE)
		return explorer_model_load(w, load, why);
	if (status == EXIT_IO)
		sb_addf(why, "can't read it: %s", unread.why);
	return false;
}

/* Plans step `i` of the old model by the names of its domains. Returns NULL, or why it can't. */
static const char *plan_old_step(struct explorer_model *w, const struct explorer_model *old,
                                 size_t i)
{
	CLEANUP(sb_release) struct strbuf step = {0};
	struct command_input *subject = &w->subject;
	const char *problem;

	sb_add_step(&step, old->subject.model, state_step_at(old->subject.state, i));
	if (actions_parse_step(subject->model, sb_text(&step), &subject->arena, &subject->steps,
	                       &problem))
		return NULL;
	return problem;
}

/*
 * Plans the steps that are in force in the old model. What is down now replaces what was down
 * before. While watching a command, steps that can't be applied any more are skipped.
 */
static bool plan_taken_steps(const struct explorer_session *s, struct explorer_model *w,
                             const struct explorer_model *old, struct strbuf *why)
{
	const size_t nas_found_steps = count_as_found_steps(old);

	if (nas_found_steps || !as_found_scenario(old->subject.model))
		as_found_prepend(&w->subject.steps, as_found_scenario(w->subject.model));
	for (size_t i = nas_found_steps; i < state_position(old->subject.state); i++) {
		const char *problem = plan_old_step(w, old, i);

		if (problem && !s->poller) {
			sb_addf(why, "can't apply step %zu to it, so undo that first: %s", i + 1, problem);
			return false;
		}
	}
	return true;
}

/* Plans the steps that the old model can redo, up to the first one that no longer fits. */
static void plan_undone_steps(struct explorer_model *w, const struct explorer_model *old)
{
	size_t i = MAX(count_as_found_steps(old), state_position(old->subject.state));

	while (i < state_length(old->subject.state) && !plan_old_step(w, old, i))
		i++;
}

static void add_down(struct strbuf *sb, const struct model *m)
{
	const struct scenario *found = as_found_scenario(m);

	if (found)
		sb_add_sequence(sb, m, found->steps, found->nsteps);
}

/* Returns whether different domains are down than in the old model, by name. */
static bool has_other_down(const struct explorer_model *w, const struct explorer_model *old)
{
	CLEANUP(sb_release) struct strbuf now = {0}, before = {0};

	add_down(&now, w->subject.model);
	add_down(&before, old->subject.model);
	return strcmp(sb_text(&now), sb_text(&before)) != 0;
}

/* Returns whether the user has undone what was down, and the same is still down. */
static bool is_as_found_undone(const struct explorer_model *w, const struct explorer_model *old)
{
	return state_position(old->subject.state) < count_as_found_steps(old) &&
	       !has_other_down(w, old);
}

bool explorer_begin_like(struct explorer_session *s, struct explorer_model *w,
                         const struct explorer_model *old, struct strbuf *why)
{
	if (!plan_taken_steps(s, w, old, why))
		return false;
	const size_t ntaken = is_as_found_undone(w, old) ? state_position(old->subject.state) :
	                                                   w->subject.steps.len;

	plan_undone_steps(w, old);
	explorer_model_begin(s, w, w->subject.steps.len - MIN(ntaken, w->subject.steps.len));
	return true;
}

/* Lists the files to read again. A command that failed at first can have an output by now. */
static void list_current_files(const struct explorer_session *s, word_list *ret)
{
	const struct files *before = &s->current->files;

	if (s->poller)
		import_poller_add_outputs(s->poller, ret);
	for (size_t i = 0; i < before->n; i++)
		if (!s->poller || !word_list_has(ret, before->paths[i]))
			vec_push(ret, before->paths[i]);
}

/* Timestamps in exports can differ although the placement is the same. */
static bool has_same_import(const struct explorer_model *w, const struct explorer_model *old)
{
	const struct source *now = &w->subject.source, *before = &without_edits(old)->subject.source;

	return w->subject.imported.any && now->len == before->len &&
	       !memcmp(now->text, before->text, now->len);
}

/* Keeps the old model, and says for as long as it is shown that it isn't the file. */
static void report_not_reloaded(const struct explorer_model *old, const struct explorer_model *w,
                                const char *why)
{
	CLEANUP(sb_release) struct strbuf said = {0}, label = {0};

	sb_addf(&said, "Not reloaded: %s: %s", old->subject.source.name, why);
	show_clean_notice(old->ui, sb_text(&said));
	if (w->subject.model)
		sb_add(&label, FILE_HAS_CHANGED);
	else if (w->error_line)
		sb_addf(&label, "file has an error, line %u", w->error_line);
	else
		sb_add(&label, "file can't be loaded");
	if (is_on_disk(old))
		ui_set_file_problem(old->ui, sb_text(&label));
}

bool explorer_continue_with(struct explorer_session *s, struct explorer_model *w,
                            const struct edit_log *edits, struct strbuf *dropped,
                            struct strbuf *why)
{
	struct explorer_model *old = s->current;
	const struct edit_log none = {0};
	bool is_planned = old->subject.imported.any && !ui_count_unsaved_edits(old->ui);

	if (!explorer_begin_like(s, w, old, why))
		return false;
	ui_set_edits(w->ui, without_edits(w)->subject.model, edits, is_planned ? edits : &none);
	const uint32_t nsteps = ui_hand_over(w->ui, old->ui);

	if (nsteps && !w->subject.imported.any)
		sb_add_phrase(dropped, NULL,
		              "%s{count %u} undone [step that no longer fits|steps that no longer fit]",
		              dropped->len ? "; " : "", nsteps);
	if (w->recorder)
		session_recorder_continue(w->recorder, old->recorder, w->subject.state, w->ui);
	s->current = w;
	s->stamp = stamp_when_read(w);
	return true;
}

/* Returns whether `w` was read from the same files, with the text that `old` has read or saved. */
static bool has_same_files(const struct explorer_model *w, const struct explorer_model *old)
{
	if (w->subject.imported.any || (old->file.path && strcmp(w->file.path, old->file.path) != 0))
		return false;
	return source_nfiles(&w->subject.source) ==
	           source_nfiles(&without_edits(old)->subject.source) &&
	       do_files_have_edits(old, ui_saved_edits(old->ui));
}

/* Keeps the screen and the history of edits as they are. */
static void keep_unchanged_model(struct explorer_session *s, uint64_t stamp)
{
	CLEANUP(sb_release) struct strbuf said = {0};

	s->stamp = stamp;
	sb_addf(&said, "Reloaded %s", s->current->subject.source.name);
	ui_set_file_problem(s->current->ui, NULL);
	ui_check_again(s->current->ui);
	show_clean_notice(s->current->ui, sb_text(&said));
}

/* Reloads the file, or keeps the old model if that fails. `asked`: always show the result. */
static void reload(struct explorer_session *s, bool asked)
{
	struct explorer_model *old = s->current, *w = xcalloc(1, sizeof(*w));
	struct ui *ui = old->ui;
	CLEANUP(sb_release) struct strbuf why = {0}, said = {0}, dropped = {0};
	CLEANUP(edit_log_release) struct edit_log edits = {0};
	CLEANUP(vec_release) word_list paths = {0};

	if (ui_take_forget(ui) && s->in->live.known)
		known_members_forget(s->in->live.known);
	list_current_files(s, &paths);
	if (!is_on_disk(old))
		sb_add(&why, "not a file");
	bool ok = is_on_disk(old) && explorer_reload_from(s, w, &(struct files){paths.at, paths.len},
	                                                  old->subject.source.usual_load, &why);

	if (ok && !asked && has_same_import(w, old)) {
		ui_set_file_problem(ui, NULL);
		explorer_model_free(w);
		return;
	}
	if (ok)
		w->file = saved_file_from_source(&w->subject.source, &w->subject.arena);
	if (ok && has_same_files(w, old)) {
		keep_unchanged_model(s, stamp_when_read(w));
		explorer_model_free(w);
		return;
	}
	if (ok)
		carry_edits(old, w->subject.model, &edits, &dropped);
	ok = ok && apply_first_edits(&w, &edits, &why) &&
	     explorer_continue_with(s, w, &edits, &dropped, &why);
	if (!ok) {
		report_not_reloaded(old, w, sb_text(&why));
		explorer_model_free(w);
		return;
	}
	sb_addf(&said, "Reloaded %s", old->subject.source.name);
	if (dropped.len)
		sb_addf(&said, ". Dropped: %s", sb_text(&dropped));
	show_clean_notice(w->ui, sb_text(&said));
	if (!dropped.len && has_other_down(w, old))
		show_as_found_notice(w);
	explorer_model_free(old);
}

void explorer_reload(struct explorer_session *s)
{
	reload(s, true);
}

/* Returns whether the files were touched since the last call, or have gone. */
static bool have_files_changed(struct explorer_session *s)
{
	if (s->current->session || monotonic_now() - s->checked_at < duration_seconds(s->every))
		return false;
	uint64_t before = s->stamp;

	s->checked_at = monotonic_now();
	s->stamp = stamp_on_disk(s->current);
	return s->stamp != before;
}

/* Unsaved edits are only applied to another version of the file when the user asks for it. */
static void report_changed_file(const struct explorer_model *w)
{
	bool is_same = do_files_have_edits(w, ui_saved_edits(w->ui));
	CLEANUP(sb_release) struct strbuf said = {0};

	ui_set_file_problem(w->ui, is_same ? NULL : FILE_HAS_CHANGED);
	sb_addf(&said, "The file has changed on disk. %s %s to read it again: edits that still fit stay.",
	        ui_press_word(w->ui, "Press"), ui_key(w->ui, "reload"));
	if (!is_same)
		ui_notice(w->ui, sb_text(&said));
}

/* Labels the screen while a live cluster doesn't answer. Returns whether that is over now. */
static bool follow_poller_failures(struct explorer_session *s)
{
	bool is_behind = s->poller && import_poller_has_failed(s->poller);
	bool has_recovered = s->is_behind && !is_behind;

	s->is_behind = is_behind;
	if (is_behind || has_recovered)
		ui_set_file_problem(s->current->ui, is_behind ? "last update failed" : NULL);
	return has_recovered;
}

bool explorer_reload_if_changed(struct explorer_session *s)
{
	struct ui *ui = s->current->ui;
	CLEANUP(sb_release) struct strbuf problem = {0};
	bool is_polled = s->poller && import_poller_update(s->poller, &problem);
	bool changed = have_files_changed(s) || is_polled;

	if (changed && !is_polled && !s->stamp)
		ui_set_file_problem(ui, "file is missing");
	else if (changed && !s->current->subject.imported.any && ui_count_unsaved_edits(ui))
		report_changed_file(s->current);
	else if (changed)
		reload(s, false);
	if (problem.len) /* it matters more than the notice of the reload */
		show_clean_notice(s->current->ui, sb_text(&problem));
	changed |= follow_poller_failures(s);
	return changed || problem.len;
}
