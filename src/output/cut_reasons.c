/* cut_reasons - why a set of domains breaks a service: the reasons of `check`, short for a cell */
#include <string.h>

#include "analysis/whatif/lookahead.h"
#include "output/cut_reasons.h"
#include "output/design_parts.h"
#include "words/phrases.h"
#include "words/reason_words.h"
#include "words/vocabulary.h"

void add_cut_members(struct strbuf *sb, const struct model *m, const struct cut_set *set)
{
	ARRAY_EACH(p, set->domains, set->size) {
		const bool is_first = p == set->domains;
		const bool has_new_level = is_first || place_level(m, *p) != place_level(m, p[-1]);

		sb_add(sb, is_first ? "" : " + ");
		sb_add_phrase(sb, m, has_new_level ? "{domain %u}" : "{place %u}", *p);
	}
}

static const char *explain_loss(struct document *doc, const struct shard_why *why,
                                const struct shard_snapshot *now)
{
	CLEANUP(reasons_release) struct reason_list reasons = {.why = why};

	if (health_of_data(now->flags) == health_of_data(0))
		return "loses recent writes if it has the leader";
	/* without the failed places, the reason is what remains: a backup, or nothing */
	reasons_for_loss(&reasons, (struct failed_places){0}, NO_PEER);
	return document_brief_reasons(doc, &reasons);
}

static const char *explain_wait(struct document *doc, const struct shard_why *why, uint32_t first,
                                enum target target)
{
	CLEANUP(vec_release) named_ids needed = {0};

	vec_push(&needed, first);
	ARRAY_EACH(need, why->all_unmet, why->nunmet) {
		const bool stops = target == TARGET_READS ? need->stops_reads : need->stops_writes;

		if (stops && need->service != first && !doc->model->services[need->service].implied)
			vec_push(&needed, need->service);
	}
	return document_text(doc, "depends on %s",
	                     document_list(doc, needed.at, needed.len, 2, sb_add_needed_service));
}

static const char *explain_broken_shard(struct document *doc, const struct shard_why *why,
                                        const struct shard_snapshot *now, enum target target,
                                        const struct cut_set *set)
{
	CLEANUP(reasons_release) struct reason_list reasons = {.why = why};
	const struct quorum_count *q = &now->quorum;

	if (target == TARGET_DATA)
		return explain_loss(doc, why, now);
	if (now->waits_for != NO_SERVICE)
		return explain_wait(doc, why, now->waits_for, target);
	if (now->outcome.stopped_by_shard)
		return "stops with another shard";
	if (target == TARGET_WRITES && q->unit == UNIT_FRAGMENTS && q->level && q->up < q->needed)
		return document_text(doc, "%u of %u {kinds %u} left, needs %u", q->up, q->of, q->level,
		                     q->needed);
	if (target == TARGET_READS && now->outcome.live)
		reasons_for_reads(&reasons);
	else
		reasons_for_stop(&reasons, (struct failed_places){set->domains, set->size});
	return document_brief_reasons(doc, &reasons);
}

const char *explain_cut(struct document *doc, struct state *start, struct cut_subject subject,
                        const struct cut_set *set)
{
	const struct service *sv = &doc->model->services[subject.service];
	CLEANUP(vec_release) named_ids shards = {0};
	CLEANUP(shard_why_release) struct shard_why why = {.replicas = NULL};
	struct shard_snapshot then;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (!subject.shard ||
		    !strcmp(str_text(doc->model->strings, doc->model->shards[shard].name), subject.shard))
			vec_push(&shards, shard);
	const struct suspected_cut cut = {set->domains, set->size, shards.at, shards.len,
	                                  subject.target};

	if (!lookahead_broken_shard(start, &cut, &why, &then))
		return "-";
	return explain_broken_shard(doc, &why, &then, subject.target, set);
}
