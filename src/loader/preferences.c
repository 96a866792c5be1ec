/* preferences - reads the explorer's config.yaml */
#include "loader/preferences.h"

#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/settings.h"
#include "loader/values_p.h"

static void read_theme(struct loader *l, void *target, const struct field *field)
{
	struct scalar *theme = FIELD_TARGET(target, field);

	*theme = take_text(l, "the name of a theme");
}

static void read_colors(struct loader *l, void *target, const struct field *field)
{
	struct raw_preferences *p = target;

	(void)field;
	ENTRIES_EACH(e, l, "a mapping from what is shown to colors") {
		struct scalar value = take_text(l, "a color: 214, or red bold");

		if (value.text)
			vec_push(&p->colors, (struct raw_preference){{e.now.name, e.now.pos}, value});
	}
}

static void read_keys(struct loader *l, void *target, const struct field *field)
{
	struct raw_preferences *p = target;

	(void)field;
	ENTRIES_EACH(e, l, "a mapping from commands to keys") {
		struct scalar command = {e.now.name, e.now.pos};
		CLEANUP(vec_release) setting_list keys = {0};

		if (is_at(l, EVENT_LIST)) /* with an empty list, the command has no key */
			vec_push(&p->keys, (struct raw_preference){command, {NULL, command.pos}});
		take_texts(l, &keys, "a key");
		for (size_t i = 0; i < keys.len; i++)
			vec_push(&p->keys, (struct raw_preference){command, keys.at[i]});
	}
}

static const struct field preference_fields[] = {
	{"theme", read_theme, offsetof(struct raw_preferences, theme)},
	{"colors", read_colors, 0},
	{"colours", read_colors, 0},
	{"keys", read_keys, 0},
};

static const struct record preferences_record = {
	"a mapping of preferences",
	preference_fields,
	COUNT_OF(preference_fields),
	NULL,
};

void load_preferences(const struct source *source, struct diag_list *diags,
                      struct raw_preferences *ret)
{
	*ret = (struct raw_preferences){0};
	ret->arena = load_record(source, diags, &preferences_record, ret);
}

void raw_preferences_release(struct raw_preferences *p)
{
	vec_free(&p->colors);
	vec_free(&p->keys);
	arena_release(&p->arena);
}
