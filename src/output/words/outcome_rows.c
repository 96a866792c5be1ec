/* outcome_rows - the table of services in an answer: root causes first, and equal rows folded */
#include "output/words/outcome_text.h"

#include <string.h>

#include "engine/harm.h"
#include "output/words/forecast_words.h"
#include "output/words/loss_lines.h"
#include "output/words/phrases.h"
#include "output/words/quorum_words.h"
#include "output/words/unit_words.h"
#include "output/words/vocabulary.h"

enum {
	MAX_ROWS = 16,
	MAX_SCREEN_ROWS = 200,
	MAX_ROWS_OF_SERVICE = 4, /* in a table that is too long */
};

/* ---- the order of rows ---- */

/* A service in the forest of causes. Its children wait for it, or are quorums that it implies. */
struct service_node {
	outcome_line_list lines; /* the worst first */
	VEC(uint32_t) children;
	bool has_parent, is_listed;
};

struct listed_line { const struct outcome_line *line; uint8_t depth; };
typedef VEC(struct listed_line) listed_lines;

static bool is_affected(const struct outcome_line *line)
{
	return line->flags || line->pause || line->unknowns || line->now->handicap;
}

/* A pause is over by now. */
static shard_flags shown_flags(const struct outcome_line *line, enum row_tense tense)
{
	return tense == TENSE_NOW ? line->flags & ~SHARD_PAUSE : line->flags;
}

static int worst_shown_first(const void *pa, const void *pb, void *context)
{
	const enum row_tense *tense = context;
	const struct outcome_line *a = *(const struct outcome_line *const *)pa;
	const struct outcome_line *b = *(const struct outcome_line *const *)pb;

	return outcome_lines_compare(a, b, shown_flags(a, *tense) | shown_flags(b, *tense));
}

/* Returns the service that passes its problem on to this line, or NO_SERVICE. */
static uint32_t find_cause(const struct outcome_table *t, const struct outcome_line *line,
                           enum row_tense tense)
{
	if (line->now->waits_for != NO_SERVICE)
		return line->now->waits_for;
	if (line->now->limited_by != NO_SERVICE)
		return line->now->limited_by;
	if (health_of_requests(shown_flags(line, tense)) != HEALTH_PAUSE)
		return NO_SERVICE;
	const struct pause wait = state_outcome(t->state, line->paused_shard)->wait;

	return wait.length ? service_owner(t->model, wait.cause) : NO_SERVICE;
}

static uint32_t find_parent(const struct outcome_table *t, const struct service_node *nodes,
                            uint32_t service, enum row_tense tense)
{
	const uint32_t owner = service_owner(t->model, service);
	const uint32_t cause = find_cause(t, nodes[service].lines.at[0], tense);

	if (owner != service)
		return nodes[owner].lines.len ? owner : NO_SERVICE;
	if (cause == NO_SERVICE || service_owner(t->model, cause) == service ||
	    !nodes[cause].lines.len)
		return NO_SERVICE;
	const shard_flags of_cause = shown_flags(nodes[cause].lines.at[0], tense);

	return of_cause & (STOP_FLAGS | SHARD_SOME_CLIENTS | SHARD_PAUSE) ? cause : NO_SERVICE;
}

/* A quorum comes first: its row only says "its masters", so it must follow that of its owner. */
static int quorums_first(const void *pa, const void *pb, void *context)
{
	const struct service *services = context;
	const bool is_a = services[*(const uint32_t *)pa].quorum_name != NULL;
	const bool is_b = services[*(const uint32_t *)pb].quorum_name != NULL;

	return is_b - is_a;
}

