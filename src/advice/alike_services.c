/*
 * alike_services - gives a fix to all services that are like the one that it was found for
 *
 * A trial takes as long as loading the file, so a search for each of 400 databases would take 400
 * times as long as for one. But an estate has few kinds of services. The others of a kind get the
 * same settings and their own machines, and one trial checks them all.
 */
#include "advice/plan_p.h"

#include "model/level_names.h"

enum { MAX_COMPARED_MEMBERS = 16 };

/* ---- which services are alike ---- */

static uint64_t hash_number(uint64_t hash, int64_t n)
{
	return hash_mix(hash ^ hash_mix((uint64_t)n + 1));
}

static bool has_same_entry(const struct service *a, const struct service *b)
{
	return !memcmp(&a->pos, &b->pos, sizeof(a->pos));
}

/* Returns whether a service's fixes depend on nothing but what key_of_kind() looks at. */
static bool is_comparable(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	if ((service && has_same_entry(sv, sv - 1)) ||
	    (service + 1 < m->nservices && has_same_entry(sv, sv + 1)))
		return false;
	const uint32_t *first = &m->first_replica[sv->first_shard];

	return first[sv->nshards] - *first <= MAX_COMPARED_MEMBERS && !sv->implied && !sv->napart &&
	       !sv->has_may_use && !offers_of(sv)->member_key;
}

/* What a product still offers a service shows which settings it has. */
static uint64_t hash_product(const struct service *sv)
{
	const struct offers *offers = offers_of(sv);
	uint64_t hash = hash_text(hash_text(0, sv->sem.system), offers->name);

	hash = hash_text(hash_text(hash, sv->sem.quorums.write.text), sv->sem.quorums.read.text);
	hash = hash_number(hash_number(hash, sv->sem.quorums.ack_rule), sv->sem.failover);
	hash = hash_number(hash_number(hash, sv->sem.lag), sv->sem.fencing);
	hash = hash_number(hash_number(hash, sv->sem.copies.n), sv->regional);
	ARRAY_EACH(key, offers->written_keys, offers->nwritten_keys)
		hash = hash_text(hash, key->name);
	ARRAY_EACH(change, offers->changes, offers->nchanges)
		ARRAY_EACH(setting, change->settings, change->nsettings)
			hash = hash_text(hash_text(hash, setting->key), setting->value);
	return hash;
}

static uint64_t hash_requirements(uint64_t hash, const struct service *sv)
{
	ARRAY_EACH(r, sv->survive, sv->nsurvive) {
		hash = hash_text(hash, r->text) ^ hash_bytes(r->targets, sizeof(r->targets));
		hash = hash_number(hash_number(hash, r->rpo.limit), r->rto.limit);
	}
	ARRAY_EACH(r, sv->spread, sv->nspread)
		hash = hash_number(hash_number(hash_number(hash, r->level), r->kind), r->count);
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		hash = hash_number(hash_number(hash, need->mode), need->level);
	return hash_number(hash, sv->may_lose);
}

/* Returns the first member of a shard that shares a domain of the level with member `i`. */
static uint32_t find_first_neighbor(const struct model *m, uint32_t shard, uint32_t i,
                                    unsigned level)
{
	const domain_id *places = shard_places(m, shard);
	uint32_t first = 0;

	while (domain_at_level(m, places[first], level) != domain_at_level(m, places[i], level))
		first++;
	return first;
}

/* Hashes each member's role, and which members share a region or a domain of the level. */
static uint64_t hash_layout(uint64_t hash, const struct model *m, uint32_t shard, uint8_t level)
{
	const domain_id *places = shard_places(m, shard);

	hash = hash_number(hash, shard_size(m, shard));
	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		hash = hash_number(hash, shard_roles(m, shard)[i]);
		hash = hash_number(hash, find_first_neighbor(m, shard, i, level));
		hash = hash_number(hash, find_first_neighbor(m, shard, i, level_of_regions(m)));
		hash = hash_number(hash, m->domains[places[i]].level);
	}
	return hash;
}

