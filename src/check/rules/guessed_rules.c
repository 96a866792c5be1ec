/* guessed_rules - reports anti-affinity that only holds with the guessed levels, FL430 */
#include "analysis/apart.h"
#include "analysis/spread.h"
#include "base/messages.h"
#include "base/text.h"
#include "check/check_p.h"
#include "model/guessed_levels.h"
#include "model/members.h"
#include "words/phrases.h"
#include "words/unknown_words.h"

/* Returns a model whose `spread` rules have their levels of another reading. */
static struct model *with_rules_read_as(const struct model *stated, level_reading reading)
{
	struct model *m = model_with_own_services(stated);

	ARRAY_EACH(sv, m->services, m->nservices) {
		sv->spread = arena_copy(&m->arena, sv->spread, sv->nspread * sizeof(*sv->spread));
		ARRAY_EACH(rule, sv->spread, sv->nspread)
			rule->level = level_in_reading(stated, reading, rule->level);
	}
	return m;
}

static bool all_shards_meet(struct analysis *a, uint32_t service, uint32_t rule)
{
	const struct service *sv = &engine_model(analysis_engine(a))->services[service];

	CLASSES_EACH(class, a, service)
		if (!spread_holds(analysis_placement_class(a, class), sv, &sv->spread[rule]))
			return false;
	return true;
}

static bool guess_decides_apart(const struct check *c, level_reading other,
                                struct apart_requirement rule)
{
	if (apart_of_service(c->apart, &rule, c->service) != APART)
		return false;
	rule.level = level_in_reading(c->m, other, rule.level);
	return apart_of_service(c->apart, &rule, c->service) != APART;
}

/* One line settles the guess, so one finding is enough for the file. */
static bool is_guess_reported(const struct check *c, const struct unknown *guess)
{
	DIAG_EACH(d, c->diags)
		if (text_is_any_of(d->hint, guess->fix))
			return true;
	return false;
}

static void doubt_rule(const struct check *c, const struct unknown *guess, uint32_t item,
                       struct src_pos pos)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

	set_result(c, item, REQUIREMENT_UNCERTAIN, "its level is a guess");
	if (is_guess_reported(c, guess))
		return;
	sb_add_phrase(&w.message, c->m, "can't tell whether '{name %u}' meets its anti-affinity rule",
	              c->sv->name);
	sb_add_unknown(&w.why, c->m, guess);
	sb_add_phrase(&w.further_why, c->m, "if {text %s}, the rule is broken", guess->worse);
	sb_add_unknown_fix(&w.hint, c->m, guess);
	identify(c, &w, ID_REQUIREMENT_IN_DOUBT, "anti-affinity", guess->id);
	report_text(c, "FL430", pos, NULL, &w);
}

static void compare_rules(const struct check *c, const struct unknown *guess, struct analysis *read)
{
	for (uint32_t i = 0; i < c->sv->nspread; i++)
		if (all_shards_meet(c->a, c->service, i) && !all_shards_meet(read, c->service, i))
			doubt_rule(c, guess, spread_item(c, &c->sv->spread[i]), c->sv->spread[i].pos);
	ARRAY_EACH(rule, c->sv->apart, c->sv->napart)
		if (guess_decides_apart(c, guess->value.levels, *rule))
			doubt_rule(c, guess, apart_item(c, rule), rule->pos);
}

void evaluate_guessed_rules(const struct check *c)
{
	const struct unknown *guess = model_find_guessed_levels(c->m);
	struct check of = *c;

	if (!guess)
		return;
	struct model *m = with_rules_read_as(c->m, guess->value.levels);
	struct engine *e = engine_new(m);
	struct analysis *read = analysis_new(e);

	for (uint32_t service = 0; service < m->nservices; service++) {
		select_service(&of, service);
		compare_rules(&of, guess, read);
	}
	analysis_free(read);
	engine_free(e);
	model_free_members(m);
}
