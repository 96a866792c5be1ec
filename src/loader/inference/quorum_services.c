/* quorum_services - adds a quorum that the file lacks as a service, and the needs for it */
#include "loader/inference/inference_p.h"
#include "loader/system/service_facts_p.h"
#include "loader/system/system_p.h"

void add_quorum_need(struct loader *l, const struct lacking_service *lacking, uint32_t quorum,
                     enum need_mode mode)
{
	struct service *s = &l->services.at[lacking->service];
	VEC(struct need) needs = {0};

	vec_append(&needs, s->needs, s->nneeds);
	vec_push(&needs,
	         (struct need){.service = quorum, .mode = mode, .advised = mode, .pos = s->pos});
	s->needs = ARENA_MOVE(&l->builder.model->arena, &needs, &s->nneeds);
}

uint32_t add_quorum_service(struct loader *l, const struct lacking_service *owner,
                            const domain_id *places, const uint8_t *roles, uint32_t n)
{
	const struct system_premise *p = owner->premise;
	const struct service first = l->services.at[owner->service];
	const uint32_t quorum = (uint32_t)l->services.len;
	const char *name = arena_printf(
		&l->arena, "%s (%s)", str_text(l->builder.model->strings, first.name), p->service.text);
	struct service s = begin_implied_service(l, name, first.pos);

	s.owner = owner->service;
	s.quorum_name = arena_strdup(&l->builder.model->arena, p->service.text);
	builder_add_shard(&l->builder, s.name, first.pos, places, roles, n);
	end_implied_service(l, &s, p->system.text, facts_of(l, owner->service)->quorum);
	return quorum;
}
