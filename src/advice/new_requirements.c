/* new_requirements - adds failures to `survive` in a copy of the text, and reads their results */
#include "advice/edit_plan_p.h"

#include "base/prose.h"
#include "base/shell_words.h"
#include "words/name_words.h"
#include "words/phrases.h"

enum { INHERITORS_NAMED = 3 };

/* Returns whether a service requires this very failure, for all targets. */
static bool has_requirement(const struct service *sv, const char *failure)
{
	bool has_target[TARGETS] = {false};

	ARRAY_EACH(r, sv->survive, sv->nsurvive)
		for (enum target t = 0; t < TARGETS; t++)
			has_target[t] |= r->targets[t] && !strcmp(r->text, failure);
	return !memchr(has_target, false, sizeof(has_target));
}

void draft_new_requirement(const struct plan_job *job, uint32_t service, struct advice_draft *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct service *all = job->q->model->services;
	const struct changed_survive to = {&all[service],
	                                   .added = job->services[service].requirement.failure};
	const struct setting_edit *last = ret->settings.len ? &ret->settings.at[ret->settings.len - 1] :
	                                                      NULL;
	struct setting_edit setting;

	/* a range in a name declares several services, which have one `survive` */
	if (last && !strcmp(last->key, "survive") &&
	    !memcmp(&all[last->service].pos, &all[service].pos, sizeof(all->pos)))
		return;
	if (setting_edit_of(service, "survive", changed_survive_text(&arena, &to), NULL, &setting))
		vec_push(&ret->settings, setting);
}

bool meets_new_requirement(const struct checked_edit *c, const struct new_requirement *r)
{
	const struct service *sv = &c->model->services[r->service];

	for (uint32_t i = 0; i < sv->nsurvive; i++) {
		const struct requirement_result *result = requirement_result_of(
			&c->results, r->service, service_count_anti_affinity(sv) + i);

		if (!strcmp(sv->survive[i].text, r->failure) &&
		    result_with_limits(result) >= REQUIREMENT_UNCERTAIN)
			return false;
	}
	return true;
}

/* ---- the placement that has them ---- */

/* Sets `asked` for the chosen services, or all for NULL. Returns why that fails, or NULL. */
static const char *load_requirements(struct plan_job *job, const bool *is_chosen)
{
	CLEANUP(advice_draft_release) struct advice_draft draft = {0};

	for (uint32_t v = 0; v < job->nservices; v++)
		if (job->services[v].state != NOT_ASKED && (!is_chosen || is_chosen[v]))
			draft_new_requirement(job, v, &draft);
	const struct model_change change = change_of_draft(&draft);

	checked_edit_release(&job->asked);
	if (!change.nsettings || checked_edit_begin(&job->asked, job->before.model, job->before.text,
	                                            &change, job->q->work_limit))
		return NULL;
	return arena_strdup(&job->ret->arena, sb_text(&job->asked.why));
}

void reload_new_requirements(struct plan_job *job)
{
	load_requirements(job, NULL);
}

static uint32_t min_replicas_of(const struct service *sv)
{
	return sv->nsurvive ? sv->survive->min_replicas : 0;
}

/* Returns whether a service has its new requirement for all shards, and the rest of its old key. */
static bool is_written_whole(const struct plan_job *job, const struct new_requirement *r)
{
	const struct model *m = job->asked.model;
	const struct service *old = &job->q->model->services[r->service];
	const struct service *sv = &m->services[r->service];

	if (!has_requirement(sv, r->failure) || min_replicas_of(old) != min_replicas_of(sv) ||
	    !old->load_requirements_pos.line != !sv->load_requirements_pos.line)
		return false;
	for (uint32_t i = 0; i < sv->nshards; i++)
		if (shard_size(m, sv->first_shard + i) < min_replicas_of(sv))
			return false;
	return true;
}

