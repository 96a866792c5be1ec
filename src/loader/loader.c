/*
 * loader - loads a file and its sections in an order that resolves all references
 *
 * Top-level keys can be in any order, but a file with a million shards must be read in one pass and
 * without buffering. Levels, title and topology depend on nothing and are read directly. Small
 * sections are buffered and read after all files. Services are read directly if no key below them
 * can affect them, and buffered otherwise.
 */
#include "loader/loader.h"

#include <stdlib.h>
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "base/work_meter.h"
#include "loader/files_p.h"
#include "loader/hints_p.h"
#include "loader/left_out_services_p.h"
#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/rule_attempts_p.h"
#include "loader/sections/sections_p.h"
#include "loader/system/system_p.h"
#include "loader/unknowns_p.h"
#include "loader/values_p.h"
#include "model/guessed_levels.h"
#include "model/local_quorums.h"
#include "model/names.h"
#include "yaml/encoding.h"
#include "yaml/mistakes.h"

/* ---- the key `faultline` ---- */

/*
 * Checks the value of `faultline`. It reports a syntax error in the next token instead of a wrong
 * version, because that can be the cause.
 */
static bool check_version(struct load_errors *f, struct events *es)
{
	struct src_pos pos = es->now.pos;
	CLEANUP(sb_release) struct strbuf version = {0};

	if (es->now.kind == EVENT_SCALAR)
		sb_addn(&version, es->now.text, es->now.len);
	const char *text = sb_text(&version);
	events_skip(es);
	if (!strcmp(text, "1"))
		return true;
	if (es->now.kind == EVENT_STOP)
		return false;
	if (*text && !text[strspn(text, "0123456789")] && strtoul(text, NULL, 10) > 1) {
		load_error(f, NEWER_VERSION, pos, MSG_NEWER_VERSION, load_shown_text(f, text));
		return false;
	}
	struct diag *d = load_error(f, BAD_VERSION, pos, MSG_BAD_VERSION, load_shown_text(f, text));
	load_error_hint(f, d, "write 'faultline: 1'");
	return false;
}

/*
 * Explains why a line "faultline: 1" isn't a top-level key. Returns false if there is no such line.
 */
static bool explain_version(struct load_errors *f, const struct source *source)
{
	uint32_t number = find_version_line(source);
	struct src_pos pos = {number, 1, 1, source->file};
	size_t len;
	const char *text = source_line(source, number, &len);
	struct diag *d;

	if (!number)
		return false;
	pos.width = pos_width(utf8_count(text, len));
	if (!memcmp(text, "faultline:", strlen("faultline:"))) {
		d = load_error(f, SEVERAL_DOCUMENTS, pos, MSG_VERSION_NOT_FIRST);
		load_error_hint(f, d, "remove everything above it, including the line '---'");
	} else {
		d = load_error(f, BAD_VERSION, pos, MSG_VERSION_MISSPELLED,
		               load_shown_name(f, text, strcspn(text, ":\r\n")));
		load_error_hint(f, d, "write 'faultline: 1' in lower case, with one ordinary space");
	}
	return true;
}

/*
 * Finds the key `faultline`, and checks the version. It is mostly the first key. Keys before it are
 * stored, and replayed afterwards. Then the current event is the first of these keys, or the next.
 */
static enum load_result find_version(struct load_errors *f, struct events *es,
                                     struct src_pos *ret_pos)
{
	CLEANUP(vec_release) VEC(struct tape_range) before = {0};
	bool ok = true;

	if (es->now.kind != EVENT_MAPPING) {
		if (find_version_line(es->source)) /* the text above isn't valid YAML; libyaml reports it */
			events_skip(es);
		return es->now.kind == EVENT_STOP ? LOAD_FAILED : LOAD_FOREIGN;
	}
	for (events_next(es); es->now.kind != EVENT_MAPPING_END && es->now.kind != EVENT_STOP;) {
		if (es->now.kind == EVENT_SCALAR && !strcmp(es->now.text, "faultline")) {
			*ret_pos = es->now.pos;
			events_next(es);
			ok = es->now.kind != EVENT_STOP && check_version(f, es);
			break;
		}
		vec_push(&before, events_store(es));
		vec_push(&before, events_store(es));
	}
	for (size_t i = before.len; i; i--)
		events_replay(es, before.at[i - 1]);
	if (ret_pos->line)
		return ok ? LOAD_OK : LOAD_FAILED;
	return es->now.kind == EVENT_STOP ? LOAD_FAILED : LOAD_FOREIGN;
}

