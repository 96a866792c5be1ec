/* Tests replication traffic with known results, and with a simple sum over all replicas. */
#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/traffic/traffic.h"
#include "base/amount.h"
#include "base/mem.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "model/names.h"

#define HOUR ((duration)3600 * 1000000)

struct fixture {
	struct model *model;
	struct engine *engine;
	struct state *state;
	struct analysis *analysis;
	struct traffic traffic;
	struct arena arena;
};

static void begin(struct fixture *f, const char *yaml, const char *actions)
{
	step_list steps;

	memset(f, 0, sizeof(*f));
	f->model = given_model(yaml);
	f->engine = engine_new(f->model);
	f->state = state_new(f->engine);
	steps = given_steps(f->model, actions, &f->arena);
	for (size_t i = 0; i < steps.len; i++)
		state_step(f->state, &steps.at[i], NULL);
	vec_free(&steps);
	f->analysis = analysis_after(f->state);
	analysis_traffic(f->analysis, HOUR, true, &f->traffic);
}

static void end(struct fixture *f)
{
	traffic_release(&f->traffic);
	analysis_free(f->analysis);
	state_free(f->state);
	engine_free(f->engine);
	model_free(f->model);
	arena_release(&f->arena);
}

/* Returns all current traffic in the form "a>b 20 MB/s of 10 Gbps, a>c ...". */
static char *flows_text(const struct fixture *f)
{
	struct strbuf sb = {0};
	char rate[32], bandwidth[32];

	for (uint32_t i = 0; i < f->traffic.nflows; i++) {
		const struct traffic_flow *flow = &f->traffic.flows[i];

		if (flow->bytes_per_s > 0)
			sb_addf(&sb, "%s%s>%s %s of %s", sb.len ? ", " : "", place_name(f->model, flow->from),
			        place_name(f->model, flow->to), rate_text(flow->bytes_per_s, rate),
			        bandwidth_text(flow->bandwidth, bandwidth));
	}
	return sb.text ? sb.text : xstrdup("");
}

static void assert_flows(const char *yaml, const char *actions, const char *expected)
{
	struct fixture f;
	char *found;

	begin(&f, yaml, actions);
	found = flows_text(&f);
	assert_string_equal(found, expected);
	free(found);
	end(&f);
}

#define ZONES "faultline: 1\nlevels: [region, az, node]\ncurrency: USD\n" \
	"topology: {r: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}, s: {d: [d1, d2]}}\n" \
	"domains: {region: {bandwidth: 10Gbps, price: 0.01}, az: {bandwidth: 100Gbps}, root: {price: 0.02}}\n"

static void a_write__goes_from_the_leader_to_each_other_replica(void **state)
{
	(void)state;
	assert_flows(ZONES "services: {s: {traffic: 20MB/s, replicas: [a1, b1, c1]}}\n", "",
	             "a>b 20 MB/s of 10 Gbps, a>c 20 MB/s of 10 Gbps");
	assert_flows(ZONES "services: {s: {traffic: 20MB/s, replicas: [a1, a2, d1]}}\n", "",
	             "r>s 20 MB/s of 1 Gbps, a1>a2 20 MB/s of 100 Gbps");
}

static void after_a_death__the_flows_go_with_the_leader(void **state)
{
	static const char yaml[] = ZONES "services: {s: {traffic: 20MB/s, replicas: [a1, b1, c1]}}\n";

	(void)state;
	assert_flows(yaml, "kill a", "b>c 20 MB/s of 10 Gbps");
	assert_flows(yaml, "drain b", "a>c 20 MB/s of 10 Gbps");
	assert_flows(yaml, "kill a b", "");
}

static void arbiters__get_nothing_and_backups_a_copy_at_a_time(void **state)
{
	(void)state;
	assert_flows(ZONES "services: {s: {traffic: 1MB/s, size: 864GB, every: 1d, write: 2,\n"
	             "  replicas: [a1, b1, {at: c1, role: arbiter}, {at: d1, role: backup}]}}\n", "",
	             "r>s 10 MB/s of 1 Gbps, a>b 1 MB/s of 10 Gbps");
}

