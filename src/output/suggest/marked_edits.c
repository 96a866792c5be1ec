/* marked_edits - writes a session's edits, with the steps of its fixes as comments */
#include "output/suggest/marked_edits.h"

#include "output/words/advice_words.h"

/* Returns the fixes among the edits as one. */
static struct advice join_fixes(struct arena *arena, const struct model *m,
                                const struct edit_log *edits)
{
	CLEANUP(vec_release) advice_parts fixes = {0};

	for (size_t i = 0; i < edits->made; i++)
		if (edits->groups.at[i].is_fix)
			vec_push(&fixes, (struct advice){m, .change = edit_log_change(edits, i, i + 1)});
	return (struct advice){m, .change = advice_join_changes(arena, fixes.at, fixes.len)};
}

bool marked_edits_write(const struct source *source, const struct model *m,
                        const struct edit_log *edits, struct rewritten *ret, struct strbuf *why)
{
	CLEANUP(vec_release) planned_lines lines = {0};

	if (!rewrite_edited(source, m, edits, ret, why))
		return false;
	const struct advice plan = join_fixes(&ret->arena, m, edits);

	advice_list_planned_lines(&ret->arena, &plan, &lines);
	const char *why_not = rewritten_mark_plan(ret, source, m, &lines);

	if (why_not)
		sb_add(why, why_not);
	return !why_not;
}
