/*
 * stray_settings - takes settings of a whole service that are written on its replicas
 *
 * Each server has its own configuration file, but the model has one value for a service. If all
 * replicas agree, that is the value. Otherwise, each value that could change a result is a doubt.
 */
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "loader/records_p.h"
#include "loader/system/rack_labels_p.h"
#include "loader/system/system_p.h"
#include "model/level_names.h"

void keep_stray_setting(struct loader *l, struct scalar name, const struct yaml_node *value)
{
	if (value)
		vec_push(&l->stray_settings, (struct stray_setting){name, value, .replica = l->roles.len});
}

void place_stray_settings(struct loader *l, size_t first)
{
	if (first == l->stray_settings.len || l->places.len <= l->roles.len)
		return;
	const size_t n = l->places.len - l->roles.len;
	const domain_id *machines = arena_copy(&l->arena, &l->places.at[l->roles.len],
	                                       n * sizeof(*machines));

	for (size_t i = first; i < l->stray_settings.len; i++) {
		l->stray_settings.at[i].machines = machines;
		l->stray_settings.at[i].nmachines = n;
	}
}

/* In {name: n1}, the key is a mistake for `at`, although it is also a setting. */
static bool is_in_place_of_at(const struct loader *l, const char *key)
{
	const bool has_at = l->places.len > l->roles.len;

	return !has_at && is_word_for_at(key);
}

/* Without `topology` and `levels`, any word for a level is one. `host` alone is a word for `at`. */
static bool is_word_for_level(const struct loader *l, const char *key)
{
	const struct model *m = l->builder.model;
	const size_t n = l->stray_settings.len;

	if (level_named(m, key, strlen(key)))
		return true;
	if (m->ndomains > 1 || l->levels_pos.line)
		return false;
	if (!strcmp(level_usual_name(key), "node"))
		return n && l->stray_settings.at[n - 1].replica == l->roles.len;
	return text_is_any_of(level_usual_name(key), "region", "az", "dc", "rack");
}

bool read_stray_setting(struct loader *l)
{
	const struct product_settings all = product_settings_of_all();
	const char *key = current_event(l)->text;
	const bool is_listed = is_version_key(key) || product_settings_have(&all, key) ||
	                       product_settings_find(&all, "units", key);
	const bool may_be_setting = is_listed || (has_several_words(key) && !strpbrk(key, " :"));

	if (!is_word_for_level(l, key) &&
	    (is_extension_key(key) || is_in_place_of_at(l, key) || !may_be_setting))
		return false;
	const struct scalar name = {arena_strdup(&l->arena, key), current_event(l)->pos};

	events_next(l->events);
	keep_stray_setting(l, name, take_tree(l));
	return true;
}

bool take_level_names(struct loader *l, size_t first, struct scalar ret[MAX_LEVELS + 1])
{
	const size_t before = l->stray_settings.len;

	if (first == before)
		return false;
	l->stray_settings.len = first;
	ARRAY_EACH(s, l->stray_settings.at + first, before - first) {
		const unsigned level = level_named(l->builder.model, s->name.text, strlen(s->name.text));

		if (level && yaml_text(s->value))
			ret[level] = (struct scalar){s->value->text, s->value->pos};
		else
			l->stray_settings.at[l->stray_settings.len++] = *s;
	}
	return l->stray_settings.len < before;
}

struct stray_label stray_setting_as_label(const struct loader *l, size_t index)
{
	const struct stray_setting *s = &l->stray_settings.at[index];

	return (struct stray_label){s->name, {yaml_text(s->value), s->value->pos}};
}

static struct parameter as_parameter(const struct stray_setting *s)
{
	return parameter_with_value(s->name, s->value);
}

static bool is_known(const struct service_draft *draft, const struct system *system,
                     const char *key)
{
	return is_version_key(key) || system_has_parameter(system, key) ||
	       (product_settings_have(&draft->settings, key) &&
	        !product_settings_find(&draft->settings, "sections", key));
}

/* ---- settings that all replicas have ---- */

static bool is_known_variable(struct loader *l, const struct service_draft *draft,
                              const struct system *system, const char *key)
{
	const char *setting = product_setting_of_variable(&draft->settings, key, &l->arena);

	return setting && is_known(draft, system, setting);
}

