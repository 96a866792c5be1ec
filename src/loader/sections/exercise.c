/* exercise - reads the section `exercise`, after the services that it refers to */
#include <string.h>

#include "base/messages.h"
#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/sections/sections_p.h"
#include "loader/values_p.h"
#include "model/exercise.h"
#include "model/level_names.h"
#include "model/names.h"

typedef VEC(struct exercise_service) exercise_services;

static bool lists_replicas(const char *key)
{
	return !strcmp(key, "replicas") || !strcmp(key, "shards") || !strcmp(key, "groups");
}

/* Returns whether the current value is a mapping or a list, even if it is in quotes. */
static bool is_compound(const struct loader *l)
{
	if (is_at(l, EVENT_SCALAR))
		return *current_event(l)->text == '{' || *current_event(l)->text == '[';
	return is_at(l, EVENT_MAPPING) || is_at(l, EVENT_LIST);
}

static void report_compound_choice(struct loader *l, const char *key)
{
	struct diag *d = error_at(l, WRONG_TYPE, current_event(l)->pos, MSG_CHOOSE_COMPOUND,
	                          shown(l, key));

	if (!strcmp(key, "quorum"))
		add_hint(l, d, "use separate keys, here and in the service: {write: [1, 2], read: [1, 2]}");
	else
		add_hint(l, d, "offer words or numbers, such as the names of your own 'systems'");
}

/* Appends the values that are offered for a key. Returns false if one is a mapping or a list. */
static bool take_choices(struct loader *l, const char *key, setting_list *ret)
{
	bool are_single = true;

	ITEMS_EACH(l) {
		if (!is_compound(l)) {
			take_texts(l, ret, "an allowed value");
			continue;
		}
		if (are_single && !lists_replicas(key))
			report_compound_choice(l, key);
		are_single = false;
		events_skip(l->events);
	}
	return are_single;
}

static struct allowed_words keep_words(struct loader *l, const setting_list *words)
{
	struct arena *arena = &l->model->arena;
	struct allowed_words allowed = {.all = arena_alloc(arena, (words->len + 1) * sizeof(char *))};

	VEC_EACH(word, words)
		allowed.all[allowed.n++] = arena_strdup(arena, word->text);
	return allowed;
}

/* ---- a service ---- */

static void read_settings(struct loader *l, void *target, const struct field *field)
{
	struct exercise_service *service = target;
	VEC(struct allowed_setting) settings = {0};

	(void)field;
	ENTRIES_EACH(e, l, "a mapping from keys of the service to their allowed values") {
		struct allowed_setting setting = {.key = arena_strdup(&l->model->arena, e.now.name)};
		CLEANUP(vec_release) setting_list values = {0};
		const bool are_single = take_choices(l, setting.key, &values);

		setting.values = keep_words(l, &values);
		if (lists_replicas(setting.key))
			error_at(l, UNKNOWN_KEY, e.now.pos, MSG_CHOOSE_REPLICAS, setting.key);
		else if (are_single && !setting.values.n)
			error_at(l, MISSING_KEY, e.now.pos, MSG_CHOOSE_WITHOUT_VALUES, shown(l, setting.key));
		vec_push(&settings, setting);
	}
	service->settings = ARENA_MOVE(&l->model->arena, &settings, &service->nsettings);
}

static void read_allowed_roles(struct loader *l, void *target, const struct field *field)
{
	CLEANUP(vec_release) setting_list roles = {0};

	(void)field;
	take_texts(l, &roles, "a role");
	((struct exercise_service *)target)->roles = keep_words(l, &roles);
}

static void read_write_latency(struct loader *l, void *target, const struct field *field)
{
	struct time_requirement *requirement = FIELD_TARGET(target, field);
	struct scalar s = take_text(l, "a duration");

	requirement->pos = s.pos;
	requirement->set = parse_duration(l, s, &requirement->limit);
}

/* ---- runs_after ---- */

