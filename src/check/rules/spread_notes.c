/* spread_notes - reports `spread` rules that are met, but prove nothing, FL105, FL106, FL430 */
#include <string.h>

#include "analysis/spread.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "model/offers.h"
#include "words/phrases.h"
#include "words/requirement_words.h"
#include "words/unknown_words.h"

bool spread_allows_all_copies(const struct check *c, const struct spread_requirement *requirement)
{
	const struct copies *copies = &c->sv->sem.copies;

	if (requirement->kind != SPREAD_AT_MOST || requirement->level == LEVEL_SHARED ||
	    copies->n < 2 || requirement->level <= copies->within || requirement->count < copies->n)
		return false;
	return spread_fullest_domain(class_of(c, c->sv->first_shard), requirement->level).distinct > 1;
}

/* ---- rules that no placement could break ---- */

void report_idle_rule(const struct check *c, uint8_t level, struct src_pos pos,
                      struct finding_text *w)
{
	sb_add_phrase(&w->message, c->m, "an anti-affinity rule of '{service %u}' tests nothing",
	              c->service);
	share_note(w, 0);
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
	w.is_doubt = copies > 1;
	if (w.is_doubt)
		set_result(c, spread_item(c, rule), REQUIREMENT_UNCERTAIN, "it tests nothing");
	explain_idle(c, rule, copies, &w);
	report_idle_rule(c, rule->level, rule->pos, &w);
	return true;
}

/* Returns false if nobody wrote the rule, or if FL428 reports it. */
static bool needs_proof(const struct check *c, const struct spread_requirement *rule)
{
	return !c->m->is_imported && !spread_allows_all_copies(c, rule);
}

void report_idle_count(const struct check *c, const struct spread_requirement *rule)
{
	if (rule->kind != SPREAD_EVEN && needs_proof(c, rule))
		report_if_idle(c, rule);
}

/* ---- rules that the system has to follow by itself ---- */

/* Returns whether results rest on how the loader has split a list of nodes into shards. */
static bool assumes_its_shards(const struct check *c)
{
	UNKNOWNS_EACH(u, c->m, c->service)
		if (unknown_row(u)->mention == MENTION_WITHOUT_MEMBER && !u->is_assumed)
			return true;
	return false;
}

/* Returns whether some choice among the listed machines would break the rule. */
static bool depends_on_choice(const struct check *c, const struct spread_requirement *rule)
{
	const struct placement_class *f = class_of(c, c->sv->first_shard);
	const uint32_t copies = f->copies ? f->copies : c->sv->usual_copies.all;

	if (!copies || rule->level == LEVEL_SHARED)
		return false;
	const struct domain_load machines = spread_fullest_domain(f, rule->level);

	if (rule->kind == SPREAD_AT_LEAST)
		return (copies + machines.most - 1) / machines.most < rule->count;
	if (rule->kind == SPREAD_EVEN)
		return machines.most > (copies + machines.distinct - 1) / machines.distinct;
	return machines.most > rule->count;
}

/* Returns whether the loader has guessed the shards, and other ones could break the rule. */
static bool depends_on_guessed_shards(const struct check *c, const struct spread_requirement *rule)
{
	const struct model *m = c->m;
	const uint32_t first = c->sv->first_shard, end = first + c->sv->nshards;

	if (rule->level == LEVEL_SHARED || !shard_is_split_from_list(m, first) ||
	    !assumes_its_shards(c))
		return false;
	CLEANUP(free_pointer) uint32_t *machines = xcalloc(m->ndomains, sizeof(*machines));
	const uint32_t harmless = rule->kind == SPREAD_AT_MOST ? rule->count : 1;

	for (uint32_t i = m->first_replica[first]; i < m->first_replica[end]; i++) {
		const domain_id d = domain_at_level(m, m->replicas[i], rule->level);

		if (d != NO_DOMAIN && ++machines[d] > harmless)
			return true;
	}
	return false;
}

void explain_spread_condition(const struct check *c, uint8_t level, struct finding_text *w)
{
	if (!offers_of(c->sv)->spreads_if)
		return;
	sb_add(&w->further_why, "copies are spread if ");
	sb_add_spread_condition(&w->further_why, c->m, c->service, level);
}

static void report_trust(const struct check *c, const struct spread_requirement *rule)
{
	CLEANUP(finding_text_release) struct finding_text w = {.requirement = "spread"};

	sb_add_phrase(&w.message, c->m, "the anti-affinity of '{service %u}' is taken on trust",
	              c->service);
	sb_add(&w.why, "the file lists its machines, and not where each copy is");
	explain_spread_condition(c, rule->level, &w);
	sb_add(&w.hint, "to check each copy, list or import its shards");
	share_note(&w, 0);
	identify(c, &w, ID_TRUSTED_RULE, rule->level);
	set_result(c, spread_item(c, rule), REQUIREMENT_TRUSTED, "taken on trust");
	report_text(c, "FL106", rule->pos, NULL, &w);
}

/* Returns what speaks against trusting a rule: a setting, or too few copies by default. Or NULL. */
static const struct unknown *find_objection(const struct check *c,
                                            const struct spread_requirement *rule)
{
	const struct unknown *setting = service_contradicted_spread(c->m, c->service, rule->level);

	if (setting)
		return setting;
	if (rule->kind == SPREAD_AT_LEAST && c->sv->usual_copies.all < rule->count)
		return service_unknown_copies(c->m, c->service);
	return NULL;
}

static void report_objection(const struct check *c, const struct spread_requirement *rule,
                             const struct unknown *u)
{
	CLEANUP(finding_text_release) struct finding_text w = {.requirement = "spread"};

	sb_add_phrase(&w.message, c->m, "'{service %u}' may break its anti-affinity rule", c->service);
	sb_add_unknown(&w.why, c->m, u);
	if (!unknown_counts_copies(u))
		explain_spread_condition(c, rule->level, &w);
	else
		sb_add_phrase(&w.further_why, c->m, "the usual %u can't be in %u {kinds %u}",
		              c->sv->usual_copies.all, rule->count, rule->level);
	sb_add_unknown_fix(&w.hint, c->m, u);
	identify(c, &w, ID_UNSURE_RULE, rule->level);
	set_result(c, spread_item(c, rule), REQUIREMENT_UNCERTAIN, "may use too few {kinds %u}",
	           rule->level);
	report_text(c, "FL430", rule->pos, NULL, &w);
}

void report_unproven_spread(const struct check *c, const struct spread_requirement *rule)
{
	if (!needs_proof(c, rule) || report_if_idle(c, rule))
		return;
	if (!depends_on_choice(c, rule) && !depends_on_guessed_shards(c, rule))
		return;
	const struct unknown *objection = find_objection(c, rule);

	if (objection)
		report_objection(c, rule, objection);
	else
		report_trust(c, rule);
}
