/*
 * Tests that the explorer's features work together. Seeded journeys draw their gestures from the
 * table of commands, between saves, changes of the file, and restarts in two directories.
 */
#include <glob.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>
#include <jansson.h>

#include "explorer/apply_edits_p.h"
#include "lib/journey.h"
#include "lib/randoms.h"
#include "model/names.h"
#include "output/log/log_report.h"
#include "ui/ui_p.h"
#include "ui/view/edit/edit_p.h"
#include "ui/view/lesson/lesson_p.h"

enum { GESTURES = 66, MAX_COMMANDS = 200 };

/* What must happen often enough for the test to mean anything. */
enum happening {
	STEPPED,
	EDITED,
	FIXED,
	SET_ASIDE,
	RETURNED_TO_SLIDE,
	SAVED,
	RELOADED,
	UNDID_STEP,
	UNDID_EDIT,
	RESUMED,
	SAVED_FROM_ELSEWHERE,
	COPIED,
	COMPARED_OUTAGE,
	COMPARED_TARGET,
	COMPARED_OFFER,
	COMPARED_VIEW,
	SAW_FORECAST,
	HAPPENINGS
};
static const char *const happening_names[HAPPENINGS] = {
	"steps",
	"edits",
	"applied fixes",
	"edits set aside",
	"returns to a slide",
	"saves",
	"reloads",
	"undone steps",
	"undone edits",
	"resumed sessions",
	"saves from another directory",
	"copied commands",
	"compared outages",
	"compared targets",
	"compared offers",
	"views compared after a reload",
	"healthy screens that forecast an outage",
};
static uint32_t happened[HAPPENINGS], drawn[MAX_COMMANDS];

struct traveler {
	struct journey j;
	struct rng r;
	const char *original, *on_disk; /* the texts that staging and prod must have */
	const char *compared;           /* the last state that was compared with `whatif` */
	bool is_elsewhere;
};

#define require(t, condition) \
	do { \
		if (!(condition)) \
			fail_msg("not %s after: %s\n%s", #condition, sb_text(&(t)->j.story), \
			         journey_screen(&(t)->j)); \
	} while (0)

static void require_same(struct traveler *t, const char *what, const char *a, const char *b)
{
	size_t at = 0;

	while (a[at] && a[at] == b[at])
		at++;
	if (a[at] == b[at])
		return;
	at -= MIN(at, 60);
	fprintf(stderr, "%s\n%s", sb_text(&t->j.story), journey_screen(&t->j));
	fail_msg("%s differs:\n%.200s\n---\n%.200s", what, a + at, b + at);
}

/* ---- the state, as texts ---- */

static struct ui *ui_of(const struct traveler *t)
{
	return journey_ui(&t->j);
}

static const char *placement_in(struct traveler *t, const struct source *source)
{
	return arena_strdup(&t->j.arena, source_file(source, source_nfiles(source) - 1)->text);
}

static const char *placement_with(struct traveler *t, const struct edit_log *edits)
{
	const struct explorer_model *unedited = without_edits(t->j.session.current);
	CLEANUP(rewritten_release) struct rewritten r = {0};
	CLEANUP(source_release) struct source text = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	require(t, rewrite_edits(unedited, edits, &r, &why));
	rewritten_source(&r, &unedited->subject.source, "", &text);
	return placement_in(t, &text);
}

/* The same as the explorer shows it: without the marks of a plan, until one has been saved. */
static const char *shown_placement_with(struct traveler *t, const struct edit_log *edits)
{
	const struct explorer_model *unedited = without_edits(t->j.session.current);
	CLEANUP(rewritten_release) struct rewritten r = {0};
	CLEANUP(source_release) struct source text = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	if (unedited->has_saved_plan)
		return placement_with(t, edits);
	require(t, rewrite_edited(&unedited->subject.source, unedited->subject.model, edits, &r, &why));
	rewritten_source(&r, &unedited->subject.source, "", &text);
	return placement_in(t, &text);
}

static const char *shown_placement(struct traveler *t)
{
	return placement_in(t, &t->j.session.current->subject.source);
}

static void add_steps_in_force(struct strbuf *sb, const struct ui *ui)
{
	for (size_t i = 0; i < state_position(ui->state); i++) {
		sb_add(sb, i ? " then " : "");
		sb_add_step(sb, ui->m, state_step_at(ui->state, i));
	}
}

