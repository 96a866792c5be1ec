/* suggest_text - the headline of `faultline suggest`, its moves and their side effects */
#include "output/suggest/suggest_text.h"

#include "output/suggest/suggest_words.h"
#include "output/words/load_words.h"
#include "output/words/phrases.h"
#include "output/words/unknown_lines.h"

#define SHARDS_SHOWN 40u /* of each service */
#define MOVES_IN_LINE 4u
#define NAMES_SHOWN 3u
#define MISSED_SHOWN 3u

static bool was_stopped(const struct suggest_facts *f)
{
	return work_ended(analysis_work_limit(f->analysis));
}

/* ---- warnings, which all formats have ---- */

static void warn_of_missing_data(const struct suggest_facts *f, struct answer_form *a)
{
	const struct state *start = analysis_start(f->analysis);
	CLEANUP(vec_release) VEC(uint32_t) shards = {0};

	VEC_EACH(g, &f->suggestions->shards)
		if (start && has_nothing_to_copy(start, g->shard))
			vec_push(&shards, g->shard);
	if (shards.len)
		answer_line(a, LABEL_RISK, "too few replicas are left to copy the data of %s",
		            answer_list(a, shards.at, shards.len, NAMES_SHOWN, sb_add_name_of_shard));
}

void answer_suggest_warnings(const struct suggest_facts *f, struct answer_form *a)
{
	const struct suggestions *s = f->suggestions;
	CLEANUP(sb_release) struct strbuf overload = {0};

	if (s->knows_load && !s->tried_failures && !was_stopped(f))
		answer_line(a, LABEL_NOT_CHECKED, "the load, because 'survive' requires no failure for it");
	warn_of_missing_data(f, a);
	if (s->of_leaders && s->overloaded != NO_DOMAIN) {
		sb_add_overload(&overload, a->model, s->overloaded, &s->load, LOAD_STILL);
		answer_line(a, LABEL_LOAD, "%s", sb_text(&overload));
	}
}

/* ---- the table ---- */

/* Columns that only some tables have. */
struct move_columns { bool shard, across, missed, cost; };

/* Returns the widest domain around `place` that doesn't contain `other`. */
static place_id widest_without(const struct model *m, place_id place, place_id other)
{
	if (place >= m->ndomains || other >= m->ndomains)
		return place;
	while (place != ROOT && !domain_contains(m, m->domains[place].parent, other))
		place = m->domains[place].parent;
	return place;
}

static bool moves_across_domains(const struct model *m, const struct shard_moves *g)
{
	for (uint32_t i = 0; i < g->nmoves; i++)
		if (widest_without(m, g->moves[i].from, g->moves[i].to) != g->moves[i].from)
			return true;
	return false;
}

static struct move_columns choose_columns(const struct model *m, const struct suggestions *s)
{
	struct move_columns has = {false};

	VEC_EACH(g, &s->shards) {
		const struct infeasibility *left = g->why_incomplete;

		has.shard |= m->services[model_service_of(m, g->shard)].nshards > 1;
		has.across |= !s->of_leaders && moves_across_domains(m, g);
		has.missed |= left && left->missed.nspread + left->missed.nsurvive;
		has.cost |= g->cost_before > 0;
	}
	return has;
}

static void add_headings(struct answer_form *a, const struct suggestions *s,
                         struct move_columns has)
{
	const char *titles[MOST_ANSWER_COLUMNS] = {"Service"};
	size_t n = 1;

	if (has.shard)
		titles[n++] = "Shard";
	titles[n++] = s->of_leaders ? "Change" : "Move";
	if (has.across)
		titles[n++] = "Across";
	if (has.missed)
		titles[n++] = "Still misses";
	if (has.cost) {
		titles[n++] = "Per month";
		titles[n++] = "Now";
	}
	answer_headings_of(a, titles);
	VEC_EACH(g, &s->shards)
		if (g->nmoves > MOVES_IN_LINE)
			a->wrapping = UINT8_MAX;
}

