/*
 * policy - settings that ignore findings or change their severity, by code and file.
 *
 * The settings closest to a file take precedence. In one settings file, longer prefixes of codes
 * come first, then rules with a pattern, then 'ignore' before a severity, then the order in the
 * file. File errors (FL0xx) can't be changed.
 */
#ifndef CHECK_POLICY_H
#define CHECK_POLICY_H

#include "check/suppress.h"

#define POLICY_IGNORE -1

struct policy_rule {
	const char *code;   /* code or prefix of codes */
	const char *glob;   /* relative to `folder`; NULL for all files in it */
	const char *folder; /* real path of the settings file's directory */
	int severity;       /* enum severity or POLICY_IGNORE */
	/* number of settings files that are closer to the checked file */
	unsigned distance;
	const char *who;    /* file and position of the setting, for messages */
	uint32_t line;
};
typedef VEC(struct policy_rule) policy;

/*
 * Returns the rule that applies to a code in the file with this real path, or NULL. `wanted`: the
 * user selected the code by name, so rules that ignore it don't apply.
 */
const struct policy_rule *policy_find(const policy *p, const char *code, bool wanted,
                                      const char *path);
/* Returns whether a rule gives this very code a severity in that file, and not just its prefix. */
bool policy_names_code(const policy *p, const char *code, const char *path);
/*
 * Changes severities and removes ignored findings in both lists. `paths` has the real path of each
 * file, by the file number in positions. Codes in `selection` are not ignored.
 */
void policy_apply(const policy *p, const struct selection *selection, const char *const *paths,
                  struct diag_list *diags, suppressed_list *suppressed);

#endif
