/* command_input - loads the files of a command, and prepares its steps, state and analysis */
#include "input/command_input.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/unknowns/taken_machines.h"
#include "base/did_you_mean.h"
#include "input/exports/imported.h"
#include "input/file_arguments.h"
#include "input/read_files.h"
#include "input/root_files.h"
#include "input/stoppable_pods_p.h"
#include "input/streams/findings_output.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/long_task.h"
#include "loader/builtin_systems.h"
#include "model/names.h"
#include "model/unknowns.h"
#include "output/check/diagnostics.h"
#include "output/export_status.h"
#include "output/format.h"

/* ---- loading files ---- */

int input_report_invalid(const struct output_options *output, const struct source *source,
                         struct diag_list *diags)
{
	struct checked_file file = {.source = source, .diags = diags, .fail_severity = SEVERITY_ERROR};
	bool json = output->format == FORMAT_JSON || output->errors_as_json;
	CLEANUP(root_files_release) struct root_files roots = {0};
	struct findings findings;

	diag_sort(diags);
	root_files_explain(&roots, source, diags);
	findings_begin(&findings, output, json ? FORMAT_JSON : FORMAT_TEXT);
	findings_file(&findings, &file, &file);
	findings_end(&findings);
	return EXIT_FINDINGS;
}

/* An ID that no unknown has is no error: a script keeps its --assume after the unknown is gone. */
void input_assume(struct model *m, const word_list *ids)
{
	VEC_EACH(id, ids) {
		struct did_you_mean similar = did_you_mean_begin(*id);
		CLEANUP(sb_release) struct strbuf hint = {0};

		if (model_assume(m, *id))
			continue;
		ARRAY_EACH(u, m->unknowns, m->nunknowns)
			did_you_mean_offer(&similar, u->id);
		sb_add_suggestion(&hint, &similar);
		print_note("--assume: no unknown has the ID '%s'%s", *id, sb_text(&hint));
	}
}

void input_assume_quietly(struct model *m, const word_list *ids)
{
	VEC_EACH(id, ids)
		model_assume(m, *id);
}

/* An unknown name is no error either: the service may be gone, and nothing more is allowed then. */
static void allow_stops(struct model *m, const word_list *names)
{
	VEC_EACH(name, names) {
		const uint32_t service = service_named(m, *name, strlen(*name));
		struct did_you_mean similar = did_you_mean_begin(*name);
		CLEANUP(sb_release) struct strbuf hint = {0};

		if (service != NO_SERVICE)
			m->services[service].may_stop = true;
		if (let_workload_stop(m, *name) || service != NO_SERVICE)
			continue;
		ARRAY_EACH(u, m->unknowns, m->nunknowns)
			if (unknown_pods(u)->workload)
				did_you_mean_offer(&similar, unknown_pods(u)->workload);
		ARRAY_EACH(sv, m->services, model_count_own_services(m))
			did_you_mean_offer(&similar, str_text(m->strings, sv->name));
		sb_add_suggestion(&hint, &similar);
		print_note("--may-stop: there is no service '%s'%s", *name, sb_text(&hint));
	}
}

/* Prints the warnings of a valid file to standard error. Only `check` shows notes. */
static void print_load_warnings(const struct source *source, const struct input_request *in,
                                struct diag_list *diags)
{
	DIAG_KEEP(d, diags, d->severity != SEVERITY_NOTE);
	diags->notes = 0;
	diag_sort(diags);
	if (diags->all.len)
		diagnostics_text(error_output(), source, diags, color_wanted(in->output.color, stderr));
}

bool command_input_withhold_result(const struct input_request *in)
{
	if (!in->waiting || in->waiting->end - monotonic_now() < 1)
		return false;
	in->waiting->has_withheld = true;
	return true;
}

