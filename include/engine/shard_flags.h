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

enum shard_flag {
	SHARD_REPLICA_SHORT = 1 << 0, /* a replica is missing */
	SHARD_NO_SPARE = 1 << 1,      /* it lacks a replica, and one more failure could stop it */
	SHARD_SOME_CLIENTS = 1 << 2,  /* writes or reads work, but not for everybody */
	SHARD_STALE_READS = 1 << 3,
	SHARD_NO_READS = 1 << 4,
	SHARD_NO_WRITES = 1 << 5,
	SHARD_SPLIT = 1 << 6,          /* several sides of a partition accept writes */
	SHARD_CONFLICTS = 1 << 7,      /* these sides all keep their writes, and must merge them */
	SHARD_WRITES_AT_RISK = 1 << 8, /* acknowledged writes are missing, and may come back */
	SHARD_WRITES_LOST = 1 << 9,    /* acknowledged writes are lost permanently */
	SHARD_DATA_OFFLINE = 1 << 10,  /* too few copies are up; the data comes back with them */
	SHARD_DATA_LOST = 1 << 11,     /* no copy is left, whatever comes back */
	/*
	 * An outcome alone doesn't show these: see shard_flags_of_pause() and
	 * analysis/whatif/outcome_table.h.
	 */
	SHARD_PAUSE = 1 << 12,        /* writes pause for longer than accepted, and resume */
	SHARD_WAITS = 1 << 13,        /* it has stopped only because a dependency has */
	SHARD_SLOW = 1 << 14,         /* writes wait for a slow machine */
	SHARD_OVERLOAD = 1 << 15,     /* a machine with one of its replicas is over capacity */
	SHARD_CUT_OFF = 1 << 16,      /* it accepts writes only inside an isolated domain */
	SHARD_PART_REMAINS = 1 << 17, /* what is offline or lost is only a part of its service's data */
};
typedef uint32_t shard_flags;

#define ALL_SHARD_FLAGS ((shard_flags)(2 * SHARD_PART_REMAINS - 1))
/* With any of these, a shard has stopped. */
#define STOP_FLAGS ((shard_flags)(SHARD_STALE_READS | SHARD_NO_READS | SHARD_NO_WRITES))
#define LOSS_FLAGS \
	((shard_flags)(SHARD_WRITES_AT_RISK | SHARD_WRITES_LOST | SHARD_DATA_OFFLINE | \
	               SHARD_DATA_LOST))
/* The losses that stay if everything comes back, and those that this undoes. */
#define PERMANENT_LOSS_FLAGS ((shard_flags)(SHARD_WRITES_LOST | SHARD_DATA_LOST))
#define PENDING_LOSS_FLAGS (LOSS_FLAGS & ~PERMANENT_LOSS_FLAGS)
#define NO_COPY_FLAGS ((shard_flags)(SHARD_DATA_OFFLINE | SHARD_DATA_LOST))
#define DATA_FLAGS (LOSS_FLAGS | SHARD_CONFLICTS)
/* Nobody notices these until something else fails. */
#define RESERVE_FLAGS ((shard_flags)(SHARD_REPLICA_SHORT | SHARD_NO_SPARE))

/* Returns the flags that an outcome shows by itself: none from SHARD_PAUSE on. */
shard_flags shard_flags_of(const struct outcome *o);
/*
 * Returns SHARD_PAUSE if the shard accepts writes after a pause that is longer than `accepted`.
 */
shard_flags shard_flags_of_pause(const struct outcome *o, duration accepted);
/*
 * Returns the flags that a change from `was` to `is` adds or makes worse. `idle` is the outcome
 * after a step without actions: its losses and its pause don't count for the change. `accepted` is
 * the longest pause that does no harm.
 */
shard_flags shard_flags_between(const struct outcome *was, const struct outcome *idle,
                                const struct outcome *is, duration accepted);
/* Returns the new flags about writes and reads that would also have come without the change. */
shard_flags shard_flags_of_time(const struct outcome *was, const struct outcome *idle,
                                const struct outcome *is);

/* A shard runs if it accepts writes and answers with current data, at least for some clients. */
static inline bool outcome_is_running(const struct outcome *o)
{
	return availability_serves(o->writes) && availability_serves(o->reads);
}

/* Returns whether a shard serves nothing current. With `shard_outage`, other shards then stop. */
static inline bool outcome_serves_nothing(const struct outcome *o)
{
	return o->writes == AVAILABLE_NO && !availability_serves(o->reads);
}

/* Returns whether a shard serves the same clients after the failure of any one more replica. */
static inline bool outcome_has_spare(const struct outcome *o)
{
	return outcome_is_running(o) && o->spare == SPARE_FOR_ALL;
}

/* ---- clients ---- */

/*
 * Returns whether writes or current reads work for at least some clients, or the data is safe. Data
 * is judged by loss.verdict_if_moved.
 */
bool target_holds(enum target t, const struct outcome *o);
/*
 * Returns the clients of a shard that don't get the target, as bits: none if it holds for all
 * clients, and all if it is broken. Only outcomes of the same shard can be compared.
 */
uint64_t outcome_unserved_clients(enum target t, const struct outcome *o);
/* Returns whether some clients get the target with the outcome `was`, but not with `is`. */
static inline bool outcome_loses_clients(enum target t, const struct outcome *was,
                                         const struct outcome *is)
{
	return (outcome_unserved_clients(t, is) & ~outcome_unserved_clients(t, was)) != 0;
}

/* ---- scales ---- */

/* A shard with `all` of these flags gets the label, such as an enum health. */
struct scale_row { shard_flags all; unsigned label; };
/* A test requires each scale to rank or to ignore every flag. */
struct scale {
	const struct scale_row *rows; /* the first one whose flags are all present applies */
	size_t nrows;
	shard_flags ignored;
};
/* Returns the label of the row that applies, or 0. */
unsigned scale_label(const struct scale *scale, shard_flags flags);

#endif
