/* survive_option - adds the requirements of `suggest --survive` to a copy of the input */
#include "cli/survive_option_p.h"

#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "cli/level_and_service_options_p.h"
#include "input/command_input.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "loader/rewrite/rewrite.h"

#define HOW_TO_WRITE "write a level such as 'az', or a failure such as '2 rack' or 'az + node'"

/* Adds the words of a failure with single blanks. Reports one that isn't a part of any failure. */
static int read_failure(const char *failure, const struct model *m, struct strbuf *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};

	for (const char *at = failure + strspn(failure, " "); *at; at += strspn(at, " ")) {
		const char *word = arena_strndup(&arena, at, *at == '+' ? 1 : strcspn(at, " +"));
		const bool is_level = word[strspn(word, "0123456789")] &&
		                      !text_is_any_of(word, "+", "then", "repair");
		uint8_t level;
		const int status = is_level ? level_option(word, m, &level) : EXIT_OK;

		if (status != EXIT_OK)
			return status;
		sb_addf(ret, "%s%s", ret->len ? " " : "", is_level ? level_label(m, level) : word);
		at += strlen(word);
	}
	return ret->len ? EXIT_OK : report_argument_error("--survive is empty; " HOW_TO_WRITE);
}

static void end_changed_input(struct wished_input *w)
{
	if (w->engine) {
		analysis_free(w->analysis);
		engine_free(w->engine);
	}
	varied_text_release(&w->changed);
	w->engine = NULL;
	w->source = &w->input->source;
	w->analysis = w->input->analysis;
}

/* Makes `source` and `analysis` those with the requirements of the plan. */
static void load_requirements(struct wished_input *w)
{
	const struct model_text text = rewrite_text_of_model(&w->input->source);
	const struct model_change change = {.settings = w->plan.requirements.at,
	                                    .nsettings = w->plan.requirements.len};

	end_changed_input(w);
	if (!change.nsettings || !change_text(w->input->model, &text, &change, &w->changed))
		return;
	w->source = w->changed.own_source;
	w->engine = engine_new(w->changed.model);
	w->analysis = analysis_new(w->engine);
	analysis_set_work_limit(w->analysis, analysis_work_limit(w->input->analysis));
}

/* The file's own plan comes first, as its fixes can end a harm or a doubt, or bring out another. */
static struct survival_question question_after_own_plan(const struct wished_input *w,
                                                        const struct state *down)
{
	return (struct survival_question){w->own.current->model, &w->own_text, down, w->own.work_limit};
}

static int plan_survival(struct wished_input *w, const char *failure,
                         const struct suggest_question *q)
{
	CLEANUP(vec_release) survival_wishes wishes = {0};

	saved_plan_find(&w->input->source, q, analysis_work_limit(w->analysis), &w->own);
	if (!w->own.current)
		return report_argument_error("--survive needs a placement that can be edited");
	w->own_text = rewrite_text_of_model(&w->own.current->source);
	const struct survival_question question = question_after_own_plan(w, q->down);

	if (!survival_list_harmed(&question, failure, q->service, &wishes))
		return report_argument_error(
			"can't add '%s' to the 'survive' of any service; " HOW_TO_WRITE, failure);
	VEC_KEEP(wish, &wishes, wish->service < model_count_own_services(w->input->model));
	survival_plan_find(&question, &wishes, &w->plan);
	load_requirements(w);
	return EXIT_OK;
}

int wished_input_begin(struct command_input *s, const char *failure,
                       const struct suggest_question *q, struct wished_input *ret)
{
	CLEANUP(sb_release) struct strbuf words = {0};

	*ret = (struct wished_input){.source = &s->source, .analysis = s->analysis, .input = s};
	if (!failure)
		return EXIT_OK;
	const int status = read_failure(failure, s->model, &words);

	return status == EXIT_OK ? plan_survival(ret, sb_text(&words), q) : status;
}

static bool withdraw_unsaved(struct wished_input *w, const struct saved_plan *saved)
{
	const struct survival_question q = question_after_own_plan(w, NULL);

	return survival_plan_withdraw_unmet(
		&q, saved->current->model,
		"a fix that --write may save; without --write, you see its costs", &w->plan);
}

void wished_input_plan_saving(struct wished_input *w, const struct suggest_question *q,
                              struct saved_plan *ret)
{
	struct work_limit *limit = analysis_work_limit(w->analysis);

	saved_plan_find(w->source, q, limit, ret);
	while (w->plan.met.len && ret->current && !work_ended(limit) && withdraw_unsaved(w, ret)) {
		saved_plan_release(ret);
		load_requirements(w);
		saved_plan_find(w->source, q, limit, ret);
	}
}

void wished_input_release(struct wished_input *w)
{
	if (w->input)
		end_changed_input(w);
	survival_plan_release(&w->plan);
	saved_plan_release(&w->own);
}
