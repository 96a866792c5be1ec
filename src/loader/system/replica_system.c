/*
 * replica_system - adds services for systems whose replicas are replicated themselves
 *
 * For example, each replica of a bucket is a region, which stores it in several zones. The service
 * gets a dependency on an implied service. That one has a shard for each domain with a replica, and
 * the domains directly inside are its voters.
 */
#include <string.h>

#include "base/amount.h"
#include "loader/system/system_p.h"
#include "model/level_names.h"
#include "model/names.h"

/* The service that the replicas of another service consist of. */
struct replica_service {
	uint32_t service;
	const char *name, *system;
	bool is_volume;       /* it is the service's storage, with a shard in each region */
	bool has_data;        /* otherwise, the service itself reports the losses of data */
	const domain_list *machines; /* those that the file lists in its sites, or NULL for all */
};

/* Lists the places of a service's replicas. A backup on a machine has no parts, and no vote. */
static void list_places(const struct builder *b, const struct service *s, bool with_backup_machines,
                        domain_list *ret)
{
	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++) {
		const struct listed_members listed = listed_members_of(b, shard);

		for (uint32_t i = 0; i < listed.n; i++)
			if (with_backup_machines || listed.roles[i] != ROLE_BACKUP ||
			    domain_has_children(b->model, listed.places[i]))
				vec_push(ret, listed.places[i]);
	}
}

/*
 * Returns the level of all replicas of the service. Returns 0 if they are on different levels, or
 * none of their domains has children. Sets *ret_partly to whether some of them could be nested, at
 * the level `only` or any one, and others differ.
 */
static uint8_t common_level(const struct builder *b, const struct service *s, unsigned only,
                            bool *ret_partly)
{
	CLEANUP(vec_release) domain_list places = {0};
	bool children = false, nested = false, differs = false;

	list_places(b, s, false, &places);
	const uint8_t level = places.len ? b->model->domains[*places.at].level : 0;

	VEC_EACH(place, &places) {
		const struct domain *d = &b->model->domains[*place];
		const bool has_parts = domain_has_children(b->model, *place);

		differs |= d->level != level;
		children |= has_parts;
		nested |= has_parts && (!only || d->level == only);
	}
	*ret_partly = nested && differs;
	return children && !differs ? level : 0;
}

/* Returns whether each replica is a site on the user's own machines, as with MinIO. */
static bool is_self_hosted_in_sites(const struct embedded *builtin)
{
	return builtin && system_has_keyword(builtin, "regional") &&
	       !system_has_keyword(builtin, "managed");
}

static bool has_self_hosted_sites(const struct loader *l, const struct service *s)
{
	return is_self_hosted_in_sites(builtin_of_service(l, s));
}

/* Returns whether the current service has a dependency inside each domain of a level. */
static bool lists_own_parts(const struct loader *l, uint8_t level)
{
	for (size_t i = l->needs.len; i-- > 0 && l->needs.at[i].service == l->services.len;)
		if (l->needs.at[i].level == level)
			return true;
	return false;
}

/*
 * Returns the widest level that separates the machines, if two of them share a domain there. Or 0.
 */
static uint8_t level_of_shared_sites(const struct model *m, struct listed_members listed)
{
	for (uint8_t level = 1; level <= m->nlevels; level++) {
		CLEANUP(table_release) struct table sites = {0};
		uint32_t n = 0;

		for (uint32_t i = 0; i < listed.n; i++) {
			const domain_id site = domain_at_level(m, listed.places[i], level);

			if (site == NO_DOMAIN)
				return 0;
			n += table_find_or_add(&sites, site, i) == i;
		}
		if (n > 1)
			return n < listed.n ? level : 0;
	}
	return 0;
}

void group_machines_by_site(struct system_use *u)
{
	struct loader *l = u->l;
	const char *name = u->system->pos.line ? u->system->builtin_name : u->system->name;

	if (!u->system->replica_system.text || u->s->nshards != 1 || !name ||
	    !is_self_hosted_in_sites(builtin_system(name)))
		return;
	const struct listed_members listed = listed_members_of(&l->builder, u->s->first_shard);
	const uint8_t level = level_of_shared_sites(l->builder.model, listed);

	if (!level || lists_own_parts(l, level))
		return;
	const domain_list machines = {
		.at = arena_copy(&l->arena, listed.places, listed.n * sizeof(*listed.places)),
		.len = listed.n};

	u->site_machines = arena_copy(&l->arena, &machines, sizeof(machines));
	replace_members_with_domains(u, level);
}

