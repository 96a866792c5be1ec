/* for_check - advice for the findings of `check` */
#include "advice/adviser_p.h"

#include "advice/adviser.h"
#include "check/missed_requirements.h"
#include "output/words/advice_words.h"

/* ---- a problem that comes from dependencies ---- */

struct cause_fixes {
	const struct trial *so_far;
	struct table handled; /* services that were changed, or that nothing helps */
	struct lacking_domains lacking;
};

/* A cause is fixed alone first, so that all services that need it get the same advice. */
static const struct trial *fix_cause(struct adviser *adviser, const struct open_problem *problem,
                                     const struct fault_cause *cause, struct cause_fixes *c)
{
	const struct fault *fault = problem->fault;
	struct fix_question q = {.base = c->so_far, .service = cause->service, .problem = problem};
	struct demand demand = {cause->service, NULL, cause->target};
	CLEANUP(advice_draft_release) struct advice_draft both = {0};

	if (fault->requirement != NO_REQUIREMENT)
		demand.requirement = &adviser->m->services[fault->service].survive[fault->requirement];
	if (!demand.requirement || demand.requirement->repairs ||
	    meets_demand(adviser->analysis, &demand))
		return find_fix(adviser, &q);
	q.base = adviser->unchanged;
	q.demand = &demand;
	const struct trial *alone = find_fix(adviser, &q);
	if (!alone && !c->lacking.count)
		c->lacking = find_lacking_domains(adviser, &q);
	if (!alone)
		return NULL;
	draft_append(&both, &c->so_far->draft);
	draft_append(&both, &alone->draft);
	return try_draft(adviser, &both, NULL);
}

static const struct fault_cause *next_cause(const struct cause_fixes *c, const struct fault *fault)
{
	ARRAY_EACH(cause, fault->causes, fault->ncauses)
		if (table_first(&c->handled, cause->service) == TABLE_END)
			return cause;
	return NULL;
}

/* Fixing one cause can show the next. Returns the problem that is left, or NULL. */
static const struct open_problem *fix_causes(struct adviser *adviser,
                                             const struct open_problem *problem,
                                             struct cause_fixes *c)
{
	const struct fault_cause *cause;

	while (problem && (cause = next_cause(c, problem->fault))) {
		const struct trial *t = fix_cause(adviser, problem, cause, c);

		table_add(&c->handled, cause->service, 0);
		if (!t)
			continue;
		c->so_far = t;
		problem = find_problem(t, problem->key);
	}
	return problem;
}

/* ---- one problem ---- */

/* Where a service runs only matters to a dependency that it has to be near. */
static bool may_fix_itself(const struct model *m, const struct fault *fault)
{
	const struct service *sv = &m->services[fault->service];

	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->level)
			return true;
	return !fault->ncauses || fault->level == LEVEL_SHARED || fault->limit == LIMIT_RTO;
}

/* Either of two services can make way for the other. */
static const struct trial *move_other_service(struct adviser *adviser, struct fix_question q)
{
	q.service = q.problem->fault->apart.other;
	return find_fix(adviser, &q);
}

static void add_real_advice(struct adviser *adviser, const struct open_problem *problem,
                            advice_list *ret)
{
	struct cause_fixes c = {.so_far = adviser->unchanged};
	const struct open_problem *left = fix_causes(adviser, problem, &c);

	table_release(&c.handled);
	if (left && may_fix_itself(adviser->m, left->fault)) {
		const struct fix_question q = {
			.base = c.so_far, .service = left->service, .problem = left};
		const struct trial *t = find_fix(adviser, &q);

		if (!t && fault_is_apart(left->fault))
			t = move_other_service(adviser, q);
		if (t)
			c = (struct cause_fixes){.so_far = t};
		else if (!left->fault->ncauses && !adviser->ran_out)
			c.lacking = find_lacking_domains(adviser, &q);
	}
	if (c.so_far != adviser->unchanged)
		vec_push(ret, advice_of_trial(adviser, c.so_far, ADVICE_CHANGES, problem));
	if (c.lacking.count)
		vec_push(ret, advice_of_lack(adviser, &c.lacking));
}

/* What the advice for a problem is, and where the edits of each of its shards begin. */
struct advised_problem {
	struct diag words; /* only its advice is set */
	struct table first_edits;
};

struct check_advice {
	struct adviser *adviser;
	bool can_try;
	struct table index; /* from the key of a problem to `problems` */
	VEC(struct advised_problem) problems;
	struct diag_list healed; /* the findings once everything is back */
	const struct step *heal; /* NULL if nothing is down */
};

