/* term - the main loop: passes terminal input to the ui, runs its effects, and shows its frames. */
#include <curses.h>
#include <errno.h>
#include <langinfo.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include "base/descriptor.h"
#include "base/work_limit.h"
#include "term/term_p.h"
#include "term/terminal_p.h"

/* ---- capabilities of the terminal ---- */

static const struct { const char *name; int32_t key; } names[] = {
	{"kcuu1", K_UP}, {"kcud1", K_DOWN}, {"kcub1", K_LEFT}, {"kcuf1", K_RIGHT}, {"khome", K_HOME},
	{"kend", K_END},
	{"kpp", K_PAGE_UP}, {"knp", K_PAGE_DOWN}, {"kdch1", K_DELETE}, {"kcbt", K_BACK_TAB},
	{"kent", K_ENTER},
	{"kri", K_PAGE_UP}, {"kind", K_PAGE_DOWN}, {"kLFT", K_WORD_LEFT}, {"kRIT", K_WORD_RIGHT},
	{"kHOM", K_HOME},
	{"kEND", K_END}, {"kPRV", K_PAGE_UP}, {"kNXT", K_PAGE_DOWN}, {"kDC", K_DELETE},
};
/*
 * Only sequences that start with ESC are used. Some old terminals send normal characters for keys.
 */
static const struct key_string *terminal_key_strings(size_t *ret_n)
{
	static char bytes[COUNT_OF(names)][16];
	static struct key_string keys[COUNT_OF(names)];
	size_t n = 0;

	for (size_t i = 0; i < COUNT_OF(names); i++) {
		const char *text = terminal_string(names[i].name);

		if (!text || text[0] != '\033' || !text[1] || strlen(text) >= sizeof(bytes[n]))
			continue;
		keys[n] = (struct key_string){strcpy(bytes[n], text), names[i].key};
		n++;
	}
	*ret_n = n;
	return keys;
}

/* Returns whether the terminal sends mouse reports in xterm's format. */
static bool terminal_has_mouse(void)
{
	const char *text = terminal_string("kmous");

	return text && (!strcmp(text, "\033[M") || !strcmp(text, "\033[<"));
}

#define BACKGROUND_QUERY "\033]11;?\a" /* queries the background color (xterm's OSC 11) */

#define STATUS_UNUSABLE 2

/* ---- environment ---- */

bool term_has_marks(void)
{
	const char *name = getenv("TERM");
	const bool is_console = name && !strncmp(name, "linux", strlen("linux"));

	return !strcmp(nl_langinfo(CODESET), "UTF-8") && !is_console;
}

/*
 * COLORFGBG has the text and background colors, such as "15;0". 7 and the bright colors are light.
 */
enum theme term_guess_theme(void)
{
	const char *set = getenv("COLORFGBG"), *last = set ? strrchr(set, ';') : NULL;
	int background = last ? atoi(last + 1) : 0;

	return background == 7 || background > 8 ? THEME_LIGHT : THEME_DARK;
}

/* ---- signals ---- */

static volatile sig_atomic_t suspend_requested, continued, resized;

static void on_signal(int sig)
{
	if (sig == SIGTSTP)
		suspend_requested = 1;
	else if (sig == SIGCONT)
		continued = 1;
	else
		resized = 1;
}

static const int caught[] = {SIGTSTP, SIGWINCH, SIGCONT};
/*
 * These signals are only delivered while waiting for input. Otherwise one could arrive between the
 * check of its flag and the wait.
 */
static void catch_signals(sigset_t *ret_waiting)
{
	struct sigaction action = {.sa_handler = on_signal};
	sigset_t blocked;

	sigemptyset(&action.sa_mask);
	sigemptyset(&blocked);
	for (size_t i = 0; i < COUNT_OF(caught); i++) {
		sigaction(caught[i], &action, NULL);
		if (caught[i] != SIGCONT)
			sigaddset(&blocked, caught[i]);
	}
	sigprocmask(SIG_BLOCK, &blocked, ret_waiting);
}

