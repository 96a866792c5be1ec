/* requirements - reads the requirements `spread` and `survive` of a service */

#include <string.h>

#include "base/messages.h"
#include "loader/hints_p.h"
#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/references_p.h"
#include "loader/sections/service_keys_p.h"
#include "loader/values_p.h"
#include "model/level_names.h"
#include "model/names.h"

#define BLANKS " \t\r\n"
#define MAX_COUNT 1000000

void warn_of_empty_key(struct loader *l, const char *key, struct src_pos pos, const char *example)
{
	struct diag *d = diag_add(l->errors.diags, "FL438", SEVERITY_WARNING, pos, MSG_EMPTY_REQUIREMENT,
	                          key);

	add_hint(l, d, "write '%s: %s'", key, example);
	d->alternative = arena_printf(&l->errors.diags->arena, "if you mean none, write '%s: []'", key);
}

/* ---- spread ---- */

/* Parses "3", "even" or "at least 3". */
static bool parse_spread(struct loader *l, struct scalar s, struct spread_requirement *requirement)
{
	static const char at_least[] = "at least ";
	size_t prefix = sizeof(at_least) - 1;

	if (!strcmp(s.text, "even")) {
		requirement->kind = SPREAD_EVEN;
		return true;
	}
	if (!strncmp(s.text, at_least, prefix)) {
		requirement->kind = SPREAD_AT_LEAST;
		s.text += prefix + strspn(s.text + prefix, BLANKS);
	}
	if (*s.text >= '0' && *s.text <= '9')
		return parse_number(l, s, 1, MAX_COUNT, &requirement->count);
	struct diag *d = error_at(l, BAD_SPREAD, s.pos, MSG_BAD_SPREAD, shown(l, s.text));
	add_hint(l, d, "a whole number, 'even' or 'at least N'");
	return false;
}

typedef VEC(struct spread_requirement) spread_list;

static void read_spread_mapping(struct loader *l, spread_list *requirements)
{
	ENTRIES_EACH(e, l, "a mapping from levels to numbers, or a list of levels") {
		struct spread_requirement requirement = {
			.level = find_level(l, e.now.name, e.now.len, e.now.pos)};
		struct scalar s = take_text(l, "a whole number, 'even' or 'at least N'");
		requirement.pos = s.pos;
		if (s.text && parse_spread(l, s, &requirement) && requirement.level)
			vec_push(requirements, requirement);
	}
}

void read_spread(struct loader *l, void *target, const struct field *field)
{
	struct service *s = FIELD_TARGET(target, field);
	spread_list requirements = {0};

	if (is_at(l, EVENT_MAPPING) || is_empty_value(l)) {
		read_spread_mapping(l, &requirements);
	} else {
		ITEMS_EACH(l) {
			struct scalar name = take_text(l, "the name of a level");
			uint8_t level = name.text ? find_level(l, name.text, strlen(name.text), name.pos) : 0;

			if (level) /* a level without a number allows one replica per domain */
				vec_push(&requirements,
				         (struct spread_requirement){level, SPREAD_AT_MOST, 1, name.pos});
		}
	}
	s->spread = ARENA_MOVE(&l->builder.model->arena, &requirements, &s->nspread);
}

/* ---- survive: "2 rack + node then az" ---- */

/*
 * Iterates over the words of a failure. '+' is a word even without spaces around it, except in the
 * name of a level.
 */
struct words {
	const struct model *m;
	const char *rest;
	const char *word;
	size_t len; /* 0 at the end */
};

static void next_word(struct words *w)
{
	w->rest += strspn(w->rest, BLANKS);
	w->word = w->rest;
	w->len = strcspn(w->rest, BLANKS);
	if (!level_named(w->m, w->word, w->len))
		w->len = *w->rest == '+' ? 1 : strcspn(w->rest, BLANKS "+");
	w->rest += w->len;
}

static bool is_word(const struct words *w, const char *word)
{
	return w->len == strlen(word) && !memcmp(w->word, word, w->len);
}

struct failure {
	struct loader *l;
	struct scalar text;
	struct words words;
	VEC(struct survive_term) terms; /* terms of the current step */
	VEC(struct survive_step) steps;
	bool repairs;
};

