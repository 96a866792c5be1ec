/*
 * untested - checks for requirements that no failure tests, or that test the wrong domains, FL205
 */
#include "analysis/spread.h"
#include "analysis/survive/survive.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "model/guessed_levels.h"
#include "words/name_words.h"
#include "words/phrases.h"

/* ---- levels ---- */

uint8_t deepest_replica_level(const struct check *c)
{
	uint8_t deepest = 0;

	for (uint32_t i = c->m->first_replica[c->sv->first_shard];
	     i < c->m->first_replica[c->sv->first_shard + c->sv->nshards]; i++) {
		uint8_t level = c->m->domains[c->m->replicas[i]].level;

		deepest = level > deepest ? level : deepest;
	}
	return deepest;
}

/* Appends the name of a domain at this level, from the deepest branch. */
static void sb_add_example_domain(struct strbuf *sb, const struct model *m, uint8_t level)
{
	domain_id path[MAX_LEVELS + 1];

	if (level <= levels_deepest_path(m, path))
		sb_add_place(sb, m, path[level]);
}

bool hint_levels(const struct check *c, uint8_t wanted, struct finding_text *w)
{
	struct strbuf *hint = &w->hint, *why = &w->further_why;
	const struct model *m = c->m;
	domain_id path[MAX_LEVELS + 1];
	uint8_t fitting[MAX_LEVELS];
	uint32_t depth = levels_deepest_path(m, path);

	if (depth == m->nlevels || (!m->default_levels && !c->right_levels[wanted]))
		return false;
	uint32_t n = levels_that_fit(m, true, wanted, deepest_replica_level(c), fitting);
	sb_add(why, m->default_levels ? "'levels' is not set, so " : "by 'levels', ");
	for (uint32_t level = 1; level <= depth; level++) {
		if (level > 1)
			sb_add(why, level == depth ? " and " : ", ");
		sb_add_phrase(why, m, level == 1 ? "{place %u} is at level {level %u}" :
		              "{place %u} at {level %u}", path[level], level);
	}
	if (!n) {
		sb_add(hint, m->default_levels ?
		                 "add 'levels' with a name for each level, and require only those" :
		                 "name only the topology's levels");
		return true;
	}
	sb_add(hint, m->default_levels ? "add 'levels: [" : "change it to 'levels: [");
	for (uint32_t i = 0; i < n; i++)
		sb_addf(hint, "%s%s", i ? ", " : "", level_label(m, fitting[i]));
	sb_add(hint, "]'");
	return true;
}

/* ---- finding untested requirements ---- */

struct untested {
	uint8_t level;       /* a level or LEVEL_SHARED; 0 if there is no such requirement */
	const char *survive; /* text of the failure; NULL for anti-affinity */
	struct src_pos pos;
};

/* A provider promises that a service on a region or a zone doesn't stop with a part of that. */
static bool is_left_to_provider(const struct check *c, uint8_t level)
{
	return c->sv->regional && !c->sv->outside && level != LEVEL_SHARED &&
	       level > deepest_replica_level(c) && c->m->level_count[level];
}

/* Returns whether the file has shared domains, and neither the service nor its needs are in one. */
static bool is_outside_shared_domains(const struct check *c, struct survive_term term)
{
	return term.level == LEVEL_SHARED && !c->sv->outside && c->m->nshared &&
	       !c->m->shared->is_external && !failure_reaches(c->a, c->service, term);
}

static bool has_redundant_supply(const struct check *c)
{
	const uint32_t *first = &c->m->first_replica[c->sv->first_shard];

	for (place_id p = c->m->ndomains; p < c->m->ndomains + c->m->nshared; p++)
		for (uint32_t i = *first; place_partner(c->m, p) && i < first[c->sv->nshards]; i++)
			if (place_supplies(c->m, p, c->m->replicas[i]))
				return true;
	return false;
}

/* Returns the first level of a failure that affects no replica of the service, or 0. */
static uint8_t unreached_level(const struct check *c, const struct survive_requirement *requirement)
{
	SURVIVE_TERMS_EACH(term, requirement)
		if (!failure_reaches(c->a, c->service, *term) && !is_left_to_provider(c, term->level) &&
		    !is_outside_shared_domains(c, *term))
			return term->level;
	return 0;
}

/* Returns the level where the domains of this level really are, or 0 if it has the right ones. */
static uint8_t right_level(const struct check *c, uint8_t level)
{
	return level == LEVEL_SHARED ? 0 : c->right_levels[level];
}

/* Returns the first level of a failure that contains the wrong domains, or 0. */
static uint8_t misread_level(const struct check *c, const struct survive_requirement *requirement)
{
	SURVIVE_TERMS_EACH(term, requirement)
		if (right_level(c, term->level))
			return term->level;
	return 0;
}

