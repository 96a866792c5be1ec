/*
 * Tests how much longer writes take because of slow domains, with measurements on real clusters and
 * with worked cases.
 *
 * Each line of tests/semantics/engine/slow.jsonl is a JSON object:
 *
 *   id, truth, source  what is tested, and how it is known
 *   input, actions     a placement file and its steps
 *   expect             for each step, the members of struct service_delay for some services, with times in
 *                      milliseconds, and the lines of 'whatif' as 'text'
 *   measured           how long a write took after the last step, and before 'slow'
 *
 *	test_slow [CASES]     compares the cases of another file
 */
#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <jansson.h>

#include "analysis/latency/latency.h"
#include "lib/cases.h"
#include "lib/given.h"
#include "model/names.h"
#include "output/whatif/whatif_report.h"

static const char *cases_path = "tests/semantics/engine/slow.jsonl";

struct play {
	struct model *m;
	struct engine *engine;
	struct state *state;
	struct arena arena;
	step_list steps;
};

static void begin(struct play *p, const char *yaml, const char *actions)
{
	*p = (struct play){.m = given_model(yaml)};
	p->engine = engine_new(p->m);
	p->state = state_new(p->engine);
	p->steps = given_steps(p->m, actions, &p->arena);
}

static void end(struct play *p)
{
	state_free(p->state);
	engine_free(p->engine);
	model_free(p->m);
	vec_free(&p->steps);
	arena_release(&p->arena);
}

/* ---- worked cases ---- */

static json_t *domain_json(const struct model *m, domain_id d)
{
	return json_string(str_text(m->strings, m->domains[d].name));
}

static json_t *slower_json(const struct model *m, const struct service_delay *is)
{
	json_t *all = json_pack("{sfsfsi}", "longer", (double)is->longer / 1000, "farthest",
	                        (double)is->farthest / 1000, "shards", (int)is->shards);

	json_object_set_new(all, "why", is->why ? json_string(slower_why_names[is->why]) : json_pack("n"));
	json_object_set_new(all, "help", is->help ? json_string(slower_help_names[is->help]) : json_pack("n"));
	json_object_set_new(all, "replaced", json_string(slower_replaced_names[is->replaced]));
	if (is->why == SLOWER_NEEDS)
		json_object_set_new(all, "of", json_string(str_text(m->strings, m->services[is->needs].name)));
	else if (is->why)
		json_object_set_new(all, "of", domain_json(m, is->of));
	if (is->why == SLOWER_INSTEAD)
		json_object_set_new(all, "now", domain_json(m, is->now));
	return all;
}

/* Numbers can be whole or not. */
static int same_value(const json_t *a, const json_t *b)
{
	if (json_is_number(a) && json_is_number(b))
		return fabs(json_number_value(a) - json_number_value(b)) < 0.01;
	return json_equal(a, b);
}

static size_t compare_members(const char *name, size_t step, const json_t *got, const json_t *expected)
{
	char place[200];

	snprintf(place, sizeof(place), "%s, step %zu", name, step);
	return count_differences(place, got, expected, same_value);
}

/* Returns how many of the texts are missing from the answer of `whatif` for the first steps. */
static size_t count_missing_texts(const struct play *p, size_t nsteps, const json_t *texts)
{
	CLEANUP(free_pointer) char *answer = NULL;
	size_t len, missing = 0;
	FILE *out = open_memstream(&answer, &len);
	struct state *s = state_new(p->engine);

	whatif_text(out, s, &(struct whatif_question){.steps = p->steps.at, .nsteps = nsteps});
	fclose(out);
	state_free(s);
	for (size_t i = 0; i < json_array_size(texts); i++) {
		const char *text = json_string_value(json_array_get(texts, i));

		if (strstr(answer, text))
			continue;
		print_message("'%s' is missing from:\n%s", text, answer);
		missing++;
	}
	return missing;
}

/* Compares the last step with the real cluster. */
static size_t compare_measured(const struct worked_case *c, const struct model *m, const struct service_delay *is)
{
	const json_t *real = json_object_get(c->json, "measured");
	const char *service = json_string_value(json_object_get(real, "service"));

	if (!real)
		return 0;
	double longer = json_number_value(json_object_get(real, "median_ms")) -
	                json_number_value(json_object_get(real, "normal_ms"));
	double says = (double)is[service_named(m, service, strlen(service))].longer / 1000;
	if (fabs(longer - says) <= json_number_value(json_object_get(real, "tolerance_ms")))
		return 0;
	print_error("%s: %.0f ms longer, but %.0f ms on the real cluster\n", case_text(c, "id"), says, longer);
	return 1;
}

