/*
 * explore_command - `faultline explore` and `faultline replay`: the explorer, for a file or a saved
 * session
 */
#include "cli/commands/explore_command_p.h"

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
#include "cli/command_input_p.h"
#include "cli/command_p.h"
#include "cli/environment_p.h"
#include "cli/explore/edit_effects_p.h"
#include "cli/explore/explorer_model_p.h"
#include "cli/explore/open_other_p.h"
#include "cli/explore/open_saved_session_p.h"
#include "cli/explore/reload_p.h"
#include "cli/file_arguments_p.h"
#include "cli/manifest_nodes_p.h"
#include "cli/open_journal_p.h"
#include "cli/options_p.h"
#include "cli/read_files_p.h"
#include "cli/user_preferences_p.h"
#include "io/error_messages.h"
#include "io/output_file.h"
#include "io/progress.h"
#include "io/text_output.h"
#include "live/secrets.h"
#include "loader/builtin_systems.h"
#include "session/session_recorder.h"
#include "sql/journal/saved_file.h"
#include "term/plain_mode.h"
#include "term/term.h"
#include "ui/lesson_score.h"
#include "ui/widget/screen_recording.h"

#ifndef NOTUI
#include "term/term.h"
#endif

static const struct option_row explore_options[] = {
	OPTION_ROW('s', "scenario", OPTION_TEXT, scenario, .argument = "SCENARIO",
               .help = "step through this scenario from the file"),
	TOPOLOGY_ROW,
	NODES_ROW,
	OPTION_ROW(0, "present", OPTION_FLAG, present,
               .help = "presentation mode: slides for an audience"),
	SCREEN_ROWS,
	JOURNAL_ROWS,
	OPTION_ROW(0, "no-journal", OPTION_FLAG, no_journal, .help = "don't save this session"),
	OPTION_ROW(0, "plain", OPTION_FLAG, plain,
               .help = "line mode without a full-screen interface, for screen readers"),
	COMMON_ROWS(USES_AFTER | USES_LOAD | USES_ASSUME | USES_COLOR),
	OPTIONS_END,
};

static const struct option_row replay_options[] = {
	SCREEN_ROWS,
	JOURNAL_ROWS,
	COMMON_ROWS(USES_COLOR),
	OPTIONS_END,
};

#define NO_EXPLORER "this build has no explorer ('make all install' in the source installs one)"

#ifdef NOTUI

#define HAS_EXPLORER false

static int no_explorer(void)
{
	return report_argument_error(NO_EXPLORER "; without it, use: faultline whatif FILE ACTIONS");
}

static int run_replayer(const struct invocation *in)
{
	(void)in;
	return no_explorer();
}

int explore_files(const struct invocation *in, const struct files *files,
                  struct import_poller *poller)
{
	(void)in, (void)files, (void)poller;
	return no_explorer();
}

int explore_lesson(const struct invocation *in, struct command_input *s)
{
	(void)in;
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
	    (!strcmp(name, embedded_example.name) || !strcmp(name, embedded_shop.name)))
		puts("This was an example. Your own cluster: faultline connect kafka HOST:PORT\n"
		     "'faultline connect --help' lists the other systems.");
}

/* Prints how to return to this state, after the explorer has closed. */
static void print_return_command(const struct explorer_session *s)
{
	int64_t id = s->current->recorder ? session_recorder_id(s->current->recorder) : 0;
	CLEANUP(sb_release) struct strbuf line = {0};

	/* nothing to return to, or the temporary files are deleted */
	if (s->poller || !s->reloads)
		return;
	if (state_position(s->current->subject.state) <= count_as_found_steps(s->current) &&
	    !ui_count_unsaved_edits(s->current->ui))
		return;
	if (id)
		sb_addf(&line, "saved as session %lld (faultline replay %lld)", (long long)id, (long long)id);
	if (!ui_differs_from_files(s->current->ui)) {
		sb_add(&line, id ? ": " : "");
		sb_add_state_command(&line, s->current->ui);
	}
	if (line.len)
		fprintf(text_output(), "%s\n", sb_text(&line));
}

/* ---- saving the screen ---- */

enum { MAX_TITLE = 60, /* bytes of the title in a file name */ TRIES = 1000 };

