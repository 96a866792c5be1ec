/* copysets - the sets of domains that have all replicas of some shard */
#ifndef ANALYSIS_ODDS_COPYSETS_P_H
#define ANALYSIS_ODDS_COPYSETS_P_H

#include "analysis/odds/odds_p.h"

#define NO_TABLE UINT32_MAX

/* A copyset, and the failures of it that put data at risk. Shards can share it. */
struct copyset_risk {
	uint32_t set, table;
	/* index in `weight`, which has what each domain of the set adds to the index in the table */
	uint32_t first_weight;
};

struct copysets {
	struct analysis *a;
	struct arena arena;
	struct work_budget budget;
	uint32_t first_shard, end_shard, first_class, end_class;
	struct domain_numbers domains;   /* the level's domains, in file order */
	VEC(struct impact_table) tables; /* without duplicates */
	struct impact_table *of; /* [class] */
	uint32_t *table_of;      /* [class] index in `tables`; NO_TABLE: too large */
	VEC(uint32_t) units; /* members of all sets, in ascending order for each */
	VEC(uint32_t) first; /* [set] index in `units`; one more at the end */
	VEC(struct copyset_risk) risks;
	VEC(uint32_t) weight;
	struct csr risks_on; /* [domain] risks that it is part of */
};

/* ---- copysets.c ---- */

/* Finds the copysets at a level. `service` can also be NO_SERVICE or SHOWN_SERVICES. */
void copysets_init(struct copysets *c, struct analysis *a, uint32_t service, uint8_t level);
void copysets_release(struct copysets *c);
/*
 * Computes the scatter width: how many domains share a set with each one. Sets `sets`,
 * `with_shards`, `scatter_most` and `scatter_mean`, which must start as 0.
 */
void copysets_scatter(const struct copysets *c, struct fleet_loss *ret);

/* ---- inline, for hot loops ---- */

/* Returns whether the failure of the set with this number puts data at risk. */
static inline bool is_at_risk(const struct impact_table *t, uint32_t number)
{
	return t->broken[number] >> TARGET_DATA & 1;
}

/* Returns the number of domains of a set, and stores them in *ret_units. */
static inline uint32_t set_units(const struct copysets *c, uint32_t set, const uint32_t **ret_units)
{
	*ret_units = c->units.at ? c->units.at + c->first.at[set] : NULL;
	return c->first.at[set + 1] - c->first.at[set];
}

#endif