/* ---- top-level keys ---- */

/* Titles and lessons of included files are ignored. */
static bool is_main_file(const struct loader *l)
{
	return !l->file->source->file;
}

/* Reads a text into the model. `offset` is the offset in struct model. */
static void read_model_text(struct loader *l, void *target, const struct field *field)
{
	const char **text = FIELD_TARGET(l->builder.model, field);

	(void)target;
	if (is_empty_value(l)) {
		events_next(l->events);
		return;
	}
	struct scalar s = take_text(l, "text");
	if (s.text && is_main_file(l))
		*text = arena_strdup(&l->builder.model->arena, s.text);
}

/* All files must use the same currency. */
static void read_currency(struct loader *l, void *target, const struct field *field)
{
	const char **currency = &l->builder.model->currency;

	(void)target, (void)field;
	if (is_empty_value(l)) {
		events_next(l->events);
		return;
	}
	struct scalar s = take_text(l, "a currency");
	if (!s.text || !strcmp(s.text, *currency))
		return;
	if (**currency)
		error_at(l, DISAGREEING_FILES, s.pos, MSG_OTHER_CURRENCY, shown(l, *currency));
	else
		*currency = arena_strdup(&l->builder.model->arena, s.text);
}

static void read_file_lesson(struct loader *l, void *target, const struct field *field)
{
	if (is_main_file(l))
		store_value(l, target, field);
	else
		events_skip(l->events);
}

static void read_file_include(struct loader *l, void *target, const struct field *field);
static void read_file_services(struct loader *l, void *target, const struct field *field);

#define SECTION_OFFSET(section) offsetof(struct file, sections[section])

static const struct field file_fields[] = {
	{"faultline", read_ignored_text, 0}, /* see find_version() */
	{"title", read_model_text, offsetof(struct model, title)},
	{"about", read_model_text, offsetof(struct model, about)},
	{"include", read_file_include, 0},
	{"levels", read_levels, 0},
	{"topology", read_topology, 0},
	{"shared", store_value, SECTION_OFFSET(SECTION_SHARED)},
	{"systems", store_value, SECTION_OFFSET(SECTION_SYSTEMS)},
	{"domains", store_value, SECTION_OFFSET(SECTION_DOMAINS)},
	{"links", store_value, SECTION_OFFSET(SECTION_LINKS)},
	{"currency", read_currency, 0},
	{"services", read_file_services, SECTION_OFFSET(SECTION_SERVICES)},
	{"scenarios", store_value, SECTION_OFFSET(SECTION_SCENARIOS)},
	{"lesson", read_file_lesson, SECTION_OFFSET(SECTION_LESSON)},
	{"exercise", read_file_lesson, SECTION_OFFSET(SECTION_EXERCISE)},
	{"former_names", store_value, SECTION_OFFSET(SECTION_FORMER_NAMES)},
	{"rules", store_value, SECTION_OFFSET(SECTION_RULES)},
	{"doubts", store_value, SECTION_OFFSET(SECTION_UNKNOWNS)},
};

static bool read_ignored(struct loader *l, void *target, bool merging)
{
	(void)target, (void)merging;
	if (!is_extension_key(current_event(l)->text) && !is_descriptive_key(current_event(l)->text))
		return false;
	events_next(l->events);
	events_skip(l->events);
	return true;
}

const struct record file_record = {
	"a mapping", file_fields, COUNT_OF(file_fields), read_ignored,
};

/*
 * Reads the header of a scenario from `faultline log --export` that was appended to its placement:
 * a second `faultline: 1`, and then an `include` of the file itself. Returns false for other keys.
 */
static bool read_appended_header(struct loader *l, void *target, const struct field *field)
{
	struct file *file = target;
	bool version = !strcmp(field->name, "faultline");

	if (version && is_at(l, EVENT_SCALAR) && !strcmp(current_event(l)->text, "1")) {
		file->appended = true;
		events_next(l->events);
		return true;
	}
	if (version || !file->appended || strcmp(field->name, "include") != 0)
		return false;
	field->read(l, target, field);
	return true;
}

/* ---- sections that are indented by mistake ---- */

/*
 * Returns the section that an indented line seems to start, if the file doesn't have this section.
 */
