/* spread - checks how many replicas of a shard share a domain, FL1xx */
#include "analysis/spread.h"
#include "base/messages.h"
#include "base/prose.h"
#include "check/check_p.h"
#include "words/name_words.h"
#include "words/phrases.h"

/*
 * For a shard with fewer copies than machines: returns whether the system can spread them over the
 * machines as required. Shared domains are not considered when it places copies.
 */
static bool can_spread_copies(const struct placement_class *f,
                              const struct spread_requirement *requirement)
{
	uint32_t most = spread_allowed_copies(f, requirement);

	if (requirement->kind == SPREAD_AT_LEAST)
		return f->copies >= requirement->count &&
		       spread_fullest_domain(f, requirement->level).distinct >= requirement->count;
	return f->n - spread_excess(f, requirement->level, most) >= f->copies;
}

static bool is_about_copies(const struct placement_class *f,
                            const struct spread_requirement *requirement)
{
	return f->copies && requirement->level != LEVEL_SHARED;
}

/* Machines that are all in one of several domains can't have their copies spread evenly. */
static bool has_one_of_several_domains(const struct check *c, const struct placement_class *f,
                                       const struct spread_requirement *requirement)
{
	return requirement->kind == SPREAD_EVEN && f->copies > 1 &&
	       spread_fullest_domain(f, requirement->level).distinct == 1 &&
	       !spread_holds(f, c->sv, requirement);
}

static bool violates(const struct check *c, uint32_t class)
{
	const struct placement_class *fp = analysis_placement_class(c->a, class);
	const struct spread_requirement *requirement = c->context;

	if (!is_about_copies(fp, requirement))
		return !spread_holds(fp, c->sv, requirement);
	return !can_spread_copies(fp, requirement) || has_one_of_several_domains(c, fp, requirement);
}

static void describe_copies(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct placement_class *fp = class_of(c, shard);
	const struct spread_requirement *requirement = c->context;
	uint32_t domains = spread_fullest_domain(fp, requirement->level).distinct;

	sb_add_phrase(&ret->message, c->m,
	              "'{shard %u}' breaks anti-affinity: too few {kinds %u} for %u copies", shard,
	              requirement->level, fp->copies);
	identify(c, ret, ID_SPREAD_COPIES, shard, fp->copies);
	if (requirement->kind == SPREAD_AT_LEAST) {
		sb_addf(&ret->why, "its machines are in %u, and the rule requires copies in %u", domains,
		        requirement->count);
		identify(c, ret, ID_SPREAD_TOO_FEW_COPIES, requirement->count);
	} else if (has_one_of_several_domains(c, fp, requirement)) {
		sb_add(&ret->why, "its machines are in 1, and an even spread also uses those beside it");
	} else {
		sb_addf(&ret->why, "its machines are in %u, and the rule allows %u in each", domains,
		        spread_allowed_copies(fp, requirement));
		identify(c, ret, ID_SPREAD_TOO_MANY_COPIES, spread_allowed_copies(fp, requirement));
	}
	identify(c, ret, ID_SPREAD_MACHINES, requirement->level, domains);
	set_result(c, spread_item(c, requirement), REQUIREMENT_MISSED, "too few {kinds %u}",
	           requirement->level);
}

static void set_spread_fault(const struct check *c, const struct spread_requirement *requirement,
                             struct finding_text *w)
{
	w->requirement = "spread";
	if (requirement->level == LEVEL_SHARED || c->m->level_count[requirement->level] ||
	    !hint_levels(c, requirement->level, w))
		set_fault(c, w, AILMENT_LAYOUT, NULL)->level = requirement->level;
}

/* Appends the locations of the replicas that share this domain. */
static void add_replicas_there(const struct check *c, const struct placement_class *fp,
                               uint32_t shard, uint8_t level, uint16_t unit, struct strbuf *sb)
{
	place_id *places = arena_alloc(&c->diags->arena, fp->n * sizeof(*places));
	uint32_t n = 0, replicas_there = 0;

	for (uint16_t i = 0; i < fp->n; i++) {
		place_id p = shard_places(c->m, shard)[i];

		if (!spread_counts_replica(fp, i) || !spread_is_in_domain(fp, level, unit, i))
			continue;
		replicas_there++;
		uint32_t k = 0;
		while (k < n && places[k] != p)
			k++;
		places[k] = p;
		n += k == n;
	}
	sb_add(sb, n > 1               ? "these replicas are on " :
	           replicas_there == 2 ? "both are on " :
	                                 "all of them are on ");
	sb_add_places(sb, c->m, places, n);
}

