/* themes - random histories of one small shard: see themes.h */
#include "lib/themes.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lib/duel.h"
#include "lib/given.h"
#include "lib/shrink.h"
#include "lib/trial.h"

enum { NODES = 6, MAX_CUTS = 3, HISTORIES_A_MODEL = 5 };
enum { ALL_MODELS = 600, FEWEST_MODELS = 150 };

struct alternative {
	char text[128];
};

static struct alternative draw(const char *alternatives, struct rng *r)
{
	struct alternative drawn;
	uint32_t n = 1;

	for (const char *c = alternatives; *c; c++)
		n += *c == '|';
	for (uint32_t skipped = rng_below(r, n); skipped; skipped--)
		alternatives = strchr(alternatives, '|') + 1;
	snprintf(drawn.text, sizeof(drawn.text), "%.*s", (int)strcspn(alternatives, "|"), alternatives);
	return drawn;
}

/* ---- models ---- */

/* A model of a theme. */
struct variation {
	const struct theme *theme;
	uint64_t seed;
	struct rng rng;
	struct strbuf yaml;
	struct model *model;    /* NULL if the loader refuses this combination of settings */
	char nodes[16];         /* the name of the node of each replica */
	const char *dependency; /* the nodes of `dep`, or NULL without it */
};

static const char head[] =
	"faultline: 1\nlevels: [zone, node]\n"
	"topology: {z1: [a, b, p], z2: [c, d, q], z3: [e, f, r], z4: [x]}\n"
	"x-times: &times {elect: 1s, detect: 2s, promote: 4s, reroute: 8s, operator: 1000s,\n"
	"                 restore: 4000s, lag: 300ms, every: 6h}\n"
	"services:\n  s:\n    <<: *times\n";

static void add_key(struct variation *v, const char *key)
{
	const int len = (int)strcspn(key, ":");
	const struct alternative value = draw(key + len + strlen(": "), &v->rng);

	if (*value.text)
		sb_addf(&v->yaml, "    %.*s: %s\n", len, key, value.text);
}

static void add_replicas(struct variation *v)
{
	struct rng *r = &v->rng;
	const uint32_t n = (uint32_t)strtoul(draw(v->theme->sizes, r).text, NULL, 10);
	const uint32_t voter = rng_percent(r, 75) ? 0 : rng_below(r, n);

	sb_add(&v->yaml, "    replicas:\n");
	for (uint32_t i = 0; i < n; i++) {
		char node;

		do
			node = (char)('a' + rng_below(r, NODES));
		while (i < NODES && strchr(v->nodes, node));
		v->nodes[i] = node;
		sb_addf(&v->yaml, "      - {at: %c, role: %s}\n", node,
		        i == voter ? "voter" : draw(v->theme->roles, r).text);
	}
}

/* A dependency within each zone needs a replica there. */
static void add_dependency(struct variation *v)
{
	if (strstr(sb_text(&v->yaml), "in: zone")) {
		sb_add(&v->yaml, "  dep: {write: any, read: any, leader: none, replicas: [p, q, r, x]}\n");
		v->dependency = "pqr";
	} else {
		sb_add(&v->yaml, "  dep: {replicas: [x]}\n");
		v->dependency = "x";
	}
}

/* For `failover: shard`: most members are also the leaders and standbys of another service. */
static void add_own_shards(struct variation *v, const struct model *m)
{
	const uint32_t n = shard_size(m, 0);
	uint32_t shard_of[sizeof(v->nodes)];

	for (uint32_t i = 0; i < n; i++)
		shard_of[i] = shard_roles(m, 0)[i] == ROLE_VOTER ? i : rng_below(&v->rng, n);
	sb_add(&v->yaml, "  user:\n    write: any\n    needs: {s: freeze}\n    shards:\n");
	for (uint32_t voter = 0; voter < n; voter++) {
		if (shard_roles(m, 0)[voter] != ROLE_VOTER || (voter && rng_percent(&v->rng, 15)))
			continue;
		sb_addf(&v->yaml, "      g%u: [%c", voter, v->nodes[voter]);
		for (uint32_t i = n; i-- > 0;)
			if (i != voter && shard_of[i] == voter)
				sb_addf(&v->yaml, ", {at: %c, role: standby}", v->nodes[i]);
		sb_add(&v->yaml, "]\n");
	}
}

static struct variation draw_variation(const struct theme *theme, uint64_t seed)
{
	struct variation v = {.theme = theme, .seed = seed, .rng = rng_seeded(seed)};

