/*
 * included_files - finds and reads the files that `include` and `from` name
 *
 * An included file must be in the same repository as the main file or, without a repository, in the
 * main file's directory or below it. Symbolic links can't circumvent that: paths are resolved first
 * and then opened directory by directory with O_NOFOLLOW, in case somebody changes a link in
 * between. Only regular files are read, because a FIFO would block.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/messages.h"
#include "base/path.h"
#include "base/repository.h"
#include "loader/files_p.h"
#include "loader/loader_p.h"

/* The directory that contains all included files, determined at the first inclusion. */
struct include_root {
	char *path;   /* real path of the repository or, without one, of the main file's directory */
	bool repository;
	char *directory; /* real path of the main file's directory */
	dev_t device; /* of the main file; both are 0 for standard input */
	ino_t inode;
};

static void find_root(struct include_root *root, const struct source *source)
{
	CLEANUP(free_pointer) char *real = *source->name == '<' ? NULL : path_real(source->name);
	struct stat st;

	root->directory = path_directory(real ? real : "stdin");
	root->path = root->directory ? repository_above(root->directory) : NULL;
	root->repository = root->path != NULL;
	if (!root->path && root->directory)
		root->path = xstrdup(root->directory);
	if (real && stat(real, &st) == 0) {
		root->device = st.st_dev;
		root->inode = st.st_ino;
	}
}

void include_root_free(struct include_root *root)
{
	if (root)
		free_all(root->path, root->directory, root);
}

/* ---- paths ---- */

/* Returns how many directories a real path is below the root. */
static size_t depth_below(const char *path, const char *root)
{
	const char *at = path_relative_to(path, root);
	size_t depth = at != NULL;

	for (; at && (at = strchr(at, '/')); at++)
		depth++;
	return depth;
}

/*
 * Returns whether the ".." parts of a path lead above the root. `depth` is the depth of its start.
 */
static bool leads_above_root(const char *written, size_t depth)
{
	for (const char *at = written; *at;) {
		size_t len = strcspn(at, "/");

		if (len == 2 && !memcmp(at, "..", 2)) {
			if (!depth--)
				return true;
		} else if (len && !(len == 1 && *at == '.')) {
			depth++;
		}
		at += len + (at[len] == '/');
	}
	return false;
}

/* Opens a path below a directory, and closes the directory. Fails at symbolic links. */
static int open_below(int directory, const char *path)
{
	int fd = directory;

	while (fd >= 0) {
		size_t len = strcspn(path, "/");
		char *name = xstrndup(path, len);
		int flags = O_RDONLY | O_CLOEXEC | O_NOFOLLOW | (path[len] ? O_DIRECTORY : O_NONBLOCK);
		int next = openat(fd, name, flags);
		int error = errno;

		free(name);
		close(fd);
		errno = error;
		fd = next;
		if (!path[len])
			break;
		path += len + 1;
	}
	return fd;
}

/* ---- names for messages ---- */

static bool is_file(const char *path, const struct other_source *file)
{
	struct stat st;

	return stat(path, &st) == 0 && st.st_dev == file->device && st.st_ino == file->inode;
}

/*
 * Returns the name for messages: the path relative to the including file's name. If symbolic links
 * make that a different file, returns the real path.
 */
static char *display_name(const struct source *parent, const char *written,
                     const struct other_source *file)
{
	const char *slash = strrchr(parent->name, '/');
	CLEANUP(sb_release) struct strbuf joined = {0};

	if (slash && *parent->name != '<')
		sb_addn(&joined, parent->name, (size_t)(slash - parent->name) + 1);
	sb_add(&joined, written);
	CLEANUP(free_pointer) char *simple = path_simplified(sb_text(&joined));
	return xstrdup(is_file(simple, file)            ? simple
	               : is_file(sb_text(&joined), file) ? sb_text(&joined) : file->path);
}

/* ---- reading ---- */

struct include_request {
	struct loader *l;
	const struct source *parent;
	struct scalar written;
	bool export;          /* must be in the directory of the including file or below it */
};

static void report_not_included(const struct include_request *a, const char *why)
{
	const char *name = shown(a->l, a->written.text);
	const char *verb = a->export ? "read" : "included";

	error_at(a->l, BAD_INCLUDE, a->written.pos, "'%s' can't be %s: %s", name, verb, why);
}

/* Returns the real path of the file. If it isn't allowed, reports an error and returns NULL. */
static char *find_path(const struct include_request *a, const struct include_root *root)
{
	const struct source_files *files = a->l->source->files;
	const char *parent = a->parent->file ? files->all.at[a->parent->file - 1]->path : NULL;
	char *directory = parent ? path_directory(parent) : xstrdup(root->directory), *path = NULL;
	const char *top = a->export && directory ? directory : root->path;
	CLEANUP(sb_release) struct strbuf joined = {0};

	sb_addf(&joined, "%s/%s", directory ? directory : "", a->written.text);
	if (!directory || leads_above_root(a->written.text, depth_below(directory, top)) ||
	    ((path = path_real(sb_text(&joined))) && !path_relative_to(path, top))) {
		report_not_included(
			a, root->repository && !a->export ? MSG_OUTSIDE_REPOSITORY : MSG_OUTSIDE_DIRECTORY);
		free(path);
		path = NULL;
	} else if (!path) {
		report_not_included(a, strerror(errno));
		source_add_missing_file(a->l->source, sb_text(&joined));
	}
	free(directory);
	return path;
}