static bool report_failure(struct failure *f, const char *why)
{
	const char *text = shown(f->l, f->text.text);
	struct diag *d = error_at(f->l, BAD_SURVIVE, f->text.pos, "in '%s': %s", text, why);

	add_hint(f->l, d, "write a failure as 'az', '2 rack', 'az + node', 'node then az' or "
	         "'node then repair then node'");
	return false;
}

/* Returns whether the word is a level. "2" is the number in "2 rack", and "then" can be a level. */
static bool is_level_word(const struct words *w)
{
	struct words next = *w;

	if (!w->len || !level_named(w->m, w->word, w->len))
		return false;
	next_word(&next);
	return strspn(w->word, "0123456789") < w->len || !next.len || is_word(&next, "+") ||
	       is_word(&next, "then");
}

static bool report_any(struct failure *f)
{
	const struct words *w = &f->words;
	const char *rest = w->rest + strspn(w->rest, BLANKS);
	struct diag *d = error_at(f->l, UNKNOWN_LEVEL, f->text.pos, MSG_UNKNOWN_LEVEL, "any");
	const char *shorter =
		arena_printf(&f->l->arena, "%.*s%s", (int)(w->word - f->text.text), f->text.text, rest);

	add_note(f->l, d, "a level already stands for any of its domains");
	if (*rest)
		add_hint(f->l, d, "write '%s'", shown(f->l, shorter));
	return false;
}

static bool is_word_for_partition(const struct words *w)
{
	static const char *const words[] = {
		"partition",   "partitions", "network-partition", "netsplit",  "split",   "split-brain",
		"split_brain", "cut",        "isolate",           "isolation", "network", "link",
		"wan",
	};

	ARRAY_EACH(word, words, COUNT_OF(words))
		if (is_word(w, *word))
			return !is_level_word(w);
	return false;
}

/* One shared domain for several sites would also cut all of them off from a tiebreaker. */
static bool report_partition(struct failure *f)
{
	const struct model *m = f->words.m;
	const char *word = arena_strndup(&f->l->arena, f->words.word, f->words.len);
	struct diag *d = error_at(f->l, UNKNOWN_LEVEL, f->text.pos, MSG_UNKNOWN_LEVEL, word);
	domain_id site = ROOT + 1;

	while (f->l->sealed && site < m->ndomains && m->domains[site].end == m->ndomains)
		site++;
	const bool has_site = f->l->sealed && site < m->ndomains;

	add_note(f->l, d, "a partition is the failure of a shared domain with 'effect: apart'");
	add_hint(f->l, d,
	         "write 'survive: [shared]', and give each site its own uplink: "
	         "'shared: {uplink-1: {effect: apart, members: [%s]}}'",
	         has_site ? shown(f->l, place_name(m, site)) : "SITE");
	return false;
}

/* Returns the length of a word without the "s" of a level's plural, as in "2 nodes". */
static size_t length_in_singular(const struct words *w)
{
	const bool is_plural = !level_named(w->m, w->word, w->len) && w->word[w->len - 1] == 's' &&
	                       level_named(w->m, w->word, w->len - 1);

	return w->len - is_plural;
}

static bool parse_term(struct failure *f)
{
	struct survive_term term = {.count = 1};
	struct words *w = &f->words;

	if (is_word(w, "any") && !is_level_word(w))
		return report_any(f);
	if (is_word_for_partition(w))
		return report_partition(f);
	if (w->len && !is_level_word(w) && strspn(w->word, "0123456789") >= w->len) {
		struct scalar number = {arena_strndup(&f->l->arena, w->word, w->len), f->text.pos};
		if (!parse_number(f->l, number, 1, MAX_COUNT, &term.count))
			return false;
		next_word(w);
	}
	if (!is_level_word(w) && (!w->len || is_word(w, "+") || is_word(w, "then")))
		return report_failure(f, "a level is missing");
	term.level = find_level(f->l, w->word, term.count > 1 ? length_in_singular(w) : w->len,
	                        f->text.pos);
	next_word(w);
	vec_push(&f->terms, term);
	return term.level != 0;
}

/* Takes the step "repair", unless it is the name of a level. */
static bool take_repair(struct failure *f)
{
	if (!is_word(&f->words, "repair") || level_named(f->l->builder.model, "repair", 6) ||
	    !f->steps.len || f->terms.len)
		return false;
	next_word(&f->words);
	f->repairs = true;
	return true;
}

