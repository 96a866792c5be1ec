/* ignored_changes - compares a submission with its exercise, besides the student's choices. */
#include <string.h>

#include "base/text.h"
#include "exercises/submission_p.h"
#include "model/service.h"

enum { MAX_IGNORED = 20, LONGEST_KEY = 40 };

static bool is_same_node(const struct yaml_node *a, const struct yaml_node *b)
{
	if (!a || !b || a->kind != b->kind)
		return a == b;
	if (a->kind == YAML_TEXT)
		return !strcmp(a->text, b->text);
	const struct yaml_node *other = b->first;

	YAML_EACH(item, a) {
		if (!is_same_node(item, other) || !is_same_node(item->value, other->value))
			return false;
		other = other->next;
	}
	return !other;
}

/* ---- another exercise ---- */

static bool has_other_value(const struct yaml_node *original, const struct yaml_node *submission,
                            const char *key)
{
	const struct yaml_node *value = yaml_get(submission, key);

	return value && !is_same_node(yaml_get(original, key), value);
}

static bool has_other_task(const struct assignment *a, const struct yaml_node *submission)
{
	const struct model *m = a->model;

	for (uint32_t s = 0, n = model_count_own_services(m); s < n; s++)
		if (has_other_value(service_node(a->root, m, s), service_node(submission, m, s), "survive"))
			return true;
	return has_other_value(a->root, submission, "topology") ||
	       has_other_value(a->root, submission, "shared");
}

/* Students may put their name into the title, or change the topology, but rarely do both. */
void check_same_exercise(const struct assignment *a, const struct yaml_node *submission,
                         struct diag_list *errors)
{
	const struct yaml_node *title = yaml_get(submission, "title");

	if (is_same_node(yaml_get(a->root, "title"), title) || !has_other_task(a, submission))
		return;
	struct diag *d = submission_error(errors, title ? title->pos : submission->pos,
	                                  "this is an answer to another exercise, not to '%s'",
	                                  a->name);

	diag_hint(errors, d, "grade it with its own exercise, or begin again with --start");
}

/* ---- changes ---- */

/* Two mappings, and which of their keys may differ. */
struct comparison_of_keys {
	const struct yaml_node *original, *submission;
	const char *service;                     /* whose keys they are, or NULL */
	const struct exercise_service *assigned; /* or NULL */
	bool only_presence;                      /* the values are compared elsewhere */
};

static bool may_differ(const struct comparison_of_keys *c, const char *key)
{
	if (c->service)
		return c->assigned && is_chosen_key(c->assigned, key);
	if (c->only_presence)
		return false;
	if (!strcmp(key, "exercise")) /* the starting file doesn't have it */
		return !yaml_get(c->submission, key);
	return !strcmp(key, "services") || !strcmp(key, "title") || !strcmp(key, "about");
}

static void note_key(struct grade *g, const struct comparison_of_keys *c, const char *key)
{
	struct strbuf name = {0};

	if (may_differ(c, key) || g->ignored.len == MAX_IGNORED)
		return;
	if (c->service)
		sb_addf(&name, "%s.", c->service);
	sb_add_clean(&name, key, strnlen(key, LONGEST_KEY));
	vec_push(&g->ignored, sb_to_arena(&name, &g->arena));
}

static void compare_keys(struct grade *g, const struct comparison_of_keys *c)
{
	if (!c->original || !c->submission || c->submission->kind != YAML_MAPPING)
		return;
	YAML_EACH(key, c->original) {
		const struct yaml_node *value = yaml_get(c->submission, key->text);

		if (!value || !(c->only_presence || is_same_node(key->value, value)))
			note_key(g, c, key->text);
	}
	YAML_EACH(key, c->submission)
		if (yaml_text(key) && !yaml_get(c->original, key->text))
			note_key(g, c, key->text);
}

void find_ignored_changes(struct grade *g, const struct assignment *a,
                          const struct yaml_node *submission)
{
	const struct model *m = a->model;

	compare_keys(g, &(struct comparison_of_keys){.original = a->root, .submission = submission});
	compare_keys(g, &(struct comparison_of_keys){
		.original = yaml_get(a->root, "services"), .submission = yaml_get(submission, "services"),
		.only_presence = true});
	for (uint32_t s = 0, n = model_count_own_services(m); s < n; s++)
		compare_keys(g, &(struct comparison_of_keys){
			.original = service_node(a->root, m, s), .submission = service_node(submission, m, s),
			.service = str_text(m->strings, m->services[s].name),
			.assigned = assignment_service(m, s)});
}

static void note_kept_setting(struct grade *g, const struct model *m, uint32_t service,
                              const char *key, const struct yaml_node *initial)
{
	struct strbuf name = {0}, value = {0};

	sb_addf(&name, "%s.", str_text(m->strings, m->services[service].name));
	sb_add_clean(&name, key, strlen(key));
	sb_add_clean(&value, initial->text, initial->len);
	vec_push(&g->kept, (struct kept_setting){.key = sb_to_arena(&name, &g->arena),
	                                         .value = sb_to_arena(&value, &g->arena)});
}

void find_kept_settings(struct grade *g, const struct assignment *a,
                        const struct yaml_node *submission)
{
	const struct model *m = a->model;

	ARRAY_EACH(assigned, m->exercise->services, m->exercise->nservices) {
		const struct yaml_node *start = service_node(a->root, m, assigned->service);
		const struct yaml_node *chosen = service_node(submission, m, assigned->service);

		ARRAY_EACH(setting, assigned->settings, assigned->nsettings) {
			const struct yaml_node *initial = yaml_get(start, setting->key);

			if (initial && chosen && !yaml_get(chosen, setting->key))
				note_kept_setting(g, m, assigned->service, setting->key, initial);
		}
	}
}
