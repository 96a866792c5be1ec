/*
 * read_files - reads the files of one placement, and imports them if they are exports or manifests
 */
#include "input/read_files.h"

#include <string.h>

#include "base/shell_words.h"
#include "import/setting_output.h"
#include "input/exports/from_exports.h"
#include "input/exports/imported.h"
#include "input/manifest_nodes.h"
#include "input/poll/known_members.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"
#include "io/output_file.h"
#include "kubernetes/manifests.h"
#include "model/machine_names.h"
#include "model/model.h"

/* Returns the name of a file for messages, without the temporary directory of outputs. */
static const char *display_name(const struct input_request *in, const char *path)
{
	size_t len = in->live.outputs_directory ? strlen(in->live.outputs_directory) : 0;

	return len && !strncmp(path, in->live.outputs_directory, len) && path[len] == '/' ?
	           path + len + 1 :
	           path;
}

bool files_read_one(const struct input_request *in, const char *path, struct source *ret,
                    struct read_error *ret_error)
{
	ret_error->path = path;
	if (!input_file_read(ret, path, &ret_error->why))
		return false;
	const char *name = display_name(in, ret->name);

	if (name != ret->name)
		ret->stamp = 0; /* a command's output: no file has this name */
	ret->name = name;
	return true;
}

const char *files_to_shell_words(const struct input_request *in, const struct files *files,
                                 struct arena *a)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	for (size_t i = 0; i < files->n; i++) {
		sb_add(&sb, i ? " " : "");
		sb_add_for_bash(&sb, display_name(in, files->paths[i]), '\0');
	}
	for (size_t i = 0; i < in->exports.topologies.len && !in->live.outputs_directory; i++) {
		sb_add(&sb, " --topology ");
		sb_add_for_bash(&sb, in->exports.topologies.at[i], '\0');
	}
	return arena_strdup(a, sb_text(&sb));
}

void files_begin_exports(struct exports *e, const struct input_request *in)
{
	exports_begin(e, &(struct import_options){
						 .levels = in->exports.level_keys.at,
						 .nlevels = in->exports.level_keys.len,
						 .only = in->exports.only.at,
						 .nonly = in->exports.only.len,
						 .except = in->exports.except.at,
						 .nexcept = in->exports.except.len,
					 });
	if (in->live.failed_commands) {
		e->inv.options.failed = in->live.failed_commands->all.at;
		e->inv.options.nfailed = in->live.failed_commands->all.len;
	}
	if (in->live.contacts) {
		e->inv.options.contacts = in->live.contacts->at;
		e->inv.options.ncontacts = in->live.contacts->len;
	}
	e->inv.options.live = in->live.outputs;
	e->formats = in->exports.from.at;
	e->nformats = in->exports.from.len;
	e->survive = in->exports.survive;
}

int files_import_status(bool ok, const char *wrong_level)
{
	if (wrong_level)
		return report_usage_error("--survive: %s", wrong_level);
	return ok ? EXIT_OK : EXIT_FINDINGS;
}

/* Adds an export. Releases `file`. */
static int add_export(struct exports *e, const struct input_request *in, const char *path,
                      struct source *file)
{
	bool ours = load_is_placement_file(file);

	if (!ours && exports_take_output(e, file))
		return EXIT_OK;
	if (ours)
		source_release(file);
	else if (exports_read(e, file, display_name(in, path), false))
		return EXIT_OK;
	return report_argument_error(ours ? "'%s' is a placement file; only exports can be combined" :
	                             "too many files: %s", path);
}

/* Adds the exports from index `first` on, and the files of --topology. */
static int add_exports(struct exports *e, const struct input_request *in, const struct files *files,
                       size_t first, struct read_error *ret_error)
{
	const word_list *topologies = &in->exports.topologies;
	struct source file;

	for (size_t i = first; i < files->n; i++) {
		if (!files_read_one(in, files->paths[i], &file, ret_error))
			return EXIT_IO;
		int status = add_export(e, in, files->paths[i], &file);
		if (status != EXIT_OK)
			return status;
	}
	for (size_t i = 0; i < topologies->len; i++) {
		ret_error->path = topologies->at[i];
		if (!input_file_read_shared(&file, topologies->at[i], &ret_error->why))
			return EXIT_IO;
		exports_read(e, &file, topologies->at[i], true);
	}
	return EXIT_OK;
}

/* Reads the other manifests, and makes a placement of all. */
static int read_manifests(const struct input_request *in, const struct files *files,
                          struct source *ret, struct imported *ret_imported,
                          struct read_error *ret_error)
{
	CLEANUP(free_pointer) struct source *sources = xcalloc(files->n, sizeof(*sources));
	int status = EXIT_OK;
	size_t n = 1;

