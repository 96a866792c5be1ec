/*
 * other_levels - raises the unknowns about levels that were only guessed
 *
 * The names of levels decide two things: which domains a requirement is about, and how some systems
 * behave, as when a replica in another region only follows. The first is one unknown about the
 * file. For the second, each such service is resolved again under the other readings.
 */
#include "loader/system/system_p.h"
#include "model/guessed_levels.h"
#include "model/level_names.h"

static void sb_add_level_list(struct strbuf *sb, const char *const *names, uint32_t depth)
{
	sb_add(sb, "'levels: [");
	for (uint32_t i = 0; i < depth; i++)
		sb_addf(sb, "%s%s", i ? ", " : "", names[i]);
	sb_add(sb, "]'");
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
		.value.levels = reading,
		.service = NO_SERVICE,
		.pos = model_topology_pos(m),
	};
}

static struct unknown assume_named_levels(struct model *m)
{
	return (struct unknown){
		.id = UNKNOWN_NAMED_LEVELS,
		.assumes = TEXT(&m->arena, sb_add_guessed_levels, m),
		.fix = "set 'levels'",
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
	const bool is_plausible = reading_fits_topology(m, reading);
	struct unknown d = is_plausible ? unknown_about_levels(l, reading) : assume_named_levels(m);

	d.interpretation = INTERPRET_VALUE;
	d.is_plausible = is_plausible;
	d.service = (uint32_t)l->services.len;
	d.value.otherwise = other;
	d.value.roles = roles;
	d.value.has_other_roles = roles != stated_roles;
	vec_push(&l->unknowns, d);
}

/* Returns the level that may be regions or datacenters under a name that we don't know, or 0. */
static unsigned find_wide_level_of_unknown_kind(const struct model *m)
{
	const unsigned regions = level_of_system(m, "region");

	for (unsigned level = regions + 1; level <= m->nlevels; level++) {
		if (!level_has_unknown_kind(m, level) || level == level_of_list_items(m))
			return 0;
		if (m->level_count[level] > 1)
			return regions && level_of_system(m, "dc") ? 0 : level;
	}
	return 0;
}

static bool spans_level(const struct builder *b, const struct service *s, unsigned level)
{
	const uint32_t first = b->first_replica.at[s->first_shard];

	for (size_t i = first + 1; i < b->replicas.len; i++)
		if (domain_at_level(b->model, b->replicas.at[i], level) !=
		    domain_at_level(b->model, b->replicas.at[first], level))
			return true;
	return false;
}

/* Says that a level such as `geo` has none of the system's rules for regions and datacenters. */
static void assume_kind_of_level(const struct system_use *u)
{
	struct loader *l = u->l;
	struct model *m = l->builder.model;
	const unsigned level = find_wide_level_of_unknown_kind(m);

	if (!level || !spans_level(&l->builder, u->s, level))
		return;
	struct unknown d = system_unknown(l, u->system, (uint32_t)l->services.len, "kind-of-level");

	d.is_always_named = true;
	d.assumes = arena_printf(&m->arena, "'%s' means neither a region nor a datacenter",
	                         level_label(m, level));
	d.fix = "if it does, rename it to 'region' or 'dc'";
	d.pos = u->s->pos;
	vec_push(&l->unknowns, d);
}

void suspect_other_levels(const struct system_use *u, const struct service_draft *draft,
                          struct system *written)
{
	if (u->l->errors.count || !u->s->nshards)
		return;
	if (depends_on_level_names(u) || u->s->regional || offers_of(u->s)->is_in_one_region)
		assume_kind_of_level(u);
	for (level_reading reading = 1; reading < LEVEL_READINGS; reading++)
		if (reading_fits_depth(u->l->builder.model, reading) && depends_on_level_names(u))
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
	VEC_KEEP(u, &l->unknowns, !unknown_value(u)->levels || fits[u->value.levels]);
	const level_reading widest = levels_widest_reading(m);

	if (widest)
		vec_push(&l->unknowns, unknown_about_levels(l, widest));
}
