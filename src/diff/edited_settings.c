/* edited_settings - lists the settings that differ, and loads a version with other values */
#include <string.h>

#include "diff/diff_p.h"

/* ---- the settings that differ ---- */

const char *diff_written_value(const struct service *sv, const char *key)
{
	ARRAY_EACH(setting, sv->settings, sv->nsettings)
		if (!strcmp(setting->key, key))
			return setting->value;
	return NULL;
}

void diff_list_edited_settings(const struct diff *d, uint32_t service, edited_settings *ret)
{
	const struct service *old = diff_service_on(d, DIFF_OLD, service);
	const struct service *new = diff_service_on(d, DIFF_NEW, service);

	ARRAY_EACH(now, new->settings, new->nsettings) {
		const char *before = diff_written_value(old, now->key);

		if (!before || strcmp(before, now->value) != 0)
			vec_push(ret, (struct edited_setting){service, now->key, .at = {before, now->value}});
	}
	ARRAY_EACH(before, old->settings, old->nsettings)
		if (!diff_written_value(new, before->key))
			vec_push(ret, (struct edited_setting){service, before->key, .at = {before->value}});
}

/* ---- a version with settings of the other one ---- */

void diff_variant_analyze(struct diff_variant *v, const struct analysis *like)
{
	v->engine = engine_new(v->model);
	v->analysis = analysis_starts_healthy(like) ? analysis_new(v->engine) :
	                                              analysis_with_engine(like, v->engine);
	analysis_set_work_limit(v->analysis, analysis_work_limit(like));
}

bool diff_variant_load(const struct diff *d, enum diff_side side, const edited_settings *settings,
                       struct diff_variant *ret)
{
	const struct diff_origin *origin = &d->files[side].origin;
	CLEANUP(vec_release) VEC(struct setting_override) overrides = {0};

	VEC_EACH(s, settings)
		vec_push(&overrides, (struct setting_override){diff_service_number(d, side, s->service),
		                                               {s->key, s->at[!side]}});
	const struct text_variation variation = {
		.original = origin->model, .settings = overrides.at, .nsettings = overrides.len};

	if (!vary_text(origin->model, &origin->text, &variation, &ret->text) ||
	    !change_model(ret->text.model, &ret->text.text, &origin->change, &ret->changed))
		return false;
	ret->model = ret->changed.model;
	return true;
}

void diff_variant_release(struct diff_variant *v)
{
	analysis_free(v->analysis);
	engine_free(v->engine);
	model_free_members(v->own_model);
	changed_model_release(&v->changed);
	varied_text_release(&v->text);
	*v = (struct diff_variant){0};
}
