/* expr - parses quorum expressions */
#include "model/expr.h"

#include <string.h>

#include "base/did_you_mean.h"
#include "base/prose.h"
#include "base/text.h"

enum { MAX_TERMS = 8, MAX_NUMBER = 1000000 };

struct expr_reader {
	const char *next;            /* remaining text */
	const char *word;            /* current word, allocated in the arena; NULL at the end */
	const char *const *levels;
	uint32_t nlevels;
	struct arena *arena;
	const char *why;
};

struct number_word {
	const char *word;
	unsigned kind;
	uint32_t number;
};

static const struct number_word count_words[] = {
	{"any", COUNT_NUMBER, 1}, {"majority", COUNT_MAJORITY, 0}, {"all", COUNT_ALL, 0}, {0},
};

static const struct number_word scope_words[] = {
	{"each", SCOPE_EACH, 0}, {"most", SCOPE_MOST, 0}, {"any", SCOPE_NUMBER, 1},
	{"local", SCOPE_LOCAL, 0},
	{0},
};

static const char *const connectives[] = {"and", "in"};

static void next_word(struct expr_reader *r)
{
	static const char blanks[] = " \t\r\n";

	r->next += strspn(r->next, blanks);
	size_t len = strcspn(r->next, blanks);
	r->word = len ? arena_strndup(r->arena, r->next, len) : NULL;
	r->next += len;
}

/* Stores an error message. Returns false, so that the reader can return the call. */
static bool reject_expression(struct expr_reader *r, struct strbuf *sb)
{
	r->why = sb_to_arena(sb, r->arena);
	return false;
}

static bool reject_part_of_expression(struct expr_reader *r, const char *word, const char *what,
                                      const char *suggested)
{
	struct strbuf sb = {0};

	sb_add_quoted(&sb, word, strlen(word));
	sb_addf(&sb, " %s", what);
	if (suggested)
		sb_addf(&sb, "; did you mean '%s'?", suggested);
	return reject_expression(r, &sb);
}

static bool complain_plainly(struct expr_reader *r, const char *text)
{
	r->why = text;
	return false;
}

static const char *closest_word(const char *wanted, const struct number_word *words)
{
	struct did_you_mean s = did_you_mean_begin(wanted);

	for (; words->word; words++)
		did_you_mean_offer(&s, words->word);
	return s.best;
}

static const char *closest_of(const char *wanted, const char *const *words, size_t nwords)
{
	struct did_you_mean s = did_you_mean_begin(wanted);

	for (size_t i = 0; i < nwords; i++)
		did_you_mean_offer(&s, words[i]);
	return s.best;
}

static bool read_whole_number(struct expr_reader *r, uint32_t *ret)
{
	uint32_t n = 0;

	for (const char *c = r->word; *c; c++) {
		n = n * 10 + (uint32_t)(*c - '0');
		if (n > MAX_NUMBER)
			return reject_part_of_expression(r, r->word, "is too large: at most 1000000", NULL);
	}
	if (n == 0)
		return reject_part_of_expression(r, r->word, "asks for nothing: the least is 1", NULL);
	*ret = n;
	return true;
}

/* Reads a number or one of `words`. `number_kind` is the kind for a number. */
static bool read_number_word(struct expr_reader *r, const struct number_word *words,
                             unsigned number_kind, const char *form, unsigned *ret_kind,
                             uint32_t *ret_number)
{
	if (!r->word[strspn(r->word, "0123456789")]) {
		*ret_kind = number_kind;
		return read_whole_number(r, ret_number);
	}
	for (const struct number_word *w = words; w->word; w++)
		if (strcmp(w->word, r->word) == 0) {
			*ret_kind = w->kind;
			*ret_number = w->number;
			return true;
		}
	return reject_part_of_expression(r, r->word, form, closest_word(r->word, words));
}

/* Returns the number of the level with the current word as its name, or 0. */
static uint8_t current_level(const struct expr_reader *r)
{
	for (uint32_t i = 0; i < r->nlevels && r->word; i++)
		if (strcmp(r->levels[i], r->word) == 0)
			return (uint8_t)(i + 1);
	return 0;
}