static void a_relay__gets_what_its_domain_needs_once(void **state)
{
	(void)state;
	assert_flows(ZONES "services: {s: {traffic: 1MB/s, relay: region, replicas: [a1, b1, d1, d2]}}\n", "",
	             "r>s 1 MB/s of 1 Gbps, a>b 1 MB/s of 10 Gbps, d1>d2 1 MB/s of 100 Gbps");
	assert_flows(ZONES "services: {s: {traffic: 1MB/s, replicas: [a1, b1, d1, d2]}}\n", "",
	             "r>s 2 MB/s of 1 Gbps, a>b 1 MB/s of 10 Gbps");
	/* as in a copy of a built-in system: there are no racks here */
	assert_flows(ZONES "systems: {own: {relay: rack}}\n"
	             "services: {s: {system: own, traffic: 1MB/s, replicas: [a1, b1, d1, d2]}}\n", "",
	             "r>s 2 MB/s of 1 Gbps, a>b 1 MB/s of 10 Gbps");
}

static void a_part_of_the_data__takes_its_part_of_the_traffic(void **state)
{
	(void)state;
	assert_flows(ZONES "services: {s: {traffic: 40MB/s, rebuild: 2, leader: none, replicas: [a1, b1, c1]}}\n", "",
	             "a>b 20 MB/s of 10 Gbps, a>c 20 MB/s of 10 Gbps");
}

static void links__carry_what_goes_between_their_ends(void **state)
{
	(void)state;
	assert_flows(ZONES "links: [{between: [a, d], bandwidth: 5Gbps}, {between: [r, s], rtt: 80ms}]\n"
	             "services: {s: {traffic: 1MB/s, replicas: [a1, d1]}, t: {traffic: 2MB/s, replicas: [b1, d1]}}\n", "",
	             "r>s 2 MB/s of 1 Gbps, a>d 1 MB/s of 5 Gbps");
}

