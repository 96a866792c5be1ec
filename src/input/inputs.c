/* inputs - collects the files to check from the files and directories of a command line */
#include "input/inputs.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/path.h"
#include "base/repository.h"
#include "base/shell_words.h"
#include "base/text.h"
#include "import/setting_output.h"
#include "input/file_arguments.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"
#include "loader/loader.h"

static int is_searched(const struct dirent *entry)
{
	return !text_is_any_of(entry->d_name, ".", "..", ".git");
}

static bool is_yaml_name(const char *name)
{
	return fnmatch("*.yaml", name, 0) == 0 || fnmatch("*.yml", name, 0) == 0;
}

static int compare_names(const struct dirent **a, const struct dirent **b)
{
	return strcmp((*a)->d_name, (*b)->d_name);
}

/* Adds a file unless it is already there, perhaps under another name. */
static void add_input(struct inputs *in, struct input input)
{
	struct stat st;

	if (strcmp(input.path, "-") == 0 || stat(input.path, &st) != 0) {
		vec_push(&in->all, input);
		return;
	}
	input.device = st.st_dev;
	input.inode = st.st_ino;
	uint64_t key = hash_pair((uint32_t)st.st_ino, (uint32_t)st.st_dev);
	TABLE_EACH(at, &in->seen, key) {
		struct input *known = &in->all.at[table_value(&in->seen, at)];

		if (known->inode == input.inode && known->device == input.device) {
			known->named_by_user |= input.named_by_user;
			return;
		}
	}
	table_add(&in->seen, key, (uint32_t)in->all.len);
	vec_push(&in->all, input);
}

static int add_directory(struct inputs *in, const char *dir, const char *root);

static int add_subdirectory(struct inputs *in, const char *path, bool is_link, const char *root)
{
	if (!is_link)
		return add_directory(in, path, root);
	vec_push(&in->linked_directories, path);
	return EXIT_OK;
}

static int add_entry(struct inputs *in, const char *dir, const char *name, const char *root)
{
	const char *slash = dir[strlen(dir) - 1] == '/' ? "" : "/";
	char *path = arena_printf(&in->arena, "%s%s%s", dir, slash, name);
	struct stat st;
	const mode_t type = lstat(path, &st) == 0 ? st.st_mode & S_IFMT : 0;

	if (*name == '.') {
		if (type == S_IFDIR || (type == S_IFREG && is_yaml_name(name)))
			vec_push(&in->hidden, path);
		return EXIT_OK;
	}
	if (input_file_has_type(path, S_IFDIR))
		return add_subdirectory(in, path, type == S_IFLNK, root);
	if (type == S_IFREG && !is_yaml_name(name) &&
	    (argument_looks_like_file(name) || fnmatch("*.json", name, 0) == 0))
		vec_push(&in->other_files, path);
	if (!is_yaml_name(name) || input_file_is_pipe(path)) /* reading it could block forever */
		return EXIT_OK;
	if (type == S_IFLNK && path_leads_outside(path, root))
		vec_push(&in->outside_links, path);
	else
		add_input(in, (struct input){.path = path});
	in->found++;
	return EXIT_OK;
}

/* `root` is the real path of the directory that links must stay in. */
static int add_directory(struct inputs *in, const char *dir, const char *root)
{
	struct dirent **entries;
	int n = scandir(dir, &entries, is_searched, compare_names), status = EXIT_OK;

	if (n < 0)
		check_memory();
	if (n < 0)
		return in->ignores_errors ? EXIT_OK : report_read_error(dir, strerror(errno));
	for (int i = 0; i < n; i++) {
		status = worse_status(status, add_entry(in, dir, entries[i]->d_name, root));
		free(entries[i]);
	}
	free(entries);
	return status;
}

/* Returns whether a directory has exports, as that of `connect --keep` does. */
static bool has_exports(struct inputs *in, const char *dir)
{
	DIR *folder = opendir(dir);
	const struct dirent *entry;
	bool has = false;

	while (folder && !has && (entry = readdir(folder)) != NULL) {
		const char *path = arena_printf(&in->arena, "%s/%s", dir, entry->d_name);
		struct stat st;

		has = *entry->d_name != '.' && argument_looks_like_file(entry->d_name) &&
		      lstat(path, &st) == 0 && S_ISREG(st.st_mode) && argument_is_export(path);
	}
	if (folder)
		closedir(folder);
	return has;
}

