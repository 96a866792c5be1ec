/* shards - reads shards directly into the builder, because there can be millions */

#include <string.h>

#include "base/messages.h"
#include "import/inventory/inventory.h"
#include "loader/expansions_p.h"
#include "loader/hints_p.h"
#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/references_p.h"
#include "loader/roles_p.h"
#include "loader/sections/from_p.h"
#include "loader/sections/service_keys_p.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"

/* ---- duplicate names of shards ---- */

/*
 * The names of a service's shards, from `first` on in the builder. Most of a million names are
 * numbered in ascending order, so they differ. The table is used from the first name that is out of
 * order.
 */
struct shard_names {
	uint32_t first, ngenerated;
	bool use_table;
	struct table by_hash; /* shards before `indexed`, except for generated ones */
	uint32_t indexed;
	struct src_pos rule;  /* position of `generate`; line 0 if there is none */
	bool anywhere;        /* generated shards can be on all machines */
};

/*
 * Returns whether a name comes after that of a shard. Shorter names come first, so g-9 is before
 * g-10.
 */
static bool is_after(const struct strings *strings, const struct shard *last, const char *name,
                     size_t len)
{
	size_t last_len = str_len(strings, last->name);

	return len > last_len ||
	       (len == last_len && memcmp(name, str_text(strings, last->name), len) > 0);
}

/* Adds the shards before `end` to the table. */
static void index_names(const struct loader *l, struct shard_names *names, uint32_t end)
{
	const struct strings *strings = l->builder.model->strings;

	for (; names->indexed < end; names->indexed++) {
		str_id name = l->builder.shards.at[names->indexed].name;

		table_add(&names->by_hash, hash_bytes(str_text(strings, name), str_len(strings, name)),
		          names->indexed);
	}
	names->use_table = true;
}

/* Returns the shard that has the same name as the next shard, or NULL. */
static const struct shard *shard_names_find(const struct loader *l, struct shard_names *names,
                                            const char *name, size_t len)
{
	const struct strings *strings = l->builder.model->strings;
	const struct shard *shards = l->builder.shards.at;
	uint32_t end = (uint32_t)l->builder.shards.len;

	if (end == names->first ||
	    (!names->use_table && is_after(strings, &shards[end - 1], name, len)))
		return NULL;
	index_names(l, names, end);
	TABLE_EACH(at, &names->by_hash, hash_bytes(name, len)) {
		const struct shard *other = &shards[table_value(&names->by_hash, at)];

		if (str_len(strings, other->name) == len &&
		    !memcmp(str_text(strings, other->name), name, len))
			return other;
	}
	return NULL;
}

/* ---- replicas ---- */

struct replica {
	domain_list *places;
	struct scalar at, role, every, lag;
	struct member_effects by_settings;
};

/* `at` can be a range. */
static void read_at(struct loader *l, void *target, const struct field *field)
{
	(void)field;
	take_domains(l, ((struct replica *)target)->places);
}

static bool read_replica_setting(struct loader *l, void *target, bool merging)
{
	(void)merging;
	return read_member_setting(l, &((struct replica *)target)->by_settings);
}

enum { REPLICA_AT, REPLICA_ROLE, REPLICA_EVERY, REPLICA_LAG, REPLICA_FIELDS };

RECORD(replica, "the name of a domain, or a mapping of 'at' and 'role'", read_replica_setting,
       {"at", read_at, 0}, {"role", read_setting, offsetof(struct replica, role)},
       {"every", read_setting, offsetof(struct replica, every)},
       {"lag", read_setting, offsetof(struct replica, lag)});

/* Sets the role of all replicas that have none yet. */
static void set_missing_roles(struct loader *l, uint8_t role, struct src_pos pos)
{
	while (l->roles.len < l->places.len) {
		record_upper_level(l, l->places.at[l->roles.len], role, pos);
		vec_push(&l->roles, role);
	}
}

