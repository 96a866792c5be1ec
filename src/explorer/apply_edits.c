/* apply_edits - writes edits into a copy of the explored text, and loads that */
#include "explorer/apply_edits_p.h"

#include "explorer/submission_checker_p.h"
#include "loader/load_quietly.h"
#include "model/machine_names.h"
#include "output/suggest/marked_edits.h"

bool rewrite_edits(const struct explorer_model *unedited, const struct edit_log *edits,
                   struct rewritten *ret, struct strbuf *why)
{
	return marked_edits_write(&unedited->subject.source, unedited->subject.model, edits, ret, why);
}

/* The model of an import has no file, and its machines can have several names. */
static void finish_as_import(struct model *m, const struct imported *imported)
{
	m->nfiles = 0;
	ARRAY_EACH(other, imported->names, imported->nnames)
		model_add_other_name(m, other->name, other->domain);
}

bool edits_include_fix(const struct edit_log *edits)
{
	ARRAY_EACH(group, edits->groups.at, edits->made)
		if (group->is_fix)
			return true;
	return false;
}

bool load_with_edits(struct explorer_model *w, const struct explorer_model *unedited,
                     const struct edit_log *edits, struct strbuf *why)
{
	const struct command_input *from = &unedited->subject;
	CLEANUP(rewritten_release) struct rewritten r = {0};

	if (unedited->has_saved_plan ? !rewrite_edits(unedited, edits, &r, why) :
	                               !rewrite_edited(&from->source, from->model, edits, &r, why))
		return false;
	if (unedited->has_saved_plan) { /* the model that checked the edits lacks the marks */
		rewritten_source(&r, &from->source, from->source.name, &w->subject.source);
		w->subject.model = load_quietly(&w->subject.source);
	} else {
		w->subject.model = rewritten_take_model(&r, &from->source, &w->subject.source);
	}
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
