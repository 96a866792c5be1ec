/*
 * term - the explorer on a real terminal. This is the only layer that uses curses.
 *
 * term_run() is the event loop. It decodes input into events for ui_update(), shows the grid that
 * ui_view() draws, and calls ui_work() while no key waits. What keys mean is up to the ui, and
 * files are up to the callbacks in struct term_options. The terminal is restored on exit, even
 * after a crash.
 */
#ifndef TERM_TERM_H
#define TERM_TERM_H

#include <stdbool.h>

#include "ui/ui.h"
#include "ui/widget/theme.h"

enum color_choice { COLOR_AUTO, COLOR_NEVER, COLOR_ALWAYS };

/*
 * A second terminal that shows a presentation to the audience, given as a path such as /dev/pts/5.
 * projector_open returns NULL on failure and sets *ret_why.
 */
struct projector;
struct projector_look { bool ascii, mono; enum theme theme; };
struct projector *projector_open(const char *path, const struct projector_look *look,
                                 const char **ret_why);
void projector_close(struct projector *p);

struct term_options {
	struct projector *projector; /* or NULL */
	bool mouse;
	bool ascii;              /* same value as in ui_options */
	enum color_choice color; /* COLOR_AUTO uses the terminal's colors, unless NO_COLOR is set */
	enum theme theme;
	const struct own_paints *own; /* custom colors, or NULL for the theme's own */
	bool ask_theme; /* query the terminal's background color; `theme` is used until it answers */
	/*
	 * Carries out the effect of an event, and sets the ui to continue with. Returns what is left to
	 * do: UI_QUIT, UI_SUSPEND, UI_REPAINT, UI_COPY, or else UI_GO_ON.
	 */
	enum ui_effect (*run_effect)(void *with, enum ui_effect effect, struct ui **ret_ui);
	/*
	 * Called about once a second to check for changes. Sets the ui to continue with, and returns
	 * whether there is anything new to show. The pointer may be NULL.
	 */
	bool (*follow)(void *with, struct ui **ret_ui);
	void *with; /* the first argument of each callback */
};

/*
 * Returns whether the terminal can show marks such as ★: the locale uses UTF-8, and it isn't the
 * Linux console, whose usual fonts lack them. setlocale must have been called.
 */
bool term_has_marks(void);
/* Guesses the theme from the environment variable COLORFGBG. The default is dark. */
enum theme term_guess_theme(void);

/*
 * Runs the explorer until the user quits. The terminal is restored even after a crash. Returns an
 * exit status: 0, or 2 after an error message if the terminal can't show a screen.
 */
int term_run(struct ui *ui, const struct term_options *options);

/*
 * If a signal has ended term_run(), ends the program with it. Save everything first. A program that
 * is too busy to return from term_run() is ended after half a second.
 */
void term_end_if_signaled(void);

#endif
