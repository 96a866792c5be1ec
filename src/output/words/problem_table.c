/* problem_table - a row for each root cause, and a line for each chain of services that wait */
#include "output/words/problem_table.h"

#include <string.h>

#include "output/words/loss_lines.h"
#include "output/words/outcome_text.h"
#include "output/words/quorum_words.h"
#include "output/words/vocabulary.h"

enum {
	MAX_PROBLEMS = 200,
	FEW_WAITING = 2, /* more services that would only wait have no rows beside their chain */
	MAX_CHAINS = 4,
	MAX_NAMED = 3,
};

typedef VEC(uint32_t) service_list;

/* Returns a table with only some lines of another one. It borrows both. */
static struct outcome_table table_of_lines(const struct outcome_table *t,
                                           struct outcome_line *lines, size_t n)
{
	struct outcome_table part = *t;

	part.lines.at = lines;
	part.lines.len = n;
	return part;
}

static const char *name_of_problem(struct document *doc, const struct outcome_line *line)
{
	const struct service *sv = &doc->model->services[line->service];

	if (sv->quorum_name)
		return document_text(doc, "{text %s} of {service %u}", sv->quorum_name, sv->owner);
	return document_name_of_line(doc, line);
}

/* ---- chains ---- */

/* Lists the services that wait for `awaited`, and aren't in a chain yet. */
static void list_waiting(const struct outcome_table *t, uint32_t awaited, bool *is_linked,
                         service_list *ret)
{
	VEC_EACH(line, &t->lines)
		if (line->now->waits_for == awaited && !is_linked[line->service]) {
			is_linked[line->service] = true;
			vec_push(ret, line->service);
		}
}

static const char *name_event(const struct outcome_line *root, enum mood mood)
{
	const struct quorum_count *q = &root->now->quorum;

	if (q->margin == QUORUM_LOST && q->needed > 1)
		return mood == MOOD_IS ? "lost quorum" : "would lose quorum";
	if (q->unit == UNIT_PRIMARY && !q->up)
		return mood == MOOD_IS ? "lost the primary" : "would lose the primary";
	if (!root->now->outcome.live && mood == MOOD_IS)
		return "stopped with no replica up";
	return mood == MOOD_IS ? "stopped" : "would stop";
}

/* Adds "consul lost quorum, so vault and api wait". Returns false if nothing waits for the root. */
static bool add_chain(struct document *doc, const struct outcome_table *t,
                      const struct outcome_line *root, bool *is_linked, enum mood mood)
{
	CLEANUP(vec_release) service_list waiting = {0};

	is_linked[root->service] = true;
	list_waiting(t, root->service, is_linked, &waiting);
	for (size_t i = 0; i < waiting.len; i++)
		list_waiting(t, waiting.at[i], is_linked, &waiting);
	if (!waiting.len)
		return false;
	const char *verb = waiting.len == 1 ? "waits" : "wait";

	document_line(doc, LABEL_WHY, "%s %s, so %s %s", name_of_problem(doc, root),
	              name_event(root, mood),
	              document_list(doc, waiting.at, waiting.len, MAX_NAMED, sb_add_name_of_service),
	              mood == MOOD_IS ? verb : "would wait");
	return true;
}

/* Returns the services that are in a chain, [nservices], for the caller to free. */
static bool *add_chains(struct document *doc, const struct outcome_table *t, enum mood mood)
{
	bool *is_linked = xcalloc(t->model->nservices + 1ul, sizeof(*is_linked));
	CLEANUP(free_pointer) bool *is_awaited = xcalloc(t->model->nservices + 1ul, sizeof(bool));
	int nchains = 0;

	VEC_EACH(line, &t->lines)
		if (line->now->waits_for != NO_SERVICE)
			is_awaited[line->now->waits_for] = true;
	VEC_EACH(line, &t->lines) {
		const bool is_root = line->now->waits_for == NO_SERVICE && line->flags & STOP_FLAGS;

		if (is_root && is_awaited[line->service] && nchains < MAX_CHAINS)
			nchains += add_chain(doc, t, line, is_linked, mood);
	}
	return is_linked;
}

/* Returns whether a chain says all about a line. */
static bool only_waits(const struct outcome_line *line, const bool *is_linked)
{
	return health_of(line->flags) == HEALTH_WAITS && is_linked[line->service] &&
	       !(line->flags & DATA_FLAGS);
}

/* ---- the problems now ---- */

static void add_quorum_of_problem(struct document *doc, const struct outcome_line *line)
{
	static const uint16_t unnumbered_sides[2];

	document_cell(
		doc, line->now->quorum.margin == QUORUM_LOST ? TONE_BAD : TONE_PLAIN, "%s",
		TEXT(&doc->arena, sb_add_quorum, doc->model, line->now, unnumbered_sides, WORDING_FULL));
}

static void add_problem_row(struct document *doc, const struct outcome_line *line)
{
	const enum health now = health_of_requests(line->flags);
	const struct health_details details = {.slower = line->slower,
	                                       .waits_for = line->now->waits_for};
	const char *word = TEXT(&doc->arena, sb_add_health, doc->model, now, &details);

	if (now == HEALTH_CUT_OFF && line->ncut_off < line->nshards)
		word = document_text(doc, "%s in %u of %u", word, line->ncut_off, line->nshards);
	document_row(doc)->service = line->service + 1;
	document_cell(doc, health_terms[now].tone, "%s", word);
	document_cell(doc, TONE_STRONG, "%s", name_of_problem(doc, line));
	add_quorum_of_problem(doc, line);
}

