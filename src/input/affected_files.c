/* affected_files - finds the placements and manifests whose result depends on changed files */
#include "input/affected_files.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/path.h"
#include "base/table.h"
#include "git/git.h"
#include "git/history.h"
#include "input/hook_config.h"
#include "input/hook_range.h"
#include "input/hook_scope_p.h"
#include "input/inputs.h"
#include "io/environment.h"
#include "io/input_file.h"
#include "kubernetes/manifests.h"
#include "loader/load_quietly.h"
#include "loader/loader.h"
#include "io/error_messages.h"
#include "model/service.h"

/* Absolute paths, with an index by their hash. */
struct path_set {
	word_list all;
	struct table index;
};

struct affected_search {
	const struct input_request *in;
	const struct affected_options *set;
	struct repository_settings *settings;
	struct git_repository repository;
	struct hook_range range;
	struct arena *arena;
	struct path_set named, changed;
	struct path_set given; /* the named files alone */
	struct hook_scope scope;
	bool is_upgrade;             /* the commit changes the hook itself */
	bool deletions_unknown;      /* git can't be run, so any missing file may be deleted */
	bool has_unnamed_changes;    /* a changed file counts although the hook wasn't given it */
	struct strbuf removed_lines; /* those of the commit that may have named a YAML file */
	struct visited_folder {
		const char *path; /* with a slash at its end */
		bool is_outside;  /* a link leads out of the repository */
		const struct settings_file *nearest;
	} folder;
};

/* ---- paths ---- */

static bool has_path(const struct path_set *set, const char *path, size_t len)
{
	TABLE_EACH(at, &set->index, hash_bytes(path, len)) {
		const char *known = set->all.at[table_value(&set->index, at)];

		if (!strncmp(known, path, len) && !known[len])
			return true;
	}
	return false;
}

/* Takes ownership of the path, which can be NULL. */
static void add_path(struct path_set *set, struct arena *a, char *path)
{
	if (path && !has_path(set, path, strlen(path))) {
		table_add(&set->index, hash_bytes(path, strlen(path)), (uint32_t)set->all.len);
		vec_push(&set->all, arena_strdup(a, path));
	}
	free(path);
}

static void path_set_release(struct path_set *set)
{
	vec_free(&set->all);
	table_release(&set->index);
}

/* Adds the paths that git printed with -z. They are relative to `folder`. */
static void add_listed_paths(const struct strbuf *listing, const char *folder, struct arena *a,
                             word_list *ret)
{
	for (size_t at = 0; at < listing->len; at += strlen(listing->text + at) + 1)
		vec_push(ret, arena_printf(a, "%s/%s", folder, listing->text + at));
}

/* ---- changed files ---- */

/* Adds a file. If it is a link, those who use it get the target, so that counts as changed, too. */
static void add_changed(struct affected_search *s, const char *path)
{
	char *standing = path_in_real_directory(path);

	add_path(&s->changed, s->arena, standing ? standing : path_simplified(path));
	add_path(&s->changed, s->arena, path_real(path));
}

/* Returns what git compares with the files: pre-commit can also run for a range of commits. */
static const char *changes_of_hook(const struct affected_search *s)
{
	if (!s->range.tip)
		return s->range.base;
	return arena_printf(s->arena, "%s..%s", s->range.base, s->range.tip);
}

/* Adds what the commit changes in the working directory and below. */
static void add_changes_of_commit(struct affected_search *s, word_list *paths)
{
	CLEANUP(free_pointer) char *here = path_real(".");
	CLEANUP(sb_release) struct strbuf listing = {0}, why = {0};
	const struct git_repository r = {.top = here, .set = s->repository.set};
	const char *const arguments[] = {
		"diff", "--name-only", "--no-renames", "--relative", "-z", changes_of_hook(s), "--", NULL,
	};

	if (here && git_run(&r, arguments, &listing, &why))
		add_listed_paths(&listing, here, s->arena, paths);
	VEC_EACH(path, paths)
		add_changed(s, *path);
}

