/*
 * service_health - the rows of `whatif` for a service, reduced to one, for screens that have a
 * cell for each service. analysis/whatif/forecast.h has the same for a step that is not taken yet.
 */
#ifndef ANALYSIS_WHATIF_SERVICE_HEALTH_H
#define ANALYSIS_WHATIF_SERVICE_HEALTH_H

#include "analysis/load/load.h"
#include "engine/state.h"

/* The state of a service, or of some of its shards. */
struct service_condition {
	enum condition worst;
	enum condition requests, data; /* the worst of each kind */
	uint32_t nshards;
	uint32_t nworst;               /* shards with the worst condition */
	uint32_t nrequests, ndata;     /* the same for each kind; only after merge_condition() */
	uint32_t stopped;              /* shards with any outage */
	trouble_set troubles;          /* of any shard */
	uint32_t waits_for;            /* for CONDITION_WAITS */
	duration pause;                /* of the last step, however short */
	duration rpo, slower;
};

/* Returns the condition of shards with the same troubles, without its times. */
struct service_condition condition_of_equal_shards(trouble_set troubles, uint32_t nshards);
/* `sum` starts as all zeros. */
void merge_condition(struct service_condition *sum, const struct service_condition *part);
/* Lets all shards pause. */
void add_service_pause(struct service_condition *c, const struct service *sv, duration pause);
/* Return a copy whose worst condition is about the requests, or about the data. */
struct service_condition only_requests(const struct service_condition *c);
struct service_condition only_data(const struct service_condition *c);

enum moment { MOMENT_NOW, MOMENT_OF_STEP /* pauses aren't over yet */ };
/*
 * Writes ret[nservices], from the totals of the state, so it is cheap for large files. Without
 * `loads`, nothing is overloaded.
 */
void find_service_conditions(const struct state *s, struct loads *loads, enum moment moment,
                             struct service_condition *ret);

#endif
