/* strbuf - a growing string */
#include "base/strbuf.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/mem.h"

/* Allocates room for `more` bytes and a NUL. */
static void sb_reserve(struct strbuf *sb, size_t more)
{
	size_t want = sb->len + more + 1;

	if (more > PTRDIFF_MAX)
		out_of_memory(more);
	if (want <= sb->cap)
		return;
	sb->cap = want > 2 * sb->cap ? want : 2 * sb->cap;
	sb->cap = MAX(sb->cap, 32);
	sb->text = xrealloc(sb->text, sb->cap);
}

void sb_addn(struct strbuf *sb, const char *text, size_t len)
{
	sb_reserve(sb, len);
	if (len) /* `text` may be NULL if `len` is 0 */
		memcpy(sb->text + sb->len, text, len);
	sb->len += len;
	sb->text[sb->len] = '\0';
}

void sb_addc(struct strbuf *sb, char c)
{
	sb_reserve(sb, 1);
	sb->text[sb->len++] = c;
	sb->text[sb->len] = '\0';
}

#define FORMATTED 64 /* enough for most formatted texts, so that they are formatted only once */

void sb_vaddf(struct strbuf *sb, const char *fmt, va_list ap)
{
	va_list again;

	if (!strcmp(fmt, "%s")) { /* much faster, and frequent for complete texts */
		sb_add(sb, va_arg(ap, const char *));
		return;
	}
	sb_reserve(sb, FORMATTED);
	va_copy(again, ap);
	int len = vsnprintf(sb->text + sb->len, sb->cap - sb->len, fmt, again);
	va_end(again);
	if (len < 0)
		out_of_memory(0); /* no other error is possible with constant formats */
	if ((size_t)len >= sb->cap - sb->len) {
		sb_reserve(sb, (size_t)len);
		vsnprintf(sb->text + sb->len, (size_t)len + 1, fmt, ap);
	}
	sb->len += (size_t)len;
}

void sb_addf(struct strbuf *sb, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	sb_vaddf(sb, fmt, ap);
	va_end(ap);
}

intmax_t sb_next_integer(const char *type, va_list *ap)
{
	return *type == 'j' ? va_arg(*ap, intmax_t) :
	       *type == 'z' ? (intmax_t)va_arg(*ap, size_t) :
	       *type == 'd' ? va_arg(*ap, int) :
	                      (intmax_t)va_arg(*ap, unsigned);
}

void sb_add_base64(struct strbuf *sb, const char *data, size_t len)
{
	static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
	const unsigned char *bytes = (const unsigned char *)data;

	for (size_t i = 0; i < len; i += 3) {
		uint32_t three = (uint32_t)bytes[i] << 16 | (i + 1 < len ? bytes[i + 1] : 0u) << 8 |
		                 (i + 2 < len ? bytes[i + 2] : 0u);

		for (size_t k = 0; k < 4; k++)
			sb_addc(sb, i + k <= len ? digits[three >> (18 - 6 * k) & 63] : '=');
	}
}

void sb_add_replaced(struct strbuf *sb, const char *text, const char *mark, const char *value)
{
	for (const char *at; (at = strstr(text, mark)); text = at + strlen(mark)) {
		sb_addn(sb, text, (size_t)(at - text));
		sb_add(sb, value);
	}
	sb_add(sb, text);
}

void sb_repeat(struct strbuf *sb, const char *text, size_t times)
{
	size_t len = strlen(text);

	while (times--)
		sb_addn(sb, text, len);
}

char *sb_to_arena(struct strbuf *sb, struct arena *a)
{
	char *text = arena_strndup(a, sb_text(sb), sb->len);

	sb_release(sb);
	return text;
}

void sb_flush(struct strbuf *sb, FILE *out, size_t least)
{
	if (sb->len < least || !sb->len)
		return;
	fwrite(sb->text, 1, sb->len, out);
	sb_clear(sb);
}
