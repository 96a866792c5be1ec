/* unlocated_failures - plays the required failures together with machines of unknown location */
#include <string.h>

#include "analysis/survive/survive_p.h"
#include "analysis/unknowns/trials_p.h"
#include "engine/sweep.h"
#include "model/level_names.h"

/* What only the interpretation misses. */
struct misses {
	miss_set all;
	duration rpo, rto; /* the longest times that are missed */
};

struct unlocated_trial {
	struct round round;  /* with all unknown locations */
	service_list needed; /* the current service, and its dependencies */
	/* if the failures are those of bare domains: the unknown about a replica on one; or NULL */
	const struct unknown *bare;
	struct misses missed;
	bool is_joint; /* replicas on wider domains are tried together with the locations */
};

/* Records what the failures miss in `then`, the state under the interpretation. */
static void record_misses(const struct failure_sequence *q, const struct state *then,
                          struct misses *ret)
{
	const struct service *sv = &q->a->model->services[q->service];
	/* the time of a person is judged with the `rto` */
	const struct survive_requirement untimed = survive_by_hand_within(q->requirement,
	                                                                  DURATION_NONE);

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct placement_class *f = placement_class_of(q->a, shard);
		const struct outcome *o = state_outcome(then, shard);
		miss_set missed = judge_outcome(q->a, f, &untimed, o);

		if (missed && !q->fails_bare_domains)
			missed &= ~judge_outcome(q->a, f, &untimed, state_outcome(q->state, shard));
		ret->all |= missed;
		if (missed & MISSES_RPO)
			ret->rpo = duration_max(ret->rpo, o->loss.rpo_if_moved);
		if (missed & MISSES_RTO)
			ret->rto = duration_max(ret->rto, judge_downtime(q->requirement, o));
	}
}

/* Returns whether further failures can add nothing: a target is missed, and no time is limited. */
static bool is_settled(const struct failure_sequence *q, const struct misses *missed)
{
	return missed->all & MISSES_TARGETS && !q->requirement->rpo.set && !q->requirement->rto.set;
}

/* Returns the misses that a requirement can have. */
static miss_set possible_misses(const struct survive_requirement *requirement)
{
	return requirement->rto.set ? MISSES_ANYTHING : MISSES_ANYTHING & ~(miss_set)MISSES_RTO;
}

/* Returns whether a backup or a managed replica is on a domain. These outlive any part of it. */
static bool has_lasting_replica(const struct model *m, const service_list *services, domain_id d)
{
	VEC_EACH(service, services) {
		const struct service *sv = &m->services[*service];
		const bool is_vague = service_unknown_machines(m, service_owner(m, *service));

		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
			for (uint32_t i = 0; i < shard_size(m, shard); i++)
				if (shard_places(m, shard)[i] == d &&
				    (!is_vague || shard_roles(m, shard)[i] == ROLE_BACKUP))
					return true;
	}
	return false;
}

static bool must_spare_some(const struct unlocated_trial *x, place_id p)
{
	const struct model *m = x->round.stated;

	return p < m->ndomains && domain_is_bare(m, p) && has_lasting_replica(m, &x->needed, p);
}

/* Where killing a bare domain would take too much, stops its self-hosted replicas instead. */
static void spare_lasting_replicas(const struct unlocated_trial *x, read_actions *actions)
{
	for (size_t i = 0, n = actions->len; i < n; i++) {
		struct action stop = action_on(VERB_STOP, actions->at[i].place, NO_PLACE);

		if (!must_spare_some(x, stop.place))
			continue;
		VEC_EACH(service, &x->needed) {
			stop.service = *service;
			if (service_unknown_machines(x->round.stated, *service))
				vec_push(actions, stop);
		}
	}
	VEC_KEEP(a, actions, a->verb != VERB_KILL || !must_spare_some(x, a->place));
}

static bool has_failed_bare_domain(const struct failure_sequence *q)
{
	VEC_EACH(failure, &q->failed)
		if (failure->place < q->a->model->ndomains && domain_is_bare(q->a->model, failure->place))
			return true;
	return false;
}

