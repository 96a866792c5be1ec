/*
 * git - reads files at a git revision.
 *
 * A path is looked up in the tree of the revision, with the links and submodules of that time.
 */

#include "git/git.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/path.h"
#include "base/repository.h"
#include "base/text.h"

#define MAX_LINKS 40

bool git_is_yaml_file(const char *path)
{
	const char *dot = strrchr(path_file_name(path), '.');

	return dot && (!strcmp(dot, ".yaml") || !strcmp(dot, ".yml"));
}

/* ---- finding a path in a revision ---- */

enum git_entry { ENTRY_NONE, ENTRY_FILE, ENTRY_LINK, ENTRY_FOLDER, ENTRY_SUBMODULE, ENTRY_FAILED };

struct git_search {
	struct git_repository repository;
	const char *revision;
	const char *path;    /* relative to the top of the repository, without links */
	const char *hash;    /* of the object at `path` */
	unsigned links;      /* number of links followed */
	struct arena *arena;
	struct strbuf *why;
};

/* Looks up a path that contains no links. */
static enum git_entry look_up(struct git_search *s, const char *path)
{
	CLEANUP(sb_release) struct strbuf found = {0};
	char *rest;

	s->path = path;
	if (!git_run_once(&s->repository,
	                  (const char *[]){"ls-tree", "-z", s->revision, "--", path, NULL}, &found,
	                  s->why))
		return ENTRY_FAILED;
	if (!found.len)
		return ENTRY_NONE;
	/* output: "100644 blob HASH<tab>PATH" */
	char *mode = strtok_r(found.text, " ", &rest);
	char *kind = mode ? strtok_r(NULL, " ", &rest) : NULL;
	char *hash = kind ? strtok_r(NULL, "\t", &rest) : NULL;
	if (!hash)
		return ENTRY_NONE;
	s->hash = arena_strdup(s->arena, hash);
	if (!strcmp(kind, "commit"))
		return ENTRY_SUBMODULE;
	return !strcmp(kind, "tree") ? ENTRY_FOLDER : !strcmp(mode, "120000") ? ENTRY_LINK : ENTRY_FILE;
}

static bool read_object(struct git_search *s, struct strbuf *ret)
{
	return git_run_once(&s->repository, (const char *[]){"cat-file", "blob", s->hash, NULL}, ret,
	                    s->why);
}

static bool has_any_smudge_filter(struct git_search *s)
{
	const char *const list[] = {"config", "--get-regexp", "^filter\\..*\\.(smudge|process)$", NULL};

	return git_ask_once(&s->repository, list, s->arena) != NULL;
}

/* Returns the name of the filter that git runs when it checks out the path, or NULL. */
static const char *find_smudge_filter(struct git_search *s)
{
	static const char *const keys[] = {"smudge", "process"};
	const char *const ask[] = {"check-attr", "filter", "--", s->path, NULL};

	/* output: "PATH: filter: VALUE", with a quoted path, and no space in the value */
	const char *line = has_any_smudge_filter(s) ? git_ask_once(&s->repository, ask, s->arena) :
	                                              NULL;
	const char *space = line ? strrchr(line, ' ') : NULL;

	if (!space || text_is_any_of(space + 1, "unspecified", "unset", "set"))
		return NULL;
	ARRAY_EACH(key, keys, COUNT_OF(keys)) {
		const char *setting = arena_printf(s->arena, "filter.%s.%s", space + 1, *key);

		if (git_ask_once(&s->repository, (const char *[]){"config", "--get", setting, NULL},
		                 s->arena))
			return space + 1;
	}
	return NULL;
}

/* Returns whether the checked-out file begins like a placement, with the key for its version. */
static bool is_placement_now(struct git_search *s)
{
	const char *const search[] = {"grep", "-qE",   "(^|[{ ])\"?faultline\"?: *[0-9]",
	                              "--",   s->path, NULL};

	return git_ask(&s->repository, search, s->arena) != NULL;
}

/* Reads a file through its filter. If that fails, anything but a placement is read as it is. */
static bool read_as_checked_out(struct git_search *s, struct strbuf *ret)
{
	const char *filter = find_smudge_filter(s);
	CLEANUP(sb_release) struct strbuf why = {0};

	if (!filter)
		return read_object(s, ret);
	const char *const smudge[] = {"-c",
	                              arena_printf(s->arena, "filter.%s.required=true", filter),
	                              "cat-file",
	                              "--filters",
	                              arena_printf(s->arena, "--path=%s", s->path),
	                              s->hash,
	                              NULL};

	if (git_run_once(&s->repository, smudge, ret, &why))
		return true;
	sb_clear(ret);
	if (!is_placement_now(s))
		return read_object(s, ret);
	sb_addf(s->why, "its git filter has failed: %s", sb_text(&why));
	return false;
}

