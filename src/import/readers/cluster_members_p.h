/*
 * cluster_members - joins what several exports say about the members of one cluster.
 *
 * One export lists the members by name, and another one has their states, but only addresses.
 * Readers add each row, and the kind joins them after all files are read, so that the order of
 * exports doesn't matter.
 */
#ifndef IMPORT_READERS_CLUSTER_MEMBERS_P_H
#define IMPORT_READERS_CLUSTER_MEMBERS_P_H

#include "import/member_reports_p.h"
#include "import/reader_p.h"

/* Bits of cluster_member.facts. */
enum {
	MEMBER_LISTED = 1,  /* in a list of all members; set by cluster_add() */
	MEMBER_COUNTS = 2,  /* in an export that is not a --topology; set by cluster_add() */
	MEMBER_LEADS = 4,
	MEMBER_FACT = 8,    /* the first fact that a kind can define itself */
};

/* What an export says about a member. */
struct cluster_member {
	uint64_t id;            /* 0: unknown */
	struct slice key;       /* its ID as text, if the output has one. `id` may be 0 */
	struct slice addresses; /* addresses or URLs for clients, separated by commas */
	struct slice host, where;
	uint32_t machine;
	enum role role;
	struct member_report own; /* if the member itself printed the row; `machine` is ignored */
	unsigned facts;           /* MEMBER_ bits; after cluster_join(), from all exports */

	/* set by cluster_add() */
	unsigned own_facts; /* MEMBER_ bits of this row alone */
	struct cluster_member *next;
	struct cluster_member *same; /* the row that represents the member; NULL: this one */
	size_t replica;              /* its index in inventory.replicas + 1; 0: none yet */
	uint16_t source;             /* number of the output that has the row */
};

/* The exports of a cluster. It is part of the memory of a kind, and zeroed at first. */
struct cluster_rows {
	struct cluster_member *last;
	size_t rows;
	uint32_t service;
	bool listed;      /* an export has all members */
	bool views;       /* an output can have what several members say about each other */
	uint32_t partial; /* index + 1 of the shard of exports that can lack members; 0: none */
};

/* An export of the cluster. */
struct cluster_export {
	struct reader *r;
	struct cluster_rows *cluster;
	uint32_t shard;
	bool lists_all;
};

/* Returns "10.0.0.1:2379" for "http://10.0.0.1:2379/". */
static inline struct slice without_scheme(struct slice url)
{
	struct slice rest = slice_after(url, "://");

	return slice_before(rest.at ? rest : url, "/");
}

/* Begins to add an export. `lists_all`: it has all members of the cluster. */
struct cluster_export cluster_begin(struct reader *r, struct cluster_rows *c, bool lists_all);
/*
 * Adds a shallow copy of a row, and makes its addresses IDs of its machine. If the export lists all
 * members, also adds the member's replica. Too many rows are an error.
 */
void cluster_add(const struct cluster_export *e, const struct cluster_member *m);

/*
 * Joins the rows of each member, and the leader becomes the first replica. If no export lists all
 * members, the known ones are the replicas. Call it once, after all files are read.
 */
void cluster_join(struct reader *r, struct cluster_rows *c);
/* Iterates over the joined members. Begins with `m` = NULL, and returns NULL after the last one. */
struct cluster_member *cluster_next(const struct cluster_rows *c, const struct cluster_member *m);

/* Returns the row that represents a member after cluster_join(). */
static inline const struct cluster_member *member_of_row(const struct cluster_member *m)
{
	while (m->same)
		m = m->same;
	return m;
}
/* Returns whether an export lists all members, and this member isn't among them. */
static inline bool is_stranger(const struct cluster_rows *c, const struct cluster_member *m)
{
	return c->listed && !(m->facts & MEMBER_LISTED);
}
/*
 * Records that `n` members were down, without knowing which. Members with any of the MEMBER_ bits
 * in `known` are ruled out. The states of the others are unknown, and `n` of them start as down.
 */
void cluster_unknown_states(struct reader *r, const struct cluster_rows *c, size_t n,
                            unsigned known);
/* Records that the members had no leader or no quorum: see inv_mark_unavailable(). */
void cluster_mark_unavailable(struct reader *r, const struct cluster_rows *c);
/*
 * Records that a member was up, but cut off or behind. Like cluster_mark_unavailable(), it must
 * follow cluster_join().
 */
void cluster_mark_lagging(struct inventory *inv, const struct cluster_rows *c,
                          const struct cluster_member *m);

#endif
