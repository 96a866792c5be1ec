/*
 * edit - picks up a replica in the grid, shows where it would be safe, and drops it.
 *
 * While a replica is held, the grid stays on the screen, and these files get its keys.
 * pending_move.c has the keys and the mouse, move_choices.c finds what the selection means, and
 * move_preview.c asks move_effects.c what each edit would lead to. move_words.c has all texts, and
 * replicas/held_replica.c draws its line.
 *
 * The state is ui->pending_move. A "choice" is a replica that could be held, and an "option" is an
 * edit in the current column. Nothing here changes the model: previews run in a child process, and
 * a drop asks the program for a new ui (ui/editing.h).
 */
#ifndef UI_VIEW_EDIT_EDIT_P_H
#define UI_VIEW_EDIT_EDIT_P_H

#include "analysis/whatif/replica_table.h"
#include "ui/core/commands_p.h"
#include "ui/core/core_p.h"

static inline bool move_is_pending(const struct ui *ui)
{
	return ui->pending_move.task != PENDING_NONE;
}

/* Requires that the column has options. */
static inline size_t index_of_aimed_option(const struct pending_move *move)
{
	size_t i = 0;

	while (move->options.at[i].to != move->edit.to ||
	       move->options.at[i].replica != move->edit.replica)
		i++;
	return i;
}

/* ---- pending_move.c ---- */

/* Holds the selected replica, or a new one, over the best column. `task` is an enum move_task. */
void move_pick_up(struct ui *ui, int task);
/*
 * While a replica is held, handles or refuses a command whose meaning differs now. Returns false if
 * the caller should run the command as usual.
 */
bool move_takes_command(struct ui *ui, const struct ui_command *c);
/* Holds the first of the choices. A new replica starts in `column`, others in their own. */
void move_hold_first(struct ui *ui, enum move_task task, uint32_t column);
/*
 * Chooses the column of a domain, and an option inside the domain. Returns false if there is no
 * such option; the column is chosen anyway.
 */
bool move_aim_at(struct ui *ui, domain_id d);
/* Shows which keys make and cancel the edit. */
void move_say_how_to_end(struct ui *ui);
/*
 * Handles a click at screen column `x` while a replica is held. A click in the chosen grid column
 * drops the replica, however that column was chosen. A click in another one chooses it, and a click
 * outside the columns does nothing.
 */
void move_click(struct ui *ui, int x);
/* Call it after any other click, which may begin a drag. */
void move_press(struct ui *ui, int x, int y);
/*
 * Follows a drag to screen column `x`. A release in another grid column drops the replica there;
 * any other release puts it back. Does nothing unless move_press() was on a replica, which is
 * picked up once the pointer has moved far enough.
 */
void move_drag(struct ui *ui, int x, bool is_released);
/* Collects previews, and asks for missing ones. Returns whether there is more to do. */
bool move_work(struct ui *ui, int wait_ms);
void move_release(struct ui *ui);

/* ---- make_leader.c ---- */

/* Lets the selected replica and the leader of its shard change places, as one edit. */
void make_leader(struct ui *ui);
bool can_make_leader(const struct ui *ui);
/* Returns the replica that leads while everything is up, or ANY_REPLICA. */
uint32_t first_leader(const struct ui *ui, uint32_t shard);

/* ---- typed_move.c ---- */

/*
 * Runs "move db a4 c2", or the name of a domain for a held replica. Returns false for other text.
 */
bool move_takes_text(struct ui *ui, const char *text);

/* ---- move_choices.c ---- */

/*
 * Lists the replicas that the selection stands for, or for PENDING_ADD a new one for each shard. A
 * domain stands for the replicas in it, the misplaced ones first.
 */
void list_selected_replicas(const struct ui *ui, enum move_task task, edit_list *ret);
/* The same for the shards and the place of an action. */
void list_named_replicas(const struct ui *ui, enum move_task task, const struct action *named,
                         edit_list *ret);
/* Returns whether a place, as the selection, stands for any replica. */
bool place_has_replicas(const struct model *m, place_id p);
/* Returns whether move_pick_up is worth offering. It is quick. */
bool move_can_pick_up(const struct ui *ui);
/*
 * Replaces `ret` with the edits of the held replica that end in a column. Returns the index of the
 * best one, or 0 if there are none. In an exercise, destinations aren't ranked.
 */
