/* requirement_words - the requirements of a service in words. */
#include "words/requirement_words.h"

#include "model/offers.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/state_words.h"
#include "model/objectives.h"

/* ---- numbering of requirements ---- */

enum sort_of_requirement { SPREAD, APART_FROM, SURVIVE, RPO, RTO };

static enum sort_of_requirement kind_of(const struct service *sv, uint32_t item, uint32_t *ret_at)
{
	*ret_at = item;
	if (item < sv->nspread)
		return SPREAD;
	*ret_at = item - sv->nspread;
	if (*ret_at < sv->napart)
		return APART_FROM;
	*ret_at -= sv->napart;
	if (*ret_at < sv->nsurvive)
		return SURVIVE;
	return *ret_at == sv->nsurvive && sv->rpo.set ? RPO : RTO;
}

struct src_pos requirement_pos(const struct model *m, struct service_requirement r)
{
	const struct service *sv = &m->services[r.service];
	uint32_t at;

	switch (kind_of(sv, r.item, &at)) {
	case SPREAD: return sv->spread[at].pos;
	case APART_FROM:
		return sv->apart[at].pos;
	case SURVIVE: return sv->survive[at].pos;
	case RPO: return sv->rpo.pos;
	default: return sv->rto.pos;
	}
}

static bool is_same_position(struct src_pos a, struct src_pos b)
{
	return a.file == b.file && a.line == b.line && a.col == b.col;
}

/* A mapping for `rpo` or `rto` has a position for each entry. */
static bool is_set_at(const struct model *m, struct service_requirement r, struct src_pos pos)
{
	const struct service *sv = &m->services[r.service];
	uint32_t at;
	const enum sort_of_requirement kind = kind_of(sv, r.item, &at);

	ARRAY_EACH(failure, sv->survive, sv->nsurvive)
		if (kind >= RPO && is_same_position(failure_limit(failure, kind == RPO)->pos, pos))
			return true;
	return is_same_position(requirement_pos(m, r), pos);
}

bool requirement_at(const struct model *m, uint32_t service, struct src_pos pos,
                    struct service_requirement *ret)
{
	for (uint32_t i = 0; i < requirements_of(m, service); i++) {
		if (!is_set_at(m, (struct service_requirement){service, i}, pos))
			continue;
		*ret = (struct service_requirement){service, i};
		return true;
	}
	return false;
}

/* ---- text ---- */

/* Adds "any one AZ", or "any 2 racks and any one node". Returns whether it is a single domain. */
static bool add_step(struct strbuf *sb, const struct model *m, const struct survive_step *step)
{
	for (uint32_t i = 0; i < step->nterms; i++) {
		sb_add(sb, !i ? "" : i == step->nterms - 1 ? " and " : ", ");
		sb_add(sb, "any ");
		if (step->terms[i].count == 1)
			sb_add(sb, "one ");
		else
			sb_addf(sb, "%u ", step->terms[i].count);
		sb_add_level_word(sb, m, step->terms[i].level, step->terms[i].count > 1);
	}
	return step->nterms == 1 && step->terms[0].count == 1;
}

static void add_failures(struct strbuf *sb, const struct model *m,
                         const struct survive_requirement *requirement, bool verb, place_id shown)
{
	bool one = requirement->nsteps == 1 && requirement->steps[0].nterms == 1 &&
	           requirement->steps[0].terms[0].count == 1;

	if (one && shown != NO_PLACE) {
		sb_add_place_and_kind(sb, m, shown);
		sb_add(sb, verb ? " fails" : "");
		return;
	}
	for (uint32_t i = 0; i < requirement->nsteps; i++) {
		sb_add(sb, i ? ", then " : "");
		if (survive_step_is_repair(&requirement->steps[i])) {
			sb_add(sb, "the systems repair themselves");
			continue;
		}
		bool single = add_step(sb, m, &requirement->steps[i]);
		sb_add(sb, !verb ? "" : single ? " fails" : " fail");
	}
}

