/*
 * followers - the order of followers that keeps machines from carrying too much after a failure:
 * see analysis/load/load.h
 *
 * The busiest machine of all required failures comes first. Of all changes that relieve it, the
 * best one has the lowest load where it adds some. A change that only moves the problem is not
 * made, so the highest load never grows.
 */
#include <math.h>

#include "analysis/load/load_p.h"
#include "base/bisect.h"
#include "base/csr.h"

/* Loads are counted in billionths of what a machine may carry after a failure. */
#define FULL 1000000000LL
/* Smaller differences come from rounding. */
#define ROUNDING 1000

#define NONE UINT32_MAX

struct one_failure {
	place_id at;
	double most;                 /* what machines may then carry */
	uint32_t burdens;            /* first one in `burdens` */
};

/* What a machine carries after a failure. */
struct burden {
	domain_id machine;
	uint32_t failure;
	int64_t load;
	struct machine_load start;   /* before any change */
	uint32_t first;              /* first takeover, or NONE */
	bool hopeless;               /* no order of followers relieves it */
};

/*
 * Another machine leads a shard after a failure. While the burdens of the failure are listed,
 * `burden` is this machine.
 */
struct takeover { uint32_t shard, burden, next; };

/* A machine that carries too much. Outdated ones have another load than the burden. */
struct busy { int64_t load; uint32_t burden; };

struct reordering {
	struct loads *l;
	const struct model *m;
	const double *most;          /* [level] what machines may carry after a failure; 0: any load */
	struct csr led;              /* [machine] shards whose followers can change places */
	struct machine_load *start;  /* [domain] with everything up */
	VEC(struct one_failure) failures;
	VEC(struct burden) burdens;  /* by failure, then by machine */
	VEC(struct takeover) takeovers;
	struct csr takeovers_of;     /* [shard] takeovers */
	VEC(struct busy) busy;       /* a heap */
	uint32_t *seen;              /* [domain] number of the last failure that lists it */
	uint16_t **order;            /* [shard] replicas in their new order; NULL: unchanged */
	struct arena *arena;
};

/* ---- the busiest burden ---- */

static bool is_busier(const struct busy *a, const struct busy *b)
{
	int64_t x = a->load / ROUNDING, y = b->load / ROUNDING;

	return x != y ? x > y : a->burden < b->burden;
}

static void push_busy(struct reordering *o, uint32_t burden)
{
	struct busy new = {o->burdens.at[burden].load, burden};
	size_t i = o->busy.len;

	if (new.load <= FULL + ROUNDING || o->burdens.at[burden].hopeless)
		return;
	vec_push(&o->busy, new);
	for (; i && is_busier(&new, &o->busy.at[(i - 1) / 2]); i = (i - 1) / 2)
		o->busy.at[i] = o->busy.at[(i - 1) / 2];
	o->busy.at[i] = new;
}

static struct busy pop_busy(struct reordering *o)
{
	struct busy top = o->busy.at[0], last = o->busy.at[--o->busy.len];
	size_t i = 0;

	for (size_t child; (child = 2 * i + 1) < o->busy.len; i = child) {
		child += child + 1 < o->busy.len && is_busier(&o->busy.at[child + 1], &o->busy.at[child]);
		if (!is_busier(&o->busy.at[child], &last))
			break;
		o->busy.at[i] = o->busy.at[child];
	}
	o->busy.at[i] = last;
	return top;
}

/* ---- the start ---- */

/*
 * Returns whether the order of the list decides who leads next, and all members can lead and have
 * the same data.
 */
static bool can_reorder(const struct reordering *o, uint32_t service, uint32_t shard)
{
	const uint8_t *roles = shard_roles(o->m, shard);

	if (!o->m->services[service].sem.leads_in_order || o->l->first[shard] != 0 ||
	    shard_semantics(o->m, shard)->min_fragments > 1)
		return false;
	for (uint32_t i = 0; i < shard_size(o->m, shard); i++)
		if (roles[i] != ROLE_VOTER)
			return false;
	return shard_size(o->m, shard) > 2;
}

