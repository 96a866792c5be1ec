/* restraint - what a careful operator wouldn't do, even if the file then passes */
#include "advice/adviser_p.h"

#include "model/level_names.h"

bool may_leave_region(const struct adviser *adviser, const struct fix_question *q)
{
	const unsigned region = level_of_regions(adviser->m);

	if (!region || adviser->has_new_domains)
		return true;
	return !q->vacated && q->problem->severity > SEVERITY_NOTE &&
	       q->problem->fault->level <= region;
}

static bool has_third_domain(const struct model *m, uint8_t level)
{
	return !level || level == LEVEL_SHARED || m->level_count[level] >= DOMAINS_FOR_MAJORITY;
}

static bool leaves_outage(const struct trial *t, const struct open_problem *problem)
{
	VEC_EACH(left, &t->problems)
		if (left->service == problem->service && left->severity == SEVERITY_ERROR && left->fault &&
		    left->fault->ailment == AILMENT_OUTAGE && left->fault->level == problem->fault->level)
			return true;
	return false;
}

bool would_split_votes(const struct model *m, uint32_t service, const struct fault *fault)
{
	return fault->ailment == AILMENT_LOSS && semantics_elect_leader(&m->services[service].sem) &&
	       !has_third_domain(m, fault->level);
}

static bool adds_outage(const struct trial_costs *costs, uint32_t service)
{
	VEC_EACH(r, &costs->all)
		if (r->service == service && r->kind == REGRESSION_STOPS && !r->is_partition &&
		    r->novelty != NOVELTY_MOVED)
			return true;
	return false;
}

bool is_bad_trade(struct adviser *adviser, const struct trial *t,
                  const struct open_problem *problem)
{
	if (problem->severity != SEVERITY_ERROR || problem->is_objection)
		return false;
	if (!leaves_outage(t, problem))
		return would_split_votes(adviser->m, problem->service, problem->fault) &&
		       adds_outage(costs_of(adviser, t), problem->service);
	const struct trial_costs *costs = costs_of(adviser, t);

	return adds_outage(costs, problem->service) ||
	       (problem->fault->ailment == AILMENT_LOSS && costs->is_refused);
}

bool trades_assigned_roles(const struct model *m, const edit_list *edits)
{
	VEC_EACH(edit, edits) {
		if (!edit_is_move(edit) || !semantics_choose_roles(shard_semantics(m, edit->shard)))
			continue;
		for (const struct replica_edit *other = edit + 1;
		     other < edits->at + edits->len && other->shard == edit->shard; other++)
			if (edit_is_move(other) && (other->from == edit->to || other->to == edit->from))
				return true;
	}
	return false;
}

/* Counts the members of a move's shard that stay in the region that it leaves. */
static uint32_t count_left_behind(const struct model *m, const edit_list *edits,
                                  const struct replica_edit *move)
{
	const domain_id home = domain_at_level(m, move->from, level_of_regions(m));
	uint32_t left = 0;

	for (uint32_t i = 0; i < shard_size(m, move->shard); i++)
		left += shard_roles(m, move->shard)[i] != ROLE_BACKUP &&
		        domain_contains(m, home, shard_places(m, move->shard)[i]);
	VEC_EACH(edit, edits)
		left -= edit->shard == move->shard && edit_is_move(edit) &&
		        domain_contains(m, home, edit->from) && leaves_region(m, edit);
	return left;
}

bool takes_last_spare(const struct model *m, const edit_list *edits, const struct fault *fault)
{
	VEC_EACH(edit, edits) {
		const struct service *sv = &m->services[model_service_of(m, edit->shard)];

		if (fault->ailment == AILMENT_LAYOUT || sv->sem.min_fragments > 1 || sv->nshards > 1 ||
		    edit->role == ROLE_BACKUP || semantics_need_majority(&sv->sem) ||
		    offers_of(sv)->never_adds)
			continue;
		if (edit_is_move(edit) && leaves_region(m, edit) && count_left_behind(m, edits, edit) == 1)
			return true;
	}
	return false;
}