/* ---- switching the terminal to the explorer and back ---- */

static void leave_screen(void)
{
	restore_disable_modes();
	if (!isendwin()) /* it can end while it is suspended */
		endwin();
}

/* Suspends the whole process group, as Ctrl-Z does in other programs. */
static void suspend(void)
{
	struct sigaction stop = {.sa_handler = SIG_DFL}, was;
	sigset_t tstp;

	leave_screen();
	sigemptyset(&stop.sa_mask);
	sigemptyset(&tstp);
	sigaddset(&tstp, SIGTSTP);
	sigaction(SIGTSTP, &stop, &was);
	kill(0, SIGTSTP);
	sigprocmask(SIG_UNBLOCK, &tstp, NULL); /* the process stops here */
	sigprocmask(SIG_BLOCK, &tstp, NULL);
	sigaction(SIGTSTP, &was, NULL);
	suspend_requested = 0;
	continued = 1;
}

/* ---- events ---- */

static int64_t now_ms(void)
{
	return (int64_t)(1000 * monotonic_now());
}

struct terminal_session {
	struct ui *ui;
	const struct term_options *options;
	struct grid grid;
	struct terminal_input input;
	int64_t start_time;
	int64_t input_time, frame_time; /* time of the last input and of the last frame, in ms */
	int64_t follow_time;            /* time of the last call of options->follow, in ms */
	int64_t click_time;             /* time of the last click in ms, or 0, and its position */
	int click_x, click_y;
	int32_t last_key;
	int64_t key_handled_time; /* time in ms at which the ui had handled it */
	int repeats;              /* how often it was repeated quickly */
	int w, h;                 /* size of the terminal */
	sigset_t waiting;
	/* changed: an event has changed the screen */
	bool changed;
	bool awaits_background;
	bool quits;
	bool is_closed; /* the terminal is gone */
};

/* The Linux console would print string sequences that it doesn't support. */
static bool supports_strings(void)
{
	const char *name = getenv("TERM");

	return !name || strncmp(name, "linux", 5) != 0;
}

/*
 * Copies to the user's clipboard with OSC 52. Terminals that don't support it ignore the sequence.
 */
static void copy_state_command(struct ui *ui)
{
	CLEANUP(sb_release) struct strbuf text = {0}, sequence = {0};

	sb_add_state_command(&text, ui);
	if (!supports_strings()) {
		sb_add(&text, "   (this terminal has no clipboard)");
		ui_notice(ui, sb_text(&text));
		return;
	}
	sb_add(&sequence, "\033]52;c;");
	sb_add_base64(&sequence, sb_text(&text), text.len);
	sb_addc(&sequence, '\a');
	terminal_write(sb_text(&sequence), sequence.len);
}

static void run_effect(struct terminal_session *s, enum ui_effect effect)
{
	effect = s->options->run_effect(s->options->with, effect, &s->ui);
	if (effect == UI_QUIT)
		s->quits = true;
	else if (effect == UI_SUSPEND)
		suspend();
	else if (effect == UI_REPAINT)
		screen_repaint();
	else if (effect == UI_COPY)
		copy_state_command(s->ui);
}

#define DOUBLE_CLICK_MS 400 /* maximum time between the clicks of a double click */

/* A third click starts a new double click. */
static bool is_second_click(struct terminal_session *s, const struct event *ev)
{
	bool second = s->click_time && s->input_time - s->click_time < DOUBLE_CLICK_MS &&
	              ev->x == s->click_x && ev->y == s->click_y;

	s->click_time = second ? 0 : s->input_time;
	s->click_x = ev->x;
	s->click_y = ev->y;
	return second;
}

/* Held keys repeat at least every 100 ms. People rarely press a key that often. */
#define REPEAT_MS 120

