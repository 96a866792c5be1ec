/* marks - the marks of replicas, as the Replicas view draws them for itself and for the Map */
#ifndef UI_VIEW_MARKS_P_H
#define UI_VIEW_MARKS_P_H

#include "analysis/whatif/replica_table.h"
#include "ui/view/service_rows_p.h"

/* ---- replicas/replica_signs.c ---- */

const char *sign_of_replica(const struct ui *ui, enum replica_state state);
const char *sign_of_partial(const struct ui *ui);
enum text_style style_of_replica(enum replica_state state);
/* Returns the style of a mark in the selection. A dead replica stays red. */
enum text_style style_of_lit_replica(enum replica_state state);
extern const char *const replica_state_words[REPLICA_STATES];
/* Lists the places of the selected or typed step, whose marks the Map highlights. */
place_list list_lit_places(const struct ui *ui);
/* Return each replica's enum replica_state, or the snapshot, if grid_table_version() isn't 0. */
const uint8_t *grid_replica_states(const struct ui *ui, uint32_t shard);
const struct shard_snapshot *grid_snapshot_of(const struct ui *ui, uint32_t shard);

/* ---- the marks of one shard side by side (replicas/mark_strip.c) ---- */

struct strip_mark {
	enum replica_state state;
	uint32_t count;
	domain_id place; /* NO_DOMAIN if it counts several */
	unsigned side;   /* of a partition, or 0 */
	bool votes, is_lit, is_strained;
};
typedef VEC(struct strip_mark) mark_strip;

/* Lists them by side, voters first, and then in the order of the tree. Many are counted. */
mark_strip mark_strip_of_shard(const struct ui *ui, uint32_t shard);
/* Replaces the marks that look alike with their count. */
void mark_strip_count(mark_strip *strip);
int mark_strip_width(const struct ui *ui, const mark_strip *strip, bool is_spaced);
/* Returns the width to plan for a shard, whatever its state is. */
int usual_strip_width(const struct model *m, uint32_t shard, bool is_spaced);
/* Draws "★ ● ●  ◇", "★●● ◇" or "3✕ 3● ▲". */
void put_mark_strip(const struct ui *ui, struct pen *p, const mark_strip *strip, bool is_spaced);
/* Returns the place of the replica whose mark is in cell `x` of the strip, or NO_PLACE. */
place_id place_in_mark_strip(const struct ui *ui, const mark_strip *strip, bool is_spaced, int x);

/* ---- replicas/legend.c ---- */

/* How the shown columns are cut from each other. */
struct column_cuts {
	bool has_wall;
	domain_id ends[2], bridge; /* a cut with a third column that reaches both ends; or NO_DOMAIN */
};

/* The signs that are on the screen. */
struct legend {
	bool states[REPLICA_STATES], strains[STRAINS], roles[ROLES];
	bool has_partial, has_close, has_weak_rows, has_unknowns, has_spans, has_writes;
	uint32_t shards, replicas, machines; /* the first number of each kind, as an example; or 0 */
	bool names_shards;                   /* labels have their number without a noun */
	struct column_cuts cuts;
	/* only on the Map: */
	bool has_worst_shards; /* the marks of a row are those of one shard */
	bool has_lit_marks, has_walls, has_counts_of_tree, has_total_loss;
};

void legend_add_strip(struct legend *legend, const struct ui *ui, uint32_t shard,
                      const mark_strip *strip);
/* Explains the signs, in at most `rows` rows. */
void write_legend(struct lines *ls, const struct ui *ui, const struct legend *legend, int width,
                  int rows);

/* ---- a line of cells for each service (replicas/service_grid.c) ---- */

struct replicas;

struct service_grid_room {
	uint8_t level;
	int w, w_for_names; /* with the second one, its cells name the machines */
	int header_h;
};

struct service_grid_size {
	int w, header_h;
}; /* `w` is 0 if its columns don't all fit */

/* Returns the level of the columns for a selected place, or 0 if there is none. */
uint8_t level_of_service_grid(const struct model *m, place_id p);
/* Returns the cells that the headers of a level need, or UI_MAX_W if it can't have a grid. */
int least_service_grid_width(const struct ui *ui, uint8_t level);
/* `grid` is from grid_picture_new(). It has to be laid out again for each state. */
struct service_grid_size lay_out_service_grid(struct ui *ui, struct replicas *grid,
                                              const struct service_grid_room *room);
/* Draws the headers and the cells of `n` services into `ret`, after a margin of one cell. */
void draw_service_grid(struct ui *ui, struct replicas *grid, const struct service_row *rows,
                       size_t n, struct grid *ret, struct legend *legend);
/* Returns the domain of the header or the column at a cell of that drawing, or NO_PLACE. */
place_id place_in_service_grid(struct ui *ui, struct replicas *grid, int x, int y);

#endif
