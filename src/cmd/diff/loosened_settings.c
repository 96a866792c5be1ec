/* loosened_settings - says which edits of .faultline.yaml let more findings pass */
#include <string.h>

#include "base/path.h"
#include "check/rule_list.h"
#include "cmd/diff/diff_report.h"
#include "cmd/diff/diff_run_p.h"
#include "git/changed_files.h"

/* One settings file, in both versions. */
struct compared_settings {
	struct diff_run *c;
	const struct settings_file *at[DIFF_SIDES]; /* the nearest ones to its directory, or NULL */
	word_list changes;
};

static void compare_fail_on(struct compared_settings *s)
{
	static const uint8_t strictness[] = {
		[FAIL_ON_NEVER] = 0, [FAIL_ON_ERROR] = 1, [FAIL_ON_WARNING] = 2, [FAIL_ON_NOTE] = 3};
	int at[DIFF_SIDES];

	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		at[side] = settings_of_fail_on(s->at[side]) ? settings_of_fail_on(s->at[side])->fail_on :
		                                              DEFAULT_FAIL_ON;
	if (strictness[at[DIFF_NEW]] < strictness[at[DIFF_OLD]])
		vec_push(&s->changes, arena_printf(&s->c->arena, "'fail-on' is %s instead of %s",
		                                   fail_words[at[DIFF_NEW]], fail_words[at[DIFF_OLD]]));
}

/* Returns the severity of a code, or POLICY_IGNORE, in the files that a rule is for. */
static int severity_on_side(const struct compared_settings *s, enum diff_side side,
                            const struct rule *code, const struct policy_rule *like)
{
	const char *path = arena_printf(&s->c->arena, "%s/%s", like->folder,
	                                like->glob ? like->glob : SETTINGS_NAME);
	const struct policy_rule *found = s->at[side] ? policy_find(&s->at[side]->policy, code->code,
	                                                            false, path) :
	                                                NULL;

	return found ? found->severity : (int)code->severity;
}

/* Adds a change if one of the codes that a rule of either version names has become milder. */
static void compare_codes_of(struct compared_settings *s, const struct policy_rule *rule)
{
	for (const struct rule *code = rules; code->code; code++) {
		if (!code_has_prefix(code->code, rule->code))
			continue;
		const int now = severity_on_side(s, DIFF_NEW, code, rule);

		if (now >= severity_on_side(s, DIFF_OLD, code, rule))
			continue;
		const char *which = rule->glob ?
		                        arena_printf(&s->c->arena, "%s in %s", rule->code, rule->glob) :
		                        rule->code;

		word_list_add_once(&s->changes, now == POLICY_IGNORE ?
		                                    arena_printf(&s->c->arena, "'ignore' hides %s", which) :
		                                    arena_printf(&s->c->arena, "'severity' lowers %s to %s",
		                                                 which, severity_name((enum severity)now)));
		return;
	}
}

static void report_settings_file(struct diff_run *c, const char *path)
{
	struct compared_settings s = {
		c, .at = {revision_settings_for(revision_view_of(&c->revisions, c->range.base), path),
	              revision_settings_for(revision_view_of(&c->revisions, c->range.tip), path)}};

	compare_fail_on(&s);
	ARRAY_EACH(file, s.at, DIFF_SIDES)
		for (size_t i = 0; *file && i < (*file)->policy.len; i++)
			compare_codes_of(&s, &(*file)->policy.at[i]);
	if (s.changes.len)
		diff_note_loosened(diff_notes_of(c), path, &s.changes);
	vec_free(&s.changes);
}

void diff_report_loosened_settings(struct diff_run *c)
{
	CLEANUP(vec_release) word_list changed = {0};

	git_list_changed(c->revisions.any_file, c->range.base, c->range.tip, GIT_ADDED_OR_EDITED,
	                 &c->arena, &changed);
	VEC_EACH(path, &c->deleted.paths)
		vec_push(&changed, *path);
	VEC_EACH(path, &changed)
		if (!strcmp(path_file_name(*path), SETTINGS_NAME) && diff_sees_deletion(c, *path))
			report_settings_file(c, *path);
}