/* Returns the name of the level that the parts of the replicas on `level` are on. */
static const char *level_of_parts(const struct system_use *u, uint8_t level)
{
	const struct model *m = u->l->builder.model;
	const uint8_t of_parts = u->site_machines ? m->domains[*u->site_machines->at].level : level + 1;

	return of_parts <= m->nlevels ? level_label(m, of_parts) : "part";
}

void add_replica_system_need(const struct system_use *u)
{
	struct loader *l = u->l;
	struct service *s = u->s;
	const struct system *system = u->system;
	const struct builder *b = &l->builder;
	struct scalar wanted = expand_setting(l, &u->params, system->replica_level);
	unsigned only = wanted.text ? level_of_system(b->model, wanted.text) : 0;
	bool partly = false;
	uint8_t level = system->replica_system.text ? common_level(b, s, only, &partly) : 0;

	s->ignores_replica_system = partly && (only || !wanted.text);
	if (!level || (wanted.text && only != level))
		return;
	if (lists_own_parts(l, level) && has_self_hosted_sites(l, s))
		return;
	s->regional = true;
	const char *name = str_text(b->model->strings, s->name);
	struct replica_service r = {
		.service = (uint32_t)l->services.len,
		.system = system->replica_system.text,
		.machines = u->site_machines,
		.name = arena_printf(&l->arena, "%s (%ss)", name, level_of_parts(u, level)),
	};
	vec_push(&l->replica_services, r);
	vec_push(&l->needs, (struct raw_need){.service = r.service,
	                                      .mode = NEED_PASS,
	                                      .level = level,
	                                      .holds_replica = has_self_hosted_sites(l, s),
	                                      .name = {r.name, s->pos}});
}

void add_volume_need(const struct system_use *u)
{
	struct loader *l = u->l;
	const struct model *m = l->builder.model;
	struct replica_service r = {
		.service = (uint32_t)l->services.len,
		.name = arena_printf(&l->arena, "%s (volume)", str_text(m->strings, u->s->name)),
		.system = "regional-service",
		.is_volume = true,
		.has_data = !are_global_instances(u->system),
	};
	/* global instances only need the volume of their own region */
	const uint8_t level = r.has_data ? 0 : (uint8_t)level_of_system(m, "region");

	vec_push(&l->replica_services, r);
	vec_push(&l->needs, (struct raw_need){.service = r.service, .mode = NEED_DOWN, .level = level,
	                                      .name = {r.name, u->s->pos}});
}

static void add_shard_of(struct builder *b, domain_id d, bool is_managed, struct src_pos pos)
{
	const struct domain *domains = b->model->domains;
	domain_id places[MAX_REPLICAS];
	uint8_t roles[MAX_REPLICAS];
	uint32_t n = 0;
	/* a provider uses none of the machines that the file lists, wherever they are */
	const bool has_parts = domain_has_children(b->model, d) &&
	                       !(is_managed && domain_is_machine_or_part(b->model, d + 1));

	for (domain_id x = d + 1; x < domains[d].end && n < MAX_REPLICAS; x = domains[x].end)
		if (has_parts && !(is_managed && domain_is_unknown(b->model, x)))
			places[n++] = x;
	if (!n)
		places[n++] = d;
	while (n < 3 && has_parts) /* for the zones that the file lacks */
		places[n++] = d;
	memset(roles, ROLE_VOTER, n);
	builder_add_shard(b, domains[d].name, pos, places, roles, n);
}

static bool is_listed_machine(const domain_list *listed, domain_id d)
{
	VEC_EACH(machine, listed)
		if (*machine == d)
			return true;
	return false;
}

static bool has_listed_machine(const struct model *m, const domain_list *listed, domain_id site)
{
	VEC_EACH(machine, listed)
		if (domain_contains(m, site, *machine))
			return true;
	return false;
}

