/* session_recorder - saves a session of the explorer to the journal */
#include "session/session_recorder.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "base/timestamp.h"
#include "model/model.h"
#include "model/names.h"
#include "sql/journal/saved_file.h"

#define LISTED 1000 /* sessions in the explorer's list */

_Static_assert(STATUSES == JOURNAL_STATUSES && DATA_VERDICTS == JOURNAL_VERDICTS,
               "all steps have been saved");

struct session_recorder {
	struct journal *j;
	struct saved_file file;
	struct recording *r; /* NULL until there is something to save */
	size_t undone;       /* steps that `r` can redo */
	enum journal_error last_error;
	struct strbuf message;
	struct strbuf edits; /* as actions */
	char *saved_edits;   /* those that the file has got, or NULL */
	struct strbuf name;
	bool is_mere_copy; /* it continues another session, and the user has done nothing since */
};

struct session_recorder *session_recorder_new(struct journal *j, const struct saved_file *file)
{
	struct session_recorder *k = xcalloc(1, sizeof(*k));

	k->j = j;
	k->file = *file;
	k->last_error = journal_error(j);
	return k;
}

void session_recorder_free(struct session_recorder *k)
{
	if (!k)
		return;
	recording_free(k->r);
	free_all(k->message.text, k->edits.text, k->name.text, k->saved_edits, k);
}

int64_t session_recorder_id(const struct session_recorder *k)
{
	return k->r ? recording_id(k->r) : 0;
}

bool session_recorder_flush(struct session_recorder *k)
{
	return !k->r || recording_flush(k->r);
}

size_t session_recorder_count_unwritten(const struct session_recorder *k)
{
	return k->r ? recording_unwritten(k->r) : 0;
}

struct saved_outcome session_outcome_to_keep(const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));
	struct saved_outcome o = {0};
	struct summary sum;

	state_summary(s, &sum);
	memcpy(o.status, sum.status, sizeof(o.status));
	memcpy(o.data, sum.data, sizeof(o.data));
	o.rpo = sum.rpo;
	o.rto = sum.rto;
	for (uint32_t i = 0; i < m->nservices; i++) {
		state_service_summary(s, i, &sum);
		o.stopped += sum.writes[AVAILABLE_NO] > 0;
	}
	return o;
}

/* ---- recording ---- */

/*
 * Returns a message if the state of the journal has changed: once for each type of error, and once
 * when it works again.
 */
static const char *report_journal_change(struct session_recorder *k, bool ok)
{
	enum journal_error now = ok ? JOURNAL_FINE : journal_error(k->j), before = k->last_error;

	k->last_error = now;
	if (now == before)
		return NULL;
	sb_clear(&k->message);
	if (ok)
		sb_add(&k->message, "saving to the journal works again");
	else
		sb_add_clean(&k->message, journal_why(k->j), strlen(journal_why(k->j)));
	if (!ok)
		sb_add(&k->message, journal_retry(k->j));
	return sb_text(&k->message);
}

static bool record_step(struct session_recorder *k, const struct state *s, size_t i)
{
	struct saved_outcome outcome = session_outcome_to_keep(s);
	CLEANUP(sb_release) struct strbuf actions = {0};

	sb_add_step(&actions, engine_model(state_engine(s)), state_step_at(s, i));
	return recording_step(k->r, sb_text(&actions), timestamp_now(), &outcome);
}

/*
 * Creates the recording, with its edits. Hashing a large file takes time, so that waits until now.
 */
static bool create_recording(struct session_recorder *k)
{
	saved_file_set_hash(&k->file);
	k->r = recording_new(k->j, &k->file, timestamp_now());
	if (k->saved_edits)
		recording_saved_edits(k->r, k->saved_edits);
	return !k->edits.len || recording_edits(k->r, sb_text(&k->edits), NULL, 0);
}

static bool begin_recording(struct session_recorder *k, const struct state *s)
{
	struct state *again = state_clone(s);
	bool ok = k->r || create_recording(k);

	while (state_undo(again))
		continue;
	while (state_position(again) < state_position(s) && state_redo(again))
		ok = record_step(k, again, state_position(again) - 1);
	state_free(again);
	return ok;
}

struct branch_recorder {
	struct session_recorder *k;
	struct state *state; /* at the start */
};

/* Records the steps of a branch, and undoes them. */
static void record_branch(void *context, const struct step *steps, size_t n)
{
	const struct branch_recorder *b = context;

	for (size_t i = 0; i < n; i++) {
		state_step(b->state, &steps[i], NULL);
		record_step(b->k, b->state, i);
	}
	while (state_undo(b->state))
		recording_undo(b->k->r);
}

/* Begins recording with the branches that the user has left, and then the steps in force. */
static void record_history(struct session_recorder *k, const struct state *s, const struct ui *ui)
{
	struct branch_recorder branches = {k, state_new(state_first_engine(s))};

	create_recording(k);
	ui_visit_left_branches(ui, record_branch, &branches);
	state_free(branches.state);
	begin_recording(k, s);
}

void session_recorder_continue(struct session_recorder *k, struct session_recorder *before,
                               const struct state *s, const struct ui *ui)
{
	bool found;

	session_recorder_flush(before);
	session_recorder_keep_edits(k, engine_model(state_first_engine(s)), ui_edits(ui));
	if (!before->r && !k->edits.len)
		return;
	if (!k->r) /* a slide with other steps has begun it already */
		record_history(k, s, ui);
	sb_add(&k->name, sb_text(&before->name));
	const bool ok = recording_name(k->r, sb_text(&k->name));

	k->is_mere_copy = true;
	if (ok && before->is_mere_copy) /* or each save in an editor would leave a session */
		journal_delete(k->j, session_recorder_id(before), &found);
}

