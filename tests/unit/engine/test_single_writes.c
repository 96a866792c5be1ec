/*
 * Checks what the engine says about data against single writes: see reference/writes.h.
 *
 * 1. "Safe" means that every acknowledged write is on replicas that are up, or were shut down cleanly.
 * 2. A bound in seconds holds only if no older write is missing.
 * 3. A loss is permanent exactly if bringing everything back doesn't undo it.
 *
 * FAULTLINE_STEPS sets the length up to which all sequences are explored. `make single-writes` uses 5.
 * FAULTLINE_SYSTEM selects the behaviors whose YAML contains a text.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/table.h"
#include "engine/evaluate.h"
#include "lib/behaviors.h"
#include "lib/randoms.h"
#include "lib/shard_view.h"
#include "model/service.h"

#define MAX_STEPS 12u

/* A state, with the steps that lead to it. */
struct path {
	uint8_t steps[MAX_STEPS];
	uint32_t nsteps;
	struct writes writes;
};

struct explorer {
	const struct behavior *behavior;
	struct engine *engine;
	struct state *state;
	struct arena arena;
	step_list steps; /* to choose from */
	struct table visited;
	struct writes at_start;
	const char *mistake; /* the first one, or NULL */
};

/* ---- the steps to choose from ---- */

/* X and Y in the pattern stand for the two nodes. */
static void add_step(struct explorer *x, const char *pattern, uint32_t first, uint32_t second)
{
	char *text = arena_copy(&x->arena, pattern, strlen(pattern) + 1);
	const char *why = NULL;

	for (char *c = text; *c; c++)
		if (*c == 'X' || *c == 'Y')
			*c = (char)('a' + (*c == 'X' ? first : second));
	if (!actions_parse_text(x->behavior->model, text, &x->arena, &x->steps, &why))
		fail_msg("%s: %s", text, why);
}

static void add_steps(struct explorer *x, const char *const *patterns)
{
	const uint32_t n = shard_size(x->behavior->model, 0);

	for (; *patterns; patterns++)
		for (uint32_t i = 0; i < (strchr(*patterns, 'X') ? n : 1); i++) {
			if (!strchr(*patterns, 'Y'))
				add_step(x, *patterns, i, i);
			for (uint32_t j = i + 1; j < n && strchr(*patterns, 'Y'); j++)
				add_step(x, *patterns, i, j);
		}
}

static const char *const basic_steps[] = {
	"kill X", "drain X", "heal X", "kill X and replace X", "kill X and heal X", "isolate X", "join X",
	"kill X Y", "heal", "accept s", "restore s", NULL,
};
static const char *const coordinator_steps[] = {"kill z", "heal z", NULL};
static const char *const further_steps[] = {
	"cut X Y", "join X Y", "drain X Y", "heal X Y", "kill X and heal Y", "heal X and kill Y",
	"drain X and kill Y", "stop s X", "kill a b c", "heal", "accept s", NULL,
};

/* ---- the rules ---- */

static bool covers(duration bound, duration missing)
{
	return duration_max(bound, missing) == bound;
}

static duration missing_writes(const struct writes *w, const struct shard_view *view, unsigned verdict)
{
	const holder_set unused = verdict < DATA_BACKUP ? view->backups : 0;
	const duration missing = writes_missing_on(w, view, ~view->killed & ~unused);

	/* shorter losses lie within the time since the backup */
	if (verdict == DATA_BACKUP && missing != DURATION_NONE && !covers(view->sem->backup_interval, missing))
		return view->sem->backup_interval;
	return missing;
}

static void expect(struct explorer *x, bool holds, const char *mistake)
{
	if (!holds && !x->mistake)
		x->mistake = mistake;
}

/* Takes a step, and checks rules 1 and 2. */
static void take_step(struct explorer *x, const struct step *step, struct writes *w)
{
	struct shard_view view;

	state_step(x->state, step, NULL);
	shard_view_read(x->state, &view);
	writes_follow_step(w, &view);
	const struct outcome *o = state_outcome(x->state, 0);
	const duration missing = missing_writes(w, &view, o->data);

	expect(x, o->data != DATA_SAFE || !missing, "safe, but writes are missing");
	expect(x, covers(o->rpo, missing), "older writes are missing");
	writes_pass_time(w, &view);
}

