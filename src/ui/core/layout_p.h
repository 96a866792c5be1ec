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
 */
struct layout {
	enum layout_kind kind;
	int tabs_y;                /* row of the tabs' names; 0: beside the title */
	int tabs_pad;              /* rows above and below it that belong to the tabs */
	struct rect panel[PANELS]; /* h is 0 if not shown */
	struct rect body;          /* all rows between the sentences and the steps */
	int headline_y, sentences; /* row of the headline, and number of sentences below it */
	int overflow;              /* rows of the headline beyond those that are reserved for it */
	int steps_y, keys_y;
};
#define KEY_GAP 3 /* cells between the keys in the last row */
/* Computes the layout for the ui's size, with the focus in the panel `focus`. */
void layout_make(struct layout *l, const struct ui *ui, enum view_id focus);
/* Gives the rows from `y` on to the details below the map, if there are any. */
void layout_put_details_below_map(struct layout *l, int y);
static inline bool layout_has(const struct layout *l, enum view_id panel)
{
	return l->panel[panel].h > 0;
}
/* Returns the rectangle of a panel without its title row. */
struct rect panel_inside(const struct ui *ui, enum view_id panel);

#endif