/* Adds a title in lowercase. Everything except letters and digits becomes a single '-'. */
static void add_file_title(struct strbuf *sb, const char *title)
{
	int32_t cp;

	for (size_t len = strlen(title), n; len && sb->len < MAX_TITLE; title += n, len -= n) {
		n = utf8_next(title, len, &cp);
		if (cp >= 'A' && cp <= 'Z')
			sb_addc(sb, (char)(cp - 'A' + 'a'));
		else if ((cp >= 'a' && cp <= 'z') || (cp >= '0' && cp <= '9') ||
		         (cp > 0xbf && !cp_is_hostile(cp) && cp_cells(cp) > 0))
			sb_addn(sb, title, n);
		else if (sb->len && sb->text[sb->len - 1] != '-')
			sb_addc(sb, '-');
	}
	if (sb->len && sb->text[sb->len - 1] == '-')
		sb->text[--sb->len] = '\0';
	if (!sb->len)
		sb_add(sb, "screen");
}

/* Saves an image and a text in the current directory, under the first name that is free. */
static void write_both(const char *title, const struct strbuf *picture, const struct strbuf *text,
                       struct strbuf *message)
{
	CLEANUP(sb_release) struct strbuf name = {0}, svg = {0}, txt = {0};

	add_file_title(&name, title);
	errno = EEXIST;
	for (int i = 1; i <= TRIES && errno == EEXIST; i++) {
		char number[16] = "";

		if (i > 1)
			snprintf(number, sizeof(number), "-%d", i);
		sb_clear(&svg);
		sb_clear(&txt);
		sb_addf(&svg, "faultline-%s%s.svg", sb_text(&name), number);
		sb_addf(&txt, "faultline-%s%s.txt", sb_text(&name), number);
		if (!output_file_write_new(sb_text(&svg), picture))
			continue;
		if (output_file_write_new(sb_text(&txt), text)) {
			sb_addf(message, "Wrote %s and %s", sb_text(&svg), sb_text(&txt));
			return;
		}
		int error = errno;
		unlink(sb_text(&svg));
		errno = error;
	}
	sb_addf(message, "No picture written to the current directory: %s", strerror(errno));
}

/* Saves the screen, with a command line that reproduces the state. */
static void write_picture(void *with, struct ui *ui)
{
	struct explorer_session *s = with;
	const struct model *m = s->current->subject.model;
	CLEANUP(sb_release) struct strbuf said = {0}, text = {0}, picture = {0};
	struct screen_recording film = {
		.format = RECORDING_SVG, .theme = s->theme, .depth = DEPTH_256,
		.title = *m->title ? m->title : path_file_name(s->current->subject.source.name),
	};
	CLEANUP(grid_release) struct grid grid;

	grid_init(&grid, s->ascii);
	ui_view(ui, &grid);
	grid_print(&text, &grid, GRID_TEXT);
	sb_addc(&text, '\n');
	if (ui_differs_from_files(ui))
		sb_add_edit_lines(&text, ui);
	else
		sb_add_state_command(&text, ui);
	sb_addc(&text, '\n');
	screen_recording_add(&film, &grid, 0, NULL);
	screen_recording_end(&film, &picture);
	write_both(film.title, &picture, &text, &said);
	show_clean_notice(ui, sb_text(&said));
}

/* ---- running ---- */

static enum theme terminal_theme(enum theme_choice choice)
{
	bool light = choice == CHOICE_LIGHT ||
	             (choice != CHOICE_DARK && term_guess_theme() == THEME_LIGHT);

	return theme_on(choice == CHOICE_CONTRAST ? THEME_CONTRAST_DARK : THEME_DARK, light);
}

/* Returns WHEN_NEVER if the user's environment disables colors, or else the value of --color. */
static int color_choice_of(const struct options *set)
{
	return color_wanted(set->color, stdout) ? set->color : WHEN_NEVER;
}

/* Opens the second terminal of --projector. Returns false after a message if that fails. */
static bool open_projector(const struct explorer_session *s, struct projector **ret)
{
	const struct options *set = &s->in->set;
	const char *why;

	if (!set->projector)
		return true;
	*ret = projector_open(set->projector, &(struct projector_look){
		.ascii = s->ascii, .mono = color_choice_of(set) == WHEN_NEVER,
		.theme = terminal_theme(set->theme)}, &why);
	if (!*ret)
		report_argument_error("can't use terminal '%s': %s", set->projector, why);
	return *ret;
}