static bool needs_row(const struct outcome_line *line, const bool *is_linked)
{
	const enum health now = health_of_requests(line->flags);

	return now == HEALTH_WAITS ? !is_linked[line->service] :
	                             health_is_problem(now) && now != HEALTH_PAUSE;
}

static void add_problem_rows(struct document *doc, const struct outcome_table *t,
                             const bool *is_linked)
{
	CLEANUP(vec_release) outcome_line_list lines = {0};

	outcome_table_worst_lines(t, &lines);
	VEC_KEEP(line, &lines, needs_row(*line, is_linked));
	const size_t shown = document_limit(doc, lines.len, MAX_PROBLEMS);

	ARRAY_EACH(line, lines.at, shown)
		add_problem_row(doc, *line);
	if (shown < lines.len) {
		document_row(doc);
		document_cell(doc, TONE_FAINT, "and %zu more", lines.len - shown);
	}
}

/* The line `more` names an option of `whatif`. */
static void drop_hint_at_option(struct document *doc)
{
	VEC_KEEP(line, &doc->lines, line->label != LABEL_MORE);
}

void document_add_problems(struct document *doc, const struct outcome_table *t)
{
	CLEANUP(free_pointer) bool *is_linked = add_chains(doc, t, MOOD_IS);

	add_problem_rows(doc, t, is_linked);
	document_add_loss_condition_of(doc, t);
	document_add_sides(doc, t);
	document_add_causes(doc, t, DETAIL_DECISIVE);
	document_add_pauses(doc, t, DETAIL_DECISIVE);
	drop_hint_at_option(doc);
}

static bool is_unnamed_root(const struct outcome_line *line, const bool *is_linked)
{
	return line->flags & STOP_FLAGS && line->now->waits_for == NO_SERVICE &&
	       !is_linked[line->service];
}

/* Adds "etcd and vault lost quorum", for all roots with the same event as `first`. */
static void add_equal_roots(struct document *doc, const struct outcome_table *t,
                            const struct outcome_line *first, bool *is_linked)
{
	const char *event = name_event(first, MOOD_IS);
	CLEANUP(vec_release) service_list roots = {0};

	VEC_EACH(line, &t->lines)
		if (is_unnamed_root(line, is_linked) && !strcmp(name_event(line, MOOD_IS), event)) {
			is_linked[line->service] = true;
			vec_push(&roots, line->service);
		}
	document_line(doc, LABEL_WHY, "%s %s",
	              document_list(doc, roots.at, roots.len, MAX_NAMED, sb_add_row_name), event);
}

void document_add_root_causes(struct document *doc, const struct outcome_table *t)
{
	CLEANUP(free_pointer) bool *is_linked = add_chains(doc, t, MOOD_IS);

	VEC_EACH(line, &t->lines)
		if (is_unnamed_root(line, is_linked))
			add_equal_roots(doc, t, line, is_linked);
	document_add_causes_of_stops(doc, t);
}

/* ---- the problems after a step ---- */

static void add_future_row(struct document *doc, const struct outcome_line *line)
{
	const struct health_details details = {
		.pause = line->pause, .slower = line->slower, .waits_for = line->now->waits_for};
	CLEANUP(sb_release) struct strbuf then = {0};

	sb_add_future_health(&then, doc->model, health_of_requests(line->flags), &details);
	if (line->flags & DATA_FLAGS) {
		sb_add(&then, ", ");
		sb_add_missing_data(&then, missing_data_per_shard(line->now->missing), MOOD_WOULD);
	}
	document_row(doc)->service = line->service + 1;
	document_cell(doc, TONE_STRONG, "%s", name_of_problem(doc, line));
	add_quorum_of_problem(doc, line);
	document_cell(doc, health_terms[health_of(line->flags)].tone, "%s", sb_text(&then));
}

void document_add_future_problems(struct document *doc, const struct outcome_table *t,
                                  const shard_flags *fresh)
{
	CLEANUP(vec_release) VEC(struct outcome_line) harmed = {0};
	CLEANUP(vec_release) outcome_line_list lines = {0};

	VEC_EACH(line, &t->lines)
		if (health_is_problem(health_of(fresh[line - t->lines.at])))
			vec_push(&harmed, *line);
	const struct outcome_table part = table_of_lines(t, harmed.at, harmed.len);
	CLEANUP(free_pointer) bool *is_linked = add_chains(doc, &part, MOOD_WOULD);
	size_t nwaiting = 0;

	outcome_table_worst_lines(&part, &lines);
	VEC_EACH(line, &lines)
		nwaiting += only_waits(*line, is_linked);
	VEC_KEEP(line, &lines, nwaiting <= FEW_WAITING || !only_waits(*line, is_linked));
	ARRAY_EACH(line, lines.at, MIN(lines.len, (size_t)MAX_PROBLEMS))
		add_future_row(doc, *line);
	document_add_loss_condition_of(doc, &part);
	document_add_causes_of_stops(doc, &part);
	drop_hint_at_option(doc);
}
