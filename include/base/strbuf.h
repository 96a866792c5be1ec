/*
 * strbuf - a growing string. It is NUL-terminated after the first addition. A zeroed one is empty.
 */
#ifndef BASE_STRBUF_H
#define BASE_STRBUF_H

#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"

struct strbuf {
	char *text;
	size_t len, cap;
};

void sb_addn(struct strbuf *sb, const char *text, size_t len);
static inline void sb_add(struct strbuf *sb, const char *text)
{
	sb_addn(sb, text, strlen(text));
}
void sb_addc(struct strbuf *sb, char c);
__attribute__((format(printf, 2, 3)))
void sb_addf(struct strbuf *sb, const char *fmt, ...);
void sb_vaddf(struct strbuf *sb, const char *fmt, va_list ap);
/*
 * For printf-like functions: returns the next argument, which is an integer. `type` is its
 * conversion without the percent sign: "d", "u", "zu" or "jd".
 */
intmax_t sb_next_integer(const char *type, va_list *ap);
/* Adds a text with `value` in the place of each `mark`. */
void sb_add_replaced(struct strbuf *sb, const char *text, const char *mark, const char *value);
void sb_add_base64(struct strbuf *sb, const char *data, size_t len);
void sb_repeat(struct strbuf *sb, const char *text, size_t times);
static inline void sb_clear(struct strbuf *sb)
{
	sb->len = 0;
	if (sb->text)
		sb->text[0] = '\0';
}
/* Returns the text, or "" if it is empty. Valid until the next change. */
static inline const char *sb_text(const struct strbuf *sb)
{
	return sb->text ? sb->text : "";
}
/* Copies the text to the arena, and releases the buffer. */
char *sb_to_arena(struct strbuf *sb, struct arena *a);
static inline void sb_release(struct strbuf *sb)
{
	free(sb->text);
	*sb = (struct strbuf){0};
}

#define FLUSH_SIZE ((size_t)1 << 16) /* enough bytes for a call of fwrite() */
/*
 * Writes the text to `out` and clears the buffer, if it has at least `least` bytes. The caller
 * checks ferror().
 */
void sb_flush(struct strbuf *sb, FILE *out, size_t least);

/*
 * Returns the text that `add(sb, ...)` writes, in the arena. In loops over shards, reuse a buffer.
 *
 * 	document_cell(a, tone, "%s", TEXT(&a->arena, sb_add_data, line->now));
 */
#define TEXT(arena, add, ...) \
	__extension__({ \
		struct strbuf text_buffer_ = {0}; \
		add(&text_buffer_, __VA_ARGS__); \
		sb_to_arena(&text_buffer_, (arena)); \
	})

#endif
