/* text_encoding - converts UTF-16 and UTF-32, which Windows programs write, to UTF-8. */
#ifndef BASE_TEXT_ENCODING_H
#define BASE_TEXT_ENCODING_H

#include <stdbool.h>
#include <stddef.h>

#include "base/strbuf.h"

enum text_encoding {
	TEXT_UTF8, TEXT_UTF16_LITTLE, TEXT_UTF16_BIG, TEXT_UTF32_LITTLE, TEXT_UTF32_BIG,
};

/*
 * Detects the encoding by a byte order mark, or by zero bytes near the start. Returns TEXT_UTF8 for
 * everything else, including binary data.
 */
enum text_encoding text_encoding_of(const char *text, size_t len);
/* Returns a name without the byte order: "UTF-16". */
const char *text_encoding_name(enum text_encoding encoding);
/*
 * Adds the text as UTF-8 without the byte order mark. Returns false at the first invalid character;
 * the text before it is added.
 */
bool sb_add_decoded(struct strbuf *sb, enum text_encoding encoding, const char *text, size_t len);

/*
 * Adds advice for a text that is not valid UTF-8 from byte `bad` on: a command to convert the file,
 * or another way. Guesses the encoding from the bytes that letters have.
 */
void sb_add_conversion(struct strbuf *sb, const char *file, const char *text, size_t len,
                       size_t bad);

#endif
