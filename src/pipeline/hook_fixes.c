/* hook_fixes - fits the fixes in a refusal to the edit that is being committed */
#include <string.h>

#include "analysis/fault.h"
#include "base/prose.h"
#include "check/missed_requirements.h"
#include "diff/diff.h"
#include "diff/diff_result.h"
#include "input/file_version.h"
#include "loader/rewrite/rewrite.h"
#include "model/advice.h"
#include "model/changed_model.h"
#include "model/names.h"
#include "pipeline/stages_p.h"
#include "words/requirement_words.h"

enum { MAX_COMPARED_FIXES = 6, USERS_NAMED = 3 };

/* ---- a file that loads ---- */

/* Returns how a service, with a fix applied, differs from before the edit: enum diff_sense. */
static unsigned senses_with_fix(struct check_run *c, const struct checked_file *file,
                                struct file_version *old, const struct diag *d)
{
	const struct model_text text = rewrite_text_of_model(file->source);
	CLEANUP(changed_model_release) struct changed_model fixed = {0};
	const struct advice *fix =
		&d->advice->at[d->advice->n > 1 && d->advice->at->kind == ADVICE_LACKS];

	if (!change_model(file->model, &text, &fix->change, &fixed))
		return DIFF_WORSE;
	CLEANUP(free_pointer) bool *only = xcalloc(fixed.model->nservices + 1ul, sizeof(*only));
	struct engine *e = engine_new(fixed.model);
	struct analysis *a = analysis_new(e);
	CLEANUP(diag_release) struct diag_list before = {0}, after = {0};

	analysis_set_work_limit(a, &c->task.work_limit);
	only[d->fault->service] = true;
	services_mark_dependencies(fixed.model, only);
	struct diff *changes = diff_of_services(
		(struct diff_file[]){
			{.model = old->model,
	         .analysis = old->analysis,
	         .origin = {old->model, .text = rewrite_text_of_model(&old->source)}},
			{.model = fixed.model, .analysis = a, .origin = {file->model, text, fix->change}}},
		only);

	if (diff_senses(changes) & DIFF_WORSE) { /* a needed setting may account for that */
		check_measure_services(old->analysis, NULL, &before);
		check_measure_services(a, only, &after);
		diff_add_findings(changes, &before, &after);
	}
	const unsigned senses = diff_senses(changes);

	diff_free(changes);
	analysis_free(a);
	engine_free(e);
	return senses;
}

/* Nobody undoes a new service or a new requirement to meet it. */
static bool is_worth_undoing(const struct model *old, const struct model *now, const char *name)
{
	const uint32_t was = service_named(old, name, strlen(name));
	const uint32_t is = service_named(now, name, strlen(name));

	return was != NO_SERVICE && is != NO_SERVICE &&
	       requirements_of(now, is) <= requirements_of(old, was);
}

void fit_fixes_to_edit(struct check_run *c, const struct checked_file *file,
                       struct file_version *old, const caused_findings *caused)
{
	CLEANUP(table_release) struct table verdicts = {0}; /* by the advice, which findings share */

	VEC_EACH(at, caused) {
		struct diag *d = *at;

		d->can_be_undone = d->service && is_worth_undoing(old->model, file->model, d->service);
		if (!d->fault || !d->advice || !d->advice->n ||
		    (d->advice->n == 1 && d->advice->at->kind == ADVICE_LACKS))
			continue;
		const uint64_t key = hash_text(d->fault->service, d->hint);

		if (table_first(&verdicts, key) == TABLE_END && verdicts.len < MAX_COMPARED_FIXES)
			table_add(&verdicts, key, senses_with_fix(c, file, old, d));
		const uint32_t known = table_first(&verdicts, key);

		if (known == TABLE_END)
			d->hook_objection = "the hook faultline-no-worse may refuse that";
		else if (!table_value(&verdicts, known) &&
		         d->advice->at->change.nsettings) /* it undoes it */
			d->can_be_undone = false;
		else if (table_value(&verdicts, known) & DIFF_WORSE)
			d->hook_objection =
				"that is worse than before, so the hook faultline-no-worse refuses it";
	}
}

/* ---- a file that the edit has broken ---- */

static bool uses_name(const struct model *m, const struct service *sv, uint32_t service,
                      place_id place)
{
	SERVICE_PLACES_EACH(d, m, sv)
		if (*d == place)
			return true;
	return service_needs(sv, service);
}

bool explain_removed_name(const struct model *old, struct diag_list *errors, struct diag *d)
{
	const char *name = d->missing_name;
	CLEANUP(vec_release) word_list users = {0};
	place_id place = NO_PLACE;

	if (!name)
		return false;
	const uint32_t service = service_named(old, name, strlen(name));

	if (service == NO_SERVICE &&
	    place_resolve(old, name, strlen(name), &place, NULL, 0, NULL) != RESOLVE_OK)
		return false;
	ARRAY_EACH(sv, old->services, model_count_own_services(old))
		if (uses_name(old, sv, service, place))
			vec_push(&users, str_text(old->strings, sv->name));
	if (!users.len)
		return false;
	d->details = NULL;
	diag_hint(errors, d, "you removed %s; %s need%s it. Put it back, or change %s too", name,
	          TEXT(&errors->arena, sb_add_names, users.at, USERS_NAMED, users.len),
	          users.len == 1 ? "s" : "", users.len == 1 ? users.at[0] : "them");
	return true;
}
