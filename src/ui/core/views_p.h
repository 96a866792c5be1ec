/* views - the views of the explorer, and the functions that a view can have. */
#ifndef UI_VIEWS_P_H
#define UI_VIEWS_P_H

#include "base/sandbox.h"
#include "ui/ui.h"
#include "ui/widget/widget_p.h"

struct ui_table;

/* Panels first, in the order of their keys, then what opens over them. VIEW_NONE: nothing does. */
enum view_id {
	VIEW_DOMAINS,
	VIEW_SHARDS,
	VIEW_DETAILS,
	VIEW_TIMELINE,
	PANELS,
	VIEW_MAP = PANELS,
	/* the panel VIEW_DOMAINS isn't a view itself: it shows VIEW_MAP or VIEW_REPLICAS */
	VIEW_REPLICAS,
	VIEW_HELP,
	VIEW_SAVE,
	VIEW_LESSON,
	VIEW_STAGE, /* presentation mode */
	/* Tables over the panels. Each supplies rows and keys, and UI_TABLE_VIEW draws it. */
	VIEW_SERVICES,
	VIEW_WORST,
	VIEW_TOGETHER, /* maintenance batches */
	VIEW_REVIVE,
	VIEW_SUGGEST,
	VIEW_SQL,
	VIEW_SESSIONS,
	VIEWS,
	VIEW_NONE = VIEWS
};

/*
 * The names that the search looks through, by index. `count`, `selected` and `go` are NULL if there
 * is one name for each row of the view's list.
 */
struct view_names {
	const char *of; /* what they are names of: "domain" */
	/* whether name `at` contains the word */
	bool (*has)(const struct ui *ui, uint64_t at, const char *word);
	uint64_t (*count)(const struct ui *ui);
	uint64_t (*selected)(const struct ui *ui);
	void (*go)(struct ui *ui, uint64_t at);
	/* returns the name that is the whole word, or NO_NAME; may be NULL */
	uint64_t (*find_exact)(const struct ui *ui, const char *word);
};
#define NO_NAME UINT64_MAX

/*
 * The constant description of a view. `prepare` and `draw` are required, and so is `title` for a
 * view that opens over the panels. All other functions may be NULL. Drawing functions get a const
 * ui, so `prepare` must compute everything that a frame needs.
 */
struct view {
	/* size of the view's state, which starts with a struct list and is zeroed first */
	size_t size;
	/* offsets of pointers, vectors and strings in the state, which are freed at the end */
	size_t owns[8];
	void (*start)(struct ui *ui);
	void (*release)(struct ui *ui); /* frees everything else */
	/* Takes its settings and its selection from the ui before an edit or a reload, by name. */
	void (*inherit)(struct ui *ui, const struct ui *before);

	/* Updates the list's length and visible rows for the rectangle below the title. */
	void (*prepare)(struct ui *ui, struct rect r);
	void (*title)(const struct ui *ui, struct pen *p);
	void (*draw)(const struct ui *ui, struct grid *g, struct rect r, bool focused);
	/*
	 * Returns the rows needed for the whole content of a panel, independent of the simulated state.
	 */
	uint32_t (*rows)(const struct ui *ui);
	bool untitled; /* without a row for the title */
	bool whole;    /* also covers the rows above the panels */
	bool unseen;   /* `work` is called even if the view isn't on the screen */
	/* Subtracts the work done from *budget. Returns whether there is more to do. */
	bool (*work)(struct ui *ui, uint32_t *budget);
	/* The background query of the view, and what it is about besides the state, such as a level. */
	sandbox_work *query;
	uint64_t (*subject)(const struct ui *ui);

	/* The selected place and shard. Actions apply to the place, or to one or two `places`. */
	place_id (*place)(const struct ui *ui);
	size_t (*places)(const struct ui *ui, place_id ret[2]);
	uint32_t (*shard)(const struct ui *ui);
	uint32_t (*service)(const struct ui *ui); /* the selected one, or NO_SERVICE */
	const struct view_names *names;
	/* The table that the view shows, or a function that returns it. */
	const struct ui_table *table;
	const struct ui_table *(*choose_table)(const struct ui *ui);
	void (*arrange)(struct ui *ui); /* updates its columns or its cursor before each frame */

	/* ---- keys and clicks ---- */
	bool (*open)(struct ui *ui); /* returns false after a message if the view can't be opened */
	void (*move)(struct ui *ui, long by); /* up and down; NULL: moves the cursor of the list */
	bool scrolls;                         /* up and down scroll the list, which has no cursor */
	void (*scroll)(struct ui *ui, long by); /* pages and the wheel, if they keep the selection */
	void (*aside)(struct ui *ui, int by); /* left (-1) and right (1) */
	/* Unfolds everything or one level. If `all` is false, folds instead. */
	void (*unfold)(struct ui *ui, bool all);
	/*
	 * Selects what is at this cell. Returns false if there is nothing. NULL: only rows of the list
	 * react.
	 */
	bool (*click)(struct ui *ui, int x, int y);
	void (*go)(struct ui *ui, place_id p);  /* selects a domain anywhere in the view */
	void (*enter)(struct ui *ui);
	/* Leaves the innermost level of the view. Returns false if there is none. */
	bool (*back)(struct ui *ui);
	void (*aim)(struct ui *ui);             /* next kind of effect to list: writes, reads, data */
	/* Adds the label of a command for the key bar. Adds nothing for the default label. */
	void (*word)(const struct ui *ui, const char *command, struct strbuf *sb);
	/* keeps the selection on the current item if the list is sorted again */
	void (*hold)(struct ui *ui);

	/* ---- notifications ---- */
	void (*focused)(struct ui *ui); /* the view got the keyboard focus */
	void (*closed)(struct ui *ui);  /* the view was closed and the panels are visible again */
	/* its selection has begun (`yes`) or ceased to determine the details panel */
	void (*watched)(struct ui *ui, bool yes);
	void (*moved)(struct ui *ui, enum ui_moved how); /* a step was taken, undone or redone */
	/* In quiz mode, asks for a prediction before it takes the steps. */
	void (*predict_steps)(struct ui *ui, const struct step *steps, size_t n);
};

/*
 * Returns the state of a view, const if the ui is. Each view defines a macro with a short name for
 * it.
 */
#define VIEW_STATE(of, type, id) \
	_Generic((of), const struct ui *: (const type *)(of)->own[id], \
	         struct ui *: (type *)(of)->own[id])

#endif