void session_recorder_begin(struct session_recorder *k, const struct state *s)
{
	begin_recording(k, s);
	k->last_error = journal_error(k->j);
}

void session_recorder_keep_edits(struct session_recorder *k, const struct model *m,
                                 const struct edit_log *edits)
{
	sb_clear(&k->edits);
	sb_add_edit_actions(&k->edits, m, edits);
}

const char *session_recorder_set_edits(struct session_recorder *k, const struct state *s,
                                       const struct edit_log *edits)
{
	CLEANUP(vec_release) VEC(struct saved_outcome) outcomes = {0};

	k->is_mere_copy = false;
	session_recorder_keep_edits(k, engine_model(state_first_engine(s)), edits);
	if (!k->r)
		return report_journal_change(k, begin_recording(k, s));
	struct state *again = state_new(state_first_engine(s));

	for (size_t i = 0; i < state_position(s) + k->undone && i < state_length(s); i++) {
		state_step(again, state_step_at(s, i), NULL);
		vec_push(&outcomes, session_outcome_to_keep(again));
	}
	state_free(again);
	return report_journal_change(k, recording_edits(k->r, sb_text(&k->edits), outcomes.at,
	                                                outcomes.len));
}

void session_recorder_keep_saved_edits(struct session_recorder *k, const char *actions)
{
	free(k->saved_edits);
	k->saved_edits = actions ? xstrdup(actions) : NULL;
}

void session_recorder_note_save(struct session_recorder *k, const struct state *s)
{
	k->is_mere_copy = false;
	session_recorder_keep_saved_edits(k, sb_text(&k->edits));
	if (k->r)
		recording_saved_edits(k->r, k->saved_edits);
	else
		begin_recording(k, s);
}

bool session_recorder_leave(struct session_recorder *k, const struct model *m, const struct ui *ui)
{
	CLEANUP(sb_release) struct strbuf place = {0};

	if (!session_recorder_flush(k))
		return false;
	if (ui_chosen_place(ui) != NO_PLACE)
		sb_add_short(&place, m, ui_chosen_place(ui));
	if (session_recorder_id(k))
		recording_selection(k->r, sb_text(&place), ui_chosen_level(ui));
	return true;
}

/* Records a movement in the timeline. Before the first new step, nothing is recorded. */
static const char *on_move(void *with, const struct state *s, enum ui_moved how)
{
	struct session_recorder *k = with;

	k->is_mere_copy = false;
	if (!k->r && how != UI_STEPPED)
		return NULL;
	if (!k->r)
		return report_journal_change(k, begin_recording(k, s));
	if (how == UI_UNDID || (how == UI_REDID && k->undone)) {
		k->undone += how == UI_UNDID ? 1 : (size_t)-1;
		return report_journal_change(k, how == UI_UNDID ? recording_undo(k->r)
		                                                : recording_redo(k->r));
	}
	k->undone = 0;
	return report_journal_change(k, record_step(k, s, state_position(s) - 1));
}

/* Names the session. Errors are always reported, because the user expects that it is saved. */
static const char *on_name(void *with, const struct state *s, const char *text)
{
	struct session_recorder *k = with;

	if (!k->r)
		begin_recording(k, s);
	sb_clear(&k->name);
	sb_add(&k->name, text);
	if (recording_name(k->r, text))
		return NULL;
	k->last_error = JOURNAL_FINE;
	return report_journal_change(k, false);
}

/* ---- list of sessions ---- */

/* Adds a session with a name such as "incident (shop.yaml)", or only the name of the file. */
static void add_session_row(struct ui *ui, const struct session_info *e, uint32_t nedits)
{
	CLEANUP(sb_release) struct strbuf when = {0}, name = {0}, steps = {0};

	sb_add_timestamp(&when, e->last);
	sb_add_clean(&name, e->name, strlen(e->name));
	sb_add(&name, *e->name ? " (" : "");
	sb_add_clean(&name, e->file, strlen(e->file));
	sb_add(&name, *e->name ? ")" : "");
	sb_addf(&steps, "%u", e->nsteps - e->nundone);
	if (e->nundone)
		sb_addf(&steps, ", %u undone", e->nundone);
	if (nedits)
		sb_addf(&steps, ", and %u %s", nedits, nedits == 1 ? "edit" : "edits");
	ui_add_saved_session(ui, e->id, sb_text(&when), sb_text(&name), sb_text(&steps));
}

#define ACTIONS_SHOWN 20

static void add_actions(void *with, int64_t id, struct strbuf *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};

	journal_actions(((struct session_recorder *)with)->j, id, ACTIONS_SHOWN, &arena, ret);
}

static const char *on_list(void *with, struct ui *ui)
{
	struct session_recorder *k = with;
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) session_list all = {0};
	bool ok = journal_list(k->j, &(struct log_filter){.limit = LISTED}, &arena, &all);

	VEC_EACH(e, &all) {
		e->file = saved_file_name_from_here(e->file, e->path, &arena);
		add_session_row(ui, e, journal_count_edits(k->j, e->id));
	}
	if (ok)
		return NULL;
	sb_clear(&k->message);
	sb_add_clean(&k->message, journal_why(k->j), strlen(journal_why(k->j)));
	return sb_text(&k->message);
}

static bool has_session_of_file(const struct session_recorder *k)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) session_list found = {0};

	if (!k->file.path || !*k->file.path)
		return false;
	journal_list(k->j, &(struct log_filter){.path = k->file.path, .limit = 1}, &arena, &found);
	return found.len > 0;
}

struct ui_journal session_recorder_interface(struct session_recorder *k)
{
	return (struct ui_journal){.with = k,
	                           .moved = on_move,
	                           .name = on_name,
	                           .list = on_list,
	                           .actions = add_actions,
	                           .knows_file = has_session_of_file(k)};
}
