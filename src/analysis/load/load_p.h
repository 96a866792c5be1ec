/*
 * load - private declarations of analysis/load.
 *
 * servers.c finds out who serves a shard after a transition. load.c divides the load of each
 * machine among its shards, and adds it up again in any state. failure_load.c tries single
 * failures. leader_moves.c follows the leaders of a failed domain, and followers.c looks for
 * another order of followers.
 */
#ifndef ANALYSIS_LOAD_P_H
#define ANALYSIS_LOAD_P_H

#include "analysis/load/load.h"

/* Who serves the clients of a shard after a transition: indices of replicas in listed order. */
struct servers {
	uint16_t first;      /* replica on the machine that led with everything up, or NO_PEER */
	struct servers *next; /* for another `first` and the same transition, or NULL */
	bool works;          /* it accepts writes, or serves reads */
	/* together: each replica in `at` serves a part; otherwise one of them serves all */
	bool together, led;  /* led: the leader is up */
	uint16_t n, nlive, ncopies;
	const uint16_t *at;     /* [n] replicas that serve it, or may be elected to */
	const uint16_t *live;   /* replicas that are up */
	const uint16_t *copies; /* [ncopies] live replicas that can serve reads */
};

struct servers_cache {
	struct engine *engine; /* the results are for its transitions; NULL before the first one */
	struct arena arena;
	VEC(struct servers *) of; /* [transition] a list, or NULL */
};

struct loads {
	struct engine *engine; /* has the file's original members */
	const struct model *m;
	struct servers_cache servers; /* for this engine */
	/* for the last two engines with other members, such as before and after a step */
	struct servers_cache elsewhere[2];
	bool last_elsewhere;          /* index of the one that was used last */
	uint16_t *first;             /* [shard] replica that leads with everything up, or NO_PEER */
	/* [domain] */
	struct machine {
		double size;             /* its capacity */
		double before;           /* its load with everything up */
		double rest;             /* the part of `before` that belongs to no shard */
		double part;  /* load per shard that it serves, per unit of the service's weight */
		double reads; /* load per shard with a copy on it, if it only serves reads */
		bool by_traffic;         /* weights are the traffic of services; otherwise 1 */
		double leads;            /* number of shards that it leads with everything up */
	} *machines;
	bool any_reads;              /* some machines only serve reads */

	/* scratch memory of add_served_shard() */
	uint32_t mark;
	uint32_t *serves, *served;   /* [domain] equal to `mark`: serves the shard now, did so before */
	VEC(struct lost_part { domain_id machine; double load; }) lost;
};

/* The load that all shards put on a machine. */
struct machine_sum {
	double certain; /* load that doesn't depend on elections */
	double voted;   /* its equal share of the shards whose leader is elected */
	double whole;   /* the full load of the largest such shard */
	double leads;
	int32_t nvoted;              /* number of these shards */
	bool up;
};
struct machine_sums {
	struct machine_sum *of;         /* [domain] */
	/* the domains that were changed; `seen` is NULL if nobody asks */
	VEC(domain_id) touched;
	bool *seen;
};

/* Who serves a shard with everything up, and in a state. */
struct served_shard {
	uint32_t service;
	const domain_id *first_places, *places; /* its replicas with everything up, and now */
	const struct servers *first, *now;
	double load; /* total over all of its servers */
};

/* ---- load.c ---- */

/* Returns who serves a shard after the transition `t` of engine `e`, and with everything up. */
struct served_shard find_served_shard(struct loads *l, struct engine *e, uint32_t service,
                                      uint32_t shard, transition_id t);

/* Returns a shard's load on the machine `d`, one of its `servers`, with everything up. */
static inline double part_of(const struct loads *l, uint32_t service, domain_id d, uint16_t servers)
{
	const struct service *sv = &l->m->services[service];
	const struct machine *machine = &l->machines[d];

	return sv->load >= 0 ? sv->load / servers :
	                       machine->part * (machine->by_traffic ? sv->traffic : 1);
}

