/* overlay_check - checks what overlays build in place of their files, with `check --kustomize` */
#include <string.h>

#include "base/messages.h"
#include "base/path.h"
#include "base/repository.h"
#include "base/text.h"
#include "cli/check/manifest_check_p.h"
#include "cli/check/overlay_build_p.h"
#include "cli/error_messages_p.h"

/* ---- which overlays there are ---- */

/* Without a repository, it is the working directory, or else what the command line names. */
static const char *top_of(struct manifest_check *m, const char *real_path)
{
	char *folder = arena_strndup(&m->arena, real_path,
	                             (size_t)(strrchr(real_path, '/') - real_path));
	CLEANUP(free_pointer) char *repository = repository_above(folder), *here = path_real(".");

	if (repository)
		return arena_strdup(&m->arena, repository);
	if (here && path_relative_to(real_path, here))
		return arena_strdup(&m->arena, here);
	ARRAY_EACH(word, m->in->words, m->in->nwords) {
		CLEANUP(free_pointer) char *named = path_real(*word);

		if (named && strcmp(named, real_path) != 0 && path_relative_to(real_path, named))
			return arena_strdup(&m->arena, named);
	}
	return folder;
}

static struct settings_file *settings_of(const struct manifest_check *m, const char *path)
{
	return m->settings ? settings_for(m->settings, path) : NULL;
}

static bool is_new_overlay(const struct manifest_check *m, const struct kustomization *one)
{
	const struct settings_file *who;

	if (!is_outermost(one))
		return false;
	VEC_EACH(known, &m->overlays)
		if (*known == one)
			return false;
	return !settings_exclude(settings_of(m, one->name), one->path, &who);
}

void note_kustomized_input(struct manifest_check *m, const char *path)
{
	CLEANUP(free_pointer) char *real = strcmp(path, "-") ? path_real(path) : NULL;

	if (!real)
		return;
	kustomizations_find(&m->kustomizations, real, top_of(m, real));
	vec_push(&m->inputs, arena_strdup(&m->arena, real));
}

static int compare_overlays(const void *a, const void *b)
{
	return strcmp((*(struct kustomization *const *)a)->path,
	              (*(struct kustomization *const *)b)->path);
}

/* Lists the outermost kustomizations that include an input. */
static void find_overlays(struct manifest_check *m)
{
	VEC_EACH(path, &m->inputs) {
		CLEANUP(vec_release) kustomization_list above = {0};

		kustomizations_above(&m->kustomizations, *path, &above);
		VEC_EACH(one, &above)
			if (is_new_overlay(m, *one))
				vec_push(&m->overlays, *one);
	}
	vec_sort(&m->overlays, compare_overlays);
}

/* ---- findings in the files of an overlay ---- */

static struct checked_manifest *find_file(const struct manifest_check *m, const char *real_path)
{
	VEC_EACH(f, &m->files)
		if ((*f)->real_path && !strcmp((*f)->real_path, real_path))
			return *f;
	return NULL;
}

/* Adds a file that is no input, only for its findings. Returns NULL after a message. */
static struct checked_manifest *file_for_findings(struct manifest_check *m, const char *real_path)
{
	struct checked_manifest *f = find_file(m, real_path);

	if (f)
		return f;
	const char *name = name_of_real_path(&m->arena, real_path);

	if (manifest_check_add(m, name, settings_of(m, name), false) != EXIT_OK)
		return NULL;
	f = m->files.at[m->files.len - 1];
	f->is_built = true;
	return f;
}

static bool has_finding(const struct diag_list *diags, const struct diag *d)
{
	VEC_EACH(known, &diags->all)
		if (known->pos.line == d->pos.line && known->severity == d->severity &&
		    !strcmp(known->code, d->code) && !strcmp(known->message, d->message))
			return true;
	return false;
}

/* Adds a reason to a finding, whose other reasons stay as they are. */
static void add_reason(struct arena *a, struct diag *d, const char *reason)
{
	struct strbuf clean = {0};
	size_t n = 0;

	while (d->details && d->details[n])
		n++;
	const char **details = arena_alloc(a, (n + 2) * sizeof(*details));

	for (size_t i = 0; i < n; i++)
		details[i] = d->details[i];
	sb_add_clean(&clean, reason, strlen(reason));
	details[n] = sb_to_arena(&clean, a);
	d->details = details;
}

/* Overlays with a common base have the same findings, of which the first one counts. */
static int move_finding(struct manifest_check *m, const struct kustomization *overlay,
                        const struct origins *origins, struct diag d)
{
	const char *origin = find_origin(origins, &d.pos);
	struct checked_manifest *f = file_for_findings(m, origin ? origin : overlay->path);

	if (!f)
		return EXIT_IO;
	if (!origin)
		d.pos = (struct src_pos){.line = 1, .col = 1};
	d.also = (struct src_pos){0};
	if (has_finding(&f->diags, &d))
		return EXIT_OK;
	add_reason(&m->arena, &d, arena_printf(&m->arena, "as built by %s", overlay->name));
	vec_push(&f->diags.all, d);
	diag_count(&f->diags, d.severity);
	return EXIT_OK;
}