static void try_healing(struct check_advice *c)
{
	struct adviser *adviser = c->adviser;
	const struct model *m = adviser->m;
	CLEANUP(vec_release) VEC(struct action) heals = {0};

	for (place_id p = 1; p < m->ndomains + m->nshared; p++)
		if (state_mark(adviser->start, p) != MARK_NONE)
			vec_push(&heals, action_on(VERB_HEAL, p, NO_PLACE));
	if (!heals.len)
		return;
	const struct step heal = {ARENA_COPY(adviser->results, &heals), (uint32_t)heals.len};
	struct state *s = state_clone(adviser->start);
	state_step(s, &heal, NULL);
	struct analysis *a = analysis_after(s);
	struct work_limit search = begin_search(adviser);
	analysis_set_work_limit(a, &search);
	check_services(a, NULL, &c->healed);
	if (end_search(adviser, &search))
		c->heal = arena_copy(adviser->results, &heal, sizeof(heal));
	analysis_free(a);
	state_free(s);
}

static bool is_fixed_by_healing(const struct check_advice *c, uint64_t key)
{
	VEC_EACH(d, &c->healed.all)
		if (key_of_finding(d) == key)
			return false;
	return c->heal != NULL;
}

static void list_advice(struct check_advice *c, const struct open_problem *problem,
                        advice_list *ret)
{
	struct adviser *adviser = c->adviser;
	const struct fix_question q = {adviser->unchanged, problem->service, .problem = problem};

	if (is_fixed_by_healing(c, problem->key)) {
		vec_push(ret,
		         (struct advice){adviser->origin, ADVICE_CHANGES, .steps = c->heal, .nsteps = 1});
		return;
	}
	if (adviser->start && problem->fault->requirement == NO_REQUIREMENT &&
	    problem->fault->ailment == AILMENT_OUTAGE)
		return; /* it is down already, and no edit of the file changes that */
	add_real_advice(adviser, problem, ret);
	const bool has_change = ret->len && ret->at->kind == ADVICE_CHANGES;
	if (has_change && problem->fault->ncauses && !problem->fault->limit)
		return; /* nobody gives up a dependency that can be repaired */
	const struct trial *distant = has_change ? NULL : find_distant_fix(adviser, &q);
	if (distant)
		vec_push(ret, advice_of_trial(adviser, distant, ADVICE_CHANGES, problem));
	const struct trial *accepting = find_acceptance(adviser, problem);
	if (!accepting && !has_change && !problem->fault->ncauses && problem->severity > SEVERITY_NOTE)
		accepting = find_weaker_setting(adviser, &q);
	if (accepting)
		vec_push(ret, advice_of_trial(adviser, accepting, ADVICE_ACCEPTS, problem));
}

/* Shards are independent if nothing but their own replicas change. */
static void index_edits(const struct advice *a, uint32_t service, struct table *ret)
{
	const struct model_change *change = &a->change;

	if (change->nsettings || a->model->services[service].nshards == 1)
		return;
	ARRAY_EACH(edit, change->edits, change->nedits)
		if (model_service_of(a->model, edit->shard) != service)
			return;
	for (uint32_t i = 0; i < change->nedits; i++)
		table_find_or_add(ret, change->edits[i].shard, i);
}

static struct advised_problem advise_problem(struct check_advice *c, const struct diag *d)
{
	struct adviser *adviser = c->adviser;
	CLEANUP(vec_release) advice_list all = {0};
	struct advised_problem ret = {.words = {.severity = d->severity}};
	const struct open_problem *problem = NULL;

	if (c->can_try && afford(adviser, adviser->unchanged->problems.len / 4))
		problem = find_problem(adviser->unchanged, key_of_finding(d));
	adviser->ran_out = !problem;
	if (problem)
		list_advice(c, problem, &all);
	const bool has_change = all.len && all.at->kind == ADVICE_CHANGES;
	const struct advice_set set = {ARENA_COPY(adviser->results, &all), all.len,
	                               adviser->ran_out && !has_change};
	if (all.len)
		index_edits(all.at, d->fault->service, &ret.first_edits);
	advice_attach_to_finding(adviser->results, &set, &ret.words);
	return ret;
}

/* ---- the findings ---- */