static void other_names_of_levels__have_the_same_bandwidth(void **state)
{
	static const struct { const char *levels, *flows; } cases[] = {
		{"dc, node", "x>y 1 MB/s of 1 Gbps, m>n 1 MB/s of 100 Gbps"},
		{"Datacenter, node", "x>y 1 MB/s of 1 Gbps, m>n 1 MB/s of 100 Gbps"},
		{"zone, node", "x>y 1 MB/s of 100 Gbps, m>n 1 MB/s of 100 Gbps"},
		{"availability-zone, node", "x>y 1 MB/s of 100 Gbps, m>n 1 MB/s of 100 Gbps"},
		{"RACK, server", "x>y 1 MB/s of 100 Gbps, m>n 1 MB/s of 10 Gbps"},
		{"server, disk", "x>y 1 MB/s of 10 Gbps, m>n 1 MB/s of 10 Gbps"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT_OF(cases); i++) {
		char yaml[200];

		snprintf(yaml, sizeof(yaml), "faultline: 1\nlevels: [%s]\ntopology: {x: [m, n], y: [o]}\n"
		         "services: {s: {traffic: 1MB/s, replicas: [m, n, o]}}\n", cases[i].levels);
		assert_flows(yaml, "", cases[i].flows);
	}
}

/* An example from the documentation: 40 MB/s for 30 days are 103,680 GB, at one cent each. */
static void a_month__costs_what_is_sent_in_thirty_days(void **state)
{
	struct fixture f;
	const struct service_traffic *s;

	(void)state;
	begin(&f, ZONES "services: {s: {traffic: 20MB/s, size: 100GB, survive: [az], replicas: [a1, b1, c1]}}\n", "");
	s = &f.traffic.services[0];
	assert_true(fabs(s->price_month - 1036.8) < 1e-6);
	/* an hour of 20 MB/s, sent with the unused part of 10 Gbps */
	assert_true(fabs(s->catch_up_s - 72e9 / 1.23e9) < 1e-6);
	assert_true(fabs(s->refill_s - 100e9 / 1.23e9) < 1e-6);
	end(&f);
	begin(&f, ZONES "services: {s: {traffic: 20MB/s, size: 1GB, replicas: [a1, b1, c1]}}\n", "");
	/* it can't exceed the stored data */
	assert_true(fabs(f.traffic.services[0].catch_up_s - 1e9 / 1.23e9) < 1e-6);
	end(&f);
}

static void a_death_that_takes_what_is_needed__ends_what_is_sent(void **state)
{
	struct fixture f;

	(void)state;
	begin(&f, "faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2], b: [b1], c: [c1]}\n"
	          "services:\n  db: {replicas: [a2]}\n"
	          "  app: {needs: {db: down}, survive: [az], traffic: 50MB/s, replicas: [a1, b1, c1]}\n", "");
	assert_int_equal(f.traffic.nfailures, 3);
	assert_true(f.traffic.failures[0].bytes_per_s == 0);
	assert_true(f.traffic.failures[1].bytes_per_s == 50e6);
	for (uint32_t i = 0; i < f.traffic.nflows; i++)
		/* the failure of the leader doesn't increase any flow */
		assert_int_equal(f.traffic.flows[i].worst, NO_PLACE);
	end(&f);
}

#define LARGE "{traffic: 1MB/s, survive: [rack], replicas: ['k(1..40)/n(1..100)']}"

static void deaths__are_left_out_where_they_are_too_much(void **state)
{
	struct fixture f;

	(void)state;
	begin(&f, "faultline: 1\nlevels: [rack, node]\ntopology: {'k(1..40)': ['n(1..100)']}\n"
	          "services: {s: " LARGE ", t: " LARGE ", u: " LARGE "}\n", "");
	assert_true(traffic_failure_work(f.analysis) == 3 * 4000 * 4000);
	assert_true(f.traffic.undecided);
	assert_int_equal(f.traffic.nfailures, 0);
	assert_true(f.traffic.bytes_per_s == 3 * 3999e6); /* current traffic is reported */
	end(&f);
}

/* ---- comparison with a sum over all replicas ---- */

#define MAX_SUMS 400

/* The traffic between pairs of domains, computed without shortcuts. */
struct sums {
	struct sum { domain_id from, to; double bandwidth, bytes; } of[MAX_SUMS];
	uint32_t n;
	double bytes, price;
};

static double slow_inside(const struct model *m, domain_id d, bool price)
{
	struct attributes a = place_attributes(m, d);
	double said = price ? a.price : a.bandwidth;

	if (said >= 0 || price)
		return said;
	for (int i = 0; i < 3; i++)
		if (d != ROOT && !strcmp(m->levels[m->domains[d].level - 1], (const char *[]){"region", "az", "rack"}[i]))
			return (const double[]){125e8, 125e8, 125e7}[i];
	return d == ROOT ? 125e6 : slow_inside(m, m->domains[d].parent, false);
}

static const struct link *slow_link(const struct model *m, domain_id a, domain_id b, bool price)
{
	const struct link *best = NULL;
	int depth = -1;

	for (uint32_t i = 0; i < m->nlinks; i++) {
		const struct link *l = &m->links[i];
		int d = m->domains[l->a].level + m->domains[l->b].level;

		if ((price ? l->price : l->bandwidth) >= 0 && d > depth &&
		    ((domain_contains(m, l->a, a) && domain_contains(m, l->b, b)) ||
		     (domain_contains(m, l->a, b) && domain_contains(m, l->b, a)))) {
			best = l;
			depth = d;
		}
	}
	return best;
}

static domain_id child_towards(const struct model *m, domain_id top, domain_id d)
{
	for (domain_id c = top + 1; c < m->domains[top].end; c = m->domains[c].end)
		if (domain_contains(m, c, d))
			return c;
	return top;
}

static void slow_send(const struct model *m, struct sums *s, domain_id a, domain_id b, double bytes)
{
	const struct link *carries = slow_link(m, a, b, false), *costs = slow_link(m, a, b, true);
	domain_id top = ROOT, from, to;
	uint32_t i = 0;

	if (a == b)
		return;
	for (domain_id d = 0; d < m->ndomains; d++)
		if (domain_contains(m, d, a) && domain_contains(m, d, b))
			top = d;
	from = child_towards(m, top, a);
	to = child_towards(m, top, b);
	if (carries) {
		from = domain_contains(m, carries->a, a) ? carries->a : carries->b;
		to = from == carries->a ? carries->b : carries->a;
	}
	while (i < s->n && (s->of[i].from != from || s->of[i].to != to))
		i++;
	assert_true(i < MAX_SUMS);
	if (i == s->n)
		s->of[s->n++] = (struct sum){from, to, carries ? carries->bandwidth : slow_inside(m, top, false), 0};
	s->of[i].bytes += bytes;
	s->bytes += bytes;
	s->price += bytes / 1e9 * fmax(0, costs ? costs->price : slow_inside(m, top, true)) * SECONDS_A_MONTH;
}

/* The live replicas of a shard, and the source of their data. */
struct asked {
	const struct model *m;
	const struct service *sv;
	const uint8_t *roles;
	struct shard_why why;
	struct replica_why replicas[PLAN_REPLICAS];
	uint32_t source; /* index of the source, or the number of replicas if there is none */
};

static void ask_shard(const struct state *s, uint32_t shard, struct asked *ret)
{
	const struct model *m = engine_model(state_engine(s));

	memset(ret, 0, sizeof(*ret));
	ret->m = m;
	ret->sv = &m->services[model_service_of(m, shard)];
	ret->roles = shard_roles(m, shard);
	ret->why.replicas = ret->replicas;
	state_why(s, shard, &ret->why);
	if (ret->sv->sem.has_leader)
		ret->source = ret->why.outcome.leader;
	else
		while (ret->source < ret->why.nreplicas &&
		       !(ret->replicas[ret->source].live &&
		         (ret->replicas[ret->source].role == ROLE_VOTER || ret->replicas[ret->source].role == ROLE_FOLLOWER)))
			ret->source++;
	if (ret->source >= ret->why.nreplicas || !ret->replicas[ret->source].live)
		ret->source = ret->why.nreplicas;
}

static bool gets_writes(const struct asked *a, uint32_t i)
{
	return i != a->source && a->replicas[i].live && a->roles[i] != ROLE_ARBITER && a->roles[i] != ROLE_BACKUP &&
	       availability_serves(a->why.outcome.writes);
}

/* Returns whether the replica is down and will need data that another one has. */
static bool is_away(const struct asked *a, uint32_t i)
{
	return a->source < a->why.nreplicas && !a->replicas[i].live && a->roles[i] != ROLE_ARBITER &&
	       a->roles[i] != ROLE_BACKUP && a->roles[i] != ROLE_WITNESS;
}

/*
 * Returns the domain that sends data to replica i: the leader's, or that of the first live replica
 * in the same relay domain.
 */
static domain_id place_before(const struct asked *a, uint32_t i)
{
	uint8_t relay = a->sv->sem.relay;
	domain_id there = relay ? domain_at_level(a->m, a->replicas[i].place, relay) : NO_DOMAIN;

	if (there == NO_DOMAIN || there == domain_at_level(a->m, a->replicas[a->source].place, relay))
		return a->replicas[a->source].place;
	for (uint32_t j = 0; j < a->why.nreplicas; j++)
		if (gets_writes(a, j) && domain_at_level(a->m, a->replicas[j].place, relay) == there)
			return a->replicas[j == i ? a->source : j].place;
	return a->replicas[a->source].place;
}

/* Systems that store no data send none. */
static double slow_share(const struct service *sv)
{
	return sv->sem.min_fragments ? (double)sv->sem.min_fragments : (double)INFINITY;
}

static void slow_shard(const struct state *s, uint32_t shard, struct sums *ret)
{
	struct asked a;

	ask_shard(s, shard, &a);
	for (uint32_t i = 0; i < a.why.nreplicas && a.source < a.why.nreplicas; i++) {
		if (a.roles[i] == ROLE_BACKUP && a.replicas[i].live && a.sv->sem.backup_interval > 0 && a.sv->sem.min_fragments)
			slow_send(a.m, ret, a.replicas[a.source].place, a.replicas[i].place,
			          a.sv->size / duration_seconds(a.sv->sem.backup_interval));
		if (gets_writes(&a, i))
			slow_send(a.m, ret, place_before(&a, i), a.replicas[i].place, a.sv->traffic / slow_share(a.sv));
	}
}

static void slow_sums(const struct state *s, struct sums *ret)
{
	*ret = (struct sums){.n = 0};
	for (uint32_t shard = 0; shard < engine_model(state_engine(s))->nshards; shard++)
		slow_shard(s, shard, ret);
}

/*
 * Adds the data that failed replicas need when they return: with their old data (`missed`) and as
 * new replicas (`whole`). `busy` gets the other traffic at that time, with their new writes.
 */
static void slow_returns(const struct state *before, const struct state *then, struct sums *missed,
                         struct sums *whole, struct sums *busy)
{
	const struct model *m = engine_model(state_engine(then));

	*missed = *whole = (struct sums){.n = 0};
	slow_sums(then, busy);
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		struct asked was, is;

		ask_shard(before, shard, &was);
		ask_shard(then, shard, &is);
		for (uint32_t i = 0; i < is.why.nreplicas; i++) {
			double k = slow_share(is.sv), size = is.sv->size / k;

			if (!is_away(&is, i) || !was.replicas[i].live)
				continue;
			slow_send(m, missed, place_before(&is, i), is.replicas[i].place,
			          fmin(is.sv->traffic / k * duration_seconds(HOUR), size));
			slow_send(m, whole, place_before(&is, i), is.replicas[i].place, size);
			slow_send(m, busy, place_before(&is, i), is.replicas[i].place, is.sv->traffic / k);
		}
	}
}

