/*
 * batches - the planner of maintenance batches
 *
 * level_places.c lists the places. partition.c puts them into batches, and asks drain_check.c
 * whether each shard is acceptable then. batches.c verifies the result with batch_simulation.c,
 * which applies each batch to a complete state.
 */
#ifndef ANALYSIS_BATCHES_BATCHES_P_H
#define ANALYSIS_BATCHES_BATCHES_P_H

#include "analysis/analysis_p.h"
#include "analysis/batches.h"

/* Votes, domains or replicas with data: how many are left, and how many are needed. */
struct margin { uint32_t left, needed; };

/* The first shard that isn't acceptable, when that happens, and its transition then. */
struct drain_loss {
	enum drain_failure when;
	uint32_t shard;
	transition_id transition;
	const struct doubt *doubt; /* for LOST_IN_DOUBT */
};

/* The batch of each place, or NO_BATCH. */
struct batch_partition { uint32_t *of, n; };
#define NO_BATCH UINT32_MAX

/* The last search that excluded a batch, and the last visit that tried it. */
struct batch_fit {
	uint32_t excluded, tried;
	/* for a large shard: the sum of the kinds of its domains in the batch, and its visit */
	uint64_t kinds;
	uint32_t summed;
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
	bool *drainable;

	/* ---- whether a shard is acceptable with some of its domains drained ---- */
	struct class_traits {
		bool included;         /* part of the question, and not broken before any drain */
		bool may_promote;      /* a drain may promote standbys, which stay voters afterwards */
		bool has_dependencies; /* depends on more than its own replicas, also for headroom */
	} *traits;                 /* [classes] */
	bool some_may_promote, some_have_dependencies; /* or networks are among the places */
	/* cached results of drain_leaves_headroom(), by placement class and transitions */
	struct table headroom;
#define HEADROOM_UNKNOWN 2
	uint64_t work;
	bool gave_up;    /* the work limit is reached, and all further results are unknown */
	/* results that are `false` only because a single shard took too much work */
	uint64_t unfinished;

	/* ---- the first batch that a place can be added to ---- */
	struct batch_partition partition;
	VEC(struct batch_fit) fits;
	uint32_t search, visit; /* numbers of the current search and of its current shard, from 1 */
	uint32_t open;          /* batches that may still be possible */
	uint32_t *containing;   /* scratch for list_containing_places() */
	/*
	 * [classes][replica] for the first replica in each domain: a hash that equivalent domains
	 * share, else 0. NULL until a large shard of the class needs it
	 */
	uint64_t **kinds;
	struct table fits_by_kinds; /* results of shard_survives_drain(), by class and sum of kinds */

	/*
	 * ---- batches applied to a state, one after the other ----
	 *
	 * The state includes effects that the checks above ignore: dependencies, domains whose children
	 * are all down, and standbys that were promoted in earlier batches.
	 */
	struct state *state; /* after the batches so far */
	/* the same without the current batch, to compare further failures; NULL without headroom */
	struct state *undrained;
	size_t start;      /* number of steps before the first batch */
	place_id *step_places; /* [nplaces] scratch */
	/*
	 * further failures are applied to complete states, because shards depend on more than their own
	 * replicas
	 */
	bool simulate_failures;
	uint32_t *failable; /* places that can fail, if `simulate_failures` */
	uint32_t nfailable;
	uint32_t tried; /* all sets of up to this number of further failures were tried */
	uint64_t simulated; /* evaluated shards for these failures */
	uint64_t overtime;  /* replicas that were evaluated after the time limit or Ctrl-C */

	struct state *before;       /* before the first batch */
	struct doubt_check *doubts; /* NULL if no doubt is open */

	/* ---- results ---- */
	struct table margin_of; /* index in `margins` by transition */
	VEC(struct margin) margins;
	/* places that can't be drained in their batch after all */
	VEC(struct removed { uint32_t place; struct drain_loss loss; }) removed;
	bool *early;      /* [nplaces] can't be drained after the others, so its batch comes first */
	uint32_t nearly;
	bool repeat;          /* another place became early, so all batches are simulated again */
	uint32_t *current;    /* [nplaces] scratch: the current batch */
	VEC(struct undrainable) undrainable;
	VEC(struct batch) batches;
};

/* The places of a batch, and one more. */
struct drain_set { const uint32_t *batch_of; uint32_t batch, extra; };

