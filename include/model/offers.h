/* offers - what a product lets its users change: the key `offers` of its system. */
#ifndef MODEL_OFFERS_H
#define MODEL_OFFERS_H

#include "model/ids.h"
#include "model/moves.h"
#include "model/placement.h"
#include "model/roles.h"
#include "model/service.h"

/* What can be wrong with a service. A change is only tried against the ailments that it names. */
enum ailment {
	AILMENT_LOSS, /* it can lose data */
	AILMENT_OUTAGE,
	AILMENT_PAUSE,
	AILMENT_LAG,     /* it accepts writes with too few replicas in sync */
	AILMENT_OVERLAP, /* its quorums may not overlap */
	AILMENT_RESTART, /* a leader that restarts quickly lacks writes, and the others follow it */
	AILMENT_SPLIT,   /* a leader that is cut off keeps accepting writes beside its successor */
	AILMENT_LAYOUT,  /* only other places or more replicas help */
};
typedef unsigned ailment_set; /* 1 << enum ailment */

/* A key and its new value. `replaces` is the name that the service uses for it now, or NULL. */
struct offered_setting {
	const char *key, *value, *replaces;
};

/* Who becomes a voter: nobody, one standby or learner, all of them, or the arbiters. */
enum new_voters { VOTERS_SAME, VOTERS_ONE_MORE, VOTERS_ALL, VOTERS_ARBITERS };

/* How much speaks for a change against lag. */
enum cure {
	CURE_OPTIONAL,    /* it removes the risk, for those who can't lose a write */
	CURE_RECOMMENDED, /* the vendor recommends it to everybody */
	CURE_PARTIAL,     /* it only makes the loss less likely */
};

/* A change of the configuration that advice can propose. */
struct offered_change {
	struct offered_setting *settings;
	uint32_t nsettings;
	enum new_voters voters;
	ailment_set against;      /* what it may help against */
	bool weakens;             /* it trades safety for availability */
	bool is_in_clients;       /* only requests change, so it also works during an outage */
	enum cure cure;
	/* in a service, if `is_in_clients` or it only sets keys against lag: the result, or NULL */
	const struct changed_semantics *then;
	uint32_t roles; /* with `then` and VOTERS_ALL: the number of its first shard's new roles */
	bool follows_members; /* it changes the system, but to one that only waits for more members */
	bool spans_zones;         /* it is the vendor's option for several zones */
	/* the instruction for the real system, and what gets worse; each can be NULL */
	const char *how, *cost;
	/* the values of `system` that it applies to, ending with NULL; NULL for all */
	const char *const *names;
};

/*
 * The instructions for a Kubernetes operator, a fork or a managed service. Each text can be NULL.
 */
struct product_variant {
	const char *const *names; /* the values of `system` that it applies to, ending with NULL */
	/*
	 * instructions for moving and adding a replica, and a fork's name for the program in commands
	 */
	const char *how_to_move, *how_to_add, *program;
	const char *how_to_copy;      /* for another replication factor */
	const char *manual;           /* its own vendor's documentation */
	struct offered_setting *hows; /* for each key, `value` is the instruction for changing it */
	uint32_t nhows;
	const struct product_variant *next;
};

/* The `generate` that has placed the shards of a service. Texts are YAML. */
struct generate_rule {
	const char *key;        /* "shards" or "groups" */
	const char *other_keys; /* those that advice leaves alone: "count: 6, seed: 1" */
	const char *inside;     /* the items of `in`, or "" */
	const char *roles;      /* the items of `roles`, or "" */
	struct placement_rule placement;
};

/* An entry of `replicas` as the file has it. */
struct written_node {
	domain_id place;
	const char *role; /* or "" */
	bool votes;       /* in the cluster's own quorum */
};

struct written_key {
	const char *name; /* without its sections */
	struct src_pos pos;
};

