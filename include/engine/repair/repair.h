/*
 * repair - what a `repair` step did: time passed until each system had replaced what it can.
 *
 * Each system gives up machines that are down, and replaces their replicas one after another. The
 * result has no partial states. struct repair in model/semantics.h has the rules of each system.
 *
 * A struct repair_result has a struct lost_replica for each replica that was lost, with its new
 * machine or the reason why it waits. A repair that replaces replicas changes members, so the state
 * gets another engine and model (engine/state.h).
 */
#ifndef ENGINE_REPAIR_REPAIR_H
#define ENGINE_REPAIR_REPAIR_H

#include "engine/state.h"

/* Why a lost replica is not replaced. */
enum repair_wait {
	WAITS_NOT,      /* it was replaced */
	WAITS_SYSTEM,   /* the system doesn't replace replicas by itself */
	WAITS_UNKNOWN,  /* nobody has described what the system does */
	WAITS_LEVEL,    /* the failed domain is so large that the system waits for its return */
	WAITS_LEAST,    /* the system has given up too many machines already */
	WAITS_NEED,     /* a dependency that the repair needs is down */
	WAITS_QUORUM,   /* the shard accepts no writes, so its members can't change */
	WAITS_DATA,     /* too few replicas with data are left */
	WAITS_MACHINES, /* no machine is left that has no replica of the shard */
	WAITS_SPREAD,   /* 'spread' can't be met */
	WAITS_ROOM,     /* the machines have no room */
	WAITS
};
extern const char *const repair_wait_names[WAITS];

struct lost_replica {
	uint32_t shard;
	uint16_t replica; /* its index in the shard */
	enum repair_wait wait;
	domain_id from, to;  /* `to` is NO_DOMAIN if it waits, or is divided among machines */
	domain_id awaited;   /* for WAITS_LEVEL: the failed domain that the system waits for */
	double bytes;        /* its size; 0 if unknown */
};

/* How full a machine was before the last repair, and is now: bytes used and its capacity. */
struct fullness { domain_id machine; double before, now, capacity; };

struct repair_result {
	const struct lost_replica *replicas; /* in the order of the file */
	uint32_t nreplicas;
	struct fullness fullest;             /* `machine` is NO_DOMAIN if no capacity is known */
};

/*
 * Returns what the last step repaired, or NULL if it has no `repair`. It is valid until the next
 * step, undo or redo.
 */
const struct repair_result *state_repair_result(const struct state *s);
/*
 * Returns how long the repair of a service takes at least, or DURATION_NONE if its speed or the
 * size of its replicas is unknown. `service` must have replicas that were replaced.
 */
duration state_repair_time(const struct state *s, uint32_t service);
/*
 * A failure after which replicas find no room on the other machines: shards that stay short of a
 * replica, and the size of these replicas. `domain` is NO_DOMAIN if there is none.
 */
struct missing_room { domain_id domain; uint32_t shards; double bytes; };
/*
 * Finds the worst shortage of each service after the failure of one domain, for each level that is
 * set in `levels`. Small domains come first, because most systems repair only these, and then the
 * domains that have the most data. Ends after about `most` lost replicas, but tries one domain of
 * each level. Sets ret_untried[level] to the number of domains that it left out. Returns an array
 * [level][service] that the caller frees. Undone steps of the state are lost.
 */
struct missing_room *repair_find_missing_room(struct state *s, const bool levels[], uint32_t most,
                                              uint32_t ret_untried[]);
/*
 * Returns how full a machine is now, and was before the last repair (the same without one).
 * `capacity` is AMOUNT_NONE if it is unknown.
 */
struct fullness state_fullness(const struct state *s, domain_id machine);

#endif
