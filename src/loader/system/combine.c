/* combine - combines the keys of a service with its system, as written or with other values */
#include <string.h>

#include "loader/system/system_p.h"
#include "model/assumed_setting.h"

void set_field_at_worst(struct scalar *field, struct scalar value)
{
	duration old, new;

	if (!field->text || !setting_read_duration(field->text, NULL, &old) ||
	    !setting_read_duration(value.text, NULL, &new) || new > old)
		*field = value;
}

struct system_use combine_system(struct loader *l, const struct service_draft *draft,
                                 struct system *system, struct src_pos pos, struct service *s)
{
	struct system_use u = {.l = l,
	                       .s = s,
	                       .pos = pos,
	                       .stated = draft->stated,
	                       .nstated = draft->nstated,
	                       .fewer = draft->keyspace.fewer,
	                       .awareness = &draft->awareness,
	                       .is_custom = !draft->system.text && !s->without_system};

	vec_append_all(&u.own, &draft->params);
	u.system = system_with_settings(l, system, &u.own, pos);
	u.layer = u.system->layer;
	override_layer(&u.layer, &draft->by_settings);
	u.params = set_parameters(l, &u.own, u.system, &draft->settings, s);
	size_erasure_sets(&u, draft);
	apply_settings(l, &u.params, &u.layer);
	for (int i = 0; i < NSYSTEM_FIELDS; i++)
		if (draft->by_settings.fields[i].text)
			set_field_at_worst(&u.layer.fields[i], draft->by_settings.fields[i]);
	override_layer(&u.layer, &draft->layer);
	return u;
}

/* Sets a key in the copy of a draft: a parameter of the system, or else a field. */
static void set_other_value(struct service_draft *draft, const struct system *system,
                            const struct other_value *other, struct src_pos pos)
{
	const struct scalar value = {other->value, pos};
	const struct parameter *target = parameter_set_by(system, &system->params, other->key);

	for (int i = 0; i <= SYSTEM_REPAIR && !target; i++)
		if (system_field_names[i] && !strcmp(system_field_names[i], other->key)) {
			draft->layer.fields[i] = value;
			return;
		}
	VEC_KEEP(p, &draft->params,
	         target ? parameter_set_by(system, &system->params, p->name) != target :
	                  strcmp(name_set_by(system, p->name), name_set_by(system, other->key)) != 0);
	vec_push(&draft->params,
	         (struct parameter){.name = other->key, .key = pos, .is_set = true, .value = value});
}

/* Resolves the service again, in `ret`. Errors go to the loader. */
static void resolve_with_values(struct loader *l, const struct service_draft *draft,
                                struct system *system, const struct other_value *values, uint32_t n,
                                struct service *ret)
{
	const struct src_pos pos = draft->system.text ? draft->system.pos : draft->entry.pos;
	struct service_draft other = *draft;
	bool sets_number = false, sets_level = false;

	ARRAY_EACH(v, values, n)
		if (system && !strcmp(v->key, "system"))
			system = find_system(l, v->value, pos);
	if (!system)
		return;
	other.params = (parameter_list){0};
	vec_append_all(&other.params, &draft->params);
	ARRAY_EACH(v, values, n) {
		const struct parameter *p = find_parameter(&system->params, v->key);

		sets_number |= !strcmp(v->key, REPLICATION_FACTOR);
		sets_level |= p && p->above.n;
		if (strcmp(v->key, "system") != 0)
			set_other_value(&other, system, v, pos);
	}
	struct system_use u = combine_system(l, &other, system, pos, ret);
	u.tries_other_copies = sets_number;
	if (sets_number || sets_level) {
		find_used_parameters(u.system, &other.layer, &u.params);
		set_copies(&u, draft->replicas.line);
	}
	resolve_semantics(&u);
	free_all(u.own.at, u.params.at, other.params.at);
}

struct service without_semantics(struct service s)
{
	s.formulas = NULL;
	s.by_roles = NULL;
	s.nby_roles = 0;
	return s;
}

