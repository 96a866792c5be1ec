/* uncertain_failure_lines - the failures whose result depends on an unknown */
#include "words/uncertain_failure_lines.h"

#include "base/prose.h"
#include "words/unknown_lines.h"
#include "words/unknown_words.h"

static const char *name_failed(struct document *doc, place_id p, uint8_t level)
{
	const uint8_t own = place_level(doc->model, place_written(doc->model, p));

	if (own == level || own == LEVEL_SHARED)
		return document_text(doc, "{place %u}", p);
	return document_text(
		doc, own > level ? "the {kind %u} of {place %u}" : "one {kind %u} in {place %u}", level, p);
}

const char *document_uncertain_condition(struct document *doc, const struct uncertain_failure *f)
{
	const char *names[WORST_MAX_SIZE];

	for (uint32_t i = 0; i < f->size; i++)
		names[i] = name_failed(doc, f->domains[i], f->level);
	return document_text(doc, f->size == 1 ? "if %s fails" : "if %s fail",
	                     TEXT(&doc->arena, sb_add_list, names, f->size, "and"));
}

void document_add_uncertain_failures(struct document *doc, const struct uncertain_failures *found,
                                     unknown_list *assumptions)
{
	CLEANUP(vec_release) unknown_list named = {0};

	VEC_EACH(failure, &found->all) {
		document_line(doc, LABEL_UNCERTAIN, "%s: %s", document_uncertain_condition(doc, failure),
		              TEXT(&doc->arena, sb_add_unknown, doc->model, failure->unknown));
		vec_push(&named, failure->unknown);
		VEC_KEEP(u, assumptions, strcmp((*u)->id, failure->unknown->id) != 0);
	}
	document_add_assumptions(doc, assumptions, doc->is_verbose ? DETAIL_ALL : DETAIL_DECISIVE);
	document_add_assumed_unknowns(doc);
	if (!found->is_incomplete)
		return;
	document_line(doc, LABEL_NOT_CHECKED,
	              "whether an unknown makes a failure worse; 'whatif' tries that for one");
	document_add_other_guesses(doc, NULL, &named);
}
