/* stated_unknowns - reads the section `doubts`, in which imports write what they left unknown */
#include <stddef.h>
#include <string.h>

#include "base/messages.h"
#include "loader/left_out_services_p.h"
#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/references_p.h"
#include "loader/sections/sections_p.h"
#include "loader/unknowns_p.h"
#include "loader/values_p.h"

struct unknown_text {
	struct scalar text, assumes, interpretation, level, run, fix, spare, movable, restarts;
	domain_list machines;
	setting_list services;
	VEC(struct other_value) otherwise;
};

static void read_machines(struct loader *l, void *target, const struct field *field)
{
	ITEMS_EACH(l)
		take_domains(l, FIELD_TARGET(target, field));
}

static void read_service_names(struct loader *l, void *target, const struct field *field)
{
	take_texts(l, FIELD_TARGET(target, field), "the name of a service");
}

static void read_other_values(struct loader *l, void *target, const struct field *field)
{
	struct unknown_text *d = target;

	(void)field;
	ENTRIES_EACH(e, l, "a mapping from keys of the services to their other values") {
		struct scalar value = take_text(l, "a single value");

		if (value.text)
			vec_push(&d->otherwise, (struct other_value){e.now.name, value.text});
	}
}

RECORD(doubt, "a mapping with 'text' and 'reading'", NULL,
	{"text", read_setting, offsetof(struct unknown_text, text)},
	{"assumes", read_setting, offsetof(struct unknown_text, assumes)},
	{"reading", read_setting, offsetof(struct unknown_text, interpretation)},
	{"machines", read_machines, offsetof(struct unknown_text, machines)},
	{"level", read_setting, offsetof(struct unknown_text, level)},
	{"services", read_service_names, offsetof(struct unknown_text, services)},
	{"spare", read_setting, offsetof(struct unknown_text, spare)},
	{"movable", read_setting, offsetof(struct unknown_text, movable)},
	{"restarts", read_setting, offsetof(struct unknown_text, restarts)},
	{"else", read_other_values, 0},
	{"run", read_setting, offsetof(struct unknown_text, run)},
	{"fix", read_setting, offsetof(struct unknown_text, fix)});

/* Returns -1 after an error. */
static int parse_interpretation(struct loader *l, struct scalar word)
{
	const char *words[STATED_INTERPRETATIONS + 1] = {NULL};

	for (enum interpretation kind = 0; kind < STATED_INTERPRETATIONS; kind++)
		words[kind] = interpretation_row(kind)->name;
	return parse_word(l, UNKNOWN_WORD, "reading", word, words);
}

/*
 * Returns the keys that an unknown with this interpretation lacks, as a text for a message, or
 * NULL.
 */
static const char *missing_keys(const struct unknown_text *d, enum interpretation kind)
{
	const struct interpretation_row *row = interpretation_row(kind);
	const bool is_about_maintenance = row->changes == CHANGES_MAINTENANCE;
	const bool has_pods = row->details == DETAILS_PODS;

	if (row->changes != CHANGES_NOTHING && !d->text.text)
		return "'text', what is unknown";
	if (d->assumes.text && !d->services.len)
		return "'services' for 'assumes'";
	if (row->details == DETAILS_LOCATION && !d->level.text)
		return "'level', at which the location of its machines is unknown";
	if (is_about_maintenance && !has_pods && !d->services.len)
		return "'services', whose leaders are unknown";
	if (((is_about_maintenance && has_pods) || d->spare.text) && !d->machines.len)
		return "'machines', with the machine of each pod";
	if (row->details == DETAILS_VALUE && !(d->services.len && d->otherwise.len))
		return "'services' and 'else', the values that they have under this reading";
	return NULL;
}

static struct unknown_pods parse_pod_keys(struct loader *l, const struct unknown_text *d,
                                          const struct interpretation_row *row)
{
	static const char *const truths[] = {"false", "true", NULL};
	struct unknown_pods pods = {0};

	if (d->spare.text && row->details != DETAILS_PODS)
		error_at(l, UNKNOWN_WORD, d->spare.pos, MSG_DOUBT_SPARE);
	else if (d->spare.text)
		parse_number(l, d->spare, 0, UINT32_MAX - 1, &pods.spare);
	if (d->movable.text)
		pods.is_movable = parse_word(l, UNKNOWN_WORD, "value", d->movable, truths) > 0;
	if (d->restarts.text && row->changes != CHANGES_SHARDS)
		error_at(l, UNKNOWN_WORD, d->restarts.pos, MSG_DOUBT_RESTARTS);
	else
		pods.restarts = d->restarts.text;
	return pods;
}

static void parse_details(struct loader *l, const struct unknown_text *d, struct unknown *u)
{
	const struct unknown_pods pods = parse_pod_keys(l, d, unknown_row(u));
	const uint8_t level = d->level.text ?
	                          find_level(l, d->level.text, strlen(d->level.text), d->level.pos) :
	                          0;

	if (unknown_row(u)->details == DETAILS_PODS)
		u->pods = pods;
	else if (unknown_row(u)->details == DETAILS_LOCATION)
		u->location.level = level;
}

/* Adds the unknown once for each of its services. */
static void add_from_text(struct loader *l, const struct entry *entry, const struct unknown_text *d,
                          enum interpretation interpretation)
{
	struct stated_unknown stated = {
		.unknown = {.id = entry->name, .text = d->text.text, .run = d->run.text, .fix = d->fix.text,
		            .assumes = d->assumes.text,
		            .interpretation = interpretation, .machines = d->machines.at,
		            .nmachines = (uint32_t)d->machines.len, .pos = entry->pos},
		.otherwise = d->otherwise.at, .notherwise = (uint32_t)d->otherwise.len, .is_written = true,
	};

	parse_details(l, d, &stated.unknown);
	if (!d->services.len)
		add_stated_unknown(l, &stated);
	VEC_EACH(name, &d->services) {
		stated.service = name->text;
		stated.service_pos = name->pos;
		if (!is_left_out(l, name->text))
			add_stated_unknown(l, &stated);
	}
}

static void check_and_add(struct loader *l, const struct entry *entry, const struct unknown_text *d)
{
	if (!(d->text.text || d->assumes.text) || !d->interpretation.text) {
		error_at(l, MISSING_KEY, entry->pos, MSG_DOUBT_INCOMPLETE);
		return;
	}
	int interpretation = parse_interpretation(l, d->interpretation);
	if (interpretation < 0)
		return;
	const char *missing = missing_keys(d, (enum interpretation)interpretation);
	if (missing)
		error_at(l, MISSING_KEY, d->interpretation.pos, MSG_READING_INCOMPLETE,
		         interpretation_row((enum interpretation)interpretation)->name, missing);
	else
		add_from_text(l, entry, d, (enum interpretation)interpretation);
}

void read_unknowns(struct loader *l)
{
	SECTION_EACH(e, l, SECTION_UNKNOWNS, "a mapping from IDs to doubts") {
		struct unknown_text d = {0};
		size_t errors = l->errors.count;

		check_name(l, "doubt", e.now.name, e.now.len, e.now.pos);
		record_read(l, &doubt_record, &d, NULL);
		if (l->errors.count == errors && !is_at(l, EVENT_STOP))
			check_and_add(l, &e.now, &d);
		free_all(d.machines.at, d.services.at, d.otherwise.at);
	}
}
