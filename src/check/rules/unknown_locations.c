/* unknown_locations - reports requirements that hold only if vague places turn out well, FL422 */
#include "analysis/vague_places.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/unknown_words.h"

void add_hint_to_settle(struct strbuf *hint, const struct model *m, const struct unknown *u)
{
	CLEANUP(sb_release) struct strbuf command = {0};

	if (sb_add_unknown_fix(hint, m, u))
		return;
	if (unknown_settling_command(&command, u))
		sb_addf(hint, "find out with: %s", sb_text(&command));
	else if (unknown_gap(u)->verbs)
		sb_add(hint, "try this failure on a test cluster");
	else
		sb_add(hint, "find out, and then delete its entry in 'doubts'");
}

static bool is_inside_unknown(const struct model *m, const struct unknown *u, domain_id d)
{
	ARRAY_EACH(around, u->machines, u->nmachines)
		if (*around != d && domain_contains(m, *around, d))
			return true;
	return false;
}

/* Lists the hosts at an unknown location that the current service or its dependencies use. */
static void list_unlocated_hosts(const struct check *c, const struct unknown *u, place_list *ret)
{
	const struct model *m = c->m;
	CLEANUP(free_pointer) bool *matters = xcalloc(m->nservices + 1ul, sizeof(*matters));
	CLEANUP(table_release) struct table seen = {0};

	matters[c->service] = true;
	services_mark_dependencies(m, matters);
	ARRAY_EACH(sv, m->services, m->nservices) {
		const uint32_t end = m->first_replica[sv->first_shard + sv->nshards];

		for (uint32_t i = m->first_replica[sv->first_shard]; matters[sv - m->services] && i < end;
		     i++)
			if (is_inside_unknown(m, u, m->replicas[i]) &&
			    table_find_or_add(&seen, hash_mix(m->replicas[i]), i) == i)
				vec_push(ret, m->replicas[i]);
	}
}

void add_unknown_of_service(struct strbuf *why, const struct check *c, const struct unknown *u)
{
	enum { HOSTS_NAMED = 6 };
	const struct model *m = c->m;
	CLEANUP(vec_release) place_list hosts = {0};

	if (unknown_row(u)->changes == CHANGES_LOCATIONS && !unknown_only_joins(u))
		list_unlocated_hosts(c, u, &hosts);
	if (!hosts.len) {
		sb_add_unknown(why, m, u);
		return;
	}
	sb_add_phrase(why, m, "the {level %u} of ", u->location.level);
	sb_add_list_of(why, m, hosts.at, hosts.len, HOSTS_NAMED, sb_add_place);
	sb_add(why, " is unknown");
}

/* A requirement, and the vague classes whose worst reading misses it. */
struct doubted_requirement {
	uint8_t level;
	const struct survive_requirement *survive; /* one of these two is NULL */
	const struct spread_requirement *spread;
	class_meets_spread_fn *is_met; /* for `spread` */
	struct table classes;          /* by their numbers */
};

static bool survives_only_as_stated(const struct check *c, const struct vague_class *v,
                                    const struct survive_requirement *requirement)
{
	/* FL430 reports replicas on wider domains */
	return unknown_row(v->unknown)->changes == CHANGES_LOCATIONS &&
	       vague_class_missed_target(c->a, v, requirement) != TARGETS;
}

static bool is_spread_only_as_stated(const struct check *c, const struct vague_class *v,
                                     const struct doubted_requirement *r)
{
	return r->is_met(c, analysis_class_of(c->a, v->worst.first_shard), r->spread) &&
	       !vague_class_keeps_spread(c->a, v, r->spread);
}

static void find_doubted_classes(const struct check *c, struct doubted_requirement *r)
{
	CLEANUP(vec_release) vague_class_list all = {0};

	list_vague_classes(c->a, c->service, r->level, &all);
	VEC_EACH(v, &all)
		if (r->survive ? survives_only_as_stated(c, *v, r->survive) :
		                 is_spread_only_as_stated(c, *v, r))
			table_add(&r->classes, hash_mix((*v)->number), 0);
}

static bool is_doubted_shard(const struct check *c, uint32_t shard)
{
	const struct doubted_requirement *r = c->context;
	const struct vague_class *v = vague_class_of(c->a, shard, r->level);

	return v && table_first(&r->classes, hash_mix(v->number)) != TABLE_END;
}

static void describe_doubted_shard(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	const struct doubted_requirement *r = c->context;
	const struct unknown *u = vague_class_of(c->a, shard, r->level)->unknown;

	ret->requirement = r->survive ? r->survive->text : "spread";
	if (r->survive)
		sb_add_phrase(&ret->message, c->m, "can't tell whether '{shard %u}' survives '{text %s}'",
		              shard, r->survive->text);
	else
		sb_add_phrase(&ret->message, c->m,
		              "can't tell whether '{shard %u}' meets its anti-affinity for {kinds %u}",
		              shard, r->level);
	sb_add_unknown(&ret->why, c->m, u);
	add_hint_to_settle(&ret->hint, c->m, u);
	set_result(c, r->survive ? survive_item(c, r->survive) : spread_item(c, r->spread),
	           REQUIREMENT_UNCERTAIN, "unknown {kind %u}", r->level);
	identify(c, ret, ID_LOCATION_IN_DOUBT, shard, ret->requirement, r->level);
}

/* Returns whether the requirement is in doubt. */
static bool report_if_doubted(const struct check *c, struct doubted_requirement r,
                              struct src_pos pos)
{
	find_doubted_classes(c, &r);
	const bool is_doubted = r.classes.len;

	if (is_doubted)
		report_finding(c, &(struct finding){"FL422", pos, NULL, is_doubted_shard,
		                                    describe_doubted_shard, &r, .is_undecided = true});
	table_release(&r.classes);
	return is_doubted;
}

bool report_vague_spread(const struct check *c, const struct spread_requirement *rule,
                         class_meets_spread_fn *is_met)
{
	const struct doubted_requirement r = {rule->level, .spread = rule, .is_met = is_met};

	return report_if_doubted(c, r, rule->pos);
}

bool has_location_finding(const struct check *c, const struct survive_requirement *requirement)
{
	struct doubted_requirement r = {survive_only_level(requirement), .survive = requirement};

	if (r.level)
		find_doubted_classes(c, &r);
	const bool is_doubted = r.classes.len;

	table_release(&r.classes);
	return is_doubted;
}

void evaluate_locations(const struct check *c)
{
	ARRAY_EACH(requirement, c->sv->survive, c->sv->nsurvive) {
		const struct doubted_requirement r = {survive_only_level(requirement),
		                                      .survive = requirement};

		if (r.level)
			report_if_doubted(c, r, requirement->pos);
	}
}