static bool close_to(double a, double b)
{
	return fabs(a - b) <= 1e-6 * (1 + fabs(a));
}

static const struct traffic_flow *flow_of(const struct traffic *t, const struct sum *sum)
{
	for (uint32_t i = 0; i < t->nflows; i++)
		if (t->flows[i].from == sum->from && t->flows[i].to == sum->to)
			return &t->flows[i];
	return NULL;
}

/* Returns the time with the unused bandwidth of each link, or TIME_UNKNOWN if nothing is sent. */
static double slow_time(const struct sums *sent, const struct sums *now)
{
	double longest = TIME_UNKNOWN;

	for (uint32_t i = 0; i < sent->n; i++) {
		double left = sent->of[i].bandwidth;

		for (uint32_t k = 0; k < now->n; k++)
			if (now->of[k].from == sent->of[i].from && now->of[k].to == sent->of[i].to)
				left -= now->of[k].bytes;
		if (sent->of[i].bytes > 0)
			longest = fmax(longest, left > 0 ? sent->of[i].bytes / left : INFINITY);
	}
	return longest;
}

static bool times_agree(double a, double b)
{
	return a == b || close_to(a, b);
}

/* Returns the difference, or NULL. */
static const char *compare_now(const struct fixture *f)
{
	struct sums slow;

	slow_sums(f->state, &slow);
	if (!close_to(slow.bytes, f->traffic.bytes_per_s))
		return "the bytes in all";
	if (!close_to(slow.price, f->traffic.price_month))
		return "the price";
	for (uint32_t i = 0; i < slow.n; i++) {
		const struct traffic_flow *flow = flow_of(&f->traffic, &slow.of[i]);

		if (slow.of[i].bytes > 0 && (!flow || !close_to(flow->bytes_per_s, slow.of[i].bytes)))
			return "a flow";
	}
	return NULL;
}

