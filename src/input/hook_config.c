/* hook_config - what pre-commit's configuration says about our hooks */
#include "input/hook_config.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "base/text.h"
#include "input/hook_range.h"
#include "io/environment.h"
#include "io/input_file.h"
#include "yaml/tree.h"

struct hook_config {
	struct yaml_tree tree;
	VEC(const struct yaml_node *) hooks; /* in the order in which they run; each has an ID */
};

static void release_hook_config(struct hook_config *config)
{
	yaml_tree_release(&config->tree);
	vec_free(&config->hooks);
}

static const char *id_of_hook(const struct yaml_node *hook)
{
	return yaml_text(yaml_get(hook, "id"));
}

static void read_hook_config(struct hook_config *ret)
{
	CLEANUP(source_release) struct source source = {0};
	CLEANUP(diag_release) struct diag_list errors = {.cap = 1};
	const char *why;

	if (!input_file_has_type(PRE_COMMIT_CONFIG, S_IFREG) ||
	    !input_file_read(&source, PRE_COMMIT_CONFIG, &why) ||
	    !yaml_tree_read(&ret->tree, &source, &errors) || !ret->tree.documents.len)
		return;
	YAML_EACH(repo, yaml_get(*ret->tree.documents.at, "repos"))
		YAML_EACH(hook, yaml_get(repo, "hooks"))
			if (id_of_hook(hook))
				vec_push(&ret->hooks, hook);
}

static bool hook_runs(const struct yaml_node *hook, const char *command)
{
	const char *entry = yaml_text(yaml_get(hook, "entry"));
	const char *program = entry ? strstr(entry, "faultline ") : NULL;

	if (entry)
		return program && !strncmp(program + strlen("faultline "), command, strlen(command));
	if (!strcmp(command, "diff"))
		return !strcmp(id_of_hook(hook), "faultline-no-worse");
	return text_is_any_of(id_of_hook(hook), "faultline", "faultline-system",
	                      "faultline-kubernetes");
}

const char *hook_config_find_id(const char *command, const char *usual_id, struct arena *a)
{
	CLEANUP(release_hook_config) struct hook_config config = {0};

	read_hook_config(&config);
	VEC_EACH(hook, &config.hooks)
		if (!strcmp(id_of_hook(*hook), usual_id))
			return usual_id;
	VEC_EACH(hook, &config.hooks)
		if (hook_runs(*hook, command))
			return arena_strdup(a, id_of_hook(*hook));
	return usual_id;
}

static bool is_skipped_hook(const struct yaml_node *hook)
{
	const char *id = id_of_hook(hook), *alias = yaml_text(yaml_get(hook, "alias"));

	for (const char *at = getenv("SKIP"); at && *at; at += strspn(at, ", ")) {
		const size_t len = strcspn(at, ", ");
		CLEANUP(free_pointer) char *word = xstrndup(at, len);

		if (!strcmp(word, id) || text_is_any_of(alias, word))
			return true;
		at += len;
	}
	return false;
}

const char *hook_config_find_comparison(struct arena *a)
{
	CLEANUP(release_hook_config) struct hook_config config = {0};

	read_hook_config(&config);
	VEC_EACH(hook, &config.hooks)
		if (hook_runs(*hook, "diff") && !is_skipped_hook(*hook))
			return arena_strdup(a, id_of_hook(*hook));
	return config.hooks.len ? NULL : "faultline-no-worse";
}

static bool hook_mentions(const struct yaml_node *hook, const char *word)
{
	const char *entry = yaml_text(yaml_get(hook, "entry"));

	YAML_EACH(argument, yaml_get(hook, "args"))
		if (yaml_text(argument) && strstr(argument->text, word))
			return true;
	return entry && strstr(entry, word);
}

/* Returns whether a hook may be silent about an error. */
static bool is_restricted_hook(const struct yaml_node *hook)
{
	return yaml_get(hook, "stages") || hook_mentions(hook, "--select") ||
	       hook_mentions(hook, "--ignore") || hook_mentions(hook, "never");
}

/* Returns whether only `check` has this `files` or `exclude`, so that `diff` may see more. */
static bool has_own_pattern(const struct hook_config *config, const struct yaml_node *check,
                            const char *key)
{
	const char *pattern = yaml_text(yaml_get(check, key));

	VEC_EACH(hook, &config->hooks)
		if (pattern && hook_runs(*hook, "diff") && !yaml_is(yaml_get(*hook, key), pattern))
			return true;
	return false;
}

static bool reports_all_errors(const struct hook_config *config, const struct yaml_node *check)
{
	return !is_restricted_hook(check) && !has_own_pattern(config, check, "files") &&
	       !has_own_pattern(config, check, "exclude");
}

struct check_hook hook_config_find_check(void)
{
	CLEANUP(release_hook_config) struct hook_config config = {0};
	bool is_first = true;

	/* a person can run one hook alone */
	if (!hook_is_pre_commit() || (!hook_is_git() && !hook_has_range()))
		return (struct check_hook){.may_run = false};
	read_hook_config(&config);
	VEC_EACH(hook, &config.hooks) {
		is_first &= !hook_runs(*hook, "diff");
		if (hook_runs(*hook, "check") && !is_skipped_hook(*hook))
			return (struct check_hook){
				.may_run = true,
				.has_run = is_first && hook_is_git() && reports_all_errors(&config, *hook),
				.passes_warnings = hook_mentions(*hook, "error"),
			};
	}
	return (struct check_hook){.may_run = !config.hooks.len};
}

bool hook_config_runs(const struct yaml_node *hook, const char *command)
{
	if (!id_of_hook(hook))
		return false;
	return hook_runs(hook, command) ||
	       (!strcmp(command, "check") && !strcmp(id_of_hook(hook), "faultline-docker"));
}
