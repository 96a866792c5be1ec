/*
 * keyspace - reads the replication of a Cassandra keyspace: {class: ..., dc1: 3, dc2: 2}
 *
 * NetworkTopologyStrategy keeps copies only in the datacenters that it names, and at most one on
 * each machine. SimpleStrategy takes the next machines of the ring, wherever they are.
 */
#include <stdlib.h>
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"
#include "model/assumed_setting.h"
#include "model/level_names.h"

static const char class_key[] = "class", level_key[] = "dc";

struct datacenter {
	struct scalar name;
	uint32_t copies;
	domain_id domain; /* NO_DOMAIN if no domain with replicas has this name */
};

struct keyspace {
	struct parameter key;
	struct scalar factor; /* for datacenters that it doesn't name */
	VEC(struct datacenter) datacenters;
};

static void keyspace_release(struct keyspace *k)
{
	vec_free(&k->datacenters);
}

static void set_key(struct service_draft *draft, const char *name, struct scalar value)
{
	if (!find_parameter(&draft->params, name))
		vec_push(
			&draft->params,
			(struct parameter){.name = name, .key = value.pos, .value = value, .is_set = true});
}

/* ---- datacenters and their domains ---- */

static domain_id find_above_replicas(const struct builder *b, const struct service *s,
                                     const char *name)
{
	const struct model *m = b->model;

	for (size_t i = b->first_replica.at[s->first_shard]; i < b->replicas.len; i++)
		for (domain_id d = b->replicas.at[i]; d != ROOT; d = m->domains[d].parent)
			if (!strcmp(str_text(m->strings, m->domains[d].name), name))
				return d;
	return NO_DOMAIN;
}

static uint32_t count_replicas_in(const struct builder *b, const struct service *s, domain_id d)
{
	uint32_t n = 0;

	for (size_t i = b->first_replica.at[s->first_shard]; i < b->replicas.len; i++)
		n += domain_contains(b->model, d, b->replicas.at[i]);
	return n;
}

/* Lists the domains of a level that have replicas. */
static domain_list domains_with_replicas(const struct builder *b, const struct service *s,
                                         unsigned level)
{
	domain_list all = {0};

	for (domain_id d = 0; d < b->model->ndomains; d++)
		if (b->model->domains[d].level == level && count_replicas_in(b, s, d))
			vec_push(&all, d);
	return all;
}

/* Returns the level of the datacenters if all of them are domains of one, or else 0. */
static unsigned level_of_names(const struct model *m, const struct keyspace *k)
{
	unsigned level = 0;

	VEC_EACH(dc, &k->datacenters) {
		if (dc->domain == NO_DOMAIN && !dc->copies)
			continue;
		if (dc->domain == NO_DOMAIN || (level && level != m->domains[dc->domain].level))
			return 0;
		level = m->domains[dc->domain].level;
	}
	return level;
}

/* Returns the level that the service has for its datacenters, or 0 if there is only one. */
static unsigned level_of_service(const struct loader *l, const struct service_draft *draft,
                                 const struct system *system)
{
	const struct parameter *set = find_parameter(&draft->params, level_key);

	if (set && set->value.text)
		return level_meant(l->builder.model, set->value.text, strlen(set->value.text));
	return named_level_above(l, find_parameter(&system->params, level_key), &draft->service);
}

/* Other names than those of the topology are enough if each datacenter has the same number. */
static void match_by_count(struct loader *l, struct keyspace *k, const domain_list *domains)
{
	const struct datacenter *unknown = k->datacenters.at;
	bool fits = k->datacenters.len == domains->len;

	VEC_EACH(dc, &k->datacenters) {
		fits &= dc->copies == k->datacenters.at->copies;
		unknown = dc->domain == NO_DOMAIN ? dc : unknown;
	}
	for (size_t i = 0; i < k->datacenters.len; i++)
		k->datacenters.at[i].domain = fits ? domains->at[i] : NO_DOMAIN;
	if (fits)
		return;
	struct diag *d = error_at(l, BAD_CHOICE, unknown->name.pos, MSG_UNKNOWN_DATACENTER,
	                          shown(l, unknown->name.text));

	add_hint(l, d,
	         "name domains of one level in 'topology', and list their machines in 'replicas'");
}

/* Returns the name of the first possible level with a domain for each datacenter, or NULL. */
static const char *level_by_count(const struct loader *l, const struct service *s,
                                  const struct parameter *p, const struct keyspace *k)
{
	ARRAY_EACH(name, p->above.at, p->above.n) {
		const unsigned level = level_of_system(l->builder.model, *name);

		if (level &&
		    count_domains_above(&l->builder, s, level, UINT32_MAX, false) == k->datacenters.len)
			return level_label(l->builder.model, level);
	}
	return NULL;
}

static void find_domains(struct loader *l, struct service_draft *draft, const struct system *system,
                         struct keyspace *k)
{
	const struct model *m = l->builder.model;