/* Gives a finding about one of several shards only the edits of its own. */
static void narrow_to_shard(struct arena *arena, const struct advised_problem *p, struct diag *d)
{
	const uint32_t slot = table_first(&p->first_edits, *d->shards);
	struct advice_set set = *p->words.advice;

	if (slot == TABLE_END)
		return;
	struct advice *own = arena_copy(arena, set.at, set.n * sizeof(*set.at));
	const size_t first = table_value(&p->first_edits, slot);
	size_t end = first;
	while (end < own->change.nedits && own->change.edits[end].shard == *d->shards)
		end++;
	own->change.edits += first;
	own->change.nedits = end - first;
	own->needs_new_machine += first;
	set.at = own;
	advice_attach_to_finding(arena, &set, d);
}

static const struct advised_problem *advice_for(struct check_advice *c, const struct diag *d)
{
	const uint32_t i = table_find_or_add(&c->index, key_of_finding(d), (uint32_t)c->problems.len);

	if (i == c->problems.len)
		vec_push(&c->problems, advise_problem(c, d));
	return &c->problems.at[i];
}

/*
 * A hint says what the file lacks. Before a setting changes for an unknown time, that comes first.
 */
static bool is_better_than_hint(const struct advice_set *set, const struct diag *d)
{
	if (!set->n || !d->fault->limit)
		return set->n > 0;
	ARRAY_EACH(edit, set->at->change.edits, set->at->change.nedits)
		if (edit->from == edit->to)
			return false;
	return !set->at->change.nsettings;
}

static void attach_advice(struct arena *arena, const struct advised_problem *p, struct diag *d)
{
	if (d->hint && !is_better_than_hint(p->words.advice, d))
		return;
	d->advice = p->words.advice;
	d->advice_lines = p->words.advice_lines;
	d->hint = p->words.hint;
	d->alternative = p->words.alternative;
	d->is_about_placement = d->advice->n && d->advice->at->change.nedits;
	if (d->advice->n) /* it is a finding to act on, and not how the product works */
		d->assumption = NULL;
	if (d->shards && d->count <= 1 && p->first_edits.len > 1)
		narrow_to_shard(arena, p, d);
}

static bool is_for_adviser(const struct adviser *adviser, const struct diag *d)
{
	return d->fault && d->fault->is_after_steps == (adviser->start != NULL);
}

/* The allowance goes to root causes first, and to notes last. */
enum urgency { URGENT_CAUSE, URGENT_EFFECT, URGENT_NOTE, URGENCIES };

static enum urgency urgency_of(const struct diag *d)
{
	if (d->severity == SEVERITY_NOTE)
		return URGENT_NOTE;
	return d->fault->ncauses ? URGENT_EFFECT : URGENT_CAUSE;
}

static void advise_urgency(struct check_advice *c, enum urgency urgency, struct diag_list *findings)
{
	const struct advised_problem *p = NULL;
	const struct fault *last = NULL; /* the findings for the shards of a service share it */

	VEC_EACH(d, &findings->all) {
		if (!is_for_adviser(c->adviser, d) || urgency_of(d) != urgency)
			continue;
		if (!p || d->fault != last)
			p = advice_for(c, d);
		last = d->fault;
		attach_advice(c->adviser->results, p, d);
	}
}

void advise_with(struct adviser *adviser, struct diag_list *findings)
{
	struct check_advice c = {.adviser = adviser};
	bool has_work = false;

	VEC_EACH(d, &findings->all)
		has_work |= is_for_adviser(adviser, d);
	if (!has_work)
		return;
	c.can_try = adviser_begin(adviser);
	if (c.can_try && adviser->start)
		try_healing(&c);
	for (enum urgency urgency = 0; urgency < URGENCIES; urgency++)
		advise_urgency(&c, urgency, findings);
	VEC_EACH(p, &c.problems)
		table_release(&p->first_edits);
	vec_free(&c.problems);
	table_release(&c.index);
	diag_release(&c.healed);
	adviser_end(adviser);
}

void advise_findings(struct analysis *a, const struct model_text *text, struct diag_list *findings)
{
	const struct state *start = analysis_start(a);
	struct adviser healthy = {
		.origin = engine_model(start ? state_first_engine(start) : analysis_engine(a)),
		.text = text,
		.down = start,
		.allowance = QUICK_ALLOWANCE,
		.work_limit = analysis_work_limit(a),
		.results = &findings->arena,
	};
	struct adviser after_steps = healthy;

	after_steps.start = start;
	advise_with(&healthy, findings);
	if (start)
		advise_with(&after_steps, findings);
}