static size_t try_case(const struct worked_case *c)
{
	char *yaml = json_dumps(json_object_get(c->json, "input"), 0);
	struct play p;

	begin(&p, yaml, case_text(c, "actions"));
	size_t wrong = 0;

	for (size_t i = 0; i < p.steps.len; i++) {
		const json_t *expected = json_array_get(json_object_get(c->json, "expect"), i);

		state_step(p.state, &p.steps.at[i], NULL);
		struct service_delay *is = latency_find_slower_services(p.state);
		for (uint32_t v = 0; v < p.m->nservices; v++) {
			const char *name = str_text(p.m->strings, p.m->services[v].name);
			json_t *members = slower_json(p.m, &is[v]);

			wrong += compare_members(case_text(c, "id"), i + 1, members, json_object_get(expected, name));
			json_decref(members);
		}
		if (json_object_get(expected, "text"))
			wrong += count_missing_texts(&p, i + 1, json_object_get(expected, "text"));
		if (i + 1 == p.steps.len)
			wrong += compare_measured(c, p.m, is);
		free(is);
	}
	free(yaml);
	end(&p);
	return wrong;
}

static void writes_are_delayed_as_in_real_clusters(void **state)
{
	struct cases cases;
	size_t wrong = 0;

	(void)state;
	cases_load(&cases, cases_path);
	for (size_t i = 0; i < cases.len; i++)
		wrong += try_case(&cases.at[i]) > 0;
	print_message("%zu cases, %zu differ\n", cases.len, wrong);
	assert_true(cases.len >= 40);
	cases_release(&cases);
	assert_int_equal(wrong, 0);
}

/* ---- marks ---- */

static const char three[] = "faultline: 1\nlevels: [az, node]\ntopology: {a: [n1, n2], b: [n3]}\n"
	"shared: {feed: {members: [n1, n3]}, net: {members: [n2], effect: apart}}\n"
	"scenarios: {slow: [kill n1]}\nservices: {db: {replicas: [n1, n2, n3]}}\n";

/* Returns the slow domains, such as "n1 200ms, a 1s disk". */
static char *marks_text(const struct state *s, char out[200])
{
	CLEANUP(sb_release) struct strbuf sb = {0};
	size_t n;
	const struct slow_mark *slow = state_slow_marks(s, &n);

	for (size_t i = 0; i < n; i++) {
		sb_add(&sb, i ? ", " : "");
		sb_add_short(&sb, engine_model(state_engine(s)), slow[i].place);
		sb_addc(&sb, ' ');
		sb_add_slow_time(&sb, slow[i].late_ms, slow[i].disk);
	}
	return strcpy(out, sb_text(&sb));
}

static void assert_marks(const struct state *s, const char *expected)
{
	char marks[200];

	assert_string_equal(marks_text(s, marks), expected);
}

static void a_domain_has_its_last_mark(void **state)
{
	static const struct { const char *actions, *marks; } cases[] = {
		{"slow n1 n2 200ms", "n1 200ms, n2 200ms"},
		{"slow n1 200ms then slow n1 1s disk", "n1 1s disk"},
		{"slow n1 200ms then slow n1 0", ""},
		{"slow n1 200ms and slow a 90s then heal n1", "a 90s"},
		{"slow n1 200ms and slow a 1m then heal", ""},
		{"slow n1 1h then kill n1", "n1 1h"},
		{"slow n1 1h then kill n1 then heal n1", ""},
		{"slow n1 1h then kill n1 then replace n1", ""},
		{"slow n1 1h then replace n1", ""},
		{"kill n1 then slow n1 200ms", ""},
		{"kill a then slow n1 200ms", "n1 200ms"},
		{"slow net feed 5ms disk", "net 5ms disk, feed 5ms disk"},
		{"slow", ""}, /* the scenario */
	};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		struct play p;

		begin(&p, three, cases[i].actions);
		for (size_t k = 0; k < p.steps.len; k++)
			state_step(p.state, &p.steps.at[k], NULL);
		assert_marks(p.state, cases[i].marks);
		struct state *copy = state_clone(p.state);
		assert_marks(copy, cases[i].marks);
		while (state_undo(p.state))
			;
		assert_marks(p.state, "");
		while (state_redo(p.state))
			;
		assert_marks(p.state, cases[i].marks);
		while (state_undo(copy)) /* replays, because a copy has no undo data */
			;
		assert_marks(copy, "");
		state_free(copy);
		end(&p);
	}
}