static int run_screen(struct explorer_session *s)
{
	static const enum color_choice colors[] = {
		[WHEN_AUTO] = COLOR_AUTO, [WHEN_ALWAYS] = COLOR_ALWAYS, [WHEN_NEVER] = COLOR_NEVER,
	};
	const struct options *set = &s->in->set;
	/* the theme of the command line, or else of the user's preferences */
	bool prefers = option_source(s->in, "theme") == SOURCE_NONE && s->own.wants.theme >= 0;
	enum theme_choice theme = (enum theme_choice)(prefers ? s->own.wants.theme : set->theme);
	CLEANUP(sb_release) struct strbuf problem = {0};
	int status = EXIT_USAGE;

	sb_add_preferences_errors(&problem, &s->own);
	if (problem.len)
		show_clean_notice(s->current->ui, sb_text(&problem));

	s->stamp = hash_modification_times(s->current);
	s->theme = terminal_theme(theme);
	struct term_options options = {
		.mouse = !set->no_mouse, .ascii = s->ascii, .theme = s->theme, .own = &s->own.wants.paints,
		.color = theme == CHOICE_MONO ? COLOR_NEVER : colors[color_choice_of(set)],
		.ask_theme = theme == CHOICE_AUTO || theme == CHOICE_CONTRAST,
		.open = explorer_open_other, .reload = explorer_reload, .write_picture = write_picture,
		.edit = explorer_edit, .save = explorer_save,
		.follow = s->reloads ? explorer_reload_if_changed : NULL, .with = s,
	};
	progress_end();
	signal(SIGXFSZ, SIG_IGN); /* a write beyond the limit then fails, which is reported */
	if (set->plain)
		status = plain_run(s->current->ui, &options);
	else if (open_projector(s, &options.projector))
		status = term_run(s->current->ui, &options);
	projector_close(options.projector);

	size_t unsaved = s->current->recorder ? session_recorder_end(s->current->recorder) : 0;
	if (unsaved)
		print_note("%zu %s not saved: %s", unsaved, unsaved == 1 ? "step was" : "steps were",
		           journal_why(s->journal));
	if (status == EXIT_OK) {
		sb_add_lesson_score(&s->scores, s->current->ui);
		fputs(sb_text(&s->scores), text_output());
		print_next_step(s);
		print_return_command(s);
	}
	sb_release(&s->scores);
	explorer_model_free(s->current);
	user_preferences_release(&s->own);
	journal_close(s->journal);
	return status;
}

static struct explorer_session new_session(const struct invocation *in, struct explorer_model *w)
{
	return (struct explorer_session){.in = in, .current = w, .editor = explorer_editor,
	                                 .ascii = in->set.ascii || !term_is_utf8()};
}

/* ---- explore ---- */

static int explore(const struct invocation *in, struct explorer_model *w,
                   struct import_poller *poller)
{
	bool walks = in->set.scenario && !in->set.after;
	struct explorer_session s = new_session(in, w);
	CLEANUP(sb_release) struct strbuf problem = {0};
	const char *why;

