/* load - computes the load of machines in a state */
#include <math.h>
#include <stdlib.h>

#include "analysis/load/load_p.h"
#include "base/amount.h"
#include "base/bisect.h"

/*
 * Returns the widest level whose domains have at most one copy of each part of the data, or 0. The
 * machines of such a domain share no data, so none of them takes over for another one.
 */
static uint8_t level_with_one_copy(const struct semantics *sem)
{
	uint8_t level = 0;

	ARRAY_EACH(limit, sem->copies.limits, sem->copies.n ? sem->copies.nlimits : 0)
		level = limit->most == 1 ? limit->level : level;
	return level;
}

void share_lost_load(const struct loads *l, struct machine_sums *sums, uint32_t service,
                     const domain_id *places, const struct servers *now, struct lost_part part)
{
	uint8_t level = level_with_one_copy(&l->m->services[service].sem);
	domain_id around = level ? domain_at_level(l->m, part.machine, level) : NO_DOMAIN;
	uint16_t at[now->n + 1u], n = 0;

	for (uint16_t i = 0; i < now->n && around != NO_DOMAIN; i++)
		if (!domain_contains(l->m, around, places[now->at[i]]))
			at[n++] = now->at[i];
	add_equally(sums, places, n ? at : now->at, n ? n : now->n, part.load);
}

/* ---- what the file says ---- */

static bool has_replica(const struct shards_on *on, domain_id first, domain_id end)
{
	return on->first[first] != on->first[end];
}

/* Returns the load that the file sets for a domain itself, or AMOUNT_NONE. */
static double load_set(const struct attributes *a, double size)
{
	return a->load >= 0 ? a->load : a->load_share >= 0 ? a->load_share * size : AMOUNT_NONE;
}

/* Returns the smallest `max_load`, for machines without replicas that set none; or 1. */
static double smallest_size(const struct model *m, const bool levels[MAX_LEVELS + 1])
{
	double least = INFINITY;

	for (domain_id d = 1; d < m->ndomains; d++) {
		double size = levels[m->domains[d].level] ? place_attributes(m, d).max_load : AMOUNT_NONE;

		least = size > 0 && size < least ? size : least;
	}
	return isfinite(least) ? least : 1;
}

/*
 * Sets the size and the load of all machines. One without replicas is idle, unless the file sets a
 * load for itself.
 */
static void read_machines(struct loads *l)
{
	const struct model *m = l->m;
	const struct shards_on *on = model_shards_on(m);
	bool levels[MAX_LEVELS + 1] = {false};
	const struct domain_attributes *own = m->own_attributes, *end = own + m->nown_attributes;

	for (domain_id d = 1; d < m->ndomains; d++)
		levels[m->domains[d].level] |= has_replica(on, d, d + 1);
	double least = smallest_size(m, levels);
	l->machines[ROOT].before = AMOUNT_NONE;
	for (domain_id d = 1; d < m->ndomains; d++) {
		struct machine *machine = &l->machines[d];
		struct attributes a = place_attributes(m, d);
		bool used = has_replica(on, d, d + 1);

		while (own < end && own->domain < d)
			own++;
		machine->size = a.max_load > 0 ? a.max_load : used ? 1 : least;
		machine->before = AMOUNT_NONE;
		if (used)
			machine->before = load_set(&a, machine->size);
		else if (own < end && own->domain == d)
			machine->before = load_set(&own->attributes, machine->size);
		if (used && machine->before < 0 && m->usual_load >= 0)
			machine->before = m->usual_load * machine->size;
	}
}

/* ---- whose load it is ---- */

double load_of_shard(const struct loads *l, const struct served_shard *shard)
{
	double sum = 0;

	for (uint16_t i = 0; i < shard->first->n && l->m->knows_load; i++)
		sum += part_of(l, shard->service, shard->first_places[shard->first->at[i]],
		               shard->first->n);
	return sum;
}

/* Returns the replica on the machine that led with everything up, or NO_PEER. */
static uint16_t first_leader_now(const struct loads *l, const struct model *now, uint32_t shard)
{
	const domain_id *places = shard_places(now, shard);
	uint16_t first = l->first[shard], i = 0;

	if (now == l->m || first == NO_PEER)
		return first;
	while (i < shard_size(now, shard) && places[i] != shard_places(l->m, shard)[first])
		i++;
	return i == shard_size(now, shard) ? NO_PEER : i;
}