static const char *missing_section(const struct file *file, const char *text, size_t len)
{
	for (size_t i = 0; i < COUNT_OF(file_fields); i++) {
		size_t end = strlen(file_fields[i].name);

		if (!file->seen[i].line && len > end && text[end] == ':' &&
		    !memcmp(text, file_fields[i].name, end) &&
		    strspn(text + end + 1, " ") == len - end - 1)
			return file_fields[i].name;
	}
	return NULL;
}

/*
 * Finds a section that was indented by mistake. Either its contents have the same indentation as
 * its key, because only that line was indented, or it is a section that every file needs.
 */
static bool find_indented(const struct file *file, struct src_pos *ret_pos, const char **ret_name)
{
	const char *text, *name = NULL;
	size_t at = 0, len, column = 0;

	for (uint32_t line = 1; (text = source_next_line(file->source, &at, &len)); line++) {
		size_t indent = strspn(text, " ");

		if (indent == len || text[indent] == '#')
			continue;
		if (name && indent <= column)
			break;
		name = indent ? missing_section(file, text + indent, len - indent) : NULL;
		column = indent;
		if (name)
			*ret_pos = (struct src_pos){line, (uint32_t)indent + 1, pos_width(strlen(name)),
			                            file->source->file};
		if (name && (!strcmp(name, "services") || !strcmp(name, "topology")))
			break;
	}
	*ret_name = name;
	return name != NULL;
}

/*
 * Returns whether the services were read as domains: there is a domain "services", and a line has
 * the key "replicas".
 */
static bool has_misplaced_services(const struct loader *l)
{
	size_t at = 0, len;
	const char *text;
	place_id unused;

	if (l->services.len || !l->sealed ||
	    place_resolve(l->builder.model, "services", 8, &unused, NULL, 0, NULL) == RESOLVE_UNKNOWN)
		return false;
	while ((text = source_next_line(l->source, &at, &len))) {
		size_t indent = strspn(text, " ");

		if (len - indent > 9 && !memcmp(text + indent, "replicas:", 9))
			return true;
	}
	return false;
}

/*
 * Finds mistakes that cause all other errors of a file, and replaces these. In a list, the lines of
 * a merge conflict are read as text.
 */
static void report_causes(struct loader *l)
{
	bool failed = l->errors.count || has_misplaced_services(l);
	struct src_pos pos;
	const char *name;

	for (size_t i = 0; i < l->opened.len && failed; i++) {
		if (!l->opened.at[i])
			continue;
		if (!has_guessed_top_level(l) && find_indented(l->opened.at[i], &pos, &name)) {
			struct diag *d = error_at(l, WRONG_TYPE, pos, MSG_SECTION_INDENTED, name);
			add_hint(l, d, "start it in the first column");
			load_error_only(&l->errors, d);
		}
		struct diag *conflict = l->errors.count ? yaml_report_merge_conflict(
													  &l->errors, l->opened.at[i]->source) :
		                                          NULL;
		if (conflict)
			load_error_only(&l->errors, conflict);
	}
}

/* ---- whether services can be read directly ---- */

/*
 * Returns whether a line can start a top-level key that services depend on. Unknown keys can,
 * because they may be misspelled.
 */
static bool may_begin_needed_key(const char *line, size_t len)
{
	static const char *const others[] = {"services", "scenarios", "lesson", "links", "domains",
	                                     "rules", "title", "about", "currency", "faultline"};

	if (!len || strchr(" #-.", *line) || (len > 1 && !memcmp(line, "x-", 2)))
		return false;
	for (size_t i = 0; i < COUNT_OF(others); i++) {
		size_t end = strlen(others[i]);

		if (len > end && !memcmp(line, others[i], end) && strchr(" :", line[end]))
			return false;
	}
	return true;
}

/* Returns whether such a key may follow the key at `pos`. If in doubt, returns true. */
static bool may_needed_key_follow(const struct source *source, struct src_pos pos)
{
	size_t len, at = (size_t)(source_line(source, pos.line, &len) - source->text);
	const char *line;

	while ((line = source_next_line(source, &at, &len)))
		if (may_begin_needed_key(line, len))
			return true;
	return pos.col != 1;
}

/* ---- sections ---- */

/* Afterwards, domains can be resolved. */
static void read_shared_and_systems(struct loader *l)
{
	if (!l->builder.model->nlevels)
		default_levels(l);
	check_imported_levels(l);
	read_shared(l);
	seal_domains(l);
	const struct field *systems = find_field(&file_record, "systems", strlen("systems"));

	VEC_EACH(file, &l->files)
		l->errors.has_own_systems |= (*file)->seen[systems - file_fields].line != 0;
	read_systems(l);
	read_unknowns(l);
	l->sealed = true;
}

