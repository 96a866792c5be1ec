/* overlay_check - checks what overlays build in place of their files, with `check --kustomize` */
#include <string.h>

#include "base/messages.h"
#include "base/path.h"
#include "base/repository.h"
#include "base/text.h"
#include "input/kustomize/overlay_build.h"
#include "input/settings/suppressed_findings.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "pipeline/manifests/manifest_check.h"

/* ---- which overlays there are ---- */

/* Without a repository, it is the working directory, or else what the command line names. */
static const char *top_of(struct manifest_check *m, const char *real_path)
{
	char *directory = arena_strndup(&m->arena, real_path,
	                                (size_t)(strrchr(real_path, '/') - real_path));
	CLEANUP(free_pointer) char *repository = repository_above(directory), *here = path_real(".");

	if (repository)
		return arena_strdup(&m->arena, repository);
	if (here && path_relative_to(real_path, here))
		return arena_strdup(&m->arena, here);
	ARRAY_EACH(word, m->in->words, m->in->nwords) {
		CLEANUP(free_pointer) char *named = path_real(*word);

		if (named && strcmp(named, real_path) != 0 && path_relative_to(real_path, named))
			return arena_strdup(&m->arena, named);
	}
	return directory;
}

static struct settings_file *settings_of(const struct manifest_check *m, const char *path)
{
	return m->settings ? settings_for(m->settings, path) : NULL;
}

void overlays_add_input(struct manifest_check *m, const char *path)
{
	CLEANUP(free_pointer) char *real = strcmp(path, "-") ? path_real(path) : NULL;

	if (!real && strcmp(path, "-") != 0) /* a commit deletes it */
		real = path_in_real_directory(path);
	if (!real)
		return;
	kustomizations_find(&m->kustomizations, real, top_of(m, real));
	vec_push(&m->inputs, arena_strdup(&m->arena, real));
}

bool overlays_have_input(struct manifest_check *m)
{
	VEC_EACH(path, &m->inputs) {
		CLEANUP(vec_release) kustomization_list above = {0};

		kustomizations_above(&m->kustomizations, *path, &above);
		if (above.len)
			return true;
	}
	return false;
}

static void find_deployers(struct manifest_check *m, const struct checked_manifest *f)
{
	struct kustomizations *k = &m->kustomizations;
	const char *top = top_of(m, f->real_path);
	const size_t first = k->all.len;

	if (f->is_unchanged)
		kustomizations_find(k, f->real_path, top);
	kustomizations_add_deployers(k, &f->source, f->real_path, top);
	for (size_t i = first; i < k->all.len; i++)
		k->all.at[i]->is_changed = k->all.at[i]->is_of_deployer && !f->is_unchanged;
}

static void mark_including(struct manifest_check *m, const char *input)
{
	CLEANUP(vec_release) kustomization_list above = {0};

	kustomizations_above(&m->kustomizations, input, &above);
	VEC_EACH(one, &above) {
		(*one)->has_input = true;
		(*one)->is_changed |= !strcmp((*one)->path, input);
		VEC_EACH(patch, &(*one)->patches)
			(*one)->is_changed |= !strcmp(*patch, input);
	}
}

/* Returns whether a changed kustomization may patch a file, or gives values to its variables. */
static bool is_changed_from_above(struct manifest_check *m, const struct checked_manifest *f)
{
	CLEANUP(vec_release) kustomization_list above = {0};

	kustomizations_above(&m->kustomizations, f->real_path, &above);
	VEC_EACH(one, &above) {
		if (!(*one)->is_changed)
			continue;
		if ((*one)->substitutes && strstr(f->source.text, "${") &&
		    manifest_is_recognized(&f->source, false))
			return true;
		VEC_EACH(change, &(*one)->changes)
			if ((!change->kind || strstr(f->source.text, change->kind)) &&
			    manifest_is_recognized(&f->source, false))
				return true;
	}
	return false;
}

static void mark_deployed(struct manifest_check *m, const struct kustomization *deployer)
{
	VEC_EACH(child, &deployer->children)
		mark_including(m, (*child)->path);
	VEC_EACH(one, &m->kustomizations.all)
		(*one)->has_input |= !deployer->children.len &&
		                     path_relative_to((*one)->path, deployer->directory);
}

static void follow_changes(struct manifest_check *m)
{
	VEC_EACH(path, &m->inputs)
		mark_including(m, *path);
	VEC_EACH(f, &m->files)
		if ((*f)->is_unchanged && (*f)->real_path && is_changed_from_above(m, *f))
			(*f)->is_unchanged = false;
	VEC_EACH(one, &m->kustomizations.all)
		if (m->is_in_hook && (*one)->is_of_deployer && (*one)->is_changed &&
		    ((*one)->substitutes || (*one)->changes.len))
			mark_deployed(m, *one);
}

