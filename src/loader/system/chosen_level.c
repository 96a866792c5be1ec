/* chosen_level - makes an unknown of a level that the loader chose from the topology */
#include "loader/system/system_p.h"
#include "model/level_names.h"

/* Sets what the service does with another value of `p`. Returns false if that one is invalid. */
static bool try_level(const struct system_use *u, const struct service_draft *draft,
                      struct system *written, struct parameter p, struct unknown *d)
{
	if (!is_field_set_by(u->system, SYSTEM_OUTSIDE, &p)) {
		const struct other_value value = {p.name, p.value.text};

		d->value.otherwise = resolve_otherwise(u->l, draft, written, &value, 1);
		return d->value.otherwise;
	}
	const struct builder *b = &u->l->builder;
	const uint32_t roles = b->shards.at[u->s->first_shard].roles;

	if (u->s->nshards > 1 ||
	    b->rolesets.at[roles].len != b->rolesets.at[draft->written_roles].len) {
		d->interpretation = INTERPRET_NONE; /* an unknown has other roles only for one list */
		return true;
	}
	CLEANUP(vec_release) parameter_list params = {0};
	struct service_draft other = *draft;

	vec_append_all(&params, &draft->params);
	vec_push(&params, p);
	other.params = params;
	d->value.otherwise = resolve_as_system(u->l, &other, written, &d->value.roles);
	d->value.has_other_roles = true;
	return d->value.otherwise;
}

void note_chosen_level(const struct system_use *u, const struct service_draft *draft,
                       struct system *written, const struct parameter *p)
{
	struct loader *l = u->l;
	struct model *m = l->builder.model;
	const unsigned chosen = level_of_system(m, p->value.text);
	const char *rival = other_likely_level(u, p);

	if (!rival)
		return;
	const struct parameter other = {
		.name = p->name, .key = u->pos, .value = {rival, u->pos}, .is_set = true};
	struct unknown d = system_unknown(l, u->system, (uint32_t)l->services.len, "level");

	d.interpretation = INTERPRET_VALUE;
	d.is_choice = true;
	d.assumes = arena_printf(&m->arena, "'%s: %s', from the topology; if not, set '%s: %s'",
	                         p->name, level_label(m, chosen), p->name, other.value.text);
	d.fix = arena_printf(&m->arena, "set '%s' to the level that %s is configured with", p->name,
	                     u->system->name);
	d.pos = u->s->pos;
	if (try_level(u, draft, written, other, &d))
		vec_push(&l->unknowns, d);
}