/* Returns true to stop. */
static bool try_with_unlocated(struct failure_sequence *q)
{
	struct unlocated_trial *x = q->context;
	CLEANUP(sweep_end) struct sweep sweep = sweep_begin(x->round.state);
	CLEANUP(vec_release) action_list stated = {0};
	CLEANUP(vec_release) read_actions read = {0};

	if (x->bare && !has_failed_bare_domain(q))
		return false;
	if (!q->requirement->repairs)
		sweep_follow(&sweep, q->service);
	for (uint32_t i = 0; i < q->requirement->nsteps; i++) {
		const struct step is = failure_sequence_step(q, i, &stated);

		round_read_step(&x->round, q->state, &is, &read);
		if (x->bare)
			spare_lasting_replicas(x, &read);
		state_step(x->round.state, &(struct step){read.at, (uint32_t)read.len}, NULL);
	}
	record_misses(q, x->round.state, &x->missed);
	return is_settled(q, &x->missed);
}

static bool has_unlocated_replica(const struct model *m, const service_list *services,
                                  const struct unknown *u)
{
	VEC_EACH(service, services)
		SERVICE_PLACES_EACH(d, m, &m->services[*service])
			if (unknown_has_machine_around(m, u, *d))
				return true;
	return false;
}

/* Returns the first unknown location that can make the failures of a requirement wider, or NULL. */
static const struct unknown *find_widening_unknown(const struct unlocated_trial *x,
                                                   const struct survive_requirement *requirement)
{
	SURVIVE_TERMS_EACH(term, requirement)
		VEC_EACH(u, &x->round.unknowns) {
			const bool may_be_shared = term->level == LEVEL_SHARED &&
			                           !(*u)->location.is_skipped_level;

			if (((*u)->location.level == term->level || may_be_shared) &&
			    has_unlocated_replica(x->round.stated, &x->needed, *u))
				return *u;
		}
	return NULL;
}

/* Returns the unknown about a service with a replica on a bare domain, or NULL. */
static const struct unknown *find_bare_replica(const struct model *m, uint32_t service)
{
	const struct unknown *u = service_unknown_machines(m, service);

	if (!u)
		return NULL;
	SERVICE_PLACES_EACH(d, m, &m->services[service])
		if (domain_is_bare(m, *d))
			return u;
	return NULL;
}

static enum target first_target(const struct survive_requirement *requirement)
{
	enum target t = 0;

	while (t < TARGETS && !requirement->targets[t])
		t++;
	return t;
}

/* Adds what a finished search has missed: a target in the worse of the two ways, and the times. */
static void add_if_missed(const struct failure_sequence *q, const struct unknown *u,
                          struct misses missed, uncertain_requirements *ret)
{
	struct uncertain_requirement r = {u, q->service, q->requirement,
	                                  .target = first_missed_target(missed.all)};

	if (!(missed.all & MISSES_TARGETS) && q->gave_up)
		r.target = first_target(q->requirement); /* an untried failure may miss it */
	else
		r.only_strands_clients = !(missed.all & MISSES_TARGETS);
	if (r.target != TARGETS)
		vec_push(ret, r);
	if (missed.all & MISSES_RTO)
		vec_push(ret, (struct uncertain_requirement){u, q->service, q->requirement, TARGET_WRITES,
		                                             UNCERTAIN_TIME, .time = missed.rto});
	if (missed.all & MISSES_RPO)
		vec_push(ret, (struct uncertain_requirement){u, q->service, q->requirement, TARGET_DATA,
		                                             UNCERTAIN_TIME, .time = missed.rpo});
}