static const char *steps_of(struct traveler *t)
{
	return TEXT(&t->j.arena, add_steps_in_force, ui_of(t));
}

static const char *edits_of(struct traveler *t)
{
	return TEXT(&t->j.arena, sb_add_edit_lines, ui_of(t));
}

static const char *state_of(struct traveler *t)
{
	return arena_printf(&t->j.arena, "%s\n%s", steps_of(t), shown_placement(t));
}

/* ---- what holds after every gesture ---- */

/* Compares the explorer with the JSON of a `whatif` command. */
static void compare_services(struct traveler *t, const char *command)
{
	const char *text = journey_run(
		&t->j, arena_printf(&t->j.arena, "%s --format json 2>/dev/null", command));
	json_t *answer = json_loads(text, 0, NULL), *service;
	const struct ui *ui = ui_of(t);
	size_t i;

	require(t, json_array_size(json_object_get(answer, "services")) > 0);
	json_array_foreach(json_object_get(answer, "services"), i, service) {
		const char *name, *status;
		int stopped, safe;
		struct summary shown;

		assert_false(json_unpack(service, "{s:s, s:s, s:{s:i}, s:{s:i}}", "name", &name, "status",
		                         &status, "writes", "no", &stopped, "data", "safe", &safe));
		state_service_summary(ui->state, service_named(ui->m, name, strlen(name)), &shown);
		require_same(t, name, status_names[shown.worst], status);
		require(t, shown.writes[AVAILABLE_NO] == (uint32_t)stopped);
		require(t, shown.data[DATA_SAFE] == (uint32_t)safe);
	}
	json_decref(answer);
}

/* Returns "2 of 5" if a headline says that so many services stop, or else "". */
static const char *stopped_in_headline(struct traveler *t, const char *headline)
{
	for (const char *at = headline; *at && *at != '\n'; at++) {
		int end = 0;

		sscanf(at, "%*[0-9] of %*[0-9] services stop%n", &end);
		if (end && at[end] != 's') /* where there is room, a single one is named */
			return arena_strndup(&t->j.arena, at, (size_t)end);
	}
	return "";
}

static void compare_with_whatif(struct traveler *t)
{
	const char *path = arena_printf(&t->j.arena, "%s/shown.yaml", t->j.directory);
	const char *command = TEXT(&t->j.arena, sb_add_command, "faultline whatif", path, steps_of(t));
	FILE *out = fopen(path, "w");

	assert_non_null(out);
	fputs(shown_placement(t), out);
	assert_int_equal(fclose(out), 0);
	compare_services(t, command);
	const char *banner = strstr(journey_screen(&t->j), " OUTAGE ");

	if (!banner || !*stopped_in_headline(t, banner))
		return;
	command = arena_printf(&t->j.arena, "%s 2>/dev/null | sed '/^$/q' | tr -s '\\n ' ' '", command);
	require_same(t, "the headline", stopped_in_headline(t, banner),
	             stopped_in_headline(t, journey_run(&t->j, command)));
	happened[COMPARED_OUTAGE]++;
}

/* Returns the screen without the answers about earlier steps, which end the details. */
static const char *screen_above_earlier_steps(struct traveler *t)
{
	const struct ui *ui = ui_of(t);
	const char *screen = journey_screen(&t->j);
	const char *heading = strstr(screen, "Earlier steps, from the first:");
	const bool is_scrolled = strstr(screen, "─ lines ") && !strstr(screen, "─ lines 1 to ");

	if (heading)
		return arena_printf(&t->j.arena, "%.*s", (int)(heading - screen), screen);
	return ui->topic == ABOUT_PROBLEMS && state_position(ui->state) && is_scrolled ? "" : screen;
}

