/* file_version - a placement as it is now or at a git revision, loaded and checked */
#include "input/file_version.h"

#include <string.h>

#include "base/path.h"
#include "base/text.h"
#include "check/rule_list.h"
#include "git/git.h"
#include "git/history.h"
#include "git/removed_files.h"
#include "input/exports/imported.h"
#include "input/settings/suppressed_findings.h"
#include "sql/tables/query.h"

#define MAX_STEPS_BACK 20u /* each takes several git processes for each file */

/* ---- reading from git ---- */

/* Reads included files at the same revision. Their names have the form "REV:PATH", as in git. */
struct revision {
	const char *name;
	struct arena *arena;
	word_list *wanted;
	const char **read_error;
};

static bool read_included_file(void *context, const char *parent, const char *written,
                               struct strbuf *ret_name, struct strbuf *ret_text,
                               const char **ret_why)
{
	const struct revision *r = context;
	const char *path = parent + strlen(r->name) + 1, *slash = strrchr(path, '/');
	CLEANUP(sb_release) struct strbuf joined = {0};
	CLEANUP(git_file_release) struct git_file file = {0};

	sb_addn(&joined, path, slash ? (size_t)(slash - path) + 1 : 0);
	sb_add(&joined, written);
	CLEANUP(free_pointer) char *simple = path_simplified(sb_text(&joined));
	enum git_result answer = git_show(r->name, simple ? simple : "", r->arena, &file);

	vec_push(r->wanted, arena_strdup(r->arena, file.path));
	sb_addf(ret_name, "%s:%s", r->name, file.path);
	sb_addn(ret_text, sb_text(&file.text), file.text.len);
	*ret_why = answer == GIT_FAILED ? arena_strdup(r->arena, sb_text(&file.why)) :
	                                  arena_printf(r->arena, "it is not there at %s", r->name);
	if (answer == GIT_FAILED)
		*r->read_error = arena_printf(r->arena, "%s: %s", file.path, *ret_why);
	return answer == GIT_FOUND;
}

enum git_result file_version_read(struct file_version *v, const char *revision, const char *path,
                                  struct arena *arena, struct strbuf *ret_why)
{
	CLEANUP(git_file_release) struct git_file file = {0};
	enum git_result answer = git_show(revision, path, arena, &file);
	struct revision *r = arena_alloc(arena, sizeof(*r));

	*r = (struct revision){revision, arena, &v->wanted, &v->read_error};
	v->revision = revision;
	vec_clear(&v->wanted);
	vec_push(&v->wanted, arena_strdup(arena, file.path));
	v->name = arena_printf(arena, "%s:%s", revision, file.path);
	v->prefix = strlen(revision) + 1;
	v->neighbours = (struct include_provider){read_included_file, r};
	if (answer == GIT_FOUND) {
		source_from_text(&v->source, v->name, sb_text(&file.text), file.text.len);
		v->source.provider = &v->neighbours;
	}
	sb_add(ret_why, sb_text(&file.why));
	return answer;
}

enum git_result file_version_at(struct file_version *v, const char *revision,
                                const struct source *now, struct arena *arena,
                                struct strbuf *ret_why)
{
	const enum git_result answer = file_version_read(v, revision, now->name, arena, ret_why);
	const char *former = answer == GIT_ABSENT ? git_find_renamed(revision, now, arena) : NULL;

	return former ? file_version_read(v, revision, former, arena, ret_why) : answer;
}

bool file_version_step_back(struct file_version *v, struct arena *arena)
{
	if (v->steps_back == MAX_STEPS_BACK)
		return false;
	const char *ancestor = git_before_last_change(v->revision, &v->wanted, arena);

	if (!ancestor)
		return false;
	CLEANUP(file_version_release) struct file_version invalid = *v;
	CLEANUP(sb_release) struct strbuf why = {0};
	const struct source text = file_version_as_written(&invalid);

	*v = (struct file_version){.no_settings = invalid.no_settings,
	                           .steps_back = invalid.steps_back + 1};
	const enum git_result answer = file_version_at(v, ancestor, &text, arena, &why);

	v->source.usual_load = invalid.source.usual_load;
	return answer == GIT_FOUND;
}

bool file_version_load_last_valid(struct file_version *v, struct arena *arena)
{
	while (file_version_load(v) != LOAD_OK)
		if (!file_version_step_back(v, arena))
			return false;
	return true;
}

struct source file_version_as_written(const struct file_version *v)
{
	const struct source *written = source_file(&v->source, v->imported.any);

	return (struct source){
		.name = written->name + v->prefix, .text = written->text, .len = written->len};
}

/* ---- checking ---- */

/* Returns whether a finding would be the same if all files of the repository were read. */
static bool is_certain_finding(const struct file_version *v, const struct diag *d)
{
	if (d->pos.file > 1) /* a companion can also have resources for other workloads */
		return text_is_any_of(d->code, "FL602", "FL606");
	return !v->lacks_neighbors || strcmp(d->code, "FL604") != 0;
}

/* Adds the findings in one of the manifests of which the version is the worst placement. */
static void add_findings_of_manifest(struct file_version *v, uint16_t file)
{
	const struct source *kept = source_file(&v->source, file);
	CLEANUP(source_release) struct source manifest = {0}; /* comments in exports don't count */
	CLEANUP(diag_release) struct diag_list own = {0};

	DIAG_EACH(d, &v->imported.findings)
		if (MAX(d->pos.file, 1) == file && is_certain_finding(v, d))
			diag_add_copy(&own, d);
	if (!own.all.len)
		return;
	DIAG_EACH(d, &own)
		d->pos.file = 0;
	source_from_text(&manifest, kept->name, kept->text, kept->len);
	suppressed_findings_remove(&manifest, v->prefix, !v->no_settings, &own);
	DIAG_EACH(d, &own) /* the comments can be for findings that only `check` has */
		if (!text_is_any_of(d->code, "FL413", "FL414"))
			diag_add_copy(&v->diags, d);
}

/*
 * Replaces the findings about a generated placement by those that `check` has for its manifests.
 * No edit or comment could settle the former. They still show that a requirement is missed.
 */
static void use_findings_of_manifests(struct file_version *v)
{
	diag_append(&v->suppressed, &v->diags, 0);
	DIAG_REMOVE(d, &v->diags, true);
	for (uint16_t file = 1; file < source_nfiles(&v->source); file++)
		add_findings_of_manifest(v, file);
}

void file_version_check(struct file_version *v, const bool *skipped_shards,
                        struct work_limit *work_limit)
{
	if (!v->engine)
		v->engine = engine_new(v->model);
	v->analysis = v->start ? analysis_after(v->start) : analysis_new(v->engine);
	analysis_set_work_limit(v->analysis, work_limit);
	check_model(v->analysis, CHECK_MEASURED, skipped_shards, &v->diags);
	query_check_rules(v->analysis, &sql_limits_of_rules, &v->diags);
	imported_set_positions(&v->imported, v->model, &v->diags);
	suppressed_findings_move(&v->source, v->prefix, !v->no_settings,
	                         v->imported.any ? NULL : v->model, &v->diags, &v->suppressed);
	if (v->imported.manifests)
		use_findings_of_manifests(v);
}

void file_version_release(struct file_version *v)
{
	analysis_free(v->analysis);
	state_free(v->start);
	engine_free(v->engine);
	model_free(v->model);
	diag_release(&v->diags);
	diag_release(&v->suppressed);
	imported_release(&v->imported);
	placed_workloads_release(&v->workloads);
	source_release(&v->source);
	vec_free(&v->wanted);
}
