/* render - prints the explorer's screen, or an animation, without a terminal */
#ifndef EXPLORER_RENDER_H
#define EXPLORER_RENDER_H

#include "base/amount.h"
#include "input/command_input.h"
#include "input/request.h"
#include "ui/widget/grid.h"

enum render_format {
	RENDER_TEXT = GRID_TEXT, RENDER_CELLS = GRID_CELLS, RENDER_SVG, RENDER_ANIMATION, RENDER_CAST
};

struct screen_size {
	int w, h; /* columns and rows */
};

struct render_options {
	const char *size_text; /* as typed, such as "80x24"; the caller parses it into `size` */
	struct screen_size size;
	int panel;        /* 1 + its index in render_panel_names, or 0 for the default */
	const char *keys; /* to press before printing, such as "jj<Down>"; or NULL */
	int format;       /* enum render_format */
	int theme;        /* enum theme, for images */
	bool ascii;
};

extern const char *const render_panel_names[]; /* ends with NULL */

/*
 * Prints the screen after the planned steps of `s`. Animations start before them. Takes over the
 * contents of `s`, and never writes a file. Returns an exit status.
 */
int render_explorer(const struct input_request *in, const struct render_options *set,
                    struct command_input *s);

#endif