/*
 * Returns whether a key is held down. This takes three in a row, because two can be pressed
 * quickly. The time for handling the previous one doesn't count.
 */
static bool is_held(struct terminal_session *s, int32_t key)
{
	bool soon = key == s->last_key && now_ms() - s->key_handled_time < REPEAT_MS;

	s->repeats = soon ? s->repeats + 1 : 0;
	s->last_key = key;
	return s->repeats > 1;
}

static void handle_event(struct terminal_session *s, struct event ev)
{
	if (s->quits)
		return;
	s->changed = true; /* so the main loop draws a frame */
	if (ev.kind == EVENT_CLICK)
		ev.twice = is_second_click(s, &ev);
	if (ev.kind == EVENT_KEY)
		ev.held = is_held(s, ev.key);
	run_effect(s, ui_update(s->ui, &ev));
	s->key_handled_time = now_ms();
}

#define MAX_INPUT 65536 /* maximum bytes to read before a frame is drawn */

/* Reads all available input, and handles or discards it. Returns false if there was none. */
static bool read_input(struct terminal_session *s, bool discard)
{
	static char bytes[MAX_INPUT];
	const char *at = bytes;
	size_t len = 0;
	struct event event;

	while (len < sizeof(bytes) && descriptor_wait_readable(STDIN_FILENO, 0, NULL) > 0) {
		ssize_t n = read(STDIN_FILENO, bytes + len, sizeof(bytes) - len);

		if (n <= 0) {
			s->is_closed = n == 0 || (errno != EINTR && errno != EAGAIN);
			break;
		}
		len += (size_t)n;
	}
	if (len)
		s->input_time = now_ms();
	while (input_next(&s->input, &at, bytes + len, &event))
		if (!discard)
			handle_event(s, event);
	if (s->awaits_background && s->input.background) {
		s->awaits_background = false;
		s->changed = true;
		bool light = s->input.background == BACKGROUND_LIGHT;
		screen_set_theme(theme_on(s->options->theme, light), true);
	}
	return len > 0;
}

/* Returns the ms until then, or -1 if nothing is awaited. */
static int64_t time_until(bool awaited, int64_t then)
{
	int64_t left = then - now_ms();

	return !awaited ? -1 : left > 0 ? left : 0;
}

/* Returns the ms until incomplete input counts as complete, or -1 if there is none. */
static int64_t time_until_input_expires(const struct terminal_session *s)
{
	int64_t patience = input_timeout(&s->input);

	return time_until(patience >= 0, s->input_time + patience);
}

/* ---- main loop ---- */

static bool get_window_size(struct winsize *ret)
{
	return ioctl(STDOUT_FILENO, TIOCGWINSZ, ret) == 0 && ret->ws_row && ret->ws_col;
}

/*
 * Curses reads these variables at the start and after each suspend. The limit saves memory if the
 * window is larger than the part that is used.
 */
static void set_size_variables(const struct winsize *ws)
{
	char text[16];

	snprintf(text, sizeof(text), "%d", MIN(ws->ws_row, UI_MAX_H));
	setenv("LINES", text, 1);
	snprintf(text, sizeof(text), "%d", MIN(ws->ws_col, UI_MAX_W));
	setenv("COLUMNS", text, 1);
}

static void follow_size(struct terminal_session *s)
{
	struct winsize ws;

	resized = 0;
	if (!get_window_size(&ws))
		ws = (struct winsize){.ws_row = (unsigned short)LINES,
		                      .ws_col = (unsigned short)COLS};
	if (MIN(ws.ws_row, UI_MAX_H) != LINES || MIN(ws.ws_col, UI_MAX_W) != COLS) {
		set_size_variables(&ws);
		resizeterm(MIN(ws.ws_row, UI_MAX_H), MIN(ws.ws_col, UI_MAX_W));
	}
	if (ws.ws_col != s->w || ws.ws_row != s->h) {
		run_effect(s, ui_update(s->ui, &(struct event){
			.kind = EVENT_RESIZE, .x = ws.ws_col, .y = ws.ws_row,
		}));
		s->changed = true; /* more rows may be visible now, which need work */
	}
	s->w = ws.ws_col;
	s->h = ws.ws_row;
}