/* Removes the errors about unknown keys among the messages from index `first` on. */
static void remove_unknown_keys(struct loader *l, size_t first)
{
	struct diag_list *diags = l->errors.diags;

	while (diags->all.len > first &&
	       !strcmp(diags->all.at[diags->all.len - 1]->code, load_codes[UNKNOWN_KEY].code)) {
		diags->all.len--;
		diag_discount(diags, SEVERITY_ERROR);
	}
}

/* Returns whether the only message from index `first` on already says what to do. */
static bool has_single_fix(const struct loader *l, size_t first)
{
	const struct diag_list *diags = l->errors.diags;

	return diags->all.len == first + 1 && diags->all.at[first]->hint;
}

/* A replica such as {name: a, kind: b} is one mistake, whatever its keys are. */
static void report_missing_at(struct loader *l, struct src_pos pos, size_t first_message)
{
	remove_unknown_keys(l, first_message);
	add_hint(l, error_at(l, MISSING_KEY, pos, MSG_REPLICA_WITHOUT_AT),
	         "add 'at' with the name of its domain");
	mark_wrong_shape(l, pos, PART_REPLICA);
}

/* In {name: db-2, rack: r2}, the level already says where the replica is. */
static void offer_to_remove_keys(struct loader *l, size_t first_message)
{
	struct diag_list *diags = l->errors.diags;

	for (size_t i = first_message; i < diags->all.len; i++) {
		struct diag *d = diags->all.at[i];

		if (!strcmp(d->code, "FL020"))
			*(d->hint ? &d->alternative : &d->hint) = "if it names no domain, remove it";
	}
}

static void read_replica_mapping(struct loader *l)
{
	struct replica replica = {.places = &l->places};
	struct src_pos pos = current_event(l)->pos, seen[REPLICA_FIELDS] = {{0}};
	const size_t messages = l->errors.diags->all.len, settings = l->stray_settings.len;
	struct scalar names[MAX_LEVELS + 1] = {{0}};

	record_read(l, &replica_record, &replica, seen);
	if (!seen[REPLICA_AT].line && report_labeled_replica(l, settings)) {
		offer_to_remove_keys(l, messages);
	} else if (!seen[REPLICA_AT].line && take_level_names(l, settings, names)) {
		offer_to_remove_keys(l, messages);
		add_replica_by_levels(l, names);
	} else if (!seen[REPLICA_AT].line && !is_at(l, EVENT_STOP)) {
		if (l->stray_settings.len > settings || !has_single_fix(l, messages))
			report_missing_at(l, pos, messages);
		l->stray_settings.len = settings;
	}
	const uint8_t role = read_role(l, role_of_member(replica.role, replica.by_settings.role));

	if (!replica.lag.text && role != ROLE_BACKUP && role != ROLE_ARBITER)
		replica.lag = replica.by_settings.delay;
	place_stray_settings(l, settings);
	place_member_values(l);
	note_replica_times(
		l, &(struct replica_times){l->roles.len, role, replica.every, replica.lag, pos});
	set_missing_roles(l, role, pos);
}

static void report_replicas(struct loader *l, const char *name, size_t len, struct src_pos pos)
{
	const char *clean = load_shown_name(&l->errors, name, len);

	if (!l->places.len) {
		struct diag *d = error_at(l, EMPTY_SHARD, pos, MSG_SHARD_WITHOUT_REPLICAS, clean);
		if (l->key_without_value.line)
			add_hint(l, d, "add a list of replicas; if it is a service, indent it less");
	} else if (l->places.len > MAX_REPLICAS) {
		error_at(l, TOO_MANY_REPLICAS, pos, MSG_TOO_MANY_REPLICAS, clean, MAX_REPLICAS);
	} else {
		error_at(l, NO_VOTER, pos, MSG_SHARD_WITHOUT_VOTER, clean);
	}
}

/*
 * Checks the replicas in l->places and l->roles, unless errors about them were reported. A shard
 * without valid ones gets one on the root, so that other parts of the file can refer to it.
 */
