/*
 * fix_search - tries real changes of one service until a problem is gone
 *
 * The order is that of an engineer: moves or a rule that spreads the copies, the product's
 * settings, more replicas, another system, and combinations. Replicas only go to another region to
 * survive the failure of one.
 */
#include "advice/adviser_p.h"

#include "model/level_names.h"

enum {
	MAX_ADDED = 4, /* replicas of a shard */
	MAX_MOVED = 8,
	MAX_COMBINED_EDITS = 50, /* that come with a setting */
};

struct fix_search {
	struct adviser *adviser;
	const struct fix_question *q;
	const struct service *sv;
	const struct offers *offers;
	ailment_set ailments;
	struct layout_plan layout;
	trial_list tried;
	const struct trial *best;
	bool is_fixed; /* or else `best` only eases the problem */
	size_t left; /* problems of the service in `best` */
};

static bool can_places_help(const struct fix_search *s)
{
	ailment_set others = s->ailments & ~(1u << AILMENT_OVERLAP | 1u << AILMENT_RESTART);

	if (is_loss_by_lag(s->sv, s->q->problem->fault))
		others &= ~(1u << AILMENT_LOSS);
	return others != 0;
}

static bool has_own_quorum(const struct model *m, const struct service *sv)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (m->services[need->service].quorum_name && need->mode != NEED_START &&
		    !need_is_storage(sv, need))
			return true;
	return false;
}

/* ---- judging a draft ---- */

static bool is_own_error(const struct open_problem *p, const struct fix_question *q)
{
	return p->service == q->service && p->is_objection == q->problem->is_objection &&
	       p->severity == SEVERITY_ERROR && p->fault && !p->fault->ncauses;
}

static bool is_fixed_in(const struct fix_question *q, const struct trial *t)
{
	if (q->demand)
		return t->meets_demand;
	if (q->problem->severity == SEVERITY_NOTE && has_new_fault(t))
		return false;
	return !find_problem(t, q->problem->key);
}

/* A loss or a pause that gets a bound, or less than half as long, is worth a change, too. */
static bool is_eased_in(const struct fix_question *q, const struct trial *t)
{
	const struct open_problem *left = find_problem(t, q->problem->key);
	const struct fault *before = q->problem->fault;

	if (q->demand || !left || left->severity != SEVERITY_ERROR)
		return false;
	if (!left->fault->limit || left->fault->time == DURATION_NONE)
		return false;
	return !before->limit || before->time == DURATION_NONE || left->fault->time < before->time / 2;
}

static bool is_done(const struct fix_search *s)
{
	return s->is_fixed && (!s->left || s->q->problem->severity == SEVERITY_NOTE);
}

static bool goes_too_far(const struct fix_search *s, const struct advice_draft *draft)
{
	/* for a drain; if distances are only estimates, a single member may go far */
	const bool must_stay_near = s->q->vacated &&
	                            (draft->edits.len > 1 || model_sets_rtt(s->adviser->m));

	if (draft->settings.len && draft->edits.len > MAX_COMBINED_EDITS)
		return true;
	VEC_EACH(edit, &draft->edits) {
		if (!s->layout.may_leave_region && leaves_region(s->adviser->m, edit))
			return true;
		if (must_stay_near && is_long_way(s->adviser, edit))
			return true;
	}
	return false;
}

/*
 * One more voter in too few domains keeps the last writes, but nobody adds it for a dead service.
 */
static bool is_futile(const struct fix_search *s, const struct advice_draft *draft,
                      const struct trial *t)
{
	const struct open_problem *problem = s->q->problem;

	if (!draft->edits.len || problem->fault->ailment != AILMENT_LOSS ||
	    (s->sv->sem.quorums.ack_rule != ACK_EXPR && !draft->settings.len) ||
	    shard_size(s->adviser->m, s->sv->first_shard) < 3)
		return false;
	VEC_EACH(p, &t->problems)
		if (is_own_error(p, s->q) && p->requirement == problem->requirement &&
		    p->fault->ailment == AILMENT_OUTAGE)
			return draft->edits.at->from == NO_DOMAIN;
	return false;
}

