/*
 * failure_map - the map, and the sentences above it: what stops if a place fails, which failure is
 * the worst, and the replica moves that help
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advice/adviser.h"
#include "advice/recovery/recovery.h"
#include "analysis/suggest/suggest.h"
#include "analysis/unknowns/answer_basis.h"
#include "analysis/whatif/damage_tally.h"
#include "model/names.h"
#include "model/scenario.h"
#include "output/suggest/reassignment.h"
#include "output/suggest/suggest_text.h"
#include "output/suggest/suggest_words.h"
#include "output/words/advice_words.h"
#include "output/words/forecast_words.h"
#include "output/words/name_words.h"
#include "output/words/phrases.h"
#include "output/words/plain_words.h"
#include "output/words/unit_words.h"
#include "output/words/unknown_lines.h"
#include "web/page/page_p.h"
#include "web/play/play_p.h"

#define MAX_MOVES 200u
#define PLAN_WORK 20u     /* WORK_UNITS of work for moves, which takes at most a second */

static const struct model *model;
static struct engine *engine;
static struct state *found, *now; /* as the file says; and with the failures that people try */
static struct json *answer;

/* ---- the map ---- */

#define MAX_BOXES 1200u   /* domains on the map */
#define MAX_COLUMNS 6u    /* services that are named on each machine; more are only counted */
#define MAX_SHARED 40u

static bool must_survive(const struct model *m, uint8_t level)
{
	for (uint32_t i = 0; i < m->nservices; i++)
		ARRAY_EACH(requirement, m->services[i].survive, m->services[i].nsurvive) {
			if (requirement->nsteps && requirement->steps[0].nterms &&
			    requirement->steps[0].terms[0].level == level)
				return true;
		}
	return false;
}

static uint8_t main_level(const struct model *m)
{
	uint8_t last = (uint8_t)m->nlevels;

	for (uint8_t level = 1; level < last; level++)
		if (m->level_count[level] > 1 && must_survive(m, level))
			return level;
	for (uint32_t least = 3; least > 1; least--)
		for (uint8_t level = 1; level < last; level++)
			if (m->level_count[level] >= least)
				return level;
	return last;
}

static uint8_t deepest_shown_level(const struct model *m)
{
	uint32_t boxes = 0;
	uint8_t level = 0;

	while (level < m->nlevels && (!level || boxes + m->level_count[level + 1] <= MAX_BOXES))
		boxes += m->level_count[++level];
	return level;
}

static void add_levels(struct json *j, const struct model *m)
{
	json_open_array(j, "levels");
	for (uint8_t level = 1; level <= deepest_shown_level(m); level++) {
		CLEANUP(sb_release) struct strbuf one = {0}, many = {0};

		sb_add_level_word(&one, m, level, false);
		sb_add_level_word(&many, m, level, true);
		json_add(j, "{one: %s, many: %s, count: %u}", sb_text(&one), sb_text(&many),
		         m->level_count[level]);
	}
	json_close(j);
	json_int(j, "level", main_level(m));
}

/*
 * The number of replicas of a service on a domain. Those without data, such as witnesses, are
 * counted apart.
 */
struct copy_count { uint32_t data, votes; };

/*
 * Returns the copies by shown domain and service, in so many columns. With many services, there is
 * only one.
 */
static struct copy_count *count_copies(const struct model *m, uint32_t columns)
{
	struct copy_count *all = xcalloc((size_t)m->ndomains * columns + 1, sizeof(*all));
	uint8_t deepest = deepest_shown_level(m);

	for (uint32_t shard = 0; shard < m->nshards; shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++) {
			domain_id place = shard_places(m, shard)[i], d = domain_at_level(m, place, deepest);
			struct copy_count *c = &all[(size_t)(d == NO_DOMAIN ? place : d) * columns +
			                        (columns > 1 ? model_service_of(m, shard) : 0)];

			(*(role_info[shard_roles(m, shard)[i]].holds_data ? &c->data : &c->votes))++;
		}
	return all;
}

