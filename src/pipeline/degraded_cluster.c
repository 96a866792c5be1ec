/*
 * degraded_cluster - findings of a cluster that was exported with something down.
 *
 * Shards that don't work are errors. A requirement that is missed only while something is down is a
 * warning, so that the restart of a machine doesn't fail a job that checks a running cluster.
 */
#include "pipeline/degraded_cluster.h"

#include <string.h>

#include "base/table.h"
#include "output/export_status.h"

#define BROKEN_NOW "FL203"
#define IN_DOUBT "FL430"

/*
 * Returns a hash that is equal for findings of the same rule about the same requirement and number
 * of shards.
 */
static uint64_t hash_requirement(const struct diag *d)
{
	uint64_t hash = hash_pair(d->pos.line, d->pos.col);

	hash = hash_text(hash_mix(hash ^ d->count), d->code);
	hash = hash_text(hash, d->service);
	return d->count > 1 ? hash : hash_text(hash, d->shard);
}

/* Returns whether all shards of a finding are marked. */
static bool has_only_marked(const bool *marked, const struct diag *d)
{
	uint32_t n = d->count > 1 ? d->count : 1, i = 0;

	while (d->shards && i < n && marked[d->shards[i]])
		i++;
	return d->shards && i == n;
}

static void add_reason(struct diag_list *diags, struct diag *d, const char *reason)
{
	size_t n = 0;

	while (d->details && d->details[n])
		n++;
	const char **details = arena_alloc(&diags->arena, (n + 2) * sizeof(*details));
	if (n)
		memcpy(details, d->details, n * sizeof(*details));
	details[n] = reason;
	d->details = details;
}

/* Returns whether a finding is a miss that can depend on what is down, unlike mere advice. */
static bool is_miss(const struct diag *d)
{
	return d->severity > SEVERITY_NOTE && (d->code[2] == '2' || d->code[2] == '3');
}

static void list_services_with_misses(const struct diag_list *diags, struct table *ret)
{
	DIAG_EACH(d, diags)
		if (is_miss(d))
			table_find_or_add(ret, hash_text(0, d->service), 0);
}

/* Returns whether a finding is a doubt about a service that isn't in `missed` anyway. */
static bool is_deciding_doubt(const struct table *missed, const struct diag *d)
{
	return !strcmp(d->code, IN_DOUBT) && table_first(missed, hash_text(0, d->service)) == TABLE_END;
}

/*
 * Removes those findings from index `first` on that are also among the earlier ones, or don't
 * depend on the current state. Shards that are already broken get no findings about further
 * failures.
 */
static void merge_degraded_findings(struct diag_list *diags, size_t first, uint32_t nshards,
                                    const char *reason)
{
	CLEANUP(free_pointer) bool *broken = xcalloc(nshards + 1, sizeof(*broken));
	CLEANUP(table_release) struct table healthy = {0};
	CLEANUP(table_release) struct table missed = {0};
	size_t kept = first;

	list_services_with_misses(diags, &missed);
	for (size_t i = 0; i < first; i++)
		table_add(&healthy, hash_requirement(diags->all.at[i]), 0);
	for (size_t i = first; i < diags->all.len; i++) {
		const struct diag *d = diags->all.at[i];
		uint32_t n = d->shards && !strcmp(d->code, BROKEN_NOW) ? d->count > 1 ? d->count : 1 : 0;

		for (uint32_t k = 0; k < n; k++)
			broken[d->shards[k]] = true;
	}
	for (size_t i = first; i < diags->all.len; i++) {
		struct diag *d = diags->all.at[i];
		bool next = strcmp(d->code, BROKEN_NOW) != 0;
		bool of_state = is_miss(d) || is_deciding_doubt(&missed, d);

		diag_discount(diags, d->severity);
		if (!of_state || table_first(&healthy, hash_requirement(d)) != TABLE_END ||
		    (next && has_only_marked(broken, d)))
			continue;
		if (next) {
			d->severity = SEVERITY_WARNING;
			add_reason(diags, d, reason);
		}
		diag_count(diags, d->severity);
		diags->all.at[kept++] = d;
	}
	diags->all.len = kept;
}

void check_degraded(struct analysis *healthy, struct analysis *degraded,
                    const struct export_status *now, enum check_detail detail,
                    struct diag_list *diags, struct requirement_results *results)
{
	CLEANUP(sb_release) struct strbuf reason = {0};

	sb_add(&reason, "only while something is down: ");
	sb_add_down(&reason, now);
	check_requirements(healthy, detail, NULL, diags, results);
	/* the scenario with what was down is the current state here */
	DIAG_REMOVE(d, diags, !strcmp(d->code, CODE_AS_FOUND));
	size_t first = diags->all.len;
	vec_clear(&results->unseen); /* the second check finds the same ones */
	check_requirements(degraded, detail, NULL, diags, results);
	merge_degraded_findings(diags, first, engine_model(analysis_engine(degraded))->nshards,
	                        arena_strdup(&diags->arena, sb_text(&reason)));
}