/* Returns the sum for a machine, and records the machine in `touched`. */
static inline struct machine_sum *touch(struct machine_sums *sums, domain_id d)
{
	if (sums->seen && !sums->seen[d]) {
		sums->seen[d] = true;
		vec_push(&sums->touched, d);
	}
	return &sums->of[d];
}

/* Shares the load of a lost machine among those that serve the shard now, and have its data. */
void share_lost_load(const struct loads *l, struct machine_sums *sums, uint32_t service,
                     const domain_id *places, const struct servers *now, struct lost_part part);
/* Returns the total load of a shard over all its servers, with everything up. */
double load_of_shard(const struct loads *l, const struct served_shard *shard);
/* Adds the reads of machines that no longer have a copy of the shard to those that do. */
void add_read_load(struct loads *l, struct machine_sums *sums, const struct served_shard *shard,
                   double sign);
/* Adds a shard's load to each machine, or subtracts it with `sign` -1. `whole` can only grow. */
void add_served_shard(struct loads *l, struct machine_sums *sums, const struct served_shard *shard,
                      double sign);
/* Adds all shards in a state. */
void add_load_of_all_shards(struct loads *l, struct machine_sums *sums, const struct state *s);
/* Returns the load of a machine with everything up. set_load_now() sets the other members. */
struct machine_load load_before(const struct loads *l, domain_id d);
/* Sets `leads`, `now`, `certain` and `up` from the machine's sum. */
void set_load_now(const struct loads *l, domain_id d, const struct machine_sum *sum,
                  struct machine_load *ret);

/* ---- failure_load.c ---- */

/*
 * The same as load_for_each_failure(). If `with_state` is set, `visit` also gets the state after
 * each failure, and the touched machines in the order of the file. This is slower.
 */
void try_failures(struct loads *l, const struct state *start, const struct level_set *levels,
                  struct work_limit *work_limit, failure_load_fn *visit, void *context,
                  bool with_state);

/* ---- servers.c ---- */

void servers_cache_release(struct servers_cache *c);
/* The slow path of servers_of(): computes the result, and adds it to the cache. */
const struct servers *find_servers(struct servers_cache *c, struct engine *e, uint32_t shard,
                                   transition_id t, uint16_t first);

/* ---- inline, for hot loops ---- */

/* Adds an equal part of a load to each of some replicas. */
static inline void add_equally(struct machine_sums *sums, const domain_id *places,
                               const uint16_t *at, uint16_t n, double load)
{
	for (uint16_t i = 0; i < n && load != 0; i++)
		touch(sums, places[at[i]])->certain += load / n;
}

/* Adds the load of a shard to those who may lead it, or subtracts it with `sign` -1. */
static inline void add_to_leaders(struct machine_sums *sums, const domain_id *places,
                                  const struct servers *now, double load, double sign)
{
	double part = now->n == 1 ? sign : sign / now->n;

	for (uint16_t i = 0; i < now->n; i++) {
		struct machine_sum *sum = touch(sums, places[now->at[i]]);

		sum->leads += now->led ? part : 0;
		if (now->n == 1) {
			sum->certain += part * load;
			continue;
		}
		sum->nvoted += sign > 0 ? 1 : -1;
		sum->voted += part * load;
		if (sign > 0 && load > sum->whole)
			sum->whole = load;
	}
}

/* Returns who serves a shard after `t`. Valid until the cache is used for another engine. */
static inline const struct servers *servers_of(struct servers_cache *c, struct engine *e,
                                               uint32_t shard, transition_id t, uint16_t first)
{
	const struct servers *s = c->engine == e && t < c->of.len ? c->of.at[t] : NULL;

	while (s && s->first != first)
		s = s->next;
	return s ? s : find_servers(c, e, shard, t, first);
}

static inline const struct servers *healthy_servers(struct loads *l, uint32_t shard)
{
	return servers_of(&l->servers, l->engine, shard, evaluate_healthy(l->engine, shard),
	                  l->first[shard]);
}

#endif
