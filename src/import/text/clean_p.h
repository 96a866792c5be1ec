/*
 * clean - removes from an export what terminals, mail programs and web pages added to it.
 *
 * Removed are escape sequences, control characters and zero-width characters. Replaced are unusual
 * spaces by ordinary ones, and line-drawing characters by "|", "-" and "+". clean_origin() finds
 * the position of the clean text in the file.
 *
 * The '>' before quoted lines of mail and Markdown are removed, too. Typographic quotes in JSON
 * become ordinary ones if it is clear what they enclose.
 */
#ifndef IMPORT_TEXT_CLEAN_P_H
#define IMPORT_TEXT_CLEAN_P_H

#include <stdbool.h>
#include <stddef.h>
#include <stdlib.h>

#include "base/mem.h"

/* The clean text from `clean` on is the original from `given` on, up to the next shift. */
struct clean_shift { size_t clean, given; };

struct cleaned {
	const char *given; /* original text, borrowed */
	size_t given_len;
	const char *text;  /* clean text; equals `given` if nothing had to change */
	size_t len;
	char *own;                      /* private: the memory of `text` if it is a copy */
	VEC(struct clean_shift) shifts; /* private: ascending */
};

/*
 * Cleans a text. Returns false if it is not UTF-8, and sets *ret_bad to the offset of the first
 * invalid byte. The original must outlive `c`.
 */
bool clean_text(struct cleaned *c, const char *text, size_t len, size_t *ret_bad);
/* Returns the offset in the original of a byte of the clean text. */
size_t clean_origin(const struct cleaned *c, size_t offset);
static inline void clean_release(struct cleaned *c)
{
	free(c->own);
	vec_free(&c->shifts);
	*c = (struct cleaned){0};
}

#endif
