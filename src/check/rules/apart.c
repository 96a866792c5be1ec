/* apart - checks that no domain holds replicas of two services, FL104 */
#include "analysis/apart.h"
#include "base/bisect.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "model/names.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/requirement_words.h"
#include "words/unknown_words.h"

#define MAX_NAMED 3 /* domains in a list */

static const char *rule_as_written(const struct check *c, const struct apart_requirement *rule)
{
	return TEXT(&c->diags->arena, sb_add_apart_rule, c->m, rule);
}

/* ---- replicas that share a domain ---- */

static bool shares_domain(const struct check *c, uint32_t shard)
{
	return apart_of_shard(c->apart, c->context, shard) == TOGETHER;
}

/* Sorts the places, removes duplicates, and returns their names. */
static const char *name_each_once(const struct check *c, place_list *places)
{
	vec_sort(places, bisect_compare);
	VEC_KEEP(place, places, place == places->at || place[-1] != *place);
	return TEXT(&c->diags->arena, sb_add_list_of, c->m, places->at, places->len, MAX_NAMED,
	            sb_add_plain_place);
}

/* Replicas that share a zone are worse off if they also share a node. */
static const struct extent *measure_apart(const struct check *c, uint32_t shard)
{
	struct apart_requirement rule = *(const struct apart_requirement *)c->context;
	const char *other = str_text(c->m->strings, c->m->services[rule.other].name);
	struct arena *a = &c->diags->arena;
	struct extent *extent = extent_new(a);

	do {
		const char *level = level_label(c->m, rule.level);
		struct measure together = {MEASURE_TOGETHER, arena_printf(a, "%s with %s", level, other), 0,
		                           NULL};

		for (uint32_t i = 0; i < shard_size(c->m, shard); i++)
			together.value += apart_of_replica(c->apart, &rule, shard, i).closeness == TOGETHER;
		extent_raise(extent, a, together);
	} while (rule.level++ < c->m->nlevels);
	return extent;
}

void describe_broken_apart(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct apart_requirement *rule = c->context;
	CLEANUP(vec_release) place_list common = {0}, own = {0}, others = {0};

	for (uint32_t i = 0; i < shard_size(c->m, shard); i++) {
		const struct nearest_replica nearest = apart_of_replica(c->apart, rule, shard, i);

		if (nearest.closeness != TOGETHER)
			continue;
		vec_push(&common, nearest.common);
		vec_push(&own, shard_places(c->m, shard)[i]);
		vec_push(&others, nearest.at);
	}
	const char *domains = name_each_once(c, &common);

	ret->requirement = rule_as_written(c, rule);
	ret->domains = ARENA_COPY(&c->diags->arena, &common);
	ret->ndomains = (uint32_t)common.len;
	sb_add_phrase(&ret->message, c->m,
	              "'{shard %u}' breaks anti-affinity: shares %s with '{service %u}'", shard,
	              domains, rule->other);
	sb_add_phrase(&ret->why, c->m, "no {kind %u} may hold replicas of both", rule->level);
	sb_add_phrase(&ret->further_why, c->m, "{shard %u} is on %s, and {service %u} on %s", shard,
	              name_each_once(c, &own), rule->other, name_each_once(c, &others));
	set_result(c, apart_item(c, rule), REQUIREMENT_MISSED, "both in %s", domains);
	identify(c, ret, ID_NOT_APART, shard, rule->other, rule->level);
	if (c->detail == CHECK_MEASURED)
		ret->extent = measure_apart(c, shard);
	struct fault *fault = set_fault(c, ret, AILMENT_LAYOUT, NULL);

	fault->level = rule->level;
	fault->apart = *rule;
}

/* ---- replicas that may share one ---- */

static bool may_share_domain(const struct check *c, uint32_t shard)
{
	return apart_of_shard(c->apart, c->context, shard) == MAYBE_TOGETHER;
}