/* Continues the search in a submodule, at the commit that the repository has for it. */
static bool enter_submodule(struct git_search *s)
{
	const char *top = arena_printf(s->arena, "%s/%s", s->repository.top, s->path);
	CLEANUP(free_pointer) char *found = repository_above(top);
	bool is_there = found && !strcmp(found, top);

	if (!is_there)
		sb_addf(s->why, "the submodule '%s' is not checked out", s->path);
	s->repository = (struct git_repository){.top = top};
	s->revision = s->hash;
	return is_there;
}

/*
 * Returns the remaining path after a link, relative to the directory `*at`. For an absolute link,
 * `*at` becomes the top directory. Returns NULL if the link leads out of the repository, or after
 * too many links.
 */
static const char *follow_link(struct git_search *s, const char **at, const char *rest)
{
	CLEANUP(sb_release) struct strbuf target = {0};

	if (++s->links > MAX_LINKS || !read_object(s, &target))
		return NULL;
	rest = arena_printf(s->arena, "%s/%s", sb_text(&target), rest);
	if (*rest != '/')
		return rest;
	*at = "";
	return path_relative_to(rest, s->repository.top);
}

/* Looks up a path part by part and follows links, like a file system. */
static enum git_result walk(struct git_search *s, const char *rest)
{
	const char *at = "";

	while (*rest) {
		size_t len = strcspn(rest, "/");
		const char *name = arena_strndup(s->arena, rest, len);

		rest += len + (rest[len] == '/');
		if (!len || !strcmp(name, "."))
			continue;
		if (!strcmp(name, "..")) {
			if (!*at)
				return GIT_OUTSIDE;
			const char *slash = strrchr(at, '/');
			at = arena_strndup(s->arena, at, slash ? (size_t)(slash - at) : 0);
			continue;
		}
		switch (look_up(s, *at ? arena_printf(s->arena, "%s/%s", at, name) : name)) {
		case ENTRY_FAILED:
			return GIT_FAILED;
		case ENTRY_NONE:
			return GIT_ABSENT;
		case ENTRY_FILE:
			return *rest ? GIT_ABSENT : GIT_FOUND;
		case ENTRY_FOLDER:
			at = s->path;
			break;
		case ENTRY_LINK:
			rest = follow_link(s, &at, rest);
			if (!rest)
				return GIT_OUTSIDE;
			break;
		case ENTRY_SUBMODULE:
			if (!enter_submodule(s))
				return GIT_FAILED;
			at = "";
			break;
		}
	}
	return GIT_ABSENT; /* the path is a directory */
}

/* ---- finding the repository ---- */

/* Returns whether both paths are the same file, or `a` doesn't exist. */
static bool is_same_file(const char *a, const char *b)
{
	struct stat at_a, at_b;

	if (stat(a, &at_a) != 0)
		return true;
	return stat(b, &at_b) == 0 && at_a.st_ino == at_b.st_ino && at_a.st_dev == at_b.st_dev;
}

/* Returns an absolute path. Links are resolved only if ".." after them leads to another file. */
static char *absolute_path(const char *path)
{
	CLEANUP(sb_release) struct strbuf whole = {0};
	CLEANUP(free_pointer) char *here = path_real(".");

	sb_addf(&whole, "%s/%s", *path == '/' || !here ? "" : here, path);
	char *simple = path_simplified(sb_text(&whole));
	if (!strstr(path, "..") || is_same_file(path, simple))
		return simple;
	char *standing = path_in_real_directory(path);
	if (!standing)
		return simple;
	free(simple);
	return standing;
}

static const char *to_arena(struct arena *a, char *text)
{
	const char *kept = arena_strdup_or_null(a, text);

	free(text);
	return kept;
}

bool git_repository_of(const char *path, struct arena *a, struct git_repository *ret,
                       struct strbuf *ret_why)
{
	const char *whole = to_arena(a, path_in_real_directory(path)), *slash, *folder;
	CLEANUP(sb_release) struct strbuf top = {0};

