/* uncovered - the harm in a simulated state, and the `survive` that would forbid it */
#include "analysis/survive/uncovered.h"

#include "analysis/unknowns/answer_basis.h"
#include "analysis/whatif/outcome_table.h"
#include "engine/harm.h"
#include "engine/sweep.h"
#include "model/names.h"
#include "model/service.h"
#include "model/topology.h"

struct miss_search {
	const struct model *m;
	struct sweep sweep;
	uint32_t service;
	enum target target;
	place_list places; /* whose failure misses the target, in the order of the steps */
	bool is_in_turn;   /* only if they fail one after the other */
	bool is_in_doubt;  /* it only misses the target under an unknown */
};

static bool meets_target(const struct state *s, uint32_t service, enum target target)
{
	const struct model *m = engine_model(state_engine(s));
	const struct service *sv = &m->services[service];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (!target_is_met(target, state_outcome(s, shard), service_accepted_loss(m, service)))
			return false;
	return true;
}

/* Returns the first target that a service has lost between two states, or TARGETS. */
static enum target find_lost_target(const struct state *before, const struct state *now,
                                    uint32_t service)
{
	enum target t = 0;

	while (t < TARGETS && (meets_target(now, service, t) || !meets_target(before, service, t)))
		t++;
	return t;
}

/* Returns whether a service has a harm now that no target stands for, such as a split brain. */
static bool has_other_harm(const struct state *before, const struct state *now, uint32_t service)
{
	const struct service *sv = &engine_model(state_engine(before))->services[service];
	struct summary was, is;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (shard_is_cut_off(now, shard) && !shard_is_cut_off(before, shard))
			return true;
	state_service_summary(before, service, &was);
	state_service_summary(now, service, &is);
	return is.flags & ~was.flags & (SHARD_SPLIT | SHARD_SOME_CLIENTS);
}

static bool has_doubtful_shard(const struct service *sv, const struct named_unknown *doubts)
{
	for (uint32_t i = 0; doubts->of_shard && i < sv->nshards; i++)
		if (doubts->of_shard[sv->first_shard + i])
			return true;
	return false;
}

/* ---- which failures cause it ---- */

static bool is_out(const struct state *s, place_id p)
{
	size_t ncuts;
	const struct cut *cuts = state_cuts(s, &ncuts);

	ARRAY_EACH(cut, cuts, ncuts)
		if (cut->place == p && cut->other == NO_PLACE)
			return true;
	return state_mark(s, p) != MARK_NONE;
}

/* Lists the places that the steps after `before` have taken out, in their order. */
static void list_failures(const struct state *before, const struct state *now, place_list *ret)
{
	for (size_t i = state_position(before); i < state_position(now); i++)
		ARRAY_EACH(a, state_step_at(now, i)->actions, state_step_at(now, i)->nactions) {
			if (a->place == NO_PLACE || a->place == ROOT || !is_out(now, a->place))
				continue;
			VEC_KEEP(listed, ret, *listed != a->place);
			vec_push(ret, a->place);
		}
}

static bool causes_harm(struct miss_search *c, const place_list *places)
{
	sweep_undo(&c->sweep);
	if (!places->len)
		return false;
	const uint32_t at_once = c->is_in_turn ? 1 : (uint32_t)places->len;

	sweep_fail(&c->sweep, places->at, at_once);
	for (size_t i = at_once; i < places->len; i++)
		state_step_on(c->sweep.state, VERB_KILL, &places->at[i], 1);
	return !meets_target(c->sweep.state, c->service, c->target);
}

/* Leaves out each place that isn't needed for the harm. */
static void drop_needless_places(struct miss_search *c)
{
	CLEANUP(vec_release) place_list others = {0};

	for (size_t i = c->places.len; i-- > 0;) {
		const place_id tried = c->places.at[i];

		vec_clear(&others);
		VEC_EACH(p, &c->places)
			if (*p != tried)
				vec_push(&others, *p);
		if (causes_harm(c, &others))
			VEC_KEEP(p, &c->places, *p != tried);
	}
}

/* Reduces c->places to a cause of the harm. Returns false if their failure isn't one. */
static bool find_cause(struct miss_search *c)
{
	if (c->is_in_doubt)
		return c->places.len;
	c->is_in_turn = !causes_harm(c, &c->places);
	if (c->is_in_turn && !causes_harm(c, &c->places))
		return false;
	drop_needless_places(c);
	return true;
}

/* ---- whether a requirement has them ---- */