/* Curses doesn't report every failed allocation, but sets errno. */
static void show_frame(struct terminal_session *s)
{
	s->changed = false;
	follow_size(s);
	ui_view(s->ui, &s->grid);
	errno = 0;
	screen_show(&s->grid);
	check_memory();
	if (s->options->projector && !projector_show(s->options->projector, s->ui))
		s->changed = true;
	s->frame_time = now_ms();
}

#define WORK_SLICE 1024        /* shards to visit at a time, which takes 1 to 2 ms */
#define WORK_BEFORE_FRAME_MS 6 /* so that a frame already has quick results */

/* The time limit starts when the key was read, so each key gets its frame equally fast. */
static bool work_before_frame(struct terminal_session *s)
{
	int64_t until = (s->changed ? s->input_time : now_ms()) + WORK_BEFORE_FRAME_MS;
	bool more;

	do
		more = (s->changed ? ui_work_urgently : ui_work)(s->ui, WORK_SLICE);
	while (more && now_ms() < until);
	return more;
}

/* Waits up to `ms` (-1: without a limit) for input, a signal, or the end of the terminal. */
static void wait_for_input(struct terminal_session *s, int64_t ms)
{
	sigset_t while_busy;

	end_signals_block(&while_busy);
	if (!end_signal_has_arrived() && descriptor_wait_readable(STDIN_FILENO, ms, &s->waiting) < 0)
		s->is_closed |= errno != EINTR;
	/* if input was available already, pending signals haven't been delivered */
	sigprocmask(SIG_SETMASK, &s->waiting, NULL);
	sigprocmask(SIG_SETMASK, &while_busy, NULL);
}

/* minimum time between frames that no key caused, for progress and while the window is resized */
#define FRAME_MS 50

static int64_t earlier_timeout(int64_t a, int64_t b)
{
	return a < 0 ? b : b < 0 || a < b ? a : b;
}

#define FOLLOW_MS 1000 /* time between calls of options->follow */

#define MAX_QUERY_WAIT_MS 100  /* maximum delay of the first frame, and of quitting */
/* a terminal that hasn't answered after this time doesn't support the query */
#define QUERY_TIMEOUT_MS 2000

/*
 * If the terminal's answer arrived after the program has ended, the shell would take it as typed
 * text.
 */
static void await_background(struct terminal_session *s)
{
	int64_t until = now_ms() + MAX_QUERY_WAIT_MS;

	while (s->awaits_background && !end_signal_has_arrived() && now_ms() < until &&
	       now_ms() < s->start_time + QUERY_TIMEOUT_MS) {
		wait_for_input(s, until - now_ms());
		if (!read_input(s, true))
			break;
	}
}

/* Stops a background job, with the SIGTTOU that it gets for this call, until `fg` or its end. */
static void wait_for_foreground(void)
{
	while (!end_signal_has_arrived() && tcdrain(STDOUT_FILENO) != 0 && errno == EINTR)
		continue;
}

/* Suspends the program if that was requested, and paints the screen again when it continues. */
static void follow_job_control(struct terminal_session *s)
{
	if (suspend_requested)
		suspend();
	if (continued)
		wait_for_foreground();
	if (continued && !end_signal_has_arrived()) {
		continued = 0;
		restore_enable_modes(s->input.mouse);
		screen_repaint();
		keypad(stdscr, TRUE); /* ncurses doesn't turn it on again */
		s->changed = true;
	}
}

