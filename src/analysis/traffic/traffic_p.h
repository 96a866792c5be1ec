/*
 * traffic - what the computations of replication traffic share
 *
 * hops.c finds the hop of each replica: who sends it data. carriers.c finds the carrier of a hop:
 * the bandwidth and the price between its ends. link_loads.c keeps a load for each service and
 * carrier, and traffic.c adds these up. hop_changes.c and failure_traffic.c compute what each
 * failure changes.
 */
#ifndef ANALYSIS_TRAFFIC_TRAFFIC_P_H
#define ANALYSIS_TRAFFIC_TRAFFIC_P_H

#include "analysis/analysis_p.h"
#include "analysis/traffic/traffic.h"

/* What a replica receives. */
enum hop_kind {
	HOP_NONE,   /* nothing, or it is the source */
	HOP_WRITES, /* every write */
	HOP_BACKUP, /* all data, once per `every` */
	/* the replica is down; it will catch up from `from`, or from nobody (NO_PEER) */
	HOP_AWAY,
};

/*
 * Data that one replica gets from another. `parted_level` is the widest level at which the two are
 * in different domains. 0: nothing is sent, as both are at one place or there is no source.
 */
struct hop { uint16_t from; uint8_t kind, parted_level; };

/*
 * What a replica of a service receives: `writes` and `backup` in bytes per second, `missed` writes
 * and the `whole` data in bytes. Unknown values are 0.
 */
struct replica_traffic { double writes, backup, missed, whole; };

/* A carrier: the bandwidth (bytes per second) and the price (per GB) between two domains. */
struct link_props {
	domain_id from, to;
	double bandwidth, price;
	bool assumed; /* the bandwidth is a default */
};

/*
 * Cache for the properties between places. They depend on the domains at the level where the two
 * places part, and on domains that are ends of links. So all places that are equal in these share
 * an element of `all`.
 */
struct carriers {
	const struct model *m;
	/* [domain] between the parts of the domain */
	struct carrier_inside { double bandwidth, price; bool assumed; } *inside;
	struct link_index by_bandwidth, by_price;
	domain_id *above[MAX_LEVELS + 1]; /* [level][domain] see domain_above(); NULL: not needed yet */
	VEC(struct link_props) all;
	struct table index;  /* by both domains */
};

/* A lane: a flow, with the changes by the current failure. */
struct link_load {
	struct traffic_flow flow;
	double most_of_service;  /* bytes per second of flow.service */
	double of_service;       /* bytes per second of the service that is currently added */
	uint32_t service_stamp;  /* number of that service, plus one */
	/* for the traffic after failures */
	uint32_t failure_stamp;
	double change, missed, whole; /* bytes per second, and bytes to catch up with */
	double returning;        /* bytes per second of new writes to the replicas that catch up */
	double most_added;       /* largest increase by a single service, in bytes per second */
	uint32_t added_by;       /* that service */
};

/*
 * How many replicas of a service receive writes and backups over a carrier, and how many are down
 * and will catch up over it.
 */
struct hop_count { int32_t writes, backups, away; };

/* A load: what one service sends over one carrier. `lane` is an index in traffic_work.lanes. */
struct link_traffic {
	uint32_t service, lane;
	double price;            /* per GB */
	struct hop_count now;
	/* changes by the current failure */
	struct hop_count change;
	uint32_t failure_stamp;
};

/* A change in what one replica sends to another. */
struct hop_change { uint16_t from, to; uint8_t parted_level; struct hop_count by; };
struct changes { struct hop_change *all; uint32_t n; };
/* A cached result of hop_changes_between(). */
struct known_changes { uint32_t class; transition_id from, then; struct changes c; };

/*
 * The changes that a failure causes, by load. A load can have several elements; these are added up
 * before the array grows.
 */
struct load_sum { uint32_t load; struct hop_count by; };
typedef VEC(struct load_sum) load_sums;

struct traffic_work {
	struct analysis *a;
	const struct model *m;
	struct traffic *ret;
	struct carriers carriers;
	VEC(struct link_load) lanes;
	struct table lane_index;  /* by both domains */
	VEC(struct link_traffic) loads; /* those with current traffic are contiguous for each service */
	struct table load_index;  /* by service and carrier */
	struct replica_traffic *replica_traffic; /* [nservices] */
	struct hop **now;         /* [class][replica]; NULL: not computed yet */
	struct arena arena;

	/* the traffic after failures */
	struct level_set levels;  /* the levels whose failures are evaluated */
	struct losses **losses;   /* [class] NULL: not computed yet */
	VEC(struct known_changes) known;
	struct table known_index;
	VEC(struct hop_change) scratch;
	/*
	 * [domain] index in ret->failures of the closest enclosing domain that is listed there, or
	 * NO_FAILURE. [shared domain] its own index.
	 */
	uint32_t *failure_of;
	load_sums *sums;          /* [failure], and a last one for a step without actions */
	uint32_t stamp;           /* number of the current failure */
	VEC(uint32_t) changed;    /* loads that it changes */
	VEC(uint32_t) touched;    /* lanes of these loads */
	VEC(uint32_t) by_use;     /* lanes with current traffic, by share of the bandwidth */
	/* for services that are simulated; NULL if there are none */
	struct state *state;      /* failures are applied to it */
	struct state *idle;       /* the same after a step without actions */
	uint64_t visits;          /* shards visited by steps so far */
};