static void bring_everything_back(struct explorer *x, struct writes *w)
{
	size_t ncuts;
	const struct cut *cuts = state_cuts(x->state, &ncuts);
	struct action actions[MAX_STEPS + 1];

	for (size_t i = 0; i < ncuts; i++)
		actions[i] = action_on(VERB_JOIN, cuts[i].place, cuts[i].other);
	actions[ncuts] = action_on(VERB_HEAL, NO_PLACE, NO_PLACE);
	take_step(x, &(struct step){actions, (uint32_t)ncuts + 1}, w);
}

/* Rule 3. The return is checked against the writes like any other step. */
static void check_permanence(struct explorer *x, const struct writes *w)
{
	const struct outcome now = *state_outcome(x->state, 0);
	struct writes copy = *w;

	if (now.data == DATA_SAFE)
		return;
	bring_everything_back(x, &copy);
	const struct outcome *back = state_outcome(x->state, 0);

	expect(x, now.final_data != DATA_SAFE || back->data == DATA_SAFE, "not called permanent, but it stays");
	expect(x, now.final_data == DATA_SAFE || back->data != DATA_SAFE, "called permanent, but it is undone");
	expect(x, now.final_rpo == now.rpo || covers(now.final_rpo, back->rpo), "more stays lost than it said");
	state_undo(x->state);
}

/* ---- sequences ---- */

static void explorer_begin(struct explorer *x, const struct behavior *b)
{
	struct shard_view view;

	*x = (struct explorer){.behavior = b, .engine = engine_new_without_risk(b->model)};
	x->state = state_new(x->engine);
	add_steps(x, basic_steps);
	if (b->model->services->nneeds)
		add_steps(x, coordinator_steps);
	shard_view_read(x->state, &view);
	writes_pass_time(&x->at_start, &view);
}

static void explorer_release(struct explorer *x)
{
	state_free(x->state);
	engine_free(x->engine);
	vec_free(&x->steps);
	arena_release(&x->arena);
	table_release(&x->visited);
}

static void go_to(struct explorer *x, const struct path *path)
{
	while (state_undo(x->state))
		;
	for (uint32_t i = 0; i < path->nsteps; i++)
		state_step(x->state, &x->steps.at[path->steps[i]], NULL);
}

static bool is_first_visit(struct explorer *x, const struct writes *w)
{
	const uint32_t next = (uint32_t)x->visited.len;
	const uint64_t known = hash_pair(shard_view_state_number(x->state), state_count_marks(x->state, MARK_KILLED));
	uint64_t hash = hash_bytes(w, sizeof(*w)) ^ hash_mix(known);
	size_t ncuts;
	const struct cut *cuts = state_cuts(x->state, &ncuts);

	ARRAY_EACH(cut, cuts, ncuts)
		hash += hash_bytes(cut, sizeof(*cut));
	return table_find_or_add(&x->visited, hash, next) == next;
}

/* Returns the first mistake along the steps of a path, or NULL. */
static const char *play(struct explorer *x, const struct path *path)
{
	struct writes w = x->at_start;

	x->mistake = NULL;
	go_to(x, &(struct path){0});
	for (uint32_t i = 0; i < path->nsteps; i++) {
		take_step(x, &x->steps.at[path->steps[i]], &w);
		check_permanence(x, &w);
	}
	return x->mistake;
}

static void drop_needless_steps(struct explorer *x, struct path *path)
{
	for (uint32_t i = 0; i < path->nsteps;) {
		struct path shorter = *path;

		shorter.nsteps--;
		memmove(shorter.steps + i, shorter.steps + i + 1, shorter.nsteps - i);
		if (play(x, &shorter)) {
			*path = shorter;
			i = 0;
		} else {
			i++;
		}
	}
}

