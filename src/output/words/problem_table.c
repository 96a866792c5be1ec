/* problem_table - a row for each root cause, and a line for each chain of services that wait */
#include "output/words/problem_table.h"

#include <string.h>

#include "output/words/loss_lines.h"
#include "output/words/outcome_text.h"
#include "output/words/quorum_words.h"
#include "output/words/vocabulary.h"

enum {
	MAX_PROBLEMS = 200, /* each costs an evaluation */
	FEW_PROBLEMS = 4,   /* of more, those with the same texts share a row */
	FEW_WAITING = 2,    /* more services that would only wait have no rows beside their chain */
	MAX_CHAINS = 4,
	MAX_LINKS = 6,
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

/* Lists the services that wait for one of `awaited`, and aren't in a chain yet. */
static void list_waiting(const struct outcome_table *t, const service_list *awaited,
                         bool *is_linked,
                         service_list *ret)
{
	VEC_EACH(line, &t->lines)
		VEC_EACH(service, awaited)
			if (line->now->waits_for == *service && !is_linked[line->service]) {
				is_linked[line->service] = true;
				vec_push(ret, line->service);
			}
}

/* Adds "consul lost quorum → vault → api → web". Returns false if nothing waits for the root. */
static bool add_chain(struct document *doc, const struct outcome_table *t,
                      const struct outcome_line *root, bool *is_linked, const char *arrow)
{
	const struct quorum_count *q = &root->now->quorum;
	const char *event = q->margin == QUORUM_LOST && q->needed > 1 ? "lost quorum" : "stopped";
	const char *text = document_text(doc, "%s %s", name_of_problem(doc, root), event);
	CLEANUP(vec_release) service_list link = {0};
	int nlinks = 0;

	is_linked[root->service] = true;
	vec_push(&link, root->service);
	for (; nlinks <= MAX_LINKS; nlinks++) {
		service_list next = {0};

		list_waiting(t, &link, is_linked, &next);
		vec_free(&link);
		link = next;
		if (!link.len)
			break;
		const char *names = document_list(doc, link.at, link.len, MAX_NAMED,
		                                  sb_add_name_of_service);

		text = document_text(doc, "%s %s %s", text, arrow, nlinks < MAX_LINKS ? names : "others");
	}
	if (nlinks)
		document_line(doc, LABEL_WHY, "%s", text);
	return nlinks > 0;
}

/* Returns the services that are in a chain, [nservices], for the caller to free. */
static bool *add_chains(struct document *doc, const struct outcome_table *t, const char *arrow)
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
			nchains += add_chain(doc, t, line, is_linked, arrow);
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

struct problem_row {
	const struct outcome_line *line;
	struct strbuf data;
	struct document ways_out;
	uint32_t nothers; /* further lines with the same texts */
};
typedef VEC(struct problem_row) problem_rows;

static void release_row(struct problem_row *row)
{
	sb_release(&row->data);
	document_release(&row->ways_out);
}

static struct problem_row find_row(const struct outcome_table *t, const struct outcome_line *line,
                                   const struct ways_out *ways)
{
	struct outcome_line only = *line;
	const struct outcome_table part = table_of_lines(t, &only, 1);
	struct problem_row row = {.line = line, .ways_out.model = t->model};

	sb_add_data(&row.data, line->now);
	document_add_ways_out(&row.ways_out, &part, ways, DETAIL_DECISIVE);
	return row;
}

static bool have_same_texts(const struct problem_row *a, const struct problem_row *b)
{
	if (strcmp(sb_text(&a->data), sb_text(&b->data)) != 0 ||
	    a->ways_out.lines.len != b->ways_out.lines.len)
		return false;
	for (size_t i = 0; i < a->ways_out.lines.len; i++)
		if (strcmp(a->ways_out.lines.at[i].text, b->ways_out.lines.at[i].text) != 0)
			return false;
	return true;
}

static void merge_equal_rows(problem_rows *rows)
{
	size_t kept = 0;

	VEC_EACH(row, rows) {
		size_t same = 0;

		while (same < kept && !have_same_texts(&rows->at[same], row))
			same++;
		if (same == kept) {
			rows->at[kept++] = *row;
		} else {
			rows->at[same].nothers++;
			release_row(row);
		}
	}
	rows->len = kept;
}

static void add_way_out_cell(struct document *doc, const struct document_line *way, bool is_first)
{
	const char *label = is_first ? "way out: " : way->label == LABEL_THEN ? "then " : "";

	if (way->command)
		document_cell(doc, TONE_PLAIN, "%s%s: %s", label, way->text, way->command);
	else
		document_cell(doc, TONE_PLAIN, "%s%s", label, way->text);
}

static void add_missing_way_out(struct document *doc, const struct outcome_line *line)
{
	if (line->now->waits_for != NO_SERVICE)
		document_cell(doc, TONE_PLAIN, "waits for {service %u}", line->now->waits_for);
	else if (!(line->flags & (SHARD_WRITES_LOST | SHARD_DATA_LOST)))
		document_cell(doc, TONE_FAINT, "no recovery is known");
}

/* Each further way out has a row of its own. */
static void add_problem_row(struct document *doc, const struct problem_row *row)
{
	const struct outcome_line *line = row->line;
	const char *name = name_of_problem(doc, line);

	if (row->nothers)
		name = document_text(doc, "%s and %u more", name, row->nothers);
	document_row(doc);
	document_cell(doc, TONE_STRONG, "%s", name);
	if (line->now->quorum.margin == QUORUM_LOST && !row->nothers)
		document_cell(
			doc, TONE_BAD, "%s",
			TEXT(&doc->arena, sb_add_quorum, doc->model, line->now, line->sides, WORDING_SHORT));
	if (line->flags & DATA_FLAGS)
		document_cell(doc, health_terms[health_of_data(line->flags)].tone, "%s",
		              sb_text(&row->data));
	if (!row->ways_out.lines.len)
		add_missing_way_out(doc, line);
	VEC_EACH(way, &row->ways_out.lines) {
		if (way > row->ways_out.lines.at) {
			document_row(doc);
			document_cell(doc, TONE_PLAIN, "%s", "");
		}
		add_way_out_cell(doc, way, way == row->ways_out.lines.at);
	}
}

static void add_problem_rows(struct document *doc, const struct outcome_table *t,
                             const struct ways_out *ways, const bool *is_linked)
{
	CLEANUP(vec_release) outcome_line_list lines = {0};
	CLEANUP(vec_release) problem_rows rows = {0};
	size_t hidden = 0;

	outcome_table_worst_lines(t, &lines);
	VEC_KEEP(line, &lines, health_is_problem(health_of_snapshot((*line)->now)) ||
	                       (*line)->now->outcome.incomplete);
	VEC_EACH(line, &lines) {
		if (rows.len == MAX_PROBLEMS) {
			hidden++;
			continue;
		}
		struct problem_row row = find_row(t, *line, ways);

		if (only_waits(*line, is_linked) && !row.ways_out.lines.len)
			release_row(&row);
		else
			vec_push(&rows, row);
	}
	if (rows.len > FEW_PROBLEMS)
		merge_equal_rows(&rows);
	VEC_EACH(row, &rows) {
		add_problem_row(doc, row);
		release_row(row);
	}
	if (hidden) {
		document_row(doc);
		document_cell(doc, TONE_FAINT, "and %zu more", hidden);
	}
}

/* The line `more` names an option of `whatif`. */
static void drop_hint_at_option(struct document *doc)
{
	VEC_KEEP(line, &doc->lines, line->label != LABEL_MORE);
}

void document_add_problems(struct document *doc, const struct outcome_table *t,
                           const struct ways_out *ways, const char *arrow)
{
	CLEANUP(free_pointer) bool *is_linked = add_chains(doc, t, arrow);

	add_problem_rows(doc, t, ways, is_linked);
	document_add_loss_condition_of(doc, t);
	document_add_sides(doc, t);
	document_add_causes(doc, t, DETAIL_DECISIVE);
	document_add_pauses(doc, t, DETAIL_DECISIVE);
	drop_hint_at_option(doc);
}

/* ---- the problems after a step ---- */

static void add_future_cell(struct document *doc, const struct outcome_line *line,
                            enum health c)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_future_health(&text, doc->model, c, &(struct health_details){
		.pause = line->pause, .slower = line->slower, .waits_for = line->now->waits_for});
	document_cell(doc, health_terms[c].tone, "%s", sb_text(&text));
}

