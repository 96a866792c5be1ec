/*
 * root_cause - follows the dependencies that break a service to the one that needs a change
 *
 * The searches of analysis/needs.h only return failures. These are taken again in a state, which
 * knows why each shard stops.
 */
#include "rules/check_p.h"
#include "words/phrases.h"

/* ---- the chain of dependencies ---- */

static bool has_repair(const struct finding_text *w)
{
	VEC_EACH(round, &w->rounds)
		if (round->is_after_repair)
			return true;
	return false;
}

/* Returns the state after the failures of a finding, in which only the current service counts. */
static struct state *begin_trial(const struct check *c, const struct finding_text *w)
{
	struct action repair = action_on(VERB_REPAIR, NO_PLACE, NO_PLACE);
	const struct state *start = analysis_start(c->a);
	uint32_t begin = 0;

	if (!*c->trial)
		*c->trial = start ? state_clone(start) : state_new(c->engine);
	state_follow(*c->trial, &c->service, !has_repair(w));
	VEC_EACH(round, &w->rounds) {
		if (round->is_after_repair)
			state_step(*c->trial, &(struct step){&repair, 1}, NULL);
		state_step_on(*c->trial, VERB_KILL, w->failed.at + begin, round->end - begin);
		begin = round->end;
	}
	return *c->trial;
}

static void end_trial(const struct check *c)
{
	const struct state *start = analysis_start(c->a);

	while (state_position(*c->trial) > (start ? state_position(start) : 0))
		state_undo(*c->trial);
}

static uint32_t first_broken_shard(const struct state *s, const struct service *sv,
                                   enum target target)
{
	for (uint32_t g = sv->first_shard; g < sv->first_shard + sv->nshards; g++)
		if (!target_holds(target, state_outcome(s, g)))
			return g;
	return NO_SHARD;
}

/* Returns whether a dependency is a reason why the shard misses the target. */
static bool is_passed_on(const struct service *sv, const struct need *need,
                         const struct shard_why *why, enum target target)
{
	if (target == TARGET_DATA)
		return need_is_storage(sv, need);
	if (need->level)
		return why->unserved;
	return need->service == why->unmet.service &&
	       (why->need_stops_writes || why->need_stops_reads || why->need_freezes);
}

/* Moves the cause to the dependency that is behind it. Returns false if there is none. */
static bool follow_dependency(const struct model *m, const struct state *s,
                              struct root_cause *cause)
{
	const struct service *sv = &m->services[cause->service];

	ARRAY_EACH(need, sv->needs, sv->nneeds) {
		const struct service *needed = &m->services[need->service];

		if (needed->implied || !is_passed_on(sv, need, &cause->why, cause->target))
			continue;
		enum target target = cause->target;
		if (target != TARGET_DATA)
			target = analysis_target_needed(need, target);
		const uint32_t shard = target < TARGETS ? first_broken_shard(s, needed, target) : NO_SHARD;
		if (shard == NO_SHARD)
			continue;
		cause->service = need->service;
		cause->shard = shard;
		cause->target = target;
		state_why(s, shard, &cause->why);
		return true;
	}
	return false;
}

void find_root_cause(const struct check *c, const struct finding_text *w, enum target target,
                     struct root_cause *ret)
{
	const struct state *s = begin_trial(c, w);

	*ret = (struct root_cause){.needed = NO_SERVICE, .service = c->service, .target = target,
	                           .shard = first_broken_shard(s, c->sv, target)};
	if (ret->shard != NO_SHARD)
		state_why(s, ret->shard, &ret->why);
	/* services that need each other to start form a circle */
	for (uint32_t links = 0; links < c->m->nservices && ret->shard != NO_SHARD; links++) {
		if (!follow_dependency(c->m, s, ret))
			break;
		if (!links)
			ret->needed = ret->service;
	}
	end_trial(c);
}

/* ---- reasons and fixes ---- */

/* Returns the quorum that the loader has added to a service, such as "masters", if that stops it. */
static const char *stopped_quorum(const struct model *m, const struct shard_why *why)
{
	return why->unmet.service == NO_SERVICE ? NULL : m->services[why->unmet.service].quorum_name;
}

/* Sets the fix for the service of the root cause, which is the current one of `c`. */
static void hint_root_cause(const struct check *c, const struct survive_goal *goal,
                            const struct root_cause *cause, struct finding_text *w)
{
	const char *quorum = stopped_quorum(c->m, &cause->why);
	struct survive_goal needed = *goal;
	struct survival s;

	for (enum target t = 0; t < TARGETS; t++)
		needed.targets[t] = t == cause->target;
	needed.min_replicas = 0;
	analysis_survive(c->a, analysis_class_of(c->a, cause->shard), &needed, &s);
	if (quorum)
		sb_add_phrase(&w->hint, c->m, "spread the {text %s}%s so that no {kind %u} has half of them",
		              quorum, c->of_service, widest_level(goal));
	else if (goal->repairs || s.holds[cause->target])
		hint_more_replicas(c, cause->shard, goal, w);
	else if (cause->target == TARGET_DATA)
		hint_durability(c, cause->shard, *c->of_service ? &needed : goal, w);
	else
		hint_availability(c, cause->shard, &needed, &s, w);
}

/* Returns whether a shard has one replica above the level that fails, as an outside service has. */
static bool is_only_outlined(const struct check *c, const struct survive_goal *goal, uint32_t shard)
{
	const uint8_t level = widest_level(goal);

	return level != LEVEL_SHARED && !c->sv->regional && shard_size(c->m, shard) == 1 &&
	       c->m->domains[*shard_places(c->m, shard)].level < level;
}

void explain_root_cause(const struct check *c, const struct survive_goal *goal,
                        const struct root_cause *cause, struct finding_text *w)
{
	CLEANUP(sb_release) struct strbuf name = {0}, of = {0}, for_it = {0};
	struct check root = *c;

	if (cause->needed == NO_SERVICE) {
		add_failure_reason(&w->why, c, w, &cause->why, cause->target);
		hint_root_cause(c, goal, cause, w);
		return;
	}
	sb_add_phrase(&name, c->m, "{service %u}", cause->service);
	sb_addf(&of, " of %s", sb_text(&name));
	sb_addf(&for_it, " for %s", sb_text(&name));
	select_service(&root, cause->service);
	root.of_service = sb_text(&of);
	root.for_service = sb_text(&for_it);
	if (cause->needed == cause->service)
		sb_add_phrase(&w->why, c->m, "it needs {service %u}", cause->service);
	else
		sb_add_phrase(&w->why, c->m, "it needs {service %u}, which waits for {service %u}",
		              cause->needed, cause->service);
	add_failure_reason(&w->further_why, &root, w, &cause->why, cause->target);
	if (cause->needed == cause->service && is_only_outlined(&root, goal, cause->shard)) {
		sb_add_phrase(&w->hint, c->m, "list where {service %u} runs, in more than one {kind %u}",
		              cause->service, widest_level(goal));
		sb_add_phrase(&w->alternative, c->m, "if {name %u} works without it, write 'needs: "
		              "{{{service %u}: optional}'", c->sv->name, cause->service);
		return;
	}
	hint_root_cause(&root, goal, cause, w);
}