static void list_led_shards(struct reordering *o, uint32_t service, const bool *fixed)
{
	CLEANUP(vec_release) VEC(uint32_t) shards = {0};

	for (uint32_t s = 0; s < o->m->nservices; s++) {
		const struct service *sv = &o->m->services[s];
		uint32_t end = service == NO_SERVICE || service == s ? sv->first_shard + sv->nshards : 0;

		for (uint32_t shard = sv->first_shard; shard < end; shard++)
			if (!(fixed && fixed[shard]) && can_reorder(o, s, shard))
				vec_push(&shards, shard);
	}
	csr_init(&o->led, o->m->ndomains);
	VEC_EACH(shard, &shards)
		csr_count(&o->led, shard_places(o->m, *shard)[0]);
	csr_allocate_rows(&o->led, o->m->ndomains);
	VEC_EACH(shard, &shards)
		csr_put(&o->led, shard_places(o->m, *shard)[0], *shard);
}

static uint32_t find_burden(const struct reordering *o, uint32_t failure, domain_id machine)
{
	size_t first = o->failures.at[failure].burdens;
	size_t end = failure + 1 < o->failures.len ? o->failures.at[failure + 1].burdens :
	                                             o->burdens.len;

	return (uint32_t)(first + bisect_first_from(o->burdens.at + first, end - first,
	                                            sizeof(*o->burdens.at), machine));
}

typedef VEC(domain_id) machine_list;

static void add_machine(struct reordering *o, machine_list *machines, domain_id d)
{
	if (o->seen[d] == o->failures.len)
		return;
	o->seen[d] = (uint32_t)o->failures.len;
	vec_push(machines, d);
}

/* Adds the shards that a machine leads, if another one leads them after the failure. */
static void add_takeovers(struct reordering *o, const struct failure_load *f, domain_id machine,
                        machine_list *machines)
{
	struct engine *e = state_engine(f->state);

	CSR_EACH(i, &o->led, machine) {
		uint32_t shard = o->led.at[i];
		const domain_id *places = shard_places(o->m, shard);
		struct served_shard s = find_served_shard(o->l, e, model_service_of(o->m, shard), shard,
		                                          state_transition(f->state, shard));

		if (!s.now->works || s.now->together || s.now->n != 1)
			continue;
		vec_push(&o->takeovers, (struct takeover){shard, places[s.now->at[0]], NONE});
		for (uint32_t k = 1; k < shard_size(o->m, shard); k++)
			if (!place_covers(o->m, f->failed, places[k]))
				add_machine(o, machines, places[k]);
	}
}

static void add_failure(void *context, const struct failure_load *f)
{
	struct reordering *o = context;
	uint32_t number = (uint32_t)o->failures.len, n;
	const domain_id *failed = place_domains(o->m, &f->failed, &n);
	size_t takeover = o->takeovers.len;
	double most = o->most[f->failed < o->m->ndomains ? o->m->domains[f->failed].level : 0];
	CLEANUP(vec_release) machine_list machines = {0};

	vec_push(&o->failures, (struct one_failure){f->failed, most, (uint32_t)o->burdens.len});
	for (uint32_t i = 0; i < f->ntouched; i++)
		add_machine(o, &machines, f->touched[i]);
	for (uint32_t i = 0; i < n; i++)
		for (domain_id d = failed[i]; d < o->m->domains[failed[i]].end; d++)
			add_takeovers(o, f, d, &machines);
	vec_sort(&machines, bisect_compare);
	for (size_t i = 0, touched = 0; i < machines.len; i++) {
		domain_id d = machines.at[i];
		bool changed = touched < f->ntouched && f->touched[touched] == d;
		const struct machine_load *load = changed ? &f->machines[d] : &o->start[d];

		touched += changed;
		int64_t relative = llrint(load->now / most * (double)FULL);
		vec_push(&o->burdens, (struct burden){d, number, relative, *load, NONE, false});
	}
	for (; takeover < o->takeovers.len; takeover++) {
		struct takeover *e = &o->takeovers.at[takeover];

		e->burden = find_burden(o, number, e->burden);
		e->next = o->burdens.at[e->burden].first;
		o->burdens.at[e->burden].first = (uint32_t)takeover;
	}
}

/* ---- changes ---- */

/* A shard in which the replicas at two positions of the list change places. */
struct swap { uint32_t shard; uint16_t a, b; };