static void add_change_cell(struct answer_form *a, const struct shard_moves *g)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (g->cost_before > 0) {
		answer_cell(a, TONE_STRONG, "lead from {place %u}", g->led_from);
		return;
	}
	if (!g->order) {
		sb_add_moves(&text, a->model, g);
		answer_cell(a, TONE_STRONG, "%s", sb_text(&text));
		return;
	}
	for (uint32_t i = 0; i < shard_size(a->model, g->shard); i++) {
		sb_add(&text, i ? ", " : "");
		sb_add_place(&text, a->model, g->order[i]);
	}
	answer_cell(a, TONE_STRONG, "reorder to %s", sb_text(&text));
}

static void add_across_cell(struct answer_form *a, const struct shard_moves *g)
{
	const struct model *m = a->model;
	CLEANUP(sb_release) struct strbuf text = {0};

	for (uint32_t i = 0; i < g->nmoves; i++) {
		const place_id from = g->moves[i].from, to = g->moves[i].to;

		sb_add_phrase(&text, m, "%s{place %u} to {place %u}", i ? ", " : "",
		              widest_without(m, from, to), widest_without(m, to, from));
	}
	answer_cell(a, TONE_PLAIN, "%s", sb_text(&text));
}

static void add_move_row(struct answer_form *a, const struct shard_moves *g,
                         struct move_columns has)
{
	answer_row(a);
	answer_cell(a, TONE_PLAIN, "{service %u}", model_service_of(a->model, g->shard));
	if (has.shard)
		answer_cell(a, TONE_PLAIN, "{shard %u}", g->shard);
	add_change_cell(a, g);
	if (has.across)
		add_across_cell(a, g);
	if (has.missed && g->why_incomplete)
		answer_cell(a, TONE_BAD, "%s", list_goals(a, &g->why_incomplete->missed));
	if (g->cost_before > 0) {
		answer_cell(a, TONE_PLAIN, "{money %f}", g->cost_after);
		answer_cell(a, TONE_PLAIN, "{money %f}", g->cost_before);
	}
}

static void add_move_rows(struct answer_form *a, const struct suggestions *s)
{
	const struct move_columns has = choose_columns(a->model, s);

	add_headings(a, s, has);
	for (size_t first = 0, end = 0; first < s->shards.len; first = end) {
		const uint32_t service = model_service_of(a->model, s->shards.at[first].shard);

		while (end < s->shards.len &&
		       model_service_of(a->model, s->shards.at[end].shard) == service)
			end++;
		const size_t shown = answer_limit(a, end - first, SHARDS_SHOWN);

		for (size_t i = first; i < first + shown; i++)
			add_move_row(a, &s->shards.at[i], has);
		if (end - first == shown)
			continue;
		answer_row(a);
		answer_cell(a, TONE_FAINT, "and %zu more of {service %u}", end - first - shown, service);
		answer_line(a, LABEL_MORE, "--format csv lists every shard");
	}
}

/* ---- lines about the moves ---- */

static bool moves_service(const struct model *m, const struct suggestions *s, uint32_t service)
{
	const struct service *sv = &m->services[service];

	VEC_EACH(g, &s->shards)
		if (g->shard - sv->first_shard < sv->nshards)
			return true;
	return false;
}

/* Explains the moves of services that may not have the requirement themselves. */
static void add_inherited_goals(struct answer_form *a, const struct suggestions *s)
{
	VEC_EACH(need, &s->broken_needs)
		if (moves_service(a->model, s, need->needed))
			answer_line(a, LABEL_WHY, "{service %u} needs {service %u} for 'survive: {text %s}'",
			            need->service, need->needed, need->goal);
}

