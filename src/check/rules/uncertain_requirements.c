/*
 * uncertain_requirements - reports requirements that hold only if an unknown comes out well, FL422
 * and FL430
 */
#include <stdlib.h>
#include <string.h>

#include "analysis/unknowns/uncertain_requirements.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "output/words/phrases.h"
#include "output/words/unknown_words.h"

static void add_hint_to_settle(struct strbuf *hint, const struct model *m, const struct unknown *u)
{
	CLEANUP(sb_release) struct strbuf command = {0};

	if (sb_add_unknown_fix(hint, m, u))
		return;
	if (unknown_settling_command(&command, u))
		sb_addf(hint, "find out with: %s", sb_text(&command));
	else
		sb_add(hint, "find out, and then delete its entry in 'doubts'");
}

static int compare_domains(const void *a, const void *b)
{
	return ORDER(*(const domain_id *)a, *(const domain_id *)b);
}

/* Returns whether a replica of the shard is on or in one of the machines of an unknown. */
static bool has_uncertain_machine(const struct model *m, uint32_t shard,
                                  const struct unknown *unknown)
{
	if (!unknown->nmachines) /* which stands for all */
		return true;
	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		for (domain_id d = *place; d != ROOT; d = m->domains[d].parent)
			if (bsearch(&d, unknown->machines, unknown->nmachines, sizeof(d), compare_domains))
				return true;
	return false;
}

/* ---- unknowns about services ---- */

static const char *possible_harm(const struct uncertain_requirement *r)
{
	return r->target == TARGET_DATA ? "lose data" : "stop";
}

static void report_requirement(const struct check *c, const struct uncertain_requirement *r)
{
	CLEANUP(finding_text_release) struct finding_text w = {.requirement = r->requirement->text};
	CLEANUP(sb_release) struct strbuf interpretation = {0};

	sb_add_phrase(&w.message, c->m, "can't tell whether '{name %u}' survives '{text %s}'",
	              c->sv->name, r->requirement->text);
	sb_add_unknown(&w.why, c->m, r->unknown);
	sb_add_interpretation(&interpretation, c->m, r->unknown, NULL);
	sb_add_phrase(&w.further_why, c->m, "if %s, {name %u} can %s", sb_text(&interpretation),
	              c->sv->name, possible_harm(r));
	add_hint_to_settle(&w.hint, c->m, r->unknown);
	identify(c, &w, ID_REQUIREMENT_IN_DOUBT, r->requirement->text, r->unknown->id);
	report_text(c, "FL430", r->requirement->pos, NULL, &w);
}

/* The times of a service are unknown for a failure that it may not survive. */
static void suspect_results(const struct check *c, const struct uncertain_requirement *r)
{
	const bool is_loss = r->target == TARGET_DATA;

	set_result(c, survive_item(c, r->requirement), REQUIREMENT_UNCERTAIN, "may %s",
	           possible_harm(r));
	if (is_loss ? c->sv->rpo.set : c->sv->rto.set)
		set_result(c, time_item(c, is_loss), REQUIREMENT_UNCERTAIN, "may %s", possible_harm(r));
}

static bool has_requirement(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv->nsurvive)
			return true;
	return false;
}

static void report_unseen_shards(const struct check *c, const struct unknown *u)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

	sb_add(&w.message, "can't tell whether all shards meet the requirements");
	sb_add_unknown(&w.why, c->m, u);
	add_hint_to_settle(&w.hint, c->m, u);
	identify(c, &w, ID_UNSEEN_SHARDS, u->id);
	report_text(c, "FL430", u->pos, NULL, &w);
}

static void evaluate_unseen_shards(const struct check *c, const struct unknown *u)
{
	struct check of = *c;

	if (!u->is_of_exports) /* these report such shards themselves, at the line that shows them */
		report_unseen_shards(c, u);
	if (!c->results || u->restarts || u->spare) /* these two only limit drains */
		return;
	vec_push(&c->results->unseen, u);
	if (u->service == NO_SERVICE)
		return;
	select_service(&of, u->service);
	suspect_survival(&of, "its shards aren't all known");
}

