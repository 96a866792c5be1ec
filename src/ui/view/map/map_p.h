/*
 * map - the view "Map": the topology as a tree, every service's quorum and data beside it, and the
 * grid's pane below. Its state is struct map in view_p.h.
 *
 * The table always shows the present, and the tree what each domain's failure would do. The grid is
 * kept up to date behind the Map: it has the verdicts, asks for the forecasts, and proposes the
 * first selection.
 *
 * map_layout.c divides the screen, tree_rows.c decides which domains are open, and tree_draw.c and
 * service_table.c draw the two lists. Each list has a row of headings above it, and a foot below.
 */
#ifndef UI_VIEW_MAP_MAP_P_H
#define UI_VIEW_MAP_MAP_P_H

#include "ui/view/view_p.h"

enum {
	LIST_FRAME_H = 2,     /* the headings and the foot */
	TREE_HARM_W = 10,     /* the columns Stops and Loses, with a gap before them */
	MAP_FORECAST_W = 110, /* from this width of the screen on, the table has a forecast */
	FOLD_SIGN_W = 2,      /* before the name of a domain */
	LEAST_GRID_H = 3,     /* its headers, a service, and its legend */
	SERVICE_SIGN_W = 2,   /* before the name of a service */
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

/* ---- map_layout.c ---- */

/* Makes both lists, and places them and the pane. Does nothing if they are up to date. */
void map_lay_out(struct ui *ui, struct rect r);

/* ---- tree_rows.c ---- */

/* Makes the rows of the tree, opened as far as `room` rows allow. The selection always has one. */
void make_tree_rows(struct ui *ui, int room);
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

/* ---- map_grid.c ---- */

/* Makes the grid, if all of it fits. Returns the rows that it takes. */
int place_map_grid(struct ui *ui, struct rect room);
void follow_selection_in_grid(struct ui *ui);
void draw_map_grid(const struct ui *ui, struct grid *g);
/* Returns the place that the grid shows at a cell of the screen, or NO_PLACE. */
place_id place_in_map_grid(struct ui *ui, int x, int y);
void map_grid_release(struct map_grid *grid);

/* ---- tree_draw.c ---- */

/* Returns the cells for the longest name, with so many for each step of indentation. */
int measure_tree_names(const struct ui *ui, int indent);
/* Returns the cells in which the names differ from each other, with the least indentation. */
int least_tree_names_width(const struct ui *ui);
/* Returns the cells for the longest name of a level, and a gap. */
int measure_tree_levels(const struct ui *ui);
void draw_tree(const struct ui *ui, struct grid *g);

/* ---- service_table.c ---- */

/* Sets the columns of the table for this width. */
void plan_service_columns(struct ui *ui, int width);
/* Returns the cells that the table needs now for one row of each service. */
int least_table_width(const struct ui *ui);
void draw_service_table(const struct ui *ui, struct grid *g);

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
/* Draws an entry of a legend, if it fits. */
void put_sign_and_meaning(struct pen *p, enum text_style style, const char *sign,
                          const char *meaning);
/* Explains the marks in the tree. */
void put_legend_of_marks(const struct ui *ui, struct pen *p);
/* Draws "↓ 5 more" if a list doesn't fit. */
void put_scrolled_count(struct pen *p, const struct list *l);

/* ---- map_services.c ---- */

/* Finds the services of a row, unless they are known. An open row has only those placed on it. */
void hosted_services_find(struct ui *ui, struct tree_row row);
void hosted_services_release(struct hosted_cache *cache);
/* Returns whether a service is known to have a replica in the place. */
bool is_hosted_in(const struct ui *ui, uint32_t service, place_id p);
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