static void add_survive(struct strbuf *sb, const struct model *m,
                        const struct survive_requirement *requirement, enum requirement_form form,
                        place_id shown)
{
	static const char *const verbs[3][2] = {
		{"must keep running", "keeps running"}, {"must stay readable", "stays readable"},
		{"must keep its data", "keeps its data"},
	};
	int kept = requirement->targets[TARGET_WRITES] ? 0 : requirement->targets[TARGET_READS] ? 1 : 2;

	if (form == REQUIREMENT_SHORT)
		sb_add(sb, "must survive ");
	else if (form != REQUIREMENT_IF)
		sb_add(sb, verbs[kept][form == REQUIREMENT_HOLDS]);
	if (form == REQUIREMENT_MUST)
		return;
	if (form != REQUIREMENT_SHORT)
		sb_add(sb, form == REQUIREMENT_IF ? "if " : " if ");
	add_failures(sb, m, requirement, form != REQUIREMENT_SHORT, shown);
	if (requirement->min_replicas > 1 && form != REQUIREMENT_IF)
		sb_addf(sb, " (shards with %u or more replicas)", requirement->min_replicas);
	sb_add(sb, form == REQUIREMENT_IF ? ", " : "");
}

static void add_spread(struct strbuf *sb, const struct model *m,
                       const struct spread_requirement *requirement, enum requirement_form form)
{
	bool must = form != REQUIREMENT_HOLDS, brief = form == REQUIREMENT_SHORT;

	if (requirement->kind == SPREAD_AT_MOST && !brief) {
		sb_add_phrase(sb, m, "%s at most {count %u} [replica|replicas] of a shard in one {kind %u}",
		              must ? "must have" : "has", requirement->count, requirement->level);
		return;
	}
	sb_add(sb, must ? "must be spread " : "is spread ");
	sb_add(sb, requirement->kind == SPREAD_EVEN && !brief ? "evenly over " : "over ");
	if (requirement->kind == SPREAD_AT_LEAST && !brief)
		sb_addf(sb, "at least %u ", requirement->count);
	sb_add_level_word(sb, m, requirement->level,
	                  requirement->kind != SPREAD_AT_LEAST || requirement->count != 1);
}

void sb_add_apart_rule(struct strbuf *sb, const struct model *m,
                       const struct apart_requirement *rule)
{
	sb_add_phrase(sb, m, "apart_from: {{{service %u}: {level %u}}", rule->other, rule->level);
}

static void add_apart(struct strbuf *sb, const struct model *m,
                      const struct apart_requirement *rule, enum requirement_form form)
{
	sb_add_phrase(sb, m, "%s no {kind %u} with {service %u}",
	              form == REQUIREMENT_HOLDS ? "shares" : "must share", rule->level, rule->other);
}

/* Adds "8 h", or for a mapping "60 s for zone, 8 h for region". */
static void add_limits(struct strbuf *sb, const struct service *sv, bool is_rpo)
{
	const char *separator = "";

	if (!service_limit(sv, is_rpo)->is_by_failure)
		sb_add_phrase(sb, NULL, "{exact %jd}", service_limit(sv, is_rpo)->limit);
	ARRAY_EACH(failure, sv->survive, sv->nsurvive) {
		if (!failure_is_entry(sv, failure, is_rpo))
			continue;
		sb_add_phrase(sb, NULL, "%s{exact %jd} for {text %s}", separator,
		              failure_limit(failure, is_rpo)->limit, failure->text);
		separator = ", ";
	}
}

static void add_time(struct strbuf *sb, const struct service *sv, bool rpo, bool must)
{
	if (rpo && !sv->rpo.limit) {
		sb_add(sb, must ? "must lose no writes" : "loses no writes");
		return;
	}
	if (rpo)
		sb_add(sb, must ? "must lose at most " : "loses at most ");
	else
		sb_add(sb, must ? "must be back within " : "is back within ");
	add_limits(sb, sv, rpo);
	sb_add(sb, rpo && !sv->rpo.is_by_failure ? " of writes" : "");
}

static void add_targets(struct strbuf *sb, const struct survive_requirement *requirement,
                        const char *separator)
{
	const char *before = " (";

	for (enum target t = 0; t < TARGETS; t++)
		if (requirement->targets[t]) {
			sb_addf(sb, "%s%s", before, target_names[t]);
			before = separator;
		}
	sb_addc(sb, ')');
}

