#include "lib/harness.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <termios.h>
#include <time.h>
#include <unistd.h>
#include <vterm.h>

#include "base/mem.h"
#include "base/strbuf.h"
#include "base/text.h"

extern char **environ;

#define STOP_MS 5000
#define SLICE_MS 20 /* interval for checking whether the program has exited */
#define NO_PID ((pid_t)0)

struct harness {
	pid_t pid;      /* NO_PID after the process was reaped */
	int status;     /* from waitpid */
	int master;     /* our side of the pseudo-terminal */
	int slave;      /* the program's side, kept open to read its modes after the exit; -1 if closed */
	struct termios modes_before, modes_after;
	VTerm *vterm;
	VTermScreen *vscreen;
	int rows, cols;
	bool alternate, cursor_visible;
	VTermPos cursor;
	struct strbuf bytes;  /* all output */
	size_t shown;         /* how much of it the terminal has received */
	struct strbuf screen; /* buffer of harness_screen */
};

_Noreturn static void give_up(const char *what)
{
	perror(what);
	abort();
}

/* ---- the screen ---- */

static int on_property(VTermProp property, VTermValue *value, void *user)
{
	struct harness *h = user;

	if (property == VTERM_PROP_ALTSCREEN)
		h->alternate = value->boolean;
	else if (property == VTERM_PROP_CURSORVISIBLE)
		h->cursor_visible = value->boolean;
	return 1;
}

static int on_cursor(VTermPos now, VTermPos before, int visible, void *user)
{
	(void)before, (void)visible;
	((struct harness *)user)->cursor = now;
	return 1;
}

static void open_screen(struct harness *h)
{
	static const VTermScreenCallbacks callbacks = {.settermprop = on_property, .movecursor = on_cursor};

	h->vterm = vterm_new(h->rows, h->cols);
	vterm_set_utf8(h->vterm, 1);
	h->vscreen = vterm_obtain_screen(h->vterm);
	vterm_screen_set_callbacks(h->vscreen, &callbacks, h);
	vterm_screen_enable_altscreen(h->vscreen, 1);
	vterm_screen_reset(h->vscreen, 1);
	h->cursor_visible = true;
}

static void add_cell(struct strbuf *sb, const VTermScreenCell *cell)
{
	char utf8[4];

	if (!cell->chars[0])
		sb_addc(sb, ' ');
	for (int i = 0; i < VTERM_MAX_CHARS_PER_CELL && cell->chars[i]; i++)
		if (cell->chars[i] != (uint32_t)-1) /* the right half of a wide character */
			sb_addn(sb, utf8, utf8_put((int32_t)cell->chars[i], utf8));
}

const char *harness_screen(struct harness *h)
{
	struct strbuf row = {0};

	sb_clear(&h->screen);
	for (VTermPos at = {0, 0}; at.row < h->rows; at.row++) {
		size_t len;

		sb_clear(&row);
		for (at.col = 0; at.col < h->cols; at.col++) {
			VTermScreenCell cell;

			if (vterm_screen_get_cell(h->vscreen, at, &cell))
				add_cell(&row, &cell);
		}
		for (len = row.len; len && row.text[len - 1] == ' '; len--)
			;
		sb_addn(&h->screen, sb_text(&row), len);
		sb_addc(&h->screen, '\n');
	}
	sb_release(&row);
	return sb_text(&h->screen);
}

bool harness_on_alternate_screen(const struct harness *h)
{
	return h->alternate;
}

bool harness_cursor_visible(const struct harness *h)
{
	return h->cursor_visible;
}

void harness_cursor(const struct harness *h, int *ret_row, int *ret_col)
{
	*ret_row = h->cursor.row;
	*ret_col = h->cursor.col;
}

const char *harness_bytes(const struct harness *h, size_t *ret_len)
{
	*ret_len = h->bytes.len;
	return sb_text(&h->bytes);
}

/* ---- the program ---- */

static void drop_settings(void)
{
	for (char **at = environ; *at;)
		if (!strncmp(*at, "FAULTLINE_", strlen("FAULTLINE_"))) {
			char *name = xstrndup(*at, strcspn(*at, "="));

			unsetenv(name); /* removes the entry, so that the next one is at *at */
			free(name);
		} else {
			at++;
		}
}

static void pin_environment(const char *const env[])
{
	static const char *const dropped[] = {
		"LANG", "LANGUAGE", "LC_CTYPE", "LC_MESSAGES", "COLORTERM", "COLUMNS", "LINES", "NO_COLOR", "CLICOLOR",
		"CLICOLOR_FORCE", "TERM_PROGRAM", "TMUX", "STY", "PRE_COMMIT", "CI", "ENV", "TERMINFO",
	};

	for (size_t i = 0; i < sizeof dropped / sizeof *dropped; i++)
		unsetenv(dropped[i]);
	drop_settings();
	setenv("TERM", "xterm-256color", 1);
	setenv("LC_ALL", "C.UTF-8", 1);
	setenv("HOME", "/nonexistent", 1);
	setenv("PS1", "$ ", 1);
	setenv("FAULTLINE_JOURNAL", "/dev/null", 1);
	for (; env && *env; env++) {
		const char *equals = strchr(*env, '=');
		char *name = equals ? xstrndup(*env, (size_t)(equals - *env)) : xstrdup(*env);

		if (equals)
			setenv(name, equals + 1, 1);
		else
			unsetenv(name);
		free(name);
	}
}

