/*
 * late_parameters - keeps the meaning of own parameters whose names built-in systems got later
 *
 * A system in a file can be like a built-in one and have a parameter of its own. If the built-in
 * system gets a parameter with this name in a later release, the file must keep its meaning: the
 * own parameter replaces the new one, and inherited fields use the default of the new one.
 */
#include <string.h>

#include "base/mem.h"
#include "loader/system/system_p.h"

void mark_late_parameters(struct system *s)
{
	VEC_EACH(p, &s->params)
		ARRAY_EACH(name, s->product.late_params.at, s->product.late_params.n)
			p->late |= !strcmp(*name, p->name);
}

/* ---- references such as $version ---- */

/* Returns the next reference to the parameter, or NULL. */
static const char *find_reference(const char *text, const char *name)
{
	size_t len = strlen(name);

	for (const char *at = text ? strchr(text, '$') : NULL; at; at = strchr(at + 1, '$'))
		if (parameter_name_length(at + 1) == len && !memcmp(at + 1, name, len))
			return at;
	return NULL;
}

const char *replace_references(struct loader *l, const char *text, const char *name,
                               const char *value)
{
	CLEANUP(sb_release) struct strbuf sb = {0};
	const char *rest = text;

	for (const char *at; (at = find_reference(rest, name)); rest = at + 1 + strlen(name)) {
		sb_addn(&sb, rest, (size_t)(at - rest));
		sb_add(&sb, value);
	}
	if (rest == text)
		return text;
	sb_add(&sb, rest);
	return arena_strdup(&l->arena, sb_text(&sb));
}

bool refers_to_parameter(const parameter_list *params, const char *text, const char *name)
{
	bool refers = find_reference(text, name);

	VEC_EACH(p, params) {
		if (!find_reference(text, p->name))
			continue;
		refers |= find_reference(p->value.text, name) != NULL;
		ARRAY_EACH(choice, p->choices, p->nchoices)
			refers |= find_reference(choice->text, name) != NULL;
	}
	return refers;
}

bool uses_parameter(const struct system *s, const char *name)
{
	VEC_EACH(p, &s->params) {
		if (find_reference(p->value.text, name) || find_reference(p->minimum, name) ||
		    find_reference(p->maximum, name))
			return true;
		ARRAY_EACH(choice, p->choices, p->nchoices)
			if (find_reference(choice->text, name))
				return true;
	}
	for (size_t i = 0; i < COUNT_OF(s->layer.all); i++)
		if (find_reference(s->layer.all[i].text, name))
			return true;
	return false;
}

/* ---- replacing a parameter of the base ---- */

/* Removes a parameter from the copy of a base, whose fields get its default value. */
static void remove_late_parameter(struct loader *l, struct system *base, const char *name)
{
	struct parameter *removed = find_parameter(&base->params, name);
	const char *text = chosen_text(l, removed, removed->value.pos), *value = text ? text : "";
	struct layer *layer = &base->layer;

	VEC_KEEP(p, &base->params, p != removed);
	VEC_EACH(p, &base->params) {
		p->choices = arena_copy(&l->arena, p->choices, p->nchoices * sizeof(*p->choices));
		ARRAY_EACH(choice, p->choices, p->nchoices)
			choice->text = replace_references(l, choice->text, name, value);
		p->value.text = replace_references(l, p->value.text, name, value);
		p->minimum = replace_references(l, p->minimum, name, value);
		p->maximum = replace_references(l, p->maximum, name, value);
	}
	for (size_t i = 0; i < COUNT_OF(layer->all); i++)
		layer->all[i].text = replace_references(l, layer->all[i].text, name, value);
}

const struct system *without_replaced_parameters(struct loader *l, const struct system *s,
                                                 const struct system *base)
{
	struct system *copy = NULL;

	for (size_t i = 0; i < s->params.len; i++) {
		const char *name = s->params.at[i].name;
		const struct parameter *late = find_parameter(&base->params, name);

		if (!late || !late->late || !uses_parameter(s, name))
			continue;
		if (!copy) {
			copy = arena_copy(&l->arena, base, sizeof(*base));
			copy->params.at = ARENA_COPY(&l->arena, &base->params);
		}
		remove_late_parameter(l, copy, name);
	}
	return copy ? copy : base;
}
