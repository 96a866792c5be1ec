/*
 * scenarios - reads the sections `scenarios` and `lesson`, after everything that they can refer to
 */

#include <string.h>

#include "base/bisect.h"
#include "base/messages.h"
#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/references_p.h"
#include "loader/sections/from_p.h"
#include "loader/sections/sections_p.h"
#include "loader/values_p.h"
#include "model/lesson.h"
#include "model/names.h"
#include "model/scenario.h"

#define MAX_BAD_STEPS 100 /* limit, because each error may search all names for similar ones */
#define MAX_RANGE_ACTIONS 2000000u /* in the steps of a section that have ranges */

static const char a_step[] = "a step like 'kill us-east-1a and drain rack-1'";

struct scenario_reader {
	struct model *m;
	unsigned bad;
	size_t range_actions;
	VEC(struct scenario) scenarios;
	VEC(struct lesson_step) lesson;
};

/* Counts the actions of the steps from `first` on, if their text can have ranges. */
static void count_range_actions(struct scenario_reader *p, const char *text,
                                const step_list *steps, size_t first)
{
	if (!strstr(text, ".."))
		return;
	for (size_t i = first; i < steps->len; i++)
		p->range_actions += steps->at[i].nactions;
}

/* Appends the steps of a text. If it is invalid or empty, reports an error and returns false. */
static bool parse_steps(struct loader *l, struct scenario_reader *p, struct scalar s,
                        enum load_code code, step_list *steps)
{
	size_t before = steps->len;
	const char *why;

	if (!s.text || p->bad >= MAX_BAD_STEPS)
		return false;
	if (p->range_actions > MAX_RANGE_ACTIONS) {
		error_at(l, TOO_MANY_NODES, s.pos, MSG_TOO_MANY_ACTIONS, MAX_RANGE_ACTIONS);
		p->bad = MAX_BAD_STEPS;
		return false;
	}
	if (!actions_parse_text(p->m, s.text, &p->m->arena, steps, &why)) {
		error_at(l, code, s.pos, "%s", why);
	} else if (steps->len == before) {
		error_at(l, code, s.pos, MSG_EMPTY_STEP);
	} else {
		count_range_actions(p, s.text, steps, before);
		return true;
	}
	p->bad++;
	return false;
}

static const char *copy_text(struct model *m, struct scalar s)
{
	return arena_strdup_or_null(&m->arena, s.text);
}

/* ---- scenarios ---- */

struct played_text {
	struct scalar act, say;
};

RECORD(played, "the text of a step, or a mapping of 'do' and 'say'", NULL,
	{"do", read_setting, offsetof(struct played_text, act)},
	{"say", read_setting, offsetof(struct played_text, say)});

typedef VEC(const char *) text_list;

static void read_scenario(struct loader *l, struct scenario_reader *p, const struct entry *entry)
{
	struct arena *arena = &p->m->arena;
	struct scenario scenario = {.name = arena_strndup(arena, entry->name, entry->len),
	                            .pos = entry->pos};
	CLEANUP(vec_release) step_list steps = {0};
	CLEANUP(vec_release) text_list says = {0};

	check_name(l, "scenario", entry->name, entry->len, entry->pos);
	if (is_empty_value(l))
		events_next(l->events);
	else if (list_begin(l, "a list of steps", SHAPE_OF_STEPS))
		while (list_more(l)) {
			/* Read an item, which can be several steps. Its text belongs to the first of them. */
			struct played_text text = {0};
			struct src_pos pos = current_event(l)->pos, seen[MAX_FIELDS] = {{0}};
			size_t before = steps.len;
			if (is_at(l, EVENT_MAPPING)) {
				record_read(l, &played_record, &text, seen);
				if (!seen[0].line && !is_at(l, EVENT_STOP))
					error_at(l, MISSING_KEY, pos, MSG_STEP_WITHOUT_DO);
			} else {
				text.act = take_text(l, a_step);
			}
			parse_steps(l, p, text.act, BAD_SCENARIO, &steps);
			for (size_t i = before; i < steps.len; i++)
				vec_push(&says, i == before ? copy_text(p->m, text.say) : NULL);
		}
	scenario.nsteps = (uint32_t)steps.len;
	scenario.steps = ARENA_COPY(arena, &steps);
	scenario.says = ARENA_COPY(arena, &says);
	vec_push(&p->scenarios, scenario);
}

