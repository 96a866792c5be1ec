/* reload - loads the explored file again after a change, and keeps the user's steps */
#include "cli/explorer/reload_p.h"

#include <string.h>
#include <sys/stat.h>

#include "base/platform.h"
#include "cli/command_input_p.h"
#include "cli/command_p.h"
#include "cli/explorer/explorer_model_p.h"
#include "cli/explorer/session_recorder_p.h"
#include "cli/live/import_poller_p.h"
#include "cli/live/known_members_p.h"
#include "cli/pipes_p.h"
#include "cli/read_files_p.h"
#include "loader/rewrite.h"
#include "store/saved_file.h"

#define MOST_ERRORS 100 /* limit for errors to collect; only the first one is shown */

bool explorer_model_load(struct explorer_model *w, const double *load, struct strbuf *why)
{
	CLEANUP(diag_release) struct diag_list diags = {.cap = MOST_ERRORS};
	struct command_input *s = &w->subject;

	s->source.usual_load = load ? arena_copy(&s->arena, load, sizeof(*load)) : NULL;
	if (load_files(&s->source, &s->imported, &diags, &s->model) == LOAD_OK)
		return true;
	VEC_EACH(d, &diags.all) {
		if (d->severity != SEVERITY_ERROR)
			continue;
		if (d->pos.file && source_nfiles(&s->source) > 2)
			sb_addf(why, "%s: ", source_file(&s->source, d->pos.file)->name);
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

/*
 * Returns whether the files can be reloaded. Standard input and pipes can't. A missing file may
 * appear again.
 */
static bool is_on_disk(const struct explorer_model *w)
{
	for (size_t i = 0; i < w->files.n; i++)
		if (is_pipe(w->files.paths[i]))
			return false;
	return w->files.n > 0;
}

/* Returns "add orders/orders-2 b4 voter and remove orders/orders-2 b1", after earlier ones. */
static const char *moves_as_actions(const struct explorer_model *old, struct arena *arena,
                                    const struct replica_move *moves, size_t n)
{
	const struct model *m = old->subject.model;
	CLEANUP(sb_release) struct strbuf sb = {0};

	sb_addf(&sb, "%s%s", old->tried ? old->tried : "", old->tried ? " then " : "");
	for (size_t i = 0; i < n; i++) {
		struct action add = action_on(VERB_ADD, moves[i].to, NO_PLACE), remove = add;

		add.service = remove.service = model_service_of(m, moves[i].shard);
		add.shard = remove.shard = moves[i].shard;
		add.role = shard_roles(m, moves[i].shard)[moves[i].replica];
		remove.verb = VERB_REMOVE;
		remove.place = moves[i].from;
		sb_add(&sb, i ? " and " : "");
		sb_add_action(&sb, m, &add);
		sb_add(&sb, " and ");
		sb_add_action(&sb, m, &remove);
	}
	return arena_strdup(arena, sb_text(&sb));
}

bool explorer_apply_moves(struct explorer_model *w, const struct explorer_model *old,
                          const struct replica_move *moves, size_t nmoves, struct strbuf *why)
{
	const struct source *source = &old->subject.source;
	CLEANUP(sb_release) struct strbuf words = {0};
	CLEANUP(rewritten_release) struct rewritten r;

	rewrite_moves(source, old->subject.model, moves, nmoves, &r);
	bool ok = r.files.len > 0;
	if (ok)
		rewritten_source(&r, source, arena_strdup(&w->subject.arena, source->name),
		                 &w->subject.source);
	else
		sb_addf(why, "the shard is %s", r.skipped.at[0].why);
	explorer_keep_files(w, &old->files);
	w->tried = moves_as_actions(old, &w->subject.arena, moves, nmoves);
	sb_add_tried_moves(&words, old->subject.model, old->moves, moves, nmoves);
	w->moves = arena_strdup(&w->subject.arena, sb_text(&words));
	w->session = old->session;
	if (old->file.name) { /* a session has the file as it is on disk, and the moves */
		w->file = saved_file_copy(&old->file, &w->subject.arena);
		w->file.tried = w->tried;
	}
	w->subject.imported.any = old->subject.imported.any;
	w->subject.imported.manifests = old->subject.imported.manifests;
	if (!is_on_disk(old)) {
		w->original_len = old->original ? old->original_len : source->len;
		w->original = arena_strndup(&w->subject.arena, old->original ? old->original : source->text,
		                           w->original_len);
	}
	return ok && explorer_model_load(w, source->usual_load, why);
}

/*
 * Plans the steps of the old model, including those that can be redone, by the names of domains.
 * What is down now replaces what was down before. While watching a command, steps that can't be
 * applied any more are skipped.
 */
static bool plan_old_steps(const struct explorer_session *s, struct explorer_model *w,
                           const struct explorer_model *old, struct strbuf *why)
{
	CLEANUP(sb_release) struct strbuf step = {0};
	size_t nas_found_steps = count_as_found_steps(old);
	bool ok = true;

	if (nas_found_steps || !find_as_found_scenario(old->subject.model))
		prepend_as_found_scenario(&w->subject.steps, find_as_found_scenario(w->subject.model));
	for (size_t i = nas_found_steps; ok && i < state_length(old->subject.state); i++) {
		const char *problem;

		sb_clear(&step);
		sb_add_step(&step, old->subject.model, state_step_at(old->subject.state, i));
		ok = actions_parse_step(w->subject.model, sb_text(&step), &w->subject.arena,
		                        &w->subject.steps, &problem) || s->poller;
		if (!ok)
			sb_addf(why, "can't apply step %zu to it: %s", i + 1, problem);
	}
	return ok;
}

static void add_down(struct strbuf *sb, const struct model *m)
{
	const struct scenario *found = find_as_found_scenario(m);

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

/*
 * Returns how many planned steps remain to be redone, as before. If other domains are down now,
 * that step is taken even if the old one was undone.
 */
static size_t count_ahead(const struct explorer_model *w, const struct explorer_model *old)
{
	const struct state *s = old->subject.state;
	size_t found = count_as_found_steps(old), position = state_position(s);
	size_t n = w->subject.steps.len;

	if (position < found && !has_other_down(w, old))
		return n;
	size_t ahead = state_length(s) - (position < found ? found : position);
	return ahead < n ? ahead : n;
}

static const char *find_way_to_fix(const struct ui *ui, struct arena *arena)
{
	CLEANUP(sb_release) struct strbuf way = {0};

	sb_add_way_to_fix(&way, ui);
	return way.len ? arena_strdup(arena, sb_text(&way)) : NULL;
}

/* Lists the files to read again. A command that failed at first can have an output by now. */
static void list_current_files(const struct explorer_session *s, word_list *ret)
{
	const struct files *before = &s->current->files;

	if (s->poller)
		import_poller_add_outputs(s->poller, ret);
	for (size_t i = 0; i < before->n; i++)
		if (!s->poller || !list_has(ret, before->paths[i]))
			vec_push(ret, before->paths[i]);
}

/* Reloads the file, or keeps the old model if that fails. `asked`: always show the result. */
static struct ui *reload(struct explorer_session *s, struct ui *ui, bool asked)
{
	struct explorer_model *old = s->current, *w = xcalloc(1, sizeof(*w));
	const char *name = old->subject.source.name;
	const double *load = old->subject.source.usual_load;
	CLEANUP(sb_release) struct strbuf why = {0}, said = {0};
	size_t nmoves;
	const struct replica_move *moves = ui_take_moves(ui, &nmoves);
	bool ok = false;

	if (ui_take_forget(ui) && s->in->set.known)
		known_members_forget(s->in->set.known);
	if (moves) {
		ok = explorer_apply_moves(w, old, moves, nmoves, &why);
	} else if (is_on_disk(old)) {
		CLEANUP(vec_release) word_list paths = {0};

		list_current_files(s, &paths);
		ok = explorer_reload_from(s, w, &(struct files){paths.at, paths.len}, load, &why);
	} else if (old->original) { /* for the example, a lesson or standard input */
		source_from_text(&w->subject.source, arena_strdup(&w->subject.arena, name), old->original,
		                 old->original_len);
		w->session = old->session;
		ok = explorer_model_load(w, load, &why);
	} else {
		sb_add(&why, "not a file");
	}
	/* timestamps in exports can differ although the placement is the same */
	const struct source *now = &w->subject.source, *before = &old->subject.source;
	if (ok && !asked && w->subject.imported.any && now->len == before->len &&
	    !memcmp(now->text, before->text, now->len)) {
		explorer_model_free(w);
		return NULL;
	}
	if (ok && plan_old_steps(s, w, old, &why)) {
		if (moves)
			w->way_to_fix = find_way_to_fix(ui, &w->subject.arena);
		else
			w->file = saved_file_from_source(&w->subject.source, &w->subject.arena);
		explorer_model_begin(s, w, count_ahead(w, old));
		ui_restore_selection(w->ui, ui);
		if (old->recorder)
			session_recorder_end(old->recorder);
		s->current = w;
	}
	if (why.len)
		sb_addf(&said, "Not reloaded: %s: %s", name, sb_text(&why));
	else if (!moves) /* else the row of steps has them */
		sb_addf(&said, "Reloaded %s", name);
	if (said.len)
		show_clean_notice(s->current->ui, sb_text(&said));
	if (s->current == w && !moves && has_other_down(w, old))
		show_as_found_notice(w);
	explorer_model_free(s->current == w ? old : w);
	return s->current == w ? w->ui : NULL;
}

struct ui *explorer_reload(void *with, struct ui *ui)
{
	return reload(with, ui, true);
}

uint64_t hash_modification_times(const struct source *source)
{
	uint64_t stamp = 0;

	for (size_t i = 0; i < source_nfiles(source); i++) {
		const char *name = source_file(source, i)->name;
		struct stat st;

		if (*name == '<' || stat(name, &st) != 0 || !S_ISREG(st.st_mode))
			continue;
		struct timespec modified = modification_time(&st);
		stamp = hash_mix(stamp ^ hash_mix((uint64_t)modified.tv_sec) ^ (uint64_t)modified.tv_nsec ^
		                 (uint64_t)st.st_ino << 32);
	}
	return stamp;
}

/* Reloads the file if it has changed on disk or the poller has replaced it. */
struct ui *explorer_reload_if_changed(void *with, struct ui *ui)
{
	struct explorer_session *s = with;
	CLEANUP(sb_release) struct strbuf trouble = {0};
	bool changed = s->poller && import_poller_update(s->poller, &trouble);

	if (monotonic_now() - s->checked_at >= duration_seconds(s->every)) {
		uint64_t stamp = hash_modification_times(&s->current->subject.source);

		s->checked_at = monotonic_now();
		/* while a file can't be read, it is checked again later */
		changed |= stamp && stamp != s->stamp;
		s->stamp = stamp ? stamp : s->stamp;
	}
	bool told = changed || trouble.len;

	if (changed && reload(s, ui, false))
		s->stamp = hash_modification_times(&s->current->subject.source);
	if (trouble.len) /* it matters more than the notice of the reload */
		show_clean_notice(s->current->ui, sb_text(&trouble));
	return told ? s->current->ui : NULL;
}