static void describe_too_many(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct placement_class *fp = class_of(c, shard);
	const struct spread_requirement *requirement = c->context;
	struct domain_load t = spread_fullest_domain(fp, requirement->level);
	uint32_t most = spread_allowed(fp, c->sv, requirement);
	place_id *p = arena_alloc(&c->diags->arena, sizeof(*p));

	*p = requirement->level == LEVEL_SHARED ?
	                placement_class_shared_place(c->a, shard, t.at) :
	                domain_at_level(c->m, shard_places(c->m, shard)[t.at], requirement->level);
	ret->domains = p;
	ret->ndomains = 1;
	sb_add_plain_place(&ret->names, c->m, *p);
	sb_add_phrase(&ret->message, c->m, "'{shard %u}' breaks anti-affinity: %u %s in %s", shard,
	              t.most, members_of(c), sb_text(&ret->names));
	if (requirement->kind == SPREAD_AT_MOST && most == 1)
		sb_add_phrase(&ret->why, c->m, "the rule is 1 per {kind %u}", requirement->level);
	else
		sb_add_phrase(&ret->why, c->m, "%s allows %u per {kind %u}",
		              requirement->kind == SPREAD_EVEN ? "an even spread" : "the rule", most,
		              requirement->level);
	add_replicas_there(c, fp, shard, requirement->level, t.at, &ret->further_why);
	set_result(c, spread_item(c, requirement), REQUIREMENT_MISSED, "%u in %s", t.most, sb_text(&ret->names));
	identify(c, ret, ID_REPLICAS_IN, shard, t.most);
	identify_places(c, ret, p, 1);
	identify(c, ret, ", at most %u %s %s", most, prose_is_or_are(most),
	         requirement->kind == SPREAD_EVEN ? "even" : "allowed");
}

static void describe_too_few(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct spread_requirement *requirement = c->context;
	const struct placement_class *fp = class_of(c, shard);
	struct domain_load t = spread_fullest_domain(fp, requirement->level);

	sb_add_phrase(&ret->names, c->m, t.distinct == 1 ? "%u {kind %u}" : "%u {kinds %u}", t.distinct,
	              requirement->level);
	sb_add_phrase(&ret->message, c->m, "'{shard %u}' breaks anti-affinity: spans %s", shard,
	              sb_text(&ret->names));
	sb_addf(&ret->why, "the rule requires at least %u", requirement->count);
	set_result(c, spread_item(c, requirement), REQUIREMENT_MISSED, "spans %s",
	           sb_text(&ret->names));
	identify(c, ret, "'{shard %u}' is in %u %s%s", shard, t.distinct,
	         requirement->level == LEVEL_SHARED ? "shared domain" : "domain",
	         t.distinct == 1 ? "" : "s");
	if (requirement->level != LEVEL_SHARED)
		identify(c, ret, " of level {level %u}", requirement->level);
	identify(c, ret, ID_SPREAD_MINIMUM, requirement->count, prose_is_or_are(requirement->count));
}

static bool has_replica_above(const struct check *c, uint32_t class)
{
	const struct placement_class *fp = analysis_placement_class(c->a, class);
	const struct spread_requirement *requirement = c->context;

	for (uint16_t i = 0; requirement->level != LEVEL_SHARED && i < fp->n; i++)
		if (spread_counts_replica(fp, i) &&
		    placement_class_first_in_domain(fp, requirement->level, i) == IN_NO_DOMAIN)
			return true;
	return false;
}

/* Returns whether a replica above the rule's level has too many others in its domain. */
static bool may_be_too_close(const struct check *c, uint32_t class,
                             const struct spread_requirement *rule)
{
	const struct placement_class *f = analysis_placement_class(c->a, class);
	const domain_id *places = shard_places(c->m, f->first_shard);

	if (rule->level == LEVEL_SHARED || rule->kind == SPREAD_AT_LEAST)
		return false;
	for (uint16_t i = 0; i < f->n; i++) {
		uint32_t inside = 0;

		if (!spread_counts_replica(f, i) || c->m->domains[places[i]].level >= rule->level)
			continue;
		for (uint16_t k = 0; k < f->n; k++)
			inside += spread_counts_replica(f, k) && domain_contains(c->m, places[i], places[k]);
		if (inside > spread_allowed(f, c->sv, rule))
			return true;
	}
	return false;
}

static void describe_above(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct placement_class *fp = class_of(c, shard);
	const struct spread_requirement *requirement = c->context;
	uint16_t i = 0;

	while (placement_class_first_in_domain(fp, requirement->level, i) != IN_NO_DOMAIN ||
	       !spread_counts_replica(fp, i))
		i++;
	place_id p = shard_places(c->m, shard)[i];
	sb_add_phrase(&ret->message, c->m,
	              "anti-affinity ignores the replica of '{shard %u}' on {domain %u}", shard, p);
	sb_add_phrase(&ret->why, c->m, "the file doesn't say on which {kind %u} it is",
	              requirement->level);
	sb_add_phrase(&ret->hint, c->m, "place it on a specific {kind %u}", requirement->level);
	share_note(ret, p);
	identify(c, ret, ID_REPLICA_ON, shard);
	identify_places(c, ret, &p, 1);
	identify(c, ret, ID_SPREAD_ABOVE_LEVEL, requirement->level);
}

void describe_broken_spread(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct spread_requirement *requirement = c->context;

	set_spread_fault(c, requirement, ret);
	if (is_about_copies(class_of(c, shard), requirement))
		describe_copies(c, shard, ret);
	else if (requirement->kind == SPREAD_AT_LEAST)
		describe_too_few(c, shard, ret);
	else
		describe_too_many(c, shard, ret);
}