static int compare_overlays(const void *a, const void *b)
{
	return strcmp((*(struct kustomization *const *)a)->path,
	              (*(struct kustomization *const *)b)->path);
}

static void list_overlays(struct manifest_check *m, kustomization_list *ret)
{
	const struct settings_file *who;

	VEC_EACH(one, &m->kustomizations.all)
		if (kustomization_is_outermost(*one) && ((*one)->has_input || m->is_in_hook) &&
		    !settings_exclude(settings_of(m, (*one)->name), (*one)->path, &who))
			vec_push(ret, *one);
	vec_sort(ret, compare_overlays);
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

	if (f) {
		f->is_affected = true;
		return f;
	}
	const char *name = kustomization_name_of_path(&m->arena, real_path);

	if (manifest_check_add(m, name, settings_of(m, name), false) != EXIT_OK)
		return NULL;
	f = m->files.at[m->files.len - 1];
	f->is_built = f->is_affected = true;
	return f;
}

static bool has_finding(const struct diag_list *diags, const struct diag *d)
{
	DIAG_EACH(known, diags)
		if (known->pos.line == d->pos.line && known->severity == d->severity &&
		    !strcmp(known->code, d->code) && !strcmp(known->message, d->message))
			return true;
	return false;
}

static bool is_ignored_at(const struct manifest_check *m, struct value_origin place, struct diag d)
{
	CLEANUP(diag_release) struct diag_list trial = {0};

	d.pos = place.pos;
	diag_add_copy(&trial, &d);
	suppressed_findings_remove(&place.file->source, 0, m->settings != NULL, &trial);
	DIAG_EACH(left, &trial)
		if (!strcmp(left->code, d.code))
			return false;
	return true;
}

/* A finding that a manifest ignores stays there, even if a kustomization overrides the value. */
static struct value_origin place_finding(const struct manifest_check *m,
                                         const struct origins *origins, const struct diag *d)
{
	const struct value_origin origin = origins_find(origins, d->pos);
	const struct value_origin written = origins_find_in_manifests(origins, d->pos);
	const bool is_elsewhere = written.file != origin.file || written.pos.line != origin.pos.line;

	return is_elsewhere && is_ignored_at(m, written, *d) ? written : origin;
}

/*
 * Overlays with a common base have the same findings, of which the first one counts. A baseline
 * accepts each of them on its own.
 */
static int move_finding(struct manifest_check *m, const struct kustomization *overlay,
                        const struct origins *origins, struct diag d)
{
	const struct value_origin origin = place_finding(m, origins, &d);
	struct checked_manifest *f = file_for_findings(m,
	                                               origin.file ? origin.file->path : overlay->path);

	if (!f)
		return EXIT_IO;
	d.pos = origin.file ? origin.pos : (struct src_pos){.line = 1, .col = 1};
	d.also = (struct src_pos){0};
	d.overlay = overlay->name;
	if (!m->has_baseline && has_finding(&f->diags, &d))
		return EXIT_OK;
	diag_add_detail(&m->arena, &d, arena_printf(&m->arena, "as built by %s", overlay->name));
	diag_add_copy(&f->diags, &d);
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
	kustomization_list_changes(&m->kustomizations, overlay->path, true, &output->changes);
	output->variables = kustomization_list_variables(&m->kustomizations, overlay->path);
	origins_read(&origins, &output->source, parts);
	mark_parts_built(m, parts);
	int status = manifest_check_alone(m, output);
	struct checked_manifest *own = file_for_findings(m, overlay->path);

	if (!own)
		return EXIT_IO;
	own->workloads = output->workloads;
	own->room = output->room;
	DIAG_EACH(d, &output->diags)
		status = worse_status(status, move_finding(m, overlay, &origins, *d));
	return status;
}

/* ---- an overlay that isn't built ---- */

struct overlay_plan {
	struct kustomization *overlay;
	kustomization_list parts;
	const struct kustomization *refused; /* the first part with an obstacle, or NULL */
	enum overlay_content content;
};

/* An overlay that we refuse to build may be fine, and no edit would settle a warning about it. */
static enum severity severity_of_unbuilt(const struct manifest_check *m,
                                         const struct overlay_plan *plan)
{
	if (plan->content < CONTENT_WORKLOADS || (plan->refused && !plan->refused->is_broken))
		return SEVERITY_NOTE;
	return plan->refused || !m->kustomize ? SEVERITY_WARNING : SEVERITY_ERROR;
}

/* Returns an error of Kustomize without the words that have a path or a name. */
static const char *kind_of_failure(struct arena *a, const char *error)
{
	struct strbuf kind = {0};

	sb_add(&kind, "Kustomize fails:");
	for (const char *word = error; *word; word += strspn(word, " ")) {
		const size_t len = strcspn(word, " ");

		if (strcspn(word, " /.'\"") == len && strncmp(word, "Error:", len) != 0) {
			sb_addc(&kind, ' ');
			sb_add_clean(&kind, word, len);
		}
		word += len;
	}
	return sb_to_arena(&kind, a);
}