/* Finds the actions that stop the replicas that served nothing. */
static void find_imported_stops(struct loader *l, stop_list *ret)
{
	const struct model *m = l->model;
	CLEANUP(vec_release) VEC(struct stoppable_replica) all = {0};
	size_t next = 0;

	for (uint32_t s = 0; s < m->nservices && l->found_effects.len; s++)
		for (uint32_t shard = m->services[s].first_shard;
		     shard < m->services[s].first_shard + m->services[s].nshards; shard++)
			for (uint32_t i = 0; i < shard_size(m, shard); i++) {
				const struct found_effect *found = &l->found_effects.at[next];
				bool is = next < l->found_effects.len && found->shard == shard &&
				          found->replica == i;
				vec_push(&all, (struct stoppable_replica){
					s, shard, shard_places(m, shard)[i], is ? found->effect : KEEPS_RUNNING,
				});
				next += is;
			}
	stops_find(all.at, all.len, m->ndomains, ret);
}

static struct step stop_imported_replicas(const stop_list *stops, bool last, struct arena *arena)
{
	struct step step = {arena_alloc(arena, stops->len * sizeof(*step.actions)), 0};

	VEC_EACH(stop, stops) {
		if (stop->is_last != last)
			continue;
		struct action *a = &step.actions[step.nactions++];

		*a = action_on(VERB_STOP, stop->place == EVERY ? NO_PLACE : stop->place, NO_PLACE);
		a->service = stop->service;
		a->shard = stop->shard == EVERY ? NO_SHARD : stop->shard;
	}
	return step;
}

/* Returns the step that kills the domains that were down. */
static struct step kill_found_domains(struct loader *l, struct arena *arena)
{
	domain_list *down = &l->found_down;
	struct step step = {arena_alloc(arena, down->len * sizeof(*step.actions)), 0};

	vec_sort(down, bisect_compare);
	for (size_t i = 0; i < down->len; i++)
		if (!i || down->at[i] != down->at[i - 1])
			step.actions[step.nactions++] = action_on(VERB_KILL, down->at[i], NO_PLACE);
	return step;
}

/* Adds a scenario with the state of the exports, unless the file defines one with this name. */
static void add_as_found(struct loader *l, struct scenario_reader *p)
{
	struct arena *arena = &p->m->arena;
	struct scenario found = {
		AS_FOUND,
		arena_alloc(arena, 3 * sizeof(*found.steps)),
		arena_alloc(arena, 3 * sizeof(*found.says)),
		0,
		{0},
	};
	CLEANUP(vec_release) stop_list stops = {0};

	for (size_t i = 0; i < p->scenarios.len; i++)
		if (!strcmp(p->scenarios.at[i].name, AS_FOUND))
			return;
	find_imported_stops(l, &stops);
	if (stops.len)
		found.steps[found.nsteps++] = stop_imported_replicas(&stops, false, arena);
	if (stops.len && stops.at[stops.len - 1].is_last)
		found.steps[found.nsteps++] = stop_imported_replicas(&stops, true, arena);
	if (l->found_down.len)
		found.steps[found.nsteps++] = kill_found_domains(l, arena);
	for (uint32_t i = 0; i < found.nsteps; i++)
		found.says[i] = i ? NULL : "down at the time of the export";
	if (found.nsteps)
		vec_push(&p->scenarios, found);
}

void read_scenarios(struct loader *l)
{
	struct model *m = l->model;
	struct scenario_reader p = {.m = m};

	SECTION_EACH(e, l, SECTION_SCENARIOS, "a mapping from scenarios to lists of steps")
		read_scenario(l, &p, &e.now);
	if (l->found_down.len || l->found_effects.len)
		add_as_found(l, &p);
	m->scenarios = ARENA_MOVE(&m->arena, &p.scenarios, &m->nscenarios);
}

/* ---- former names ---- */

#define MAX_FORMER_NAMES 1000 /* each unknown word of an action is compared with all */

static bool is_current_name(const struct model *m, const char *name)
{
	place_id unused;

	return service_named(m, name, strlen(name)) != NO_SERVICE ||
	       place_resolve(m, name, strlen(name), &unused, NULL, 0, NULL) != RESOLVE_UNKNOWN;
}