/* The mistake is after the last step, or when everything comes back after it. */
static void report_mistake(struct explorer *x, struct path path)
{
	CLEANUP(sb_release) struct strbuf steps = {0};

	drop_needless_steps(x, &path);
	for (uint32_t i = 0; i < path.nsteps; i++) {
		sb_add(&steps, i ? " then " : "");
		sb_add_step(&steps, x->behavior->model, &x->steps.at[path.steps[i]]);
	}
	const char *mistake = play(x, &path);

	assert_non_null(mistake);
	print_message("%s: %s: %s\n", mistake, x->behavior->service, sb_text(&steps));
}

/* Breadth first, so that each state is reached by its shortest sequence, and explored once. */
static void explore_all(struct explorer *x, uint32_t nsteps)
{
	CLEANUP(vec_release) VEC(struct path) queue = {0};

	vec_push(&queue, (struct path){.writes = x->at_start});
	for (size_t at = 0; at < queue.len; at++) {
		go_to(x, &queue.at[at]);
		for (size_t i = 0; i < x->steps.len; i++) {
			struct path next = queue.at[at];

			next.steps[next.nsteps++] = (uint8_t)i;
			take_step(x, &x->steps.at[i], &next.writes);
			const bool is_new = is_first_visit(x, &next.writes);

			if (is_new)
				check_permanence(x, &next.writes);
			if (x->mistake) {
				report_mistake(x, next);
				return;
			}
			if (is_new && next.nsteps < nsteps)
				vec_push(&queue, next);
			state_undo(x->state);
		}
	}
}

static void explore_at_random(struct explorer *x, uint32_t nsequences)
{
	struct rng rng = rng_seeded(hash_text(first_seed(1), x->behavior->service));

	add_steps(x, further_steps);
	for (uint32_t sequence = 0; sequence < nsequences && !x->mistake; sequence++) {
		struct path path = {0};

		while (path.nsteps < MAX_STEPS)
			path.steps[path.nsteps++] = (uint8_t)rng_below(&rng, (uint32_t)x->steps.len);
		if (play(x, &path))
			report_mistake(x, path);
	}
}

static void check_behaviors(uint32_t nreplicas, uint32_t nsteps)
{
	behavior_list behaviors = behaviors_with_replicas(nreplicas);
	const size_t nbehaviors = behaviors.len;
	const char *only = getenv("FAULTLINE_SYSTEM");
	size_t nfailed = 0, nstates = 0;

	for (size_t i = 0; i < nbehaviors; i++) {
		struct explorer x;

		if (!is_sampled(i) || (only && !strstr(behaviors.at[i].service, only)))
			continue;
		explorer_begin(&x, &behaviors.at[i]);
		explore_all(&x, MIN(nsteps, MAX_STEPS));
		explore_at_random(&x, random_cases(50));
		nfailed += x.mistake != NULL;
		nstates += x.visited.len;
		explorer_release(&x);
	}
	behaviors_release(&behaviors);
	print_message("%zu behaviors, %zu states within %u steps\n", nbehaviors, nstates, nsteps);
	assert_true(nbehaviors > 100);
	assert_int_equal(nfailed, 0);
}

static uint32_t steps_to_explore(uint32_t usual)
{
	const char *text = getenv("FAULTLINE_STEPS");

	return text ? (uint32_t)strtoul(text, NULL, 10) : usual;
}

static void two_replicas__lose_no_more_than_the_engine_says(void **state)
{
	(void)state;
	check_behaviors(2, steps_to_explore(4));
}

static void three_replicas__lose_no_more_than_the_engine_says(void **state)
{
	(void)state;
	check_behaviors(3, steps_to_explore(2));
}

static void five_replicas__lose_no_more_than_the_engine_says(void **state)
{
	(void)state;
	check_behaviors(5, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(two_replicas__lose_no_more_than_the_engine_says),
		cmocka_unit_test(three_replicas__lose_no_more_than_the_engine_says),
		cmocka_unit_test(five_replicas__lose_no_more_than_the_engine_says),
	};

	cmocka_set_test_filter(getenv("FAULTLINE_TEST"));
	return cmocka_run_group_tests(tests, NULL, NULL);
}
