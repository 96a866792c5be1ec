/* coordinator_doubts - raises the unknowns about a service that has lost its coordinator */
#include "base/text.h"
#include "loader/inference/inference_p.h"
#include "loader/system/system_p.h"
#include "model/procedures.h"

/* A dependency of a service. */
struct coordination {
	struct loader *l;
	const struct system *system;
	uint32_t service;
	const struct need *need;
	const char *name, *coordinator; /* the names of the two services */
	struct arena *arena;            /* of the model */
};

/* Returns the new unknown, which is valid until the next one is added. */
static struct unknown *add_unknown(const struct coordination *c, const char *topic,
                                   enum interpretation interpretation)
{
	struct unknown u = system_unknown(c->l, c->system, c->service, topic);

	u.interpretation = interpretation;
	u.need.service = c->need->service;
	u.pos = c->l->services.at[c->service].pos;
	vec_push(&c->l->unknowns, u);
	return &c->l->unknowns.at[c->l->unknowns.len - 1];
}

/* Returns whether a dependency keeps data for the system itself, such as its members or leaders. */
static bool keeps_metadata(struct loader *l, const struct service *s, const struct system *system,
                           const struct need *need)
{
	const struct semantics *needed = &l->services.at[need->service].sem;

	if (need_is_storage(s, need) || !needed->min_fragments || needed->data_in == DATA_IN_NONE)
		return false;
	if (procedures_of(s)->rebuilds_coordinator)
		return false;
	if (need->mode == NEED_FREEZE)
		return true;
	ARRAY_EACH(p, system->assumes, system->nassumes)
		if (p->service.text && premise_fit(l, need->service, p) != FITS_NOT)
			return true;
	return false;
}

static void suspect_metadata(const struct coordination *c)
{
	struct unknown *u = add_unknown(c, "metadata", INTERPRET_METADATA);

	u->text = arena_printf(c->arena, "%s has lost all its data, including what %s keeps there",
	                       c->coordinator, c->name);
	u->worse = "it can't recreate that metadata";
	u->fix = "look up whether the product can start with an empty coordinator";
}

/*
 * Raises a doubt if clients talk to the coordinator, too, but the service counts as up without it.
 */
static void suspect_clients(const struct coordination *c, const struct system_premise *p)
{
	if (!p->is_of_clients || c->need->mode < NEED_FREEZE || !p->service.text ||
	    premise_fit(c->l, c->need->service, p) == FITS_NOT)
		return;
	struct unknown *u = add_unknown(c, "clients", INTERPRET_VITAL);

	u->is_plausible = true;
	u->text = arena_printf(c->arena, "the clients of %s also need %s", c->name, c->coordinator);
	u->worse = p->effect.text ? arena_strdup(c->arena, p->effect.text) : "they can't do without it";
	u->fix = arena_printf(c->arena,
	                      "make %s survive the same failures, or accept the risk with "
	                      "--assume %s",
	                      c->coordinator, u->id);
}

/*
 * Sentinels impose the configuration that they know: Redis issue 2988, and a run on Redis 7.0.15.
 */
static void suspect_promotion(const struct coordination *c)
{
	struct unknown *u = add_unknown(c, "promotion", INTERPRET_UNDONE);

	u->text = arena_printf(c->arena,
	                       "%s can undo the manual promotion in %s when the old primary "
	                       "returns, which erases all writes since then",
	                       c->coordinator, c->name);
	u->worse = "it still knows the old primary";
	u->fix = "reconfigure both before that, as 'faultline revive' shows";
}

/* Returns whether each machine of a service has a member of another one. */
static bool runs_beside(const struct builder *b, const struct service *s,
                        const struct service *other)
{
	if (s->nshards != 1 || other->nshards != 1)
		return false;
	const struct listed_members own = listed_members_of(b, s->first_shard);
	const struct listed_members others = listed_members_of(b, other->first_shard);

	ARRAY_EACH(place, own.places, own.n) {
		uint32_t i = 0;

		while (i < others.n && others.places[i] != *place)
			i++;
		if (i == others.n || domain_has_children(b->model, *place))
			return false;
	}
	return true;
}

/* A client of Consul talks to one agent, usually on its own machine: patroni/patroni issue 1054. */
static void suspect_local_agent(const struct coordination *c)
{
	const struct builder *b = &c->l->builder;
	const struct service *s = &c->l->services.at[c->service];
	const struct service *needed = &c->l->services.at[c->need->service];

	if (c->need->mode != NEED_READ_ONLY || c->need->level ||
	    !text_is_any_of(needed->sem.system, "consul") || !runs_beside(b, s, needed))
		return;
	struct unknown *u = add_unknown(c, "agent", INTERPRET_LOCAL);

	u->need.level = b->model->domains[listed_members_of(b, s->first_shard).places[0]].level;
	u->assumes = arena_printf(c->arena, "it can use any server of %s", c->coordinator);
	u->fix = arena_printf(
		c->arena, "if it uses its own machine's, write 'needs: {%s: {mode: read-only, in: %s}}'",
		c->coordinator, level_label(b->model, u->need.level));
}

void suspect_coordinators(struct loader *l, uint32_t service, const struct system *system)
{
	struct model *m = l->builder.model;
	const struct service *s = &l->services.at[service];

	ARRAY_EACH(need, s->needs, s->nneeds) {
		const struct coordination c = {l,
		                               system,
		                               service,
		                               need,
		                               str_text(m->strings, s->name),
		                               str_text(m->strings, l->services.at[need->service].name),
		                               &m->arena};

		if (keeps_metadata(l, s, system, need))
			suspect_metadata(&c);
		ARRAY_EACH(p, system->assumes, system->nassumes)
			suspect_clients(&c, p);
		if (need->mode == NEED_FREEZE && s->sem.restart == RESTART_AS_BEFORE)
			suspect_promotion(&c);
		suspect_local_agent(&c);
	}
}