static void try_service(struct unlocated_trial *x, struct analysis *a, uint32_t service,
                        uncertain_requirements *ret)
{
	const struct service *sv = &engine_model(analysis_engine(a))->services[service];

	ARRAY_EACH(requirement, sv->survive, sv->nsurvive) {
		const struct unknown *u = x->bare ? x->bare : find_widening_unknown(x, requirement);
		struct failure_sequence q = {.a = a,
		                             .service = service,
		                             .requirement = requirement,
		                             .asked = possible_misses(requirement),
		                             .visit = try_with_unlocated,
		                             .context = x,
		                             .fails_bare_domains = x->bare};

		if (!u)
			continue;
		x->missed = (struct misses){0};
		x->round.relevant = &q.candidates;
		simulate_sequence(&q);
		x->round.relevant = NULL;
		add_if_missed(&q, u, x->missed, ret);
	}
}

static bool can_take_whole_pair(const struct analysis *a,
                                const struct survive_requirement *requirement, place_id p)
{
	uint64_t n = a->start && state_is_out_of_service(a->start, p);

	SURVIVE_TERMS_EACH(term, requirement)
		n += term->level == LEVEL_SHARED ? term->count : 0;
	return n > 1;
}

/* Returns whether a requirement can take a pair that supplies only a part of a replica's domain. */
static bool may_lose_vague_supply(const struct analysis *a, const struct service *sv,
                                  const struct survive_requirement *requirement)
{
	const struct model *m = a->model;

	ARRAY_EACH(s, m->shared, m->nshared) {
		if (!s->partner || !can_take_whole_pair(a, requirement, s->partner))
			continue;
		ARRAY_EACH(d, s->redundant, s->nredundant)
			SERVICE_PLACES_EACH(place, m, sv)
				if (*place != *d && domain_contains(m, *place, *d))
					return true;
	}
	return false;
}

/* Adds the requirements that a service's own replicas on wider domains can miss. */
static void try_unknown_machines(const struct unlocated_trial *x, struct analysis *a,
                                 uint32_t service, uncertain_requirements *ret)
{
	const struct service *sv = &a->model->services[service];
	const struct unknown *u = service_unknown_machines(a->model, service);
	CLEANUP(vec_release) vague_class_list classes = {0};

	ARRAY_EACH(requirement, sv->survive, u ? sv->nsurvive : 0) {
		/* the time of a person is judged with the `rto` */
		const struct survive_requirement untimed = survive_by_hand_within(requirement,
		                                                                  DURATION_NONE);
		enum target missed = TARGETS;

		vec_clear(&classes);
		if (survive_only_level(requirement))
			list_vague_classes(a, service, survive_only_level(requirement), &classes);
		VEC_EACH(v, &classes)
			if (missed == TARGETS && ((*v)->unknown == u || x->is_joint))
				missed = vague_class_missed_target(a, *v, &untimed);
		if (missed != TARGETS)
			vec_push(ret,
			         (struct uncertain_requirement){u, service, requirement, .target = missed});
	}
}

/* The dependencies of a service that can be on any machine in their domains. */
struct vague_needs {
	struct round round;
	struct misses missed;
};

/* Replays a failure with these replicas where it hurts most. Returns true to stop. */
static bool try_with_needs_at_worst(struct failure_sequence *q)
{
	struct vague_needs *x = q->context;
	CLEANUP(vec_release) read_actions kills = {0};

	VEC_EACH(failure, &q->failed)
		vec_push(&kills, action_on(VERB_KILL, failure->place, NO_PLACE));
	round_begin(&x->round, trial_start_at(q->state),
	            &(struct aim){q->state, &(struct step){kills.at, (uint32_t)kills.len}, false});
	record_misses(q, x->round.state, &x->missed);
	round_end(&x->round);
	return is_settled(q, &x->missed);
}

/* Returns whether a service has a local quorum, whose end vague_class_missed_target() can't see. */
static bool has_local_quorum(const struct service *sv)
{
	return survive_level_of_clients(&sv->sem, TARGET_WRITES) ||
	       survive_level_of_clients(&sv->sem, TARGET_READS);
}