/* The help and slides explain these words, and earlier or undone steps have happened. */
static void check_capitals(struct traveler *t)
{
	static const char *const words[] = {"DOWN",          "LOST",     "READ-ONLY", "STALE",
	                                    "WAITS",         "DEAD",     "SPLIT",     "SOME FAIL",
	                                    "REQUESTS FAIL", "NO READS", "OUTAGE"};
	const struct ui *ui = ui_of(t);
	const char *screen = screen_above_earlier_steps(t);

	if (!is_all_healthy(ui) || ui->open == VIEW_HELP || ui_mode(ui) & MODE_SLIDES)
		return;
	if (ui->history.all.len > 1 && ui->topic == ABOUT_STEP)
		return;
	ARRAY_EACH(word, words, COUNT_OF(words))
		require(t, !strstr(screen, *word));
	happened[SAW_FORECAST] += strstr(screen, "  down") != NULL;
}

/* From the title "Now" to the next rule, no line begins a forecast. */
static void check_title_now(struct traveler *t)
{
	const char *title = strstr(journey_screen(&t->j), "─ Now ─");
	const char *forecast = title ? strstr(title, "\n If ") : NULL;
	const char *rule = title ? strstr(title, "\n ─ ") : NULL;

	require(t, !forecast || (rule && rule < forecast));
}

static void check_screen_and_files(struct traveler *t)
{
	const struct ui *ui = ui_of(t);
	const bool sets_aside = lesson_is_shown(ui) && !ui->m->exercise && ui_count_unsaved_edits(ui);

	require(t, *journey_screen(&t->j));
	check_capitals(t);
	check_title_now(t);
	require_same(t, "the placement", shown_placement(t),
	             shown_placement_with(t, sets_aside ? ui_saved_edits(ui) : ui_edits(ui)));
	require_same(t, "the file", journey_read(&t->j, t->j.placement), t->on_disk);
	require_same(t, "the other directory", journey_read(&t->j, t->j.twin), t->original);
	if (state_position(ui->state) && strcmp(state_of(t), t->compared) != 0)
		compare_with_whatif(t);
	t->compared = state_of(t);
}

/* ---- gestures: a command, and the keys that finish what it begins ---- */

static void type_at_prompt(struct traveler *t)
{
	static const char *const verbs[] = {"kill ", "kill ", "drain ", "isolate ", "heal "};
	const struct model *m = ui_of(t)->m;

	if (prompt_text(ui_of(t), PROMPT_ACTION))
		journey_type(&t->j, verbs[rng_below(&t->r, COUNT_OF(verbs))]);
	const char *name = TEXT(&t->j.arena, sb_add_short, m, 1 + rng_below(&t->r, m->ndomains - 1));

	sb_add(&t->j.story, name);
	ui_update(ui_of(t), &(struct event){.kind = EVENT_PASTE, .text = name});
	journey_key(&t->j, K_ENTER);
}

static void press_arrows(struct traveler *t, uint32_t n)
{
	static const int32_t arrows[] = {K_DOWN, K_DOWN, K_RIGHT, K_RIGHT, K_LEFT, K_UP};

	while (n--)
		journey_key(&t->j, arrows[rng_below(&t->r, COUNT_OF(arrows))]);
}

/* Says yes to saving. Only an exercise goes into another file than the one that was opened. */
static void confirm_saving(struct traveler *t)
{
	const char *shown = placement_with(t, ui_edits(ui_of(t)));

	journey_key(&t->j, 'y');
	require(t, !ui_count_unsaved_edits(ui_of(t)));
	if (ui_of(t)->m->exercise)
		require_same(t, "the answer", journey_read(&t->j, ui_of(t)->name), shown);
	else
		t->on_disk = shown;
	happened[SAVED]++;
	happened[SAVED_FROM_ELSEWHERE] += t->is_elsewhere;
}

static void finish_gesture(struct traveler *t)
{
	const size_t nedits = ui_edits(ui_of(t))->made;

	if (prompt_is_open(ui_of(t))) {
		type_at_prompt(t);
	} else if (move_is_pending(ui_of(t))) {
		press_arrows(t, rng_below(&t->r, 3));
		journey_key(&t->j, K_ENTER);
	} else if (ui_of(t)->open == VIEW_SUGGEST) {
		journey_key(&t->j, K_ENTER);
		happened[FIXED] += ui_edits(ui_of(t))->made > nedits;
	}
	if (move_is_pending(ui_of(t)))
		journey_key(&t->j, K_ESC);
	if (ui_of(t)->edits.confirmed == UI_SAVE)
		confirm_saving(t);
	else if (ui_is_asking(ui_of(t)))
		journey_key(&t->j, rng_percent(&t->r, 70) ? 'y' : 'n');
}

