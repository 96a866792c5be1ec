/* stale_keys - removes the keys that a draft makes wrong: lags, and the old system's parameters */
#include "advice/adviser_p.h"

#include "model/delays.h"
#include "model/unknowns.h"
#include "words/name_words.h"

enum { MAX_MEMBERS_WITH_LAG = 8 };

static bool has_lag_in_doubt(const struct model *m, uint32_t service)
{
	UNKNOWNS_EACH(u, m, service)
	if (unknown_is_open(u) && strstr(u->id, UNKNOWN_STATED "lag"))
		return true;
	return false;
}

static void draft_removal(uint32_t service, const char *key, const char *member, setting_edits *ret)
{
	struct setting_edit edit;

	if (!setting_edit_of(service, key, member, NULL, &edit))
		return;
	edit.kind = SETTING_REMOVAL;
	if (!model_change_is_among(&(struct model_change){.settings = &edit, .nsettings = 1},
	                           &(struct model_change){.settings = ret->at, .nsettings = ret->len},
	                           1))
		vec_push(ret, edit);
}

bool draft_without_service_lag(struct adviser *adviser, const struct trial *t, uint32_t service,
                               struct advice_draft *ret)
{
	const struct engine *after = engine_of_trial(adviser, t);

	if (!after || !has_lag_in_doubt(engine_model(after), service) ||
	    has_lag_in_doubt(adviser->m, service))
		return false;
	draft_append(ret, &t->draft);
	draft_removal(service, "lag", "", &ret->settings);
	return true;
}

/* Returns the engine of a draft with all removals but `skipped`, or NULL if it doesn't load. */
static const struct engine *load_with_removals(struct adviser *adviser,
                                               const struct advice_draft *draft,
                                               const setting_edits *removals,
                                               const struct setting_edit *skipped)
{
	CLEANUP(advice_draft_release) struct advice_draft all = {0};

	draft_append(&all, draft);
	VEC_EACH(removal, removals)
		if (removal != skipped)
			vec_push(&all.settings, *removal);
	return engine_of_draft(adviser, &all);
}

/* ---- parameters that a new system lacks ---- */

static bool draft_writes_key(const struct advice_draft *draft, uint32_t service, const char *key)
{
	VEC_EACH(setting, &draft->settings)
		if (setting->service == service && !strcmp(setting->replaces, key))
			return true;
	return draft_sets_key(draft, service, key);
}

bool draft_remove_old_parameters(struct adviser *adviser, uint32_t service,
                                 struct advice_draft *draft)
{
	const struct offers *offers = offers_of(&adviser->m->services[service]);
	CLEANUP(vec_release) setting_edits removals = {0};

	if (!draft_changes_system(draft, service))
		return false;
	ARRAY_EACH(key, offers->set_parameters, offers->nset_parameters)
		if (!draft_writes_key(draft, service, *key))
			draft_removal(service, *key, "", &removals);
	if (!removals.len || !load_with_removals(adviser, draft, &removals, NULL))
		return false;
	for (size_t i = removals.len; i-- > 0;)
		if (load_with_removals(adviser, draft, &removals, &removals.at[i]))
			removals.at[i] = removals.at[--removals.len];
	VEC_EACH(removal, &removals)
		vec_push(&draft->settings, *removal);
	return removals.len;
}

/* ---- replicas with a lag of their own ---- */

static void draft_removals_of_own_lags(struct adviser *adviser, uint32_t service,
                                       setting_edits *ret)
{
	const struct model *m = adviser->m;

	ARRAY_EACH(own, m->delays, m->ndelays) {
		if (model_service_of(m, own->shard) != service || ret->len > MAX_MEMBERS_WITH_LAG)
			continue;
		for (uint32_t i = 0; i < shard_size(m, own->shard); i++)
			if (own_delay(own, i) != USUAL_DELAY && shard_roles(m, own->shard)[i] != ROLE_BACKUP)
				draft_removal(
					service, "lag",
					TEXT(&adviser->arena, sb_add_place, m, shard_places(m, own->shard)[i]), ret);
	}
}

/*
 * Returns whether a draft loads with all removals but `skipped`, and writes then wait for a copy.
 */
static bool loads_as_synchronous(struct adviser *adviser, const struct advice_draft *draft,
                                 const setting_edits *removals, const struct setting_edit *skipped)
{
	const struct engine *after = load_with_removals(adviser, draft, removals, skipped);

	return after &&
	       engine_model(after)->services[removals->at->service].sem.quorums.ack_rule != ACK_LEADER;
}

/* The loader refuses a lag on a synchronous copy, so those with which the file loads can stay. */
void draft_remove_member_lags(struct adviser *adviser, uint32_t service, struct advice_draft *draft)
{
	CLEANUP(vec_release) setting_edits removals = {0};

	draft_removals_of_own_lags(adviser, service, &removals);
	if (!removals.len || !loads_as_synchronous(adviser, draft, &removals, NULL))
		return;
	for (size_t i = removals.len; i-- > 0;)
		if (loads_as_synchronous(adviser, draft, &removals, &removals.at[i]))
			removals.at[i] = removals.at[--removals.len];
	VEC_EACH(removal, &removals)
		vec_push(&draft->settings, *removal);
}
