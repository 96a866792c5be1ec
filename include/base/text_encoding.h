/* text_encoding - converts UTF-16 and UTF-32, which Windows programs write, to UTF-8. */
#ifndef BASE_TEXT_ENCODING_H
#define BASE_TEXT_ENCODING_H

#include <stdbool.h>
#include <stddef.h>

#include "base/strbuf.h"

enum text_encoding {
	TEXT_UTF8, TEXT_UTF16_LITTLE, TEXT_UTF16_BIG, TEXT_UTF32_LITTLE, TEXT_UTF32_BIG,
};

/* What to do about a text that has no byte order mark, and isn't UTF-8. */
#define SAVE_AS_UTF8 \
	"save the file as UTF-8 (in Excel, \"CSV UTF-8\"), or convert it, for example from " \
	"Windows-1252: iconv -f WINDOWS-1252 -t UTF-8 FILE"

/* Returns the encoding that a byte order mark names, or else TEXT_UTF8. */
enum text_encoding text_encoding_of(const char *text, size_t len);
/* Returns a name without the byte order: "UTF-16". */
const char *text_encoding_name(enum text_encoding encoding);
/*
 * Adds a text in UTF-16 or UTF-32 as UTF-8, without its byte order mark. Returns false at the first
 * invalid character; the text before it is added.
 */
bool sb_add_decoded(struct strbuf *sb, enum text_encoding encoding, const char *text, size_t len);

#endif
