/*
 * scenarios - checks the scenarios of a file, and whether shards were broken at the time of an
 * export
 */
#include <string.h>

#include "analysis/analysis.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "model/actions.h"
#include "model/scenario.h"
#include "words/outage_words.h"
#include "words/phrases.h"

void evaluate_scenarios(const struct check *c)
{
	ARRAY_EACH(s, c->m->scenarios, c->m->nscenarios) {
		CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};
		enum verb verb = VERB_STOP;

		while (verb < VERBS && strcmp(s->name, verb_names[verb]))
			verb++;
		if (verb == VERBS)
			continue;
		sb_addf(&w.message, "the scenario '%s' hides the action '%s'", s->name, s->name);
		sb_addf(&w.why, "in this file, '%s' alone runs the scenario", s->name);
		sb_add(&w.hint, "give it another name");
		report_text(c, "FL419", s->pos, NULL, &w);
	}
}

/* Counts the shards that the scenario breaks, for each target. */
static void count_broken(const struct check *c, const struct scenario *found, uint64_t ret[TARGETS])
{
	struct state *s = state_new(c->engine);

	for (uint32_t i = 0; i < found->nsteps; i++)
		state_step(s, &found->steps[i], NULL);
	struct analysis *a = analysis_after(s);
	for (uint32_t i = 0; i < analysis_class_count(a); i++) {
		const struct placement_class *f = analysis_placement_class(a, i);
		const struct placement_class *healthy =
			analysis_placement_class(c->a, analysis_class_of(c->a, f->first_shard));

		for (enum target t = 0; t < TARGETS; t++)
			if (!placement_class_holds(f, t) && placement_class_holds(healthy, t))
				ret[t] += f->nshards;
	}
	analysis_free(a);
	state_free(s);
}

void evaluate_found(const struct check *c)
{
	const struct scenario *found = scenario_named(c->m, AS_FOUND);
	uint64_t broken[TARGETS] = {0};
	CLEANUP(finding_text_release) struct finding_text w = {0};

	if (!found || analysis_start(c->a))
		return;
	count_broken(c, found, broken);
	sb_add_all_broken(&w.why, broken);
	if (!w.why.len)
		return;
	const char *file = c->m->nfiles ? *c->m->files : "FILE";
	sb_addf(&w.message, "the outage in the scenario '%s' is not part of this check", AS_FOUND);
	sb_add_phrase(&w.hint, NULL, "to check this state, run: faultline check {file %s}%s",
	              *file == '<' ? "-" : file, " --after " AS_FOUND);
	sb_add(&w.alternative, "remove the scenario once it is history");
	identify(c, &w, ID_SCENARIO_BREAKS, AS_FOUND);
	report_text(c, CODE_AS_FOUND, found->pos, NULL, &w);
}
