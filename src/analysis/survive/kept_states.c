/*
 * kept_states - keeps the states after failures that the searches of many services try
 *
 * A step for a service also evaluates all that it needs, so a step for each service of a long chain
 * takes quadratic time. Once the steps for one failure have cost as much as a state of its own,
 * it gets one, with all services, in which later searches only look (the ski rental rule).
 */
#include "analysis/analysis_p.h"
#include "analysis/survive/survive_p.h"

#define MIN_FOLLOWED 8u /* with fewer services, a step costs little more than looking it up */
#define MAX_COUNTED_FAILURES (1u << 18)
#define MAX_KEPT_BYTES ((uint64_t)64 << 20)

struct counted_failure {
	uint64_t spent;      /* on steps for some services */
	struct state *state; /* or NULL */
};

struct kept_states {
	struct table index; /* from the failed places to `all` */
	VEC(struct counted_failure) all;
	uint64_t bytes;
};

void kept_states_free(struct kept_states *k)
{
	if (!k)
		return;
	VEC_EACH(failure, &k->all)
		state_free(failure->state);
	table_release(&k->index);
	free_all(k->all.at, k);
}

/* A rough upper limit, with the record of its step and its cached outcomes. */
static uint64_t bytes_of_state(const struct model *m)
{
	return 4096 + 32 * ((uint64_t)m->nshards + m->ndomains + m->nshared) +
	       512 * (uint64_t)m->nservices;
}

/* Returns NULL if there is no room for another failure. */
static struct counted_failure *find_counted_failure(struct kept_states *k, const struct step *step)
{
	uint64_t key = 0;

	ARRAY_EACH(kill, step->actions, step->nactions)
		key = hash_mix(key + kill->place + 1);
	const uint32_t at = table_first(&k->index, key);

	if (at != TABLE_END)
		return &k->all.at[table_value(&k->index, at)];
	if (k->all.len == MAX_COUNTED_FAILURES)
		return NULL;
	table_add(&k->index, key, (uint32_t)k->all.len);
	vec_push(&k->all, (struct counted_failure){0});
	return &k->all.at[k->all.len - 1];
}

struct state *find_kept_state(struct analysis *a, const struct step *step, uint64_t cost)
{
	if (!a->kept)
		a->kept = xcalloc(1, sizeof(*a->kept));
	struct counted_failure *failure = find_counted_failure(a->kept, step);
	const uint64_t bytes = bytes_of_state(a->model);
	const uint64_t price = 2 * a->step_cost + a->model->ndomains / 16;

	if (!failure || failure->state)
		return failure ? failure->state : NULL;
	failure->spent += cost;
	if (failure->spent <= price || a->kept->bytes + bytes > MAX_KEPT_BYTES)
		return NULL;
	a->kept->bytes += bytes;
	failure->state = state_at_start(a);
	state_step(failure->state, step, NULL);
	return failure->state;
}

struct state *find_kept_state_for(struct failure_sequence *q, const struct step *step)
{
	size_t nfollowed;

	state_followed(q->state, &nfollowed);
	if (nfollowed < MIN_FOLLOWED || q->prepare || q->requirement->nsteps > 1)
		return NULL;
	return find_kept_state(q->a, step, q->step_cost);
}
