/* relied_on - plays the required failures with and without each assumption */
#include "analysis/unknowns/relied_on.h"

#include "analysis/survive/survive_p.h"
#include "analysis/unknowns/trials_p.h"
#include "engine/sweep.h"

#define MAX_TRIED_REPLICAS 20000u /* each round has a copy of the model */
#define MAX_TRIAL_WORK 400000u

struct reliance {
	const struct model *m;
	round_list rounds;     /* the placement without one assumption of each service */
	service_list services; /* the one with the current requirement, and its dependencies */
	bool *is_relied_on;    /* [nunknowns] */
	uint32_t *round_of;    /* [nunknowns] */
	bool counts_pause;     /* for the current requirement */
	uint64_t work;
};

static bool is_assumption(const struct unknown *u)
{
	return u->assumes && !u->is_assumed && u->service != NO_SERVICE && unknown_changes_service(u);
}

static void begin_rounds(struct reliance *x, struct analysis *a)
{
	CLEANUP(vec_release) unknown_list all = {0};

	ARRAY_EACH(u, x->m->unknowns, x->m->nunknowns)
		if (is_assumption(u))
			vec_push(&all, u);
	rounds_add(&x->rounds, &all, GROUP_BY_SERVICE, STRENGTH_WORST);
	VEC_EACH(r, &x->rounds) {
		VEC_EACH(u, &r->unknowns)
			x->round_of[*u - x->m->unknowns] = (uint32_t)(r - x->rounds.at);
		round_begin(r, trial_start_of(a), NULL);
	}
}

static void take_failures(const struct failure_sequence *q, struct state *s)
{
	CLEANUP(vec_release) action_list actions = {0};

	for (uint32_t i = 0; i < q->requirement->nsteps; i++) {
		const struct step step = failure_sequence_step(q, i, &actions);

		state_step(s, &step, NULL);
	}
}

static bool is_worse_without(struct reliance *x, const struct failure_sequence *q,
                             const struct unknown *u)
{
	const struct service *sv = &x->m->services[u->service];
	const struct round *r = &x->rounds.at[x->round_of[u - x->m->unknowns]];
	const struct trial_question c = {q->state, x->counts_pause ? DURATION_NONE : INT64_MAX,
	                                 .only = ANY_HARM};
	CLEANUP(sweep_end) struct sweep sweep = sweep_begin(r->state);

	if (!q->requirement->repairs)
		sweep_follow(&sweep, u->service);
	take_failures(q, r->state);
	x->work += sv->nshards + TRIAL_COST * x->services.len;
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (round_worsens(r, &c, shard))
			return true;
	return false;
}

/* Returns true to stop: no assumption is left to try, or there is no time. */
static bool try_assumptions(struct failure_sequence *q)
{
	struct reliance *x = q->context;
	bool is_any_left = false;

	VEC_EACH(service, &x->services)
		UNKNOWNS_EACH(u, x->m, *service) {
			bool *is_relied_on = &x->is_relied_on[u - x->m->unknowns];

			if (*is_relied_on || !is_assumption(u))
				continue;
			*is_relied_on = is_worse_without(x, q, u);
			is_any_left |= !*is_relied_on;
		}
	return !is_any_left || x->work > MAX_TRIAL_WORK;
}

static void try_failure(struct reliance *x, struct analysis *a, const struct required_failure *f)
{
	struct failure_sequence q = {.a = a,
	                             .service = f->service,
	                             .requirement = f->requirement,
	                             .visit = try_assumptions,
	                             .context = x};

	x->counts_pause = f->counts_pause;
	vec_clear(&x->services);
	list_needed(a, f->service, &x->services);
	if (x->rounds.len && x->work <= MAX_TRIAL_WORK)
		simulate_sequence(&q);
	const bool has_tried_all = x->rounds.len && x->work <= MAX_TRIAL_WORK && !q.gave_up;

	VEC_EACH(service, &x->services)
		UNKNOWNS_EACH(u, x->m, *service)
			x->is_relied_on[u - x->m->unknowns] |= unknown_is_about_setup(x->m, u) ||
			                                       (!has_tried_all && is_assumption(u));
}

static bool has_any_assumption(const struct model *m)
{
	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		if (is_assumption(u) || (u->service != NO_SERVICE && unknown_is_about_setup(m, u)))
			return true;
	return false;
}

void unknowns_list_relied_on(struct analysis *a, const required_failures *failures,
                             unknown_list *ret)
{
	struct reliance x = {.m = engine_model(analysis_engine(a))};
	const struct state *start = analysis_start(a);

	vec_clear(ret);
	if (!failures->len || !has_any_assumption(x.m))
		return;
	x.is_relied_on = xcalloc(x.m->nunknowns, sizeof(*x.is_relied_on));
	x.round_of = xcalloc(x.m->nunknowns, sizeof(*x.round_of));
	if (x.m->nreplicas <= MAX_TRIED_REPLICAS &&
	    (!start || state_first_engine(start) == analysis_engine(a)))
		begin_rounds(&x, a);
	VEC_EACH(failure, failures)
		try_failure(&x, a, failure);
	for (uint32_t i = 0; i < x.m->nunknowns; i++)
		if (x.is_relied_on[i])
			vec_push(ret, &x.m->unknowns[i]);
	rounds_release(&x.rounds);
	free_all(x.services.at, x.is_relied_on, x.round_of);
}
