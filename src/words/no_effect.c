/* no_effect - explains why an action has changed nothing. */
#include "words/no_effect.h"

#include "analysis/whatif/lookahead.h"
#include "base/mem.h"
#include "model/service.h"
#include "model/shard.h"
#include "model/topology.h"
#include "words/phrases.h"

#define MAX_REPLACED 4u /* members that one step removes */

/* Returns whether all actions of a step would have an effect. */
static bool would_work(const struct state *s, const struct step *step)
{
	enum effect effects[MAX_REPLACED + 1];
	bool works = true;

	lookahead_effects(s, step, effects);
	for (uint32_t i = 0; i < step->nactions; i++)
		works &= effects[i] == EFFECT_DONE;
	return works;
}

/* Adds a `remove` for each member that is down. Returns false if there are none, or too many. */
static bool remove_members_down(const struct state *s, const struct action *add, struct step *ret)
{
	const struct model *m = engine_model(state_engine(s));
	const struct service *sv = &m->services[add->service];
	bool one = add->shard != NO_SHARD;
	uint32_t first = one ? add->shard : sv->first_shard, n = one ? 1 : sv->nshards;

	for (uint32_t shard = first; shard < first + n; shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++) {
			domain_id d = shard_places(m, shard)[i];
			uint32_t k = 0;

			if (!(state_gone(s, d) & GONE_DOWN))
				continue;
			while (k < ret->nactions && ret->actions[k].place != d)
				k++;
			if (k < ret->nactions)
				continue;
			if (k == MAX_REPLACED)
				return false;
			ret->actions[ret->nactions++] = (struct action){
				.verb = VERB_REMOVE, .place = d, .other = add->other, .service = add->service,
				.shard = add->shard};
		}
	return ret->nactions;
}

/* ---- `heal` of a domain that has no mark ---- */

#define MAX_UNAFFECTED_NAMED 3u /* domains in a recommended action */

/* Returns whether one of two places contains a part of the other. NO_PLACE is everything. */
static bool places_overlap(const struct model *m, place_id a, place_id b)
{
	uint32_t na, nb;

	if (a == NO_PLACE)
		return true;
	const domain_id *of_a = place_domains(m, &a, &na), *of_b = place_domains(m, &b, &nb);
	ARRAY_EACH(d, of_a, na)
		if (place_covers(m, b, *d))
			return true;
	ARRAY_EACH(d, of_b, nb)
		if (place_covers(m, a, *d))
			return true;
	return false;
}

bool sb_add_other_heal(struct strbuf *sb, const struct state *s, place_id p)
{
	const struct model *m = engine_model(state_engine(s));
	struct action heals[MAX_UNAFFECTED_NAMED];
	struct step step = {.actions = heals};
	bool more = false;

	for (place_id other = 0; other < m->ndomains + m->nshared && !more; other++) {
		bool marked = state_mark(s, other) != MARK_NONE || state_slow_mark(s, other);

		if (!marked || other == p || !places_overlap(m, p, other))
			continue;
		more = step.nactions == MAX_UNAFFECTED_NAMED;
		if (!more)
			heals[step.nactions++] = action_on(VERB_HEAL, other, NO_PLACE);
	}
	if (!step.nactions)
		return false;
	sb_add(sb, more ? "name what was taken down, such as '" : "name what was taken down: '");
	sb_add_step(sb, m, &step);
	sb_addc(sb, '\'');
	return true;
}

/* Adds the action that ends a partition at `p`. Returns false if there is none. */
static bool add_join(struct strbuf *sb, const struct state *s, place_id p)
{
	const struct model *m = engine_model(state_engine(s));
	size_t n;
	const struct cut *cuts = state_cuts(s, &n);

	ARRAY_EACH(cut, cuts, n) {
		const struct action join = action_on(VERB_JOIN, cut->place, cut->other);

		if (!places_overlap(m, p, cut->place) &&
		    (cut->other == NO_PLACE || !places_overlap(m, p, cut->other)))
			continue;
		sb_add(sb, "'heal' doesn't end a network partition; use '");
		sb_add_action(sb, m, &join);
		sb_addc(sb, '\'');
		return true;
	}
	return false;
}

