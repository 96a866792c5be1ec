/* setting_keys - turns settings as a product's configuration has them into plain keys */
#include <string.h>

#include "base/text.h"
#include "loader/system/system_p.h"

#define MAX_SECTION_DEPTH 8

struct key_reader {
	struct loader *l;
	const struct system *system;
	const struct product_settings *settings;
	parameter_list keys;
};

/* Returns the name by which the system or the product knows a key, or NULL. */
static const char *known_name(const struct key_reader *r, const char *key)
{
	if (system_has_parameter(r->system, key))
		return key;
	const struct yaml_node *same = product_settings_find(r->settings, "same", key);

	if (same)
		return same->value->text;
	VEC_EACH(p, &r->system->params)
		if (text_is_same_word(p->name, key))
			return p->name;
	if (product_settings_find(r->settings, "effects", key) ||
	    product_settings_find(r->settings, "detects", key) ||
	    product_settings_find(r->settings, "parsed", key) ||
	    product_settings_find(r->settings, "waits", key) ||
	    product_settings_find(r->settings, "lists", key) ||
	    product_setting_is_harmless(r->settings, key))
		return key;
	return product_settings_family(r->settings, key);
}

/* Removes sections from the start of a key until it is known. A section itself becomes "". */
static const char *without_sections(const struct key_reader *r, const char *key)
{
	for (int depth = 0; depth < MAX_SECTION_DEPTH && !known_name(r, key); depth++) {
		const size_t len = strcspn(key, ". ");

		if (!product_settings_find(r->settings, "sections", arena_strndup(&r->l->arena, key, len)))
			break;
		key += len + (key[len] != '\0');
	}
	return key;
}

/* Returns the setting that an environment variable stands for. Any other key stays as it is. */
static const char *without_variable(const struct key_reader *r, const char *key)
{
	const char *setting = product_setting_of_variable(r->settings, key, &r->l->arena);

	return setting && !known_name(r, key) ? setting : key;
}

static void add_key(struct key_reader *r, struct parameter p);

/* A mapping in a section is a prefix, too, unless it is the value of a setting. */
static bool is_section(const struct key_reader *r, const struct parameter *p, const char *inner)
{
	if (!p->tree || p->tree->kind != YAML_MAPPING)
		return false;
	return product_settings_find(r->settings, "sections", p->name) ||
	       product_settings_find(r->settings, "sections", inner) ||
	       (inner != p->name && !known_name(r, inner));
}

struct parameter parameter_with_value(struct scalar name, const struct yaml_node *value)
{
	struct parameter p = {.name = name.text,
	                      .key = name.pos,
	                      .value = {yaml_text(value), value->pos},
	                      .is_set = true};

	if (value->kind != YAML_TEXT) {
		p.tree = value;
		p.found = value->kind == YAML_LIST ? "a list" : "a mapping";
	}
	return p;
}

static void add_section(struct key_reader *r, const struct parameter *section)
{
	YAML_EACH(key, section->tree) {
		const char *path = arena_printf(&r->l->arena, "%s.%s", section->name, key->text);
		const struct parameter p = parameter_with_value((struct scalar){path, key->pos},
		                                                key->value);

		/* sample configurations have sections in which all settings are commented out */
		if (p.value.text || p.tree || *without_sections(r, path))
			add_key(r, p);
	}
}

static const char *trimmed_copy(struct arena *arena, const char *start, const char *end)
{
	while (start < end && *start == ' ')
		start++;
	while (end > start && end[-1] == ' ')
		end--;
	return arena_strndup(arena, start, (size_t)(end - start));
}

/* Adds the settings in a text such as "a=1; b=2". */
static void add_listed_keys(struct key_reader *r, const struct parameter *list)
{
	static const char between[] = "; \n";
	const char *at = list->value.text + strspn(list->value.text, between);

	while (*at && r->keys.len <= MAX_PARAMETERS) {
		const char *end = at + strcspn(at, ";\n"), *equals = at + strcspn(at, "=;\n");
		struct parameter p = *list;

		p.name = trimmed_copy(&r->l->arena, at, equals);
		p.value.text = equals < end ? trimmed_copy(&r->l->arena, equals + 1, end) : NULL;
		vec_push(&r->keys, p);
		at = end + strspn(end, between);
	}
}

static const char *last_word(const char *text)
{
	const char *space = strrchr(text, ' ');

	return space ? space + 1 : text;
}

/* Returns whether the product prints this value whether or not it applies. */
static bool is_placeholder(const struct key_reader *r, const struct parameter *p)
{
	const struct yaml_node *key = product_settings_find(r->settings, "placeholders", p->name);

	return key && p->value.text && yaml_is(key->value, p->value.text);
}

static void add_key(struct key_reader *r, struct parameter p)
{
	if (r->keys.len > MAX_PARAMETERS || is_placeholder(r, &p))
		return;
	const char *inner = without_sections(r, p.name), *plain = without_variable(r, inner);
	const char *known = known_name(r, plain);

	if (known && turns_off_standby_cluster(known, &p))
		return;
	if (product_settings_find(r->settings, "classes", plain) && yaml_get(p.tree, "class_name"))
		p = parameter_with_value((struct scalar){p.name, p.key}, yaml_get(p.tree, "class_name"));
	if (is_section(r, &p, inner)) {
		add_section(r, &p);
	} else if (p.value.text && product_settings_find(r->settings, "lists", inner)) {
		add_listed_keys(r, &p);
	} else {
		p.is_in_section = inner != p.name && *inner;
		p.written = *inner ? inner : p.name;
		p.name = known ? known : *plain ? plain : p.written;
		if (p.value.text && product_settings_find(r->settings, "last_word", inner))
			p.value.text = last_word(p.value.text);
		vec_push(&r->keys, p);
	}
}

parameter_list plain_keys_of(struct loader *l, const struct service_draft *draft,
                             const struct system *system, struct parameter key)
{
	struct key_reader r = {.l = l, .system = system, .settings = &draft->settings};

	add_key(&r, key);
	return r.keys;
}

void flatten_setting_keys(struct loader *l, struct service_draft *draft,
                          const struct system *system)
{
	struct key_reader r = {.l = l, .system = system, .settings = &draft->settings};

	if (!draft->settings.nrows)
		return;
	VEC_EACH(p, &draft->params)
		add_key(&r, *p);
	if (r.keys.len > MAX_PARAMETERS)
		error_at(l, BAD_PARAMETER, draft->entry.pos, "a service can have at most %d settings",
		         MAX_PARAMETERS);
	vec_free(&draft->params);
	draft->params = r.keys;
}
