/*
 * routing - how clients get from one region or site to another
 *
 * A DNS record leads to one site, so its endpoint fails with the last backend there. If nothing in
 * the file routes the clients of a service, results assume that they follow it at once.
 */

#include "loader/inference/inference_p.h"
#include "loader/system/system_p.h"
#include "model/guessed_levels.h"
#include "model/level_names.h"
#include "model/local_quorums.h"

/* Returns whether members of a service are in several domains of a level. */
static bool service_spans_level(const struct builder *b, const struct service *s, unsigned level)
{
	struct level_span span = {level, NO_DOMAIN};

	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++) {
		const struct listed_members listed = listed_members_of(b, shard);

		if (level_span_add(&span, b->model, listed.places, listed.roles, listed.n))
			return true;
	}
	return false;
}

/* ---- endpoints ---- */

/* Returns the level of the sites that the endpoints of a service stand for, or 0. */
static unsigned level_of_endpoints(const struct builder *b, const struct service *s)
{
	const struct model *m = b->model;
	const unsigned regions = level_of_system(m, "region"), sites = level_of_own_sites(m);
	const domain_id first = *listed_members_of(b, s->first_shard).places;

	if (sites && m->domains[first].level >= sites)
		return sites;
	if (regions && m->level_count[regions])
		return regions;
	return level_is_guessed(m, 1) ? 1 : 0; /* they may be sites, which is the worse case */
}

/* Endpoints on machines are the servers themselves, which reach their database anywhere. */
static bool is_backend(const struct loader *l, const struct service *s, const struct need *need)
{
	const domain_id first = *listed_members_of(&l->builder, s->first_shard).places;

	if (l->services.at[need->service].sem.min_fragments &&
	    domain_is_machine_or_part(l->builder.model, first))
		return false;
	return !need->level && (need->mode == NEED_PASS || need->mode == NEED_DOWN);
}

static void tie_endpoints_to_backends(struct loader *l, struct service *s)
{
	const uint8_t level = (uint8_t)level_of_endpoints(&l->builder, s);
	VEC(struct need) all = {0};

	if (!level)
		return;
	vec_append(&all, s->needs, s->nneeds);
	/* backends in one site take the whole service with them anyway */
	ARRAY_EACH(need, s->needs, s->nneeds)
		if (is_backend(l, s, need) &&
		    service_spans_level(&l->builder, &l->services.at[need->service], level))
			vec_push(&all, (struct need){.service = need->service,
			                             .mode = NEED_DOWN,
			                             .advised = NEED_DOWN,
			                             .level = level,
			                             .pos = need->pos,
			                             .origin = NEED_FOR_ENDPOINTS});
	s->needs = ARENA_MOVE(&l->builder.model->arena, &all, &s->nneeds);
}

/* ---- services without routing ---- */

/* Returns [services], to be freed: those whose clients aren't users, or that say how they move. */
static bool *find_routed_services(const struct loader *l)
{
	bool *is_routed = xcalloc(l->services.len + 1, sizeof(*is_routed));

	VEC_EACH(s, &l->services)
		ARRAY_EACH(need, s->needs, s->nneeds) {
			is_routed[need->service] = true;
			is_routed[s - l->services.at] |= l->services.at[need->service].purpose ==
			                                 PURPOSE_ROUTING;
		}
	VEC_EACH(u, &l->unknowns)
		if (unknown_row(u)->mention == MENTION_AFTER_FAILOVER)
			is_routed[u->service] = true;
	return is_routed;
}

/* The clients of one cluster know all of its members. Others have an address in one region. */
static bool has_address_in_each_site(const struct service *s)
{
	const bool is_one_cluster = semantics_elect_leader(&s->sem) && !s->default_roles.outside;

	if (s->purpose != PURPOSE_DATA)
		return false;
	if (!s->sem.min_fragments || (s->regional && !s->sem.has_leader))
		return true;
	return semantics_fail_over_by_hand(&s->sem) && !is_one_cluster;
}

/* Sites can share a network, so their routing is only worth a line if the time is limited. */
static unsigned level_to_route_between(const struct model *m, const struct service *s)
{
	const unsigned regions = level_of_system(m, "region");

	if (regions && m->level_count[regions] > 1)
		return regions;
	return s->rto.set ? level_of_own_sites(m) : 0;
}

static void assume_routing(struct loader *l, uint32_t service)
{
	struct model *m = l->builder.model;
	const struct service *s = &l->services.at[service];
	const unsigned level = level_to_route_between(m, s);

	if (!level || s->sem.reroute || facts_of(l, service)->states_reroute ||
	    !has_address_in_each_site(s) || !service_spans_level(&l->builder, s, level))
		return;
	vec_push(&l->unknowns,
	         (struct unknown){
				 .id = "routing",
				 .interpretation = INTERPRET_CLIENTS,
				 .routing_level = (uint8_t)level,
				 .assumes = arena_printf(&m->arena,
	                                     "clients are routed to another %s at once; set 'reroute'",
	                                     level_label(m, level)),
				 .service = service,
				 .pos = s->pos,
			 });
}

void infer_routing(struct loader *l)
{
	if (l->errors.count || is_at(l, EVENT_STOP))
		return;
	CLEANUP(free_pointer) bool *is_routed = find_routed_services(l);

	for (uint32_t service = 0; service < l->services.len; service++) {
		struct service *s = &l->services.at[service];

		if (s->sem.reaches_own_site && s->nshards)
			tie_endpoints_to_backends(l, s);
		if (!is_routed[service])
			assume_routing(l, service);
	}
}