static void add_bytes_to_copy(struct answer_form *a, const struct suggestions *s)
{
	double bytes = 0;

	VEC_EACH(g, &s->shards) {
		const uint32_t fragments = shard_semantics(a->model, g->shard)->min_fragments;
		const double size = a->model->services[model_service_of(a->model, g->shard)].size;

		if (size > 0 && fragments)
			bytes += g->nmoves * (size / fragments);
	}
	if (bytes > 0)
		answer_line(a, LABEL_COST, "{size %f} to copy", bytes);
}

static void add_latencies(struct answer_form *a, const struct suggestions *s)
{
	VEC_EACH(c, &s->latencies) {
		CLEANUP(sb_release) struct strbuf text = {0};

		if (duration_max(c->before.worst, c->after.worst) == c->before.worst &&
		    duration_max(c->before.typical, c->after.typical) == c->before.typical)
			continue;
		sb_add_latency_change(&text, a->model, c);
		answer_line(a, LABEL_SLOWER, "%s", sb_text(&text));
		answer_subject(a, "{service %u}", c->service);
	}
}

static void add_search_limits(struct answer_form *a, const struct suggestions *s)
{
	CLEANUP(vec_release) VEC(uint32_t) shards = {0};

	VEC_EACH(g, &s->shards)
		if (!g->fewest)
			vec_push(&shards, g->shard);
	if (shards.len)
		answer_line(a, LABEL_NOT_CHECKED, "whether fewer moves are enough for %s",
		            answer_list(a, shards.at, shards.len, NAMES_SHOWN, sb_add_name_of_shard));
}

static void add_missed(const struct suggest_facts *f, struct answer_form *a)
{
	ARRAY_EACH(doubt, f->suggestions->doubts, MIN(f->suggestions->ndoubts, (size_t)MISSED_SHOWN))
		answer_line(a, LABEL_UNKNOWN, "%s", *doubt);
	for (size_t i = 0; i < f->nmissed && i < MISSED_SHOWN; i++)
		answer_line(a, LABEL_RISK, "%s", f->missed[i]);
	if (f->nmissed > MISSED_SHOWN)
		answer_line(a, LABEL_RISK, "and %zu more, which 'faultline check' lists",
		            f->nmissed - MISSED_SHOWN);
}

/* ---- headlines ---- */

static uint64_t count_moves(const struct suggestions *s)
{
	uint64_t n = 0;

	VEC_EACH(g, &s->shards)
		n += g->nmoves;
	return n;
}

/* Returns whether it is certain that moves can't fix what is left. */
static bool is_all_proven(const struct suggestions *s)
{
	VEC_EACH(d, &s->missed.all)
		if (d->is_about_placement && is_move(d->advice->at->change.edits))
			return false;
	VEC_EACH(u, &s->unsolved)
		if (!u->why->proven)
			return false;
	return true;
}

static void headline_with_obstacles(const struct suggestions *s, uint32_t ncauses,
                                    struct answer_form *a)
{
	const uint64_t moves = count_moves(s);

	if (moves)
		answer_headline(a, "partly fixable", TONE_WARNING,
		                "moving {count %ju|replica|replicas} helps, but "
		                "{count %u|service needs|services need} more.", moves, ncauses);
	else if (is_all_proven(s))
		answer_headline(a, "no move helps", TONE_BAD,
		                "{count %u|service needs|services need} another change.", ncauses);
	else
		answer_headline(a, "no move found", TONE_BAD,
		                "{count %u|service still misses|services still miss} requirements.", ncauses);
}