/* Sets `removed_lines`. */
static void find_removed_lines(struct affected_search *s)
{
	CLEANUP(sb_release) struct strbuf patch = {0}, why = {0};
	const char *const arguments[] = {
		"diff", "--no-ext-diff", "--no-textconv",    "--no-color", "--no-renames",
		"-U0",  "-G\\.ya?ml",    changes_of_hook(s), "--",         NULL,
	};
	bool is_yaml = false;

	git_run(&s->repository, arguments, &patch, &why);
	for (const char *at = sb_text(&patch); *at; at += *at == '\n') {
		CLEANUP(free_pointer) char *line = xstrndup(at, strcspn(at, "\n"));

		if (!strncmp(line, "--- ", 4))
			is_yaml = strstr(line, ".yaml") || strstr(line, ".yml");
		else if (*line == '-' && is_yaml)
			sb_addf(&s->removed_lines, "%s\n", line);
		at += strlen(line);
	}
}

/* Returns whether a file has changed, or a link or a submodule among its directories. */
static bool is_changed(const struct affected_search *s, const char *path)
{
	for (size_t len = strlen(path); len; len--)
		if ((!path[len] || path[len] == '/') && has_path(&s->changed, path, len))
			return true;
	return false;
}

static bool is_changed_file(const struct affected_search *s, const char *name)
{
	CLEANUP(free_pointer) char *real = path_real(name);
	CLEANUP(free_pointer) char *standing = path_in_real_directory(name);

	return (real && is_changed(s, real)) || (standing && is_changed(s, standing));
}

/* Returns whether the change may be why a file is missing. It may have broken any link. */
static bool may_be_deleted(const struct affected_search *s, const char *path)
{
	CLEANUP(free_pointer) char *simple = path_simplified(path);
	struct stat st;

	return s->deletions_unknown || is_changed(s, simple) || is_changed_file(s, path) ||
	       lstat(path, &st) == 0;
}

/* ---- who uses them ---- */

static bool mentions(const struct source *source, const char *word)
{
	/* a NUL is an error in YAML, so the text after it doesn't matter */
	return strstr(source->text, word) != NULL;
}

/* Loads a placement to see which files it reads, or tries to. */
static bool reads_changed_file(const struct affected_search *s, struct source *placement)
{
	size_t nmissing;

	if (!mentions(placement, "include") && !mentions(placement, "from"))
		return false;
	placement->usual_load = share_given(&s->in->input.load);
	model_free(load_quietly(placement));
	for (size_t i = 1; i < source_nfiles(placement); i++)
		if (is_changed_file(s, source_file(placement, i)->name))
			return true;
	const char *const *missing = source_missing_files(placement, &nmissing);
	for (size_t i = 0; i < nmissing; i++)
		if (may_be_deleted(s, missing[i]))
			return true;
	return false;
}

/* Returns whether settings in the directory of a file or above it were added, edited or deleted. */
static bool has_changed_settings(const struct affected_search *s, const char *path)
{
	CLEANUP(sb_release) struct strbuf settings = {0};
	const char *slash = path + strlen(s->repository.top);

	for (; slash && !s->in->input.no_settings; slash = strchr(slash + 1, '/')) {
		sb_clear(&settings);
		sb_addf(&settings, "%.*s/" SETTINGS_NAME, (int)(slash - path), path);
		if (has_path(&s->changed, sb_text(&settings), settings.len))
			return true;
	}
	return false;
}

/* Returns the nodes for manifests with these settings, or NULL. A size looks like a path, too. */
static const char *path_of_nodes(const struct affected_search *s,
                                 const struct settings_file *nearest)
{
	const struct settings_file *f = settings_of_nodes(nearest);

	if (s->in->input.nodes)
		return s->in->input.nodes;
	if (!f)
		return s->set->has_manifests ? USUAL_NODES : NULL;
	return arena_printf(s->arena, "%s/%s", f->folder, f->parsed.nodes.text);
}

