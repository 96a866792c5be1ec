/*
 * shards - the view "Shards": a row for each shard, with the largest losses first.
 *
 * shards_view.c has the list, shard_ranking.c its order, shard_cells.c the texts of a row, and
 * shard_filter.c decides which rows are shown.
 */
#ifndef UI_SHARDS_P_H
#define UI_SHARDS_P_H

#include "analysis/whatif/leaders.h"
#include "analysis/whatif/shard_snapshot.h"
#include "ui/view/view_p.h"

/* ---- shard_ranking.c ---- */

/* What decides the rank of a shard. */
struct shard_severity {
	struct missing_data missing;
	enum health health;
	bool is_in_doubt, misses_requirement;
};

struct shard_ranking {
	uint64_t version;       /* of the state that it is for */
	bool uses_requirements; /* missed requirements are known, and count */
	bool uses_doubts;       /* the report has some */
	uint32_t nranked;
	uint32_t *severity_of; /* [nshards] an index in `severities` */
	VEC(struct shard_severity) severities;
	struct table by_key, by_value; /* find that index from key_of_shard(), and from a severity */
};

/* Returns a key that shards only share if their snapshots, cuts and doubts are the same. */
uint64_t key_of_shard(const struct ui *ui, uint32_t shard);
/* Returns whether it is for the current state, and for all that is known about it. */
bool shard_ranking_is_current(const struct shard_ranking *r, const struct ui *ui);
/* Starts again if the ranking is outdated. Returns whether there is more to do. */
bool shard_ranking_work(struct shard_ranking *r, const struct ui *ui, uint32_t *budget);
/* Lists all shards of a complete ranking, the worst first. Equal ones stay in the file's order. */
void shard_ranking_list(const struct shard_ranking *r, uint32_t *ret);
void shard_ranking_release(struct shard_ranking *r);

/* ---- shard_cells.c ---- */

/* The optional columns are adjacent, and in the order of enum extra_column. */
enum shard_column {
	COL_NAME,
	COL_DATA,
	COL_NOW,
	COL_QUORUM,
	COL_LATENCY,
	COL_ODDS,
	COL_TRAFFIC,
	COL_RTO,
	COL_LEADER,
	SHARD_COLUMNS
};

struct shard_row {
	uint32_t shard;
	struct shard_why why;
	struct shard_snapshot now;
	struct leaders leaders;
	bool is_in_doubt;
};
struct shard_row shard_row_of(const struct ui *ui, uint32_t shard);
void shard_row_release(struct shard_row *row);

/* Draws a cell, except for the name and the optional columns. */
void put_shard_cell(const struct ui *ui, struct pen *p, const struct shard_row *row,
                    enum shard_column column);

/* ---- shard_filter.c ---- */

struct filter_term {
	bool (*passes)(const struct ui *ui, const struct filter_term *t, uint32_t shard);
	bool negated;
	/* a shard matches if `statuses` has bit outcome.status, or `verdicts` has bit outcome.data */
	unsigned statuses, verdicts;
	VEC(place_id) places;
	uint32_t number;
	/* comparison with `number`; `equal` also means an exact match of `text` */
	bool less, equal, more;
	char *text;
	char *word;         /* a term without a key also matches the rows that show it; or NULL */
	struct table shown; /* whether they do, for each kind of row that was tried */
};

/* A filter such as "stopped orders in:rack-01 live<3". Shards must match all terms. */
struct filter {
	char *text;       /* as typed; NULL: no filter */
	char *error;      /* message about an unknown name, or NULL */
	bool *only;       /* [nshards] the shards that can pass, or NULL for all */
	unsigned columns; /* 1 << enum shard_column for those on the screen */
	VEC(struct filter_term) terms;
};
/* Replaces the filter with the terms in `text`. An unknown name sets f->error. */
void filter_set(struct filter *f, const struct model *m, const char *text);
/* Forgets what the rows show. Call it when the state or the columns have changed. */
void filter_restart(struct filter *f, unsigned columns);
/* Returns whether a shard matches all terms, and f->only if that is set. False with f->error. */
bool filter_passes(const struct ui *ui, struct filter *f, uint32_t shard);
void filter_release(struct filter *f);

#endif