/* Returns a descriptor, or reports an error and returns -1. */
static int open_found(const struct include_request *a, const struct include_root *root,
                      const char *path, struct stat *st)
{
	int directory = open(root->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int fd = open_below(directory, path_relative_to(path, root->path));

	const char *why = fd < 0 || fstat(fd, st) != 0 ? strerror(errno) :
	                  S_ISREG(st->st_mode)         ? NULL :
	                  S_ISDIR(st->st_mode)         ? strerror(EISDIR) :
	                                                 MSG_NOT_REGULAR_FILE;

	if (!why)
		return fd;
	report_not_included(a, why);
	if (fd >= 0)
		close(fd);
	return -1;
}

/* Returns the number of the file, or the next free number if it is new. */
static size_t file_number(const struct include_request *a, const struct include_root *root,
                          const struct stat *st)
{
	const struct source_files *files = a->l->source->files;
	size_t n = files ? files->all.len : 0;

	if (root->inode == st->st_ino && root->device == st->st_dev)
		return 0;
	for (size_t i = 0; i < n; i++)
		if (files->all.at[i]->inode == st->st_ino && files->all.at[i]->device == st->st_dev)
			return i + 1;
	return n + 1;
}

/* Returns whether all files together stay within MAX_FILE_BYTES. */
static bool has_room(const struct source *main, off_t size)
{
	uint64_t bytes = size > 0 ? (uint64_t)size : 0;

	for (size_t i = 0; i < source_nfiles(main); i++)
		bytes += source_file(main, i)->len;
	return bytes <= MAX_FILE_BYTES;
}

static bool read_new(const struct include_request *a, int fd, const char *path,
                     const struct stat *st)
{
	if (!has_room(a->l->source, st->st_size)) {
		report_not_included(a, "all files together are larger than 1 GiB");
		return false;
	}
	struct other_source file = {.device = st->st_dev, .inode = st->st_ino, .path = xstrdup(path)};
	const char *why = MSG_TOO_MANY_FILES;
	CLEANUP(free_pointer) char *name = display_name(a->parent, a->written.text, &file);
	bool ok = source_nfiles(a->l->source) < MAX_FILES &&
	          source_read_from(&file.source, fd, name, &why);

	if (ok) {
		source_add(a->l->source, &file);
	} else {
		report_not_included(a, why);
		free(file.path);
	}
	return ok;
}

static const struct source *find_on_disk(const struct include_request *a)
{
	struct loader *l = a->l;

	if (!l->include_root) {
		l->include_root = xcalloc(1, sizeof(*l->include_root));
		find_root(l->include_root, l->source);
	}
	if (!l->include_root->path) {
		report_not_included(a, MSG_NO_DIRECTORY);
		return NULL;
	}
	CLEANUP(free_pointer) char *path = find_path(a, l->include_root);
	struct stat st;
	int fd = path ? open_found(a, l->include_root, path, &st) : -1;
	size_t number = fd >= 0 ? file_number(a, l->include_root, &st) : 0;
	bool ok = fd >= 0 && (number < source_nfiles(l->source) || read_new(a, fd, path, &st));

	if (fd >= 0)
		close(fd);
	if (!ok)
		return NULL;
	source_add_inclusion(l->source, a->parent->file, a->written.text, (uint16_t)number);
	return source_file(l->source, number);
}

/* Reads an included file from the include provider, unless it was read before. */
static const struct source *find_in_provider(const struct include_request *a)
{
	CLEANUP(sb_release) struct strbuf name = {0}, text = {0};
	struct inclusion i = {.parent = a->parent->file, .written = a->written.text};
	struct source *main = a->l->source;
	const struct include_provider *n = main->provider;
	const char *why;

	if (!n->read(n->context, a->parent->name, a->written.text, &name, &text, &why)) {
		report_not_included(a, why);
		return NULL;
	}
	while (i.number < source_nfiles(main) &&
	       strcmp(source_file(main, i.number)->name, sb_text(&name)) != 0)
		i.number++;
	if (source_add_included(main, &i, sb_text(&name), sb_text(&text), text.len))
		return source_file(main, i.number);
	report_not_included(a, MSG_TOO_MANY_FILES);
	return NULL;
}

const struct source *find_file(struct loader *l, const struct source *parent,
                               struct scalar written, bool export)
{
	const struct include_request a = {l, parent, written, export};
	size_t n, known = 0;
	const struct inclusion *all = source_inclusions(l->source, &n);

	while (known < n &&
	       (all[known].parent != parent->file || strcmp(all[known].written, written.text) != 0))
		known++;
	if (export && path_has_parent_part(written.text))
		report_not_included(&a, MSG_PARENT_DIRECTORY);
	else if (known < n)
		return source_file(l->source, all[known].number);
	else if (*written.text == '/')
		report_not_included(&a, export ? MSG_ABSOLUTE_PATH : MSG_ABSOLUTE_INCLUDE);
	else if (l->source->not_on_disk && l->source->provider)
		return find_in_provider(&a);
	else if (l->source->not_on_disk)
		report_not_included(&a, MSG_INCLUDE_FROM_STDIN);
	else
		return find_on_disk(&a);
	return NULL;
}
