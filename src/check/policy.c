/* policy - applies settings that ignore findings or change their severity */
#include <string.h>

#include "base/glob.h"
#include "base/path.h"
#include "check/policy.h"
#include "check/suppress.h"

static bool applies_to(const struct policy_rule *r, const char *code, const char *path)
{
	if (!code_has_prefix(code, r->code))
		return false;
	if (!r->glob)
		return true;
	const char *relative = path_relative_to(path, r->folder);
	return relative && glob_matches(r->glob, relative);
}

/* Returns whether `r` takes precedence over `other`. */
static bool takes_precedence(const struct policy_rule *r, const struct policy_rule *other)
{
	size_t len = strlen(r->code), others = strlen(other->code);

	if (r->distance != other->distance)
		return r->distance < other->distance;
	if (len != others)
		return len > others;
	if (!r->glob != !other->glob)
		return r->glob != NULL;
	return r->severity == POLICY_IGNORE && other->severity != POLICY_IGNORE;
}

const struct policy_rule *policy_find(const policy *p, const char *code, bool wanted,
                                      const char *path)
{
	const struct policy_rule *best = NULL;

	VEC_EACH(r, p)
		if ((!wanted || r->severity != POLICY_IGNORE) && (!best || takes_precedence(r, best)) &&
		    applies_to(r, code, path))
			best = r;
	return best;
}

bool policy_names_code(const policy *p, const char *code, const char *path)
{
	VEC_EACH(r, p)
		if (r->severity != POLICY_IGNORE && strlen(r->code) == strlen(code) &&
		    applies_to(r, code, path))
			return true;
	return false;
}

/* Sets the severity of a finding. Returns false if the policy ignores it. */
static bool apply_policy(const policy *p, const struct selection *selection,
                         const char *const *paths, struct diag *d)
{
	bool wanted = selection->selected.len && selection_has(selection, d->code);
	const struct policy_rule *r =
		code_is_of_file(d->code) ? NULL : policy_find(p, d->code, wanted, paths[d->pos.file]);

	if (r && r->severity != POLICY_IGNORE)
		d->severity = (enum severity)r->severity;
	return !r || r->severity != POLICY_IGNORE;
}

void policy_apply(const policy *p, const struct selection *selection, const char *const *paths,
                  struct diag_list *diags, suppressed_list *suppressed)
{
	DIAG_EACH(d, diags)
		diag_discount(diags, d->severity);
	DIAG_KEEP(d, diags, apply_policy(p, selection, paths, d));
	DIAG_EACH(d, diags)
		diag_count(diags, d->severity);
	VEC_KEEP(s, suppressed, apply_policy(p, selection, paths, &s->diag));
}
