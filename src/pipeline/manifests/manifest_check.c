/* manifest_check - checks the Kubernetes manifests of a run, and the room for exported pods */
#include "pipeline/manifests/manifest_check.h"

#include <string.h>
#include <sys/stat.h>

#include "base/messages.h"
#include "base/path.h"
#include "base/shell_words.h"
#include "git/git.h"
#include "git/removed_files.h"
#include "input/exports/from_manifests.h"
#include "input/file_version.h"
#include "input/manifest_nodes.h"
#include "input/read_files.h"
#include "input/settings/repository_settings.h"
#include "input/settings/suppressed_findings.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "model/model.h"
#include "model/unknowns.h"

/*
 * Manifests with the same nodes, and as their context those that may belong to the same cluster.
 * These get their own findings in another group.
 */
struct manifest_group {
	const struct settings_file *nearest; /* of the first file that is no context */
	VEC(struct checked_manifest *) files;
	VEC(struct manifest_settings) settings; /* [file] */
	struct manifest_nodes nodes;
	struct manifests *all;
	bool has_unchanged;
	struct diag_list ignored; /* about the context */
	struct known_findings earlier; /* at the revision of --new-only */
};

/* ---- reading ---- */

int manifest_check_add(struct manifest_check *m, const char *path,
                       struct settings_file *nearest, bool named_by_user)
{
	struct source source;
	struct read_error error;

	if (!files_read_one(m->in, path, &source, &error))
		return report_read_error(path, error.why);
	struct checked_manifest *f = xcalloc(1, sizeof(*f));
	CLEANUP(free_pointer) char *real = strcmp(path, "-") ? path_real(path) : NULL;

	f->path = path;
	f->real_path = arena_strdup_or_null(&m->arena, real);
	f->nearest = nearest;
	vec_push(&m->files, f);
	f->source = source;
	f->is_named = named_by_user;
	return EXIT_OK;
}

struct checked_manifest *manifest_check_find(const struct manifest_check *m, const char *path)
{
	for (size_t i = 0; i < m->files.len; i++)
		if (!strcmp(m->files.at[i]->path, path))
			return m->files.at[i];
	return NULL;
}

/* ---- only new findings ---- */

struct compared_finding manifest_compared_finding(const struct checked_manifest *file,
                                                  const struct diag *d)
{
	uint64_t key = hash_text(hash_text(0, d->code), d->service);

	if (!d->extent)
		key = hash_text(key, d->identity ? d->identity : d->message);
	struct compared_finding ret = compared_finding_of(d, code_is_of_file(d->code) ? 0 : key);

	if (file && ret.key)
		ret.key = hash_text(hash_text(ret.key, file->path), d->resource);
	return ret;
}

static struct manifests *new_set(const struct manifest_check *m, const struct manifest_group *g,
                                 const struct manifest_settings *files)
{
	return manifests_new(g->nodes.cluster, &(struct manifest_options){
											   .members_needed = members_needed,
											   .files = files,
											   .work_limit = m->work_limit,
											   .has_assumed_nodes = g->nodes.assumed,
											   .has_tried_build = m->builds,
											   .lacks_kustomize = m->lacks_kustomize,
											   .cannot_build = m->new_only,
											   .has_baseline = m->has_baseline,
										   });
}

/* Adds the files that were deleted from the directories on the command line. */
static void list_deleted(struct manifest_check *m, word_list *ret)
{
	struct stat st;

	for (size_t i = 0; i < m->in->nwords; i++)
		if (stat(m->in->words[i], &st) == 0 && S_ISDIR(st.st_mode))
			git_list_deleted(m->new_only, m->in->words[i], &m->arena, ret);
}

/* Reads a deleted file into old[n]. Returns false if it is among the others: it was renamed. */
static bool read_deleted(struct manifest_check *m, const char *path, struct file_version *old,
                         size_t n)
{
	CLEANUP(sb_release) struct strbuf why = {0};

	if (file_version_at(&old[n], m->new_only, &(struct source){.name = path}, &m->arena, &why) !=
	    GIT_FOUND)
		return false;
	const size_t len = old[n].source.len;

	for (size_t i = 0; i < n; i++)
		if (old[i].source.len == len &&
		    (!len || !memcmp(old[i].source.text, old[n].source.text, len)))
			return false;
	return true;
}

