/* edit_plan_words - the steps of an edit plan, its new requirements, and what it leaves out */
#include "output/suggest/edit_plan_words.h"

#include "base/table.h"
#include "model/offers.h"
#include "output/suggest/suggest_words.h"
#include "output/words/advice_words.h"

enum { MAX_GROUP_NAMED = 50 };

/* ---- steps ---- */

void planned_fix_list_lines(struct arena *arena, const struct planned_fix *fix, planned_lines *ret)
{
	const uint32_t service = advice_service(&fix->advice);
	CLEANUP(vec_release) advice_lines lines = {0};

	advice_list_steps(arena, &fix->advice, SIZE_MAX, &lines);
	if (fix->why)
		vec_push(&lines, (struct diag_line){.label = PLAN_WHY, .text = fix->why});
	const size_t first_note = lines.len;

	advice_list_notes(arena, &fix->advice, SIZE_MAX, &lines);
	if (lines.len == first_note && latency_gets_worse(&fix->latency)) /* a cost would say more */
		vec_push(&lines, (struct diag_line){.label = PLAN_COST,
		                                    .text = TEXT(arena, sb_add_latency_change,
		                                                 fix->advice.model, &fix->latency)});
	VEC_EACH(line, &lines)
		vec_push(ret, (struct planned_line){service, line->label, .text = line->text});
}

/* Returns the widest domain around `place` that doesn't contain `other`. */
static place_id widest_without(const struct model *m, place_id place, place_id other)
{
	if (place >= m->ndomains || other >= m->ndomains)
		return place;
	while (place != ROOT && !domain_contains(m, m->domains[place].parent, other))
		place = m->domains[place].parent;
	return place;
}

static void name_crossing(struct document *doc, const struct model *m,
                          const struct replica_edit *move, struct planned_line *step)
{
	const place_id from = widest_without(m, move->from, move->to);
	const place_id to = widest_without(m, move->to, move->from);
	const uint32_t service = model_service_of(m, move->shard);

	if (service_has_unwritten_shards(m, service)) /* the machines tell which is meant */
		step->text = document_text(doc, "move {service %u} from {place %u} to {place %u}", service,
		                           move->from, move->to);
	if (from != move->from)
		step->text = document_text(doc, "%s ({place %u} to {place %u})", step->text, from, to);
}

void planned_lines_name_crossings(struct document *doc, const struct advice *fix,
                                  struct planned_line *lines, size_t n)
{
	CLEANUP(vec_release) fix_steps steps = fix_steps_of(&doc->arena, fix);
	size_t next = 0;

	if (fix->change.nsettings) /* a step can then have several lines */
		return;
	ARRAY_EACH(line, lines, n) {
		if (line->label || next == steps.len)
			continue;
		const struct model_change *own = &steps.at[next++].part.change;

		if (own->nedits == 1 && edit_is_move(own->edits))
			name_crossing(doc, fix->model, own->edits, line);
	}
}

/* ---- services of which the same is said ---- */

struct service_group {
	const void *first; /* the entry of its first service */
	VEC(uint32_t) services;
};
struct service_groups {
	VEC(struct service_group) all;
	struct table index;
};

static void join_group(struct service_groups *groups, uint64_t key, const void *entry,
                       uint32_t service)
{
	const uint32_t i = table_find_or_add(&groups->index, key, (uint32_t)groups->all.len);

	if (i == groups->all.len)
		vec_push(&groups->all, (struct service_group){.first = entry});
	vec_push(&groups->all.at[i].services, service);
}

static void service_groups_release(struct service_groups *groups)
{
	VEC_EACH(group, &groups->all)
		vec_free(&group->services);
	vec_free(&groups->all);
	table_release(&groups->index);
}

static const char *name_group(struct document *doc, const struct service_group *group)
{
	return document_list(doc, group->services.at, group->services.len, MAX_GROUP_NAMED,
	                     sb_add_name_of_service);
}

void document_add_new_requirements(struct document *doc, const struct edit_plan *plan,
                                   bool is_saved)
{
	CLEANUP(service_groups_release) struct service_groups groups = {0};

	VEC_EACH(r, &plan->requirements)
		join_group(&groups, hash_text(hash_text(0, r->failure), r->why_unwritten), r, r->service);
	VEC_EACH(group, &groups.all) {
		const struct new_requirement *r = group->first;

		if (r->why_unwritten)
			document_line(doc, LABEL_FIX, "add '{text %s}' to the 'survive' of %s yourself: %s",
			              r->failure, name_group(doc, group), r->why_unwritten);
		else
			document_line(doc, LABEL_REQUIRES, "%s '{text %s}' to the 'survive' of %s",
			              is_saved ? "added" : "add", r->failure, name_group(doc, group));
	}
}

void document_add_left_out(struct document *doc, const struct edit_plan *plan)
{
	CLEANUP(service_groups_release) struct service_groups groups = {0};

	VEC_EACH(one, &plan->left_out)
		if (one->failure)
			join_group(&groups, hash_text(hash_text(0, one->lacks), one->fix), one, one->service);
	VEC_EACH(group, &groups.all) {
		const struct left_out_service *one = group->first;

		document_line(doc, LABEL_LEFT_OUT, group->services.len == 1 ? "%s lacks %s" : "%s lack %s",
		              name_group(doc, group), one->lacks);
		if (one->fix)
			document_detail(doc, "%s", one->fix);
	}
}

size_t edit_plan_count_unmet(const struct edit_plan *plan)
{
	size_t n = 0;

	VEC_EACH(one, &plan->left_out)
		n += one->failure != NULL;
	return n;
}