static void add_service_names(struct json *j, const struct model *m)
{
	json_open_array(j, "services");
	for (uint32_t i = 0; i < m->nservices && m->nservices <= MAX_COLUMNS; i++) {
		CLEANUP(sb_release) struct strbuf name = {0}, one = {0}, many = {0};

		sb_add_name(&name, m, m->services[i].name);
		sb_add_unit(&one, &m->services[i], false);
		sb_add_unit(&many, &m->services[i], true);
		json_add(j, "{name: %s, shards: %u, one: %s, many: %s}", sb_text(&name),
		         m->services[i].nshards, sb_text(&one), sb_text(&many));
	}
	json_close(j);
}

/* Adds the name for links, which is unique. */
static void add_reference(struct json *j, const struct model *m, place_id p)
{
	CLEANUP(sb_release) struct strbuf path = {0};

	sb_add_short(&path, m, p);
	json_text(j, "ref", sb_text(&path));
}

/*
 * Adds the domains, each with its copies: [[service, copies, votes without data], ...]. The page
 * builds the tree: what is inside a domain follows it.
 */
static void add_domains(struct json *j, const struct model *m)
{
	uint32_t columns = m->nservices <= MAX_COLUMNS ? m->nservices : 1;
	CLEANUP(free_pointer) struct copy_count *copies = count_copies(m, columns);
	uint8_t deepest = deepest_shown_level(m);

	json_open_array(j, "domains");
	for (domain_id d = 1; d < m->ndomains; d++) {
		const struct domain *at = &m->domains[d];
		CLEANUP(sb_release) struct strbuf name = {0};

		if (at->level > deepest || (at->is_hidden && at->level < deepest))
			continue;
		sb_add_name(&name, m, at->name);
		json_add(j, "{id: %u, name: %s", d, sb_text(&name));
		add_reference(j, m, d);
		json_int(j, "level", at->level);
		if (at->level == deepest || !domain_has_children(m, d))
			json_int(j, "inside", at->end - place_written(m, d) - 1);
		json_int(j, "end", at->end);
		json_open_array(j, "copies");
		for (uint32_t i = 0; i < columns; i++) {
			const struct copy_count *c = &copies[(size_t)d * columns + i];

			if ((c->data || c->votes) && (columns == 1 || !m->services[i].implied))
				json_add(j, "[%u, %u, %u]", i, c->data, c->votes);
		}
		json_close(j);
		json_close(j);
	}
	json_close(j);
}

/* Adds the levels, the domains with their copies, and the shared domains. */
static void add_map(struct json *j, const struct model *m)
{
	CLEANUP(sb_release) struct strbuf introduction = {0};

	sb_add_introduction(&introduction, m);
	json_add(j, "title: %s, introduction: %s", m->title, sb_text(&introduction));
	add_levels(j, m);
	add_service_names(j, m);
	add_domains(j, m);
	json_open_array(j, "shared");
	for (uint32_t i = 0; i < m->nshared && i < MAX_SHARED; i++) {
		CLEANUP(sb_release) struct strbuf name = {0}, kind = {0};

		sb_add_name(&name, m, m->shared[i].name);
		sb_add_name(&kind, m, m->shared[i].kind);
		json_add(j, "{id: %u, name: %s, kind: %s", m->ndomains + i, sb_text(&name), sb_text(&kind));
		add_reference(j, m, m->ndomains + i);
		json_close(j);
	}
	json_close(j);
}

/* ---- the worst failure, which is searched for in small parts ---- */

struct survey {
	place_id next;         /* the place that is evaluated, with its progress */
	struct quick_forecast forecast;
	place_id worst;        /* or NO_PLACE */
	struct forecast_total of_worst;
	place_id first_in_doubt; /* or NO_PLACE */
	bool has_open_unknowns;
	struct forecast of_services; /* starts from `found` */
};
static struct survey survey;