static bool is_on_all_replicas(const struct loader *l, const struct stray_setting *first, size_t n)
{
	size_t found = 0, last = SIZE_MAX;

	VEC_EACH(s, &l->stray_settings) {
		if (strcmp(s->name.text, first->name.text) != 0)
			continue;
		if (!yaml_text(first->value) || !yaml_is(s->value, first->value->text))
			return false;
		found += s->replica != last ? s->nmachines : 0;
		last = s->replica;
	}
	return found == n;
}

/* If all `n` replicas name their rack, gives the service that setting with the levels. */
static void hoist_rack_labels(struct loader *l, struct service_draft *draft,
                              const struct system *system, size_t n)
{
	const char *key = yaml_text(yaml_get(awareness_of_system(system), "label"));
	CLEANUP(vec_release) rack_labels labels = {0};
	struct parameter levels = {0};

	if (!key)
		return;
	VEC_EACH(s, &l->stray_settings) {
		if (strcmp(s->name.text, key) != 0 || !yaml_text(s->value) || !s->value->len)
			continue;
		levels = as_parameter(s);
		ARRAY_EACH(machine, s->machines, s->nmachines)
			vec_push(&labels, (struct rack_label){*machine, s->value->text});
	}
	if (labels.len != n || !levels.name)
		return;
	levels.value.text = TEXT(&l->arena, sb_add_labeled_levels, l->builder.model, &labels);
	levels.is_of_replica = true;
	vec_push(&draft->params, levels);
}

void hoist_common_settings(struct loader *l, struct service_draft *draft,
                           const struct system *system)
{
	const size_t own = draft->params.len;

	if (draft->service.nshards != 1 || !l->stray_settings.len)
		return;
	const size_t n = l->builder.replicas.len -
	                 l->builder.first_replica.at[draft->service.first_shard];

	hoist_rack_labels(l, draft, system, n);
	VEC_EACH(s, &l->stray_settings)
		if ((is_known(draft, system, s->name.text) ||
		     is_known_variable(l, draft, system, s->name.text)) &&
		    !find_parameter(&draft->params, s->name.text) && is_on_all_replicas(l, s, n))
			vec_push(&draft->params, as_parameter(s));
	for (size_t i = own; i < draft->params.len; i++)
		VEC_KEEP(s, &l->stray_settings, strcmp(s->name.text, draft->params.at[i].name) != 0);
}

/* ---- settings that only some have ---- */

static void report_unknown_key(struct loader *l, const struct service_draft *draft,
                               const struct system *system, const struct parameter *p)
{
	struct diag *d = error_at(l, UNKNOWN_KEY, p->key, MSG_UNKNOWN_KEY,
	                          shown(l, name_as_written(p)));
	struct did_you_mean s = did_you_mean_begin(p->name);

	if (!d || !load_may_suggest(&l->errors, 1))
		return;
	did_you_mean_offer(&s, "version");
	VEC_EACH(known, &system->params)
		did_you_mean_offer(&s, known->name);
	for (const char *const *name = product_settings_names(&draft->settings, &l->arena); *name;
	     name++)
		did_you_mean_offer(&s, *name);
	if (s.best && s.distance)
		load_error_suggest(&l->errors, d, &s);
	else
		hint_replica(l, p->name, d);
}

static void take_stray_key(struct loader *l, struct service_draft *draft,
                           const struct system *system, const struct parameter *p)
{
	if (!is_known(draft, system, p->name)) {
		if (!(is_qualified_setting(p) || draft->has_leftovers) ||
		    !take_unlisted_setting(l, draft, system, p))
			report_unknown_key(l, draft, system, p);
		return;
	}
	const struct yaml_node *uneven = doubt_of_uneven_setting(&draft->settings, p->name,
	                                                         setting_text(p));

	if (is_version_key(p->name))
		take_replica_version(l, draft, system, p);
	else if (uneven)
		suspect_setting(draft, p, uneven);
	else if (product_settings_find(&draft->settings, "parsed", p->name))
		suspect_parsed_replica_setting(l, draft, system, p);
	else
		suspect_replica_setting(l, draft, system, p);
	list_unmodeled_once(draft, p);
}

void take_stray_settings(struct loader *l, struct service_draft *draft, const struct system *system)
{
	VEC_EACH(s, &l->stray_settings) {
		CLEANUP(vec_release) parameter_list keys = plain_keys_of(l, draft, system, as_parameter(s));

		VEC_EACH(p, &keys) {
			p->is_of_replica = true;
			take_stray_key(l, draft, system, p);
		}
	}
}
