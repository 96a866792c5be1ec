/*
 * copies - shards with fewer copies than machines.
 *
 * The file lists the machines of a cluster, and each part of the data is on some of them (struct
 * copies, model/semantics.h). Such a shard represents all placements that the system can choose,
 * and its outcome is the worst one. Machines that no step told apart are of one *kind*, so
 * placements on the same kinds have the same state. A placement is evaluated like any other shard,
 * as a shard of the class `class->placement`.
 *
 *	machines     n1 n2 n3 n4 n5, three copies
 *	kill n1      kinds: n1 is 0, the others are 1
 *	placements   1 1 1, and 0 1 1 in each order, because each copy can lead
 */
#ifndef ENGINE_COPIES_P_H
#define ENGINE_COPIES_P_H

#include "engine/verdict/step_p.h"

#define MAX_KINDS 64u
/* Placements by kind. With more kinds or placements, the outcome `is_cut_short`. */
#define MAX_PLACEMENTS 20000u

/* What is known about the placements of a shard between steps. */
struct placements {
	uint16_t ncopies;
	const uint8_t *kind_of;  /* [machines] */
	uint32_t n;
	const uint8_t *kinds;    /* [n][ncopies] the kind of machine that has each copy */
	const uint32_t *states;  /* [n] numbers of shard_states */
};

/* A largest set of machines that can each have a copy at the same time, up to all copies. */
struct copy_room { uint16_t n, machines[MAX_COPIES]; };

/* The placements during a step, which splits kinds of machines that it treats differently. */
struct kind_split {
	bool has_partition; /* after the step */
	const struct shard_class *class;
	const struct quorum_levels *quorum_levels;
	uint16_t ncopies;
	uint8_t nkinds, was[MAX_KINDS]; /* number of kinds, and the old kind of each */
	uint16_t example[MAX_KINDS];    /* a machine of each kind */
	VEC(uint8_t) kinds;             /* as in struct placements */
	VEC(uint32_t) states;           /* before the step, and after it once the caller sets them */
	struct copy_room room[MAX_KINDS]; /* for each kind, until kinds are merged */
	bool incomplete;                /* there are more kinds or placements than the limits */
	uint8_t *kind_of;               /* [machines] */
};

/* Returns the placements of a shard before its first step. All of them have the state 0. */
struct placements first_placements(const struct shard_class *k,
                                   const struct quorum_levels *quorum_levels, struct arena *arena);
/* Lists the placements that the input of a step tells apart. */
void kinds_begin_step(struct kind_split *s, const struct shard_class *k,
                      const struct quorum_levels *quorum_levels, const struct placements *before,
                      const struct shard_state *states, const struct step_input *now);
/* A bit for each kind. */
typedef uint64_t kind_set;
/*
 * Adds a placement in a state for each permitted choice of kinds. `allowed` has those of each copy.
 * `states` is NULL if the order of the copies matters.
 */
void kinds_add_placements(struct kind_split *s, const kind_set *allowed, uint32_t state,
                          const struct shard_state *states);
/* Keeps only the first of several placements with the same kinds and the same state. */
void kinds_remove_repeats(struct kind_split *s);

/* The input for a single placement. */
struct placement_input {
	uint8_t faults[MAX_COPIES], events[MAX_COPIES];
	uint16_t part_of[MAX_COPIES];
	uint8_t unreachable[MAX_COPIES * MAX_COPIES], limits[MAX_COPIES], rank[MAX_COPIES];
	struct partition partition;
	struct step_input input;        /* without its code */
};
/* Extracts the input for one placement from `now`, the input for the whole shard. */
void kinds_input(const struct kind_split *s, uint32_t placement, const struct step_input *now,
                 struct placement_input *ret);
/*
 * Returns the placements after the step, whose `states` the caller has set. Merges kinds that make
 * no difference any more. The arrays are in the arena.
 */
struct placements kinds_end_step(struct kind_split *s, const struct shard_state *states,
                                 struct arena *arena);
/* Finds a machine for each copy of a placement: indexes of the shard's members, [ncopies]. */
void kinds_machines(const struct kind_split *s, uint32_t placement, uint16_t *ret);
void kinds_release(struct kind_split *s);

/* Merges one more placement's outcome into the shard's, keeping the worse value of each field. */
void add_placement_outcome(struct outcome *all, const struct outcome *one);
/* Returns a number that is higher for worse outcomes. */
uint64_t outcome_severity(const struct outcome *o);

#endif
