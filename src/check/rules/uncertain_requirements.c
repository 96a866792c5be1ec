/*
 * uncertain_requirements - reports requirements that hold only if a doubt comes out well, FL422 and
 * FL430
 */
#include <stdlib.h>
#include <string.h>

#include "analysis/unknowns/uncertain_requirements.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "output/words/phrases.h"
#include "output/words/unknown_words.h"

static void add_hint_to_settle(struct strbuf *hint, const struct model *m, const struct doubt *d)
{
	CLEANUP(sb_release) struct strbuf command = {0};

	if (sb_add_doubt_fix(hint, m, d))
		return;
	if (doubt_command(&command, d))
		sb_addf(hint, "find out with: %s", sb_text(&command));
	else
		sb_add(hint, "find out, and then delete its entry in 'doubts'");
}

static int compare_domains(const void *a, const void *b)
{
	return ORDER(*(const domain_id *)a, *(const domain_id *)b);
}

/* Returns whether a replica of the shard is on or in one of the machines of a doubt. */
static bool has_doubted_machine(const struct model *m, uint32_t shard, const struct doubt *doubt)
{
	if (!doubt->nmachines) /* which stands for all */
		return true;
	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		for (domain_id d = *place; d != ROOT; d = m->domains[d].parent)
			if (bsearch(&d, doubt->machines, doubt->nmachines, sizeof(d), compare_domains))
				return true;
	return false;
}

/* ---- doubts about services ---- */

static const char *doubted_harm(const struct doubted_requirement *r)
{
	return r->target == TARGET_DATA ? "lose data" : "stop";
}

static void report_requirement(const struct check *c, const struct doubted_requirement *r)
{
	CLEANUP(finding_text_release) struct finding_text w = {.requirement = r->goal->text};
	CLEANUP(sb_release) struct strbuf reading = {0};

	sb_add_phrase(&w.message, c->m, "can't tell whether '{name %u}' survives '{text %s}'",
	              c->sv->name, r->goal->text);
	sb_add_doubt(&w.why, c->m, r->doubt);
	sb_add_reading(&reading, c->m, r->doubt, NULL);
	sb_add_phrase(&w.further_why, c->m, "if %s, {name %u} can %s", sb_text(&reading), c->sv->name,
	              doubted_harm(r));
	add_hint_to_settle(&w.hint, c->m, r->doubt);
	identify(c, &w, ID_REQUIREMENT_IN_DOUBT, r->goal->text, r->doubt->id);
	report_text(c, "FL430", r->goal->pos, NULL, &w);
}

/* The times of a service are unknown for a failure that it may not survive. */
static void doubt_results(const struct check *c, const struct doubted_requirement *r)
{
	const bool is_loss = r->target == TARGET_DATA;

	set_result(c, survive_item(c, r->goal), REQUIREMENT_IN_DOUBT, "may %s", doubted_harm(r));
	if (is_loss ? c->sv->rpo.set : c->sv->rto.set)
		set_result(c, time_item(c, is_loss), REQUIREMENT_IN_DOUBT, "may %s", doubted_harm(r));
}

static bool has_requirement(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv->nsurvive)
			return true;
	return false;
}

static void report_unseen_shards(const struct check *c, const struct doubt *d)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

	sb_add(&w.message, "can't tell whether all shards meet the requirements");
	sb_add_doubt(&w.why, c->m, d);
	add_hint_to_settle(&w.hint, c->m, d);
	identify(c, &w, ID_UNSEEN_SHARDS, d->id);
	report_text(c, "FL430", d->pos, NULL, &w);
}

static void evaluate_unseen_shards(const struct check *c, const struct doubt *d)
{
	struct check of = *c;

	if (!d->is_of_exports) /* these report such shards themselves, at the line that shows them */
		report_unseen_shards(c, d);
	if (!c->results || d->restarts || d->spare) /* these two only limit drains */
		return;
	vec_push(&c->results->unseen, d);
	if (d->service == NO_SERVICE)
		return;
	select_service(&of, d->service);
	doubt_survival(&of, "its shards aren't all known");
}

void evaluate_doubted_requirements(const struct check *c)
{
	CLEANUP(vec_release) doubted_requirements found = {0};
	CLEANUP(free_pointer) bool *is_reported = xcalloc(c->m->ndoubts + 1ul, sizeof(*is_reported));
	struct check of = *c;

	find_doubted_requirements(c->a, &found);
	VEC_EACH(r, &found) {
		select_service(&of, r->service);
		doubt_results(&of, r);
		/* one fix settles all doubts with an ID, but each managed service has its own zones */
		const bool is_new_id = r == found.at || strcmp(r[-1].doubt->id, r->doubt->id) != 0;
		bool *has_finding = &is_reported[r->doubt - c->m->doubts];

		if (is_new_id || (r->doubt->is_zonal && !*has_finding))
			report_requirement(&of, r);
		*has_finding = true;
	}
	ARRAY_EACH(d, c->m->doubts, c->m->ndoubts)
		if (d->reading == READING_MORE && !d->verbs && doubt_is_open(d) && has_requirement(c->m))
			evaluate_unseen_shards(c, d);
}

