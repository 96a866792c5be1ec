/*
 * default_losses - makes assumptions of the default `lag` and `every`
 *
 * Under such an unknown, nothing bounds that time. So answers name it exactly where it keeps a loss
 * within an `rpo` or a `may_lose`.
 */
#include <string.h>

#include "loader/inference/inference_p.h"
#include "loader/system/system_p.h"
#include "model/assumed_setting.h"
#include "model/recovery_limits.h"

static const struct loss_default {
	enum system_field key;
	const char *topic; /* ends its ID, and is the name of a product's own setting for it */
	const char *assumes, *fix;
} default_lag = {SYSTEM_LAG, "replay_lag", "a lag of", "set 'lag'"},
  default_interval = {SYSTEM_EVERY, "every", "a backup every", "set 'every'"};

static const struct changed_semantics *without_bound(struct arena *arena, const struct service *s,
                                                     const struct behavior_key *key)
{
	struct changed_semantics other = service_changeable_semantics(s);

	other.by_roles = arena_copy(arena, s->by_roles, s->nby_roles * sizeof(*s->by_roles));
	behavior_set(&other.sem, key, DURATION_NONE);
	ARRAY_EACH(by_roles, other.by_roles, other.nby_roles)
		behavior_set(&by_roles->sem, key, DURATION_NONE);
	return arena_copy(arena, &other, sizeof(other));
}

static void describe_default(struct model *m, const struct loss_default *kind, struct unknown *u)
{
	const struct service *s = &m->services[u->service];
	const struct behavior_key *key = &behavior_keys[kind->key];

	u->interpretation = INTERPRET_VALUE;
	u->value.bounds_loss = true;
	u->assumes = arena_printf(&m->arena, "%s %s", kind->assumes,
	                          duration_text(behavior_value(&s->sem, key), (char[32]){0}));
	u->fix = kind->fix;
	u->value.otherwise = without_bound(&m->arena, s, key);
}

static void add_default(struct loader *l, uint32_t service, const struct loss_default *kind)
{
	struct model *m = l->builder.model;
	const struct service *s = &m->services[service];
	struct unknown u = system_unknown(l, find_system(l, s->sem.system, s->pos), service,
	                                  kind->topic);

	describe_default(m, kind, &u);
	vec_push(&l->unknowns, u);
}

static bool has_default_lag(const struct semantics *sem)
{
	return !sem->states_lag && sem->lag != DURATION_NONE;
}

/* Such an unknown also has the command that shows the lag. */
static bool is_setting_for_lag(const struct model *m, const struct unknown *u)
{
	const struct unknown_value *v = unknown_value(u);

	return v->setting && v->otherwise && !strcmp(v->setting->names[0], default_lag.topic) &&
	       has_default_lag(&m->services[u->service].sem);
}

void assume_default_losses(struct loader *l)
{
	struct model *m = l->builder.model;

	if (l->errors.count || is_at(l, EVENT_STOP))
		return;
	CLEANUP(free_pointer) bool *has_setting = xcalloc(m->nservices + 1ul, sizeof(*has_setting));

	VEC_EACH(u, &l->unknowns) {
		if (!is_setting_for_lag(m, u))
			continue;
		describe_default(m, &default_lag, u);
		has_setting[u->service] = true;
	}
	for (uint32_t service = 0; service < model_count_own_services(m); service++) {
		const struct service *s = &m->services[service];
		const duration limit = service_strictest_loss(m, service);
		const bool is_limited = limit && limit != DURATION_NONE;

		/* a pattern's lag says nothing about a product, so `explain` and --assume always have it */
		if (has_default_lag(&s->sem) && !has_setting[service] &&
		    (is_limited || facts_of(l, service)->is_product_as_pattern))
			add_default(l, service, &default_lag);
		if (is_limited && !s->sem.states_every && s->sem.backup_interval != DURATION_NONE)
			add_default(l, service, &default_interval);
	}
}
