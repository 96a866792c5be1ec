/*
 * latency - computes how long writes and reads take, from the round trips between replicas
 *
 * A struct rtts has the round-trip times of a model. latency_compute() turns them into a struct
 * latency for each kind of request. Durations are in microseconds.
 *
 * A write starts at the leader. It takes until the replicas that have answered satisfy `ack`. With
 * `ack: insync`, it takes until all in-sync replicas have answered, and with `ack: leader` it takes
 * no time. A read takes until the answers satisfy `read`, or with `read_from: one` until enough
 * members have answered to have the data. The leader's own answer takes no time.
 *
 * A slow domain delays each round trip to it, also that between the client and the replica where
 * the request starts. Writes wait for slow disks, too: see enum disk_use.
 *
 * Without a leader, a request can start at any voter that is up. `time` is then for the voter with
 * the shortest time, and `farthest` for the one with the longest. In fallback mode, the expressions
 * of the fallback apply, and promoted standbys count as voters.
 */
#ifndef ANALYSIS_LATENCY_LATENCY_H
#define ANALYSIS_LATENCY_LATENCY_H

#include "analysis/analysis.h"
#include "base/table.h"
#include "model/ids.h"

/* Returns whether the file sets any round trip. Otherwise, all are typical values. */
bool model_sets_rtt(const struct model *m);
#include "engine/evaluate.h"
#include "engine/state.h"

/* ---- rtt ---- */

/*
 * Round trips between domains, from the `rtt` attributes and `links` of a file, or from defaults.
 *
 * Two places have the `rtt` of the smallest domain that contains both. For two replicas in one
 * domain, it is that domain's own. A domain without `rtt` uses its level's, or else the default for
 * its level_name_for_network(): rack 0.1 ms, dc 0.5 ms, az 1 ms, region 1.5 ms, and mostly 80 ms
 * for the root. Levels with other names use the value of the parent domain, which is an upper
 * limit.
 *
 * A link applies to all places in its two domains. If several links apply, the one with the deepest
 * ends counts, by the sum of both levels, and then the first in the file.
 */

struct rtts;

/*
 * Returns the round trips of a model, which it borrows. If `s` isn't NULL, they include the delays
 * of its `slow` actions, and `m` must be the state's current or original model.
 */
struct rtts *rtts_new(const struct model *m, const struct state *s);
void rtts_free(struct rtts *r);
/* Returns the round trip between two domains, or if a == b, between two places inside it. */
duration rtt_between(const struct rtts *r, domain_id a, domain_id b);
/*
 * Returns whether round trips depend only on the levels that two places share. That is so without
 * links and without domains that have their own `rtt`.
 */
bool rtts_by_level(const struct rtts *r);

/* ---- latency ---- */

enum request_kind { REQUEST_WRITE, REQUEST_READ, REQUESTS };
extern const char *const request_names[REQUESTS]; /* "write", "read" */

struct latency {
	duration time;     /* DURATION_NONE: the shard doesn't accept the request, or no leader is up */
	duration farthest; /* longest time without a leader, otherwise equal to `time` */
	uint16_t from;     /* replica where the request starts */
	uint16_t by; /* replica with the last answer that is needed; `from` if no other is needed */
};
struct shard_latency { struct latency of[REQUESTS]; };

/* Limit for the voters that are tried as starting points if there is no leader. */
#define LATENCY_COORDINATORS 64

/* Computes the latencies of one shard after a transition. */
void latency_compute(struct engine *e, const struct rtts *r, uint32_t shard, transition_id s,
                     struct shard_latency *ret);

/* Returns [nshards] latencies, for the caller to free. `s` is NULL for the healthy state. */
struct shard_latency *latency_compute_all(struct engine *e, const struct state *s);

/* Latencies over all shards of a service. */
struct latency_summary {
	uint32_t shards, timed; /* timed: shards with a known time */
	/* over timed shards; at least half of them take no longer than the median */
	duration median, worst;
	uint32_t worst_shard; /* first shard with the worst time, or NO_SHARD */
};
/*
 * Summarizes one service. `all` is the result of latency_compute_all(). If no shard has a time,
 * `median` and `worst` are DURATION_NONE.
 */
void latency_summarize(const struct service *sv, const struct shard_latency *all,
                       enum request_kind kind, struct latency_summary *ret);

/* ---- slowdown ---- */

/*
 * Finds failures after which a shard accepts writes, but waits much longer for distant replicas.
 *
 * Tries single failures of domains of some levels, or of shared domains, from the start state of
 * the analysis. Shards of one placement class with the same round trips share the result.
 */