/*
 * Reads the services of the main file directly if possible. Included files have been read before.
 */
static void read_file_services(struct loader *l, void *target, const struct field *field)
{
	struct file *file = target;

	if (!is_main_file(l) || !file->block ||
	    may_needed_key_follow(file->source, file->seen[field - file_fields])) {
		store_value(l, target, field);
		return;
	}
	vec_push(&l->files, file);
	read_shared_and_systems(l);
	builder_reserve_shards(&l->builder, source_lines(file->source)); /* most lines have one shard */
	file->at_services = true;
	read_services(l);
}

/* ---- files ---- */

/* limited because included files are read recursively */
#define MAX_INCLUDE_DEPTH 20

static void file_free(struct file *file)
{
	if (file)
		events_release(&file->events);
	free(file);
}

/* Opens a file and checks its version. *ret is only set for LOAD_OK. */
static enum load_result open_file(struct loader *l, const struct source *source, struct file **ret)
{
	if (!encoding_check(&l->errors, source))
		return LOAD_FAILED;
	struct file *file = xcalloc(1, sizeof(*file));

	work_count(WORK_BYTE, source->len);
	file->source = source;
	events_init(&file->events, &l->errors, source, &l->budget);
	file->block = file->events.now.block;
	const bool is_mapping = file->events.now.kind == EVENT_MAPPING;
	enum load_result result = find_version(&l->errors, &file->events, &file->seen[0]);
	if (result == LOAD_FOREIGN && is_mapping && l->assumes_version && !source->file)
		result = LOAD_OK;
	if (result != LOAD_OK) {
		file_free(file);
		return result == LOAD_FOREIGN && explain_version(&l->errors, source) ? LOAD_FAILED : result;
	}
	while (l->opened.len <= source->file)
		vec_push(&l->opened, NULL);
	l->opened.at[source->file] = *ret = file;
	return LOAD_OK;
}

static void read_included(struct loader *l, const struct source *source, struct src_pos pos)
{
	struct file *file;
	enum load_result result = open_file(l, source, &file);

	if (result == LOAD_FOREIGN) {
		struct diag *d = error_at(l, BAD_INCLUDE, pos, MSG_INCLUDE_WITHOUT_VERSION);

		add_hint(l, d, "included files need 'faultline: 1' too");
	}
	if (result != LOAD_OK) {
		events_stop(l->events);
		return;
	}
	struct events *outer = enter_events(l, &file->events);
	struct file *parent = l->file;

	l->file = file;
	l->depth++;
	record_read_pairs(l, &file_record, file, file->seen);
	l->depth--;
	l->file = parent;
	file->read = true;
	events_close_reader(&file->events);
	vec_push(&l->files, file);
	leave_events(l, outer);
}

static void include_file(struct loader *l, struct scalar written)
{
	const struct source *source = find_file(l, l->file->source, written, false);
	const struct file *before =
		source && source->file < l->opened.len ? l->opened.at[source->file] : NULL;

	if (before && before == l->file && before->appended)
		return;
	if (before && !before->read)
		error_at(l, CIRCULAR_INCLUDE, written.pos, MSG_CIRCULAR_INCLUDE, shown(l, written.text));
	else if (source && !before && l->depth == MAX_INCLUDE_DEPTH)
		error_at(l, BAD_INCLUDE, written.pos, MSG_INCLUDES_TOO_DEEP, MAX_INCLUDE_DEPTH);
	else if (source && !before)
		read_included(l, source, written.pos);
}

/*
 * Reads included files as if their contents were in this file. All paths are read before the first
 * file is opened.
 */
static void read_file_include(struct loader *l, void *target, const struct field *field)
{
	CLEANUP(vec_release) setting_list all = {0};

	(void)target, (void)field;
	take_texts(l, &all, "the path of a file");
	size_t errors = l->errors.count;
	for (size_t i = 0; i < all.len && !is_at(l, EVENT_STOP); i++) {
		include_file(l, all.at[i]);
		if (l->errors.count != errors && source_nfiles(l->source) == MAX_FILES)
			break; /* every further file would cause the same error */
	}
	/* otherwise, names from the missing file would cause more errors */
	if (l->errors.count != errors)
		events_stop(l->events);
}

