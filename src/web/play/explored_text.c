/* explored_text - opens the text of the playground in the explorer, and writes its edits back. */
#include "check/missed_requirements.h"
#include "check/suppress.h"
#include "engine/state.h"
#include "loader/load_quietly.h"
#include "loader/rewrite/rewrite.h"
#include "output/suggest/marked_edits.h"
#include "ui/ui.h"
#include "web/page/page_p.h"
#include "web/play/play_p.h"
#include "yaml/ignore_comments.h"

/* A text and its model. */
struct explored_text { struct source source; struct model *model; };

static struct explored_text unedited; /* as the explorer was opened with it */
static struct explored_text latest;   /* after the last edit; without a model before the first */
static char *name;
static struct strbuf edited; /* its text after the last edit */

static void explored_text_release(struct explored_text *t)
{
	model_free(t->model);
	source_release(&t->source);
	t->model = NULL;
}

static void pack_text_model(const struct explored_text *t, const step_list *steps, bool lesson,
                            struct strbuf *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct shared_file file = {
		.name = name, .title = t->model->title, .lesson = lesson, .model = t->model,
		.steps = steps->at, .nsteps = (uint32_t)steps->len,
	};

	ignore_comments_find(&t->source, &arena, &file.ignored);
	VEC_KEEP(comment, &file.ignored, *comment->reason); /* others have no effect */
	pack_shared_file(&(struct packer){.out = ret}, &file);
	vec_free(&file.ignored);
}

/* ---- edits ---- */

/* Returns false with the reason. The caller releases `ret` in any case. */
static bool load_edited_text(const struct edit_log *edits, struct explored_text *ret,
                             struct strbuf *why)
{
	CLEANUP(rewritten_release) struct rewritten r = {0};

	if (!rewrite_edited(&unedited.source, unedited.model, edits, &r, why))
		return false;
	VEC_EACH(changed, &r.files)
		if (changed->file) {
			sb_addf(why, "this page can't change %s, which the text includes",
			        source_file(&unedited.source, changed->file)->name);
			return false;
		}
	ret->model = rewritten_take_model(&r, &unedited.source, &ret->source);
	return ret->model != NULL;
}

/* Sets `edited` to the text as the terminal saves it: with the steps of its fixes as comments. */
static bool save_text(const struct edit_log *edits, struct strbuf *why)
{
	CLEANUP(rewritten_release) struct rewritten r = {0};
	CLEANUP(source_release) struct source saved = {0};

	if (!marked_edits_write(&unedited.source, unedited.model, edits, &r, why))
		return false;
	rewritten_source(&r, &unedited.source, name, &saved);
	sb_clear(&edited);
	sb_addn(&edited, saved.text, saved.len);
	return true;
}

static bool write_edits(const struct edit_log *edits, struct strbuf *ret_packed, struct strbuf *why)
{
	CLEANUP(explored_text_release) struct explored_text t = {.model = NULL};

	if (!load_edited_text(edits, &t, why) || !save_text(edits, why))
		return false;
	pack_text_model(&t, &(step_list){0}, false, ret_packed);
	const struct explored_text older = latest;
	latest = t;
	t = older;
	return true;
}

static struct model_text attach_text(struct model *unpacked)
{
	const struct explored_text *t = latest.model ? &latest : &unedited;

	if (!t->model || t->model->nservices != unpacked->nservices)
		return (struct model_text){0};
	for (uint32_t v = 0; v < unpacked->nservices; v++)
		unpacked->services[v].offers = t->model->services[v].offers;
	return rewrite_text_of_model(&t->source);
}

void suppress_ignored(void *source, struct diag_list *diags)
{
	CLEANUP(vec_release) ignore_comment_list ignored = {0};
	CLEANUP(vec_release) suppressed_list suppressed = {0};

	ignore_comments_find(source, &diags->arena, &ignored);
	suppress_findings(diags, &ignored, &(struct selection){0}, &suppressed);
}

static void find_missed_in_text(void *source, struct engine *e, struct diag_list *ret)
{
	check_missed_requirements(e, suppress_ignored, source, ret);
}

static bool preview_edits(void *with, const struct edit_log *edits, placement_visitor *visit,
                          void *context, struct strbuf *why)
{
	CLEANUP(explored_text_release) struct explored_text t = {.model = NULL};

	(void)with;
	if (!load_edited_text(edits, &t, why))
		return false;
	visit(context, t.model,
	      &(struct ui_checker){&t.source, find_missed_in_text, .suppress = suppress_ignored});
	return true;
}

/* Returns the text after the last edit of the explorer, or "" if there was none. */
const char *EXPORT(play_edited)(void)
{
	return sb_text(&edited);
}

/* Returns the steps that the explorer has taken. */
const char *EXPORT(play_explored)(void)
{
	add_failure_lines(begin_answer(), page_state());
	return end_answer();
}

/* ---- opening ---- */

/* Opens the explorer with a copy of the shown placement, after these failures. */
void EXPORT(play_explore)(const char *lines)
{
	CLEANUP(failures_release) struct failures f;
	struct strbuf packed = {0};

	explored_text_release(&unedited);
	explored_text_release(&latest);
	free(name);
	name = xstrdup(shown.text.name);
	rewritten_source(&(struct rewritten){0}, &shown.text, name, &unedited.source);
	unedited.model = load_quietly(&unedited.source);
	sb_clear(&edited);
	page_editor.editor = (struct ui_editor){.preview = preview_edits, .saves_at_once = true};
	page_editor.write = write_edits;
	page_editor.attach_text = attach_text;
	failures_read(unedited.model, lines, &f);
	/* a lesson would replace the failures by its own */
	pack_text_model(&unedited, &f.all, unedited.model->nlesson && !*lines, &packed);
	page_show((unsigned char *)packed.text, packed.len);
}
