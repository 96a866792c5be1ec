/* records - reads mappings by a table of their keys, and reports unknown keys */
#include <string.h>

#include "base/messages.h"
#include "base/prose.h"
#include "base/text.h"
#include "loader/files_p.h"
#include "loader/hints_p.h"
#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/rule_attempts_p.h"
#include "loader/values_p.h"
#include "model/level_names.h"
#include "yaml/encoding.h"

const struct field *similar_field(const struct field *fields, size_t nfields, const char *name)
{
	struct did_you_mean s = did_you_mean_begin(name);

	for (size_t i = 0; i < nfields; i++)
		did_you_mean_offer(&s, fields[i].name);
	for (size_t i = 0; i < nfields && s.nclose == 1; i++)
		if (fields[i].name == s.best)
			return &fields[i];
	return NULL;
}

const struct field *service_field_meant(const struct loader *l, const char *key)
{
	static const struct { const char *key, *words[24];
	} others[] = {
		{"replicas",
	     {"nodes",    "members",  "servers",   "brokers", "hosts",  "instances", "peers",
	      "machines", "backends", "endpoints", "targets", "pods",   "vms",       "voters",
	      "machine",  "host",     "server",    "node",    "member", "on"}},
		{"needs", {"depends_on", "depends", "dependencies", "requires", "uses", "after"}},
		{"system",
	     {"type", "kind", "engine", "database", "db", "technology", "software", "product"}},
		{"about", {"desc", "note", "summary", "purpose"}},
		{"shards", {"partitions", "topics", "tablets", "ranges"}},
		{"survive", {"tolerate", "tolerates", "must_survive", "must_tolerate", "survive_loss_of"}},
		{"may_lose", {"max_data_loss", "max_loss"}},
		{"restore", {"restore_time", "restore_duration", "time_to_restore", "recovery_time"}},
		{"promote", {"promote_time", "promotion_time", "time_to_promote"}},
		{"operator", {"operator_time", "operator_delay", "decision_time"}},
		{"every", {"backup_interval", "backup_every", "backup_frequency"}},
	};

	for (size_t i = 0; i < COUNT_OF(others); i++)
		if (text_is_among_words(key, others[i].words))
			return find_field(l->service, others[i].key, strlen(others[i].key));
	return NULL;
}

/* Returns the field at the start of a text without colon, such as "key [value]"; or NULL. */
static const struct field *field_without_colon(const struct loader *l, const struct record *record)
{
	const char *text = is_at(l, EVENT_SCALAR) ? current_event(l)->text : "";
	size_t len = key_length(text);

	return text[len] ? find_field(record, text, len) : NULL;
}

/* Adds the hint that an unknown top-level key may belong to the section above it. */
static void hint_indentation(struct loader *l, const struct record *file, struct src_pos pos,
                             struct diag *d)
{
	static const char *const names[] = {"topology", "shared", "systems", "services", "scenarios"};
	struct src_pos last = {0};
	const char *name = NULL;

	for (size_t i = 0; i < file->nfields; i++) {
		struct src_pos seen = l->file->seen[i];

		if (seen.line <= last.line || seen.line >= pos.line)
			continue;
		last = seen;
		name = NULL;
		for (size_t k = 0; k < COUNT_OF(names); k++)
			if (!strcmp(names[k], file->fields[i].name))
				name = names[k];
	}
	if (name)
		add_hint(l, d, "indent it, if it belongs to '%s' above", name);
}

/* Says where a top-level key such as "regions" belongs. Returns false for others. */
static bool hint_section(struct loader *l, const char *key, struct diag *d)
{
	const struct field *meant = service_field_meant(l, key);

	if (HAS_PART(key, "^version", "^apiversion", "^kind", "^metadata")) {
		add_hint(l, d, "remove it: 'faultline: 1' is the only header");
		return true;
	}
	if (!strcmp(key, "spec")) {
		add_hint(l, d, "remove this line, and start its keys in the first column");
		return true;
	}
	if (HAS_PART(key, "^placement")) {
		add_hint(l, d, "list where each service runs in its 'replicas', under 'services'");
		return true;
	}
	if (HAS_PART(key, "^requirement", "^failure") || (meant && !strcmp(meant->name, "survive"))) {
		add_hint(l, d, "list the levels whose failure a service must outlive in its 'survive'");
		return true;
	}
	if (find_field(l->service, key, strlen(key)) || HAS_PART(key, "^default")) {
		add_hint(l, d, "move this into each service that it is about, under 'services'");
		return true;
	}
	if (level_usual_name(key) != key) {
		add_hint(l, d, "list all domains under 'topology', by their names alone");
		return true;
	}
	return false;
}

bool is_word_for_at(const char *key)
{
	return text_is_any_word(key, "host", "node", "server", "machine", "name", "domain", "instance",
	                        "broker", "member", "location");
}

