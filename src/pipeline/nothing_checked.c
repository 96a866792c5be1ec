/* nothing_checked - fails a run that has checked no file, and says what would have worked */
#include "pipeline/nothing_checked_p.h"

#include <fnmatch.h>
#include <string.h>

#include "base/path.h"
#include "base/prose.h"
#include "base/text.h"
#include "check/rule_list.h"
#include "input/file_arguments.h"
#include "io/input_file.h"
#include "loader/loader.h"
#include "pipeline/unchecked_files_p.h"

#define MAX_FILES_NAMED 3u
#define MAX_OTHER_FILES_READ 500u /* a search can find any number of logs and tables */

/* Why a file wasn't checked. The likeliest mistakes come first. */
enum skip_reason {
	SKIP_HIDDEN,
	SKIP_EXCLUDED,
	SKIP_WITHOUT_KEY,
	SKIP_MANIFEST,
	SKIP_TEMPLATE,
	SKIP_UNSEEN_WORKLOADS,
	SKIP_EXPORT,
	SKIP_JSON,
	SKIP_LINK,
	SKIP_REASONS,
	SKIP_UNRELATED, /* it is for another program */
};

/* The headline has the way out, too, because some formats print nothing else. */
static const struct {
	const char *headline, *label;
} skip_texts[SKIP_REASONS] = {
	[SKIP_HIDDEN] = {"hidden files and directories must be named", "hidden"},
	[SKIP_EXCLUDED] = {"excluded files must be named", "excluded in " SETTINGS_NAME},
	[SKIP_WITHOUT_KEY] = {"a placement needs 'faultline: 1'", "without 'faultline: 1'"},
	[SKIP_MANIFEST] = {"manifests need --kubernetes", "Kubernetes manifests"},
	[SKIP_TEMPLATE] = {"Helm templates must be rendered first", "Helm templates"},
	[SKIP_UNSEEN_WORKLOADS] = {"these manifests must be rendered first",
                               "manifests that don't show their pods"},
	[SKIP_EXPORT] = {"exports must be named", "exports"},
	[SKIP_JSON] = {"JSON files must be named", "JSON files"},
	[SKIP_LINK] = {"links must be named", "links that a search doesn't follow"},
};

struct skipped_files {
	struct check_run *c;
	word_list paths[SKIP_REASONS];
	const char *hidden_entry; /* the hidden file or directory that has the first hidden path */
	size_t others_read;
};

static void skipped_files_release(struct skipped_files *s)
{
	ARRAY_EACH(paths, s->paths, SKIP_REASONS)
		vec_free(paths);
}

/* ---- why each file was skipped ---- */

static bool is_workload_file(const struct source *source)
{
	return manifest_is_recognized(source, false) ||
	       (manifest_is_recognized(source, true) && manifest_has_custom_workload(source));
}

/* Returns the directory of the chart that has a file among its templates, or NULL. */
static const char *find_chart(struct arena *a, const char *path)
{
	for (const char *at = path; (at = strstr(at, "templates/")); at++) {
		const int len = (int)(at - path);

		if (input_file_has_type(arena_printf(a, "%.*sChart.yaml", len, path), S_IFREG))
			return len ? arena_strndup(a, path, (size_t)len - 1) : ".";
	}
	return NULL;
}

/* Returns why a YAML file that a search has found wasn't checked. */
static enum skip_reason find_skip_reason(struct check_run *c, const char *path,
                                         const struct source *source, bool is_hidden)
{
	const struct checked_manifest *manifest = manifest_check_find(&c->manifests, path);
	const bool has_workloads = is_workload_file(source);

	c->nearest = settings_of_input(c, path);
	if (has_workloads && strstr(source->text, "{{") && find_chart(&c->arena, path))
		return SKIP_TEMPLATE;
	if (has_workloads || load_is_placement_file(source)) {
		if (is_excluded(c, path))
			return SKIP_EXCLUDED;
		if (is_hidden)
			return SKIP_HIDDEN;
	}
	if (manifest)
		return manifest->is_template ? SKIP_TEMPLATE : SKIP_UNRELATED;
	if (has_workloads)
		return SKIP_MANIFEST;
	if (looks_like_placement(source))
		return SKIP_WITHOUT_KEY;
	if (is_hidden || manifest_is_recognized(source, true))
		return SKIP_UNRELATED;
	return argument_is_export(path) ? SKIP_EXPORT : SKIP_UNRELATED;
}