/* Returns the place of a level whose failure includes that of `p`, or NO_PLACE. */
static place_id enclosing_place(const struct model *m, place_id p, unsigned level)
{
	if (place_level(m, p) == LEVEL_SHARED)
		return level == LEVEL_SHARED ? p : NO_PLACE;
	return domain_at_level(m, p, level);
}

typedef VEC(struct survive_term) survive_terms;

/*
 * Returns whether failures as in `terms` can include all places. It tries each for the first one.
 */
static bool can_include(const struct model *m, survive_terms *terms, const place_list *places)
{
	bool can = !places->len;

	for (size_t i = 0; !can && i < terms->len; i++) {
		struct survive_term *term = &terms->at[i];
		const place_id failed = enclosing_place(m, places->at[0], term->level);
		CLEANUP(vec_release) place_list rest = {0};

		if (!term->count || failed == NO_PLACE)
			continue;
		VEC_EACH(p, places)
			if (enclosing_place(m, *p, term->level) != failed)
				vec_push(&rest, *p);
		term->count--;
		can = can_include(m, terms, &rest);
		term->count++;
	}
	return can;
}

static bool has_failures(const struct miss_search *c, const struct survive_requirement *r)
{
	CLEANUP(vec_release) survive_terms terms = {0};

	if (c->is_in_turn && r->nsteps < 2)
		return false;
	ARRAY_EACH(step, r->steps, r->nsteps) {
		if (!c->is_in_turn) /* failures in turn don't stand for the same ones at once */
			vec_clear(&terms);
		ARRAY_EACH(term, step->terms, step->nterms)
			vec_push(&terms, *term);
		if (can_include(c->m, &terms, &c->places))
			return true;
	}
	return false;
}

static bool is_covered(const struct miss_search *c)
{
	const struct service *sv = &c->m->services[c->service];

	ARRAY_EACH(r, sv->survive, sv->nsurvive)
		if (r->targets[c->target] && has_failures(c, r))
			return true;
	return false;
}

/* ---- the requirement to add ---- */

static const char *name_of_level(const struct model *m, place_id p)
{
	return p < m->ndomains ? place_level_name(m, p) : "shared";
}

static void add_failures_in_turn(struct strbuf *sb, const struct miss_search *c)
{
	VEC_EACH(p, &c->places)
		sb_addf(sb, "%s%s", sb->len ? " then " : "", name_of_level(c->m, *p));
}

static void add_failures_at_once(struct strbuf *sb, const struct miss_search *c)
{
	for (unsigned level = 1; level <= LEVEL_SHARED; level++) {
		const char *name = NULL;
		unsigned n = 0;

		VEC_EACH(p, &c->places)
			if (place_level(c->m, *p) == level) {
				name = name_of_level(c->m, *p);
				n++;
			}
		if (!name)
			continue;
		sb_add(sb, sb->len ? " + " : "");
		if (n > 1)
			sb_addf(sb, "%u ", n);
		sb_add(sb, name);
	}
}

static void add_harm(struct miss_search *c, struct arena *arena, uncovered_harms *ret)
{
	struct uncovered_harm harm = {.service = c->service, .target = c->target};

	if (find_cause(c)) {
		harm.is_covered = is_covered(c);
		harm.survive = c->is_in_turn ? TEXT(arena, add_failures_in_turn, c) :
		                               TEXT(arena, add_failures_at_once, c);
	}
	vec_push(ret, harm);
}

void find_uncovered_harms(struct state *before, const struct state *now, struct arena *arena,
                          uncovered_harms *ret)
{
	const struct model *m = engine_model(state_engine(before));
	CLEANUP(answer_basis_release) struct answer_basis basis;

	answer_basis_find(now, BASIS_OF_ALL(BASIS_DOUBTS), &basis);
	for (uint32_t service = 0; service < model_count_own_services(m); service++) {
		struct miss_search c = {
			.m = m, .service = service, .target = find_lost_target(before, now, service)};
		const bool is_harmed = c.target != TARGETS || has_other_harm(before, now, service);

		c.is_in_doubt = !is_harmed && has_doubtful_shard(&m->services[service], &basis.doubts);
		if (!is_harmed && !c.is_in_doubt)
			continue;
		c.target = c.target == TARGETS ? TARGET_WRITES : c.target;
		list_failures(before, now, &c.places);
		c.sweep = sweep_begin(before);
		sweep_follow(&c.sweep, service);
		add_harm(&c, arena, ret);
		sweep_end(&c.sweep);
		vec_free(&c.places);
	}
}