/* Lists a service and all below it, without recursion: a chain can have thousands of links. */
static void list_tree(struct service_node *nodes, uint32_t root, listed_lines *ret)
{
	CLEANUP(vec_release) VEC(struct waiting_node { uint32_t service; uint8_t depth; }) stack = {0};

	vec_push(&stack, (struct waiting_node){root, 0});
	while (stack.len) {
		const struct waiting_node next = stack.at[--stack.len];
		struct service_node *node = &nodes[next.service];
		const uint8_t below = next.depth < UINT8_MAX ? (uint8_t)(next.depth + 1) : UINT8_MAX;

		if (node->is_listed)
			continue;
		node->is_listed = true;
		VEC_EACH(line, &node->lines)
			vec_push(ret, (struct listed_line){*line, next.depth});
		for (size_t i = node->children.len; i-- > 0;)
			vec_push(&stack, (struct waiting_node){node->children.at[i], below});
	}
}

/* `lines` has the worst first. Services that wait for each other come after those with a root. */
static void list_by_cause(const struct outcome_table *t, const outcome_line_list *lines,
                          enum row_tense tense, listed_lines *ret)
{
	const struct model *m = t->model;
	CLEANUP(free_pointer) struct service_node *nodes = xcalloc(m->nservices + 1ul, sizeof(*nodes));
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	VEC_EACH(line, lines) {
		if (!nodes[(*line)->service].lines.len)
			vec_push(&services, (*line)->service);
		vec_push(&nodes[(*line)->service].lines, *line);
	}
	VEC_EACH(service, &services) {
		const uint32_t parent = find_parent(t, nodes, *service, tense);

		nodes[*service].has_parent = parent != NO_SERVICE;
		if (parent != NO_SERVICE)
			vec_push(&nodes[parent].children, *service);
	}
	VEC_EACH(service, &services)
		vec_sort_with(&nodes[*service].children, quorums_first, m->services);
	VEC_EACH(service, &services) {
		const uint32_t owner = service_owner(m, *service);

		if (!nodes[*service].has_parent)
			list_tree(nodes, *service, ret);
		else if (owner != *service && !nodes[owner].has_parent)
			list_tree(nodes, owner, ret); /* its quorum is worse off than the owner */
	}
	VEC_EACH(service, &services)
		list_tree(nodes, *service, ret);
	VEC_EACH(service, &services)
		free_all(nodes[*service].lines.at, nodes[*service].children.at);
}

/* ---- cells ---- */

void sb_add_row_name(struct strbuf *sb, const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];
	const char first = *str_text(m->strings, sv->name);
	const char *quote = first == ':' || first == '#' || first == ' ' ? "'" : "";

	if (sv->quorum_name)
		sb_add_phrase(sb, m, "{text %s} of {service %u}", sv->quorum_name, sv->owner);
	else
		sb_add_phrase(sb, m, "%s{service %u}%s", quote, service, quote);
}

static const char *name_of_service(struct document *doc, uint32_t service)
{
	return document_list(doc, &service, 1, 1, sb_add_row_name);
}

static const char *name_of_shard(struct document *doc, uint32_t shard)
{
	const struct model *m = doc->model;
	const uint32_t service = model_service_of(m, shard);
	const char *owner = name_of_service(doc, service);
	const char *name = document_text(doc, "{shard %u}", shard);
	const char *unit = unit_word(&m->services[service], false);

	if (!strncmp(name, owner, strlen(owner)) && !shard_name_is_ambiguous(m, shard))
		return name;
	if (!strncmp(name, unit, strlen(unit)))
		return document_text(doc, "%s, %s", owner, name);
	return document_text(doc, "%s, {text %s} %s", owner, unit, name);
}

const char *document_name_of_line(struct document *doc, const struct outcome_line *line)
{
	const struct service *sv = &doc->model->services[line->service];
	const char *name = name_of_service(doc, line->service);

	if (sv->nshards == 1)
		return name;
	if (line->nshards == 1)
		return name_of_shard(doc, line->examples[0]);
	if (line->nshards == sv->nshards)
		return document_text(doc, "%s, %u {text %s}", name, sv->nshards, unit_word(sv, true));
	return document_text(doc, "%s, %u of %u {text %s}", name, line->nshards, sv->nshards,
	                     unit_word(sv, true));
}