uint64_t key_of_kind(const struct model *m, const struct fix_question *q)
{
	const struct service *sv = &m->services[q->service];
	const struct fault *fault = q->problem->fault;

	if (!is_comparable(m, q->service) || fault->level == LEVEL_SHARED ||
	    q->problem->severity == SEVERITY_NOTE || fault_is_apart(fault) ||
	    (q->problem->service != q->service && !q->demand))
		return 0;
	uint64_t hash = hash_requirements(hash_product(sv), sv);

	for (uint32_t i = 0; i < sv->nshards; i++)
		hash = hash_layout(hash, m, sv->first_shard + i, fault->level);
	hash = hash_number(hash_number(hash, fault->level), fault->ailment);
	hash = hash_number(hash_number(hash, fault->limit), q->problem->severity);
	if (q->demand)
		return hash_number(hash_text(hash, q->demand->requirement->text), q->demand->target);
	return hash_number(hash, fault->ncauses ? -1 : (int64_t)fault->requirement);
}

/* ---- a fix as a pattern ---- */

/*
 * Numbers the edited shards from 0, and sets the index of each edited member. Returns false if the
 * edits depend on their very places.
 */
static bool index_edited_members(const struct model *m, const struct service *sv, edit_list *edits)
{
	VEC_EACH(edit, edits) {
		const domain_id *places = shard_places(m, edit->shard);

		edit->replica = ANY_REPLICA;
		for (uint32_t i = 0; i < shard_size(m, edit->shard); i++) {
			if (places[i] == edit->from)
				edit->replica = i;
			else if (places[i] == edit->to)
				return false;
		}
		edit->shard -= sv->first_shard;
		if (edit->shard >= sv->nshards || (edit->from != NO_DOMAIN && edit->replica == ANY_REPLICA))
			return false;
	}
	return true;
}

static bool has_only_plain_settings(const struct advice_draft *draft, uint32_t service)
{
	VEC_EACH(setting, &draft->settings)
		if (setting->service != service || (setting->kind != SETTING_VALUE && *setting->value))
			return false;
	VEC_EACH(note, &draft->notes)
		if (note->kind == NOTE_IF)
			return false;
	return true;
}

/* Returns [nservices], to be freed: the number of each one's errors and warnings after a trial. */
static uint32_t *count_problems(const struct model *m, const struct trial *t)
{
	uint32_t *n = xcalloc(m->nservices + 1ul, sizeof(*n));

	VEC_EACH(p, &t->problems)
		if (p->service < m->nservices)
			n[p->service] += p->severity > SEVERITY_NOTE;
	return n;
}

/* Hashes the members that a draft lists anew. Its new list only suits a service with the same. */
static uint64_t hash_replaced_lists(const struct model *m, uint32_t service,
                                    const struct advice_draft *draft)
{
	const struct service *sv = &m->services[service];
	const uint32_t *first = &m->first_replica[sv->first_shard];

	if (!draft_sets_key(draft, service, "replicas"))
		return 0;
	return hash_bytes(m->replicas + *first, (first[sv->nshards] - *first) * sizeof(domain_id));
}

bool fix_pattern_begin(struct fix_pattern *ret, struct adviser *adviser,
                       const struct fix_question *q, const struct trial *fix)
{
	const struct model *m = adviser->m;
	const struct service *sv = &m->services[q->service];

	*ret = (struct fix_pattern){.kind = q->demand ? 0 : key_of_kind(m, q), .service = q->service};
	draft_append(&ret->draft, &fix->draft);
	if (!ret->kind || !has_only_plain_settings(&ret->draft, q->service) ||
	    !index_edited_members(m, sv, &ret->draft.edits))
		return false;
	CLEANUP(free_pointer) uint32_t *nproblems = count_problems(m, fix);

	ret->nleft = nproblems[q->service];
	ret->lists = hash_replaced_lists(m, q->service, &fix->draft);
	ret->needs_machine = draft_needs_new_machine(adviser, &fix->draft);
	ret->coordinator = fix->coordinator;
	if (fix->is_stretched || fix->coordinator.is_outside) /* other regions may have a better fix */
		ret->region = home_region_of(m, sv->first_shard);
	return true;
}

void fix_pattern_release(struct fix_pattern *pattern)
{
	advice_draft_release(&pattern->draft);
}

/* ---- the same for the others ---- */

