/* hook_scope - the files that the running hook admits, and whether the commit changes that hook */
#ifndef INPUT_HOOK_SCOPE_P_H
#define INPUT_HOOK_SCOPE_P_H

#include <regex.h>
#include <stdbool.h>

#include "base/mem.h"
#include "input/request.h"

/* `files` and `exclude` of pre-commit's configuration, and of one hook in it. */
struct hook_patterns {
	struct file_pattern {
		regex_t regex;
		regex_t lookahead; /* what a leading ^(?!...) rules out */
		bool has_lookahead, excludes;
	} at[4];
	size_t len;
};

struct hook_scope {
	/* of the hooks with the options of this run. They all give the same answer for a file */
	VEC(struct hook_patterns) hooks;
	bool has_unread_pattern;
	bool is_unknown; /* no hook fits, or a pattern can't be read */
};

/* Fills a zeroed `ret` for the hook that runs "check" or "diff". */
void hook_scope_find(const struct input_request *in, const char *command, struct hook_scope *ret);
/* Returns whether it admits a path relative to the repository. An unknown one admits all. */
bool hook_scope_admits(const struct hook_scope *scope, const char *path);
void hook_scope_release(struct hook_scope *scope);
/* Returns whether the version or the options of the hooks for `check` differ from a revision. */
bool hook_has_changed_since(const char *revision);

#endif