/* Returns the monthly price of the shard's writes if this replica were the source. */
static double slow_price_from(const struct asked *asked, uint32_t source)
{
	struct asked a = *asked;
	struct sums sent = {.n = 0};

	a.source = source;
	a.why.replicas = a.replicas;
	for (uint32_t i = 0; i < a.why.nreplicas; i++)
		if (gets_writes(&a, i))
			slow_send(a.m, &sent, place_before(&a, i), a.replicas[i].place, a.sv->traffic / slow_share(a.sv));
	return sent.price;
}

static bool fails_with_others(const struct model *m, domain_id at)
{
	for (uint32_t s = 0; s < m->nshared; s++)
		for (uint32_t i = 0; i < m->shared[s].nmembers; i++)
			if (!m->shared[s].apart && m->shared[s].members[i] == at)
				return true;
	return m->domains[at].parent != at && fails_with_others(m, m->domains[at].parent);
}

/* Returns whether the newest data is only on the leader, and must survive shared domains. */
static bool must_stay_outside(const struct service *sv)
{
	for (uint32_t i = 0; i < sv->nsurvive; i++)
		for (uint32_t k = 0; k < sv->survive[i].nsteps; k++)
			for (uint32_t t = 0; t < sv->survive[i].steps[k].nterms; t++)
				if (sv->survive[i].targets[TARGET_DATA] && sv->survive[i].steps[k].terms[t].level == LEVEL_SHARED)
					return sv->sem.quorums.ack_rule == ACK_LEADER &&
					       (!sv->rpo.set || sv->sem.lag == DURATION_NONE || sv->sem.lag > sv->rpo.limit);
	return false;
}