static int load_input(struct command_input *s, const struct input_request *in)
{
	size_t cap = in->output.format == FORMAT_JSON ? 0 : TEXT_CAP;
	CLEANUP(diag_release) struct diag_list diags = {.cap = cap};
	s->source.usual_load = share_given(&in->input.load);
	enum load_result result = files_load(&s->source, &s->imported, &diags, &s->model);

	if (result == LOAD_OK) {
		input_assume(s->model, &in->input.assumed);
		allow_stops(s->model, &in->input.may_stop);
		assume_stoppable_pods(s->model);
		print_load_warnings(&s->source, in, &diags);
		return EXIT_OK;
	}
	if (result == LOAD_FOREIGN)
		load_report_foreign_file(&s->source, &diags);
	/* exports that can't be read have no text, and can be complete at the next attempt */
	if (!s->source.len && command_input_withhold_result(in))
		print_load_warnings(&s->source, in, &diags);
	else
		input_report_invalid(&in->output, &s->source, &diags);
	/* the state of the cluster is unknown, which is not a "no" */
	return in->live.outputs_directory && s->imported.diags.errors ? EXIT_IO : EXIT_FINDINGS;
}

int command_input_open_embedded(struct command_input *s, const struct input_request *in,
                                const struct embedded *file)
{
	source_from_text(&s->source, file->name, file->text, file->len);
	return load_input(s, in);
}

int command_input_open(struct command_input *s, const struct input_request *in,
                       const struct files *files)
{
	struct read_error unread;

	/* the explorer copies commands that name the demo */
	if (!files->n || (files->n == 1 && !strcmp(*files->paths, embedded_demo.name)))
		return command_input_open_embedded(s, in, &embedded_demo);
	if (files->n == 1 && !strcmp(*files->paths, embedded_shop.name))
		return command_input_open_embedded(s, in, &embedded_shop);
	int status = files_read(in, files, &s->source, &s->imported, &unread);
	if (status == EXIT_IO)
		return report_read_error(unread.path, unread.why);
	if (status == EXIT_USAGE)
		return status;
	files_note_unused_topology(in, &s->source, &s->imported);
	return load_input(s, in);
}

/* ---- scenarios ---- */

static int unknown_scenario(const char *name, const struct model *m)
{
	struct did_you_mean s = did_you_mean_begin(name);

	for (uint32_t i = 0; i < m->nscenarios; i++)
		did_you_mean_offer(&s, m->scenarios[i].name);
	if (s.best)
		return report_unknown_name("the file has no scenario", &s);
	if (!m->nscenarios)
		return report_argument_error("unknown scenario '%s'; the file defines none", name);
	return report_argument_error("the file has no scenario '%s'; its first is '%s'", name,
	                             m->scenarios[0].name);
}

/* ---- what was down at the time of the export ---- */

const struct scenario *as_found_scenario(const struct model *m)
{
	const struct scenario *found = scenario_named(m, AS_FOUND);

	return found && found->nsteps ? found : NULL;
}

static const struct scenario *find_start_scenario(const struct command_input *s,
                                                  const struct input_request *in)
{
	return (s->imported.any || in->traits.starts_as_found) && !in->traits.starts_healthy ?
	           as_found_scenario(s->model) :
	           NULL;
}

void as_found_note_ignored(const struct source *source, const struct imported *imported,
                           const struct model *m, const char *fix)
{
	const struct scenario *found = as_found_scenario(m);
	CLEANUP(sb_release) struct strbuf note = {0}, down = {0};

	if (!found)
		return;
	sb_add(&note, imported->any ? "the state in the exports" : "the scenario '" AS_FOUND "'");
	if (sb_add_failed_domains(&down, m, found))
		sb_addf(&note, " (down: %s)", sb_text(&down));
	if (fix)
		sb_addf(&note, "; to start from there, %s", fix);
	print_note("%s: this ignores %s", source->name, sb_text(&note));
}

static bool begins_with_heal(const step_list *steps)
{
	const struct action *first = steps->len && steps->at->nactions ? steps->at->actions : NULL;

	return first && first->verb == VERB_HEAL && first->place == NO_PLACE;
}

static bool begins_with_scenario(const step_list *steps, const struct scenario *scenario)
{
	size_t same = 0;

	while (same < scenario->nsteps && same < steps->len &&
	       step_equals(&steps->at[same], &scenario->steps[same]))
		same++;
	return same == scenario->nsteps;
}

/* Returns whether steps start from the healthy state without saying so. */
static bool ignores_as_found(const struct model *m, const step_list *steps)
{
	const struct scenario *found = as_found_scenario(m);

	return found && !begins_with_heal(steps) && !begins_with_scenario(steps, found);
}

