/*
 * Goes through all systems, names of products and rows of settings.yaml: a default changes nothing,
 * an alias does what its target does, and a value with changes has an effect or raises a doubt.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "base/text.h"
#include "lib/between.h"
#include "loader/builtin_systems.h"
#include "loader/loader.h"
#include "model/assumed_setting.h"
#include "model/behavior.h"
#include "model/service.h"
#include "model/shard.h"
#include "model/unknowns.h"
#include "systems/product_settings.h"
#include "systems/values_p.h"

#define ONE   "a1"
#define THREE "a1, b1, c1"
#define SIX   "a1, b1, c1, a2, b2, c2"

#define IN_ZONES "[az, node]"
#define IN_REGIONS "[region, node]"

static struct arena arena;
static unsigned compared, faults;

/* ---- what the loader makes of a service ---- */

struct loaded_service {
	const char *behavior; /* all that the simulation uses; "" if the file is invalid */
	const char *doubts, *commands;
	duration flush;
	bool mentions_version;
};

static void add_quorums(struct strbuf *sb, const struct quorums *q)
{
	sb_addf(sb, "%s; %s; %d %s; ", q->write.text, q->read.text, q->ack_rule,
	        q->ack_rule == ACK_EXPR ? q->ack.text : "");
}

static void add_behavior(struct strbuf *sb, const struct model *m)
{
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		const struct semantics *sem = shard_semantics(m, shard);

		add_quorums(sb, &sem->quorums);
		if (sem->has_fallback) {
			add_quorums(sb, &sem->fallback);
			sb_addf(sb, "%lld ", (long long)sem->fallback_after);
		}
		ARRAY_EACH(key, behavior_keys, nbehavior_keys)
			if (key->size && (key->type == BEHAVIOR_WORD || key->type == BEHAVIOR_NUMBER ||
			                  key->type == BEHAVIOR_DURATION || key->type == BEHAVIOR_LEVEL))
				sb_addf(sb, "%lld ", (long long)behavior_value(sem, key));
		ARRAY_EACH(role, shard_roles(m, shard), shard_size(m, shard))
			sb_addf(sb, "%u", *role);
		sb_addf(sb, " %u %u ", shard_copies(m, shard), sem->min_fragments);
	}
	sb_addf(sb, "%lld", (long long)m->services->repair.after);
}

static struct loaded_service describe(const struct model *m)
{
	struct loaded_service s = {TEXT(&arena, add_behavior, m), "", "", m->services->sem.flush, false};

	ARRAY_EACH(u, m->unknowns, m->nunknowns) {
		if (unknown_is_open(u))
			s.doubts = arena_printf(&arena, "%s %s", s.doubts, u->worse ? u->worse : u->id);
		if (unknown_value(u)->setting && unknown_value(u)->setting->run)
			s.commands = arena_printf(&arena, "%s %s", s.commands, unknown_value(u)->setting->run);
		if (unknown_value(u)->setting && unknown_value(u)->setting->ignored)
			s.mentions_version |= !strcmp(unknown_value(u)->setting->set_by, "version");
	}
	return s;
}

static struct loaded_service load_with_levels(const char *levels, const char *system,
                                              const char *replicas, const char *keys)
{
	const char *text = arena_printf(&arena,
	                                "faultline: 1\nlevels: %s\n"
	                                "topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}\n"
	                                "services: {s: {%s system: %s, replicas: [%s]}}\n",
	                                levels, keys, system, replicas);
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct loaded_service s = {"", "", "", 0, false};
	struct model *m = NULL;
	struct source source;

	source_from_text(&source, "s.yaml", text, strlen(text));
	load_model(&source, &diags, &m);
	if (m)
		s = describe(m);
	model_free(m);
	source_release(&source);
	return s;
}

static struct loaded_service load(const char *system, const char *replicas, const char *keys)
{
	return load_with_levels(IN_ZONES, system, replicas, keys);
}

static const char *with(const char *keys, const char *key, const char *value)
{
	return arena_printf(&arena, "%s '%s': '%s',", keys, key, value);
}

