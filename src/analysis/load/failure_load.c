/*
 * failure_load - computes the load of machines after each single failure
 *
 * The sums of the start state are computed once. For each failure, what the affected shards ask of
 * machines is subtracted and added again. Usually, the effect on a shard follows from its lost
 * replicas, so it is evaluated once for all shards with the same transition. Otherwise, the failure
 * is applied to a state.
 */
#include "analysis/analysis_p.h"
#include "analysis/load/load_p.h"
#include "base/bisect.h"
#include "engine/stand_ins.h"
#include "engine/sweep.h"

/* A shard that votes may bring to a machine in the start state. */
struct vote { domain_id machine; uint32_t shard; double load; };

struct trials {
	struct loads *l;
	struct state *state;         /* the start state, or after the current failure */
	transition_id *transitions;  /* [shard] of the start state */
	struct machine_sum *start;      /* [domain] sums in the start state */
	struct machine_sums now;        /* the same after the current failure, for touched machines */
	VEC(struct vote) votes;      /* sorted by machine, the largest first */
	uint32_t *changed;           /* [shard] number of the last failure that changed it */
	uint32_t failure;
	struct machine_load *results; /* [domain] */
	bool with_state;             /* the caller needs the state after each failure */
	bool screens_failures;       /* only leaders count, and stand-ins show quickly that they stay */
	failure_load_fn *visit;
	void *context;
};

/* ---- votes in the start state ---- */

static int compare_votes(const void *pa, const void *pb)
{
	const struct vote *a = pa, *b = pb;

	if (a->machine != b->machine)
		return a->machine < b->machine ? -1 : 1;
	return (a->load < b->load) - (a->load > b->load);
}

/*
 * `machine_sum.whole` is a maximum, so nothing can be subtracted from it. Instead, the shards are
 * kept that it is the maximum of. In the healthy state, there are none.
 */
static void list_votes(struct trials *t)
{
	const struct model *m = t->l->m;
	struct engine *e = state_engine(t->state);
	bool any = false;

	for (domain_id d = 0; d < m->ndomains; d++)
		any |= t->start[d].nvoted;
	if (!any)
		return;
	for (uint32_t v = 0; v < m->nservices; v++)
		for (uint32_t shard = m->services[v].first_shard;
		     shard < m->services[v].first_shard + m->services[v].nshards; shard++) {
			struct served_shard s = find_served_shard(t->l, e, v, shard,
			                                          state_transition(t->state, shard));
			double load = s.now->n < 2 || s.now->together ? 0 : s.load;

			for (uint16_t i = 0; i < s.now->n && load > 0; i++)
				vec_push(&t->votes, (struct vote){s.places[s.now->at[i]], shard, load});
		}
	vec_sort(&t->votes, compare_votes);
}

/* Returns the largest shard that votes may still bring to the machine as in the start state. */
static double largest_kept_vote(const struct trials *t, domain_id d)
{
	size_t i = bisect_first_from(t->votes.at, t->votes.len, sizeof(*t->votes.at), d);

	while (i < t->votes.len && t->votes.at[i].machine == d &&
	       t->changed[t->votes.at[i].shard] == t->failure)
		i++;
	return i < t->votes.len && t->votes.at[i].machine == d ? t->votes.at[i].load : 0;
}

/* ---- a failure ---- */

static bool is_candidate(const struct model *m, const struct state *s, place_id p)
{
	uint32_t n;
	const domain_id *domains = place_listed_domains(m, &p, &n);
	bool can = false;

	if (p >= m->ndomains && (m->shared[p - m->ndomains].apart || state_mark(s, p) == MARK_KILLED))
		return false; /* the failure of a network takes down no machine */
	for (uint32_t i = 0; i < n; i++)
		can |= !(state_gone(s, domains[i]) & GONE_LOST);
	return can;
}

