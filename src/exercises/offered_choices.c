/*
 * offered_choices - checks that students can use each value that an exercise offers.
 *
 * Each value is tried in a submission of its own, which otherwise is the starting file. Only errors
 * at that value count, because students can avoid the others with their remaining choices.
 */
#include <string.h>

#include "exercises/submission_p.h"
#include "model/service.h"

/* A value in `choose` or `roles`. */
struct offer {
	const struct assignment *assignment;
	const struct exercise_service *assigned;
	const char *key; /* NULL for a role */
	struct yaml_node value;
};

static struct yaml_node text_node(const char *text)
{
	return (struct yaml_node){.kind = YAML_TEXT, .text = text, .len = (uint32_t)strlen(text)};
}

static struct yaml_node *new_node(struct arena *arena, struct yaml_node node)
{
	return arena_copy(arena, &node, sizeof(node));
}

/* Puts a key before the others. */
static void put_key(struct arena *arena, struct yaml_node *mapping, const char *name,
                    const struct yaml_node *value)
{
	struct yaml_node *key = new_node(arena, text_node(name));

	key->value = value;
	key->next = mapping->first;
	mapping->first = key;
}

static struct yaml_node *new_mapping(struct arena *arena, const char *key,
                                     const struct yaml_node *value)
{
	struct yaml_node *mapping = new_node(arena, (struct yaml_node){.kind = YAML_MAPPING});

	put_key(arena, mapping, key, value);
	return mapping;
}

/* Returns the list with a role for its first replica. */
static const struct yaml_node *with_role(struct arena *arena, const struct yaml_node *replicas,
                                         const struct yaml_node *role)
{
	const struct yaml_node *first = replicas->first;
	const struct yaml_node *at = first->kind == YAML_TEXT ? first : yaml_get(first, "at");
	struct yaml_node *replica = new_mapping(arena, "at", at), *list = new_node(arena, *replicas);

	put_key(arena, replica, "role", role);
	replica->next = first->next;
	list->first = replica;
	return list;
}

/* `system` is NULL for that of the starting file. */
static const struct yaml_node *submission_with(struct arena *arena, const struct offer *o,
                                               const char *system)
{
	const struct model *m = o->assignment->model;
	uint32_t service = o->assigned->service;
	const struct yaml_node *replicas =
		yaml_get(service_node(o->assignment->root, m, service), "replicas");
	struct yaml_node *choices =
		new_mapping(arena, "replicas", o->key ? replicas : with_role(arena, replicas, &o->value));

	if (o->key)
		put_key(arena, choices, o->key, &o->value);
	if (system)
		put_key(arena, choices, "system", new_node(arena, text_node(system)));
	return new_mapping(
		arena, "services",
		new_mapping(arena, str_text(m->strings, m->services[service].name), choices));
}

/* Returns whether the loader accepts the value. If not, copies its error to `errors`, if given. */
static bool try_offer(const struct offer *o, const char *system, struct diag_list *errors)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(submission_text_release) struct submission_text text = {0};
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct model *m = load_submission(&text, o->assignment, submission_with(&arena, o, system),
	                                  &diags);

	if (m)
		model_free(m);
	DIAG_EACH(d, &diags) {
		if (d->severity != SEVERITY_ERROR ||
		    !is_same_position(position_in_submission(&text, d->pos), o->value.pos))
			continue;
		if (errors)
			copy_error(errors, &text, d);
		return false;
	}
	return true;
}

/* Parameters and roles can belong to only one of the systems that students choose from. */
static bool suits_offered_system(const struct offer *o)
{
	ARRAY_EACH(setting, o->assigned->settings, o->assigned->nsettings) {
		if (strcmp(setting->key, "system") != 0 || setting->key == o->key)
			continue;
		ARRAY_EACH(system, setting->values.all, setting->values.n)
			if (try_offer(o, *system, NULL))
				return true;
	}
	return false;
}

/* `listed` is where the exercise has the words. Reports only the first that is wrong. */
static void check_words(struct offer o, const struct allowed_words *words,
                        const struct yaml_node *listed, struct diag_list *errors)
{
	ARRAY_EACH(word, words->all, words->n) {
		o.value = text_node(*word);
		o.value.pos = listed ? listed->pos : o.assigned->pos;
		YAML_EACH(item, listed)
			if (yaml_is(item, *word))
				o.value.pos = item->pos;
		if (!suits_offered_system(&o) && !try_offer(&o, NULL, errors))
			return;
	}
}

void check_offered_choices(const struct assignment *a, struct diag_list *errors)
{
	const struct exercise *exercise = a->model->exercise;

	ARRAY_EACH(assigned, exercise->services, exercise->nservices) {
		const struct yaml_node *entry =
			service_node(yaml_get(a->root, "exercise"), a->model, assigned->service);
		struct offer o = {.assignment = a, .assigned = assigned};

		check_words(o, &assigned->roles, yaml_get(entry, "roles"), errors);
		ARRAY_EACH(setting, assigned->settings, assigned->nsettings) {
			o.key = setting->key;
			check_words(o, &setting->values, yaml_get(yaml_get(entry, "choose"), o.key), errors);
		}
	}
}
