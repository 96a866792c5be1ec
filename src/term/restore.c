/*
 * restore - restores the terminal at the end, after a crash, and without memory. Signal handlers do
 * this too, so it only uses write(2) and tcsetattr.
 */
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/types.h>
#include <termios.h>
#include <unistd.h>

#include "base/mem.h"
#include "term/terminal_p.h"

#define PASTE_ON "\033[?2004h"
#define PASTE_OFF "\033[?2004l"
/* buttons, dragging and the wheel, for any number of columns */
#define MOUSE_ON "\033[?1000h\033[?1002h\033[?1006h"
#define MOUSE_OFF "\033[?1006l\033[?1003l\033[?1002l\033[?1000l"

static struct termios saved_termios;
static bool has_saved_termios;
static char restore_sequence[256];
static size_t restore_sequence_len;
static bool mouse_is_on;

static const int crash_signals[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, SIGSYS};
#define N_CRASH_SIGNALS (COUNT_OF(crash_signals))
static struct sigaction old_actions[N_CRASH_SIGNALS];

static void add_to_restore_sequence(const char *text, size_t len)
{
	if (restore_sequence_len + len > sizeof(restore_sequence))
		return;
	memcpy(restore_sequence + restore_sequence_len, text, len);
	restore_sequence_len += len;
}

void restore_prepare(void)
{
	static const char *const capabilities[] = {"sgr0", "cnorm", "rmkx", "rmcup"};

	has_saved_termios = tcgetattr(STDIN_FILENO, &saved_termios) == 0;
	restore_sequence_len = 0;
	add_to_restore_sequence(PASTE_OFF, strlen(PASTE_OFF));
	add_to_restore_sequence(MOUSE_OFF, strlen(MOUSE_OFF));
	for (size_t i = 0; i < COUNT_OF(capabilities); i++) {
		const char *text = terminal_string(capabilities[i]);

		/* without padding instructions such as "$<5>" */
		while (text && *text) {
			size_t len = strcspn(text, "$");
			const char *end = text[len] ? strchr(text + len, '>') : NULL;

			add_to_restore_sequence(text, len);
			text = end ? end + 1 : text + len + (text[len] != '\0');
		}
	}
}

void terminal_write(const char *text, size_t len)
{
	while (len) {
		ssize_t n = write(STDOUT_FILENO, text, len);

		if (n <= 0)
			return;
		text += n;
		len -= (size_t)n;
	}
}

/* The settings come first, because the write waits if nobody reads the terminal. */
void restore_terminal(void)
{
	if (has_saved_termios)
		tcsetattr(STDIN_FILENO, TCSANOW, &saved_termios);
	terminal_write(restore_sequence, restore_sequence_len);
}

static void on_no_memory(size_t bytes)
{
	(void)bytes;
	restore_terminal();
}

/* Raises the signal again without the handler, so that the parent process sees it. */
static void on_crash(int sig)
{
	if (sig == SIGSEGV && errno == ENOMEM) /* curses doesn't check all of its allocations */
		out_of_memory(0);
	restore_terminal();
	for (size_t i = 0; i < N_CRASH_SIGNALS; i++)
		if (crash_signals[i] == sig)
			sigaction(sig, &old_actions[i], NULL);
	raise(sig);
}

static bool guarded;

/* Curses calls exit() if it has no memory. Nothing else does so while the screen is on. */
static void on_unexpected_exit(void)
{
	if (guarded)
		out_of_memory(0);
}

void restore_guard(void)
{
	static char stack[64 * 1024];
	stack_t ss = {.ss_sp = stack, .ss_size = sizeof(stack)};
	struct sigaction sa = {.sa_handler = on_crash, .sa_flags = SA_ONSTACK | SA_NODEFER};

	if (!guarded)
		atexit(on_unexpected_exit);
	guarded = true;
	on_out_of_memory(on_no_memory);
	sigaltstack(&ss, NULL);
	sigemptyset(&sa.sa_mask);
	for (size_t i = 0; i < N_CRASH_SIGNALS; i++)
		sigaction(crash_signals[i], &sa, &old_actions[i]);
}

void restore_unguard(void)
{
	guarded = false;
	on_out_of_memory(NULL);
	for (size_t i = 0; i < N_CRASH_SIGNALS; i++)
		sigaction(crash_signals[i], &old_actions[i], NULL);
}

void restore_enable_modes(bool mouse)
{
	terminal_write(PASTE_ON, strlen(PASTE_ON));
	mouse_is_on = mouse;
	if (mouse)
		terminal_write(MOUSE_ON, strlen(MOUSE_ON));
}

void restore_disable_modes(void)
{
	if (mouse_is_on)
		terminal_write(MOUSE_OFF, strlen(MOUSE_OFF));
	mouse_is_on = false;
	terminal_write(PASTE_OFF, strlen(PASTE_OFF));
}
