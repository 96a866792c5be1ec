/*
 * answer_basis - what an answer about some steps rests on: its doubts, and its assumptions
 *
 * A doubt is an open unknown under which the result is worse. An assumption is probably true, but
 * the result would be another one without it. Commands display these, and select none themselves.
 */
#ifndef ANALYSIS_UNKNOWNS_ANSWER_BASIS_H
#define ANALYSIS_UNKNOWNS_ANSWER_BASIS_H

#include "analysis/analysis.h"
#include "analysis/unknowns/unknowns.h"

enum basis_part {
	BASIS_DOUBTS = 1,
	BASIS_CAUSES = 2,      /* the assumptions because of which a service has stopped */
	BASIS_ASSUMPTIONS = 4, /* those without which the result is worse */
	WHOLE_BASIS = 7,
};

struct basis_question {
	unsigned parts;    /* enum basis_part */
	duration pause;    /* the longest accepted one, or DURATION_NONE for each service's own */
	uint32_t service;  /* the only one that matters, or NO_SERVICE for all */
	bool ignores_past; /* harm only counts if it is still there after the last step */
};
#define BASIS_OF_ALL(parts) ((struct basis_question){(parts), DURATION_NONE, NO_SERVICE, false})

struct answer_basis {
	struct named_unknown doubts;
	unknown_list assumptions; /* the most likely to be wrong first */
	unknown_list deciding;    /* those of them without which a trial had a new kind of harm */
};

/* Finds the basis of a state. Takes a few times as long as its steps, and copies of the model. */
void answer_basis_find(const struct state *s, struct basis_question q, struct answer_basis *ret);
void answer_basis_release(struct answer_basis *b);

/* The assumptions of an answer that prints several failures. Begin with `start` or `engine`. */
struct printed_failures {
	unknown_list assumptions;
	const struct state *start; /* or NULL for the healthy state of `engine` */
	struct engine *engine;
	uint64_t work;
};
static inline struct printed_failures printed_failures_of(const struct analysis *a)
{
	return (struct printed_failures){.start = analysis_start(a), .engine = analysis_engine(a)};
}
/* Adds the assumptions of killing or draining some places, until a limit of work is reached. */
void printed_failures_add(struct printed_failures *f, enum verb verb, const place_id *places,
                          uint32_t n);
/*
 * Lists the open unknowns about machines that an export reports as down. They may be the side that
 * works, so each comes before any step that fences, forces or restores.
 */
void list_doubts_about_down(const struct state *s, unknown_list *ret);

/*
 * Returns whether an unknown is about clients that must find a new leader, and its service has
 * failed over in a state. If `s` is NULL, returns whether it can in the required failures.
 */
bool unknown_concerns_clients(const struct model *m, const struct state *s,
                              const struct unknown *u);

#endif