static void note_no_placements(struct inputs *in, const char *dir)
{
	CLEANUP(sb_release) struct strbuf advice = {0};

	if (has_exports(in, dir)) {
		sb_add(&advice, "; to check the exports in it, name them: faultline check ");
		sb_add_for_bash(&advice, dir, '\0');
		sb_add(&advice, dir[strlen(dir) - 1] == '/' ? "*" : "/*");
	}
	print_note("no *.yaml or *.yml files in '%s'%s", dir, sb_text(&advice));
}

int inputs_add(struct inputs *in, const char *word)
{
	size_t before = in->found;

	if (strcmp(word, "-") == 0 || !input_file_has_type(word, S_IFDIR)) {
		add_input(in, (struct input){.path = word, .named_by_user = true});
		return EXIT_OK;
	}
	CLEANUP(free_pointer) char *real = path_real(word);
	if (!real)
		return report_read_error(word, strerror(errno));
	CLEANUP(free_pointer) char *repository = repository_above(real);
	int status = add_directory(in, word, repository ? repository : real);
	if (status == EXIT_OK && in->found == before)
		vec_push(&in->empty_directories, word);
	return status;
}

void inputs_note_skipped(struct inputs *in)
{
	VEC_EACH(path, &in->outside_links)
		print_note("skipped '%s': it is a link that leads outside the repository or directory; "
		           "name it to check it",
		           *path);
	VEC_EACH(path, &in->empty_directories)
		note_no_placements(in, *path);
}

static bool is_setting_output(const struct source *source)
{
	return !load_is_placement_file(source) && setting_output_is_known(source->text, source->len);
}

static bool is_setting_file(const struct input *input)
{
	return input->named_by_user && input_file_passes(input->path, is_setting_output);
}

/* Removes the output of settings from the inputs, and adds it to the placement files. */
static void attach_settings(struct inputs *in)
{
	CLEANUP(vec_release) word_list settings = {0};
	bool exports = false;

	for (size_t i = 0; i < in->all.len; i++)
		if (is_setting_file(&in->all.at[i]))
			vec_push(&settings, in->all.at[i].path);
		else
			exports |= argument_is_export(in->all.at[i].path);
	if (!settings.len || exports || settings.len == in->all.len)
		return; /* with exports, it is one of them */
	VEC_KEEP(input, &in->all, !is_setting_file(input));
	for (size_t i = 0; i < in->all.len; i++)
		vec_append_all(&in->all.at[i].settings, &settings);
}

void inputs_join_exports(struct inputs *in)
{
	struct input *first = NULL;
	size_t kept = 0;

	if (in->all.len > 1)
		attach_settings(in);
	for (size_t i = 0; i < in->all.len && in->all.len > 1 && !first; i++)
		if (in->all.at[i].named_by_user && argument_is_export(in->all.at[i].path))
			first = &in->all.at[i];
	if (!first)
		return;
	VEC_EACH(input, &in->all) {
		if (input != first && input->named_by_user && argument_continues_exports(input->path))
			vec_push(&first->more, input->path);
		else
			in->all.at[kept++] = *input;
	}
	in->all.len = kept;
}

struct input *inputs_find(const struct inputs *in, const char *path)
{
	struct stat st;

	if (stat(path, &st) != 0)
		return NULL;
	VEC_EACH(input, &in->all)
		if (input->inode == st.st_ino && input->device == st.st_dev)
			return input;
	return NULL;
}

void inputs_release(struct inputs *in)
{
	free_all(in->other_files.at, in->hidden.at, in->outside_links.at, in->linked_directories.at,
	         in->empty_directories.at);
	for (size_t i = 0; i < in->all.len; i++)
		free_all(in->all.at[i].more.at, in->all.at[i].settings.at);
	vec_free(&in->all);
	table_release(&in->seen);
	arena_release(&in->arena);
}
