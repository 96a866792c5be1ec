/* requirement_words - the requirements of a service in words. */
#include "output/words/requirement_words.h"

#include "output/words/name_words.h"
#include "output/words/phrases.h"
#include "output/words/state_words.h"

/* ---- numbering of requirements ---- */

enum sort_of_requirement { SPREAD, SURVIVE, RPO, RTO };

static enum sort_of_requirement kind_of(const struct service *sv, uint32_t item, uint32_t *ret_at)
{
	*ret_at = item;
	if (item < sv->nspread)
		return SPREAD;
	*ret_at = item - sv->nspread;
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
	case SURVIVE: return sv->survive[at].pos;
	case RPO: return sv->rpo.pos;
	default: return sv->rto.pos;
	}
}

bool requirement_at(const struct model *m, uint32_t service, struct src_pos pos,
                    struct service_requirement *ret)
{
	for (uint32_t i = 0; i < requirements_of(m, service); i++) {
		struct src_pos is = requirement_pos(m, (struct service_requirement){service, i});

		if (is.file != pos.file || is.line != pos.line || is.col != pos.col)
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

static void add_failures(struct strbuf *sb, const struct model *m, const struct survive_goal *goal,
                         bool verb, place_id shown)
{
	bool one = goal->nsteps == 1 && goal->steps[0].nterms == 1 &&
	           goal->steps[0].terms[0].count == 1;

	if (one && shown != NO_PLACE) {
		sb_add_place_and_kind(sb, m, shown);
		sb_add(sb, verb ? " fails" : "");
		return;
	}
	for (uint32_t i = 0; i < goal->nsteps; i++) {
		sb_add(sb, i ? ", then " : "");
		if (is_repair_step(&goal->steps[i])) {
			sb_add(sb, "the systems repair themselves");
			continue;
		}
		bool single = add_step(sb, m, &goal->steps[i]);
		sb_add(sb, !verb ? "" : single ? " fails" : " fail");
	}
}

static void add_survive(struct strbuf *sb, const struct model *m, const struct survive_goal *goal,
                        enum requirement_form form, place_id shown)
{
	static const char *const verbs[3][2] = {
		{"must keep running", "keeps running"}, {"must stay readable", "stays readable"},
		{"must keep its data", "keeps its data"},
	};
	int kept = goal->targets[TARGET_WRITES] ? 0 : goal->targets[TARGET_READS] ? 1 : 2;

	if (form == REQUIREMENT_SHORT)
		sb_add(sb, "must survive ");
	else if (form != REQUIREMENT_IF)
		sb_add(sb, verbs[kept][form == REQUIREMENT_HOLDS]);
	if (form == REQUIREMENT_MUST)
		return;
	if (form != REQUIREMENT_SHORT)
		sb_add(sb, form == REQUIREMENT_IF ? "if " : " if ");
	add_failures(sb, m, goal, form != REQUIREMENT_SHORT, shown);
	if (goal->min_replicas > 1 && form != REQUIREMENT_IF)
		sb_addf(sb, " (shards with %u or more replicas)", goal->min_replicas);
	sb_add(sb, form == REQUIREMENT_IF ? ", " : "");
}

static void add_spread(struct strbuf *sb, const struct model *m, const struct spread_goal *goal,
                       enum requirement_form form)
{
	bool must = form != REQUIREMENT_HOLDS, brief = form == REQUIREMENT_SHORT;

	if (goal->kind == SPREAD_AT_MOST && !brief) {
		sb_add_phrase(sb, m, "%s at most {count %u|replica|replicas} of a shard in one {kind %u}",
		              must ? "must have" : "has", goal->count, goal->level);
		return;
	}
	sb_add(sb, must ? "must be spread " : "is spread ");
	sb_add(sb, goal->kind == SPREAD_EVEN && !brief ? "evenly over " : "over ");
	if (goal->kind == SPREAD_AT_LEAST && !brief)
		sb_addf(sb, "at least %u ", goal->count);
	sb_add_level_word(sb, m, goal->level, goal->kind != SPREAD_AT_LEAST || goal->count != 1);
}

static void add_time(struct strbuf *sb, const struct time_goal *goal, bool rpo, bool must)
{
	if (!rpo)
		sb_add_phrase(sb, NULL, "%s back within {exact %jd}", must ? "must be" : "is", goal->limit);
	else if (goal->limit)
		sb_add_phrase(sb, NULL, "%s at most {exact %jd} of writes", must ? "must lose" : "loses",
		              goal->limit);
	else
		sb_add(sb, must ? "must lose no writes" : "loses no writes");
}

static void add_targets(struct strbuf *sb, const struct survive_goal *goal, const char *separator)
{
	const char *before = " (";

	for (enum target t = 0; t < TARGETS; t++)
		if (goal->targets[t]) {
			sb_addf(sb, "%s%s", before, target_names[t]);
			before = separator;
		}
	sb_addc(sb, ')');
}

static void add_spread_in_table(struct strbuf *sb, const struct model *m,
                                const struct spread_goal *goal)
{
	if (goal->kind == SPREAD_EVEN)
		sb_add_phrase(sb, m, "spread evenly over {kinds %u}", goal->level);
	else if (goal->kind == SPREAD_AT_LEAST)
		sb_add_phrase(sb, m, "spread over %u or more {kinds %u}", goal->count, goal->level);
	else
		sb_add_phrase(sb, m, "spread at most %u per {level %u}", goal->count, goal->level);
}

/* Test names in JUnit reports have this form, so REQUIREMENT_AS_SET must not change. */
static void add_as_set(struct strbuf *sb, const struct model *m, struct service_requirement r,
                       enum requirement_form form)
{
	const struct service *sv = &m->services[r.service];
	uint32_t at;
	enum sort_of_requirement kind = kind_of(sv, r.item, &at);

	if (kind == SPREAD && form == REQUIREMENT_IN_TABLE) {
		add_spread_in_table(sb, m, &sv->spread[at]);
	} else if (kind == SPREAD) {
		const struct spread_goal *goal = &sv->spread[at];

		sb_add_phrase(sb, m, "spread {level %u}", goal->level);
		if (goal->kind == SPREAD_EVEN)
			sb_add(sb, " even");
		else
			sb_addf(sb, " at %s %u", goal->kind == SPREAD_AT_LEAST ? "least" : "most",
			        goal->count);
	} else if (kind == SURVIVE) {
		const struct survive_goal *goal = &sv->survive[at];
		bool all = goal->targets[TARGET_WRITES] && goal->targets[TARGET_READS] &&
		           goal->targets[TARGET_DATA];

		sb_add_phrase(sb, NULL, "survive {text %s}", goal->text);
		if (!all)
			add_targets(sb, goal, form == REQUIREMENT_IN_TABLE ? ", " : ") (");
	} else {
		sb_add_phrase(sb, NULL, "%s {exact %jd}", kind == RPO ? "rpo" : "rto",
		              (kind == RPO ? &sv->rpo : &sv->rto)->limit);
	}
}

void sb_add_requirement(struct strbuf *sb, const struct model *m, struct service_requirement r,
                        enum requirement_form form, place_id shown)
{
	const struct service *sv = &m->services[r.service];
	uint32_t at;
	enum sort_of_requirement kind = kind_of(sv, r.item, &at);

	if (form == REQUIREMENT_AS_SET || form == REQUIREMENT_IN_TABLE)
		add_as_set(sb, m, r, form);
	else if (kind == SURVIVE)
		add_survive(sb, m, &sv->survive[at], form, shown);
	else if (form == REQUIREMENT_IF)
		return;
	else if (kind == SPREAD)
		add_spread(sb, m, &sv->spread[at], form);
	else
		add_time(sb, kind == RPO ? &sv->rpo : &sv->rto, kind == RPO, form != REQUIREMENT_HOLDS);
}