/* Returns whether it matters to a requirement where in their domains a service's replicas are. */
static bool may_hit_vague_replica(struct analysis *a, uint32_t service,
                                  const struct survive_requirement *requirement)
{
	const struct service *sv = &a->model->services[service];
	CLEANUP(vec_release) vague_class_list classes = {0};
	struct survive_requirement strict = survive_by_hand_within(requirement, 0);

	memset(strict.targets, true, sizeof(strict.targets));
	SURVIVE_TERMS_EACH(term, requirement) {
		list_vague_classes(a, service, term->level, &classes);
		VEC_EACH(v, &classes)
			if (term->level == LEVEL_SHARED || !survive_only_level(requirement) ||
			    has_local_quorum(sv) || vague_class_missed_target(a, *v, &strict) != TARGETS)
				return true;
	}
	return may_lose_vague_supply(a, sv, requirement);
}

/* Adds a requirement if replicas on wider domains, also those of dependencies, can make it fail. */
static void try_vague_needs(const struct unlocated_trial *trial, struct analysis *a,
                            uint32_t service, const struct survive_requirement *requirement,
                            uncertain_requirements *ret)
{
	const struct service *sv = &a->model->services[service];
	/* try_unknown_machines() has the service's own replicas, for one level without pairs */
	const bool are_own_tried = survive_only_level(requirement) && !has_local_quorum(sv) &&
	                           !may_lose_vague_supply(a, sv, requirement);
	struct vague_needs x = {.missed = {0}};
	struct failure_sequence q = {.a = a,
	                             .service = service,
	                             .requirement = requirement,
	                             .asked = possible_misses(requirement),
	                             .visit = try_with_needs_at_worst,
	                             .context = &x};

	VEC_EACH(other, &trial->needed) {
		const struct unknown *u = service_unknown_machines(a->model, *other);
		const bool is_tried = *other == service && are_own_tried;

		if (u && !is_tried && may_hit_vague_replica(a, *other, requirement))
			vec_push(&x.round.unknowns, u);
	}
	if (x.round.unknowns.len && trial->is_joint)
		VEC_EACH(location, &trial->round.unknowns)
			vec_push(&x.round.unknowns, *location);
	if (x.round.unknowns.len) {
		simulate_sequence(&q);
		add_if_missed(&q, *x.round.unknowns.at, x.missed, ret);
	}
	vec_free(&x.round.unknowns);
}

static void try_vague_places(struct unlocated_trial *x, struct analysis *a, uint32_t service,
                             uncertain_requirements *ret)
{
	vec_clear(&x->needed);
	list_services_behind(a, service, a->model->services[service].rto.set, &x->needed);
	x->bare = NULL;
	try_service(x, a, service, ret);
	try_unknown_machines(x, a, service, ret);
	ARRAY_EACH(requirement, a->model->services[service].survive,
	           a->model->services[service].nsurvive)
		try_vague_needs(x, a, service, requirement, ret);
	VEC_EACH(other, &x->needed)
		if (!x->bare)
			x->bare = find_bare_replica(a->model, *other);
	if (x->bare)
		try_service(x, a, service, ret);
}

static bool has_any_vague_service(struct analysis *a)
{
	for (uint32_t service = 0; service < a->model->nservices; service++)
		if (service_may_have_vague_places(a, service))
			return true;
	return false;
}

void list_missed_with_unlocated(struct analysis *a, const bool *wanted, bool is_joint,
                                uncertain_requirements *ret)
{
	const struct model *m = engine_model(analysis_engine(a));
	struct unlocated_trial x = {.is_joint = is_joint};

	if (!has_any_vague_service(a))
		return;
	unknowns_list_open(m, &x.round.unknowns);
	VEC_KEEP(u, &x.round.unknowns, (*u)->interpretation == INTERPRET_LOCATION);
	round_begin(&x.round, trial_start_of(a), NULL);
	for (uint32_t service = 0; service < m->nservices; service++)
		if (m->services[service].nsurvive && wanted[service])
			try_vague_places(&x, a, service, ret);
	vec_free(&x.needed);
	round_release(&x.round);
}
