/* line_subjects - gives labeled lines the rows that they are about, and merges equal ones */
#include "output/words/outcome_text.h"

#include <string.h>

#include "base/table.h"
#include "base/text.h"

enum {
	MOST_EXPLANATIONS = 6,
	MOST_EXPLAINED_LINES = 200, /* each costs an evaluation */
	MOST_NAMED = 4,
	WIDEST_NAMES = 36,
};

/* What is said about one line of the table, and about the others for which it is the same. */
struct shared_explanation {
	struct answer_form said;
	const struct outcome_line *first;
	uint32_t nshards;
	VEC(uint32_t) services;
};
typedef VEC(struct shared_explanation) explanation_list;

static void release_explanations(explanation_list *all)
{
	VEC_EACH(e, all) {
		answer_release(&e->said);
		vec_free(&e->services);
	}
	vec_free(all);
}

static uint64_t hash_said(const struct answer_form *said)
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
static const char *name_services(struct answer_form *a, const struct shared_explanation *e)
{
	for (size_t most = MOST_NAMED;; most--) {
		const char *names =
			answer_list(a, e->services.at, e->services.len, most, sb_add_row_name);

		if (most == 1 || text_cells(names) <= WIDEST_NAMES)
			return names;
	}
}

/* Returns NULL if the table leaves no doubt about it. */
static const char *subject_of(struct answer_form *a, const struct outcome_table *t,
                              const struct shared_explanation *e)
{
	struct outcome_line together = *e->first;

	if (e->services.len > 1)
		return name_services(a, e);
	if (t->lines.len == 1)
		return NULL;
	if (e->nshards == t->model->services[together.service].nshards)
		return name_services(a, e);
	together.nshards = e->nshards;
	return answer_name_of_line(a, &together);
}

/* One way out of all problems needs no list of them. */
static bool is_for_all(const struct shared_explanation *e, size_t nexplanations)
{
	return nexplanations == 1 && e->services.len > MOST_NAMED && e->said.lines.len == 1 &&
	       e->said.lines.at->label == LABEL_WAY_OUT;
}

static void add_explanation(struct answer_form *a, const struct outcome_table *t,
                            const struct shared_explanation *e, size_t nexplanations)
{
	const char *subject = is_for_all(e, nexplanations) ? NULL : subject_of(a, t, e);

	VEC_EACH(line, &e->said.lines) {
		answer_line(a, line->label, "%s", line->text);
		if (line->command)
			answer_command(a, "%s", line->command);
		if (subject)
			answer_subject(a, "%s", subject);
	}
}

void answer_explain_lines(struct answer_form *a, const struct outcome_table *t,
                          explain_line_fn *explain, const void *context, enum detail detail)
{
	CLEANUP(vec_release) outcome_line_list lines = {0};
	CLEANUP(release_explanations) explanation_list all = {0};
	CLEANUP(table_release) struct table index = {0};
	size_t explained = 0;
	bool has_more = false;

	list_worst_lines(t, &lines);
	VEC_EACH(line, &lines) {
		struct shared_explanation e = {.said.model = a->model, .first = *line};

		explain(&e.said, t, *line, context);
		if (!e.said.lines.len) {
			answer_release(&e.said);
			continue;
		}
		const uint32_t at = table_find_or_add(&index, hash_said(&e.said), (uint32_t)all.len);

		if (at == all.len)
			vec_push(&all, e);
		else
			answer_release(&e.said);
		add_line_to(&all.at[at], *line);
		has_more = detail == DETAIL_DECISIVE && ++explained == MOST_EXPLAINED_LINES;
		if (has_more)
			break;
	}
	const size_t shown = detail == DETAIL_ALL || all.len < MOST_EXPLANATIONS ? all.len
	                                                                         : MOST_EXPLANATIONS;

	ARRAY_EACH(e, all.at, shown)
		add_explanation(a, t, e, all.len);
	if (has_more || shown < all.len)
		answer_line(a, LABEL_MORE, "--verbose explains the other services");
}

void answer_remove_subjects(struct answer_form *a)
{
	VEC_EACH(line, &a->lines)
		line->subject = NULL;
}
