/* progress - the progress line on the terminal */
#include "io/progress.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <termios.h>
#include <unistd.h>

#include "base/descriptor.h"
#include "yaml/source.h"

#define SHOW_AFTER 1000000 /* microseconds before the line appears */
#define SHOW_READING_AFTER 150000
#define UPDATE_INTERVAL 100000
#define CLEAR_LINE "\r\033[K"

/*
 * The line is written by a timer signal, so it also works during parsing and SQLite queries. Signal
 * handlers may only use async-signal-safe functions: no stdio and no allocation.
 */
static struct {
	struct work_limit *work_limit;              /* NULL if there is no line */
	double begun;              /* time from monotonic_now */
	volatile sig_atomic_t shown;
	memory_hook *hook;         /* the previous hook */
	const char *reading;       /* name of the file that is read, or NULL for other work */
	struct termios keys;       /* previous settings of the terminal */
} line;

struct short_text {
	char at[80];
	size_t len;
};

static void add_progress_text(struct short_text *t, const char *text)
{
	while (*text && t->len < sizeof(t->at))
		t->at[t->len++] = *text++;
}

static void add_number(struct short_text *t, uint64_t n)
{
	char digits[21] = "", *at = digits + sizeof(digits) - 1;

	do
		*--at = (char)('0' + n % 10);
	while (n /= 10);
	add_progress_text(t, at);
}

static void add_progress(struct short_text *t, const struct work_limit *w)
{
	if (line.reading) {
		uint64_t done = load_progress;

		add_progress_text(t, "reading ");
		add_progress_text(t, line.reading);
		add_progress_text(t, ", ");
		add_number(t, w->of && done < w->of ? 100 * done / w->of : 100);
		add_progress_text(t, " %  (Esc to cancel)");
		return;
	}
	add_progress_text(t, w->doing);
	if (w->of) {
		add_progress_text(t, ", ");
		add_number(t, w->done);
		add_progress_text(t, " of ");
		add_number(t, w->of);
	}
	add_progress_text(t, ", ");
	add_number(t, (uint64_t)(monotonic_now() - line.begun));
	if (w->deadline > 0) {
		add_progress_text(t, " of ");
		add_number(t, (uint64_t)(w->deadline - line.begun + 0.5));
	}
	add_progress_text(t, w->interrupted ? " s (Ctrl-C for the best result so far)" : " s");
}

static void restore_terminal(void)
{
	tcsetattr(STDIN_FILENO, TCSAFLUSH, &line.keys);
}

/* Returns whether Esc was pressed. More bytes at once are another key. */
static bool is_escape_typed(void)
{
	char bytes[64];

	return descriptor_wait_readable(STDIN_FILENO, 0, NULL) > 0 &&
	       read(STDIN_FILENO, bytes, sizeof(bytes)) == 1 && *bytes == 27;
}

#define STOPPED 130 /* same exit status as for Ctrl-C */

static void on_end(int sig)
{
	restore_terminal();
	raise(sig); /* the default action applies, because of SA_RESETHAND */
}

/* Writes the line. The cursor stays at its beginning, so that other output overwrites it. */
static void on_tick(int sig)
{
	static const char before[] = "\r", after[] = "\033[K\r";
	struct short_text t = {.len = 0};
	int error = errno;
	ssize_t written;

	(void)sig;
	if (line.reading && is_escape_typed()) {
		restore_terminal();
		if (write(STDERR_FILENO, CLEAR_LINE, sizeof(CLEAR_LINE) - 1) >= 0)
			_exit(STOPPED);
		_exit(STOPPED);
	}
	if (line.work_limit && line.work_limit->doing) {
		line.shown = 1;
		add_progress(&t, line.work_limit);
		written = write(STDERR_FILENO, before, sizeof(before) - 1);
		written += write(STDERR_FILENO, t.at, t.len < 79 ? t.len : 79);
		written += write(STDERR_FILENO, after, sizeof(after) - 1);
		(void)written;
	}
	errno = error;
}

static void set_timer(suseconds_t first, suseconds_t between)
{
	struct itimerval timer = {.it_value = {.tv_sec = first / 1000000, .tv_usec = first % 1000000},
	                          .it_interval.tv_usec = between};

	setitimer(ITIMER_REAL, &timer, NULL);
}

/* Removes the line before the message about missing memory. */
static void on_no_memory(size_t bytes)
{
	(void)bytes;
	if (line.shown && write(STDERR_FILENO, CLEAR_LINE, sizeof(CLEAR_LINE) - 1) < 0)
		return;
}

static void start_timer(struct work_limit *w, suseconds_t delay)
{
	struct sigaction act = {.sa_handler = on_tick, .sa_flags = SA_RESTART};

	sigemptyset(&act.sa_mask);
	sigaction(SIGALRM, &act, NULL);
	line.work_limit = w;
	line.hook = on_out_of_memory(on_no_memory);
	set_timer(delay, UPDATE_INTERVAL);
}

static bool has_terminal(void)
{
	const char *term = getenv("TERM");

	return isatty(STDERR_FILENO) && term && strcmp(term, "dumb") != 0;
}

bool progress_begin(struct work_limit *w, double begun)
{
	line.begun = begun;
	line.shown = 0;
	if (has_terminal())
		start_timer(w, SHOW_AFTER);
	return line.work_limit != NULL;
}

static const int ends[] = {SIGINT, SIGTERM, SIGHUP, SIGQUIT};

void progress_begin_reading(struct work_limit *w, const char *name, uint64_t size)
{
	if (!has_terminal() || tcgetattr(STDIN_FILENO, &line.keys) != 0)
		return;
	for (size_t i = 0; i < sizeof(ends) / sizeof(*ends); i++)
		sigaction(ends[i], &(struct sigaction){.sa_handler = on_end, .sa_flags = (int)SA_RESETHAND},
		          NULL);
	struct termios now = line.keys;
	now.c_lflag &= ~(tcflag_t)(ICANON | ECHO);
	now.c_cc[VMIN] = 0;
	now.c_cc[VTIME] = 0;
	tcsetattr(STDIN_FILENO, TCSANOW, &now);
	line.reading = name;
	line.shown = 0;
	w->of = size;
	w->doing = name;
	start_timer(w, SHOW_READING_AFTER);
}

void progress_hide(void)
{
	if (line.work_limit)
		line.work_limit->doing = NULL;
	if (line.shown)
		fputs(CLEAR_LINE, stderr);
	line.shown = 0;
}

void progress_end(void)
{
	progress_hide();
	if (!line.work_limit)
		return;
	set_timer(0, 0);
	line.work_limit = NULL;
	if (line.reading) {
		restore_terminal();
		for (size_t i = 0; i < sizeof(ends) / sizeof(*ends); i++)
			signal(ends[i], SIG_DFL);
	}
	line.reading = NULL;
	on_out_of_memory(line.hook);
}
