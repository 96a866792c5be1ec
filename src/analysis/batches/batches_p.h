/*
 * batches - the planner of maintenance batches
 *
 * level_places.c lists the places. partition.c puts them into batches, and asks drain_check.c
 * whether each placement class would be harmed then. That is fast, but only a forecast. batches.c
 * verifies the result with batch_simulation.c, which puts each batch to the test of `can`.
 *
 * Below, a `place` is an index in batch_planner.places, and not a place_id. A large shard has so
 * many replicas that large_shards.c keeps a running sum for each batch, called a share, instead of
 * visiting them all.
 */
#ifndef ANALYSIS_BATCHES_BATCHES_P_H
#define ANALYSIS_BATCHES_BATCHES_P_H

#include "analysis/analysis_p.h"
#include "analysis/batches/batches.h"
#include "analysis/can/maintenance_p.h"
#include "engine/sweep.h"
#include "model/replica_index.h"

/* Votes, domains or replicas with data: how many are left, and how many are needed. */
struct margin { uint32_t left, needed; };

/* `of` has the batch of each place, or NO_BATCH. `n` is the number of batches. */
struct batch_partition { uint32_t *of, n; };
#define NO_BATCH UINT32_MAX

/* The last search that excluded a batch, and the last visit that tried it. */
struct batch_fit { uint32_t excluded, tried; };

/* The domains of a large shard that are in one batch. */
struct batch_share {
	uint32_t batch;
	uint32_t next;    /* index of another share of the shard, or NO_INDEX */
	uint32_t domains; /* number of domains */
	uint64_t kinds;   /* sum of large_class.kinds over these domains */
	domain_id around; /* a domain that contains all of them */
	fault_changes drained;
};

/* What is known about the large shards of a placement class. */
struct large_class {
	/* [replica] for the first one in each domain, a hash that equivalent domains share; else 0 */
	uint64_t *kinds;
	uint32_t harmless; /* see count_harmless_drains() */
	bool may_recover;  /* a subset of a harmless set of domains can be harmful */
};

struct batch_planner {
	struct analysis *a;
	const struct model *m;
	const struct batches_question *q;
	struct batches *ret;
	struct arena arena; /* memory of the arrays */

	/* ---- places of the level ---- */
	place_id *places;
	uint32_t nplaces;
	/* [ndomains] number of the place that contains the domain; NULL for shared domains */
	uint32_t *index_of;
	bool has_large_shards; /* only if the places are in the tree */
	bool *drainable;
	/* [nplaces] at the start: whether it leads any shard, and how many one-shard services */
	struct place_leaders { bool any; uint32_t services; } *leaders;

	/* ---- whether a shard is harmed with some of its domains drained ---- */
	struct class_traits {
		bool included;         /* its harm counts for the question */
		bool may_promote;      /* a drain may promote standbys, which stay voters afterwards */
		bool has_dependencies; /* depends on more than its own replicas, also for headroom */
		bool has_one_in_each_place; /* each replica is alone in a domain of the level */
		transition_id settled; /* after a step without actions */
		/* [set of drained replicas as bits] 1 + the forecast, or 0; NULL until it is needed */
		uint8_t *forecasts;
		struct large_class *large; /* NULL until it is needed */
	} *traits;                 /* [classes] */
	bool some_may_promote, some_have_dependencies, some_hand_over;
	struct table headroom; /* enum headroom, by placement class and transition */
	uint64_t work;   /* evaluated replicas */
	/* `work` as if each forecast evaluated all replicas, so that shortcuts don't change the plan */
	uint64_t effort;
	bool gave_up;    /* the work limit is reached, and all further results are unknown */
	/* results that are `false` only because a single shard took too much work */
	uint64_t unfinished;

	/* ---- the first batch that a place can be added to ---- */
	struct batch_partition partition;
	VEC(struct batch_fit) fits;
	uint32_t search, visit; /* numbers of the current search and of its current shard, from 1 */
	uint32_t open;          /* batches that may still be possible */
	uint32_t *containing;   /* scratch for list_containing_places() */

	/* ---- large shards, by the batches of the partition that is being changed ---- */
	VEC(struct batch_share) shares;
	struct table share_of;       /* index in `shares`, by shard and batch */
	struct table first_share_of; /* index in `first_shares`, by shard */
	VEC(uint32_t) first_shares;
	struct table harm_by_kinds;  /* enum shard_harm, by the sum of the drained kinds */
	struct table harm_by_domain; /* the same for all replicas in a domain, by shard and domain */