static const char *compare_leaders(const struct fixture *f)
{
	struct leader_prices *prices = leader_prices_new(f->analysis);
	const char *wrong = NULL;

	for (uint32_t shard = 0; prices && shard < f->model->nshards && !wrong; shard++) {
		struct cheapest_leader found;
		double now, least;
		struct asked a;

		ask_shard(f->state, shard, &a);
		if (!a.sv->sem.has_leader || a.sv->traffic <= 0 || a.source >= a.why.nreplicas) {
			wrong = leader_prices_of(prices, shard, &found) ? "who leads for less where nobody leads" : NULL;
			continue;
		}
		now = least = slow_price_from(&a, a.source);
		bool outside = must_stay_outside(a.sv) && !fails_with_others(a.m, a.replicas[a.source].place);
		for (uint32_t i = 0; i < a.why.nreplicas; i++)
			if (a.replicas[i].live && role_info[a.roles[i]].leads &&
			    !(outside && fails_with_others(a.m, a.replicas[i].place)))
				least = fmin(least, slow_price_from(&a, i));
		if (leader_prices_of(prices, shard, &found) != (now > 0))
			wrong = "whether a leader costs anything";
		else if (now > 0 && (!close_to(found.cost_before, now) || !close_to(found.cost_after, least)))
			wrong = "the price of the cheapest leader";
	}
	leader_prices_free(prices);
	return wrong;
}

static const char *compare_death(const struct fixture *f, const struct failure_traffic *d)
{
	struct action kill = {.verb = VERB_KILL, .place = d->place, .other = NO_PLACE};
	struct step step = {.actions = &kill, .nactions = 1};
	struct state *then = state_clone(f->state), *rested = state_clone(f->state);
	double fullest = 0;
	struct sums busy, slow, missed, whole;

	state_step(then, &step, NULL);
	slow_sums(then, &slow);
	state_step(rested, &(struct step){NULL, 0}, NULL);
	slow_returns(rested, then, &missed, &whole, &busy);
	state_free(rested);
	state_free(then);
	if (!times_agree(slow_time(&missed, &busy), d->catch_up_s))
		return "the time to catch up after a death";
	if (!times_agree(slow_time(&whole, &busy), d->refill_s))
		return "the time to copy anew after a death";
	if (!close_to(slow.bytes, d->bytes_per_s))
		return "the bytes after a death";
	for (uint32_t i = 0; i < slow.n; i++) {
		const struct traffic_flow *flow = flow_of(&f->traffic, &slow.of[i]);

		if (slow.of[i].bytes <= 0)
			continue;
		if (!flow || slow.of[i].bytes > fmax(flow->bytes_per_s, flow->worst_bytes_per_s) * (1 + 1e-6))
			return "the most that a flow carries";
		if (flow->worst == d->place && !close_to(slow.of[i].bytes, flow->worst_bytes_per_s))
			return "what a flow carries at its worst";
		fullest = fmax(fullest, slow.of[i].bytes / flow->bandwidth);
	}
	if (!close_to(fullest, d->busiest_bytes_per_s > 0
	              ? d->busiest_bytes_per_s / f->traffic.flows[d->busiest].bandwidth : 0))
		return "the fullest after a death";
	return NULL;
}

/* Appends required failures of one or more levels. */
static void sb_add_survived(struct strbuf *sb, const struct plan *p, struct rng *r)
{
	uint32_t first = rng_below(r, p->nlevels);

	sb_addf(sb, "    survive: [%s", plan_levels[first]);
	for (uint32_t level = 0; level < p->nlevels; level++)
		if (level != first && rng_percent(r, 50))
			sb_addf(sb, ", %s", plan_levels[level]);
	sb_add(sb, p->nshared && rng_percent(r, 50) ? ", shared]\n" : "]\n");
}

/* Sets the traffic and size of services, and how they send data. */
static void add_loads(struct plan *p, struct rng *r)
{
	for (uint32_t s = 0; s < p->nservices; s++) {
		char *fields = p->services[s].fields;
		size_t len = strlen(fields), room = sizeof(p->services[s].fields) - len;
		struct strbuf more = {0};

		sb_addf(&more, "    traffic: %ukB/s\n    size: %uGB\n    relay: %s\n", rng_below(r, 5000), rng_below(r, 900),
		        rng_percent(r, 60) ? "none" : plan_levels[rng_below(r, p->nlevels)]);
		sb_add_survived(&more, p, r);
		assert_true(more.len < room);
		memcpy(fields + len, more.text, more.len + 1);
		sb_release(&more);
	}
}