static uint16_t replica_at(const struct reordering *o, const struct swap *w, uint16_t position)
{
	uint16_t i = position == w->a ? w->b : position == w->b ? w->a : position;

	return o->order[w->shard] ? o->order[w->shard][i] : i;
}

/* Returns the burden of the machine that would lead after the failure of the takeover. */
static uint32_t leader_after_swap(const struct reordering *o, const struct swap *w,
                                  const struct takeover *e)
{
	const domain_id *places = shard_places(o->m, w->shard);
	uint32_t failure = o->burdens.at[e->burden].failure;
	uint16_t i = 1;

	while (place_covers(o->m, o->failures.at[failure].at, places[replica_at(o, w, i)]))
		i++;
	return find_burden(o, failure, places[replica_at(o, w, i)]);
}

/* What the shard asks of the machine of a burden. */
static int64_t asks(const struct reordering *o, uint32_t shard, uint32_t burden)
{
	const struct burden *c = &o->burdens.at[burden];
	struct engine *e = o->l->engine;
	double load = find_served_shard(o->l, e, model_service_of(o->m, shard), shard,
	                                evaluate_healthy(e, shard)).load;

	return llrint(load / o->l->machines[c->machine].size / o->failures.at[c->failure].most *
	              (double)FULL);
}

/* Returns the highest load where the change would add some. */
static int64_t highest_after(const struct reordering *o, const struct swap *w)
{
	int64_t highest = 0;

	CSR_EACH(i, &o->takeovers_of, w->shard) {
		const struct takeover *e = &o->takeovers.at[o->takeovers_of.at[i]];
		uint32_t burden = leader_after_swap(o, w, e);
		int64_t load = o->burdens.at[burden].load + asks(o, w->shard, burden);

		if (burden != e->burden && load > highest)
			highest = load;
	}
	return highest;
}

/* Finds the best change that relieves a burden. Returns whether there is one. */
static bool find_swap(const struct reordering *o, uint32_t burden, struct swap *ret)
{
	const struct burden *c = &o->burdens.at[burden];
	place_id failed = o->failures.at[c->failure].at;
	int64_t best = c->load;
	bool found = false;

	for (uint32_t i = c->first; i != NONE; i = o->takeovers.at[i].next) {
		uint32_t shard = o->takeovers.at[i].shard;
		const domain_id *places = shard_places(o->m, shard);
		struct swap w = {.shard = shard};

		if (asks(o, shard, burden) < ROUNDING) /* a shard without load */
			continue;
		while (places[replica_at(o, &w, w.a)] != c->machine)
			w.b = ++w.a;
		for (w.b = w.a + 1; w.b < shard_size(o->m, shard); w.b++) {
			struct swap none = {.shard = shard};

			if (place_covers(o->m, failed, places[replica_at(o, &none, w.b)]))
				continue;
			int64_t highest = highest_after(o, &w);

			/* the first one of equals */
			if (highest < best - ROUNDING ||
			    (found && highest < best + ROUNDING && shard < ret->shard)) {
				best = highest;
				*ret = w;
				found = true;
			}
		}
	}
	return found;
}

static void make_swap(struct reordering *o, const struct swap *w)
{
	uint32_t n = shard_size(o->m, w->shard);

	CSR_EACH(i, &o->takeovers_of, w->shard) {
		uint32_t takeover = o->takeovers_of.at[i];
		struct takeover *e = &o->takeovers.at[takeover];
		uint32_t from = e->burden, to = leader_after_swap(o, w, e);

		if (to == from)
			continue;
		uint32_t *at = &o->burdens.at[from].first;
		while (*at != takeover)
			at = &o->takeovers.at[*at].next;
		*at = e->next;
		e->burden = to;
		e->next = o->burdens.at[to].first;
		o->burdens.at[to].first = takeover;
		o->burdens.at[from].load -= asks(o, w->shard, from);
		o->burdens.at[to].load += asks(o, w->shard, to);
		push_busy(o, from);
		push_busy(o, to);
	}
	if (!o->order[w->shard]) {
		o->order[w->shard] = arena_alloc(o->arena, n * sizeof(**o->order));
		for (uint16_t i = 0; i < n; i++)
			o->order[w->shard][i] = i;
	}
	uint16_t *order = o->order[w->shard], moved = order[w->a];

	order[w->a] = order[w->b];
	order[w->b] = moved;
}