/* Shows how to write a replica, for keys such as "host", "priority" or the name of a machine. */
void hint_replica(struct loader *l, const char *key, struct diag *d)
{
	static const struct {
		const char *help, *words[5];
	} hints[] = {
		{"list the replicas in the order in which they lead; one with priority 0 has "
	     "'role: follower'",
	     {"priority", "weight"}},
		{"an asynchronous replica has 'role: standby'",
	     {"mode", "sync", "async", "availability_mode"}},
		{"write the delay as 'lag'", {"delay", "slaveDelay", "secondaryDelaySecs"}},
		{"a replica without a vote has 'role: learner'", {"votes"}},
	};

	if (is_word_for_at(key)) {
		add_hint(l, d, "did you mean 'at'?");
		return;
	}
	for (size_t i = 0; i < COUNT_OF(hints); i++)
		if (text_is_among_words(key, hints[i].words)) {
			add_hint(l, d, "%s", hints[i].help);
			return;
		}
	mark_wrong_shape(l, d->pos, PART_REPLICA);
}

#define MAX_LISTED_KEYS 16

static void list_keys(struct loader *l, const struct record *record, struct diag *d)
{
	const char *keys[MAX_LISTED_KEYS];

	if (record->nfields > MAX_LISTED_KEYS)
		return;
	for (size_t i = 0; i < record->nfields; i++)
		keys[i] = record->fields[i].name;
	add_note(l, d, arena_printf(&l->arena, "the keys here are %s",
	                            TEXT(&l->arena, sb_add_list, keys, record->nfields, "and")));
}

/* For the current key, which is like no known one. */
static void explain_guessed_key(struct loader *l, const struct record *record, struct diag *d)
{
	if (record == l->replica)
		hint_replica(l, current_event(l)->text, d);
	else if (record != l->replicas && record != l->top_level)
		list_keys(l, record, d);
}

/* The same for a top-level key, at its value. */
static void explain_guessed_section(struct loader *l, struct scalar key, struct diag *d)
{
	if (hint_shared_domains(l, key.text, d))
		return;
	const bool is_text = is_at(l, EVENT_SCALAR) && !is_empty_value(l);
	const bool has_section = hint_section(l, key.text, d);

	if (is_text && !has_section) {
		add_hint(l, d, "if it is only for people, write 'x-%s: %s'", shown(l, key.text),
		         shown(l, current_event(l)->text));
		return;
	}
	mark_wrong_shape(l, key.pos, PART_TOP);
	if (!has_section)
		hint_indentation(l, l->top_level, key.pos, d);
}

static void suggest_key(struct loader *l, struct src_pos pos, const char *key)
{
	struct diag *d = load_error_at(&l->errors, pos);

	if (d)
		add_hint(l, d, "did you mean '%s'?", key);
}

/*
 * Reports an unknown key. In a placement file, its value is still read like that of the most
 * similar key, so that references to names in it are valid.
 */
static void read_unknown(struct loader *l, const struct record *record, void *target,
                         struct src_pos *seen)
{
	/* such a key is in the wrong place, and no typo: `shards` isn't `shared` */
	const bool is_of_service = record == l->top_level &&
	                           find_field(l->service, current_event(l)->text,
	                                      current_event(l)->len);
	const struct field *meant =
		l->opened.len && !is_of_service && load_may_suggest(&l->errors, record->nfields) ?
			similar_field(record->fields, record->nfields, current_event(l)->text) :
			NULL;
	const struct field *half = field_without_colon(l, record);
	const struct node_event *ev = current_event(l);
	struct src_pos pos = ev->pos;
	struct did_you_mean s = did_you_mean_begin(ev->text);

	if (half)
		seen[half - record->fields] = pos;
	for (size_t i = 0; i < record->nfields && !is_of_service && load_may_suggest(&l->errors, 1);
	     i++)
		did_you_mean_offer(&s, record->fields[i].name);
	struct diag *d = error_at(l, UNKNOWN_KEY, pos, MSG_UNKNOWN_KEY,
	                          load_shown_name(&l->errors, ev->text, ev->len));
	load_error_suggest(&l->errors, d, &s);
	if (half) {
		hint_missing_colon(l, d, ev->text);
		l->errors.incomplete = true;
	} else if (!s.best) {
		explain_guessed_key(l, record, d);
	}
	const struct scalar key = {arena_strndup(&l->arena, ev->text, ev->len), pos};
	const size_t attempts = l->rule_attempts.len;