_Noreturn static void become(const struct harness *h, const char *const env[], const char *const argv[])
{
	close(h->master);
	if (setsid() < 0 || ioctl(h->slave, TIOCSCTTY, 0) < 0)
		_exit(127);
	for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++)
		dup2(h->slave, fd);
	if (h->slave > STDERR_FILENO)
		close(h->slave);
	pin_environment(env);
	for (int s = 1; s < NSIG; s++)
		signal(s, SIG_DFL);
	execvp(argv[0], (char *const *)(uintptr_t)argv); /* execvp doesn't change the arguments */
	perror(argv[0]);
	_exit(127);
}

struct harness *harness_start_with(int rows, int cols, const char *const env[], const char *const argv[])
{
	struct harness *h = xcalloc(1, sizeof *h);
	struct winsize size = {.ws_row = (unsigned short)rows, .ws_col = (unsigned short)cols};

	h->rows = rows;
	h->cols = cols;
	h->master = posix_openpt(O_RDWR | O_NOCTTY);
	if (h->master < 0 || grantpt(h->master) < 0 || unlockpt(h->master) < 0)
		give_up("posix_openpt");
	h->slave = open(ptsname(h->master), O_RDWR | O_NOCTTY);
	if (h->slave < 0 || ioctl(h->slave, TIOCSWINSZ, &size) < 0)
		give_up("opening the pseudo-terminal");
	if (tcgetattr(h->slave, &h->modes_before) < 0 || fcntl(h->master, F_SETFL, O_NONBLOCK) < 0)
		give_up("pseudo-terminal");
	fcntl(h->master, F_SETFD, FD_CLOEXEC);
	open_screen(h);
	fflush(NULL);
	h->pid = fork();
	if (h->pid < 0)
		give_up("fork");
	if (h->pid == 0)
		become(h, env, argv);
	return h;
}

struct harness *harness_start(int rows, int cols, const char *const argv[])
{
	return harness_start_with(rows, cols, NULL, argv);
}

static bool ended(struct harness *h)
{
	if (h->pid != NO_PID && waitpid(h->pid, &h->status, WNOHANG) == h->pid)
		h->pid = NO_PID;
	return h->pid == NO_PID;
}

static void write_all(struct harness *h, const char *bytes, size_t len)
{
	while (len && h->slave >= 0) {
		ssize_t n = write(h->master, bytes, len);

		if (n > 0) {
			bytes += n;
			len -= (size_t)n;
		} else if (errno == EAGAIN && !ended(h)) {
			poll(&(struct pollfd){.fd = h->master, .events = POLLOUT}, 1, SLICE_MS);
		} else if (errno != EINTR) {
			return; /* the program has exited */
		}
	}
}

/* Sends the terminal's replies to the program, for example cursor position reports. */
static void answer(struct harness *h)
{
	char reply[256];
	size_t n;

	while ((n = vterm_output_read(h->vterm, reply, sizeof reply)))
		write_all(h, reply, n);
}

/* Returns the number of bytes at the end that begin a UTF-8 character without completing it. */
static size_t count_unfinished_bytes(const char *bytes, size_t len)
{
	/* the smallest first bytes of characters that are longer than 1, 2 and 3 bytes */
	static const unsigned char needs_more[] = {0xc0, 0xe0, 0xf0};

	for (size_t n = 1; n <= sizeof needs_more && n <= len; n++) {
		const unsigned char byte = (unsigned char)bytes[len - n];
		const bool is_continuation = (byte & 0xc0) == 0x80;

		if (!is_continuation)
			return byte >= needs_more[n - 1] ? n : 0;
	}
	return 0;
}

/* Passes new output to the terminal in whole characters, because libvterm garbles a split one. */
static void show_output(struct harness *h)
{
	const char *pending = h->bytes.text + h->shown;
	const size_t len = h->bytes.len - h->shown;
	const size_t whole = len - count_unfinished_bytes(pending, len);

	vterm_input_write(h->vterm, pending, whole);
	vterm_screen_flush_damage(h->vscreen);
	h->shown += whole;
}

/* Reads output that arrives within the timeout. Returns false at the end of the output. */
static bool take(struct harness *h, int timeout_ms)
{
	char chunk[4096];
	ssize_t n;

	if (poll(&(struct pollfd){.fd = h->master, .events = POLLIN}, 1, timeout_ms) <= 0)
		return true;
	n = read(h->master, chunk, sizeof chunk);
	if (n < 0)
		return errno == EAGAIN || errno == EINTR;
	if (n == 0)
		return false;
	sb_addn(&h->bytes, chunk, (size_t)n);
	show_output(h);
	answer(h);
	return true;
}

/*
 * After the program exited, saves the terminal modes, closes its side, and reads the remaining
 * output.
 */