static bool lies_in(const struct plan *p, uint32_t inner, uint32_t outer)
{
	while (inner != outer && p->domains[inner].parent != UINT32_MAX)
		inner = p->domains[inner].parent;
	return inner == outer;
}

static void sb_add_carriers(struct strbuf *sb, const struct plan *p, struct rng *r)
{
	sb_addf(sb, "domains:\n  root: {price: 0.%u}\n", rng_below(r, 100));
	for (uint32_t i = 0; i < p->ndomains; i++)
		if (rng_percent(r, 30))
			sb_addf(sb, "  d%u: {bandwidth: %uMbps, price: 0.0%u}\n", i, 1 + rng_below(r, 900), rng_below(r, 100));
	if (rng_percent(r, 50))
		return;
	sb_add(sb, "links:\n");
	for (uint32_t d = 0; d < p->ndomains; d++)
		for (uint32_t e = 0; e < d; e++)
			if (rng_percent(r, 15) && !lies_in(p, d, e) && !lies_in(p, e, d))
				sb_addf(sb, "  - {between: [d%u, d%u], %s}\n", d, e,
				        rng_percent(r, 50) ? "bandwidth: 77Mbps" : rng_percent(r, 50) ? "price: 0.5" : "rtt: 1ms");
}

static void traffic__is_the_sum_over_all_replicas(void **state)
{
	uint64_t seed = first_seed(1), cases = random_cases(2000), flowing = 0;

	(void)state;
	for (uint64_t i = 0; i < cases; i++) {
		struct rng rng = rng_seeded(seed + i);
		struct strbuf yaml = {0}, actions = {0};
		const char *wrong;
		struct fixture f;
		struct plan p;

		plan_make_of(&p, &rng,
		             selected_features(PLAY_LOCAL | PLAY_FALLBACK | PLAY_ACCEPT | PLAY_CUTS | PLAY_FOLLOWERS |
		                               PLAY_UNCLEAN | PLAY_FLUSH | PLAY_ABOVE | PLAY_NEEDS | PLAY_PASS | PLAY_START |
		                               PLAY_IN));
		add_loads(&p, &rng);
		sb_add_plan(&yaml, &p, IN_ORDER);
		sb_add_carriers(&yaml, &p, &rng);
		if (rng_percent(&rng, 50))
			sb_add_random_actions(&actions, &p, &rng, 1 + rng_below(&rng, 3));
		begin(&f, sb_text(&yaml), sb_text(&actions));
		wrong = compare_now(&f);
		wrong = wrong ? wrong : compare_leaders(&f);
		for (uint32_t d = 0; d < f.traffic.nfailures && !wrong; d++)
			wrong = compare_death(&f, &f.traffic.failures[d]);
		if (wrong) {
			fprintf(stderr, "%s\nafter: %s\n", sb_text(&yaml), sb_text(&actions));
			fail_msg("seed %llu: %s", (unsigned long long)(seed + i), wrong);
		}
		flowing += f.traffic.bytes_per_s > 0;
		end(&f);
		sb_release(&yaml);
		sb_release(&actions);
	}
	assert_true(cases_are_overridden() || flowing * 2 > cases);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_write__goes_from_the_leader_to_each_other_replica),
		cmocka_unit_test(after_a_death__the_flows_go_with_the_leader),
		cmocka_unit_test(arbiters__get_nothing_and_backups_a_copy_at_a_time),
		cmocka_unit_test(a_relay__gets_what_its_domain_needs_once),
		cmocka_unit_test(a_part_of_the_data__takes_its_part_of_the_traffic),
		cmocka_unit_test(other_names_of_levels__have_the_same_bandwidth),
		cmocka_unit_test(links__carry_what_goes_between_their_ends),
		cmocka_unit_test(a_month__costs_what_is_sent_in_thirty_days),
		cmocka_unit_test(a_death_that_takes_what_is_needed__ends_what_is_sent),
		cmocka_unit_test(deaths__are_left_out_where_they_are_too_much),
		cmocka_unit_test(traffic__is_the_sum_over_all_replicas),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
