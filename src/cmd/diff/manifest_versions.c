/* manifest_versions - places the versions of a manifest */

#include "base/text.h"
#include "cmd/diff/diff_run_p.h"
#include "diff/diff_result.h"
#include "input/manifest_nodes.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

bool diff_has_nodes(struct diff_run *c, const char *path)
{
	struct settings_file *nearest = settings_for(&c->settings, path);

	/* invalid settings were perhaps meant to set nodes */
	return c->in->input.nodes || settings_of_nodes(nearest) || settings_with_errors(nearest);
}

/* ---- placing ---- */

typedef VEC(struct source) source_list;

static void add_copy_of(const struct source *source, source_list *ret)
{
	struct source copy;

	source_from_text(&copy, source->name, source->text, source->len);
	vec_push(ret, copy);
}

/* Adds the files beside a version that may apply to its workloads, at the same revision. */
static void add_companions(struct diff_run *c, const struct file_version *v, source_list *ret)
{
	const struct source written = file_version_as_written(v);
	const struct manifest_directory *directory = revision_manifests_beside(
		revision_view_of(&c->revisions, v->revision), written.name);
	const struct listed_manifest *own = manifest_directory_find(directory, written.name);

	if (!own || !own->outline.workloads.len)
		return;
	VEC_EACH(file, &directory->files)
		if (manifest_outline_applies_to(&file->outline, &written))
			add_copy_of(&file->source, ret);
}

int diff_place_version(struct diff_run *c, const struct file_version *like,
                       struct manifest_version how, struct file_version *ret)
{
	CLEANUP(vec_release) source_list sources = {0};
	struct read_error unread;

	add_copy_of(source_file(&like->source, like->imported.any), &sources);
	if (c->set->revision)
		add_companions(c, like, &sources);
	if (like->revision)
		how.survive_from = revision_workload_settings(
			revision_view_of(&c->revisions, like->revision), file_version_as_written(like).name);
	how.is_of_revision = like->revision;
	how.ret_workloads = &ret->workloads;
	source_release(&ret->source);
	const int status = manifest_nodes_place(c->in, &how, sources.at, sources.len, &ret->source,
	                                        &ret->imported, &unread);

	ret->lacks_neighbors = c->by_git;
	if (status == EXIT_IO)
		return report_read_error(unread.path, unread.why);
	return status == EXIT_USAGE ? status : EXIT_OK; /* errors come up when it is loaded */
}

int diff_place_manifest(struct diff_run *c, struct file_version *v, const char *path)
{
	v->placed_as = (struct manifest_version){
		.path = path,
		.is_named = !c->by_git || (c->set->revision && !hook_is_pre_commit()),
	};
	return diff_place_version(c, v, v->placed_as, v);
}

/* ---- workloads that aren't compared ---- */

bool diff_has_critical_workload(const struct file_version *v)
{
	VEC_EACH(w, &v->workloads.all)
		if (w->is_critical)
			return true;
	DIAG_EACH(d, &v->imported.findings) /* about a topic, or pods that no node accepts */
		if (d->severity > SEVERITY_NOTE && text_is_any_of(d->code, "FL601", "FL602", "FL603"))
			return true;
	return v->workloads.topics.len > 0;
}
