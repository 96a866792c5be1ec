/* service_health - reduces the shards of each service to one condition */
#include "analysis/whatif/service_health.h"

#include "analysis/latency/latency.h"
#include "analysis/whatif/outcome_table.h"
#include "base/table.h"
#include "engine/evaluate.h"
#include "engine/harm.h"

/* ---- some shards ---- */

struct service_condition condition_of_equal_shards(trouble_set troubles, uint32_t nshards)
{
	return (struct service_condition){
		.worst = condition_of(troubles),
		.requests = condition_of_requests(troubles),
		.data = condition_of_data(troubles),
		.nshards = nshards, .nworst = nshards, .nrequests = nshards, .ndata = nshards,
		.stopped = troubles & STOP_TROUBLES ? nshards : 0,
		.troubles = troubles,
		.waits_for = NO_SERVICE,
	};
}

static void keep_worst(enum condition *worst, uint32_t *nworst, enum condition c, uint32_t n)
{
	if (c > *worst) {
		*worst = c;
		*nworst = 0;
	}
	if (c == *worst)
		*nworst += n;
}

void merge_condition(struct service_condition *sum, const struct service_condition *part)
{
	if (!(sum->troubles & TROUBLE_WAITS))
		sum->waits_for = part->waits_for;
	keep_worst(&sum->worst, &sum->nworst, part->worst, part->nworst);
	keep_worst(&sum->requests, &sum->nrequests, part->requests, part->nrequests);
	keep_worst(&sum->data, &sum->ndata, part->data, part->ndata);
	sum->nshards += part->nshards;
	sum->stopped += part->stopped;
	sum->troubles |= part->troubles;
	sum->pause = duration_max(sum->pause, part->pause);
	sum->rpo = duration_max(sum->rpo, part->rpo);
	sum->slower = MAX(sum->slower, part->slower);
}

struct service_condition only_requests(const struct service_condition *c)
{
	struct service_condition requests = *c;

	requests.worst = c->requests;
	requests.nworst = c->nrequests;
	requests.data = CONDITION_RUNNING;
	return requests;
}

struct service_condition only_data(const struct service_condition *c)
{
	struct service_condition data = *c;

	data.worst = c->data;
	data.nworst = c->ndata;
	data.requests = CONDITION_RUNNING;
	data.pause = 0;
	return data;
}

/* ---- what the totals of a state don't show ---- */

/*
 * Counts the shards by the condition of their situation, which knows if they only wait. Returns the
 * service that such shards wait for.
 */
static uint32_t count_with_waiting(const struct state *s, const struct service *sv,
                                   uint32_t ret_shards[CONDITIONS])
{
	CLEANUP(table_release) struct table by_transition = {0};
	uint32_t waits_for = NO_SERVICE;
	CLEANUP(vec_release) VEC(enum condition) found = {0};

	memset(ret_shards, 0, CONDITIONS * sizeof(*ret_shards));
	for (uint32_t g = sv->first_shard; g < sv->first_shard + sv->nshards; g++) {
		const uint32_t i =
			table_find_or_add(&by_transition, state_transition(s, g), (uint32_t)found.len);

		if (i == found.len) {
			const struct situation now = situation_of_shard(s, g);

			vec_push(&found, condition_of_situation(&now));
			if (found.at[i] == CONDITION_WAITS)
				waits_for = now.waits_for;
		}
		ret_shards[found.at[i]]++;
	}
	return waits_for;
}

static bool has_isolated_place(const struct state *s)
{
	size_t n;
	const struct cut *cuts = state_cuts(s, &n);

	ARRAY_EACH(cut, cuts, n)
		if (cut->other == NO_PLACE)
			return true;
	return false;
}

static uint32_t count_cut_off(const struct state *s, const struct service *sv)
{
	uint32_t n = 0;

	if (!has_isolated_place(s))
		return 0;
	for (uint32_t i = 0; i < sv->nshards; i++)
		n += is_cut_off(s, sv->first_shard + i);
	return n;
}

/* ---- a service ---- */

/* What is found for all services at once. */
struct surroundings {
	enum moment moment;
	struct slower *slower; /* [nservices], or NULL */
	bool *is_overloaded;   /* [nservices] */
};

/* Adds a trouble of so many shards. */
static void add_trouble(struct service_condition *ret, enum trouble trouble, uint32_t shards)
{
	const enum condition c = condition_of(trouble);

	if (!shards)
		return;
	ret->troubles |= trouble;
	ret->requests = worse_condition(ret->requests, c);
	if (c <= ret->worst)
		return;
	ret->worst = c;
	ret->nworst = shards;
}

void add_service_pause(struct service_condition *ret, const struct service *sv, duration pause)
{
	ret->pause = duration_max(ret->pause, pause);
	if (duration_max(pause, accepted_pause(sv)) != accepted_pause(sv))
		add_trouble(ret, TROUBLE_PAUSE, ret->nshards);
}

static struct service_condition find_condition(const struct state *s, uint32_t service,
                                               const struct surroundings *around)
{
	const struct service *sv = &engine_model(state_engine(s))->services[service];
	struct service_condition ret = {.waits_for = NO_SERVICE};
	struct summary sum;

	state_service_summary(s, service, &sum);
	if (sum.stopped && sv->nneeds)
		ret.waits_for = count_with_waiting(s, sv, sum.conditions);
	ret.worst = condition_of_summary(&sum);
	ret.nworst = sum.conditions[ret.worst];
	ret.troubles = sum.troubles;
	ret.nshards = sum.shards;
	ret.stopped = sum.stopped;
	ret.data = condition_of_data(sum.troubles);
	ret.rpo = sum.rpo;
	ret.requests = ret.worst == ret.data ? condition_of_requests(sum.troubles) : ret.worst;
	if (is_outage(ret.worst))
		return ret;
	add_trouble(&ret, TROUBLE_CUT_OFF, count_cut_off(s, sv));
	add_trouble(&ret, TROUBLE_OVERLOAD, around->is_overloaded[service] ? ret.nshards : 0);
	if (around->moment == MOMENT_OF_STEP)
		add_service_pause(&ret, sv, sum.rto);
	if (around->slower && around->slower[service].longer > 0) {
		ret.slower = around->slower[service].longer;
		add_trouble(&ret, TROUBLE_SLOW, around->slower[service].shards);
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
	find_overloaded_services(m, machines, ret);
}

void find_service_conditions(const struct state *s, struct loads *loads, enum moment moment,
                             struct service_condition *ret)
{
	const struct model *m = engine_model(state_engine(s));
	struct surroundings around = {moment, .is_overloaded = xcalloc(m->nservices + 1ul, 1)};
	size_t nslow;

	state_slow_marks(s, &nslow);
	if (nslow)
		around.slower = find_slower_services(s);
	find_overloads(s, loads, around.is_overloaded);
	for (uint32_t v = 0; v < m->nservices; v++)
		ret[v] = find_condition(s, v, &around);
	free_all(around.slower, around.is_overloaded);
}
