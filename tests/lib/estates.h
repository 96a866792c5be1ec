/*
 * estates - random placements of the built-in systems, with each kind of requirement
 *
 * The topology has few forms, and is small enough to try every failure:
 *
 *	r1: {a: [a1, a2], b: [b1, b2], c: [c1, x1]}, r2: {d: [d1, d2]}
 *
 * Services are named s0, s1, ..., and each can depend on earlier ones. An estate keeps its keys as
 * text, so that a test can edit one and load it again.
 */
#ifndef TESTS_ESTATES_H
#define TESTS_ESTATES_H

#include "engine/state.h"
#include "lib/randoms.h"

#define ESTATE_SERVICES 3u
#define ESTATE_TEXT 320u

enum estate_level { ESTATE_REGION = 1, ESTATE_ZONE, ESTATE_NODE };

enum estate_key {
	ESTATE_SYSTEM,
	ESTATE_SETTING,
	ESTATE_SHARDS,
	ESTATE_NEEDS,
	/* requirements */
	ESTATE_SURVIVE,
	ESTATE_MAY_LOSE,
	ESTATE_RPO,
	ESTATE_RTO,
	ESTATE_ANTI_AFFINITY,
	ESTATE_APART_FROM,
	ESTATE_KEYS
};

struct estate {
	uint32_t nservices;
	/* "rto: 10s", or "" if the key isn't set. The text of ESTATE_SYSTEM is only the name */
	char keys[ESTATE_SERVICES][ESTATE_KEYS][ESTATE_TEXT];
	char shared[ESTATE_TEXT]; /* the power feed `feed` and the network `switch`, if it has them */
	char doubt[ESTATE_TEXT];  /* the keys of the only entry in `doubts`, or "" */
	bool is_uneven;           /* d1 and d2 have no zone, and d is only a name */
	const char *zone_of_x1;   /* a zone of r1, or "unknown" */
};

/* The result may be invalid, because each system has its own rules for replicas and settings. */
void estate_make(struct estate *e, struct rng *r);
/* Gives one key of a service a new random value. */
void estate_change(struct estate *e, uint32_t service, enum estate_key key, struct rng *r);
/* Moves one replica that is on a node to a random node. */
void estate_move_replica(struct estate *e, uint32_t service, struct rng *r);
void estate_change_shared(struct estate *e, struct rng *r);
/*
 * Adds a doubt whether a service has another setting, and sets `ret_worse` to the estate in which
 * it has. The service loses its own setting.
 */
void estate_doubt_setting(struct estate *e, struct rng *r, struct estate *ret_worse);

const char *estate_random_node(struct rng *r);
const char *estate_random_zone(struct rng *r);

void sb_add_estate(struct strbuf *sb, const struct estate *e);

struct loaded_estate {
	struct strbuf yaml;
	struct model *m;
	struct engine *engine;
};

/*
 * Returns false, with nothing to release, if the estate is invalid. Only its own doubt and the
 * location of x1 stay open: what the systems assume is taken as true.
 */
bool estate_load(const struct estate *e, struct loaded_estate *ret);
/*
 * Loads both results of estate_doubt_setting(). Also returns false if the setting changes the roles
 * of replicas, adds implied services or ties shards together, which `else` in a doubt doesn't do.
 */
bool estate_load_with_doubt(const struct estate *e, const struct estate *worse,
                            struct loaded_estate *ret, struct loaded_estate *ret_worse);
/* Creates random estates until one is valid. */
void estate_load_random(struct estate *e, struct rng *r, struct loaded_estate *ret);
void loaded_estate_release(struct loaded_estate *l);
/* Ends the running test, and prints the file and how to repeat the case. */
_Noreturn void estate_fail(const struct loaded_estate *l, uint64_t seed, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

#endif