bool as_found_prepend(step_list *steps, const struct scenario *found)
{
	size_t n = found ? found->nsteps : 0;

	if (!found)
		return false;
	if (begins_with_heal(steps)) {
		/* everything is up before this step */
		if (steps->at->nactions == 1)
			memmove(steps->at, steps->at + 1, --steps->len * sizeof(*steps->at));
		return false;
	}
	if (!begins_with_scenario(steps, found)) {
		vec_append(steps, found->steps, n);
		memmove(steps->at + n, steps->at, (steps->len - n) * sizeof(*steps->at));
		memcpy(steps->at, found->steps, n * sizeof(*steps->at));
	}
	return true;
}

/* ---- steps ---- */

int command_input_plan(struct command_input *s, const struct input_request *in,
                       const char *const *words, size_t nwords)
{
	bool is_text = nwords == 1 && (!*words[0] || strpbrk(words[0], " \t\n"));
	const char *why;
	size_t wrong;

	if (in->input.scenario) {
		const struct scenario *scenario = scenario_named(s->model, in->input.scenario);

		if (!scenario)
			return unknown_scenario(in->input.scenario, s->model);
		vec_append(&s->steps, scenario->steps, scenario->nsteps);
	}
	if (input_plan_option(s->model, "after", in->input.after, &s->arena, &s->steps) != EXIT_OK)
		return EXIT_USAGE;
	if (!nwords || (is_text ? actions_parse_text(s->model, *words, &s->arena, &s->steps, &why) :
	                          actions_parse_words(s->model, words, nwords, &s->arena, &s->steps,
	                                              &why, &wrong)))
		return EXIT_OK;
	return report_argument_error("%s", why);
}

/* ---- start state ---- */

const char *as_found_fix(const struct input_request *in)
{
	if (in->traits.starts_healthy || !in->traits.has_after)
		return NULL;
	return in->input.after ? "begin --after with '" AS_FOUND " then'" : "add --after " AS_FOUND;
}

int input_plan_option(const struct model *m, const char *option, const char *text, struct arena *a,
                      step_list *ret)
{
	const struct scenario *scenario = text ? scenario_named(m, text) : NULL;
	const char *why;

	for (uint32_t i = 0; scenario && i < scenario->nsteps; i++)
		vec_push(ret, scenario->steps[i]);
	if (!text || scenario || actions_parse_text(m, text, a, ret, &why))
		return EXIT_OK;
	return report_argument_error("--%s: %s", option, why);
}

int start_point_create(const struct input_request *in, struct engine *e,
                       const struct scenario *found, struct start_point *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) step_list steps = {0};
	int status = input_plan_option(engine_model(e), "after", in->input.after, &arena, &steps);

	*ret = (struct start_point){0};
	if (status != EXIT_OK)
		return status;
	ret->ignores_as_found = !found && ignores_as_found(engine_model(e), &steps);
	ret->found = as_found_prepend(&steps, found) ? found : NULL;
	ret->state = steps.len || (in->input.after && !found) ? state_new(e) : NULL;
	for (size_t i = 0; i < steps.len; i++)
		state_step(ret->state, &steps.at[i], NULL);
	ret->more = ret->found && steps.len > found->nsteps;
	return EXIT_OK;
}

struct analysis *start_point_analysis(struct engine *e, const struct start_point *start)
{
	return start->state ? analysis_after(start->state) : analysis_new(e);
}

void command_input_release(struct command_input *s)
{
	if (s->now)
		export_status_release(s->now);
	free(s->now);
	analysis_free(s->analysis);
	state_free(s->state);
	engine_free(s->engine);
	vec_free(&s->steps);
	arena_release(&s->arena);
	model_free(s->model);
	imported_release(&s->imported);
	source_release(&s->source);
}

/* ---- running a command ---- */

void command_input_guess_zones(struct command_input *s, const struct step *next, size_t n)
{
	CLEANUP(vec_release) step_list all = {0};
	const size_t taken = state_position(s->state);

	for (size_t i = 0; i < taken; i++)
		vec_push(&all, *state_step_at(s->state, i));
	vec_append(&all, next, n);
	if (s->analysis || s->now || !guess_zones_for_steps(s->model, all.at, all.len))
		return;
	struct engine *engine = engine_new(s->model);
	struct state *state = state_new(engine);

	ARRAY_EACH(step, all.at, taken)
		state_step(state, step, NULL);
	state_free(s->state);
	engine_free(s->engine);
	s->state = state;
	s->engine = engine;
}

