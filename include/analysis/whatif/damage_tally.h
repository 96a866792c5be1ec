/*
 * damage_tally - the summary of a forecast (damage.h) in numbers, for a cell without names.
 *
 * It has no pointers, so a child process can send it as bytes.
 */
#ifndef ANALYSIS_WHATIF_DAMAGE_TALLY_H
#define ANALYSIS_WHATIF_DAMAGE_TALLY_H

#include "analysis/whatif/damage.h"

/* All counts are of services, except for `stopped_shards`. */
struct damage_tally {
	struct damage_counts counts;
	uint32_t stopped_shards; /* of the services that stop; 0 if that isn't known */
	/* by the amount that they lose permanently, and by the amount that they may lose */
	uint32_t lose[AMOUNT_ALL + 1], may_lose[AMOUNT_ALL + 1];
	uint32_t miss_copies; /* no copy of some data is up, whether it can return or not */
	uint32_t impaired[IMPAIRMENTS];
	uint32_t pause;
	duration longest_pause, longest_at_risk; /* 0 if there is none, or it has no limit */
};

/* Counts the damage of a forecast, whose `total` has the length of the pauses. */
struct damage_tally damage_tally_of(const struct damage *d, const struct forecast_total *total);
/* The same for the last forecast, and only the effects on one enum target, or ALL_EFFECTS. */
struct damage_tally damage_tally_of_forecast(const struct forecast *f, unsigned target);
/* Returns whether it counts any service, or has a doubt about one that the file doesn't list. */
bool damage_tally_has_news(const struct damage_tally *t);

#endif
