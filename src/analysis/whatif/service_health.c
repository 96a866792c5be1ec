/* service_health - reduces the shards of each service to one health level */
#include "analysis/whatif/service_health.h"

#include "analysis/latency/latency.h"
#include "analysis/whatif/outcome_table.h"
#include "base/table.h"
#include "engine/evaluate.h"
#include "engine/harm.h"

/* ---- some shards ---- */

struct service_health service_health_of_equal_shards(shard_flags flags, uint32_t nshards)
{
	return (struct service_health){
		.worst = health_of(flags),
		.requests = health_of_requests(flags),
		.data = health_of_data(flags),
		.nshards = nshards,
		.nworst = nshards,
		.nrequests = nshards,
		.ndata = nshards,
		.stopped = flags & STOP_FLAGS ? nshards : 0,
		.flags = flags,
		.waits_for = NO_SERVICE,
	};
}

void service_health_add_snapshot(struct service_health *c, const struct shard_snapshot *now)
{
	c->missing = now->missing;
	c->waits_for = now->waits_for;
	c->handicap = now->handicap;
}

static void keep_worst(enum health *worst, uint32_t *nworst, enum health c, uint32_t n)
{
	if (c > *worst) {
		*worst = c;
		*nworst = 0;
	}
	if (c == *worst)
		*nworst += n;
}

void service_health_merge(struct service_health *sum, const struct service_health *part)
{
	if (!(sum->flags & SHARD_WAITS))
		sum->waits_for = part->waits_for;
	keep_worst(&sum->worst, &sum->nworst, part->worst, part->nworst);
	keep_worst(&sum->requests, &sum->nrequests, part->requests, part->nrequests);
	keep_worst(&sum->data, &sum->ndata, part->data, part->ndata);
	sum->nshards += part->nshards;
	sum->stopped += part->stopped;
	sum->handicap = MAX(sum->handicap, part->handicap);
	sum->flags |= part->flags;
	sum->pause = duration_max(sum->pause, part->pause);
	missing_data_merge(&sum->missing, part->missing);
	sum->slower = MAX(sum->slower, part->slower);
}

struct service_health service_health_of_requests(const struct service_health *c)
{
	struct service_health requests = *c;

	requests.worst = c->requests;
	requests.nworst = c->nrequests;
	requests.data = HEALTH_RUNNING;
	requests.missing = (struct missing_data){0};
	return requests;
}

struct service_health service_health_of_data(const struct service_health *c)
{
	struct service_health data = *c;

	data.worst = c->data;
	data.nworst = c->ndata;
	data.requests = HEALTH_RUNNING;
	data.pause = 0;
	return data;
}

/* ---- what the totals of a state don't show ---- */

/* Adds up the snapshots of a service's shards, which know if they only wait. */
static struct service_health sum_up_shards(const struct state *s, const struct service *sv)
{
	CLEANUP(table_release) struct table by_transition = {0};
	CLEANUP(vec_release) VEC(struct service_health) found = {0};
	struct service_health sum = {.waits_for = NO_SERVICE};

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const uint32_t i = table_find_or_add(&by_transition, snapshot_key(s, sv, shard),
		                                     (uint32_t)found.len);

		if (i == found.len) {
			const struct shard_snapshot now = snapshot_of_shard(s, shard);

			vec_push(&found, service_health_of_equal_shards(now.flags, 1));
			service_health_add_snapshot(&found.at[i], &now);
		}
		service_health_merge(&sum, &found.at[i]);
	}
	return sum;
}

static uint32_t count_cut_off(const struct state *s, const struct service *sv)
{
	uint32_t n = 0;

	if (!state_partitioned(s))
		return 0;
	for (uint32_t i = 0; i < sv->nshards; i++)
		n += shard_is_cut_off(s, sv->first_shard + i);
	return n;
}

/* ---- a service ---- */

/* What is found for all services at once. */
struct surroundings {
	struct service_delay *slower; /* [nservices], or NULL */
	bool *is_overloaded;          /* [nservices] */
};

/* Adds a flag of so many shards. */
static void add_flag(struct service_health *ret, enum shard_flag flag, uint32_t shards)
{
	const enum health c = health_of(flag);

	if (!shards)
		return;
	ret->flags |= flag;
	if (c > ret->requests)
		ret->nrequests = shards;
	ret->requests = health_worse(ret->requests, c);
	if (c <= ret->worst)
		return;
	ret->worst = c;
	ret->nworst = shards;
}

void service_health_add_pause(struct service_health *ret, const struct service *sv, duration pause)
{
	ret->pause = duration_max(ret->pause, pause);
	if (duration_max(pause, service_accepted_pause(sv)) != service_accepted_pause(sv))
		add_flag(ret, SHARD_PAUSE, ret->nshards);
}

static struct service_health find_health(const struct state *s, uint32_t service,
                                         const struct surroundings *around)
{
	const struct service *sv = &engine_model(state_engine(s))->services[service];
	struct summary sum;

	state_service_summary(s, service, &sum);
	struct service_health ret = sum.flags || sv->nneeds ?
	                                sum_up_shards(s, sv) :
	                                service_health_of_equal_shards(0, sum.shards);

	if (health_is_outage(ret.worst))
		return ret;
	add_flag(&ret, SHARD_CUT_OFF, count_cut_off(s, sv));
	add_flag(&ret, SHARD_OVERLOAD, around->is_overloaded[service] ? ret.nshards : 0);
	if (around->slower && around->slower[service].longer > 0) {
		ret.slower = around->slower[service].longer;
		add_flag(&ret, SHARD_SLOW, around->slower[service].shards);
	}
	return ret;
}

static void find_overloads(const struct state *s, struct loads *loads, bool *ret)
{
	const struct model *m = engine_model(state_engine(s));

	if (!loads || !m->knows_load)
		return;
	CLEANUP(free_pointer) struct machine_load *machines = xcalloc(m->ndomains, sizeof(*machines));

	loads_in(loads, s, machines);
	load_find_overloaded_services(m, machines, ret);
}

void service_health_find_all(const struct state *s, struct loads *loads, struct service_health *ret)
{
	const struct model *m = engine_model(state_engine(s));
	struct surroundings around = {.is_overloaded = xcalloc(m->nservices + 1ul, 1)};
	size_t nslow;

	state_slow_marks(s, &nslow);
	if (nslow)
		around.slower = latency_find_slower_services(s);
	find_overloads(s, loads, around.is_overloaded);
	for (uint32_t v = 0; v < m->nservices; v++)
		ret[v] = find_health(s, v, &around);
	free_all(around.slower, around.is_overloaded);
}
