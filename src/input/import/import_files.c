/* import_files - runs `import`: writes a placement file for exports or manifests */
#include "input/import/import_files.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/path.h"
#include "base/prose.h"
#include "import/exports.h"
#include "input/exports/from_exports.h"
#include "input/exports/imported.h"
#include "input/exports/write_placement.h"
#include "input/file_arguments.h"
#include "input/poll/known_members.h"
#include "input/read_files.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/long_task.h"
#include "io/output_file.h"
#include "loader/load_quietly.h"
#include "output/check/diagnostics.h"
#include "output/json.h"
#include "output/log/log_report.h"
#include "words/phrases.h"

struct import_run {
	const struct input_request *in;
	const struct import_files_options *set;
	struct exports exports;
	struct strbuf command;
	/* with --refer: paths of the exports, relative to the output file */
	word_list relative_paths;
	bool of_manifests;     /* the files are Kubernetes manifests */
	const char *placement; /* then the text to write */
	struct referred_exports refer;
};

/* ---- reading ---- */

static bool uses_json(const struct import_run *im)
{
	return im->in->output.format == FORMAT_JSON;
}

static int read_file(struct import_run *im, const char *path, bool topology)
{
	struct source file;
	struct read_error unread;
	size_t errors = im->exports.diags.errors, machines = im->exports.inv.machines.len;

	if (!files_read_one(im->in, path, &file, &unread)) {
		const char *near;
		int status = report_read_error(path, unread.why);

		if (export_kind_exists(path, &near))
			print_note("leave out '%s': import recognizes the files; 'faultline import --how %s' shows "
			           "what to run", path, path);
		return status;
	}
	if (load_is_placement_file(&file)) {
		source_release(&file);
		return report_argument_error("'%s' is already a placement file; use 'faultline check'",
		                             path);
	}
	if (!topology && exports_take_output(&im->exports, &file))
		return EXIT_OK;
	const struct export *e = exports_read(&im->exports, &file, path, topology);
	if (!e)
		return report_argument_error("too many files");
	if (im->exports.diags.errors == errors && !uses_json(im)) {
		/* "topics.txt: Kafka, kafka-topics --describe: 6 shards, 4 machines" */
		CLEANUP(sb_release) struct strbuf sb = {0};

		sb_add_phrase(&sb, NULL, "{file %s}: %s: ", e->name, e->title);
		if (e->shards)
			sb_add_phrase(&sb, NULL, "{count %zu} [shard|shards], ", e->shards);
		bool more = machines && !e->shards;
		sb_add_count(&sb, e->machines, more ? "more machine" : "machine",
		             more ? "more machines" : "machines");
		fprintf(error_output(), "%s\n", sb_text(&sb));
	}
	return EXIT_OK;
}

/* ---- messages ---- */

/* `output`: the file that was written, or else `placement`: its text. After errors, neither. */
static void print_json_result(const struct import_run *im, const char *output,
                              const char *placement)
{
	import_json(stdout, &im->exports.inv, &(struct import_account){
		.command = sb_text(&im->command), .output = output, .placement = placement,
		.exports = im->exports.files.at, .nexports = im->exports.files.len,
		.source = &im->exports.source,
	});
}

/* ---- writing ---- */

/*
 * Builds the command that is written to the file, with all options that affect the result. Files
 * are named without directories, because others may read the new file.
 */
static void build_command(struct import_run *im)
{
	const struct input_request *in = im->in;
	const struct import_files_options *set = im->set;
	const struct { const char *option; const word_list *words; const char *word;
	} options[] = {
		{" --level", &in->exports.level_keys, NULL},
		{" --from", &in->exports.from, NULL},
		{" --only", &in->exports.only, NULL},
		{" --except", &in->exports.except, NULL},
		{" --service", NULL, set->service},
		{" --per", NULL, set->per},
		{" --survive", NULL, in->exports.survive},
		{" --nodes", NULL, im->of_manifests ? in->input.nodes : NULL},
	};

	sb_add(&im->command, "faultline import");
	for (size_t i = 0; i < in->nwords; i++)
		sb_add_import_word(&im->command, "", path_file_name(in->words[i]));
	for (size_t i = 0; i < in->exports.topologies.len; i++)
		sb_add_import_word(&im->command, " --topology",
		                   path_file_name(in->exports.topologies.at[i]));
	ARRAY_EACH(o, options, COUNT_OF(options)) {
		for (size_t i = 0; o->words && i < o->words->len; i++)
			sb_add_import_word(&im->command, o->option, o->words->at[i]);
		if (o->word)
			sb_add_import_word(&im->command, o->option, o->word);
	}
	sb_addf(&im->command, "%s%s%s", set->as_of_now ? " --as-of-now" : "",
	        set->proposed ? " --proposed" : "", set->refer ? " --refer" : "");
}

