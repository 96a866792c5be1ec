/* setting_readers - passes the settings in `parsed` of settings.yaml to their readers */
#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"
#include "model/assumed_setting.h"

/*
 * Kafka's flusher runs once in this interval, and flushes the logs that are older than flush.ms,
 * which is the same interval by default. The kernel may be faster.
 */
static const char *read_flusher_interval(struct setting_reader *r, struct parameter *p)
{
	const struct parameter *by_kernel = find_parameter(&r->system->params, "flush_ms");
	const struct parameter *age = p;
	duration interval, oldest, usual;

	VEC_EACH(other, &r->draft->params)
		if (text_is_same_word(other->name, "log.flush.interval.ms"))
			age = other;
	if (by_kernel && setting_read_duration(setting_text(by_kernel), "ms", &usual) &&
	    setting_read_duration(setting_text(p), "ms", &interval) &&
	    setting_read_duration(setting_text(age), "ms", &oldest) && interval < usual - oldest)
		imply_parameter(r, p, by_kernel->name,
		                arena_printf(&r->l->arena, "%" PRId64 "us", interval + oldest));
	return NULL;
}

static bool is_data_node(const char *word, const struct system *system)
{
	ARRAY_EACH(name, system->role_names, system->nrole_names)
		if (text_is_same_word(name->word, word))
			return strcmp(name->role.text, NON_MEMBER) != 0;
	return true;
}

/* Elasticsearch's "0-2" or "0-all": a copy on each data node, up to that many replicas. */
static const char *read_replica_range(struct setting_reader *r, struct parameter *p)
{
	const char *dash = strchr(setting_text(p), '-');
	struct service_draft *draft = r->draft;
	unsigned long copies = 0;

	if (!dash || !draft->replicas.line || !draft->service.nshards || draft->factor.text)
		return NULL;
	const struct listed_members nodes =
		listed_members_of(&r->l->builder, draft->service.first_shard);

	ARRAY_EACH(role, nodes.roles, nodes.n)
		copies += *role != ROLE_BACKUP && is_data_node(role_word_of(r->l, *role), r->system);
	if (is_whole_number(dash + 1) && strtoul(dash + 1, NULL, 10) < copies)
		copies = strtoul(dash + 1, NULL, 10) + 1;
	draft->factor.text = arena_printf(&r->l->arena, "%lu", copies);
	draft->factor.pos = p->value.pos;
	return NULL;
}

static const struct setting_grammar {
	const char *name;
	setting_read_fn *read;
	member_match_fn *match; /* or NULL */
} grammars[] = {
	{"controllers", read_controllers, NULL},
	{"flusher-interval", read_flusher_interval, NULL},
	{"node-roles", read_node_roles, NULL},
	{"replica-range", read_replica_range, NULL},
	{"save-points", read_save_points, NULL},
	{"standby-names", read_standby_names, match_standby_names},
	{"voters", read_voters, match_voters},
};

static const struct setting_grammar *grammar_of(const struct yaml_node *entry)
{
	size_t i = 0;

	while (!yaml_is(yaml_get(entry->value, "as"), grammars[i].name)) {
		i++;
		assert(i < COUNT_OF(grammars));
	}
	return &grammars[i];
}

static void read_one(struct setting_reader *r, struct parameter *p)
{
	const struct yaml_node *entry = product_settings_find(&r->draft->settings, "parsed", p->name);
	const struct parameter *declared = find_parameter(&r->system->params, p->name);

	if (!entry || (declared && declared->is_own))
		return;
	const char *doubt = grammar_of(entry)->read(r, p);

	if (doubt)
		suspect_modeled_setting(r->draft, p, yaml_get(entry->value, doubt));
}

void read_parsed_settings(struct loader *l, struct service_draft *draft,
                          const struct system *system)
{
	struct setting_reader r = {.l = l, .draft = draft, .system = system};

	VEC_EACH(p, &draft->params)
		read_one(&r, p);
	vec_append_all(&draft->params, &r.implied);
	vec_free(&r.implied);
	find_voting_nodes(l, draft);
}

void suspect_parsed_replica_setting(struct loader *l, struct service_draft *draft,
                                    const struct system *system, const struct parameter *p)
{
	const struct yaml_node *entry = product_settings_find(&draft->settings, "parsed", p->name);
	const struct yaml_node *on_replicas = yaml_get(entry->value, "on-replicas");
	struct setting_reader r = {.l = l, .draft = draft, .system = system};
	struct parameter key = *p;

	if (yaml_is(on_replicas, "read"))
		read_one(&r, &key);
	VEC_EACH(implied, &r.implied) {
		implied->is_of_replica = true;
		implied->written = p->name;
		suspect_setting(draft, implied, NULL);
	}
	vec_free(&r.implied);
	if (is_setting_doubt(on_replicas))
		suspect_setting(draft, p, on_replicas);
	else
		suspect_replica_setting(l, draft, system, &key);
}

void match_named_members(struct loader *l, struct service_draft *draft)
{
	const struct parameter *key = &draft->named_members.key;
	const struct service *s = &draft->service;

	if (!key->name)
		return;
	const struct yaml_node *entry = product_settings_find(&draft->settings, "parsed", key->name);
	member_match_fn *match = grammar_of(entry)->match;

	for (uint32_t i = 0; match && i < s->nshards; i++) {
		const char *doubt = match(l, draft, s->first_shard + i);

		if (doubt)
			suspect_modeled_setting(draft, key, yaml_get(entry->value, doubt));
	}
}
