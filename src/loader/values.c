/* values - reads single values: texts, lists, names, durations, numbers, sizes and words */
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/messages.h"
#include "base/text.h"
#include "loader/loader_p.h"
#include "loader/records_p.h"
#include "loader/values_p.h"

bool list_begin(struct loader *l, const char *expected, unsigned shapes)
{
	if (!is_at(l, EVENT_LIST)) {
		report_wrong_type(l, expected, SHAPE_LIST | shapes);
		return false;
	}
	events_next(l->events);
	return true;
}

bool list_more(struct loader *l)
{
	if (is_at(l, EVENT_STOP))
		return false;
	if (!is_at(l, EVENT_LIST_END))
		return true;
	events_next(l->events);
	return false;
}

struct scalar take_text_or(struct loader *l, const char *expected, unsigned shapes)
{
	const struct node_event *ev = current_event(l);
	struct scalar s = {0};

	if (!is_at(l, EVENT_SCALAR) || is_empty_value(l)) {
		report_wrong_type(l, expected, shapes);
		return s;
	}
	if (memchr(ev->text, '\0', ev->len))
		error_at(l, BAD_CHARACTER, ev->pos, MSG_TEXT_HAS_NUL);
	else
		s = (struct scalar){arena_strndup(&l->arena, ev->text, ev->len), ev->pos};
	events_next(l->events);
	return s;
}

struct scalar take_text(struct loader *l, const char *expected)
{
	return take_text_or(l, expected, SHAPE_TEXT);
}

void take_texts(struct loader *l, setting_list *ret, const char *expected)
{
	const unsigned shapes = is_at(l, EVENT_LIST) ? SHAPE_TEXT : SHAPE_LIST;

	if (shapes == SHAPE_LIST)
		expected = arena_printf(&l->arena, "%s, or a list of them", expected);
	ITEMS_EACH(l) {
		struct scalar s = take_text_or(l, expected, shapes);

		if (s.text)
			vec_push(ret, s);
	}
}

bool check_name(struct loader *l, const char *what, const char *name, size_t len,
                struct src_pos pos)
{
	const char *why = text_name_fault(name, len);

	if (why)
		error_at(l, BAD_NAME, pos, MSG_BAD_NAME, what, load_shown_name(&l->errors, name, len), why);
	return !why;
}

bool parse_range_name(struct loader *l, struct range *range, const char *text, size_t len,
                      struct src_pos pos)
{
	const char *why;

	if (range_parse(range, text, len, &why))
		return true;
	error_at(l, BAD_RANGE, pos, "'%s': %s", load_shown_name(&l->errors, text, len), why);
	return false;
}

bool parse_duration(struct loader *l, struct scalar s, duration *ret)
{
	const char *why;

	if (!s.text)
		return false;
	if (duration_parse(s.text, ret, &why))
		return true;
	char meant[DURATION_GUESS];
	struct diag *d = error_at(l, BAD_DURATION, s.pos, MSG_BAD_DURATION, shown(l, s.text), why);
	if (duration_guess(s.text, meant))
		add_hint(l, d, "did you mean '%s'?", meant);
	return false;
}

bool parse_number(struct loader *l, struct scalar s, uint32_t least, uint32_t most, uint32_t *ret)
{
	bool valid = is_whole_number(s.text) && strlen(s.text) <= 9;
	uint32_t number = valid ? (uint32_t)strtoul(s.text, NULL, 10) : 0;

	if (valid && number >= least && number <= most) {
		*ret = number;
		return true;
	}
	error_at(l, BAD_NUMBER, s.pos, MSG_BAD_NUMBER, shown(l, s.text), least, most);
	return false;
}

static void offer_words(struct loader *l, enum load_code code, const char *what, struct scalar s,
                        const char *const *words)
{
	struct did_you_mean close = did_you_mean_begin(s.text);
	CLEANUP(sb_release) struct strbuf all = {0};

	for (const char *const *w = words; *w; w++) {
		did_you_mean_offer(&close, *w);
		sb_addf(&all, "%s%s", w == words ? "" : ", ", *w);
	}
	const char *text = shown(l, s.text);
	struct diag *d = error_at(l, code, s.pos, "'%s' is not a valid %s", text, what);
	if (close.best)
		load_error_suggest(&l->errors, d, &close);
	else
		add_hint(l, d, "allowed values: %s", sb_text(&all));
}

int parse_word(struct loader *l, enum load_code code, const char *what, struct scalar s,
               const char *const *words)
{
	for (int i = 0; words[i]; i++)
		if (!strcmp(words[i], s.text))
			return i;
	for (int i = 0; words[i]; i++)
		if (text_is_same_word(words[i], s.text))
			return i;
	offer_words(l, code, what, s, words);
	return -1;
}

void read_setting(struct loader *l, void *target, const struct field *field)
{
	*(struct scalar *)FIELD_TARGET(target, field) = take_text(l, "text");
}

void read_ignored_text(struct loader *l, void *target, const struct field *field)
{
	const char *expected = is_at(l, EVENT_LIST) ? "text" : "text or a list of texts";
	const unsigned shapes = is_at(l, EVENT_LIST) ? SHAPE_TEXT : SHAPE_LIST;

	(void)target, (void)field;
	if (is_empty_value(l))
		events_next(l->events);
	else
		ITEMS_EACH(l)
			take_text_or(l, expected, shapes);
}

void store_value(struct loader *l, void *target, const struct field *field)
{
	*(struct tape_range *)FIELD_TARGET(target, field) = events_store(l->events);
}

/* Parses a size or a rate, and reports an invalid one. Does nothing if there is no text. */
static void parse_amount(struct loader *l, struct scalar s, double *ret,
                         bool (*parse)(const char *text, double *ret, const char **ret_why))
{
	const char *why;

	if (!s.text || parse(s.text, ret, &why))
		return;
	struct diag *d = error_at(l, BAD_NUMBER, s.pos, "'%s': %s", shown(l, s.text), why);
	CLEANUP(sb_release) struct strbuf joined = {0};
	for (const char *c = s.text; *c; c++)
		if (*c != ' ')
			sb_addc(&joined, *c);
	double unused;
	if (parse(sb_text(&joined), &unused, &why))
		add_hint(l, d, "did you mean '%s'?", shown(l, sb_text(&joined)));
}

void parse_size(struct loader *l, struct scalar s, double *ret)
{
	parse_amount(l, s, ret, size_parse);
}

void parse_rate(struct loader *l, struct scalar s, double *ret)
{
	parse_amount(l, s, ret, rate_parse);
}

void read_size(struct loader *l, void *target, const struct field *field)
{
	parse_size(l, take_text(l, "a size"), FIELD_TARGET(target, field));
}

void read_duration(struct loader *l, void *target, const struct field *field)
{
	parse_duration(l, take_text(l, "a duration"), FIELD_TARGET(target, field));
}
