/* hops - finds which replica of a shard sends data to which */
#include <math.h>
#include <string.h>

#include "analysis/traffic/traffic.h"
#include "analysis/traffic/traffic_p.h"
#include "base/amount.h"

uint16_t find_sending_replica(struct engine *e, transition_id s)
{
	struct responders a;

	responders_find(e, s, &a);
	if (a.has_leader)
		return a.leader;
	for (uint16_t i = 0; i < a.n; i++)
		if (a.may[i] & RESPONDS_AS_COORDINATOR)
			return i;
	return NO_PEER;
}

static enum hop_kind hop_kind_of(enum role role, bool live, bool writes)
{
	/* a witness has no data to catch up with */
	if (role == ROLE_ARBITER || (!live && (role == ROLE_BACKUP || role == ROLE_WITNESS)))
		return HOP_NONE;
	if (!live)
		return HOP_AWAY;
	return role == ROLE_BACKUP ? HOP_BACKUP : writes ? HOP_WRITES : HOP_NONE;
}

struct replica_traffic replica_traffic_of(const struct service *sv, duration away)
{
	const struct semantics *sem = &sv->sem;
	double k = sem->min_fragments, size = fmax(sv->size, 0);
	const duration own = sv->shortest_interval ? sv->shortest_interval : DURATION_NONE;
	const duration interval = duration_min(own, sem->backup_interval);
	double every = interval == DURATION_NONE ? 0 : duration_seconds(interval);

	/* if the system chooses the machines of each shard, the links of its traffic are unknown */
	if (!sem->min_fragments || sem->copies.n)
		return (struct replica_traffic){0};
	struct replica_traffic p = {.writes = fmax(sv->traffic, 0) / k,
	                            .backup = every > 0 ? size / every : 0, .whole = size / k};
	p.missed = p.writes * duration_seconds(away);
	if (sv->size >= 0 && p.missed > p.whole)
		p.missed = p.whole; /* then all data is copied again */
	return p;
}

/*
 * Returns the widest level at which two replicas are in different domains, or 0 if they are at the
 * same place.
 */
static uint8_t find_parted_level(const struct placement_class *f, uint32_t levels, uint16_t x,
                                 uint16_t y)
{
	for (unsigned level = 1; level <= levels; level++)
		if (placement_class_first_in_domain(f, level, x) !=
		    placement_class_first_in_domain(f, level, y))
			return (uint8_t)level;
	return 0;
}

/*
 * Applies `relay`: writes are sent once to each other domain of the level. The first replica there
 * that receives them forwards them to the others in the domain.
 */
static void relay_hops(const struct placement_class *f, uint8_t level, uint16_t source,
                       struct hop *hops)
{
	uint16_t relay[f->n]; /* [first replica in the domain] */

	memset(relay, 0xff, f->n * sizeof(*relay)); /* NO_PEER */
	for (uint16_t i = 0; i < f->n; i++) {
		uint16_t domain = placement_class_first_in_domain(f, level, i);

		if (hops[i].kind == HOP_WRITES && domain != IN_NO_DOMAIN &&
		    domain != placement_class_first_in_domain(f, level, source) && relay[domain] == NO_PEER)
			relay[domain] = i;
	}
	for (uint16_t i = 0; i < f->n; i++) {
		uint16_t domain = placement_class_first_in_domain(f, level, i);
		bool gets = hops[i].kind == HOP_WRITES || hops[i].kind == HOP_AWAY;

		if (gets && domain != IN_NO_DOMAIN && relay[domain] != NO_PEER && relay[domain] != i)
			hops[i].from = relay[domain];
	}
}

void list_hops(struct engine *e, const struct placement_class *f, transition_id s, uint16_t source,
               struct hop *ret)
{
	const struct semantics *sem = placement_class_semantics(engine_model(e), f);
	struct replica_why replicas[f->n];
	struct shard_why why = {.replicas = replicas};

	evaluate_why(e, f->first_shard, s, &why);
	for (uint16_t i = 0; i < f->n; i++) {
		enum hop_kind kind =
			hop_kind_of(f->roles[i], replicas[i].live, availability_serves(why.outcome.writes));
		bool none = i == source || !sem->min_fragments /* stores nothing */ ||
		            (source == NO_PEER && kind != HOP_AWAY);

		ret[i] = (struct hop){source, (uint8_t)(none ? HOP_NONE : kind), 0};
	}
	if (source == NO_PEER)
		return;
	if (sem->relay)
		relay_hops(f, sem->relay, source, ret);
	for (uint16_t i = 0; i < f->n; i++)
		if (ret[i].kind != HOP_NONE)
			ret[i].parted_level = find_parted_level(f, engine_model(e)->nlevels, ret[i].from, i);
}

double traffic_of_shard(struct engine *e, uint32_t shard, transition_id s)
{
	const struct model *m = engine_model(e);
	const struct service *sv = &m->services[model_service_of(m, shard)];
	struct replica_why replicas[shard_size(engine_model(e), shard)];
	struct shard_why why = {.replicas = replicas};
	struct replica_traffic p = replica_traffic_of(sv, 0);
	uint16_t source = find_sending_replica(e, s);
	double sent = 0;

	if (!service_sets_traffic(sv))
		return AMOUNT_NONE;
	evaluate_why(e, shard, s, &why);
	for (uint32_t i = 0; i < why.nreplicas && source != NO_PEER; i++) {
		enum hop_kind kind = hop_kind_of((enum role)shard_roles(m, shard)[i], replicas[i].live,
		                                 availability_serves(why.outcome.writes));

		if (i != source)
			sent += kind == HOP_WRITES ? p.writes : kind == HOP_BACKUP ? p.backup : 0;
	}
	return sent;
}