/* ---- one overlay ---- */

static void mark_built(const struct manifest_check *m, const char *real_path)
{
	struct checked_manifest *f = find_file(m, real_path);

	if (f)
		f->is_built = true;
}

static void mark_parts_built(const struct manifest_check *m, const kustomization_list *parts)
{
	VEC_EACH(part, parts) {
		mark_built(m, (*part)->path);
		VEC_EACH(path, &(*part)->resources)
			mark_built(m, *path);
		VEC_EACH(path, &(*part)->patches)
			mark_built(m, *path);
	}
}

/* Takes over `built`. The overlay's own file gets the table of the workloads. */
static int check_output(struct manifest_check *m, const struct kustomization *overlay,
                        const kustomization_list *parts, const struct source *built)
{
	struct checked_manifest *output = xcalloc(1, sizeof(*output));
	CLEANUP(origins_release) struct origins origins;

	*output = (struct checked_manifest){
		.path = overlay->name, .nearest = settings_of(m, overlay->name), .source = *built,
	};
	vec_push(&m->outputs, output);
	list_changes(&m->kustomizations, overlay->path, true, &output->changes);
	origins_read(&origins, &output->source, parts);
	mark_parts_built(m, parts);
	int status = manifest_check_alone(m, output);
	struct checked_manifest *own = file_for_findings(m, overlay->path);

	if (!own)
		return EXIT_IO;
	own->workloads = output->workloads;
	own->room = output->room;
	VEC_EACH(d, &output->diags.all)
		status = worse_status(status, move_finding(m, overlay, &origins, *d));
	return status;
}

/* `culprit` is the overlay, or a kustomization that it includes. */
static int report_unbuilt(struct manifest_check *m, const struct kustomization *overlay,
                          const struct kustomization *culprit, const char *why)
{
	struct checked_manifest *f = file_for_findings(m, culprit->path);
	const bool is_refused = culprit->obstacle != NULL;

	if (!f)
		return EXIT_IO;
	const char *folder = name_of_real_path(&f->diags.arena, overlay->folder);
	struct diag *d = diag_add(
		&f->diags, "FL605", is_refused ? SEVERITY_WARNING : SEVERITY_ERROR,
		is_refused ? culprit->obstacle_pos : (struct src_pos){.line = 1, .col = 1},
		is_refused ? MSG_OVERLAY_NOT_BUILT : MSG_OVERLAY_FAILS, folder);

	d->service = folder;
	add_reason(&m->arena, d, why);
	if (is_refused)
		diag_hint(&f->diags, d, "if you trust it, build it yourself: kustomize build DIR | "
		                        "faultline check -");
	d->cause = d->hint;
	return EXIT_OK;
}

static int check_overlay(struct manifest_check *m, struct kustomization *overlay)
{
	CLEANUP(vec_release) kustomization_list parts = {0};
	CLEANUP(sb_release) struct strbuf why = {0};
	struct source built;

	kustomizations_below(&m->kustomizations, overlay, &parts);
	VEC_EACH(part, &parts)
		if ((*part)->obstacle)
			return report_unbuilt(m, overlay, *part, (*part)->obstacle);
	switch (build_overlay(overlay, m->work_limit, &built, &why)) {
	case BUILD_DONE:
		return check_output(m, overlay, &parts, &built);
	case BUILD_FAILED:
		return report_unbuilt(m, overlay, overlay, sb_text(&why));
	case BUILD_NO_TOOL:
		print_note("--kustomize needs 'kustomize' or 'kubectl' in PATH");
		return EXIT_IO;
	case BUILD_STOPPED:
		break;
	}
	return EXIT_OK;
}

/* ---- all files ---- */

int apply_kustomizations(struct manifest_check *m)
{
	int status = EXIT_OK;

	VEC_EACH(f, &m->files)
		if ((*f)->real_path)
			kustomizations_add_deployers(&m->kustomizations, &(*f)->source,
			                             top_of(m, (*f)->real_path));
	if (m->in->set.kustomize)
		find_overlays(m);
	for (size_t i = 0; i < m->overlays.len && status == EXIT_OK && !work_ended(m->work_limit); i++)
		status = check_overlay(m, m->overlays.at[i]);
	/* a file that a person names is checked as it is written */
	VEC_EACH(f, &m->files)
		if ((*f)->real_path && !(*f)->is_built && !(*f)->is_named)
			list_changes(&m->kustomizations, (*f)->real_path, false, &(*f)->changes);
	return status;
}