static int report_unbuilt(struct manifest_check *m, const struct overlay_plan *plan,
                          const char *why)
{
	const struct kustomization *refused = plan->refused, *overlay = plan->overlay;
	struct checked_manifest *f = file_for_findings(m, refused ? refused->path : overlay->path);

	if (!f)
		return EXIT_IO;
	const char *directory = kustomization_name_of_path(&m->arena, overlay->directory);
	const char *in_repository = path_relative_to(overlay->directory, overlay->top);
	struct diag *d = diag_add(
		&f->diags, "FL611", severity_of_unbuilt(m, plan),
		refused ? refused->obstacle_pos : (struct src_pos){.line = 1, .col = 1},
		refused ? MSG_OVERLAY_NOT_BUILT : MSG_OVERLAY_FAILS, directory);

	/* the same in each clone and from each directory */
	d->service = in_repository ? in_repository : ".";
	diag_identity(&f->diags, d, refused ? MSG_OVERLAY_NOT_BUILT : MSG_OVERLAY_FAILS, d->service);
	d->overlay = overlay->name;
	d->units = "unbuilt overlays";
	diag_add_detail(&m->arena, d, why);
	if (refused && !refused->is_broken)
		diag_hint(&f->diags, d, "if you trust it, build it yourself: kustomize build DIR | "
		                        "faultline check -");
	else
		diag_hint(&f->diags, d, "correct the overlay, so that 'kustomize build' accepts it");
	d->cause = refused ? refused->obstacle_kind : kind_of_failure(&m->arena, why);
	return EXIT_OK;
}

/* ---- all overlays ---- */

static void mark_checked(const struct overlay_plan *plan)
{
	VEC_EACH(part, &plan->parts)
		(*part)->is_checked = true;
}

static int build_and_check(struct manifest_check *m, const struct overlay_plan *plan)
{
	CLEANUP(sb_release) struct strbuf why = {0};
	struct source built;

	switch (overlay_build(plan->overlay, m->work_limit, &built, &why)) {
	case BUILD_DONE:
		mark_checked(plan);
		return check_output(m, plan->overlay, &plan->parts, &built);
	case BUILD_FAILED:
		return report_unbuilt(m, plan, sb_text(&why));
	case BUILD_NO_TOOL:
		print_note("--kustomize needs 'kustomize' or 'kubectl' in PATH");
		return EXIT_IO;
	case BUILD_STOPPED:
		break;
	}
	return EXIT_OK;
}

static int follow_plan(struct manifest_check *m, const struct overlay_plan *plan)
{
	if (plan->refused)
		return plan->overlay->has_input ? report_unbuilt(m, plan, plan->refused->obstacle) :
		                                  EXIT_OK;
	if (plan->content == CONTENT_NO_PODS)
		mark_checked(plan);
	else if (plan->overlay->has_input)
		return build_and_check(m, plan);
	else /* as in a full check, its files aren't in one cluster with the changed ones */
		mark_parts_built(m, &plan->parts);
	return EXIT_OK;
}

static int check_overlay(struct manifest_check *m, struct kustomization *overlay)
{
	struct overlay_plan plan = {.overlay = overlay};

	kustomizations_below(&m->kustomizations, overlay, &plan.parts);
	VEC_EACH(part, &plan.parts) {
		if (!plan.refused && (*part)->obstacle)
			plan.refused = *part;
		if (plan.content < CONTENT_WORKLOADS)
			plan.content = MAX(plan.content, kustomization_content(*part));
	}
	const int status = follow_plan(m, &plan);

	vec_free(&plan.parts);
	return status;
}

int overlays_check(struct manifest_check *m)
{
	const bool builds_if_possible = m->kubernetes && !m->new_only;
	CLEANUP(vec_release) kustomization_list overlays = {0};
	int status = EXIT_OK;

	m->builds = m->kustomize || (builds_if_possible && kustomize_is_installed());
	m->lacks_kustomize = builds_if_possible && !m->builds;
	VEC_EACH(f, &m->files)
		if ((*f)->real_path)
			find_deployers(m, *f);
	flux_variables_find(m);
	follow_changes(m);
	if (m->builds && (m->files.len || overlays_have_input(m)))
		list_overlays(m, &overlays);
	for (size_t i = 0; i < overlays.len && status == EXIT_OK && !work_ended(m->work_limit); i++)
		status = check_overlay(m, overlays.at[i]);
	VEC_EACH(f, &m->files) {
		if (!(*f)->real_path || (*f)->is_built)
			continue;
		(*f)->variables = kustomization_list_variables(&m->kustomizations, (*f)->real_path);
		if (!(*f)->is_named) /* a file that a person names is checked as it is written */
			kustomization_list_changes(&m->kustomizations, (*f)->real_path, false, &(*f)->changes);
	}
	return status;
}
