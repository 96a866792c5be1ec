/* other_services - lets `check` judge the rest of a file in which some services are unknown */
#include "base/text.h"
#include "pipeline/stages_p.h"

static bool has_unknown_word(const struct diag_list *diags)
{
	DIAG_EACH(d, diags)
		if (text_is_any_of(d->code, "FL020", "FL050"))
			return true;
	return false;
}

/* Steps can name any service, and a baseline must not lose the entries of the skipped ones. */
static bool needs_whole_file(const struct check_run *c)
{
	return c->in->input.after || c->set->once || c->set->write_baseline || c->set->tighten_baseline;
}

bool load_rest_of_file(struct check_run *c, struct loaded_file *file)
{
	if (file->imported.any || needs_whole_file(c) || !has_unknown_word(&file->diags))
		return false;
	file->rest_diags.cap = file->diags.cap;
	file->model = load_other_services(&file->source, &file->rest_diags, &file->left_out);
	if (file->model)
		input_assume_quietly(file->model, &c->in->input.assumed);
	return file->model;
}

void add_errors_of_left_out(const struct loaded_file *file, struct file_findings *f)
{
	ARRAY_EACH(list, f->forms, FINDING_FORMS) {
		/* the comment may be about a service that was skipped */
		DIAG_REMOVE(d, &list->diags, !strcmp(d->code, "FL414"));
		DIAG_EACH(d, &file->diags)
			if (d->severity == SEVERITY_ERROR)
				vec_push(&list->diags.all, arena_copy(&list->diags.arena, d, sizeof(*d)));
		list->diags.errors += file->diags.errors;
		diag_sort(&list->diags);
	}
}