/* Ends a trial whose errors went to their own list. Returns NULL if there were any. */
static const struct changed_semantics *end_trial(struct loader *l, const struct load_errors *before,
                                                 const struct service *other)
{
	const bool valid = !l->errors.count;
	const struct changed_semantics changed = service_changeable_semantics(other);

	vec_clear(&l->unknown_keys);
	load_errors_release(&l->errors);
	l->errors = *before;
	return valid ? arena_copy(&l->builder.model->arena, &changed, sizeof(changed)) : NULL;
}

const struct changed_semantics *resolve_with_usual_copies(const struct system_use *u)
{
	const struct load_errors errors = u->l->errors;
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct service other = without_semantics(*u->s);
	struct system_use trial = *u;

	if (!other.usual_copies.all)
		return NULL;
	other.sem.copies = other.usual_copies;
	trial.s = &other;
	u->l->errors = (struct load_errors){.diags = &diags};
	resolve_semantics(&trial);
	return end_trial(u->l, &errors, &other);
}

const struct changed_semantics *resolve_otherwise(struct loader *l,
                                                  const struct service_draft *draft,
                                                  struct system *system,
                                                  const struct other_value *values, uint32_t n)
{
	struct load_errors errors = l->errors;
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct service other = without_semantics(draft->service);

	l->errors = (struct load_errors){.diags = &diags};
	resolve_with_values(l, draft, system, values, n, &other);
	return end_trial(l, &errors, &other);
}

const struct changed_semantics *resolve_with_other_levels(struct loader *l,
                                                          const struct service_draft *draft,
                                                          struct system *system)
{
	const struct load_errors errors = l->errors;
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct service other = without_semantics(draft->service);

	l->errors = (struct load_errors){.diags = &diags};
	struct system_use u = combine_system(l, draft, system, draft->entry.pos, &other);

	if (u.layer.fields[SYSTEM_COPIES_IN].text) {
		find_used_parameters(u.system, &draft->layer, &u.params);
		set_copies(&u, draft->replicas.line);
	}
	resolve_semantics(&u);
	free_all(u.own.at, u.params.at);
	return end_trial(l, &errors, &other);
}

const struct changed_semantics *resolve_as_system(struct loader *l,
                                                  const struct service_draft *draft,
                                                  struct system *system, uint32_t *ret_roles)
{
	const struct load_errors errors = l->errors;
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct service_draft other = *draft;
	struct service s = without_semantics(draft->service);
	uint32_t *roles = &l->builder.shards.at[s.first_shard].roles;
	const uint32_t stated_roles = *roles;
	const bool was_leaderless = l->leaderless;

	other.params = (parameter_list){0};
	VEC_EACH(p, &draft->params)
		if (system_has_parameter(system, p->name))
			vec_push(&other.params, *p);
	l->errors = (struct load_errors){.diags = &diags};
	*roles = draft->written_roles;
	s.default_roles = (struct default_roles){0};
	struct system_use u = combine_system(l, &other, system, draft->system.pos, &s);

	set_default_roles(&u);
	resolve_semantics(&u);
	*ret_roles = s.sem.copies.n ? stated_roles : *roles;
	*roles = stated_roles;
	l->leaderless = was_leaderless;
	free_all(u.own.at, u.params.at, other.params.at);
	return end_trial(l, &errors, &s);
}

bool add_plausible(struct loader *l, const struct service_draft *draft, struct system *system,
                   struct unknown d, const struct other_value *values, uint32_t n)
{
	struct strbuf worse = {0};

	for (uint32_t i = 0; i < n; i++)
		sb_addf(&worse, "%s%s is %s", i ? " and " : "", values[i].key, values[i].value);
	const char *as_written = sb_to_arena(&worse, &l->builder.model->arena);

	d.worse = d.worse ? d.worse : as_written;
	d.interpretation = INTERPRET_VALUE;
	d.value.otherwise = resolve_otherwise(l, draft, system, values, n);
	if (!d.value.otherwise) /* what can't be simulated blocks */
		unknown_set_kind(&d, INTERPRET_MORE);
	d.is_plausible = true;
	d.service = (uint32_t)l->services.len;
	vec_push(&l->unknowns, d);
	return unknown_value(&d)->otherwise;
}
