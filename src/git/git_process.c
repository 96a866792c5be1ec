/*
 * git_process - starts git, and collects its output.
 *
 * Git runs at the top of the repository that is found on disk. GIT_DIR and similar variables are
 * removed, because hooks set them for the directory in which they run.
 */
#include <string.h>

#include "base/process.h"
#include "base/text.h"
#include "git/git.h"
#include "yaml/source.h"

bool git_run(const struct git_repository *r, const char *const *arguments,
             struct strbuf *ret, struct strbuf *ret_why)
{
	static const char *const hook_variables[] = {
		"GIT_DIR", "GIT_WORK_TREE", "GIT_IMPLICIT_WORK_TREE", "GIT_COMMON_DIR", "GIT_INDEX_FILE",
		"GIT_PREFIX", NULL,
	};
	static const char fatal[] = "fatal: ";
	const char *const first[] = {"git", "--literal-pathspecs", "-C", r->top};
	CLEANUP(vec_release) word_list words = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	vec_append(&words, first, COUNT_OF(first));
	for (; *arguments; arguments++)
		vec_push(&words, *arguments);
	vec_push(&words, NULL);
	if (process_ask(&(struct program){.words = words.at, .without = r->set ? NULL : hook_variables},
	                MAX_FILE_BYTES, ret, &why))
		return true;
	const char *message = sb_text(&why);
	message += strncmp(message, fatal, strlen(fatal)) ? 0 : strlen(fatal);
	sb_add_clean(ret_why, message, strlen(message));
	return false;
}

const char *git_ask(const struct git_repository *r, const char *const *arguments, struct arena *a)
{
	CLEANUP(sb_release) struct strbuf out = {0}, why = {0};

	if (!git_run(r, arguments, &out, &why))
		return NULL;
	return arena_strndup(a, sb_text(&out), strcspn(sb_text(&out), "\n"));
}

bool git_list(const struct git_repository *r, const char *const *arguments, struct arena *a,
              word_list *ret)
{
	CLEANUP(sb_release) struct strbuf out = {0}, why = {0};

	if (!git_run(r, arguments, &out, &why))
		return false;
	const char *separator = strlen(sb_text(&out)) < out.len ? "" : "\n";

	for (size_t at = 0, len; at < out.len; at += len + 1) {
		len = strcspn(out.text + at, separator);
		vec_push(ret, arena_strndup(a, out.text + at, len));
	}
	return true;
}
