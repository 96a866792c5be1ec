/*
 * verdicts - the cells Quorum, State, Data and Detail, for every view that has them.
 *
 * Their words come from output/words. Lack of room drops a detail or takes the room of the column
 * before, and never changes a word.
 */
#ifndef UI_VIEW_VERDICTS_P_H
#define UI_VIEW_VERDICTS_P_H

#include "output/words/cell_words.h"
#include "ui/core/core_p.h"

enum {
	LEAST_QUORUM_W = 11,  /* "see details" */
	STATE_W = 11,         /* "PARTLY DOWN", "→ read-only" */
	DATA_W = 15,          /* "may lose writes" */
	USUAL_VERDICT_W = 21, /* "DOWN, may lose writes" */
	WHOLE_VERDICT_W = 33, /* "→ partly down, would lose writes" */
	MAX_DETAILS = 4,
};

/* ---- verdicts.c: what a row says ---- */

/* It borrows its texts. */
struct verdict {
	struct cell_text state, data; /* either can be "" */
	enum text_style state_style, data_style;
	bool is_state_forecast, is_data_forecast;
	bool has_inner_arrow;             /* Data begins with a loss that has happened */
	bool waits;                       /* the detail of State is an awaited service */
	const char *details[MAX_DETAILS]; /* the most important first */
	size_t ndetails;
	const char *extent, *pause; /* two of them, or NULL */
};

/* The shards that a row is about. */
struct verdict_subject {
	struct service_health now;
	bool is_in_doubt; /* it may be worse off than that */
	const char *unit; /* "shards" or "services"; NULL if they aren't counted */
};

/* Returns whether a service may be worse off now than shown. It is never called healthy or safe. */
bool is_in_doubt_now(const struct ui *ui, uint32_t service);
/* Returns the health of one shard. */
struct service_health health_of_one_shard(const struct shard_snapshot *now);

struct verdict verdict_of_text(const char *text, enum text_style style);
struct verdict verdict_of_present(struct arena *arena, const struct ui *ui,
                                  const struct verdict_subject *subject);
/* Returns the present, with a forecast in each cell that `change` would change. */
struct verdict verdict_of_future(struct arena *arena, const struct ui *ui,
                                 const struct verdict_subject *subject,
                                 const struct service_change *change);
/* Returns only these forecasts, or "no change", for a column beside the present. */
struct verdict news_of_verdict(struct verdict future);
/* Does nothing for NULL. */
void verdict_add_detail(struct verdict *v, const char *detail);

/* ---- verdict_layout.c: where it goes ---- */

/* Columns of the screen. */
struct verdict_room {
	int first_x;          /* State begins as early as this, if it and Data need the room */
	int x;                /* where it usually begins */
	int data_x, detail_x; /* 0 if there is no such column */
	int end;
	int spare_x; /* it also begins as early as this for amounts and an awaited service; or 0 */
};

enum verdict_part { PART_OF_STATE, PART_OF_DATA, PART_OF_DETAILS, VERDICT_PARTS };

struct placed_text {
	int x;
	const char *text;
	enum text_style style;
};

struct placed_verdict {
	struct placed_text parts[VERDICT_PARTS];
	int x, end;
	bool is_shared;                       /* commas separate its parts */
	size_t ndetails;                      /* that it has room for */
	bool has_whole_state, has_whole_loss; /* with their details */
};

/* Only a room of less than WHOLE_VERDICT_W can be too small. Data then ends in an ellipsis. */
struct placed_verdict place_verdict(struct arena *arena, const struct ui *ui,
                                    const struct verdict *v, struct verdict_room room);
/* Returns the cells of one that has State and Data of the present, and no details. */
int least_verdict_width(const struct verdict *v);
/* Draws nothing for one that is all zeros. */
void put_placed_verdict(struct grid *g, int y, const struct placed_verdict *placed);
/* Draws a verdict in one cell, and advances the pen. Returns whether it has all of its details. */
bool put_verdict(const struct ui *ui, struct pen *p, const struct verdict *v);

/* ---- quorum_cells.c ---- */

#define SEE_DETAILS "see details"

/* What the marks beside a quorum show. */
enum shown_count { COUNT_IS_HIDDEN, COUNT_IS_SHOWN };

/* Returns whether a quorum is a number of replicas, wherever they are. */
bool counts_single_replicas(const struct shard_snapshot *now);
/* Returns COUNT_IS_SHOWN if the replicas that count are just the living ones among these marks. */
enum shown_count count_in_marks(const struct ui *ui, uint32_t shard,
                                const struct shard_snapshot *now);
/* Returns the quorum of `whatif`, or without room for it "needs 2", SEE_DETAILS, or "". */
const char *quorum_cell(struct arena *arena, const struct ui *ui, const struct shard_snapshot *now,
                        enum shown_count count, int cells);
enum text_style style_of_quorum(const struct shard_snapshot *now);

#endif
