/* left_out - withholds the fixes that only a person can decide on, and says what a service lacks */
#include "advice/edit_plan_p.h"

#include "base/prose.h"
#include "check/missed_requirements.h"
#include "model/names.h"
#include "output/words/advice_words.h"
#include "output/words/phrases.h"

enum { STEPS_NAMED = 3 };

static void add_edits(struct strbuf *sb, const struct advice *fix)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) advice_lines steps = {0};

	advice_list_edits(&arena, fix, STEPS_NAMED, &steps);
	VEC_EACH(step, &steps)
		sb_addf(sb, step == steps.at ? "%s" : "; %s", step->text);
}

static void add_new_machines(struct strbuf *sb, const struct advice *fix)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) word_list places = {0};
	CLEANUP(table_release) struct table machines = {0};

	for (size_t i = 0; i < fix->change.nedits; i++) {
		const domain_id parent = advice_parent_of_new_machine(fix, i);

		if (parent == NO_DOMAIN)
			continue;
		table_find_or_add(&machines, fix->change.edits[i].to, 0);
		if (parent != ROOT)
			word_list_add_once(&places,
			                   TEXT(&arena, sb_add_phrase, fix->model, "{place %u}", parent));
	}
	sb_add_phrase(sb, fix->model, "%s for {service %u}%s",
	              machines.len == 1 ? "a new machine" : "new machines", advice_service(fix),
	              places.len ? " in " : "");
	sb_add_names(sb, places.at, MIN(places.len, STEPS_NAMED), places.len);
}

/* ---- fixes that are withheld ---- */

/* Returns why the text can't have a fix, or only together with other services; or NULL. */
static const char *why_not_editable(struct plan_job *job, uint32_t service,
                                    const struct advice *fix)
{
	const struct model_text *text = job->adviser.text;
	CLEANUP(vec_release) inherited_settings inherited = {0};

	ARRAY_EACH(edit, fix->change.edits, fix->change.nedits)
		if (shard_why_unmovable(fix->model, edit->shard))
			return TEXT(&job->ret->arena, sb_add_phrase, fix->model, "{service %u} is %s", service,
			            shard_why_unmovable(fix->model, edit->shard));
	if (fix->change.nsettings)
		text->find_inherited(text->source, fix->model, &fix->change, &inherited);
	const char *others = name_inheritors(job, &inherited, service);

	return others ?
	           TEXT(&job->ret->arena, sb_add_phrase, fix->model,
	                "%s would inherit the fix of {service %u} through an anchor", others, service) :
	           NULL;
}

static const char *condition_of(const struct advice *fix)
{
	ARRAY_EACH(note, fix->notes, fix->nnotes)
		if (note->kind == NOTE_IF)
			return note->text;
	return NULL;
}

static struct left_out_service describe_fix(struct plan_job *job, uint32_t service,
                                            const struct advice *fix, const char *lacks,
                                            const char *refusal)
{
	if (!lacks)
		lacks = arena_printf(&job->ret->arena, "an edit by hand: %s", refusal);
	return (struct left_out_service){service, .lacks = lacks, .refusal = refusal,
	                                 .fix = TEXT(&job->ret->arena, add_edits, fix)};
}

bool withhold_fix(void *with, uint32_t service, const struct advice_draft *draft)
{
	struct plan_job *job = with;
	struct service_plan *own = &job->services[service];
	const struct advice fix = advice_of_draft(&job->adviser, draft);
	const char *lacks = NULL, *refusal = NULL;

	if (own->is_frozen)
		return true;
	if (condition_of(&fix))
		lacks = arena_printf(&job->ret->arena, "your confirmation that %s", condition_of(&fix));
	else if (advice_needs_new_machine(&fix))
		lacks = TEXT(&job->ret->arena, add_new_machines, &fix);
	else if (!(refusal = why_not_editable(job, service, &fix)))
		return false;
	if (!own->withheld.lacks) {
		own->withheld = describe_fix(job, service, &fix, lacks, refusal);
		own->lacks_machine = lacks && !condition_of(&fix);
	}
	return true;
}

struct left_out_service describe_refusal(struct plan_job *job, uint32_t service, const char *why)
{
	const struct advice fix = advice_of_draft(&job->adviser, &job->services[service].fix);