static struct servers_cache *cache_for(struct loads *l, const struct engine *e)
{
	if (e == l->engine)
		return &l->servers;
	if (l->elsewhere[l->last_elsewhere].engine != e)
		l->last_elsewhere = !l->last_elsewhere;
	return &l->elsewhere[l->last_elsewhere];
}

struct served_shard find_served_shard(struct loads *l, struct engine *e, uint32_t service,
                                      uint32_t shard, transition_id t)
{
	const struct model *m = engine_model(e);
	struct served_shard g = {
		.service = service,
		.first_places = shard_places(l->m, shard),
		.places = shard_places(m, shard),
		.first = healthy_servers(l, shard),
		.now = servers_of(cache_for(l, e), e, shard, t, first_leader_now(l, m, shard)),
	};

	g.load = load_of_shard(l, &g);
	return g;
}

/* What a machine serves with everything up. */
struct duty {
	double fixed;             /* parts of services with their own `load` */
	double traffic;           /* sum over the other shards */
	uint32_t shards, others;  /* all, and those of services without `load` */
	bool unknown_traffic;
	uint32_t copies;          /* shards that it can serve reads of */
};

static void add_duties(struct loads *l, const struct service *sv, uint32_t shard,
                       struct duty *duties)
{
	const struct servers *first = healthy_servers(l, shard);
	const domain_id *places = shard_places(l->m, shard);

	for (uint16_t i = 0; i < first->n; i++) {
		domain_id d = places[first->at[i]];
		struct duty *duty = &duties[d];

		duty->shards++;
		l->machines[d].leads += first->led ? 1.0 / first->n : 0;
		if (sv->load >= 0) {
			duty->fixed += sv->load / first->n;
		} else {
			duty->others++;
			duty->traffic += sv->traffic;
			duty->unknown_traffic |= sv->traffic <= 0;
		}
	}
	for (uint16_t i = 0; i < first->ncopies && !sv->sem.leads_in_order; i++)
		duties[places[first->copies[i]]].copies++;
}

static void divide_load(struct loads *l, domain_id d, const struct duty *duty)
{
	struct machine *machine = &l->machines[d];
	double load = machine->before, others = load > duty->fixed ? load - duty->fixed : 0;

	machine->by_traffic = duty->others && !duty->unknown_traffic;
	if (duty->others)
		machine->part = others / (machine->by_traffic ? duty->traffic : duty->others);
	double parts = duty->fixed + (duty->others ? others : 0);
	if (load < 0)
		machine->before = parts;
	else if (!duty->shards && duty->copies)
		machine->reads = load / duty->copies;
	l->any_reads |= machine->reads > 0;
	machine->rest = machine->before - parts;
}

static void divide_loads(struct loads *l)
{
	CLEANUP(free_pointer) struct duty *duties = xcalloc(l->m->ndomains, sizeof(*duties));

	ARRAY_EACH(sv, l->m->services, l->m->nservices)
		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
			l->first[shard] =
				evaluate_outcome(l->engine, evaluate_healthy(l->engine, shard))->leader;
			if (!sv->sem.has_leader || l->first[shard] >= shard_size(l->m, shard))
				l->first[shard] = NO_PEER;
			add_duties(l, sv, shard, duties);
		}
	for (domain_id d = 0; l->m->knows_load && d < l->m->ndomains; d++)
		divide_load(l, d, &duties[d]);
}

struct loads *loads_new(struct engine *e)
{
	struct loads *l = xcalloc(1, sizeof(*l));

	l->engine = e;
	l->m = engine_model(e);
	l->first = xcalloc(l->m->nshards + 1ul, sizeof(*l->first));
	l->machines = xcalloc(l->m->ndomains, sizeof(*l->machines));
	l->serves = xcalloc(l->m->ndomains, sizeof(*l->serves));
	l->served = xcalloc(l->m->ndomains, sizeof(*l->served));
	for (domain_id d = 0; d < l->m->ndomains; d++)
		l->machines[d].size = 1;
	if (l->m->knows_load)
		read_machines(l);
	divide_loads(l);
	return l;
}

void loads_free(struct loads *l)
{
	if (!l)
		return;
	servers_cache_release(&l->servers);
	servers_cache_release(&l->elsewhere[0]);
	servers_cache_release(&l->elsewhere[1]);
	free_all(l->lost.at, l->first, l->machines, l->serves, l->served, l);
}

/* ---- where it goes ---- */

/*
 * Those who served the shard before keep their own parts. A new server takes the part of a lost
 * one, and all share the other lost parts equally.
 */