/* Keeps what an old file had, with today's severities. `now` is NULL if it was deleted. */
static void remember_findings(struct manifest_check *m, struct manifest_group *g,
                              const struct checked_manifest *now, struct file_version *old)
{
	CLEANUP(table_release) struct table stayed = {0};

	if (!old->diags.all.len)
		return;
	for (size_t i = 0; now && i < now->diags.all.len; i++)
		table_find_or_add(&stayed, manifest_compared_finding(now, now->diags.all.at[i]).key, 0);
	suppressed_findings_remove(&old->source, old->prefix, m->settings != NULL, &old->diags);
	DIAG_EACH(d, &old->diags) {
		const bool has_stayed = table_first(&stayed, manifest_compared_finding(now, d).key) !=
		                        TABLE_END;
		struct compared_finding known = manifest_compared_finding(has_stayed ? now : NULL, d);

		known.extent = extent_copy(&m->arena, known.extent);
		known_findings_add(&g->earlier, known);
	}
}

static void remove_all_findings(struct manifest_group *g)
{
	for (size_t i = 0; i < g->files.len; i++)
		if (!g->settings.at[i].is_context)
			diag_release(&g->files.at[i]->diags);
}

/* Checks the files as they were at the revision, and sets g->earlier. */
static int check_earlier_files(struct manifest_check *m, struct manifest_group *g)
{
	CLEANUP(vec_release) word_list deleted = {0};

	list_deleted(m, &deleted);
	const size_t n = g->files.len + deleted.len;
	CLEANUP(free_pointer) struct file_version *old = xcalloc(n, sizeof(*old));
	CLEANUP(free_pointer) struct manifest_settings *files = xcalloc(n, sizeof(*files));
	struct manifests *set = new_set(m, g, files);
	size_t found = 0;
	int status = EXIT_OK;

	for (size_t i = 0; i < g->files.len && status == EXIT_OK; i++) {
		if (!manifests_are_affected(g->all, i)) { /* asking git for each would take too long */
			files[found++] = g->settings.at[i];
			manifests_add(set, &g->files.at[i]->source, &g->ignored);
			continue;
		}
		CLEANUP(sb_release) struct strbuf why = {0};
		enum git_result answer = file_version_at(&old[i], m->new_only, &g->files.at[i]->source,
		                                         &m->arena, &why);

		if (answer == GIT_FAILED)
			status = report_read_error(old[i].name, sb_text(&why));
		if (answer != GIT_FOUND)
			continue;
		files[found++] = g->settings.at[i];
		manifests_add(set, &old[i].source,
		              g->settings.at[i].is_context ? &g->ignored : &old[i].diags);
	}
	for (size_t i = g->files.len; i < n && status == EXIT_OK; i++) {
		const char *path = deleted.at[i - g->files.len];

		if (!read_deleted(m, path, old, i))
			continue;
		CLEANUP(free_pointer) char *real = path_in_real_directory(path);

		files[found] = settings_of_manifest(g->nearest, path, false);
		files[found++].real_path = arena_strdup_or_null(&m->arena, real);
		manifests_add(set, &old[i].source, &old[i].diags); /* its resources can have moved */
	}
	manifests_check(set);
	for (size_t i = 0; i < n; i++)
		remember_findings(m, g, i < g->files.len ? g->files.at[i] : NULL, &old[i]);
	/* without all old findings, it isn't known which ones are new */
	if (work_ended(m->work_limit))
		remove_all_findings(g);
	manifests_free(set);
	for (size_t i = 0; i < n; i++)
		file_version_release(&old[i]);
	return status;
}

/* ---- checking ---- */

/* Returns whether a text has more than comments and separators of documents. */
static bool has_content(const struct source *source)
{
	size_t at = 0, len;

	for (const char *line; (line = source_next_line(source, &at, &len));) {
		const size_t blanks = strspn(line, "- \t");

		if (blanks < len && line[blanks] != '#')
			return true;
	}
	return false;
}

/*
 * A command that failed leaves an empty file. One with only comments is a part of a chart that is
 * turned off, which is fine beside other files.
 */
