/* query - state of a query, and functions that the tables share */
#ifndef SQL_TABLES_QUERY_P_H
#define SQL_TABLES_QUERY_P_H

#include <math.h>

#include "analysis/survive/survive.h"
#include "analysis/traffic/traffic.h"
#include "base/bisect.h"
#include "base/mem.h"
#include "base/table.h"
#include "model/changed_model.h"
#include "sql/sql.h"

enum table_id {
	TABLE_LEVELS, TABLE_DOMAINS, TABLE_SHARED, TABLE_SHARED_MEMBERS, TABLE_SERVICES, TABLE_NEEDS,
	TABLE_SHARDS, TABLE_REPLICAS, TABLE_OUTCOMES, TABLE_VERDICT, TABLE_TOLERANCES, TABLE_FINDINGS,
	TABLE_SCENARIOS, TABLE_FLOWS, TABLE_GRPS, QUERY_TABLES
};

struct scenario_step { uint32_t scenario, step; };
struct membership_row { uint32_t shared, member; };
struct need_row { uint32_t service, need; };

struct query {
	struct state *state;
	const struct model *m;
	struct engine *engine;
	struct sql *db;
	struct arena arena;
	struct sql_relation tables[QUERY_TABLES];

	struct analysis *analysis;
	/* `analysis` was created on demand, and is freed with the query */
	bool own_analysis;
	const char **paths;             /* cache by place; NULL if not computed or too large */
	uint32_t trials;                /* number of open what-if cursors */
	struct table shard_names;       /* maps the hash of a name to a shard */
	bool shards_indexed;
	struct tolerance **tolerances;  /* by service; NULL if not computed yet */
	struct traffic *traffic;        /* NULL if not computed yet */
	uint64_t traffic_version;       /* version of the state for `traffic` */
	struct model_text text_of_file; /* zeroed if it isn't known */
	struct diag_list findings;
	bool checked, has_texts; /* `findings` was computed; it also has the messages */
	VEC(struct scenario_step) scenario_steps; /* rows of `scenarios` */
	domain_list domains;                      /* rows of `domains`: all that aren't hidden */
	VEC(struct membership_row) memberships;   /* rows of `shared_members` */
	VEC(struct need_row) needs;
};

/* Returns the analysis, and creates it on first use. */
struct analysis *query_analysis(struct query *q);
/*
 * Returns the replication traffic in the current state. It belongs to `q`, and is valid until the
 * state changes.
 */
const struct traffic *query_traffic(struct query *q);
/* Passes the path of a place to `out` as the column's value, as all give_ functions do. */
void give_path(struct query *q, place_id p, struct sql_out *out);
/* Returns the first shard with this name, or NO_SHARD. `service` can be NO_SERVICE. */
uint32_t query_shard_named(struct query *q, uint32_t service, const char *name, size_t len);

/* Each function sets its elements of q->tables. */
void add_topology_tables(struct query *q);
void add_service_tables(struct query *q); /* `services`, `needs` and `scenarios` */
void add_shard_table(struct query *q);
void add_replica_table(struct query *q);
void add_traffic_table(struct query *q);
void add_whatif_tables(struct query *q);
void add_check_tables(struct query *q);

/* Columns that `shards` and `outcomes` share. */
enum outcome_column {
	OUTCOME_STATUS, OUTCOME_WRITES, OUTCOME_READS, OUTCOME_DATA, OUTCOME_RPO, OUTCOME_RTO,
	OUTCOME_LIVE, OUTCOME_LEADER, OUTCOME_FALLBACK, OUTCOME_SPLIT, OUTCOME_COLUMNS
};
#define OUTCOME_COLUMN_ROWS \
	{"status", SQL_TEXT, "ok, degraded, at-risk, write-only, read-only, stale, down or split", false}, \
	{"writes", SQL_TEXT, "yes, partial or no", false}, \
	{"reads", SQL_TEXT, "yes, partial, stale or no", false}, \
	{"data", SQL_TEXT, "safe, tail, stale, backup or lost", false}, \
	{"rpo", SQL_REAL, "seconds; infinite if unbounded", false}, \
	{"rto", SQL_REAL, "seconds, for the last step; infinite if unbounded", false}, \
	{"live", SQL_INT, "number of replicas that take part; with replication_factor, of machines that are up", false}, \
	{"leader", SQL_INT, "replica id of the leader, or of the last one; NULL if `replicas` has none", false}, \
	{"fallback", SQL_INT, "1 if running in fallback mode", false}, \
	{"split", SQL_INT, "1 if in split brain", false}
void give_outcome(const struct query *q, const struct state *s, uint32_t shard,
                  enum outcome_column column, struct sql_out *out);

/* These pass seconds. For DURATION_NONE, give_time() passes NULL, give_bounded_time() infinity. */
static inline void give_time(struct sql_out *out, duration d)
{
	if (d != DURATION_NONE)
		sql_give_real(out, duration_seconds(d));
}
static inline void give_bounded_time(struct sql_out *out, duration d)
{
	sql_give_real(out, d == DURATION_NONE ? (double)INFINITY : duration_seconds(d));
}
static inline void give_string(struct sql_out *out, const struct model *m, str_id s)
{
	sql_give_word(out, str_text(m->strings, s));
}
/* These pass NULL if the model was not loaded from a file. */
void give_line(struct sql_out *out, const struct model *m, uint32_t line);
static inline void give_file(struct sql_out *out, const struct model *m, struct src_pos pos)
{
	sql_give_word(out, pos.file < m->nfiles ? m->files[pos.file] : NULL);
}

/* Access paths for the query planner: by row number, by an ascending column, or by a search */
#define PATH_BY_ROW(column_) \
	{.column = (column_), .order = SQL_BY_ROW, .ranges = true, .sorted = true, .unique = true, \
	 .grouped = true, .distinct = UINT64_MAX}
#define PATH_SORTED(column_, distinct_) \
	{.column = (column_), .order = SQL_BY_ROW, .ranges = true, .sorted = true, .grouped = true, \
	 .distinct = (distinct_)}
#define PATH_FOUND(column_, distinct_) \
	{.column = (column_), .order = SQL_BY_FINDING, .distinct = (distinct_)}

/*
 * Returns the wanted integers that are ids from 0 to n - 1. *ret_end is exclusive, and equals
 * *ret_first if there are none.
 */
void clamp_range(const struct sql_wanted *w, uint64_t n, uint64_t *ret_first, uint64_t *ret_end);
/* Returns the first shard of a service, or the number of shards if there is no such service. */
uint64_t first_shard(const struct model *m, uint64_t service);

#define TABLE_COLUMNS(list) .columns = (list), .ncolumns = COUNT_OF(list)
#define TABLE_PATHS(list) .paths = (list), .npaths = COUNT_OF(list)

/* Returns the `id` of a domain in SQL, which doesn't count hidden domains. */
static inline int64_t query_domain_id(const struct query *q, domain_id d)
{
	if (q->domains.len == q->m->ndomains)
		return d;
	return (int64_t)bisect_first_from(q->domains.at, q->domains.len, sizeof(d), d);
}

#endif