static void explain_unknown_place(const struct check *c, uint32_t service, domain_id at,
                                  uint8_t level, struct finding_text *ret)
{
	const bool is_wide = level == LEVEL_SHARED ? domain_has_children(c->m, at) :
	                                             c->m->domains[at].level < level;

	if (is_wide) {
		sb_add_phrase(&ret->why, c->m, "the file doesn't say where {service %u} runs in {place %u}",
		              service, at);
		sb_add_phrase(&ret->hint, c->m, "place {service %u} on a specific {kind %u}", service,
		              level == LEVEL_SHARED ? model_lowest_level(c->m) : level);
		return;
	}
	sb_add_phrase(&ret->why, c->m, "{service %u} runs on {place %u}, whose {kind %u} is unknown",
	              service, at, level);
	sb_add_phrase(&ret->hint, c->m, "add the location of {place %u} to the file", at);
}

/* Returns the unknown if two replicas may be together only because of alike names, or NULL. */
static const struct unknown *find_alike_names(const struct model *m,
                                              const struct nearest_replica *nearest)
{
	const domain_id at = nearest->is_own_unknown ? nearest->own : nearest->at;

	UNKNOWNS_EACH(u, m, NO_SERVICE) {
		if (!unknown_location(u)->has_alike_names || !unknown_is_open(u))
			continue;
		ARRAY_EACH(d, u->machines, u->nmachines)
			if (domain_contains(m, *d, at) && unknown_can_be_in(m, u, *d, nearest->common))
				return u;
	}
	return NULL;
}

void describe_uncertain_apart(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct apart_requirement *rule = c->context;
	struct nearest_replica nearest = {.closeness = APART};

	for (uint32_t i = 0; nearest.closeness == APART; i++)
		nearest = apart_of_replica(c->apart, rule, shard, i);
	ret->requirement = rule_as_written(c, rule);
	sb_add_phrase(&ret->message, c->m,
	              "can't tell whether '{shard %u}' meets its anti-affinity to '{service %u}'",
	              shard, rule->other);
	const struct unknown *alike = find_alike_names(c->m, &nearest);

	if (alike) {
		sb_add_unknown(&ret->why, c->m, alike);
		add_hint_to_settle(&ret->hint, c->m, alike);
	} else if (nearest.is_own_unknown) {
		explain_unknown_place(c, c->service, nearest.own, rule->level, ret);
	} else {
		explain_unknown_place(c, rule->other, nearest.at, rule->level, ret);
	}
	set_result(c, apart_item(c, rule), REQUIREMENT_UNCERTAIN, "unknown {kind %u}", rule->level);
	identify(c, ret, ID_MAYBE_NOT_APART, shard, rule->other, rule->level);
}

/* ---- a rule that tests nothing ---- */

static void report_idle_apart_rule(const struct check *c, const struct apart_requirement *rule)
{
	CLEANUP(finding_text_release)
	struct finding_text w = {.is_doubt = c->sv->outside || c->m->services[rule->other].outside};

	if (w.is_doubt)
		sb_add_phrase(&w.why, c->m, "{service %u} is external, and in none of your domains",
		              c->sv->outside ? c->service : rule->other);
	else if (!apart_is_at_level(c->apart, c->service, rule->level) &&
	         !apart_is_at_level(c->apart, rule->other, rule->level))
		sb_add_phrase(&w.why, c->m, "neither it nor {service %u} is in any {kind %u}", rule->other,
		              rule->level);
	else
		return;
	w.requirement = rule_as_written(c, rule);
	if (w.is_doubt)
		set_result(c, apart_item(c, rule), REQUIREMENT_UNCERTAIN, "it tests nothing");
	sb_add(&w.hint, "remove the rule");
	report_idle_rule(c, rule->level, rule->pos, &w);
}

void evaluate_apart(const struct check *c)
{
	ARRAY_EACH(rule, c->sv->apart, c->sv->napart) {
		if (level_is_empty(c->m, rule->level)) /* reported as FL205 */
			continue;
		if (apart_of_service(c->apart, rule, c->service) == APART) {
			report_idle_apart_rule(c, rule);
			continue;
		}
		report_finding(c, &(struct finding){"FL104", rule->pos, .concerns_shard = shares_domain,
		                                    .describe = describe_broken_apart, .context = rule});
		report_finding(c, &(struct finding){"FL422", rule->pos, .concerns_shard = may_share_domain,
		                                    .describe = describe_uncertain_apart, .context = rule,
		                                    .is_undecided = true});
	}
}
