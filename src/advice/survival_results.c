/* survival_results - checks a model with new requirements, and finds those behind new findings */
#include "advice/adviser_p.h"
#include "advice/survival_p.h"

#include <string.h>

#include "check/missed_requirements.h"
#include "model/names.h"
#include "model/service.h"

/* Returns whether a range in one key declares both services, so that one setting is for both. */
static bool share_entry(const struct model *m, uint32_t a, uint32_t b)
{
	return !memcmp(&m->services[a].pos, &m->services[b].pos, sizeof(m->services[a].pos));
}

void list_wished_requirements(const struct model *m, const survival_wishes *wishes,
                              setting_edits *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};

	vec_clear(ret);
	VEC_EACH(wish, wishes) {
		const char *value = changed_survive_text(
			&arena, &(struct changed_survive){&m->services[wish->service], .added = wish->failure});
		struct setting_edit setting;

		if (ret->len && share_entry(m, ret->at[ret->len - 1].service, wish->service))
			continue;
		if (setting_edit_of(wish->service, "survive", value, NULL, &setting))
			vec_push(ret, setting);
	}
}

static bool is_known(const struct table *known, const struct diag *d)
{
	return known && table_first(known, key_of_finding(d)) != TABLE_END;
}

void remove_known_findings(void *known, struct diag_list *findings)
{
	DIAG_REMOVE(d, findings, is_known(known, d));
}

void survival_check_begin(struct survival_check *c, const struct model *m,
                          const struct table *known, struct work_limit *limit)
{
	*c = (struct survival_check){.m = m, .engine = engine_new(m)};
	c->analysis = analysis_new(c->engine);
	analysis_set_work_limit(c->analysis, limit);
	requirement_results_begin(&c->results, m);
	check_requirements(c->analysis, CHECK_MERGED, NULL, &c->findings, &c->results);
	DIAG_REMOVE(d, &c->findings, d->severity == SEVERITY_NOTE);
	DIAG_EACH(d, &c->findings)
		if (!d->fault && is_known(known, d))
			diag_add_copy(&c->doubts, d);
	DIAG_REMOVE(d, &c->findings, is_known(known, d));
	diag_sort(&c->findings);
}

void survival_check_end(struct survival_check *c)
{
	requirement_results_release(&c->results);
	diag_release(&c->doubts);
	diag_release(&c->findings);
	analysis_free(c->analysis);
	engine_free(c->engine);
}

struct table list_known_findings(const struct survival_question *q)
{
	struct table known = {0};
	struct survival_check c;

	survival_check_begin(&c, q->model, NULL, q->work_limit);
	DIAG_EACH(d, &c.findings)
		table_find_or_add(&known, key_of_finding(d), 0);
	survival_check_end(&c);
	return known;
}

/* Returns the worst result of a wish, which is several requirements if `survive` is a mapping. */
static const struct requirement_result *result_of_wish(const struct survival_check *c,
                                                       struct survival_wish wish)
{
	const struct service *sv = &c->m->services[wish.service];
	const struct requirement_result *worst = NULL;

	for (uint32_t i = 0; i < sv->nsurvive; i++) {
		const struct requirement_result *r = requirement_result_of(
			&c->results, wish.service, service_count_anti_affinity(sv) + i);

		if (!strcmp(sv->survive[i].text, wish.failure) &&
		    (!worst || result_with_limits(r) > result_with_limits(worst)))
			worst = r;
	}
	return worst;
}

bool is_wish_unmet(const struct survival_check *c, struct survival_wish wish)
{
	const struct requirement_result *r = result_of_wish(c, wish);

	return !r || result_with_limits(r) >= REQUIREMENT_UNCERTAIN;
}

/* ---- blame ---- */

static uint32_t owner_of_finding(const struct model *m, const struct diag *d)
{
	const uint32_t v = d->service ? service_named(m, d->service, strlen(d->service)) : NO_SERVICE;

	return v == NO_SERVICE ? v : service_owner(m, v);
}

/* Returns [nservices], to be freed: the first new finding of each service, or NULL. */
static const struct diag **list_first_findings(const struct survival_check *c)
{
	const struct diag **first = xcalloc(c->m->nservices + 1ul, sizeof(*first));

	DIAG_EACH(d, &c->findings) {
		const uint32_t v = owner_of_finding(c->m, d);

		if (v != NO_SERVICE && (!first[v] || d->severity > first[v]->severity))
			first[v] = d;
	}
	return first;
}

/* Several services can share the finding about one doubt, which may also be an old one. */
static const struct diag *finding_of_wish(const struct survival_check *c,
                                          const struct diag *const *first,
                                          struct survival_wish wish)
{
	static const struct diag old_doubt = {.severity = SEVERITY_WARNING};
	const struct requirement_result *r = result_of_wish(c, wish);

	if (first[wish.service] || !is_wish_unmet(c, wish))
		return first[wish.service];
	const uint32_t reporter = r && r->reported_for < c->m->nservices ? r->reported_for :
	                                                                   wish.service;

	if (first[reporter])
		return first[reporter];
	DIAG_EACH(d, &c->doubts)
		if (owner_of_finding(c->m, d) == reporter)
			return d;
	return &old_doubt;
}

/* Returns a new finding of a service that gets the wish through an anchor, or that it needs. */
static const struct diag *finding_nearby(const struct survival_question *q,
                                         const struct survival_check *c,
                                         const struct diag *const *first, struct survival_wish wish)
{
	CLEANUP(free_pointer) bool *is_near = xcalloc(c->m->nservices + 1ul, sizeof(*is_near));
	CLEANUP(vec_release) setting_edits settings = {0};
	CLEANUP(vec_release) heir_list heirs = {0};

	list_wished_requirements(q->model, &(survival_wishes){.at = &wish, .len = 1}, &settings);
	q->text->find_heirs(q->text->source, q->model,
	                    &(struct model_change){.settings = settings.at, .nsettings = settings.len},
	                    &heirs);
	is_near[wish.service] = true;
	VEC_EACH(heir, &heirs)
		is_near[*heir] = true;
	services_mark_dependencies(c->m, is_near);
	for (uint32_t v = 0; v < c->m->nservices; v++)
		if (is_near[v] && first[v])
			return first[v];
	return NULL;
}

bool blame_wishes(const struct survival_question *q, const struct survival_check *c,
                  const survival_wishes *wishes, const struct diag **ret)
{
	CLEANUP(free_pointer) const struct diag **first = list_first_findings(c);
	bool any = false;

	for (size_t i = 0; i < wishes->len; i++)
		any |= (ret[i] = finding_of_wish(c, first, wishes->at[i])) != NULL;
	if (any || !c->findings.all.len || !wishes->len)
		return any;
	for (size_t i = 0; i < wishes->len; i++)
		any |= (ret[i] = finding_nearby(q, c, first, wishes->at[i])) != NULL;
	if (!any) /* a finding about the whole file, which any requirement can bring */
		ret[wishes->len - 1] = c->findings.all.at[0];
	return true;
}