static bool read_scope_level(struct expr_reader *r, uint8_t *ret)
{
	struct strbuf sb = {0};

	*ret = current_level(r);
	if (*ret || (r->word && !strcmp(r->word, "root")))
		return true;
	const char *suggested = r->word ? closest_of(r->word, r->levels, r->nlevels) : NULL;
	if (suggested)
		return reject_part_of_expression(r, r->word, "is not a level", suggested);
	if (r->word)
		sb_add_quoted(&sb, r->word, strlen(r->word));
	sb_add(&sb, r->word ? " is not a level; the levels are " : "a level is missing at the end: ");
	sb_add_list(&sb, r->levels, r->nlevels, r->word ? "and" : "or");
	return reject_expression(r, &sb);
}

static bool read_scope(struct expr_reader *r, struct term *t)
{
	unsigned kind;

	next_word(r);
	if (!r->word)
		return complain_plainly(
			r, "a scope is missing after 'in': each, most, any, local or a whole number");
	if (!read_number_word(r, scope_words, SCOPE_NUMBER,
	                      "is not a scope: each, most, any, local or a whole number", &kind, &t->scope_number))
		return current_level(r) &&
		       reject_part_of_expression(r, r->word, "is a level: a scope goes before it",
		                                 arena_printf(r->arena, "each %s", r->word));
	t->scope = (enum scope_kind)kind;
	next_word(r);
	if (!read_scope_level(r, &t->level))
		return false;
	if (!t->level && t->scope == SCOPE_NUMBER && t->scope_number > 1)
		return complain_plainly(r, "'root' is the whole topology, a single domain");
	if (!t->level)
		t->scope = SCOPE_WHOLE;
	next_word(r);
	return true;
}

/* Reads the number of "all but 1". */
static bool read_spare(struct expr_reader *r, struct term *t)
{
	next_word(r);
	if (!r->word || r->word[strspn(r->word, "0123456789")])
		return complain_plainly(r, "a whole number is missing after 'all but'");
	if (!read_whole_number(r, &t->number))
		return false;
	next_word(r);
	return true;
}

static bool read_term(struct expr_reader *r, struct term *t)
{
	unsigned kind;

	if (!r->word)
		return complain_plainly(r, "a count is missing: a whole number, any, majority or all");
	if (!read_number_word(r, count_words, COUNT_NUMBER,
	                      "is not a count: a whole number, any, majority or all", &kind, &t->number))
		return false;
	t->count = (enum count_kind)kind;
	next_word(r);
	if (t->count == COUNT_ALL && text_is_any_of(r->word, "but") && !read_spare(r, t))
		return false;
	return !r->word || strcmp(r->word, "in") != 0 || read_scope(r, t);
}

static bool read_terms(struct expr_reader *r, struct term terms[MAX_TERMS], uint32_t *ret_n)
{
	for (uint32_t n = 0; n < MAX_TERMS; n++) {
		next_word(r);
		if (!read_term(r, &terms[n]))
			return false;
		*ret_n = n + 1;
		if (!r->word)
			return true;
		if (strcmp(r->word, "and") != 0)
			return reject_part_of_expression(r, r->word,
			                                 "is out of place: terms are joined by 'and'",
			                                 closest_of(r->word, connectives, 2));
	}
	return complain_plainly(r, "more than 8 terms");
}

bool expr_parse(const char *text, const char *const *levels, uint32_t nlevels, struct arena *arena,
                struct expr *ret, const char **ret_why)
{
	struct expr_reader r = {.next = text, .levels = levels, .nlevels = nlevels, .arena = arena};
	struct term terms[MAX_TERMS] = {0};
	uint32_t n = 0;

	if (!read_terms(&r, terms, &n)) {
		*ret_why = r.why;
		return false;
	}
	*ret = (struct expr){.terms = arena_copy(arena, terms, n * sizeof(*terms)), .nterms = n,
	                     .text = arena_strdup(arena, text)};
	return true;
}
