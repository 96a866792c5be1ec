/* current_state - follows the state: its totals, the load of machines, and the latency of writes */
#include "ui/core/core_p.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advice/recovery/recovery.h"
#include "words/load_words.h"

static int compare_memberships(const void *a, const void *b)
{
	const struct membership *x = a, *y = b;

	return order_by(ORDER(x->member, y->member), ORDER(x->shared, y->shared));
}

/* ---- load of machines ---- */

static void loads_update(struct ui *ui)
{
	struct current_state *present = &ui->current;
	uint32_t others;

	if (!present->loads)
		present->loads = loads_new(state_first_engine(ui->state));
	free_all(present->machines, present->overloads);
	present->overloads = NULL;
	present->machines = xcalloc(ui->m->ndomains, sizeof(*present->machines));
	if (ui->m->knows_load)
		loads_in(present->loads, ui->state, present->machines);
	if (load_most_overloaded(ui->m, present->machines, &others) == NO_DOMAIN)
		return;
	present->overloads = xcalloc(ui->m->ndomains, sizeof(*present->overloads));
	for (domain_id d = 1; d < ui->m->ndomains; d++) {
		unsigned percent = load_percent(present->machines[d].now);

		if (load_is_too_high(&present->machines[d], 1))
			snprintf(present->overloads[d], sizeof(present->overloads[d]), "%u%%",
			         percent < 99999 ? percent : 99999);
	}
}

/* ---- following the state ---- */

void current_update(struct ui *ui)
{
	struct current_state *present = &ui->current;

	if (present->version == state_version(ui->state))
		return;
	/* A step that adds or removes members leads to another model of the same domains. */
	ui->m = engine_model(state_engine(ui->state));
	present->version = state_version(ui->state);
	forecasts_update(ui);
	state_summary(ui->state, &present->summary);
	present->killed = state_count_marks(ui->state, MARK_KILLED);
	present->drained = state_count_marks(ui->state, MARK_DRAINED);
	loads_update(ui);
	size_t nslow;
	state_slow_marks(ui->state, &nslow);
	free(present->slower);
	present->slower = nslow ? latency_find_slower_services(ui->state) : NULL;
	rtts_free(present->rtts); /* has the delays of slow domains */
	present->rtts = NULL;
	free(present->by_health);
	present->by_health = NULL;
	ways_out_release(&present->ways);
}

/* Only results that are computed on first use change. */
static struct current_state *cache_of(const struct ui *ui)
{
	return (struct current_state *)&ui->current;
}

const struct service_health *current_service_health(const struct ui *ui)
{
	struct current_state *present = cache_of(ui);

	if (!present->by_health) {
		present->by_health = xcalloc(ui->m->nservices + 1ul, sizeof(*present->by_health));
		service_health_find_all(ui->state, present->overloads ? present->loads : NULL,
		                        present->by_health);
	}
	return present->by_health;
}

#define MAX_SHARDS_EXPLAINED 50000 /* more would take longer than a frame */

bool is_too_large_to_explain(const struct ui *ui)
{
	return ui->m->nshards > MAX_SHARDS_EXPLAINED;
}

const struct ways_out *current_ways_out(const struct ui *ui)
{
	if (!ui->current.ways && !is_too_large_to_explain(ui))
		cache_of(ui)->ways = ways_out_find(ui->state);
	return ui->current.ways;
}

/* ---- latency of writes ---- */

static const struct rtts *round_trips(struct ui *ui)
{
	if (!ui->current.rtts)
		ui->current.rtts = rtts_new(engine_model(state_first_engine(ui->state)), ui->state);
	return ui->current.rtts;
}

duration current_write_time(struct ui *ui, uint32_t shard, transition_id s)
{
	struct shard_latency latency;

	latency_compute(state_engine(ui->state), round_trips(ui), shard, s, &latency);
	return latency.of[REQUEST_WRITE].time;
}

struct service_delay current_slower_shard(struct ui *ui, uint32_t shard)
{
	return latency_find_slower_shard(ui->state, round_trips(ui), shard);
}

void current_init(struct ui *ui)
{
	current_update(ui);
	struct current_state *present = &ui->current;
	for (uint32_t i = 0; i < ui->m->nshared; i++) {
		const struct shared *shared = &ui->m->shared[i];

		ARRAY_EACH(d, shared->members, shared->nmembers)
			vec_push(&present->members, (struct membership){*d, i});
		ARRAY_EACH(d, shared->redundant, shared->nredundant)
			vec_push(&present->members, (struct membership){*d, i});
	}
	vec_sort(&present->members, compare_memberships);
}

void current_release(struct ui *ui)
{
	struct current_state *present = &ui->current;

	rtts_free(present->rtts);
	loads_free(present->loads);
	free_all(present->members.at, present->slower, present->machines, present->overloads,
	         present->by_health);
	ways_out_release(&present->ways);
}