static bool behave_alike(struct loaded_service a, struct loaded_service b)
{
	return !strcmp(a.behavior, b.behavior);
}

static void require(bool holds, const char *system, const char *keys)
{
	compared++;
	faults += !holds;
	if (!holds)
		print_error("not true of %s: %s\n", system, keys);
}

static void end_law(unsigned fewest_cases)
{
	const unsigned cases = compared, failed = faults;

	compared = faults = 0;
	arena_release(&arena);
	assert_int_equal(failed, 0);
	assert_between(cases, fewest_cases, UINT32_MAX);
}

/* ---- rows of settings.yaml ---- */

static const char *product_of_row(const struct yaml_node *row)
{
	const struct yaml_node *first = yaml_first(yaml_get(row, "systems"));

	return first ? first->text : yaml_first(yaml_get(row, "names"))->text;
}

/* Returns a value that fits the first of some patterns, and isn't a usual default. */
static const char *example_for(const char *patterns)
{
	static const char *const examples[] = {"2", "70s", "7", "0-1", "EC:1"};
	const char *first = arena_strndup(&arena, patterns, strcspn(patterns, " "));

	ARRAY_EACH(example, examples, COUNT_OF(examples))
		if (strpbrk(first, "*[!") && setting_value_fits_any(first, *example, NULL))
			return *example;
	return first;
}

static const char *conditions_of(const struct yaml_node *row)
{
	const char *keys = "";

	YAML_EACH(key, yaml_get(row, "with"))
		if (!yaml_is(key, "machines") && !yaml_is(key, "regions") &&
		    !setting_value_fits_any(key->value->text, ABSENT_SETTING, NULL))
			keys = with(keys, key->text, example_for(key->value->text));
	return keys;
}

/* Returns the first number of machines from three to six that fits some patterns. */
static size_t count_that_fits(const char *patterns)
{
	for (size_t n = 3; n <= 6; n++)
		if (setting_value_fits_any(patterns, arena_printf(&arena, "%zu", n), NULL))
			return n;
	fail_msg("no placement has '%s' machines", patterns);
	return 0;
}

/* Loads a service on as many machines and regions as the row requires. */
static struct loaded_service load_for_row(const struct yaml_node *row, const char *name,
                                          const char *keys)
{
	const struct yaml_node *machines = yaml_get(yaml_get(row, "with"), "machines");
	const struct yaml_node *regions = yaml_get(yaml_get(row, "with"), "regions");
	const bool has_regions = regions && setting_value_fits_any(regions->text, "3", NULL);
	const size_t n = machines ? count_that_fits(machines->text) : 3;
	const char *replicas = arena_strndup(&arena, SIX, n * strlen(ONE ", ") - strlen(", "));

	return load_with_levels(has_regions ? IN_REGIONS : IN_ZONES, name, replicas, keys);
}

/* ---- defaults ---- */

static void write_defaults_out(const char *name, const char *replicas, const struct embedded *system,
                               bool has_all)
{
	const struct loaded_service plain = load(name, replicas, "");

	for (const struct known_parameter *p = system_parameters(system, &arena); p->name; p++) {
		/* formulas, patterns and levels depend on the placement */
		if (p->alias_of || strpbrk(p->value, "$*") || !strcmp(p->name, "other_region") ||
		    setting_value_fits_any("replicas region az dc site hall rack node host", p->value, NULL))
			continue;
		if (!strcmp(name, "erasure-code") && !strcmp(p->name, "m")) /* its 0 stands for "not set" */
			continue;
		const char *keys = with("", p->name, p->value);
		const struct loaded_service written = load(name, replicas, keys);

		if (has_all)
			require(behave_alike(plain, written), name, keys);
		else if (*written.behavior)
			require(plain.flush == written.flush, name, keys);
	}
}

static void defaults__change_nothing_when_written_out(void **state)
{
	(void)state;
	for (const struct embedded *b = builtin_systems; b->name; b++)
		write_defaults_out(b->name, *load(b->name, THREE, "").behavior ? THREE : SIX, b, true);
	end_law(300);
}