static void check_copied_command(struct traveler *t)
{
	if (!strstr(sb_text(&ui_of(t)->message), "clipboard"))
		return;
	compare_services(t, TEXT(&t->j.arena, sb_add_state_command, ui_of(t)));
	happened[COPIED]++;
}

static void make_gesture(struct traveler *t, const struct ui_command *c)
{
	const struct ui *ui = ui_of(t);
	const size_t nsteps = state_position(ui->state), nedits = ui_edits(ui)->made;
	const size_t nunsaved = ui_count_unsaved_edits(ui);
	const bool was_aside = ui->edits.are_aside;
	const bool was_on_slides = ui_mode(ui) & MODE_SLIDES && !presentation_has_explorer_keys(ui);
	const char *edits = edits_of(t);

	drawn[c - ui_commands]++;
	journey_key(&t->j, c->keys[0] == K_DIGIT ? '3' : c->keys[0]);
	require(t, !t->j.has_quit || !nunsaved);
	if (was_on_slides || ui_mode(ui_of(t)) & MODE_SLIDES)
		require_same(t, "the list of edits", edits_of(t), edits);
	check_copied_command(t);
	finish_gesture(t);
	happened[STEPPED] += state_position(ui_of(t)->state) > nsteps;
	happened[EDITED] += ui_edits(ui_of(t))->made > nedits;
	happened[SET_ASIDE] += ui_of(t)->edits.are_aside && !was_aside;
}

static void make_named_gesture(struct traveler *t, const char *name)
{
	make_gesture(t, ui_command_named(ui_of(t), name));
}

/* Draws a command that works here, and prefers those that have rarely been drawn. */
static const struct ui_command *draw_command(struct traveler *t)
{
	const struct ui_command *best = NULL;
	uint32_t lowest = UINT32_MAX;

	for (const struct ui_command *c = ui_commands; c->name; c++) {
		assert_true(c - ui_commands < MAX_COMMANDS);
		const uint32_t lot = rng_below(&t->r, 1000) * (drawn[c - ui_commands] + 1);

		if (c->modes & ui_mode(ui_of(t)) && lot < lowest) {
			lowest = lot;
			best = c;
		}
	}
	return best;
}

static void go_to_grid(struct traveler *t)
{
	for (int i = 0; i < 6 && ui_of(t)->open != VIEW_NONE; i++)
		journey_key(&t->j, K_ESC);
	journey_key(&t->j, '7');
	require(t, ui_shows_grid(ui_of(t)));
}

static void edit_or_kill(struct traveler *t)
{
	static const char *const names[] = {"toggle-kill",    "toggle-kill", "move",    "add-replica",
	                                    "remove-replica", "make-leader", "suggest", "suggest"};

	go_to_grid(t);
	press_arrows(t, 1 + rng_below(&t->r, 3));
	make_named_gesture(t, names[rng_below(&t->r, COUNT_OF(names))]);
}

/* ---- round trips ---- */

static void undo_and_redo(struct traveler *t)
{
	go_to_grid(t);
	const char *before = state_of(t), *edits = edits_of(t);

	if (ui_of(t)->lasting.forecasts_hidden || (!*steps_of(t) && !*edits))
		return; /* a quiz asks before it redoes a step */
	journey_key(&t->j, 'u');
	happened[strcmp(edits_of(t), edits) ? UNDID_EDIT : UNDID_STEP]++;
	check_screen_and_files(t);
	journey_key(&t->j, ']');
	require_same(t, "the redone state", state_of(t), before);
}

static const char *place_in_lesson(struct traveler *t)
{
	const struct ui *ui = ui_of(t);
	const struct lesson_progress *p = &ui->lasting.lesson;
	const struct score score = lesson_score(LESSON(ui));

	return arena_printf(&t->j.arena, "view %d, slide %u, question %u, %d, score %u of %u\n%s",
	                    ui->open, p->slide, p->question, p->revealed, score.right, score.answered,
	                    state_of(t));
}

