/*
 * map - the view "Map": the topology as nested boxes, each labeled with what its failure would do
 *
 * The layout is a list of struct map_item in struct map (view_p.h), with parents before children.
 * For each frame, a struct drawing adds a struct tile with the status and the forecast of each
 * item. map_boxes.c has the layout and the elements of boxes, and map_draw.c draws the map.
 * map_narrow.c and map_narrow_draw.c do the same for narrow screens.
 */
#ifndef UI_VIEW_MAP_MAP_P_H
#define UI_VIEW_MAP_MAP_P_H

#include "ui/view/view_p.h"

/* ---- layout ---- */

/* Returns the number of children of `d`, or `most` + 1 if there are more than `most`. */
uint32_t map_count_children(const struct model *m, domain_id d, uint32_t most);
/* Returns the columns of the longest name in a box, with 1 for the sign after it. */
int map_longest_name(const struct ui *ui, domain_id d);
/*
 * After a repair, adds " 84%" to the name of a machine with a known capacity. map_longest_name()
 * leaves room for it.
 */
void sb_add_map_fullness(struct strbuf *sb, const struct ui *ui, place_id p);
/* Returns whether the box of `d` contains further boxes, and not only nodes. */
bool map_has_boxes(const struct ui *ui, domain_id d);
/* Appends an item. The result is valid until the next one is added. */
struct map_item *map_add_item(struct map *map, domain_id d, enum map_look look, struct rect r);
/* Lays out the children as rows. If they don't all fit, "+N" counts the hidden ones. */
void map_place_rows(struct ui *ui, struct rect r);
/*
 * Lays out boxes and shared domains for a narrow screen. They use at most r.h rows, and only
 * layout.map_room rows if that is enough for boxes with nodes.
 */
void map_lay_out_narrow(struct ui *ui, struct rect r);

/* ---- the state of each item ---- */

struct drawing {
	const struct ui *ui;
	struct grid *g;
	bool labels;             /* whether forecasts are shown: not in quiz mode or with replicas */
	int label_form[HEALTH_LEVELS]; /* the longest form of each label that fits every box */
	struct tile {
		const struct forecast_total *total; /* NULL: not known yet */
		/* what its failure would cause, and the worst of the frames inside */
		enum health danger, inside;
		struct domain_status status;
		const struct tile *frame;    /* innermost frame around it, or NULL */
		bool in_filled;              /* an enclosing box has failed or is drained */
	} *tiles;                 /* [item] */
};

/* Evaluates all items of the map. `g`: NULL to draw nothing. The caller frees `tiles`. */
struct drawing find_status_of_boxes(const struct ui *ui, struct grid *g);

static inline bool is_framed(const struct map_item *item)
{
	return item->look == MAP_BOX || item->look == MAP_COUNTED;
}
/* Returns whether a tile is drawn filled, because its place is killed or drained. */
static inline bool is_filled(const struct tile *s)
{
	return s->status.mark != MARK_NONE;
}
/*
 * Returns whether a tile's failure alone stops or loses anything, or is as bad as the failure of
 * the box around it.
 */
bool is_weak_spot(const struct drawing *d, const struct tile *s);
/* Returns whether the place is on the side of a split brain that will lose its writes. */
bool will_lose_writes(const struct ui *ui, place_id p);
/*
 * Returns whether will_lose_writes() is the worst fact about a place, so that its label shows it.
 */
static inline bool is_losing_side(const struct ui *ui, place_id p, const struct tile *s)
{
	return health_is_failing(s->danger) && !health_is_outage(s->danger) && will_lose_writes(ui, p);
}

/* ---- elements of boxes ---- */

/*
 * Returns "DEAD" or "SHUT DOWN" for a node that failed alone or with a shared domain, or "" if its
 * box says it.
 */
const char *map_word_of_node(const struct ui *ui, place_id p);
/* Returns "CUT" for a node or a box without a frame that is cut off itself, or else "". */
const char *map_word_of_cut(const struct domain_status *status);
/* Draws a frame in the style for its danger and its status. */
void put_map_frame(const struct drawing *d, const struct map_item *item, const struct tile *s,
                   bool is_selected);
