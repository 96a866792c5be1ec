/*
 * applied_edits - accepts the cost of edits that nobody should be refused
 *
 * These are needed settings, assumed facts, and for its clients, the switchover of a service. They
 * are applied to the old version, and a service passes if the rest of the change is no worse for
 * it. So `synchronous_mode` passes together with `survive`, but not with a longer `ttl`.
 */
#include <string.h>

#include "analysis/diff/diff_p.h"
#include "base/text.h"
#include "model/implied.h"

struct application {
	struct diff *d;
	bool *is_wanted; /* [service] it is edited, and it or a dependent is worse */
	edited_settings settings;
};

/* ---- switchovers ---- */

/* Returns a copy of `old` with the switchovers of the services that are no worse themselves. */
static struct model *apply_switchovers(const struct application *x, const struct model *old,
                                       applied_edits *ret)
{
	const struct diff *d = x->d;
	struct model *m = model_with_own_services(old);

	m->replicas = arena_copy(&m->arena, m->replicas, m->nreplicas * sizeof(*m->replicas));
	for (uint32_t former = 0, n = model_count_own_shards(old); former < n; former++) {
		const uint32_t v = d->services[DIFF_OLD][model_service_of(old, former)];
		CLEANUP(vec_release) domain_list places = {0};

		if (d->shards[DIFF_OLD][former] == NO_MATCH || !x->is_wanted[v] ||
		    d->service_senses[v] & DIFF_WORSE || !d->is_shard_edited[d->shards[DIFF_OLD][former]] ||
		    !diff_list_switched_members(d, old, former, &places))
			continue;
		memcpy(&m->replicas[m->first_replica[former]], places.at, places.len * sizeof(*places.at));
		if (!ret->len || ret->at[ret->len - 1].service != v)
			vec_push(ret, (struct applied_edit){v, APPLIED_SWITCHOVER, NULL});
	}
	return m;
}

/* ---- the rest of the change ---- */

static bool has_applied_setting(const edited_settings *all, uint32_t service, bool with_needed)
{
	VEC_EACH(s, all)
		if (s->service == service &&
		    (s->need == SETTING_ASSUMED || (with_needed && s->need == SETTING_NEEDED)))
			return true;
	return false;
}

/* Loads the old version with the assumed systems, and perhaps the needed settings. Lists them. */
static void apply_settings(const struct application *x, bool with_needed, struct diff_variant *old,
                           applied_edits *ret)
{
	const struct diff *d = x->d;
	CLEANUP(vec_release) edited_settings applied = {0};

	VEC_EACH(s, &x->settings)
		if (s->need == SETTING_ASSUMED || (with_needed && s->need == SETTING_NEEDED) ||
		    (s->need == SETTING_TIED && !s->at[DIFF_NEW] &&
		     has_applied_setting(&x->settings, s->service, with_needed)))
			vec_push(&applied, *s);
	if (!applied.len || !diff_variant_load(d, DIFF_OLD, &applied, old) ||
	    model_count_own_shards(old->model) != model_count_own_shards(diff_model(d, DIFF_OLD))) {
		old->model = diff_model(d, DIFF_OLD);
		return;
	}
	diff_align_standbys(old->changed.model, diff_model(d, DIFF_NEW));
	VEC_EACH(s, &applied)
		if (s->need != SETTING_TIED)
			vec_push(ret, (struct applied_edit){
							  s->service,
							  s->need == SETTING_NEEDED ? APPLIED_SETTING : APPLIED_FACT, s->key});
}

/* Returns [service] whether it is worse, and has or needs an applied edit. The caller frees it. */
static bool *find_candidates(const struct diff *d, const applied_edits *applied)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	bool *ret = xcalloc(m->nservices, sizeof(*ret));

	VEC_EACH(edit, applied)
		ret[edit->service] = true;
	services_mark_dependents(m, ret);
	for (uint32_t v = 0; v < m->nservices; v++)
		ret[v] &= (d->service_senses[v] & DIFF_WORSE) != 0;
	return ret;
}

/* Marks the services whose data is worse off in a single event. */
static void mark_worse_data(const struct diff *d, bool *ret)
{
	CLEANUP(vec_release) aspects all = {0};

	diff_list_aspects(d, &all);
	VEC_EACH(a, &all)
		ret[a->service] |= *a->sense == DIFF_WORSE && a->costs_data;
}

/*
 * Applies the edits, and lists them. Returns [service] whether they account for all that is worse,
 * or without the needed settings, for all that is worse about its data. The caller frees it.
 */
static bool *find_explained(const struct application *x, bool with_needed, applied_edits *ret)
{
	const struct diff *d = x->d;
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(diff_variant_release) struct diff_variant old = {0}, new = {0};

	apply_settings(x, with_needed, &old, ret);
	old.model = old.own_model = apply_switchovers(x, old.model, ret);
	new.model = new.own_model = model_with_own_services(m);
	diff_apply_facts(&(struct fact_finding){d, x->is_wanted, {old.own_model, new.own_model}, ret});
	bool *is_explained = find_candidates(d, ret);

	if (!memchr(is_explained, true, m->nservices))
		return is_explained;
	CLEANUP(free_pointer) bool *is_worse = xcalloc(m->nservices, sizeof(*is_worse));
	CLEANUP(free_pointer) bool *only = xcalloc(m->nservices, sizeof(*only));

	services_mark_dependencies(m, memcpy(only, is_explained, m->nservices));
	diff_variant_analyze(&old, d->files[DIFF_OLD].analysis);
	diff_variant_analyze(&new, d->files[DIFF_NEW].analysis);
	struct diff *rest = diff_compare(
		(struct diff_file[]){{.model = old.model, .analysis = old.analysis},
	                         {.model = new.model, .analysis = new.analysis}},
		only);

	mark_worse_data(rest, is_worse);
	for (uint32_t v = 0; v < m->nservices; v++)
		is_explained[v] &= !is_worse[v] && !(with_needed && rest->service_senses[v] & DIFF_WORSE);
	diff_free(rest);
	return is_explained;
}

