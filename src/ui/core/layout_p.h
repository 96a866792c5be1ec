/* layout - the position of each part of the screen (layout.c). */
#ifndef UI_LAYOUT_P_H
#define UI_LAYOUT_P_H

#include "ui/core/views_p.h"

#define FULL_W 80 /* smaller screens are narrow, see ui_is_narrow */
#define GRID_W 56 /* smaller screens start with the map, and the grid has two rows for each line */
/* Heights of narrow screens: below SHORT_H few rows are shown, and from ROOMY_H also blank ones. */
enum { SHORT_H = 24, ROOMY_H = 36 };
/* Minimum cells of a target for a finger on a narrow screen: 40 pixels or more on phones. */
enum { FINGER_W = 5, FINGER_H = 3 };
enum layout_kind {
	LAYOUT_TINY,  /* only a message that the screen is too small */
	LAYOUT_NARROW,
	LAYOUT_SMALL, /* headline, one view, and two rows below it */
	LAYOUT_FULL,
};

/*
 * From top to bottom: title and tabs, headline and sentences, the view, details about the
 * selection, steps, keys.
 *
 * On narrow screens, `window` shows a part of a taller content: headline, sentences, the view, and
 * the blocks below it. Their rows count from the start of the content.
 */
struct layout {
	enum layout_kind kind;
	struct rect window;          /* h is 0 on wide screens, which don't scroll */
	int content_h;
	int tabs_y;                /* row of the tabs' names; 0: beside the title */
	int tabs_pad;              /* rows above and below it that belong to the tabs */
	int map_room;              /* rows that the map can use without scrolling */
	int question_y;            /* row above the map, 0 if not shown */
	struct rect panel[PANELS]; /* h is 0 if not shown */
	struct rect body;          /* all rows between the sentences and the steps */
	struct rect table;         /* table of services; h is 0 if not shown */
	bool drain;                /* the table ends with the forecast for a drain */
	struct rect problems;      /* below the table; h is 0 if not shown */
	int headline_y, sentences; /* row of the headline, and number of sentences below it */
	int legend_gap;            /* blank rows above the legend of the map */
	int steps_y, keys_y;
};
#define LONG_NAME 16 /* on narrow screens, the text about a longer name is in the next row */
/* Computes the layout for the ui's size, with the focus in the panel `focus`. */
void layout_make(struct layout *l, const struct ui *ui, enum view_id focus);
/* Returns the layout if the map were shown and needed all rows. */
struct layout layout_for_map(struct ui *ui);
static inline bool layout_has(const struct layout *l, enum view_id panel)
{
	return l->panel[panel].h > 0;
}
/*
 * Scrolls the content of a narrow screen down by `rows`, or up if that is negative. Returns false,
 * without scrolling, if all of it is on the screen or a view is open.
 */
bool scroll_by(struct ui *ui, int rows);
/* Returns the rectangle of a panel without its title row. */
struct rect panel_inside(const struct ui *ui, enum view_id panel);

#endif
