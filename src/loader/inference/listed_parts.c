/* listed_parts - ends a doubt about a part of a service once the file lists that part */
#include <string.h>

#include "loader/inference/inference_p.h"
#include "loader/system/service_facts_p.h"
#include "loader/system/system_p.h"

bool service_depends_on(const struct loader *l, const struct service *s,
                        const struct service *needed, int steps)
{
	bool depends = s == needed;

	for (uint32_t i = 0; i < s->nneeds && steps && !depends; i++)
		depends = service_depends_on(l, &l->services.at[s->needs[i].service], needed, steps - 1);
	return depends;
}

/* Returns whether a name has that of a part, also with another separator: "prod-system-auth". */
static bool names_part(struct loader *l, str_id name, const char *part)
{
	char *plain = arena_strdup(&l->arena, str_text(l->builder.model->strings, name));

	for (char *dash = plain; (dash = strchr(dash, '-'));)
		*dash = '_';
	return strstr(plain, part);
}

static bool has_shard_for_part(struct loader *l, const struct service *s, const char *part)
{
	ARRAY_EACH(shard, l->builder.shards.at + s->first_shard, s->nshards)
		if (strstr(str_text(l->builder.model->strings, shard->name), part))
			return true;
	return false;
}

static bool share_a_machine(const struct builder *b, const struct service *one,
                            const struct service *other)
{
	CLEANUP(free_pointer) bool *is_used = xcalloc(b->model->ndomains, sizeof(*is_used));
	bool is_shared = false;

	for (uint32_t i = 0; i < one->nshards; i++) {
		const struct listed_members listed = listed_members_of(b, one->first_shard + i);

		ARRAY_EACH(d, listed.places, listed.n)
			is_used[*d] = true;
	}
	for (uint32_t i = 0; i < other->nshards; i++) {
		const struct listed_members listed = listed_members_of(b, other->first_shard + i);

		ARRAY_EACH(d, listed.places, listed.n)
			is_shared |= is_used[*d];
	}
	return is_shared;
}

/* Returns the service that stands for the part, which can be the service itself; or NO_SERVICE. */
static uint32_t find_listed_part(struct loader *l, uint32_t service, const char *part)
{
	const struct service *s = &l->services.at[service];

	if (names_part(l, s->name, part) || has_shard_for_part(l, s, part))
		return service;
	for (uint32_t v = 0; v < l->services.len; v++)
		if (names_part(l, l->services.at[v].name, part) &&
		    (service_depends_on(l, s, &l->services.at[v], 1) ||
		     share_a_machine(&l->builder, s, &l->services.at[v])))
			return v;
	return NO_SERVICE;
}

static void suspect_need_of_part(struct loader *l, struct unknown *u, uint32_t part)
{
	struct model *m = l->builder.model;
	const char *name = str_text(m->strings, l->services.at[part].name);

	unknown_set_kind(u, INTERPRET_SERVICE);
	u->need = (struct suspected_need){.service = part, .mode = NEED_DOWN};
	u->assumes = arena_printf(&m->arena, "the replicas of %s", name);
	u->text = u->worse = NULL;
	u->fix = arena_printf(&m->arena, "write 'needs: [%s]'", name);
}

static bool is_doubt_at(const struct unknown *u, uint32_t service, struct src_pos key)
{
	return u->service == service && u->is_plausible && pos_equal(u->pos, key);
}

void settle_listed_part(struct loader *l, uint32_t service)
{
	const struct unlisted_part unlisted = facts_of(l, service)->unlisted;
	const uint32_t part = unlisted.name ? find_listed_part(l, service, unlisted.name) : NO_SERVICE;

	if (part == NO_SERVICE)
		return;
	const struct service *s = &l->services.at[service], *listed = &l->services.at[part];

	if (service_depends_on(l, s, listed, 1) || service_depends_on(l, listed, s, MAX_NEED_STEPS)) {
		VEC_KEEP(u, &l->unknowns, !is_doubt_at(u, service, unlisted.key));
		return;
	}
	VEC_EACH(u, &l->unknowns)
		if (is_doubt_at(u, service, unlisted.key))
			suspect_need_of_part(l, u, part);
}
