/*
 * outcome_table - the rows of the replica table without its cells: a line for the shards of a
 * service that have the same snapshot, wherever their replicas are. The parts of a service have no
 * lines, because its own snapshot has their effect.
 */
#ifndef ANALYSIS_WHATIF_OUTCOME_TABLE_H
#define ANALYSIS_WHATIF_OUTCOME_TABLE_H

#include "analysis/load/load.h"
#include "analysis/unknowns/unknowns.h"
#include "analysis/whatif/replica_table.h"

enum { LINE_EXAMPLES = 16 };

struct outcome_line {
	uint32_t service, nshards;
	uint32_t examples[LINE_EXAMPLES]; /* its first shards */
	const struct shard_snapshot *now;
	shard_flags flags;     /* the snapshot's flags, and those that an outcome alone doesn't show */
	duration pause;        /* longest pause in the last step, if the shards accept writes */
	uint32_t paused_shard; /* the first shard with that pause */
	bool pauses_differ;    /* some shards pause for less than `pause` */
	duration slower;       /* how much longer the slowest writes take */
	uint32_t ncut_off;     /* shards that accept writes only inside an isolated domain */
	unknown_bits unknowns; /* the unknowns that could make one of its shards worse */
	uint16_t sides[2];     /* the sides of the partition that now->speakers are on, or 0 */
};
typedef VEC(const struct outcome_line *) outcome_line_list;

/* The input of a table, which borrows all of it. Only `state` is required. */
struct outcome_source {
	const struct state *state;
	const struct machine_load *machines; /* [ndomains] */
	const bool *only;                    /* [nshards] the shards that get lines */
	const duration *accepted_pause;      /* overrides the pause that each service accepts */
	const unknown_bits *unknowns;        /* [nshards] see struct named_unknown */
	size_t nunknowns;
	bool are_pauses_over;                /* the last step only killed what was down long before */
};

struct outcome_table {
	const struct state *state;
	const struct model *model;
	VEC(struct outcome_line) lines; /* by service */
	shard_flags *flags;             /* [nservices] the flags of all its lines together */
	enum health worst;
	bool omits_elections; /* its user explains them, as a lesson does with its numbered writes */
	size_t nunknowns;               /* as in the source; 0 if no line has any */
	uint16_t *sides;                /* see engine/network/partition_sides.h; may be NULL */
	struct replica_columns columns;
	struct replica_table replicas;
	bool *only;                     /* a copy of the source's, or NULL */
	uint32_t *line_of_row;          /* see outcome_line_of */
	/* used instead of `replicas` by outcome_table_of_shard() */
	struct shard_snapshot only_snapshot;
};

/* The table is valid while the state doesn't change, and can't be moved. Visits each replica. */
void outcome_table_init(struct outcome_table *t, const struct outcome_source *source);
/* Like outcome_table_init() for one shard, without visiting the others. Ignores source->only. */
void outcome_table_of_shard(struct outcome_table *t, const struct outcome_source *source,
                            uint32_t shard);
void outcome_table_release(struct outcome_table *t);

/* Returns the line of a shard in a table of all shards. The shards of parts have none. */
static inline const struct outcome_line *outcome_line_of(const struct outcome_table *t,
                                                         uint32_t shard)
{
	return &t->lines.at[t->line_of_row[t->replicas.row_of[shard]]];
}

static inline bool outcome_line_has(const struct outcome_table *t, const struct outcome_line *line,
                                    uint32_t shard)
{
	return (!t->only || t->only[shard]) && outcome_line_of(t, shard) == line;
}

/* Lists all lines, the worst first. */
void outcome_table_worst_lines(const struct outcome_table *t, outcome_line_list *ret);
/* Orders outages first, then by the amount of missing data, then by the health of these flags. */
int outcome_lines_compare(const struct outcome_line *a, const struct outcome_line *b,
                          shard_flags counted);

/* If a shard accepts writes, but only those from inside an isolated place, returns that place. */
place_id shard_isolated_place(const struct state *s, uint32_t shard);
static inline bool shard_is_cut_off(const struct state *s, uint32_t shard)
{
	return shard_isolated_place(s, shard) != NO_PLACE;
}
/* Returns whether that is because a shared domain with `effect: apart` is dead. */
bool shard_is_cut_off_by(const struct state *s, uint32_t shard, place_id network);

#endif