/* Drafts a pattern for the service of a problem. Returns false if it finds no machines as good. */
static bool draft_from_pattern(struct adviser *adviser, const struct fix_pattern *pattern,
                               const struct open_problem *problem, struct advice_draft *ret)
{
	const struct model *m = adviser->m;
	const uint32_t service = problem->service;

	draft_append(ret, &pattern->draft);
	vec_clear(&ret->edits);
	VEC_EACH(setting, &ret->settings)
		setting->service = service;
	VEC_EACH(how, &ret->hows)
		how->service = service;
	if (hash_replaced_lists(m, service, ret) != pattern->lists ||
	    !domain_contains(m, pattern->region, home_region_of(m, m->services[service].first_shard)))
		return false;
	if (pattern->coordinator.exists &&
	    !draft_own_coordinator(m, service, pattern->coordinator, ret))
		return false;
	if (!pattern->draft.edits.len)
		return true;
	const struct layout_plan plan = {
		.service = service,
		.level = problem->fault->level,
		.may_leave_region = may_leave_region(adviser,
	                                         &(struct fix_question){service, .problem = problem}),
		.adds_backups = draft_adds_backups(adviser->m, ret, service)};
	CLEANUP(free_pointer) bool *is_for_votes = find_tiebreaker_sites(adviser, service, plan.level);

	if (!plan_same_edits(adviser, &plan, &pattern->draft.edits, &ret->edits) ||
	    edits_put_data_in(&ret->edits, is_for_votes))
		return false;
	return pattern->needs_machine || !draft_needs_new_machine(adviser, ret);
}

static void draft_for_alike_services(struct planning *p, const struct fix_pattern *pattern,
                                     alike_fixes *ret)
{
	struct adviser *adviser = p->adviser;
	CLEANUP(table_release) struct table drafted = {0};

	table_add(&drafted, pattern->service, 0);
	VEC_EACH(problem, &adviser->unchanged->problems) {
		struct alike_fix fix = {problem->service, .goal = planning_goal(p, problem->key)};
		const struct fix_question q = {problem->service, .problem = problem};

		if (!problem->fault || !fix.goal || !fix.goal->is_wanted || fix.goal->attempts ||
		    fix.goal->is_withheld || fix.goal->only_places ||
		    is_added_by_advice(adviser, q.service) ||
		    key_of_kind(adviser->m, &q) != pattern->kind ||
		    table_first(&drafted, q.service) != TABLE_END || adviser_must_stop(adviser))
			continue;
		table_add(&drafted, q.service, 0);
		if (!draft_from_pattern(adviser, pattern, problem, &fix.draft)) {
			advice_draft_release(&fix.draft);
			continue;
		}
		if (!draft_needs_new_machine(adviser, &fix.draft))
			reserve_machines(adviser, q.service, &fix.draft.edits);
		vec_push(ret, fix);
	}
	forget_machines(adviser);
}

const struct trial *alike_fixes_try(struct adviser *adviser, const alike_fixes *fixes)
{
	CLEANUP(advice_draft_release) struct advice_draft all = {0};

	VEC_EACH(fix, fixes) {
		const struct model_change change = change_of_draft(&fix->draft);

		draft_append_change(&all, &change);
	}
	return fixes->len ? try_draft(adviser, &all, NULL) : NULL;
}

void alike_fixes_release(alike_fixes *fixes)
{
	VEC_EACH(fix, fixes)
		advice_draft_release(&fix->draft);
	vec_free(fixes);
}

void alike_fixes_find(struct planning *p, const struct fix_pattern *pattern, alike_fixes *ret)
{
	CLEANUP(alike_fixes_release) alike_fixes drafted = {0};

	draft_for_alike_services(p, pattern, &drafted);
	const struct trial *t = alike_fixes_try(p->adviser, &drafted);

	if (!t)
		return;
	CLEANUP(free_pointer) uint32_t *nproblems = count_problems(p->adviser->m, t);

	VEC_EACH(fix, &drafted) {
		if (find_problem(t, fix->goal->key) || nproblems[fix->service] > pattern->nleft)
			continue;
		vec_push(ret, *fix);
		fix->draft = (struct advice_draft){0};
	}
}
