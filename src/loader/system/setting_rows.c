/* setting_rows - selects the rows of settings.yaml that apply to a service */
#include <string.h>

#include "base/text.h"
#include "loader/system/system_p.h"
#include "model/assumed_setting.h"
#include "model/level_names.h"

static const char *backup_interval(const struct loader *l, const struct service_draft *draft)
{
	const char *every = draft->layer.fields[SYSTEM_EVERY].text;

	if (!draft->service.nshards)
		return "never";
	const struct listed_members first = listed_members_of(&l->builder, draft->service.first_shard);

	if (!l->backups.len && !memchr(first.roles, ROLE_BACKUP, first.n))
		return "never";
	return every ? every : ABSENT_SETTING;
}

static const char *count_listed_regions(struct loader *l, const struct service *s)
{
	const unsigned level = level_of_system(l->builder.model, "region");

	if (!s->nshards || !level)
		return ABSENT_SETTING;
	return arena_printf(&l->arena, "%u",
	                    (unsigned)count_domains_above(&l->builder, s, level, MAX_REPLICAS, true));
}

/* Counts the domains with replicas on the widest level that has several. */
static const char *count_listed_sites(struct loader *l, const struct service *s)
{
	uint32_t n = 1;

	for (unsigned level = 1; s->nshards && n < 2 && level <= l->builder.model->nlevels; level++)
		n = count_domains_above(&l->builder, s, level, MAX_REPLICAS, true);
	return arena_printf(&l->arena, "%u", (unsigned)n);
}

/* Counts the members of the first shard that have one of two roles, as far as the file says so. */
static const char *count_in_roles(struct loader *l, const struct service *s,
                                  const struct system *system, enum role one, enum role other)
{
	unsigned n = 0;

	if (!s->nshards)
		return ABSENT_SETTING;
	const struct listed_members first = listed_members_of(&l->builder, s->first_shard);

	ARRAY_EACH(written, first.roles, first.n) {
		const enum role role = role_meant_in(l, system, *written);

		n += role == one || role == other;
	}
	return arena_printf(&l->arena, "%u", n);
}

static bool replica_has_setting(const struct loader *l, domain_id place, const char *key)
{
	VEC_EACH(s, &l->stray_settings)
		ARRAY_EACH(machine, s->machines, text_is_same_word(s->name.text, key) ? s->nmachines : 0)
			if (*machine == place)
				return true;
	return false;
}

/* Returns whether each voter has a setting of its own, also if witnesses or standbys don't. */
static bool is_set_on_each_voter(const struct loader *l, const struct service *s,
                                 const struct system *system, const char *key)
{
	if (s->nshards != 1 || !l->stray_settings.len)
		return false;
	const struct listed_members listed = listed_members_of(&l->builder, s->first_shard);

	for (uint32_t i = 0; i < listed.n; i++)
		if (role_meant_in(l, system, listed.roles[i]) == ROLE_VOTER &&
		    !replica_has_setting(l, listed.places[i], key))
			return false;
	return true;
}

/* Returns what the service has for a key of `with`. */
static const char *written_value(struct loader *l, const struct service_draft *draft,
                                 const struct system *system, const char *key)
{
	const struct parameter *target = parameter_set_by(system, &system->params, key);

	if (!strcmp(key, "needs"))
		return service_has_needs(l) ? "..." : ABSENT_SETTING;
	if (!strcmp(key, "system"))
		return draft->system.text ? draft->system.text : ABSENT_SETTING;
	if (!strcmp(key, "version"))
		return draft->version.text ? draft->version.text : ABSENT_SETTING;
	if (!strcmp(key, REPLICATION_FACTOR) && draft->factor.text)
		return draft->factor.text;
	if (!strcmp(key, "rpo"))
		return draft->service.rpo.set ? "..." : ABSENT_SETTING;
	if (!strcmp(key, "rto"))
		return draft->service.rto.set ? "..." : ABSENT_SETTING;
	if (!strcmp(key, "machines"))
		return listed_machines_text(l, draft);
	if (!strcmp(key, "regions"))
		return count_listed_regions(l, &draft->service);
	if (!strcmp(key, "sites"))
		return count_listed_sites(l, &draft->service);
	if (!strcmp(key, "witnesses"))
		return count_in_roles(l, &draft->service, system, ROLE_WITNESS, ROLE_ARBITER);
	if (!strcmp(key, "servers"))
		return count_in_roles(l, &draft->service, system, ROLE_VOTER, ROLE_STANDBY);
	if (!strcmp(key, "every"))
		return backup_interval(l, draft);
	VEC_EACH(p, &draft->params)
		if (text_is_same_word(p->name, key) || !strcmp(name_set_by(system, p->name), key) ||
		    (target && parameter_set_by(system, &system->params, p->name) == target))
			return setting_text(p);
	const int field = system_field_named(key);

	if (field >= 0 && draft->layer.fields[field].text)
		return draft->layer.fields[field].text;
	if (is_set_on_each_voter(l, &draft->service, system, key))
		return "...";
	return target && target->redefined ? setting_text(target) : ABSENT_SETTING;
}

static bool meets_conditions(struct loader *l, const struct service_draft *draft,
                             const struct system *system, const struct yaml_node *row)
{
	YAML_EACH(key, yaml_get(row, "with"))
		if (!setting_value_fits_any(key->value->text, written_value(l, draft, system, key->text),
		                            NULL))
			return false;
	return true;
}

struct product_settings rows_of_product(const struct service_draft *draft,
                                        const struct system *system)
{
	const char *builtin = system->pos.line ? system->builtin_name : system->name;

	const bool has_known_label = draft->label && system_meant_by(draft->label);
	const char *name = has_known_label ? draft->label : draft->system.text;

	return product_settings_of(system->pos.line ? system->product_name : name,
	                           builtin ? builtin_system(builtin) : NULL);
}

void find_product_settings(struct service_draft *draft, const struct system *system)
{
	const struct product_settings all = rows_of_product(draft, system);

	draft->settings.nrows = 0;
	ARRAY_EACH(row, all.rows, all.nrows)
		if (!yaml_get(*row, "with"))
			draft->settings.rows[draft->settings.nrows++] = *row;
}

void add_conditional_rows(struct loader *l, struct service_draft *draft,
                          const struct system *system)
{
	const struct product_settings all = rows_of_product(draft, system);

	draft->settings.nrows = 0;
	ARRAY_EACH(row, all.rows, all.nrows)
		if (meets_conditions(l, draft, system, *row))
			draft->settings.rows[draft->settings.nrows++] = *row;
}
