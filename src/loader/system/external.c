/*
 * external - services that somebody else runs, outside of all domains of the file
 *
 * Each gets one replica on the root, and a shared domain without members that has its name. Actions
 * on that place are the only ones that stop it.
 */
#include "base/messages.h"
#include "loader/system/system_p.h"
#include "model/names.h"

#define EXTERNAL "external"

/* A system of the file can have this name, too, and mean something else. */
static bool is_external(const struct system *system)
{
	return !system->pos.line && !strcmp(system->name, EXTERNAL);
}

void place_outside(struct loader *l, struct service_draft *draft, const struct system *system)
{
	struct service *s = &draft->service;

	if (!is_external(system))
		return;
	if (s->nshards) {
		struct diag *d = error_at(l, CLASHING_KEYS, draft->system.pos, MSG_EXTERNAL_WITH_REPLICAS);

		add_hint(l, d, "remove them, or choose another system if it fails with these domains");
		return;
	}
	builder_add_shard(&l->builder, s->name, s->pos, &(domain_id){ROOT}, &(uint8_t){ROLE_VOTER}, 1);
	builder_mark_unlisted(&l->builder, s->first_shard, SHARDS_DERIVED);
	s->nshards = 1;
	s->regional = true;
	s->outside = NO_PLACE; /* until it has one */
}

static void check_name_is_free(struct loader *l, const struct service *s)
{
	const struct model *m = l->builder.model;
	const char *name = str_text(m->strings, s->name);
	place_id unused;

	if (place_resolve(m, name, strlen(name), &unused, NULL, 0, NULL) == RESOLVE_UNKNOWN)
		return;
	struct diag *d = error_at(l, SHARED_NAME_TAKEN, s->pos, MSG_EXTERNAL_IS_DOMAIN, shown(l, name));

	add_hint(l, d, "remove or rename that domain: an external service needs none");
}

void add_external_places(struct loader *l)
{
	struct model *m = l->builder.model;
	uint32_t n = 0;

	VEC_EACH(s, &l->services)
		n += s->outside != 0;
	if (!n)
		return;
	struct shared *all = arena_alloc(&m->arena, (m->nshared + n) * sizeof(*all));
	for (uint32_t i = 0; i < m->nshared; i++)
		all[i] = m->shared[i];
	m->shared = all;
	VEC_EACH(s, &l->services) {
		if (!s->outside)
			continue;
		check_name_is_free(l, s);
		s->outside = m->ndomains + m->nshared;
		all[m->nshared++] = (struct shared){
			.name = s->name, .kind = str_intern(m->strings, EXTERNAL, strlen(EXTERNAL)),
			.is_external = true, .service = (uint32_t)(s - l->services.at),
			.attributes = attributes_unset, .pos = s->pos,
		};
		model_index_last_shared(m);
	}
}
