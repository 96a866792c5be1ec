/*
 * damage - the one summary of a state or a forecast: which services of the file have lost data, may
 * lose it, have stopped, and so on. A service can be of several kinds.
 *
 * Headlines, panes and the counts of the tree and the grid are all printed from it, so they agree.
 * What happens to a quorum that the loader has inferred counts for its owner.
 */
#ifndef ANALYSIS_WHATIF_DAMAGE_H
#define ANALYSIS_WHATIF_DAMAGE_H

#include "analysis/whatif/forecast.h"
#include "analysis/whatif/outcome_table.h"

/* In the order of a pane. */
enum damage_kind {
	DAMAGE_LOST,     /* data is lost for good */
	DAMAGE_MAY_LOSE, /* data is lost if the failed domains never return */
	DAMAGE_SPLIT,    /* several sides of a partition accept writes */
	DAMAGE_STOPPED,  /* a shard has stopped; in a forecast, the first one */
	DAMAGE_CUT_OFF,  /* a shard works only inside an isolated domain */
	DAMAGE_IMPAIRED, /* see enum impairment */
	DAMAGE_IN_DOUBT, /* it may be worse off than is shown */
	DAMAGE_KINDS
};
#define ALL_DAMAGE_KINDS ((1u << DAMAGE_KINDS) - 1)

/* If the shards of a service have different causes, the last one counts. */
enum stop_cause {
	CAUSE_UNNAMED,
	CAUSE_WAITING, /* for a dependency */
	CAUSE_NO_READS,
	CAUSE_NOT_STARTED,
	CAUSE_NOTHING_UP,
	CAUSE_NO_PRIMARY,
	CAUSE_NO_QUORUM,
	STOP_CAUSES
};

/* What is wrong with a service that runs. If several apply, the last one counts. */
enum impairment {
	NOT_IMPAIRED,
	IMPAIRED_BY_LOAD,
	IMPAIRED_FOR_SOME, /* some requests fail */
	IMPAIRED_QUORUM,   /* a quorum that the loader has inferred for it has stopped */
	IMPAIRMENTS
};

struct service_damage {
	shard_flags flags;           /* of all shards; in a forecast, only those that the steps add */
	struct missing_data missing; /* the same */
	uint32_t stopped_quorum;     /* an inferred one, or NO_SERVICE */
	bool is_in_doubt;
	bool had_stopped; /* some shards had stopped before the steps of a forecast */
	/* 0 or NO_PLACE where it isn't known: */
	uint32_t nstopped, ncut_off; /* shards */
	enum stop_cause cause;
	uint32_t awaited; /* for CAUSE_WAITING: the dependency, or the first of several */
	place_id inside; /* where the shards that are cut off still work, or NO_PLACE */
};

/* It borrows the model. The `services` have no pointers, so they can be sent as bytes. */
struct damage {
	const struct model *model;
	VEC(struct service_damage) services; /* those of the file */
	bool is_forecast;
	shard_flags doubted; /* of a forecast: what it would add under its open unknowns */
};
void damage_release(struct damage *d);

/* `flags` is [nservices]. They tell no amounts, except whether a part of the data remains. */
struct damage damage_of_flags(const struct model *m, const shard_flags *flags, bool is_forecast);
/* Is cheap for many shards, but knows no causes, cut-off shards, overloads or doubts. */
struct damage damage_of_totals(const struct state *s);
struct damage damage_of_table(const struct outcome_table *t);
/* Returns what the steps of the last forecast add. */
struct damage damage_of_forecast(const struct forecast *f);
/*
 * Completes a forecast's damage from the table of the state after its steps. `added` has the flags
 * that they have added to each line.
 */
void damage_add_causes(struct damage *d, const struct outcome_table *then,
                       const shard_flags *added);

bool service_damage_is(const struct service_damage *s, enum damage_kind kind);
enum impairment service_damage_impairment(const struct service_damage *s);
/* Returns whether a forecast stops further shards of a service that had stopped in part. */
static inline bool service_damage_stops_more(const struct service_damage *s)
{
	return s->had_stopped && s->flags & STOP_FLAGS;
}
/* Returns how much a service of the kind DAMAGE_LOST or DAMAGE_MAY_LOSE misses. */
struct data_amount service_damage_amount(const struct service_damage *s, enum damage_kind kind);
/* Returns whether the `may_lose` of a service covers an amount. */
bool service_accepts_amount(const struct model *m, uint32_t service, struct data_amount amount);
/* Returns whether a kind is a loss, is present, and is accepted by all services that have it. */
bool damage_is_accepted(const struct damage *d, enum damage_kind kind);
/* Returns whether only some shards of a service are known to have stopped. */
bool damage_stops_partly(const struct damage *d, uint32_t service);

typedef VEC(uint32_t) damaged_services;
/* Lists the services of a kind: the largest loss first, and accepted losses and waits last. */
damaged_services damage_list(const struct damage *d, enum damage_kind kind);
/* The same in the order of the file, for callers that only count them. */
damaged_services damage_list_unsorted(const struct damage *d, enum damage_kind kind);

/* All that a cell of a tree or a grid says. */
struct damage_counts {
	uint32_t of[DAMAGE_KINDS];
	uint32_t stop_more;  /* see service_damage_stops_more() */
	uint32_t miss_data;  /* they are of the kind DAMAGE_LOST or DAMAGE_MAY_LOSE */
	uint32_t miss_all;   /* those of them that have no copy of any data */
	shard_flags doubted; /* as in struct damage */
};
struct damage_counts damage_count(const struct damage *d);
/* Returns how many kinds are present. */
unsigned damage_count_kinds(const struct damage *d);
/* Returns whether any kind is present, or a service pauses for too long or is slower. */
bool damage_has_news(const struct damage *d);

#endif
