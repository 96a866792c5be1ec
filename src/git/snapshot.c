/* snapshot - the YAML files of a revision, read from the working tree where that is the same */
#include "git/snapshot.h"

#include <dirent.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/path.h"
#include "base/repository.h"

/* Adds the hashes of the YAML files that a command lists. Returns false if it fails. */
static bool index_listed(struct git_snapshot *s, const char *const *command, word_list *paths,
                         struct table *ret)
{
	if (!git_list(&s->repository, command, &s->arena, paths))
		return false;
	VEC_KEEP(path, paths, git_is_yaml_file(*path));
	VEC_EACH(path, paths)
		table_add(ret, hash_text(0, *path), 0);
	return true;
}

/* Adds the files whose changes `git diff` overlooks: with assume-unchanged or skip-worktree. */
static bool index_overlooked(struct git_snapshot *s)
{
	CLEANUP(vec_release) word_list tagged = {0};

	if (!git_list(&s->repository, (const char *[]){"ls-files", "-v", "-z", NULL}, &s->arena,
	              &tagged))
		return false;
	VEC_EACH(line, &tagged)
		if (**line != 'H' && strlen(*line) > 2)
			table_add(&s->changed, hash_text(0, *line + 2), 0);
	return true;
}

/* Takes the repository of the working directory if it has the file, even in a submodule. */
static bool choose_repository(struct git_snapshot *s)
{
	CLEANUP(sb_release) struct strbuf why = {0};
	CLEANUP(free_pointer) char *here = path_real(".");
	CLEANUP(free_pointer) char *top = here ? repository_above(here) : NULL;

	if (!git_repository_of(s->any_file, &s->arena, &s->repository, &why))
		return false;
	if (top && strcmp(top, s->repository.top) != 0 && path_relative_to(s->repository.top, top))
		s->repository = (struct git_repository){.top = arena_strdup(&s->arena, top)};
	return true;
}

static void list_revision(struct git_snapshot *s)
{
	const char *const tracked[] = {"ls-tree", "-r", "-z", "--name-only", s->revision, NULL};
	const char *const changed[] = {"diff",      "--name-only", "-z", "--no-renames",
	                               s->revision, "--",          NULL};
	CLEANUP(vec_release) word_list changed_paths = {0};

	s->is_listed = true;
	if (!choose_repository(s) || !index_listed(s, tracked, &s->paths, &s->tracked) ||
	    !index_listed(s, changed, &changed_paths, &s->changed) || !index_overlooked(s))
		s->repository.top = NULL;
}

/* Returns the path of a file in the repository, or NULL if the revision says nothing about it. */
static const char *find_path(struct git_snapshot *s, const char *name)
{
	if (s->revision && !s->is_listed)
		list_revision(s);
	if (!s->repository.top)
		return NULL;
	CLEANUP(free_pointer) char *folder = path_directory(name);
	CLEANUP(free_pointer) char *top = folder ? repository_above(folder) : NULL;

	if (top && strcmp(top, s->repository.top) != 0)
		return NULL;
	return git_path_of(
		&s->repository,
		folder ? arena_printf(&s->arena, "%s/%s", folder, path_file_name(name)) : name, &s->arena);
}

static bool lists_path(const struct table *paths, const char *path)
{
	return table_first(paths, hash_text(0, path)) != TABLE_END;
}

/* A link doesn't count, because it can lead to somebody else's file. */
static bool is_regular_file(const char *name)
{
	struct stat st;

	return lstat(name, &st) == 0 && S_ISREG(st.st_mode);
}

static bool read_regular_file(const char *name, const char *title, struct source *ret)
{
	const int fd = is_regular_file(name) ? open(name, O_RDONLY | O_CLOEXEC) : -1;
	const char *why;

	if (fd < 0)
		return false;
	const bool is_read = source_read_from(ret, fd, title, &why);

	close(fd);
	return is_read;
}

bool git_snapshot_is_current(struct git_snapshot *s, const char *name)
{
	const char *path = find_path(s, name);

	if (!path)
		return !s->revision;
	return lists_path(&s->tracked, path) ? !lists_path(&s->changed, path) : !is_regular_file(name);
}

bool git_snapshot_read(struct git_snapshot *s, const char *name, const char *title,
                       struct source *ret)
{
	CLEANUP(git_file_release) struct git_file file = {0};

	if (git_snapshot_is_current(s, name))
		return read_regular_file(name, title, ret);
	const char *path = find_path(s, name);

	if ((path && !lists_path(&s->tracked, path)) ||
	    git_show(s->revision, name, &s->arena, &file) != GIT_FOUND)
		return false;
	source_from_text(ret, title, sb_text(&file.text), file.text.len);
	return true;
}

static void list_working_directory(struct git_snapshot *s, const char *name, word_list *ret)
{
	CLEANUP(free_pointer) char *folder = path_directory(name);
	struct dirent **entries = NULL;
	const int n = folder ? scandir(folder, &entries, NULL, alphasort) : 0;

	for (int i = 0; i < n; i++) {
		if (*entries[i]->d_name != '.' && git_is_yaml_file(entries[i]->d_name))
			vec_push(ret, arena_strdup(&s->arena, entries[i]->d_name));
		free(entries[i]);
	}
	free(entries);
}

void git_snapshot_list_beside(struct git_snapshot *s, const char *name, word_list *ret)
{
	const char *own = find_path(s, name);

	if (!own) {
		list_working_directory(s, name, ret);
		return;
	}
	const size_t len = (size_t)(path_file_name(own) - own);

	VEC_EACH(path, &s->paths)
		if (!strncmp(*path, own, len) && (*path)[len] != '.' && !strchr(*path + len, '/'))
			vec_push(ret, *path + len);
}

void git_snapshot_release(struct git_snapshot *s)
{
	vec_free(&s->paths);
	table_release(&s->tracked);
	table_release(&s->changed);
	arena_release(&s->arena);
}