void failure_map_set_placement(const struct model *m)
{
	const struct scenario *as_found = m ? scenario_named(m, AS_FOUND) : NULL;
	CLEANUP(vec_release) unknown_list open = {0};

	if (model)
		forecast_release(&survey.of_services);
	state_free(now);
	state_free(found);
	engine_free(engine);
	now = found = NULL;
	engine = NULL;
	model = m;
	if (!m)
		return;
	engine = engine_new(m);
	found = state_new(engine);
	for (uint32_t i = 0; as_found && i < as_found->nsteps; i++)
		state_step(found, &as_found->steps[i], NULL);
	unknowns_list_open(m, &open);
	survey = (struct survey){.next = 1,
	                         .worst = NO_PLACE,
	                         .first_in_doubt = NO_PLACE,
	                         .has_open_unknowns = open.len > 0};
	forecast_init(&survey.of_services, found, NULL);
}

void failure_map_steps(step_list *ret)
{
	const struct state *s = now ? now : found;

	for (size_t i = 0; s && i < state_position(s); i++)
		vec_push(ret, *state_step_at(s, i));
}

/* Returns the places that the map shows and that are at the main level or inside of it. */
static bool is_surveyed(place_id p)
{
	if (p >= model->ndomains)
		return true;
	return model->domains[p].level >= main_level(model) &&
	       model->domains[p].level <= deepest_shown_level(model) &&
	       !(state_gone(found, p) & GONE_DOWN);
}

/* Of equal failures, the smaller place is worse news. */
static void compare_with_worst(place_id p, const struct forecast_total *i)
{
	const bool is_smaller = survey.worst < model->ndomains && p < model->ndomains &&
	                        model->domains[p].level > model->domains[survey.worst].level;

	if (!health_is_problem(health_of_total(i)) || forecast_is_worse(&survey.of_worst, i))
		return;
	if (is_smaller || forecast_is_worse(i, &survey.of_worst)) {
		survey.worst = p;
		survey.of_worst = *i;
	}
}

static void add_effects_of(const place_id *failed, uint32_t n);

/* Visits all shards, so it only counts if the label can have a number or a doubt. */
static struct damage_tally tally_failure(place_id p, const struct forecast_total *of_shards)
{
	struct action kill = action_on(VERB_KILL, p, NO_PLACE);

	if (!of_shards->count[IMPACT_STOP] && !survey.has_open_unknowns)
		return (struct damage_tally){.pause = 0};
	forecast_steps(&survey.of_services, &(struct step){&kill, 1}, 1);
	return damage_tally_of_forecast(&survey.of_services, ALL_EFFECTS);
}

/* Does a part of the work for the next place. */
static void survey_next(void)
{
	const struct forecast_total *i = &survey.forecast.total;
	CLEANUP(sb_release) struct strbuf label = {0};

	if (is_surveyed(survey.next)) {
		if (!forecast_place(found, survey.next, MARK_KILLED, 1000, &survey.forecast))
			return;
		const struct damage_tally tally = tally_failure(survey.next, i);

		compare_with_worst(survey.next, i);
		if (tally.counts.doubted && survey.first_in_doubt == NO_PLACE)
			survey.first_in_doubt = survey.next;
		sb_add_failure_label(&label, model, i, &tally);
		json_add(answer, "[%u, !%d, %s]", survey.next, health_is_failing(health_of_total(i)),
		         sb_text(&label));
	}
	survey.next++;
	survey.forecast = (struct quick_forecast){.is_complete = false};
}

/*
 * Evaluates the failure of places for some milliseconds. Call it until `done`; then it also has the
 * answer for the worst failure.
 */
const char *EXPORT(play_survey)(uint32_t ms)
{
	place_id end_of_places = model ? model->ndomains + model->nshared : 0;
	double deadline = monotonic_now() + ms / 1000.0;

	answer = begin_answer();
	json_open_array(answer, "risks");
	do
		if (survey.next < end_of_places)
			survey_next();
	while (survey.next < end_of_places && monotonic_now() < deadline);
	json_close(answer);
	bool done = survey.next >= end_of_places;
	json_bool(answer, "done", done);
	if (done && survey.worst == NO_PLACE)
		survey.worst = survey.first_in_doubt;
	if (done && model && survey.worst != NO_PLACE) {
		json_int(answer, "worst", survey.worst);
		add_effects_of(&survey.worst, 1);
	} else if (done && model) {
		CLEANUP(sb_release) struct strbuf text = {0};

		/* the places at the main level and inside of them */
		if (model->nservices)
			sb_add_phrase(&text, model, "Any one {kind %u} can fail, and nothing stops.",
			              main_level(model));
		else
			sb_add(&text, "Nothing can stop: there are no services.");
		json_text(answer, "sentence", sb_text(&text));
	}
	return end_answer();
}