static void check_replicas(struct loader *l, const char *name, size_t len, struct src_pos pos,
                           bool reported)
{
	bool valid = l->places.len && l->places.len <= MAX_REPLICAS;

	l->lacks_replicas |= reported || !valid;
	if (!reported && !is_at(l, EVENT_STOP)) {
		l->leaderless |= !has_voter(l->roles.at, l->roles.len, true);
		if (!valid || !has_voter(l->roles.at, l->roles.len, false))
			report_replicas(l, name, len, pos);
	}
	if (valid)
		return;
	vec_clear(&l->places);
	vec_clear(&l->roles);
	vec_push(&l->places, ROOT);
	vec_push(&l->roles, ROLE_VOTER);
}

/* Reads a list of replicas into l->places and l->roles. */
static void read_replica_list(struct loader *l, const char *name, size_t len, struct src_pos pos)
{
	size_t before = l->errors.count;

	end_stated_delays(l);
	vec_clear(&l->places);
	vec_clear(&l->roles);
	if (is_empty_value(l)) {
		l->key_without_value = pos;
		events_next(l->events);
	} else if (list_begin(l, "a list of replicas", SHAPE_OF_REPLICAS)) {
		while (list_more(l)) {
			struct src_pos own = current_event(l)->pos;
			if (is_at(l, EVENT_MAPPING)) {
				read_replica_mapping(l);
			} else if (is_at(l, EVENT_SCALAR)) {
				take_domains(l, &l->places);
				set_missing_roles(l, ROLE_UNSET, own);
			} else {
				report_wrong_type(l, replica_record.expected, SHAPE_MAPPING);
			}
		}
		order_by_role(l, l->roles.at, l->places.at, l->roles.len);
	}
	check_replicas(l, name, len, pos, l->errors.count != before);
}

/* Adds a shard with the replicas that were read last. `same`: one with this name, or NULL. */
static void add_shard(struct loader *l, const struct shard *same, const char *name, size_t len,
                      struct src_pos pos)
{
	if (!check_name(l, "group", name, len, pos))
		return;
	if (same)
		report_duplicate(l, DUPLICATE_NAME, name, len,
		                 (struct src_pos){pos.line, pos.col, 1, pos.file},
		                 (struct src_pos){same->line, same->col, 1, pos.file});
	builder_add_shard(&l->builder, str_add(l->builder.model->strings, name, len), pos,
	                  l->places.at, l->roles.at, l->places.len);
}

/* ---- imported shards ---- */

/* Reads the replicas of the shard that is added next. */
static void import_replicas(struct loader *l, struct imported_export *imported,
                            const struct found_shard *shard, struct src_pos pos)
{
	const struct found_replica *copies = import_inventory(imported)->replicas.at + shard->first;

	vec_clear(&l->places);
	vec_clear(&l->roles);
	vec_clear(&l->unordered_members);
	l->table_of_members = import_file_name(l, imported, shard);
	bool found = import_domains_of(l, imported, shard, &l->places);
	vec_reserve(&l->roles, l->places.len);
	for (uint32_t i = 0; i < l->places.len; i++) {
		if (import_leaves_out(imported, copies[i].machine))
			continue;
		uint32_t at = (uint32_t)l->roles.len++;
		enum stop_effect effect = inventory_stop_effect(import_inventory(imported), &copies[i]);

		l->places.at[at] = l->places.at[i];
		l->roles.at[at] = copies[i].usual ? ROLE_UNSET : copies[i].role;
		record_upper_level(l, l->places.at[at], copies[i].role, pos);
		if (copies[i].is_unordered)
			vec_push(&l->unordered_members, l->places.at[at]);
		if (effect != KEEPS_RUNNING)
			vec_push(&l->found_effects,
			         (struct found_effect){(uint32_t)l->builder.shards.len, at, effect});
	}
	l->places.len = l->roles.len;
	check_replicas(l, shard->name, strlen(shard->name), pos, !found);
}

/*
 * Imports the shards of a `from`. Findings about them have the position of the `from` key, where an
 * ignore comment can suppress them.
 */
