/*
 * map - the view "Map": the topology as a tree, a table with the replicas of each service beside
 * it, and the grid's pane below. Its state is struct map in view_p.h.
 *
 * The tree says what each domain's failure would do. The table has a mark for each replica: in the
 * columns of the selected level if they all fit, and otherwise side by side, as a "strip". The grid
 * of the Replicas view is kept up to date behind the Map: it has the states of the replicas and the
 * verdicts, asks for the forecasts, and proposes the first selection.
 *
 * map_layout.c divides the screen, tree_rows.c decides which domains are open, table_columns.c and
 * table_rows.c plan the table, and tree_draw.c and table_draw.c draw the two lists. Each list has
 * headings above it, and a foot below.
 */
#ifndef UI_VIEW_MAP_MAP_P_H
#define UI_VIEW_MAP_MAP_P_H

#include "ui/view/view_p.h"

enum {
	LIST_FRAME_H = 2,     /* the headings and the foot */
	TREE_HARM_W = 10,     /* the columns Stop and Lose, with a gap before them */
	MAP_FORECAST_W = 110, /* from this width of the screen on, the table has a forecast */
	FOLD_SIGN_W = 2,      /* before the name of a domain */
	SERVICE_SIGN_W = 1,   /* before the name of a service */
	GRID_HEADER_H = 2,    /* its level, and the one above */
	LEAST_GRID_H = 8,
	ROOMY_FOOT_H = 3, /* a blank row, and two for the legend */
};

/* Returns the rows of a list without its headings and its foot. */
static inline struct rect rect_of_entries(struct rect r)
{
	return (struct rect){r.x, r.y + 1, r.w, larger(r.h - LIST_FRAME_H, 1)};
}

/* Returns the end of the domains that a row stands for. An open one has only itself. */
static inline domain_id end_of_tree_row(const struct model *m, const struct tree_row *row)
{
	return row->is_open ? row->place + 1 : m->domains[row->place].end;
}

static inline bool has_weak_sign(const struct service_row *row)
{
	return row->is_weak || row->is_close;
}

/* ---- map_layout.c ---- */

/* Makes both lists, and places them and the pane. Does nothing if they are up to date. */
void map_lay_out(struct ui *ui, struct rect r);

/* ---- tree_rows.c ---- */

/*
 * Makes the rows of the tree, opened as far as `room` rows allow, and below the usual level only
 * for names that fit `names_w` cells. The selection always has a row.
 */
void make_tree_rows(struct ui *ui, int room, int names_w);
/* Folds rows that the user hasn't opened until `room` rows are left: first those that are down. */
void fold_tree_rows(struct ui *ui, int room);
/* Counts the rows that stay if the tree is folded to the usual level, or to the selection. */
int count_upper_tree_rows(const struct ui *ui);
/* Returns the index of the row of a place, or else the number of rows. */
size_t find_tree_row(const struct ui *ui, place_id p);

/* ---- tree_views.c ---- */

bool can_fold_row(const struct ui *ui, const struct tree_row *row);
/* Opens or folds a row. From then on, all other rows stay as they are. */
void toggle_tree_row(struct ui *ui, const struct tree_row *toggled);
/* Opens or folds all rows. Folding takes the selection to the outermost domain around it. */
void unfold_whole_tree(struct ui *ui, bool opens);
void zoom_into_tree(struct ui *ui, domain_id d);
/* Undoes the last zoom, and selects its domain. Returns false if there is none. */
bool zoom_out_of_tree(struct ui *ui);
/* Takes the zooms and the open rows of `other`, as far as their domains still exist. */
void inherit_tree_views(struct ui *ui, const struct ui *other);

/* ---- tree_draw.c ---- */

/* Returns the cells for the longest name, with so many for each step of indentation. */
int measure_tree_names(const struct ui *ui, int indent);
/* Returns the cells in which the names differ from each other, with the least indentation. */
int least_tree_names_width(const struct ui *ui);
/* Returns the cells for the longest name of a level, and a gap. */
int measure_tree_levels(const struct ui *ui);
bool tree_shows_forecasts(const struct ui *ui);
/* Returns whether a count on the screen has the sign for a loss of all data. */
bool tree_shows_total_loss(const struct ui *ui);
void draw_tree(const struct ui *ui, struct grid *g);

/* ---- table_columns.c ---- */

struct table_widths {
	int least, wanted; /* for one row of each service; for its full words, and the usual grid */
	bool may_be_grid;  /* the columns of the usual level fit into `most` cells */
};
struct table_widths measure_table_widths(const struct ui *ui, int most);
/* Returns the rows that each service takes in a table of this width. */
int pitch_of_table(const struct ui *ui, int width);
/* Sets the columns of the table for its size, and for the selected level. */
void plan_service_columns(struct ui *ui, struct rect r);

