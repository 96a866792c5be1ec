/*
 * unknowns - finds the unknowns that would change an answer.
 *
 * An unknown is a fact that the input lacks, and its interpretation is what is true if it turns out
 * badly. A yes must hold both as stated and under the interpretations of all open unknowns. A
 * struct unknown_check tests that before a step. answer_basis.h says afterward which
 * unknowns a result depends on. Both use the rounds of trials_p.h.
 *
 * `can`, its suggestions and `batches` all ask unknown_check_allows(), so a step that one of them
 * offers is never one that another can't vouch for.
 */
#ifndef ANALYSIS_UNKNOWNS_UNKNOWNS_H
#define ANALYSIS_UNKNOWNS_UNKNOWNS_H

#include "analysis/analysis.h"
#include "analysis/unknowns/unknown_lists.h"
#include "engine/harm.h"

/* A bit for each unknown of a list. The last bit also stands for all later ones. */
typedef uint32_t unknown_bits;
enum { LAST_UNKNOWN_BIT = 31 };
static inline unknown_bits unknown_bit(size_t index)
{
	return (unknown_bits)1 << MIN(index, LAST_UNKNOWN_BIT);
}

/* ---- before a step: does a yes hold? ---- */

struct maintenance_question;

/* What a step would do under an interpretation, and doesn't do as stated. */
struct possible_harm {
	enum shard_harm harm;  /* the worst one; HARM_NONE if only a machine is overloaded */
	uint32_t nshards;      /* number of shards with this harm */
	uint32_t shard;        /* the first of them; NO_SHARD if it is one that the file lacks */
	domain_id overloaded;  /* or NO_DOMAIN */
};

/* An unknown under whose interpretation a step does harm. */
struct deciding_unknown {
	const struct unknown *unknown; /* if several share the ID, the one about the harmed service */
	struct possible_harm harm;
	bool alone; /* false: only together with other deciding ones */
	/* in the last of a set that does `harm` together: its members, by their places in the list */
	unknown_bits together;
};
typedef VEC(struct deciding_unknown) deciding_list;

struct unknown_check;

/*
 * Returns NULL if no open unknown can matter. The functions below accept that. Copies `pause`,
 * `headroom` and `only` of the question, and borrows `start`, which must not change.
 */
struct unknown_check *unknown_check_new(const struct state *start,
                                        const struct maintenance_question *q);
/*
 * The same, but frees `earlier`, which can be NULL, and takes over its trials. The two starts must
 * continue the same state, and have the same places down.
 */
struct unknown_check *unknown_check_move(struct unknown_check *earlier, const struct state *start,
                                         const struct maintenance_question *q);
void unknown_check_free(struct unknown_check *c);

/*
 * Returns whether a step that is harmless as stated is also harmless with the
 * interpretations of all open unknowns applied together. `c` can be NULL. Takes as long as the
 * step, or as all steps from the start if it takes a machine of unknown state.
 */
bool unknown_check_allows(struct unknown_check *c, const struct step *step);
/* Returns the opposite, and appends the shards of the file that the step harms in any trial. */
bool unknown_check_list_harmed(struct unknown_check *c, const struct step *step,
                               shard_numbers *ret);
/*
 * Returns whether unknown_check_explain() may name an ID that isn't in a list. That is certain not
 * to happen for one that no round tries, unless the step reaches it. `c` can be NULL.
 */
bool unknown_check_has_other_id(struct unknown_check *c, const struct step *step,
                                const unknown_list *known);
/* Returns whether the return of machines can put a later step in doubt. `c` can be NULL. */
bool unknown_check_minds_returns(const struct unknown_check *c);
/*
 * Returns whether a search for further failures has reached its limit under any interpretation so
 * far.
 */
bool unknown_check_was_undecided(const struct unknown_check *c);
/*
 * Lists why a step isn't allowed: each ID that turns the answer alone, and then the sets that
 * together harm further services. Lists each ID once, and nothing if the step is allowed.
 */
void unknown_check_explain(struct unknown_check *c, const struct step *step, deciding_list *ret);

/* ---- after steps: what does the result assume? ---- */

/* The open unknowns under which a shard would have been worse after some steps. */
struct named_unknown {
	unknown_list about; /* one for each ID */
	/* [nshards] the unknowns in `about` that make each shard worse; NULL if none decides */
	unknown_bits *of_shard;
	unknown_bits only_together; /* those that do no harm alone */
};

/*
 * Returns [nshards], for the caller to free: bits for the `unknowns` under which each shard would
 * be worse after the last step. There must be at least one.
 */
unknown_bits *unknowns_find_uncertain_shards(const struct state *s, duration pause,
                                             const deciding_list *unknowns);
/* What a question is about. */
struct harm_filter {
	uint32_t service; /* or NO_SERVICE for all */
	uint8_t targets;  /* only the loss of these counts, 1 << enum target; 0: every harm counts */
	bool only_loss;   /* only a loss of data counts, unless `may_lose` accepts it */
};
#define ANY_HARM ((struct harm_filter){.service = NO_SERVICE})
/* Finds those of some open unknowns that make a state worse, and the others that it takes. */
void named_unknown_find_among(const struct state *s, const unknown_list *some,
                              struct harm_filter only, struct named_unknown *ret);
/* Finds all open unknowns that make a state worse in that way. */
void named_unknown_find(const struct state *s, struct harm_filter only, struct named_unknown *ret);
void named_unknown_release(struct named_unknown *d);

#endif
