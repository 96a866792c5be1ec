/* Tests loading equivalent files, and the built-in systems and examples. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/strbuf.h"
#include "lib/loaded.h"
#include "loader/builtin_systems.h"
#include "model/topology.h"

/* Appends the top-level sections in reverse order. */
static void add_reversed_sections(struct strbuf *out, const char *text)
{
	const char *end = text + strlen(text);

	for (const char *line = end; line > text;) {
		for (line--; line > text && line[-1] != '\n';)
			line--;
		if (*line == ' ')
			continue;
		sb_addn(out, line, (size_t)(end - line));
		end = line;
	}
}

static void keys_of_the_top_level__may_stand_in_any_order(void **state)
{
	struct strbuf reversed = {0};

	(void)state;
	add_reversed_sections(&reversed, whole_file);
	assert_int_equal(reversed.len, strlen(whole_file));
	struct model *m = load_valid(whole_file), *r = load_valid(sb_text(&reversed));
	assert_int_equal(m->ndomains, r->ndomains);
	assert_int_equal(m->nshards, r->nshards);
	assert_memory_equal(m->replicas, r->replicas, m->nreplicas * sizeof(*m->replicas));
	assert_string_equal(loaded_service(r, "orders")->sem.quorums.read.text, "majority in local az");
	assert_int_equal(r->nscenarios, 1);
	model_free(m);
	model_free(r);
	sb_release(&reversed);
}

static void services__may_come_before_other_sections_in_flow_style_and_with_odd_keys(void **state)
{
	static const char *const texts[] = {
		"{faultline: 1, services: {s: {replicas: [n], spread: [b]}}, levels: [a, b], topology: {x: [n]}}\n",
		"{faultline: 1, topology: {x: [n]},\nservices: {s: {replicas: [n], spread: [b]}}, levels: [a, b]}\n",
		"faultline: 1\ntopology: {x: [n]}\nservices: {s: {replicas: [n], spread: [b]}}\n"
		  "\"le\\x76els\": [a, b]\n",
		"faultline: 1\ntopology: {x: [n]}\nservices: {s: {replicas: [n], spread: [b]}}\n? levels\n: [a, b]\n",
		"faultline: 1\ntopology: {x: [n]}\nservices: {s: {replicas: [n], spread: [b]}}\n<<: {levels: [a, b]}\n",
		"faultline: 1\ntopology: {x: [n]}\nservices: {s: {replicas: [n], spread: [b]}}\n&l levels: [a, b]\n",
		"faultline: 1\ntopology: {x: [n]}\nservices:\n\n  s: {replicas: [n], spread: [b]}\nlevels: [a, b]\n",
		"faultline: 1\r\ntopology: {x: [n]}\r\nservices:\r\n\r\n  s: {replicas: [n], spread: [b]}\r\n"
		  "levels: [a, b]\r\n",
		"  faultline: 1\n  topology: {x: [n]}\n  services: {s: {replicas: [n], spread: [b]}}\n"
		  "  levels: [a, b]\n",
		"faultline: 1\rtopology: {x: [n]}\rservices: {s: {replicas: [n], spread: [b]}}\rlevels: [a, b]\r",
	};

	(void)state;
	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++) {
		struct model *m = load_valid(texts[i]);
		assert_int_equal(loaded_service(m, "s")->spread[0].level, 2);
		model_free(m);
	}
}

static void aliases_and_merges__give_what_they_stand_for(void **state)
{
	struct model *m = load_valid("faultline: 1\n"
	                             "x-defaults: &defaults {lag: 1s, every: 1h}\n"
	                             "x-more: &more {every: 2h, restore: 3h, <<: {detect: 4s, every: 9h}}\n"
	                             "levels: [az, n]\n"
	                             "topology: {a: &nodes {'n(1..2)': {}}, b: *nodes, c: {<<: *nodes, n1: {}, x: }}\n"
	                             "services:\n"
	                             "  s: &s\n"
	                             "    <<: [*defaults, *more]\n"
	                             "    lag: 7s\n"
	                             "    replicas: &r [a/n1, b/n1]\n"
	                             "  t: {<<: *s, replicas: *r, lag: 8s}\n"
	                             "  u: {groups: {<<: {g: [a/n2], h: [a/n1]}, g: [b/n2]}}\n");

	(void)state;
	assert_int_equal(m->ndomains, 1 + 3 + 2 + 2 + 3);
	assert_true(loaded_service(m, "s")->sem.lag == 7000000);
	assert_true(loaded_service(m, "s")->sem.backup_interval == (duration)3600 * 1000000);
	assert_true(loaded_service(m, "s")->sem.restore == (duration)3 * 3600 * 1000000);
	assert_true(loaded_service(m, "s")->sem.detect == 4000000);
	assert_true(loaded_service(m, "t")->sem.lag == 8000000);
	assert_int_equal(shard_size(m, loaded_shard(m, "t", "t")), 2);
	assert_int_equal(loaded_service(m, "u")->nshards, 2);
	assert_int_equal(shard_places(m, loaded_shard(m, "u", "g"))[0], loaded_domain(m, "b/n2"));
	model_free(m);
}

static void scalars__are_text_as_written(void **state)
{
	struct model *m = load_valid("faultline: 1\ntitle: ~\nlevels: [az, n]\n"
	                             "topology: {null: [yes, 010, 1e3], ~: ['1.0', \"x y\"], 0x1F: }\n"
	                             "services: {on: {replicas: ['010', yes]}}\n");

	(void)state;
	assert_string_equal(m->title, "~");
	assert_int_equal(m->domains[loaded_domain(m, "null/010")].level, 2);
	assert_int_equal(m->domains[loaded_domain(m, "~/x y")].level, 2);
	assert_int_equal(m->domains[loaded_domain(m, "0x1F")].level, 1);
	assert_int_equal(loaded_service(m, "on")->nshards, 1);
	model_free(m);
}

static void a_file_without_sections__is_an_empty_model(void **state)
{
	struct model *m = load_valid("faultline: 1\n");

	(void)state;
	assert_int_equal(m->ndomains, 1);
	assert_int_equal(m->nservices, 0);
	assert_int_equal(m->nlevels, 5);
	model_free(m);
}

/* ---- built-in files ---- */

static void every_builtin_system__loads_with_its_defaults(void **state)
{
	(void)state;
	for (const struct embedded *b = builtin_systems; b->name; b++) {
		struct strbuf text = {0};
		sb_addf(&text, "faultline: 1\nlevels: [region, az, dc, hall, rack, node]\n"
		               "topology: {r: {a: {d: {h: {k: [n]}}}}}\n"
		  "services: {s: {system: %s, %s}}\n", b->name,
		        strcmp(b->name, "external") ? "replicas: [k]" : "");
		struct model *m = load_valid(sb_text(&text));
		assert_string_equal(m->services[0].sem.system, b->name);
		model_free(m);
		sb_release(&text);
	}
}

static void the_embedded_demo__loads(void **state)
{
	(void)state;
	model_free(load_valid(embedded_demo.text));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(keys_of_the_top_level__may_stand_in_any_order),
		cmocka_unit_test(services__may_come_before_other_sections_in_flow_style_and_with_odd_keys),
		cmocka_unit_test(aliases_and_merges__give_what_they_stand_for),
		cmocka_unit_test(scalars__are_text_as_written),
		cmocka_unit_test(a_file_without_sections__is_an_empty_model),
		cmocka_unit_test(every_builtin_system__loads_with_its_defaults),
		cmocka_unit_test(the_embedded_demo__loads),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