static void run(struct terminal_session *s)
{
	bool more = work_before_frame(s), needs_frame = false;
	struct event expired;

	read_input(s, true); /* only keys pressed after the frame is visible count */
	show_frame(s);
	needs_frame = s->changed;
	while (!s->quits && !end_signal_has_arrived()) {
		int64_t ms = earlier_timeout(time_until(needs_frame, s->frame_time + FRAME_MS),
		                             time_until(s->options->follow, s->follow_time + FOLLOW_MS));

		wait_for_input(s, more ? 0 : earlier_timeout(ms, time_until_input_expires(s)));
		if (!read_input(s, false) && s->is_closed)
			break;
		if (time_until_input_expires(s) == 0 && input_expire(&s->input, &expired))
			handle_event(s, expired);
		follow_job_control(s);
		if (end_signal_has_arrived())
			break;
		if (s->options->follow && now_ms() >= s->follow_time + FOLLOW_MS) {
			s->changed |= s->options->follow(s->options->with, &s->ui);
			s->follow_time = now_ms();
		}
		needs_frame |= s->changed || resized || more;
		more = needs_frame && work_before_frame(s);
		if (s->changed ||
		    (needs_frame && (now_ms() >= s->frame_time + FRAME_MS || (!more && !resized)))) {
			show_frame(s);
			needs_frame = more || s->changed;
		}
	}
}

static void finish(struct terminal_session *s, SCREEN *screen)
{
	await_background(s);
	leave_screen();
	end_signals_release();
	restore_unguard();
	delscreen(screen);
	grid_release(&s->grid);
	input_release(&s->input);
	screen_release();
	sigprocmask(SIG_SETMASK, &s->waiting, NULL);
}

/*
 * The caller has set up restore_guard. Returns NULL if the terminal can't be opened, and leaves it
 * unchanged.
 */
static SCREEN *open_screen(void)
{
	struct winsize ws;
	SCREEN *screen = NULL;

	if (get_window_size(&ws))
		set_size_variables(&ws);
	errno = 0;
	for (int i = 0; !screen && i < 2; i++) { /* a lack of memory may be temporary */
		screen = newterm(NULL, stdout, stdin);
		if (!screen)
			check_memory();
	}
	return screen;
}

int term_run(struct ui *ui, const struct term_options *options)
{
	struct terminal_session s = {.ui = ui, .options = options};
	CLEANUP(free_pointer) char *was = xstrdup(getenv("TERM") ? getenv("TERM") : "");
	bool instead = false;

	end_signals_catch();
	restore_guard();
	const char *why = terminal_find(&instead);
	if (!why) {
		restore_prepare();
		s.input.strings = terminal_key_strings(&s.input.nstrings);
		s.input.mouse = options->mouse && terminal_has_mouse();
	}
	terminal_forget();
	SCREEN *screen = why ? NULL : open_screen();
	if (instead) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_addf(&text, "the terminal '%s' is not known here: taken for xterm-256color", was);
		ui_notice(ui, sb_text(&text));
	}
	if (!screen) {
		restore_unguard();
		fprintf(stderr, "faultline: %s; `faultline --plain` takes the same commands line by line\n",
		        why ? why : "the terminal can't be opened");
		return STATUS_UNUSABLE;
	}
	grid_init(&s.grid, options->ascii);
	catch_signals(&s.waiting);
	raw();
	noecho();
	nonl();
	keypad(stdscr, TRUE); /* makes the terminal send the key sequences in terminfo */
	typeahead(-1);
	curs_set(1);
	restore_enable_modes(s.input.mouse);
	screen_init(options);
	check_memory();
	s.start_time = now_ms();
	s.awaits_background = s.options->ask_theme && supports_strings();
	if (s.awaits_background)
		terminal_write(BACKGROUND_QUERY, strlen(BACKGROUND_QUERY));
	follow_size(&s);
	await_background(&s);
	if (s.awaits_background && !getenv("COLORFGBG")) /* only the basic colors are safe to use */
		screen_set_theme(s.options->theme, false);
	run(&s);
	finish(&s, screen);
	return 0;
}