/* Iterates over the shards with a replica in a place. */
struct shard_cursor {
	const struct batch_planner *p;
	uint32_t place;
	uint32_t nvisited; /* domains visited so far: the place, or members of a shared domain */
	uint32_t at, end;  /* in the index of the current domain */
};

#define NO_INDEX UINT32_MAX
#define ANY_PAUSE ((duration)INT64_MAX / 2) /* a batch may pause writes */

/* ---- level_places.c ---- */

/*
 * Returns whether a drain may promote standbys, which then stay voters. After a forced recovery,
 * the initial state may have standbys that are voters in the file.
 */
bool may_promote_standby(const struct analysis *a, const struct placement_class *f);
void list_level_places(struct batch_planner *p);
/*
 * Stores the numbers of the places that contain a domain in `ret`, and returns how many there are:
 * up to one in the tree, or up to nshared shared domains.
 */
uint32_t list_containing_places(const struct batch_planner *p, domain_id d, uint32_t *ret);
/* Returns NO_SHARD at the end. It can return the same shard several times. */
uint32_t next_shard_in(struct shard_cursor *c);

/* ---- drain_check.c ---- */

/* Counts work in evaluated replicas. Returns false, and sets gave_up, at the limit. */
bool planner_spend(struct batch_planner *p, uint64_t work);
/* Returns whether an outcome of a shard is acceptable. */
bool is_drain_acceptable(const struct batch_planner *p, const struct placement_class *f,
                         const struct outcome *o);
/*
 * Returns whether failures do more harm with drained replicas, after which the outcome is not
 * acceptable, than without. One that always loses the last writes may then lose all data.
 */
bool is_more_harm(const struct batch_planner *p, const struct placement_class *f,
                  const struct outcome *drained, const struct outcome *undrained);
/*
 * Returns whether the shard survives the same further failures after the drain as without it. That
 * includes every set of up to `headroom` domains. `drained` is the transition of the step that
 * drains replicas, and `undrained` is the one before it. If that takes too much work, returns false
 * and sets gave_up or increments `unfinished`.
 */
bool drain_leaves_headroom(struct batch_planner *p, uint32_t class, transition_id undrained,
                           transition_id drained);
bool is_domain_drained(const struct batch_planner *p, domain_id d, struct drain_set c);
/*
 * Returns whether the shard is acceptable when these places are drained first. If that takes too
 * much work, returns false and sets gave_up or increments `unfinished`.
 */
bool shard_survives_drain(struct batch_planner *p, uint32_t shard, struct drain_set c);
/*
 * Returns how many domains of each shard can be drained together at most. Returns 0 if that depends
 * on more than the replicas of the shard, or if there are too many sets.
 */
uint32_t max_drained_together(struct batch_planner *p, uint32_t class);
/* Returns how many domains of the shard are marked in `drainable`. */
uint32_t count_drainable(const struct batch_planner *p, uint32_t shard);

/* ---- partition.c ---- */

/* Returns the first batch from `from` on that the place can be added to, or to->n. */
uint32_t first_fitting_batch(struct batch_planner *p, const struct batch_partition *to,
                             uint32_t place, uint32_t from);
/* Continues from equally good solutions but keeps the first one, which follows the file. */
void find_batch_partition(struct batch_planner *p);
/* Renumbers the batches by their first places. Those with an `early` place come first. */
void renumber_batches(struct batch_planner *p);

/* ---- batch_simulation.c ---- */

/* Undoes steps until `position` of them are in force. */
void undo_until(struct state *s, size_t position);
void step_on_places(struct batch_planner *p, struct state *s, enum verb verb,
                    const uint32_t *places, uint32_t n);
/*
 * Returns the loss while these places are drained, or after they are back. `further` includes
 * further failures. The state doesn't change.
 */
struct drain_loss simulate_batch(struct batch_planner *p, const uint32_t *places, uint32_t n,
                                 bool further);
/* The same for a single place and a shard that, by its own replicas, isn't acceptable then. */
struct drain_loss simulate_single_drain(struct batch_planner *p, uint32_t place, uint32_t shard);
/* Returns whether no more batches are simulated, because of the time limit or Ctrl-C. */
bool is_overtime_over(const struct batch_planner *p);

/* ---- least_headroom.c ---- */

struct margin margin_of_shard(const struct shard_why *w, enum target keep);
void rank_by_headroom(struct batch *b, struct low_headroom_shard new);

/* ---- inline, for hot loops ---- */

static inline bool is_shard_included(const struct batch_planner *p, uint32_t shard)
{
	return p->traits[p->a->of_shard[shard]].included;
}

#endif
