/* long_pauses - reports failures that a service survives only after a long pause, FL435 */
#include "base/messages.h"
#include "check/check_p.h"
#include "words/phrases.h"
#include "words/rough_time.h"
#include "words/why_words.h"
#include "model/objectives.h"

/* ---- services that can't pause for that long ---- */

static duration add_up_to_long(duration sum, duration part)
{
	return part == DURATION_NONE ? sum : MIN(sum + MIN(part, 2 * LONG_PAUSE), 2 * LONG_PAUSE);
}

static duration sum_of_automatic_delays(const struct semantics *sem)
{
	duration sum = 0;

	for (enum rto_part part = RTO_DETECT; part < RTO_PARTS; part++)
		if (part != RTO_OPERATOR && part != RTO_RESTORE)
			sum = add_up_to_long(sum, rto_part_length(sem, part));
	return sum;
}

/* Returns [nservices] upper bounds, which save most services a search. The caller frees them. */
static duration *bound_pauses(const struct check *c)
{
	duration *bounds = xcalloc(c->m->nservices + 1ul, sizeof(*bounds));

	ARRAY_EACH(service, engine_service_order(c->engine), c->m->nservices) {
		const struct service *sv = &c->m->services[*service];
		const duration own = sum_of_automatic_delays(&sv->sem);
		duration passed = 0;

		ARRAY_EACH(need, sv->needs, sv->nneeds)
			passed = MAX(passed, bounds[need->service]);
		bounds[*service] = evaluate_has_detector(sv) ? add_up_to_long(own, passed) :
		                                               MAX(own, passed);
	}
	return bounds;
}

/* ---- the longest pause ---- */

struct longest_pause {
	uint32_t shard;
	struct outcome outcome;
};

/* Sets the failures of the finding, too. Returns false if some failure stops writes instead. */
static bool find_worst_pause(const struct check *c, const struct survive_requirement *requirement,
                             struct longest_pause *ret, struct finding_text *w)
{
	struct simulated_times times;
	const bool is_all = analysis_simulate_times(c->a, c->service, requirement, false,
	                                            &c->diags->arena, &times);
	struct counterexample by = {.found = false};

	*ret = (struct longest_pause){times.rto.shard, times.rto.outcome};
	for (uint32_t class = c->first; class < c->end && !is_all; class ++) {
		struct survival s;

		analysis_survive(c->a, class, requirement, &s);
		if (duration_max(ret->outcome.rto, s.rto) == ret->outcome.rto)
			continue;
		by = s.rto_by;
		ret->shard = analysis_placement_class(c->a, class)->first_shard;
		ret->outcome = *evaluate_outcome(c->engine,
		                                 counterexample_transition(c->a, ret->shard, &by));
	}
	if (ret->shard == NO_SHARD || !availability_serves(ret->outcome.writes))
		return false;
	if (by.found)
		set_counterexample(c, ret->shard, &by, w);
	else
		set_need_failures(c, &times.rto.by, w);
	return true;
}

static void evaluate_pause(const struct check *c, const struct survive_requirement *requirement)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};
	struct longest_pause worst;

	if (!find_worst_pause(c, requirement, &worst, &w) || worst.outcome.rto <= LONG_PAUSE)
		return;
	sb_add_phrase(&w.message, c->m, "'{name %u}' pauses {about %jd} if %s", c->sv->name,
	              worst.outcome.rto, sb_text(&w.when));
	sb_add(&w.why, "the pause is ");
	why_rto(&w.why, c->m, worst.shard, &worst.outcome, 0);
	set_fault(c, &w, AILMENT_PAUSE, requirement)->limit = LIMIT_RTO;
	w.fault->time = worst.outcome.rto;
	identify(c, &w, ID_LONG_PAUSE, requirement->text);
	w.extent = extent_of(&c->diags->arena, MEASURE_PAUSE, "required", worst.outcome.rto);
	report_text(c, "FL435", requirement->pos, NULL, &w)->cause = "no rto";
}

void evaluate_long_pauses(const struct check *c)
{
	CLEANUP(free_pointer) duration *bounds = bound_pauses(c);
	struct check of = *c;

	for (uint32_t service = 0; service < c->m->nservices; service++) {
		if (bounds[service] <= LONG_PAUSE || limit_is_stated(&c->m->services[service].rto))
			continue;
		select_service(&of, service);
		ARRAY_EACH(requirement, of.sv->survive, of.sv->nsurvive)
			if (requirement->targets[TARGET_WRITES])
				evaluate_pause(&of, requirement);
	}
}