static void headline_without_obstacles(const struct suggest_facts *f, struct answer_form *a)
{
	const struct state *start = analysis_start(f->analysis);
	const uint64_t moves = count_moves(f->suggestions);
	const bool may_wait = start && (moves || f->nmissed);
	const char *awaited = may_wait ? name_awaited(a, start, f->suggestions) : NULL;

	if (was_stopped(f))
		answer_headline(a, "incomplete", TONE_WARNING,
		                "the search was stopped after it had found {count %ju|move|moves}.", moves);
	else if (f->suggestions->ndoubts && moves)
		answer_headline(
			a, "can't tell", TONE_WARNING,
			"moving {count %ju|replica|replicas} helps, but requirements stay in doubt.", moves);
	else if (f->suggestions->ndoubts && !f->nmissed)
		answer_headline(a, "can't tell", TONE_WARNING,
		                "nothing has to move, but requirements are in doubt.");
	else if (moves && awaited)
		answer_headline(a, "fixable", TONE_STRONG,
		                "moving {count %ju|replica|replicas} meets all requirements once %s is back.",
		                moves, awaited);
	else if (moves)
		answer_headline(a, "fixable", TONE_STRONG,
		                "moving {count %ju|replica|replicas} meets all requirements.", moves);
	else if (awaited)
		answer_headline(a, "nothing to move", TONE_WARNING,
		                "all requirements are met once %s is back.", awaited);
	else if (f->nmissed)
		answer_headline(a, "no move helps", TONE_BAD, "some requirements need another change.");
	else
		answer_headline(a, "nothing to move", TONE_STRONG, "all requirements are met.");
}

static void headline_without_changes(const struct suggest_facts *f, struct answer_form *a)
{
	const struct suggestions *s = f->suggestions;

	if (was_stopped(f))
		answer_headline(a, "incomplete", TONE_WARNING, "the search was stopped.");
	else if (s->overloaded != NO_DOMAIN)
		answer_headline(a, "no order helps", TONE_BAD, "a single failure overloads a machine.");
	else if (s->knows_load && s->tried_failures)
		answer_headline(a, "nothing to change", TONE_STRONG,
		                "no single failure in 'survive' overloads a machine.");
	else if (s->unpriced)
		answer_headline(a, "can't tell", TONE_WARNING, "there is nothing to compare leaders by.");
	else if (s->requires_shared)
		answer_headline(a, "nothing to change", TONE_STRONG,
		                "no other leader saves 10%% and meets the requirements.");
	else
		answer_headline(a, "nothing to change", TONE_STRONG, "no other leader saves 10%%.");
}

static void answer_leaders(const struct suggest_facts *f, struct answer_form *a)
{
	const struct suggestions *s = f->suggestions;
	size_t orders = 0;

	VEC_EACH(g, &s->shards)
		orders += g->order != NULL;
	const size_t leaders = s->shards.len - orders;
	if (leaders && orders)
		answer_headline(a, "reorder", TONE_STRONG, "{count %zu|shard needs|shards need} another "
		                "leader or order of followers.", s->shards.len);
	else if (leaders)
		answer_headline(a, "reorder", TONE_STRONG, "{count %zu|shard costs|shards cost} less with "
		                "another leader.", leaders);
	else if (orders)
		answer_headline(a, "reorder", TONE_STRONG, "{count %zu|shard needs|shards need} another "
		                "order of followers.", orders);
	else
		headline_without_changes(f, a);
	if (s->unpriced && !s->knows_load) {
		answer_line(a, LABEL_FIND_OUT, "for cheaper leaders, set 'price' and 'traffic'");
		answer_line(a, LABEL_FIND_OUT, "for followers that can carry the load, pass --load 60%%");
	}
}

void answer_suggestions(const struct suggest_facts *f, struct answer_form *moves,
                        struct answer_form *obstacles)
{
	const struct suggestions *s = f->suggestions;

	add_move_rows(moves, s);
	answer_suggest_warnings(f, moves);
	add_latencies(moves, s);
	add_search_limits(moves, s);
	if (s->of_leaders) {
		answer_leaders(f, moves);
		return;
	}
	const uint32_t ncauses = answer_obstacles(f, obstacles);
	if (ncauses)
		headline_with_obstacles(s, ncauses, moves);
	else
		headline_without_obstacles(f, moves);
	add_inherited_goals(moves, s);
	add_bytes_to_copy(moves, s);
	add_missed(f, moves);
	answer_add_guesses(moves);
}