	VEC_EACH(dc, &k->datacenters)
		dc->domain = find_above_replicas(&l->builder, &draft->service, dc->name.text);
	const unsigned named = level_of_names(m, k);
	const struct parameter *p = find_parameter(&system->params, level_key);
	const char *meant = named ? level_label(m, named) : level_by_count(l, &draft->service, p, k);

	if (meant)
		set_key(draft, level_key, (struct scalar){meant, k->key.key});
	const unsigned level = level_of_service(l, draft, system);
	CLEANUP(vec_release)
	domain_list all = domains_with_replicas(&l->builder, &draft->service, level);

	if (!named || named != level)
		match_by_count(l, k, &all);
	else if (k->factor.text)
		VEC_EACH(d, &all) {
			bool is_named = false;

			VEC_EACH(dc, &k->datacenters)
				is_named |= dc->domain == *d;
			if (!is_named)
				vec_push(&k->datacenters,
				         (struct datacenter){k->factor, (uint32_t)atoi(k->factor.text), *d});
		}
}

/* ---- the number of copies ---- */

static void set_factor(struct loader *l, struct service_draft *draft, struct scalar factor)
{
	if (!draft->factor.text) {
		draft->factor = factor;
	} else if (strcmp(draft->factor.text, factor.text) != 0) {
		struct diag *d = error_at(l, CLASHING_KEYS, factor.pos, MSG_PARAMETER_SET_TWICE,
		                          "replication", REPLICATION_FACTOR);

		load_error_also(d, draft->factor.pos, "the other one");
	}
}

static void add_lower_factor(struct keyspace_gaps *keyspace, const struct datacenter *dc)
{
	struct fewer_copies *fewer = &keyspace->fewer;

	keyspace->has_too_many_factors |= fewer->len == MAX_FEWER_COPIES;
	if (keyspace->has_too_many_factors)
		return;
	fewer->domains[fewer->len] = dc->domain;
	fewer->copies[fewer->len++] = (uint8_t)dc->copies;
}

/* Keeps the machines of the datacenters that have copies, and the number for each. */
static void place_in_datacenters(struct loader *l, struct service_draft *draft,
                                 const struct keyspace *k)
{
	CLEANUP(vec_release) domain_list with_copies = {0};
	uint32_t most = 0;

	VEC_EACH(dc, &k->datacenters) {
		if (!dc->copies || dc->domain == NO_DOMAIN)
			continue;
		vec_push(&with_copies, dc->domain);
		most = MAX(most, dc->copies);
	}
	if (!most)
		return;
	keep_members_in(l, &draft->service, &with_copies);
	set_factor(l, draft,
	           (struct scalar){arena_printf(&l->arena, "%u", (unsigned)most), k->key.key});
	VEC_EACH(dc, &k->datacenters)
		if (dc->copies && dc->domain != NO_DOMAIN && dc->copies < most)
			add_lower_factor(&draft->keyspace, dc);
}

/* ---- the mapping ---- */

/* Returns false after an error. */
static bool read_keyspace(struct loader *l, struct service_draft *draft, struct keyspace *k)
{
	uint32_t all = 0;

	YAML_EACH(key, k->key.tree) {
		const char *text = yaml_text(key->value);
		const struct scalar value = {text ? text : "", key->value->pos};
		uint32_t copies = 0;

		if (yaml_is(key, class_key)) {
			set_key(draft, class_key, value);
			continue;
		}
		if (!parse_number(l, value, 0, MAX_COPIES, &copies))
			return false;
		all += copies;
		if (yaml_is(key, REPLICATION_FACTOR))
			k->factor = value;
		else
			vec_push(&k->datacenters,
			         (struct datacenter){{key->text, key->pos}, copies, NO_DOMAIN});
	}
	const struct parameter *usual = find_parameter(&draft->params, "default_keyspace_rf");

	if (usual && usual->value.text && !k->factor.text && !k->datacenters.len) {
		k->factor = usual->value;
		VEC_KEEP(p, &draft->params, p != usual);
		return true;
	}
	if (!all)
		add_hint(l, error_at(l, MISSING_KEY, k->key.value.pos, MSG_KEYSPACE_WITHOUT_COPIES),
		         "add a number for each datacenter, as in 'dc1: 3', or 'replication_factor: 3'");
	return all;
}

static bool has_simple_strategy(const struct service_draft *draft)
{
	const struct parameter *class = find_parameter(&draft->params, class_key);

	return class && setting_value_fits("*SimpleStrategy", setting_text(class), NULL);
}

/* Writes the mapping again with three copies wherever it has one or two, for advice. */
static void offer_more_copies(struct loader *l, const struct parameter *mapping,
                              struct keyspace_gaps *ret)
{
	CLEANUP(sb_release) struct strbuf entries = {0};
	bool has_few = false;