enum { MAX_RUNS_AFTER = 100, MAX_CASES = 1000, MAX_WILDCARDS = 3 };

/* The words "any site" in a text of actions. */
struct wildcard {
	const char *start, *end;
	unsigned level;
};

/* An entry of `runs_after`, and the cases that it stands for. */
struct run_draft {
	struct scalar entry;
	VEC(struct wildcard) wildcards;
	domain_id chosen[MAX_WILDCARDS]; /* for each wildcard, in the next case */
	VEC(struct scenario) cases;
};

/* A text that is valid as it stands has none: a domain can have the name "any". */
static void find_wildcards(struct loader *l, struct run_draft *run)
{
	static const char any[] = " any ";
	CLEANUP(vec_release) step_list unused = {0};
	const char *why;

	if (actions_parse_text(l->model, run->entry.text, &l->arena, &unused, &why))
		return;
	for (const char *at = strstr(run->entry.text, any); at; at = strstr(at + 1, any)) {
		const char *name = at + strlen(any);
		size_t len = strcspn(name, " ");
		unsigned level = level_named(l->model, name, len);

		if (!level)
			continue;
		vec_push(&run->wildcards, (struct wildcard){at + 1, name + len, level});
		at = name + len - 1;
	}
}

static const char *text_of_case(struct model *m, const struct run_draft *run)
{
	struct strbuf text = {0};
	const char *rest = run->entry.text;

	for (size_t i = 0; i < run->wildcards.len; i++) {
		CLEANUP(sb_release) struct strbuf name = {0};
		const struct wildcard *w = &run->wildcards.at[i];

		sb_add_short(&name, m, run->chosen[i]);
		sb_addn(&text, rest, (size_t)(w->start - rest));
		sb_add_word(&text, sb_text(&name));
		rest = w->end;
	}
	sb_add(&text, rest);
	return sb_to_arena(&text, &m->arena);
}

/* Returns false after an error. */
static bool add_case(struct loader *l, struct run_draft *run)
{
	struct arena *arena = &l->model->arena;
	struct scenario scenario = {.name = text_of_case(l->model, run), .pos = run->entry.pos};
	step_list steps = {0};
	const char *why = MSG_EMPTY_STEP;

	if (run->cases.len == MAX_CASES) {
		error_at(l, BAD_SCENARIO, scenario.pos, MSG_TOO_MANY_CASES, MAX_CASES);
		return false;
	}
	bool is_valid = actions_parse_text(l->model, scenario.name, arena, &steps, &why) && steps.len;

	scenario.steps = ARENA_MOVE(arena, &steps, &scenario.nsteps);
	if (!is_valid) {
		error_at(l, BAD_SCENARIO, scenario.pos, "%s", why);
		return false;
	}
	vec_push(&run->cases, scenario);
	return true;
}

static bool is_among(const domain_id *all, size_t n, domain_id d)
{
	ARRAY_EACH(other, all, n)
		if (*other == d)
			return true;
	return false;
}

/* Tries all different domains for the wildcards from `next` on. Returns false after an error. */
static bool add_cases(struct loader *l, struct run_draft *run, size_t next)
{
	const struct model *m = l->model;

	if (next == run->wildcards.len)
		return add_case(l, run);
	for (domain_id d = 0; d < m->ndomains; d++) {
		if (m->domains[d].level != run->wildcards.at[next].level || is_among(run->chosen, next, d))
			continue;
		run->chosen[next] = d;
		if (!add_cases(l, run, next + 1))
			return false;
	}
	return true;
}

static struct required_run read_required_run(struct loader *l, struct scalar entry)
{
	struct arena *arena = &l->model->arena;
	struct run_draft run = {.entry = entry};
	struct required_run required = {.text = arena_strdup(arena, entry.text)};

