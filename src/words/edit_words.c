/* edit_words - edits of the placement in words, for the explorer and its saved sessions */
#include "words/edit_words.h"

#include "model/shard.h"
#include "words/advice_words.h"
#include "words/phrases.h"

static void add_edit_words(struct strbuf *sb, const struct model *m, const struct replica_edit *e)
{
	sb_add_phrase(sb, m, "{name %u}: ", m->shards[e->shard].name);
	if (e->from == NO_DOMAIN)
		sb_add_phrase(
			sb, m, "added a %s on {place %u}",
			e->role == ROLE_VOTER || e->role == ROLES ? "replica" : role_info[e->role].name, e->to);
	else if (e->to == e->from)
		sb_add_phrase(sb, m, "made the replica on {place %u} a %s", e->to, role_info[e->role].name);
	else if (e->to == NO_DOMAIN)
		sb_add_phrase(sb, m, "removed the replica on {place %u}", e->from);
	else
		sb_add_phrase(sb, m, "moved from {place %u} to {place %u}", e->from, e->to);
}

static bool is_swap(const struct replica_edit e[2])
{
	return e[0].shard == e[1].shard && e[0].from == e[1].to && e[0].to == e[1].from &&
	       e[0].from != NO_DOMAIN && e[0].to != NO_DOMAIN;
}

void sb_add_group_words(struct strbuf *sb, const struct model *m, const struct edit_log *log,
                        size_t group)
{
	const struct model_change change = edit_log_change(log, group, group + 1);
	bool only_moves = !change.nsettings;

	ARRAY_EACH(edit, change.edits, change.nedits)
		only_moves &= edit_is_move(edit);
	if (only_moves && change.nedits == 2 && is_swap(change.edits))
		sb_add_phrase(sb, m, "{name %u}: {place %u} and {place %u} swapped roles",
		              m->shards[change.edits->shard].name, change.edits->to, change.edits->from);
	else if (change.nedits + change.nsettings > 1)
		sb_addf(sb, only_moves ? "%zu replicas moved" : "%zu edits made",
		        change.nedits + change.nsettings);
	else if (change.nedits)
		add_edit_words(sb, m, change.edits);
	else if (change.nsettings)
		sb_add_setting_edit(sb, m, change.settings);
}

void list_edits_in_words(const struct model *m, const struct edit_log *log, struct arena *arena,
                         word_list *ret)
{
	const struct model_change all = edit_log_change(log, 0, log->made);

	ARRAY_EACH(setting, all.settings, all.nsettings)
		vec_push(ret, TEXT(arena, sb_add_setting_edit, m, setting));
	ARRAY_EACH(edit, all.edits, all.nedits)
		vec_push(ret, TEXT(arena, add_edit_words, m, edit));
}