/* Adds a shard with the machines of a site that are in `listed`, or else with all its leaves. */
static void add_shard_of_machines(struct builder *b, domain_id site, const domain_list *listed,
                                  struct src_pos pos)
{
	const struct domain *domains = b->model->domains;
	domain_id places[MAX_REPLICAS];
	uint8_t roles[MAX_REPLICAS];
	const bool is_listed = listed && has_listed_machine(b->model, listed, site);
	uint32_t n = 0;

	for (domain_id d = site; d < domains[site].end && n < MAX_REPLICAS; d++)
		if (is_listed ? is_listed_machine(listed, d) : !domain_has_children(b->model, d))
			places[n++] = d;
	memset(roles, ROLE_VOTER, n);
	builder_add_shard(b, domains[site].name, pos, places, roles, n);
}

struct service begin_implied_service(struct loader *l, const char *name, struct src_pos pos)
{
	return (struct service){
		.name = str_intern(l->builder.model->strings, name, strlen(name)),
		.first_shard = (uint32_t)l->builder.shards.len, .traffic = AMOUNT_NONE, .size = AMOUNT_NONE,
		.load = AMOUNT_NONE, .pos = pos, .quorum_pos = pos, .implied = true, .assumed = "",
	};
}

static void end_service(struct loader *l, struct service *s, const char *system_name,
                        const char *data_in, const struct layer *fields)
{
	struct system *system = find_system(l, system_name, s->pos);
	const char *name = str_text(l->builder.model->strings, s->name);

	s->nshards = (uint32_t)l->builder.shards.len - s->first_shard;
	s->sem.system = arena_strdup(&l->builder.model->arena, system_name);
	if (system) {
		struct system_use u = {.l = l, .s = s, .pos = s->pos, .layer = system->layer,
		                       .params = system->params};

		describe_product(l, s, system);
		if (fields)
			override_layer(&u.layer, fields);
		u.layer.fields[SYSTEM_DATA_IN].text = data_in;
		resolve_semantics(&u);
		s->procedures = keep_procedures(&u, system, system_name);
	}
	table_add(&l->service_index, hash_bytes(name, strlen(name)), (uint32_t)l->services.len);
	vec_push(&l->services, *s);
}

void end_implied_service(struct loader *l, struct service *s, const char *system_name,
                         const struct layer *fields)
{
	/* the user's service has replicas in the same domains, and reports the losses of data */
	end_service(l, s, system_name, "none", fields);
}

/* Returns the fields that the catalog has for a system in the zones of one region, or NULL. */
static const struct layer *quorum_of_provider(struct loader *l, const char *system_name,
                                              struct src_pos pos)
{
	const struct product_settings rows = product_settings_of(system_name, NULL);
	const struct yaml_node *fields = product_settings_part(&rows, "in_region");
	const struct system *system = fields ? find_system(l, system_name, pos) : NULL;

	if (!system || system->layer.fields[SYSTEM_WRITE].pos.line)
		return NULL;
	struct layer *layer = arena_alloc(&l->arena, sizeof(*layer));

	YAML_EACH(field, fields)
		layer->fields[system_field_named(field->text)].text = field->value->text;
	return layer;
}

static void add_service(struct loader *l, const struct replica_service *r)
{
	struct builder *b = &l->builder;
	const struct service of = l->services.at[r->service];
	CLEANUP(vec_release) domain_list places = {0};
	struct service s = begin_implied_service(l, r->name, of.pos);
	CLEANUP(table_release) struct table seen = {0};

	s.owner = r->service;
	s.quorum_name = r->has_data ? "volume" : NULL;
	list_places(b, &of, r->is_volume, &places);
	for (size_t i = 0; i < places.len; i++) {
		domain_id d = places.at[i];

		if (r->is_volume)
			d = domain_at_level(b->model, d, level_of_system(b->model, "region"));
		if (table_find_or_add(&seen, d, (uint32_t)i) != i)
			continue;
		if (has_self_hosted_sites(l, &of))
			add_shard_of_machines(b, d, r->machines, of.pos);
		else
			add_shard_of(b, d, is_managed(l, &of), of.pos);
	}
	end_service(l, &s, r->system, r->has_data ? "members" : "none",
	            quorum_of_provider(l, r->system, of.pos));
}

void add_replica_services(struct loader *l)
{
	for (size_t i = 0; i < l->replica_services.len && !is_at(l, EVENT_STOP); i++)
		add_service(l, &l->replica_services.at[i]);
	vec_free(&l->replica_services);
}
