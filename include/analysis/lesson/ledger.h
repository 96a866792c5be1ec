/*
 * ledger - which replica has which of the writes of a lesson.
 *
 * The engine decides who leads, who accepts writes and who may acknowledge them. The ledger only
 * follows numbered writes through these decisions. A write reaches the fewest replicas that can
 * acknowledge it, and the other reachable ones a slide later. No backup is taken during a lesson.
 *
 * It is one possible run, and a verdict is the worst of all. So a write that is lost here is a loss
 * in the verdict, but a verdict can report a loss when no write was on its way.
 */
#ifndef ANALYSIS_LESSON_LEDGER_H
#define ANALYSIS_LESSON_LEDGER_H

#include "engine/state.h"
#include "model/lesson.h"

#define FIRST_WRITE 11u     /* number of the last write before the lesson; every replica has it */
#define LEDGER_REPLICAS 12u /* the most replicas in a shard, because a write tries each subset */

typedef uint32_t replica_set; /* a bit for each replica, in listed order */

enum write_fate {
	WRITE_CONFIRMED,
	WRITE_REFUSED,     /* nobody has taken it, or it was dropped before it was confirmed */
	WRITE_UNCONFIRMED, /* its client has heard nothing, and it can still take effect */
	WRITE_OFFLINE,     /* only failed machines have it */
	WRITE_LOST,        /* it was confirmed, and the service has continued without it */
};

struct ledger_write {
	uint32_t number;
	char side; /* 'a', 'b' and so on if several sides have confirmed a write, else '\0' */
	enum write_fate fate;
	replica_set holders; /* the replicas that have it */
	domain_id only_on; /* the one replica that has it, or had it when it was lost; or NO_DOMAIN */
};

/* The replicas that work together. Without a split brain, a shard has one such side. */
struct ledger_side {
	replica_set members;
	uint16_t leader; /* or NO_PEER */
};

/* Two quorums, after a step that has taken away a replica that had just acknowledged a write. */
struct ledger_overlap {
	replica_set wrote; /* those that acknowledged it */
	/* the voters of the election, or without a leader the unluckiest read quorum; may be empty */
	replica_set asked;
};

struct shard_ledger {
	uint32_t shard;
	VEC(struct ledger_write) writes; /* oldest first */
	/* the rest is about the state after the last step */
	uint32_t nreplicas, nsides;
	domain_id places[LEDGER_REPLICAS];
	struct ledger_side sides[LEDGER_REPLICAS]; /* the reported one is first */
	replica_set loggers, backups; /* those that store each write, and those that never do */
	replica_set empty, failed, stopped;
	replica_set unnoticed; /* those that left while no coordinator could take them out of sync */
	replica_set refilling; /* empty ones that get the data before the next step */
	replica_set caught_up; /* those that copied what they lacked just before the step */
	replica_set outvoted;  /* voters in the step's election that lacked a write of the winner */
	struct ledger_overlap overlap;
	bool
		has_unseen_loss; /* the verdict has a loss or conflict, but none of these writes is in it */
	bool accepts_writes;
	bool slide_has_write; /* the last write was made on the current slide */
};

struct ledger {
	struct state *state;
	VEC(struct shard_ledger) shards;
	uint32_t last_number;
	bool has_new_write; /* nothing has happened since the last write was confirmed */
	bool has_numbers;   /* a slide writes. Otherwise, FIRST_WRITE stands for all of the data */
	bool is_on_detour;  /* the last step isn't the lesson's */
	/* is told what each action of a step has done; may be NULL */
	void (*after_step)(void *context, const struct state *s, const struct step *step,
	                   const enum effect *effects);
	void *context;
};

/*
 * Starts in the healthy state. It follows each service with data in one shard, whose replicas are
 * full copies in different places.
 */
void ledger_begin(struct ledger *l, struct engine *e);
void ledger_release(struct ledger *l);
void ledger_take_step(struct ledger *l, const struct step *step);
/* Lets the replicas catch up, and then makes a write if `writes` is set. */
void ledger_move_on(struct ledger *l, bool writes);
/* Takes the opening steps of a slide, lets the replicas catch up, and makes the slide's write. */
void ledger_open_slide(struct ledger *l, const struct lesson_step *slide);
/* Takes the steps that the slide asks about. After a repair, the replicas catch up. */
void ledger_finish_slide(struct ledger *l, const struct lesson_step *slide);

/* For each write of a detour, the number of steps before it, in ascending order. */
typedef VEC(size_t) typed_writes;
/*
 * Begins a ledger, and takes the steps of `s`. As long as these are the lesson's, the slides up to
 * the index `last_slide` make their writes.
 */
void ledger_replay(struct ledger *l, const struct state *s, uint32_t last_slide,
                   const typed_writes *writes);

/* Returns the replicas that will copy what they lack before the next failure. */
replica_set ledger_find_lagging(const struct ledger *l, const struct shard_ledger *sl);
/* Returns NULL if the ledger doesn't follow this shard. */
const struct shard_ledger *ledger_of_shard(const struct ledger *l, uint32_t shard);
/* Returns the replica in a domain, or the empty set. */
replica_set ledger_replica_at(const struct shard_ledger *sl, domain_id place);
/* Returns the newest write that any of these replicas has, or NULL. */
const struct ledger_write *ledger_last_write(const struct shard_ledger *sl, replica_set replicas);

#endif
