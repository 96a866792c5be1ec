/* paths - paths of files relative to the repository, as code hosts expect them */
#include "output/check/check_report_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/path.h"
#include "base/repository.h"

/* Returns the real path in an environment variable, or NULL. */
static char *folder_in(const char *variable)
{
	const char *value = getenv(variable);

	return value && *value ? path_real(value) : NULL;
}

static char *repository_of(const char *path)
{
	CLEANUP(free_pointer) char *folder = path_directory(path);

	return folder ? repository_above(folder) : NULL;
}

/* Returns the path relative to the first of these folders that contains it, or NULL. */
static const char *path_inside(const char *path, char *const *folders, size_t n)
{
	const char *found = NULL;

	for (size_t i = 0; i < n && !found; i++)
		found = folders[i] ? path_relative_to(path, folders[i]) : NULL;
	return found;
}

static const char *find_path(struct arena *a, enum path_start start, const char *name)
{
	/* names such as <stdin> aren't files */
	CLEANUP(free_pointer) char *path = *name == '<' ? NULL : path_in_real_directory(name);
	CLEANUP(free_pointer) char *simple = path_simplified(name);
	char *workspace = folder_in("GITHUB_WORKSPACE"), *here = path_real(".");
	char *folders[] = {workspace, folder_in("CI_PROJECT_DIR"), path ? repository_of(path) : NULL, here};
	const char *found = NULL;

	if (start == PATHS_AS_NAMED)
		found = path && workspace && here && strcmp(workspace, here) != 0 ? path : name;
	else if (path && start == PATHS_IN_REPOSITORY)
		found = path_inside(path, folders, COUNT_OF(folders));
	else if (path)
		found = path_inside(path, &here, 1);
	found = arena_strdup(a, found ? found : simple);
	for (size_t i = 0; i < COUNT_OF(folders); i++)
		free(folders[i]);
	return found;
}

const char *path_in_report(struct report *r, const char *name)
{
	struct path_list *paths = &r->state->paths;
	uint32_t at = table_find_or_add(&paths->index, hash_bytes(name, strlen(name)),
	                                (uint32_t)paths->all.len);

	if (at == paths->all.len)
		vec_push(&paths->all, find_path(&paths->arena, r->format->paths, name));
	return paths->all.at[at];
}

void sb_add_uri(struct strbuf *sb, const char *path)
{
	if (*path == '/')
		sb_add(sb, "file://");
	for (; *path; path++)
		if (ascii_is_alnum(*path) || strchr("/-._~", *path))
			sb_addc(sb, *path);
		else
			sb_addf(sb, "%%%02X", (unsigned)(unsigned char)*path);
}