/*
 * A failure only changes what the shards in the failed domain send, so the change is a sum over
 * these shards. Each shard adds each of its losses to the innermost domain that causes it.
 * Afterwards, the sums of each domain are added to its parent. So a shard counts each loss only
 * once, however many domains are around it. This takes about 60 ns for each loss. Services with
 * dependencies are simulated instead.
 */

#define NO_LANE UINT32_MAX

/*
 * Domains are nested or disjoint, and so are the sets of replicas that their failures take down. A
 * shard with n replicas has fewer than 2n such sets. Each is evaluated once for all shards of a
 * placement class. The changes of the largest sets inside it are then subtracted, which is a
 * Möbius transform over the tree of sets. The total for a failure is therefore a simple sum.
 */

/*
 * Replicas that fail together, because a domain contains exactly these replicas of the shard.
 * `beyond` has the changes that the smaller losses inside don't cause. So the changes for a domain
 * are the sum over all losses in it.
 */
struct loss {
	uint8_t level;  /* level of the innermost such domain */
	uint16_t at;    /* first replica in that domain */
	struct changes beyond;
};

/*
 * All losses of a placement class. From a start state with failures, shards can change in the next
 * step even without new failures. Losses count from the state after that step.
 */
struct losses {
	transition_id idle;        /* after a step without actions */
	struct changes idle_changes;  /* changes until that state */
	struct loss *all;
	uint32_t n;
	/* [coverage] all changes by the failure of that shared domain; NULL: not requested */
	struct changes *shared;
};

/* ---- hops.c ---- */

/* Returns the replica that sends the writes, or NO_PEER if none is up. */
uint16_t find_sending_replica(struct engine *e, transition_id s);
/*
 * Returns what one replica receives, and misses while it is `away`. All 0 if the service stores no
 * data, or has a replication factor.
 */
struct replica_traffic replica_traffic_of(const struct service *sv, duration away);
/*
 * Lists the hop of each replica for the shards of a placement class after a transition, if `source`
 * sends the writes.
 */
void list_hops(struct engine *e, const struct placement_class *f, transition_id s, uint16_t source,
               struct hop *ret);

/* ---- carriers.c ---- */

void link_props_init(struct carriers *c, const struct model *m);
void link_props_release(struct carriers *c);
/* Returns the domain of the level that contains `d`, or `d` itself if it is above the level. */
domain_id domain_above(struct carriers *c, uint8_t level, domain_id d);
/* Returns the index in `all` for two places that part at a level (see struct hop). */
uint32_t carrier_between(struct carriers *c, uint8_t parted_level, domain_id a, domain_id b);
/* Returns whether any level, domain or link has a price above 0. */
bool model_sets_price(const struct model *m);

/* ---- link_loads.c ---- */

/*
 * Returns the index in w->loads for a service between two places that part at a level. Adds the
 * load if it is new.
 */
uint32_t load_between(struct traffic_work *w, uint32_t service, uint8_t parted_level, domain_id a,
                      domain_id b);
/* Like list_hops(), with the source from find_sending_replica(). */
void list_class_hops(const struct traffic_work *w, uint32_t class, transition_id s,
                     struct hop *ret);
/* Returns the hop of each replica in the start state. The array belongs to `w`. */
const struct hop *hops_now(struct traffic_work *w, uint32_t class);
/*
 * Returns the seconds to send `bytes` over the free bandwidth of a lane. `more`: additional traffic
 * in bytes per second. Returns 0 for no bytes, and otherwise INFINITY if no bandwidth is left.
 */
double catch_up_time(const struct link_load *lane, double bytes, double more);

/* ---- hop_changes.c ---- */

/* Returns what changes for the shards of a placement class between two transitions. */
struct changes hop_changes_between(struct traffic_work *w, uint32_t class, transition_id from,
                                   transition_id then);
/* Returns the losses of a placement class. They are computed once, and belong to `w`. */
const struct losses *find_class_losses(struct traffic_work *w, uint32_t class);

/* ---- failure_traffic.c ---- */

/* Computes what each single failure changes, and stores it in w->ret. */
void evaluate_failure_traffic(struct traffic_work *w);

/* ---- inline, for hot loops ---- */

/* Returns whether the file sets `traffic` or `size` for the service. */
static inline bool service_sets_traffic(const struct service *sv)
{
	return sv->traffic >= 0 || sv->size >= 0;
}

static inline void hop_count_add(struct hop_count *to, const struct hop_count *t)
{
	to->writes += t->writes;
	to->backups += t->backups;
	to->away += t->away;
}

static inline bool hop_count_is_zero(const struct hop_count *t)
{
	return !(t->writes | t->backups | t->away);
}

static inline struct hop_count count_hop(const struct hop *h)
{
	return (struct hop_count){h->kind == HOP_WRITES, h->kind == HOP_BACKUP, h->kind == HOP_AWAY};
}

/* Returns the bytes per second that these hops of a service carry. */
static inline double load_bytes(const struct traffic_work *w, uint32_t service,
                                const struct hop_count *t)
{
	return t->writes * w->replica_traffic[service].writes +
	       t->backups * w->replica_traffic[service].backup;
}

#endif
