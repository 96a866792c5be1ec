/* file_replacement - replaces a file by renaming a complete new one */
#include "io/file_replacement.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/path.h"
#include "base/platform.h"

static bool is_member_of(gid_t group)
{
	const int most = MAX(getgroups(0, NULL), 0);
	CLEANUP(free_pointer) gid_t *groups = xcalloc((size_t)most + 1, sizeof(*groups));

	for (int i = getgroups(most, groups); i-- > 0;)
		if (groups[i] == group)
			return true;
	return group == getegid();
}

/* Returns whether a new file beside this one gets the group from its directory. */
static bool inherits_group(const char *path, gid_t group)
{
	CLEANUP(free_pointer) char *directory = path_real(path);
	struct stat st;

	if (!directory)
		return false;
	directory[path_file_name(directory) - directory] = '\0';
	return stat(directory, &st) == 0 && st.st_gid == group && platform_passes_group_on(&st);
}

const char *replacement_would_lose(const char *path)
{
	struct stat st;

	if (stat(path, &st) != 0)
		return NULL;
	if (st.st_nlink > 1)
		return "its hard links";
	if (geteuid() == 0)
		return NULL;
	if (st.st_uid != geteuid())
		return "its owner";
	return is_member_of(st.st_gid) || inherits_group(path, st.st_gid) ? NULL : "its group";
}

/* The owner comes first, because changing it clears some permissions. */
static bool copy_attributes(int fd, const struct stat *old)
{
	struct stat new;

	if (fstat(fd, &new) != 0)
		return false;
	bool has_owner = new.st_uid == old->st_uid && new.st_gid == old->st_gid;

	return (has_owner || fchown(fd, old->st_uid, old->st_gid) == 0) &&
	       fchmod(fd, old->st_mode & 07777) == 0;
}

static bool set_usual_mode(int fd)
{
	const mode_t mask = umask(0);

	umask(mask);
	return fchmod(fd, 0666 & ~mask) == 0;
}

/* Opens `out` beside `path`. Returns false with errno. */
static bool open_temporary(struct replacement *r)
{
	sb_addf(&r->temporary, "%s.XXXXXX", r->path);
	const int fd = mkstemp(r->temporary.text);

	if (fd < 0) {
		sb_clear(&r->temporary);
		return false;
	}
	r->out = fdopen(fd, "w");
	if (!r->out) {
		unlink(r->temporary.text);
		out_of_memory(0);
	}
	return true;
}

bool replacement_begin(struct replacement *r, const char *path)
{
	struct stat old;
	const bool exists = stat(path, &old) == 0;

	*r = (struct replacement){.path = path_written_to(path)};
	if (!r->path || !open_temporary(r))
		return false;
	const int fd = fileno(r->out);

	if (!exists)
		return set_usual_mode(fd);
	platform_copy_extended_attributes(r->path, fd);
	return copy_attributes(fd, &old);
}

bool replacement_finish(struct replacement *r)
{
	FILE *out = r->out;

	if (fflush(out) != 0 || fsync(fileno(out)) != 0)
		return false;
	r->out = NULL;
	return fclose(out) == 0;
}

/* Makes a file's new name outlast a power failure. Some file systems can't, which is no error. */
static void sync_directory_of(const char *path)
{
	CLEANUP(free_pointer) char *directory = path_directory(path);
	const int fd = directory ? open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;

	if (fd < 0)
		return;
	fsync(fd);
	close(fd);
}

bool replacement_commit(struct replacement *r)
{
	if (rename(r->temporary.text, r->path) != 0)
		return false;
	sb_clear(&r->temporary);
	sync_directory_of(r->path);
	return true;
}

void replacement_release(struct replacement *r)
{
	int error = errno;

	if (r->out)
		fclose(r->out);
	if (r->lock)
		fclose(r->lock);
	if (r->temporary.len)
		unlink(r->temporary.text);
	free_all(r->path, r->temporary.text);
	errno = error;
}

bool replace_with_private_file(const char *path, const struct strbuf *text)
{
	CLEANUP(replacement_release) struct replacement r = {.path = xstrdup(path)};

	return open_temporary(&r) && fchmod(fileno(r.out), S_IRUSR | S_IWUSR) == 0 &&
	       fwrite(sb_text(text), 1, text->len, r.out) == text->len && replacement_finish(&r) &&
	       replacement_commit(&r);
}

/* ---- several files ---- */

bool replacements_add(replacements *all, const char *path, const char *text, size_t len)
{
	vec_push(all, (struct replacement){.path = NULL});
	struct replacement *r = &all->at[all->len - 1];

	if (access(path, W_OK) != 0 || !replacement_begin(r, path))
		return false;
	return fwrite(text, 1, len, r->out) == len && replacement_finish(r);
}

/*
 * Returns false if another process keeps the lock. A file system without locks is no error. Whoever
 * has waited for a file that was replaced meanwhile finds another text under its name.
 */
static bool lock_old_file(struct replacement *r)
{
	enum { ATTEMPTS = 500, PAUSE_NS = 10 * 1000 * 1000 };

	r->lock = fopen(r->path, "r+"); /* NFS only locks files that are open for writing */
	for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
		if (!r->lock || flock(fileno(r->lock), LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK)
			return true;
		nanosleep(&(struct timespec){.tv_nsec = PAUSE_NS}, NULL);
	}
	return false;
}

const char *replacements_lock(replacements *all)
{
	VEC_EACH(r, all)
		if (!lock_old_file(r))
			return r->path;
	return NULL;
}

const char *replacements_commit(replacements *all)
{
	VEC_EACH(r, all)
		if (!replacement_commit(r))
			return r->path;
	return NULL;
}

void replacements_release(replacements *all)
{
	VEC_EACH(r, all)
		replacement_release(r);
	vec_free(all);
}