	YAML_EACH(key, mapping->tree) {
		const bool is_few = text_is_any_of(key->value->text, "1", "2");

		if (!key->value->text)
			return;
		sb_addf(&entries, "%s%s: %s", entries.len ? ", " : "", key->text,
		        is_few ? "3" : key->value->text);
		has_few |= is_few;
	}
	if (!has_few)
		return;
	ret->more_copies_key = name_as_written(mapping);
	ret->more_copies = arena_printf(&l->arena, "{%s}", sb_text(&entries));
}

static void take_mapping(struct loader *l, struct service_draft *draft, const struct system *system,
                         struct parameter key)
{
	CLEANUP(keyspace_release) struct keyspace k = {.key = key};

	draft->keyspace.pos = key.key;
	if (!read_keyspace(l, draft, &k) || !draft->service.nshards || l->errors.count)
		return;
	offer_more_copies(l, &key, &draft->keyspace);
	if (!k.datacenters.len) {
		set_factor(l, draft, k.factor);
	} else if (has_simple_strategy(draft)) {
		add_hint(l,
		         error_at(l, UNKNOWN_KEY, k.datacenters.at->name.pos, MSG_UNKNOWN_KEY,
		                  shown(l, k.datacenters.at->name.text)),
		         "SimpleStrategy only has 'replication_factor'");
	} else if (draft->replicas.line) {
		find_domains(l, draft, system, &k);
		place_in_datacenters(l, draft, &k);
	} else {
		vec_push(&draft->unmodeled,
		         (struct scalar){key.name, key.key}); /* `shards` has the copies */
	}
}

static void report_factors(struct loader *l, struct src_pos pos)
{
	struct diag *d = error_at(l, WRONG_TYPE, pos,
	                          "'replication_factor' is a single number, not a mapping");

	add_hint(l, d,
	         "write one number. If the numbers differ, list the replicas under "
	         "'shards'");
}

void take_keyspace(struct loader *l, struct service_draft *draft, const struct system *system)
{
	const struct parameter *replication = find_parameter(&draft->params, "replication");

	if (!product_settings_find(&draft->settings, "keyspaces", "replication") ||
	    !find_parameter(&system->params, level_key)) {
		if (draft->factors.tree)
			report_factors(l, draft->factors.value.pos);
		return;
	}
	if (draft->factors.tree) {
		take_mapping(l, draft, system, draft->factors);
	} else if (replication && replication->tree && replication->tree->kind == YAML_MAPPING) {
		take_mapping(l, draft, system, *replication);
		VEC_KEEP(p, &draft->params, strcmp(p->name, "replication") != 0);
	}
	if (!has_simple_strategy(draft) || !draft->service.nshards)
		return;
	const unsigned level = level_of_service(l, draft, system);

	draft->keyspace.pos = find_parameter(&draft->params, class_key)->key;
	draft->keyspace.ignores_datacenters = level && count_domains_above(&l->builder, &draft->service,
	                                                                   level, 2, false) == 2;
	VEC_KEEP(p, &draft->params, strcmp(p->name, level_key) != 0);
	set_key(draft, level_key, (struct scalar){"root", draft->keyspace.pos});
}

/* ---- unknowns ---- */

/* Returns how many of the levels for writes and for reads count in each datacenter. */
static unsigned count_local_levels(const parameter_list *params)
{
	unsigned n = 0;

	VEC_EACH(p, params)
		n += setting_value_fits("*_consistency", p->name, NULL) &&
		     setting_value_fits_any("LOCAL?* EACH?*", setting_text(p), NULL);
	return n;
}

static void add_unsimulated(struct loader *l, struct unknown d)
{
	d.interpretation = INTERPRET_MORE;
	d.is_plausible = true;
	vec_push(&l->unknowns, d);
}

void add_keyspace_unknowns(const struct system_use *u, const struct service_draft *draft)
{
	struct loader *l = u->l;
	struct arena *arena = &l->builder.model->arena;

	if (!draft->keyspace.has_too_many_factors && !draft->keyspace.ignores_datacenters)
		return;
	const unsigned local_levels = count_local_levels(&u->params);
	struct unknown d = system_unknown(l, u->system, (uint32_t)l->services.len, "replication");

	d.pos = draft->keyspace.pos;
	if (draft->keyspace.has_too_many_factors) {
		d.text = arena_printf(arena, "%s has fewer copies in more than %d datacenters",
		                      draft->entry.name, MAX_FEWER_COPIES);
		d.worse = "requests need the further ones";
		d.fix = "list the replicas of each range under 'shards'";
		add_unsimulated(l, d);
	} else if (local_levels) {
		d.text = arena_printf(arena, "%s has SimpleStrategy in several datacenters",
		                      draft->entry.name);
		d.worse = "a client's datacenter has too few of the copies";
		d.fix = "use NetworkTopologyStrategy, or write 'consistency: QUORUM'";
		add_unsimulated(l, d);
	}
}
