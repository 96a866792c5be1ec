/* shared_lines - what an answer assumes about switches and power feeds */
#include "words/shared_lines.h"

#include "analysis/shared_overlap.h"
#include "model/actions.h"
#include "model/model.h"

static const char *action_as_typed(struct document *doc, enum verb verb, place_id p)
{
	const struct action a = action_on(verb, p, NO_PLACE);

	return TEXT(&doc->arena, sb_add_action, doc->model, &a);
}

static void add_clean_shutdown(struct document *doc, const struct state *s)
{
	enum { MAX_DRAINED_NAMED = 3 };
	const struct model *m = doc->model;
	CLEANUP(vec_release) place_list drained = {0};

	for (uint32_t i = 0; i < m->nshared; i++)
		if (m->shared[i].nmembers && state_mark(s, m->ndomains + i) == MARK_DRAINED)
			vec_push(&drained, m->ndomains + i);
	if (!drained.len)
		return;
	document_line(doc, LABEL_ASSUMES, "you shut down the members of %s first",
	              document_list(doc, drained.at, drained.len, MAX_DRAINED_NAMED, sb_add_place));
	document_detail(doc, "to pull a network cable, ask about '%s'",
	                action_as_typed(doc, VERB_ISOLATE, *drained.at));
	document_detail(doc, "to cut the power, ask about '%s'",
	                action_as_typed(doc, VERB_KILL, *drained.at));
}

static void add_unmodeled_redundancy(struct document *doc, const struct state *s)
{
	const struct model *m = doc->model;
	CLEANUP(free_pointer) place_id *partners = shared_find_overlaps(m);

	for (uint32_t i = 0; i < m->nshared; i++) {
		if (partners[i] == NO_PLACE || !state_is_out_of_service(s, m->ndomains + i))
			continue;
		document_line(doc, LABEL_ASSUMES,
		              "members of both {place %u} and {place %u} fail with either", m->ndomains + i,
		              partners[i]);
		document_detail(doc, "if either one is enough, add 'paired_with: {place %u}' to {place %u}",
		                partners[i], m->ndomains + i);
		return;
	}
}

void document_add_shared_assumptions(struct document *doc, const struct state *s)
{
	add_clean_shutdown(doc, s);
	add_unmodeled_redundancy(doc, s);
}
