/* wrong_type - reports values of the wrong type, with hints for the usual mistakes */
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "loader/hints_p.h"
#include "loader/loader_p.h"
#include "loader/values_p.h"

#define MAX_SHOWN_BYTES 120 /* limit in bytes for a list in a hint */

/* Returns the length of the separator at `text`: white space, or a character used as a comma. */
static size_t separator_length(const char *text)
{
	static const char *const signs[] = {" ", "\t", "\n", ",", ";", "\xef\xbc\x8c", "\xe3\x80\x81", NULL};

	for (const char *const *sign = signs; *sign; sign++)
		if (!strncmp(text, *sign, strlen(*sign)))
			return strlen(*sign);
	return 0;
}

/* Returns the next word between separators and sets its length, or returns NULL at the end. */
static const char *next_name(const char **text, size_t *ret_len)
{
	size_t gap;

	while ((gap = separator_length(*text)))
		*text += gap;
	const char *piece = *text;
	while (**text && !separator_length(*text))
		++*text;
	*ret_len = (size_t)(*text - piece);
	return *ret_len ? piece : NULL;
}

bool is_listed_name(const char *names, const char *name)
{
	const char *at = names, *piece;
	size_t len;

	if (!strstr(names, name) || strlen(names) == strlen(name))
		return false;
	while ((piece = next_name(&at, &len)))
		if (len == strlen(name) && !memcmp(piece, name, len))
			return true;
	return false;
}

const char *names_with_commas(struct loader *l, const char *text)
{
	CLEANUP(sb_release) struct strbuf list = {0};
	const char *piece;
	size_t pieces = 0, len;

	while (list.len < MAX_SHOWN_BYTES && (piece = next_name(&text, &len)))
		sb_addf(&list, "%s%s", pieces++ ? ", " : "", load_shown_name(&l->errors, piece, len));
	if (*text)
		sb_add(&list, ", ...");
	return pieces > 1 ? arena_strdup(&l->arena, sb_text(&list)) : NULL;
}

/* Returns the current value and the rest of its line in the file. */
static const char *rest_of_line(const struct loader *l, size_t *ret_len)
{
	size_t len, at = 0;
	const char *line = source_line(l->events->source, current_event(l)->pos.line, &len);
	int32_t cp;

	for (uint32_t col = 1; col < current_event(l)->pos.col && at < len; col++)
		at += utf8_next(line + at, len - at, &cp);
	*ret_len = len - at;
	return line + at;
}

static char first_character(const struct loader *l)
{
	size_t len;
	const char *rest = rest_of_line(l, &len);

	return len ? *rest : '\0';
}

/* Returns "a, b, c" for "{replicas: a, b, c}", where YAML only takes "a" as the value; or NULL. */
static const char *names_in_braces(struct loader *l)
{
	size_t len, end = current_event(l)->len, next;
	const char *rest = rest_of_line(l, &len);

	for (; end < len && rest[end] == ','; end = next) {
		for (next = end + 1; next < len && !strchr(",:}", rest[next]);)
			next++;
		if (next == len || rest[next] == ':')
			break;
	}
	return end > current_event(l)->len && end <= len ?
	               names_with_commas(l, arena_strndup(&l->arena, rest, end)) : NULL;
}

size_t key_length(const char *text)
{
	const char *wide = strstr(text, "\xef\xbc\x9a");
	size_t len = strcspn(text, " \t\n:=");

	return wide && (size_t)(wide - text) < len ? (size_t)(wide - text) : len;
}

void hint_missing_colon(struct loader *l, struct diag *d, const char *text)
{
	add_hint(l, d, "a key ends with ':' and a space: '%s: ...'",
	         load_shown_name(&l->errors, text, key_length(text)));
}

/* Returns whether the text starts with a dash or bullet that an editor inserted instead of '-'. */
static bool begins_item(const char *text)
{
	static const char *const signs[] = {
		"\xe2\x80\x93 ", "\xe2\x80\x94 ", "\xe2\x80\xa2 ", "\xe2\x88\x92 ",
	};

	for (size_t i = 0; i < COUNT_OF(signs); i++)
		if (!strncmp(text, signs[i], 4))
			return true;
	return false;
}

/* Adds a hint to the error that a list or mapping was expected instead of text. */
static void hint_at_text(struct loader *l, struct diag *d, unsigned shapes)
{
	bool list = shapes & SHAPE_LIST;
	const char *text = current_event(l)->text;
	/* a step has several words */
	const char *listed = (shapes & SHAPE_OF_STEPS) ? NULL : names_with_commas(l, text);

	if (list && !listed)
		listed = names_in_braces(l);
	if (strcspn(text, "[{") < strlen(text) && *text != '[' && *text != '{')
		hint_missing_colon(l, d, text);
	else if (list && begins_item(text))
		add_hint(l, d, "begin each item of a list with '- ', not with '%.3s'", text);
	else if (list && is_whole_number(text) && shapes & SHAPE_OF_REPLICAS)
		add_hint(l, d, LIST_REPLICAS);
	else if (list && is_whole_number(text))
		add_hint(l, d, "write their names in a list: [a, b, c]");
	else if (list && !strchr(text, ']'))
		add_hint(l, d, "write a list: [%s]", listed ? listed : shown(l, text));
	else if (list)
		add_hint(l, d, "write a list between '[' and ']'");
}