static void write_assumed_values_out(const struct yaml_node *row, const char *name)
{
	const char *conditions = conditions_of(row);
	const struct product_settings own = product_settings_of(name, builtin_system(name));
	const struct loaded_service plain = load_for_row(row, name, conditions);

	YAML_EACH(setting, yaml_get(row, "effects")) {
		const struct yaml_node *first = product_settings_find(&own, "effects", setting->text);

		YAML_EACH(values, setting->value) {
			const char *value = example_for(values->text);
			const char *keys = with(conditions, setting->text, value);
			const bool chooses_setup = !builtin_system(name) &&
			                           text_is_any_of(setting->text, "sentinel.enabled",
			                                          "routing_method", "traffic_routing_method");

			if (yaml_is(values->value, "assumed") && !chooses_setup &&
			    !yaml_first(product_setting_meaning(first, value)))
				require(behave_alike(plain, load_for_row(row, name, keys)), name, keys);
		}
	}
}

static void assumed_values__change_nothing(void **state)
{
	const struct product_settings all = product_settings_of_all();

	(void)state;
	ARRAY_EACH(row, all.rows, all.nrows) {
		YAML_EACH(name, yaml_get(*row, "systems"))
			write_assumed_values_out(*row, name->text);
		YAML_EACH(name, yaml_get(*row, "names"))
			write_assumed_values_out(*row, name->text);
	}
	end_law(80);
}

/* ---- names of products ---- */

/* Returns the first choice that is named after the product, as redis-sentinel is. */
static const struct embedded *own_system_of(const struct yaml_node *row)
{
	const struct yaml_node *product = yaml_first(yaml_get(row, "names"));

	YAML_EACH(choice, yaml_get(row, "choices"))
		if (!strncmp(choice->text, product->text, product->len) && builtin_system(choice->text))
			return builtin_system(choice->text);
	return NULL;
}

static void compare_with_own_system(const char *name, const char *replicas, const struct yaml_node *row)
{
	const struct loaded_service plain = load(name, replicas, "");
	const struct embedded *own = own_system_of(row);

	if (!*plain.behavior)
		return;
	if (!own || !strstr(own->name, "postgres"))
		require(!strstr(plain.commands, "psql"), name, "no commands of PostgreSQL");
	if (!own)
		return;
	require(plain.flush == load(own->name, THREE, "").flush, name, own->name);
	write_defaults_out(name, replicas, own, false);
}

static void names__get_the_defaults_of_their_product(void **state)
{
	const struct embedded *file = &embedded_ambiguous_names;
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};
	const struct yaml_node *rows = read_embedded_yaml(&tree, file->name, file->text, file->len);

	(void)state;
	YAML_EACH(row, rows)
		YAML_EACH(name, yaml_get(row, "names")) {
			compare_with_own_system(name->text, ONE, row);
			compare_with_own_system(name->text, THREE, row);
			compare_with_own_system(arena_printf(&arena, "%s-replication", name->text), THREE, row);
		}
	end_law(200);
}

/* ---- aliases ---- */

static const char *const values_to_try[] = {"1", "2", "7s", "false", "true", NULL};

/* Returns the keys that an alias with this value stands for, or NULL if it takes a formula. */
static const char *targets_of(const struct yaml_node *alias, const char *value)
{
	const char *keys = "";

	if (alias->value->kind == YAML_TEXT)
		return with("", alias->value->text, value);
	YAML_EACH(target, alias->value) {
		if (yaml_is(target->value, "$value"))
			keys = with(keys, target->text, value);
		else if (yaml_is(target->value, "$($value + 1)") && !strcmp(value, "1"))
			keys = with(keys, target->text, "2");
		else if (!yaml_is(target, "unit") && !yaml_is(target, "prefix"))
			return NULL;
	}
	return keys;
}