	s.reloads = true;
	s.poller = poller;
	if (in->set.every)
		duration_parse(in->set.every, &s.every, &why);
	user_preferences_read(&s.own);
	CLEANUP(free_pointer) char *path = find_journal_path(&in->set, &why);
	s.journal = path ? journal_open(path, JOURNAL_WRITE) : NULL;
	w->file = saved_file_from_source(&w->subject.source, &w->subject.arena);
	explorer_model_begin(&s, w, walks ? w->subject.steps.len : 0);
	if (in->set.present)
		ui_begin_presentation(w->ui);
	offer_unsaved_edits(&s);
	if (walks)
		ui_play_scenario(w->ui, in->set.scenario);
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

int explore_lesson(const struct invocation *in, struct command_input *subject)
{
	struct explorer_model *w = xcalloc(1, sizeof(*w));
	struct explorer_session s = new_session(in, w);

	w->subject = *subject;
	user_preferences_read(&s.own);
	explorer_model_begin(&s, w, 0);
	if (!in->set.after)
		ui_open_lesson(w->ui, NULL);
	if (in->set.present)
		ui_begin_presentation(w->ui);
	return run_screen(&s);
}

/* Actions, scenarios and scripts without a file are written for the other example. */
static bool opens_shop(const struct invocation *in, const struct files *files)
{
	return !files->n && !in->set.after && !in->set.scenario && isatty(STDIN_FILENO);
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

int explore_files(const struct invocation *in, const struct files *files,
                  struct import_poller *poller)
{
	struct explorer_model *w = xcalloc(1, sizeof(*w));
	struct invocation unsaved = *in;

	explorer_keep_files(w, files);
	show_reading(files->n ? *files->paths : NULL);
	int status = opens_shop(in, files) ?
	                 command_input_open_embedded(&w->subject, &in->set, &embedded_shop) :
	                 command_input_open(&w->subject, in, &w->files);
	if (status == EXIT_OK && !in->set.plain && !isatty(STDIN_FILENO))
		status = take_keys_from_terminal();
	if (status == EXIT_OK)
		status = command_input_plan(&w->subject, in, NULL, 0);
	if (status == EXIT_OK) {
		if (!in->set.scenario)
			prepend_as_found_scenario(&w->subject.steps, find_as_found_scenario(w->subject.model));
		/* otherwise each change would start a new saved session */
		unsaved.set.no_journal |= poller != NULL;
		return explore(&unsaved, w, poller);
	}
	progress_end();
	explorer_model_free(w);
	return status;
}

/* ---- replay ---- */

static int run_replayer(const struct invocation *in)
{
	struct explorer_session s = new_session(in, NULL);
	CLEANUP(sb_release) struct strbuf why = {0};
	int64_t id;
	int status;

	s.journal = open_needed_journal(in, JOURNAL_WRITE, &status);
	if (s.journal)
		status = find_session(s.journal, in->words[0], &id);
	if (status == EXIT_OK) {
		user_preferences_read(&s.own);
		s.current = xcalloc(1, sizeof(*s.current));
		if (open_saved_session(&s, &s.current, id, &why))
			return run_screen(&s);
		status = report_argument_error("%s", sb_text(&why));
		explorer_model_free(s.current);
		user_preferences_release(&s.own);
	}
	journal_close(s.journal);
	return status;
}

#endif

/* ---- checking the arguments ---- */

/* Returns why the explorer can't be opened, in words that a command can follow, or NULL. */
static const char *why_no_screen(const struct invocation *in)
{
	bool reads_pipe = false;

	ARRAY_EACH(word, in->words, in->nwords)
		reads_pipe |= !strcmp(*word, "-");
	if (in_pre_commit())
		return "the explorer can't run in a hook;";
	if (!HAS_EXPLORER)
		return NO_EXPLORER "; without it,";
	if ((!isatty(STDIN_FILENO) && !reads_pipe) || !isatty(STDOUT_FILENO))
		return "the explorer needs a terminal; without one,";
	return NULL;
}

int require_terminal(const struct invocation *in, const char *instead, const char *otherwise)
{
	const char *why = why_no_screen(in);
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) word_list words = {0};
	CLEANUP(sb_release) struct strbuf line = {0};

	if (!why)
		return EXIT_OK;
	sb_add_without_secrets(&arena, NULL, in->words, in->nwords, &words);
	vec_push(&words, NULL);
	sb_add_shell_words(&line, words.at);
	return report_argument_error("%s use: faultline %s %s", why, instead,
	                             in->nwords ? sb_text(&line) : otherwise);
}

static int run_explore(const struct invocation *in)
{
	int status = EXIT_OK;

	if (in->nwords > 1 && !is_export_file(in->words[0]))
		return report_argument_error(
			"the explorer takes one file; to check several, use: faultline check FILE...");
	/* reports a missing file before a missing terminal */
	for (size_t i = 0; i < in->nwords && status == EXIT_OK; i++)
		if (strcmp(in->words[i], "-") != 0 && access(in->words[i], R_OK) != 0)
			status = report_read_error(in->words[i], strerror(errno));
	if (status == EXIT_OK && !in->set.plain)
		status = require_terminal(in, "check", "FILE");
	return status == EXIT_OK ?
	           explore_files(in, &(struct files){in->words, in->nwords}, NULL) : status;
}

static int run_replay(const struct invocation *in)
{
	if (in->nwords != 1)
		return report_usage_error("missing session id or name; run 'faultline log' to list them");
	int status = require_terminal(in, "log", "FILE");
	return status == EXIT_OK ? run_replayer(in) : status;
}

const struct command explore_command = {
	.name = "explore",
	.topic = TOPIC_SESSIONS,
	.arguments = "[FILE...]",
	.summary = "open the interactive explorer",
	.examples = "  faultline explore cluster.yaml --after 'kill us-1'\n",
	.about =
		"Opens the explorer, where you fail domains and move replicas, with FILE or a built-in\n"
		"example. 'explore' can be omitted: 'faultline cluster.yaml'. Exports of a running\n"
		"cluster can be given instead: 'faultline topics.txt brokers.txt'. What was down in\n"
		"them, or in the scenario 'as-found', is down from the start; '--after heal' starts with\n"
		"everything up.\n",
	.options = explore_options,
	.unnamed = true,
	.allows_no_shards = true,
	.run = run_explore,
};

const struct command replay_command = {
	.name = "replay",
	.topic = TOPIC_SESSIONS,
	.arguments = "ID",
	.summary = "reopen a saved session at its first step",
	.examples = "  faultline replay 3\n",
	.about =
		"Opens a saved session at its first step; use ] and [ to step through it. Changes made to\n"
		"the file since then are reported. A new step starts a new session. ID is the session's\n"
		"number or name.\n",
	.options = replay_options,
	.run = run_replay,
};