void read_former_names(struct loader *l)
{
	struct model *m = l->model;
	VEC(struct former_name) names = {0};

	SECTION_EACH(e, l, SECTION_FORMER_NAMES, "a mapping from former names to current ones") {
		struct scalar current = take_text(l, "the name of a service or a domain");

		if (!current.text || names.len > MAX_FORMER_NAMES)
			continue;
		if (names.len == MAX_FORMER_NAMES)
			error_at(l, TOO_MANY_NODES, e.now.pos, MSG_TOO_MANY_FORMER_NAMES, MAX_FORMER_NAMES);
		else if (!is_current_name(m, current.text))
			error_at(l, UNKNOWN_DOMAIN, current.pos, MSG_UNKNOWN_NAME, shown(l, current.text));
		vec_push(&names, (struct former_name){.former = arena_strdup(&m->arena, e.now.name),
		                                      .current = copy_text(m, current)});
	}
	m->former_names = ARENA_MOVE(&m->arena, &names, &m->nformer_names);
}

/* ---- the lesson ---- */

struct lesson_text {
	struct scalar by_act[4]; /* by enum lesson_act */
	struct scalar first, write, explain, plan, beats, timeline;
	setting_list questions;
};

static void read_question_texts(struct loader *l, void *target, const struct field *field)
{
	take_texts(l, FIELD_TARGET(target, field), "a question such as 'rto'");
}

RECORD(lesson, "a mapping of say, show, ask or do",
       NULL, [LESSON_SAY] = {"say", read_setting, LESSON_SAY * sizeof(struct scalar)},
       [LESSON_SHOW] = {"show", read_setting, LESSON_SHOW * sizeof(struct scalar)},
       [LESSON_ASK] = {"ask", read_setting, LESSON_ASK * sizeof(struct scalar)},
       [LESSON_DO] = {"do", read_setting, LESSON_DO * sizeof(struct scalar)},
       {"questions", read_question_texts, offsetof(struct lesson_text, questions)},
       {"first", read_setting, offsetof(struct lesson_text, first)},
       {"write", read_setting, offsetof(struct lesson_text, write)},
       {"explain", read_setting, offsetof(struct lesson_text, explain)},
       {"plan", read_setting, offsetof(struct lesson_text, plan)},
       {"beats", read_setting, offsetof(struct lesson_text, beats)},
       {"timeline", read_setting, offsetof(struct lesson_text, timeline)});

/*
 * Determines the type of a step by its key other than `say`. If there are several or none, reports
 * an error and returns false.
 */
static bool find_step_type(struct loader *l, struct src_pos pos, const struct src_pos *seen,
                           enum lesson_act *ret)
{
	int other = 0;

	for (int act = LESSON_SHOW; act <= LESSON_DO; act++) {
		if (seen[act].line && other) {
			struct diag *d = error_at(l, CLASHING_KEYS, seen[act], MSG_LESSON_STEP_MIXED);
			load_error_also(d, seen[other], "the other one");
			add_hint(l, d, "split it into two steps");
			return false;
		}
		other = seen[act].line ? act : other;
	}
	*ret = (enum lesson_act)other;
	if (other || seen[LESSON_SAY].line || is_at(l, EVENT_STOP))
		return true;
	error_at(l, MISSING_KEY, pos, MSG_LESSON_STEP_EMPTY);
	return false;
}

static place_id find_shown(struct loader *l, struct scenario_reader *p, struct scalar s)
{
	size_t len = s.text ? strlen(s.text) : 0;
	place_id found;

	if (!s.text || p->bad >= MAX_BAD_STEPS)
		return NO_PLACE;
	enum resolve_result result = place_resolve(p->m, s.text, len, &found, NULL, 0, NULL);
	if (result == RESOLVE_OK)
		return found;
	report_place(l, p->m, result == RESOLVE_AMBIGUOUS ? AMBIGUOUS_DOMAIN : UNKNOWN_DOMAIN, s.text,
	             len, s.pos);
	p->bad++;
	return NO_PLACE;
}

/* Parses "rto", or "reads in west". Returns false after an error. */
static bool parse_question(struct loader *l, struct scenario_reader *p, struct scalar s,
                           struct slide_question *ret)
{
	static const char *const words[QUESTION_TOPICS] = {
		[TOPIC_RUNS] = "runs", [TOPIC_DATA] = "data", [TOPIC_SPARE] = "spare",
		[TOPIC_SIDES] = "sides", [TOPIC_RPO] = "rpo", [TOPIC_RTO] = "rto",
		[TOPIC_LATENCY] = "latency", [TOPIC_COST] = "cost",
		[TOPIC_WRITES] = "writes in ", [TOPIC_READS] = "reads in ",
		[TOPIC_WRITE_TIME] = "write time in ", [TOPIC_READ_TIME] = "read time in ",
	};

