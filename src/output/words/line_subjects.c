/* line_subjects - gives labeled lines the rows that they are about, and merges equal ones */
#include "output/words/outcome_text.h"

#include "base/table.h"
#include "base/text.h"

enum {
	MAX_EXPLANATIONS = 6,
	MAX_EXPLAINED_LINES = 200, /* each costs an evaluation */
	MAX_SUBJECTS_NAMED = 4,
	WIDEST_NAMES = 36,
};

/* What is said about one line of the table, and about the others for which it is the same. */
struct shared_explanation {
	struct document said;
	const struct outcome_line *first;
	size_t position; /* of `first`, among the lines to explain */
	uint32_t nshards;
	VEC(uint32_t) services;
};
typedef VEC(struct shared_explanation) explanation_list;

static void release_explanations(explanation_list *all)
{
	VEC_EACH(e, all) {
		document_release(&e->said);
		vec_free(&e->services);
	}
	vec_free(all);
}

static uint64_t hash_said(const struct document *said)
{
	uint64_t hash = 0;

	VEC_EACH(line, &said->lines) {
		hash = hash_text(hash + line->label, line->text);
		hash = hash_text(hash, line->command ? line->command : "");
	}
	return hash;
}

static void add_line_to(struct shared_explanation *e, const struct outcome_line *line)
{
	e->nshards += line->nshards;
	VEC_EACH(service, &e->services)
		if (*service == line->service)
			return;
	vec_push(&e->services, line->service);
}

/* Names as many of the services as fit their column. */
static const char *name_services(struct document *doc, const struct shared_explanation *e)
{
	for (size_t most = MAX_SUBJECTS_NAMED;; most--) {
		const char *names =
			document_list(doc, e->services.at, e->services.len, most, sb_add_row_name);

		if (most == 1 || text_cells(names) <= WIDEST_NAMES)
			return names;
	}
}

/* Returns NULL if the table leaves no unknown about it. */
static const char *subject_of(struct document *doc, const struct outcome_table *t,
                              const struct shared_explanation *e)
{
	struct outcome_line together = *e->first;

	if (e->services.len > 1)
		return name_services(doc, e);
	if (t->lines.len == 1)
		return NULL;
	if (e->nshards == t->model->services[together.service].nshards)
		return name_services(doc, e);
	together.nshards = e->nshards;
	return document_name_of_line(doc, &together);
}

static void add_said_line(struct document *doc, const struct document_line *line,
                          const char *subject)
{
	document_line(doc, line->label, "%s", line->text);
	doc->lines.at[doc->lines.len - 1].begins_plan = line->begins_plan;
	if (line->command)
		document_command(doc, "%s", line->command);
	if (subject)
		document_subject(doc, "%s", subject);
}

static void add_explanations(struct document *doc, const struct outcome_table *t,
                             const explanation_list *all, size_t shown)
{
	ARRAY_EACH(e, all->at, shown)
		VEC_EACH(line, &e->said.lines)
			add_said_line(doc, line, subject_of(doc, t, e));
}

size_t document_explain_in_order(struct document *doc, const struct outcome_table *t,
                                 const outcome_line_list *lines, explain_line_fn *explain,
                                 const void *context, enum detail detail)
{
	CLEANUP(release_explanations) explanation_list all = {0};
	CLEANUP(table_release) struct table index = {0};
	const size_t most = detail == DETAIL_ALL ? lines->len : MAX_EXPLAINED_LINES;
	size_t explained = 0, end = 0;

	for (; end < lines->len && explained < most; end++) {
		struct shared_explanation e = {
			.said.model = doc->model, .first = lines->at[end], .position = end};

		explain(&e.said, t, e.first, context);
		if (!e.said.lines.len) {
			document_release(&e.said);
			continue;
		}
		const uint32_t at = table_find_or_add(&index, hash_said(&e.said), (uint32_t)all.len);

		if (at == all.len)
			vec_push(&all, e);
		else
			document_release(&e.said);
		add_line_to(&all.at[at], lines->at[end]);
		explained++;
	}
	/* counting one would take as much room as showing it */
	const bool shows_all = detail == DETAIL_ALL || all.len <= MAX_EXPLANATIONS + 1;

	add_explanations(doc, t, &all, shows_all ? all.len : MAX_EXPLANATIONS);
	return shows_all ? end : all.at[MAX_EXPLANATIONS].position;
}

void document_explain_lines(struct document *doc, const struct outcome_table *t,
                            explain_line_fn *explain, const void *context, enum detail detail)
{
	CLEANUP(vec_release) outcome_line_list lines = {0};

	outcome_table_worst_lines(t, &lines);
	if (document_explain_in_order(doc, t, &lines, explain, context, detail) < lines.len)
		document_line(doc, LABEL_MORE, "--verbose explains the other services");
}

void document_remove_subjects(struct document *doc)
{
	VEC_EACH(line, &doc->lines)
		line->subject = NULL;
}
