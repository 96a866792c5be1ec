/* spread_notes - reports `spread` rules that are met, but prove nothing, FL105 and FL106 */
#include "analysis/spread.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "output/words/phrases.h"

/* ---- rules that no placement could break ---- */

void report_idle_rule(const struct check *c, uint8_t level, struct src_pos pos,
                      struct finding_text *w)
{
	sb_add_phrase(&w->message, c->m, "an anti-affinity rule of '{service %u}' tests nothing",
	              c->service);
	identify(c, w, ID_IDLE_RULE, w->requirement, level);
	report_text(c, "FL105", pos, NULL, w);
}

static uint32_t count_copies(const struct placement_class *f)
{
	uint32_t n = 0;

	for (uint16_t i = 0; i < f->n; i++)
		n += spread_counts_replica(f, i);
	return f->copies ? MIN(n, (uint32_t)f->copies) : n;
}

static bool allows_all_together(const struct check *c, const struct placement_class *f,
                                const struct spread_requirement *rule)
{
	if (rule->kind == SPREAD_AT_LEAST)
		return rule->count == 1 && rule->level != LEVEL_SHARED;
	if (rule->kind == SPREAD_EVEN && f->copies > 1)
		return spread_fullest_domain(f, rule->level).distinct == 1;
	return count_copies(f) <= spread_allowed(f, c->sv, rule);
}

/* People often take the number for that of domains. */
static void hint_tighter_rule(const struct check *c, uint8_t level, uint32_t copies,
                              struct strbuf *hint)
{
	const uint32_t domains = level == LEVEL_SHARED ? c->m->nshared : c->m->level_count[level];
	const uint32_t usable = MIN(copies, domains);

	if (usable < 2)
		sb_add(hint, "remove the rule");
	else
		sb_add_phrase(hint, c->m, "to use %u {kinds %u}, write '{{{level %u}: at least %u}'",
		              usable, level, level, usable);
}

static void explain_idle(const struct check *c, const struct spread_requirement *rule,
                         uint32_t copies, struct finding_text *w)
{
	const struct placement_class *f = class_of(c, c->sv->first_shard);

	if (copies == 1 && memchr(f->roles, ROLE_BACKUP, f->n)) {
		sb_add(&w->why, "it has only 1 replica, and backups don't count");
		sb_add_phrase(&w->hint, c->m,
		              "to check where its backup is, write "
		              "'survive: {{data: [{level %u}]}' instead",
		              rule->level);
	} else if (copies == 1) {
		sb_add(&w->why, "it has only 1 replica");
		sb_add(&w->hint, "add a replica, or remove the rule");
	} else if (rule->kind == SPREAD_EVEN) {
		sb_add_phrase(&w->why, c->m, "its {kind %u} has no other one beside it", rule->level);
		sb_add(&w->hint,
		       "write the most replicas that may share one, such as 1, instead of 'even'");
	} else {
		sb_add_phrase(&w->why, c->m, "it allows all of its %s in one {kind %u}", members_of(c),
		              rule->level);
		hint_tighter_rule(c, rule->level, copies, &w->hint);
	}
}

/* Returns false if the rule tests something. */
static bool report_if_idle(const struct check *c, const struct spread_requirement *rule)
{
	CLEANUP(finding_text_release) struct finding_text w = {.requirement = "spread"};
	uint32_t copies = 0;

	for (uint32_t i = c->first; i < c->end; i++) {
		const struct placement_class *f = analysis_placement_class(c->a, i);

		if (!allows_all_together(c, f, rule))
			return false;
		copies = MAX(copies, count_copies(f));
	}
	if (copies > 1 && rule->level != LEVEL_SHARED && c->m->level_count[rule->level] == 1)
		return true; /* reported as FL406 */
	explain_idle(c, rule, copies, &w);
	report_idle_rule(c, rule->level, rule->pos, &w);
	return true;
}

/* ---- rules that the system has to follow by itself ---- */

/* Returns whether some choice among the listed machines would break the rule. */
static bool is_taken_on_trust(const struct check *c, const struct spread_requirement *rule)
{
	const struct placement_class *f = class_of(c, c->sv->first_shard);

	if (!f->copies || rule->level == LEVEL_SHARED)
		return false;
	const uint32_t machines = spread_fullest_domain(f, rule->level).most;

	if (rule->kind == SPREAD_AT_LEAST)
		return (f->copies + machines - 1) / machines < rule->count;
	return machines > spread_allowed_copies(f, rule);
}

static void report_trust(const struct check *c, const struct spread_requirement *rule)
{
	CLEANUP(finding_text_release) struct finding_text w = {.requirement = "spread"};

	sb_add_phrase(&w.message, c->m, "the anti-affinity of '{service %u}' is taken on trust",
	              c->service);
	sb_add(&w.why, "the file lists its machines, and not where each copy is");
	sb_add(&w.hint, "to check each copy, list or import its shards");
	sb_add_phrase(&w.assumption, c->m,
	              "{service %u} follows its anti-affinity rule when it places "
	              "copies in {kinds %u}",
	              c->service, rule->level);
	identify(c, &w, ID_TRUSTED_RULE, rule->level);
	report_text(c, "FL106", rule->pos, NULL, &w);
}

void report_unproven_spread(const struct check *c, const struct spread_requirement *rule)
{
	if (c->m->is_imported || spread_allows_all_copies(c, rule)) /* nobody wrote it, or FL428 */
		return;
	if (!report_if_idle(c, rule) && is_taken_on_trust(c, rule))
		report_trust(c, rule);
}
