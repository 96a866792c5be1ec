/* task_text - tells a student what to do, on the terminal and in the starting file. */
#include "exercises/assignment.h"

#include <string.h>

#include "base/prose.h"
#include "base/text.h"
#include "exercises/submission_p.h"
#include "words/phrases.h"

enum { TASK_WIDTH = 78 }; /* leaves room for the sign of a comment */

void sb_add_paragraphs(struct strbuf *sb, const char *prefix, const char *text)
{
	size_t indent = strlen(prefix);

	sb_add(sb, prefix);
	while (*text) {
		CLEANUP(sb_release) struct strbuf clean = {0};
		size_t len = strcspn(text, "\n");

		sb_add_clean(&clean, text, len);
		sb_add_filled(sb, sb_text(&clean), clean.len, indent, TASK_WIDTH);
		sb_addc(sb, '\n');
		text += len + (text[len] == '\n');
		if (*text && *text != '\n')
			sb_repeat(sb, " ", indent);
	}
}

static void add_item(struct strbuf *sb, struct strbuf *item)
{
	sb_add_paragraphs(sb, "  - ", sb_text(item));
	sb_clear(item);
}

static void add_choices_to_task(struct strbuf *sb, const struct model *m,
                                const struct exercise_service *assigned)
{
	CLEANUP(sb_release) struct strbuf item = {0};

	sb_add_phrase(&item, m, "'replicas' of {service %u}: a list of machines", assigned->service);
	if (assigned->roles.n) {
		sb_add(&item, ". A replica can also be {at: MACHINE, role: ROLE}, with the role ");
		sb_add_list(&item, assigned->roles.all, assigned->roles.n, "or");
	}
	add_item(sb, &item);
	ARRAY_EACH(setting, assigned->settings, assigned->nsettings) {
		sb_add_phrase(&item, m, "'{text %s}' of {service %u}: ", setting->key, assigned->service);
		sb_add_list(&item, setting->values.all, setting->values.n, "or");
		add_item(sb, &item);
	}
}

void sb_add_task(struct strbuf *sb, const struct assignment *a)
{
	const struct model *m = a->model;
	CLEANUP(vec_release) criterion_list criteria = {0};
	CLEANUP(sb_release) struct strbuf item = {0};

	sb_add_paragraphs(sb, "", *m->title ? m->title : a->name);
	sb_addc(sb, '\n');
	sb_add_paragraphs(sb, "", m->exercise->task);
	sb_add(sb, "\nRequirements:\n");
	assignment_list_criteria(m, &criteria);
	VEC_EACH(c, &criteria) {
		sb_add_criterion(&item, m, c);
		add_item(sb, &item);
	}
	sb_add(sb, "\nChange only these keys under 'services'. Each replica needs its own machine.\n");
	ARRAY_EACH(assigned, m->exercise->services, m->exercise->nservices)
		add_choices_to_task(sb, m, assigned);
}

struct line_range { uint32_t first, end; };

/* Returns no lines if the section shares one with another key. */
static struct line_range find_exercise_lines(const struct assignment *a)
{
	YAML_EACH(key, a->root)
		if (yaml_is(key, "exercise") && key->pos.col == 1 &&
		    (!key->next || key->next->pos.col == 1))
			return (struct line_range){key->pos.line, key->next ? key->next->pos.line : UINT32_MAX};
	return (struct line_range){0};
}

bool reveals_solution(const struct assignment *a)
{
	struct line_range skipped = find_exercise_lines(a);

	YAML_EACH(service, a->solution)
		if (service->pos.line < skipped.first || service->pos.line >= skipped.end)
			return true;
	return false;
}

/* Without the section `exercise`, nobody can mistake a submission for the exercise. */
static void add_placement(struct strbuf *sb, const struct assignment *a)
{
	struct line_range skipped = find_exercise_lines(a);
	size_t at = source_has_mark(a->source) ? 3 : 0, len;
	const char *line = source_next_line(a->source, &at, &len);

	for (uint32_t number = 1; line; number++) {
		if (number < skipped.first || number >= skipped.end) {
			sb_addn(sb, line, len);
			sb_addc(sb, '\n');
		}
		line = source_next_line(a->source, &at, &len);
	}
}

void sb_add_starting_file(struct strbuf *sb, const struct assignment *a, const char *how_to)
{
	CLEANUP(sb_release) struct strbuf comment = {0};

	sb_add_task(&comment, a);
	sb_addf(&comment, "\n%s", how_to);
	for (const char *line = sb_text(&comment); *line;) {
		size_t len = strcspn(line, "\n");

		sb_addf(sb, "#%s%.*s\n", len ? " " : "", (int)len, line);
		line += len + (line[len] == '\n');
	}
	sb_addc(sb, '\n');
	add_placement(sb, a);
}