static void write_yaml(const struct import_run *im, FILE *out)
{
	if (im->placement) {
		fputs(im->placement, out);
		return;
	}
	CLEANUP(sb_release) struct strbuf title = {0};

	sb_add_exports_title(&title, &im->exports);
	inventory_yaml(out, &im->exports.inv, sb_text(&im->command), sb_text(&title),
	               im->set->refer ? &im->refer : NULL);
}

static void print_json_with_placement(const struct import_run *im)
{
	char *text = NULL;
	size_t len;
	FILE *out = open_memstream(&text, &len);

	if (out)
		write_yaml(im, out);
	if (!out || fclose(out) != 0 || !text)
		out_of_memory(0);
	print_json_result(im, NULL, text);
	free(text);
}

/* Returns whether a path is a file, or a link that leads nowhere. */
static bool would_replace(const char *path)
{
	struct stat st;

	return stat(path, &st) == 0 ? S_ISREG(st.st_mode) : lstat(path, &st) == 0;
}

static int write_file(const struct import_run *im, const char *path)
{
	struct output_file file;

	if (!im->set->force && would_replace(path)) {
		print_note("cannot write '%s': it exists; --force replaces it", path);
		return EXIT_IO;
	}
	if (!output_file_begin(&file, path))
		return report_write_error(path, errno);
	write_yaml(im, file.out);
	return output_file_end(&file) ? EXIT_OK : report_write_error(path, errno);
}

/* Prints a line such as "cluster.yaml: 4 machines, 6 shards, 18 replicas", and what to do next. */
static void print_written(const struct import_run *im, const char *path)
{
	CLEANUP(sb_release) struct strbuf sb = {0};
	size_t machines = 0, shards = im->exports.inv.shards.len - 1;

	for (size_t i = 0; i < im->exports.inv.domains.len; i++)
		machines += im->exports.inv.domains.at[i].machine != NOTHING;
	sb_add_phrase(&sb, NULL, "{file %s}: {count %zu} [machine|machines], {count %zu} [shard|shards], "
	              "{count %zu} [replica|replicas]", path, machines, shards,
	              im->exports.inv.replicas.len);
	sb_add_command(&sb, ". Next: 'faultline check", path, "");
	sb_add_command(&sb, "' or 'faultline", path, "");
	fprintf(error_output(), "%s'\n", sb_text(&sb));
}

static int write_result(struct import_run *im)
{
	int status = EXIT_OK;
	bool guessed = false; /* or skipped; missing locations (FL093) don't count */

	DIAG_EACH(d, &im->exports.diags) {
		CLEANUP(sb_release) struct strbuf sb = {0};

		guessed |= strcmp(d->code, "FL093") != 0;
		if (uses_json(im))
			continue;

		sb_addf(&sb, "%s: %s", severity_name(d->severity), d->message);
		if (d->pos.line)
			sb_add_phrase(&sb, NULL, " ({file %s}:%u)",
			              source_file(&im->exports.source, d->pos.file)->name, d->pos.line);
		fprintf(error_output(), "%s\n", sb_text(&sb));
	}
	if (im->set->output) {
		status = write_file(im, im->set->output);
		if (status == EXIT_OK && uses_json(im))
			print_json_result(im, im->set->output, NULL);
		else if (status == EXIT_OK)
			print_written(im, im->set->output);
	} else if (uses_json(im)) {
		print_json_with_placement(im);
	} else {
		write_yaml(im, stdout);
	}
	return im->set->strict && guessed ? worse_status(status, EXIT_FINDINGS) : status;
}

/* ---- --refer ---- */

/* Finds the paths of exports relative to the directory of the output, where they must be. */
static int find_relative_paths(struct import_run *im)
{
	const struct input_request *in = im->in;
	const struct import_files_options *set = im->set;
	const char *output = set->output ? set->output : "standard-output";
	CLEANUP(free_pointer) char *folder = path_directory(output);
	int status = folder ? EXIT_OK : report_write_error(set->output, errno);

	for (size_t i = 0; i < in->nwords && status == EXIT_OK; i++) {
		CLEANUP(free_pointer) char *real = path_real(in->words[i]);
		const char *path = real ? path_relative_to(real, folder) : NULL;
		if (!real)
			status = report_read_error(in->words[i], strerror(errno));
		else if (!path)
			status = report_argument_error(
				"'%s' must be in the directory of the output file or below it", in->words[i]);
		else
			vec_push(&im->relative_paths, arena_strdup(&im->exports.inv.arena, path));
	}
	im->refer = (struct referred_exports){im->relative_paths.at, im->relative_paths.len,
	                                      in->exports.from.len ? *in->exports.from.at : NULL};
	return status;
}