void leave_out(struct plan_job *job, struct left_out_service description)
{
	struct service_plan *own = &job->services[description.service];

	own->left_out = description;
	own->left_out.failure = own->state == NOT_ASKED ? NULL : own->requirement.failure;
	own->state = NOT_ASKED;
}

static void leave_out_unplanned(struct plan_job *job, uint32_t service, const char *why)
{
	const char *reason = TEXT(
		&job->ret->arena, sb_add_phrase, job->q->model,
		"{service %u} has no 'survive' of its own for all its shards; write one, and add '{text %s}' to it",
		service, job->services[service].requirement.failure);

	leave_out(job, (struct left_out_service){service, .cause = service, reason, why});
	job->ret->nunplanned++;
}

void add_new_requirements(struct plan_job *job)
{
	CLEANUP(vec_release) VEC(uint32_t) asking = {0};
	CLEANUP(free_pointer) const char **why = xcalloc(job->nservices + 1ul, sizeof(*why));

	VEC_EACH(r, &job->q->requirements) {
		const struct service *sv = &job->q->model->services[r->service];

		if (sv->may_stop || sv->outside || has_requirement(sv, r->failure))
			continue;
		job->services[r->service].requirement = (struct new_requirement){
			r->service, .failure = arena_strdup(&job->ret->arena, r->failure)};
		job->services[r->service].state = TO_BE_MET;
		vec_push(&asking, r->service);
	}
	if (!choose_passing_services(job, load_requirements, asking.at, asking.len, why)) {
		VEC_EACH(v, &asking)
			if (why[*v])
				leave_out_unplanned(job, *v, why[*v]);
		reload_new_requirements(job);
	}
	VEC_EACH(v, &asking) {
		struct service_plan *own = &job->services[*v];

		if (why[*v] || work_ended(job->q->work_limit))
			continue;
		if (!job->asked.model || !is_written_whole(job, &own->requirement))
			leave_out_unplanned(job, *v, NULL);
		else if (meets_new_requirement(&job->asked, &own->requirement))
			own->state = ALREADY_MET;
	}
}

/* ---- anchors ---- */

const char *name_inheritors(struct plan_job *job, const inherited_settings *all, uint32_t service)
{
	struct arena *arena = &job->ret->arena;
	CLEANUP(vec_release) word_list names = {0};

	VEC_EACH(one, all)
		if (one->from == service)
			word_list_add_once(&names, TEXT(arena, sb_add_name_of_service, job->q->model, one->to));
	return names.len ?
	           TEXT(arena, sb_add_names, names.at, MIN(names.len, INHERITORS_NAMED), names.len) :
	           NULL;
}

/* Takes back the requirements that other services would inherit. Returns whether there are any. */
static bool keep_from_inheritors(struct plan_job *job)
{
	const struct plan_question *q = job->q;
	CLEANUP(advice_draft_release) struct advice_draft draft = {0};
	CLEANUP(vec_release) inherited_settings inherited = {0};

	for (uint32_t v = 0; v < job->nservices; v++)
		if (job->services[v].state == TO_BE_MET && !job->services[v].requirement.why_unwritten)
			draft_new_requirement(job, v, &draft);
	const struct model_change change = change_of_draft(&draft);

	if (change.nsettings)
		q->text->find_inherited(q->text->source, q->model, &change, &inherited);
	VEC_EACH(one, &inherited) {
		struct new_requirement *r = &job->services[one->from].requirement;

		if (!r->why_unwritten)
			r->why_unwritten = arena_printf(&job->ret->arena,
			                                "%s would inherit it through an anchor",
			                                name_inheritors(job, &inherited, one->from));
	}
	return inherited.len;
}

void find_unwritten_requirements(struct plan_job *job)
{
	ARRAY_EACH(own, job->services, job->nservices)
		if (job->q->model->is_imported)
			own->requirement.why_unwritten = "an export can't hold requirements";
	while (keep_from_inheritors(job)) /* one that doesn't get its own key may inherit another's */
		continue;
}
