/* repository_settings - finds and reads .faultline.yaml files */
#include "input/settings/repository_settings.h"

#include <string.h>

#include "base/did_you_mean.h"
#include "base/glob.h"
#include "base/messages.h"
#include "base/path.h"
#include "base/prose.h"
#include "base/repository.h"
#include "base/text.h"
#include "output/check/check_report.h"

#define CODE_WORD "FL043"

/* ---- parsing values ---- */

const char *const fail_words[] = {"error", "warning", "note", "never", NULL};
/* What workloads of Kubernetes can be required to survive. */
static const char *const failure_words[] = {"zone", "node", "none", NULL};

/* Returns the index of a word, or -1 if it isn't set or invalid. Invalid words are reported. */
static int parse_choice(struct settings_file *f, const char *key, const struct scalar *said,
                        const char *const *words)
{
	CLEANUP(sb_release) struct strbuf choices = {0}, quoted = {0}, close = {0};
	struct diag *d;

	if (!said->text)
		return -1;
	struct did_you_mean s = did_you_mean_begin(said->text);
	for (int i = 0; words[i]; i++) {
		if (!strcmp(words[i], said->text))
			return i;
		did_you_mean_offer(&s, words[i]);
	}
	size_t n = 0;
	while (words[n])
		n++;
	sb_add_list(&choices, words, n, "or");
	sb_add_quoted(&quoted, said->text, strlen(said->text));
	d = diag_error(&f->diags, CODE_WORD, said->pos, MSG_SETTING_CHOICE, key, sb_text(&choices),
	               sb_text(&quoted));
	sb_add_close(&close, &s);
	if (s.best)
		diag_hint(&f->diags, d, "did you mean %s?", sb_text(&close));
	return -1;
}

/*
 * Parses `format`. Output files aren't allowed, because settings can come from the pull request of
 * a stranger.
 */
static int parse_format(struct settings_file *f)
{
	const struct scalar *said = &f->parsed.format;

	if (!said->text || !strchr(said->text, '='))
		return parse_choice(f, "format", said, findings_format_names);
	struct diag *d = diag_error(&f->diags, CODE_WORD, said->pos,
	                            ".faultline.yaml can't set an output file");
	diag_hint(&f->diags, d, "use --format FORMAT=FILE on the command line or in FAULTLINE_OPTIONS");
	return -1;
}

/* Messages quote the baseline, so it can't be any file of the machine. */
static const char *parse_baseline(struct arena *a, struct settings_file *f)
{
	const struct scalar *said = &f->parsed.baseline;

	if (!said->text)
		return NULL;
	CLEANUP(free_pointer)
	char *path = path_simplified(arena_printf(a, "%s/%s", f->folder, said->text));
	const char *below = path_relative_to(path, f->folder);
	const int folder_len = (int)(path_file_name(f->source.name) - f->source.name);

	if (*said->text != '/' && below && strcmp(below, "-") != 0 &&
	    !path_leads_outside(path, f->folder))
		return arena_printf(a, "%.*s%s", folder_len, f->source.name, below);
	diag_error(&f->diags, CODE_WORD, said->pos, MSG_BASELINE_OUTSIDE);
	return NULL;
}

static bool is_code(struct settings_file *f, const struct scalar *code)
{
	const size_t len = strlen(code->text);
	const bool known = code_is_known(code->text, len), fixed = code_is_of_file(code->text);

	if (!known) {
		const char *unknown = TEXT(&f->diags.arena, sb_add_unknown_code, code->text, len);

		diag_error(&f->diags, CODE_WORD, code->pos, "unknown rule code %s", unknown);
	} else if (fixed) {
		diag_hint(
			&f->diags, diag_error(&f->diags, CODE_WORD, code->pos, MSG_ALWAYS_AN_ERROR, code->text),
			"it is a file error, and the file is not checked any further; use 'exclude' to skip files");
	}
	return known && !fixed;
}

