/*
 * current_state - what views ask about the current state. It is valid for one version of the state.
 */
#ifndef UI_CORE_CURRENT_STATE_P_H
#define UI_CORE_CURRENT_STATE_P_H

#include "analysis/latency/latency.h"
#include "analysis/load/load.h"
#include "analysis/revive/recovery_plan.h"
#include "analysis/whatif/service_health.h"
#include "engine/evaluate.h"
#include "ui/ui.h"

/* A domain, and the index of a shared domain that it belongs to. */
struct membership { domain_id member; uint32_t shared; };

struct current_state {
	uint64_t version;
	struct summary summary;
	uint32_t killed, drained;       /* number of places with each mark */
	VEC(struct membership) members; /* the members of all shared domains, sorted by member */
	struct rtts *rtts;              /* computed on first use */
	struct service_delay *slower;   /* [nservices]; NULL if no domain is slow */
	/* the load of machines now: [domain] */
	struct loads *loads;
	struct machine_load *machines;
	/* [domain] "120%" for a machine over capacity, or ""; NULL if all are "" */
	char (*overloads)[8];
	/* [nservices], computed on first use */
	struct service_health *by_health;
	struct ways_out *ways;
};
void current_init(struct ui *ui);
void current_release(struct ui *ui);
/*
 * If the state has changed, recomputes ui->current, and discards forecasts and other cached
 * results. Also updates ui->m, because a step that changes members leads to another model.
 */
void current_update(struct ui *ui);

/* Returns the health of each service now: [nservices]. */
const struct service_health *current_service_health(const struct ui *ui);
/* Returns whether there are too many shards to look for ways out. */
bool is_too_large_to_explain(const struct ui *ui);
/* Returns what ends the outage of each service, or NULL if there are too many shards. */
const struct ways_out *current_ways_out(const struct ui *ui);
/* Returns the style for a health level that a step would cause. */
enum text_style style_of_forecast(enum health c);

/* Returns the latency of a write in a given state of the shard, or DURATION_NONE if writes stop. */
duration current_write_time(struct ui *ui, uint32_t shard, transition_id s);
/* Returns how much longer a shard's writes take because of slow domains. */
struct service_delay current_slower_shard(struct ui *ui, uint32_t shard);

/* Returns whether a place is up, and isn't the placeholder "unknown" for missing locations. */
bool can_fail(const struct ui *ui, place_id p);
/* Returns whether a domain has all machines. Its failure is always the worst. */
bool contains_everything(const struct model *m, place_id p);

#endif
