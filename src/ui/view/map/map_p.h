/*
 * map - the view "Map": the topology as a tree, a table with the replicas of each service beside
 * it, and the grid's pane below that. Its state is struct map in view_p.h.
 *
 * The tree says what each domain's failure would do. The table has a mark for each replica, side by
 * side, as a "strip". The grid of the Replicas view is kept up to date behind the Map: it has the
 * replicas' states and the verdicts, asks for the forecasts, and proposes the first selection.
 *
 * The file and the window decide the layout, and keys change only what it says. So nothing that is
 * measured may depend on the selection or the state. Only a partition changes columns.
 *
 * map_layout.c divides the screen, and tree_rows.c decides which domains are open. table_columns.c,
 * table_rows.c and table_cells.c plan the table, and tree_draw.c and table_draw.c draw the two
 * lists. Each list has headings above it, and a foot below.
 */
#ifndef UI_VIEW_MAP_MAP_P_H
#define UI_VIEW_MAP_MAP_P_H

#include "ui/view/view_p.h"

enum {
	LIST_FRAME_H = 2,   /* the headings and the foot */
	TREE_HARM_W = 10,   /* the columns Stop and Lose, with a gap before them */
	TREE_SIDE_W = 5,    /* the column Side, which replaces them */
	FOLD_SIGN_W = 2,    /* before the name of a domain */
	SERVICE_SIGN_W = 1, /* before the name of a service */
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

/* Returns whether clients notice something, data is missing, or either may be so. */
static inline bool is_harmed(const struct service_health *c, bool is_in_doubt)
{
	return c->missing.flags || c->requests >= HEALTH_OVERLOADED || is_in_doubt;
}

/* ---- map_layout.c ---- */

/* Makes both lists, and places them and the pane. Does nothing if they are up to date. */
void map_lay_out(struct ui *ui, struct rect r);

/* ---- tree_rows.c ---- */

/*
 * Opens the tree anew, as far as `room` rows allow, and below its top rows only for names that fit
 * `names_w` cells. The selection always has a row.
 */
void open_tree(struct ui *ui, int room, int names_w);
/* Makes the rows from the domains that are open. */
void list_tree_rows(struct ui *ui);
/* Opens the domains around a place, if it has no row yet. */
void open_way_to(struct ui *ui, place_id p);
/* Counts the rows that the tree has if all of it is open. */
int count_all_tree_rows(const struct ui *ui);
/* Returns the index of the row of a place, or else the number of rows. */
size_t find_tree_row(const struct ui *ui, place_id p);

/* ---- tree_views.c ---- */

bool can_fold_row(const struct ui *ui, const struct tree_row *row);
/* Opens or folds a row. From then on, not even a resize changes the others. */
void toggle_tree_row(struct ui *ui, const struct tree_row *toggled);
/* Opens or folds all rows. Folding takes the selection to the outermost domain around it. */
void unfold_whole_tree(struct ui *ui, bool opens);
void zoom_into_tree(struct ui *ui, domain_id d);
/* Undoes the last zoom, and selects its domain. Returns false if there is none. */
bool zoom_out_of_tree(struct ui *ui);
/* Takes the zooms and the open rows of `other`, as far as their domains still exist. */
void inherit_tree_views(struct ui *ui, const struct ui *other);

/* ---- tree_draw.c ---- */

/* Returns the cells for the signs before and after a name. */
int width_around_tree_name(const struct ui *ui);
/* Widens the names of the view for the rows that it has now. */
void measure_tree_rows(struct ui *ui);
/* Returns the cells for the longest name of any row, with so many for each step of indentation. */
int measure_all_tree_names(const struct ui *ui, int indent);
/* Returns the cells for the longest name of a level, and a gap. */
int measure_tree_levels(const struct ui *ui);
bool tree_shows_forecasts(const struct ui *ui);
/* Adds the signs under Stop and Lose. */
void legend_add_tree(struct legend *legend, const struct ui *ui);
void draw_tree(const struct ui *ui, struct grid *g);

/* ---- table_columns.c ---- */

/* What the columns need for the file, in cells and without gaps. */
struct table_needs {
	int names_w, least_names_w; /* with the second one, the names still differ */
	int marks_w[STRIP_FORMS];
	struct verdict_widths verdicts;
};
struct table_needs measure_table(const struct ui *ui);
/* Return the width for one row of each service: at all, and with whole names and marks. */
int least_table_width(const struct table_needs *n);
int usual_table_width(const struct table_needs *n);

/* Sets the columns for a table in `r`. Returns the cells that only machines' names may need. */
int plan_service_columns(struct service_columns *ret, const struct ui *ui,
                         const struct table_needs *n, struct rect r);
/*
 * Return where the forecast of the selected step is: in the cells of the present, or after a
 * failure in a wide table, in a column of its own.
 */
bool table_has_forecast_inside(const struct ui *ui);
bool table_has_forecast_beside(const struct ui *ui);
/* Returns the cells for the line about hidden services: below the rows, or below `next`. */
int room_for_hidden_services(const struct ui *ui, bool is_beside);
/* Adds " (6)" for a service with several shards. */
void add_shards_of_service(struct strbuf *sb, const struct service *sv);

/* ---- table_rows.c ---- */

/* Lists the services, ordered for a page of `room` rows. */
void order_service_rows(struct ui *ui, size_t room);

/* ---- table_cells.c ---- */

/* Finds the shards of the rows on the screen, and what their cells tell. */
void prepare_shown_services(struct ui *ui);

/* Return what a row has in its own columns, and in those beside them. The arena owns the texts. */
struct verdict verdict_of_row(struct arena *arena, const struct ui *ui,
                              const struct service_row *row);
struct verdict next_verdict_of_row(struct arena *arena, const struct ui *ui,
                                   const struct service_row *row);

/* ---- hidden_services.c ---- */

/*
 * Adds a line that counts the services without a row by their harm, now or with `f` after a step.
 * Sets the state of those that it names in `told`, unless that is NULL.
 */
void write_hidden_services(struct lines *ls, const struct ui *ui, const struct cached_forecast *f,
                           int cells, struct told_of_service *told);

/* ---- table_draw.c ---- */

void draw_service_table(const struct ui *ui, struct grid *g);
/* Returns the place of the mark at a cell of the screen, or NO_PLACE. */
place_id place_in_table(const struct ui *ui, int x, int y);

/* ---- map_labels.c ---- */

/*
 * Adds the state of a domain: "DEAD", "CUT OFF", "120%", or for a closed one "2 DEAD". It uses a
 * shorter word to fit `cells`. Returns the style.
 */
enum text_style add_map_status(struct strbuf *sb, const struct ui *ui, const struct tree_row *row,
                               int cells);
/* Returns the sign for a row with a replica that is too close to another, or "". */
const char *map_close_sign(const struct ui *ui, const struct tree_row *row);
/* Explains the marks in the tree. */
void put_legend_of_marks(const struct ui *ui, struct pen *p);
/* Adds an arrow for each end of a list that is scrolled away. */
void sb_add_scroll_arrows(struct strbuf *sb, const struct list *l, bool ascii);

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

#endif
