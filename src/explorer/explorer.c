/* explorer - runs the explorer on files, a lesson or a saved session */
#include "explorer/explorer.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/path.h"
#include "base/shell_words.h"
#include "base/text.h"
#include "explorer/edit_effects_p.h"
#include "explorer/explorer_model_p.h"
#include "explorer/effects_p.h"
#include "explorer/file_watch_p.h"
#include "explorer/open_saved_session_p.h"
#include "explorer/reload_p.h"
#include "explorer/user_preferences.h"
#include "input/command_input.h"
#include "input/read_files.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/progress.h"
#include "io/text_output.h"
#include "io/user_files.h"
#include "live/secrets.h"
#include "loader/builtin_systems.h"
#include "session/session_recorder.h"
#include "sql/journal/saved_file.h"
#include "input/sql/open_journal.h"
#include "term/plain_mode.h"
#include "term/term.h"
#include "ui/lesson_score.h"

#define NO_EXPLORER \
	"this build has no explorer (install libncurses-dev or ncurses-devel, and build it again with " \
	"make or pip)"

#ifdef NOTUI

#define HAS_EXPLORER false

static int no_explorer(void)
{
	return report_argument_error(NO_EXPLORER "; without it, use: faultline whatif FILE ACTIONS");
}

int explorer_replay(const struct input_request *in, const struct explorer_options *set)
{
	(void)in, (void)set;
	return no_explorer();
}

int explorer_run_files(const struct input_request *in, const struct explorer_options *set,
                       const struct files *files, struct import_poller *poller)
{
	(void)in, (void)set, (void)files, (void)poller;
	return no_explorer();
}

int explorer_run_lesson(const struct input_request *in, const struct explorer_options *set,
                        struct command_input *s)
{
	(void)in, (void)set;
	command_input_release(s);
	return no_explorer();
}

#else

#define HAS_EXPLORER true

/* ---- messages ---- */

/* Prints how to continue with a real cluster, for a person at a terminal. */
static void print_next_step(const struct explorer_session *s)
{
	const char *name = s->current->subject.source.name;

	if (isatty(STDOUT_FILENO) &&
	    (!strcmp(name, embedded_demo.name) || !strcmp(name, embedded_shop.name)))
		puts("This was an example. Your own cluster: faultline connect kafka HOST:PORT\n"
		     "'faultline connect --help' lists the other systems.");
}

/* Prints how to return to this state, after the explorer has closed. */
static void print_return_command(const struct explorer_session *s, bool is_saved)
{
	int64_t id = is_saved && s->current->recorder ? session_recorder_id(s->current->recorder) : 0;
	CLEANUP(sb_release) struct strbuf line = {0};

	/* nothing to return to, or the temporary files are deleted */
	if (s->poller || !s->reloads)
		return;
	if (state_position(s->current->subject.state) <= count_as_found_steps(s->current) &&
	    !ui_count_unsaved_edits(s->current->ui))
		return;
	if (id)
		sb_addf(&line, "saved as session %lld (faultline replay %lld)", (long long)id, (long long)id);
	label_changed_files(s);
	if (!ui_differs_from_files(s->current->ui)) {
		sb_add(&line, id ? ": " : "");
		sb_add_state_command(&line, s->current->ui);
	}
	if (line.len)
		fprintf(text_output(), "%s\n", sb_text(&line));
}

/* ---- running ---- */

static enum theme_choice chosen_theme(const struct explorer_options *set)
{
	return set->theme ? (enum theme_choice)(set->theme - 1) : CHOICE_AUTO;
}

static enum theme terminal_theme(enum theme_choice choice)
{
	bool light = choice == CHOICE_LIGHT ||
	             (choice != CHOICE_DARK && term_guess_theme() == THEME_LIGHT);

	return theme_on(choice == CHOICE_CONTRAST ? THEME_CONTRAST_DARK : THEME_DARK, light);
}

/* Returns WHEN_NEVER if the user's environment disables colors, or else the value of --color. */
static int color_choice_of(const struct input_request *in)
{
	return color_wanted(in->output.color, stdout) ? in->output.color : WHEN_NEVER;
}

/* Opens the second terminal of --projector. Returns false after a message if that fails. */
static bool open_projector(const struct explorer_session *s, struct projector **ret)
{
	const char *why;

	if (!s->set.projector)
		return true;
	*ret = projector_open(s->set.projector,
	                      &(struct projector_look){.ascii = s->ascii,
	                                               .mono = color_choice_of(s->in) == WHEN_NEVER,
	                                               .theme = terminal_theme(chosen_theme(&s->set))},
	                      &why);
	if (!*ret)
		report_argument_error("can't use terminal '%s': %s", s->set.projector, why);
	return *ret;
}