/* Returns whether the settings of a trial lose writes in any layout, so that none can be better. */
static bool rules_out_layouts(const struct fix_search *s, const struct trial *t)
{
	size_t lasting = 0;

	VEC_EACH(p, &t->problems) {
		if (p->is_by_lag && p->key == s->q->problem->key && !s->q->demand)
			return true;
		lasting += p->is_by_lag && is_own_error(p, s->q);
	}
	return s->is_fixed && s->left <= lasting;
}

static bool is_ruled_out(const struct fix_search *s, const struct advice_draft *with)
{
	VEC_EACH(t, &s->tried)
		if (drafts_have_same_settings(&(*t)->draft, with) && rules_out_layouts(s, *t))
			return true;
	return false;
}

static bool has_unwritten_shards(const struct fix_search *s)
{
	return service_has_unwritten_shards(s->adviser->m, s->q->service);
}

/*
 * Turns edits of unwritten shards into a change of what the file has instead. An empty draft stands
 * for a better spread over the same machines. Returns false if there is no such change.
 */
static bool restate_for_file(struct fix_search *s, struct advice_draft *draft)
{
	if (!has_unwritten_shards(s) || (!draft->edits.len && draft->settings.len))
		return true;
	if (s->offers->generate)
		return draft_as_generate_rule(s->adviser, &s->layout, draft);
	return draft_as_node_list(s->adviser, s->q->service, s->layout.level, draft);
}

static void consider(struct fix_search *s, const struct advice_draft *draft)
{
	CLEANUP(advice_draft_release) struct advice_draft all = {0};
	size_t left = 0;

	if (is_done(s) || goes_too_far(s, draft))
		return;
	draft_append(&all, draft);
	if (!restate_for_file(s, &all))
		return;
	const struct trial *t = try_draft(s->adviser, &all, s->q->demand);
	if (!t || is_futile(s, &all, t))
		return;
	vec_push(&s->tried, t);
	const bool is_fixed = is_fixed_in(s->q, t);
	if (!is_fixed && !is_eased_in(s->q, t))
		return;
	VEC_EACH(p, &t->problems)
		left += is_own_error(p, s->q);
	const bool is_better = is_fixed == s->is_fixed ? left < s->left : is_fixed;
	if (s->best && !is_better)
		return;
	s->is_fixed = is_fixed;
	s->best = t;
	s->left = left;
}

/* ---- the fewest moves, from the search of `suggest` ---- */

static bool misses_requirement(const struct adviser *adviser, const struct fix_question *q,
                               uint32_t requirement, enum ailment ailment)
{
	VEC_EACH(p, &adviser->unchanged->problems)
		if (is_own_error(p, q) && p->fault->requirement == requirement &&
		    p->fault->ailment == ailment)
			return q->demand || q->problem->fault->requirement != requirement ||
			       q->problem->fault->ailment != ailment;
	return false;
}

/* Returns the broken `apart_from` rule as the service to change would state it, or level 0. */
static struct apart_requirement apart_rule_at_stake(const struct fix_question *q)
{
	const struct fault *fault = q->problem->fault;

	return q->service == fault->service ? fault->apart :
	                                      apart_reversed(&fault->apart, fault->service);
}

/* Returns the service with what is demanded of it. With `is_modest`, its other misses can stay. */
static struct service with_requirements_at_stake(struct adviser *adviser,
                                                 const struct fix_question *q, bool is_modest)
{
	const struct service *own = &adviser->m->services[q->service];
	const struct apart_requirement apart = apart_rule_at_stake(q);
	struct service sv = *own;

	if (is_modest || (apart.level && q->service != q->problem->service)) {
		sv.apart = arena_copy(&adviser->arena, &apart, sizeof(apart));
		sv.napart = apart.level != 0;
	}
	sv.survive = arena_alloc(&adviser->arena, (own->nsurvive + 1ul) * sizeof(*sv.survive));
	for (uint32_t i = 0; i < own->nsurvive; i++) {
		bool *targets = sv.survive[i].targets;

		sv.survive[i] = own->survive[i];
		if (is_modest && misses_requirement(adviser, q, i, AILMENT_OUTAGE))
			targets[TARGET_WRITES] = targets[TARGET_READS] = false;
		if (is_modest && misses_requirement(adviser, q, i, AILMENT_LOSS))
			targets[TARGET_DATA] = false;
	}
	if (q->demand) {
		struct survive_requirement *requirement = &sv.survive[sv.nsurvive++];

		*requirement = *q->demand->requirement;
		requirement->min_replicas = 0;
		for (enum target t = 0; t < TARGETS; t++)
			requirement->targets[t] = t == q->demand->target;
		requirement->targets[TARGET_READS] |= q->demand->includes_reads;
	}
	return sv;
}

