/* kept_outputs - saves the outputs of a cluster's tools as private files, for --keep */
#include "cmd/watch/kept_outputs.h"

#include <dirent.h>
#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "base/path.h"
#include "base/text.h"
#include "import/kept_exports.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/file_replacement.h"
#include "io/input_file.h"

static bool is_name_of_output(const word_list *files, const char *name)
{
	VEC_EACH(file, files)
		if (!strcmp(path_file_name(*file), name))
			return true;
	return false;
}

/* Returns whether a directory is used for more than these outputs, as /tmp or a project is. */
static bool has_other_use(const char *directory, const word_list *files)
{
	struct stat st;
	DIR *entries = stat(directory, &st) == 0 && !(st.st_mode & S_ISVTX) ? opendir(directory) : NULL;
	bool has_other = !entries;

	for (const struct dirent *e; !has_other && (e = readdir(entries));)
		has_other = !text_is_any_of(e->d_name, ".", "..") && !is_name_of_output(files, e->d_name);
	if (entries)
		closedir(entries);
	return has_other;
}

/* Creates the directory, and closes it to others unless it has another use. Sets errno. */
static bool make_private_directory(const char *directory, const word_list *files)
{
	if (mkdir(directory, S_IRWXU) == 0)
		return chmod(directory, S_IRWXU) == 0; /* the umask can have taken away more */
	if (errno != EEXIST)
		return false;
	/* one that belongs to somebody else, such as a mounted volume, still gets private files */
	return has_other_use(directory, files) || chmod(directory, S_IRWXU) == 0 || errno == EPERM;
}

static int keep_output(const char *directory, const char *file, const char *kind)
{
	CLEANUP(source_release) struct source output = {0};
	CLEANUP(sb_release) struct strbuf path = {0}, kept = {0};
	const char *why;

	sb_addf(&path, "%s/%s", directory, path_file_name(file));
	if (!input_file_read(&output, file, &why))
		return report_read_error(file, why);
	if (!text_is_any_of(kind, "kubernetes")) {
		sb_addn(&kept, output.text, output.len);
	} else if (!kubernetes_export_without_secrets(output.text, output.len, &kept)) {
		print_note(
			"'%s' is not kept: the output is damaged or in an unknown format, so its secrets "
			"can't be removed",
			sb_text(&path));
		return EXIT_IO;
	}
	return replace_with_private_file(sb_text(&path), &kept) ?
	           EXIT_OK :
	           report_write_error(sb_text(&path), errno);
}

int keep_outputs(const char *directory, const word_list *files, const char *kind)
{
	int status = EXIT_OK;

	if (!make_private_directory(directory, files))
		return report_write_error(directory, errno);
	for (size_t i = 0; i < files->len && status == EXIT_OK; i++)
		status = keep_output(directory, files->at[i], kind);
	return status;
}