size_t list_edits_in_column(struct ui *ui, uint32_t column, edit_list *ret);

/* Returns the best other machine for the held replica, whatever is shown, or NO_DOMAIN. */
domain_id find_first_target(struct ui *ui);

/* ---- move_preview.c ---- */

/* Returns NULL if the preview isn't known yet. */
const struct edit_preview *preview_of_edit(const struct ui *ui, const struct replica_edit *edit);
/* Starts a query for the edits that lack a preview, unless the running query covers them all. */
void previews_request(struct ui *ui, const edit_list *edits);
/* Waits up to `wait_ms` for previews. Returns whether the query is still running. */
bool previews_collect(struct ui *ui, int wait_ms);
/* Ends the query, and frees all previews. */
void previews_forget(struct ui *ui);

/* ---- move_effects.c ---- */

/*
 * Indexes of the texts in a row of the preview query. From PREVIEW_FACTS on, each fact has three:
 * its label, before and after.
 */
enum { PREVIEW_REASON, PREVIEW_FACTS };

#define MAX_FACTS 16
struct preview_record {
	enum edit_verdict verdict;
	duration latency;
	struct quorum_figures quorum;
	uint32_t nfacts;
	uint8_t styles[MAX_FACTS];
};
/* In the child process, writes a row for each edit in pending_move.asked of a struct ui. */
int write_previews(void *ui, FILE *out);
/*
 * Adds a time in a suitable unit, such as "1.5 ms". Adds "local" for 0 (a write waits for no other
 * replica), and "-" for DURATION_NONE (not known).
 */
void sb_add_write_latency(struct strbuf *sb, duration latency);

/* ---- move_words.c: what to draw. All texts are sanitized ---- */

/*
 * Adds a sentence such as "A replica of sessions, from a4 to c2." Returns "MOVING", "ADDING" or
 * "REMOVING".
 */
const char *sb_add_move_headline(struct strbuf *sb, const struct ui *ui);

/*
 * Returns whether each column says if the edit would meet the requirements. An exercise takes
 * several edits, so all but the last right one would get a "no".
 */
bool move_has_answers(const struct ui *ui);
/* Returns the label of the row below the held replica: "drop here?". */
const char *move_question(const struct ui *ui);
/*
 * Returns that row's verdict for a column: a word, or a sign if the word exceeds `cells`. It is an
 * ellipsis until the verdict is known, and "-" if the column has no edit.
 */
struct status_look move_verdict_text(const struct ui *ui, uint32_t column, int cells);
/* Returns "There is no machine for it", which "here" or "in zone-a" follows. */
const char *why_no_edit(const struct ui *ui);
/* Returns "Its requirements are met.", or "" if there are none or the preview hasn't arrived. */
const char *verdict_after_drop(const struct ui *ui);
/* Writes the verdict about the edit, and what it changes. */
void write_move_pane(struct pane *p, const struct ui *ui);
/* Draws the last row of the screen. */
void put_move_keys(const struct ui *ui, struct pen *p);
/* Describes the pending edit and its verdict in sentences, for screen readers. */
void sb_add_spoken_move(struct strbuf *sb, const struct ui *ui);

/* ---- what the grid provides: replicas/grid_selection.c ---- */

#define NO_COLUMN UINT32_MAX
typedef VEC(uint32_t) selected_shards;

const struct replica_columns *grid_columns(const struct ui *ui);
/* Returns the columns on the screen. There are none if `first` is above `last`. */
struct column_range grid_shown_columns(const struct ui *ui);
uint32_t grid_selected_column(const struct ui *ui);
/* Zooms out until a column has the domain (grid_levels.c). */
void grid_zoom_out_to(struct ui *ui, domain_id d);
bool grid_is_row_selected(const struct ui *ui);
/* Appends the shards of the selected row. Requires grid_is_row_selected(). */
void grid_list_selected_shards(const struct ui *ui, selected_shards *ret);
/* Puts the cursor into the row of a shard and the column of a domain, and scrolls there. */
void grid_select_replica(struct ui *ui, uint32_t shard, domain_id d);
/* Returns the column at this position of the screen, or NO_COLUMN. */
uint32_t grid_column_at(const struct ui *ui, int x);
/* Returns whether this cell of the screen is in a row of shards, and in a column with replicas. */
bool grid_has_replicas_at(const struct ui *ui, int x, int y);

#endif
