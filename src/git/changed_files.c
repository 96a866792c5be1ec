/* changed_files - lists the YAML files that differ between two revisions, or that git tracks */
#include "git/changed_files.h"

#include <string.h>

#include "git/git.h"

void git_list_changed(const char *any_file, const char *base, const char *tip,
                      enum git_change change, struct arena *a, word_list *ret)
{
	const char *range = tip ? arena_printf(a, "%s..%s", base, tip) : base;
	const char *filter = change == GIT_DELETED ? "--diff-filter=D" : "--diff-filter=d";
	const char *const diff[] = {
		"diff", "--name-only", "-z", "--no-renames", filter, range, "--", NULL,
	};
	CLEANUP(sb_release) struct strbuf out = {0}, why = {0};
	struct git_repository r;

	if (!git_repository_of(any_file, a, &r, &why) || !git_run(&r, diff, &out, &why))
		return;
	for (size_t at = 0; at < out.len; at += strlen(out.text + at) + 1)
		if (git_is_yaml_file(out.text + at))
			vec_push(ret, git_name_of(&r, out.text + at, a));
}

void git_list_tracked(const char *directory, struct arena *a, word_list *ret)
{
	const char *slash = directory[strlen(directory) - 1] == '/' ? "" : "/";
	CLEANUP(sb_release) struct strbuf why = {0};
	CLEANUP(vec_release) word_list names = {0};
	struct git_repository r;

	/* "x" stands for any file in it */
	if (!git_repository_of(arena_printf(a, "%s/x", directory), a, &r, &why))
		return;
	const size_t prefix = strlen(r.path) - 1;
	const char *only = arena_printf(a, "%.*s", prefix ? (int)prefix : 1, prefix ? r.path : ".");

	git_list(&r, (const char *[]){"ls-files", "-z", "--", only, NULL}, a, &names);
	VEC_EACH(name, &names)
		if (git_is_yaml_file(*name) && !strncmp(*name, r.path, prefix))
			vec_push(ret, arena_printf(a, "%s%s%s", directory, slash, *name + prefix));
}