/* Returns whether another requirement covers this one: as many failures at a wider level. */
static bool is_included(const struct check *c, const struct survive_requirement *requirement)
{
	ARRAY_EACH(wide, c->sv->survive, c->sv->nsurvive) {
		const struct survive_term *term = &wide->steps[0].terms[0];
		bool included = requirement->nsteps == 1 && wide->nsteps == 1 &&
		                wide->steps[0].nterms == 1 && !unreached_level(c, wide) &&
		                !misread_level(c, wide);
		uint64_t failures = 0;

		ARRAY_EACH(narrow, requirement->steps[0].terms, requirement->steps[0].nterms) {
			included &= term->level <= narrow->level && narrow->level != LEVEL_SHARED;
			failures += narrow->count;
		}
		included &= term->count >= failures;
		for (enum target t = 0; t < TARGETS; t++)
			included &= wide->targets[t] || !requirement->targets[t];
		if (included)
			return true;
	}
	return false;
}

bool spread_is_untested(const struct check *c, const struct spread_requirement *requirement)
{
	for (uint32_t i = c->first; i < c->end; i++)
		if (spread_fullest_domain(analysis_placement_class(c->a, i), requirement->level).most)
			return false;
	if (requirement->level == LEVEL_SHARED && has_redundant_supply(c))
		return false;
	return requirement->kind != SPREAD_AT_LEAST; /* that requirement fails instead */
}

static bool is_included_in_spread(const struct check *c,
                                  const struct spread_requirement *requirement)
{
	ARRAY_EACH(wide, c->sv->spread, c->sv->nspread)
		if (requirement->kind == SPREAD_AT_MOST && wide->kind == SPREAD_AT_MOST &&
		    wide->level < requirement->level && requirement->level != LEVEL_SHARED &&
		    wide->count <= requirement->count && !spread_is_untested(c, wide))
			return true;
	return false;
}

bool level_is_empty(const struct model *m, uint8_t level)
{
	return level == LEVEL_SHARED ? !m->nshared : !m->level_count[level];
}

/* Returns the level at which a requirement tests nothing or other domains, or 0. */
static uint8_t untested_survive_level(const struct check *c,
                                      const struct survive_requirement *requirement)
{
	const uint8_t unreached = unreached_level(c, requirement);
	const uint8_t level = unreached ? unreached : misread_level(c, requirement);

	return level && (level_is_empty(c->m, level) || !is_included(c, requirement)) ? level : 0;
}

static bool is_untested_spread(const struct check *c, const struct spread_requirement *requirement)
{
	return (spread_is_untested(c, requirement) || right_level(c, requirement->level)) &&
	       (level_is_empty(c->m, requirement->level) || !is_included_in_spread(c, requirement));
}

static bool is_untested_apart(const struct check *c, const struct apart_requirement *requirement)
{
	return level_is_empty(c->m, requirement->level) || right_level(c, requirement->level);
}

/* Finds the first requirement at a level not yet covered that tests nothing, or other domains. */
static struct untested find_untested(const struct check *c, const struct level_set *covered)
{
	ARRAY_EACH(requirement, c->sv->survive, c->sv->nsurvive) {
		const uint8_t level = untested_survive_level(c, requirement);

		if (level && !covered->has[level_index(level)])
			return (struct untested){level, requirement->text, requirement->pos};
	}
	ARRAY_EACH(requirement, c->sv->load_requirements, c->sv->nload_requirements)
		if (!covered->has[level_index(requirement->level)] &&
		    level_is_empty(c->m, requirement->level))
			return (struct untested){requirement->level, "load", requirement->pos};
	ARRAY_EACH(requirement, c->sv->spread, c->sv->nspread)
		if (!covered->has[level_index(requirement->level)] && is_untested_spread(c, requirement))
			return (struct untested){requirement->level, NULL, requirement->pos};
	ARRAY_EACH(requirement, c->sv->apart, c->sv->napart)
		if (!covered->has[level_index(requirement->level)] && is_untested_apart(c, requirement))
			return (struct untested){requirement->level, NULL, requirement->pos};
	return (struct untested){0};
}

/* ---- reporting ---- */

static void explain_untested(const struct check *c, uint8_t level, struct strbuf *why)
{
	const bool empty = level_is_empty(c->m, level);

	if (right_level(c, level)) {
		CLEANUP(sb_release) struct strbuf meant = {0}, found = {0};

		sb_add_example_domain(&meant, c->m, right_level(c, level));
		sb_add_example_domain(&found, c->m, level);
		sb_add_phrase(why, c->m, "%s is at level {level %u}, and level {level %u} has %s",
		              sb_text(&meant), right_level(c, level), level, sb_text(&found));
	} else if (c->sv->outside && !empty) {
		sb_add(why, "it is external, and fails with none of your domains");
	} else if (level == LEVEL_SHARED) {
		sb_add(why, empty ? "the file has no shared domains" :
		                    "no shared domain contains any of its replicas");
	} else {
		sb_add_phrase(why, c->m, empty ? "the topology has no domain at level {level %u}" :
		              "none of its replicas is at level {level %u}", level);
	}
}

