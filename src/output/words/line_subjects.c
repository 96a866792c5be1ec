/* line_subjects - gives labeled lines the rows that they are about, and merges equal ones */
#include "output/words/outcome_text.h"

#include <string.h>

#include "base/table.h"
#include "base/text.h"

enum {
	MAX_EXPLANATIONS = 6,
	MAX_EXPLAINED_LINES = 200, /* each costs an evaluation */
	MAX_NAMED = 4,
	WIDEST_NAMES = 36,
};

/* What is said about one line of the table, and about the others for which it is the same. */
struct shared_explanation {
	struct document said;
	const struct outcome_line *first;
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
	for (size_t most = MAX_NAMED;; most--) {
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

/* One way out of all problems needs no list of them. */
static bool is_for_all(const struct shared_explanation *e, size_t nexplanations)
{
	return nexplanations == 1 && e->services.len > MAX_NAMED && e->said.lines.len == 1 &&
	       e->said.lines.at->label == LABEL_WAY_OUT;
}

static void add_explanation(struct document *doc, const struct outcome_table *t,
                            const struct shared_explanation *e, size_t nexplanations)
{
	const char *subject = is_for_all(e, nexplanations) ? NULL : subject_of(doc, t, e);

	VEC_EACH(line, &e->said.lines) {
		document_line(doc, line->label, "%s", line->text);
		if (line->command)
			document_command(doc, "%s", line->command);
		if (subject)
			document_subject(doc, "%s", subject);
	}
}

void document_explain_lines(struct document *doc, const struct outcome_table *t,
                            explain_line_fn *explain, const void *context, enum detail detail)
{
	CLEANUP(vec_release) outcome_line_list lines = {0};
	CLEANUP(release_explanations) explanation_list all = {0};
	CLEANUP(table_release) struct table index = {0};
	size_t explained = 0;
	bool has_more = false;

	outcome_table_worst_lines(t, &lines);
	VEC_EACH(line, &lines) {
		struct shared_explanation e = {.said.model = doc->model, .first = *line};

		explain(&e.said, t, *line, context);
		if (!e.said.lines.len) {
			document_release(&e.said);
			continue;
		}
		const uint32_t at = table_find_or_add(&index, hash_said(&e.said), (uint32_t)all.len);

		if (at == all.len)
			vec_push(&all, e);
		else
			document_release(&e.said);
		add_line_to(&all.at[at], *line);
		has_more = detail == DETAIL_DECISIVE && ++explained == MAX_EXPLAINED_LINES;
		if (has_more)
			break;
	}
	const size_t shown = detail == DETAIL_ALL || all.len < MAX_EXPLANATIONS ? all.len
	                                                                        : MAX_EXPLANATIONS;

	ARRAY_EACH(e, all.at, shown)
		add_explanation(doc, t, e, all.len);
	if (has_more || shown < all.len)
		document_line(doc, LABEL_MORE, "--verbose explains the other services");
}

void document_remove_subjects(struct document *doc)
{
	VEC_EACH(line, &doc->lines)
		line->subject = NULL;
}
