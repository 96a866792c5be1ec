/*
 * characters - what Unicode says about characters. Only this module uses utf8proc. The web page has
 * a table instead (web/page/page_characters.c).
 */
#ifndef BASE_CHARACTERS_H
#define BASE_CHARACTERS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	CHARACTER_CELLS = 3,  /* mask for its width on a terminal: 0, 1 or 2 */
	CHARACTER_HIDDEN = 4, /* a control, a format character, a surrogate, or a line separator */
	CHARACTER_EMOJI = 8,  /* can start an emoji of several code points */
};
/* Returns the width and the CHARACTER_* flags of a code point. */
uint8_t character_traits(int32_t cp);

/*
 * Normalizes accents (NFC). With `folded`, also removes differences of case and width. Returns a
 * text for the caller to free and updates *len, or returns NULL if the text isn't valid UTF-8.
 */
char *characters_normalize(const char *text, size_t *len, bool folded);

#endif