/* Writes what the journal still lacks. Returns false after a note if that fails. */
static bool finish_journal(const struct explorer_session *s)
{
	struct session_recorder *recorder = s->current->recorder;

	if (!recorder || session_recorder_leave(recorder, s->current->subject.model, s->current->ui))
		return true;
	const size_t nsteps = session_recorder_count_unwritten(recorder);

	if (nsteps && !ui_edits(s->current->ui)->groups.len)
		print_note("%zu %s not saved: %s", nsteps, nsteps == 1 ? "step was" : "steps were",
		           journal_why(s->journal));
	else
		print_note("the last changes to this session were not saved: %s", journal_why(s->journal));
	return false;
}

static enum ui_effect run_effect_for_terminal(void *with, enum ui_effect effect, struct ui **ret_ui)
{
	struct explorer_session *s = with;

	effect = explorer_run_effect(s, effect);
	*ret_ui = s->current->ui;
	return effect;
}

static bool follow_files_for_terminal(void *with, struct ui **ret_ui)
{
	struct explorer_session *s = with;
	const bool has_changed = explorer_reload_if_changed(s);

	*ret_ui = s->current->ui;
	return has_changed;
}

static int run_screen(struct explorer_session *s)
{
	static const enum color_choice colors[] = {
		[WHEN_AUTO] = COLOR_AUTO, [WHEN_ALWAYS] = COLOR_ALWAYS, [WHEN_NEVER] = COLOR_NEVER,
	};
	/* the theme of the command line, or else of the user's preferences */
	bool prefers = !s->set.theme && s->own.wants.theme >= 0;
	enum theme_choice theme = prefers ? (enum theme_choice)s->own.wants.theme :
	                                    chosen_theme(&s->set);
	CLEANUP(sb_release) struct strbuf problem = {0};
	int status = EXIT_USAGE;

	sb_add_preferences_errors(&problem, &s->own);
	if (problem.len)
		show_clean_notice(s->current->ui, sb_text(&problem));

	s->theme = terminal_theme(theme);
	struct term_options options = {
		.mouse = !s->set.no_mouse,
		.ascii = s->ascii,
		.theme = s->theme,
		.own = &s->own.wants.paints,
		.color = theme == CHOICE_MONO ? COLOR_NEVER : colors[color_choice_of(s->in)],
		.ask_theme = theme == CHOICE_AUTO || theme == CHOICE_CONTRAST,
		.run_effect = run_effect_for_terminal,
		.follow = s->reloads ? follow_files_for_terminal : NULL,
		.with = s,
	};
	progress_end();
	if (s->set.plain)
		status = plain_run(s->current->ui, &options);
	else if (open_projector(s, &options.projector))
		status = term_run(s->current->ui, &options);
	projector_close(options.projector);

	const bool is_saved = finish_journal(s);

	term_end_if_signaled();
	if (status == EXIT_OK) {
		sb_add_lesson_score(&s->scores, s->current->ui);
		fputs(sb_text(&s->scores), text_output());
		print_next_step(s);
		print_return_command(s, is_saved);
	}
	sb_release(&s->scores);
	explorer_model_free(s->current);
	user_preferences_release(&s->own);
	journal_close(s->journal);
	return status;
}

static struct explorer_session new_session(const struct input_request *in,
                                           const struct explorer_options *set,
                                           struct explorer_model *w)
{
	return (struct explorer_session){.in = in,
	                                 .set = *set,
	                                 .current = w,
	                                 .stamp = w ? stamp_when_read(w) : 0,
	                                 .editor = explorer_editor,
	                                 .ascii = set->ascii || !term_has_marks()};
}

/* ---- explore ---- */

static int explore(const struct input_request *in, const struct explorer_options *set,
                   struct explorer_model *w, struct import_poller *poller)
{
	bool walks = in->input.scenario && !in->input.after;
	struct explorer_session s = new_session(in, set, w);
	CLEANUP(sb_release) struct strbuf problem = {0};
	const char *why = NULL;

	s.reloads = true;
	s.poller = poller;
	if (set->every)
		duration_parse(set->every, &s.every, &why);
	user_preferences_read(&s.own);
	CLEANUP(free_pointer) char *path =
		set->no_journal ? NULL : user_journal_path(set->journal, &why);
	s.journal = path ? journal_open(path, JOURNAL_WRITE) : NULL;
	w->file = saved_file_from_source(&w->subject.source, &w->subject.arena);
	explorer_model_begin(&s, w, walks ? w->subject.steps.len : 0);
	if (set->present)
		ui_begin_presentation(w->ui);
	offer_unsaved_edits(&s);
	if (walks)
		ui_play_scenario(w->ui, in->input.scenario);
	else
		show_as_found_notice(w);
	if (s.journal && state_position(w->subject.state) > count_as_found_steps(w))
		session_recorder_begin(w->recorder, w->subject.state);
	if (s.journal && journal_error(s.journal) != JOURNAL_FINE) {
		sb_addf(&problem, "%s%s", journal_why(s.journal), journal_retry(s.journal));
		why = sb_text(&problem);
	}
	if (why)
		show_clean_notice(w->ui, why);
	return run_screen(&s);
}

int explorer_run_lesson(const struct input_request *in, const struct explorer_options *set,
                        struct command_input *subject)
{
	struct explorer_model *w = xcalloc(1, sizeof(*w));

