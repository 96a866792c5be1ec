#include "lib/player.h"

#include <stdlib.h>

#include "analysis/survive/survive.h"
#include "base/mem.h"
#include "engine/state/state_p.h"
#include "lib/engine_memory.h"
#include "reference/twin.h"

/* ---- the engine ---- */

struct game {
	struct engine *engine;
	struct state *state;
};

static void *engine_open(const struct model *m)
{
	struct game *g = xcalloc(1, sizeof(*g));

	g->engine = engine_new(m);
	g->state = state_new(g->engine);
	return g;
}

static void engine_close(void *game)
{
	struct game *g = game;

	state_free(g->state);
	engine_free(g->engine);
	free(g);
}

static void engine_step(void *game, const struct step *step)
{
	state_step(((struct game *)game)->state, step, NULL);
}

static bool engine_undo(void *game)
{
	return state_undo(((struct game *)game)->state);
}

static bool engine_redo(void *game)
{
	return state_redo(((struct game *)game)->state);
}

static const struct model *model_of_engine(const void *game)
{
	return engine_model(state_engine(((const struct game *)game)->state));
}

static struct outcome engine_outcome(const void *game, uint32_t shard)
{
	return *state_outcome(((const struct game *)game)->state, shard);
}

static struct shard_memory engine_memory(const void *game, uint32_t shard)
{
	const struct state *s = ((const struct game *)game)->state;

	return memory_of_engine(state_after(s->engine, s->at[shard]));
}

static uint32_t engine_side(const void *game, uint32_t shard, uint32_t replica)
{
	const struct game *g = game;
	struct shard_why why = {.replicas = xcalloc(shard_size(model_of_engine(game), shard), sizeof(*why.replicas))};
	uint32_t side;

	state_why(g->state, shard, &why);
	side = why.replicas[replica].side;
	free(why.replicas);
	return side;
}

static const struct lost_replica *engine_lost(const void *game, uint32_t *ret_n)
{
	const struct repair_result *r = state_repair_result(((const struct game *)game)->state);

	*ret_n = r ? r->nreplicas : 0;
	return r ? r->replicas : NULL;
}

static double engine_used(const void *game, domain_id d)
{
	return state_fullness(((const struct game *)game)->state, d).now;
}

static const char *engine_wrong(const void *game)
{
	const struct game *g = game;
	const char *wrong = state_check(g->state);

	for (uint32_t shard = 0; !wrong && shard < g->state->model->nshards; shard++)
		wrong = step_check(transition_eval(state_engine(g->state), g->state->at[shard]));
	return wrong ? wrong : engine_check(state_engine(g->state));
}

static int32_t engine_tolerance(const struct model *m, uint32_t service, enum target target, unsigned level)
{
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);
	struct tolerance t;

	analysis_tolerance(a, service, &t);
	analysis_free(a);
	engine_free(e);
	return t.at[target][level];
}

/* ---- the twin ---- */

static void *start_twin(const struct model *m)
{
	return twin_new(m);
}

static void stop_twin(void *game)
{
	twin_free(game);
}

static void step_twin(void *game, const struct step *step)
{
	twin_step(game, step);
}

static bool undo_twin(void *game)
{
	return twin_undo(game);
}

static bool redo_twin(void *game)
{
	return twin_redo(game);
}

static const struct model *model_of_twin(const void *game)
{
	return twin_model(game);
}

static struct outcome outcome_of_twin(const void *game, uint32_t shard)
{
	return twin_outcome(game, shard);
}

static struct shard_memory memory_of_twin(const void *game, uint32_t shard)
{
	return twin_memory(game, shard);
}

static uint32_t side_by_twin(const void *game, uint32_t shard, uint32_t replica)
{
	return twin_side(game, shard, replica);
}

static const struct lost_replica *lost_by_twin(const void *game, uint32_t *ret_n)
{
	return twin_lost_replicas(game, ret_n);
}

static double used_by_twin(const void *game, domain_id d)
{
	return (double)twin_used(game, d);
}

static const char *twin_wrong(const void *game)
{
	(void)game; /* the twin caches nothing */
	return NULL;
}

const struct player players[PLAYERS] = {
	[ENGINE] =
		{
			"engine",
			engine_open,
			engine_step,
			engine_undo,
			engine_redo,
			model_of_engine,
			engine_outcome,
			engine_memory,
			engine_side,
			engine_lost,
			engine_used,
			engine_tolerance,
			engine_wrong,
			engine_close,
		},
	[TWIN] =
		{
			"twin",
			start_twin,
			step_twin,
			undo_twin,
			redo_twin,
			model_of_twin,
			outcome_of_twin,
			memory_of_twin,
			side_by_twin,
			lost_by_twin,
			used_by_twin,
			twin_tolerance,
			twin_wrong,
			stop_twin,
		},
};