	/*
	 * ---- batches applied to a state, one after the other ----
	 *
	 * The state includes effects that the checks above ignore: dependencies, domains whose children
	 * are all down, and standbys that were promoted in earlier batches.
	 */
	struct state *state; /* after the batches so far */
	size_t start;        /* number of steps before the first batch */
	struct sweep plans;  /* all batches of a plan are one trial on `state` */
	place_id *step_places; /* [nplaces] scratch */
	struct maintenance_question question; /* its step is the batch that is being tried */
	struct maintenance judge;             /* judges steps from `state`, as `can` does */
	bool judges_headroom;                 /* false: the forecast of drain_check.c is exact */
	/* some shards are large, and no loads tell replicas apart */
	bool has_stand_ins;
	/* from the last simulate_batch(): the harm without handovers, and those that avoid it */
	struct maintenance_result unprepared;
	/* from the same: the harmed shards behind its loss, if there are any */
	shard_numbers objecting;
	uint64_t overtime; /* replicas that were evaluated after the time limit or Ctrl-C */

	struct state *before;           /* before the first batch */
	struct unknown_check *unknowns; /* from `before`; NULL if no unknown is open */
	struct state *later; /* after the batches of the last question that depends on them */
	uint64_t later_hash; /* of its steps */
	struct unknown_check *later_unknowns; /* from `later` */
	struct table refusal_of;              /* index in `refusals`, by earlier steps and batch */
	VEC(struct batch_refusal {
		const struct unknown *unknown; /* NULL for a batch that is allowed */
		const uint32_t *shards;        /* that it harms under the unknowns */
		size_t nshards;
	})
	refusals;

	/* ---- results ---- */
	struct table margin_of; /* index in `margins` by transition */
	VEC(struct known_margin { struct margin margin; shard_flags flags; }) margins;
	/* places that can't be drained in their batch after all */
	VEC(struct removed { uint32_t place; struct drain_loss loss; }) removed;
	bool *early;      /* [nplaces] can't be drained after the others, so its batch comes first */
	uint32_t nearly;  /* number of `early` places */
	bool repeat;          /* another place became early, so all batches are simulated again */
	bool puts_leaders_last;
	bool forbids_splits; /* a batch that needs one ends the simulation */
	bool was_refused;    /* the last batch needed one */
	uint32_t *current;    /* [nplaces] scratch: the current batch */
	VEC(struct undrainable) undrainable;
	VEC(struct batch) batches;
};

/* The places i with batch_of[i] == batch, and the place `extra`. */
struct drain_set { const uint32_t *batch_of; uint32_t batch, extra; };

/* Iterates over the shards with a replica in a place. */
struct shard_cursor {
	const struct batch_planner *p;
	uint32_t place;
	uint32_t nvisited; /* domains visited so far: the place, or members of a shared domain */
	uint32_t at, end;  /* in the index of the current domain */
};

#define NO_INDEX UINT32_MAX
/* With fewer replicas, an analysis of all shards takes no time, so no forecast goes unverified. */
#define FEW_REPLICAS 10000u

/* ---- level_places.c ---- */

/* Sets `places`, `nplaces` and `index_of`. */
void list_level_places(struct batch_planner *p);
void list_too_wide_places(const struct batch_planner *p, struct batches *ret);
/* Sets `leaders`. Needs `traits` and `containing`. */
void count_leaders(struct batch_planner *p);
/*
 * Stores the numbers of the places that contain a domain in `ret`, and returns how many there are:
 * up to one in the tree, or up to nshared shared domains.
 */
uint32_t list_containing_places(const struct batch_planner *p, domain_id d, uint32_t *ret);
/* Returns the next shard, or NO_SHARD at the end. Shards that aren't large can repeat. */
uint32_t next_shard_in(struct shard_cursor *c);
/* Returns the replicas of a large shard in a domain of the tree. */
struct replica_range replicas_in_domain(const struct batch_planner *p, uint32_t shard, domain_id d);

/* ---- drain_check.c ---- */

/* Counts work in evaluated replicas. Returns false, and sets gave_up, at the limit. */
bool planner_spend(struct batch_planner *p, uint64_t work);
/* Returns whether a domain is inside one of the places of the set. */
bool is_domain_drained(const struct batch_planner *p, domain_id d, struct drain_set c);
/*
 * Returns the harm to the shard when these places are drained first, after a handover if one is
 * possible. If that takes too much work, returns HARM_HEADROOM and sets gave_up or increments
 * `unfinished`.
 */
enum shard_harm forecast_harm(struct batch_planner *p, uint32_t shard, struct drain_set c);
/* Like forecast_harm(), for a shard of the class with these replicas drained. */
enum shard_harm forecast_for_class(struct batch_planner *p, uint32_t class,
                                   const fault_changes *drained);
static inline bool shard_survives_drain(struct batch_planner *p, uint32_t shard, struct drain_set c)
{
	return forecast_harm(p, shard, c) == HARM_NONE;
}
/*
 * Returns how many domains of each shard can be drained together at most. Returns 0 if that depends
 * on more than the replicas of the shard, or if there are too many sets.
 */
uint32_t max_drained_together(struct batch_planner *p, uint32_t class);
/*
 * Returns a number of these domains of a class that can be drained together, whichever they are.
 * Returns 0 unless nearly all of them are equivalent, and further drains bring nothing back.
 */
