/* commands - rows of the tables that dispatch keys and generate the help. */
#ifndef UI_COMMANDS_P_H
#define UI_COMMANDS_P_H

#include "ui/core/views_p.h"

/*
 * The views in which a command works, as a bit for each view. Commands of MODE_DOMAINS also work on
 * the map and the grid.
 */
enum {
	MODE_DOMAINS = 1 << VIEW_DOMAINS,
	MODE_SHARDS = 1 << VIEW_SHARDS,
	MODE_DETAILS = 1 << VIEW_DETAILS,
	MODE_TIMELINE = 1 << VIEW_TIMELINE,
	MODE_PANELS = (1 << PANELS) - 1,
	MODE_HELP = 1 << VIEW_HELP,
	MODE_WORST = 1 << VIEW_WORST,
	MODE_SQL = 1 << VIEW_SQL,
	MODE_SESSIONS = 1 << VIEW_SESSIONS,
	MODE_SERVICES = 1 << VIEW_SERVICES,
	MODE_SUGGEST = 1 << VIEW_SUGGEST,
	MODE_TOGETHER = 1 << VIEW_TOGETHER,
	MODE_REVIVE = 1 << VIEW_REVIVE,
	MODE_SAVE = 1 << VIEW_SAVE,
	MODE_MAP = 1 << VIEW_MAP,
	MODE_LESSON = 1 << VIEW_LESSON,
	MODE_STAGE = 1 << VIEW_STAGE,
	MODE_REPLICAS = 1 << VIEW_REPLICAS,
	MODE_MATRIX = 1 << VIEWS, /* the grid, while the user has asked for its matrix */
	MODE_SLIDES = MODE_LESSON | MODE_STAGE,
	MODE_ALL = 2 * MODE_MATRIX - 1,
};

struct ui_command {
	const char *name; /* name at the prompt */
	unsigned modes;   /* MODE_ bits */
	int32_t keys[4];  /* see enum key; unused ones are 0 */
	const char *help;
	void (*run)(struct ui *ui); /* NULL: calls run_with */
	void (*run_with)(struct ui *ui, int with);
	int with; /* the argument for run_with */
};
/* Returns the command with this name, or NULL if there is none. */
const struct ui_command *ui_find_command(const struct ui *ui, const char *name, size_t len);
/* How far a key moves the cursor at the prompt. */
enum prompt_unit { OVER_CHARACTER, OVER_WORD, OVER_LINE };
/* A key while text is typed at the prompt. */
struct prompt_key {
	int32_t keys[3];
	const char *help;
	void (*run)(struct ui *ui); /* NULL: moves the cursor */
	enum prompt_unit over;
	int by;                     /* 1, or -1 to the left */
	bool deletes;               /* deletes what the cursor would move over */
};

#endif
