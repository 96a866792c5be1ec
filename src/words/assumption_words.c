/* assumption_words - what a result assumes, as sentences that several services can share */
#include "words/assumption_words.h"

#include <string.h>

#include "base/prose.h"
#include "base/shell_words.h"
#include "engine/state.h"
#include "model/service.h"
#include "words/name_words.h"
#include "words/outcome_text.h"
#include "words/phrases.h"

enum { NAMES_IN_ASSUMPTION = 4 };

struct stated_assumption assumption_about(const struct model *m, uint32_t service, const char *id,
                                          struct arena *arena)
{
	return (struct stated_assumption){id, service, .before = "", .after = "",
	                                  .name = TEXT(arena, sb_add_row_name, m, service)};
}

struct stated_assumption assumption_of_unknown(const struct model *m, const struct unknown *u,
                                               struct arena *arena)
{
	struct stated_assumption a = assumption_about(m, u->service, u->id, arena);
	const char *text = TEXT(arena, sb_add_phrase, m, "{text %s}", u->assumes);

	a.unknown = u;
	a.fix = u->fix;
	a.shows_fix = unknown_value(u)->is_default_time;
	if (unknown_value(u)->is_default_time) {
		a.before = arena_printf(arena, "%s for ", text);
	} else if (unknown_counts_copies(u)) {
		a.before = "each machine of ";
		a.after = arena_printf(arena, " has a copy, not only the usual %u",
		                       m->services[u->service].usual_copies.n);
	} else if (unknown_is_missing_need(u)) {
		a.after = arena_printf(arena, " keeps %s", text);
	} else if (model_count_own_services(m) > 1) {
		a.before = "for ";
		a.after = arena_printf(arena, ", %s", text);
	} else {
		a.before = text;
		a.name = "";
	}
	return a;
}

static struct stated_assumption assumption_of_time(const struct model *m, uint32_t service,
                                                   enum rto_part part, struct arena *arena)
{
	struct stated_assumption a = assumption_about(m, service, rto_part_names[part], arena);
	const char *length = TEXT(arena, sb_add_phrase, m, "{exact %jd}",
	                          rto_part_length(&m->services[service].sem, part));

	a.fix = arena_printf(arena, "set '%s'", a.id);
	a.shows_fix = true;
	if (part == RTO_OPERATOR) {
		a.before = arena_printf(arena, "a person needs %s to attend to ", length);
	} else if (part == RTO_RESTORE) {
		a.before = "a restore of ";
		a.after = arena_printf(arena, " takes %s", length);
	} else {
		a.before = "promoting ";
		a.after = " takes no time";
	}
	return a;
}

void assumptions_add_times(const struct model *m, const uint16_t *parts, struct arena *arena,
                           assumption_list *ret)
{
	for (enum rto_part part = 0; part < RTO_PARTS; part++)
		for (uint32_t v = 0; v < m->nservices; v++)
			if (parts[v] >> part & 1)
				vec_push(ret, assumption_of_time(m, v, part, arena));
}

static bool says_the_same(const struct stated_assumption *a, const struct stated_assumption *b)
{
	return !strcmp(a->before, b->before) && !strcmp(a->after, b->after);
}

const char *document_take_assumption(struct document *doc, assumption_list *left)
{
	const struct stated_assumption first = left->at[0];
	CLEANUP(vec_release) word_list names = {0};

	VEC_EACH(a, left)
		if (says_the_same(a, &first))
			word_list_add_once(&names, a->name);
	VEC_KEEP(a, left, !says_the_same(a, &first));
	const size_t shown = MAX((size_t)NAMES_IN_ASSUMPTION,
	                         document_limit(doc, names.len, NAMES_IN_ASSUMPTION));
	const char *before = !*first.before && names.len > 1 ? "each of " : first.before;
	const char *text = document_text(doc, "%s%s%s", before,
	                                 TEXT(&doc->arena, sb_add_names, names.at, shown, names.len),
	                                 first.after);

	return first.shows_fix ? document_text(doc, "%s; {text %s}", text, first.fix) : text;
}

void document_add_assumed_times(struct document *doc, const uint16_t *parts)
{
	CLEANUP(vec_release) assumption_list left = {0};

	assumptions_add_times(doc->model, parts, &doc->arena, &left);
	while (left.len)
		document_line(doc, LABEL_ASSUMES, "%s", document_take_assumption(doc, &left));
}