static bool has_changed_baseline(const struct affected_search *s,
                                 const struct settings_file *nearest)
{
	const struct settings_file *f = settings_of_baseline(nearest);
	const char *baseline = s->set->baseline ? s->set->baseline : f ? f->baseline : NULL;

	return baseline && is_changed_file(s, baseline);
}

/* As in directories, hidden manifests don't count, unless a changed file is beside them. */
static bool is_in_sight(const struct affected_search *s, const char *path)
{
	const size_t folder_len = (size_t)(path_file_name(path) - path);

	if (!strstr(path + strlen(s->repository.top), "/."))
		return true;
	VEC_EACH(changed, &s->changed.all)
		if (path[folder_len] != '.' && !strncmp(*changed, path, folder_len))
			return true;
	return false;
}

/* Returns the directory of a file. Files come sorted, so each one is resolved about once. */
static const struct visited_folder *visit_folder_of(struct affected_search *s, const char *path)
{
	const size_t len = (size_t)(path_file_name(path) - path);
	struct visited_folder *folder = &s->folder;

	if (folder->path && !strncmp(folder->path, path, len) && !folder->path[len])
		return folder;
	*folder = (struct visited_folder){.path = arena_strndup(s->arena, path, len)};
	folder->is_outside = len > strlen(s->repository.top) + 1 &&
	                     path_leads_outside(folder->path, s->repository.top);
	if (!folder->is_outside && !s->in->input.no_settings)
		folder->nearest = settings_for(s->settings, path);
	return folder;
}

static bool is_other_file(struct affected_search *s, const char *path)
{
	struct stat st;

	if (has_path(&s->named, path, strlen(path)) || lstat(path, &st) != 0)
		return false;
	if (S_ISREG(st.st_mode))
		return !visit_folder_of(s, path)->is_outside;
	return input_file_has_type(path, S_IFREG) && !path_leads_outside(path, s->repository.top);
}

/* Returns whether the commit may have taken the file out of an `include`. */
static bool may_be_left_alone(const struct affected_search *s, const char *path)
{
	const char *name = path_file_name(path);

	/* each line begins with a dash, so something comes before a name */
	for (const char *at = sb_text(&s->removed_lines); *at && (at = strstr(at + 1, name));)
		if (strchr(" [,/\"'", at[-1]))
			return true;
	return false;
}

static bool is_admitted(const struct affected_search *s, const char *name)
{
	CLEANUP(free_pointer) char *path = path_in_real_directory(name);

	return path && (has_path(&s->given, path, strlen(path)) ||
	                hook_scope_admits(&s->scope, path_relative_to(path, s->repository.top)));
}

/* Returns whether a file is given, and can only be checked through the placement that reads it. */
static bool needs_its_root(const struct affected_search *s, const struct source *file)
{
	CLEANUP(free_pointer) char *path = path_in_real_directory(file->name);
	CLEANUP(source_release) struct source copy = {0};

	if (!path || !has_path(&s->given, path, strlen(path)))
		return false;
	source_from_text(&copy, file->name, file->text, file->len);
	struct model *alone = load_quietly(&copy);

	model_free(alone);
	return !alone;
}

/* Returns whether the hook admits a placement, or a file that has some of its services. */
static bool is_in_scope(const struct affected_search *s, const char *path)
{
	CLEANUP(source_release) struct source source = {0};
	const char *why;

	if (is_admitted(s, path))
		return true;
	if (!input_file_read(&source, path, &why) || !load_is_placement_file(&source))
		return false;
	source.usual_load = share_given(&s->in->input.load);
	struct model *m = load_quietly(&source);
	CLEANUP(free_pointer)
	bool *has_services = xcalloc(source_nfiles(&source), sizeof(*has_services));
	bool is_admitted_by_part = false;

	for (uint32_t v = 0; m && v < m->nservices; v++)
		has_services[source_file(&source, m->services[v].pos.file)->file] = true;
	for (size_t i = 1; i < source_nfiles(&source) && !is_admitted_by_part; i++) {
		const struct source *part = source_file(&source, i);

		is_admitted_by_part = (has_services[i] || (!m && mentions(part, "services"))) ?
		                          is_admitted(s, part->name) :
		                          needs_its_root(s, part);
	}
	model_free(m);
	return is_admitted_by_part;
}

