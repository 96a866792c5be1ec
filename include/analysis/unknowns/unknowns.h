/*
 * unknowns - finds the doubts that would change an answer.
 *
 * `can`, its suggestions and `batches` all ask doubt_check_allows(), so a step that one of them
 * offers is never one that another can't vouch for.
 */
#ifndef ANALYSIS_UNKNOWNS_UNKNOWNS_H
#define ANALYSIS_UNKNOWNS_UNKNOWNS_H

#include "analysis/unknowns/unknown_lists.h"
#include "engine/harm.h"

/* ---- before a step: does a yes hold? ---- */

/* What a step must not do. */
struct doubt_rules {
	duration pause;    /* longest accepted pause of writes; DURATION_NONE: that of each service */
	uint32_t headroom; /* further failures that must do no more harm than now */
	/* only the loss of this target counts, and no overload; TARGETS: every harm counts */
	enum target keep;
	uint32_t service;  /* only this one counts, or NO_SERVICE for all */
};

/* What a step would do under a reading, and doesn't do as stated. */
struct doubted_harm {
	enum shard_harm harm;  /* the worst one; HARM_NONE if only a machine is overloaded */
	uint32_t nshards;      /* with this harm */
	uint32_t shard;        /* the first of them; NO_SHARD if it is one that the file lacks */
	domain_id overloaded;  /* or NO_DOMAIN */
};

/* A doubt under whose reading a step does harm. */
struct deciding_doubt {
	const struct doubt *doubt; /* of those with its ID, the one about the harmed service */
	struct doubted_harm harm;
	bool alone;                /* false: only together with the other deciding ones */
};
typedef VEC(struct deciding_doubt) deciding_list;

struct doubt_check;

/* Returns NULL if the model has no open doubt. Borrows `start`, which must not change. */
struct doubt_check *doubt_check_new(const struct state *start, const struct doubt_rules *rules);
void doubt_check_free(struct doubt_check *c);

/*
 * Returns whether a step of drains and kills does no more harm than as stated, with the readings of
 * all open doubts applied together. `c` can be NULL. Takes as long as the step, or as all steps
 * from the start if it takes a machine of unknown state.
 */
bool doubt_check_allows(struct doubt_check *c, const struct step *step);
/* Returns whether a search for further failures has reached its limit under any reading so far. */
bool doubt_check_was_undecided(const struct doubt_check *c);
/*
 * Lists why a step isn't allowed: each doubt that turns the answer alone, or else a smallest set
 * that turns it together. Lists nothing if it is allowed.
 */
void doubt_check_explain(struct doubt_check *c, const struct step *step, deciding_list *ret);

/* ---- after steps: what does the result rest on? ---- */

/* A bit for each doubt of a list. The last bit also stands for all later ones. */
typedef uint32_t doubt_bits;
enum { LAST_DOUBT_BIT = 31 };
static inline doubt_bits doubt_bit(size_t index)
{
	return (doubt_bits)1 << MIN(index, LAST_DOUBT_BIT);
}

struct named_doubt {
	/* if they decide, a doubt for each ID; otherwise doubts with the same ID, or none */
	doubt_list about;
	/* The result would be worse under a plausible reading. Otherwise it only rests on the doubt. */
	bool decides;
	doubt_bits *of_shard; /* [nshards] those under which it would be worse; NULL if none decides */
};

/*
 * Finds every open doubt under whose reading a shard would have been worse after one of the steps
 * that led to a state. Without any, finds the assumption that matters most: one that explains why a
 * service stopped, what the file lacks, or a setting. `pause` is the longest accepted one, or
 * DURATION_NONE for those of the services. `service` is the only one whose shards count, or
 * NO_SERVICE for all. Takes a few times as long as the steps, and copies of the model.
 */
void find_named_doubt(const struct state *s, duration pause, uint32_t service,
                      struct named_doubt *ret);
/* Returns `of_shard` for the doubts that decide about the last step, for the caller to free. */
doubt_bits *find_doubted_shards(const struct state *s, duration pause, const deciding_list *doubts);
/* Like find_named_doubt(), but without the open doubts, which the caller has considered. */
void find_assumption(const struct state *s, duration pause, struct named_doubt *ret);
/* Finds only a doubt that explains why a service stopped. */
void find_doubt_about_stop(const struct state *s, struct named_doubt *ret);
void named_doubt_release(struct named_doubt *d);

#endif
