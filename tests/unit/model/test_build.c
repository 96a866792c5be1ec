/* Tests building a model with model/build.h. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "lib/built.h"
#include "model/names.h"

static const struct built regions = {
	.levels = "region az node",
	.domains = "us/us-a/n1 us/us-a/n2 us/us-b/n3 eu/eu-a",
	.shared = "feed=n1,us-b",
	.services = "kv=g1,g2,g3 none dns=g4 last",
	.shards = "g1=n1,n2,n3 g2=n1,n1,us-b g3=n3 g4=n2,n1",
};

static int start(void **state)
{
	*state = built_model(&regions);
	return 0;
}

static int end(void **state)
{
	model_free(*state);
	return 0;
}

static void domains__stand_in_pre_order_with_ranges(void **state)
{
	static const struct {
		const char *path;
		domain_id parent, end;
		unsigned level;
	} expected[] = {
		{ "/", 0, 9, 0 },          { "/us", 0, 7, 1 },        { "/us/us-a", 1, 5, 2 },
		{ "/us/us-a/n1", 2, 4, 3 }, { "/us/us-a/n2", 2, 5, 3 }, { "/us/us-b", 1, 7, 2 },
		{ "/us/us-b/n3", 5, 7, 3 }, { "/eu", 0, 9, 1 },        { "/eu/eu-a", 7, 9, 2 },
	};
	const struct model *m = *state;
	struct arena a = {0};

	assert_int_equal(m->ndomains, 9);
	for (domain_id d = 0; d < 9; d++) {
		assert_string_equal(place_path(m, d, &a), expected[d].path);
		assert_int_equal(m->domains[d].parent, expected[d].parent);
		assert_int_equal(m->domains[d].end, expected[d].end);
		assert_int_equal(m->domains[d].level, expected[d].level);
	}
	arena_release(&a);
}

static void levels__are_counted_and_start_without_attributes(void **state)
{
	static const uint32_t expected[] = { 1, 2, 3, 3 };
	const struct model *m = *state;

	for (unsigned level = 0; level <= 3; level++) {
		assert_int_equal(m->level_count[level], expected[level]);
		assert_true(m->level_attributes[level].down < 0);
		assert_int_equal(m->level_attributes[level].rtt, DURATION_NONE);
	}
}

static void ancestor__is_found_by_level(void **state)
{
	const struct model *m = *state;
	domain_id n3 = place_of(m, "n3"), us = place_of(m, "us");

	assert_int_equal(domain_at_level(m, n3, 3), n3);
	assert_int_equal(domain_at_level(m, n3, 1), us);
	assert_int_equal(domain_at_level(m, n3, 0), ROOT);
	assert_int_equal(domain_at_level(m, us, 2), NO_DOMAIN);
	assert_true(domain_contains(m, us, n3));
	assert_true(domain_contains(m, us, us));
	assert_false(domain_contains(m, n3, us));
	assert_false(domain_contains(m, place_of(m, "eu"), n3));
}

static void shard__has_its_replicas_in_listed_order(void **state)
{
	const struct model *m = *state;

	assert_int_equal(m->nshards, 4);
	assert_int_equal(m->nreplicas, 9);
	assert_int_equal(shard_size(m, 0), 3);
	assert_int_equal(shard_size(m, 3), 2);
	assert_int_equal(shard_places(m, 3)[0], place_of(m, "n2"));
	assert_int_equal(shard_places(m, 3)[1], place_of(m, "n1"));
	assert_string_equal(str_text(m->strings, m->shards[3].name), "g4");
}

static void service__of_a_shard_is_the_one_that_holds_it(void **state)
{
	const struct model *m = *state;

	assert_int_equal(m->nservices, 4);
	for (uint32_t shard = 0; shard < 3; shard++)
		assert_int_equal(model_service_of(m, shard), 0);
	assert_int_equal(model_service_of(m, 3), 2);
}

static void assert_shards_on(const struct model *m, const char *ref, const char *expected)
{
	const struct shards_on *on = model_shards_on(m);
	domain_id d = place_of(m, ref);
	struct strbuf sb = {0};

	for (uint32_t i = on->first[d]; i < on->first[d + 1]; i++)
		sb_addf(&sb, "%s ", str_text(m->strings, m->shards[on->shards[i]].name));
	assert_string_equal(sb_text(&sb), expected);
	sb_release(&sb);
}

static void domain__leads_to_each_of_its_shards_once(void **state)
{
	const struct model *m = *state;

	assert_shards_on(m, "n1", "g1 g2 g4 ");
	assert_shards_on(m, "n2", "g1 g4 ");
	assert_shards_on(m, "n3", "g1 g3 ");
	assert_shards_on(m, "us-b", "g2 ");
	assert_shards_on(m, "us", "");
	assert_shards_on(m, "eu-a", "");
	assert_int_equal(model_shards_on(m)->first[m->ndomains], 8);
}

/* Each shard must belong to a service. */
static void add_service_of_all(struct builder *b)
{
	struct service *s = arena_alloc(&b->model->arena, sizeof(*s));

	*s = (struct service){ .nshards = (uint32_t)b->shards.len };
	b->model->services = s;
	b->model->nservices = 1;
}

