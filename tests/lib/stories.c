#include "lib/stories.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "check/rule_list.h"
#include "lib/given.h"
#include "model/names.h"
#include "yaml/source.h"

/* ---- files ---- */

struct model *given_topology(const char *name)
{
	struct strbuf path = {0};
	struct source source;
	const char *why;

	sb_addf(&path, "topologies/%s.yaml", name);
	if (!source_read(&source, sb_text(&path), &why))
		fail_msg("%s: %s", sb_text(&path), why);
	struct model *m = given_model(source.text);
	source_release(&source);
	sb_release(&path);
	return m;
}

uint32_t first_shard_of(const struct model *m, const char *service)
{
	for (uint32_t i = 0; i < m->nservices; i++)
		if (!service || !strcmp(str_text(m->strings, m->services[i].name), service))
			return m->services[i].first_shard;
	fail_msg("there is no service '%s'", service);
	return NO_SHARD;
}

void play_actions(struct state *s, const char *actions)
{
	struct arena arena = {0};
	step_list steps = given_steps(engine_model(state_engine(s)), actions, &arena);

	for (size_t i = 0; i < steps.len; i++)
		state_step(s, &steps.at[i], NULL);
	vec_free(&steps);
	arena_release(&arena);
}

/* ---- stories ---- */

static void play_scenario_step(struct state *s, const char *scenario, size_t i)
{
	const struct scenario *played = scenario_named(engine_model(state_engine(s)), scenario);

	if (!played)
		fail_msg("there is no scenario '%s'", scenario);
	if (i >= played->nsteps)
		fail_msg("'%s' has only %u steps", scenario, played->nsteps);
	state_step(s, &played->steps[i], NULL);
}

static void chapter_ends(const struct step_history *story, const struct chapter *c, const struct outcome *o)
{
	struct strbuf end = {0};
	char rpo[32], rto[32];

	sb_addf(&end, "%s %s %s, %s, %s%s%s", availability_names[o->writes],
	        availability_names[o->reads], data_names[o->loss.verdict],
	        duration_text(o->loss.rpo, rpo), duration_text(o->rto, rto),
	        o->fallback ? ", fallback" : "", o->split ? ", split" : "");
	if (strcmp(sb_text(&end), c->end))
		fail_msg("%s: after %s%s%s it is '%s', not '%s'", story->name, c->actions ? c->actions : story->scenario,
		         c->service ? ", of " : "", c->service ? c->service : "", sb_text(&end), c->end);
	sb_release(&end);
}

static void leader_is(const struct step_history *story, const struct chapter *c, const struct model *m, uint32_t shard,
                      uint16_t leader)
{
	const char *name = c->leader ? place_name(m, shard_places(m, shard)[leader]) : NULL;

	if (name && strcmp(name, c->leader))
		fail_msg("%s: '%s' leads, not '%s'", story->name, name, c->leader);
}

static void play(const struct step_history *story, struct state *s, const struct model *m)
{
	size_t step = 0;

	for (size_t i = 0; i < MAX_CHAPTERS && story->chapters[i].end; i++) {
		const struct chapter *c = &story->chapters[i];
		uint32_t shard = first_shard_of(m, c->service ? c->service : story->service);

		if (c->actions)
			play_actions(s, c->actions);
		else
			play_scenario_step(s, story->scenario, step++);
		chapter_ends(story, c, state_outcome(s, shard));
		leader_is(story, c, m, shard, state_outcome(s, shard)->leader);
	}
}

void step_history_goes_as_told(void **state)
{
	const struct step_history *story = *state;

	struct model *m = story->yaml ? given_model(story->yaml) : given_topology(story->file);
	struct engine *e = engine_new(m);
	struct state *s = state_new(e);
	play(story, s, m);
	state_free(s);
	engine_free(e);
	model_free(m);
}

/* ---- topologies ---- */

void topology_keeps_what_it_promises(void **state)
{
	const char *name = *state;
	struct model *m = given_topology(name);
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);
	struct diag_list diags = {0};
	uint32_t requirements = 0;

	for (uint32_t i = 0; i < m->nservices; i++)
		requirements += m->services[i].nsurvive;
	assert_true(requirements > 0);
	check_model(a, CHECK_MERGED, NULL, &diags);
	for (size_t i = 0; i < diags.all.len; i++)
		if (diags.all.at[i]->severity == SEVERITY_ERROR)
			fail_msg("%s:%u: %s", name, diags.all.at[i]->pos.line, diags.all.at[i]->message);
	diag_release(&diags);
	analysis_free(a);
	engine_free(e);
	model_free(m);
}

static void play_with_effect(const char *file, struct engine *e, const struct scenario *played)
{
	struct state *s = state_new(e);

	for (uint32_t n = 0; n < played->nsteps; n++) {
		const struct step *step = &played->steps[n];
		enum effect *effects = xcalloc(step->nactions, sizeof(*effects));

		state_step(s, step, effects);
		for (uint32_t k = 0; k < step->nactions; k++)
			if (effects[k] != EFFECT_DONE)
				fail_msg("%s: '%s', step %u: %s", file, played->name, n + 1, effect_why(effects[k]));
		free(effects);
	}
	state_free(s);
}

void topology_has_scenarios_whose_every_action_does_something(void **state)
{
	const char *name = *state;
	struct model *m = given_topology(name);
	struct engine *e = engine_new(m);

	assert_true(m->nscenarios > 0);
	for (uint32_t i = 0; i < m->nscenarios; i++)
		play_with_effect(name, e, &m->scenarios[i]);
	engine_free(e);
	model_free(m);
}