struct slowdown {
	struct domain_member_ref death;        /* the failure after which writes take longest */
	struct latency before, after; /* write latency */
	bool found;                   /* false: no failure slows writes that much */
};

#define SLOWDOWN_REPLICAS 32 /* larger shards are skipped */

/*
 * Finds failures of some levels after which writes take `factor` times as long. Set the first four
 * members. The others cache results.
 */
struct slowdowns {
	struct analysis *a;
	const struct rtts *rtts;
	struct level_set levels;
	uint32_t factor;
	VEC(struct known_slowdown) all;
	VEC(duration) round_trips;
	struct table index;
};

void slowdowns_release(struct slowdowns *s);
/* Returns the worst slowdown of a shard, which is valid until the next call. */
const struct slowdown *slowdown_of(struct slowdowns *s, uint32_t shard);
/* Returns the failed place for one shard. */
place_id slowdown_place(const struct analysis *a, uint32_t shard, const struct slowdown *s);

/* ---- slower ---- */

/*
 * How much longer writes take because of slow domains, and because of whom.
 *
 * A slow domain stops nothing, so nobody may replace it. Writes take longer if it leads, or if
 * there is no quorum without it. The delay is the time of a write with the marks of `slow`, minus
 * the time in the same state without them. A service also waits for the services that it needs with
 * mode `pass`. The simulated leader stays, however slow it is.
 *
 * tests/unit/analysis/latency/test_slow_domains.c compares the results with real clusters.
 */

enum slower_why {
	SLOWER_NOT,
	SLOWER_LEADS,   /* the slow member leads */
	SLOWER_WAITS,   /* writes wait for its answer */
	SLOWER_INSTEAD, /* another member that is farther away answers before it */
	SLOWER_NEEDS,   /* another service is slower */
	SLOWER_WHYS
};
extern const char *const slower_why_names[SLOWER_WHYS];

/* Whether the other members replace the slow one by themselves. */
enum slower_replaced {
	REPLACED_NEVER, /* only a person does it */
	REPLACED_NO,    /* not while it answers within the limit */
	REPLACED_MAYBE, /* it comes close to the limit, or only its disk exceeds it */
	REPLACED_YES,
	REPLACED_VALUES
};
extern const char *const slower_replaced_names[REPLACED_VALUES];

/* What makes writes faster. */
enum slower_help {
	SLOWER_HELP_NONE,
	SLOWER_HELP_MOVE,  /* another member leads */
	SLOWER_HELP_DRAIN, /* the slow domains are shut down */
	SLOWER_HELPS
};
extern const char *const slower_help_names[SLOWER_HELPS];

/* How much slow domains delay the writes of a service, measured at its slowest shard. */
struct service_delay {
	duration longer;   /* time added to a write; DURATION_NONE: it accepts no writes */
	duration farthest; /* without a leader, the delay for clients of the worst member */
	uint32_t shards;   /* number of slower shards */
	uint32_t shard;    /* the slowest, and the first of equals; NO_SHARD if none is slower */
	bool touched;      /* a slow domain that is up has one of its replicas */
	enum slower_why why;
	domain_id of;      /* the slow member; not for SLOWER_NEEDS */
	domain_id now;     /* only for SLOWER_INSTEAD: the member that answers before it */
	uint32_t needs;    /* only for SLOWER_NEEDS: the slower service */
	enum slower_replaced replaced; /* only for SLOWER_LEADS and SLOWER_WAITS */
	duration limit;                /* timeout after which the slow member is replaced; 0: unknown */
	enum slower_help help;
};

/* Returns the delay of each service, [nservices], for the caller to free. */
struct service_delay *latency_find_slower_services(const struct state *s);
struct rtts;
/* Returns the delay of one shard, ignoring dependencies. `r` must have the delays of `s`. */
struct service_delay latency_find_slower_shard(const struct state *s, const struct rtts *r,
                                               uint32_t shard);

/* ---- the worst domains ---- */

/* What one slow domain does if no other is slow. */
struct slow_domain {
	place_id place;
	uint32_t shards; /* number of slower shards; never 0 */
	duration longer; /* the longest delay */
};
typedef VEC(struct slow_domain) slow_domain_list;
/*
 * Delays each domain of a level or LEVEL_SHARED that is up by `late_ms`, one at a time; with
 * `disk`, only its disk. Appends those that slow any shard: most shards first, then the longest
 * delay, then in the order of the file.
 */
void latency_find_worst_slow_domains(const struct state *s, uint8_t level, uint32_t late_ms,
                                     bool disk, slow_domain_list *ret);

#endif