static void compare_alias(const char *system, const struct yaml_node *alias, const char *const *values)
{
	for (; values && *values; values++) {
		const char *keys = with("", alias->text, *values), *targets = targets_of(alias, *values);

		if (!targets)
			continue;
		const struct loaded_service meant = load(system, SIX, targets);

		if (*meant.behavior) /* only the alias may have a unit */
			require(behave_alike(load(system, SIX, keys), meant), system, keys);
	}
}

static void compare_aliases_of(const struct embedded *system)
{
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};
	const struct yaml_node *top = read_embedded_yaml(&tree, system->name, system->text, system->len);
	const struct known_parameter *parameters = system_parameters(system, &arena);

	YAML_EACH(alias, yaml_get(top, "aliases")) {
		const struct yaml_node *target = yaml_first(alias->value) ? yaml_first(alias->value) : alias->value;

		if (yaml_is(alias, "synchronous_mode"))
			continue; /* it selects another system: see ambiguous.yaml */
		compare_alias(system->name, alias, values_to_try);
		for (const struct known_parameter *p = parameters; p->name; p++)
			if (yaml_is(target, p->name))
				compare_alias(system->name, alias, p->choices);
	}
}

static void aliases__do_what_their_targets_do(void **state)
{
	const struct product_settings all = product_settings_of_all();

	(void)state;
	for (const struct embedded *b = builtin_systems; b->name; b++)
		compare_aliases_of(b);
	ARRAY_EACH(row, all.rows, all.nrows)
		YAML_EACH(alias, yaml_get(*row, "same")) {
			compare_alias(product_of_row(*row), alias, values_to_try);
			YAML_EACH(values, yaml_get(yaml_get(*row, "effects"), alias->value->text))
				compare_alias(product_of_row(*row), alias, WORDS(example_for(values->text)));
		}
	end_law(250);
}

/* ---- doubts and versions ---- */

static void try_doubtful_values(const struct yaml_node *row, const struct yaml_node *setting)
{
	const char *name = product_of_row(row);
	const struct product_settings own = product_settings_of(name, builtin_system(name));

	if (product_settings_find(&own, "effects", setting->text) != setting ||
	    yaml_get(yaml_get(row, "with"), setting->text))
		return; /* another row decides */
	const struct loaded_service plain = load_for_row(row, name, conditions_of(row));

	YAML_EACH(values, setting->value) {
		const char *value = example_for(values->text);
		const char *keys = with(conditions_of(row), setting->text, value);

		if (!yaml_get(values->value, "if") || product_setting_meaning(setting, value) != values->value)
			continue;
		const struct loaded_service s = load_for_row(row, name, keys);

		require(*s.behavior && (strstr(s.doubts, yaml_get(values->value, "if")->text) || !behave_alike(s, plain)),
		        name, keys);
	}
}

static void dangerous_values__are_modeled_or_in_doubt(void **state)
{
	const struct product_settings all = product_settings_of_all();

	(void)state;
	ARRAY_EACH(row, all.rows, all.nrows)
		YAML_EACH(setting, yaml_get(*row, "effects"))
			try_doubtful_values(*row, setting);
	end_law(80);
}

static void versions__are_mentioned_if_older_than_the_model(void **state)
{
	const struct embedded *file = &embedded_comparisons;
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};
	const struct yaml_node *tested = read_embedded_yaml(&tree, file->name, file->text, file->len);

	(void)state;
	YAML_EACH(system, tested) {
		const char *name = yaml_is(system, "primary-standby") ? "postgres" : system->text;
		const struct loaded_service old = load(name, SIX, "version: 0.1,");
		const bool is_refused = !*old.behavior && *load(name, SIX, "").behavior;

		require(old.mentions_version || is_refused, name, "0.1");
		require(!load(name, SIX, "version: 9999,").mentions_version, name, "9999");
	}
	end_law(70);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(defaults__change_nothing_when_written_out),
		cmocka_unit_test(assumed_values__change_nothing),
		cmocka_unit_test(names__get_the_defaults_of_their_product),
		cmocka_unit_test(aliases__do_what_their_targets_do),
		cmocka_unit_test(dangerous_values__are_modeled_or_in_doubt),
		cmocka_unit_test(versions__are_mentioned_if_older_than_the_model),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