	sources[0] = *ret;
	for (; n < files->n && status == EXIT_OK; n++)
		if (!files_read_one(in, files->paths[n], &sources[n], ret_error))
			status = EXIT_IO;
	if (status == EXIT_OK)
		status = manifest_nodes_place(in, &(struct manifest_version){.is_named = true}, sources, n,
		                              ret, ret_imported, ret_error);
	else
		for (size_t i = 1; i + 1 < n; i++)
			source_release(&sources[i]);
	return status;
}

/* As exports_to_placement, with the members that earlier imports had. Returns an exit status. */
static int place_exports(const struct input_request *in, struct exports *e, struct source *ret,
                         struct imported *ret_imported)
{
	struct known_members *known = in->live.known;
	const struct input_traits *traits = &in->traits;

	e->allows_no_shards = traits->allows_no_shards ||
	                      (traits->allows_stateless_pods &&
	                       manifest_has_room_to_check(&e->source, true));
	e->inv.options.uses_all_pods = (traits->checks_room || traits->allows_stateless_pods) &&
	                               manifest_has_room_to_check(
									   &e->source, manifest_nodes_is_file(in->input.nodes));
	if (known) {
		known_members_keep_shared(known, e);
		known_members_offer(known, &e->inv.options);
	}
	bool ok = exports_to_placement(e, ret, ret_imported);
	if (known)
		known_members_keep(known, ret_imported);
	return files_import_status(ok, ret_imported->wrong_level);
}

static void begin_exports_in_memory(struct exports *e, const struct input_request *in)
{
	files_begin_exports(e, in);
	e->inv.options.in_memory = true;
	e->inv.options.without_options = !in->traits.has_export_options;
}

int files_import_sources(const struct input_request *in, struct source *sources, size_t n,
                         struct source *ret, struct imported *ret_imported)
{
	struct exports e;

	begin_exports_in_memory(&e, in);
	for (size_t i = 0; i < n; i++)
		if (!exports_take_output(&e, &sources[i]))
			exports_read(&e, &sources[i], sources[i].name,
			             word_list_has(&in->exports.topologies, sources[i].name));
	return place_exports(in, &e, ret, ret_imported);
}

int files_read(const struct input_request *in, const struct files *files, struct source *ret,
               struct imported *ret_imported, struct read_error *ret_error)
{
	struct exports e;

	*ret_imported = (struct imported){0};
	if (!files_read_one(in, *files->paths, ret, ret_error))
		return EXIT_IO;
	if (!in->exports.from.len && in->traits.reads_manifests &&
	    manifest_is_recognized(ret, in->input.nodes))
		return read_manifests(in, files, ret, ret_imported, ret_error);
	if (files->n == 1 && !in->exports.from.len && !in->live.outputs_directory &&
	    !load_is_export(ret) && !setting_output_is_known(ret->text, ret->len))
		return EXIT_OK;
	begin_exports_in_memory(&e, in);
	int status = add_export(&e, in, *files->paths, ret);
	*ret = (struct source){.name = display_name(in, *files->paths)};
	if (status == EXIT_OK)
		status = add_exports(&e, in, files, 1, ret_error);
	if (status == EXIT_OK) {
		status = place_exports(in, &e, ret, ret_imported);
		bool is_one_word = files->n == 1 &&
		                   (!in->exports.topologies.len || in->live.outputs_directory);
		ret->name = is_one_word ? source_file(ret, 1)->name :
		                          files_to_shell_words(in, files, &ret_imported->arena);
		return status;
	}
	exports_end(&e);
	return status;
}

void files_note_unused_topology(const struct input_request *in, const struct source *source,
                                const struct imported *imported)
{
	if (in->exports.topologies.len && (!imported->any || imported->manifests))
		print_note("%s: --topology is ignored, because it applies only to exports", source->name);
}

static enum load_result load_placement_file(struct source *source, struct diag_list *diags,
                                            struct model **ret_model)
{
	const enum load_result result = load_model(source, diags, ret_model);

	for (size_t i = 1; i < source_nfiles(source); i++) /* included files and exports */
		output_file_protect_input(source_file(source, i)->name);
	return result;
}

enum load_result files_load(struct source *source, const struct imported *imported,
                            struct diag_list *diags, struct model **ret_model)
{
	if (!imported->any)
		return load_placement_file(source, diags, ret_model);
	diag_append(diags, &imported->diags, 0);
	if (imported->diags.errors)
		return LOAD_FAILED;
	source->is_imported = true;
	enum load_result result = load_model(source, diags, ret_model);
	struct model *m = result == LOAD_OK ? *ret_model : NULL;

	imported_set_positions(imported, m, diags);
	if (!m)
		return result;
	m->nfiles = 0; /* the generated text is in no file that could be edited */
	for (uint32_t i = 0; i < imported->nnames; i++)
		model_add_other_name(m, imported->names[i].name, imported->names[i].domain);
	return result;
}
