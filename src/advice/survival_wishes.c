/* survival_wishes - finds the services that a failure harms, and writes their new `survive` */
#include "advice/survival_p.h"

#include <string.h>

#include "advice/adviser_p.h"
#include "output/words/phrases.h"

/* Returns the requirement of a wish in a model that has it, or NULL. */
static const struct survive_requirement *find_wished(const struct model *m,
                                                     struct survival_wish wish)
{
	const struct service *sv = &m->services[wish.service];

	ARRAY_EACH(r, sv->survive, sv->nsurvive)
		if (!strcmp(r->text, wish.failure))
			return r;
	return NULL;
}

static bool load_with_wishes(const struct survival_question *q, const survival_wishes *wishes,
                             struct changed_model *ret)
{
	CLEANUP(vec_release) setting_edits settings = {0};

	list_wished_requirements(q->model, wishes, &settings);
	return change_model(q->model, q->text,
	                    &(struct model_change){.settings = settings.at, .nsettings = settings.len},
	                    ret);
}

/* ---- what can't be written ---- */

static uint32_t min_replicas_of(const struct service *sv)
{
	return sv->nsurvive ? sv->survive->min_replicas : 0;
}

/* Returns whether a service has its new requirement for all shards, and the rest of its old key. */
static bool is_written_whole(const struct model *before, const struct model *m,
                             struct survival_wish wish)
{
	const struct service *old = &before->services[wish.service], *sv = &m->services[wish.service];

	if (!find_wished(m, wish) || min_replicas_of(old) != min_replicas_of(sv) ||
	    !old->load_requirements_pos.line != !sv->load_requirements_pos.line)
		return false;
	for (uint32_t i = 0; i < sv->nshards; i++)
		if (shard_size(m, sv->first_shard + i) < min_replicas_of(sv))
			return false;
	return true;
}

static bool can_write_alone(const struct survival_question *q, struct survival_wish wish)
{
	CLEANUP(changed_model_release) struct changed_model then;

	return load_with_wishes(q, &(survival_wishes){.at = &wish, .len = 1}, &then) &&
	       is_written_whole(q->model, then.model, wish);
}

void drop_unwritable_wishes(const struct survival_question *q, struct arena *arena,
                            survival_wishes *wishes, unmet_wishes *unmet)
{
	CLEANUP(changed_model_release) struct changed_model all;
	const bool loads = load_with_wishes(q, wishes, &all);
	size_t kept = 0;

	VEC_EACH(wish, wishes) {
		const char *lacks = NULL;

		if (q->model->services[wish->service].may_stop)
			lacks = "a 'survive' other than 'none'";
		else if (loads ? !is_written_whole(q->model, all.model, *wish) : !can_write_alone(q, *wish))
			lacks = TEXT(arena, sb_add_phrase, q->model,
			             "a 'survive' of its own for all shards, to which '{text %s}' can be added",
			             wish->failure);
		if (lacks)
			vec_push(unmet, (struct unmet_wish){*wish, lacks, NULL, NULL});
		else
			wishes->at[kept++] = *wish;
	}
	wishes->len = kept;
}

/* ---- who is harmed ---- */

/* Returns whether each failure of one step is a part of some failure of another. */
static bool step_includes(const struct survive_step *large, const struct survive_step *small)
{
	ARRAY_EACH(term, small->terms, small->nterms) {
		const bool is_shared = term->level == LEVEL_SHARED;
		uint64_t needed = 0, offered = 0;

		ARRAY_EACH(other, small->terms, small->nterms)
			if (is_shared ? other->level == LEVEL_SHARED : other->level <= term->level)
				needed += other->count;
		ARRAY_EACH(other, large->terms, large->nterms)
			if (is_shared ? other->level == LEVEL_SHARED : other->level <= term->level)
				offered += other->count;
		if (offered < needed)
			return false;
	}
	return true;
}

/* Returns whether a service requires a failure or a larger one already, for all targets. */
static bool is_required(const struct service *sv, const struct survive_requirement *wished)
{
	bool is_covered[TARGETS] = {false};

	ARRAY_EACH(r, sv->survive, sv->nsurvive)
		if (!strcmp(r->text, wished->text) ||
		    (wished->nsteps == 1 && step_includes(r->steps, wished->steps)))
			for (enum target t = 0; t < TARGETS; t++)
				is_covered[t] |= r->targets[t];
	return !memchr(is_covered, false, sizeof(is_covered));
}

bool *survival_services_in_scope(const struct model *m, uint32_t service)
{
	bool *is_needed = xcalloc(m->nservices + 1ul, sizeof(*is_needed));

	for (uint32_t v = 0; v < m->nservices; v++)
		is_needed[v] = service == NO_SERVICE || v == service_owner(m, service);
	services_mark_dependencies(m, is_needed);
	return is_needed;
}

bool survival_list_harmed(const struct survival_question *q, const char *failure, uint32_t only,
                          survival_wishes *ret)
{
	const struct model *m = q->model;
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) unmet_wishes unwritable = {0};
	CLEANUP(changed_model_release) struct changed_model then = {0};
	CLEANUP(free_pointer) bool *is_needed = survival_services_in_scope(m, only);
	struct survival_check c;

	for (uint32_t v = 0; v < model_count_own_services(m); v++)
		if (is_needed[v] && !m->services[v].may_stop && !m->services[v].outside)
			vec_push(ret, (struct survival_wish){v, failure});
	drop_unwritable_wishes(q, &arena, ret, &unwritable);
	if (!ret->len || !load_with_wishes(q, ret, &then))
		return !ret->len && !unwritable.len;
	survival_check_begin(&c, then.model, NULL, q->work_limit);
	const struct survive_requirement *wished = find_wished(then.model, *ret->at);

	VEC_KEEP(wish, ret, is_wish_unmet(&c, *wish));
	survival_check_end(&c);
	VEC_EACH(u, &unwritable) /* which may be harmed, for all that is known */
		vec_push(ret, u->wish);
	VEC_KEEP(wish, ret, !is_required(&m->services[wish->service], wished));
	return true;
}