static void add_why_not_healed(struct strbuf *sb, const struct state *s, place_id p)
{
	if (p != NO_PLACE && sb_add_other_heal(sb, s, p))
		return;
	if (!add_join(sb, s, p))
		sb_add(sb, effect_why(p == NO_PLACE ? EFFECT_NOTHING_DOWN : EFFECT_NO_MARK));
}

/* Returns a killed or drained place that contains the domain, or NO_PLACE. */
static place_id find_down_around(const struct state *s, domain_id d)
{
	const struct model *m = engine_model(state_engine(s));

	for (place_id p = 0; p < m->ndomains + m->nshared; p++) {
		bool is_network = p >= m->ndomains && m->shared[p - m->ndomains].apart;

		if (p != d && !is_network && state_mark(s, p) != MARK_NONE && state_place_covers(s, p, d))
			return p;
	}
	return NO_PLACE;
}

bool sb_add_still_down(struct strbuf *sb, const struct state *s, const struct action *a)
{
	const struct model *m = engine_model(state_engine(s));

	if ((a->verb != VERB_HEAL && a->verb != VERB_REPLACE) || a->place >= m->ndomains)
		return false;
	const place_id around = find_down_around(s, a->place);

	if (around != NO_PLACE)
		sb_add_phrase(sb, m, "it stays down as long as {place %u} is", around);
	return around != NO_PLACE;
}

/* Adds the step that replaces a primary which still works, if that step has an effect. */
static void add_switchover(struct strbuf *sb, const struct state *s, const struct action *promote)
{
	const struct model *m = engine_model(state_engine(s));
	const struct service *sv = &m->services[promote->service];

	if (sv->nshards != 1 || !sv->sem.has_leader)
		return;
	const uint16_t leader = state_outcome(s, sv->first_shard)->leader;

	if (leader >= shard_size(m, sv->first_shard))
		return;
	const domain_id primary = shard_places(m, sv->first_shard)[leader];
	struct action actions[] = {action_on(VERB_DRAIN, primary, NO_PLACE), *promote};

	if (!would_work(s, &(struct step){actions, COUNT_OF(actions)}))
		return;
	sb_add(sb, "; for a switchover, write '");
	sb_add_action(sb, m, &actions[0]);
	sb_add_phrase(sb, m, " and promote {service %u}'", promote->service);
}

void sb_add_effect_why(struct strbuf *sb, const struct state *s, const struct action *a,
                       enum effect effect)
{
	struct action actions[MAX_REPLACED + 1];
	struct step step = {actions, 0};

	if (effect == EFFECT_NO_MARK && a->verb == VERB_REPLACE)
		sb_add(sb, "nothing runs on it; it only connects other domains");
	else if (effect == EFFECT_NO_MARK)
		add_why_not_healed(sb, s, a->place);
	else
		sb_add(sb, effect_why(effect));
	if (effect == EFFECT_NOT_NEEDED && a->verb == VERB_ACCEPT)
		add_switchover(sb, s, a);
	if (effect == EFFECT_NO_ROOM)
		sb_add_phrase(sb, engine_model(state_engine(s)),
		              "; name a domain that is up: 'restore {service %u} on DOMAIN'", a->service);
	if (a->verb != VERB_ADD || (effect != EFFECT_ABSENT && effect != EFFECT_UNHEALTHY &&
	                            effect != EFFECT_MINORITY) || !remove_members_down(s, a, &step))
		return;
	step.actions[step.nactions++] = *a;
	if (!would_work(s, &step))
		return;
	sb_add(sb, "; replace it in one step: '");
	sb_add_step(sb, engine_model(state_engine(s)), &step);
	sb_addc(sb, '\'');
}
