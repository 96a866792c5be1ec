/*
 * advice - what to do about a bad answer, as data: edits of the placement, actions, or options.
 *
 * Whoever makes advice has applied it, and has asked the same question again. Text, JSON, SARIF and
 * the explorer only display it. All texts are sanitized, and all parts are in the maker's arena.
 */
#ifndef MODEL_ADVICE_H
#define MODEL_ADVICE_H

#include "base/duration.h"
#include "model/edits.h"
#include "model/level_names.h"
#include "model/model.h"
#include "model/topology.h"

enum advice_kind {
	ADVICE_CHANGES, /* the real system has to change */
	ADVICE_ACCEPTS, /* only the file or the question changes, and the risk stays */
	ADVICE_LACKS,   /* nothing helps without new domains */
};

/* A fact about following a piece of advice. */
enum advice_note_kind {
	NOTE_HOW,     /* what to do in the real system */
	NOTE_IF,      /* what must be true of it */
	NOTE_COST,    /* what gets worse, or is lost */
	NOTE_REMAINS, /* what is still wrong afterward */
	ADVICE_NOTE_KINDS
};
struct advice_note { enum advice_note_kind kind; const char *text; };

/* New domains that a service can't do without. The file doesn't have them, so they are no edit. */
struct lacking_domains {
	uint32_t count; /* 0: none are lacking */
	uint8_t level;
	domain_id inside; /* their parent, or ROOT if it doesn't matter */
	uint32_t service;
	uint32_t new_replicas, moves; /* that the service needs with them */
	uint8_t role;                 /* of the new replicas */
};

/* Each part can be empty. */
struct advice {
	const struct model *model; /* which has its domains, services and shards */
	enum advice_kind kind;
	struct model_change change;
	/*
	 * [change.nedits] or NULL: `to` belongs to other services, and stands for a machine beside it
	 */
	const bool *needs_new_machine;
	const struct step *steps;
	size_t nsteps;
	const char *const *options; /* words of the command line, without quotes */
	size_t noptions;
	struct lacking_domains lacking;
	const struct advice_note *notes;
	size_t nnotes;
};

/* Returns the domain that gets a new machine for an edit, or NO_DOMAIN if `to` itself is meant. */
static inline domain_id advice_parent_of_new_machine(const struct advice *a, size_t edit)
{
	if (!a->needs_new_machine || !a->needs_new_machine[edit])
		return NO_DOMAIN;
	return a->model->domains[domain_machine(a->model, a->change.edits[edit].to)].parent;
}

/* Returns the first service that advice edits, or the one that lacks domains. */
uint32_t advice_service(const struct advice *advice);
bool advice_is_partial(const struct advice *a);

/* Returns the time that people would write for at least this one: 35m for 1890 s. */
duration advice_round_time_up(duration time);

/* Alternatives, the best one first. */
struct advice_set {
	const struct advice *at;
	size_t n;
	bool ran_out; /* the allowance of work was spent, so others may help, too */
};

#endif
