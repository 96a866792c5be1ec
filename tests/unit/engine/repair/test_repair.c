/*
 * Tests who gets lost replicas, with cases from documentation and from real clusters.
 *
 * Each line of tests/semantics/engine/repair.jsonl is a JSON object:
 *
 *   name, why, agrees  what is tested, its source, and how the real system differs
 *   file, steps        a placement file and actions
 *   expect             after the last step: for each shard, what the last repair 'moved', or why a
 *                      replica 'waits'; the 'fullest' machine with its use in percent before and
 *                      after; the shards that are 'short' of a replica or 'stopped'; the 'seconds'
 *                      that the repair takes; the 'members' of each shard
 *
 *	test_repair [CASES]     compares the cases of another file
 */
#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <jansson.h>

#include "engine/repair/repair.h"
#include "lib/cases.h"
#include "lib/given.h"
#include "lib/randoms.h"

static const char *cases_path = "tests/semantics/engine/repair.jsonl";

static const char *domain_name(const struct model *m, domain_id d)
{
	return str_text(m->strings, m->domains[d].name);
}

static const char *shard_name(const struct model *m, uint32_t shard)
{
	return str_text(m->strings, m->shards[shard].name);
}

static int compare_texts(const void *a, const void *b)
{
	return strcmp(json_string_value(*(json_t *const *)a), json_string_value(*(json_t *const *)b));
}

/* Returns the members of a shard in alphabetical order. */
static json_t *members_json(const struct model *m, uint32_t shard)
{
	json_t *names[MAX_REPLICAS] = {NULL}, *list = json_array();
	uint32_t n = shard_size(m, shard);

	for (uint32_t i = 0; i < n; i++)
		names[i] = json_string(domain_name(m, shard_places(m, shard)[i]));
	qsort(names, n, sizeof(*names), compare_texts);
	for (uint32_t i = 0; i < n; i++)
		json_array_append_new(list, names[i]);
	return list;
}

static void sort_texts(json_t *list)
{
	size_t n = json_array_size(list);
	json_t **all = xcalloc(n + 1, sizeof(*all));

	for (size_t i = 0; i < n; i++)
		all[i] = json_incref(json_array_get(list, i));
	qsort(all, n, sizeof(*all), compare_texts);
	json_array_clear(list);
	for (size_t i = 0; i < n; i++)
		json_array_append_new(list, all[i]);
	free(all);
}

static double tenths(double percent)
{
	return rint(percent * 10) / 10;
}

/* Returns what the last step repaired, and why other replicas wait. Empty if nothing was down. */
static json_t *repair_json(const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));
	const struct repair_result *r = state_repair_result(s);
	json_t *moved = json_object(), *waits = json_object();
	duration longest = 0;

	for (uint32_t i = 0; r && i < r->nreplicas; i++) {
		const struct lost_replica *lost = &r->replicas[i];
		const char *name = shard_name(m, lost->shard);
		uint32_t service = model_service_of(m, lost->shard);

		if (lost->wait) {
			if (!json_object_get(waits, name))
				json_object_set_new(waits, name, json_string(repair_wait_names[lost->wait]));
			continue;
		}
		duration took = state_repair_time(s, service);
		longest = duration_max(longest, took == DURATION_NONE ? m->services[service].repair.after : took);
		if (!json_object_get(moved, name))
			json_object_set_new(moved, name, json_array());
		json_array_append_new(json_object_get(moved, name),
		                      json_sprintf("%s to %s", domain_name(m, lost->from), lost->to == NO_DOMAIN
		                                   ? "others" : domain_name(m, lost->to)));
	}
	return json_pack("{soso si}", "moved", moved, "waits", waits, "seconds", (int)rint((double)longest / 1e6));
}

/* Adds the fullest machine that is up, with its use in percent before the last repair and now. */
static void add_fullest(json_t *all, const struct state *s, const double *before)
{
	const struct model *m = engine_model(state_engine(s));
	struct fullness most = {.machine = NO_DOMAIN};

	for (domain_id d = 1; d < m->ndomains; d++) {
		struct fullness f = state_fullness(s, d);

		if (f.capacity > 0 && !(state_gone(s, d) & GONE_DOWN) &&
		    (most.machine == NO_DOMAIN || f.now / f.capacity > most.now / most.capacity))
			most = f;
	}
	if (most.machine != NO_DOMAIN)
		json_object_set_new(all, "fullest", json_pack("[sff]", domain_name(m, most.machine),
		                    tenths(100 * before[most.machine] / most.capacity),
		                    tenths(100 * most.now / most.capacity)));
}

static void add_shards(json_t *all, const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));
	json_t *shorts = json_array(), *stopped = json_array(), *members = json_object();

	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		bool complete = true;

		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			complete &= !(state_gone(s, shard_places(m, shard)[i]) & GONE_DOWN);
		if (!complete)
			json_array_append_new(shorts, json_string(shard_name(m, shard)));
		if (state_outcome(s, shard)->writes == AVAILABLE_NO)
			json_array_append_new(stopped, json_string(shard_name(m, shard)));
		json_object_set_new(members, shard_name(m, shard), members_json(m, shard));
	}
	sort_texts(shorts);
	sort_texts(stopped);
	json_object_set_new(all, "short", shorts);
	json_object_set_new(all, "stopped", stopped);
	json_object_set_new(all, "members", members);
}

/* Plays the steps of a case, and returns everything that 'expect' can have. */
static json_t *play(const struct model *m, const char *actions)
{
	struct arena arena = {0};
	step_list steps = given_steps(m, actions, &arena);
	struct engine *e = engine_new(m);
	struct state *s = state_new(e);
	double *before = xcalloc(m->ndomains, sizeof(*before));
	json_t *all = json_object();

	for (size_t i = 0; i < steps.len; i++) {
		state_step(s, &steps.at[i], NULL);
		if (steps.at[i].actions[0].verb != VERB_REPAIR)
			continue;
		json_decref(all);
		all = repair_json(s);
		for (domain_id d = 0; d < m->ndomains; d++)
			before[d] = state_repair_result(s) ? state_fullness(s, d).before : state_fullness(s, d).now;
	}
	add_fullest(all, s, before);
	add_shards(all, s);
	free(before);
	state_free(s);
	engine_free(e);
	vec_free(&steps);
	arena_release(&arena);
	return all;
}

/* Returns the number of differences. */
static size_t try_case(const struct worked_case *c)
{
	char *text = json_dumps(json_object_get(c->json, "file"), 0);
	struct model *m = given_model(text);
	json_t *got = play(m, case_text(c, "steps"));
	size_t wrong = count_differences(case_text(c, "name"), got, json_object_get(c->json, "expect"),
	                                 json_equal);

	json_decref(got);
	model_free(m);
	free(text);
	return wrong;
}

static void replicas_go_where_real_systems_put_them(void **state)
{
	struct cases cases;
	size_t wrong = 0;

	(void)state;
	cases_load(&cases, cases_path);
	for (size_t i = 0; i < cases.len; i++)
		wrong += try_case(&cases.at[i]) > 0;
	print_message("%zu cases, %zu differ\n", cases.len, wrong);
	assert_true(cases.len >= 45);
	cases_release(&cases);
	assert_int_equal(wrong, 0);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(replicas_go_where_real_systems_put_them)};

	cases_path = argc > 1 ? argv[1] : cases_path;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