/* Plans the steps. They begin with what was down, unless --scenario sets another start. */
static int plan_words(struct command_input *s, const struct input_request *in, size_t nfiles)
{
	const struct scenario *found = in->input.scenario ? NULL : find_start_scenario(s, in);
	int status = command_input_plan(s, in, in->words + nfiles, in->nwords - nfiles);

	s->state = state_new(s->engine);
	if (status == EXIT_OK)
		command_input_guess_zones(s, s->steps.at, s->steps.len);
	if (status == EXIT_OK && as_found_prepend(&s->steps, found))
		s->nas_found_steps = found->nsteps;
	if (status == EXIT_OK && in->input.scenario && ignores_as_found(s->model, &s->steps))
		as_found_note_ignored(&s->source, &s->imported, s->model,
		                      "name your scenario as an action, without --scenario");
	return status;
}

/* Computes what was down and what that breaks, if the command starts from there. */
static void find_export_status(struct command_input *s, const struct input_request *in,
                               const struct start_point *start)
{
	if (!start->found)
		return;
	struct analysis *own = s->analysis ? NULL : analysis_after(s->state);
	s->now = xcalloc(1, sizeof(*s->now));
	export_status_compute(own ? own : s->analysis, start->found, s->now);
	s->now->after = start->more ? in->input.after : NULL;
	s->now->scenario = s->imported.any ? NULL : AS_FOUND;
	analysis_free(own);
	if (!in->traits.starts_as_found) /* otherwise it is part of the result */
		export_status_text(error_output(), s->now);
}

int command_input_start(struct command_input *s, const struct input_request *in)
{
	struct start_point start;
	int status = start_point_create(in, s->engine, find_start_scenario(s, in), &start);

	s->state = start.state;
	if (status != EXIT_OK)
		return status;
	if (start.ignores_as_found)
		as_found_note_ignored(&s->source, &s->imported, s->model, as_found_fix(in));
	if (in->traits.needs == NEEDS_ANALYSIS)
		s->analysis = start_point_analysis(s->engine, &start);
	else if (!s->state)
		s->state = state_new(s->engine);
	find_export_status(s, in, &start);
	return status;
}

void input_note_saved_plan(const struct model *m)
{
	const struct unknown *plan = model_find_saved_plan(m);

	if (plan && plan->pos.file < m->nfiles)
		print_note("this assumes that the steps marked '# planned:' in %s are done",
		           m->files[plan->pos.file]);
}

static int open_and_run(const struct input_request *in, const void *options, input_opener *open,
                        input_handler *answer, struct long_task *w)
{
	CLEANUP(command_input_release) struct command_input s = {.out = w->out, .task = w};
	size_t nfiles = arguments_count_files(in);
	const struct files files = {.paths = in->words, .n = nfiles};
	int status = open ? open(&s, in, options, &files) : command_input_open(&s, in, &files);

	if (status == EXIT_OK) {
		s.engine = engine_new(s.model);
		s.words = in->words + nfiles;
		s.nwords = in->nwords - nfiles;
		status = in->traits.needs == NEEDS_STEPS ? plan_words(&s, in, nfiles) :
		                                           command_input_start(&s, in);
	}
	work_set_progress(&w->work_limit, "checking", 0, 0);
	if (status == EXIT_OK && s.analysis) {
		long_task_catch_interrupts(w);
		analysis_set_work_limit(s.analysis, &w->work_limit);
		work_read_clock(&w->work_limit);
	}
	if (status != EXIT_OK)
		return status;
	status = answer(in, options, &s);
	if (s.model && (!in->traits.mentions_plan || in->output.format == FORMAT_CSV))
		input_note_saved_plan(s.model);
	return status;
}

int command_input_run(const struct input_request *in, const void *options, input_opener *open,
                      input_handler *answer)
{
	struct long_task task;

	long_task_begin(&task, in->budget.value, "reading the file");
	return long_task_end(&task, open_and_run(in, options, open, answer, &task));
}
