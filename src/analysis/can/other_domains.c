/* other_domains - finds the domains that can be taken down instead of a refused one */
#include <stdlib.h>

#include "analysis/can/maintenance.h"
#include "analysis/can/maintenance_p.h"
#include "base/mem.h"
#include "model/names.h"

#define MAX_CHOICES_INSTEAD 10u
/* With headroom, or if an unknown rules it out, a domain takes time for all shards of the file. */
#define MAX_SHARDS_INSTEAD 20000000u

/* ---- other domains that can be taken down ---- */

/* Returns whether a domain can be taken down alone. It must be up, and apart from the step. */
static bool is_domain_allowed(struct maintenance *x, struct state *s, domain_id d)
{
	struct action a = action_on(x->q->step->actions[0].verb, d, NO_PLACE);
	const struct step step = {&a, 1};

	x->shards_instead += x->q->headroom ? x->m->nshards : 0;
	if (x->shards_instead > MAX_SHARDS_INSTEAD)
		return false;
	ARRAY_EACH(of_step, x->q->step->actions, x->q->step->nactions)
		if (of_step->place < x->m->ndomains && (domain_contains(x->m, of_step->place, d) ||
		                                        domain_contains(x->m, d, of_step->place)))
			return false;
	if (state_gone(x->settled, d) || domain_is_unknown(x->m, d) || !harms_nothing(x, s, &step) ||
	    overloads_machine(x, d) || is_held_up(x, &step))
		return false;
	bool is_certain = unknown_check_allows(x->unknowns, &step);
	x->shards_instead += is_certain ? 0 : x->m->nshards;
	return is_certain;
}

/* Adds the domains of a level inside `outer` that can be taken down alone. */
static void add_choices(struct maintenance *x, struct state *s, domain_id outer, uint8_t level,
                        struct maintenance_result *ret)
{
	for (domain_id d = outer + 1;
	     d < x->m->domains[outer].end && ret->instead.len < MAX_CHOICES_INSTEAD; d++)
		if (x->m->domains[d].level == level && is_domain_allowed(x, s, d))
			vec_push(&ret->instead, (struct maintenance_choice){d, false});
}

void find_other_domains(struct maintenance *x, struct maintenance_result *ret)
{
	place_id first = x->q->step->actions[0].place;
	domain_id parent = first < x->m->ndomains ? x->m->domains[first].parent : ROOT;

	if (first >= x->m->ndomains || first == ROOT)
		return;
	struct state *s = state_clone(x->settled);
	add_choices(x, s, parent, x->level, ret);
	for (domain_id d = 1; parent != ROOT && d < x->m->ndomains; d++) {
		if (x->m->domains[d].level != x->m->domains[parent].level || d == parent ||
		    ret->instead.len >= MAX_CHOICES_INSTEAD || work_ended(x->q->work_limit))
			continue;
		if (is_domain_allowed(x, s, d))
			vec_push(&ret->instead, (struct maintenance_choice){d, true});
		else
			add_choices(x, s, d, x->level, ret);
	}
	state_free(s);
}

void find_largest_part(struct maintenance *x, struct maintenance_result *ret)
{
	const struct step *requested = x->q->step;
	struct step part = {xcalloc(requested->nactions + 1ul, sizeof(*part.actions)), 0};
	struct state *s = state_clone(x->settled);

	for (uint32_t i = 0; i < requested->nactions && requested->nactions > 1; i++) {
		part.actions[part.nactions++] = requested->actions[i];
		bool allowed = harms_nothing(x, s, &part) && !is_held_up(x, &part);
		if (allowed && x->m->knows_load) {
			state_step(s, &part, NULL);
			allowed = first_overloaded_machine(x, &part, s) == NO_DOMAIN;
			state_undo(s);
		}
		if (allowed && unknown_check_allows(x->unknowns, &part))
			vec_push(&ret->part, requested->actions[i].place);
		else
			part.nactions--;
	}
	state_free(s);
	free(part.actions);
}
