/* unchecked_files - says what a person may take as checked, although it wasn't */
#include "pipeline/unchecked_files_p.h"

#include <fnmatch.h>

#include "base/prose.h"
#include "git/git.h"
#include "input/file_arguments.h"
#include "io/error_messages.h"

/* ---- collecting ---- */

void note_unchecked_file(struct check_run *c, const char *path, const char *what)
{
	for (size_t i = c->unchecked.len; i-- && c->unchecked.at[i].name == path;)
		if (!strcmp(c->unchecked.at[i].why, what))
			return;
	vec_push(&c->unchecked, (struct unchecked_file){path, what});
}

static bool has_top_key(const struct source *source, const char *key)
{
	size_t at = 0, len;

	for (const char *line; (line = source_next_line(source, &at, &len));)
		if (!strncmp(line, key, strlen(key)))
			return true;
	return false;
}

static bool has_services_and_topology(const struct source *source)
{
	return has_top_key(source, "services:") &&
	       (has_top_key(source, "topology:") || has_top_key(source, "levels:"));
}

/* A Compose file has `services`, too, but they have images. */
static bool has_replicated_services(const struct source *source)
{
	return has_top_key(source, "services:") && !strstr(source->text, "image:") &&
	       (strstr(source->text, "replicas") || strstr(source->text, "system:"));
}

bool looks_like_placement(const struct source *source)
{
	return has_services_and_topology(source) || has_replicated_services(source);
}

/* Asks git only about files that have some key of a placement. */
static bool has_lost_its_key(struct check_run *c, const char *path, const struct source *source)
{
	CLEANUP(git_file_release) struct git_file file = {0};
	CLEANUP(source_release) struct source before = {0};

	if (has_services_and_topology(source))
		return true;
	if (!source->text || !(strstr(source->text, "services") || has_top_key(source, "include:") ||
	                       has_top_key(source, "from:")))
		return false;
	if (!git_text_may_match(&c->old_placements, path) ||
	    git_show(c->affected.base, path, &c->arena, &file) != GIT_FOUND)
		return false;
	source_from_text(&before, path, sb_text(&file.text), file.text.len);
	return load_is_placement_file(&before);
}

static bool looks_like_team_file(struct check_run *c, const char *path, const struct source *source)
{
	return has_replicated_services(source) && root_files_include_neighbor(&c->roots, path);
}

void note_skipped_file(struct check_run *c, const char *path, const struct source *source)
{
	const bool has_workload = manifest_is_recognized(source, false);

	if (has_workload)
		vec_push(&c->skipped_manifests, path);
	if (!is_run_by_hook(c))
		return;
	if (has_workload ||
	    (manifest_is_recognized(source, true) && manifest_has_custom_workload(source)))
		note_unchecked_file(
			c, path,
			"Kubernetes manifests: use the hook faultline-kubernetes, or add --kubernetes");
	else if (wants_manifests(c) && has_top_key(source, "apiVersion: apps/"))
		note_unchecked_file(c, path, "manifests without 'kind'");
	else if (has_lost_its_key(c, path, source) || looks_like_team_file(c, path, source))
		note_unchecked_file(c, path, "placements without 'faultline: 1'");
}

/* ---- for a person ---- */

#define MAX_MANIFESTS_NAMED 3u

static void note_skipped_manifests(const word_list *paths, const char *advice)
{
	CLEANUP(sb_release) struct strbuf names = {0};
	size_t shown = paths->len < MAX_MANIFESTS_NAMED ? paths->len : MAX_MANIFESTS_NAMED;

	if (!paths->len)
		return;
	sb_add_names(&names, paths->at, shown, paths->len);
	print_note("Kubernetes manifests were skipped: %s; %s", sb_text(&names), advice);
}

static bool is_skipped_manifest(struct check_run *c, const char *path)
{
	c->nearest = settings_of_input(c, path);
	return !fnmatch("*.json", path, 0) && wants_manifests(c) && !is_excluded(c, path) &&
	       !manifest_check_find(&c->manifests, path) && argument_is_manifest(path, false);
}

/* Directories are searched only for YAML, which may surprise those who have turned manifests on. */
static void note_json_manifests(struct check_run *c)
{
	CLEANUP(vec_release) word_list skipped = {0};

	VEC_EACH(path, &c->inputs->other_files)
		if (is_skipped_manifest(c, *path))
			vec_push(&skipped, *path);
	note_skipped_manifests(&skipped, "to check JSON files, name them");
}

static void print_advice(struct check_run *c)
{
	note_skipped_manifests(&c->skipped_manifests, "to check them, add --kubernetes, or "
	                                              "'nodes: 3x3' in " SETTINGS_NAME);
	note_json_manifests(c);
	if (c->skipped_templates)
		print_note("Helm templates were skipped; to check them, run: "
		           "helm template CHART | faultline check -");
	if (c->manifests.nclusters > 1)
		print_note("manifests with different 'nodes' in " SETTINGS_NAME " were checked separately; "
		           "to check them together, add --nodes");
	if (c->checked_manifests && c->has_kustomization && !c->manifests.builds)
		print_note("Kustomizations were not applied; to check the result, add --kustomize");
}

/* ---- for a hook ---- */

static void note_committed_json(struct check_run *c)
{
	VEC_EACH(path, &c->affected.committed) {
		if (fnmatch("*.json", *path, 0) != 0)
			continue;
		const char *name = kustomization_name_of_path(&c->arena, *path);

		if (is_skipped_manifest(c, name))
			note_unchecked_file(c, name, "JSON manifests");
	}
	VEC_EACH(path, &c->inputs->other_files)
		if (is_skipped_manifest(c, *path))
			note_unchecked_file(c, *path, "JSON manifests");
}

/* Takes the files that are like the first one out of the list. */
static void add_first_kind(struct strbuf *line, struct check_run *c)
{
	CLEANUP(vec_release) word_list paths = {0};
	const char *what = c->unchecked.at->why;

	VEC_EACH(file, &c->unchecked)
		if (!strcmp(file->why, what))
			vec_push(&paths, file->name);
	VEC_KEEP(file, &c->unchecked, strcmp(file->why, what) != 0);
	sb_add_names(line, paths.at, paths.len > MAX_MANIFESTS_NAMED ? 1 : paths.len, paths.len);
	sb_addf(line, " (%s)%s", what, c->unchecked.len ? "; " : "");
}

static void print_line_of_hook(struct check_run *c)
{
	CLEANUP(sb_release) struct strbuf line = {0};

	note_committed_json(c);
	while (c->unchecked.len)
		add_first_kind(&line, c);
	if (line.len)
		print_note("not checked: %s", sb_text(&line));
}

void print_unchecked(struct check_run *c)
{
	if (c->skipped_load)
		print_note("--load was not checked for services without 'survive'; to check them, list "
		           "failures, such as 'survive: {load: [node]}'");
	if (is_run_by_hook(c))
		print_line_of_hook(c);
	else
		print_advice(c);
	if (c->checked_manifests && (c->in->input.after || c->in->input.load.text))
		print_note("%s has no effect on Kubernetes manifests; to try failures, run: "
		           "faultline whatif FILE kill zone-1",
		           c->in->input.after ? "--after" : "--load");
}