/* ---- data that the file lacks ---- */

/* Instances without any data meet every `rpo`. These services have data, but not in the model. */
static bool has_unmodeled_data(const struct model *m, const struct service *sv)
{
	if (sv->sem.min_fragments || first_storage(m, sv))
		return false;
	return sv->sem.data_in == DATA_IN_NEEDS || sv->sem.lag != DURATION_NONE ||
	       sv->sem.recreate != DURATION_NONE;
}

void evaluate_unmodeled_data(const struct check *c)
{
	CLEANUP(finding_text_release) struct finding_text w = {.requirement = "rpo"};

	if (!c->sv->rpo.set || !c->sv->nsurvive || !has_unmodeled_data(c->m, c->sv))
		return;
	sb_add_phrase(&w.message, c->m, "can't tell whether '{name %u}' meets its 'rpo'", c->sv->name);
	sb_add(&w.why, "the file doesn't say where its data is");
	sb_add(&w.hint, c->sv->sem.data_in == DATA_IN_NEEDS ?
	                    "add its storage as a service, and to 'needs'" :
	                    "add its storage to 'needs', and write 'data_in: needs'");
	sb_add(&w.alternative,
	       "if its replicas copy the data to each other, set 'rebuild: 1' and 'lag'");
	identify(c, &w, ID_RPO_WITHOUT_DATA);
	set_result(c, time_item(c, true), REQUIREMENT_IN_DOUBT, "its data isn't in the file");
	report_text(c, "FL430", c->sv->rpo.pos, NULL, &w);
}

/* ---- unknown locations ---- */

/* Returns the open doubt about the location of a replica, or NULL. NO_SHARD stands for any. */
static const struct doubt *find_location_doubt(const struct model *m, uint32_t shard, uint8_t level)
{
	DOUBTS_EACH(d, m, NO_SERVICE)
		if (d->reading == READING_LOCATION && d->level == level && doubt_is_open(d) &&
		    (shard == NO_SHARD || has_doubted_machine(m, shard, d)))
			return d;
	return NULL;
}

static uint8_t level_of(const struct survive_goal *goal)
{
	return goal->steps[0].terms[0].level;
}

/* Under the doubt's reading, its machines fail with the others, as one more domain does. */
static bool is_barely_met(const struct check *c, uint32_t class)
{
	const struct survive_goal *goal = c->context;
	const struct survive_term *term = goal->steps[0].terms;
	struct level_goal more;
	struct survival is, then;

	require_any(&more, term->count + 1, term->level);
	analysis_survive(c->a, class, goal, &is);
	analysis_survive(c->a, class, &more.goal, &then);
	for (enum target t = 0; t < TARGETS; t++)
		if (goal->targets[t] && is.holds[t] && !then.holds[t])
			return true;
	return false;
}

static bool has_doubted_location(const struct check *c, uint32_t shard)
{
	const struct survive_goal *goal = c->context;

	return shard_copies(c->m, shard) >= goal->min_replicas &&
	       find_location_doubt(c->m, shard, level_of(goal));
}

static void describe_location(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct survive_goal *goal = c->context;
	const struct doubt *d = find_location_doubt(c->m, shard, level_of(goal));

	ret->requirement = goal->text;
	sb_add_phrase(&ret->message, c->m, "can't tell whether '{shard %u}' survives '{text %s}'", shard,
	              goal->text);
	sb_add_doubt(&ret->why, c->m, d);
	add_hint_to_settle(&ret->hint, c->m, d);
	set_result(c, survive_item(c, goal), REQUIREMENT_IN_DOUBT, "unknown {kind %u}", d->level);
	identify(c, ret, ID_LOCATION_IN_DOUBT, shard, goal->text, d->level);
}

void evaluate_locations(const struct check *c)
{
	ARRAY_EACH(goal, c->sv->survive, c->sv->nsurvive)
		if (goal->nsteps == 1 && goal->steps[0].nterms == 1 &&
		    find_location_doubt(c->m, NO_SHARD, level_of(goal)))
			report_finding(c, &(struct finding){"FL422", goal->pos, is_barely_met,
			                                    has_doubted_location, describe_location, goal,
			                                    .is_undecided = true});
}
