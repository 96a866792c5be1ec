/* manifest_nodes - finds the nodes that Kubernetes manifests are placed on */
#include "input/manifest_nodes.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/path.h"
#include "input/exports/from_manifests.h"
#include "input/exports/imported.h"
#include "input/read_files.h"
#include "input/settings/repository_settings.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"
#include "output/check/diagnostics.h"

/* Returns whether the text is like 3x3, with any numbers. */
static bool is_size(const char *text)
{
	size_t zones = strspn(text, "0123456789");
	const char *hosts = text + zones + 1;

	return zones && strchr("xX", text[zones]) && text[zones] && *hosts &&
	       !hosts[strspn(hosts, "0123456789")];
}

/* `nodes` is the value of `option`, and `path` the file that it may name. */
static int read_nodes_file(struct manifest_nodes *n, const struct input_request *in,
                           const char *option, const char *nodes, const char *path)
{
	bool is_file = strpbrk(nodes, "./-") || access(path, F_OK) == 0;

	if (!is_file && is_size(nodes))
		return report_argument_error("%s must be at least 1x1, and at most %u nodes in "
		                             "all zones, not '%s'", option, MAX_CLUSTER_NODES, nodes);
	if (!is_file)
		return report_argument_error("%s is ZONESxNODES, such as 3x3, or a file, not '%s'", option,
		                             nodes);
	n->unread.path = path;
	if (!input_file_read_shared(&n->source, path, &n->unread.why))
		return EXIT_IO;
	n->cluster = cluster_read(&n->source, &n->diags);
	if (n->cluster)
		return EXIT_OK;
	diag_sort(&n->diags);
	diagnostics_text(error_output(), &n->source, &n->diags, color_wanted(in->output.color, stderr));
	return EXIT_USAGE;
}

/* Settings of a repository can only name files below their own directory. */
static bool is_below(const char *path)
{
	return *path != '/' && !path_has_parent_part(path);
}

/* As manifest_nodes_read, but EXIT_IO comes with `n->unread` instead of a message. */
static int read_nodes(struct manifest_nodes *n, const struct input_request *in,
                      const struct settings_file *nearest)
{
	const struct settings_file *f = settings_of_nodes(nearest);
	const char *nodes = in->input.nodes ? in->input.nodes : f ? f->parsed.nodes.text : NULL;
	static const char option[] = "'nodes' in " SETTINGS_NAME;

	*n = (struct manifest_nodes){.assumed = !nodes};
	n->cluster = cluster_of_size(nodes ? nodes : USUAL_NODES);
	if (n->cluster)
		return EXIT_OK;
	if (in->input.nodes)
		return read_nodes_file(n, in, "--nodes", nodes, nodes);
	sb_addf(&n->path, "%s/%s", f->folder, nodes);
	if (!is_below(nodes) || path_leads_outside(sb_text(&n->path), f->folder))
		return report_argument_error("%s must name a file below its directory", option);
	return read_nodes_file(n, in, option, nodes, sb_text(&n->path));
}

int manifest_nodes_read(struct manifest_nodes *n, const struct input_request *in,
                        const struct settings_file *nearest)
{
	int status = read_nodes(n, in, nearest);

	return status == EXIT_IO ? report_read_error(n->unread.path, n->unread.why) : status;
}

bool manifest_nodes_are_same(const struct input_request *in, const struct settings_file *a,
                             const struct settings_file *b)
{
	const struct settings_file *x = settings_of_nodes(a), *y = settings_of_nodes(b);

	return in->input.nodes || x == y ||
	       (x && y && is_size(x->parsed.nodes.text) &&
	        !strcmp(x->parsed.nodes.text, y->parsed.nodes.text));
}

void manifest_nodes_release(struct manifest_nodes *n)
{
	cluster_free(n->cluster);
	diag_release(&n->diags);
	source_release(&n->source);
	sb_release(&n->path);
}

bool manifest_nodes_is_file(const char *nodes)
{
	return nodes && !is_size(nodes);
}

/* Says why there is nothing to place, if patches were skipped. */
static void explain_patches(const struct manifest_settings *files, size_t n,
                            const struct source *source, struct diag_list *diags)
{
	DIAG_EACH(d, diags)
		for (size_t i = 0; i < n && i + 1 < source_nfiles(source); i++)
			if (files[i].is_patch && !d->hint && !strcmp(d->code, "FL092"))
				diag_hint(diags, d,
				          "a kustomization lists '%s' as a patch; use the output of "
				          "'kustomize build'",
				          source_file(source, i + 1)->name);
}

