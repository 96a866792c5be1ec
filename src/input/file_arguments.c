/* file_arguments - finds out which words of a command line are files, and of what kind */
#include "input/file_arguments.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "import/exports.h"
#include "import/setting_output.h"
#include "io/input_file.h"
#include "kubernetes/manifests.h"
#include "loader/loader.h"
#include "model/actions.h"

bool argument_is_action(const char *word)
{
	enum verb v = 0;

	while (v < VERBS && strcmp(word, verb_names[v]) != 0)
		v++;
	return v < VERBS;
}

static bool is_export_or_setting(const struct source *source)
{
	return (load_is_export(source) && !manifest_is_recognized(source, false)) ||
	       setting_output_is_known(source->text, source->len);
}

bool argument_is_export(const char *path)
{
	return input_file_passes(path, is_export_or_setting);
}

static bool reads_as_manifest(const char *path, bool any_kind)
{
	struct source source;
	const char *why;

	if (!input_file_read(&source, path, &why))
		return false;
	bool is = manifest_is_recognized(&source, any_kind);
	input_file_return(&source, path);
	return is;
}

/* A manifest shows in its first lines what it is, but its workloads can come much later. */
#define MANIFEST_START ((size_t)1 << 16)

static bool starts_as_manifest(const char *path, bool any_kind)
{
	CLEANUP(free_pointer) char *text = xmalloc(MANIFEST_START);
	CLEANUP(source_release) struct source start = {0};
	FILE *file = fopen(path, "r");

	if (!file)
		return false;
	size_t len = fread(text, 1, MANIFEST_START, file);
	source_from_text(&start, path, text, len);
	fclose(file);
	if (manifest_is_recognized(&start, any_kind))
		return true;
	return len == MANIFEST_START && manifest_is_recognized(&start, true) &&
	       reads_as_manifest(path, any_kind);
}

bool argument_is_manifest(const char *path, bool any_kind)
{
	return input_file_is_pipe(path) ? reads_as_manifest(path, any_kind) :
	                                  starts_as_manifest(path, any_kind);
}

static bool is_custom_workload(const struct source *source)
{
	return manifest_has_custom_workload(source) && !load_is_export(source);
}

bool argument_is_custom_workload(const char *path)
{
	return argument_is_manifest(path, true) && input_file_passes(path, is_custom_workload);
}

/* Alone, and among the unrelated files of `check`, such a list is a manifest. */
static bool is_list_for_pods(const char *path)
{
	return input_file_passes(path, manifest_adds_to_exported_pods);
}

bool argument_continues_exports(const char *path)
{
	return argument_is_export(path) || (export_is_optional_output(path) && access(path, R_OK) == 0);
}

/* Returns whether a file belongs to the `n` exports before it, or is the first one. */
static bool is_next_export(const char *path, size_t n)
{
	if (!n)
		return argument_is_export(path);
	return argument_continues_exports(path) || is_list_for_pods(path);
}

size_t arguments_count_exports(const char *const *words, size_t nwords)
{
	bool manifests = nwords > 1 && argument_is_manifest(*words, false);
	size_t n = 0;

	while (n < nwords && nwords > 1 &&
	       (manifests ? argument_is_manifest(words[n], false) : is_next_export(words[n], n)))
		n++;
	return n ? n : 1;
}

bool argument_looks_like_file(const char *word)
{
	static const char *const ends[] = {".csv", ".json", ".log", ".tsv", ".txt", ".yaml", ".yml"};
	size_t len = strlen(word);
	bool is = strchr(word, '/') != NULL;

	for (size_t i = 0; i < COUNT_OF(ends); i++)
		is |= len > strlen(ends[i]) && !strcmp(word + len - strlen(ends[i]), ends[i]);
	return is && !strpbrk(word, " \t\n");
}

size_t arguments_count_files(const struct input_request *in)
{
	size_t n = 1;

	if (in->nwords < 2 || !in->traits.more_words)
		return in->nwords;
	if (!argument_is_export(in->words[0]) && !argument_is_manifest(in->words[0], in->input.nodes))
		return 1;
	while (n < in->nwords && !argument_is_action(in->words[n]) &&
	       (!strcmp(in->words[n], "-") || access(in->words[n], F_OK) == 0 ||
	        argument_looks_like_file(in->words[n])))
		n++;
	return n;
}
