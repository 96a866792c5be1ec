/* affected_files - finds the placements and manifests whose result depends on changed files */
#ifndef INPUT_AFFECTED_FILES_H
#define INPUT_AFFECTED_FILES_H

#include "input/request.h"
#include "input/settings/repository_settings.h"

/* What else decides whether a change affects a file. */
struct affected_options {
	const char *baseline; /* overrides the baseline in the settings; or NULL */
	bool has_manifests;   /* manifests count even if no nodes are set for them */
	bool has_excluded;    /* excluded files count if their settings have changed */
	bool follows_commit;  /* in a plain git hook, the commit's other changes count, too */
	/* "check" or "diff". For the first, a change of the hook affects all placements that it admits */
	const char *command;
	const char *other_parent; /* of a merge: changes are relative to it instead; or NULL */
};

/* The words of a command line, followed by the files that these affect. */
struct affected_files {
	struct arena arena;
	word_list words;
	/* the repository's other YAML files; without a repository, those beside the named files */
	word_list others;
	word_list committed; /* absolute paths of all that the commit changes or deletes */
	const char *base;    /* see affected_files_base_revision() */
};

/*
 * Takes the named files as changed, and in a hook also the other changes of the commit, because a
 * hook gets neither deleted files nor exports. Adds the files of the repository that use a changed
 * one: by `include`, by `from`, or as their settings, baseline or nodes. Leaves out excluded files,
 * and those outside the hook's `files`.
 *
 * Outside of a repository, it only lists the YAML files beside the named ones, in ret->others. Adds
 * nothing if a word is a directory or standard input: then the user has chosen the files. It loads
 * each placement that may refer to other files.
 */
void affected_files_find(const struct input_request *in, const struct affected_options *set,
                         struct repository_settings *settings, struct affected_files *ret);

/* Returns the revision that a hook's changes are relative to. `a` may be all zeros. */
static inline const char *affected_files_base_revision(const struct affected_files *a)
{
	return a->base ? a->base : "HEAD";
}

/* Returns a copy of `in` whose words also name the affected files. It borrows them from `a`. */
struct input_request affected_files_request(const struct input_request *in,
                                            const struct affected_files *a);

static inline void affected_files_release(struct affected_files *a)
{
	free_all(a->words.at, a->others.at, a->committed.at);
	arena_release(&a->arena);
}

#endif