void evaluate_uncertain_requirements(const struct check *c)
{
	CLEANUP(vec_release) uncertain_requirements found = {0};
	CLEANUP(free_pointer) bool *is_reported = xcalloc(c->m->nunknowns + 1ul, sizeof(*is_reported));
	struct check of = *c;

	uncertain_requirements_find(c->a, &found);
	VEC_EACH(r, &found) {
		select_service(&of, r->service);
		suspect_results(&of, r);
		/* one fix settles all unknowns with an ID, but each managed service has its own zones */
		const bool is_new_id = r == found.at || strcmp(r[-1].unknown->id, r->unknown->id) != 0;
		bool *has_finding = &is_reported[r->unknown - c->m->unknowns];

		if (is_new_id || (r->unknown->is_zonal && !*has_finding))
			report_requirement(&of, r);
		*has_finding = true;
	}
	ARRAY_EACH(u, c->m->unknowns, c->m->nunknowns)
		if (u->interpretation == INTERPRET_MORE && !u->verbs && unknown_is_open(u) &&
		    has_requirement(c->m))
			evaluate_unseen_shards(c, u);
}

/* ---- data that the file lacks ---- */

/* Instances without any data meet every `rpo`. These services have data, but not in the model. */
static bool has_unmodeled_data(const struct model *m, const struct service *sv)
{
	if (sv->sem.min_fragments || service_first_storage(m, sv))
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
	set_result(c, time_item(c, true), REQUIREMENT_UNCERTAIN, "its data isn't in the file");
	report_text(c, "FL430", c->sv->rpo.pos, NULL, &w);
}

/* ---- unknown locations ---- */

/* Returns the open unknown about the location of a replica, or NULL. NO_SHARD stands for any. */
static const struct unknown *find_location_unknown(const struct model *m, uint32_t shard,
                                                   uint8_t level)
{
	UNKNOWNS_EACH(u, m, NO_SERVICE)
		if (u->interpretation == INTERPRET_LOCATION && u->level == level && unknown_is_open(u) &&
		    (shard == NO_SHARD || has_uncertain_machine(m, shard, u)))
			return u;
	return NULL;
}

static uint8_t level_of(const struct survive_requirement *requirement)
{
	return requirement->steps[0].terms[0].level;
}

/*
 * Under the unknown's interpretation, its machines fail with the others, as one more domain does.
 */
static bool is_barely_met(const struct check *c, uint32_t class)
{
	const struct survive_requirement *requirement = c->context;
	const struct survive_term *term = requirement->steps[0].terms;
	struct level_requirement more;
	struct survival is, then;

	survive_require_any(&more, term->count + 1, term->level);
	analysis_survive(c->a, class, requirement, &is);
	analysis_survive(c->a, class, &more.requirement, &then);
	for (enum target t = 0; t < TARGETS; t++)
		if (requirement->targets[t] && is.holds[t] && !then.holds[t])
			return true;
	return false;
}

static bool has_uncertain_location(const struct check *c, uint32_t shard)
{
	const struct survive_requirement *requirement = c->context;

	return shard_copies(c->m, shard) >= requirement->min_replicas &&
	       find_location_unknown(c->m, shard, level_of(requirement));
}

static void describe_location(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct survive_requirement *requirement = c->context;
	const struct unknown *u = find_location_unknown(c->m, shard, level_of(requirement));

	ret->requirement = requirement->text;
	sb_add_phrase(&ret->message, c->m, "can't tell whether '{shard %u}' survives '{text %s}'", shard,
	              requirement->text);
	sb_add_unknown(&ret->why, c->m, u);
	add_hint_to_settle(&ret->hint, c->m, u);
	set_result(c, survive_item(c, requirement), REQUIREMENT_UNCERTAIN, "unknown {kind %u}",
	           u->level);
	identify(c, ret, ID_LOCATION_IN_DOUBT, shard, requirement->text, u->level);
}

void evaluate_locations(const struct check *c)
{
	ARRAY_EACH(requirement, c->sv->survive, c->sv->nsurvive)
		if (requirement->nsteps == 1 && requirement->steps[0].nterms == 1 &&
		    find_location_unknown(c->m, NO_SHARD, level_of(requirement)))
			report_finding(c, &(struct finding){"FL422", requirement->pos, is_barely_met,
			                                    has_uncertain_location, describe_location,
			                                    requirement, .is_undecided = true});
}
