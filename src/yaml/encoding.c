/* encoding - checks the characters of a text before libyaml reads it */
#include "yaml/encoding.h"

#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "base/text_encoding.h"
#include "yaml/blanks.h"
#include "yaml/errors.h"
#include "yaml/source.h"

#define MAX_DIRECTIVES 16 /* libyaml compares each directive with all earlier ones */

static struct src_pos place_of(const struct source *s, size_t at)
{
	struct src_pos pos = {1, 1, 1, s->file};
	size_t line = source_has_mark(s) ? 3 : 0;

	for (size_t i = line; i < at; i++) {
		bool crlf = s->text[i] == '\r' && i + 1 < at && s->text[i + 1] == '\n';
		if (crlf || (s->text[i] != '\n' && s->text[i] != '\r'))
			continue;
		line = i + 1;
		pos.line++;
	}
	pos.col = (uint32_t)utf8_count(s->text + line, at - line) + 1;
	return pos;
}

/* Limits the directives of each document. Only empty lines and comments can be between them. */
static bool check_directives(struct load_errors *f, const struct source *s)
{
	size_t len, at = 0, directives = 0;
	const char *text;

	if (!memchr(s->text, '%', s->len))
		return true;
	for (uint32_t line = 1; (text = source_next_line(s, &at, &len)); line++) {
		size_t blanks = yaml_count_blanks(text, len);
		if (len && *text == '%')
			directives++;
		else if (blanks < len && text[blanks] != '#')
			directives = 0;
		if (directives > MAX_DIRECTIVES) {
			load_error(f, YAML_SYNTAX, (struct src_pos){line, 1, 1, s->file},
			           MSG_TOO_MANY_DIRECTIVES, MAX_DIRECTIVES);
			return false;
		}
	}
	return true;
}

static void report_bad_byte(struct load_errors *f, const struct source *s, size_t at)
{
	struct diag *d;

	if (s->encoding) { /* a byte added by source.c because the rest can't be converted */
		d = load_error(f, BAD_ENCODING, place_of(s, at), MSG_FILE_ENCODING, s->encoding);
		load_error_hint(f, d, "was text in another encoding appended? Save the file as UTF-8");
		return;
	}
	d = load_error(f, BAD_ENCODING, place_of(s, at), MSG_FILE_NOT_UTF8, (unsigned char)s->text[at]);
	load_error_hint(f, d, SAVE_AS_UTF8);
}

bool encoding_check(struct load_errors *f, const struct source *source)
{
	const char *text = source->text;
	size_t all = source->len;

	if (!check_directives(f, source))
		return false;
	for (size_t at = 0; (at += text_plain_length(text + at, all - at)) < all;) {
		int32_t cp;
		size_t len = utf8_next(text + at, all - at, &cp);

		if (cp < 0) {
			report_bad_byte(f, source, at);
			return false;
		}
		/* NEL, LS and PS are line breaks in YAML but not in editors: line numbers would differ */
		if (cp < 0xa0 || cp == 0x2028 || cp == 0x2029 || cp == 0xfffe || cp == 0xffff) {
			struct diag *d = load_error(f, BAD_CHARACTER, place_of(source, at), MSG_BAD_CHARACTER,
			                            (unsigned)cp);

			if (!cp)
				load_error_hint(f, d, "this part may be UTF-16 or binary; save the file as UTF-8");
			else if (cp == 0x1b)
				load_error_hint(f, d, "this is a color code of a terminal: save the file without colors");
			else
				load_error_hint(f, d, "if it is intended, use an escape sequence in double quotes");
			return false;
		}
		at += len;
	}
	return true;
}