	w->subject = *subject;
	struct explorer_session s = new_session(in, set, w);

	user_preferences_read(&s.own);
	explorer_model_begin(&s, w, 0);
	if (!in->input.after)
		ui_open_lesson(w->ui, NULL);
	if (set->present)
		ui_begin_presentation(w->ui);
	return run_screen(&s);
}

/* After a file was read from a pipe, keys come from the terminal that shows the screen. */
static int take_keys_from_terminal(void)
{
	const char *name = ttyname(STDOUT_FILENO);
	const int fd = name ? open(name, O_RDWR | O_NOCTTY | O_CLOEXEC) : -1;
	const bool ok = fd >= 0 && dup2(fd, STDIN_FILENO) >= 0;
	const char *why = strerror(errno);

	if (fd > STDIN_FILENO)
		close(fd);
	return ok ? EXIT_OK : report_argument_error("can't read keys from the terminal: %s", why);
}

#define LARGE ((off_t)4 << 20) /* bytes; reading a larger file takes noticeable time */

/* Shows the progress of reading a large file, until the explorer opens. */
static void show_reading(const char *path)
{
	static struct work_limit reading;
	static char name[40];
	CLEANUP(sb_release) struct strbuf clean = {0};
	struct stat st;

	if (!path || !strcmp(path, "-") || stat(path, &st) != 0 || st.st_size < LARGE)
		return;
	path = path_file_name(path);
	sb_add_clean(&clean, path, strlen(path));
	snprintf(name, sizeof(name), "%.*s", (int)text_fit(sb_text(&clean), 39), sb_text(&clean));
	progress_begin_reading(&reading, name, (uint64_t)st.st_size);
}

int explorer_run_files(const struct input_request *in, const struct explorer_options *set,
                       const struct files *files, struct import_poller *poller)
{
	struct explorer_model *w = xcalloc(1, sizeof(*w));
	struct explorer_options unsaved = *set;

	explorer_keep_files(w, files);
	show_reading(files->n ? *files->paths : NULL);
	int status = command_input_open(&w->subject, in, &w->files);
	if (status == EXIT_OK && !set->plain && !isatty(STDIN_FILENO))
		status = take_keys_from_terminal();
	if (status == EXIT_OK)
		status = command_input_plan(&w->subject, in, NULL, 0);
	if (status == EXIT_OK) {
		if (!in->input.scenario)
			as_found_prepend(&w->subject.steps, as_found_scenario(w->subject.model));
		/* otherwise each change would start a new saved session */
		unsaved.no_journal |= poller != NULL;
		return explore(in, &unsaved, w, poller);
	}
	progress_end();
	explorer_model_free(w);
	return status;
}

/* ---- replay ---- */

int explorer_replay(const struct input_request *in, const struct explorer_options *set)
{
	struct explorer_session s = new_session(in, set, NULL);
	CLEANUP(sb_release) struct strbuf why = {0};
	int64_t id;
	int status;

	s.journal = journal_open_required(set->journal, JOURNAL_WRITE, &status);
	if (s.journal)
		status = journal_find_session(s.journal, in->words[0], &id);
	if (status == EXIT_OK) {
		user_preferences_read(&s.own);
		s.current = xcalloc(1, sizeof(*s.current));
		s.reloads = true;
		if (open_saved_session(&s, &s.current, id, AT_FIRST_STEP, &why))
			return run_screen(&s);
		status = report_argument_error("%s", sb_text(&why));
		explorer_model_free(s.current);
		user_preferences_release(&s.own);
	}
	journal_close(s.journal);
	return status;
}

#endif

/* ---- whether there is a screen ---- */

/* Returns why the explorer can't be opened, in words that a command can follow, or NULL. */
static const char *why_no_screen(const struct input_request *in)
{
	bool reads_pipe = false;

	ARRAY_EACH(word, in->words, in->nwords)
		reads_pipe |= !strcmp(*word, "-");
	if (hook_is_pre_commit())
		return "the explorer can't run in a hook;";
	if (!HAS_EXPLORER)
		return NO_EXPLORER "; without it,";
	if ((!isatty(STDIN_FILENO) && !reads_pipe) || !isatty(STDOUT_FILENO))
		return "the explorer needs a terminal; without one,";
	return NULL;
}

int explorer_require_terminal(const struct input_request *in, const char *instead,
                              const char *otherwise)
{
	const char *why = why_no_screen(in);
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) word_list words = {0};
	CLEANUP(sb_release) struct strbuf line = {0};

	if (!why)
		return EXIT_OK;
	const size_t nbefore = MIN(in->nbefore, in->nwords);

	sb_add_without_secrets(&arena, NULL, in->words, nbefore, &words);
	if (nbefore < in->nwords) {
		vec_push(&words, "--");
		sb_add_without_secrets(&arena, NULL, in->words + nbefore, in->nwords - nbefore, &words);
	}
	vec_push(&words, NULL);
	sb_add_shell_words(&line, words.at);
	return report_argument_error("%s use: faultline %s %s", why, instead,
	                             in->nwords ? sb_text(&line) : otherwise);
}