struct row_form {
	enum row_tense tense;
	enum detail detail;
	bool has_data;
	size_t nunknowns;
};

static void add_quorum_cell(struct document *doc, const struct outcome_line *line)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_quorum(&text, doc->model, line->now, line->sides, WORDING_FULL);
	document_cell(doc, TONE_PLAIN, "%s", sb_text(&text));
}

/* Only what has happened is red. */
static enum tone tone_in_tense(enum health c, enum row_tense tense)
{
	const enum tone tone = health_terms[c].tone;

	return tense == TENSE_WOULD && (tone == TONE_BAD || tone == TONE_LOSS) ? TONE_WARNING : tone;
}

/* Returns whether the line's worst result is a long pause that its `rto` accepts. */
static bool has_accepted_pause(const struct outcome_line *line, enum health c)
{
	static const struct service without_rto;

	return !health_is_problem(c) && line->pause > service_accepted_pause(&without_rto);
}

static void add_health_cell(struct document *doc, const struct outcome_line *line,
                            enum row_tense tense)
{
	const enum health c = health_of_requests(shown_flags(line, tense));
	CLEANUP(sb_release) struct strbuf text = {0};

	if (line->now->handicap && !health_is_problem(c)) {
		document_cell(doc, TONE_WARNING, "%s",
		              line->now->handicap == HANDICAP_NO_FAILOVER ? "can't fail over" :
		                                                            "can't replace members");
		return;
	}
	const struct health_details details = {.pause = line->pause,
	                                       .slower = line->slower,
	                                       .waits_for = line->now->waits_for,
	                                       .pause_limit = doc->pause_limit};

	if (tense == TENSE_WOULD)
		sb_add_future_health(&text, doc->model, has_accepted_pause(line, c) ? HEALTH_PAUSE : c,
		                     &details);
	else
		sb_add_health(&text, doc->model, c, &details);
	document_cell(doc, tone_in_tense(c, tense), "%s", sb_text(&text));
}

static void add_data_cell(struct document *doc, const struct outcome_line *line,
                          enum row_tense tense)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (tense == TENSE_WOULD && line->now->missing.flags && !line->now->is_stateless)
		sb_add_missing_data(&text, missing_data_per_shard(line->now->missing), MOOD_WOULD);
	else
		sb_add_data(&text, line->now);
	document_cell(doc, tone_in_tense(health_of_data(line->now->flags), tense), "%s",
	              sb_text(&text));
}

static void add_time_cells(struct document *doc, const struct outcome_line *line)
{
	const struct outcome *o = &line->now->outcome;

	document_cell(doc, TONE_PLAIN, "{exact %jd}", o->loss.rpo);
	if (line->flags & SHARD_NO_WRITES)
		document_cell(doc, TONE_PLAIN, "{exact %jd}", o->rto);
	else
		document_cell(doc, TONE_PLAIN, "{rough %jd}", line->pause);
}

/* Several unknowns have numbers in the lines below the table. */
static void add_unknown_cell(struct document *doc, unknown_bits unknowns, size_t nunknowns)
{
	CLEANUP(sb_release) struct strbuf numbers = {0};

	for (unsigned i = 0; i <= LAST_UNKNOWN_BIT; i++)
		if (unknowns & unknown_bit(i))
			sb_addf(&numbers, i < LAST_UNKNOWN_BIT ? "(%u)" : "(%u or later)", i + 1);
	if (!unknowns)
		document_cell(doc, TONE_PLAIN, "-");
	else
		document_cell(doc, TONE_WARNING, "%s", nunknowns == 1 ? "yes" : sb_text(&numbers));
}