static void import_shards(struct loader *l, struct shard_names *names, struct src_pos pos)
{
	struct imported_export *imported = import_exports(l, false, pos);
	const struct found_shard *shard = NULL;

	if (!imported)
		return;
	/* the shards of one service have different names */
	bool distinct = import_is_one_service(imported) && l->builder.shards.len == names->first;
	uint32_t first = (uint32_t)l->builder.shards.len;
	builder_reserve_shards(&l->builder, import_inventory(imported)->shards.len);
	while ((shard = import_next_shard(imported, shard))) {
		size_t len = strlen(shard->name);
		const struct shard *same = distinct ? NULL : shard_names_find(l, names, shard->name, len);
		import_replicas(l, imported, shard, pos);
		add_shard(l, same, shard->name, len, pos);
	}
	builder_mark_unlisted(&l->builder, first, SHARDS_IMPORTED);
	names->use_table = true;
	import_service_unknowns(l, imported);
	import_release(imported);
}

/* ---- the keys 'groups' and 'shards' ---- */

/*
 * Adds the shards with the name in l->key, which can be a range. They get the replicas that were
 * read last.
 */
static void add_listed_shards(struct loader *l, struct shard_names *names, struct src_pos pos,
                              bool merging)
{
	struct range range = {.count = 1};
	const struct strbuf *name = &l->key;

	if (memchr(sb_text(&l->key), '(', l->key.len)) {
		name = &l->name;
		if (!parse_range_name(l, &range, sb_text(&l->key), l->key.len, pos) ||
		    !count_expansion(l, range.count - 1,
		                     (struct expanded_size){l->places.len + 1, l->key.len}, pos))
			return;
	}
	for (uint64_t i = 0; i < range.count; i++) {
		if (name == &l->name)
			range_name(&range, i, &l->name);
		const struct shard *same = shard_names_find(l, names, sb_text(name), name->len);
		if (!same || !merging)
			add_shard(l, same, sb_text(name), name->len, pos);
	}
}

static void read_listed_replicas(struct loader *l, void *target, const struct field *field)
{
	(void)field;
	read_replica_list(l, sb_text(&l->key), l->key.len, *(const struct src_pos *)target);
}

RECORD(shard, "a list of replicas", NULL, {"replicas", read_listed_replicas, 0});

/* Returns whether the current value is a mapping with the key `replicas`, and stays at it. */
static bool is_at_shard_record(struct loader *l)
{
	bool has_replicas = false;

	if (!is_at(l, EVENT_MAPPING))
		return false;
	const struct tape_range value = events_store(l->events);

	if (is_at(l, EVENT_STOP))
		return false;
	events_replay(l->events, value);
	for (events_next(l->events); !is_at(l, EVENT_MAPPING_END) && !is_at(l, EVENT_STOP);) {
		has_replicas |= is_at(l, EVENT_SCALAR) && !strcmp(current_event(l)->text, "replicas");
		events_skip(l->events);
		events_skip(l->events);
	}
	events_next(l->events);
	events_replay(l->events, value);
	return has_replicas;
}

/* Reads the replicas of the shard in l->key: a list, or a mapping that has it in `replicas`. */
static void read_replicas_of_shard(struct loader *l, struct src_pos pos)
{
	if (is_at_shard_record(l))
		record_read(l, &shard_record, &pos, NULL);
	else
		read_replica_list(l, sb_text(&l->key), l->key.len, pos);
}

/* Reads the value of `generate`. */
static void read_generate_key(struct loader *l, const char *service, struct shard_names *names,
                              struct src_pos pos, bool merging, struct generate_rule **ret_rule)
{
	uint32_t before = (uint32_t)l->builder.shards.len;

	if (names->rule.line) {
		if (!merging)
			report_duplicate(l, DUPLICATE_KEY, "generate", strlen("generate"), pos, names->rule);
		events_skip(l->events);
		return;
	}
	names->rule = pos;
	names->anywhere = read_generate(l, service, pos, ret_rule);
	builder_mark_unlisted(&l->builder, before, SHARDS_GENERATED);
	/* generated names differ from each other */
	index_names(l, names, before);
	names->indexed = (uint32_t)l->builder.shards.len;
	names->ngenerated = names->indexed - before;
}

