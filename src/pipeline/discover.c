/* discover - the first stage of `check`: lists the files that the command line names */
#include "io/environment.h"
#include "io/input_file.h"
#include "loader/load_quietly.h"
#include "loader/loader.h"
#include "pipeline/stages_p.h"

/* Marks the inputs that this one includes. */
static void mark_parts_of(struct check_run *c, const struct input *whole)
{
	CLEANUP(source_release) struct source source = {0};
	const char *why;

	if (!input_file_has_type(whole->path, S_IFREG) ||
	    !input_file_read(&source, whole->path, &why) || !load_may_include(&source))
		return;
	c->nearest = settings_of_input(c, whole->path);
	if (!is_named_by_user(c, whole) && is_excluded(c, whole->path))
		return;
	source.usual_load = share_given(&c->in->input.load);
	model_free(load_quietly(&source));
	for (size_t i = 1; i < source_nfiles(&source); i++) {
		struct input *part = inputs_find(c->inputs, source_file(&source, i)->name);

		if (!part || !load_is_placement_file(source_file(&source, i)))
			continue;
		part->is_included = true;
		part->is_covered |= settings_of_input(c, part->path) == c->nearest;
	}
}

/* Files that include each other are one estate, which is checked through its outermost file. */
static void mark_included_inputs(struct check_run *c)
{
	VEC_EACH(input, &c->inputs->all)
		if (!input->is_included && input->inode)
			mark_parts_of(c, input);
	c->nearest = NULL;
}

int discover_inputs(struct check_run *c)
{
	int status = EXIT_OK;
	bool stdin_named = false;

	for (size_t i = 0; i < c->in->nwords; i++) {
		bool is_stdin = strcmp(c->in->words[i], "-") == 0;

		if (!is_stdin || !stdin_named)
			status = worse_status(status, inputs_add(c->inputs, c->in->words[i]));
		stdin_named |= is_stdin;
	}
	if (!c->set->if_ours && !hook_is_pre_commit())
		inputs_join_exports(c->inputs);
	if (c->inputs->all.len > 1)
		mark_included_inputs(c);
	return status;
}
