/* term - private parts of the terminal layer: input and output */
#ifndef TERM_TERM_P_H
#define TERM_TERM_P_H

#include <wchar.h>

#include "base/strbuf.h"
#include "term/term.h"
#include "ui/ui.h"

/* ---- terminal_input.c: parses terminal input into events ---- */

/*
 * The parser doesn't use curses or a clock, and doesn't read by itself.
 *
 * Special keys arrive as control sequences (ECMA-48). Terminals also send other sequences, such as
 * keys with modifiers, focus changes and replies. The parser follows each sequence to its end, like
 * a VT500, even if it arrives in several parts. Unknown sequences are ignored as a whole, so no
 * part of them is taken for keys.
 *
 *	struct terminal_input in = {.mouse = true};
 *	while (input_next(&in, &at, end, &event))    after each read
 *		handle(&event);
 *	while (nothing came for input_timeout(&in) ms)
 *		if (input_expire(&in, &event))
 *			handle(&event);
 */

/* A key sequence of this terminal from terminfo, in addition to the common ones. */
struct key_string { const char *bytes; int32_t key; };

/* The terminal's reply to the query for its background color. */
enum background { BACKGROUND_UNKNOWN, BACKGROUND_DARK, BACKGROUND_LIGHT };

#define SEQUENCE_MAX 64 /* stored bytes of a sequence; the rest is parsed but not stored */

struct terminal_input {
	const struct key_string *strings; /* not copied */
	size_t nstrings;
	bool mouse; /* mouse reports are enabled; otherwise they are ignored */
	enum background background;
	struct event event; /* the last complete event */
	bool has_event;     /* `event` hasn't been returned yet */
	mbstate_t partial;  /* state of an incomplete character */
	/* An incomplete sequence, from ESC on. `len` is 0 if there is none, and may be too large. */
	char sequence[SEQUENCE_MAX];
	size_t len;
	unsigned char previous;   /* the last byte of the sequence */
	bool alt;                 /* there was a second ESC before it */
	bool is_late;             /* its ESC was already taken for the Esc key */
	bool is_pasting;
	size_t end_matched;       /* matched bytes of the sequence that ends a paste */
	bool marks_pastes;        /* the terminal marks pastes (bracketed paste) */
	bool is_burst;            /* too much input at once to be typed */
	struct strbuf pasted;
};

/*
 * Reads up to the next event, and moves *at behind its last byte. Returns false if there is none.
 * The text of a paste is valid until the next call.
 */
bool input_next(struct terminal_input *in, const char **at, const char *end, struct event *ret);
/* Returns how many ms to wait for the rest of an incomplete sequence, or -1 if there is none. */
int input_timeout(const struct terminal_input *in);
/*
 * Ends an incomplete sequence whose rest didn't arrive in time. Returns whether it was an event.
 * Call it again while input_timeout returns the same time.
 */
bool input_expire(struct terminal_input *in, struct event *ret);
void input_release(struct terminal_input *in);

/* ---- screen.c: draws a grid with curses ---- */

/* Detects the available colors. Curses must be running. */
void screen_init(const struct term_options *options);
/*
 * Changes the theme from the next frame on. If the background is unknown, only the 8 basic colors
 * are used.
 */
void screen_set_theme(enum theme theme, bool background_known);
/* Draws the grid and places the cursor. Only changes are sent to the terminal. */
void screen_show(const struct grid *g);
/* Makes the next screen_show() redraw the whole terminal. */
void screen_repaint(void);
void screen_release(void);

/* ---- projector.c ---- */

/* The second terminal shows the slides to the audience. The first one keeps the keys and notes. */

/*
 * Draws the current slide. Returns false if the terminal was closed and a notice about it was
 * shown.
 */
bool projector_show(struct projector *p, struct ui *ui);

#endif