static void steps_without_effect_say_why(void **state)
{
	static const struct { const char *actions; enum effect effect; } cases[] = {
		{"kill n1 then slow n1 1s", EFFECT_DOWN},
		{"drain n1 then slow n1 0", EFFECT_DOWN},
		{"slow a 1s then slow n1 0", EFFECT_NOT_SLOW},
		{"slow a 1s then slow a 1s", EFFECT_ALREADY},
		{"slow a 1s then slow a 1s disk", EFFECT_DONE},
		{"slow a 1s then replace a", EFFECT_DONE},
		{"slow a 1s then heal n1", EFFECT_NO_MARK},
		{"slow a 1s then heal a", EFFECT_DONE},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		enum effect effect;
		struct play p;

		begin(&p, three, cases[i].actions);
		for (size_t k = 0; k < p.steps.len; k++)
			state_step(p.state, &p.steps.at[k], &effect);
		assert_int_equal(effect, cases[i].effect);
		end(&p);
	}
}

/* ---- the worst domains ---- */

/* Compares the ranking with a state for each domain. */
static void the_worst_domain_is_found_by_trying_each(void **state)
{
	static const char yaml[] =
		"faultline: 1\nlevels: [az, node]\ntopology: {a: [n1, n2], b: [n3, n4], c: [n5, n6, n7]}\n"
		"shared: {feed: {members: [n1, n5]}}\nservices:\n"
		"  log: {system: kafka, shards: {p0: [n1, n3, n5], p1: [n3, n5, n1], p2: [n6, n4, n2]}}\n"
		"  db: {system: etcd, replicas: [n2, n4, n6]}\n  app: {system: load-balancer, needs: [db], replicas: [n7]}\n"
		"  web: {system: load-balancer, needs: [app], replicas: [n7]}\n";
	static const uint8_t levels[] = {1, 2, LEVEL_SHARED};
	struct play p;

	(void)state;
	begin(&p, yaml, "kill n4");
	state_step(p.state, &p.steps.at[0], NULL);
	for (size_t i = 0; i < 2 * sizeof(levels); i++) {
		bool disk = i % 2;
		slow_domain_list found = {0};
		size_t n = 0;

		latency_find_worst_slow_domains(p.state, levels[i / 2], 200, disk, &found);
		for (place_id at = 1; at < p.m->ndomains + p.m->nshared; at++) {
			struct state *s = state_clone(p.state);
			struct action slow = action_on(VERB_SLOW, at, NO_PLACE);
			uint32_t shards = 0;
			duration longer = 0;

			if ((at < p.m->ndomains ? p.m->domains[at].level : LEVEL_SHARED) != levels[i / 2] ||
			    state_mark(s, at) != MARK_NONE) {
				state_free(s);
				continue;
			}
			slow.late_ms = 200;
			slow.disk = disk;
			state_step(s, &(struct step){&slow, 1}, NULL);
			struct service_delay *all = latency_find_slower_services(s);
			for (uint32_t v = 0; v < p.m->nservices; v++)
				if (all[v].longer > 0) {
					shards += all[v].shards;
					longer = duration_max(longer, all[v].longer);
				}
			free(all);
			state_free(s);
			for (size_t k = 0; k < found.len && shards; k++)
				if (found.at[k].place == at) {
					assert_int_equal(found.at[k].shards, shards);
					assert_int_equal(found.at[k].longer, longer);
					n++;
				}
		}
		assert_int_equal(n, found.len);
		for (size_t k = 1; k < found.len; k++)
			assert_true(found.at[k].shards <= found.at[k - 1].shards);
		assert_true(disk || found.len > 0);
		vec_free(&found);
	}
	end(&p);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(writes_are_delayed_as_in_real_clusters),
		cmocka_unit_test(a_domain_has_its_last_mark),
		cmocka_unit_test(steps_without_effect_say_why),
		cmocka_unit_test(the_worst_domain_is_found_by_trying_each),
	};

	cases_path = argc > 1 ? argv[1] : cases_path;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
