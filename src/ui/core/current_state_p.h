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
	/* [place] how many machines its failure would overload; NULL if that isn't known */
	uint32_t *overloads_if_killed;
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
/* Returns whether there are too many shards to look for ways out, or for a split brain. */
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

/* ---- sides of a split brain ---- */

#define MAX_SIDES_SHOWN 3
struct split_brain {
	uint64_t version; /* state_version() that this is for */
	bool known, more; /* more: there are more than MAX_SIDES_SHOWN sides */
	uint32_t shard;   /* first shard in split brain, or NO_SHARD */
	/* number of sides, and the side (from 1) that keeps its writes; 0 if not known */
	unsigned count, survivor;
	domain_id leaders[MAX_SIDES_SHOWN];
};
/* Brings ui->sides up to date with the state. */
void sides_update(struct ui *ui);
/*
 * Returns the side of a domain, from 1. Returns 0 if there is no split brain, if it has more than
 * MAX_SIDES_SHOWN sides, or if the domain isn't on exactly one. Call sides_update() first.
 */
unsigned side_of_domain(const struct ui *ui, domain_id d);

#endif
