/*
 * topology_defaults - parameters whose default depends on where the replicas are
 *
 * Most name a level, such as the one that Cassandra calls a datacenter. A *building* is a
 * datacenter inside a zone. What a product calls one datacenter or region usually spans several.
 */
#include <stdlib.h>
#include <string.h>

#include "loader/system/system_p.h"
#include "loader/values_p.h"
#include "model/level_names.h"

/* ---- where the replicas are ---- */

uint32_t count_domains_above(const struct builder *b, const struct service *s,
                             unsigned level, uint32_t most, bool on_it)
{
	const struct model *m = b->model;
	CLEANUP(table_release) struct table seen = {0};
	uint32_t n = 0;

	for (size_t i = b->first_replica.at[s->first_shard]; i < b->replicas.len && n < most; i++) {
		const domain_id at = b->replicas.at[i];

		if (m->domains[at].level + (unsigned)on_it > level)
			n += table_find_or_add(&seen, domain_at_level(m, at, level), n) == n;
	}
	return n;
}

/* Level 0 is the whole topology. */
static uint32_t count_sites(const struct loader *l, const struct service *s, unsigned level)
{
	return level ? count_domains_above(&l->builder, s, level, UINT32_MAX, true) : 1;
}

/* Returns whether a domain of the level has `n` replicas of one shard. Backups don't count. */
static bool has_replicas_together(const struct builder *b, const struct service *s, unsigned level,
                                  uint32_t n)
{
	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++) {
		const struct listed_members listed = listed_members_of(b, shard);

		for (uint32_t i = 0; i + n <= listed.n; i++) {
			const domain_id site = domain_at_level(b->model, listed.places[i], level);
			uint32_t here = 0;

			for (uint32_t k = i; k < listed.n && site != NO_DOMAIN; k++)
				here += listed.roles[k] != ROLE_BACKUP &&
				        domain_contains(b->model, site, listed.places[k]);
			if (here >= n)
				return true;
		}
	}
	return false;
}

/* ---- buildings ---- */

static bool is_level_of_buildings(const struct model *m, unsigned level)
{
	const unsigned zones = level_of_system(m, "az");

	return zones && zones < level && level == level_of_system(m, "dc");
}

/* Returns over how many datacenters an export spreads the current service, or 0 if none does. */
static uint32_t exported_datacenters(const struct loader *l)
{
	return l->exported_datacenters.service == l->services.len ? l->exported_datacenters.n : 0;
}

/* Returns whether the level has buildings, and they are too small to be the system's sites. */
static bool has_mere_buildings(const struct loader *l, const struct parameter *p, unsigned level,
                               const struct service *s)
{
	if (!p->site_size || !s->nshards || !is_level_of_buildings(l->builder.model, level))
		return false;
	if (exported_datacenters(l))
		return count_sites(l, s, level) > exported_datacenters(l);
	if (l->source->is_imported || (p->pairs.n && count_sites(l, s, level) == 2))
		return false;
	return !has_replicas_together(&l->builder, s, level, p->site_size);
}

/* ---- the level ---- */

/* Returns whether the level can separate the sites of a system, or contain its replicas. */
static bool is_fitting_level(const struct loader *l, const struct parameter *p, const char *name,
                             unsigned level, const struct service *s)
{
	const struct builder *b = &l->builder;
	bool pair = false;

	for (uint32_t i = 0; i < p->pairs.n; i++)
		pair |= !strcmp(p->pairs.at[i], name);
	if (p->sites <= 1)
		return count_domains_above(b, s, level, 1, false);
	if (p->stretches)
		return has_data_in_two_domains(l, p->stretches, s, level);
	/* if the file defines its levels, a replica can be a site of its own */
	uint32_t sites = count_domains_above(b, s, level, 3, l->levels_pos.line);
	return pair ? sites == 2 : sites >= 2;
}

unsigned named_level_above(const struct loader *l, const struct parameter *p,
                           const struct service *s)
{
	ARRAY_EACH(name, p->above.at, p->above.n) {
		const unsigned level = level_of_system(l->builder.model, *name);

		if (!level || has_mere_buildings(l, p, level, s))
			continue;
		if (!s->nshards || is_fitting_level(l, p, *name, level, s))
			return level;
	}
	return 0;
}

unsigned possible_level_above(const struct loader *l, const struct parameter *p,
                              const struct service *s)
{
	const struct model *m = l->builder.model;

	if (!s->nshards || named_level_above(l, p, s))
		return 0;
	for (unsigned level = 1; level <= m->nlevels; level++)
		if (level_has_unknown_kind(m, level) &&
		    count_domains_above(&l->builder, s, level, 2, false) == 2)
			return level;
	return 0;
}

bool is_field_set_by(const struct system *system, enum system_field field,
                     const struct parameter *p)
{
	const char *text = system->layer.fields[field].text;

	return text && text[0] == '$' && !strcmp(text + 1, p->name);
}

/* Returns whether the system always has replicas outside its first site, with another role. */
static bool separates_remote_replicas(const struct system *system, const struct parameter *p)
{
	return p->sites > 1 && !is_whole_number(p->value.text) &&
	       is_field_set_by(system, SYSTEM_OUTSIDE, p);
}

/*
 * Returns the widest level that separates the copies of a stretched cluster. For a single copy, it
 * is the usual one that separates any members, or 0.
 */
static unsigned level_between_copies(const struct loader *l, struct parameter p,
                                     const struct service *s)
{
	for (unsigned level = 1; level <= l->builder.model->nlevels; level++)
		if (has_data_in_two_domains(l, p.stretches, s, level))
			return level;
	p.stretches = NULL;
	return named_level_above(l, &p, s);
}