	find_wildcards(l, &run);
	if (run.wildcards.len > MAX_WILDCARDS)
		error_at(l, BAD_SCENARIO, entry.pos, MSG_TOO_MANY_ANY, MAX_WILDCARDS);
	else if (add_cases(l, &run, 0) && !run.cases.len)
		error_at(l, BAD_SCENARIO, entry.pos, MSG_ANY_LACKS_DOMAINS);
	required.cases = ARENA_MOVE(arena, &run.cases, &required.ncases);
	vec_free(&run.wildcards);
	return required;
}

static void read_runs_after(struct loader *l, void *target, const struct field *field)
{
	struct exercise_service *service = target;
	CLEANUP(vec_release) setting_list texts = {0};
	VEC(struct required_run) all = {0};

	(void)field;
	take_texts(l, &texts, "actions such as 'isolate east'");
	if (texts.len > MAX_RUNS_AFTER) {
		error_at(l, BAD_SCENARIO, texts.at[MAX_RUNS_AFTER].pos, MSG_TOO_MANY_RUNS_AFTER,
		         MAX_RUNS_AFTER);
		return;
	}
	VEC_EACH(text, &texts)
		vec_push(&all, read_required_run(l, *text));
	service->runs_after = ARENA_MOVE(&l->model->arena, &all, &service->nruns_after);
}

RECORD(assigned, "a mapping of choose, roles, max_write_latency or runs_after", NULL,
       {"choose", read_settings, 0}, {"roles", read_allowed_roles, 0},
       {"max_write_latency", read_write_latency, offsetof(struct exercise_service, write_latency)},
       {"runs_after", read_runs_after, 0});

/* ---- the section ---- */

struct exercise_draft {
	struct scalar task, hint, max_machines;
	exercise_services services;
};

static void read_assigned_services(struct loader *l, void *target, const struct field *field)
{
	struct exercise_draft *draft = target;

	(void)field;
	ENTRIES_EACH(e, l, "a mapping of the services that students change") {
		struct exercise_service service = {
			.service = service_named(l->model, e.now.name, e.now.len), .pos = e.now.pos};

		if (service.service == NO_SERVICE)
			error_at(l, UNKNOWN_WORD, e.now.pos, MSG_EXERCISE_LACKS_SERVICE, shown(l, e.now.name));
		record_read(l, &assigned_record, &service, NULL);
		vec_push(&draft->services, service);
	}
}

/* A solution is an answer, so it is read when it is graded. */
static void skip_solution(struct loader *l, void *target, const struct field *field)
{
	(void)target;
	(void)field;
	ENTRIES_EACH(e, l, "a mapping from services to their replicas and settings")
		events_skip(l->events);
}

RECORD(exercise, "a mapping of task, hint, max_machines, services and solution", NULL,
	{"task", read_setting, offsetof(struct exercise_draft, task)},
	{"hint", read_setting, offsetof(struct exercise_draft, hint)},
	{"max_machines", read_setting, offsetof(struct exercise_draft, max_machines)},
	{"services", read_assigned_services, 0},
	{"solution", skip_solution, 0});

void read_exercise(struct loader *l)
{
	struct arena *arena = &l->model->arena;
	struct exercise_draft draft = {0};
	size_t next_file = 0, errors_before = l->errors.count;

	if (!section_next(l, SECTION_EXERCISE, &next_file))
		return;
	struct src_pos pos = current_event(l)->pos;
	struct exercise *exercise = arena_alloc(arena, sizeof(*exercise));

	record_read(l, &exercise_record, &draft, NULL);
	if (l->errors.count == errors_before && (!draft.task.text || !draft.services.len))
		error_at(l, MISSING_KEY, pos, MSG_EXERCISE_INCOMPLETE);
	if (draft.max_machines.text)
		parse_number(l, draft.max_machines, 1, MAX_DOMAINS, &exercise->max_machines);
	exercise->task = arena_strdup(arena, draft.task.text ? draft.task.text : "");
	exercise->hint = arena_strdup_or_null(arena, draft.hint.text);
	exercise->services = ARENA_MOVE(arena, &draft.services, &exercise->nservices);
	l->model->exercise = exercise;
}