/* A placement that is due counts as changed from then on, so that those that include it follow. */
static bool is_affected(struct affected_search *s, const char *path)
{
	CLEANUP(source_release) struct source source = {0};
	const struct settings_file *nearest = visit_folder_of(s, path)->nearest, *who;
	const char *why;

	if (settings_exclude(nearest, path, &who) &&
	    !(s->set->has_excluded && has_changed_settings(s, path)))
		return false;
	if (!input_file_read(&source, path, &why))
		return false;
	const bool is_due = has_changed_settings(s, path) || has_changed_baseline(s, nearest) ||
	                    (s->has_unnamed_changes && is_changed(s, path));

	if (!load_is_placement_file(&source)) {
		const char *nodes = path_of_nodes(s, nearest);

		return nodes && (is_due || is_changed_file(s, nodes)) && is_in_sight(s, path) &&
		       manifest_is_recognized(&source, true);
	}
	if (!is_due && !may_be_left_alone(s, path) && !(s->is_upgrade && is_admitted(s, path)))
		return reads_changed_file(s, &source);
	add_changed(s, path);
	return true;
}

/* ---- the files of the repository ---- */

/* Adds the YAML files that git tracks. Returns false if git can't be run. */
static bool list_tracked_files(const struct affected_search *s, word_list *ret)
{
	CLEANUP(sb_release) struct strbuf listing = {0}, why = {0};

	if (!git_run(&s->repository, (const char *[]){"ls-files", "-z", NULL}, &listing, &why))
		return false;
	add_listed_paths(&listing, s->repository.top, s->arena, ret);
	VEC_KEEP(path, ret, git_is_yaml_file(*path));
	return true;
}

static void search_directories(const struct affected_search *s, word_list *ret)
{
	CLEANUP(inputs_release) struct inputs found = {0};

	inputs_add(&found, s->repository.top);
	inputs_note_skipped(&found);
	VEC_EACH(input, &found.all)
		vec_push(ret, arena_strdup(s->arena, input->path));
}

/* Its target is listed too, and would count twice. */
static bool is_link(const char *path)
{
	struct stat st;

	return lstat(path, &st) == 0 && S_ISLNK(st.st_mode);
}

static bool names_only_files(const struct input_request *in)
{
	for (size_t i = 0; i < in->nwords; i++)
		if (input_file_is_pipe(in->words[i]) || !strcmp(in->words[i], "-") || input_file_has_type(in->words[i], S_IFDIR))
			return false;
	return true;
}

static const char *name_in_messages(const struct affected_search *s, const char *path)
{
	return git_name_of(&s->repository, path_relative_to(path, s->repository.top), s->arena);
}

/* Moves the affected files from `paths` to `ret`. */
static void take_affected(struct affected_search *s, word_list *paths, word_list *ret)
{
	size_t kept = 0;

	VEC_EACH(path, paths) {
		if (is_affected(s, *path) && is_in_scope(s, *path))
			vec_push(ret, name_in_messages(s, *path));
		else
			paths->at[kept++] = *path;
	}
	paths->len = kept;
}

static void read_scope_of_hook(struct affected_search *s)
{
	hook_scope_find(s->in, s->set->command, &s->scope);
	if (s->scope.has_unread_pattern)
		print_note(
			"can't read the hook's 'files' or 'exclude', so this checks every affected file: use a simpler pattern");
	if (strcmp(s->set->command, "check") != 0 || !is_changed_file(s, PRE_COMMIT_CONFIG) ||
	    !hook_has_changed_since(s->range.base))
		return;
	s->is_upgrade = !s->scope.is_unknown;
	if (!s->is_upgrade)
		print_note(
			"the hook has changed, but can't tell which files it admits: run 'pre-commit run --all-files'");
}

