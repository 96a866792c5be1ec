/*
 * spread_rule - advice for a service that chooses the machines for its copies itself
 *
 * No copy can be moved by name, but a rule can tell the product to keep them further apart.
 */
#include "advice/adviser_p.h"

#include "analysis/spread.h"
#include "words/phrases.h"
#include "words/requirement_words.h"

typedef VEC(struct spread_requirement) spread_rules;

uint32_t count_used_domains(const struct adviser *adviser, uint32_t service, uint8_t level)
{
	const uint32_t class = analysis_class_of(adviser->analysis,
	                                         adviser->m->services[service].first_shard);

	return spread_fullest_domain(analysis_placement_class(adviser->analysis, class), level)
	    .distinct;
}

/* Returns whether a placement that meets one rule always meets the other. */
static bool implies(const struct spread_requirement *rule, const struct spread_requirement *other)
{
	return rule->kind == SPREAD_AT_MOST && other->kind == SPREAD_AT_MOST &&
	       other->level != LEVEL_SHARED && rule->level <= other->level &&
	       rule->count <= other->count;
}

/* Lists the new rule and the old ones that it leaves open. Returns false if it can't join them. */
static bool join_rules(const struct service *sv, struct spread_requirement new, spread_rules *ret)
{
	vec_push(ret, new);
	ARRAY_EACH(old, sv->spread, sv->nspread) {
		if (implies(old, &new))
			return false;
		if (implies(&new, old))
			continue;
		if (old->level == new.level)
			return false;
		vec_push(ret, *old);
	}
	return true;
}

static void add_rules(struct strbuf *sb, const struct model *m, const spread_rules *limits)
{
	if (limits->len == 1 && limits->at->count == 1) {
		sb_add_phrase(sb, m, "{level %u}", limits->at->level);
		return;
	}
	VEC_EACH(rule, limits) {
		sb_add(sb, rule == limits->at ? "{" : ", ");
		sb_add_spread_entry(sb, m, rule);
	}
	sb_addc(sb, '}');
}

static void note_product_setting(struct adviser *adviser, uint32_t service, uint8_t level,
                                 struct advice_draft *ret)
{
	const struct model *m = adviser->m;
	const char *condition = TEXT(&adviser->arena, sb_add_spread_condition, m, service, level);

	if (*condition)
		draft_add_how(ret, service, arena_printf(&adviser->arena, "make sure that %s", condition));
	else
		add_advice_note(
			&ret->notes, NOTE_IF,
			TEXT(&adviser->arena, sb_add_phrase, m,
		         "its product can be told to spread the copies over {kinds %u}", level));
}

bool draft_spread_rule_for_copies(struct adviser *adviser, uint32_t service, uint8_t level,
                                  uint32_t domains, uint32_t factor, struct advice_draft *ret)
{
	const struct service *sv = &adviser->m->services[service];
	const uint32_t all = sv->sem.copies.all * factor / sv->sem.copies.n;
	CLEANUP(vec_release) spread_rules limits = {0};
	struct setting_edit setting;

	if (domains < 2)
		return false;
	const uint32_t most = (all + domains - 1) / domains;
	const struct spread_requirement rule = {level, SPREAD_AT_MOST, .count = most};
	if (most >= factor || !join_rules(sv, rule, &limits))
		return false;
	const char *value = TEXT(&adviser->arena, add_rules, adviser->m, &limits);
	if (!setting_edit_of(service, service_spread_key(sv), value, NULL, &setting))
		return false;
	vec_push(&ret->settings, setting);
	note_product_setting(adviser, service, level, ret);
	return true;
}

bool draft_spread_rule(struct adviser *adviser, uint32_t service, uint8_t level, uint32_t domains,
                       struct advice_draft *ret)
{
	const uint32_t factor = adviser->m->services[service].sem.copies.n;

	return factor && draft_spread_rule_for_copies(adviser, service, level, domains, factor, ret);
}

const char *spread_rules_with_limit(struct adviser *adviser, uint32_t service, uint8_t level,
                                    uint32_t most)
{
	const struct service *sv = &adviser->m->services[service];
	CLEANUP(vec_release) spread_rules limits = {0};

	vec_push(&limits, (struct spread_requirement){level, SPREAD_AT_MOST, .count = most});
	ARRAY_EACH(old, sv->spread, sv->nspread)
		if (old->level != level)
			vec_push(&limits, *old);
	return TEXT(&adviser->arena, add_rules, adviser->m, &limits);
}