static void close_slave(struct harness *h)
{
	if (h->slave < 0)
		return;
	if (tcgetattr(h->slave, &h->modes_after) < 0)
		give_up("tcgetattr");
	close(h->slave);
	h->slave = -1;
	while (take(h, STOP_MS))
		;
}

/* ---- waiting ---- */

static int64_t now_ms(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC, &t);
	return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

typedef bool wait_test(struct harness *h, const char *what);

static bool shows(struct harness *h, const char *text)
{
	return strstr(harness_screen(h), text) != NULL;
}

static bool shows_not(struct harness *h, const char *text)
{
	return !shows(h, text);
}

static bool wrote(struct harness *h, const char *bytes)
{
	return h->bytes.len && memmem(h->bytes.text, h->bytes.len, bytes, strlen(bytes));
}

static bool has_ended(struct harness *h, const char *unused)
{
	(void)unused;
	return h->slave < 0;
}

static bool wait_until(struct harness *h, wait_test *test, const char *what, int timeout_ms)
{
	int64_t deadline = now_ms() + timeout_ms;

	while (!test(h, what)) {
		if (h->slave < 0 || now_ms() >= deadline)
			return false;
		take(h, SLICE_MS);
		if (ended(h))
			close_slave(h);
	}
	return true;
}

bool harness_wait(struct harness *h, const char *text, int timeout_ms)
{
	return wait_until(h, shows, text, timeout_ms);
}

bool harness_wait_gone(struct harness *h, const char *text, int timeout_ms)
{
	return wait_until(h, shows_not, text, timeout_ms);
}

bool harness_wait_bytes(struct harness *h, const char *bytes, int timeout_ms)
{
	return wait_until(h, wrote, bytes, timeout_ms);
}

bool harness_wait_exit(struct harness *h, int timeout_ms)
{
	return wait_until(h, has_ended, NULL, timeout_ms);
}

/* Waits a moment for the input to arrive, then checks often, so that tests can continue quickly. */
bool harness_wait_read(struct harness *h, int timeout_ms)
{
	const struct timespec pause = {.tv_nsec = 100 * 1000};
	int64_t deadline = now_ms() + timeout_ms;
	int left = 0;

	nanosleep(&(struct timespec){.tv_nsec = 1000 * 1000}, NULL);
	while (ioctl(h->slave, FIONREAD, &left) == 0 && left) {
		if (ended(h) || now_ms() >= deadline)
			return false;
		take(h, 0);
		nanosleep(&pause, NULL);
	}
	return true;
}

bool harness_hang_up(struct harness *h, int timeout_ms)
{
	const struct timespec pause = {.tv_nsec = 10 * 1000000};

	close(h->slave);
	close(h->master);
	h->slave = h->master = -1;
	for (; timeout_ms > 0; timeout_ms -= 10) {
		if (waitpid(h->pid, &h->status, WNOHANG) == h->pid) {
			h->pid = NO_PID;
			return true;
		}
		nanosleep(&pause, NULL);
	}
	return false;
}

/* ---- input and signals ---- */

void harness_send(struct harness *h, const char *keys)
{
	write_all(h, keys, strlen(keys));
}

void harness_send_bytes(struct harness *h, const char *bytes, size_t len)
{
	write_all(h, bytes, len);
}

void harness_resize(struct harness *h, int rows, int cols)
{
	struct winsize size = {.ws_row = (unsigned short)rows, .ws_col = (unsigned short)cols};

	h->rows = rows;
	h->cols = cols;
	vterm_set_size(h->vterm, rows, cols);
	ioctl(h->master, TIOCSWINSZ, &size);
}

void harness_signal(struct harness *h, int signal)
{
	if (!ended(h))
		kill(-h->pid, signal);
}

bool harness_modes_restored(const struct harness *h)
{
	struct termios now = h->modes_after;
	const struct termios *before = &h->modes_before;

	if (h->slave >= 0 && tcgetattr(h->slave, &now) < 0)
		give_up("tcgetattr");
	return now.c_iflag == before->c_iflag && now.c_oflag == before->c_oflag && now.c_cflag == before->c_cflag &&
	       now.c_lflag == before->c_lflag && !memcmp(now.c_cc, before->c_cc, sizeof now.c_cc);
}

int harness_stop(struct harness *h)
{
	if (!harness_wait_exit(h, STOP_MS)) {
		kill(-h->pid, SIGKILL);
		waitpid(h->pid, &h->status, 0);
		h->pid = NO_PID;
		close_slave(h);
		return -1;
	}
	return WIFSIGNALED(h->status) ? 128 + WTERMSIG(h->status) : WEXITSTATUS(h->status);
}

void harness_free(struct harness *h)
{
	if (!h)
		return;
	if (!ended(h)) {
		kill(-h->pid, SIGKILL);
		waitpid(h->pid, &h->status, 0);
	}
	if (h->slave >= 0)
		close(h->slave);
	close(h->master);
	vterm_free(h->vterm);
	sb_release(&h->bytes);
	sb_release(&h->screen);
	free(h);
}
