/* hook_scope - the files that the running hook admits, and whether the commit changes that hook */
#include "input/hook_scope_p.h"

#include <string.h>
#include <sys/stat.h>

#include "base/ascii.h"
#include "base/table.h"
#include "git/git.h"
#include "input/hook_config.h"
#include "input/text_edits.h"
#include "io/input_file.h"
#include "yaml/tree.h"

/* ---- Python's regular expressions ---- */

/* Adds what follows a backslash. Returns false if POSIX has nothing like it. */
static bool add_python_escape(struct strbuf *sb, char c, bool is_in_brackets)
{
	const char *class = c == 'd' ? "0-9" : c == 'w' ? "[:alnum:]_" : NULL;

	if (class)
		sb_addf(sb, is_in_brackets ? "%s" : "[%s]", class);
	else if (is_in_brackets)
		sb_addf(sb, "[.%c.]", c);
	else
		sb_addf(sb, strchr(".[]()*+?{}|^$\\", c) ? "\\%c" : "%c", c);
	return class || (c && !ascii_is_alnum(c));
}

/*
 * Adds a quantifier's last character, and skips the `?` that makes it lazy, which matches the same
 * names. Returns false for a possessive one.
 */
static bool add_python_quantifier(struct strbuf *sb, const char **at)
{
	sb_addc(sb, **at);
	if ((*at)[1] == '?')
		++*at;
	return (*at)[1] != '+';
}

/*
 * Translates the usual subset into POSIX's extended syntax. Returns false for anything else. A
 * leading ^(?!...) becomes a plain group, and sets *ret_lookahead to the length up to its end.
 */
static bool add_python_pattern(struct strbuf *sb, const char *pattern, size_t *ret_lookahead)
{
	const bool is_verbose = !strncmp(pattern, "(?x)", strlen("(?x)"));
	bool is_in_brackets = false, looks_ahead = false;
	int depth = 0;

	for (const char *at = pattern + (is_verbose ? strlen("(?x)") : 0); *at; at++) {
		if (*at == '\\') {
			if (!add_python_escape(sb, *++at, is_in_brackets))
				return false;
		} else if (is_in_brackets || *at == '[') {
			is_in_brackets = *at != ']';
			sb_addc(sb, *at);
		} else if (!strncmp(at, "(?", strlen("(?"))) {
			at += strlen("(?");
			if (*at == '!' && !strcmp(sb_text(sb), "^"))
				looks_ahead = true;
			else if (*at != ':')
				return false;
			sb_addc(sb, '(');
			depth++;
		} else if (strchr("*+?}", *at)) {
			if (!add_python_quantifier(sb, &at))
				return false;
		} else if (*at == '|' && looks_ahead && !depth) {
			return false; /* the lookahead wouldn't apply to this alternative */
		} else if (is_verbose && *at == '#') {
			at += strcspn(at, "\n") - 1;
		} else if (!is_verbose || !strchr(" \t\n", *at)) {
			sb_addc(sb, *at);
			depth += (*at == '(') - (*at == ')');
			if (looks_ahead && !depth && !*ret_lookahead)
				*ret_lookahead = sb->len;
		}
	}
	return true;
}

static bool compile_python_pattern(struct file_pattern *ret, const char *written)
{
	CLEANUP(sb_release) struct strbuf posix = {0}, rest = {0};
	size_t lookahead = 0;

	if (!add_python_pattern(&posix, written, &lookahead))
		return false;
	sb_addf(&rest, "%s%s", lookahead ? "^" : "", sb_text(&posix) + lookahead);
	if (regcomp(&ret->regex, sb_text(&rest), REG_EXTENDED | REG_NOSUB) != 0)
		return false;
	ret->has_lookahead = lookahead > 0;
	CLEANUP(free_pointer) char *ruled_out = xstrndup(sb_text(&posix), lookahead);

	if (!lookahead || regcomp(&ret->lookahead, ruled_out, REG_EXTENDED | REG_NOSUB) == 0)
		return true;
	regfree(&ret->regex);
	return false;
}

static bool file_pattern_matches(const struct file_pattern *pattern, const char *path)
{
	if (pattern->has_lookahead && regexec(&pattern->lookahead, path, 0, NULL, 0) == 0)
		return false;
	return regexec(&pattern->regex, path, 0, NULL, 0) == 0;
}

/* Returns false if the mapping has a pattern under this key that can't be read. */
static bool add_file_pattern(struct hook_patterns *all, const struct yaml_node *mapping,
                             const char *key)
{
	const char *written = yaml_text(yaml_get(mapping, key));
	struct file_pattern *pattern = &all->at[all->len];

	if (!written)
		return true;
	if (!compile_python_pattern(pattern, written))
		return false;
	pattern->excludes = !strcmp(key, "exclude");
	all->len++;
	return true;
}

/* ---- the configuration ---- */

/* Returns its root, or NULL. */
static const struct yaml_node *read_configuration(struct source *source, struct yaml_tree *tree)
{
	CLEANUP(diag_release) struct diag_list errors = {.cap = 1};

	return yaml_tree_read(tree, source, &errors) && tree->documents.len ? *tree->documents.at :
	                                                                      NULL;
}