/* Returns whether `is_modest` can lower the requirements, so that a second search can differ. */
static bool has_other_misses(const struct adviser *adviser, const struct fix_question *q)
{
	const struct service *own = &adviser->m->services[q->service];

	for (uint32_t i = 0; i < own->nsurvive; i++)
		if (misses_requirement(adviser, q, i, AILMENT_OUTAGE) ||
		    misses_requirement(adviser, q, i, AILMENT_LOSS))
			return true;
	return own->napart > 0;
}

static void consider_fewest_moves(struct fix_search *s, bool is_modest)
{
	const struct service requirements = with_requirements_at_stake(s->adviser, s->q, is_modest);
	const struct suggest_question q = {.service = s->q->service,
	                                   .brief = true,
	                                   .requirements = &requirements,
	                                   .keeps_regions = !s->layout.may_leave_region,
	                                   .earlier = survey_of_file(s->adviser)};
	CLEANUP(suggestions_release) struct suggestions found = {0};
	CLEANUP(advice_draft_release) struct advice_draft draft = {0};

	if (s->is_fixed || s->layout.gathers)
		return;
	search_moves(s->adviser, &q, &found);
	suggest_list_edits(s->adviser->m, &found, NO_SERVICE, &draft.edits);
	VEC_EACH(edit, &draft.edits)
		if (s->adviser->down && state_gone(s->adviser->down, edit->to))
			return;
	if (draft.edits.len)
		consider(s, &draft);
}

/* ---- other places, and more replicas ---- */

static bool sets_system(const struct offered_change *change)
{
	ARRAY_EACH(setting, change->settings, change->nsettings)
		if (!strcmp(setting->key, "system"))
			return true;
	return false;
}

static void consider_layout(struct fix_search *s, const struct advice_draft *with, uint32_t adds,
                            uint32_t moves, uint8_t role)
{
	CLEANUP(advice_draft_release) struct advice_draft draft = {0};
	struct layout_plan plan = s->layout;

	if (is_done(s) || (moves && s->offers->never_moves) || is_ruled_out(s, with))
		return;
	plan.adds = adds;
	plan.moves = moves;
	plan.role = role;
	plan.adds_backups = draft_adds_backups(s->adviser->m, with, plan.service);
	draft_append(&draft, with);
	if (plan_layout(s->adviser, &plan, &draft.edits))
		consider(s, &draft);
}

static void consider_moves(struct fix_search *s, const struct advice_draft *with)
{
	consider_layout(s, with, 0, 1, ROLES);
	consider_layout(s, with, 0, 2, ROLES);
	consider_layout(s, with, 0, MAX_MOVED, ROLES);
}

/* In a Redis Cluster, the leaders of all shards form a quorum of their own. */
static void consider_spreading_leaders(struct fix_search *s, bool swaps, uint32_t moves)
{
	CLEANUP(advice_draft_release) struct advice_draft draft = {0};
	struct layout_plan plan = s->layout;

	if (is_done(s) || s->sv->nshards < 3 || !has_own_quorum(s->adviser->m, s->sv))
		return;
	if (swaps && has_unwritten_shards(s)) /* a new list of nodes chooses its masters itself */
		return;
	plan.swaps = swaps;
	plan.moves = moves;
	if (plan_leader_moves(s->adviser, &plan, &draft.edits))
		consider(s, &draft);
}

static void consider_adding(struct fix_search *s, const struct advice_draft *with, uint32_t most)
{
	for (uint32_t adds = 1; adds <= most; adds++) {
		consider_layout(s, with, adds, 0, ROLES);
		if (!s->q->vacated)
			consider_layout(s, with, adds, MAX_MOVED, ROLES);
	}
}