static void add_row(struct document *doc, struct listed_line listed, const struct row_form *form)
{
	const struct outcome_line *line = listed.line;
	const char *quorum_name = doc->model->services[line->service].quorum_name;
	struct document_row *row = document_row(doc);

	row->depth = listed.depth;
	row->is_part = quorum_name && listed.depth;
	if (row->is_part)
		document_cell(doc, TONE_PLAIN, "its {text %s}", quorum_name);
	else
		document_cell(doc, TONE_PLAIN, "%s", document_name_of_line(doc, line));
	add_quorum_cell(doc, line);
	add_health_cell(doc, line, form->tense);
	if (form->has_data)
		add_data_cell(doc, line, form->tense);
	if (form->detail == DETAIL_ALL)
		add_time_cells(doc, line);
	if (form->nunknowns)
		add_unknown_cell(doc, line->unknowns, form->nunknowns);
}

static void add_headings(struct document *doc, const struct row_form *form)
{
	const char *titles[MAX_DOCUMENT_COLUMNS] = {"Service", "Quorum"};
	size_t n = 2;

	titles[n++] = form->tense == TENSE_NOW ? "Now" : "Then";
	if (form->has_data)
		titles[n++] = "Data";
	if (form->detail == DETAIL_ALL) {
		titles[n++] = "RPO";
		titles[n++] = "RTO";
	}
	if (form->nunknowns)
		titles[n] = "In doubt";
	document_headings_of(doc, titles);
}

/* ---- rows that are folded ---- */

/* Adds a row for each health level among the lines that have none, the worst first. */
static void add_folds(struct document *doc, const outcome_line_list *lines, const bool *is_shown,
                      const struct outcome_table *t, enum row_tense tense)
{
	enum { FOLDED = 1, SHOWN };
	CLEANUP(free_pointer) uint8_t *fate = xcalloc(t->model->nservices + 1ul, sizeof(*fate));
	uint32_t services[HEALTH_LEVELS] = {0}, shards[HEALTH_LEVELS] = {0};

	VEC_EACH(line, lines)
		if (is_shown[*line - t->lines.at])
			fate[(*line)->service] = SHOWN;
	VEC_EACH(at, lines) {
		const struct outcome_line *line = *at;

		if (is_shown[line - t->lines.at] || t->model->services[line->service].implied)
			continue;
		if (fate[line->service] == SHOWN && is_affected(line)) {
			shards[health_of_requests(line->flags)] += line->nshards;
		} else if (!fate[line->service]) {
			services[health_of_requests(line->flags)]++;
			fate[line->service] = FOLDED;
		}
	}
	for (enum health c = HEALTH_LEVELS; c-- > 0;) {
		const char *word = c == HEALTH_WAITS ? "WAITS FOR another" : health_word(c);

		if (tense == TENSE_WOULD && shards[c] + services[c])
			word = TEXT(&doc->arena, sb_add_as_forecast, word);
		if (shards[c]) {
			document_row(doc);
			document_cell(doc, TONE_FAINT, "and {count %u} [more shard|more shards]: %s", shards[c], word);
		}
		if (services[c]) {
			document_row(doc);
			document_cell(doc, TONE_FAINT, "and %u more: %s", services[c], word);
		}
	}
}

/* A fold only says whether requests work, so its missing data is named below the table. */
static void add_folded_losses(struct document *doc, const bool *is_shown,
                              const struct outcome_table *t)
{
	CLEANUP(loss_groups_release) loss_groups groups = {0};

	VEC_EACH(line, &t->lines)
		if (!is_shown[line - t->lines.at] && line->flags & LOSS_FLAGS)
			loss_groups_add(&groups, line->now->missing, line->service,
			                line->nshards);
	loss_groups_sort(&groups);
	document_add_loss_groups(doc, &groups);
}

/* ---- the table ---- */