/* ---- failures that people try ---- */

static void add_cells(const struct document_row *row)
{
	json_open_array(answer, "cells");
	ARRAY_EACH(cell, row->cells, row->ncells)
		json_add(answer, "{text: %s, isBad: !%d}", cell->text, cell->tone >= TONE_BAD);
	json_close(answer);
}

/* Adds the table and the labeled lines. The first row has the headings. */
static void add_form(const struct document *doc)
{
	json_text(answer, "sentence", doc->headline);
	json_open_array(answer, "rows");
	for (size_t i = 0; doc->rows.len && i <= doc->rows.len; i++) {
		const struct document_row *row = i ? &doc->rows.at[i - 1] : &doc->headings;

		json_add(answer, "{depth: %u", row->depth);
		add_cells(row);
		json_close(answer);
	}
	json_close(answer);
	json_open_array(answer, "lines");
	VEC_EACH(line, &doc->lines)
		json_add(answer, "{label: %s, subject: %s, text: %s, command: %s}",
		         document_labels[line->label], line->subject ? line->subject : "", line->text,
		         line->command ? line->command : "");
	json_close(answer);
}

/* Adds the services whose shards have all stopped. */
static void add_stopped_services(void)
{
	json_open_array(answer, "stopped");
	for (uint32_t i = 0; i < model_count_own_services(model); i++) {
		struct summary sum;

		state_service_summary(now, i, &sum);
		if (sum.shards && sum.stopped == sum.shards)
			json_int(answer, NULL, i);
	}
	json_close(answer);
}

/* Lets these places fail in the state that was found, and adds what happens. */
static void add_effects_of(const place_id *failed, uint32_t n)
{
	CLEANUP(document_release) struct document doc = {.model = model};
	CLEANUP(outcome_table_release) struct outcome_table t;
	CLEANUP(answer_basis_release) struct answer_basis basis;
	struct step_delta all;

	state_free(now);
	now = state_clone(found);
	state_step_on(now, VERB_KILL, failed, n);
	state_last_delta(now, &all);
	answer_basis_find(now, BASIS_OF_ALL(BASIS_DOUBTS), &basis);
	outcome_table_init(&t, &(struct outcome_source){.state = now,
	                                                .unknowns = basis.doubts.of_shard,
	                                                .nunknowns = basis.doubts.about.len});
	CLEANUP(ways_out_release) struct ways_out *ways = ways_out_find(t.state);
	document_describe_failure(&doc, &t, ways, failed, n);
	document_add_open_unknowns(&doc, &basis.doubts, DETAIL_DECISIVE);
	document_order_lines(&doc);
	add_form(&doc);
	json_bool(answer, "hurts",
	          health_is_problem(health_of_total(&all.harm)) || basis.doubts.about.len);
	add_stopped_services();
}

/* Returns what happens if these places fail at once. */
const char *EXPORT(play_fail)(const place_id *places, uint32_t n)
{
	answer = begin_answer();
	if (!model)
		return end_answer();
	if (n) {
		add_effects_of(places, n);
	} else {
		state_free(now);
		now = state_clone(found);
	}
	json_open_array(answer, "gone");
	for (domain_id d = 1; d < model->ndomains; d++) {
		if (!(state_gone(now, d) & GONE_DOWN))
			continue;
		json_int(answer, NULL, d);
		d = model->domains[d].end - 1;
	}
	return end_answer();
}

/* ---- moves ---- */

static unsigned plan_work;
static VEC(struct replica_move) moves;

static bool is_too_much(void)
{
	return ++plan_work > PLAN_WORK;
}

