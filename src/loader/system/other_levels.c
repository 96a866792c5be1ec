/*
 * other_levels - raises the unknowns about levels that were only guessed
 *
 * The names of levels decide two things: which domains a requirement is about, and how some systems
 * behave, as when a replica in another region only follows. The first is one unknown about the
 * file. For the second, each such service is resolved again under the other readings.
 */
#include "loader/system/system_p.h"
#include "model/guessed_levels.h"
#include "model/names.h"

static void sb_add_level_list(struct strbuf *sb, const char *const *names, uint32_t depth)
{
	sb_add(sb, "'levels: [");
	for (uint32_t i = 0; i < depth; i++)
		sb_addf(sb, "%s%s", i ? ", " : "", names[i]);
	sb_add(sb, "]'");
}

/* Appends a domain of each level with the name of that level: "dc fra > rack r1". */
static void sb_add_level_examples(struct strbuf *sb, const struct model *m,
                                  const char *const *names)
{
	domain_id path[MAX_LEVELS + 1];
	const uint32_t depth = levels_deepest_path(m, path);

	for (uint32_t i = 0; i < depth; i++)
		sb_addf(sb, "%s%s %s", i ? " > " : "", names[i], place_name(m, path[i + 1]));
}

static struct unknown unknown_about_levels(struct loader *l, level_reading reading)
{
	struct model *m = l->builder.model;
	const uint32_t depth = (uint32_t)__builtin_popcount(reading);
	const char *names[USUAL_LEVELS];

	reading_list_names(reading, names);
	return (struct unknown){
		.id = UNKNOWN_LEVELS,
		.text = arena_printf(&m->arena, "'levels' is not set, so this is a guess: %s",
	                         TEXT(&l->arena, sb_add_level_examples, m, m->levels)),
		.worse = arena_printf(&m->arena, "it is %s",
	                          TEXT(&l->arena, sb_add_level_examples, m, names)),
		.fix = arena_printf(&m->arena, "add %s if the guess is right, or else your own, such as %s",
	                        TEXT(&l->arena, sb_add_level_list, m->levels, depth),
	                        TEXT(&l->arena, sb_add_level_list, names, depth)),
		.interpretation = INTERPRET_LEVELS,
		.levels = reading,
		.service = NO_SERVICE,
		.need.service = NO_SERVICE,
		.pos = model_topology_pos(m),
	};
}

/* ---- systems ---- */

static bool depends_on_level_names(const struct system_use *u)
{
	VEC_EACH(p, &u->params)
		if (p->above.n && !p->is_set)
			return true;
	return u->layer.fields[SYSTEM_OUTSIDE].text && !u->layer.fields[SYSTEM_OUTSIDE].pos.line;
}

static void suspect_reading(struct loader *l, const struct service_draft *draft,
                            struct system *written, level_reading reading)
{
	struct model *m = l->builder.model;
	const struct service *s = &draft->service;
	const char **guessed = m->levels, *names[USUAL_LEVELS];
	const uint32_t stated_roles = l->builder.shards.at[s->first_shard].roles;
	uint32_t roles = stated_roles;

	reading_list_names(reading, names);
	m->levels = names;
	const struct changed_semantics *other = can_try_roles(&l->builder, draft) ?
	                                            resolve_as_system(l, draft, written, &roles) :
	                                            resolve_with_other_levels(l, draft, written);

	m->levels = guessed;
	if (!other || (roles == stated_roles && behavior_equals(&other->sem, &s->sem)))
		return;
	struct unknown d = unknown_about_levels(l, reading);

	d.interpretation = INTERPRET_VALUE;
	d.is_plausible = true;
	d.service = (uint32_t)l->services.len;
	d.otherwise = other;
	d.roles = roles;
	d.has_other_roles = roles != stated_roles;
	vec_push(&l->unknowns, d);
}

void suspect_other_levels(const struct system_use *u, const struct service_draft *draft,
                          struct system *written)
{
	if (u->l->errors.count || !u->s->nshards || !depends_on_level_names(u))
		return;
	for (level_reading reading = 1; reading < LEVEL_READINGS; reading++)
		if (reading_fits_topology(u->l->builder.model, reading))
			suspect_reading(u->l, draft, written, reading);
}

/* ---- the file ---- */

void settle_guessed_levels(struct loader *l)
{
	const struct model *m = l->builder.model;
	bool fits[LEVEL_READINGS];

	if (l->errors.count || is_at(l, EVENT_STOP))
		return;
	for (level_reading reading = 0; reading < LEVEL_READINGS; reading++)
		fits[reading] = reading_fits_file(m, reading);
	VEC_KEEP(u, &l->unknowns, !u->levels || fits[u->levels]);
	const level_reading widest = levels_widest_reading(m);

	if (widest)
		vec_push(&l->unknowns, unknown_about_levels(l, widest));
}
