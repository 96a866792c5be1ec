/* marked_edits - writes a session's edits, with the steps of its fixes as comments */
#include "output/suggest/marked_edits.h"

#include <string.h>

#include "advice/new_leaders.h"
#include "model/shard.h"
#include "words/advice_words.h"

/* Returns the role of the member that an edit of the log removes. */
static uint8_t role_of_removed(const struct model *m, const struct edit_log *log,
                               const struct replica_edit *removal)
{
	domain_id at = removal->from;

	for (const struct replica_edit *edit = removal; edit != log->all.at;) {
		edit--;
		if (edit->shard != removal->shard || edit->to != at)
			continue;
		if (edit->role != ROLES)
			return edit->role;
		at = edit->from;
	}
	for (uint32_t i = 0; i < shard_size(m, removal->shard); i++)
		if (shard_places(m, removal->shard)[i] == at)
			return shard_roles(m, removal->shard)[i];
	return ROLE_VOTER;
}

/* Returns a copy of a log with the roles of removed members, which the journal doesn't keep. */
static struct edit_log with_removed_roles(const struct model *m, const struct edit_log *log)
{
	struct edit_log copy = edit_log_copy(log);

	ARRAY_EACH(edit, copy.all.at, edit_group_start(log, log->made))
		if (edit->to == NO_DOMAIN && edit->role == ROLES)
			edit->role = role_of_removed(m, &copy, edit);
	return copy;
}

/* A new requirement is no step on any server. */
static struct model_change without_survive(struct arena *arena, struct model_change change)
{
	CLEANUP(vec_release) setting_edits others = {0};

	ARRAY_EACH(setting, change.settings, change.nsettings)
		if (strcmp(setting->key, "survive") != 0)
			vec_push(&others, *setting);
	return (struct model_change){change.edits, change.nedits, ARENA_COPY(arena, &others),
	                             others.len};
}

/* Returns the fixes among the edits as one. */
static struct advice join_fixes(struct arena *arena, const struct model *m,
                                const struct edit_log *edits)
{
	CLEANUP(vec_release) advice_parts fixes = {0};

	for (size_t i = 0; i < edits->made; i++)
		if (edits->groups.at[i].is_fix)
			vec_push(&fixes, (struct advice){m, .change = edit_log_change(edits, i, i + 1)});
	return (struct advice){
		m, .change = without_survive(arena, advice_join_changes(arena, fixes.at, fixes.len))};
}

bool marked_edits_write(const struct source *source, const struct model *m,
                        const struct edit_log *edits, struct rewritten *ret, struct strbuf *why)
{
	CLEANUP(vec_release) planned_lines lines = {0};
	CLEANUP(edit_log_release) struct edit_log complete = with_removed_roles(m, edits);
	CLEANUP(arena_release) struct arena arena = {0};
	const struct advice plan = join_fixes(&arena, m, &complete);
	const struct model_text text = rewrite_text_of_model(source);
	const struct leader_question q = {m, &text, edit_log_change(edits, 0, edits->made),
	                                  .steps = plan.change};

	advice_list_planned_lines(&arena, &plan, &lines);
	const struct model_change all = new_leaders_list_first(&arena, &q, &lines);

	if (!rewrite_change(source, m, &all, ret, why))
		return false;
	const char *why_not = rewritten_mark_plan(ret, source, m, &lines);

	if (why_not)
		sb_add(why, why_not);
	return !why_not;
}