/* ---- loading ---- */

/* Reads the sections that were not read directly, except for those that need the sealed model. */
static void read_other_sections(struct loader *l)
{
	if (!l->sealed) {
		vec_push(&l->files, l->file);
		read_shared_and_systems(l);
		read_services(l);
	}
	report_services_left_out(l);
	mark_hosts_of_left_out(l);
	release_cached_exports(l);
	finish_services(l);
	read_domains(l);
	settle_guessed_levels(l);
	add_unknown_locations(l);
	add_alike_domains(l);
	add_network_doubts(l);
	collect_unknowns(l);
	read_links(l);
	if (!l->source->left_out)
		read_custom_rules(l);
	note_listed_rules(l);
	hint_rule_attempts(l);
}

static void release_loader(struct loader *l)
{
	for (size_t i = 0; i < l->opened.len; i++)
		file_free(l->opened.at[i]);
	include_root_free(l->include_root);
	release_systems(l);
	vec_free(&l->partial_services);
	free_all(l->apart_rules.at, l->rule_attempts.at, l->wrong_shapes.at, l->unknown_services.at,
	         l->unknown_keys.at, l->leftovers.at, l->stated_levels.at);
	table_release(&l->referrers);
	release_cached_exports(l);
	arena_release(&l->arena);
	table_release(&l->siblings);
	table_release(&l->service_index);
	table_release(&l->known_premises_index);
	table_release(&l->stated_unknown_index);
	free_all(l->unknowns.at, l->stated_unknowns.at);
	sb_release(&l->key);
	sb_release(&l->name);
	free_all(l->opened.at, l->files.at, l->refs, l->known_premises.at, l->shared.at,
	         l->taken_services.at, l->exported_parameters.at, l->found_down.at, l->found_disks.at,
	         l->found_effects.at, l->load_entries.at, l->services.at, l->needs.at, l->facts.at,
	         l->replica_services.at, l->places.at, l->roles.at, l->role_words.at, l->role_uses.at,
	         l->member_keys.at, l->stray_settings.at, l->backups.at, l->delays.at,
	         l->member_values.at, l->standby_clusters.at, l->upper_replicas.all.at,
	         l->unordered_members.at);
	load_errors_release(&l->errors);
}

static void store_file_names(struct model *m, const struct source *source)
{
	m->nfiles = (uint32_t)source_nfiles(source);
	m->files = arena_alloc(&m->arena, m->nfiles * sizeof(*m->files));
	for (uint32_t i = 0; i < m->nfiles; i++)
		m->files[i] = arena_strdup(&m->arena, source_file(source, i)->name);
}

/* Reads the sections that can name any service, and so need the sealed model. */
static void read_last_sections(struct loader *l)
{
	read_former_names(l);
	read_scenarios(l);
	read_lesson(l);
	read_exercise(l);
}

struct load_request {
	const char *const *levels; /* names of the default levels, or NULL for the usual ones */
	bool assumes_version;
	struct left_out_services *left_out; /* gets the services that keep it from loading; or NULL */
	const struct model *reviewed;       /* as in struct loader */
	bool *ret_is_misread; /* set if the services contradict the levels of short branches; or NULL */
};

static enum load_result read_source(struct source *source, struct load_request how,
                                    struct own_levels *own_levels, struct diag_list *diags,
                                    struct model **ret_model)
{
	struct loader l = {.source = source,
	                   .own_levels = own_levels,
	                   .default_levels = how.levels,
	                   .reviewed = how.reviewed,
	                   .assumes_version = how.assumes_version,
	                   .top_level = &file_record,
	                   .service = &service_record,
	                   .replica = &replica_record,
	                   .replicas = &only_group_record,
	                   .read_again = read_appended_header,
	                   .errors = {.diags = diags, .errors_before = diags->errors}};
	enum load_result result = open_file(&l, source, &l.file);