static void report_empty_input(const struct manifest_check *m, struct checked_manifest *file)
{
	bool is_beside_content = false;

	if (!file->is_named || has_content(&file->source))
		return;
	VEC_EACH(other, &m->files)
		is_beside_content |= has_content(&(*other)->source);
	if (is_beside_content && file->source.len)
		return;
	struct diag *d = diag_error(&file->diags, "FL004", (struct src_pos){0}, MSG_FILE_EMPTY);

	diag_hint(&file->diags, d, "if a command wrote it, that command may have failed");
}

static int check_group(struct manifest_check *m, struct manifest_group *g)
{
	int status = manifest_nodes_read(&g->nodes, m->in, g->nearest);
	CLEANUP(sb_release) struct strbuf nodes = {0};

	if (status != EXIT_OK)
		return status;
	g->all = new_set(m, g, g->settings.at);
	for (size_t i = 0; i < g->files.len; i++) {
		struct checked_manifest *file = g->files.at[i];

		if (g->settings.at[i].is_context) {
			manifests_add(g->all, &file->source, &g->ignored);
			continue;
		}
		manifests_add(g->all, &file->source, &file->diags);
		report_empty_input(m, file);
		/* a template of a chart is no YAML before it is rendered */
		if (!manifest_is_template(&file->source, &file->diags))
			continue;
		file->is_template = !file->is_named;
		if (file->is_template)
			diag_release(&file->diags);
		else
			diag_hint(&file->diags, file->diags.all.at[file->diags.all.len - 1],
			          "a template must be rendered first: helm template CHART | faultline check -");
	}
	VEC_EACH(source, &m->former)
		if (g->has_unchanged)
			manifests_add_former(g->all, source);
	manifests_check(g->all);
	if (m->new_only)
		status = check_earlier_files(m, g);
	sb_add_cluster(&nodes, g->nodes.cluster);
	const char *nodes_text = arena_strdup(&m->arena, sb_text(&nodes));
	size_t n, end = 0;
	const struct workload_result *all = manifests_results(g->all, &n);
	for (size_t i = 0; i < g->files.len; i++) {
		size_t first = end;

		while (end < n && all[end].file == i)
			end++;
		if (g->settings.at[i].is_context)
			continue;
		g->files.at[i]->workloads = (struct reported_workloads){
			end > first ? all + first : NULL, end - first, nodes_text, g->nodes.assumed,
			!manifests_are_checked(g->all, i),
		};
		g->files.at[i]->is_affected |= manifests_are_affected(g->all, i);
		g->files.at[i]->earlier = m->new_only ? &g->earlier : NULL;
		g->files.at[i]->room = manifests_room(g->all, i);
	}
	return status;
}

static void offer_file(const struct manifest_check *m, struct manifest_group *g,
                       struct checked_manifest *f)
{
	bool same = manifest_nodes_are_same(m->in, g->nearest, f->nearest);

	if (f->is_built || (!same && settings_of_nodes(g->nearest) && settings_of_nodes(f->nearest)))
		return;
	struct manifest_settings settings = settings_of_manifest(f->nearest, f->path, f->is_named);
	settings.is_context = !same;
	settings.changes = &f->changes;
	settings.variables = f->variables;
	settings.real_path = f->real_path;
	settings.is_unchanged = f->is_unchanged;
	g->has_unchanged |= f->is_unchanged;
	f->has_group |= same;
	f->is_patch = settings.is_patch;
	vec_push(&g->files, f);
	vec_push(&g->settings, settings);
}

static struct manifest_group *add_group(struct manifest_check *m,
                                        const struct checked_manifest *first)
{
	struct manifest_group *g = arena_alloc(&m->arena, sizeof(*g));

	vec_push(&m->groups, g);
	g->nearest = first->nearest;
	return g;
}

int manifest_check_alone(struct manifest_check *m, struct checked_manifest *file)
{
	struct manifest_group *g = add_group(m, file);

	offer_file(m, g, file);
	return check_group(m, g);
}

int manifest_check_run(struct manifest_check *m)
{
	int status = EXIT_OK;

	for (size_t first = 0; first < m->files.len && status == EXIT_OK; first++) {
		if (m->files.at[first]->has_group || m->files.at[first]->is_built)
			continue;
		struct manifest_group *g = add_group(m, m->files.at[first]);

		m->nclusters += settings_of_nodes(g->nearest) != NULL;
		for (size_t i = 0; i < m->files.len; i++)
			offer_file(m, g, m->files.at[i]);
		status = check_group(m, g);
	}
	return status;
}