/* Passes on what a failure has changed, and clears the changes. */
static void finish_failure(struct trials *t, place_id failed)
{
	struct failure_load f = {.failed = failed, .machines = t->results,
	                         .state = t->with_state ? t->state : NULL};

	if (t->with_state)
		vec_sort(&t->now.touched, bisect_compare);
	VEC_EACH(d, &t->now.touched) {
		struct machine_sum *sum = &t->now.of[*d];
		const struct machine_sum *start = &t->start[*d];
		double kept = t->votes.len ? largest_kept_vote(t, *d) : 0;

		sum->certain += start->certain;
		sum->voted += start->voted;
		sum->nvoted += start->nvoted;
		sum->leads += start->leads;
		sum->whole = kept > sum->whole ? kept : sum->whole;
		sum->up = true;
		set_load_now(t->l, *d, sum, &t->results[*d]);
	}
	f.touched = t->now.touched.at;
	f.ntouched = (uint32_t)t->now.touched.len;
	t->visit(t->context, &f);
	VEC_EACH(d, &t->now.touched) {
		t->now.of[*d] = (struct machine_sum){.certain = 0};
		t->now.seen[*d] = false;
	}
	vec_clear(&t->now.touched);
}

/* ---- failures whose effect follows from the lost replicas ---- */

#define MAX_BITS 64u /* replicas of a shard, each a bit of `lost` */
#define MAX_WORDS (1u << 28) /* in `losses.shards`; the limit is far above real files */
#define EFFECTS 1024u

/* Shards of a service that have the same transition with everything up. */
struct shard_kind {
	uint32_t service, shard; /* `shard` is the first one */
	transition_id from;
	uint32_t n;              /* replicas */
	const struct servers *first;
	uint64_t needed;         /* replicas whose loss alone changes who serves it */
};

/* What the loss of some replicas does to shards of a kind. */
struct loss_effect {
	uint32_t kind;
	uint64_t lost;      /* a bit for each replica; 0 if the entry is empty */
	bool moves;         /* others serve it, or nobody does */
	/* the others share what the lost replicas served, and nothing else changes */
	bool shared;
	const struct servers *after;
};

typedef VEC(uint32_t) number_list;

struct machine_losses {
	VEC(struct shard_kind) kinds;
	/*
	 * [machine] for each of its shards, the kind and the machines of the replicas. Numbers of
	 * shards would be shorter, but then each failure reads from everywhere in memory.
	 */
	struct csr shards;
	struct loss_effect *effects; /* [EFFECTS] a cache */
	bool *failed;                /* [domain] */
	domain_id *outermost;        /* [domain] the largest one around it that can fail, or 0 */
};

static uint64_t replica_set(const uint16_t *at, uint16_t n)
{
	uint64_t set = 0;

	for (uint16_t i = 0; i < n; i++)
		set |= (uint64_t)1 << at[i];
	return set;
}

static const struct loss_effect *effect_of(struct trials *t, struct machine_losses *x,
                                           uint32_t kind, uint64_t lost)
{
	struct loss_effect *effect = &x->effects[hash_mix(lost * 31 + kind) % EFFECTS];
	const struct shard_kind *k = &x->kinds.at[kind];
	const struct servers *first = k->first;
	uint8_t faults[MAX_BITS];

	if (effect->lost == lost && effect->kind == kind)
		return effect;
	for (uint32_t i = 0; i < k->n; i++)
		faults[i] = lost >> i & 1 ? GONE_DOWN | GONE_LOST : 0;
	transition_id to = evaluate_step(t->l->engine, k->from, faults);
	const struct servers *now = find_served_shard(t->l, t->l->engine, k->service, k->shard, to).now;
	uint64_t before = replica_set(first->at, first->n), after = replica_set(now->at, now->n);
	*effect = (struct loss_effect){.kind = kind, .lost = lost, .after = now};
	effect->moves = before != after || first->works != now->works ||
	                first->together != now->together;
	effect->shared = first->works && now->works && first->together == now->together &&
	                 (first->together ? after == (before & ~lost) : !(before & ~lost));
	return effect;
}

