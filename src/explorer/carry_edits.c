/* carry_edits - takes unsaved edits along to a newer version of the file */
#include "explorer/carry_edits_p.h"

#include "explorer/apply_edits_p.h"
#include "words/edit_words.h"

struct edit_carrier {
	const struct model *was; /* the file as it was read or saved last */
	const struct model *is;  /* the file now */
	struct edit_log *carried;
	struct strbuf *dropped;
	struct strbuf why; /* the last group doesn't fit; can be empty */
};

static uint32_t count_replicas_on(const struct model *m, uint32_t shard, domain_id d)
{
	uint32_t n = 0;

	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		n += *place == d;
	return n;
}

/* Returns whether the new version has a replica where an edit of the old one puts it. */
static bool is_made_already(const struct edit_carrier *c, const struct replica_edit *old,
                            const struct replica_edit *new)
{
	return old->to != NO_DOMAIN && count_replicas_on(c->is, new->shard, new->to) >
	                                   count_replicas_on(c->was, old->shard, old->to);
}

/* Returns whether the last carried group fits. `old` has its edits for the old version. */
static bool does_last_group_fit(struct edit_carrier *c, const struct replica_edit *old)
{
	const struct edit_log *log = c->carried;
	CLEANUP(changed_shards_release) changed_shards changed = {0};

	for (size_t i = edit_group_start(log, log->made - 1); i < log->all.len; i++, old++)
		if (shard_why_unmovable(c->is, log->all.at[i].shard) ||
		    is_made_already(c, old, &log->all.at[i]))
			return false;
	return edit_members(c->is, log, &changed, &c->why);
}

/* Carries a group by its names. Returns false if it no longer fits. */
static bool carry_group(struct edit_carrier *c, const struct edit_log *log, size_t group)
{
	CLEANUP(sb_release) struct strbuf actions = {0};
	const size_t before = c->carried->made;

	sb_add_edit_group(&actions, c->was, log, group);
	if (edit_log_parse(c->carried, c->is, sb_text(&actions), log->groups.at[group].steps,
	                   &c->why) &&
	    does_last_group_fit(c, edit_log_change(log, group, group + 1).edits))
		return true;
	c->carried->made = before;
	edit_log_forget_undone(c->carried);
	return false;
}

/*
 * Lists the edits that take a change back. Returns false if there are none, because a change
 * doesn't have the former value of a setting or role, and a leader can't be added.
 */
static bool invert_change(const struct model_change *change, edit_list *ret)
{
	for (size_t i = change->nedits; i-- > 0;) {
		const struct replica_edit *e = &change->edits[i];

		if (e->from == e->to || (e->to == NO_DOMAIN && (!e->replica || e->role == ROLES)))
			return false;
		vec_push(ret, (struct replica_edit){e->shard, ANY_REPLICA, e->to, e->from, e->role});
	}
	return !change->nsettings;
}

/* Carries the opposite of a group that was saved and then undone. */
static bool carry_undo(struct edit_carrier *c, const struct edit_log *saved, size_t group)
{
	const struct model_change change = edit_log_change(saved, group, group + 1);
	CLEANUP(edit_log_release) struct edit_log inverse = {0};
	CLEANUP(vec_release) edit_list edits = {0};

	if (!invert_change(&change, &edits)) {
		sb_add(&c->why, "it was saved; take it back in an editor");
		return false;
	}
	edit_log_add(&inverse, edits.at, edits.len, saved->groups.at[group].steps);
	return carry_group(c, &inverse, 0);
}

static void report_dropped(struct edit_carrier *c, const char *prefix, const struct edit_log *log,
                           size_t group)
{
	sb_addf(c->dropped, "%s%s", c->dropped->len ? "; " : "", prefix);
	sb_add_group_words(c->dropped, c->was, log, group);
	sb_addf(c->dropped, ", because %s",
	        c->why.len ? sb_text(&c->why) : "the file has changed there");
	sb_clear(&c->why);
}

/* Carries what leads from the edits in the file to those in force. */
static void carry_difference(struct edit_carrier *c, const struct edit_log *in_file,
                             const struct edit_log *made)
{
	const size_t common = edit_log_common_groups(made, in_file);

	for (size_t group = in_file->made; group-- > common;)
		if (!carry_undo(c, in_file, group))
			report_dropped(c, "undoing ", in_file, group);
	for (size_t group = common; group < made->made; group++)
		if (!carry_group(c, made, group))
			report_dropped(c, "", made, group);
}

void carry_edits(const struct explorer_model *old, const struct model *m, struct edit_log *ret,
                 struct strbuf *dropped)
{
	const struct edit_log none = {0};
	const struct edit_log *in_file = old->subject.imported.any ? &none : ui_saved_edits(old->ui);
	struct edit_carrier c = {without_edits(old)->subject.model, m, ret, .dropped = dropped};

	if (!old->subject.imported.any && !ui_count_unsaved_edits(old->ui))
		return;
	struct explorer_model *saved = xcalloc(1, sizeof(*saved));

	if (in_file->made && load_with_edits(saved, without_edits(old), in_file, &c.why))
		c.was = saved->subject.model;
	carry_difference(&c, in_file, ui_edits(old->ui));
	explorer_model_free(saved);
	sb_release(&c.why);
}