	if (result == LOAD_OK) {
		builder_init(&l.builder);
		l.events = &l.file->events;
		record_read_pairs(&l, &file_record, l.file, l.file->seen);
		if (!is_at(&l, EVENT_STOP))
			read_other_sections(&l);
		report_causes(&l);
		if (how.left_out)
			list_left_out_services(&l, how.left_out);
		if (!is_at(&l, EVENT_STOP)) {
			store_file_names(l.builder.model, source);
			l.builder.model->is_imported = source->is_imported;
			l.model = model_seal(&l.builder);
			if (!l.errors.count)
				model_tie_to_local_quorums(l.model);
			check_loads(&l);
			if (how.ret_is_misread && !l.reviewed && !l.errors.count)
				*how.ret_is_misread = review_short_branches(&l);
			if (!source->left_out)
				read_last_sections(&l);
		}
		if (l.model && !l.errors.count) {
			*ret_model = l.model;
		} else {
			model_free(l.model);
			builder_free(&l.builder);
			result = LOAD_FAILED;
		}
	}
	if (result == LOAD_FAILED) {
		load_errors_finish(&l.errors);
		explain_wrong_shapes(&l);
	}
	release_loader(&l);
	return result;
}

/* Reads a file, and again if the exports of its topology don't give the levels that it has. */
static enum load_result load_once(struct source *source, struct load_request how,
                                  struct diag_list *diags, struct model **ret_model)
{
	const size_t earlier = diags->all.len;
	struct own_levels own = {.n = 0};
	enum load_result result = read_source(source, how, &own, diags, ret_model);

	if (own.n) {
		DIAG_REMOVE(d, diags, DIAG_INDEX(d, diags) >= earlier);
		result = read_source(source, how, &own, diags, ret_model);
	}
	arena_release(&own.arena);
	return result;
}

void report_errors_besides_version(struct source *source, struct diag_list *diags)
{
	struct model *m = NULL;

	load_once(source, (struct load_request){.assumes_version = true}, diags, &m);
	model_free(m);
	DIAG_REMOVE(d, diags, d->severity != SEVERITY_ERROR);
}

/* Loads a file, and again if its services show that a short branch was misread. */
static enum load_result load_with_levels(struct source *source, const char *const *levels,
                                         struct diag_list *diags, struct model **ret_model)
{
	const size_t earlier = diags->all.len;
	bool is_misread = false;
	struct load_request how = {
		.levels = levels, .reviewed = source->edited_from, .ret_is_misread = &is_misread};
	enum load_result result = load_once(source, how, diags, ret_model);

	if (result != LOAD_OK || !is_misread)
		return result;
	struct model *misread = *ret_model;

	*ret_model = NULL;
	DIAG_REMOVE(d, diags, DIAG_INDEX(d, diags) >= earlier);
	how.reviewed = misread;
	result = load_once(source, how, diags, ret_model);
	model_free(misread);
	return result;
}

/* Rewords message number `first` if it is the syntax error of a text that was never YAML. */
static void explain_other_text(const struct source *source, struct diag_list *diags, size_t first)
{
	struct diag *d = first < diags->all.len ? diags->all.at[first] : NULL;

	if (!d || strcmp(d->code, load_codes[YAML_SYNTAX].code) != 0 || !is_other_text(source))
		return;
	d->message = "faultline can't read this text, which is neither YAML nor a known export";
	d->hint = "'faultline import' lists the supported exports, and what to run for each";
}

/* Without 'levels', loads the file again if the names of its domains say which levels they are. */
enum load_result load_model(struct source *source, struct diag_list *diags,
                            struct model **ret_model)
{
	const size_t earlier = diags->all.len;
	enum load_result result = load_with_levels(source, NULL, diags, ret_model);

	if (result == LOAD_FAILED)
		explain_other_text(source, diags, earlier);
	CLEANUP(arena_release) struct arena arena = {0};
	const char **levels = result == LOAD_OK ? levels_guess(*ret_model, &arena) : NULL;
	CLEANUP(diag_release) struct diag_list same_diags = {.cap = 1};
	struct model *better;

	if (levels && load_with_levels(source, levels, &same_diags, &better) == LOAD_OK) {
		model_free(*ret_model);
		*ret_model = better;
	}
	return result;
}

struct model *load_other_services(struct source *source, struct diag_list *diags,
                                  struct left_out_services *ret_left_out)
{
	CLEANUP(diag_release) struct diag_list known_errors = {.cap = 1};
	struct model *m = NULL;

	load_once(source, (struct load_request){.left_out = ret_left_out}, &known_errors, &m);
	model_free(m);
	if (!ret_left_out->names.len)
		return NULL;
	m = NULL;
	source->left_out = ret_left_out;
	if (load_model(source, diags, &m) == LOAD_OK && m->nservices)
		return m;
	model_free(m);
	source->left_out = NULL;
	return NULL;
}
