/* file_replacement - replaces a file by renaming a complete new one */
#include "io/file_replacement.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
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

static bool write_to_disk(int fd, const char *text, size_t len)
{
	while (len) {
		ssize_t n = write(fd, text, len);

		if (n < 0)
			return false;
		text += n;
		len -= (size_t)n;
	}
	return fsync(fd) == 0;
}

bool replacement_prepare(struct replacement *r, const char *path, const char *text, size_t len)
{
	struct stat old;

	*r = (struct replacement){.path = path_real(path)};
	if (!r->path || stat(r->path, &old) != 0 || access(r->path, W_OK) != 0)
		return false;
	sb_addf(&r->temporary, "%s.XXXXXX", r->path);
	int fd = mkstemp(r->temporary.text);

	if (fd < 0) {
		sb_clear(&r->temporary);
		return false;
	}
	platform_copy_extended_attributes(r->path, fd);
	if (copy_attributes(fd, &old) && write_to_disk(fd, text, len))
		return close(fd) == 0;
	int error = errno;

	close(fd);
	errno = error;
	return false;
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

	if (r->temporary.len)
		unlink(r->temporary.text);
	free_all(r->path, r->temporary.text);
	errno = error;
}

/* ---- several files ---- */

bool replacements_add(replacements *all, const char *path, const char *text, size_t len)
{
	vec_push(all, (struct replacement){.path = NULL});
	return replacement_prepare(&all->at[all->len - 1], path, text, len);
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
