/* path - resolves, simplifies and compares the paths of files */
#include "base/path.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/strbuf.h"

char *path_real(const char *path)
{
	char *real = realpath(path, NULL);

	if (!real)
		check_memory();
	return real;
}

char *path_written_to(const char *path)
{
	char *real = path_real(path), target[PATH_MAX];

	if (real || errno == ELOOP)
		return real;
	const ssize_t len = errno == ENOENT ? readlink(path, target, sizeof(target)) : -1;
	CLEANUP(sb_release) struct strbuf next = {0};

	if (len <= 0)
		return xstrdup(path);
	if (*target != '/')
		sb_addn(&next, path, (size_t)(path_file_name(path) - path));
	sb_addn(&next, target, (size_t)len);
	return path_written_to(sb_text(&next));
}

char *path_directory(const char *path)
{
	const char *slash = strrchr(path, '/');
	CLEANUP(free_pointer) char *named =
		slash ? xstrndup(path, slash == path ? 1 : (size_t)(slash - path)) : xstrdup(".");

	return path_real(named);
}

char *path_in_real_directory(const char *path)
{
	const char *slash = strrchr(path, '/');
	CLEANUP(free_pointer) char *folder = path_directory(path);
	struct strbuf standing = {0};

	if (folder)
		sb_addf(&standing, "%s/%s", strcmp(folder, "/") ? folder : "", slash ? slash + 1 : path);
	return standing.text;
}

bool path_make_directories(const char *path)
{
	CLEANUP(free_pointer) char *copy = xstrdup(path);

	for (char *slash = strchr(copy + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		int error = mkdir(copy, 0700) != 0 && errno != EEXIST ? errno : 0;
		if (error && access(copy, F_OK) != 0) {
			errno = error;
			return false;
		}
		*slash = '/';
	}
	return true;
}

const char *path_relative_to(const char *path, const char *folder)
{
	size_t len = strlen(folder);

	while (len && folder[len - 1] == '/')
		len--;
	return strncmp(path, folder, len) == 0 && path[len] == '/' && path[len + 1] ? path + len + 1 :
	                                                                              NULL;
}

/*
 * Removes the last part of the path for a "..". Returns false if there is none, or if it is ".."
 * itself.
 */
static bool remove_last_part(struct strbuf *sb)
{
	const char *slash = sb->len ? strrchr(sb->text, '/') : NULL,
	           *last = slash ? slash + 1 : sb_text(sb);

	if (!*last || !strcmp(last, ".."))
		return slash && slash == sb->text && !*last; /* the parent of the root is the root */
	sb->len = slash ? (size_t)(slash - sb->text) + (slash == sb->text) : 0;
	sb->text[sb->len] = '\0';
	return true;
}

char *path_simplified(const char *path)
{
	struct strbuf sb = {0};

	sb_add(&sb, *path == '/' ? "/" : "");
	for (const char *at = path; *at;) {
		size_t len = strcspn(at, "/");
		bool up = len == 2 && !memcmp(at, "..", 2), here = !len || (len == 1 && *at == '.');

		if (!here && !(up && remove_last_part(&sb))) {
			if (sb.len && sb.text[sb.len - 1] != '/')
				sb_addc(&sb, '/');
			sb_addn(&sb, at, len);
		}
		at += len + (at[len] == '/');
	}
	return sb.text;
}

bool path_leads_outside(const char *path, const char *root)
{
	CLEANUP(free_pointer) char *real = path_real(path);

	return real && !path_relative_to(real, root);
}

const char *path_file_name(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash ? slash + 1 : path;
}

bool path_has_parent_part(const char *path)
{
	for (const char *at = path; (at = strstr(at, "..")); at += 2)
		if ((at == path || at[-1] == '/') && (!at[2] || at[2] == '/'))
			return true;
	return false;
}

size_t path_common_end(const char *a, const char *b)
{
	size_t i = strlen(a), j = strlen(b), n = 0;

	while (i && j && a[--i] == b[--j])
		n++;
	return n;
}

char *path_from(const char *path, const char *folder)
{
	CLEANUP(sb_release) struct strbuf from = {0};
	struct strbuf relative = {0};
	size_t same = 0;

	sb_addf(&from, "%s%s", folder, strcmp(folder, "/") ? "/" : "");
	for (size_t i = 0; path[i] && path[i] == sb_text(&from)[i]; i++)
		same = path[i] == '/' ? i + 1 : same;
	for (const char *at = sb_text(&from) + same; (at = strchr(at, '/')); at++)
		sb_add(&relative, "../");
	sb_add(&relative, path + same);
	return relative.text ? relative.text : xstrdup(".");
}

bool path_leads_to(const char *name, const char *real)
{
	CLEANUP(free_pointer) char *path = path_real(name);

	return path && !strcmp(path, real);
}
