/*
 * git - reads files at a git revision
 *
 * It runs the git program, and only reads from the repository. struct git_repository locates a file
 * in its work tree, and struct git_file has its text at a revision. Error texts are "clean": they
 * have no control characters, and can be printed as they are.
 */
#ifndef GIT_GIT_H
#define GIT_GIT_H

#include "base/mem.h"
#include "base/shell_words.h"
#include "base/strbuf.h"
#include "base/table.h"

enum git_result {
	GIT_FOUND,
	GIT_ABSENT,  /* the revision has no such file */
	GIT_OUTSIDE, /* a link led out of the repository */
	GIT_FAILED,  /* no repository, no such revision, or no git */
};

struct git_file {
	const char *path;   /* as given, or the target if links were followed */
	struct strbuf text;
	struct strbuf why;  /* for GIT_FAILED: a clean sentence */
};

struct git_repository {
	const char *top;  /* real path of the work tree */
	const char *path; /* path of the requested file, relative to `top` */
	bool set;         /* there is no .git, and git's environment variables name the repository */
};

/*
 * Runs git at the top of a repository, and adds its output to `ret`. `arguments` ends with NULL.
 * If git fails, returns false and adds its message to `ret_why`.
 */
bool git_run(const struct git_repository *r, const char *const *arguments,
             struct strbuf *ret, struct strbuf *ret_why);
/* Returns the first line that git prints, or NULL if it fails. It belongs to the arena. */
const char *git_ask(const struct git_repository *r, const char *const *arguments, struct arena *a);
/* Adds the lines that git prints, or with -z its entries. Returns false if it fails. */
bool git_list(const struct git_repository *r, const char *const *arguments, struct arena *a,
              word_list *ret);

/* Returns whether a path ends in .yaml or .yml. */
bool git_is_yaml_file(const char *path);

/*
 * Finds the repository of a file. Returns false with a clean sentence if there is none. The paths
 * in `ret` belong to the arena.
 */
bool git_repository_of(const char *path, struct arena *a, struct git_repository *ret,
                       struct strbuf *ret_why);

/*
 * Returns a file's path for messages: relative to the working directory if it is inside, else
 * absolute. `path` is relative to r->top, and the result is in the arena.
 */
const char *git_name_of(const struct git_repository *r, const char *path, struct arena *a);
/* The reverse, also for a deleted file. Returns NULL for one outside of the repository. */
const char *git_path_of(const struct git_repository *r, const char *name, struct arena *a);

/*
 * Reads a file at a revision. `path` is a path in the file system. A file in a submodule is read at
 * the commit that the repository of the working directory has for it. Strings belong to the arena.
 * `ret` must be zeroed, and released in any case.
 */
enum git_result git_show(const char *revision, const char *path, struct arena *a,
                         struct git_file *ret);

void git_file_release(struct git_file *f);

/* ---- git_answers.c ---- */

/*
 * Like git_run() and git_ask(), but keep the answer until the program ends. They are for questions
 * about revisions and settings, in a command that doesn't wait for changes.
 */
bool git_run_once(const struct git_repository *r, const char *const *arguments, struct strbuf *ret,
                  struct strbuf *ret_why);
const char *git_ask_once(const struct git_repository *r, const char *const *arguments,
                         struct arena *a);
/* Keeps the output that a command would have. */
void git_keep_answer(const struct git_repository *r, const char *const *arguments, const char *text,
                     size_t len);

/* ---- prefetch.c ---- */

/* Makes git_show() fast for many files of one repository. It changes no result. */
void git_prefetch(const char *revision, const word_list *names);

#endif