static void add_skipped(struct skipped_files *s, enum skip_reason reason, const char *path)
{
	if (reason != SKIP_UNRELATED)
		vec_push(&s->paths[reason], arena_strdup(&s->c->arena, path));
}

static void examine_yaml_file(struct skipped_files *s, const char *path, bool is_hidden)
{
	CLEANUP(source_release) struct source source = {0};
	const char *why;

	if (!work_read_clock(&s->c->task.work_limit) && input_file_read(&source, path, &why))
		add_skipped(s, find_skip_reason(s->c, path, &source, is_hidden), path);
}

static void examine_other_file(struct skipped_files *s, const char *path)
{
	CLEANUP(source_release) struct source source = {0};
	const char *why;

	if (s->others_read++ >= MAX_OTHER_FILES_READ || work_read_clock(&s->c->task.work_limit))
		return;
	if (argument_is_export(path))
		add_skipped(s, SKIP_EXPORT, path);
	else if (!fnmatch("*.json", path, 0) && input_file_read(&source, path, &why) &&
	         (load_is_placement_file(&source) || is_workload_file(&source)))
		add_skipped(s, SKIP_JSON, path);
}

/* Searches the hidden files and directories, and those that are hidden inside them. */
static void examine_hidden_entries(struct skipped_files *s, const word_list *entries)
{
	VEC_EACH(entry, entries) {
		CLEANUP(inputs_release) struct inputs found = {.ignores_errors = true};

		inputs_add(&found, *entry);
		VEC_EACH(input, &found.all)
			examine_yaml_file(s, input->path, true);
		if (!s->hidden_entry && s->paths[SKIP_HIDDEN].len)
			s->hidden_entry = arena_strdup(&s->c->arena, *entry);
		examine_hidden_entries(s, &found.hidden);
	}
}

static void examine_skipped_files(struct skipped_files *s)
{
	const struct inputs *inputs = s->c->inputs;

	VEC_EACH(input, &inputs->all)
		examine_yaml_file(s, input->path, false);
	VEC_EACH(path, &s->c->unseen_workloads)
		add_skipped(s, SKIP_UNSEEN_WORKLOADS, *path);
	VEC_EACH(path, &inputs->other_files)
		examine_other_file(s, *path);
	examine_hidden_entries(s, &inputs->hidden);
	VEC_EACH(path, &inputs->outside_links)
		add_skipped(s, SKIP_LINK, *path);
	VEC_EACH(path, &inputs->linked_directories)
		add_skipped(s, SKIP_LINK, *path);
}

/* ---- what would have worked ---- */

static const char *quote_path(struct arena *a, const char *path)
{
	return TEXT(a, sb_add_for_bash, path, '\0');
}

static const char *advise_on_hidden(const struct skipped_files *s, struct arena *a)
{
	const bool needs_option = argument_is_manifest(*s->paths[SKIP_HIDDEN].at, true);

	return arena_printf(a, "name it: faultline check %s%s", needs_option ? "--kubernetes " : "",
	                    quote_path(a, s->hidden_entry));
}

/* The exports of one directory are taken to be those of one cluster. */
static const char *advise_on_exports(const word_list *paths, struct arena *a)
{
	struct strbuf advice = {0};
	const size_t directory_len = (size_t)(path_file_name(*paths->at) - *paths->at);

	sb_add(&advice, "name the exports of one cluster: faultline check");
	VEC_EACH(path, paths)
		if (path_file_name(*path) == *path + directory_len &&
		    !strncmp(*path, *paths->at, directory_len))
			sb_addf(&advice, " %s", quote_path(a, *path));
	return sb_to_arena(&advice, a);
}

static const char *advise_on_skipped(const struct skipped_files *s, enum skip_reason reason)
{
	struct arena *a = &s->c->arena;
	const char *first = *s->paths[reason].at, *chart = find_chart(a, first);

	switch (reason) {
	case SKIP_HIDDEN:
		return advise_on_hidden(s, a);
	case SKIP_EXCLUDED:
		return arena_printf(a, "take it out of 'exclude', or name it: faultline check %s",
		                    quote_path(a, first));
	case SKIP_WITHOUT_KEY:
		return arena_printf(a, "add 'faultline: 1' at the top of %s", first);
	case SKIP_MANIFEST:
		return "add --kubernetes, or 'nodes: 3x3' in " SETTINGS_NAME;
	case SKIP_TEMPLATE:
		return arena_printf(a, "render them: helm template %s | faultline check -",
		                    chart ? quote_path(a, chart) : "CHART");
	case SKIP_UNSEEN_WORKLOADS:
		return "pipe what they deploy into 'faultline check -', as from 'helm template' or "
			   "'kustomize build'";
	case SKIP_EXPORT:
		return advise_on_exports(&s->paths[reason], a);
	default:
		return arena_printf(a, "name it: faultline check %s", quote_path(a, first));
	}
}