static void free_manifest(struct checked_manifest *f)
{
	diag_release(&f->diags);
	source_release(&f->source);
	free_all(f->changes.at, f);
}

void manifest_check_end(struct manifest_check *m)
{
	VEC_EACH(g, &m->groups) {
		manifests_free((*g)->all);
		manifest_nodes_release(&(*g)->nodes);
		diag_release(&(*g)->ignored);
		known_findings_release(&(*g)->earlier);
		free_all((*g)->files.at, (*g)->settings.at);
	}
	VEC_EACH(f, &m->files)
		free_manifest(*f);
	VEC_EACH(f, &m->outputs)
		free_manifest(*f);
	VEC_EACH(source, &m->former)
		source_release(source);
	free_all(m->files.at, m->outputs.at, m->groups.at, m->inputs.at, m->former.at);
	kustomizations_release(&m->kustomizations);
	arena_release(&m->arena);
}

/* ---- exports of nodes and pods ---- */

/* Returns the first unknown that says that the exports can lack pods, with its command; or NULL. */
static const char *describe_missing_pods(struct exported_room *r, const struct model *m)
{
	static const char ids[] =
		"kubernetes-namespaces kubernetes-pages kubernetes-pods kubernetes-error kubernetes-failed";

	UNKNOWNS_EACH(u, m, NO_SERVICE) {
		if (u->is_assumed || !words_contain(ids, u->id))
			continue;
		sb_add(&r->missing_pods, u->text);
		if (u->run)
			sb_addf(&r->missing_pods, " (%s)", u->run);
		return sb_text(&r->missing_pods);
	}
	return NULL;
}

/* Copies an export without the text that was pasted around its JSON. Lines keep their numbers. */
static void copy_bare_json(const struct source *export, struct source *ret)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	const char *line;
	bool is_inside = false, has_json = false;

	for (size_t at = 0, len; (line = source_next_line(export, &at, &len));) {
		is_inside |= len && *line == '{';
		has_json |= is_inside;
		sb_addn(&text, line, is_inside ? len : 0);
		sb_addc(&text, '\n');
		is_inside &= !len || *line != '}';
	}
	source_from_text(ret, export->name, has_json ? text.text : export->text,
	                 has_json ? text.len : export->len);
	ret->file = export->file;
}

const struct room_report *exported_room_find(struct exported_room *r,
                                             const struct input_request *in,
                                             const struct source *source, const struct model *m,
                                             struct work_limit *work_limit)
{
	bool ok = true;

	/* the room is only known for the state in the export */
	if (in->input.after ||
	    !manifest_has_room_to_check(source, manifest_nodes_is_file(in->input.nodes)) ||
	    (in->input.nodes && manifest_nodes_read(&r->nodes, in, NULL) != EXIT_OK))
		return NULL;
	r->pods = manifests_new(r->nodes.cluster, &(struct manifest_options){
												  .members_needed = members_needed,
												  .survive = in->exports.survive,
												  .work_limit = work_limit,
												  .running = true,
												  .missing_pods = describe_missing_pods(r, m),
											  });
	r->nfiles = source_nfiles(source) - 1;
	r->files = xcalloc(r->nfiles, sizeof(*r->files));
	for (size_t i = 0; i < r->nfiles; i++) {
		copy_bare_json(source_file(source, i + 1), &r->files[i]);
		ok &= manifests_add(r->pods, &r->files[i], &r->diags);
	}
	if (!ok)
		return NULL;
	manifests_check(r->pods);
	return manifests_room(r->pods, 0);
}

const struct room_report *exported_room_check(struct exported_room *r,
                                              const struct input_request *in,
                                              const struct source *source, const struct model *m,
                                              struct work_limit *work_limit,
                                              struct diag_list *diags)
{
	const struct room_report *report = in->traits.checks_room ?
	                                       exported_room_find(r, in, source, m, work_limit) :
	                                       NULL;

	if (report || r->diags.errors)
		diag_append(diags, &r->diags, 0);
	return report;
}

void exported_room_release(struct exported_room *r)
{
	manifests_free(r->pods);
	ARRAY_EACH(file, r->files, r->nfiles)
		source_release(file);
	free(r->files);
	manifest_nodes_release(&r->nodes);
	diag_release(&r->diags);
	sb_release(&r->missing_pods);
}
