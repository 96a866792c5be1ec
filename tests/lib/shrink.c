#include "lib/shrink.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"

/* ---- actions ---- */

/* "kill a b and drain c then heal" as words, including `and` and `then`. */
typedef VEC(char *) word_list;

static word_list words_of(const char *actions, char *copy)
{
	word_list words = {0};
	char *rest = NULL;

	strcpy(copy, actions);
	for (char *word = strtok_r(copy, " ", &rest); word; word = strtok_r(NULL, " ", &rest))
		vec_push(&words, word);
	return words;
}

static bool joins(const char *word)
{
	return !strcmp(word, "and") || !strcmp(word, "then");
}

/*
 * Appends all words except those from `from` to `to` - 1. Also drops each `and` and `then` that
 * would be at an end or next to another one.
 */
static void sb_add_without(struct strbuf *sb, const word_list *words, size_t from, size_t to)
{
	const char *waiting = NULL;

	for (size_t i = 0; i < words->len; i++) {
		if (i >= from && i < to)
			continue;
		if (joins(words->at[i])) {
			if (!waiting || !strcmp(words->at[i], "then"))
				waiting = words->at[i];
			continue;
		}
		if (waiting && sb->len)
			sb_addf(sb, " %s", waiting);
		waiting = NULL;
		sb_addf(sb, "%s%s", sb->len ? " " : "", words->at[i]);
	}
}

/* Returns the end of the part that starts at `from`: a step (0), an action (1) or a word (2). */
static size_t end_of(const word_list *words, size_t from, unsigned what)
{
	size_t to = from + 1;

	if (what == 2)
		return to;
	while (to < words->len && strcmp(words->at[to], "then") != 0 && (what == 0 || strcmp(words->at[to], "and") != 0))
		to++;
	return to;
}

/* Tries to remove a step, then an action, then a word. Returns false if none can be removed. */
static bool shorten(struct strbuf *actions, const struct plan *p, fails_fn fails, void *context)
{
	char *copy = xmalloc(actions->len + 1);
	word_list words = words_of(sb_text(actions), copy);
	bool shorter = false;

	for (unsigned what = 0; what < 3; what++)
		for (size_t i = 0; i < words.len && !shorter; i++) {
			struct strbuf less = {0};

			if (what < 2 && i && !joins(words.at[i - 1]))
				continue;
			sb_add_without(&less, &words, i, end_of(&words, i, what));
			shorter = less.len < actions->len && fails(p, sb_text(&less), context);
			if (shorter) {
				sb_clear(actions);
				sb_add(actions, sb_text(&less));
			}
			sb_release(&less);
		}
	vec_free(&words);
	free(copy);
	return shorter;
}

void shrink_actions(struct strbuf *actions, fails_fn fails, void *context)
{
	while (shorten(actions, NULL, fails, context))
		;
}

/* ---- the model ---- */

static bool simplify(struct plan *p, const char *actions, fails_fn fails, void *context)
{
	struct plan less = *p;

	for (uint32_t k = 0; plan_remove_part(&less, k); k++, less = *p)
		if (fails(&less, actions, context)) {
			*p = less;
			return true;
		}
	return false;
}

void shrink(struct plan *p, struct strbuf *actions, fails_fn fails, void *context)
{
	while (shorten(actions, p, fails, context) || simplify(p, sb_text(actions), fails, context))
		;
}