/* ---- the running hook ---- */

/* Adds the words after the command in `entry`, and `args`, each with a blank before it. */
static void add_options_of_hook(struct strbuf *sb, const struct yaml_node *hook,
                                const char *command)
{
	const char *entry = yaml_text(yaml_get(hook, "entry"));
	const char *program = entry ? strstr(entry, "faultline ") : NULL;

	if (program)
		sb_add(sb, program + strlen("faultline ") + strlen(command));
	else if (yaml_is(yaml_get(hook, "id"), "faultline-kubernetes"))
		sb_add(sb, " --kubernetes");
	YAML_EACH(argument, yaml_get(hook, "args"))
		sb_addf(sb, " %s", yaml_text(argument) ? argument->text : "");
}

/* Returns 0 for another command, 1 for other options, and otherwise more the longer they are. */
static size_t match_hook(const struct yaml_node *hook, const char *command, const char *typed)
{
	CLEANUP(sb_release) struct strbuf options = {0};

	if (!hook_config_runs(hook, command))
		return 0;
	add_options_of_hook(&options, hook, command);
	sb_addc(&options, ' ');
	return 1 + (strstr(typed, options.text) ? options.len : 0);
}

static void add_patterns_of_hook(struct hook_scope *scope, const struct yaml_node *root,
                                 const struct yaml_node *hook)
{
	vec_push(&scope->hooks, (struct hook_patterns){.len = 0});
	struct hook_patterns *all = &scope->hooks.at[scope->hooks.len - 1];

	scope->has_unread_pattern |= !add_file_pattern(all, root, "files") ||
	                             !add_file_pattern(all, root, "exclude") ||
	                             !add_file_pattern(all, hook, "files") ||
	                             !add_file_pattern(all, hook, "exclude");
}

/* pre-commit doesn't say which hook it runs, so this takes those whose options fit best. */
void hook_scope_find(const struct input_request *in, const char *command, struct hook_scope *ret)
{
	CLEANUP(source_release) struct source source = {0};
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};
	CLEANUP(sb_release) struct strbuf typed = {0};
	const char *why;
	const struct yaml_node *root = input_file_has_type(PRE_COMMIT_CONFIG, S_IFREG) &&
	                                       input_file_read(&source, PRE_COMMIT_CONFIG, &why) ?
	                                   read_configuration(&source, &tree) :
	                                   NULL;
	size_t best = 0;

	ARRAY_EACH(word, in->typed, in->ntyped)
		sb_addf(&typed, " %s", *word);
	sb_addc(&typed, ' ');
	YAML_EACH(repo, yaml_get(root, "repos"))
		YAML_EACH(hook, yaml_get(repo, "hooks"))
			best = MAX(best, match_hook(hook, command, typed.text));
	YAML_EACH(repo, yaml_get(root, "repos"))
		YAML_EACH(hook, yaml_get(repo, "hooks"))
			if (best && match_hook(hook, command, typed.text) == best)
				add_patterns_of_hook(ret, root, hook);
	ret->is_unknown = ret->has_unread_pattern || !best || (best == 1 && ret->hooks.len > 1);
}

static bool patterns_admit(const struct hook_patterns *all, const char *path)
{
	VEC_EACH(pattern, all)
		if (file_pattern_matches(pattern, path) == pattern->excludes)
			return false;
	return true;
}

bool hook_scope_admits(const struct hook_scope *scope, const char *path)
{
	VEC_EACH(all, &scope->hooks)
		if (patterns_admit(all, path))
			return true;
	return scope->is_unknown || !scope->hooks.len;
}

void hook_scope_release(struct hook_scope *scope)
{
	VEC_EACH(all, &scope->hooks)
		VEC_EACH(pattern, all) {
			regfree(&pattern->regex);
			if (pattern->has_lookahead)
				regfree(&pattern->lookahead);
		}
	vec_free(&scope->hooks);
}

/* ---- a new version ---- */

/* Returns a hash of the hooks that run `check`, with their versions, or 0 if there are none. */
static uint64_t hash_check_hooks(struct source *source)
{
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};
	const struct yaml_node *root = read_configuration(source, &tree);
	uint64_t hash = 0;

	YAML_EACH(repo, yaml_get(root, "repos"))
		YAML_EACH(hook, yaml_get(repo, "hooks"))
			if (hook_config_runs(hook, "check"))
				hash += hash_text(hash_yaml(hook), yaml_text(yaml_get(repo, "rev")));
	return hash;
}

bool hook_has_changed_since(const char *revision)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(git_file_release) struct git_file committed = {0};
	CLEANUP(source_release) struct source old = {0}, now = {0};
	const char *why;

	if (git_show(revision, PRE_COMMIT_CONFIG, &arena, &committed) != GIT_FOUND ||
	    !input_file_read(&now, PRE_COMMIT_CONFIG, &why))
		return false;
	source_from_text(&old, PRE_COMMIT_CONFIG, sb_text(&committed.text), committed.text.len);
	const uint64_t hash = hash_check_hooks(&now);

	return hash && hash != hash_check_hooks(&old);
}
