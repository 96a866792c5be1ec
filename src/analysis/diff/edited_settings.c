/*
 * edited_settings - lists the settings that differ, and finds those that the requirements need
 *
 * A setting is needed if the new version has another error or warning without it. Each trial loads
 * the file again, so settings that can't affect the same service share one.
 */
#include <string.h>

#include "analysis/diff/diff_p.h"
#include "check/missed_requirements.h"
#include "model/offers.h"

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

/* ---- the needed ones ---- */

/* Settings that are taken back together. */
struct setting_trial {
	edited_settings undone;
	struct edited_setting **tried; /* [service] the one that can affect it, or NULL */
	bool *is_affected;             /* [service] it has one */
};

/* Adds a setting, unless another one in the trial can affect one of the same services. */
static void add_to_trial(const struct diff *d, const edited_settings *all, struct edited_setting *s,
                         struct setting_trial *t)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(free_pointer) bool *is_affected = xcalloc(m->nservices, sizeof(*is_affected));

	is_affected[s->service] = true;
	services_mark_dependents(m, is_affected);
	for (uint32_t v = 0; v < m->nservices; v++)
		if (is_affected[v] && t->is_affected[v])
			return;
	for (uint32_t v = 0; v < m->nservices; v++) {
		t->tried[v] = is_affected[v] ? s : t->tried[v];
		t->is_affected[v] |= is_affected[v];
	}
	s->need = SETTING_OPTIONAL;
	/* Other settings may only exist in the new system. Of two that do the same, one is needed. */
	VEC_EACH(other, all)
		if (other->service == s->service &&
		    (other->need == SETTING_OPTIONAL || !strcmp(s->key, "system")))
			vec_push(&t->undone, *other);
}

static void list_failing_findings(const struct diag_list *findings, struct table *ret)
{
	for (size_t i = 0; findings && i < findings->all.len; i++)
		if (findings->all.at[i]->severity > SEVERITY_NOTE)
			table_find_or_add(ret, key_of_finding(findings->all.at[i]), 0);
}

/* Sets `need` of the settings in a trial. Returns false if the file doesn't load without them. */
static bool run_trial(const struct diff *d, const struct setting_trial *t)
{
	CLEANUP(diff_variant_release) struct diff_variant without = {0};
	CLEANUP(diag_release) struct diag_list findings = {0};
	CLEANUP(table_release) struct table known = {0};

	if (!diff_variant_load(d, DIFF_NEW, &t->undone, &without))
		return false;
	CLEANUP(free_pointer) bool *only = xcalloc(without.model->nservices, sizeof(*only));

	for (uint32_t v = 0; v < without.model->nservices; v++)
		only[v] = t->is_affected[service_owner(without.model, v)];
	diff_variant_analyze(&without, d->files[DIFF_NEW].analysis);
	check_measure_services(without.analysis, only, &findings);
	list_failing_findings(d->files[DIFF_NEW].findings, &known);
	list_failing_findings(d->files[DIFF_NEW].suppressed, &known);
	DIAG_EACH(f, &findings) {
		const uint32_t service = diff_service_named(d, f->service);

		if (f->severity > SEVERITY_NOTE && service != NO_SERVICE && t->tried[service] &&
		    table_first(&known, key_of_finding(f)) == TABLE_END)
			t->tried[service]->need = SETTING_NEEDED;
	}
	return true;
}

/* Tries up to `most` of the untried settings. Returns how many it has taken, or 0 for none. */
static size_t try_settings(const struct diff *d, edited_settings *all, size_t most, bool *ret_loads)
{
	const uint32_t n = diff_model(d, DIFF_NEW)->nservices;
	struct setting_trial t = {.tried = xcalloc(n, sizeof(struct edited_setting *)),
	                          .is_affected = xcalloc(n, sizeof(*t.is_affected))};
	size_t taken = 0;

	VEC_EACH(s, all)
		if (s->need == SETTING_UNTRIED && taken < most && !t.is_affected[s->service]) {
			add_to_trial(d, all, s, &t);
			taken += s->need != SETTING_UNTRIED;
		}
	*ret_loads = taken && run_trial(d, &t);
	for (uint32_t v = 0; v < n && !*ret_loads; v++)
		if (t.tried[v])
			t.tried[v]->need = taken > 1 ? SETTING_UNTRIED : SETTING_TIED;
	free_all(t.undone.at, t.tried, t.is_affected);
	return taken;
}

static bool is_part_of(const struct offered_change *change, const struct edited_setting *s)
{
	ARRAY_EACH(part, change->settings, s->at[DIFF_NEW] ? change->nsettings : 0)
		if (!strcmp(part->key, s->key) && part->value && !strcmp(part->value, s->at[DIFF_NEW]))
			return true;
	return false;
}

/*
 * Marks the settings that the product changes together with a needed one. If Cassandra's writes
 * need LOCAL_QUORUM, for example, its reads get that too.
 */
static void add_companions(const struct diff *d, const struct edited_setting *needed,
                           edited_settings *all)
{
	const struct offers *offers = diff_service_on(d, DIFF_OLD, needed->service)->offers;

	ARRAY_EACH(change, offers ? offers->changes : NULL, offers ? offers->nchanges : 0) {
		if (change->nsettings < 2 || !is_part_of(change, needed))
			continue;
		VEC_EACH(s, all)
			if (s->service == needed->service && s->need == SETTING_OPTIONAL &&
			    is_part_of(change, s))
				s->need = SETTING_NEEDED;
	}
}

void diff_find_needed_settings(const struct diff *d, edited_settings *all)
{
	bool loads;

	for (size_t most = SIZE_MAX; !work_ended(analysis_work_limit(d->files[DIFF_NEW].analysis)) &&
	                             try_settings(d, all, most, &loads);)
		most = loads ? most : 1;
	VEC_EACH(s, all)
		if (s->need == SETTING_NEEDED)
			add_companions(d, s, all);
}
