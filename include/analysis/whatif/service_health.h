/*
 * service_health - the rows of `whatif` for a service, reduced to one, for screens that have a
 * cell for each service. analysis/whatif/forecast.h has the same for a step that is not taken yet.
 */
#ifndef ANALYSIS_WHATIF_SERVICE_HEALTH_H
#define ANALYSIS_WHATIF_SERVICE_HEALTH_H

#include "analysis/load/load.h"
#include "analysis/whatif/shard_snapshot.h"

/* The state of a service, or of some of its shards. */
struct service_health {
	enum health worst;
	enum health requests, data; /* the worst of each kind */
	uint32_t nshards;
	uint32_t nworst;            /* shards with the worst health */
	/* shards with the health in `requests` and `data`; set by service_health_merge() */
	uint32_t nrequests, ndata;
	uint32_t stopped;           /* shards with any outage */
	enum handicap handicap;     /* the worst of any shard */
	shard_flags flags;          /* the flags of all shards together */
	uint32_t waits_for;         /* for HEALTH_WAITS: the dependency */
	duration pause;             /* the pause in the last step, however short */
	duration slower;            /* the time added to a write */
	struct missing_data missing;
};

/* Returns the health of shards with the same flags, without its times. */
struct service_health service_health_of_equal_shards(shard_flags flags, uint32_t nshards);
/* Takes what the flags don't say from the snapshot of one of its shards. */
void service_health_add_snapshot(struct service_health *c, const struct shard_snapshot *now);
/* Adds `part` to `sum`, which starts as all zeros. */
void service_health_merge(struct service_health *sum, const struct service_health *part);
/* Records a pause of all shards, with SHARD_PAUSE if it is longer than the service accepts. */
void service_health_add_pause(struct service_health *c, const struct service *sv, duration pause);
/* Return a copy whose worst health is about the requests, or about the data. */
struct service_health service_health_of_requests(const struct service_health *c);
struct service_health service_health_of_data(const struct service_health *c);

/*
 * Writes ret[nservices]. It only visits the shards of services that are harmed or have
 * dependencies. Without `loads`, nothing is overloaded.
 */
void service_health_find_all(const struct state *s, struct loads *loads,
                             struct service_health *ret);

#endif