static void hint_untested(const struct check *c, uint8_t level, struct finding_text *w)
{
	if (level == LEVEL_SHARED && !c->sv->outside) {
		sb_add(&w->hint, "list what its replicas share, such as a power feed, under 'shared'");
		sb_add(&w->alternative, "remove the requirement");
		return;
	}
	if (level != LEVEL_SHARED && (right_level(c, level) || level_is_empty(c->m, level)) &&
	    hint_levels(c, level, w))
		return;
	if (c->sv->outside) {
		sb_add(&w->hint, "remove the requirement");
		return;
	}
	sb_add_phrase(&w->hint, c->m, "place its replicas on domains at level {level %u}", level);
	if (deepest_replica_level(c)) /* the root has no level */
		sb_add_phrase(&w->alternative, c->m, "require a level that they are at, such as {level %u}",
		              deepest_replica_level(c));
}

static void report_untested(const struct check *c, const struct untested *u)
{
	CLEANUP(finding_text_release) struct finding_text w = {.requirement = u->survive};

	if (u->survive)
		sb_add_phrase(&w.message, c->m, "'{name %u}' is not tested against '{text %s}'", c->sv->name,
		              u->survive);
	else
		sb_add_phrase(&w.message, c->m,
		              "'{name %u}' is not tested for anti-affinity at level {level %u}",
		              c->sv->name, u->level);
	explain_untested(c, u->level, &w.why);
	hint_untested(c, u->level, &w);
	identify(c, &w, ID_NOTHING_TO_TEST, u->level);
	report_text(c, "FL205", u->pos, NULL, &w);
}

/* A level is reported only once, but each requirement that tests nothing is uncertain. */
static void suspect_untested(const struct check *c)
{
	static const char reason[] = "nothing to test";
	uint32_t untested = 0;

	ARRAY_EACH(requirement, c->sv->survive, c->sv->nsurvive) {
		if (!untested_survive_level(c, requirement))
			continue;
		set_result(c, survive_item(c, requirement), REQUIREMENT_UNCERTAIN, reason);
		untested++;
	}
	if (untested && untested == c->sv->nsurvive) /* 'rpo' and 'rto' apply to these failures */
		suspect_survival(c, reason);
	ARRAY_EACH(requirement, c->sv->load_requirements,
	           c->sv->load_requirements_pos.line ? c->sv->nload_requirements : 0)
		if (level_is_empty(c->m, requirement->level) || !c->m->knows_load)
			set_result(c, load_item(c, requirement), REQUIREMENT_UNCERTAIN, "%s",
			           c->m->knows_load ? reason : "no machine has a 'load'");
	ARRAY_EACH(requirement, c->sv->spread, c->sv->nspread)
		if (is_untested_spread(c, requirement))
			set_result(c, spread_item(c, requirement), REQUIREMENT_UNCERTAIN, reason);
	ARRAY_EACH(requirement, c->sv->apart, c->sv->napart)
		if (is_untested_apart(c, requirement))
			set_result(c, apart_item(c, requirement), REQUIREMENT_UNCERTAIN, reason);
}

/*
 * Marks the levels that a finding covers. Without 'levels' in the file, these are all levels that
 * the topology doesn't have.
 */
static void mark_covered(const struct model *m, uint8_t level, struct level_set *ret)
{
	ret->has[level_index(level)] = true;
	for (uint8_t other = 1; other <= m->nlevels; other++)
		if (m->default_levels && level != LEVEL_SHARED && level_is_empty(m, level) &&
		    level_is_empty(m, other))
			ret->has[other] = true;
}

static const struct survive_requirement *find_trivial_shared(const struct check *c)
{
	ARRAY_EACH(requirement, c->sv->survive, c->sv->nsurvive)
		SURVIVE_TERMS_EACH(term, requirement)
			if (is_outside_shared_domains(c, *term))
				return requirement;
	return NULL;
}

/* Notes that a service survives `shared` only because it is in no shared domain. */
static void note_outside_shared(const struct check *c)
{
	const struct survive_requirement *requirement = find_trivial_shared(c);
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

	if (!requirement)
		return;
	sb_add_phrase(&w.message, c->m, "no shared domain lists a replica of '{name %u}'", c->sv->name);
	sb_add(&w.hint, "if it does depend on a feed or a switch, add it to the members");
	share_note(&w, 0);
	identify(c, &w, ID_OUTSIDE_SHARED, c->sv->name);
	report_text(c, "FL448", requirement->pos, NULL, &w);
}

/*
 * A level without domains, or with the wrong ones, is reported once for the file. If only the
 * replicas of a service are above a level, it is reported for that service.
 */
void evaluate_untested(const struct check *c)
{
	struct level_set covered_by_file = {{false}};
	struct check of = *c;

	for (uint32_t s = 0; s < c->m->nservices; s++) {
		struct level_set covered = covered_by_file;
		struct untested u;

		select_service(&of, s);
		if (of.sv->implied)
			continue;
		if (c->results)
			suspect_untested(&of);
		note_outside_shared(&of);
		while ((u = find_untested(&of, &covered)).level) {
			mark_covered(c->m, u.level, &covered);
			if (level_is_empty(c->m, u.level) || right_level(c, u.level))
				mark_covered(c->m, u.level, &covered_by_file);
			report_untested(&of, &u);
		}
	}
}
