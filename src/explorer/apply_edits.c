/* apply_edits - writes edits into a copy of the explored text, and loads that */
#include "explorer/apply_edits_p.h"

#include "explorer/submission_checker_p.h"
#include "model/machine_names.h"

bool rewrite_edits(const struct explorer_model *unedited, const struct edit_log *edits,
                   struct rewritten *ret, struct strbuf *why)
{
	return rewrite_edited(&unedited->subject.source, unedited->subject.model, edits, ret, why);
}

/* The model of an import has no file, and its machines can have several names. */
static void finish_as_import(struct model *m, const struct imported *imported)
{
	m->nfiles = 0;
	ARRAY_EACH(other, imported->names, imported->nnames)
		model_add_other_name(m, other->name, other->domain);
}

bool load_with_edits(struct explorer_model *w, const struct explorer_model *unedited,
                     const struct edit_log *edits, struct strbuf *why)
{
	const struct command_input *from = &unedited->subject;
	CLEANUP(rewritten_release) struct rewritten r = {0};

	if (!rewrite_edits(unedited, edits, &r, why))
		return false;
	w->subject.model = rewritten_take_model(&r, &from->source, &w->subject.source);
	if (!w->subject.model) {
		sb_add(why, "the file can't be loaded again");
		return false;
	}
	if (from->imported.any)
		finish_as_import(w->subject.model, &from->imported);
	w->subject.imported.any = from->imported.any;
	w->subject.imported.manifests = from->imported.manifests;
	w->files = unedited->files;
	w->file = unedited->file;
	w->session = unedited->session;
	return true;
}

bool apply_first_edits(struct explorer_model **w, const struct edit_log *edits, struct strbuf *why)
{
	if (!edits->made)
		return true;
	struct explorer_model *edited = xcalloc(1, sizeof(*edited));

	if (!load_with_edits(edited, *w, edits, why)) {
		explorer_model_free(edited);
		return false;
	}
	edited->unedited = *w;
	*w = edited;
	return true;
}

bool explorer_preview(void *with, const struct edit_log *edits, placement_visitor *visit,
                      void *context, struct strbuf *why)
{
	const struct explorer_session *s = with;
	struct explorer_model *w = xcalloc(1, sizeof(*w));
	bool ok = load_with_edits(w, without_edits(s->current), edits, why);

	if (ok) {
		const struct ui_checker checker = checker_of_file(&w->subject.source, w->subject.model);

		input_assume_quietly(w->subject.model, &s->in->input.assumed);
		visit(context, w->subject.model, &checker);
	}
	explorer_model_free(w);
	return ok;
}

/* ---- to another version of the file ---- */

static uint32_t count_replicas_on(const struct model *m, uint32_t shard, domain_id d)
{
	uint32_t n = 0;

	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		n += *place == d;
	return n;
}

/* Returns whether the new version has a replica where an edit of the old one puts it. */
static bool is_made_already(const struct model *was, const struct replica_edit *old,
                            const struct model *is, const struct replica_edit *new)
{
	return old->to != NO_DOMAIN &&
	       count_replicas_on(is, new->shard, new->to) > count_replicas_on(was, old->shard, old->to);
}

/* Returns whether the last group of `log` fits `m`. It is the group `group` of the old model. */
static bool does_group_fit(const struct explorer_model *old, size_t group, const struct model *m,
                           const struct edit_log *log, struct strbuf *why)
{
	const struct edit_log *before = ui_edits(old->ui);
	const struct replica_edit *was = edit_log_change(before, group, group + 1).edits;
	CLEANUP(changed_shards_release) changed_shards changed = {0};

	for (size_t i = edit_group_start(log, log->made - 1); i < log->all.len; i++, was++)
		if (shard_why_unmovable(m, log->all.at[i].shard) ||
		    is_made_already(without_edits(old)->subject.model, was, m, &log->all.at[i]))
			return false;
	return edit_members(m, log, &changed, why);
}

void carry_edits(const struct explorer_model *old, const struct model *m, struct edit_log *ret,
                 struct strbuf *dropped)
{
	const struct edit_log *made = ui_edits(old->ui);
	size_t first = edit_log_common_groups(made, ui_saved_edits(old->ui));

	if (old->subject.imported.any)
		first = 0; /* a plan changes no export */
	else if (!ui_count_unsaved_edits(old->ui))
		return;
	for (size_t group = first; group < made->made; group++) {
		CLEANUP(sb_release) struct strbuf actions = {0}, why = {0};
		size_t before = ret->made;

		sb_add_edit_group(&actions, old->subject.model, made, group);
		if (edit_log_parse(ret, m, sb_text(&actions), made->groups.at[group].steps, &why) &&
		    does_group_fit(old, group, m, ret, &why))
			continue;
		ret->made = before;
		edit_log_forget_undone(ret);
		sb_add(dropped, dropped->len ? "; " : "");
		sb_add_group_words(dropped, old->subject.model, made, group);
		sb_addf(dropped, ", because %s", why.len ? sb_text(&why) : "the file has changed there");
	}
}