static void add_parts(struct loads *l, struct machine_sums *sums, const struct served_shard *shard,
                      double sign)
{
	const struct servers *before = shard->first;
	size_t taken = 0;

	l->mark++;
	vec_clear(&l->lost);
	for (uint16_t i = 0; i < shard->now->n; i++)
		l->serves[shard->places[shard->now->at[i]]] = l->mark;
	for (uint16_t i = 0; i < before->n; i++) {
		domain_id d = shard->first_places[before->at[i]];
		double part = part_of(l, shard->service, d, before->n);

		l->served[d] = l->mark;
		if (l->serves[d] == l->mark)
			touch(sums, d)->certain += sign * part;
		else
			vec_push(&l->lost, (struct lost_part){d, part});
	}
	vec_sort(&l->lost, bisect_compare);
	for (uint16_t i = 0; i < shard->now->n && taken < l->lost.len; i++) {
		domain_id d = shard->places[shard->now->at[i]];

		if (l->served[d] != l->mark)
			touch(sums, d)->certain += sign * l->lost.at[taken++].load;
	}
	for (; taken < l->lost.len; taken++)
		share_lost_load(
			l, sums, shard->service, shard->places, shard->now,
			(struct lost_part){l->lost.at[taken].machine, sign * l->lost.at[taken].load});
}

void add_read_load(struct loads *l, struct machine_sums *sums, const struct served_shard *shard,
                   double sign)
{
	const struct servers *before = shard->first;
	double reads = 0, left = 0;

	for (uint16_t i = 0; i < before->ncopies; i++)
		reads += l->machines[shard->first_places[before->copies[i]]].reads;
	if (reads <= 0 || l->m->services[shard->service].sem.leads_in_order)
		return;
	l->mark++;
	for (uint16_t i = 0; i < shard->now->ncopies; i++)
		l->serves[shard->places[shard->now->copies[i]]] = l->mark;
	for (uint16_t i = 0; i < before->ncopies; i++) {
		domain_id d = shard->first_places[before->copies[i]];

		left += l->serves[d] == l->mark ? 0 : l->machines[d].reads;
	}
	add_equally(sums, shard->places, shard->now->copies, shard->now->ncopies, sign * left);
}

void add_served_shard(struct loads *l, struct machine_sums *sums, const struct served_shard *shard,
                      double sign)
{
	if (!shard->now->works)
		return;
	if (!shard->now->together)
		add_to_leaders(sums, shard->places, shard->now, shard->load, sign);
	else if (l->m->knows_load)
		add_parts(l, sums, shard, sign);
	if (l->any_reads)
		add_read_load(l, sums, shard, sign);
}

void add_load_of_all_shards(struct loads *l, struct machine_sums *sums, const struct state *s)
{
	struct engine *e = state_engine(s);

	for (uint32_t v = 0; v < l->m->nservices; v++) {
		const struct service *sv = &l->m->services[v];

		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
			struct served_shard served = find_served_shard(l, e, v, shard,
			                                               state_transition(s, shard));

			add_served_shard(l, sums, &served, 1);
			for (uint16_t i = 0; i < served.now->nlive; i++)
				sums->of[served.places[served.now->live[i]]].up = true;
		}
	}
}

/* Billionths are more than enough, and don't depend on the order of sums. */
static double rounded(double share)
{
	return rint(share * 1e9) / 1e9;
}

struct machine_load load_before(const struct loads *l, domain_id d)
{
	const struct machine *machine = &l->machines[d];

	return (struct machine_load){.leads_before = rounded(machine->leads),
	                             .before = rounded(machine->before / machine->size)};
}

void set_load_now(const struct loads *l, domain_id d, const struct machine_sum *sum,
                  struct machine_load *ret)
{
	const struct machine *machine = &l->machines[d];
	double voted = sum->voted > sum->whole ? sum->voted : sum->whole;
	double load = machine->rest + sum->certain + (sum->nvoted ? voted : 0);

	ret->leads = rounded(sum->leads);
	ret->now = rounded(load > 0 ? load / machine->size : 0);
	ret->certain = !sum->nvoted;
	ret->up = sum->up;
}

void loads_in(struct loads *l, const struct state *s, struct machine_load *ret)
{
	struct machine_sums sums = {.of = xcalloc(l->m->ndomains, sizeof(*sums.of))};

	add_load_of_all_shards(l, &sums, s);
	for (domain_id d = 0; d < l->m->ndomains; d++) {
		ret[d] = load_before(l, d);
		set_load_now(l, d, &sums.of[d], &ret[d]);
	}
	free(sums.of);
}
