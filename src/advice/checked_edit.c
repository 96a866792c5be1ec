/* checked_edit - makes a change in a copy of the placement, for `check` and `diff` to judge */
#include "advice/edit_plan_p.h"

#include "diff/diff.h"

static void make_change(struct checked_edit *c, const struct model *m,
                        const struct model_change *change)
{
	if (!change->nedits && !change->nsettings) {
		c->model = m;
	} else if (!c->text->edit) {
		change_model(m, c->text, change, &c->in_memory);
		c->model = c->in_memory.model;
		sb_add(&c->why, sb_text(&c->in_memory.why));
	} else if (change_text(m, c->text, change, &c->edited, &c->why)) {
		c->model = c->edited.model;
		c->text = &c->edited.text;
	}
}

bool checked_edit_begin(struct checked_edit *ret, const struct model *m,
                        const struct model_text *text, const struct model_change *change,
                        struct work_limit *limit)
{
	*ret = (struct checked_edit){.text = text};
	make_change(ret, m, change);
	if (!ret->model)
		return false;
	ret->analysis = analysis_new(engine_new(ret->model));
	analysis_set_work_limit(ret->analysis, limit);
	requirement_results_begin(&ret->results, ret->model);
	check_requirements(ret->analysis, CHECK_MEASURED, NULL, &ret->findings, &ret->results);
	return true;
}

void checked_edit_release(struct checked_edit *c)
{
	if (c->model) {
		struct engine *e = analysis_engine(c->analysis);

		requirement_results_release(&c->results);
		diag_release(&c->findings);
		analysis_free(c->analysis);
		engine_free(e);
	}
	varied_text_release(&c->edited);
	changed_model_release(&c->in_memory);
	sb_release(&c->why);
	*c = (struct checked_edit){0};
}

bool is_refused_by_diff(const struct checked_edit *old, const struct checked_edit *new)
{
	const struct diff_file files[] = {
		{"old", old->model, old->analysis, .findings = &old->findings,
	     .origin = {old->model, .text = *old->text}},
		{"new", new->model, new->analysis, .findings = &new->findings,
	     .origin = {new->model, .text = *new->text}},
	};
	struct diff *d = diff_new(files);
	const bool is_worse = diff_senses(d) & DIFF_WORSE;

	diff_free(d);
	return is_worse;
}

/* ---- which services are at fault ---- */

static bool choose_among(struct plan_job *job, subset_test *test, const uint32_t *services,
                         size_t n, bool *is_chosen, const char **ret_why)
{
	if (!n || work_ended(job->q->work_limit))
		return true;
	ARRAY_EACH(service, services, n)
		is_chosen[*service] = true;
	const char *why = test(job, is_chosen);

	if (!why)
		return true;
	ARRAY_EACH(service, services, n)
		is_chosen[*service] = false;
	if (n == 1) {
		ret_why[*services] = why;
		return false;
	}
	const bool has_first_half = choose_among(job, test, services, n / 2, is_chosen, ret_why);

	return choose_among(job, test, services + n / 2, n - n / 2, is_chosen, ret_why) &&
	       has_first_half;
}

bool choose_passing_services(struct plan_job *job, subset_test *test, const uint32_t *services,
                             size_t n, const char **ret_why)
{
	CLEANUP(free_pointer) bool *is_chosen = xcalloc(job->nservices + 1ul, sizeof(*is_chosen));

	return choose_among(job, test, services, n, is_chosen, ret_why);
}