/* A needed setting must not cost data. */
static void refuse_loss_of_data(const struct application *x, bool *is_accepted)
{
	const uint32_t n = diff_model(x->d, DIFF_NEW)->nservices;
	CLEANUP(free_pointer) bool *loses_more = xcalloc(n, sizeof(*loses_more));
	CLEANUP(vec_release) applied_edits facts = {0};

	mark_worse_data(x->d, loses_more);
	if (!memchr(loses_more, true, n))
		return;
	CLEANUP(free_pointer) bool *is_by_facts = find_explained(x, false, &facts);

	for (uint32_t v = 0; v < n; v++)
		is_accepted[v] &= !loses_more[v] || is_by_facts[v];
}

/* ---- accepting ---- */

/* Turns the worse results of services into accepted ones. Findings and requirements stay. */
static void accept_costs(struct diff *d, const bool *is_accepted)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(vec_release) aspects all = {0};

	diff_list_aspects(d, &all);
	VEC_EACH(a, &all)
		if (*a->sense == DIFF_WORSE && is_accepted[service_owner(m, a->service)])
			*a->sense = DIFF_ACCEPTED;
	VEC_EACH(c, &d->requirements)
		if (diff_gives_up_spare_copies(c) && is_accepted[diff_service_named(d, c->service)])
			c->sense = DIFF_ACCEPTED;
	for (uint32_t v = 0; v < m->nservices; v++)
		if (is_accepted[service_owner(m, v)])
			diff_withdraw_from_shards(d, v, DIFF_WORSE);
	diff_judge(d);
}

/* Lists the edits that have an accepted cost, for their own service or for a dependent. */
static void list_edits_with_cost(struct diff *d, const applied_edits *applied)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(free_pointer) bool *has_cost = xcalloc(m->nservices, sizeof(*has_cost));

	for (uint32_t v = 0; v < m->nservices; v++)
		has_cost[v] = d->service_senses[v] & DIFF_ACCEPTED;
	services_mark_dependencies(m, has_cost);
	VEC_EACH(edit, applied)
		if (has_cost[edit->service])
			vec_push(&d->applied, *edit);
}

/* Sets `is_wanted` and `settings`. Calling a database stateless is no fact, and fixes nothing. */
static void list_suspects(struct application *x)
{
	const struct diff *d = x->d;
	const struct model *m = diff_model(d, DIFF_NEW);

	for (uint32_t v = 0; v < m->nservices; v++)
		x->is_wanted[v] = d->service_senses[v] & DIFF_WORSE;
	services_mark_dependencies(m, x->is_wanted);
	for (uint32_t v = 0; v < m->nservices; v++) {
		x->is_wanted[v] = x->is_wanted[v] && d->is_compared[v] && d->is_edited[v] &&
		                  !diff_service_on(d, DIFF_OLD, v)->implied && !diff_drops_data(d, v);
		if (x->is_wanted[v] && d->files[DIFF_NEW].findings && d->files[DIFF_NEW].origin.model)
			diff_list_edited_settings(d, v, &x->settings);
	}
	VEC_EACH(s, &x->settings)
		if (text_is_any_of(s->key, "system", "like") && diff_names_system(d, s->service))
			s->need = SETTING_ASSUMED;
}

/* Sets `applied`, and the senses of its costs. It needs diff_judge(), and repeats that. */
static void apply_edits(struct diff *d)
{
	if (!(d->senses & DIFF_WORSE))
		return;
	const uint32_t n = diff_model(d, DIFF_NEW)->nservices;
	struct application x = {d, .is_wanted = xcalloc(n + 1ul, sizeof(bool))};
	CLEANUP(vec_release) applied_edits applied = {0};

	list_suspects(&x);
	diff_find_needed_settings(d, &x.settings);
	if (memchr(x.is_wanted, true, n)) {
		CLEANUP(free_pointer) bool *is_accepted = find_explained(&x, true, &applied);

		if (memchr(is_accepted, true, n))
			refuse_loss_of_data(&x, is_accepted);
		if (work_ended(analysis_work_limit(d->files[DIFF_NEW].analysis)))
			memset(is_accepted, false, n);
		accept_costs(d, is_accepted);
		list_edits_with_cost(d, &applied);
	}
	free_all(x.is_wanted, x.settings.at);
}

/* ---- whole comparisons ---- */

struct diff *diff_of_services(const struct diff_file files[DIFF_SIDES], const bool *only)
{
	struct diff *d = diff_compare(files, only);

	apply_edits(d);
	return d;
}

void diff_add_findings(struct diff *d, const struct diag_list *old, const struct diag_list *now)
{
	d->files[DIFF_OLD].findings = old;
	d->files[DIFF_NEW].findings = now;
	diff_conclude(d);
	apply_edits(d);
}

struct diff *diff_new(const struct diff_file files[DIFF_SIDES])
{
	struct diff *d = diff_of_services(files, NULL);

	diff_find_failures(d);
	diff_judge(d);
	return d;
}