static void equal_roles__are_kept_once(void **state)
{
	static const char *levels[] = { "node" };
	static const uint8_t roles[3][2] = {
		{ ROLE_VOTER, ROLE_LEARNER }, { ROLE_LEARNER, ROLE_VOTER }, { ROLE_VOTER, ROLE_LEARNER },
	};
	struct builder b;
	struct model *m;

	(void)state;
	builder_init(&b);
	builder_levels(&b, levels, 1);
	builder_open_domain(&b, str_intern(b.model->strings, "n", 1), (struct src_pos){ .line = 3 });
	builder_close_domain(&b);
	model_seal_domains(&b);
	for (int g = 0; g < 3; g++) {
		builder_add_shard(&b, 0, (struct src_pos){ .line = 7, .col = 9 }, (domain_id[]){ 1, 1 }, roles[g], 2);
	}
	add_service_of_all(&b);
	m = model_seal(&b);

	assert_null(b.model);
	assert_int_equal(m->nrolesets, 2);
	assert_int_equal(m->shards[0].roles, m->shards[2].roles);
	assert_int_equal(shard_roles(m, 0)[1], ROLE_LEARNER);
	assert_int_equal(shard_roles(m, 1)[0], ROLE_LEARNER);
	assert_int_equal(m->domains[1].pos.line, 3);
	assert_int_equal(m->shards[0].col, 9);
	model_free(m);
}

static void abandoned_builder__leaves_nothing_behind(void **state)
{
	static const char *levels[] = { "node" };
	struct builder b;

	(void)state;
	builder_init(&b);
	builder_levels(&b, levels, 1);
	builder_open_domain(&b, str_intern(b.model->strings, "n", 1), (struct src_pos){0});
	builder_free(&b);    /* checked by the leak sanitizer */
	assert_null(b.model);

	builder_init(&b);
	builder_levels(&b, levels, 1);
	model_seal_domains(&b);
	builder_add_shard(&b, 0, (struct src_pos){0}, (domain_id[]){ ROOT }, (uint8_t[]){ ROLE_VOTER }, 1);
	builder_free(&b);
	assert_null(b.model);
	model_free(NULL);
}

static void roles__are_those_of_the_table(void **state)
{
	static const char *const expected[] = {
		"voter votes acknowledges data copy leads", "follower votes acknowledges data copy", "witness votes acknowledges", "arbiter votes",
		"learner data copy", "standby data copy", "backup data",
	};

	(void)state;
	for (unsigned r = 0; r < ROLES; r++) {
		struct strbuf sb = {0};

		sb_addf(&sb, "%s%s%s%s%s%s", role_info[r].name, role_info[r].votes ? " votes" : "",
		        role_info[r].acknowledges ? " acknowledges" : "", role_info[r].holds_data ? " data" : "",
		        role_info[r].holds_live_copy ? " copy" : "", role_info[r].leads ? " leads" : "");
		assert_string_equal(sb_text(&sb), expected[r]);
		sb_release(&sb);
	}
}

static void million_shards__are_sealed_quickly(void **state)
{
	enum { NODES = 10000, SHARDS = 1000000 };
	static const char *levels[] = { "node" };
	static const uint8_t voters[3];
	struct builder b;
	struct model *m;
	clock_t sealing;

	(void)state;
	builder_init(&b);
	builder_levels(&b, levels, 1);
	for (unsigned i = 0; i < NODES; i++) {
		char name[16];
		int len = snprintf(name, sizeof(name), "n-%u", i);

		builder_open_domain(&b, str_intern(b.model->strings, name, (size_t)len), (struct src_pos){0});
		builder_close_domain(&b);
	}
	model_seal_domains(&b);
	for (uint32_t shard = 0; shard < SHARDS; shard++) {
		domain_id places[3];

		for (uint32_t r = 0; r < 3; r++)
			places[r] = 1 + (shard * 7919 + r * 3001) % NODES;
		builder_add_shard(&b, str_add(b.model->strings, "group", 5), (struct src_pos){0}, places, voters, 3);
	}
	add_service_of_all(&b);
	sealing = clock();
	m = model_seal(&b);
	model_shards_on(m);
	sealing = clock() - sealing;

	assert_int_equal(m->nrolesets, 1);
	assert_int_equal(model_shards_on(m)->first[m->ndomains], 3 * SHARDS);
	assert_true((double)sealing / CLOCKS_PER_SEC < 2);
	assert_true(model_bytes(m) < 60u * SHARDS);
	model_free(m);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(domains__stand_in_pre_order_with_ranges, start, end),
		cmocka_unit_test_setup_teardown(levels__are_counted_and_start_without_attributes, start, end),
		cmocka_unit_test_setup_teardown(ancestor__is_found_by_level, start, end),
		cmocka_unit_test_setup_teardown(shard__has_its_replicas_in_listed_order, start, end),
		cmocka_unit_test_setup_teardown(service__of_a_shard_is_the_one_that_holds_it, start, end),
		cmocka_unit_test_setup_teardown(domain__leads_to_each_of_its_shards_once, start, end),
		cmocka_unit_test(equal_roles__are_kept_once),
		cmocka_unit_test(abandoned_builder__leaves_nothing_behind),
		cmocka_unit_test(roles__are_those_of_the_table),
		cmocka_unit_test(million_shards__are_sealed_quickly),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
