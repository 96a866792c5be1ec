/* fates - sums up a plan: what becomes of each service, and which requirements it misses */
#include "advice/recovery/recovery_p.h"

#include "analysis/whatif/outcome_table.h"
#include "output/words/phrases.h"
#include "output/words/recovery_words.h"

static bool runs_apart(const struct planner *x, const struct service *sv)
{
	if (x->may_sample || !state_partitioned(x->start) || !sv->sem.min_fragments || sv->implied)
		return false;
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (shard_is_cut_off(x->start, shard))
			return true;
	return false;
}

static void find_fate(const struct planner *x, uint32_t service, struct service_fate *ret)
{
	const struct planned_service *own = &x->services[service];
	struct summary now, then;

	state_service_summary(x->start, service, &now);
	state_service_summary(planned_state(x), service, &then);
	ret->fate = runs_apart(x, &x->m->services[service]) ? FATE_RUNS_APART : FATE_KEEPS_RUNNING;
	ARRAY_EACH(group, own->groups, own->ngroups)
		ret->fate = MAX(ret->fate, group->fate);
	ARRAY_EACH(group, own->groups, own->ngroups)
		ret->nshards += group->fate == ret->fate ? group->nshards : 0;
	/* the samples don't speak for shards whose dependencies differ by domain */
	if (ret->fate <= FATE_RECOVERS && then.stopped && !own->is_sampled) {
		ret->fate = FATE_NO_WAY;
		ret->nshards = then.stopped;
	}
	ret->loss = greater_loss(ret->loss, loss_of_summary(&then));
	if (ret->fate != FATE_RECOVERS)
		ret->done_after = ret->fate < FATE_RECOVERS ? now.rto : DURATION_NONE;
}

static bool misses(const struct time_requirement *requirement, duration time)
{
	return requirement->set && duration_max(time, requirement->limit) != requirement->limit;
}

static void add_notes(struct arena *arena, struct recovery_step *step)
{
	const struct model *m = step->advice.model;
	CLEANUP(vec_release) VEC(struct advice_note) notes = {0};

	for (const char *rest = step->how; rest && *rest; rest += *rest == '\n') {
		const char *line = arena_strndup(arena, rest, strcspn(rest, "\n"));

		vec_push(&notes,
		         (struct advice_note){NOTE_HOW, TEXT(arena, sb_add_phrase, m, "{text %s}", line)});
		rest += strlen(line);
	}
	if (step->after != NO_SERVICE)
		vec_push(&notes,
		         (struct advice_note){NOTE_IF, TEXT(arena, sb_add_phrase, m,
		                                            "{service %u} runs again", step->after)});
	if (step->may_be_impossible)
		vec_push(&notes, (struct advice_note){NOTE_IF, "the product allows it"});
	if (recovery_needs_fencing(step->recovery_action))
		vec_push(&notes, (struct advice_note){NOTE_IF, "the failed members stay off"});
	if (step->loss.extent)
		vec_push(&notes, (struct advice_note){NOTE_COST, TEXT(arena, sb_add_cost, step->loss)});
	if (step->recovery_action == RECOVERY_LOWER)
		vec_push(&notes, (struct advice_note){NOTE_COST, "new writes have fewer copies"});
	step->advice.notes = ARENA_COPY(arena, &notes);
	step->advice.nnotes = notes.len;
}

void conclude_plan(struct planner *x)
{
	struct recovery_plan *plan = x->plan;

	plan->advice.steps = ARENA_COPY(&plan->arena, &x->stages);
	plan->advice.nsteps = x->stages.len;
	VEC_EACH(step, &plan->steps) {
		struct service_fate *own = &plan->services[step->service];

		own->loss = greater_loss(own->loss, step->loss);
		plan->done_after = duration_max(plan->done_after, step->done_after);
		add_notes(&plan->arena, step);
	}
	for (uint32_t v = 0; v < x->m->nservices; v++) {
		const struct service *sv = &x->m->services[v];
		struct service_fate *own = &plan->services[v];

		if (service_is_part(sv))
			continue;
		find_fate(x, v, own);
		own->misses_rpo = misses(&sv->rpo, own->loss.bound);
		own->misses_rto = misses(&sv->rto, own->done_after);
		plan->nstopped += !sv->implied && own->fate >= FATE_RECOVERS;
		plan->nrecovered += !sv->implied && own->fate == FATE_RECOVERS;
	}
}
