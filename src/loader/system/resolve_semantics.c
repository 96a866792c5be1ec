/* resolve_semantics - converts the fields of a service and its system to its semantics */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "loader/schema_keys.h"
#include "loader/settings.h"
#include "loader/system/system_p.h"
#include "model/level_names.h"

static const struct duration_field {
	enum system_field field;
	duration unset;
	size_t offset;
} duration_fields[] = {
	{SYSTEM_LAG, DURATION_NONE, offsetof(struct semantics, lag)},
	{SYSTEM_EVERY, DURATION_NONE, offsetof(struct semantics, backup_interval)},
	{SYSTEM_RESTORE, DURATION_NONE, offsetof(struct semantics, restore)},
	{SYSTEM_DETECT, 0, offsetof(struct semantics, detect)},
	{SYSTEM_ELECT, 0, offsetof(struct semantics, elect)},
	{SYSTEM_PROMOTE, 0, offsetof(struct semantics, promote)},
	{SYSTEM_OPERATOR, 0, offsetof(struct semantics, operator)},
	{SYSTEM_REROUTE, 0, offsetof(struct semantics, reroute)},
	{SYSTEM_FLUSH, 0, offsetof(struct semantics, flush)},
	{SYSTEM_ELECT_AFTER_CUT, DURATION_NONE, offsetof(struct semantics, elect_after_cut)},
	{SYSTEM_DETECT_SLOW, DURATION_NONE, offsetof(struct semantics, detect_slow)},
	{SYSTEM_DETECT_MEMBER, DURATION_NONE, offsetof(struct semantics, detect_member)},
	{SYSTEM_SWITCHOVER, 0, offsetof(struct semantics, switchover)},
	{SYSTEM_RESUME, 0, offsetof(struct semantics, resume)},
	{SYSTEM_RECREATE, DURATION_NONE, offsetof(struct semantics, recreate)},
};

static void read_number(const struct system_use *u, enum system_field field, uint32_t minimum,
                        uint32_t most, uint32_t *ret)
{
	struct scalar s = evaluate_setting(u, u->layer.fields[field]);

	if (s.text)
		parse_number(u->l, s, minimum, most, ret);
}

/* Returns the index of the field's word, or 0 if the field isn't set. */
static int read_word(const struct system_use *u, enum system_field field, const char *const *words)
{
	struct scalar s = evaluate_setting(u, u->layer.fields[field]);
	char what[40];

	snprintf(what, sizeof(what), "value for '%s'", system_field_names[field]);
	int word = s.text ? parse_word(u->l, UNKNOWN_WORD, what, s, words) : 0;
	return word < 0 ? 0 : word;
}

#define WORDS(...) (const char *const[]){__VA_ARGS__, NULL}

/* `lossy` comes after the words of enum handover. */
static void read_handover(const struct system_use *u)
{
	struct semantics *sem = &u->s->sem;

	if (!u->layer.fields[SYSTEM_HANDOVER].text)
		return;
	int word = HANDOVER_BEFORE + read_word(u, SYSTEM_HANDOVER, handover_words);
	sem->handover_loses = word > HANDOVER_NONE;
	sem->handover = sem->handover_loses ? HANDOVER_BEFORE : (enum handover)word;
}