static void add_spread_in_table(struct strbuf *sb, const struct model *m,
                                const struct spread_requirement *requirement)
{
	if (requirement->kind == SPREAD_EVEN)
		sb_add_phrase(sb, m, "even over {kinds %u}", requirement->level);
	else if (requirement->kind == SPREAD_AT_LEAST)
		sb_add_phrase(sb, m, "in %u or more {kinds %u}", requirement->count, requirement->level);
	else
		sb_add_phrase(sb, m, "%u per {level %u}", requirement->count, requirement->level);
}

/* Test names in JUnit reports have this form, so REQUIREMENT_AS_SET must not change. */
static void add_as_set(struct strbuf *sb, const struct model *m, struct service_requirement r,
                       enum requirement_form form)
{
	const struct service *sv = &m->services[r.service];
	uint32_t at;
	enum sort_of_requirement kind = kind_of(sv, r.item, &at);

	if (kind == SPREAD && form == REQUIREMENT_IN_TABLE) {
		sb_add(sb, "anti-affinity (");
		add_spread_in_table(sb, m, &sv->spread[at]);
		sb_addc(sb, ')');
	} else if (kind == SPREAD && form == REQUIREMENT_BRIEF) {
		add_spread_in_table(sb, m, &sv->spread[at]);
	} else if (kind == SPREAD) {
		const struct spread_requirement *requirement = &sv->spread[at];

		sb_add_phrase(sb, m, "spread {level %u}", requirement->level);
		if (requirement->kind == SPREAD_EVEN)
			sb_add(sb, " even");
		else
			sb_addf(sb, " at %s %u", requirement->kind == SPREAD_AT_LEAST ? "least" : "most",
			        requirement->count);
	} else if (kind == APART_FROM) {
		sb_add_phrase(sb, m, "apart from {service %u} ({level %u})", sv->apart[at].other,
		              sv->apart[at].level);
	} else if (kind == SURVIVE) {
		const struct survive_requirement *requirement = &sv->survive[at];
		bool all = requirement->targets[TARGET_WRITES] && requirement->targets[TARGET_READS] &&
		           requirement->targets[TARGET_DATA];

		sb_add(sb, form == REQUIREMENT_BRIEF ? "" : "survive ");
		sb_add_phrase(sb, NULL, "{text %s}", requirement->text);
		if (!all)
			add_targets(sb, requirement, form == REQUIREMENT_AS_SET ? ") (" : ", ");
	} else {
		sb_add(sb, kind == RPO ? "rpo " : "rto ");
		add_limits(sb, sv, kind == RPO);
	}
}

void sb_add_requirement(struct strbuf *sb, const struct model *m, struct service_requirement r,
                        enum requirement_form form, place_id shown)
{
	const struct service *sv = &m->services[r.service];
	uint32_t at;
	enum sort_of_requirement kind = kind_of(sv, r.item, &at);

	if (form == REQUIREMENT_AS_SET || form == REQUIREMENT_IN_TABLE || form == REQUIREMENT_BRIEF)
		add_as_set(sb, m, r, form);
	else if (kind == SURVIVE)
		add_survive(sb, m, &sv->survive[at], form, shown);
	else if (form == REQUIREMENT_IF)
		return;
	else if (kind == SPREAD)
		add_spread(sb, m, &sv->spread[at], form);
	else if (kind == APART_FROM)
		add_apart(sb, m, &sv->apart[at], form);
	else
		add_time(sb, sv, kind == RPO, form != REQUIREMENT_HOLDS);
}

void sb_add_spread_entry(struct strbuf *sb, const struct model *m,
                         const struct spread_requirement *rule)
{
	if (rule->kind == SPREAD_EVEN)
		sb_add_phrase(sb, m, "{level %u}: even", rule->level);
	else if (rule->kind == SPREAD_AT_LEAST)
		sb_add_phrase(sb, m, "{level %u}: at least %u", rule->level, rule->count);
	else
		sb_add_phrase(sb, m, "{level %u}: %u", rule->level, rule->count);
}

void sb_add_spread_condition(struct strbuf *sb, const struct model *m, uint32_t service,
                             uint8_t level)
{
	static const char slot[] = "LEVEL";
	const char *text = offers_of(&m->services[service])->spreads_if;
	const char *at = text ? strstr(text, slot) : NULL;

	if (!at)
		return;
	sb_addn(sb, text, (size_t)(at - text));
	sb_add_phrase(sb, m, "{kind %u}%s", level, at + strlen(slot));
}
