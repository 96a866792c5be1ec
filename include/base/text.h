/*
 * text - UTF-8, widths on a terminal, and removal of dangerous characters.
 *
 * Text from a file can have control characters, bidirectional overrides and zero-width characters.
 * It must be cleaned before it is written to a terminal, a log or a CI command.
 */
#ifndef BASE_TEXT_H
#define BASE_TEXT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/strbuf.h"

/*
 * Decodes the code point at `text`, which has `len` bytes, at least 1. Returns the length of the
 * code point. For an invalid sequence, *ret_cp is -1 and the length is 1.
 */
size_t utf8_next(const char *text, size_t len, int32_t *ret_cp);
/*
 * Writes `cp` as UTF-8. Returns its length, at most 4, or 0 if it is outside Unicode. Adds no NUL.
 */
size_t utf8_put(int32_t cp, char out[4]);
/* Returns the number of code points. */
size_t utf8_count(const char *text, size_t len);
/* Returns the number of bytes at the beginning that are ASCII. It is fast for long texts. */
size_t text_ascii_length(const char *text, size_t len);

/*
 * Returns whether the code point is a control character, a bidirectional control, zero-width,
 * otherwise invisible, or -1.
 */
bool cp_is_hostile(int32_t cp);
/*
 * Returns whether the code point looks like a space but is another one, such as a no-break space.
 */
bool cp_is_odd_blank(int32_t cp);
/*
 * Returns the width on a terminal: 0 for combining characters, 1 or 2. Doesn't depend on the
 * locale.
 */
int cp_cells(int32_t cp);

/*
 * Returns the length of an emoji that consists of several code points, or 0. Its joiners and
 * variation selectors are harmless.
 */
size_t text_emoji_length(const char *text, size_t len);

/*
 * Normalizes accents (NFC), because names that look the same should be equal. Returns `text`
 * itself, or a text in `sb`, and updates *len.
 */
const char *text_composed(const char *text, size_t *len, struct strbuf *sb);

/*
 * Returns how many bytes at the start are printable ASCII, tabs or line ends. Fast for long texts.
 */
size_t text_plain_length(const char *text, size_t len);

/* Returns the width of cleaned text on a terminal. */
int text_cells(const char *text);
/*
 * Returns how many bytes at the start fit into `cells`. Never splits a character from its combining
 * marks.
 */
size_t text_fit(const char *text, int cells);

/* Adds text with dangerous characters escaped: \x1b, <U+202E>. */
void sb_add_clean(struct strbuf *sb, const char *text, size_t len);
/* The same in single quotes, for names in messages. */
void sb_add_quoted(struct strbuf *sb, const char *text, size_t len);
/* Adds a word for a shell, in quotes unless it has only letters, digits and `plain` characters. */
void sb_add_shell_word(struct strbuf *sb, const char *word, const char *plain);

/*
 * Returns why a text is not a valid name ("contains a control character"), or NULL. Names can't
 * have '/', control characters, bidirectional controls, or zero-width characters outside of emoji.
 */
const char *text_name_fault(const char *text, size_t len);

/* Returns the last `c` among `len` bytes, or NULL. `text` may be NULL if there are none. */
const char *text_find_last_byte(const char *text, char c, size_t len);

/* Compares two words without regard to case, spaces, dashes, underscores and dots. */
bool text_is_same_word(const char *a, const char *b);
/*
 * Returns whether a text is one of several: text_is_any_of(kind, "Job", "CloneSet"). `text` can be
 * NULL.
 */
#define text_is_any_of(text, ...) text_is_in_list((text), (const char *const[]){__VA_ARGS__, NULL})
bool text_is_in_list(const char *text, const char *const *words);
/* The same, compared by text_is_same_word(). */
#define text_is_any_word(text, ...) \
	text_is_among_words((text), (const char *const[]){__VA_ARGS__, NULL})
bool text_is_among_words(const char *text, const char *const *words);

/* ---- text for logs ---- */

/*
 * Adds a cleaned file name for the start of a line. Puts "./" before a name that log readers could
 * misinterpret, such as "::error::".
 */
void sb_add_file_name(struct strbuf *sb, const char *name);
/*
 * Returns how many bytes at the start don't complete "##[" or "##vso[". CI runs lines that contain
 * these as commands, so formats that can escape the bracket do so.
 */
size_t text_ci_command_bracket(const char *text, size_t len);

#endif
