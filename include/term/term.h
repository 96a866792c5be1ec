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
	 * Opens the file or session that the user has chosen (see UI_OPEN). Returns the ui to continue
	 * with, or NULL after showing a notice in this one. The pointer may be NULL.
	 */
	struct ui *(*open)(void *with, struct ui *ui);
	/* Like `open`, for reading the current file again. */
	struct ui *(*reload)(void *with, struct ui *ui);
	/* Like `open`, for UI_EDIT and UI_SAVE. */
	struct ui *(*edit)(void *with, struct ui *ui);
	struct ui *(*save)(void *with, struct ui *ui);
	/* Writes the screen to files and shows a notice about it. May be NULL. */
	void (*write_picture)(void *with, struct ui *ui);
	/*
	 * Called about once a second to check for changes. Returns the ui to continue with, which may
	 * be the same one, or NULL if there is nothing new to show. The pointer may be NULL.
	 */
	struct ui *(*follow)(void *with, struct ui *ui);
	void *with; /* the first argument of each callback */
};

/* Returns whether the locale uses UTF-8. setlocale must have been called. */
bool term_is_utf8(void);
/* Guesses the theme from the environment variable COLORFGBG. The default is dark. */
enum theme term_guess_theme(void);

/*
 * Runs the explorer until the user quits. The terminal is restored even after a crash. Returns an
 * exit status: 0, or 2 after an error message if the terminal can't show a screen.
 */
int term_run(struct ui *ui, const struct term_options *options);

#endif
