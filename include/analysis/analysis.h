/*
 * analysis - the starting point for questions about many failures
 *
 * The engine evaluates one step. An analysis asks it about all failures of a kind, from one start
 * state, which it never changes. Each subdirectory has the computation for one command, or one that
 * commands share (survive, load, reasons, unknowns). They return data, and print nothing. Searches
 * have limits, and a result that reached one says so, usually as `undecided`.
 *
 * A struct analysis groups shards into placement classes, so that equal shards are analyzed once. A
 * placement class is a set of shards of one service that no failure can tell apart. Their replicas
 * share domains of each level, and shared domains, in the same way. They also start in the same
 * state. A million shards usually have a few dozen placement classes.
 *
 *	struct analysis *a = analysis_new(engine);
 *	for (uint32_t i = 0; i < analysis_class_count(a); i++)
 *		use(analysis_placement_class(a, i));
 *	analysis_free(a);
 *
 * A target is what a failure can break: writes, reads or data. A place is a topology domain or a
 * shared domain. In comments, [x] gives the length or the index of an array. Values of type
 * `duration` are in microseconds.
 *
 * Creating an analysis takes one pass over the shards: 0.3 seconds for a million shards with three
 * replicas. An analysis and everything created from it must be used by one thread only.
 */
#ifndef ANALYSIS_ANALYSIS_H
#define ANALYSIS_ANALYSIS_H

#include "base/work_limit.h"
#include "engine/evaluate.h"
#include "model/service.h"
#include "model/topology.h"

#define IN_NO_DOMAIN UINT16_MAX

struct placement_class {
	uint32_t service;
	uint32_t first_shard; /* first shard of the class */
	uint32_t nshards;
	uint16_t n;          /* number of replicas */
	uint16_t copies;     /* copies of each shard, if fewer than `n`; otherwise 0 */
	transition_id start;  /* before the analyzed failures: healthy, or as in the start state */
	const uint8_t *gone; /* [n] GONE_* bits of each replica at the start */
	/* targets (1 << enum target) that don't hold at the start, or after an empty step */
	uint8_t broken;
	uint8_t limited;     /* targets that don't hold in full then: see target_holds_fully() */
	const uint8_t *roles; /* [n] enum role of each replica */
	/*
	 * [level - 1][replica] index of the first replica in the same domain of that level, or
	 * IN_NO_DOMAIN if the replica is placed above the level
	 */
	const uint16_t *first_in_domain;
	/* [shared][replica] nonzero if the shared domain covers the replica; in byte order */
	const uint8_t *coverage;
	uint16_t nshared;
	uint8_t
		vague_level; /* if not 0, `coverage` has the domains of this level: see vague_places.h */
	/*
	 * [level - 1][replica] for a replica that is placed above the level, on a domain with children:
	 * how many domains of the level must fail until its own domain counts as failed, or 0 if they
	 * can't cause that. NULL: 0 for all replicas.
	 */
	const uint32_t *closing;
	/* [spread requirement] replicas that `even` allows in a domain; 0 for other requirements */
	const uint32_t *even;
	const char *key;      /* private to analysis.c */
	size_t key_size;
};

struct analysis;
typedef VEC(uint32_t) shard_numbers;

/* Returns an analysis of the healthy state. Borrows the engine. Free it with analysis_free(). */
struct analysis *analysis_new(struct engine *e);
/*
 * Starts from a state, which is borrowed and must not change. Shards of a placement class then also
 * have the same failed replicas. Places that have failed already can't fail again, whether they
 * were killed themselves or with an outer or shared domain. Drained places can still fail.
 */
struct analysis *analysis_after(const struct state *s);
/*
 * Like analysis_after(), but faster if most shards are as in the start state of `before`, which
 * must outlive the new analysis.
 */
struct analysis *analysis_after_step(const struct analysis *before, const struct state *s);
/*
 * Like analysis_after(), but incremental. Each analysis_continue() classifies up to `shards` more
 * shards, and returns true when all are done. Until then, the analysis can only be continued or
 * freed.
 */
struct analysis *analysis_begin(const struct state *s);
bool analysis_continue(struct analysis *a, uint32_t shards);
/* Returns the start state, or NULL if the analysis starts from the healthy state. */
const struct state *analysis_start(const struct analysis *a);
/* Returns a copy of the start state, for the caller to free. */
struct state *state_at_start(const struct analysis *a);
/* Returns whether no step comes before the analyzed failures. */
bool analysis_starts_healthy(const struct analysis *a);
/*
 * Creates an analysis for an engine whose model differs only in the semantics of its services. It
 * borrows from `a`, so free it first. From the healthy state, both have the same placement classes.
 * From another state, the new one repeats the steps with the other engine, and its placement
 * classes can differ.
 */
