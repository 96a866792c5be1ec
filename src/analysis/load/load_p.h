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
	/* all of them serve it, each a part; otherwise one of them serves it alone */
	bool together, led;  /* led: the leader is up */
	uint16_t n, nlive, ncopies;
	const uint16_t *at;
	const uint16_t *live;   /* replicas that are up */
	const uint16_t *copies; /* of these, the ones that can serve reads */
};

struct servers_cache {
	struct engine *engine; /* the results are for its transitions; NULL before the first one */
	struct arena arena;
	VEC(struct servers *) of; /* [transition] a list, or NULL */
};

struct loads {
	struct engine *engine;       /* of the file */
	const struct model *m;
	struct servers_cache servers; /* for this engine */
	/* for the last two other ones, which have other members, as before and after a step */
	struct servers_cache elsewhere[2];
	bool last_elsewhere;          /* index of the one that was used last */
	uint16_t *first;             /* [shard] replica that leads with everything up, or NO_PEER */
	/* [domain] */
	struct machine {
		double size;             /* what it can carry */
		double before;           /* its load with everything up */
		double rest;             /* of `before`, what belongs to no shard */
		double part;             /* of each shard that it serves, for each weight of its service */
		double reads;            /* of each shard with a copy on it, if it serves none */
		bool by_traffic;         /* weights are the traffic of services; otherwise 1 */
		double leads;            /* shards with everything up */
	} *machines;
	bool any_reads;              /* some machines only serve reads */

	/* scratch memory of add_served_shard() */
	uint32_t mark;
	uint32_t *serves, *served;   /* [domain] equal to `mark`: serves the shard now, did so before */
	VEC(struct lost_part { domain_id machine; double load; }) lost;
};

/* What all shards ask of a machine. */
struct machine_sum {
	double certain;
	double voted;                /* equal parts of shards for which votes decide */
	double whole;                /* the largest of these shards as a whole */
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
	const domain_id *first_places, *places; /* of its replicas */
	const struct servers *first, *now;
	double load;                 /* what it asks of all of its servers together */
};

/* ---- load.c ---- */

struct served_shard find_served_shard(struct loads *l, struct engine *e, uint32_t service,
                                      uint32_t shard, transition_id t);

/* Returns what a shard asks of a machine that serves it with everything up, as one of `servers`. */
static inline double part_of(const struct loads *l, uint32_t service, domain_id d, uint16_t servers)
{
	const struct service *sv = &l->m->services[service];
	const struct machine *machine = &l->machines[d];

	return sv->load >= 0 ? sv->load / servers :
	                       machine->part * (machine->by_traffic ? sv->traffic : 1);
}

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
/* Returns what a shard asks of all of its servers together, with everything up. */
double load_of_shard(const struct loads *l, const struct served_shard *shard);
/* Adds the reads of machines that no longer have a copy of the shard to those that do. */
void add_read_load(struct loads *l, struct machine_sums *sums, const struct served_shard *shard,
                   double sign);
/* Adds what a shard asks of each machine, or subtracts it with `sign` -1. `whole` can only grow. */
void add_served_shard(struct loads *l, struct machine_sums *sums, const struct served_shard *shard,
                      double sign);
/* Adds all shards in a state. */
void add_load_of_all_shards(struct loads *l, struct machine_sums *sums, const struct state *s);
/* Returns the load of a machine with everything up, without the members about a state. */
struct machine_load load_before(const struct loads *l, domain_id d);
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
/* Adds the result for a new transition. */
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

/* The result is valid until the cache is used for another engine. */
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
