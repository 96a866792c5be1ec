/*
 * interpretations - the kinds of unknowns, by what is true if one turns out badly.
 *
 * interpretations.inc has a row for each. Code that raises an unknown names its kind. Only `model`
 * and `analysis/unknowns` branch on kinds: all other code reads the row, or asks model/unknowns.h.
 */
#ifndef MODEL_INTERPRETATIONS_H
#define MODEL_INTERPRETATIONS_H

enum interpretation {
#define INTERPRETATION(kind, ...) INTERPRET_##kind,
#include "model/interpretations.inc"
#undef INTERPRETATION
	INTERPRETATIONS
};
#define STATED_INTERPRETATIONS (INTERPRET_LEADER + 1)

/* What differs from the stated model under an interpretation. */
enum interpretation_change {
	CHANGES_NOTHING,
	CHANGES_MAINTENANCE, /* only what `can` and `batches` allow */
	CHANGES_SHARDS,      /* there are more than the model has */
	CHANGES_UNSIMULATED, /* something that the engine can't express */
	CHANGES_STATES,      /* which machines are up */
	CHANGES_LOCATIONS,   /* which machines a step takes */
	CHANGES_NETWORK,     /* what the failure of a shared domain does */
	/* these change the unknown's service */
	CHANGES_SEMANTICS,
	CHANGES_NEEDS,
	CHANGES_COPIES,
	CHANGES_PLACES,
};

/* Which unknowns are tried in one copy of the model. Those of different rounds never are. */
enum round_kind {
	ROUND_NONE,
	ROUND_UNTRIED,  /* no trial can show its effect, so it counts once the steps reach it */
	ROUND_MACHINES, /* all with one ID */
	/* one of each service */
	ROUND_PLACES,
	ROUND_VALUES,
	ROUND_QUORUMS, /* of ROUND_OTHERS, those with unknown_is_unlisted_quorum() */
	ROUND_OTHERS,
	ROUND_KINDS
};

/* When an answer names an unknown. */
enum mention {
	MENTION_IF_WORSE, /* a trial has a worse result */
	MENTION_ALWAYS,
	MENTION_IF_TAKEN,       /* a step takes one of its machines */
	MENTION_WITHOUT_MEMBER, /* the service lacks a member */
	MENTION_IF_STOPPED,     /* the service has stopped by itself */
	MENTION_IF_HELD,        /* a dependency has stopped it */
	MENTION_WITH_QUORUM,    /* its quorum has stopped it, or lets it run without a member */
	MENTION_IF_CUT_OFF,
	MENTION_AFTER_LOSING_VOTES_IN_TURN,
	MENTION_WHILE_STARTING,
	MENTION_AFTER_FAILOVER,
	MENTION_AFTER_DATA_LOSS,        /* of the dependency */
	MENTION_AFTER_MISSED_PROMOTION, /* by hand, while the dependency was down */
};

/* The member of the union in struct unknown that a kind has. */
enum unknown_details {
	DETAILS_NONE,
	DETAILS_VALUE,
	DETAILS_PODS,
	DETAILS_GAP,
	DETAILS_NEED,
	DETAILS_LOCATION,
	DETAILS_PLACE,
	DETAILS_CLIENTS,
	DETAILS_SPREAD,
};

struct interpretation_row {
	const char *name; /* `reading` in files and JSON */
	enum interpretation_change changes;
	enum round_kind round;
	enum mention mention;
	enum unknown_details details;
	/* the worse case of an unknown without its own text, or NULL; can have its {service %u} */
	const char *worse;
	const char *harm; /* what a step then does to something that the file lacks, or NULL */
};

const struct interpretation_row *interpretation_row(enum interpretation kind);

#endif