/* A managed service that lists whole regions gets one more. */
static void consider_second_region(struct fix_search *s, const struct advice_draft *with)
{
	const struct model *m = s->adviser->m;
	const uint32_t shard = s->sv->first_shard, level = level_of_regions(m);
	const domain_id home = domain_at_level(m, *shard_places(m, shard), level);
	CLEANUP(advice_draft_release) struct advice_draft draft = {0};
	domain_id other = 1;

	if (!s->sv->regional || !shard_has_derived_members(m, shard) || s->layout.level != level ||
	    home == NO_DOMAIN || s->q->vacated)
		return;
	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		if (!domain_contains(m, home, *place))
			return;
	while (other < m->ndomains && (m->domains[other].level != level || other == home))
		other++;
	if (other == m->ndomains)
		return;
	draft_append(&draft, with);
	if (draft_replica_list(m, s->q->service,
	                       &(place_list){.at = (domain_id[]){home, other}, .len = 2}, &draft))
		consider(s, &draft);
}

/* A further entry of a lone server is a backup, which only limits a loss. */
static bool can_add_replicas(const struct fix_search *s)
{
	if (s->offers->never_adds)
		return false;
	return !service_only_adds_backups(s->sv) || s->q->problem->fault->limit == LIMIT_RPO;
}

static void consider_tiebreaker(struct fix_search *s)
{
	const uint32_t members = shard_size(s->adviser->m, s->sv->first_shard);

	if (s->offers->has_tiebreaker && members % 2 == 0)
		consider_layout(s, &(struct advice_draft){0}, 1, 0, (uint8_t)s->offers->tiebreaker);
}

static void consider_more_replicas(struct fix_search *s)
{
	const struct advice_draft alone = {0};

	if (!can_add_replicas(s))
		return;
	consider_tiebreaker(s);
	consider_adding(s, &alone, 1);
	if (s->ailments & (1u << AILMENT_OUTAGE | 1u << AILMENT_LAYOUT) ||
	    s->sv->sem.quorums.ack_rule == ACK_EXPR)
		consider_adding(s, &alone, MAX_ADDED);
	consider_second_region(s, &alone);
}

/* ---- copies that the product places ---- */

static bool can_rule_help(const struct fix_search *s)
{
	const uint8_t level = s->layout.level;

	return s->sv->sem.copies.n && !s->sv->regional && !s->adviser->origin->is_imported && level &&
	       level != LEVEL_SHARED && !s->layout.gathers;
}

static void consider_spreading_copies(struct fix_search *s)
{
	CLEANUP(advice_draft_release) struct advice_draft rule = {0};

	if (is_done(s) || !can_rule_help(s))
		return;
	const uint32_t domains = count_used_domains(s->adviser, s->q->service, s->layout.level);
	if (draft_spread_rule(s->adviser, s->q->service, s->layout.level, domains, &rule))
		consider(s, &rule);
}

/* The same number of copies, with machines in more domains. */
static void consider_spreading_further(struct fix_search *s)
{
	CLEANUP(advice_draft_release) struct advice_draft rule = {0};

	if (is_done(s) || !can_rule_help(s))
		return;
	const uint32_t domains = s->adviser->m->level_count[s->layout.level];
	if (domains == count_used_domains(s->adviser, s->q->service, s->layout.level) ||
	    !draft_spread_rule(s->adviser, s->q->service, s->layout.level, domains, &rule))
		return;
	consider_moves(s, &rule);
	if (can_add_replicas(s))
		consider_adding(s, &rule, 2);
}

/* ---- what the product offers ---- */

/* Returns false if the change doesn't apply. */
static bool draft_offer(const struct fix_search *s, const struct offered_change *change,
                        struct advice_draft *ret)
{
	return !is_done(s) && change->against & s->ailments &&
	       draft_offered_change(s->adviser->m, s->q->service, change, ret);
}