struct src_pos read_shards(struct loader *l, const char *service, struct generate_rule **ret_rule)
{
	uint32_t first = (uint32_t)l->builder.shards.len;
	struct shard_names names = {.first = first, .indexed = first};
	struct mapping map;

	if (!mapping_begin(l, &map, MSG_A_SHARD_MAPPING, SHAPE_MAPPING))
		return names.rule;
	while (mapping_next(l, &map)) {
		struct src_pos pos = current_event(l)->pos;

		sb_clear(&l->key);
		sb_addn(&l->key, current_event(l)->text, current_event(l)->len);
		events_next(l->events);
		if (is_at(l, EVENT_MAPPING) && !strcmp(sb_text(&l->key), "generate")) {
			read_generate_key(l, service, &names, pos, map.merging, ret_rule);
		} else if (!is_at(l, EVENT_LIST) && !strcmp(sb_text(&l->key), "from")) {
			import_shards(l, &names, pos);
		} else {
			read_replicas_of_shard(l, pos);
			add_listed_shards(l, &names, pos, map.merging);
		}
	}
	if (names.rule.line && l->builder.shards.len - first > names.ngenerated) {
		struct diag *d = error_at(l, CLASHING_KEYS, names.rule, MSG_GENERATE_WITH_SHARDS);
		add_hint(l, d, "split them into two services");
	}
	table_release(&names.by_hash);
	return names.anywhere ? names.rule : (struct src_pos){0};
}

/* ---- the key 'replicas' ---- */

/* Imports the only shard of a service. `target` points to its name. */
static void import_single_shard(struct loader *l, void *target, const struct field *field)
{
	struct src_pos pos = current_event(l)->pos;
	struct imported_export *imported = import_members(l, *(const char **)target, pos);
	const struct found_shard *shard = imported ? import_next_shard(imported, NULL) : NULL;

	(void)field;
	if (shard && import_next_shard(imported, shard)) {
		struct diag *d = error_at(l, TOO_MANY_REPLICAS, pos, MSG_SEVERAL_EXPORTED_SHARDS);
		add_hint(l, d,
		         "use 'shards: {from: ...}' to import all, or select one with 'only' or 'service'");
	} else if (shard) {
		import_replicas(l, imported, shard, pos);
		import_service_unknowns(l, imported);
	}
	import_release(imported);
}

RECORD(only_group, "a list of replicas, or 'from' and an export", NULL,
	{"from", import_single_shard, 0});

/* A mapping such as {count: 3, zones: [a, b]} is one mistake, which its first key reports. */
static void read_mapping_of_replicas(struct loader *l, const char *service)
{
	struct diag_list *diags = l->errors.diags;
	const size_t first = diags->all.len;
	struct src_pos from = {0};

	record_read(l, &only_group_record, &service, &from);
	if (from.line || diags->all.len <= first || is_at(l, EVENT_STOP) || has_single_fix(l, first))
		return;
	remove_unknown_keys(l, first + 1);
	add_hint(l, diags->all.at[first], LIST_REPLICAS);
	mark_wrong_shape(l, diags->all.at[first]->pos, PART_REPLICA);
}

void read_replicas(struct loader *l, const char *shard, struct src_pos pos)
{
	uint32_t first = (uint32_t)l->builder.shards.len;
	bool imported = is_at(l, EVENT_MAPPING);

	if (imported) {
		size_t before = l->errors.count;

		vec_clear(&l->places);
		vec_clear(&l->roles);
		read_mapping_of_replicas(l, shard);
		check_replicas(l, shard, strlen(shard), pos, l->errors.count != before);
	} else {
		read_replica_list(l, shard, strlen(shard), pos);
	}
	str_id name = str_add(l->builder.model->strings, shard, strlen(shard));
	if (!is_at(l, EVENT_STOP))
		builder_add_shard(&l->builder, name, pos, l->places.at, l->roles.at, l->places.len);
	if (imported)
		builder_mark_unlisted(&l->builder, first, SHARDS_IMPORTED);
}