	for (enum question_topic topic = 0; topic < QUESTION_TOPICS; topic++) {
		size_t len = strlen(words[topic]);
		bool has_clients = topic >= TOPIC_WRITES;

		if (strncmp(s.text, words[topic], len + !has_clients) != 0)
			continue;
		*ret = (struct slide_question){.topic = topic, .clients = NO_DOMAIN};
		if (!has_clients)
			return true;
		s.text += len;
		ret->clients = find_shown(l, p, s);
		if (ret->clients != NO_PLACE && ret->clients >= p->m->ndomains)
			error_at(l, NOT_A_TREE_DOMAIN, s.pos, MSG_CLIENTS_OUTSIDE_TOPOLOGY);
		return ret->clients < p->m->ndomains;
	}
	add_hint(l, error_at(l, UNKNOWN_WORD, s.pos, MSG_UNKNOWN_QUESTION, shown(l, s.text)),
	         "use runs, data, spare, sides, rpo, rto, latency, cost, 'writes in DOMAIN', "
	         "'reads in DOMAIN', 'write time in DOMAIN' or 'read time in DOMAIN'");
	return false;
}

static void parse_questions(struct loader *l, struct scenario_reader *p, const setting_list *texts,
                            struct lesson_step *step)
{
	VEC(struct slide_question) questions = {0};

	if (texts->len > MAX_QUESTIONS) {
		error_at(l, BAD_LESSON, texts->at[MAX_QUESTIONS].pos, MSG_TOO_MANY_QUESTIONS,
		         MAX_QUESTIONS);
		return;
	}
	VEC_EACH(text, texts) {
		struct slide_question question;

		if (parse_question(l, p, *text, &question))
			vec_push(&questions, question);
	}
	step->questions = ARENA_MOVE(&p->m->arena, &questions, &step->nquestions);
}

static bool parse_switch(struct loader *l, const char *what, struct scalar s)
{
	static const char *const truths[] = {"false", "true", NULL};

	return s.text && parse_word(l, UNKNOWN_WORD, what, s, truths) == 1;
}

static void add_lesson_step(struct loader *l, struct scenario_reader *p,
                            const struct lesson_text *text, struct lesson_step step)
{
	struct scalar what = text->by_act[step.act];
	step_list steps = {0};

	step.say = copy_text(p->m, text->by_act[LESSON_SAY]);
	step.explain = copy_text(p->m, text->explain);
	step.writes = parse_switch(l, "value of 'write'", text->write);
	step.shows_plan = parse_switch(l, "value of 'plan'", text->plan);
	step.shows_beats = parse_switch(l, "value of 'beats'", text->beats);
	step.shows_timeline = parse_switch(l, "value of 'timeline'", text->timeline);
	if (step.act == LESSON_SHOW)
		step.show = find_shown(l, p, what);
	parse_steps(l, p, text->first, BAD_LESSON, &steps);
	parse_steps(l, p, text->by_act[LESSON_DO], BAD_LESSON, &steps);
	step.nopening = (uint32_t)steps.len;
	parse_steps(l, p, text->by_act[LESSON_ASK], BAD_LESSON, &steps);
	step.steps = ARENA_MOVE(&p->m->arena, &steps, &step.nsteps);
	parse_questions(l, p, &text->questions, &step);
	vec_push(&p->lesson, step);
}

static void read_lesson_step(struct loader *l, struct scenario_reader *p)
{
	struct lesson_text text = {0};
	struct lesson_step step = {.show = NO_PLACE, .pos = current_event(l)->pos};
	struct src_pos seen[MAX_FIELDS] = {{0}};
	size_t before = l->errors.count;

	if (!is_at(l, EVENT_MAPPING) && !is_empty_value(l)) {
		report_wrong_type(l, lesson_record.expected, SHAPE_MAPPING);
		return;
	}
	record_read(l, &lesson_record, &text, seen);
	if (l->errors.count == before && find_step_type(l, step.pos, seen, &step.act))
		add_lesson_step(l, p, &text, step);
	vec_free(&text.questions);
}

void read_lesson(struct loader *l)
{
	struct model *m = l->model;
	struct scenario_reader p = {.m = m};
	size_t next_file = 0;

	if (!section_next(l, SECTION_LESSON, &next_file))
		return;
	if (is_empty_value(l))
		events_next(l->events);
	else if (list_begin(l, "a list of a lesson's steps", SHAPE_OF_STEPS))
		while (list_more(l))
			read_lesson_step(l, &p);
	m->lesson = ARENA_MOVE(&m->arena, &p.lesson, &m->nlesson);
}
