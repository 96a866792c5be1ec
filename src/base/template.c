/* template - the language of all texts that have slots and plurals. */
#include "base/template.h"

#include <assert.h>
#include <string.h>

struct template_slot {
	char name[24];
	const char *conversion, *end;
};

/* Reads "{name}" or "{name %u}". Returns false if the brace at `at` begins no slot. */
static bool parse_slot(const char *at, struct template_slot *ret)
{
	const char *name = at + 1, *close = strchr(name, '}');
	size_t len = strcspn(name, "%}");

	if (!close || !len || len >= sizeof(ret->name))
		return false;
	ret->conversion = NULL;
	if (name[len] == '%') {
		ret->conversion = name + len + 1;
		len--; /* the blank */
	}
	memcpy(ret->name, name, len);
	ret->name[len] = '\0';
	ret->end = close + 1;
	return true;
}

/* Returns the bar of "[one|many]", or NULL if the bracket at `at` begins no such choice. */
static const char *find_bar(const char *at)
{
	const char *bar = at + 1 + strcspn(at + 1, "[|]");

	return *bar == '|' && strchr(bar, ']') ? bar : NULL;
}

/* ---- each of these writes the element at `at`, and returns the text after it ---- */

static const char *write_slot(struct template_writer *w, const char *at)
{
	struct template_slot slot;
	const bool is_escaped = at[1] == '{';

	if (!is_escaped && parse_slot(at, &slot)) {
		w->conversion = slot.conversion;
		if (w->fill(w, slot.name))
			return slot.end;
	}
	sb_addc(w->sb, '{');
	return at + (is_escaped ? 2 : 1);
}

static const char *write_plural(struct template_writer *w, const char *at)
{
	const char *bar = find_bar(at);

	if (!bar) {
		sb_addc(w->sb, '[');
		return at + 1;
	}
	const char *words = w->count == 1 ? at + 1 : bar + 1;

	sb_addn(w->sb, words, strcspn(words, "|]"));
	return strchr(bar, ']') + 1;
}

static const char *write_argument(struct template_writer *w, const char *at)
{
	const size_t len = strcspn(at + 1, "%cfgsu") + 2;
	char spec[8] = "";

	assert(len < sizeof(spec));
	memcpy(spec, at, len);
	switch (at[len - 1]) {
	case '%': sb_addc(w->sb, '%'); break;
	case 'c': sb_addc(w->sb, (char)va_arg(*w->arguments, int)); break;
	case 'f':
	case 'g': sb_addf(w->sb, spec, va_arg(*w->arguments, double)); break;
	case 's': sb_addf(w->sb, spec, va_arg(*w->arguments, const char *)); break;
	default: sb_addf(w->sb, "%ju", (uintmax_t)sb_next_integer(at + 1, w->arguments));
	}
	return at + len;
}

/* ---- whole texts ---- */

void template_write(struct template_writer *w, const char *text)
{
	while (*text) {
		const size_t plain = strcspn(text, w->arguments ? "{[%" : "{[");

		sb_addn(w->sb, text, plain);
		text += plain;
		if (*text == '{')
			text = write_slot(w, text);
		else if (*text == '[')
			text = write_plural(w, text);
		else if (*text == '%')
			text = write_argument(w, text);
	}
}

bool template_has_slot(const char *text, const char *slot)
{
	struct template_slot found;

	for (const char *at = strchr(text, '{'); at; at = strchr(at + 1, '{')) {
		if (at[1] == '{')
			at++;
		else if (parse_slot(at, &found) && !strcmp(found.name, slot))
			return true;
	}
	return false;
}

bool template_has_plural(const char *text)
{
	for (const char *at = strchr(text, '['); at; at = strchr(at + 1, '['))
		if (find_bar(at))
			return true;
	return false;
}
