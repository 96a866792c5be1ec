/* for_batches - the options with which `batches` can drain more domains */
#include "advice/adviser_p.h"

#include "advice/adviser.h"
#include "words/name_words.h"

enum { MAX_ASKED_DOMAINS = 50 };

struct looser_plan {
	struct batches_question question;
	struct changed_model changed; /* services may stop in it */
	struct engine *engine;
	struct state *start;
	option_words words;
	duration pause; /* to accept, or 0 */
	struct work_limit limit;
};

/* Accepts what keeps a domain from being drained. Returns whether to ask again. */
static bool loosen_for(struct looser_plan *p, place_id place)
{
	struct action drain = action_on(VERB_DRAIN, place, NO_PLACE);
	const struct maintenance_question q = {
		.start = p->start,
		.step = &(struct step){&drain, 1},
		.pause = p->question.pause,
		.only = &p->question.protects,
		.only_verdict = true,
		.work_limit = &p->limit,
	};
	CLEANUP(maintenance_release) struct maintenance_result a;
	const size_t before = p->words.len;

	maintenance_check(&q, &a);
	allow_stops(&a, p->changed.model, &p->words);
	p->pause = MAX(p->pause, pause_to_accept(&a));
	if (a.harmed.len && a.harmed.at->harm == HARM_PARTIAL && !p->question.protects.partial) {
		p->question.protects.partial = true;
		vec_push(&p->words, "--partial");
	}
	return p->words.len > before;
}

static bool was_refused(const struct batches *b, place_id place)
{
	ARRAY_EACH(u, b->undrainable, b->nundrainable)
		if (u->place == place)
			return true;
	return false;
}

/* Sets b->options if the plan with them drains more, and all that it did before. */
static void plan_again(struct looser_plan *p, const struct analysis *first, struct batches *b)
{
	const struct model *m = engine_model(analysis_engine(first));
	struct analysis *a = analysis_after(p->start);
	CLEANUP(batches_release) struct batches then;
	CLEANUP(vec_release) place_list left = {0};
	CLEANUP(vec_release) advice_notes notes = {0};

	analysis_set_work_limit(a, &p->limit);
	analysis_batches(a, &p->question, &then);
	analysis_free(a);
	if (then.nuntried || then.nundrainable >= b->nundrainable)
		return;
	ARRAY_EACH(u, then.undrainable, then.nundrainable) {
		if (!was_refused(b, u->place))
			return;
		vec_push(&left, u->place);
	}
	if (p->question.protects.partial)
		add_advice_note(&notes, NOTE_HOW, "send the clients of a domain elsewhere before its turn");
	if (left.len) {
		const char *names = TEXT(&b->arena, sb_add_places, m, left.at, (uint32_t)left.len);

		add_advice_note(&notes, NOTE_REMAINS,
		                arena_printf(&b->arena, "%s can't be drained", names));
	}
	const struct advice options = {
		.model = m,
		.kind = ADVICE_ACCEPTS,
		.options = ARENA_COPY(&b->arena, &p->words),
		.noptions = p->words.len,
		.notes = ARENA_COPY(&b->arena, &notes),
		.nnotes = notes.len,
	};
	b->options = arena_copy(&b->arena, &options, sizeof(options));
}

/* --pause replaces every `rto`, so it also has to cover the batches that are planned already. */
static void add_pause_option(struct looser_plan *p, struct batches *b)
{
	ARRAY_EACH(batch, b->batches, b->nbatches)
		if (batch->pause != DURATION_NONE)
			p->pause = MAX(p->pause, advice_round_time_up(batch->pause));
	p->question.pause = p->pause;
	vec_push(&p->words, "--pause");
	vec_push(&p->words, TEXT(&b->arena, sb_add_duration, p->pause));
}

void advise_batches(const struct analysis *a, const struct batches_question *q, struct batches *b)
{
	const struct state *start = analysis_start(a);
	const struct model *m = engine_model(start ? state_first_engine(start) : analysis_engine(a));
	struct looser_plan p = {.question = *q,
	                        .limit = work_limit_within(analysis_work_limit(a), BATCHES_ALLOWANCE)};

	if (!b->nundrainable)
		return;
	/* a second plan takes at least as long as the first */
	b->advice_ran_out = b->work > BATCHES_ALLOWANCE || work_ended(&p.limit);
	if (b->advice_ran_out)
		return;
	change_model(m, &(struct model_text){0}, &(struct model_change){0}, &p.changed);
	p.engine = engine_new(p.changed.model);
	p.start = start ? state_replayed(start, p.engine) : state_new(p.engine);
	ARRAY_EACH(u, b->undrainable, MIN(b->nundrainable, (uint32_t)MAX_ASKED_DOMAINS)) {
		if (u->loss.when == LOST_TO_FAILURES) /* the drain itself does no harm */
			continue;
		while (p.words.len <= 2 * MAX_STOPPED && !work_spend(&p.limit, 1) &&
		       loosen_for(&p, u->place))
			continue;
	}
	if (p.pause)
		add_pause_option(&p, b);
	if (p.words.len && !work_ended(&p.limit))
		plan_again(&p, a, b);
	b->advice_ran_out = !b->options && work_ended(&p.limit);
	vec_free(&p.words);
	state_free(p.start);
	engine_free(p.engine);
	changed_model_release(&p.changed);
}