struct analysis *analysis_with_engine(const struct analysis *a, struct engine *other);
/*
 * Sets the work limit, which can end searches early; NULL for none (default). It is borrowed. Once
 * it has ended, searches return what they have found, as if they had reached their own limits.
 */
void analysis_set_work_limit(struct analysis *a, struct work_limit *w);
struct work_limit *analysis_work_limit(const struct analysis *a);
void analysis_free(struct analysis *a);
struct engine *analysis_engine(const struct analysis *a);
/*
 * Checks the data of an analysis: see base/mem.h. Returns an error message, or NULL. Takes as long
 * as creating the analysis.
 */
const char *analysis_check(struct analysis *a);

/* Classes are numbered in the order of their first shards, so each service's are contiguous. */
uint32_t analysis_class_count(const struct analysis *a);
const struct placement_class *analysis_placement_class(const struct analysis *a, uint32_t i);
/* Returns the number of a shard's placement class. */
uint32_t analysis_class_of(const struct analysis *a, uint32_t shard);
/* Returns the placement classes of a service as the range [*ret_first, *ret_end). */
void analysis_service_classes(const struct analysis *a, uint32_t service, uint32_t *ret_first,
                              uint32_t *ret_end);

/* analysis_service_classes() for CLASSES_EACH: returns the end of the range. */
static inline uint32_t analysis_end_of_classes(const struct analysis *a, uint32_t service,
                                               uint32_t *ret_first)
{
	uint32_t end;

	analysis_service_classes(a, service, ret_first, &end);
	return end;
}

/* Iterates `i` over the numbers of a service's placement classes. */
#define CLASSES_EACH(i, a, service) \
	for (uint32_t i, i##_end = analysis_end_of_classes((a), (service), &i); i < i##_end; i++)

/*
 * Returns the first replica in the same domain of a level, or IN_NO_DOMAIN if the replica is placed
 * above the level. Two replicas share a domain if the results are equal.
 */
static inline uint16_t placement_class_first_in_domain(const struct placement_class *f,
                                                       unsigned level, uint16_t replica)
{
	return f->first_in_domain[(size_t)(level - 1) * f->n + replica];
}

/*
 * For a replica that is placed above the level: returns how many domains of the level must fail
 * until its own domain counts as failed, or 0 if they can't cause that.
 */
static inline uint32_t placement_class_closing(const struct placement_class *f, unsigned level,
                                               uint16_t replica)
{
	return f->closing ? f->closing[(size_t)(level - 1) * f->n + replica] : 0;
}

static inline const struct semantics *placement_class_semantics(const struct model *m,
                                                          const struct placement_class *f)
{
	return semantics_of_roles(&m->services[f->service], m->shards[f->first_shard].roles);
}

/* Returns whether the target holds before anything fails. */
static inline bool placement_class_holds(const struct placement_class *f, enum target t)
{
	return !(f->broken >> t & 1);
}

/*
 * Returns whether the target holds in full: not only for a part, and not in fallback mode. For
 * TARGET_DATA, that means that `verdict_if_moved` is safe.
 */
bool target_holds_fully(enum target t, const struct outcome *o);

/* Returns the `nshared` shared domains that cover replicas of the shard, for the caller to free. */
place_id *placement_class_shared_places(const struct analysis *a, uint32_t shard);
/* Returns the shared domain for one row of `coverage`. */
place_id placement_class_shared_place(const struct analysis *a, uint32_t shard, uint16_t coverage);

/* ---- domains in search results ---- */

/*
 * A failed domain, described by the placement class: the domain of a level that contains a replica,
 * or a shared domain. It applies to all shards of the placement class.
 */
struct domain_member_ref {
	uint8_t step;  /* step of a sequence, from 0 */
	uint8_t level;
	uint16_t at;   /* index of a replica; for LEVEL_SHARED, a row of `coverage` */
};

/* Returns the index of a level in arrays with [0] for shared domains. */
static inline uint8_t level_index(uint8_t level)
{
	return level == LEVEL_SHARED ? 0 : level;
}

/* A set of levels. [0] is for shared domains. */
struct level_set { bool has[MAX_LEVELS + 1]; };

/* Returns the level of a place, or LEVEL_SHARED. */
static inline uint8_t place_level(const struct model *m, place_id p)
{
	return p < m->ndomains ? m->domains[p].level : LEVEL_SHARED;
}

/* Returns whether the level of a place is in the set. */
static inline bool level_set_has(const struct level_set *s, const struct model *m, place_id p)
{
	return s->has[p < m->ndomains ? m->domains[p].level : 0];
}

/* The same, but false for a hidden domain if the set also has a domain that it stands for. */
static inline bool level_set_lists(const struct level_set *s, const struct model *m, place_id p)
{
	for (place_id inner = p; place_is_hidden(m, inner); inner++)
		if (level_set_has(s, m, inner + 1))
			return false;
	return level_set_has(s, m, p);
}

#endif