/* ---- extents ---- */

static int64_t count_excess(const struct check *c, const struct placement_class *f,
                            const struct spread_requirement *rule, uint8_t level)
{
	if (!is_about_copies(f, rule))
		return spread_excess(f, level, spread_allowed(f, c->sv, rule));
	const int64_t room = f->n - spread_excess(f, level, spread_allowed_copies(f, rule));

	return f->copies - room;
}

static void measure_level(const struct check *c, const struct placement_class *f, uint8_t level,
                          struct extent *ret)
{
	const struct spread_requirement *rule = c->context;
	const struct domain_load load = spread_fullest_domain(f, level);
	const char *where = level_label(c->m, level);
	struct arena *a = &c->diags->arena;

	if (rule->kind == SPREAD_AT_LEAST) {
		const int64_t used = is_about_copies(f, rule) ? MIN(load.distinct, f->copies) :
		                                                load.distinct;

		extent_raise(ret, a,
		             (struct measure){MEASURE_LACKING_DOMAINS, where, rule->count - used, NULL});
		return;
	}
	const int64_t excess = count_excess(c, f, rule, level);

	extent_raise(ret, a, (struct measure){MEASURE_EXCESS, where, excess, NULL});
	if (excess > 0 && !is_about_copies(f, rule))
		extent_raise(ret, a, (struct measure){MEASURE_FULLEST, where, load.most, NULL});
}

/* Replicas that share a zone are worse off if they also share a node. */
static const struct extent *measure_spread(const struct check *c, uint32_t shard,
                                           const struct finding_text *w)
{
	const struct spread_requirement *rule = c->context;
	struct extent *extent = extent_new(&c->diags->arena);

	(void)w;
	measure_level(c, class_of(c, shard), rule->level, extent);
	for (unsigned level = rule->level + 1u; level <= c->m->nlevels; level++)
		measure_level(c, class_of(c, shard), (uint8_t)level, extent);
	return extent;
}

/* ---- all rules ---- */

static bool is_met_by_class(const struct check *c, uint32_t class,
                            const struct spread_requirement *requirement)
{
	struct check of = *c;

	of.context = requirement;
	return !violates(&of, class) && !has_replica_above(&of, class);
}

static bool is_met_by_all(const struct check *c, const struct spread_requirement *requirement)
{
	for (uint32_t i = c->first; i < c->end; i++)
		if (!is_met_by_class(c, i, requirement))
			return false;
	return true;
}

static bool is_broken_by_any(const struct check *c, const struct spread_requirement *requirement)
{
	struct check of = *c;

	of.context = requirement;
	for (uint32_t i = c->first; i < c->end; i++)
		if (violates(&of, i))
			return true;
	return false;
}

static void report_replicas_above(const struct check *c, const struct spread_requirement *rule)
{
	bool is_open = false;

	for (uint32_t i = c->first; i < c->end && !is_open; i++)
		is_open = may_be_too_close(c, i, rule);
	if (is_open)
		set_result(c, spread_item(c, rule), REQUIREMENT_UNCERTAIN, "unknown {kind %u}", rule->level);
	report_finding(c, &(struct finding){"FL409", rule->pos, has_replica_above,
	                                    .describe = describe_above, .context = rule,
	                                    .is_undecided = is_open});
}

/* Gives a rule that is met a reason, if that is only because a learner doesn't count. */
static void note_exempt_learner(const struct check *c, const struct spread_requirement *rule)
{
	if (!c->results || c->sv->implied || rule->kind == SPREAD_AT_LEAST)
		return;
	struct requirement_result *r = requirement_result_of(c->results, c->service,
	                                                     spread_item(c, rule));

	for (uint32_t i = c->first; i < c->end && !r->reason; i++) {
		const struct placement_class *f = analysis_placement_class(c->a, i);
		const uint16_t learner = spread_exempt_learner(f, c->sv, rule);

		if (learner < f->n)
			r->reason = TEXT(&c->results->arena, sb_add_phrase, c->m,
			                 "met without the learner on {place %u}",
			                 shard_places(c->m, f->first_shard)[learner]);
	}
}

void evaluate_spread(const struct check *c)
{
	static const char *const codes[] = {
		[SPREAD_AT_MOST] = "FL101", [SPREAD_EVEN] = "FL102", [SPREAD_AT_LEAST] = "FL103",
	};

	ARRAY_EACH(requirement, c->sv->spread, c->sv->nspread) {
		report_finding(c, &(struct finding){codes[requirement->kind], requirement->pos, violates,
		                                    .describe = describe_broken_spread,
		                                    .measure = measure_spread, .context = requirement});
		if (spread_is_untested(c, requirement)) /* reported as FL205 */
			continue;
		report_replicas_above(c, requirement);
		if (report_vague_spread(c, requirement, is_met_by_class))
			continue;
		if (is_met_by_all(c, requirement)) {
			report_unproven_spread(c, requirement);
			note_exempt_learner(c, requirement);
		} else if (!is_broken_by_any(c, requirement)) {
			report_idle_count(c, requirement);
		}
	}
}
