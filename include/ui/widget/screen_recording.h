/*
 * screen_recording - exports screens as an SVG image, an animated SVG, or a recording for
 * asciinema. The output is deterministic.
 *
 *	struct screen_recording r = {.format = RECORDING_CAST, .title = "Shop"};
 *	screen_recording_add(&r, &grid, 3000, "kill eu-1");
 *	screen_recording_end(&r, &text);
 */
#ifndef UI_WIDGET_SCREEN_RECORDING_H
#define UI_WIDGET_SCREEN_RECORDING_H

#include "base/mem.h"
#include "ui/widget/grid.h"
#include "ui/widget/theme.h"

enum recording_format {
	RECORDING_SVG,  /* a still image for one screen, a looping animation for several */
	RECORDING_CAST, /* asciicast v2, with a marker at each screen that has a label */
};

/* One screen in the output format, and how many milliseconds it is shown. */
struct recorded { char *body; uint32_t ms; };
struct screen_recording {
	enum recording_format format;
	enum theme theme;
	enum depth depth;  /* DEPTH_MONO or DEPTH_256 */
	const char *title; /* any text; not copied */
	int w, h;          /* cells of the largest screen */
	uint32_t ms;       /* total duration */
	VEC(struct recorded) all;
	VEC(char *) shown;         /* for a cast: the current rows on the screen */
};

/* Adds a screen that is shown for `ms` milliseconds. The label can be any text, or NULL. */
void screen_recording_add(struct screen_recording *r, const struct grid *g, uint32_t ms,
                          const char *label);
/*
 * For live output: adds the escape sequences that change the previous screen into this one. The
 * first call clears the terminal. All screens must have the same size.
 */
void screen_recording_add_changes(struct screen_recording *r, const struct grid *g,
                                  struct strbuf *out);
/* Appends the recording to `out` and frees its memory. */
void screen_recording_end(struct screen_recording *r, struct strbuf *out);

#endif
