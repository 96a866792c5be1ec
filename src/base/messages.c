/* messages - looks up the identity of a reworded message */
#include "base/messages.h"

#include <stdbool.h>

#include "base/mem.h"

static struct rewording {
	const char *text, *identity;
} rewordings[] = {
#define MESSAGE(name, text)
#define REWORDED(name, text, identity) {name, identity},
#define IDENTITY(name, identity)
#include "base/messages.inc"
};

static int by_text(const void *pa, const void *pb)
{
	const struct rewording *a = pa, *b = pb;

	return strcmp(a->text, b->text);
}

const char *message_identity(const char *text)
{
	static bool is_sorted;
	const struct rewording wanted = {.text = text};

	if (!is_sorted) {
		sort_stable(rewordings, COUNT_OF(rewordings), sizeof(*rewordings), by_text);
		is_sorted = true;
	}
	const struct rewording *row = bsearch(&wanted, rewordings, COUNT_OF(rewordings),
	                                      sizeof(*rewordings), by_text);

	return row ? row->identity : text;
}
