#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "advice/recovery/recovery.h"
#include "lib/loaded.h"
#include "words/plain_words.h"

#define ZONES "faultline: 1\nlevels: [zone, machine]\n" \
	"topology: {A: [a1, a2], B: [b1, b2], C: [c1, c2]}\n"

static void assert_introduction(const char *services, const char *expected)
{
	struct strbuf text = {0};

	sb_add(&text, ZONES);
	sb_add(&text, services);
	struct model *m = load_valid(sb_text(&text));
	sb_clear(&text);
	sb_add_introduction(&text, m);
	assert_string_equal(sb_text(&text), expected);
	sb_release(&text);
	model_free(m);
}

/* Checks the headline about a failure, and the cells of the first row. */
static void assert_failure(const char *services, const char *place, const char *expected,
                           const char *row)
{
	struct strbuf text = {0};

	sb_add(&text, ZONES);
	sb_add(&text, services);
	struct model *m = load_valid(sb_text(&text));
	struct engine *e = engine_new(m);
	struct state *s = state_new(e);
	struct document doc = {.model = m};
	struct outcome_table t;
	place_id failed = loaded_domain(m, place);

	state_step_on(s, VERB_KILL, &failed, 1);
	outcome_table_init(&t, &(struct outcome_source){.state = s});
	CLEANUP(ways_out_release) struct ways_out *ways = ways_out_find(t.state);
	document_describe_failure(&doc, &t, ways, &failed, 1);
	assert_string_equal(doc.headline, expected);
	sb_clear(&text);
	ARRAY_EACH(cell, doc.rows.at->cells, doc.rows.at->ncells)
		sb_addf(&text, "%s%s", text.len ? " | " : "", cell->text);
	assert_string_equal(sb_text(&text), row);
	sb_release(&text);
	document_release(&doc);
	outcome_table_release(&t);
	state_free(s);
	engine_free(e);
	model_free(m);
}

static void introductions__count_copies_and_parts(void **state)
{
	(void)state;
	assert_introduction("services: {orders: {replicas: [a1, a2, b1]}}\n", "orders has 3 copies.");
	assert_introduction("services: {orders: {replicas: [a1]}}\n", "orders has 1 copy.");
	assert_introduction("services: {pay: {system: kafka, groups: {p0: [a1, b1], p1: [b1, c1]}}}\n",
	                    "pay has 2 partitions, with 2 copies each.");
	assert_introduction("services: {pay: {groups: {p0: [a1, b1], p1: [b1]}}}\n", "pay has 2 shards.");
	assert_introduction("services: {a: {replicas: [a1]}, b: {replicas: [b1]}}\n",
	                    "2 services on 6 machines.");
}

static void failures__name_what_stops(void **state)
{
	static const char orders[] = "services: {orders: {system: etcd, replicas: [a1, a2, b1]}}\n";

	(void)state;
	assert_failure(orders, "A", "If zone A fails, orders stops and may lose data.",
	               "orders | 1 up, needs 2 | DOWN | may lose writes");
	assert_failure(orders, "B", "If zone B fails, orders has no spare.",
	               "orders | 2 up, needs 2 | no spare | safe");
	assert_failure("services: {cache: {replicas: [a1]}}\n", "a1",
	               "If machine a1 fails, cache stops and may lose all data.",
	               "cache | 0 up, needs 1 | DOWN | may lose all");
}

static void failures__count_parts_in_the_words_of_the_system(void **state)
{
	(void)state;
	assert_failure("services: {pay: {system: kafka, min_insync: 2, groups: "
	               "{p0: [a1, a2, b1], p1: [a1, b1, c1]}}}\n",
	               "A", "If zone A fails, pay stops in 1 of 2 partitions.",
	               "pay, partition p0 | 1 in sync, needs 2 | READ-ONLY | safe");
}

static void failures__name_the_worst_of_several_services(void **state)
{
	static const char three[] = "services: {x: {replicas: [a1]}, y: {replicas: [a2]}, "
		"z: {system: etcd, replicas: [a1, b1, c1]}}\n";

	(void)state;
	assert_failure(three, "A", "If zone A fails, 2 of 3 services stop; 2 may lose all data.",
	               "x | 0 up, needs 1 | DOWN | may lose all");
	assert_failure(three, "B", "If zone B fails, z has no spare.",
	               "z | 2 up, needs 2 | no spare | safe");
}

static void a_lost_primary_stops_its_service(void **state)
{
	(void)state;
	assert_failure("services: {crm: {system: primary-standby, replicas: [a1, b1]}}\n", "A",
	               "If zone A fails, crm stops and may lose data.",
	               "crm | no primary | STALE READ-ONLY | may lose up to 1 s");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(introductions__count_copies_and_parts),
		cmocka_unit_test(failures__name_what_stops),
		cmocka_unit_test(failures__count_parts_in_the_words_of_the_system),
		cmocka_unit_test(failures__name_the_worst_of_several_services),
		cmocka_unit_test(a_lost_primary_stops_its_service),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
