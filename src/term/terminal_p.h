/*
 * terminal - detects the terminal and restores it. Separate from term_p.h, because terminfo's
 * <term.h> defines names that also occur in the model.
 */
#ifndef TERM_TERMINAL_P_H
#define TERM_TERMINAL_P_H

#include <signal.h>
#include <stdbool.h>
#include <stddef.h>

/* ---- terminal.c ---- */

/* Checks whether the terminal can show a screen, before curses changes it. */

/*
 * Initializes terminfo. Returns NULL, or the reason why no screen can be shown. If terminfo doesn't
 * know the terminal but it is compatible, sets TERM to xterm-256color and *ret_instead to true.
 */
const char *terminal_find(bool *ret_instead);
/*
 * Returns a terminfo capability, or NULL if the terminal doesn't have it. Valid until
 * terminal_forget.
 */
const char *terminal_string(const char *name);
/* Releases terminfo. Curses initializes its own copy. */
void terminal_forget(void);

/* ---- restore.c ---- */

/*
 * Saves the terminal's settings and the sequences that restore it. Must be called after
 * terminal_find and before curses starts.
 */
void restore_prepare(void);
/* Restores the terminal without curses. Signal handlers can call it. */
void restore_terminal(void);
/* Writes to the terminal directly, not through curses. Errors are ignored. */
void terminal_write(const char *text, size_t len);
/*
 * Install and remove the handlers that restore the terminal after a crash or an unexpected exit.
 * The signal handler has its own stack, because the crash may be a stack overflow.
 */
void restore_guard(void);
void restore_unguard(void);
/* Enable and disable features that curses doesn't support: bracketed paste and mouse reports. */
void restore_enable_modes(bool mouse);
void restore_disable_modes(void);

/* ---- end_signals.c: SIGTERM, SIGHUP, SIGINT and SIGQUIT ---- */

/* Catches the signals. Call it before curses starts, which would set its own handlers. */
void end_signals_catch(void);
bool end_signal_has_arrived(void);
/* Blocks the signals, and stores the mask from before. */
void end_signals_block(sigset_t *ret_before);
/* Notes that the main loop has restored the terminal in time, so that the program can save. */
void end_signals_release(void);

#endif
