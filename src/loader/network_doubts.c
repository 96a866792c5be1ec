/* network_doubts - raises the unknowns about switches: what their failure does, and to whom */
#include "loader/unknowns_p.h"

#include "loader/loader_p.h"
#include "model/unknowns.h"

/* Adds one unknown for all network devices without an `effect`. */
static void doubt_effect_of_switches(struct loader *l)
{
	struct model *m = l->builder.model;
	const struct shared *first = NULL;
	uint32_t n = 0;

	ARRAY_EACH(s, m->shared, m->nshared)
		if (s->may_be_apart && !n++)
			first = s;
	if (!first)
		return;
	const char *others = n > 1 ? arena_printf(&l->arena, " and %u more", n - 1) : "";

	vec_push(
		&l->unknowns,
		(struct unknown){
			.id = "network-effect",
			.text = arena_printf(&m->arena, "the file has no 'effect' for %s (%s)%s",
	                             str_text(m->strings, first->name),
	                             str_text(m->strings, first->kind), others),
			.worse = "the members keep running without a network",
			.fix =
				"write 'effect: apart' if the members keep running, or 'effect: down' if they stop",
			.interpretation = INTERPRET_APART,
			.is_plausible = true,
			.service = NO_SERVICE,
			.pos = first->pos});
}

/* It only counts after a failure that cuts the service off, so it is never open by itself. */
static void doubt_place_of_clients(struct loader *l, uint32_t service)
{
	struct model *m = l->builder.model;
	const char *name = str_text(m->strings, l->services.at[service].name);

	vec_push(
		&l->unknowns,
		(struct unknown){.id = arena_printf(&m->arena, "%s" UNKNOWN_CUT_OFF, name),
	                     .text = arena_printf(
							 &m->arena, "the file doesn't say where the clients of %s are", name),
	                     .interpretation = INTERPRET_CUT_OFF,
	                     .service = service,
	                     .pos = l->services.at[service].pos});
}

void add_network_doubts(struct loader *l)
{
	const struct model *m = l->builder.model;
	bool has_networks = false;

	if (l->errors.count)
		return;
	doubt_effect_of_switches(l);
	ARRAY_EACH(s, m->shared, m->nshared)
		has_networks |= s->apart;
	for (uint32_t v = 0; has_networks && v < l->services.len; v++)
		if (!l->services.at[v].implied && !l->services.at[v].outside)
			doubt_place_of_clients(l, v);
}