	whole = whole ? whole : to_arena(a, absolute_path(path));
	slash = strrchr(whole, '/');
	folder = slash == whole ? "/" : arena_strndup(a, whole, (size_t)(slash - whole));
	*ret = (struct git_repository){.top = to_arena(a, repository_above(folder))};
	if (!ret->top) { /* git's environment variables can set a work tree without .git */
		const struct git_repository here = {.top = folder, .set = true};

		if (!git_run(&here, (const char *[]){"rev-parse", "--show-toplevel", NULL}, &top, ret_why))
			return false;
		ret->set = true;
		ret->top = arena_strndup(a, sb_text(&top), strcspn(sb_text(&top), "\n"));
	}
	ret->path = path_relative_to(whole, ret->top);
	return ret->path != NULL;
}

/* ---- reading a file ---- */

const char *git_name_of(const struct git_repository *r, const char *path, struct arena *a)
{
	const char *whole = arena_printf(a, "%s/%s", r->top, path);
	CLEANUP(free_pointer) char *here = path_real(".");
	const char *relative = here ? path_relative_to(whole, here) : NULL;

	return relative ? relative : whole;
}

const char *git_path_of(const struct git_repository *r, const char *name, struct arena *a)
{
	return path_relative_to(to_arena(a, absolute_path(name)), r->top);
}

/* Returns whether HEAD is a branch without a commit, such as a new orphan branch. */
static bool is_head_unborn(const struct git_repository *r, struct arena *a)
{
	return git_ask_once(r, (const char *[]){"symbolic-ref", "--quiet", "HEAD", NULL}, a) &&
	       !git_ask_once(r, (const char *[]){"rev-parse", "--quiet", "--verify", "HEAD", NULL}, a);
}

/*
 * Reads a file at something that isn't a commit, such as the index (":0"), or says what is wrong.
 */
static enum git_result read_non_commit(const struct git_repository *r, const char *revision,
                                       struct arena *a, struct git_file *ret)
{
	const char *const show[] = {"show", arena_printf(a, "%s:%s", revision, r->path), NULL},
	                  *const commits[] = {"rev-list", "-n1", "--all", NULL},
	                  *const is_shallow[] = {"rev-parse", "--is-shallow-repository", NULL};
	CLEANUP(sb_release) struct strbuf any = {0}, answer = {0}, ignored = {0};

	if (git_run_once(r, show, &ret->text, &ignored))
		return GIT_FOUND;
	if ((!strcmp(revision, "HEAD") && is_head_unborn(r, a)) ||
	    (git_run(r, commits, &any, &ignored) && !any.len))
		return GIT_ABSENT;
	/* by default, a checkout in CI has a single commit */
	if (git_run(r, is_shallow, &answer, &ignored) && !strcmp(sb_text(&answer), "true\n"))
		sb_add(&ret->why, "; this clone lacks earlier commits: in CI, set 'fetch-depth: 0' for "
		                  "actions/checkout, or 'GIT_DEPTH: 0' for GitLab");
	return GIT_FAILED;
}

static enum git_result read_from_repository(const struct git_repository *r, const char *revision,
                                            struct arena *a, struct git_file *ret)
{
	struct git_search s = {.repository = *r, .revision = revision, .arena = a, .why = &ret->why};
	/* most paths have no links, so this single lookup is enough */
	enum git_entry entry = look_up(&s, r->path);

	if (entry == ENTRY_FAILED)
		return read_non_commit(r, revision, a, ret);
	enum git_result answer = entry == ENTRY_FILE ? GIT_FOUND : walk(&s, r->path);
	if (answer == GIT_FOUND && !read_as_checked_out(&s, &ret->text))
		return GIT_FAILED;
	if (answer == GIT_FOUND && s.links)
		ret->path = git_name_of(&s.repository, s.path, a);
	return answer;
}

enum git_result git_show(const char *revision, const char *path, struct arena *a,
                         struct git_file *ret)
{
	const char *folder = to_arena(a, path_real("."));
	struct git_repository here = {.top = folder ? to_arena(a, repository_above(folder)) : NULL};
	struct git_repository own;
	enum git_result answer = GIT_FAILED;

	here.path = here.top ? path_relative_to(to_arena(a, absolute_path(path)), here.top) : NULL;
	bool is_here = here.path;
	ret->path = path;
	if (is_here)
		answer = read_from_repository(&here, revision, a, ret);
	if (is_here && answer != GIT_ABSENT && answer != GIT_OUTSIDE)
		return answer;
	/* the file may be in a nested repository that isn't a submodule, or in an unrelated one */
	if (!git_repository_of(path, a, &own, &ret->why) || (is_here && !strcmp(here.top, own.top)))
		return answer;
	return read_from_repository(&own, revision, a, ret);
}

void git_file_release(struct git_file *f)
{
	sb_release(&f->text);
	sb_release(&f->why);
}