	sb_add(&v.yaml, head);
	for (size_t i = 0; i < THEME_KEYS && theme->keys[i]; i++)
		add_key(&v, theme->keys[i]);
	add_replicas(&v);
	if (strstr(sb_text(&v.yaml), " needs:"))
		add_dependency(&v);
	v.model = model_or_null(sb_text(&v.yaml));
	if (v.model && shard_semantics(v.model, 0)->failover == FAILOVER_SHARD) {
		add_own_shards(&v, v.model);
		model_free(v.model);
		v.model = model_or_null(sb_text(&v.yaml));
	}
	return v;
}

static void variation_release(struct variation *v)
{
	model_free(v->model);
	sb_release(&v->yaml);
}

/* A small percentage would meet too few of the rules, so it has a minimum. */
static uint32_t count_models(void)
{
	const char *cases = getenv("FAULTLINE_CASES");
	const uint32_t models = random_cases(ALL_MODELS);

	return cases && strchr(cases, '%') ? MAX(models, FEWEST_MODELS) : models;
}

/* ---- histories ---- */

/* What the actions so far have done, so that most of the later ones have an effect. */
struct history {
	const struct variation *v;
	struct rng *r;
	bool is_down[UINT8_MAX]; /* by the name of a node */
	struct alternative cuts[MAX_CUTS];
	uint32_t ncuts;
};

static char any_node(struct history *h)
{
	if (rng_percent(h->r, 2))
		return (char)('a' + rng_below(h->r, NODES));
	return h->v->nodes[rng_below(h->r, (uint32_t)strlen(h->v->nodes))];
}

/* Prefers a node that is down, or one that is up. */
static char likely_node(struct history *h, bool is_down)
{
	char node = any_node(h);

	for (int tries = 0; tries < 4 && h->is_down[(int)node] != is_down; tries++)
		node = any_node(h);
	return node;
}

/* Appends one node, two, or all with a replica. `was_down` is the state that suits the verb. */
static void add_nodes(struct strbuf *sb, struct history *h, bool was_down, bool is_down)
{
	const bool takes_all = rng_percent(h->r, 10);
	const size_t n = takes_all ? strlen(h->v->nodes) : 1u + rng_percent(h->r, 25);

	for (size_t i = 0; i < n; i++) {
		const char node = takes_all ? h->v->nodes[i] : likely_node(h, was_down);

		sb_addf(sb, " %c", node);
		h->is_down[(int)node] = is_down;
	}
}

static void add_reboot(struct strbuf *sb, struct history *h)
{
	CLEANUP(sb_release) struct strbuf nodes = {0};

	add_nodes(&nodes, h, false, false);
	sb_addf(sb, "kill%s and heal%s", sb_text(&nodes), sb_text(&nodes));
}

static void add_join(struct strbuf *sb, struct history *h)
{
	struct alternative *cut = &h->cuts[rng_below(h->r, h->ncuts)];

	sb_addf(sb, "join %s", cut->text);
	*cut = h->cuts[--h->ncuts];
}

static void add_isolation(struct strbuf *sb, struct history *h)
{
	struct alternative *cut = &h->cuts[h->ncuts++];
	const char node = any_node(h);

	if (rng_percent(h->r, 35))
		snprintf(cut->text, sizeof(cut->text), "z%d", 1 + (node - 'a') / 2);
	else
		snprintf(cut->text, sizeof(cut->text), "%c", node);
	sb_addf(sb, "isolate %s", cut->text);
}

static void add_cut(struct strbuf *sb, struct history *h)
{
	struct alternative *cut = &h->cuts[h->ncuts++];
	const char one = any_node(h), other = any_node(h);

	snprintf(cut->text, sizeof(cut->text), "%c %c", one, other == one ? 'x' : other);
	sb_addf(sb, "cut %s", cut->text);
}

/* Does the opposite if there is nothing to join, or if there are enough cuts. */
static void add_network_change(struct strbuf *sb, struct history *h, const char *verb)
{
	if (h->ncuts == MAX_CUTS || (h->ncuts && !strcmp(verb, "join")))
		add_join(sb, h);
	else if (!strcmp(verb, "cut"))
		add_cut(sb, h);
	else
		add_isolation(sb, h);
}

static void add_flip(struct strbuf *sb, struct history *h)
{
	const char node = h->v->dependency[rng_below(h->r, (uint32_t)strlen(h->v->dependency))];
	bool *is_down = &h->is_down[(int)node];

	sb_addf(sb, "%s %c", *is_down ? "heal" : "drain", node);
	*is_down = !*is_down;
}

static void add_new_member(struct strbuf *sb, struct history *h)
{
	const struct alternative role = draw(h->v->theme->roles, h->r);

	sb_addf(sb, "add s %c %.*s", 'a' + rng_below(h->r, NODES), (int)strcspn(role.text, ","),
	        role.text);
}