static void read_words(const struct system_use *u)
{
	const struct scalar *fields = u->layer.fields;
	struct semantics *sem = &u->s->sem;
	int unclean = read_word(u, SYSTEM_UNCLEAN, WORDS("manual", "auto", "failure"));
	int stale = read_word(u, SYSTEM_STALE, WORDS("none", "serve", "synced", "committed"));

	sem->has_leader = read_word(u, SYSTEM_LEADER, WORDS("one", "none")) == 0;
	sem->serves_stale = stale == 1 || stale == 2;
	sem->stale_needs_leader = stale == 2;
	sem->reads_committed = stale == 3;
	sem->failover = (enum failover)read_word(u, SYSTEM_FAILOVER, failover_words);
	sem->fencing = (enum fencing)read_word(u, SYSTEM_FENCING, fencing_words);
	sem->unclean = unclean > 0;
	sem->unclean_after_failure = unclean == 2;
	sem->keeps_gaps = read_word(u, SYSTEM_CATCH_UP, WORDS("all", "new")) == 1;
	sem->electorate = (enum electorate)read_word(u, SYSTEM_ELECTORATE, electorate_words);
	sem->empty = (enum empty)read_word(u, SYSTEM_EMPTY, empty_words);
	sem->restart = (enum restart)read_word(u, SYSTEM_RESTART, restart_words);
	read_handover(u);
	sem->unflushed = (enum unflushed)read_word(u, SYSTEM_UNFLUSHED, WORDS("members", "leader"));
	sem->frozen = (enum frozen)read_word(u, SYSTEM_FROZEN, frozen_words);
	sem->confirm = (enum confirm)read_word(u, SYSTEM_CONFIRM, confirm_words);
	sem->reads_one = read_word(u, SYSTEM_READ_FROM, WORDS("quorum", "one")) == 1;
	sem->data_in = (enum data_in)read_word(u, SYSTEM_DATA_IN, data_in_words);
	sem->discards_side =
		read_word(u, SYSTEM_AFTER_SPLIT, WORDS("merge", "discard")) == 1 || sem->has_leader;
	sem->disk = fields[SYSTEM_DISK].text ? (enum disk_use)read_word(u, SYSTEM_DISK, disk_words) :
	            sem->has_leader ? DISK_LEADER : DISK_QUORUM;
	sem->pauses = read_word(u, SYSTEM_PARTIAL, WORDS("serve", "pause")) == 1;
	sem->coordinator = (enum coordinator)read_word(u, SYSTEM_COORDINATOR, coordinator_words);
	sem->coordinator_detects = read_word(u, SYSTEM_DETECTOR, WORDS("members", "coordinator")) == 1;
	sem->member_changes =
		(enum member_changes)read_word(u, SYSTEM_MEMBER_CHANGES, member_changes_words);
	sem->blames = read_word(u, SYSTEM_BLAME, WORDS("none", "stale")) == 1;
	sem->rejoin = (enum rejoin)read_word(u, SYSTEM_REJOIN, rejoin_words);
	sem->crashes_count = read_word(u, SYSTEM_AFTER_CRASH, WORDS("resumes", "rejoins")) == 1;
	sem->leads_in_order =
		read_word(u, SYSTEM_NEXT_LEADER, WORDS("any", "first")) == 1 && sem->has_leader;
	sem->arbiters_break_ties = read_word(u, SYSTEM_ARBITER_VOTES, WORDS("always", "ties")) == 1 &&
	                           !counts_current_members(sem);
	sem->starts_empty = read_word(u, SYSTEM_START_EMPTY, WORDS("never", "accept")) == 1;
	sem->shard_outage = (enum shard_outage)read_word(u, SYSTEM_SHARD_OUTAGE, shard_outage_words);
	sem->writes_elsewhere = read_word(u, SYSTEM_NEW_WRITES, WORDS("fixed", "elsewhere")) == 1;
	/* set_copies() has used it */
	if (!is_replication_code(evaluate_setting(u, fields[SYSTEM_COPIES_APART]).text))
		read_word(u, SYSTEM_COPIES_APART, WORDS("all", "two", "sets"));
}

/* Under a leader, a member that lacks writes is out of sync, which `catch_up` says. */
static void read_returns_without(const struct system_use *u)
{
	struct semantics *sem = &u->s->sem;

	sem->returns_without =
		(enum returns_without)read_word(u, SYSTEM_RETURNS_WITHOUT, returns_without_words);
	if (sem->returns_without != WITHOUT_WRITES || !sem->has_leader)
		return;
	sem->returns_without = WITHOUT_NOTHING;
	sem->keeps_gaps = true;
}

static bool is_never(struct scalar s)
{
	return s.text && !strcmp(s.text, "never");
}

