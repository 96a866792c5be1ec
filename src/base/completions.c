/* completions - candidates for the completion of a word */
#include "base/completions.h"

#include <stdlib.h>
#include <string.h>

void completions_begin(struct completions *o, const char *typed, size_t len)
{
	completions_release(o);
	o->typed = xstrndup(typed, len);
	o->len = strlen(o->typed);
}

void completions_release(struct completions *o)
{
	for (size_t i = 0; i < o->all.len; i++) {
		free(o->all.at[i].word);
		free(o->all.at[i].about);
	}
	vec_free(&o->all);
	free(o->typed);
	*o = (struct completions){0};
}

static bool is_offered(const struct completions *o, const char *word)
{
	for (size_t i = 0; i < o->all.len; i++)
		if (!strcmp(o->all.at[i].word, word))
			return true;
	return false;
}

/*
 * Returns the length of the prefix, up to `most` bytes, that the word has in common with the first
 * candidate. Doesn't split characters.
 */
static size_t common_prefix(const struct completions *o, const char *word, size_t most)
{
	const char *first = o->all.at[0].word;
	size_t same = 0;

	while (same < most && word[same] && word[same] == first[same])
		same++;
	while (same > 0 && ((unsigned char)first[same] & 0xc0) == 0x80)
		same--;
	return same;
}

void completions_add_without_prefix(struct completions *o, const char *word, const char *about)
{
	size_t common = o->all.len ? common_prefix(o, word, o->common) : strlen(word);

	if (is_offered(o, word))
		return;
	o->more |= o->all.len >= MAX_OFFERS;
	if (o->all.len < MAX_OFFERS || common < o->common)
		vec_push(&o->all, (struct offered){xstrdup(word), xstrdup(about ? about : "")});
	o->common = common;
}

char *completions_common(const struct completions *o)
{
	if (!o->all.len)
		return NULL;
	if (o->all.len > 1 && (o->common < o->len || !completions_match(o, o->all.at[0].word)))
		return NULL;
	return xstrndup(o->all.at[0].word, o->common);
}