/* ---- the answer ---- */

/* Sets what machines may carry after a failure at each level, the least of all services. */
static bool find_limits(const struct model *m, double *most)
{
	bool any = false;

	ARRAY_EACH(sv, m->services, m->nservices)
		ARRAY_EACH(g, sv->load_requirements, sv->nload_requirements) {
			double *limit = &most[level_index(g->level)];

			*limit = *limit > 0 && *limit < g->most ? *limit : g->most;
			any = true;
		}
	return any;
}

static void list_changed_orders(const struct reordering *o, struct follower_orders *ret)
{
	for (uint32_t shard = 0; shard < o->m->nshards; shard++) {
		uint32_t n = shard_size(o->m, shard), i = 0;

		while (o->order[shard] && i < n && o->order[shard][i] == i)
			i++;
		if (o->order[shard] && i < n)
			vec_push(&ret->shards, (struct follower_order){shard, o->order[shard]});
	}
}

/* Finds the machine that must still carry the most, if it is more than it can. */
static void find_overload_left(const struct reordering *o, struct follower_orders *ret)
{
	int64_t most = FULL + ROUNDING;

	ret->overloaded = NO_DOMAIN;
	VEC_EACH(c, &o->burdens) {
		struct machine_load load = c->start;

		load.now = (double)c->load / (double)FULL * o->failures.at[c->failure].most;
		if (c->load <= most || load.now <= load.before)
			continue;
		most = c->load;
		ret->overloaded = c->machine;
		ret->load = load;
	}
}

void load_order_followers(struct engine *e, uint32_t service, const bool *fixed,
                          struct work_limit *work_limit, struct arena *arena,
                          struct follower_orders *ret)
{
	const struct model *m = engine_model(e);
	double most[MAX_LEVELS + 1] = {0};
	struct level_set levels;

	*ret = (struct follower_orders){.overloaded = NO_DOMAIN};
	if (!m->knows_load || !find_limits(m, most))
		return;
	struct reordering o = {.l = loads_new(e), .m = m, .most = most, .arena = arena};
	struct state *healthy = state_new(e);

	o.start = xcalloc(m->ndomains, sizeof(*o.start));
	o.seen = xcalloc(m->ndomains, sizeof(*o.seen));
	o.order = xcalloc(m->nshards + 1ul, sizeof(*o.order));
	loads_in(o.l, healthy, o.start);
	state_free(healthy);
	list_led_shards(&o, service, fixed);
	for (int level = 0; level <= MAX_LEVELS; level++)
		levels.has[level] = most[level] > 0;
	/* the numbers in `seen` begin with 1 */
	vec_push(&o.failures, (struct one_failure){NO_DOMAIN, 1, 0});
	try_failures(o.l, NULL, &levels, work_limit, add_failure, &o, true);
	csr_init(&o.takeovers_of, m->nshards);
	VEC_EACH(takeover, &o.takeovers)
		csr_count(&o.takeovers_of, takeover->shard);
	csr_allocate_rows(&o.takeovers_of, m->nshards);
	for (uint32_t i = 0; i < o.takeovers.len; i++)
		csr_put(&o.takeovers_of, o.takeovers.at[i].shard, i);
	for (uint32_t i = 0; i < o.burdens.len; i++)
		push_busy(&o, i);
	while (o.busy.len && !work_spend(work_limit, 1)) {
		struct busy top = pop_busy(&o);
		struct burden *c = &o.burdens.at[top.burden];
		struct swap best = {.shard = 0};

		if (c->load != top.load || c->hopeless)
			continue;
		if (find_swap(&o, top.burden, &best))
			make_swap(&o, &best);
		else
			c->hopeless = true;
	}
	ret->tried = o.failures.len > 1;
	list_changed_orders(&o, ret);
	find_overload_left(&o, ret);
	loads_free(o.l);
	csr_release(&o.led);
	csr_release(&o.takeovers_of);
	free_all(o.start, o.seen, o.order, o.failures.at, o.burdens.at, o.takeovers.at, o.busy.at);
}
