/*
 * randoms - creates random models and actions from a seed
 *
 * A plan describes a model before it is written as YAML. The same plan can be written in several
 * ways, and parts of it can be removed. Models have few domains and at most PLAN_REPLICAS replicas
 * in a shard, so that replicas often fail together.
 */
#ifndef TESTS_RANDOMS_H
#define TESTS_RANDOMS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/strbuf.h"

struct rng {
	uint64_t state;
};

struct rng rng_seeded(uint64_t seed);
uint32_t rng_below(struct rng *r, uint32_t n);        /* 0 to n - 1 */
bool rng_percent(struct rng *r, uint32_t percent);

/*
 * Return the number of random cases and the first seed. By default, these are the arguments.
 * FAULTLINE_CASES=40 sets the number, FAULTLINE_CASES=10% sets a percentage of the default, and
 * FAULTLINE_SEED=7 sets the seed.
 */
uint32_t random_cases(uint32_t usual);
uint64_t first_seed(uint64_t usual);
/*
 * Returns whether to test item `i` of a fixed list. These are all items, or 10% of them with
 * FAULTLINE_SAMPLE=10%.
 */
bool is_sampled(size_t i);
uint32_t sampled_percent(void);
void clear_environment_but_sample(void); /* only on Linux */
/*
 * Returns whether FAULTLINE_CASES changes the number of cases, as `make test` does. Tests then omit
 * checks of how often something occurs, which need the full number. `.ci/run release` makes them.
 */
bool cases_are_overridden(void);

/*
 * Features of plans and their actions, in addition to killing, draining and healing replicas on
 * leaf domains.
 */
#define PLAY_ABOVE (1u << 0)      /* replicas on domains with children */
#define PLAY_LOCAL (1u << 1)      /* expressions with `local`, which can be partially satisfied */
#define PLAY_FALLBACK (1u << 2)
#define PLAY_ACCEPT (1u << 3)
#define PLAY_CUTS (1u << 4)
#define PLAY_UNFENCED (1u << 5)   /* fencing: none */
/* dependencies of mode down, read-only, freeze and no-new-members; coordinator; frozen */
#define PLAY_NEEDS (1u << 6)
#define PLAY_FOLLOWERS (1u << 7)
#define PLAY_ELECTORATE (1u << 8) /* electorate: live and settled */
#define PLAY_SEATS (1u << 9)      /* failover: quorum, refill and operator; min_standbys */
#define PLAY_UNCLEAN (1u << 10)
#define PLAY_FLUSH (1u << 11)     /* also unflushed: leader */
#define PLAY_APART (1u << 12)
#define PLAY_PASS (1u << 13)      /* dependencies of mode pass, and `of: all` */
#define PLAY_START (1u << 14)     /* dependencies of mode start, which can be circular */
#define PLAY_IN (1u << 15)        /* dependencies within a domain */
#define PLAY_REPLACE (1u << 16)
#define PLAY_RESTORE (1u << 17)
#define PLAY_EMPTY (1u << 18)     /* all values of `empty` */
#define PLAY_RESTART (1u << 19)   /* all values of `restart` */
#define PLAY_PARTIAL (1u << 20)   /* partial: pause */
#define PLAY_HANDOVER (1u << 21)
#define PLAY_STOP (1u << 22)
#define PLAY_REBOOT (1u << 23)    /* kills and heals a place in the same step */
#define PLAY_CONFIRM (1u << 24)   /* confirm: chosen and each-other */
/* blame, rejoin, times such as detect_slow and resume, and the end of the fallback with its leader */
#define PLAY_RETURN (1u << 25)
#define PLAY_MEMBERS (1u << 26)   /* add and remove, and member_changes */
/* the action repair, all fields of `repair`, and `system`, `spread`, `size`, `capacity`, `used` */
#define PLAY_REPAIR (1u << 27)
#define PLAY_LIMITS \
	(1u << 28) /* `rto`, `rpo`, `may_lose`, and backups and standbys with own times */
#define PLAYS 29
#define PLAY_ALL (PLAY_MEMBERS - 1) /* all that don't change the model */

/*
 * Returns the features to use: by default the argument, or those in FAULTLINE_PLAY, for example
 * "cuts,needs", "all" or "none".
 */
uint32_t selected_features(uint32_t usual);

#define PLAN_LEVELS 4
extern const char *const plan_levels[PLAN_LEVELS]; /* "region", "az", "rack" and "node" */
#define PLAN_DOMAINS 16
#define PLAN_SHARED 2
#define PLAN_SERVICES 3
#define PLAN_SHARDS 3   /* in a service */
#define PLAN_REPLICAS 6 /* in a shard */

/* A random model. Parts that are `gone` were removed and aren't written as YAML. */
struct plan {
	uint32_t plays; /* PLAY_* bits */
	uint32_t nlevels, ndomains, nshared, nservices;
	/* in pre-order; levels start at 1, and the parent of top-level domains is UINT32_MAX */
	struct {
		uint32_t parent, level;
		const char *capacity, *used; /* texts of the file, or NULL */
		bool gone;
	} domains[PLAN_DOMAINS];
	const char *level_capacity; /* of all domains of the last level, or NULL */
	struct { uint32_t members[3], nmembers; bool apart, gone; } shared[PLAN_SHARED];
	struct planned_service {
		char fields[1500]; /* YAML lines of its semantics */
		struct planned_need {
			uint32_t service, level; /* `level` is for `in`, or 0 without it */
			const char *mode;
			bool all, gone;
		} needs[PLAN_SERVICES];
		uint32_t nneeds, nshards;
		struct {
			uint32_t n, at[PLAN_REPLICAS];
			const char *roles[PLAN_REPLICAS];
			bool gone, replica_gone[PLAN_REPLICAS];
		} shards[PLAN_SHARDS];
		bool gone;
	} services[PLAN_SERVICES];
};

void plan_make(struct plan *p, struct rng *r); /* with PLAY_ALL */
void plan_make_of(struct plan *p, struct rng *r, uint32_t plays);
void plan_remove_needs(struct plan *p);
/*
 * Appends the model as YAML. Domains are named d0, d1, ..., shared domains f0, ..., services s0,
 * ..., and shards g0, ...
 */
enum plan_order { IN_ORDER, SERVICES_AND_SHARDS_REVERSED };
void sb_add_plan(struct strbuf *sb, const struct plan *p, enum plan_order order);
/* Appends random actions for this model, for example "kill d1 then heal d1". */
void sb_add_random_actions(struct strbuf *sb, const struct plan *p, struct rng *r, uint32_t nsteps);

/*
 * Removes part `k` of the plan: a service, a shard, a dependency, a field, a replica, a shared
 * domain, a domain or its capacity. Returns false if there are fewer parts. The result can be an invalid model.
 */
bool plan_remove_part(struct plan *p, uint32_t k);

#endif