/* Returns "db" if the current list begins with "- name: db" or "[{name: db"; or NULL. */
static const char *name_of_first_item(struct loader *l)
{
	static const char key[] = "name:";
	size_t len;
	const char *rest = rest_of_line(l, &len), *line = arena_strndup(&l->arena, rest, len);

	line += strspn(line, "-[{ ");
	if (strncmp(line, key, strlen(key)) != 0)
		return NULL;
	line += strlen(key);
	line += strspn(line, " ");
	len = strcspn(line, " ,}#");
	return len ? arena_strndup(&l->arena, line, len) : NULL;
}

static void hint_name_as_key(struct loader *l, struct diag *d, const char *name)
{
	const char *text = shown(l, name);

	if (first_character(l) == '-')
		add_hint(l, d, "write '%s:' instead of '- name: %s', and the same for the others", text,
		         text);
	else
		add_hint(l, d, "write '{%s: {...}}' instead of '[{name: %s, ...}]'", text, text);
	l->plain_mistake = d->pos;
}

/* Adds a hint to the error that the current value has none of the shapes. */
static void hint_value_type(struct loader *l, struct diag *d, unsigned shapes)
{
	bool list = shapes & SHAPE_LIST, mapping = shapes & SHAPE_MAPPING;
	char sign = first_character(l);

	if (is_at(l, EVENT_SCALAR) && !is_empty_value(l))
		hint_at_text(l, d, shapes);
	else if (is_at(l, EVENT_LIST) && shapes & SHAPE_OF_STEPS)
		add_hint(l, d, "give the steps a name: {outage: [kill a, heal]}");
	else if (is_at(l, EVENT_LIST) && mapping && name_of_first_item(l))
		hint_name_as_key(l, d, name_of_first_item(l));
	else if (is_at(l, EVENT_LIST) && mapping && sign == '-')
		add_hint(l, d, "write each name as a key, without '-' or 'name:' in front of it");
	else if (is_at(l, EVENT_LIST) && !mapping)
		add_hint(l, d, "write a single value, without '[' or '-'");
	else if (is_at(l, EVENT_MAPPING) && shapes & SHAPE_OF_REPLICAS)
		add_hint(l, d, LIST_REPLICAS);
	else if (is_at(l, EVENT_MAPPING) && list)
		add_hint(l, d, sign == '{' ? "write a list in square brackets: [a, b]" :
		                                      "begin each item of a list with '- '");
	else if (is_at(l, EVENT_MAPPING) && sign == '{')
		add_hint(l, d, "write a single value, or put quotes around text with braces");
	else if (is_at(l, EVENT_MAPPING))
		add_hint(l, d, "remove the '-' or the ':' of this line");
}

/*
 * Reads a mapping where a list of names is expected, and adds the hint to write its keys as a list.
 * If the keys are numbers, the values are the names.
 */
static void hint_keys_as_list(struct loader *l, struct diag *d)
{
	CLEANUP(sb_release) struct strbuf names = {0};

	events_next(l->events);
	while (!is_at(l, EVENT_MAPPING_END) && !is_at(l, EVENT_STOP)) {
		if (!is_at(l, EVENT_SCALAR)) { /* a key that is no name, and its value */
			events_skip(l->events);
			events_skip(l->events);
			continue;
		}
		const char *name = arena_strndup(&l->arena, current_event(l)->text, current_event(l)->len);

		events_next(l->events);
		if (is_whole_number(name) && is_at(l, EVENT_SCALAR) && current_event(l)->len)
			name = current_event(l)->text;
		sb_addf(&names, "%s%s", names.len ? ", " : "", name);
		events_skip(l->events);
	}
	events_next(l->events);
	add_hint(l, d, "write a list: [%s]", names.len ? shown(l, sb_text(&names)) : "a, b");
}

/* A list under `domains` or `rules` is meant for another section, so a mapping wouldn't help. */
static bool hint_other_section(struct loader *l, struct diag *d, const char *expected)
{
	if (!is_at(l, EVENT_LIST) || !text_is_any_of(expected, EXPECTED_DOMAINS, MSG_A_RULE_MAPPING))
		return false;
	if (!strcmp(expected, EXPECTED_DOMAINS))
		add_hint(l, d, "nest the domains instead, as in 'topology: {east: {a: [n1, n2]}}'");
	else
		add_hint(
			l, d,
			"each service has its own 'survive' and 'anti_affinity'; 'rules' maps names to SQL");
	return true;
}

void report_wrong_type(struct loader *l, const char *expected, unsigned shapes)
{
	if (is_at(l, EVENT_STOP))
		return;
	const char *found = is_at(l, EVENT_MAPPING) ? "a mapping" :
	                    is_at(l, EVENT_LIST)    ? "a list" :
	                    is_empty_value(l)       ? "nothing" : "text";
	bool number =
		is_at(l, EVENT_SCALAR) && !is_empty_value(l) && is_whole_number(current_event(l)->text);
	struct diag *d = error_at(l, WRONG_TYPE, current_event(l)->pos, "expected %s, found %s",
	                          expected, number ? "a number" : found);
	if (shapes & SHAPE_OF_REPLICAS && (number || is_at(l, EVENT_MAPPING)))
		mark_wrong_shape(l, current_event(l)->pos, PART_REPLICA);
	if (is_at(l, EVENT_MAPPING) && shapes & SHAPE_OF_NAMES) {
		hint_keys_as_list(l, d);
		return;
	}
	if (!hint_other_section(l, d, expected))
		hint_value_type(l, d, shapes);
	events_skip(l->events);
}