/*
 * Returns the first level of p->above that fits, as the file calls it. Remote replicas are
 * otherwise those in other domains of a level with another name, and the sites of a stretched
 * cluster can be racks or hosts. If there is none, returns "root" or, for several sites, the default.
 */
static const char *level_above(const struct loader *l, const struct system *system,
                               const struct parameter *p, const struct service *s)
{
	const struct model *m = l->builder.model;
	const bool has_remote = separates_remote_replicas(system, p);
	unsigned level = named_level_above(l, p, s);

	if (!level && has_remote)
		level = possible_level_above(l, p, s);
	if (!level && p->stretches)
		level = level_between_copies(l, *p, s);
	if (level || p->sites <= 1)
		return level_label(m, level);
	level = level_meant(m, p->value.text, strlen(p->value.text));
	if (has_remote && has_mere_buildings(l, p, level, s))
		return level_label(m, level_of_system(m, "region"));
	return level ? level_label(m, level) : p->value.text;
}

/* ---- all defaults ---- */

static const char *number_of_domains(struct loader *l, const struct parameter *p,
                                     const struct service *s)
{
	const struct builder *b = &l->builder;
	const unsigned level = level_of_system(b->model, p->counted_level);

	if (!level || !s->nshards)
		return p->value.text;
	for (size_t i = b->first_replica.at[s->first_shard]; i < b->replicas.len; i++)
		if (b->model->domains[b->replicas.at[i]].level < level)
			return p->value.text;
	return arena_printf(&l->arena, "%u", (unsigned)count_sites(l, s, level));
}

/* If each site has all copies, it takes that many machines. A single one is never enough. */
static void fit_site_to_copies(const struct system *system, const parameter_list *params,
                               struct parameter *p)
{
	const char *factor = find_parameter(params, REPLICATION_FACTOR)->value.text;

	if (!p->site_size || !is_field_set_by(system, SYSTEM_COPIES_IN, p) || !is_whole_number(factor))
		return;
	const unsigned long copies = MIN(strtoul(factor, NULL, 10), MAX_REPLICAS);

	p->site_size = MAX((uint32_t)copies, 2u);
}

static void add_level_parameters(struct strbuf *sb, const struct model *m,
                                 const parameter_list *params)
{
	VEC_EACH(p, params) {
		const bool names_level =
			p->above.n && (!strcmp(p->value.text, "root") || level_of_system(m, p->value.text));

		if (names_level || p->counted_level)
			sb_addf(sb, "%s%s: %s%s", sb->len ? ", " : "", p->name, p->value.text,
			        p->is_set ? " (set in the file)" : "");
	}
}

void take_defaults_from_topology(struct loader *l, const struct system *system,
                                 parameter_list *params, struct service *s)
{
	struct model *m = l->builder.model;
	CLEANUP(sb_release) struct strbuf changed = {0};

	VEC_EACH(p, params) {
		if (p->is_set || (!p->above.n && !p->counted_level))
			continue;
		p->stretches = is_field_set_by(system, SYSTEM_STRETCHED_OVER, p) ? system : NULL;
		fit_site_to_copies(system, params, p);
		const char *value = p->above.n ? level_above(l, system, p, s) : number_of_domains(l, p, s);

		if (strcmp(value, p->value.text) != 0) {
			const bool is_only_root = !changed.len && !strcmp(value, "root");

			s->root_parameter = is_only_root ? arena_strdup(&m->arena, p->name) : NULL;
			sb_addf(&changed, "%s%s: %s", changed.len ? ", " : "", p->name, value);
		}
		p->value.text = value;
	}
	s->assumed = changed.len ? arena_strdup(&m->arena, sb_text(&changed)) : "";
	s->level_parameters = TEXT(&m->arena, add_level_parameters, m, params);
}

/* ---- the level that the file may mean instead ---- */

/* Returns the next wider level that fits. That is 0 for the whole topology, or else `chosen`. */
static unsigned wider_level(const struct system_use *u, const struct parameter *p, unsigned chosen)
{
	unsigned wider = 0;

	ARRAY_EACH(name, p->above.at, p->above.n) {
		const unsigned level = level_of_system(u->l->builder.model, *name);

		if (level > wider && level < chosen && is_fitting_level(u->l, p, *name, level, u->s))
			wider = level;
	}
	return wider || p->sites <= 1 ? wider : chosen;
}

/* Returns `chosen` if no other level is likely. */
static unsigned rival_level(const struct system_use *u, const struct parameter *p, unsigned chosen)
{
	const struct builder *b = &u->l->builder;
	const unsigned dc = level_of_system(b->model, "dc");

	if (!p->site_size)
		return wider_level(u, p, chosen);
	if (chosen != dc) {
		const bool prefers_dc = level_of_system(b->model, *p->above.at) == dc;
		const bool lacks_pair = p->pairs.n && count_sites(u->l, u->s, chosen) == 1;
		const bool was_skipped = has_mere_buildings(u->l, p, dc, u->s) &&
		                         is_fitting_level(u->l, p, "dc", dc, u->s);

		return was_skipped && (prefers_dc || lacks_pair) ? dc : chosen;
	}
	if (!is_level_of_buildings(b->model, dc) && has_replicas_together(b, u->s, dc, p->site_size))
		return chosen;
	return wider_level(u, p, chosen);
}

const char *other_likely_level(const struct system_use *u, const struct parameter *p)
{
	const struct loader *l = u->l;
	const struct model *m = l->builder.model;
	const unsigned chosen = level_of_system(m, p->value.text), rival = rival_level(u, p, chosen);

	if (rival == chosen || exported_datacenters(l) ||
	    count_sites(l, u->s, rival) == count_sites(l, u->s, chosen))
		return NULL;
	return level_label(m, rival);
}