struct offers {
	/* if only some nodes vote or hold data, and they have no other keys: all of them */
	const struct written_node *nodes;
	uint32_t nnodes;
	const struct generate_rule *generate;   /* NULL unless the service has generated shards */
	const struct product_variant *variants; /* a linked list in a system; NULL in a service */
	struct offered_change *changes;
	uint32_t nchanges;
	const char *const *set_parameters; /* the system's own keys that the service sets, as written */
	uint32_t nset_parameters;
	const struct written_key *written_keys; /* the same with their positions, also in sections */
	uint32_t nwritten_keys;
	bool never_moves, never_adds; /* advice must not move replicas, or add any */
	/* only whole nodes move. In a service, it is only set if the file lists several shards */
	bool places_by_tokens;
	const char *name;   /* the value of `system` that selected the instructions */
	const char *manual; /* where the vendor describes changes of members; or NULL */
	/* where it describes a second voting copy beside an arbiter, if the usual commands fail */
	const char *manual_beside_arbiter;
	/* only in a system: the values of `system` whose drills have followed the instructions */
	const char *const *drilled_for;
	bool needs_drills; /* they are built in, so none stands in for that of another situation */
	/* for an ordinary member, and for one that only votes; each can be NULL */
	const char *how_to_move, *how_to_add, *how_to_remove;
	const char *how_to_move_tiebreaker, *how_to_add_tiebreaker;
	const char *how_to_retire;    /* the rest of a move, once the new member has joined */
	const char *how_to_move_shard; /* the whole move, for one of several shards */
	const char *how_to_replace;   /* the whole move, if the old member has failed */
	const char *how_to_grow;      /* what a single server needs before others can join it */
	const char *how_to_copy;      /* any change of the replication factor */
	const char *how_to_prepare;   /* what comes before the first new copy of a fix */
	const char *how_to_enable;    /* the restart without which no member can change */
	/* in place of the three without "named", if the new `standbys` are known */
	const char *how_to_move_named, *how_to_replace_named, *how_to_add_named;
	const char *how_to_hand_over; /* before the leader is retired */
	const char *how_to_reconnect; /* when its coordinator has a new member; or "never" */
	/* only in built-in systems: how running servers come under it, ending with NULL */
	const char *const *how_to_adopt;
	const char *const *adopts_from; /* the values of `system` that this is for, ending with NULL */
	const char *new_copy_caution;   /* what any new copy needs, however it is added; or NULL */
	bool is_listed_by_clients;      /* clients have the addresses of its members */
	/* the setting that names its members, such as synchronous_standby_names; or NULL */
	const char *member_key;
	const struct standby_list *standbys; /* its value, if that lists standbys by host; or NULL */
	/* Returns the offers of a built-in system that the service could change to. Can be NULL. */
	struct offers (*of_system)(const char *name);
	/* the configuration with which it spreads copies, with LEVEL for the kind of domain; or NULL */
	const char *spreads_if;
	/* the setting that confirms the widest spread which is only assumed: "broker.rack: az"; or NULL */
	const char *spread_setting;
	bool has_local_factors; /* the file has a number of copies for each datacenter */
	bool has_member_priorities; /* replicas have settings of the product that aren't roles */
	bool states_interval;   /* the file sets `every` */
	bool has_tiebreaker;
	enum role tiebreaker;  /* the role of a member that only votes */
	uint32_t most_voters;  /* 0: any number */
	bool is_managed;       /* by its name, a provider runs this product for its customers */
	bool is_in_one_region; /* its voters can't be in several regions */
	bool advises_one_region; /* they can, but its vendor doesn't support that */
};

/* Returns whether fixes must leave the voters in their region. */
static inline bool offers_keep_to_one_region(const struct offers *offers)
{
	return offers->is_in_one_region || offers->advises_one_region;
}

/* Returns the offers of a service, which can be empty, but are never NULL. */
static inline const struct offers *offers_of(const struct service *sv)
{
	static const struct offers none;

	return sv->offers ? sv->offers : &none;
}

/* Returns whether a service's product has a change against an ailment. */
static inline bool service_has_offer_against(const struct service *sv, enum ailment ailment)
{
	const struct offers *offers = offers_of(sv);

	ARRAY_EACH(change, offers->changes, offers->nchanges)
		if (change->against & 1u << ailment)
			return true;
	return false;
}

/* Returns whether the loader has made up the shards of a service, so advice doesn't name them. */
static inline bool service_has_unwritten_shards(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	return offers_of(sv)->generate || shard_is_split_from_list(m, sv->first_shard);
}

/* Returns whether a service is a lone server: any further replica is a backup by default. */
static inline bool service_only_adds_backups(const struct service *sv)
{
	const struct default_roles *roles = &sv->default_roles;

	return roles->n && roles->in_order[roles->n - 1] == ROLE_BACKUP;
}

#endif