/* Reports patterns that would match nothing, because '!' has no meaning in them. */
static void check_pattern(struct settings_file *f, const struct scalar *glob)
{
	if (glob->text && *glob->text == '!')
		diag_hint(&f->diags, diag_error(&f->diags, CODE_WORD, glob->pos, MSG_NEGATED_PATTERN),
		          "use patterns that don't match the exceptions");
}

/* Adds the rules. A code with several patterns is checked only once. */
static void add_rules(struct settings_file *f)
{
	struct src_pos last = {0};
	bool known = false;

	VEC_EACH(said, &f->parsed.codes) {
		if (said->code.pos.line != last.line || said->code.pos.col != last.col)
			known = is_code(f, &said->code);
		last = said->code.pos;
		check_pattern(f, &said->glob);
		/* by enum severity */
		static const char *const severities[] = {"note", "warning", "error", NULL};
		bool ignored = !said->severity.text;
		int severity = ignored ? POLICY_IGNORE :
		                         parse_choice(f, "a severity", &said->severity, severities);

		if (known && (ignored || severity >= 0))
			vec_push(&f->policy, (struct policy_rule){
				.code = said->code.text, .glob = said->glob.text, .folder = f->folder,
				.severity = severity, .who = f->source.name, .line = said->code.pos.line,
			});
	}
}

/* ---- finding files ---- */

/* Returns the name of a settings file for messages, if nested relative to the working directory. */
static const char *settings_display_name(struct arena *a, const char *folder)
{
	CLEANUP(free_pointer) char *here = path_real(".");
	const char *relative = here ? path_relative_to(folder, here) : NULL,
	           *up = here ? path_relative_to(here, folder) : NULL;
	struct strbuf name = {0};

	if (here && !strcmp(here, folder))
		relative = "";
	if (up)
		sb_add(&name, "../");
	for (; up && *up; up++)
		sb_add(&name, *up == '/' ? "../" : "");
	if (relative && *relative)
		sb_addf(&name, "%s/", relative);
	if (!relative && !name.len)
		sb_addf(&name, "%s/", strcmp(folder, "/") ? folder : "");
	sb_add(&name, SETTINGS_NAME);
	return sb_to_arena(&name, a);
}

/* Returns whether the search for settings ends at this directory. */
static bool is_top(const char *folder)
{
	CLEANUP(free_pointer) char *top = repository_above(folder), *here = top ? NULL : path_real(".");

	return top ? !strcmp(top, folder) : !here || !path_relative_to(folder, here);
}

/* Sets f->source to a text of at most `most` bytes. Without one, sets f->why if the file exists. */
static bool read_settings_text(const struct repository_settings *s, const char *path,
                               const char *name, size_t most, struct settings_file *f)
{
	if (!s->reader.read)
		return settings_read_file(&f->source, path, name, most, &f->why);
	if (s->reader.read(s->reader.context, path, name, &f->source) && f->source.len <= most)
		return true;
	source_release(&f->source);
	return false;
}

/* Reads the settings in a directory. Returns `parent` if there are none. */
static struct settings_file *read_settings_in(struct repository_settings *s, const char *folder,
                                              struct settings_file *parent)
{
	size_t bytes = parent ? parent->bytes : 0;
	const char *path =
		arena_printf(&s->arena, "%s/%s", strcmp(folder, "/") ? folder : "", SETTINGS_NAME);
	const char *name = settings_display_name(&s->arena, folder);
	struct settings_file f = {.folder = folder, .parent = parent, .format = -1, .fail_on = -1},
						 *kept;
	bool read = read_settings_text(s, path, name, MAX_SETTINGS_BYTES - bytes, &f);