static bool has_room_for_voter(const struct model *m, const struct service *sv)
{
	const struct default_roles *usual = &sv->default_roles;
	uint32_t voters = 0;

	ARRAY_EACH(role, shard_roles(m, sv->first_shard), shard_size(m, sv->first_shard))
		voters += *role == ROLE_VOTER;
	return !usual->n || usual->in_order[MIN(voters, usual->n - 1)] == ROLE_VOTER;
}

/* A product whose members usually vote can also let one vote that the file keeps from it. */
static void consider_another_voter(struct fix_search *s)
{
	const struct offered_change change = {.voters = VOTERS_ONE_MORE,
	                                      .against = 1u << AILMENT_OUTAGE | 1u << AILMENT_LOSS};
	CLEANUP(advice_draft_release) struct advice_draft draft = {0};

	if (s->sv->regional || !has_room_for_voter(s->adviser->m, s->sv))
		return;
	if (draft_offer(s, &change, &draft))
		consider(s, &draft);
}

/* A setting that only keeps more writes ends no outage, unless replicas change as well. */
static bool can_help_alone(const struct fix_search *s, const struct offered_change *change)
{
	return change->against != 1u << AILMENT_LOSS || change->voters || s->q->demand ||
	       s->q->problem->fault->ailment != AILMENT_OUTAGE;
}

static void consider_settings(struct fix_search *s, bool weakens)
{
	ARRAY_EACH(change, s->offers->changes, s->offers->nchanges) {
		CLEANUP(advice_draft_release) struct advice_draft draft = {0};

		if (change->weakens != weakens || sets_system(change) || !can_help_alone(s, change))
			continue;
		if (draft_offer(s, change, &draft))
			consider(s, &draft);
	}
}

/* The file then has to list the region, or further zones. */
static void consider_zone_option(struct fix_search *s, const struct offered_change *change)
{
	const struct model *m = s->adviser->m;
	const uint32_t shard = s->sv->first_shard;
	domain_id region = domain_at_level(m, *shard_places(m, shard), level_of_regions(m));
	CLEANUP(advice_draft_release) struct advice_draft draft = {0}, regional = {0};

	if (!shard_has_one_server(m, shard) || !draft_offer(s, change, &draft))
		return;
	consider(s, &draft);
	draft_append(&regional, &draft);
	if (region != NO_DOMAIN && region != ROOT && shard_size(m, shard) == 1 &&
	    draft_replica_list(m, s->q->service, &(place_list){.at = &region, .len = 1}, &regional))
		consider(s, &regional);
	if (s->layout.level > level_of_regions(m))
		consider_adding(s, &draft, 2);
}

static bool share_a_key(const struct offered_change *a, const struct offered_change *b)
{
	ARRAY_EACH(one, a->settings, a->nsettings)
		ARRAY_EACH(other, b->settings, b->nsettings)
			if (!strcmp(one->key, other->key))
				return true;
	return false;
}

static bool is_plain_setting(const struct offered_change *change)
{
	return !change->weakens && !change->voters && !sets_system(change);
}

static void consider_pairs_of_settings(struct fix_search *s)
{
	ARRAY_EACH(second, s->offers->changes, s->offers->nchanges)
		for (const struct offered_change *first = s->offers->changes; first < second; first++) {
			CLEANUP(advice_draft_release) struct advice_draft draft = {0};

			if (!is_plain_setting(first) || !is_plain_setting(second) || share_a_key(first, second))
				continue;
			if (!s->is_fixed && draft_offer(s, first, &draft) && draft_offer(s, second, &draft))
				consider(s, &draft);
		}
}

static void consider_combinations(struct fix_search *s)
{
	const struct model *m = s->adviser->m;
	const bool is_lone_server = shard_has_one_server(m, s->sv->first_shard) && !s->sv->regional &&
	                            shard_size(m, s->sv->first_shard) <= 1;

	ARRAY_EACH(change, s->offers->changes, s->offers->nchanges) {
		CLEANUP(advice_draft_release) struct advice_draft draft = {0};

		if (change->weakens || !draft_offer(s, change, &draft))
			continue;
		if (!is_lone_server && can_help_alone(s, change))
			consider(s, &draft);
		if (s->ailments == 1u << AILMENT_PAUSE && !sets_system(change))
			continue;
		consider_moves(s, &draft);
		if (sets_system(change) || can_add_replicas(s)) {
			consider_adding(s, &draft, 2);
			consider_second_region(s, &draft);
		}
	}
}

