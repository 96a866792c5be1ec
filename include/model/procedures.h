/* procedures - what an operator does after a disaster: the key `recovery`. */
#ifndef MODEL_PROCEDURES_H
#define MODEL_PROCEDURES_H

#include <stdbool.h>

#include "model/model.h"
#include "model/service.h"

enum procedure {
	PROCEDURE_PROMOTE,    /* makes another replica the leader */
	PROCEDURE_ENLIST,     /* lets a standby acknowledge for a leader that still runs */
	PROCEDURE_START,      /* starts members that wait for an operator */
	PROCEDURE_FORCE,      /* continues without the majority */
	PROCEDURE_LOWER,      /* accepts writes with fewer replicas */
	PROCEDURE_RESTORE,    /* from a backup */
	PROCEDURE_PREPARE,    /* saves what a restart of a survivor would discard */
	PROCEDURE_FRESHEST,   /* finds the survivor with the latest writes */
	PROCEDURE_REJOIN,     /* what must happen before the old members return */
	PROCEDURE_ABSENT,     /* says which standbys of a primary that ran alone need that */
	PROCEDURE_FULL_START, /* starts the members after all of them have stopped */
	PROCEDURE_RAISE,      /* restores the quorum once they are back */
	PROCEDURE_RECONNECT,  /* continues with a new, empty coordinator */
	PROCEDURE_CATCH_UP,   /* lets a standby get all writes before the leader is shut down */
	PROCEDURE_FAILBACK,   /* moves back to the old members, if that is no second promotion */
	PROCEDURE_FOLLOWER,   /* where the manual says how to promote a cluster that follows another */
	PROCEDURE_HINT,       /* how to get a plan with commands */
	PROCEDURE_SOURCE,     /* where the manual says all this */
	PROCEDURE_TESTED,     /* which steps were tested on a real cluster (tests/lab) */
	PROCEDURES
};

/* Whether the survivors can continue without their majority. */
enum forcing {
	FORCING_UNKNOWN,
	FORCING_POSSIBLE, /* with PROCEDURE_FORCE, or as the manual says */
	FORCING_NEVER,
};

struct procedures {
	/* the text of each procedure, with one instruction on each line; or NULL */
	const char *of[PROCEDURES];
	enum forcing forcing;
	bool covers_restore; /* PROCEDURE_SOURCE also says how to restore a backup */
	bool rebuilds_coordinator; /* with PROCEDURE_RECONNECT, or as the manual says */
	bool is_from_file;         /* the user wrote them, so they are printed for any design */
	/* Only in a system, which can stand for several products: */
	const char *const *names;      /* the `system` values that they are for, then NULL; or NULL */
	const struct procedures *next; /* for other names */
};

/* Returns the procedures of a service, which can be empty, but are never NULL. */
static inline const struct procedures *procedures_of(const struct service *sv)
{
	static const struct procedures none;

	return sv->procedures ? sv->procedures : &none;
}

/* Returns whether a dependency is a coordinator whose contents `sv` can write again. */
bool need_can_be_rebuilt(const struct model *m, const struct service *sv, const struct need *need);
/*
 * Returns whether a coordinator can be replaced by an empty one: a service that needs it can
 * rebuild its contents, and so can all others that have data.
 */
bool coordinator_can_start_empty(const struct model *m, uint32_t service);

#endif
