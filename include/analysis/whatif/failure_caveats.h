/*
 * failure_caveats - what keeps a failure from being harmless, although a service runs.
 *
 * Searches and tables only know stops, losses and pauses. A summary that would say "no outage" or
 * "survives" asks here first.
 */
#ifndef ANALYSIS_WHATIF_FAILURE_CAVEATS_H
#define ANALYSIS_WHATIF_FAILURE_CAVEATS_H

#include "analysis/analysis.h"
#include "model/unknowns.h"

enum caveat_kind {
	CAVEAT_DOUBT,    /* the failure harms the service under an open unknown */
	CAVEAT_OVERLOAD, /* it brings one of the service's machines above its capacity */
	CAVEAT_CUT_OFF,  /* the service only runs behind the failed network */
	CAVEAT_KINDS
};

struct failure_caveat {
	uint32_t service; /* of the file; NO_SERVICE for a doubt about something that it doesn't list */
	place_id place;
	enum caveat_kind kind;
	const struct unknown *unknown; /* for CAVEAT_DOUBT */
	place_id second;               /* a shared domain that has to fail, too; or 0 */
};

typedef VEC(struct failure_caveat) caveat_list;

struct failure_caveats {
	caveat_list all;    /* by service */
	bool is_incomplete; /* the file is too large to try all failures */
	struct failure_caveats *of_pairs; /* in an analysis, once a filter has asked for them */
};

/* Tries each next failure. `only` is the one service that matters, or NO_SERVICE. */
void failure_caveats_find(const struct state *now, uint32_t only, struct failure_caveats *ret);
/* Returns those of all services in the start state. They belong to the analysis. */
const struct failure_caveats *analysis_caveats(struct analysis *a);
/* Returns the first caveat of a kind for a service and a level or LEVEL_SHARED, or NULL. */
const struct failure_caveat *caveat_at_level(struct analysis *a, uint32_t service, uint8_t level,
                                             enum caveat_kind kind);

struct caveat_filter {
	unsigned kinds;                 /* 1 << enum caveat_kind */
	const struct level_set *levels; /* or NULL for all */
	uint32_t service;               /* or NO_SERVICE for all */
	bool has_pairs;                 /* also what two shared domains cut off only together */
};
#define ALL_CAVEATS ((1u << CAVEAT_KINDS) - 1)
/* Appends some caveats of the analysis. Returns false if there may be more. */
bool list_caveats(struct analysis *a, struct caveat_filter only, caveat_list *ret);
/* Appends the services that a dead network has cut off already. */
void list_cut_off_services(const struct state *s, caveat_list *ret);

#endif
