/* for_suggest - tries the moves of `suggest`, and gives advice for what they leave */
#include "advice/adviser_p.h"

#include "advice/adviser.h"
#include "base/bisect.h"
#include "check/missed_requirements.h"

/* Keeps the moves of one service after another, as long as they break nothing. */
static void keep_harmless_services(struct adviser *adviser, struct suggestions *s)
{
	const struct model *m = adviser->origin;
	CLEANUP(free_pointer) bool *is_harmful = xcalloc(m->nservices, sizeof(*is_harmful));
	CLEANUP(advice_draft_release) struct advice_draft kept = {0};

	for (uint32_t v = 0; v < m->nservices && !adviser->ran_out; v++) {
		const size_t before = kept.edits.len;

		suggest_list_edits(m, s, v, &kept.edits);
		if (kept.edits.len == before || try_draft(adviser, &kept, NULL))
			continue;
		is_harmful[v] = !adviser->ran_out;
		kept.edits.len = before;
	}
	VEC_KEEP(g, &s->shards, !is_harmful[model_service_of(m, g->shard)]);
	VEC_KEEP(change, &s->latencies, !is_harmful[change->service]);
}

/* Returns whether it has dropped any. */
static bool drop_harmful_moves(struct adviser adviser, struct suggestions *s)
{
	CLEANUP(advice_draft_release) struct advice_draft all = {0};
	const size_t before = s->shards.len;

	suggest_list_edits(adviser.origin, s, NO_SERVICE, &all.edits);
	if (adviser_begin(&adviser) && !try_draft(&adviser, &all, NULL))
		keep_harmless_services(&adviser, s);
	adviser_end(&adviser);
	return s->shards.len < before;
}

static bool is_about_requirement(const struct diag *d)
{
	return finding_is_missed_requirement(d) || (d->severity > SEVERITY_NOTE && d->fault) ||
	       !strcmp(d->code, "FL314");
}

static bool is_unknown(const struct diag *d)
{
	return !strcmp(d->code, "FL430") || !strcmp(d->code, "FL422");
}

static bool is_about_shard(const struct diag *d, uint32_t shard)
{
	return !d->shards ||
	       bsearch(&shard, d->shards, MAX(d->count, 1), sizeof(shard), bisect_compare);
}

static const char *kept_name(struct arena *arena, const char *name)
{
	return name ? arena_strdup(arena, name) : NULL;
}

/* Sets s->missed, for a model that may be freed afterward. */
static void list_missed(const struct model *m, struct work_limit *limit, struct suggestions *s)
{
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);
	struct arena *arena = &s->missed.arena;

	analysis_set_work_limit(a, limit);
	check_services(a, NULL, &s->missed);
	DIAG_REMOVE(d, &s->missed, !is_about_requirement(d) && !is_unknown(d));
	VEC_EACH(d, &s->missed.all) {
		d->service = kept_name(arena, d->service);
		d->shard = kept_name(arena, d->shard);
		d->requirement = kept_name(arena, d->requirement);
		d->examples = NULL;
		d->units = NULL;
	}
	analysis_free(a);
	engine_free(e);
}

/*
 * Moves that can't be written into the text are still worth knowing, so they are made without it.
 */
static void check_after_moves(struct adviser *adviser, struct suggestions *s, edit_list *ret)
{
	static const struct model_text no_text;
	CLEANUP(changed_model_release) struct changed_model moved = {0};

	vec_clear(ret);
	suggest_list_edits(adviser->origin, s, NO_SERVICE, ret);
	const struct model_change change = {.edits = ret->at, .nedits = ret->len};
	if (ret->len && !change_model(adviser->origin, adviser->text, &change, &moved)) {
		changed_model_release(&moved);
		adviser->text = &no_text;
		change_model(adviser->origin, &no_text, &change, &moved);
	}
	diag_release(&s->missed);
	s->missed = (struct diag_list){0};
	list_missed(moved.model ? moved.model : adviser->origin, adviser->work_limit, s);
}

/* Keeps the findings that the question is about, and takes out those that are only uncertain. */
static void select_missed(const struct model *m, const struct suggest_question *q,
                          struct suggestions *s)
{
	CLEANUP(vec_release) VEC(const char *) uncertain = {0};

	if (q->service != NO_SERVICE) {
		const char *name = str_text(m->strings, m->services[q->service].name);

		DIAG_REMOVE(d, &s->missed, d->service && strcmp(d->service, name) != 0);
	}
	if (q->shard)
		DIAG_REMOVE(d, &s->missed, !is_about_shard(d, *q->shard));
	diag_sort(&s->missed);
	VEC_EACH(d, &s->missed.all)
		if (is_unknown(d))
			vec_push(&uncertain, d->details ? d->details[0] : d->message);
	s->unknowns = ARENA_COPY(&s->missed.arena, &uncertain);
	s->nunknowns = uncertain.len;
	DIAG_REMOVE(d, &s->missed, !is_about_requirement(d));
}

/*
 * While domains are down, a service that has to wait for them or replace them needs nothing else.
 */
static void leave_to_absent_domains(const struct model *m, struct suggestions *s)
{
	CLEANUP(free_pointer) bool *is_left = xcalloc(m->nservices + 1ul, sizeof(*is_left));

	VEC_EACH(u, &s->unsolved)
		is_left[model_service_of(m, u->shard)] |= u->why->can_wait || u->why->lacking.count;
	DIAG_REMOVE(d, &s->missed, d->fault && is_left[d->fault->service]);
}

void advise_moves(struct analysis *a, const struct model_text *text,
                  const struct suggest_question *q, struct finding_filter filter,
                  struct suggestions *ret)
{
	const struct state *start = analysis_start(a);
	const struct model_text no_text = {0};
	const struct model *m = engine_model(analysis_engine(a));
	CLEANUP(vec_release) edit_list moves = {0};
	struct adviser adviser = {
		.origin = m,
		.text = text,
		.down = start,
		.allowance = THOROUGH_ALLOWANCE,
		.work_limit = analysis_work_limit(a),
		.results = &ret->missed.arena,
	};

	if (start && state_first_engine(start) != analysis_engine(a))
		adviser.text = &no_text; /* steps have changed the members that it lists */
	analysis_suggest(a, q, ret);
	if (work_ended(adviser.work_limit))
		return;
	check_after_moves(&adviser, ret, &moves);
	/* leaving a failed domain is worth a missed requirement */
	const bool is_evacuation = start && state_count_marks(start, MARK_KILLED);
	if (moves.len && ret->missed.all.len && !is_evacuation && drop_harmful_moves(adviser, ret))
		check_after_moves(&adviser, ret, &moves);
	if (filter.apply)
		filter.apply(filter.with, &ret->missed);
	select_missed(m, q, ret);
	if (start && state_position(start))
		leave_to_absent_domains(m, ret);
	adviser.made = (struct model_change){.edits = moves.at, .nedits = moves.len};
	advise_with(&adviser, &ret->missed);
}
