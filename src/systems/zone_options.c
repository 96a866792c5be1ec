/* zone_options - reads zone_options.yaml when it is first needed */
#include "systems/zone_options.h"

#include "systems/catalog.h"
#include "systems/values_p.h"

static struct {
	struct arena arena;
	const struct zone_option *rows;
	uint32_t nrows;
} table;

static struct text_array read_texts(const struct yaml_node *mapping, const char *key)
{
	struct product_reader reader = {.arena = &table.arena};
	const struct yaml_node *list = yaml_get(mapping, key);

	return list ? product_texts(&reader, list) : (struct text_array){0};
}

static struct zone_option read_row(const struct yaml_node *row)
{
	static const char *const general_keys[] = {"zone_redundant", "multi_az",
	                                           "zone_redundancy_enabled"};
	static const char *const yes[] = {"true", "yes"}, *const no[] = {"false", "no"};
	struct zone_option option = {read_texts(row, "names"), read_texts(row, "systems"),
	                             .is_usual = yaml_get(row, "usual") != NULL,
	                             .serves_own_zone = yaml_get(row, "zonal") != NULL};
	CLEANUP(vec_release) VEC(struct zone_setting) settings = {0};

	YAML_EACH(key, yaml_get(row, "keys"))
		vec_push(&settings, (struct zone_setting){arena_strdup(&table.arena, key->text),
		                                          read_texts(key->value, "several"),
		                                          read_texts(key->value, "one")});
	ARRAY_EACH(key, general_keys, COUNT_OF(general_keys))
		vec_push(&settings, (struct zone_setting){*key, {yes, COUNT_OF(yes)}, {no, COUNT_OF(no)}});
	option.settings = ARENA_COPY(&table.arena, &settings);
	option.nsettings = (uint32_t)settings.len;
	return option;
}

static void read_table(void)
{
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};
	const struct embedded *file = &embedded_zone_options;
	CLEANUP(vec_release) VEC(struct zone_option) rows = {0};

	YAML_EACH(row, read_embedded_yaml(&tree, file->name, file->text, file->len))
		vec_push(&rows, read_row(row));
	table.rows = ARENA_COPY(&table.arena, &rows);
	table.nrows = (uint32_t)rows.len;
}

const struct zone_option *zone_option_of(const char *written, const char *system)
{
	if (!table.rows)
		read_table();
	ARRAY_EACH(row, table.rows, table.nrows)
		if (product_has_same_word(&row->names, written) ||
		    product_has_same_word(&row->names, without_vendor(written)) ||
		    product_has_same_word(&row->systems, system))
			return row;
	return NULL;
}
