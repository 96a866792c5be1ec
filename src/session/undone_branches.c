/* undone_branches - adds the undone steps of a saved session to the timeline, as branches */
#include "session/undone_branches.h"

#include <string.h>

#include "model/model.h"
#include "session/old_replace.h"
#include "session/session_recorder.h"

/*
 * Restores the undone steps of a saved session as branches of the timeline.
 *
 * The journal has the steps in the order in which they were taken, and whether each was undone. It
 * doesn't have how many steps were undone before the next one. A step that was not undone follows
 * the last such step before it. For an undone step, the nearest earlier step is used from which it
 * has the recorded outcome.
 */

#define MAX_STEPS 1000
/* limit for the number of shards times the number of steps that are simulated */
#define MAX_WORK 10000000u

struct tree_builder {
	const struct saved_session *e;
	step_list steps;         /* [step of the journal] */
	VEC(uint32_t) path;      /* the steps from the start to the last one that was added */
	struct state *state;     /* state after the first `taken` steps of the path */
	size_t taken;
	size_t work;             /* remaining work, in simulated steps */
	struct ui *ui;
	bool translates;         /* see session/old_replace.h */
	struct arena *arena;     /* of the steps */
};

static void spend(struct tree_builder *b, size_t work)
{
	b->work -= work < b->work ? work : b->work;
}

/* Undoes a step. If it changed members, earlier steps are taken again, which costs more work. */
static void undo(struct tree_builder *b)
{
	const struct step *last = state_step_at(b->state, state_position(b->state) - 1);

	for (uint32_t i = 0; i < last->nactions; i++)
		if (action_changes_members(&last->actions[i])) {
			spend(b, state_position(b->state));
			break;
		}
	state_undo(b->state);
}

static void go_to(struct tree_builder *b, size_t depth)
{
	for (; b->taken > depth; b->taken--)
		undo(b);
	for (; b->taken < depth; b->taken++, spend(b, 1))
		state_step(b->state, &b->steps.at[b->path.at[b->taken]], NULL);
}

/* Returns what a saved step means after `depth` steps of the path. */
static struct step step_at_depth(struct tree_builder *b, uint32_t step, size_t depth)
{
	if (!b->translates)
		return b->steps.at[step];
	go_to(b, depth);
	return old_replace_translate(b->state, &b->steps.at[step], b->arena);
}

/* Returns whether the step has its recorded outcome when it is taken after `depth` steps. */
static bool fits(struct tree_builder *b, uint32_t step, size_t depth)
{
	const struct saved_outcome *recorded = &b->e->steps[step].outcome;
	const struct step meant = step_at_depth(b, step, depth);

	go_to(b, depth);
	state_step(b->state, &meant, NULL);
	spend(b, 1);
	struct saved_outcome o = session_outcome_to_keep(b->state);
	undo(b);
	return !memcmp(o.status, recorded->status, sizeof(o.status)) &&
	       !memcmp(o.data, recorded->data, sizeof(o.data)) && o.rpo == recorded->rpo &&
	       o.rto == recorded->rto && o.stopped == recorded->stopped;
}

/* Returns how many steps of the path come before this one. */
static size_t find_depth(struct tree_builder *b, uint32_t step)
{
	size_t least = 0, depth = b->path.len;

	while (least < b->path.len && !b->e->steps[b->path.at[least]].undone)
		least++;
	if (!b->e->steps[step].undone)
		return least;
	while (depth > least && b->work && !fits(b, step, depth))
		depth--;
	return depth;
}

static void add_branch(struct tree_builder *b)
{
	CLEANUP(vec_release) step_list branch = {0};

	for (size_t i = 0; i < b->path.len; i++)
		vec_push(&branch, b->steps.at[b->path.at[i]]);
	ui_add_branch(b->ui, branch.at, branch.len);
}

void undone_branches_add(struct ui *ui, struct engine *engine, const struct saved_session *e)
{
	const struct model *m = engine_model(engine);
	CLEANUP(arena_release) struct arena arena = {0};
	struct tree_builder b = {.e = e, .ui = ui, .work = MAX_WORK / (m->nshards + 1),
	                         .translates = old_replace_occurs_in(e), .arena = &arena};
	bool ok = e->about.nundone && e->nsteps <= MAX_STEPS;
	const char *why;

	for (size_t i = 0; i < e->nsteps && ok; i++) /* each has to be exactly one step */
		ok = actions_parse_step(m, e->steps[i].actions, &arena, &b.steps, &why) &&
		     b.steps.len == i + 1;
	if (ok) {
		b.state = state_new(engine);
		for (uint32_t i = 0; i < b.e->nsteps; i++) {
			size_t depth = find_depth(&b, i);

			if (depth < b.path.len) {
				add_branch(&b);
				go_to(&b, b.taken < depth ? b.taken : depth);
				b.path.len = depth;
			}
			b.steps.at[i] = step_at_depth(&b, i, depth);
			vec_push(&b.path, i);
		}
		add_branch(&b);
		state_free(b.state);
	}
	free_all(b.steps.at, b.path.at);
}