static const char *read_command(const struct system_use *u, enum system_field field)
{
	struct scalar s = evaluate_setting(u, u->layer.fields[field]);

	return s.text ? arena_strdup(&u->l->builder.model->arena, s.text) : NULL;
}

/*
 * A built-in system, or a copy of it in the file, can name a usual level that this topology doesn't
 * have. A parameter that finds no level has a number.
 */
uint8_t read_level(const struct system_use *u, enum system_field field)
{
	struct scalar s = evaluate_setting(u, u->layer.fields[field]);
	bool own = u->layer.fields[field].pos.line;

	if (!s.text || !strcmp(s.text, "none"))
		return 0;
	bool may_lack = !own || usual_level_name(s.text) != s.text || !strcmp(s.text, "root") ||
	                is_whole_number(s.text);
	unsigned level = may_lack ? level_of_system(u->l->builder.model, s.text)
	                          : find_level(u->l, s.text, strlen(s.text), s.pos);
	if (level != LEVEL_SHARED)
		return (uint8_t)level;
	error_at(u->l, UNKNOWN_LEVEL, s.pos, "'%s' requires a topology level",
	         field == SYSTEM_OUTSIDE ? "outside" : system_field_names[field]);
	return 0;
}

/* ---- repair ---- */

/* Reads whole percents: "90%". */
static void read_percent(const struct system_use *u, enum repair_field field, uint32_t least,
                         uint32_t *ret)
{
	struct scalar s = evaluate_setting(u, u->layer.repair[field]);
	size_t digits = s.text ? strspn(s.text, "0123456789") : 0;
	unsigned long percent = digits && digits < 4 ? strtoul(s.text, NULL, 10) : 1000;

	if (!s.text)
		return;
	if (percent >= least && percent <= 100 && !strcmp(s.text + digits, "%"))
		*ret = (uint32_t)percent;
	else
		error_at(u->l, BAD_NUMBER, s.pos, "'%s' is not a percentage from %u%% to 100%%",
		         shown(u->l, s.text), least);
}

static bool is_second_word(const struct system_use *u, enum repair_field field, const char *what,
                           const char *const *words)
{
	struct scalar s = evaluate_setting(u, u->layer.repair[field]);

	return s.text && parse_word(u->l, UNKNOWN_WORD, what, s, words) == 1;
}

/* Returns the first of these levels that the topology has, or 0. */
static uint8_t first_level(const struct system_use *u, enum repair_field field)
{
	const struct model *model = u->l->builder.model;
	struct scalar s = evaluate_setting(u, u->layer.repair[field]);
	bool own = u->layer.repair[field].pos.line;

	for (const char *word = s.text ? s.text : ""; *word; word += strspn(word, " ")) {
		size_t len = strcspn(word, " ");
		unsigned level = own ? level_named(model, word, len) : level_meant(model, word, len);

		if (level && level != LEVEL_SHARED)
			return (uint8_t)level;
		word += len;
	}
	return 0;
}

/* Returns whether a field is a mapping. Reports words other than "none". */
static bool is_mapping_set(const struct system_use *u, enum system_field field)
{
	struct scalar whole = u->layer.fields[field];

	if (whole.text && whole.text != mapping_is_set && strcmp(whole.text, "none") != 0)
		error_at(u->l, UNKNOWN_WORD, whole.pos, "'%s' is not valid for '%s'",
		         shown(u->l, whole.text), system_field_names[field]);
	return whole.text == mapping_is_set;
}