	events_next(l->events);
	if (record == l->top_level && !s.best && !half)
		explain_guessed_section(l, key, d);
	if (!meant && !half && record == l->top_level && (meant = find_misnamed_services(l)))
		suggest_key(l, pos, meant->name);
	else if (HAS_PART(key.text, "affinity") && find_field(record, "spread", strlen("spread")))
		suggest_key(l, pos, "spread");
	else if (l->opened.len && !meant && !half)
		note_unknown_rule(l, key, NO_SERVICE);
	if (is_empty_value(l)) {
		l->key_without_value = pos;
		l->errors.incomplete = true;
	}
	if (!meant || seen[meant - record->fields].line || is_at(l, EVENT_SCALAR)) {
		const bool is_rule = l->rule_attempts.len > attempts && l->builder.domains.len > 1;

		/* anything else may define names */
		l->errors.incomplete |= record == l->top_level && !is_at(l, EVENT_SCALAR) && !is_rule;
		events_skip(l->events);
		return;
	}
	seen[meant - record->fields] = pos;
	meant->read(l, target, meant);
}

static bool is_prose(const char *key)
{
	return text_is_any_of(key, "say", "explain", "task", "hint", "about", "title", "text");
}

/* Returns whether the current key follows a comma, and has several words or no colon. */
static bool continues_sentence(const struct loader *l)
{
	const struct node_event *ev = current_event(l);
	size_t len = 0, at = 0;
	const char *line = source_line(l->events->source, ev->pos.line, &len);
	char before = '\0';

	for (uint32_t col = 1; line && col < ev->pos.col && at < len; col++) {
		if (line[at] != ' ')
			before = line[at];
		at += utf8_next(line + at, len - at, &(int32_t){0});
	}
	const bool has_colon = line && at + ev->len < len && line[at + ev->len] == ':';

	return ev->plain && (before == ',' || !has_colon) && (strchr(ev->text, ' ') || !has_colon);
}

/* Skips the current pair, which is a part of the text of `prose`. Reports only the first part. */
static void skip_rest_of_sentence(struct loader *l, const char *prose, bool is_first)
{
	const struct node_event *ev = current_event(l);

	if (is_first) {
		struct diag *d = error_at(l, UNKNOWN_KEY, ev->pos, MSG_UNKNOWN_KEY,
		                          load_shown_name(&l->errors, ev->text, ev->len));

		add_hint(l, d, "put the text of '%s' in quotes: inside braces, a comma ends it",
		         shown(l, prose));
	}
	events_next(l->events);
	events_skip(l->events);
}

void record_read_pairs(struct loader *l, const struct record *record, void *target,
                       struct src_pos *seen)
{
	struct mapping map = {0};
	const char *prose = NULL; /* the previous key, if it may have a sentence without quotes */
	uint32_t ncommas = 0;     /* in that sentence */

	while (mapping_next(l, &map)) {
		const struct node_event *ev = current_event(l);
		const struct field *field = find_field(record, ev->text, ev->len);
		struct src_pos pos = ev->pos;

		if (!field && prose && continues_sentence(l)) {
			skip_rest_of_sentence(l, prose, ncommas++ == 0);
			continue;
		}
		prose = NULL;
		ncommas = 0;
		if (!field) {
			if (is_descriptive_key(ev->text) && record == l->service)
				prose = arena_strdup(&l->arena, ev->text);
			if (!record->other || !record->other(l, target, map.merging))
				read_unknown(l, record, target, seen);
			continue;
		}
		struct src_pos *first = &seen[field - record->fields];
		events_next(l->events);
		if (is_at(l, EVENT_SCALAR) && current_event(l)->plain && is_prose(field->name))
			prose = field->name;
		if (!first->line) {
			*first = pos;
			l->merging = map.merging;
			field->read(l, target, field);
			continue;
		}
		if (record == l->top_level && l->read_again(l, target, field))
			continue;
		if (!map.merging && !l->key_without_value.line && !load_error_at(&l->errors, *first))
			report_duplicate(l, DUPLICATE_KEY, field->name, strlen(field->name), pos, *first);
		events_skip(l->events);
	}
}

void record_read(struct loader *l, const struct record *record, void *target, struct src_pos *seen)
{
	struct src_pos places[MAX_FIELDS] = {0}, outer = l->key_without_value;
	struct mapping map;

	const struct field *field = field_without_colon(l, record);
	struct src_pos pos = current_event(l)->pos;
	if (!mapping_begin(l, &map, record->expected, SHAPE_MAPPING)) {
		struct diag *d = field ? load_error_at(&l->errors, pos) : NULL;
		if (d)
			hint_missing_colon(l, d, field->name);
		return;
	}
	l->key_without_value = (struct src_pos){0};
	if (!map.empty)
		record_read_pairs(l, record, target, seen ? seen : places);
	if (outer.line)
		l->key_without_value = outer;
}

struct arena load_record(const struct source *source, struct diag_list *diags,
                         const struct record *record, void *target)
{
	struct loader l = {.errors = {.diags = diags}};

	if (encoding_check(&l.errors, source)) {
		CLEANUP(events_release) struct events events;
		events_init(&events, &l.errors, source, &l.budget);
		l.events = &events;
		if (!is_at(&l, EVENT_END) && !is_at(&l, EVENT_STOP))
			record_read(&l, record, target, NULL);
	}
	load_errors_release(&l.errors);
	return l.arena;
}
