/* shard_ranking - orders shards by the data that they miss, and then by their health */
#include "ui/view/shards/shards_p.h"

#include <stdlib.h>

enum {
	RUNNING_SEVERITIES = 2, /* come first, without and with a missed requirement */
	SNAPSHOT_COST = 16,     /* in visits of shards */
};

void shard_ranking_release(struct shard_ranking *r)
{
	free_all(r->severity_of, r->severities.at, r->by_key.slots, r->by_value.slots);
}

uint64_t key_of_shard(const struct ui *ui, uint32_t shard)
{
	const uint32_t service = model_service_of(ui->m, shard);
	const uint64_t snapshot = snapshot_key(ui->state, &ui->m->services[service], shard);
	const uint32_t marks = 2u * is_shard_in_doubt(ui, shard) + shard_is_cut_off(ui->state, shard);

	return hash_mix(hash_mix(snapshot) + hash_pair(service, marks));
}

/* ---- the severity of each shard ---- */

/* Returns the index of a severity. Adds it if it is new. */
static uint32_t index_of_severity(struct shard_ranking *r, struct shard_severity severity)
{
	const struct missing_data *missing = &severity.missing;
	const int64_t parts[] = {missing->flags,      missing->whole,  missing->lost,
	                         missing->at_risk,    severity.health, severity.misses_requirement,
	                         severity.is_in_doubt};
	const uint32_t at = table_find_or_add(&r->by_value, hash_bytes(parts, sizeof(parts)),
	                                      (uint32_t)r->severities.len);

	if (at == r->severities.len)
		vec_push(&r->severities, severity);
	return at;
}

static uint32_t find_severity(struct shard_ranking *r, const struct ui *ui, uint32_t shard,
                              uint32_t *budget)
{
	const bool misses = requirements_missed_by_shard(ui, shard);

	if (!shard_flags_of(state_outcome(ui->state, shard)) && !shard_is_cut_off(ui->state, shard) &&
	    !is_shard_in_doubt(ui, shard))
		return misses;
	const uint64_t key = key_of_shard(ui, shard) + misses;
	const uint32_t known = table_first(&r->by_key, key);

	if (known != TABLE_END)
		return table_value(&r->by_key, known);
	CLEANUP(shard_row_release) struct shard_row row = shard_row_of(ui, shard);
	const uint32_t at = index_of_severity(
		r, (struct shard_severity){row.now.missing, health_of_snapshot(&row.now), row.is_in_doubt,
	                               misses});

	table_add(&r->by_key, key, at);
	*budget -= MIN((uint32_t)SNAPSHOT_COST, *budget);
	return at;
}

static bool has_shown_doubts(const struct ui *ui)
{
	return ui->report.doubts && !ui->lasting.forecasts_hidden;
}

bool shard_ranking_is_current(const struct shard_ranking *r, const struct ui *ui)
{
	return r->severity_of && r->version == state_version(ui->state) &&
	       r->uses_requirements == (ui->requirements.progress == CHECK_DONE) &&
	       r->uses_doubts == has_shown_doubts(ui);
}

static void begin_ranking(struct shard_ranking *r, const struct ui *ui)
{
	if (!r->severity_of)
		r->severity_of = xcalloc(ui->m->nshards + 1ul, sizeof(*r->severity_of));
	r->version = state_version(ui->state);
	r->uses_requirements = ui->requirements.progress == CHECK_DONE;
	r->uses_doubts = has_shown_doubts(ui);
	r->nranked = 0;
	vec_clear(&r->severities);
	table_release(&r->by_key);
	table_release(&r->by_value);
	for (int misses = 0; misses < RUNNING_SEVERITIES; misses++)
		index_of_severity(r, (struct shard_severity){.misses_requirement = misses});
}

bool shard_ranking_work(struct shard_ranking *r, const struct ui *ui, uint32_t *budget)
{
	if (!shard_ranking_is_current(r, ui))
		begin_ranking(r, ui);
	for (; r->nranked < ui->m->nshards && *budget; r->nranked++) {
		--*budget;
		r->severity_of[r->nranked] = find_severity(r, ui, r->nranked, budget);
	}
	return r->nranked < ui->m->nshards;
}

/* ---- the order ---- */

/* A doubt ranks below every problem, and above a shard that merely lacks replicas. */
static unsigned rank_of_health(const struct shard_severity *s)
{
	const enum health health = s->is_in_doubt ? MAX(s->health, HEALTH_NO_SPARE) : s->health;

	return 2u * health + s->is_in_doubt;
}

static int compare_severities(const void *a, const void *b)
{
	const struct shard_severity *x = *(const struct shard_severity *const *)a;
	const struct shard_severity *y = *(const struct shard_severity *const *)b;

	return order_by(missing_data_compare(x->missing, y->missing),
	                order_by(ORDER(rank_of_health(y), rank_of_health(x)),
	                         ORDER(y->misses_requirement, x->misses_requirement)));
}

/* A counting sort. */
void shard_ranking_list(const struct shard_ranking *r, uint32_t *ret)
{
	CLEANUP(vec_release) VEC(const struct shard_severity *) sorted = {0};
	CLEANUP(free_pointer) uint32_t *next_row = xcalloc(r->severities.len, sizeof(*next_row));
	uint32_t first_row = 0;

	VEC_EACH(severity, &r->severities)
		vec_push(&sorted, severity);
	vec_sort(&sorted, compare_severities);
	ARRAY_EACH(severity, r->severity_of, r->nranked)
		next_row[*severity]++;
	VEC_EACH(severity, &sorted) {
		const size_t at = (size_t)(*severity - r->severities.at);
		const uint32_t nshards = next_row[at];

		next_row[at] = first_row;
		first_row += nshards;
	}
	for (uint32_t shard = 0; shard < r->nranked; shard++)
		ret[next_row[r->severity_of[shard]]++] = shard;
}