/* Draws " c-rack-1 ", highlighted if selected. Without colors, a selected name is ">c-rack-1<". */
void put_box_name(const struct ui *ui, struct pen *p, enum text_style style, const char *name,
                  bool is_selected);
/* Adds the names of only children, which share the box of their parent, as long as they fit. */
void put_only_children(const struct ui *ui, struct pen *p, place_id place);
/* Returns "*" if the place is marked, else "". */
const char *mark_sign(const struct ui *ui, place_id p);
/*
 * Adds "CUT OFF", or "CUT FROM west" if the partition is between two domains and there is room. It
 * can also be a partition of an only child, which shares the box. `sb` must be empty. Adds nothing
 * for a place that is only cut off with its parent.
 */
void sb_add_partition(struct strbuf *sb, const struct map_item *item, const struct tile *s,
                      const struct ui *ui);
enum text_style label_style(enum health danger);
/* Returns the style for the inside of a killed or drained box. */
enum text_style body_style(const struct tile *s);
enum text_style node_style(const struct drawing *d, const struct tile *s, bool has_replica);

/* ---- replicas ---- */

/*
 * Returns the shard whose replicas are shown: the selected shard, or the one kept on the map.
 * Returns NO_SHARD if there is none.
 */
uint32_t shard_on_map(const struct ui *ui);
/* Returns whether the map shows replicas instead of forecasts. */
bool shows_replicas(const struct ui *ui);
/* Returns whether nodes have letters for the roles of the shown shard's replicas. */
bool uses_replica_letters(const struct ui *ui);
/*
 * Adds the roles of the shown shard's replicas in the domain, such as "leader, replica" or "L, R".
 * If the map shows a whole service, adds its counts by role.
 */
void sb_add_replicas(const struct ui *ui, struct strbuf *sb, domain_id d);
/* Adds the replicas of the shard on the map that are on the box itself, not on a machine inside. */
void sb_add_own_replicas(const struct ui *ui, struct strbuf *sb, domain_id d);

/* ---- parts of the map ---- */

/*
 * Draws the content of a box of MAP_COUNTED: counts, and in a second row the names of children that
 * are down or do damage. A narrow screen has only one row, for the names if there are any.
 */
void put_child_counts(const struct drawing *d, const struct map_item *item);
/* Returns whether the failure of a single child of `p` does damage. */
bool has_weak_spot_inside(const struct ui *ui, place_id p);
/* Returns the rows below the shared domains on a narrow screen, which depend on the state. */
int map_count_changing_rows(const struct ui *ui);

/* Adds the names of the domains around this one, as many as fit: "us-east-1 › ". */
void sb_add_path_to(struct strbuf *sb, const struct ui *ui, domain_id d, int cells);
void put_narrow_item(const struct drawing *d, const struct map_item *item, const struct tile *s,
                     bool is_selected);

/* ---- map_close.c ---- */

/*
 * Returns the sign for an item with a replica that is too close to another, or "". A box has it for
 * the domains inside only if these aren't drawn.
 */
const char *map_close_sign(const struct ui *ui, const struct map_item *item);
bool map_has_close_sign(const struct ui *ui);
void put_close_legend(const struct ui *ui, struct pen *p);

/* ---- map_foot.c ---- */

/* Returns the width of a forecast's label, in a `form` of sb_add_failure_label(). */
int label_cells(const struct model *m, const struct forecast_total *total, int form);
/* Draws a shared domain below the boxes. */
void put_shared(const struct drawing *d, const struct map_item *item, const struct tile *s,
                bool is_selected);
/* Draws the legend, and the labels of the other rows below the boxes. */
void put_map_foot(const struct drawing *d, struct rect r);

/* ---- map_narrow.c ---- */

/* Columns that long names leave for labels on narrow screens. */
#define LONGEST_LABEL 17
/* Returns "DEAD", "SHUT DOWN" or "CUT" for a node that failed or is cut off alone, or "". */
const char *word_of_node(const struct ui *ui, domain_id d);

#endif
