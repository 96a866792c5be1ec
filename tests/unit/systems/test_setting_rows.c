/* Compares the rows of settings.yaml that are parsed on demand with the whole file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "systems/product_settings.h"
#include "systems/values_p.h"

static bool is_same_tree(const struct yaml_node *a, const struct yaml_node *b)
{
	if (!a || !b)
		return a == b;
	if (a->kind != b->kind || (a->kind == YAML_TEXT && strcmp(a->text, b->text) != 0))
		return false;
	const struct yaml_node *other = b->first;

	YAML_EACH(item, a) {
		if (!is_same_tree(item, other) || !is_same_tree(item->value, other->value))
			return false;
		other = other->next;
	}
	return !other;
}

static void assert_has_row(struct product_settings found, const struct yaml_node *row)
{
	ARRAY_EACH(candidate, found.rows, found.nrows)
		if (is_same_tree(*candidate, row))
			return;
	fail_msg("the index misses the row in line %u of settings.yaml", row->pos.line);
}

static void each_product__gets_its_rows(void **state)
{
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};
	const struct embedded *file = &embedded_product_settings;
	size_t n = 0;

	(void)state;
	YAML_EACH(row, read_embedded_yaml(&tree, file->name, file->text, file->len)) {
		YAML_EACH(name, yaml_get(row, "names"))
			assert_has_row(product_settings_of(name->text, NULL), row);
		YAML_EACH(system, yaml_get(row, "systems"))
			assert_has_row(product_settings_of(NULL, builtin_system(system->text)), row);
		assert_int_not_equal(setting_rows[n].len, 0);
		n++;
	}
	assert_int_equal(setting_rows[n].len, 0);
	assert_in_range(n, 1, MAX_SETTING_ROWS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_product__gets_its_rows),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