static bool parse_survive_steps(struct failure *f)
{
	for (next_word(&f->words);; next_word(&f->words)) {
		if (!take_repair(f) && !parse_term(f))
			return false;
		if (is_word(&f->words, "+"))
			continue;
		struct survive_term *terms = ARENA_COPY(&f->l->builder.model->arena, &f->terms);
		vec_push(&f->steps, (struct survive_step){terms, (uint32_t)f->terms.len});
		vec_clear(&f->terms);
		if (!f->words.len)
			return true;
		if (!is_word(&f->words, "then"))
			return report_failure(f, MSG_JOIN_LEVELS);
	}
}

typedef VEC(struct survive_requirement) survive_list;

/*
 * "{writes: [az], reads: [az]}" on one line is a single requirement, because one finding reports
 * both. On separate lines they stay two: each can have an ignore comment.
 */
static bool add_to_same_line(survive_list *requirements, struct scalar s,
                             const bool targets[TARGETS])
{
	VEC_EACH(g, requirements) {
		if (targets[TARGET_DATA] || g->targets[TARGET_DATA] || strcmp(g->text, s.text) != 0 ||
		    g->pos.file != s.pos.file || g->pos.line != s.pos.line)
			continue;
		for (enum target t = 0; t < TARGETS; t++)
			g->targets[t] |= targets[t];
		return true;
	}
	return false;
}

bool parse_failure(struct loader *l, struct scalar text, struct survive_requirement *ret)
{
	struct failure f = {.l = l, .text = text, .words = {l->builder.model, .rest = text.text}};
	struct arena *arena = &l->builder.model->arena;
	const bool is_valid = parse_survive_steps(&f);

	if (is_valid)
		*ret = (struct survive_requirement){.text = arena_strdup(arena, text.text),
		                                    .accepts_loss = true,
		                                    .steps = ARENA_COPY(arena, &f.steps),
		                                    .nsteps = (uint32_t)f.steps.len,
		                                    .repairs = f.repairs,
		                                    .pos = text.pos};
	free_all(f.terms.at, f.steps.at);
	return is_valid;
}

#define EXPECTED_FAILURE "a failure like 'az' or '2 rack + node'"

/* If the current key is a level, reads "az: 2", and adds "2 az" to a list with commas. */
static bool take_level_and_count(struct loader *l, struct strbuf *list)
{
	const char *name = arena_strndup(&l->arena, current_event(l)->text, current_event(l)->len);

	if (!level_named(l->builder.model, name, strlen(name)) && strcmp(name, "shared") != 0)
		return false;
	events_next(l->events);
	const char *count = is_at(l, EVENT_SCALAR) ? current_event(l)->text : "";

	sb_add(list, list->len ? ", " : "");
	if (*count && strcmp(count, "1") != 0 && !count[strspn(count, "0123456789")])
		sb_addf(list, "%s ", count);
	sb_add(list, name);
	events_skip(l->events);
	return true;
}

/* Reports an item such as {host: 2}, and shows it as "2 host". */
static void report_failure_as_mapping(struct loader *l)
{
	const struct src_pos pos = current_event(l)->pos;
	const struct tape_range item = events_store(l->events);
	CLEANUP(sb_release) struct strbuf meant = {0};

	events_replay(l->events, item);
	take_text(l, EXPECTED_FAILURE);
	events_replay(l->events, item);
	for (events_next(l->events); !is_at(l, EVENT_MAPPING_END) && !is_at(l, EVENT_STOP);) {
		if (is_at(l, EVENT_SCALAR) && take_level_and_count(l, &meant))
			continue;
		events_skip(l->events);
		events_skip(l->events);
	}
	events_next(l->events);
	struct diag *d = load_error_at(&l->errors, pos);

	if (d && meant.len)
		add_hint(l, d, "write '%s'", shown(l, sb_text(&meant)));
}

