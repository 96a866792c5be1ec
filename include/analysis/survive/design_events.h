/*
 * design_events - the one list of events by which a design is judged, whatever it requires
 *
 * `diff` compares two files in each of them, and so finds the cost of a fix. Summaries of single
 * failures include the other roles, and answers for the listed roles say when others are worse.
 */
#ifndef ANALYSIS_SURVIVE_DESIGN_EVENTS_H
#define ANALYSIS_SURVIVE_DESIGN_EVENTS_H

#include "analysis/survive/level_harm.h"

enum design_event {
	ON_FAILURE,     /* of one domain: level_harm.h */
	ON_PARTITION,   /* one domain is cut off */
	ON_OTHER_ROLES, /* a failure after the product has chosen other roles: role_choices.h */
	/* these have no level, and only their lost data counts */
	ON_QUICK_RESTART, /* of a leader: restarts.h */
	ON_ONLY_BACKUPS,  /* every live copy is gone, as after a deletion that was replicated */
	DESIGN_EVENTS
};

/* The worst single failures in ON_OTHER_ROLES. */
struct other_role_harms {
	/* [service][level_index()]; NULL for a service that no choice affects */
	struct level_harm **of;
	struct arena arena;
};

void other_role_harms_find(struct analysis *a, struct other_role_harms *ret);
void other_role_harms_release(struct other_role_harms *h);

/* The narrowest level at which other roles are worse for a service than the listed ones. */
struct worse_roles {
	uint32_t service;
	uint8_t level;
	bool stops;        /* otherwise, it risks more data */
	place_id place;    /* whose failure does that; NO_PLACE if it takes several */
	uint32_t failures; /* how many it takes */
};
typedef VEC(struct worse_roles) worse_roles_list;

/* Lists the file's services for which that takes up to `most` failures, the fewest first. */
void worse_roles_find(struct analysis *a, uint32_t most, worse_roles_list *ret);

#endif