uint32_t count_harmless_drains(struct batch_planner *p, uint32_t class, const struct units *units);
/* Returns how many domains of the shard are marked in `drainable`. */
uint32_t count_drainable(const struct batch_planner *p, uint32_t shard);

/* ---- large_shards.c: forecasts that take no time for the other replicas of a shard ---- */

/* The same as forecast_harm() for a single place. */
enum shard_harm forecast_alone(struct batch_planner *p, uint32_t shard, uint32_t place);
/* Returns the first share of a shard, or NO_INDEX. */
uint32_t first_share(const struct batch_planner *p, uint32_t shard);
/* The same as shard_survives_drain() for the batch of a share, and one more place. */
bool share_survives_drain(struct batch_planner *p, uint32_t shard, uint32_t share, uint32_t place);
/*
 * Moves a place to a batch or to NO_BATCH, and updates the shares. If `to` is in->n, that adds a
 * batch.
 */
void move_place(struct batch_planner *p, struct batch_partition *in, uint32_t place, uint32_t to);
/* Rebuilds the shares for another partition. */
void count_shares(struct batch_planner *p, const struct batch_partition *of);
void large_shards_release(struct batch_planner *p);

/* ---- partition.c ---- */

/*
 * Returns the first batch from `from` on that the place can be added to, or to->n. The shares must
 * have been counted for `to`.
 */
uint32_t first_fitting_batch(struct batch_planner *p, const struct batch_partition *to,
                             uint32_t place, uint32_t from);
/* Returns the batch with the other half of a place's redundant pair, or NO_BATCH. */
uint32_t batch_of_partner(const struct batch_planner *p, const struct batch_partition *in,
                          uint32_t place);
/*
 * Sets p->partition to as few batches as it can find, by trying several orders of the places. Among
 * equally good solutions, it keeps the first, which follows the file.
 */
void find_batch_partition(struct batch_planner *p);
/*
 * Renumbers the batches: those with an `early` place first, those with leaders last if that is
 * wanted, and otherwise by their first places. Returns whether their order has changed.
 */
bool renumber_batches(struct batch_planner *p);

/* ---- large_batches.c ---- */

/*
 * `loss` is that of the last simulate_batch(), which had all places. Returns [n], to be freed: why
 * each place has to leave. Those without a loss have just been simulated together. Returns NULL if
 * they have to be added one by one.
 */
struct drain_loss *find_losses_in_large_batch(struct batch_planner *p, const uint32_t *places,
                                              uint32_t n, struct drain_loss loss);

/* ---- batch_unknowns.c ---- */

/* Sets `unknowns`, once `before` is set. */
void batch_unknowns_begin(struct batch_planner *p);
void batch_unknowns_end(struct batch_planner *p);
/* Adds an unknown to those that the result names, unless one has its ID. */
void note_batch_unknown(struct batch_planner *p, const struct unknown *u);
/*
 * Notes the unknowns under which the step of `question` does harm after the steps of `settled`.
 * The result has no unknown if there are none. Otherwise, for a single place, it has the first.
 */
struct batch_refusal find_unknown_against_batch(struct batch_planner *p,
                                                const struct state *settled);

/* ---- batch_simulation.c ---- */

/* Undoes all batches. */
void return_to_start(struct batch_planner *p);
/*
 * Returns the loss while these places are drained, or after they are back. `further` includes
 * further failures. The state doesn't change.
 */
struct drain_loss simulate_batch(struct batch_planner *p, const uint32_t *places, uint32_t n,
                                 bool further);
/* The same as simulate_batch() for a single place, and a shard with this forecast. */
struct drain_loss simulate_single_drain(struct batch_planner *p, uint32_t place,
                                        struct harmed_shard forecast);
/*
 * Drains the places of the last simulate_batch(), which lost nothing, describes them in `ret`, and
 * brings them back. The steps stay in p->state. `number` is the batch's number in the partition.
 * The arrays in `ret` are in p->ret->arena.
 */
void take_batch(struct batch_planner *p, uint32_t number, const uint32_t *places, uint32_t n,
                struct batch *ret);
/* Returns whether no more batches are simulated, because of the time limit or Ctrl-C. */
bool is_overtime_over(const struct batch_planner *p);

/* ---- batch_effects.c: what the last step of the state, which drained a batch, does ---- */

/* Sets `paused`, `pause` and `unreadable`. Shards that a handover spares don't pause. */
void find_pauses(const struct batch_planner *p, struct batch *ret);
/* Sets `shards`, the tightest of them, `no_spare` and `stopped`. */
void rank_shards(struct batch_planner *p, uint32_t batch, struct batch *ret);

/* ---- inline, for hot loops ---- */

static inline bool is_large_shard(const struct batch_planner *p, uint32_t shard)
{
	return p->has_large_shards && replica_index_is_cheaper(p->m, shard, 1);
}

static inline bool is_shard_included(const struct batch_planner *p, uint32_t shard)
{
	return p->traits[p->a->of_shard[shard]].included;
}

#endif