bool has_voter_to_spare(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];
	uint32_t voters = 0;

	if (sv->nshards > 1 || service_has_unwritten_shards(m, service) || sv->regional ||
	    sv->sem.copies.n || sv->usual_copies.n || !semantics_need_majority(&sv->sem) ||
	    sv->sem.min_fragments > 1 || sv->sem.data_in == DATA_IN_NEEDS)
		return false;
	ARRAY_EACH(role, shard_roles(m, sv->first_shard), shard_size(m, sv->first_shard))
		voters += role_info[*role].votes;
	return voters > 3 && voters % 2 == 0;
}

bool grows_to_even_votes(const struct model *m, uint32_t service, const struct advice_draft *draft)
{
	const struct service *sv = &m->services[service];
	uint32_t added = 0, voters = 0;

	if (draft->settings.len || sv->nshards > 1 || sv->sem.copies.n)
		return false;
	if (!semantics_elect_leader(&sv->sem) && !semantics_need_majority(&sv->sem))
		return false;
	VEC_EACH(edit, &draft->edits)
		added += edit->from == NO_DOMAIN;
	ARRAY_EACH(role, shard_roles(m, sv->first_shard), shard_size(m, sv->first_shard))
		voters += role_info[*role].votes;
	return added > 1 && (voters + added) % 2 == 0;
}

bool crowds_third_domain(const struct adviser *adviser, const edit_list *moves, uint8_t level)
{
	const struct model *m = adviser->m;

	if (moves->len != 2 || !level || level == LEVEL_SHARED)
		return false;
	const struct replica_edit *one = &moves->at[0], *other = &moves->at[1];
	const uint32_t service = model_service_of(m, one->shard);

	if (!edit_is_move(one) || !edit_is_move(other) || !has_voter_to_spare(m, service) ||
	    offers_of(&m->services[service])->never_adds)
		return false;
	const domain_id rack = m->domains[one->to].parent;

	return m->domains[rack].level > level && domain_contains(m, rack, other->to) &&
	       domain_at_level(m, one->from, level) != domain_at_level(m, other->from, level) &&
	       count_used_domains(adviser, service, level) == 2;
}

uint32_t share_of_lone_machine(const struct adviser *adviser, const edit_list *edits, uint8_t level)
{
	const struct model *m = adviser->m;

	if (edits->len != 1 || !edit_is_move(edits->at) || !level || level == LEVEL_SHARED)
		return 0;
	const uint32_t shard = edits->at->shard, service = model_service_of(m, shard);
	const struct semantics *sem = &m->services[service].sem;
	const domain_id target = domain_at_level(m, edits->at->to, level);

	if (!sem->copies.n || sem->copies.within || sem->min_fragments != 1 || target == NO_DOMAIN)
		return 0;
	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		if (domain_contains(m, target, *place))
			return 0;
	const uint32_t domains = count_used_domains(adviser, service, level) + 1;

	return domains <= sem->copies.n ? shard_size(m, shard) / domains : 0;
}

static bool adds_outage_or_loss(struct adviser *adviser, const struct trial *t)
{
	const struct trial_costs *costs = costs_of(adviser, t);

	VEC_EACH(r, &costs->all)
		if (!r->is_partition && r->kind <= REGRESSION_RISKS_WRITES)
			return true;
	return !costs->is_complete;
}

bool is_fit_for_note(struct adviser *adviser, const struct trial *t)
{
	VEC_EACH(edit, &t->draft.edits)
		if (!adviser->has_new_domains && leaves_region(adviser->m, edit))
			return false;
	return !has_new_fault(t) && !adds_outage_or_loss(adviser, t);
}

bool lacks_deciding_vote(const struct model *m, const struct trial *t, uint8_t level)
{
	if (!t->failover.exists)
		return false;
	if (t->failover.has_coordinator)
		return !has_third_domain(m, level);
	return !t->failover.keeps_majority[level && level != LEVEL_SHARED ? level : m->nlevels];
}
