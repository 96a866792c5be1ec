/* Tests the settings that the built-in systems assume: each is a parameter that changes answers. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <string.h>

#include "base/mem.h"
#include "engine/state.h"
#include "lib/given.h"
#include "lib/stories.h"
#include "model/assumed_setting.h"
#include "model/unknowns.h"
#include "systems/catalog.h"

/* ---- placements and stories ---- */

static const char *const placements[] = {
	"faultline: 1\nlevels: [rack, node]\ntopology: {r1: [a], r2: [b], r3: [c], r4: [d], r5: [e]}\n"
	"services:\n  db: {replicas: [a, b, c]",
	"faultline: 1\nlevels: [rack, node]\ntopology: {r1: [a], r2: [b], r3: [c], r4: [d], r5: [e]}\n"
	"services:\n  db: {replicas: [a, b]",
	"faultline: 1\nlevels: [rack, node]\ntopology: {r1: [a], r2: [b], r3: [c], r4: [d], r5: [e]}\n"
	"services:\n  db: {replicas: [a, b, c, d, e]",
	"faultline: 1\nlevels: [dc, node]\ntopology: {r1: [a, b], r2: [c, d], r3: [e]}\n"
	"services:\n  db: {replicas: [a, b, c, d, e]",
	"faultline: 1\nlevels: [dc, node]\ntopology: {r1: [a, b], r2: [c, d], r3: [e]}\n"
	"services:\n  db: {replicas: [a, b, c, d]",
	"faultline: 1\nlevels: [rack, node]\ntopology: {r1: [a], r2: [b], r3: [c], r4: [d], r5: [e]}\n"
	"services:\n  db: {shards: {x: [a, b, c], y: [c, d, e]}",
	"faultline: 1\nlevels: [rack, node]\ntopology: {r1: [a, d, g], r2: [b, e, h], r3: [c, f, i]}\n"
	"services:\n  db: {shards: {x: [a, b, c], y: [d, e, f], z: [g, h, i]}",
	"faultline: 1\nlevels: [rack, node]\n"
	"topology: {r1: [a, f, k], r2: [b, g, l], r3: [c, h, m], r4: [d, i, n], r5: [e, j, o], r6: [p, q, r]}\n"
	"services:\n  db: {shards: {x: [a, b, c, d, e, p], y: [f, g, h, i, j, q], z: [k, l, m, n, o, r]}",
	"faultline: 1\nlevels: [node]\ntopology: [a, b, c, d, e]\n"
	"services:\n  store: {system: etcd, replicas: [a]}\n  db: {replicas: [b, c, d], needs: [store]",
};

/* What a placement needs, so that a setting matters. */
static const struct { const char *system, *setting, *with; } companions[] = {
	{"cloudnative-pg", "failoverQuorum", ", number: 1"}, {"cloudnative-pg", "synchronous_commit", ", number: 1"},
	{"cloudnative-pg", "dataDurability", ", number: 1"}, {"minio", "optimize", ", parity: 1"},
};

static const char *companion_of(const char *system, const char *name)
{
	for (size_t i = 0; i < COUNT_OF(companions); i++)
		if (!strcmp(companions[i].system, system) && !strcmp(companions[i].setting, name))
			return companions[i].with;
	return "";
}

static const char *const stories[] = {
	"kill a", "kill b", "kill a b", "kill b then kill a", "kill a then kill b then heal b", "kill a b c d e",
	"kill a b c d e then heal a b c d e", "kill b then heal b then kill a", "isolate a", "cut a b", "isolate a then join a", "kill a then repair then kill b",
	"kill b then repair then kill c", "kill a b c then heal a", "drain a then kill b", "drain a", "kill a then heal a",
	"kill a then kill b then kill c", "kill b then kill c then kill a then heal b",
	"kill a then repair then kill b c", "replace a b", "kill a b then replace a b",
};

/* ---- comparison ---- */

/* Returns whether the second one is worse in any respect. */
static bool is_worse(const struct outcome *a, const struct outcome *b)
{
	return b->writes > a->writes || b->reads > a->reads || b->loss.verdict > a->loss.verdict ||
	       (b->split && !a->split) ||
	       (b->loss.rpo != a->loss.rpo && duration_max(a->loss.rpo, b->loss.rpo) == b->loss.rpo) ||
	       (b->rto != a->rto && duration_max(a->rto, b->rto) == b->rto);
}

static bool differs_after(const char *before, const char *after, const char *story)
{
	struct model *a = given_model(before), *b = given_model(after);
	struct engine *ea = engine_new(a), *eb = engine_new(b);
	struct state *sa = state_new(ea), *sb = state_new(eb);

	play_actions(sa, story);
	play_actions(sb, story);
	const uint32_t db = a->services[model_count_own_services(a) - 1].first_shard;
	bool worse = is_worse(state_outcome(sa, db), state_outcome(sb, db)) ||
	             is_worse(state_outcome(sb, db), state_outcome(sa, db));
	state_free(sa);
	state_free(sb);
	engine_free(ea);
	engine_free(eb);
	model_free(a);
	model_free(b);
	return worse;
}

static bool changes_an_answer(const char *system, const char *name, const char *value)
{
	for (size_t i = 0; i < COUNT_OF(placements); i++) {
		CLEANUP(sb_release) struct strbuf before = {0}, after = {0};

		const char *with = companion_of(system, name);
		sb_addf(&before, "%s, system: %s%s}\n", placements[i], system, with);
		sb_addf(&after, "%s, system: %s%s, \"%s\": \"%s\"}\n", placements[i], system, with, name, value);
		struct model *a = model_or_null(sb_text(&before)), *b = model_or_null(sb_text(&after));
		bool valid = a && b;
		model_free(a);
		model_free(b);
		for (size_t k = 0; k < COUNT_OF(stories) && valid; k++)
			if (differs_after(sb_text(&before), sb_text(&after), stories[k]))
				return true;
	}
	return false;
}

/* Returns a placement with the system, or NULL if it needs other levels or more members. */
static struct model *placement_of(const char *system)
{
	struct model *m = NULL;

	for (size_t i = 0; i < COUNT_OF(placements) && !m; i++) {
		CLEANUP(sb_release) struct strbuf yaml = {0};

		sb_addf(&yaml, "%s, system: %s}\n", placements[i], system);
		m = model_or_null(sb_text(&yaml));
	}
	return m;
}

/* A few settings have no other value, because the program can't model it. */
static void each_setting__changes_an_answer(void **state)
{
	uint32_t settings = 0, tried = 0, failed = 0;

	(void)state;
	for (const struct embedded *b = builtin_systems; b->name; b++) {
		struct model *m = placement_of(b->name);

		for (uint32_t i = 0; m && i < m->nunknowns; i++) {
			const struct assumed_setting *a = unknown_value(&m->unknowns[i])->setting;

			settings += a != NULL;
			if (!a || !a->other)
				continue;
			tried++;
			if (changes_an_answer(b->name, a->names[0], a->other))
				continue;
			print_error("%s: '%s: %s' changes nothing\n", b->name, a->names[0], a->other);
			failed++;
		}
		model_free(m);
	}
	assert_int_equal(failed, 0);
	assert_true(settings > 120);
	assert_true(tried > settings * 8 / 10);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_setting__changes_an_answer),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
