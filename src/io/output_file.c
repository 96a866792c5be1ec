/*
 * output_file - replaces output files atomically
 *
 * Output goes to an unnamed temporary file, so nothing is left behind if the program is killed. At
 * the end, it is copied to a temporary name in the target directory and renamed.
 *
 * Some files can't be replaced: those mounted into a container, those in a read-only directory, and
 * those that would lose their owner or their hard links. They are overwritten.
 */
#include "io/output_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/descriptor.h"
#include "base/path.h"
#include "base/platform.h"
#include "base/table.h"
#include "io/file_replacement.h"

#define ROOM ((off_t)1 << 20) /* bytes by which a file must be able to grow */

/* ---- inputs ---- */

static struct table inputs; /* by input_key() */
static uint64_t updated_input; /* the key of the one that may be replaced */

static uint64_t input_key(const struct stat *st)
{
	return hash_mix(hash_mix((uint64_t)st->st_dev) ^ (uint64_t)st->st_ino);
}

void output_file_protect_input(const char *path)
{
	struct stat st;

	if (stat(path, &st) == 0 && S_ISREG(st.st_mode))
		table_find_or_add(&inputs, input_key(&st), 0);
}

void output_file_allow_update(const char *path)
{
	struct stat st;

	if (stat(path, &st) == 0)
		updated_input = input_key(&st);
}

/* Returns false with errno if a file is an input. */
static bool may_replace(const char *path)
{
	struct stat st;

	if (stat(path, &st) != 0 || input_key(&st) == updated_input ||
	    table_first(&inputs, input_key(&st)) == TABLE_END)
		return true;
	errno = ERROR_IS_INPUT;
	return false;
}

/* ---- outputs ---- */

int output_file_write_error(FILE *file)
{
	struct stat st;
	int fd = fileno(file), error;

	if (fstat(fd, &st) != 0)
		return 0;
	if (!S_ISREG(st.st_mode))
		return write(fd, "", 0) < 0 ? errno : 0;
	/* a full disk has no room for more, either */
	error = descriptor_extend_file(fd, st.st_size + ROOM);
	if (!error && ftruncate(fd, st.st_size) != 0)
		return errno;
	return error == ENOSPC || error == EDQUOT || error == EFBIG ? error : 0;
}

/* Opens an unnamed file next to `path` for reading and writing. Returns NULL with errno. */
static FILE *open_next_to(const char *path)
{
	CLEANUP(sb_release) struct strbuf name = {0};
	FILE *file = NULL;

	sb_addf(&name, "%s.XXXXXX", path);
	int fd = mkstemp(name.text);
	if (fd >= 0) {
		unlink(name.text);
		file = fdopen(fd, "w+");
	}
	if (!file)
		check_memory();
	return file;
}

/* Opens a temporary file elsewhere. Containers may have no directory for temporary files. */
static FILE *open_elsewhere(void)
{
	FILE *file = tmpfile();

	if (!file)
		file = platform_open_memory_file();
	return file;
}

/* Such a name is written directly even if it leads to a file, which the shell has opened. */
static bool names_open_descriptor(const char *path)
{
	return strncmp(path, "/dev/std", 8) == 0 || strncmp(path, "/dev/fd/", 8) == 0;
}

bool output_file_begin(struct output_file *w, const char *path)
{
	struct stat st;
	bool is_there = stat(path, &st) == 0;

	*w = (struct output_file){0};
	if (is_there && (!S_ISREG(st.st_mode) || names_open_descriptor(path))) {
		w->out = fopen(path, "a");
		return w->out != NULL;
	}
	if (is_there && access(path, W_OK) != 0)
		return false;
	w->path = path_written_to(path);
	if (!w->path)
		return false;
	w->out = open_next_to(w->path);
	if (!w->out && is_there)
		w->out = open_elsewhere();
	if (!w->out) {
		free(w->path);
		w->path = NULL;
	}
	return w->out != NULL;
}

static bool copy(FILE *from, FILE *to)
{
	char piece[1 << 16];
	size_t n;

	rewind(from);
	while ((n = fread(piece, 1, sizeof piece, from)) > 0)
		if (fwrite(piece, 1, n, to) != n)
			return false;
	return !ferror(from);
}

/* Replaces the file after the new one is complete and on disk. */
static bool replace(struct output_file *w)
{
	CLEANUP(replacement_release) struct replacement r = {0};

	if (!replacement_begin(&r, w->path) || !copy(w->out, r.out))
		return false;
	return replacement_finish(&r) && replacement_commit(&r);
}

/* Allocates the space before overwriting, so that a full disk doesn't destroy the old content. */
static bool has_room(int fd, off_t size)
{
	int error = descriptor_extend_file(fd, size);

	if (error != ENOSPC && error != EDQUOT && error != EFBIG)
		return true;
	errno = error;
	return false;
}

static bool overwrite(struct output_file *w)
{
	int fd = open(w->path, O_WRONLY | O_CLOEXEC);
	FILE *file = fd >= 0 ? fdopen(fd, "w") : NULL;
	struct stat new;
	bool ok = file && fstat(fileno(w->out), &new) == 0 && has_room(fd, new.st_size) &&
	          copy(w->out, file) && fflush(file) == 0 && ftruncate(fd, new.st_size) == 0;

	if (file)
		ok = fclose(file) == 0 && ok;
	return ok;
}

static bool replace_or_overwrite(struct output_file *w)
{
	if (replacement_would_lose(w->path))
		return overwrite(w);
	if (replace(w))
		return true;
	int error = errno;
	bool can_stay = error == EBUSY || error == EACCES || error == EPERM || error == EROFS;
	if (can_stay && access(w->path, W_OK) == 0)
		return overwrite(w);
	errno = error;
	return false;
}

bool output_file_end(struct output_file *w)
{
	bool ok = !ferror(w->out);
	int error = ok ? 0 : output_file_write_error(w->out);

	errno = 0;
	ok = fflush(w->out) == 0 && ok &&
	     (!w->path || (may_replace(w->path) && replace_or_overwrite(w)));
	error = error ? error : errno;
	ok = fclose(w->out) == 0 && ok;
	errno = error ? error : errno;
	free(w->path);
	*w = (struct output_file){0};
	return ok;
}

bool output_file_write_new(const char *path, const struct strbuf *text)
{
	FILE *file = fopen(path, "wxe");
	bool ok = file && fwrite(sb_text(text), 1, text->len, file) == text->len;
	int error = errno;

	if (file && fclose(file) != 0 && ok) {
		ok = false;
		error = errno;
	}
	if (file && !ok)
		unlink(path);
	errno = error;
	return ok;
}