static void add_moves(const struct suggestions *s)
{
	CLEANUP(sb_release) struct strbuf count = {0};

	json_open_array(answer, "moves");
	for (size_t i = 0; i < s->shards.len; i++) {
		const struct shard_moves *g = &s->shards.at[i];
		CLEANUP(sb_release) struct strbuf name = {0}, text = {0};

		for (uint32_t k = 0; k < g->nmoves; k++)
			vec_push(&moves, g->moves[k]);
		if (i >= MAX_MOVES)
			continue;
		sb_add_phrase(&name, model, "{shard %u}", g->shard);
		sb_add_moves(&text, model, g);
		json_add(answer, "{name: %s, text: %s, service: %u, places: [", sb_text(&name),
		         sb_text(&text), model_service_of(model, g->shard));
		for (uint32_t k = 0; k < g->nmoves; k++)
			json_add(answer, "%u, %u", g->moves[k].from, g->moves[k].to);
		json_close(answer);
		json_close(answer);
	}
	json_close(answer);
	json_int(answer, "shards", (int64_t)s->shards.len);
	sb_add_shard_count(&count, model, (uint32_t)s->shards.len);
	json_text(answer, "count", sb_text(&count));
}

/* Adds the moves for kafka-reassign-partitions, if all of them are about Kafka. */
static void add_kafka_plan(void)
{
	CLEANUP(vec_release) unwritten_list left = {0};
	char *text = NULL;
	size_t len;
	FILE *out = open_memstream(&text, &len);

	reassignment_print_moves(out, model, moves.at, moves.len, &left);
	fclose(out);
	if (moves.len && !left.len)
		json_text(answer, "kafka", text);
	free(text);
}

/* Adds why moves can't help, and what would. */
static void add_obstacle(const struct suggestions *s)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(vec_release) suggested_advice all = {0};

	if (!s->unsolved.len || !s->unsolved.at[0].why)
		return;
	const struct infeasibility *why = s->unsolved.at[0].why;
	sb_add_dead_end(&text, model, why);
	json_text(answer, "obstacle", sb_text(&text));
	suggest_list_advice(s, NO_SERVICE, &all);
	VEC_KEEP(advice, &all, advice->kind != ADVICE_ACCEPTS);
	if (!all.len)
		return;
	sb_clear(&text);
	sb_add_advice(&text, &all.at[0]);
	json_text(answer, "instead", sb_text(&text));
}

/* Adds what the services need, but the file lacks, such as "a majority of controllers". */
static void add_missing_needs(void)
{
	CLEANUP(vec_release) VEC(const char *) seen = {0};

	json_open_array(answer, "assumes");
	ARRAY_EACH(u, model->unknowns, model->nunknowns) {
		bool known = !u->assumes || unknown_value(u)->setting ||
		             unknown_need(u)->service != NO_SERVICE || u->is_of_exports ||
		             model->services[u->service].without_system;

		for (size_t n = 0; n < seen.len && !known; n++)
			known = !strcmp(seen.at[n], u->assumes);
		if (known)
			continue;
		vec_push(&seen, u->assumes);
		json_text(answer, NULL, u->assumes);
	}
	json_close(answer);
}

/* Returns the fewest moves after which all requirements hold. play_move takes them. */
const char *EXPORT(play_plan)(void)
{
	struct work_limit work_limit = {.interrupted = is_too_much};
	struct suggestions s;

	answer = begin_answer();
	vec_clear(&moves);
	if (!model)
		return end_answer();
	plan_work = 0;
	const struct model_text text = text_of_placement();
	struct analysis *a = analysis_after(found);

	analysis_set_work_limit(a, &work_limit);
	advise_moves(a, &text, &(struct suggest_question){.service = NO_SERVICE},
	             (struct finding_filter){suppress_ignored, (void *)text.source}, &s);
	analysis_free(a);
	if (!work_ended(&work_limit)) {
		add_moves(&s);
		add_kafka_plan();
		add_obstacle(&s);
	}
	suggestions_release(&s);
	add_missing_needs();
	return end_answer();
}

/* Returns the text of the file after the moves of play_plan, or "" if it can't be written. */
const char *EXPORT(play_move)(void)
{
	return text_after_moves(moves.at, moves.len);
}

const char *EXPORT(play_map)(void)
{
	answer = begin_answer();
	if (model)
		add_map(answer, model);
	return end_answer();
}