static void add_marks(struct strbuf *sb, struct history *h, const char *verb)
{
	const bool stops = strstr("kill drain", verb);

	sb_add(sb, verb);
	add_nodes(sb, h, !stops, stops);
}

static void add_stop(struct strbuf *sb, struct history *h)
{
	const char node = likely_node(h, false);

	sb_addf(sb, "stop s %c", node);
	h->is_down[(int)node] = true;
}

static void add_action(struct strbuf *sb, struct history *h, const char *verb)
{
	if (strstr("kill drain heal replace", verb))
		add_marks(sb, h, verb);
	else if (strstr("cut isolate join", verb))
		add_network_change(sb, h, verb);
	else if (strstr("accept restore", verb))
		sb_addf(sb, "%s s", verb);
	else if (!strcmp(verb, "reboot"))
		add_reboot(sb, h);
	else if (!strcmp(verb, "flip"))
		add_flip(sb, h);
	else if (!strcmp(verb, "stop"))
		add_stop(sb, h);
	else if (!strcmp(verb, "add"))
		add_new_member(sb, h);
	else if (!strcmp(verb, "remove"))
		sb_addf(sb, "remove s %c", any_node(h));
	else
		sb_add(sb, verb);
}

static bool has_node_down(const struct history *h)
{
	for (const char *node = h->v->nodes; *node; node++)
		if (h->is_down[(int)*node])
			return true;
	return false;
}

static bool can_have_effect(const struct history *h, const char *verb, bool is_first)
{
	if (!strcmp(verb, "flip"))
		return h->v->dependency;
	if (!strcmp(verb, "heal"))
		return has_node_down(h);
	return !is_first || !strstr("accept restore repair", verb);
}

static struct alternative draw_verb(struct history *h, bool is_first)
{
	for (;;) {
		const struct alternative verb = draw(h->v->theme->verbs, h->r);

		if (can_have_effect(h, verb.text, is_first))
			return verb;
	}
}

static void sb_add_history(struct strbuf *sb, struct variation *v)
{
	struct history h = {.v = v, .r = &v->rng};

	for (uint32_t i = 0, n = 4 + rng_below(h.r, 7); i < n; i++) {
		if (i)
			sb_add(sb, rng_percent(h.r, 25) ? " and " : " then ");
		add_action(sb, &h, draw_verb(&h, i == 0).text);
	}
}

/* ---- duels ---- */

struct failure {
	struct strbuf yaml, difference;
};

static bool differs_in(const struct model *m, const step_list *steps, struct strbuf *difference)
{
	struct duel *duel = duel_open(m, difference);
	const bool agrees = duel_agrees_from_start(duel, steps);

	duel_close(duel);
	return !agrees;
}

static bool still_differs(const struct plan *unused, const char *actions, void *context)
{
	struct failure *f = context;
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) step_list steps = {0};
	struct model *m = model_or_null(sb_text(&f->yaml));
	const char *why;

	(void)unused;
	sb_clear(&f->difference);
	const bool differs = m && actions_parse_text(m, actions, &arena, &steps, &why) &&
	                     differs_in(m, &steps, &f->difference);

	model_free(m);
	return differs;
}

/* Removes each key and replica that the difference doesn't depend on. */
static void shrink_model(struct failure *f, const char *actions)
{
	for (size_t at = strlen(head); at < f->yaml.len;) {
		CLEANUP(sb_release) struct strbuf whole = f->yaml;
		const char *line = sb_text(&whole) + at, *next = strchr(line, '\n') + 1;

		f->yaml = (struct strbuf){0};
		sb_addf(&f->yaml, "%.*s%s", (int)at, sb_text(&whole), next);
		if (still_differs(NULL, actions, f))
			continue;
		sb_clear(&f->yaml);
		sb_add(&f->yaml, sb_text(&whole));
		at += (size_t)(next - line);
	}
}

static void shrink_and_fail(const struct variation *v, struct strbuf *actions)
{
	struct failure f = {0};

	sb_add(&f.yaml, sb_text(&v->yaml));
	shrink_actions(actions, still_differs, &f);
	shrink_model(&f, sb_text(actions));
	shrink_actions(actions, still_differs, &f);
	(void)still_differs(NULL, sb_text(actions), &f);
	fprintf(stderr,
	        "FAULTLINE_SEED=%ju FAULTLINE_CASES=1, made smaller:\n%s\nfaultline whatif FILE %s\n%s",
	        (uintmax_t)v->seed, sb_text(&f.yaml), sb_text(actions), sb_text(&f.difference));
	sb_release(&f.yaml);
	sb_release(&f.difference);
	fail_msg("engine and twin differ");
}