static void try_an_idea_in_class(struct traveler *t)
{
	go_to_grid(t);
	make_named_gesture(t, "lesson");
	if (rng_percent(&t->r, 30))
		make_named_gesture(t, "present");
	for (uint32_t n = rng_below(&t->r, 5); n--;)
		journey_type(&t->j, "<Right><Space>");
	const char *before = place_in_lesson(t);

	make_named_gesture(t, "try");
	edit_or_kill(t);
	go_to_grid(t);
	make_named_gesture(t, "lesson");
	require_same(t, "the slide", place_in_lesson(t), before);
	happened[RETURNED_TO_SLIDE]++;
}

static void change_file(struct traveler *t)
{
	t->on_disk = arena_printf(&t->j.arena, "%s# changed\n", t->on_disk);
	journey_write(&t->j, t->on_disk);
	journey_look_at_files(&t->j);
	if (ui_of(t)->edits.problem && rng_percent(&t->r, 70)) {
		go_to_grid(t);
		make_named_gesture(t, "reload");
	}
	happened[RELOADED] += !strcmp(placement_with(t, ui_saved_edits(ui_of(t))), t->on_disk);
}

static void restart_and_resume(struct traveler *t)
{
	const int64_t id = session_recorder_id(t->j.session.current->recorder);
	const char *steps = steps_of(t), *placement = shown_placement_with(t, ui_edits(ui_of(t)));

	const bool was_saved = !ui_count_unsaved_edits(ui_of(t));

	t->is_elsewhere = id && rng_percent(&t->r, 60);
	journey_restart(&t->j, t->is_elsewhere ? "staging" : "prod");
	if (!id)
		return;
	ui_preselect_session(ui_of(t), id);
	journey_type(&t->j, "o<Enter>");
	require_same(t, "the resumed step", steps_of(t), steps);
	require(t, !was_saved || !ui_count_unsaved_edits(ui_of(t)));
	if (!was_saved || strcmp(shown_placement(t), t->on_disk) != 0)
		require_same(t, "the resumed placement", shown_placement(t), placement);
	happened[RESUMED]++;
}

/* ---- one selection, and views that last ---- */

static void require_target(struct traveler *t, place_id p)
{
	const char *name = TEXT(&t->j.arena, sb_add_short, ui_of(t)->m, p);
	const char *screen = journey_screen(&t->j), *key = strstr(screen, " K k");

	require(t, ui_place(ui_of(t)) == place_written(ui_of(t)->m, p));
	check_capitals(t);
	if (ui_of(t)->marked.len)
		return;
	require(t, strchr(screen, '>'));
	require(t, key || strstr(screen, " K heal ") || ui_of(t)->w < 80);
	require(t, !key || strlen(name) > 18 || strstr(key, name));
}

static const char *offer_of_move(struct traveler *t)
{
	journey_key(&t->j, 'M');
	if (!move_is_pending(ui_of(t)))
		return "";
	const struct replica_edit edit = ui_of(t)->pending_move.edit;

	journey_key(&t->j, K_ESC);
	if (ui_of(t)->m->exercise || ui_of(t)->lasting.forecasts_hidden)
		return ""; /* the student chooses */
	return arena_printf(&t->j.arena, "shard %u from %u to %u", edit.shard, edit.from, edit.to);
}

static void select_at_every_size(struct traveler *t)
{
	static const int sizes[][2] = {{80, 24}, {200, 50}, {50, 24}, {120, 36}};
	const place_id p = 1 + rng_below(&t->r, ui_of(t)->m->ndomains - 1);
	const char *name = TEXT(&t->j.arena, sb_add_short, ui_of(t)->m, p), *first_offer = NULL;

	go_to_grid(t);
	for (size_t i = 0; i < COUNT_OF(sizes); i++) {
		journey_type(&t->j, i % 2 ? "<S-Tab>/" : "/");
		sb_add(&t->j.story, name);
		ui_update(ui_of(t), &(struct event){.kind = EVENT_PASTE, .text = name});
		journey_key(&t->j, K_ENTER);
		require_target(t, p);
		journey_resize(&t->j, sizes[i][0], sizes[i][1]);
		require_target(t, p);
		journey_type(&t->j, i % 2 ? "<Tab>" : "<Tab><Tab><Tab><Tab>");
		require_target(t, p);
		const char *offer = offer_of_move(t);

		first_offer = i ? first_offer : offer;
		require_same(t, "the offer of M", offer, first_offer);
	}
	happened[COMPARED_TARGET]++;
	happened[COMPARED_OFFER] += *first_offer != '\0';
}