/* Returns the kind of a shard. `last` has the last kind with each transition. */
static uint32_t find_kind(struct trials *t, struct machine_losses *x, uint32_t service,
                          uint32_t shard, number_list *last)
{
	transition_id from = t->transitions[shard];

	while (last->len <= from)
		vec_push(last, UINT32_MAX);
	uint32_t kind = last->at[from];
	if (kind != UINT32_MAX && x->kinds.at[kind].service == service)
		return kind;
	kind = last->at[from] = (uint32_t)x->kinds.len;
	vec_push(&x->kinds, (struct shard_kind){
		service, shard, from, shard_size(t->l->m, shard), healthy_servers(t->l, shard), 0});
	for (uint32_t i = 0; i < x->kinds.at[kind].n; i++)
		if (t->l->any_reads || effect_of(t, x, kind, (uint64_t)1 << i)->moves)
			x->kinds.at[kind].needed |= (uint64_t)1 << i;
	return kind;
}

/*
 * Returns whether the failure of a replica can matter: its loss alone does, or another one can fail
 * with it. Of several replicas on a machine, only the first one counts.
 */
static bool can_matter(const struct machine_losses *x, const struct shard_kind *k,
                       const domain_id *places, uint32_t i)
{
	bool matters = k->needed >> i & 1;

	for (uint32_t other = 0; other < k->n; other++) {
		if (other < i && places[other] == places[i])
			return false;
		matters |= other != i && x->outermost[places[other]] == x->outermost[places[i]];
	}
	return matters;
}

/* Counts the shards on each machine, or adds them if the rows are allocated. */
static void list_shards(struct trials *t, struct machine_losses *x)
{
	const struct model *m = t->l->m;
	CLEANUP(vec_release) number_list last = {0};

	for (uint32_t v = 0; v < m->nservices; v++)
		for (uint32_t shard = m->services[v].first_shard;
		     shard < m->services[v].first_shard + m->services[v].nshards; shard++) {
			const domain_id *places = shard_places(m, shard);
			uint32_t kind = find_kind(t, x, v, shard, &last), n = shard_size(m, shard);

			for (uint32_t i = 0; i < n; i++) {
				if (!can_matter(x, &x->kinds.at[kind], places, i))
					continue;
				if (!x->shards.at) {
					csr_count_all(&x->shards, places[i], n + 1);
					continue;
				}
				uint32_t *words = csr_put_all(&x->shards, places[i], n + 1);
				words[0] = kind;
				for (uint32_t k = 0; k < n; k++)
					words[k + 1] = places[k];
			}
		}
}

static void prepare_losses(struct trials *t, struct machine_losses *x,
                           const struct level_set *levels)
{
	const struct model *m = t->l->m;

	x->effects = xcalloc(EFFECTS, sizeof(*x->effects));
	x->failed = xcalloc(m->ndomains, sizeof(*x->failed));
	x->outermost = xcalloc(m->ndomains, sizeof(*x->outermost));
	/* shared domains can have any members */
	for (domain_id d = 1; d < m->ndomains && !levels->has[0]; d++) {
		domain_id above = x->outermost[m->domains[d].parent];

		x->outermost[d] = above || !levels->has[m->domains[d].level] ? above : d;
	}
	csr_init(&x->shards, m->ndomains);
	list_shards(t, x);
	csr_allocate_rows(&x->shards, m->ndomains);
	list_shards(t, x);
}

static void add_loss(struct trials *t, const struct shard_kind *k, const domain_id *places,
                     const struct loss_effect *effect)
{
	const struct servers *first = k->first, *after = effect->after;
	struct served_shard served = {k->service, places, places, first, first, 0};
	double load = 0;

	if (effect->moves && !effect->shared) {
		served.load = load_of_shard(t->l, &served);
		add_served_shard(t->l, &t->now, &served, -1);
		served.now = after;
		add_served_shard(t->l, &t->now, &served, 1);
		return;
	}
	for (uint16_t i = 0; i < first->n && effect->moves; i++) {
		if (!(effect->lost >> first->at[i] & 1))
			continue;
		domain_id d = places[first->at[i]];
		struct lost_part part = {d, part_of(t->l, k->service, d, first->n)};

		load += part.load;
		if (after->together)
			share_lost_load(t->l, &t->now, k->service, places, after, part);
	}
	if (effect->moves && !after->together)
		add_to_leaders(&t->now, places, after, load, 1);
	served.now = after;
	if (t->l->any_reads && after->works)
		add_read_load(t->l, &t->now, &served, 1);
}