/* ---- the search ---- */

/* A finding only names the writes of a cause, although the service may need its reads as well. */
static bool passes_reads_to(const struct model *m, const struct fault *fault,
                            const struct fault_cause *cause)
{
	const struct service *sv = &m->services[fault->service];

	if (cause->target != TARGET_WRITES || !sv->survive[fault->requirement].targets[TARGET_READS])
		return false;
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->service == cause->service && need->mode == NEED_PASS)
			return true;
	return false;
}

struct fix_question question_for_cause(struct adviser *adviser, const struct open_problem *problem,
                                       const struct fault_cause *cause, struct demand *ret_demand)
{
	const struct fault *fault = problem->fault;
	struct fix_question q = {.service = service_owner(adviser->m, cause->service),
	                         .problem = problem};

	if (fault->requirement == NO_REQUIREMENT)
		return q;
	*ret_demand = (struct demand){q.service,
	                              &adviser->m->services[fault->service].survive[fault->requirement],
	                              cause->target, passes_reads_to(adviser->m, fault, cause)};
	if (!ret_demand->requirement->repairs && !meets_demand(adviser->analysis, ret_demand))
		q.demand = ret_demand;
	return q;
}

static bool may_leave_region(const struct model *m, const struct fix_question *q)
{
	const unsigned region = level_of_regions(m);

	return !region || (!q->vacated && q->problem->fault->level <= region);
}

static struct fix_search begin_fix(struct adviser *adviser, const struct fix_question *q)
{
	const struct open_problem *problem = q->problem;
	struct fix_search s = {
		.adviser = adviser,
		.q = q,
		.sv = &adviser->m->services[q->service],
		.ailments = 1u << problem->fault->ailment,
		.layout = {.service = q->service, .level = problem->fault->level, .vacated = q->vacated},
	};

	s.offers = offers_of(s.sv);
	s.layout.apart = apart_rule_at_stake(q);
	s.layout.gathers = problem->fault->is_about_distance;
	s.layout.may_leave_region = s.layout.gathers || may_leave_region(adviser->m, q);
	if (problem->service == q->service) {
		s.layout.shards = problem->shards;
		s.layout.nshards = problem->nshards;
	}
	VEC_EACH(p, &adviser->unchanged->problems)
		if (is_own_error(p, q) && problem->severity > SEVERITY_NOTE)
			s.ailments |= 1u << p->fault->ailment;
	return s;
}

/* Returns the best trial, or NULL. */
static const struct trial *end_fix(struct fix_search *s)
{
	vec_free(&s->tried);
	return s->best;
}

static void consider_all(struct fix_search *s)
{
	const bool is_about_places = can_places_help(s);

	if (is_about_places && has_unwritten_shards(s))
		consider(s, &(struct advice_draft){0});
	ARRAY_EACH(change, s->offers->changes, s->offers->nchanges)
		if (change->spans_zones)
			consider_zone_option(s, change);
	if (is_about_places && !s->layout.apart.level)
		consider_spreading_copies(s);
	if (s->q->vacated) { /* these also help with the next drain, which a move may not */
		consider_settings(s, false);
		consider_tiebreaker(s);
	}
	if (is_about_places && !s->offers->never_moves) {
		consider_spreading_leaders(s, true, 0); /* that copies no data */
		consider_fewest_moves(s, false);
		if (has_other_misses(s->adviser, s->q))
			consider_fewest_moves(s, true);
		consider_moves(s, &(struct advice_draft){0});
		consider_spreading_leaders(s, false, 1);
		consider_spreading_leaders(s, true, 1);
	}
	if (s->layout.apart.level) /* only a move ends that */
		return;
	if (is_about_places)
		consider_spreading_further(s);
	consider_another_voter(s);
	consider_settings(s, false);
	if (is_about_places)
		consider_more_replicas(s);
	if (!s->q->vacated)
		consider_combinations(s);
	consider_pairs_of_settings(s);
}