static const char *view_of(struct traveler *t)
{
	sb_clear(&ui_of(t)->message);
	sb_clear(&ui_of(t)->notice);
	return journey_screen(&t->j);
}

static void reload_unchanged_file(struct traveler *t)
{
	if (t->j.has_quit || ui_of(t)->edits.problem ||
	    !(ui_command_named(ui_of(t), "reload")->modes & ui_mode(ui_of(t))))
		return;
	const char *before = view_of(t);

	journey_key(&t->j, 'r');
	require_same(t, "the reloaded view", view_of(t), before);
	happened[COMPARED_VIEW]++;
}

/* ---- journeys ---- */

/* Uses the open view's commands that no journey has used yet. Few journeys reach some views. */
static void try_unused_commands(struct traveler *t)
{
	for (const struct ui_command *c = ui_commands; c->name; c++) {
		if (t->j.has_quit || ui_of(t)->open == VIEW_NONE)
			return;
		if (c->modes != ui_mode(ui_of(t)) || drawn[c - ui_commands])
			continue;
		make_gesture(t, c);
		check_screen_and_files(t);
	}
}

static void take_turn(struct traveler *t)
{
	const uint32_t lot = rng_below(&t->r, 100);

	if (t->j.has_quit || lot < 4) {
		restart_and_resume(t);
	} else if (lot < 9) {
		change_file(t);
	} else if (lot < 15) {
		undo_and_redo(t);
	} else if (lot < 24) {
		go_to_grid(t);
		make_named_gesture(t, lot < 21 ? "save" : "copy");
	} else if (lot < 40) {
		edit_or_kill(t);
	} else if (lot < 48 && ui_of(t)->m->nlesson) {
		try_an_idea_in_class(t);
	} else if (lot >= 97) {
		select_at_every_size(t);
	} else if (lot >= 89) {
		reload_unchanged_file(t);
	} else {
		make_gesture(t, draw_command(t));
	}
	check_screen_and_files(t);
}

static void travel(uint64_t seed)
{
	static const char *const kinds[] = {"topologies/exercises/*.yaml",
	                                    "topologies/lessons/*.yaml",
	                                    "tests/fixtures/companies/*.yaml",
	                                    "topologies/lessons/*.yaml",
	                                    "topologies/demo.yaml",
	                                    "tests/fixtures/uneven/*.yaml",
	                                    "tests/fixtures/inventories/*.yaml",
	                                    "topologies/hybrid.yaml"};
	struct traveler t = {.r = rng_seeded(seed), .compared = ""};
	CLEANUP(source_release) struct source file = {0};
	const char *why;
	glob_t found;

	assert_int_equal(glob(kinds[seed % COUNT_OF(kinds)], 0, NULL, &found), 0);
	assert_true(
		source_read(&file, found.gl_pathv[rng_below(&t.r, (uint32_t)found.gl_pathc)], &why));
	const bool is_included = strstr(file.name, "companies") && rng_percent(&t.r, 50);

	t.original = t.on_disk = file.text;
	journey_begin(&t.j, file.text, is_included);
	sb_addf(&t.j.story, "seed %llu, %s: ", (unsigned long long)seed, file.name);
	for (int i = 0; i < GESTURES; i++) {
		take_turn(&t);
		try_unused_commands(&t);
	}
	journey_end(&t.j);
	globfree(&found);
}

static void random_journeys__keep_screen_files_and_journal_in_agreement(void **state)
{
	const uint32_t cases = MAX(random_cases(150), sampled_percent() < 5 ? 4 : 10);

	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + cases; seed < end; seed++)
		travel(seed);
	for (int i = 0; i < HAPPENINGS && !cases_are_overridden(); i++)
		if (happened[i] < cases / 5)
			fail_msg("only %u %s in %u journeys", happened[i], happening_names[i], cases);
	for (const struct ui_command *c = ui_commands; c->name && !cases_are_overridden(); c++)
		if (!drawn[c - ui_commands])
			fail_msg("no journey has used the command '%s'", c->name);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(random_journeys__keep_screen_files_and_journal_in_agreement),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