/* An owner stands above its quorum, even if only that is affected. */
static void keep_affected(outcome_line_list *lines, const struct outcome_table *t)
{
	CLEANUP(free_pointer) bool *is_heading = xcalloc(t->model->nservices + 1ul, sizeof(bool));
	uint32_t unaffected = 0;
	bool any = false;

	VEC_EACH(line, &t->lines) {
		const uint32_t owner = service_owner(t->model, line->service);

		any |= is_affected(line);
		unaffected += !is_affected(line);
		is_heading[owner] |= owner != line->service && is_affected(line) && !t->flags[owner];
	}
	if (any && unaffected > 1) /* a fold is as long as one row */
		VEC_KEEP(line, lines, is_affected(*line) || is_heading[(*line)->service]);
}

/* Of a table that is too long, the worst lines stay. */
static void keep_worst(outcome_line_list *lines, const struct model *m)
{
	CLEANUP(free_pointer) uint8_t *kept = xcalloc(m->nservices + 1ul, sizeof(*kept));
	size_t n = 0;

	if (lines->len <= MAX_ROWS)
		return;
	VEC_EACH(line, lines) {
		if (n == MAX_ROWS - 2 || kept[(*line)->service] == MAX_ROWS_OF_SERVICE)
			continue;
		kept[(*line)->service]++;
		lines->at[n++] = *line;
	}
	lines->len = n;
}

static bool has_unsafe_data(const struct outcome_table *t)
{
	VEC_EACH(line, &t->lines)
		if (line->flags & DATA_FLAGS)
			return true;
	return false;
}

void document_add_outcome_rows(struct document *doc, const struct outcome_table *t,
                               enum row_tense tense, enum detail detail)
{
	const struct row_form form = {
		tense, detail, tense == TENSE_NOW || detail == DETAIL_ALL || has_unsafe_data(t),
		t->nunknowns};
	CLEANUP(free_pointer) bool *is_shown = xcalloc(t->lines.len + 1, sizeof(*is_shown));
	CLEANUP(vec_release) outcome_line_list all = {0}, shown = {0};
	CLEANUP(vec_release) listed_lines listed = {0};

	outcome_table_worst_lines(t, &all);
	outcome_table_worst_lines(t, &shown);
	if (detail == DETAIL_DECISIVE && tense == TENSE_NOW)
		keep_affected(&shown, t);
	if (detail == DETAIL_DECISIVE)
		keep_worst(&shown, t->model);
	vec_sort_with(&shown, worst_shown_first, &tense);
	list_by_cause(t, &shown, tense, &listed);
	add_headings(doc, &form);
	VEC_EACH(row, &listed) {
		add_row(doc, *row, &form);
		is_shown[row->line - t->lines.at] = true;
	}
	add_folds(doc, &all, is_shown, t, tense);
	add_folded_losses(doc, is_shown, t);
	document_add_loss_condition_of(doc, t);
}

void document_add_forecast_rows(struct document *doc, const struct outcome_table *t)
{
	struct row_form form = {.tense = TENSE_WOULD, .has_data = true};
	CLEANUP(free_pointer) bool *is_shown = xcalloc(t->lines.len + 1, sizeof(*is_shown));
	CLEANUP(vec_release) outcome_line_list all = {0};
	CLEANUP(vec_release) listed_lines listed = {0};

	outcome_table_worst_lines(t, &all);
	vec_sort_with(&all, worst_shown_first, &form.tense);
	list_by_cause(t, &all, form.tense, &listed);
	add_headings(doc, &form);
	ARRAY_EACH(at, listed.at, MIN(listed.len, (size_t)MAX_SCREEN_ROWS)) {
		add_row(doc, *at, &form);
		struct document_row *row = &doc->rows.at[doc->rows.len - 1];

		row->service = at->line->service + 1;
		row->cells[0].tone = shown_flags(at->line, form.tense) ? TONE_PLAIN : TONE_FAINT;
		is_shown[at->line - t->lines.at] = true;
	}
	add_folds(doc, &all, is_shown, t, form.tense);
}