static void add_failure(struct loader *l, survive_list *requirements, const bool targets[TARGETS])
{
	if (is_at(l, EVENT_MAPPING)) {
		report_failure_as_mapping(l);
		return;
	}
	struct scalar s = take_text(l, EXPECTED_FAILURE);
	struct survive_requirement requirement;

	if (!s.text || add_to_same_line(requirements, s, targets) || !parse_failure(l, s, &requirement))
		return;
	memcpy(requirement.targets, targets, sizeof(requirement.targets));
	vec_push(requirements, requirement);
}

struct survive_draft {
	struct service *service;
	survive_list requirements;
	struct scalar min_replicas;
	/* first key that is a level, which is a mistake: only 'spread' has levels as keys */
	struct scalar level;
	struct strbuf levels; /* the correct list for the hint */
};

static void read_target(struct loader *l, void *target, const struct field *field)
{
	struct survive_draft *draft = target;
	bool targets[TARGETS] = {0};

	targets[field->offset] = true;
	ITEMS_EACH(l)
		add_failure(l, &draft->requirements, targets);
}

/* Accepts "az: 2" instead of "2 az", so that report_levels() can show how to write it. */
static bool take_level(struct loader *l, void *target, bool merging)
{
	struct survive_draft *draft = target;
	const struct node_event *ev = current_event(l);
	const struct scalar key = {arena_strndup(&l->arena, ev->text, ev->len), ev->pos};

	(void)merging;
	if (!take_level_and_count(l, &draft->levels))
		return false;
	if (!draft->level.text)
		draft->level = key;
	return true;
}

static void report_levels(struct loader *l, const struct survive_draft *draft)
{
	const char *name = shown(l, draft->level.text);
	struct diag *d =
		error_at(l, UNKNOWN_KEY, draft->level.pos, "'%s' is not a key of 'survive'", name);

	add_hint(l, d, "write 'survive: [%s]'", shown(l, sb_text(&draft->levels)));
}

static void read_target_load(struct loader *l, void *target, const struct field *field)
{
	struct survive_draft *draft = target;

	(void)field;
	read_load_requirements(l, draft->service);
}

RECORD(target, "a list of failures, or a mapping of writes, reads, data and load", take_level,
	{"writes", read_target, TARGET_WRITES},
	{"reads", read_target, TARGET_READS},
	{"data", read_target, TARGET_DATA},
	{"load", read_target_load, 0},
	{"min_replicas", read_setting, offsetof(struct survive_draft, min_replicas)});

/* Takes the word "none", unless it is the name of a level. */
static bool take_none(struct loader *l)
{
	if (!is_at(l, EVENT_SCALAR) || strcmp(current_event(l)->text, "none") != 0 ||
	    level_named(l->builder.model, "none", strlen("none")))
		return false;
	events_next(l->events);
	return true;
}

static void read_failure_list(struct loader *l, struct survive_draft *draft)
{
	static const bool all[TARGETS] = {true, true, true};

	ITEMS_EACH(l) {
		if (take_none(l))
			draft->service->may_stop = true;
		else
			add_failure(l, &draft->requirements, all);
	}
	if (draft->service->may_stop && draft->requirements.len)
		error_at(l, BAD_SURVIVE, draft->requirements.at->pos, MSG_NONE_WITH_FAILURE);
}

void read_survive(struct loader *l, void *target, const struct field *field)
{
	struct service *s = FIELD_TARGET(target, field);
	struct survive_draft draft = {.service = s};
	const struct src_pos pos = current_event(l)->pos;
	const bool is_empty = is_empty_value(l);

	if (is_at(l, EVENT_MAPPING) || is_empty)
		record_read(l, &target_record, &draft, NULL);
	else
		read_failure_list(l, &draft);
	if (draft.level.text)
		report_levels(l, &draft);
	const bool only_exempts = draft.min_replicas.text && !draft.requirements.len &&
	                          !s->nload_requirements && !l->errors.count;
	if (is_empty || only_exempts)
		warn_of_empty_key(l, "survive", pos, "[LEVEL]");
	/* the requirements are only for shards with at least that many replicas */
	uint32_t least = 0;
	if (draft.min_replicas.text)
		parse_number(l, draft.min_replicas, 1, MAX_STATED_REPLICAS, &least);
	VEC_EACH(requirement, &draft.requirements)
		requirement->min_replicas = least;
	s->survive = ARENA_MOVE(&l->builder.model->arena, &draft.requirements, &s->nsurvive);
	sb_release(&draft.levels);
}
