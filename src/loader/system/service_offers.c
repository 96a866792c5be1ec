/* service_offers - selects what a service's product lets it change, under the names that it uses */
#include "loader/system/system_p.h"

#include "model/offers.h"
#include "model/procedures.h"

typedef VEC(struct offered_change) offered_changes;

#define LOSS (1u << AILMENT_LOSS)
#define OUTAGE (1u << AILMENT_OUTAGE)
#define LAG (1u << AILMENT_LAG)
#define OVERLAP (1u << AILMENT_OVERLAP)

/* Whoever describes a behavior in the file can also change it. */
static const struct own_change {
	enum system_field field;
	const char *key, *value;
	enum new_voters voters;
	ailment_set against;
} own_changes[] = {
	{SYSTEM_FAILOVER, "failover", "auto", VOTERS_SAME, OUTAGE | 1u << AILMENT_PAUSE},
	{SYSTEM_ACK, "ack", "majority", VOTERS_SAME, LOSS | OUTAGE | OVERLAP},
	{SYSTEM_ACK, "ack", "insync", VOTERS_SAME, LOSS},
	{SYSTEM_ACK, "ack", "insync", VOTERS_ONE_MORE, LOSS},
	{SYSTEM_WRITE, "write", "majority", VOTERS_SAME, LOSS | OUTAGE | LAG | OVERLAP},
	{SYSTEM_READ, "read", "majority", VOTERS_SAME, OUTAGE | OVERLAP},
	{SYSTEM_WRITE, "write", "all", VOTERS_SAME, LAG},
};

/* A field that follows from a product's setting has the position of that setting. */
static bool is_described_in_file(const struct system_use *u, enum system_field field)
{
	const struct src_pos at = u->layer.fields[field].pos;

	VEC_EACH(p, &u->params)
		if (p->value.pos.file == at.file && p->value.pos.line == at.line &&
		    p->value.pos.col == at.col)
			return false;
	return at.line != 0;
}

static void add_own_changes(const struct system_use *u, offered_changes *ret)
{
	ARRAY_EACH(own, own_changes, COUNT_OF(own_changes)) {
		const struct offered_setting setting = {own->key, own->value, NULL};

		if (!is_described_in_file(u, own->field))
			continue;
		vec_push(ret, (struct offered_change){.settings = arena_copy(&u->l->builder.model->arena,
		                                                             &setting, sizeof(setting)),
		                                      .nsettings = 1,
		                                      .voters = own->voters,
		                                      .against = own->against});
	}
}

static bool is_for_name(const char *const *names, const char *name)
{
	if (!names)
		return true;
	for (const char *const *own = names; *own; own++)
		if (is_same_word(*own, name))
			return true;
	return false;
}

static const char *kept(const struct system_use *u, const char *text)
{
	return text ? TEXT(&u->l->builder.model->arena, sb_add_clean, text, strlen(text)) : NULL;
}

/* Returns the other name under which the service sets a key, or NULL. */
static const char *written_name(const struct system_use *u, const char *key)
{
	const struct parameter *p = parameter_set_by(u->system, &u->params, key);

	if (!p || !p->is_set || !p->written || !strcmp(p->written, key))
		return NULL;
	return p->written;
}

static bool is_written_already(const struct system_use *u, const struct offered_setting *setting)
{
	const struct parameter *p = find_parameter(&u->params, setting->key);

	return p && p->is_set && p->value.text && !strcmp(p->value.text, setting->value);
}

static struct offered_change keep_change(const struct system_use *u, struct offered_change change)
{
	change.how = kept(u, change.how);
	change.cost = kept(u, change.cost);
	change.names = NULL;
	if (change.nsettings == 1 && is_written_already(u, change.settings))
		change.nsettings = 0;
	change.settings = arena_copy(&u->l->builder.model->arena, change.settings,
	                             change.nsettings * sizeof(*change.settings));
	ARRAY_EACH(s, change.settings, change.nsettings)
		*s = (struct offered_setting){kept(u, s->key), kept(u, s->value),
		                              kept(u, written_name(u, s->key))};
	return change;
}

/* A managed service that the file puts into one zone can be bought with several. */
static void add_zone_change(const struct system_use *u, offered_changes *ret)
{
	if (u->zones.count != ZONES_ONE)
		return;
	ARRAY_EACH(zones, u->zones.option->settings, u->zones.option->nsettings) {
		struct offered_setting setting = {u->zones.key.text, *zones->several.at, NULL};
		const struct offered_change change = {
			.settings = &setting, .nsettings = 1, .against = LOSS | OUTAGE | 1u << AILMENT_PAUSE};

		if (is_same_word(zones->key, setting.key)) {
			vec_push(ret, keep_change(u, change));
			return;
		}
	}
}

const struct procedures *keep_procedures(const struct system_use *u,
                                         const struct procedures *stated, const char *name)
{
	while (stated && !is_for_name(stated->names, name))
		stated = stated->next;
	if (!stated)
		return NULL;
	struct procedures own = {.forcing = stated->forcing};
	for (enum procedure p = 0; p < PROCEDURES; p++)
		own.of[p] = kept(u, stated->of[p]);
	return arena_copy(&u->l->builder.model->arena, &own, sizeof(own));
}

void find_offers(const struct system_use *u, const char *name)
{
	struct arena *arena = &u->l->builder.model->arena;
	struct offers *offers = arena_alloc(arena, sizeof(*offers));
	CLEANUP(vec_release) offered_changes changes = {0};

	if (u->system->product.offers)
		*offers = *u->system->product.offers;
	add_zone_change(u, &changes);
	ARRAY_EACH(change, offers->changes, offers->nchanges)
		if (is_for_name(change->names, name ? name : u->system->name))
			vec_push(&changes, keep_change(u, *change));
	if (!u->l->source->is_imported)
		add_own_changes(u, &changes);
	offers->changes = ARENA_COPY(arena, &changes);
	offers->nchanges = (uint32_t)changes.len;
	offers->how_to_move = kept(u, offers->how_to_move);
	offers->how_to_add = kept(u, offers->how_to_add);
	offers->how_to_add_tiebreaker = kept(u, offers->how_to_add_tiebreaker);
	u->s->offers = offers;
	u->s->procedures = keep_procedures(u, u->system->product.procedures,
	                                   name ? name : u->system->name);
}