static void resolve_repair(const struct system_use *u, struct repair *ret)
{
	const struct scalar *fields = u->layer.repair;
	struct scalar after = evaluate_setting(u, fields[REPAIR_AFTER]);
	struct scalar speed = evaluate_setting(u, fields[REPAIR_SPEED]);
	struct scalar full = evaluate_setting(u, fields[REPAIR_FULL]);
	const char *why;

	*ret = (struct repair){.after = 600 * (duration)1000000, .fill = 100, .speed = AMOUNT_NONE};
	ret->is_described = u->layer.fields[SYSTEM_REPAIR].text != NULL;
	if (!is_mapping_set(u, SYSTEM_REPAIR) || is_never(after))
		return;
	ret->happens = true;
	parse_duration(u->l, after, &ret->after);
	ret->except = first_level(u, REPAIR_EXCEPT);
	ret->apart = first_level(u, REPAIR_APART);
	read_percent(u, REPAIR_LEAST, 0, &ret->least);
	read_percent(u, REPAIR_FILL, 1, &ret->fill);
	ret->needs_data =
		is_second_word(u, REPAIR_NEEDS, "value for 'needs'", WORDS("writes", "data"));
	ret->must_spread =
		is_second_word(u, REPAIR_SPREAD, "value for 'spread'", WORDS("should", "must"));
	ret->by_hash =
		is_second_word(u, REPAIR_CHOOSE, "value for 'choose'", WORDS("emptiest", "hash"));
	ret->full = full.text ? arena_strdup(&u->l->builder.model->arena, full.text) : NULL;
	if (speed.text && !rate_parse(speed.text, &ret->speed, &why))
		error_at(u->l, BAD_NUMBER, speed.pos, "'%s': %s", shown(u->l, speed.text), why);
}

void resolve_semantics(const struct system_use *u)
{
	struct system_use same_for_all = *u;
	struct service *s = u->s;

	s->sem = (struct semantics){.system = s->sem.system, .min_fragments = 1, .floor = 1,
	                            .copies = s->sem.copies};
	clear_fields_by_roles(u, &same_for_all.layer);
	VEC_EACH(p, &u->params)
		if (p->is_set)
			chosen_text(u->l, p, u->pos);
	read_words(&same_for_all);
	read_returns_without(&same_for_all);
	ARRAY_EACH(f, duration_fields, COUNT_OF(duration_fields)) {
		duration *d = (duration *)(void *)((char *)&s->sem + f->offset);
		struct scalar text = evaluate_setting(&same_for_all, same_for_all.layer.fields[f->field]);
		*d = f->unset;
		if (f->field == SYSTEM_FLUSH && is_never(text))
			*d = DURATION_NONE;
		else
			parse_duration(u->l, text, d);
	}
	if (s->sem.elect_after_cut == DURATION_NONE)
		s->sem.elect_after_cut = s->sem.elect;
	if (s->sem.detect_member == DURATION_NONE)
		s->sem.detect_member = s->sem.detect;
	if (s->sem.detect_slow == DURATION_NONE)
		s->sem.detect_slow = s->sem.detect_member;
	s->sem.handover_command = read_command(&same_for_all, SYSTEM_HANDOVER_COMMAND);
	s->sem.start_command = read_command(&same_for_all, SYSTEM_START_COMMAND);
	if (s->sem.returns_without != WITHOUT_NOTHING)
		s->sem.return_command = read_command(&same_for_all, SYSTEM_RETURN_COMMAND);
	s->sem.move_command = read_command(&same_for_all, SYSTEM_MOVE_COMMAND);
	if (!s->sem.move_command)
		s->sem.move_command = s->sem.handover_command;
	else if (!strcmp(s->sem.move_command, "none"))
		s->sem.move_command = NULL;
	read_number(&same_for_all, SYSTEM_FLOOR, 1, MAX_REPLICAS, &s->sem.floor);
	read_number(&same_for_all, SYSTEM_MIN_STANDBYS, 0, MAX_REPLICAS, &s->sem.min_standbys);
	s->sem.syncs = 1;
	read_number(&same_for_all, SYSTEM_SYNCS, 1, 100, &s->sem.syncs);
	s->sem.relay = read_level(&same_for_all, SYSTEM_RELAY);
	resolve_repair(&same_for_all, &s->repair);
	is_mapping_set(&same_for_all, SYSTEM_REMOTE); /* the roles are already set */
	resolve_quorum_fields(u, s);
}
