/* marks - the marks of replicas and their legend, which the Replicas view and the Map share */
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

/* "★ a1  ● b1", "★ ● ●  ◇", "★●● ◇", and for counts also "3✕★3●◇" */
enum strip_form { STRIP_NAMED, STRIP_SPACED, STRIP_TIGHT, STRIP_PACKED, STRIP_FORMS };

struct mark_strip {
	VEC(struct strip_mark) marks; /* by side, voters first, and then in the order of the tree */
	enum strip_form form;
	bool is_cut; /* it ends in an ellipsis */
};
void mark_strip_release(struct mark_strip *strip);

/* Returns the marks of a shard in `form`, or in the fullest shorter one that fits. */
struct mark_strip fit_mark_strip(const struct ui *ui, uint32_t shard, enum strip_form form,
                                 int cells);
/* Returns the width to plan for a shard, whatever its state is. */
int usual_strip_width(const struct model *m, uint32_t shard, enum strip_form form);
void put_mark_strip(const struct ui *ui, struct pen *p, const struct mark_strip *strip);
/* Returns the place of the replica whose mark is in cell `x` of the strip, or NO_PLACE. */
place_id place_in_mark_strip(const struct ui *ui, const struct mark_strip *strip, int x);

/* ---- replicas/legend.c ---- */

/* How the shown columns are cut from each other. */
struct column_cuts {
	bool has_wall;
	domain_id ends[2], bridge; /* a cut with a third column that reaches both ends; or NO_DOMAIN */
};

/* Under Stop: no further service stops, but more shards or requests fail. */
#define SIGN_OF_WORSE "+"

/* The signs that are on the screen. */
struct legend {
	bool states[REPLICA_STATES], strains[STRAINS], roles[ROLES];
	bool has_partial_writes; /* under Writes */
	bool has_partial, has_close, has_weak_rows, has_unknowns, has_spans, has_writes;
	uint32_t shards, replicas, machines; /* the first number of each kind, as an example; or 0 */
	bool names_shards;                   /* labels have their number without a noun */
	struct column_cuts cuts;
	/* only on the Map: */
	bool has_worst_shards; /* the marks of a row are those of one shard */
	bool has_lit_marks, has_walls, has_counts_of_tree, has_total_loss, has_worse;
};

void legend_add_strip(struct legend *legend, const struct ui *ui, uint32_t shard,
                      const struct mark_strip *strip);
/* Explains the signs, in at most `rows` rows. */
void write_legend(struct lines *ls, const struct ui *ui, const struct legend *legend, int width,
                  int rows);

#endif