	return describe_fix(job, service, &fix, NULL, why);
}

/* ---- what remains ---- */

uint32_t owner_of_finding(const struct model *m, const struct diag *d)
{
	const uint32_t v = d->service ? service_named(m, d->service, strlen(d->service)) : NO_SERVICE;

	return v == NO_SERVICE ? v : service_owner(m, v);
}

/* Returns the service whose withheld fix a finding waits for, or NULL. */
static const struct service_plan *find_awaited_fix(const struct plan_job *job,
                                                   const struct model *m, const struct diag *d)
{
	const uint32_t owner = owner_of_finding(m, d);

	for (uint32_t i = 0; d->fault && i < d->fault->ncauses; i++) {
		const uint32_t cause = service_owner(m, d->fault->causes[i].service);

		if (cause < job->nservices && job->services[cause].withheld.lacks)
			return &job->services[cause];
	}
	return d->fault && job->services[owner].withheld.lacks ? &job->services[owner] : NULL;
}

static const char *name_lack(struct plan_job *job, uint32_t service, const struct diag *d)
{
	struct arena *arena = &job->ret->arena;
	const struct goal *goal = planning_goal(&job->planning, key_of_finding(d));

	if (!d->fault && !finding_is_doubt(d))
		return "an edit by hand";
	if (!d->fault)
		return arena_printf(arena, "an answer: %s",
		                    d->details && *d->details ? *d->details : d->message);
	if (goal && goal->lacking.count)
		return TEXT(arena, add_edits,
		            &(struct advice){job->q->model, ADVICE_LACKS, .lacking = goal->lacking});
	if (goal && goal->lacks)
		return goal->lacks;
	return TEXT(arena, sb_add_phrase, job->q->model,
	            !goal || goal->ran_out ? "a longer search; plan for {service %u} alone" :
	                                     "a fix for {service %u}, and none was found",
	            service);
}

struct left_out_service describe_left_out(struct plan_job *job, const struct model *m,
                                          uint32_t service, const struct diag *d,
                                          bool *ret_lacks_machine)
{
	struct left_out_service ret = {.lacks = "a missing fact, which 'faultline check' names"};
	const struct service_plan *awaited = d ? find_awaited_fix(job, m, d) : NULL;

	if (awaited)
		ret = awaited->withheld;
	else if (d)
		ret.lacks = name_lack(job, service, d);
	if (d && !d->fault && d->hint)
		ret.fix = arena_strdup(&job->ret->arena, d->hint);
	if (ret.service != service)
		ret.refusal = NULL;
	ret.service = service;
	ret.why = d ? arena_strdup(&job->ret->arena, d->message) : NULL;
	*ret_lacks_machine = awaited && awaited->lacks_machine;
	return ret;
}

static bool has_lost_replica(const struct state *s, const struct model *m, uint32_t shard)
{
	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		if (state_gone(s, *place) & GONE_LOST)
			return true;
	return false;
}

void leave_out_stranded(struct plan_job *job, const struct suggestions *evacuation)
{
	const struct model *m = job->q->model;
	struct arena *arena = &job->ret->arena;
	const struct advice moves = suggest_advice_of_moves(arena, m, evacuation);
	CLEANUP(vec_release) advice_parts parts = advice_split_by_service(arena, &moves);

	VEC_EACH(u, &evacuation->unsolved) {
		const uint32_t v = service_owner(m, model_service_of(m, u->shard));
		const struct advice lack = {m, ADVICE_LACKS, .lacking = u->why->lacking};

		if (!has_lost_replica(job->q->down, m, u->shard) ||
		    (job->services[v].evacuation.edits.len && !u->why->too_few_destinations))
			continue;
		job->services[v].left_out = (struct left_out_service){
			v, .lacks = u->why->can_wait   ? "the domains that are shut down or cut off" :
		                lack.lacking.count ? TEXT(arena, add_edits, &lack) :
		                                     "machines for its failed replicas"};
	}
	VEC_EACH(part, &parts) {
		const uint32_t v = service_owner(m, advice_service(part));
		const char *why = why_not_editable(job, v, part);

		if (why)
			job->services[v].left_out = describe_fix(job, v, part, NULL, why);
	}
}