	if (!read && !f.why)
		return parent;
	f.source.name = name; /* also if it can't be read */
	kept = arena_alloc(&s->arena, sizeof(*kept));
	*kept = f;
	kept->bytes = bytes + f.source.len;
	if (read) {
		load_settings(&kept->source, &kept->diags, &kept->parsed);
		kept->format = parse_format(kept);
		kept->baseline = parse_baseline(&s->arena, kept);
		kept->fail_on = parse_choice(kept, "fail-on", &kept->parsed.fail_on, fail_words);
		for (size_t i = 0; i < kept->parsed.workloads.len; i++)
			if (parse_choice(kept, "survive", &kept->parsed.workloads.at[i].survive, failure_words) < 0)
				kept->parsed.workloads.at[i].survive.text = NULL;
		for (size_t i = 0; i < kept->parsed.exclude.len; i++)
			check_pattern(kept, &kept->parsed.exclude.at[i]);
		add_rules(kept);
		diag_sort(&kept->diags);
	}
	/* rules of the settings further up have lower priority */
	for (size_t i = 0; kept->parent && i < kept->parent->policy.len; i++) {
		struct policy_rule r = kept->parent->policy.at[i];

		r.distance++;
		vec_push(&kept->policy, r);
	}
	for (size_t i = 0; parent && i < parent->workloads.len; i++)
		vec_push(&kept->workloads, parent->workloads.at[i]);
	VEC_EACH(w, &kept->parsed.workloads)
		vec_push(&kept->workloads,
		         (struct workload_setting){w->pattern, w->system.text, w->survive.text});
	vec_push(&s->files, kept);
	return kept;
}

/*
 * Returns the nearest settings for a directory with this real path. Parent directories come first,
 * so each one is read only once.
 */
static struct settings_file *find_nearest_settings(struct repository_settings *s,
                                                   const char *folder)
{
	uint64_t key = hash_bytes(folder, strlen(folder));
	const char *slash = strrchr(folder, '/');

	TABLE_EACH(at, &s->index, key) {
		const struct settings_folder *known = &s->folders.at[table_value(&s->index, at)];

		if (!strcmp(known->folder, folder))
			return known->nearest;
	}
	struct settings_folder found = {.folder = arena_strdup(&s->arena, folder)};
	if (strcmp(folder, "/") && !is_top(folder)) {
		size_t len = slash == folder ? 1 : (size_t)(slash - folder);

		found.nearest = find_nearest_settings(s, arena_strndup(&s->arena, folder, len));
	}
	found.nearest = read_settings_in(s, found.folder, found.nearest);
	table_add(&s->index, key, (uint32_t)s->folders.len);
	vec_push(&s->folders, found);
	return found.nearest;
}

struct settings_file *settings_named(struct repository_settings *s, const char *name)
{
	if (strcmp(path_file_name(name), SETTINGS_NAME))
		return NULL;
	CLEANUP(free_pointer) char *folder = path_directory(name);
	struct settings_file *nearest = folder ? find_nearest_settings(s, folder) : NULL;
	return nearest && !strcmp(nearest->folder, folder) ? nearest : NULL;
}

struct settings_file *settings_for(struct repository_settings *s, const char *name)
{
	CLEANUP(free_pointer) char *folder = path_directory(name);

	return folder ? find_nearest_settings(s, folder) : NULL;
}

struct settings_file *settings_for_all(struct repository_settings *s, const char *const *names,
                                       size_t n)
{
	CLEANUP(free_pointer) char *common = NULL; /* the parent directory of all */

	for (size_t i = 0; i < n; i++) {
		CLEANUP(free_pointer) char *folder = path_directory(names[i]);

		if (!common && folder)
			common = xstrdup(folder);
		while (folder && strcmp(common, folder) && !path_relative_to(folder, common)) {
			char *slash = strrchr(common, '/');

			slash[slash == common] = '\0';
		}
	}
	return common ? find_nearest_settings(s, common) : NULL;
}

/* ---- patches for Kustomize ---- */

#define MAX_KUSTOMIZATION_BYTES ((size_t)1 << 20)

static enum kustomize_use find_use_in(const char *folder, const char *path)
{
	static const char *const names[] = {"kustomization.yaml", "kustomization.yml", "Kustomization"};
	const char *relative = path_relative_to(path, folder), *why;