static void add_losses_on(struct trials *t, struct machine_losses *x, domain_id machine)
{
	const uint32_t *end = x->shards.at + x->shards.first[machine + 1];

	for (const uint32_t *at = x->shards.at + x->shards.first[machine]; at < end;) {
		const struct shard_kind *k = &x->kinds.at[*at];
		const domain_id *places = at + 1;
		uint32_t kind = *at;
		uint64_t lost = 0;

		at += k->n + 1;
		for (uint32_t i = 0; i < k->n; i++)
			lost |= (uint64_t)x->failed[places[i]] << i;
		bool alone = !(lost & (lost - 1));
		/* with several lost replicas, it is listed for each of them, and counts once */
		if (alone ? !(lost & k->needed) : places[__builtin_ctzll(lost)] != machine)
			continue;
		const struct loss_effect *effect = effect_of(t, x, kind, lost);
		if (effect->moves || t->l->any_reads)
			add_loss(t, k, places, effect);
	}
}

static uint64_t add_losses(struct trials *t, struct machine_losses *x, place_id failed)
{
	const struct model *m = t->l->m;
	uint32_t n;
	const domain_id *domains = place_listed_domains(m, &failed, &n);
	domain_id first = m->ndomains, end = 0;
	uint64_t work = 1;

	mark_place(m, failed, x->failed, true);
	for (uint32_t i = 0; i < n; i++) {
		first = domains[i] < first ? domains[i] : first;
		end = m->domains[domains[i]].end > end ? m->domains[domains[i]].end : end;
	}
	/* members of shared domains can contain each other */
	for (domain_id d = first; d < end; d++)
		if (x->failed[d]) {
			add_losses_on(t, x, d);
			work += csr_len(&x->shards, d);
		}
	mark_place(m, failed, x->failed, false);
	finish_failure(t, failed);
	return work;
}

/*
 * Returns whether lost replicas are all that matters: no service needs another one, no domain fails
 * with its children, and everything is up.
 */
static bool is_simple(const struct loads *l, const struct state *start)
{
	const struct model *m = l->m;
	uint64_t nreplicas = m->first_replica[m->nshards];

	for (uint32_t v = 0; v < m->nservices; v++)
		if (m->services[v].nneeds)
			return false;
	for (uint32_t i = 0; i < m->nrolesets; i++)
		if (m->rolesets[i].len > MAX_BITS || nreplicas * (m->rolesets[i].len + 1u) > MAX_WORDS)
			return false;
	for (domain_id d = 0; d < m->ndomains; d++)
		if (domain_has_children(m, d) &&
		    model_shards_on(m)->first[d] != model_shards_on(m)->first[d + 1])
			return false;
	if (start && state_engine(start) != l->engine)
		return false;
	for (uint32_t shard = 0; start && shard < m->nshards; shard++)
		if (state_transition(start, shard) != evaluate_healthy(l->engine, shard))
			return false;
	return true;
}

/* ---- other failures ---- */

static bool is_only_leader(const struct servers *s, uint16_t replica)
{
	return s->works && s->led && !s->together && s->n == 1 && s->at[0] == replica;
}

/* Returns whether a shard is led as in the start state. Stand-ins must not affect the answer. */
static bool keeps_leader(struct trials *t, uint32_t shard)
{
	struct engine *e = state_engine(t->state);
	const transition_id was = t->transitions[shard], is = state_transition(t->state, shard);

	if (is == was || !shard_semantics(t->l->m, shard)->has_leader)
		return true;
	const struct servers *before = servers_of(&t->l->servers, e, shard, was, t->l->first[shard]);
	const struct servers *after = servers_of(&t->l->servers, e, shard, is, t->l->first[shard]);
	const uint16_t leader = state_outcome(t->state, shard)->leader;

	if (before->together)
		return after->together;
	return is_only_leader(before, leader) && is_only_leader(after, leader);
}

static bool keeps_all_leaders(struct trials *t, place_id failed)
{
	bool keeps = true;
	size_t n;
	CLEANUP(sweep_end) struct sweep sweep = sweep_begin(t->state);

	sweep_use_stand_ins(&sweep, true);
	sweep_fail(&sweep, &failed, 1);
	const uint32_t *touched = state_touched(t->state, &n);
	for (size_t i = 0; i < n && keeps; i++)
		keeps = keeps_leader(t, touched[i]);
	return keeps;
}

