/*
 * shard_flags - the facts about a shard, which everything that judges an outcome starts from.
 *
 * A scale is a table over these facts: see engine/health.h for people, and engine/harm.h for
 * exit statuses and JSON. Reports and views look their words up there, and don't read outcomes.
 */
#ifndef ENGINE_SHARD_FLAGS_H
#define ENGINE_SHARD_FLAGS_H

#include <stddef.h>

#include "engine/outcome.h"
#include "model/requirements.h"

enum trouble {
	TROUBLE_REPLICA_SHORT = 1 << 0,
	TROUBLE_NO_SPARE = 1 << 1,       /* it has less to spare than with everything up */
	TROUBLE_SOME_CLIENTS = 1 << 2,   /* writes or reads work, but not for everybody */
	TROUBLE_STALE_READS = 1 << 3,
	TROUBLE_NO_READS = 1 << 4,
	TROUBLE_NO_WRITES = 1 << 5,
	TROUBLE_SPLIT = 1 << 6,          /* several sides of a partition accept writes */
	TROUBLE_CONFLICTS = 1 << 7,      /* and all of them keep theirs */
	TROUBLE_WRITES_AT_RISK = 1 << 8, /* acknowledged writes are missing, and may come back */
	TROUBLE_WRITES_LOST = 1 << 9,    /* they can't */
	TROUBLE_DATA_OFFLINE = 1 << 10,
	TROUBLE_DATA_LOST = 1 << 11,
	/*
	 * An outcome alone doesn't show these: see troubles_of_pause() and
	 * analysis/whatif/outcome_table.h.
	 */
	TROUBLE_PAUSE = 1 << 12,         /* writes pause for longer than accepted, and resume */
	TROUBLE_WAITS = 1 << 13,         /* it has stopped only because a dependency has */
	TROUBLE_SLOW = 1 << 14,
	TROUBLE_OVERLOAD = 1 << 15,      /* of a machine with one of its replicas */
	TROUBLE_CUT_OFF = 1 << 16,       /* it accepts writes only inside an isolated domain */
};
typedef uint32_t trouble_set;

#define ALL_TROUBLES ((trouble_set)(2 * TROUBLE_CUT_OFF - 1))
/* With any of these, a shard has stopped. */
#define STOP_TROUBLES ((trouble_set)(TROUBLE_STALE_READS | TROUBLE_NO_READS | TROUBLE_NO_WRITES))
#define LOSS_TROUBLES \
	((trouble_set)(TROUBLE_WRITES_AT_RISK | TROUBLE_WRITES_LOST | TROUBLE_DATA_OFFLINE | \
	               TROUBLE_DATA_LOST))
#define DATA_TROUBLES (LOSS_TROUBLES | TROUBLE_CONFLICTS)
/* Nobody notices these until something else fails. */
#define RESERVE_TROUBLES ((trouble_set)(TROUBLE_REPLICA_SHORT | TROUBLE_NO_SPARE))

trouble_set troubles_of(const struct outcome *o);
/*
 * Returns TROUBLE_PAUSE if the shard accepts writes after a pause that is longer than `accepted`.
 */
trouble_set troubles_of_pause(const struct outcome *o, duration accepted);
/*
 * Returns the troubles that a change adds or makes worse. `idle` is the outcome if nothing had
 * happened: what that loses is no consequence of the change, and neither is its pause.
 */
trouble_set troubles_between(const struct outcome *was, const struct outcome *idle,
                             const struct outcome *is, duration accepted);
/* Returns those of them about writes and reads that would have come without the change, too. */
trouble_set troubles_of_time(const struct outcome *was, const struct outcome *idle,
                             const struct outcome *is);

/* A shard runs if it accepts writes and answers with current data, at least for some clients. */
static inline bool is_running(const struct outcome *o)
{
	return is_yes_or_partial(o->writes) && is_yes_or_partial(o->reads);
}

/* Returns whether it serves nothing current. With `shard_outage`, other shards then stop. */
static inline bool is_shard_out(const struct outcome *o)
{
	return o->writes == ANSWER_NO && !is_yes_or_partial(o->reads);
}

/* It has a spare if it serves the same clients after the failure of any one more replica. */
static inline bool has_spare(const struct outcome *o)
{
	return is_running(o) && o->spare == SPARE_FOR_ALL;
}

/* ---- clients ---- */

bool target_holds(enum target t, const struct outcome *o);
/*
 * Returns the clients of a shard that don't get the target, as bits: none if it holds for all
 * clients, and all if it is broken. Only outcomes of the same shard can be compared.
 */
uint64_t unserved_clients(enum target t, const struct outcome *o);
/* Returns whether some clients get the target with the outcome `was`, but not with `is`. */
static inline bool loses_clients(enum target t, const struct outcome *was, const struct outcome *is)
{
	return (unserved_clients(t, is) & ~unserved_clients(t, was)) != 0;
}

/* ---- scales ---- */

struct scale_row { trouble_set all; unsigned label; };
/* A test requires each scale to rank or to ignore every trouble. */
struct scale {
	const struct scale_row *rows; /* the first one whose troubles are all present applies */
	size_t nrows;
	trouble_set ignored;
};
/* Returns the label of the row that applies, or 0. */
unsigned scale_label(const struct scale *scale, trouble_set troubles);

#endif
