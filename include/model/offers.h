/* offers - what a product lets its users change: the key `offers` of its system. */
#ifndef MODEL_OFFERS_H
#define MODEL_OFFERS_H

#include "model/ids.h"
#include "model/roles.h"
#include "model/service.h"

/* What can be wrong with a service. A change is only tried against those that it names. */
enum ailment {
	AILMENT_LOSS,
	AILMENT_OUTAGE,
	AILMENT_PAUSE,
	AILMENT_LAG,     /* it accepts writes with too few replicas in sync */
	AILMENT_OVERLAP, /* its quorums may not overlap */
	AILMENT_LAYOUT,  /* only other places or more replicas help */
};
typedef unsigned ailment_set; /* 1 << enum ailment */

/* `replaces`: the name under which the service sets the same now, or NULL. */
struct offered_setting {
	const char *key, *value, *replaces;
};

/* How many standbys and learners become voters, or else the arbiters. */
enum new_voters { VOTERS_SAME, VOTERS_ONE_MORE, VOTERS_ALL, VOTERS_ARBITERS };

struct offered_change {
	struct offered_setting *settings;
	uint32_t nsettings;
	enum new_voters voters;
	ailment_set against;
	bool weakens;             /* it trades safety for availability */
	const char *how, *cost;   /* can be NULL */
	const char *const *names; /* of `system` that it is for, ending with NULL; NULL for all */
};

/* The instructions for an operator, a fork or a managed service. Each text can be NULL. */
struct product_variant {
	const char *const *names; /* of `system` that it is for, ending with NULL */
	const char *how_to_move, *how_to_add, *program;
	struct offered_setting *hows; /* with the instruction as the value of each key */
	uint32_t nhows;
	const struct product_variant *next;
};

struct offers {
	const struct product_variant *variants; /* only in a system */
	struct offered_change *changes;
	uint32_t nchanges;
	bool never_moves, never_adds;
	const char *how_to_move, *how_to_add, *how_to_add_tiebreaker; /* can be NULL */
	bool has_tiebreaker;
	enum role tiebreaker;  /* the role of a member that only votes */
	uint32_t most_voters;  /* 0: any number */
	bool is_in_one_region; /* its voters can't be in several */
};

static inline const struct offers *offers_of(const struct service *sv)
{
	static const struct offers none;

	return sv->offers ? sv->offers : &none;
}

/* Returns whether a service is a lone server, whose further entries are backups. */
static inline bool service_only_adds_backups(const struct service *sv)
{
	const struct default_roles *roles = &sv->default_roles;

	return roles->n && roles->in_order[roles->n - 1] == ROLE_BACKUP;
}

#endif
