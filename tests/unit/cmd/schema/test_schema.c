/* Tests that the schemas for editors match the loader: they have the same keys and valid values. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <jansson.h>

#include "cmd/schema/schema_report.h"
#include "loader/builtin_systems.h"
#include "loader/schema_keys.h"

static json_t *schema(const char *name)
{
	FILE *out = tmpfile();
	json_error_t error;
	json_t *root;

	assert_true(schema_json(name, out));
	rewind(out);
	root = json_loadf(out, JSON_REJECT_DUPLICATES, &error);
	if (!root)
		fail_msg("%d: %s", error.line, error.text);
	fclose(out);
	return root;
}

/* Returns the schema of a mapping. For the top level, this is the schema itself. */
static json_t *mapping_named(json_t *file, json_t *settings, const char *name)
{
	static const char *const renamed[][2] = {
		{"need", "need-mapping"}, {"only_group", "only-group"}, {"from", "from-fields"}};

	if (!strcmp(name, "file"))
		return file;
	if (!strcmp(name, "settings"))
		return settings;
	for (size_t i = 0; i < sizeof renamed / sizeof *renamed; i++)
		if (!strcmp(renamed[i][0], name))
			name = renamed[i][1];
	return json_object_get(json_object_get(file, "definitions"), name);
}

static void every_mapping__has_the_keys_of_the_loader_and_no_other(void **state)
{
	json_t *file = schema("file"), *settings = schema("settings");
	size_t n = 0;

	(void)state;
	for (size_t i = 0; i < nkey_lists; i++) {
		struct key_list k = key_list_at(i);
		json_t *mapping = mapping_named(file, settings, k.name), *properties = json_object_get(mapping, "properties");

		for (size_t key = 0; key < k.nkeys; key++, n++)
			if (!json_object_get(properties, key_list_key(i, key)))
				fail_msg("nothing is said of '%s' in '%s'", key_list_key(i, key), k.name);
		assert_int_equal(json_object_size(properties), k.nkeys);
		assert_int_equal(json_is_false(json_object_get(mapping, "additionalProperties")), strcmp(k.name, "service") != 0);
	}
	assert_true(n > 60);
	json_decref(file);
	json_decref(settings);
}

/* The description can be at the key or at its definition. */
static void every_key__is_described(void **state)
{
	json_t *file = schema("file"), *settings = schema("settings"), *definitions = json_object_get(file, "definitions");

	(void)state;
	for (size_t i = 0; i < nkey_lists; i++)
		for (size_t key = 0; key < key_list_at(i).nkeys; key++) {
			json_t *mapping = mapping_named(file, settings, key_list_at(i).name);
			json_t *row = json_object_get(json_object_get(mapping, "properties"), key_list_key(i, key));
			const char *ref = json_string_value(json_object_get(row, "$ref"));

			if (!json_object_get(row, "description") && ref)
				row = json_object_get(definitions, strrchr(ref, '/') + 1);
			if (!json_object_get(row, "description"))
				fail_msg("'%s' in '%s' is not described", key_list_key(i, key), key_list_at(i).name);
		}
	json_decref(file);
	json_decref(settings);
}

static void assert_refs_resolve(json_t *value, json_t *definitions, size_t *n)
{
	const char *ref = json_string_value(json_object_get(value, "$ref")), *key, *prefix = "#/definitions/";
	json_t *inner;
	size_t i;

	if (ref) {
		assert_memory_equal(ref, prefix, strlen(prefix));
		if (!json_object_get(definitions, ref + strlen(prefix)))
			fail_msg("there is no %s", ref);
		++*n;
	}
	json_object_foreach(value, key, inner)
		assert_refs_resolve(inner, definitions, n);
	json_array_foreach(value, i, inner)
		assert_refs_resolve(inner, definitions, n);
}

static void every_reference__leads_somewhere(void **state)
{
	static const char *const names[] = { "file", "settings" };
	size_t n = 0;

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		json_t *root = schema(names[i]);

		assert_refs_resolve(root, json_object_get(root, "definitions"), &n);
		json_decref(root);
	}
	assert_true(n > 150);
}

/*
 * Editors suggest values by `type`. true, false and null aren't useful here, and editors handle
 * "<<" themselves.
 */
static void assert_offers_nothing_odd(json_t *value)
{
	json_t *type = json_object_get(value, "type"), *inner;
	const char *key;
	size_t i;

	assert_null(json_object_get(json_object_get(value, "properties"), "<<"));
	json_array_foreach(type, i, inner)
		assert_true(strcmp(json_string_value(inner), "null") && strcmp(json_string_value(inner), "boolean"));
	json_object_foreach(value, key, inner)
		if (strcmp(key, "if")) /* conditions suggest nothing */
			assert_offers_nothing_odd(inner);
	json_array_foreach(value, i, inner)
		assert_offers_nothing_odd(inner);
}

static void editors__offer_neither_booleans_nor_null_nor_merges(void **state)
{
	json_t *root = schema("file");

	(void)state;
	assert_offers_nothing_odd(root);
	json_decref(root);
}

static void every_parameter_of_a_built_in_system__says_what_it_means(void **state)
{
	struct arena arena = {0};
	size_t n = 0;

	(void)state;
	for (const struct embedded *e = builtin_systems; e->name; e++) {
		assert_true(*catalog_entry(e)->about);
		for (const struct known_parameter *p = system_parameters(e, &arena); p->name; p++, n++)
			if (!p->alias_of && (!*p->about || !*p->value))
				fail_msg("%s: nothing stands behind the parameter '%s'", e->name, p->name);
	}
	assert_true(n > 50);
	arena_release(&arena);
}

static void what_a_system_is_like__lends_it_its_parameters(void **state)
{
	struct arena arena = {0};
	const struct known_parameter *p = system_parameters(builtin_system("kafka-observers"), &arena);

	(void)state;
	assert_string_equal(p[0].name, "min_insync");
	assert_string_equal(p[0].value, "1");
	assert_null(p[0].choices);
	while (p->name && strcmp(p->name, "unclean_leader_election"))
		p++;
	assert_non_null(p->name);
	assert_string_equal(p->choices[0], "false");
	assert_string_equal(p->choices[1], "true");
	assert_null(p->choices[2]);
	assert_null(system_parameters(builtin_system("raft"), &arena)->name);
	assert_null(builtin_system("kafak"));
	arena_release(&arena);
}

static void an_unknown_schema__writes_nothing(void **state)
{
	FILE *out = tmpfile();

	(void)state;
	assert_false(schema_json("setings", out));
	assert_int_equal(ftell(out), 0);
	fclose(out);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_mapping__has_the_keys_of_the_loader_and_no_other),
		cmocka_unit_test(every_key__is_described),
		cmocka_unit_test(every_reference__leads_somewhere),
		cmocka_unit_test(editors__offer_neither_booleans_nor_null_nor_merges),
		cmocka_unit_test(every_parameter_of_a_built_in_system__says_what_it_means),
		cmocka_unit_test(what_a_system_is_like__lends_it_its_parameters),
		cmocka_unit_test(an_unknown_schema__writes_nothing),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