static void add_affected(struct affected_search *s, struct affected_files *ret)
{
	const struct input_request *in = s->in;
	CLEANUP(vec_release) word_list candidates = {0}, others = {0};

	if (!list_tracked_files(s, &candidates)) {
		s->deletions_unknown = true;
		search_directories(s, &candidates);
	}
	if (hook_is_pre_commit() || !in->nwords || (hook_is_git() && s->set->follows_commit))
		add_changes_of_commit(s, &ret->committed);
	/* after a conflict, pre-commit doesn't name the files that came unchanged from either side */
	s->has_unnamed_changes = s->set->other_parent ||
	                         git_commit_of(&s->repository, "MERGE_HEAD", s->arena);
	if (hook_is_pre_commit())
		read_scope_of_hook(s);
	if (ret->committed.len)
		find_removed_lines(s);
	VEC_EACH(path, &candidates) {
		if (is_other_file(s, *path))
			vec_push(&others, *path);
		/* git lists a file with a conflict several times */
		add_path(&s->named, s->arena, xstrdup(*path));
	}
	const size_t nchanged = s->changed.all.len;

	take_affected(s, &others, &ret->words);
	if (s->changed.all.len > nchanged)
		take_affected(s, &others, &ret->words);
	VEC_EACH(path, &others)
		if (is_in_sight(s, *path) && !is_link(*path))
			vec_push(&ret->others, name_in_messages(s, *path));
}

/* Adds the YAML files beside a named one. `searched` has the directories that are done. */
static void add_neighbors(struct affected_search *s, const char *word, struct path_set *searched,
                          word_list *ret)
{
	CLEANUP(free_pointer) char *folder = path_directory(word);
	DIR *entries = folder && !has_path(searched, folder, strlen(folder)) ? opendir(folder) : NULL;

	if (!entries)
		return;
	add_path(searched, s->arena, xstrdup(folder));
	for (const struct dirent *entry; (entry = readdir(entries));) {
		const char *path = arena_printf(s->arena, "%s/%s", folder, entry->d_name);

		if (*entry->d_name != '.' && git_is_yaml_file(path) && !is_link(path) &&
		    input_file_has_type(path, S_IFREG) && !has_path(&s->named, path, strlen(path)))
			vec_push(ret, arena_printf(s->arena, "%.*s%s", (int)(path_file_name(word) - word), word,
			                           entry->d_name));
	}
	closedir(entries);
}

void affected_files_find(const struct input_request *in, const struct affected_options *set,
                         struct repository_settings *settings, struct affected_files *ret)
{
	struct affected_search s = {.in = in, .set = set, .settings = settings, .arena = &ret->arena};
	CLEANUP(path_set_release) struct path_set searched = {0};
	const char *any_file = in->nwords ? in->words[0] : SETTINGS_NAME;
	CLEANUP(sb_release) struct strbuf why = {0};

	vec_append(&ret->words, in->words, in->nwords);
	s.range = hook_range_of("HEAD", s.arena);
	if (set->other_parent)
		s.range.base = set->other_parent;
	ret->base = s.range.base;
	if (!names_only_files(in))
		return;
	ARRAY_EACH(word, in->words, in->nwords) {
		add_path(&s.named, s.arena, path_in_real_directory(*word));
		add_path(&s.given, s.arena, path_in_real_directory(*word));
		add_changed(&s, *word);
	}
	if (git_repository_of(any_file, s.arena, &s.repository, &why))
		add_affected(&s, ret);
	else
		ARRAY_EACH(word, in->words, in->nwords)
			add_neighbors(&s, *word, &searched, &ret->others);
	hook_scope_release(&s.scope);
	path_set_release(&s.given);
	path_set_release(&s.named);
	path_set_release(&s.changed);
	sb_release(&s.removed_lines);
}

struct input_request affected_files_request(const struct input_request *in,
                                            const struct affected_files *a)
{
	struct input_request all = *in;

	all.words = a->words.at;
	all.nwords = a->words.len;
	return all;
}