static void add_future_row(struct document *doc, const struct outcome_line *line)
{
	const struct missing_data missing = missing_data_of(&line->now->outcome);
	CLEANUP(sb_release) struct strbuf quorum = {0};

	sb_add_quorum(&quorum, doc->model, line->now, line->sides, WORDING_FULL);
	document_row(doc);
	document_cell(doc, TONE_STRONG, "%s", name_of_problem(doc, line));
	document_cell(doc, TONE_PLAIN, "%s", sb_text(&quorum));
	add_future_cell(doc, line, health_of_requests(line->flags));
	if (line->flags & DATA_FLAGS)
		document_cell(doc, tone_of_missing_data(missing), "%s",
		              TEXT(&doc->arena, sb_add_missing_data, missing, MOOD_WOULD));
}

void document_add_future_problems(struct document *doc, const struct outcome_table *t,
                                  const shard_flags *fresh, const char *arrow)
{
	CLEANUP(vec_release) VEC(struct outcome_line) harmed = {0};
	CLEANUP(vec_release) outcome_line_list lines = {0};

	VEC_EACH(line, &t->lines)
		if (health_is_problem(health_of(fresh[line - t->lines.at])))
			vec_push(&harmed, *line);
	const struct outcome_table part = table_of_lines(t, harmed.at, harmed.len);
	CLEANUP(free_pointer) bool *is_linked = add_chains(doc, &part, arrow);

	size_t nwaiting = 0;

	outcome_table_worst_lines(&part, &lines);
	VEC_EACH(line, &lines)
		nwaiting += only_waits(*line, is_linked);
	VEC_EACH(line, &lines)
		if ((nwaiting <= FEW_WAITING || !only_waits(*line, is_linked)) &&
		    doc->rows.len < MAX_PROBLEMS)
			add_future_row(doc, *line);
	document_add_loss_condition_of(doc, &part);
	document_add_causes(doc, &part, DETAIL_DECISIVE);
	drop_hint_at_option(doc);
}
