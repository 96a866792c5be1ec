/* assumption_lines - prints what the results of `check` assume, and what exports don't show */
#include <string.h>

#include "base/text.h"
#include "check/result_assumptions.h"
#include "output/check/summary_p.h"
#include "words/need_mode_lines.h"
#include "words/unknown_lines.h"
#include "words/unknown_words.h"

#define UNKNOWNS_SHOWN 3u
#define MAX_ASSUMPTIONS 8u /* of several files */

/* The line after the last one that has room becomes a count if more follow. */
static void add_assumption(struct report *r, const struct checked_file *file, const char *text)
{
	struct document *doc = &r->state->closing;

	if (!r->set.verbose && !file->is_alone && r->state->assumptions++ > MAX_ASSUMPTIONS)
		return;
	r->state->last_assumption = doc->lines.len;
	document_line(doc, LABEL_ASSUMES, "{text %s}", text);
	if (!file->is_alone)
		document_subject(doc, "{file %s}", file_at_position(file, (struct src_pos){0})->name);
}

/* Files have a finding for each of these unknowns, but exports only for some. */
static void add_unknowns(struct document *doc, const struct checked_file *file)
{
	size_t n = 0;

	if (file->results->reports_unseen_of_exports)
		return;
	VEC_EACH(d, &file->results->unseen) {
		CLEANUP(sb_release) struct strbuf text = {0};

		if (!(*d)->is_of_exports || n++ >= UNKNOWNS_SHOWN)
			continue;
		sb_add_unknown(&text, file->model, *d);
		document_line(doc, LABEL_UNKNOWN, "%s", sb_text(&text));
		sb_clear(&text);
		if (unknown_settling_command(&text, *d)) {
			document_line(doc, LABEL_FIND_OUT, "%s", "");
			document_command(doc, "%s", sb_text(&text));
		} else if (sb_add_unknown_fix(&text, file->model, *d)) {
			document_line(doc, LABEL_FIND_OUT, "%s", sb_text(&text));
		}
	}
	if (n > UNKNOWNS_SHOWN)
		document_line(doc, LABEL_UNKNOWN, "and %zu more, which 'faultline import' lists",
		              n - UNKNOWNS_SHOWN);
}

/* Returns whether the text has a finding or a line `unknown` in place of an assumption. */
static bool is_shown_otherwise(const struct report *r, const struct checked_file *file,
                               const uncertain_services *uncertain,
                               const struct stated_assumption *a)
{
	if (!a->finding)
		return false;
	VEC_EACH(service, uncertain)
		if (*service == a->service && text_is_any_of(a->id, "FL420", "FL429"))
			return true;
	return !is_shown_as_assumption(r, file, a->finding);
}

/* Adds one line for the first assumption and all that say the same, and takes them out. */
static void add_first_assumption(struct report *r, const struct checked_file *file,
                                 assumption_list *left)
{
	struct document *doc = &r->state->closing;
	const struct stated_assumption first = left->at[0];

	add_assumption(r, file, document_take_assumption(doc, left));
	if (first.finding && !strcmp(first.id, "FL408") && file->is_alone)
		doc->lines.at[doc->lines.len - 1].label = LABEL_RISK;
	if (first.unknown && r->set.verbose)
		document_add_way_to_check(doc, first.unknown, DETAIL_ALL);
	else if (first.finding || (first.unknown && !first.shows_fix))
		r->state->hides_fixes = true;
}

void add_assumptions(struct report *r, const struct checked_file *file,
                     const uncertain_services *uncertain)
{
	const struct assuming_check check = {file->analysis, file->results, file->diags,
	                                     r->set.verbose};
	CLEANUP(vec_release) assumption_list left = {0};

	if (!file->analysis || !file->results)
		return;
	assumptions_of_results(&check, &r->state->closing.arena, &left);
	VEC_KEEP(a, &left, !is_shown_otherwise(r, file, uncertain, a));
	VEC_KEEP(a, &left, !a->is_minor || r->set.verbose);
	add_unknowns(&r->state->closing, file);
	while (left.len)
		add_first_assumption(r, file, &left);
	if (r->set.verbose)
		document_add_need_modes_of_findings(&r->state->closing, file->model, file->diags);
}

void count_hidden_assumptions(struct report *r)
{
	struct document *doc = &r->state->closing;

	if (r->state->assumptions > MAX_ASSUMPTIONS + 1)
		doc->lines.at[r->state->last_assumption] = (struct document_line){
			LABEL_ASSUMES,
			.text = document_text(doc, "and %zu more", r->state->assumptions - MAX_ASSUMPTIONS)};
}