/* ---- the finding ---- */

static const char *clean_text(struct diag_list *diags, const char *text)
{
	return TEXT(&diags->arena, sb_add_clean, text, strlen(text));
}

static const char *list_skipped(struct diag_list *diags, const word_list *paths, const char *label)
{
	const char *names = TEXT(&diags->arena, sb_add_names, paths->at,
	                         MIN(paths->len, MAX_FILES_NAMED), paths->len);

	return arena_printf(&diags->arena, "%s: %s", label, clean_text(diags, names));
}

/* Adds a reason and a way out for each kind of skipped file. There must be one. */
static void explain_skipped(const struct skipped_files *s, struct diag_list *diags, struct diag *d)
{
	const char **reasons = arena_alloc(&diags->arena, (SKIP_REASONS + 1) * sizeof(*reasons));
	struct diag_line *advice = arena_alloc(&diags->arena, (SKIP_REASONS + 1) * sizeof(*advice));
	size_t n = 0;

	for (enum skip_reason reason = 0; reason < SKIP_REASONS; reason++) {
		if (!s->paths[reason].len)
			continue;
		reasons[n] = list_skipped(diags, &s->paths[reason], skip_texts[reason].label);
		advice[n].label = n ? "or" : "fix";
		advice[n++].text = clean_text(diags, advise_on_skipped(s, reason));
	}
	d->details = reasons;
	d->advice_lines = advice;
	d->hint = advice[0].text;
	d->alternative = advice[1].text;
}

/* Returns SKIP_REASONS if nothing was skipped that could have been checked. */
static enum skip_reason find_first_reason(const struct skipped_files *s)
{
	enum skip_reason first = 0;

	while (first < SKIP_REASONS && !s->paths[first].len)
		first++;
	return first;
}

/* Returns whether a manifest was read whose resources, such as Services, create no pods. */
static bool has_read_other_resources(const struct check_run *c)
{
	VEC_EACH(m, &c->manifests.files)
		if (strstr((*m)->source.text, "apiVersion"))
			return true;
	return false;
}

static void add_nothing_checked(const struct skipped_files *s, struct diag_list *diags)
{
	const enum skip_reason first = find_first_reason(s);
	struct diag *d = diag_error(
		diags, "FL017", (struct src_pos){0}, "nothing was checked: %s",
		first < SKIP_REASONS ? skip_texts[first].headline : "no placement or workload was found");

	diag_identity(diags, d, "nothing was checked");
	if (first < SKIP_REASONS)
		explain_skipped(s, diags, d);
	else
		diag_hint(diags, d, "check the path; if it may have no placements, add --if-ours");
}

bool report_if_nothing_checked(struct check_run *c)
{
	if (c->has_checked || is_run_by_hook(c) || c->findings.status != EXIT_OK ||
	    findings_have_failed(&c->findings) || work_ended(&c->task.work_limit))
		return false;
	CLEANUP(skipped_files_release) struct skipped_files skipped = {.c = c};
	CLEANUP(diag_release) struct diag_list diags = {0};
	const struct source directory = {.name = *c->in->words};

	examine_skipped_files(&skipped);
	if (find_first_reason(&skipped) == SKIP_REASONS && has_read_other_resources(c))
		return false;
	add_nothing_checked(&skipped, &diags);
	c->nearest = settings_of_input(c, arena_printf(&c->arena, "%s/" SETTINGS_NAME, directory.name));
	const struct checked_file file = {
		.source = &directory,
		.diags = &diags,
		.fail_severity = fail_severity(c),
		.is_directory = true,
	};

	findings_file(&c->findings, &file, &file);
	return true;
}

static bool is_included_elsewhere(struct check_run *c, const struct source *source)
{
	CLEANUP(vec_release) word_list includers = {0};

	if (!source->not_on_disk)
		root_files_list_includers(&c->roots, source->name, &c->arena, &includers);
	return includers.len;
}

void report_if_without_services(struct check_run *c, const struct input *input,
                                struct loaded_file *file)
{
	if (has_nothing_to_check(file->model) && !file->imported.any && !input->is_included &&
	    !is_included_elsewhere(c, &file->source)) {
		report_nothing_to_check(file->model, &file->diags);
		c->has_invalid_file = true;
	}
}
