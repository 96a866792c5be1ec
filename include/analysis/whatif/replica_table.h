/*
 * replica_table - the replicas of all shards as a table: domains across, services down.
 *
 * Shards of a service share a row if they have the same replicas in each column, and the same
 * snapshot. It doesn't matter which of the replicas leads. Filling a table takes one pass over all
 * replicas, which can be interrupted.
 */
#ifndef ANALYSIS_WHATIF_REPLICA_TABLE_H
#define ANALYSIS_WHATIF_REPLICA_TABLE_H

#include "analysis/whatif/shard_snapshot.h"
#include "analysis/whatif/side_writes.h"
#include "model/model.h"

/* ---- columns: replica_columns.c ---- */

/* The columns from `first` to `last`, inclusive. */
struct column_range { uint32_t first, last; };
struct replica_columns {
	domain_id within;        /* ROOT, or the only domain whose parts have columns */
	uint8_t level;
	/*
	 * The domains of the level, and machines above it. If there are domains outside of `within`,
	 * they have the last column, whose domain is NO_DOMAIN.
	 */
	VEC(domain_id) all;
	struct column_range *of; /* [ndomains]; a domain above the level has several columns */
};
/* Makes a column for each domain of `level` inside `within`. The caller releases `c`. */
void replica_columns_init(struct replica_columns *c, const struct model *m, domain_id within,
                          uint8_t level);
void replica_columns_release(struct replica_columns *c);
/*
 * Sets ret[level] to the number of columns that the parts of `within` have at each level. A level
 * divides nothing if it has as many as the one above it.
 */
void replica_columns_count(const struct model *m, domain_id within, uint32_t ret[MAX_LEVELS + 1]);

/* ---- rows: replica_table.c ---- */

/* Why a machine that is up does its work badly. */
enum strain { STRAIN_NONE, STRAIN_SLOW, STRAIN_OVERLOADED, STRAINS };

/* The input of a table, which borrows all of it. The arrays may be NULL. */
struct replica_source {
	const struct state *state;
	const struct replica_columns *columns;
	const bool *flagged;    /* [nshards] shards that share no row with the others */
	const bool *is_close;   /* [nreplicas] replicas that break an anti-affinity rule */
	const uint32_t *groups; /* [nshards] only shards with the same number share a row */
	const uint8_t *strains; /* [ndomains] enum strain */
	uint8_t *crowding;      /* [nshards] zeros at first; tables of one model can share it */
	const uint16_t *sides;  /* [ndomains] see engine/network/partition_sides.h */
	const struct side_clients *clients; /* for the `writes` of the rows */
	/* show the simulated winner of an election, although another could have won */
	bool picks_winners;
};

struct replica_row {
	uint32_t service;
	uint32_t first, nshards; /* the first of its shards, and their number */
	uint32_t snapshot;       /* see replica_row_snapshot */
	struct side_writes writes;
	bool flagged;
	bool is_crowded; /* its shards have a fullest branch */
	/*
	 * Its shards have the same snapshot, but not the same cells. A service gets such rows when it
	 * has too many others.
	 */
	bool is_mixed;
	bool same_machines;      /* all of its shards list the same machines */
	bool same_leaders;       /* all have their leader in the same column */
};

/* A column with the last standby or backup of some shard. */
struct last_reserve { uint32_t service; enum replica_state state; };

struct replica_table {
	struct replica_source source;
	const struct model *model;
	VEC(struct replica_row) rows;         /* by service, in the order of their first shards */
	uint32_t *row_of;                   /* [nshards] */
	struct last_reserve *last_reserves; /* [columns]; the service is NO_SERVICE for none */
	uint32_t nfilled;                   /* shards that have their row */
	struct table_filler *filler;        /* private */
};

/* Starts an empty table. It is valid while the source doesn't change. */
void replica_table_begin(struct replica_table *t, const struct replica_source *source);
/* Adds shards, and subtracts the work from *budget. Returns true if shards remain. */
bool replica_table_fill(struct replica_table *t, uint32_t *budget);
void replica_table_release(struct replica_table *t);

/* Returns the snapshot that the row's shards share. Valid until the table grows or is released. */
const struct shard_snapshot *replica_row_snapshot(const struct replica_table *t,
                                                  const struct replica_row *row);
/* Returns the enum replica_state of each replica of a shard that has its row. */
const uint8_t *replica_table_states(const struct replica_table *t, uint32_t shard);

static inline bool replica_table_is_close(const struct replica_table *t, uint32_t shard, uint32_t i)
{
	return t->source.is_close && t->source.is_close[t->model->first_replica[shard] + i];
}

/* ---- cells: replica_marks.c ---- */

/* Replicas that a cell shows as one mark. */
struct replica_mark {
	struct column_range columns;
	enum replica_state state;
	enum strain strain;
	uint32_t count;
	domain_id place; /* its domain in the first shard; NO_DOMAIN from replica_marks_count() */
	bool is_partial; /* in some of the shards, it serves nothing */
	bool is_close;   /* see struct replica_source */
	bool votes;      /* by its role in the file */
};
typedef VEC(struct replica_mark) replica_marks;

/*
 * Returns a hash of the columns and roles of a shard's replicas, and of which are too close. Only
 * steps that change members change it.
 */
uint64_t replica_table_hash_placement(const struct replica_table *t, uint32_t shard);
/* Lists a mark for each replica of one shard, in the order of the topology. */
void replica_marks_of_shard(const struct replica_table *t, uint32_t shard, replica_marks *ret);
/* Lists a mark for each replica of the first of `n` rows with the same placement, by column. */
void replica_marks_list(const struct replica_table *t, const uint32_t *rows, size_t n,
                        replica_marks *ret);
/*
 * Counts the replicas of all shards in `n` rows, by column and state. Leaders count as
 * REPLICA_UP.
 */
void replica_marks_count(const struct replica_table *t, const uint32_t *rows, size_t n,
                         replica_marks *ret);

/*
 * A domain with several of a shard's voters (`voters` out of `of`), whose failure alone would stop
 * the healthy shard.
 */
struct crowded_domain { domain_id domain; uint32_t voters, of; };
/*
 * Returns the widest domain that has several of a shard's voters, but not all, or the one of these
 * that has the most. Returns NO_DOMAIN if there is none.
 */
domain_id shard_fullest_branch(const struct model *m, uint32_t shard);
/*
 * Tests whether that is a crowded domain, for a shard that can spare a replica. If it isn't, no
 * smaller one is. `domain` is then NO_DOMAIN.
 */
struct crowded_domain replica_table_crowded_branch(const struct state *s, uint32_t shard);
/*
 * Tests whether `p` is a crowded domain of a shard, even with all voters. If not, `domain` is
 * NO_DOMAIN.
 */
struct crowded_domain replica_table_count_crowd(const struct state *s, uint32_t shard, place_id p);

#endif