static bool has_role(const struct model *m, enum role role)
{
	return memchr(shard_roles(m, 0), (int)role, shard_size(m, 0));
}

/*
 * Leaves out designs without a leader in which a member lags that has a fragment or a gap. The
 * two players count the periods of their losses differently.
 */
static bool can_be_compared(const struct model *m)
{
	const struct semantics *sem = shard_semantics(m, 0);
	const bool has_followers = has_role(m, ROLE_STANDBY) || has_role(m, ROLE_LEARNER);

	if (sem->has_leader)
		return true;
	if (sem->min_fragments > 1)
		return !has_followers && !has_role(m, ROLE_WITNESS);
	return !has_followers || sem->returns_without != WITHOUT_WRITES;
}

static void play_duels(struct variation *v)
{
	CLEANUP(sb_release) struct strbuf difference = {0};
	struct duel *duel = duel_open(v->model, &difference);

	for (int i = 0; i < HISTORIES_A_MODEL; i++) {
		CLEANUP(sb_release) struct strbuf actions = {0};
		CLEANUP(arena_release) struct arena arena = {0};

		sb_add_history(&actions, v);
		CLEANUP(vec_release) step_list steps = given_steps(v->model, sb_text(&actions), &arena);

		if (!duel_agrees_from_start(duel, &steps))
			shrink_and_fail(v, &actions);
	}
	duel_close(duel);
}

static void play_theme(void **state)
{
	const uint32_t models = count_models();
	uint32_t played = 0;

	for (uint32_t i = 0; i < models; i++) {
		CLEANUP(variation_release)
		struct variation v = draw_variation(*state, first_seed(TRIAL_SEED) + i);

		if (!v.model || !can_be_compared(v.model))
			continue;
		play_duels(&v);
		played++;
	}
	assert_true(2 * played > models);
}

int themes_hold(const struct theme *themes, size_t nthemes)
{
	struct CMUnitTest tests[nthemes];

	for (size_t i = 0; i < nthemes; i++)
		tests[i] = (struct CMUnitTest){.name = themes[i].name,
		                               .test_func = play_theme,
		                               .initial_state = (void *)(uintptr_t)&themes[i]};
	keep_memory();
	cmocka_set_test_filter(getenv("FAULTLINE_TEST"));
	return _cmocka_run_group_tests("themes", tests, nthemes, NULL, NULL);
}

/* ---- laws ---- */

static const char *apply_law(struct state *s, theme_law *law)
{
	struct action actions[MAX_CUTS + 1] = {{VERB_HEAL, NO_PLACE, NO_PLACE, NO_SERVICE, NO_SHARD}};
	size_t ncuts;
	const struct cut *cuts = state_cuts(s, &ncuts);

	for (size_t i = 0; i < ncuts; i++)
		actions[i + 1] = (struct action){VERB_JOIN, cuts[i].place, cuts[i].other, NO_SERVICE,
		                                 NO_SHARD};
	return law(s, &(struct step){actions, (uint32_t)ncuts + 1});
}

static void check_history(struct variation *v, struct engine *e, theme_law *law)
{
	CLEANUP(sb_release) struct strbuf actions = {0};
	CLEANUP(arena_release) struct arena arena = {0};
	struct state *s = state_new(e);

	sb_add_history(&actions, v);
	CLEANUP(vec_release) step_list steps = given_steps(v->model, sb_text(&actions), &arena);

	for (size_t i = 0; i < steps.len; i++) {
		state_step(s, &steps.at[i], NULL);
		const char *wrong = apply_law(s, law);

		if (!wrong)
			continue;
		fprintf(stderr, "FAULTLINE_SEED=%ju FAULTLINE_CASES=1\n%s\nfaultline whatif FILE %s\n",
		        (uintmax_t)v->seed, sb_text(&v->yaml), sb_text(&actions));
		fail_msg("after step %zu: %s", i + 1, wrong);
	}
	state_free(s);
}

void theme_obeys(const struct theme *theme, theme_law *law)
{
	const uint32_t models = count_models();
	uint32_t played = 0;

	for (uint32_t i = 0; i < models; i++) {
		CLEANUP(variation_release)
		struct variation v = draw_variation(theme, first_seed(TRIAL_SEED) + i);

		if (!v.model)
			continue;
		struct engine *e = engine_new(v.model);

		for (int k = 0; k < HISTORIES_A_MODEL; k++)
			check_history(&v, e, law);
		engine_free(e);
		played++;
	}
	assert_true(2 * played > models);
}