	for (size_t i = 0; i < COUNT_OF(names) && relative; i++) {
		CLEANUP(sb_release) struct strbuf file = {0};
		CLEANUP(source_release) struct source source = {0};

		sb_addf(&file, "%s/%s", folder, names[i]);
		if (settings_read_file(&source, sb_text(&file), names[i], MAX_KUSTOMIZATION_BYTES, &why))
			return manifest_kustomize_use(&source, relative);
	}
	return KUSTOMIZE_UNUSED;
}

/* A patch can look like a whole resource. Kustomizations are searched where settings are. */
static bool is_kustomize_patch(const char *name)
{
	CLEANUP(free_pointer) char *folder = path_directory(name), *path = path_in_real_directory(name);
	enum kustomize_use use = KUSTOMIZE_UNUSED;

	while (folder && path && *folder) {
		enum kustomize_use here = find_use_in(folder, path);

		use = here > use ? here : use;
		if (is_top(folder))
			break;
		*strrchr(folder, '/') = '\0';
	}
	return use == KUSTOMIZE_PATCH;
}

/* ---- effective settings ---- */

const struct settings_file *settings_of_baseline(const struct settings_file *f)
{
	while (f && !f->baseline)
		f = f->parent;
	return f;
}

const struct settings_file *settings_of_format(const struct settings_file *f)
{
	while (f && f->format < 0)
		f = f->parent;
	return f;
}

const struct settings_file *settings_of_fail_on(const struct settings_file *f)
{
	while (f && f->fail_on < 0)
		f = f->parent;
	return f;
}

const struct settings_file *settings_of_nodes(const struct settings_file *f)
{
	while (f && !f->parsed.nodes.text)
		f = f->parent;
	return f;
}

struct settings_file *settings_with_errors(struct settings_file *f)
{
	while (f && !f->why && !f->diags.errors)
		f = f->parent;
	return f;
}

struct manifest_settings settings_of_manifest(const struct settings_file *f, const char *name,
                                              bool named_by_user)
{
	return (struct manifest_settings){
		.workloads = f ? &f->workloads : NULL, .is_patch = is_kustomize_patch(name),
		.is_named = named_by_user,
	};
}

const struct scalar *settings_exclude(const struct settings_file *f, const char *path,
                                      const struct settings_file **ret_who)
{
	for (; f; f = f->parent) {
		const char *relative = path_relative_to(path, f->folder);

		for (size_t i = 0; relative && i < f->parsed.exclude.len; i++) {
			if (!glob_matches(f->parsed.exclude.at[i].text, relative))
				continue;
			*ret_who = f;
			return &f->parsed.exclude.at[i];
		}
	}
	return NULL;
}

void settings_apply(const struct settings_file *f, const struct source *source, size_t prefix,
                    const struct selection *selection, struct diag_list *diags,
                    suppressed_list *suppressed)
{
	size_t n = source_nfiles(source);
	CLEANUP(arena_release) struct arena arena = {0};
	const char **paths = arena_alloc(&arena, n * sizeof(*paths));

	for (size_t i = 0; i < n; i++) {
		const char *name = source_file(source, i)->name + prefix;
		CLEANUP(free_pointer) char *path = path_in_real_directory(name);

		paths[i] = path ? arena_strdup(&arena, path) : "";
	}
	policy_apply(&f->policy, selection, paths, diags, suppressed);
}

void repository_settings_release(struct repository_settings *s)
{
	for (size_t i = 0; i < s->files.len; i++) {
		struct settings_file *f = s->files.at[i];

		source_release(&f->source);
		diag_release(&f->diags);
		parsed_settings_release(&f->parsed);
		vec_free(&f->policy);
		vec_free(&f->workloads);
	}
	vec_free(&s->files);
	vec_free(&s->folders);
	table_release(&s->index);
	arena_release(&s->arena);
}