const struct trial *find_fix(struct adviser *adviser, const struct fix_question *q)
{
	struct fix_search s = begin_fix(adviser, q);

	if (s.sv->outside)
		return NULL;
	consider_all(&s);
	return end_fix(&s);
}

const struct trial *find_distant_fix(struct adviser *adviser, const struct fix_question *q)
{
	struct fix_search s = begin_fix(adviser, q);

	if (s.layout.may_leave_region || q->problem->severity == SEVERITY_NOTE ||
	    q->problem->fault->ncauses || !can_places_help(&s))
		return NULL;
	s.layout.may_leave_region = true;
	consider_fewest_moves(&s, true);
	return end_fix(&s);
}

bool is_distant_fix(const struct model *m, const struct fix_question *q, const struct trial *t)
{
	if (may_leave_region(m, q) || q->problem->fault->is_about_distance)
		return false;
	VEC_EACH(edit, &t->draft.edits)
		if (leaves_region(m, edit))
			return true;
	return false;
}

const struct trial *find_weaker_setting(struct adviser *adviser, const struct fix_question *q)
{
	struct fix_search s = begin_fix(adviser, q);

	consider_settings(&s, true);
	return end_fix(&s);
}

/* ---- what is lacking ---- */

static struct lacking_domains search_lacking(struct adviser *adviser,
                                             const struct fix_question *fix,
                                             const struct service *requirements)
{
	const struct suggest_question q = {.service = fix->service,
	                                   .requirements = requirements,
	                                   .keeps_regions = !may_leave_region(adviser->m, fix)};
	CLEANUP(suggestions_release) struct suggestions found = {0};

	search_moves(adviser, &q, &found);
	VEC_EACH(u, &found.unsolved)
		if (u->why->lacking.count)
			return u->why->lacking;
	return (struct lacking_domains){0};
}

/* Nothing survives the only domain of a level, and no majority survives either of two. */
static uint32_t count_necessary_domains(const struct model *m, const struct service *sv)
{
	const struct expr *write = &sv->sem.quorums.write;
	const bool is_majority = write->nterms == 1 && write->terms->scope == SCOPE_WHOLE &&
	                         write->terms->count == COUNT_MAJORITY;

	return is_majority || has_own_quorum(m, sv) ? 3 : 2;
}

/* New domains only help a service to get through a failure, and don't make that quicker. */
static bool can_domains_help(const struct fault *fault, enum severity severity)
{
	if (fault->ailment == AILMENT_PAUSE)
		return false;
	return fault->requirement != NO_REQUIREMENT || fault->ailment == AILMENT_LAYOUT ||
	       severity != SEVERITY_ERROR;
}

struct lacking_domains find_lacking_domains(struct adviser *adviser, const struct fix_question *q)
{
	const struct model *m = adviser->m;
	const struct fault *fault = q->problem->fault;
	const struct service requirements = with_requirements_at_stake(adviser, q, true);
	struct lacking_domains lacking = {0};

	if (!can_domains_help(fault, q->problem->severity))
		return lacking;
	if (q->problem->severity == SEVERITY_ERROR &&
	    (fault->ailment != AILMENT_LOSS || !is_loss_by_lag(&m->services[q->service], fault))) {
		const struct service all = with_requirements_at_stake(adviser, q, false);

		lacking = search_lacking(adviser, q, &all);
		if (!lacking.count && has_other_misses(adviser, q))
			lacking = search_lacking(adviser, q, &requirements);
	}
	if (fault_is_apart(fault) && fault->apart.level != LEVEL_SHARED &&
	    lacking.level < fault->apart.level) /* new machines in several zones would do as well */
		lacking = (struct lacking_domains){0};
	lacking.service = q->service;
	if (lacking.count || fault->level == LEVEL_SHARED || !fault->level)
		return lacking;
	const uint32_t has = m->level_count[fault->level];
	const uint32_t needs = fault->ailment == AILMENT_OUTAGE ?
	                           count_necessary_domains(m, &requirements) :
	                           2;
	lacking.level = fault->level;
	lacking.count = has && has < needs ? needs - has : 0;
	return lacking;
}
