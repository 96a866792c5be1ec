/* printed_findings - chooses the findings that the text of `check` prints in full */
#include <string.h>

#include "check/result_assumptions.h"
#include "model/advice.h"
#include "output/check/summary_p.h"

static bool fails_run(const struct checked_file *file, const struct diag *d)
{
	return (int)d->severity >= file->fail_severity;
}

bool is_shown_as_assumption(const struct report *r, const struct checked_file *file,
                            const struct diag *d)
{
	return d->assumption && file->results && !r->set.verbose && !fails_run(file, d);
}

static bool is_note_with_fix_of_error(const struct diag_list *all, const struct diag *d)
{
	if (d->severity != SEVERITY_NOTE || !has_tried_advice(d) ||
	    d->advice->at->kind != ADVICE_CHANGES)
		return false;
	DIAG_EACH(other, all)
		if (other->severity == SEVERITY_ERROR && have_same_fix(other, d))
			return true;
	return false;
}

/* Returns whether a hook prints a finding that doesn't fail it. */
static bool is_for_hooks(const struct diag *d)
{
	return d->severity > SEVERITY_NOTE || d->is_undecided || !strcmp(d->code, "FL450");
}

static bool is_printed(const struct report *r, const struct checked_file *file,
                       const struct diag *d)
{
	if (r->set.verbose || fails_run(file, d))
		return true;
	if (file->edits.len || (r->set.is_hook && !is_for_hooks(d)))
		return false;
	return !is_shown_as_assumption(r, file, d) && !is_implied_by_error(file->diags, d) &&
	       !is_note_with_fix_of_error(file->diags, d);
}

/* Returns whether a note is one of several beside the errors of other services. */
static bool is_only_headline(const struct diag_list *all, const struct diag *d)
{
	size_t nothers = 0;

	DIAG_EACH(other, all) {
		const bool is_own = other->service && !strcmp(other->service, d->service);

		if (is_own && other->severity == SEVERITY_ERROR)
			return false; /* it isn't printed at all if it has the same fix */
		nothers += !is_own && other->severity == SEVERITY_NOTE && other->fault;
	}
	return all->errors && nothers > MAX_FULL_ENTRIES;
}

static bool follows_like_notes(const struct diag_list *all, const struct diag *d)
{
	size_t n = 0;

	DIAG_EACH(other, all) {
		if (other == d || n == MAX_FIXES_OF_NOTE)
			break;
		n += is_like_note(other, d);
	}
	return n == MAX_FIXES_OF_NOTE;
}

bool report_needs_advice(const struct report *r, const struct checked_file *file,
                         const struct diag *d)
{
	if (!r->format->for_people || r->set.verbose || d->severity > SEVERITY_NOTE ||
	    fails_run(file, d) || !d->service)
		return true;
	if (r->set.is_hook)
		return is_for_hooks(d);
	/* whether a note is only an assumption depends on its advice */
	return !is_only_headline(file->diags, d) &&
	       (d->assumption || !follows_like_notes(file->diags, d));
}

void select_printed_findings(const struct report *r, const struct checked_file *file,
                             struct diag_list *ret)
{
	*ret = *file->diags;
	memset(&ret->all, 0, sizeof(ret->all));
	DIAG_EACH(d, file->diags)
		if (is_printed(r, file, d))
			vec_push(&ret->all, d);
		else
			diag_discount(ret, d->severity);
}
