/*
 * repository_settings - finds and reads .faultline.yaml files
 *
 * input/settings has a repository's settings for `check`, and applies them to the findings of
 * other commands (suppressed_findings.h).
 *
 * A struct repository_settings reads each file once and owns it, so a struct settings_file is valid
 * until repository_settings_release(). A parameter `f` is the nearest settings file, and stands for
 * the chain of its parents as well.
 */
#ifndef INPUT_SETTINGS_REPOSITORY_SETTINGS_H
#define INPUT_SETTINGS_REPOSITORY_SETTINGS_H

#include "base/table.h"
#include "check/policy.h"
#include "check/suppress.h"
#include "kubernetes/manifests.h"
#include "loader/settings.h"

/* The lowest severity that fails a run. */
enum fail_on { FAIL_ON_ERROR, FAIL_ON_WARNING, FAIL_ON_NOTE, FAIL_ON_NEVER };
#define DEFAULT_FAIL_ON FAIL_ON_WARNING
extern const char *const fail_words[]; /* by enum fail_on */

/*
 * Settings from `.faultline.yaml` files for the files that `check` checks.
 *
 * They are searched from a file's directory up to the top of its repository. Without a repository,
 * the search ends at the working directory, or covers only the file's directory if that is outside.
 * The nearest file with `format` or `fail-on` sets it. `severity` and `ignore` apply code by code,
 * nearest file first. Exclude patterns of all files apply.
 */

struct settings_file {
	struct source source;           /* its name is the one used in messages */
	const char *why;                /* why it can't be read, or NULL */
	struct diag_list diags;         /* errors in it; valid settings still apply */
	struct parsed_settings parsed;
	const char *folder;             /* real path of its directory */
	struct settings_file *parent;    /* the next settings file further up, or NULL */
	size_t bytes;                   /* size of this file and all further up */
	const char *baseline;           /* path from the working directory, or NULL */
	int format, fail_on;            /* index of the word, or -1 if not set */
	policy policy;                  /* rules of this file, followed by those further up */
	workload_setting_list workloads;    /* settings from files further up, then from this file */
	bool reported;                      /* the errors were reported; set by the caller */
};

/* Cache of settings files. A zeroed one is empty. */
struct repository_settings {
	/* if set, it stands for the file system; `read` returns false if there is no such file */
	struct settings_reader {
		bool (*read)(void *context, const char *path, const char *name, struct source *ret);
		void *context;
	} reader;
	struct arena arena;
	VEC(struct settings_file *) files;
	VEC(struct settings_folder { const char *folder; struct settings_file *nearest; }) folders;
	struct table index;             /* index in `folders`, by hash of the real path */
};

/* Returns the nearest settings for a file, or NULL. "-" is like a file in the working directory. */
struct settings_file *settings_for(struct repository_settings *s, const char *name);
/* Returns the settings file with this name, or NULL if it isn't one or doesn't exist. */
struct settings_file *settings_named(struct repository_settings *s, const char *name);
/* Returns the nearest settings that apply to all of the files, or NULL. */
struct settings_file *settings_for_all(struct repository_settings *s, const char *const *names,
                                       size_t n);

/* Return the nearest settings that set `baseline`, `format`, `fail-on` or `nodes`, or NULL. */
const struct settings_file *settings_of_baseline(const struct settings_file *f);
const struct settings_file *settings_of_format(const struct settings_file *f);
const struct settings_file *settings_of_fail_on(const struct settings_file *f);
const struct settings_file *settings_of_nodes(const struct settings_file *f);
/* Returns the nearest settings that have errors or can't be read, or NULL. */
struct settings_file *settings_with_errors(struct settings_file *f);
/*
 * Returns the settings for the Kubernetes manifest `name`. `f` can be NULL. The result borrows its
 * workload settings. `named_by_user` is copied to `is_named`.
 */
struct manifest_settings settings_of_manifest(const struct settings_file *f, const char *name,
                                              bool named_by_user);
/* Returns the pattern that excludes this real path, with its file in `ret_who`, or NULL. */
const struct scalar *settings_exclude(const struct settings_file *f, const char *path,
                                      const struct settings_file **ret_who);

/*
 * Applies severities and ignored codes to the findings in a file and the files it includes.
 * `prefix` is the length of the prefix of their names before the path, such as "HEAD:". `f` can't
 * be NULL. `selection` and the two lists are as in policy_apply().
 */
void settings_apply(const struct settings_file *f, const struct source *source, size_t prefix,
                    const struct selection *selection, struct diag_list *diags,
                    suppressed_list *suppressed);

void repository_settings_release(struct repository_settings *s);

#endif
