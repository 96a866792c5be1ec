/*
 * load - who serves the clients of each shard, how busy that makes each machine, and where the load
 * goes after a failure
 *
 *	struct loads *l = loads_new(state_first_engine(s));
 *	struct machine_load *machines = xcalloc(m->ndomains, sizeof(*machines));
 *
 *	loads_in(l, s, machines);
 *	if (load_is_too_high(&machines[d], 1)) ...
 *	loads_free(l);
 *
 * "Before" is always the file with everything up. There, the load of a machine belongs to the
 * shards that it serves, and after a failure it goes to those who serve these shards then. Without
 * `load` in the file, only shards are counted. docs/analysis.md has the rules.
 *
 * Machines are domains with replicas. An array of them is indexed by domain, [ndomains].
 */
#ifndef ANALYSIS_LOAD_LOAD_H
#define ANALYSIS_LOAD_LOAD_H

#include "analysis/analysis.h"
#include "base/mem.h"

/* How load is divided among shards in the healthy state, and caches. */
struct loads;

/* Borrows the engine, which must have the file's original members: see state_first_engine(). */
struct loads *loads_new(struct engine *e);
void loads_free(struct loads *l);

/*
 * Loads are shares of the machine's capacity: 1 is full. They are rounded to billionths, so that
 * equal ones can be compared. All are 0 if the file has no `load`.
 */
struct machine_load {
	/* Number of shards that it leads. Where an election decides, the expected number. */
	double leads_before, leads;
	double before, now; /* load with everything up, and in the state */
	bool certain;       /* false if an election decides: then `now` is the most that it may get */
	bool up;      /* some replica on it is up, and reached by clients */
};

/*
 * Returns whether a machine is up, and carries more than `most` and more than with everything up.
 * `most` is a share of its capacity: 1 is full.
 */
static inline bool load_is_too_high(const struct machine_load *m, double most)
{
	return m->up && m->now > most && m->now > m->before;
}

/*
 * Computes the load of all machines in a state, which can have other members than the file. Takes
 * time for each shard, about 20 ms for a million.
 */
void loads_in(struct loads *l, const struct state *s, struct machine_load *ret);

/* Returns the busiest machine that is up, or NO_DOMAIN. The first one of equals. */
domain_id load_busiest_machine(const struct model *m, const struct machine_load *machines);
/* Returns the busiest overloaded machine, or NO_DOMAIN. *ret_others counts the other ones. */
domain_id load_most_overloaded(const struct model *m, const struct machine_load *machines,
                               uint32_t *ret_others);
/*
 * Returns the next service with a replica on a machine, or NO_SERVICE after the last one. Set `*at`
 * to 0 before the first call.
 */
uint32_t load_next_service_on(const struct model *m, domain_id machine, uint32_t *at);
/*
 * Sets ret[service] if load_is_too_high() holds for a machine with one of its replicas, at full
 * capacity. Leaves the other elements as they are.
 */
void load_find_overloaded_services(const struct model *m, const struct machine_load *machines,
                                   bool *ret);
/* Among machines that lead more shards than before, returns the one with most, or NO_DOMAIN. */
domain_id load_most_promoted(const struct model *m, const struct machine_load *machines);

/* ---- where leaders move ---- */

struct leader_moves {
	place_list from;    /* what the step takes down */
	/* where the new leaders are, at the level of the first place in `from`; in file order */
	VEC(struct leader_destination { domain_id to; uint32_t shards; }) to;
	double voted;       /* number of shards whose next leader an election decides */
	double left;        /* shards that nobody leads now */
};

/* Finds where leadership goes from the domains that a step kills, drains or isolates. */
void leader_moves_find(struct loads *l, const struct state *before, const struct state *after,
                       const struct step *step, struct leader_moves *ret);
void leader_moves_release(struct leader_moves *moves);

/* ---- single failures ---- */

/* The machines that get load or leaders after the failure of a domain. */
struct failure_load {
	place_id failed;
	const domain_id *touched; /* in any order */
	uint32_t ntouched;
	const struct machine_load *machines; /* only those in `touched` are set */
	const struct state *state;           /* the state after the failure; only for try_failures() */
};
typedef void failure_load_fn(void *context, const struct failure_load *f);

/*
 * Calls `visit` after each single failure at these levels that is still possible, in the order of
 * the file. The failures follow `start`, or the healthy state for NULL. `work_limit` can be NULL.
 */
void load_for_each_failure(struct loads *l, const struct state *start,
                           const struct level_set *levels, struct work_limit *work_limit,
                           failure_load_fn *visit, void *context);

/* ---- the order of followers ---- */

/* A shard whose replicas should be listed in another order: `order` has their present indices. */
struct follower_order { uint32_t shard; const uint16_t *order; };
struct follower_orders {
	VEC(struct follower_order) shards; /* in the order of the file */
	bool tried;                        /* some failure is required, and was tried */
	/* the machine that must still carry more than it may after a failure, or NO_DOMAIN */
	domain_id overloaded;
	struct machine_load load;
};

/*
 * Lets followers change places where the list decides who leads next, until no single required
 * failure overloads a machine. Leaders stay, and so do the members of each shard. Leaves out shards
 * with erasure coding, those in `fixed`, which can be NULL, and the other services if one is given.
 * The orders are in the arena. `fixed` is [nshards], and NO_SERVICE selects all services. The
 * caller frees ret->shards.
 */
void load_order_followers(struct engine *e, uint32_t service, const bool *fixed,
                          struct work_limit *work_limit, struct arena *arena,
                          struct follower_orders *ret);

#endif