/* Applies a failure to the state, and takes it back. */
static uint64_t try_failure(struct trials *t, struct sweep *sweep, place_id p)
{
	const struct model *m = t->l->m;
	uint32_t service = 0;
	size_t n;

	t->failure++;
	if (t->screens_failures && keeps_all_leaders(t, p)) {
		finish_failure(t, p);
		return 1;
	}
	sweep_fail(sweep, &p, 1);
	const uint32_t *touched = state_touched(t->state, &n);
	for (size_t i = 0; i < n; i++) {
		uint32_t shard = touched[i];
		transition_id was = t->transitions[shard], is = state_transition(t->state, shard);
		const struct service *sv = &m->services[service];

		if (is == was)
			continue;
		if (shard < sv->first_shard || shard >= sv->first_shard + sv->nshards)
			service = model_service_of(m, shard);
		struct engine *e = state_engine(t->state);
		struct served_shard before = find_served_shard(t->l, e, service, shard, was);
		struct served_shard after = find_served_shard(t->l, e, service, shard, is);
		add_served_shard(t->l, &t->now, &before, -1);
		add_served_shard(t->l, &t->now, &after, 1);
		t->changed[shard] = t->failure;
	}
	finish_failure(t, p);
	sweep_undo(sweep);
	return n + 1;
}

void try_failures(struct loads *l, const struct state *start, const struct level_set *levels,
                  struct work_limit *work_limit, failure_load_fn *visit, void *context,
                  bool with_state)
{
	const struct model *m = l->m;
	struct trials t = {
		.l = l,
		.state = start ? state_clone(start) : state_new(l->engine),
		.start = xcalloc(m->ndomains, sizeof(*t.start)),
		.transitions = xcalloc(m->nshards + 1ul, sizeof(*t.transitions)),
		.now = {.of = xcalloc(m->ndomains, sizeof(*t.now.of)),
		        .seen = xcalloc(m->ndomains, sizeof(*t.now.seen))},
		.changed = xcalloc(m->nshards + 1ul, sizeof(*t.changed)),
		.results = xcalloc(m->ndomains, sizeof(*t.results)),
		.visit = visit,
		.context = context,
		.with_state = with_state,
	};
	for (domain_id d = 0; d < m->ndomains; d++)
		t.results[d] = load_before(l, d);
	t.screens_failures = !with_state && !m->knows_load && state_engine(t.state) == l->engine &&
	                     engine_has_stand_ins(l->engine);
	struct machine_losses x = {.effects = NULL};
	bool simple = !with_state && is_simple(l, start);

	for (uint32_t shard = 0; shard < m->nshards; shard++)
		t.transitions[shard] = state_transition(t.state, shard);
	if (simple) {
		for (domain_id d = 0; d < m->ndomains; d++) /* everything is up */
			t.start[d] = (struct machine_sum){
				.certain = l->machines[d].before - l->machines[d].rest,
				.leads = l->machines[d].leads};
		prepare_losses(&t, &x, levels);
	} else {
		add_load_of_all_shards(l, &(struct machine_sums){.of = t.start}, t.state);
		list_votes(&t);
	}
	struct sweep sweep = sweep_begin(t.state);

	sweep_limit(&sweep, work_limit, SWEEP_UNLIMITED);
	for (place_id p = 1; p < m->ndomains + m->nshared && !sweep_must_stop(&sweep); p++)
		if (level_set_lists(levels, m, p) && is_candidate(m, t.state, p))
			sweep_spend(&sweep, simple ? add_losses(&t, &x, p) : try_failure(&t, &sweep, p));
	csr_release(&x.shards);
	state_free(t.state);
	free_all(x.kinds.at, x.effects, x.failed, x.outermost, t.transitions, t.start, t.now.of,
	         t.now.seen, t.now.touched.at, t.votes.at, t.changed, t.results);
}

void load_for_each_failure(struct loads *l, const struct state *start,
                           const struct level_set *levels, struct work_limit *work_limit,
                           failure_load_fn *visit, void *context)
{
	try_failures(l, start, levels, work_limit, visit, context, false);
}