/* The cells of one service, also of a verdict that isn't shown. `marks` includes its quorum. */
struct table_cells {
	struct rect name, marks, now, forecast;
};
struct table_cells find_table_cells(const struct ui *ui, int y);
/* Adds " (6)" for a service with several shards. */
void add_shards_of_service(struct strbuf *sb, const struct service *sv);
/* Returns the rows of the table without its headings and its foot. */
struct rect rect_of_service_rows(const struct ui *ui);

/* ---- table_rows.c ---- */

/* Orders the services for a page of `room` rows. */
void order_service_rows(struct ui *ui, size_t room);
/* Finds the quorums and the cells of the rows on the screen, and what they tell. */
void prepare_shown_services(struct ui *ui);

/* ---- quorum_captions.c ---- */

struct quorum_captions {
	VEC(const char *) all; /* the fullest first */
	size_t noptional;      /* no mark has to give up room for so many of the first */
	enum text_style style;
	struct arena arena;
};

struct shown_quorum find_shown_quorum(const struct ui *ui, uint32_t shard);
struct quorum_captions list_quorum_captions(const struct ui *ui, const struct shown_quorum *shown);
void quorum_captions_release(struct quorum_captions *t);
/* Returns whether one replica of several has the only vote. */
bool shard_has_primary(const struct model *m, uint32_t shard);
/* Returns whether a healthy shard has to say what counts toward its quorum. */
bool needs_long_quorum_text(const struct model *m, uint32_t shard);

/* ---- service_verdicts.c ---- */

/* While all is healthy, the forecast takes the place of the present. A wide table has both. */
bool table_shows_present(const struct ui *ui);
bool table_shows_forecast(const struct ui *ui);

enum cell_part { CELL_STATE_AND_DATA, CELL_STATE, CELL_DATA };
/* Returns the fullest wording that fits, or else the shortest. */
typedef struct verdict verdict_of_service_fn(const struct ui *ui, const struct service_row *row,
                                             enum cell_part part, int cells);
verdict_of_service_fn present_of_service, future_of_service;

/* ---- table_draw.c, table_foot.c ---- */

void draw_service_table(const struct ui *ui, struct grid *g);
/* Returns the place of the header, the column or the mark at a cell of the screen, or NO_PLACE. */
place_id place_in_table(struct ui *ui, int x, int y);
/* Completes the legend of the table's rows, and draws it below them. */
void put_table_foot(const struct ui *ui, struct grid *g, struct legend *legend);

/* ---- map_labels.c ---- */

/*
 * Adds the state of a domain: "DEAD", "CUT OFF", "120%", or for a closed one "2 DEAD". It uses a
 * shorter word to fit `cells`. Returns the style.
 */
enum text_style add_map_status(struct strbuf *sb, const struct ui *ui, const struct tree_row *row,
                               int cells);
/* Returns the sign for a row with a replica that is too close to another, or "". */
const char *map_close_sign(const struct ui *ui, const struct tree_row *row);
/* Returns whether a row has that sign with everything up, and for all services. */
bool may_have_close_sign(const struct ui *ui, const struct tree_row *row);
/* Explains the marks in the tree. */
void put_legend_of_marks(const struct ui *ui, struct pen *p);
/* Draws "↓ 5 more" if a list doesn't fit. */
void put_scrolled_count(struct pen *p, const struct list *l);

/* ---- map_services.c ---- */

/* Finds the services of a row, unless they are known. An open row has only those placed on it. */
void hosted_services_find(struct ui *ui, struct tree_row row);
void hosted_services_release(struct hosted_cache *cache);
/* Draws "orders, carts, 2 more", as far as they fit. */
void put_hosted_services(const struct ui *ui, struct pen *pen, const struct tree_row *row);
int measure_hosted_services(const struct ui *ui, const struct tree_row *row);

/* ---- map_replicas.c ---- */

/* Returns the shard whose replicas are shown, or NO_SHARD. */
uint32_t shard_on_map(const struct ui *ui);
/* Returns whether the tree shows the replicas of a shard or a service, instead of forecasts. */
bool shows_replicas(const struct ui *ui);
/* Returns the pinned or else the selected service, or NO_SERVICE. A shard takes its place. */
uint32_t service_on_map(const struct ui *ui);
/* Counts the replicas that are shown. Returns whether there is more to do. */
bool replica_counts_work(struct ui *ui, uint32_t *budget);
/* Draws "★ a2" or "2● ✕". Returns false if the row has no replica. */
bool put_replica_marks(const struct ui *ui, struct pen p, const struct tree_row *row);
/* Draws the marks that no row on the screen has. */
void put_marks_out_of_view(const struct ui *ui, struct pen *p);
/* Counts all replicas that the tree marks, or none while that is still under way. */
struct replica_tally tally_of_marks(const struct ui *ui);
uint32_t count_tally(const struct replica_tally *tally);

#endif