/* Moves the errors of a settings file, and its text, to the result of manifest_nodes_place. */
static int take_settings_errors(struct settings_file *f, struct source *ret,
                                struct imported *ret_imported, struct read_error *ret_error)
{
	*ret_imported = (struct imported){.any = true, .manifests = true, .diags = f->diags};
	f->diags = (struct diag_list){0};
	f->source.name = arena_strdup(&ret_imported->arena, f->source.name);
	if (f->why) {
		ret_error->path = f->source.name;
		ret_error->why = arena_strdup(&ret_imported->arena, f->why);
		return EXIT_IO;
	}
	source_add_export(ret, &f->source);
	f->source = (struct source){0};
	DIAG_EACH(d, &ret_imported->diags)
		d->pos.file = d->also.file = 1;
	return EXIT_FINDINGS;
}

/* Joins today's `system` with the `survive` of another revision. Both lists can be NULL. */
static void join_workload_settings(const workload_setting_list *today,
                                   const workload_setting_list *then, workload_setting_list *ret)
{
	for (size_t i = 0; today && i < today->len; i++)
		vec_push(ret,
		         (struct workload_setting){today->at[i].pattern, .system = today->at[i].system});
	for (size_t i = 0; then && i < then->len; i++)
		vec_push(ret,
		         (struct workload_setting){then->at[i].pattern, .survive = then->at[i].survive});
}

int manifest_nodes_place(const struct input_request *in, const struct manifest_version *version,
                         struct source *sources, size_t n, struct source *ret,
                         struct imported *ret_imported, struct read_error *ret_error)
{
	CLEANUP(repository_settings_release) struct repository_settings settings = {0};
	CLEANUP(manifest_nodes_release) struct manifest_nodes nodes = {0};
	CLEANUP(free_pointer) struct manifest_settings *files = xcalloc(n, sizeof(*files));
	CLEANUP(vec_release) workload_setting_list joined = {0};
	const char *path = version->path;
	const struct manifest_options set = {
		.files = files,
		.survive = in->exports.survive,
		.may_be_empty = path,
		.needs_values = !path,
		.sizes = version->sizes,
		.ret_placed = version->ret_workloads,
	};
	const struct settings_file *first = NULL; /* that sets nodes */
	const char *first_name = NULL;
	struct settings_file *invalid = NULL;
	int status = EXIT_OK;

	for (size_t i = 0; i < n && status == EXIT_OK; i++) {
		const char *name = path ? path : sources[i].name;
		struct settings_file *nearest = in->input.no_settings ? NULL :
		                                                        settings_for(&settings, name);

		files[i] = settings_of_manifest(nearest, name, version->is_named);
		if (!first) {
			first = settings_of_nodes(nearest);
			first_name = name;
		}
		invalid = settings_with_errors(nearest);
		if (invalid)
			status = EXIT_FINDINGS;
		else if (settings_of_nodes(nearest) && !manifest_nodes_are_same(in, first, nearest))
			status = report_argument_error("'%s' and '%s' have different 'nodes' in " SETTINGS_NAME
			                               "; to use them together, add --nodes", first_name, name);
	}
	if (version->is_of_revision) { /* only the first file has workloads */
		join_workload_settings(files->workloads, version->survive_from, &joined);
		files->workloads = &joined;
	}
	if (status == EXIT_OK)
		status = read_nodes(&nodes, in, first);
	if (status == EXIT_IO)
		*ret_error = (struct read_error){
			arena_strdup(&ret_imported->arena, nodes.unread.path), nodes.unread.why,
		};
	if (status == EXIT_OK) {
		if (!manifests_to_placement(nodes.cluster, in->input.nodes, set, sources, n, ret,
		                            ret_imported))
			status = EXIT_FINDINGS;
		explain_patches(files, n, ret, &ret_imported->diags);
	} else {
		source_from_text(ret, sources[0].name, "", 0);
		for (size_t i = 0; i < n; i++)
			source_release(&sources[i]);
	}
	return invalid ? take_settings_errors(invalid, ret, ret_imported, ret_error) : status;
}
