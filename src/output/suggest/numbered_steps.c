/* numbered_steps - gives the steps of a plan their numbers, and prints them */
#include "output/suggest/numbered_steps.h"

#include "base/text.h"
#include "output/output.h"
#include "words/advice_words.h"
#include "words/document/hanging_text.h"

enum {
	GAP = 2,
	WIDEST_NAME = 24,    /* with a wider one, names stand above their steps */
	NARROWEST_TEXT = 40, /* and so they do with less room beside them */
	FIRST_SHOWN = 36,    /* steps of one service */
	LAST_SHOWN = 4,      /* settings come last */
};

/* ---- numbers ---- */

void step_numbers_assign(struct step_numbers *numbers, struct planned_line *lines, size_t n)
{
	ARRAY_EACH(line, lines, n) {
		if (!line->label)
			table_add(&numbers->known, hash_text(line->service, line->text), ++numbers->last);
		line->number = numbers->last;
	}
}

/* Returns the number of a step, apart from the `taken` ones: two steps can have the same text. */
static uint32_t find_step_number(struct step_numbers *numbers, const struct planned_line *step,
                                 const struct table *taken)
{
	uint32_t lowest = UINT32_MAX;

	TABLE_EACH(at, &numbers->known, hash_text(step->service, step->text))
		if (table_first(taken, hash_mix(table_value(&numbers->known, at))) == TABLE_END)
			lowest = MIN(lowest, table_value(&numbers->known, at));
	return lowest == UINT32_MAX ? ++numbers->last : lowest;
}

void step_numbers_look_up(struct step_numbers *numbers, struct planned_line *lines, size_t n)
{
	CLEANUP(table_release) struct table taken = {0};
	uint32_t number = 0;

	ARRAY_EACH(line, lines, n) {
		if (!line->label) {
			number = find_step_number(numbers, line, &taken);
			table_add(&taken, hash_mix(number), 0);
		}
		line->number = number;
	}
}

void step_numbers_release(struct step_numbers *numbers)
{
	table_release(&numbers->known);
}

/* ---- text ---- */

struct step_printer {
	struct strbuf text;
	struct arena arena;
	const struct model *model;
	struct text_look look;
	int numbers_w, names_w;
	word_list said; /* the lines that a plan has once */
};

static const char *name_service_of_step(struct step_printer *p, const struct planned_line *step)
{
	if (step->service == NO_SERVICE)
		return "-";
	return TEXT(&p->arena, sb_add_name_of_service, p->model, step->service);
}

static int start_of_texts(const struct step_printer *p)
{
	return GAP + p->numbers_w + GAP + p->names_w + GAP;
}

static void measure_steps(struct step_printer *p, const planned_lines *lines)
{
	VEC_EACH(line, lines) {
		p->numbers_w = MAX(p->numbers_w, snprintf(NULL, 0, "%u", line->number));
		if (line == lines->at || line[-1].service != line->service)
			p->names_w = MAX(p->names_w, text_cells(name_service_of_step(p, line)));
	}
	const bool is_narrow = p->look.width && p->look.width - start_of_texts(p) < NARROWEST_TEXT;

	if (is_narrow || p->names_w > WIDEST_NAME)
		p->names_w = 0;
}

static void add_text_below(struct step_printer *p, const char *start, const char *text)
{
	const int x = start_of_texts(p);

	sb_addf(&p->text, "%*s%s", x, "", start);
	sb_add_hanging_text(&p->text, text, x + (int)strlen(start), p->look.width);
}

/* Without a column for names, only the first of a service's steps in a row has its name. */
static void add_numbered_step(struct step_printer *p, const struct planned_line *step,
                              const char *name, bool is_first)
{
	const int spare = p->names_w - text_cells(name);

	sb_addf(&p->text, "%*s%s%*u%s%*s", GAP, "", style_code(p->look.color, STYLE_STRONG),
	        p->numbers_w, step->number, style_code(p->look.color, STYLE_PLAIN), GAP, "");
	if (spare >= 0)
		sb_addf(&p->text, "%s%*s", name, spare + GAP, "");
	else if (is_first)
		sb_addf(&p->text, "%s\n%*s", name, start_of_texts(p), "");
	else
		sb_addf(&p->text, "%*s", p->names_w + GAP, "");
	sb_add_hanging_text(&p->text, step->text, start_of_texts(p), p->look.width);
}

static size_t count_hidden_steps(const struct step_printer *p, const struct planned_line *lines,
                                 size_t n)
{
	size_t steps = 0;

	ARRAY_EACH(line, lines, n)
		steps += !line->label;
	if (p->look.is_verbose || steps <= FIRST_SHOWN + LAST_SHOWN + 1)
		return 0;
	return steps - FIRST_SHOWN - LAST_SHOWN;
}

/* Adds `n` lines of one service. Of hidden steps, it keeps the labeled lines that are new. */
static void add_lines_of_service(struct step_printer *p, const struct planned_line *lines, size_t n,
                                 const char *where_else)
{
	const size_t hidden = count_hidden_steps(p, lines, n);
	const char *name = name_service_of_step(p, lines);
	CLEANUP(table_release) struct table printed = {0};
	uint32_t steps = 0;

	ARRAY_EACH(line, lines, n) {
		steps += !line->label;
		const bool is_hidden = steps > FIRST_SHOWN && steps <= FIRST_SHOWN + hidden;

		if (line->label) {
			const uint32_t first = table_find_or_add(&printed, hash_text(0, line->text), steps);

			if ((!is_hidden || first == steps) &&
			    !advice_line_is_repeated(line->label, line->text, &p->said))
				add_text_below(p, arena_printf(&p->arena, "%s: ", line->label), line->text);
		} else if (!is_hidden) {
			add_numbered_step(p, line, name, line == lines);
		} else if (steps == FIRST_SHOWN + 1) {
			add_text_below(p, "",
			               arena_printf(&p->arena, "%zu more steps, %s", hidden, where_else));
		}
	}
}

void numbered_steps_print(FILE *out, const struct model *m, const planned_lines *lines,
                          const char *where_else, struct text_look look)
{
	struct step_printer p = {.model = m, .look = look};

	measure_steps(&p, lines);
	for (size_t first = 0, end = 0; first < lines->len; first = end) {
		while (end < lines->len && lines->at[end].service == lines->at[first].service)
			end++;
		add_lines_of_service(&p, &lines->at[first], end - first, where_else);
	}
	sb_flush(&p.text, out, 0);
	sb_release(&p.text);
	vec_free(&p.said);
	arena_release(&p.arena);
}
