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