/* ---- manifests and exports ---- */

/* Prints the members of import_json() for manifests. `ok`: there were no errors. */
static void print_manifests_json(const struct import_run *im, const struct source *source,
                                 const struct diag_list *diags, bool ok)
{
	const char *output = ok ? im->set->output : NULL;
	struct model *m = ok ? load_text_quietly(source->text, source->len) : NULL;
	struct json j = json_report(stdout, NULL);

	json_add(&j, "command: %s, exports: [", sb_text(&im->command));
	for (size_t i = 1; i < source_nfiles(source); i++)
		json_add(&j, "{file: %s}", source_file(source, i)->name);
	json_close(&j);
	if (output)
		json_text(&j, "output", output);
	else
		json_add_null(&j, "output");
	if (ok && !output)
		json_text(&j, "placement", im->placement);
	if (m) {
		json_add(&j, "levels: [");
		for (uint32_t i = 0; i < m->nlevels; i++)
			json_text(&j, NULL, m->levels[i]);
		json_add(&j, "], down: [], machines: %u, groups: %u, copies: %u", m->level_count[m->nlevels],
		         m->nshards, m->nreplicas);
	}
	diagnostics_json(&j, "diagnostics", source, diags);
	json_end(&j);
	model_free(m);
}

/* Writes the worst placement that Kubernetes manifests permit. */
static int import_manifests(const struct input_request *in, const struct import_files_options *set)
{
	struct import_run im = {.in = in, .set = set, .of_manifests = true};
	struct files files = {in->words, in->nwords};
	CLEANUP(source_release) struct source source = {0};
	CLEANUP(imported_release) struct imported imported = {0};
	struct read_error error;
	const char *path = set->output;
	int status = files_read(in, &files, &source, &imported, &error);

	if (status == EXIT_IO)
		status = report_read_error(error.path, error.why);
	if (status == EXIT_FINDINGS && !uses_json(&im))
		diagnostics_text(error_output(), &source, &imported.diags,
		                 color_wanted(in->output.color, stderr));
	im.placement = source.text;
	if (status == EXIT_OK && path)
		status = write_file(&im, path);
	else if (status == EXIT_OK && !uses_json(&im))
		write_yaml(&im, stdout);
	build_command(&im);
	if (uses_json(&im) && (status == EXIT_OK || status == EXIT_FINDINGS))
		print_manifests_json(&im, &source, &imported.diags, status == EXIT_OK);
	sb_release(&im.command);
	return status;
}

int import_files_run(const struct input_request *in, const struct import_files_options *set)
{
	struct import_run im = {.in = in, .set = set};
	struct long_task task;

	if (in->nwords && !in->exports.from.len && !set->refer &&
	    argument_is_manifest(*in->words, in->input.nodes))
		return import_manifests(in, set);
	files_begin_exports(&im.exports, in);
	if (in->live.known) /* `connect -o` */
		known_members_offer(in->live.known, &im.exports.inv.options);
	im.exports.inv.options.service = set->service;
	im.exports.inv.options.per = set->per;
	im.exports.inv.options.as_of_now = set->as_of_now;
	im.exports.inv.options.proposed = set->proposed;
	long_task_begin(&task, 0, "reading");
	int status = set->refer ? find_relative_paths(&im) : EXIT_OK;
	for (size_t i = 0; i < in->nwords && status == EXIT_OK; i++)
		status = read_file(&im, in->words[i], false);
	for (size_t i = 0; i < in->exports.topologies.len && status == EXIT_OK; i++)
		status = read_file(&im, in->exports.topologies.at[i], true);
	status = long_task_end(&task, status);
	build_command(&im);
	if (status == EXIT_OK) {
		bool ok = exports_combine(&im.exports, set->refer);

		if (in->live.known)
			known_members_keep_shared(in->live.known, &im.exports);
		if (in->live.known && ok)
			known_members_keep(in->live.known,
			                   &(struct imported){.missing = im.exports.inv.missing,
			                                      .members = im.exports.inv.members,
			                                      .same_cluster = im.exports.inv.same_cluster});
		status = files_import_status(ok, im.exports.wrong_level);
	}
	if (status == EXIT_FINDINGS) {
		diag_sort(&im.exports.diags);
		if (uses_json(&im))
			print_json_result(&im, NULL, NULL);
		else
			diagnostics_text(error_output(), &im.exports.source, &im.exports.diags,
			                 color_wanted(in->output.color, stderr));
	} else if (status == EXIT_OK) {
		status = write_result(&im);
	}
	exports_end(&im.exports);
	vec_free(&im.relative_paths);
	sb_release(&im.command);
	return status;
}
