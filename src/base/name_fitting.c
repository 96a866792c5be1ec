/*
 * name_fitting - cuts a name to a width, so that it still differs from its rivals
 *
 * A label is a head of the name, an ellipsis, and a tail. Of all that fit and can't stand for a
 * rival, the one that keeps the most telling words wins.
 */
#include "base/name_fitting.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/text.h"

enum {
	WORTH_SAVING = 3,    /* cells */
	MAX_END_BYTES = 400, /* of a head or a tail */
	MAX_WORDS = 24,      /* the rest of a name counts as one more */
	READABLE_START = 4,  /* bytes of a word that are worth keeping without its end */
};

/* What a kept byte is worth, by how many rivals have its word; and what a cut is worth. */
enum {
	WORTH_OF_COMMON = 2,
	WORTH_OF_SHARED = 4,
	WORTH_OF_OWN = 6,
	WORTH_OF_CUT_AT_END = 3,
	COST_OF_STUMP = 4,
	COST_OF_SPLIT_NUMBER = 100,
};

static const char name_separators[] = "-_./: ";

/* A word, or the number at the end of one. */
struct word_span {
	size_t start, end; /* without separators */
	int worth;
	bool is_own_number; /* it ends a host name, and not every rival has it */
	size_t nrivals;     /* that have it, too; all of them if it is a rival's whole name */
};

/* One end of a label. */
struct label_end {
	size_t at; /* where a head ends, or a tail begins */
	int cells, worth;
	bool has_letter, is_whole; /* is_whole: it has only whole words */
	size_t least_tail;         /* of a head: the bytes that then tell the name from its rivals */
};
typedef VEC(struct label_end) label_ends;

struct name_cuts {
	const char *name, *dots;
	size_t len;
	struct rival_names rivals;
	VEC(struct word_span) words;
	label_ends heads, tails; /* the shortest first */
};

struct cut_name {
	const struct label_end *head, *tail; /* NULL if there is none */
	int cells, worth;
};

static bool separates_words(char c)
{
	return !c || strchr(name_separators, c);
}

/* ---- words ---- */

static size_t count_rivals_with(const struct name_cuts *c, size_t start, size_t len)
{
	CLEANUP(free_pointer) char *word = xstrndup(c->name + start, len);
	size_t n = 0;

	ARRAY_EACH(rival, c->rivals.at, c->rivals.n) {
		const char *at = strstr(*rival, word);

		n += at && (at == *rival || separates_words(at[-1])) && separates_words(at[len]) &&
		     strcmp(*rival, c->name) != 0;
	}
	return n;
}

static bool is_whole_rival(const struct name_cuts *c, size_t start, size_t len)
{
	ARRAY_EACH(rival, c->rivals.at, c->rivals.n)
		if (len < c->len && !strncmp(*rival, c->name + start, len) && !(*rival)[len])
			return true;
	return false;
}

/* A name's own first word and its number say the most. */
static void add_word(struct name_cuts *c, size_t start, size_t end)
{
	const size_t shared = count_rivals_with(c, start, end - start);
	const bool is_number = ascii_is_digit(c->name[end - 1]) &&
	                       (!c->name[end] || c->name[end] == '.');
	const int worth = !shared                  ? WORTH_OF_OWN :
	                  2 * shared < c->rivals.n ? WORTH_OF_SHARED :
	                                             WORTH_OF_COMMON;
	const size_t nrivals = is_whole_rival(c, start, end - start) ? c->rivals.n : shared;
	size_t digits = end;

	while (digits > start && ascii_is_digit(c->name[digits - 1]))
		digits--;
	if (is_number && digits >= start + 3) {
		vec_push(&c->words, (struct word_span){start, digits, worth, false, nrivals});
		start = digits;
	}
	const int factor = is_number ? 5 : !start && !shared ? 3 : 2;

	vec_push(&c->words,
	         (struct word_span){start, end, worth * factor / 2,
	                            is_number && shared + 1 < MAX(c->rivals.n, 3u), nrivals});
}

static void list_words(struct name_cuts *c)
{
	for (size_t at = strspn(c->name, name_separators); at < c->len;
	     at += strspn(c->name + at, name_separators)) {
		const size_t len = c->words.len < MAX_WORDS ? strcspn(c->name + at, name_separators) :
		                                              c->len - at;

		add_word(c, at, at + len);
		at += len;
	}
}

/* ---- heads and tails ---- */

/* Returns what the bytes from `start` to `end` tell. The end of a word alone tells little. */
static int worth_of_part(const struct name_cuts *c, size_t start, size_t end)
{
	int sum = 0;

	VEC_EACH(w, &c->words) {
		const int kept = (int)MIN(w->end, end) - (int)MAX(w->start, start);

		if (kept == (int)(w->end - w->start))
			sum += w->worth * (kept + 2);
		else if (kept >= READABLE_START && w->start >= start)
			sum += w->worth * kept - COST_OF_STUMP;
		else if (kept > 0)
			sum += kept - (w->start >= start ? 2 : 3) * COST_OF_STUMP;
	}
	return sum;
}

static bool has_letter(const char *text, size_t len)
{
	ARRAY_EACH(c, text, len)
		if (!ascii_is_digit(*c) && !separates_words(*c))
			return true;
	return false;
}

/* Describes the head before byte `at`, or the tail from there on. */
static struct label_end describe_end(const struct name_cuts *c, size_t at, bool is_head)
{
	const size_t start = is_head ? 0 : at, end = is_head ? at : c->len;
	CLEANUP(free_pointer) char *text = xstrndup(c->name + start, end - start);
	struct label_end e = {at, text_cells(text), worth_of_part(c, start, end),
	                      has_letter(text, end - start), .is_whole = true};

	if (start == end)
		return e;
	const char kept = c->name[is_head ? at - 1 : at], cut = c->name[is_head ? at : at - 1];

	e.is_whole = separates_words(cut) && !separates_words(kept);
	e.worth -= separates_words(kept);
	if (ascii_is_digit(kept) && ascii_is_digit(cut))
		e.worth -= COST_OF_SPLIT_NUMBER;
	return e;
}

static bool begins_character(char c)
{
	return ((unsigned char)c & 0xc0) != 0x80;
}

/* Makes each head that a rival begins with need a tail that the rival doesn't end with. */
static void rule_out_rival(struct name_cuts *c, const char *rival)
{
	const size_t len = strlen(rival), most = MIN(len, c->len);
	size_t start = 0, end = 0;

	while (start < most && rival[start] == c->name[start])
		start++;
	while (end < most && rival[len - 1 - end] == c->name[c->len - 1 - end])
		end++;
	if (start == c->len && len == c->len)
		return;
	VEC_EACH(head, &c->heads) {
		if (head->at > start || head->at >= len) /* an ellipsis stands for something */
			break;
		head->least_tail = MAX(head->least_tail, MIN(end + 1, len - head->at));
	}
}

static void name_cuts_init(struct name_cuts *c, const char *name, struct rival_names rivals,
                           bool ascii)
{
	*c = (struct name_cuts){name, ascii ? ".." : "…", strlen(name), .rivals = rivals};
	list_words(c);
	for (size_t n = 0; n < MIN(c->len, (size_t)MAX_END_BYTES); n++) {
		if (begins_character(name[n]))
			vec_push(&c->heads, describe_end(c, n, true));
		if (begins_character(name[c->len - n]))
			vec_push(&c->tails, describe_end(c, c->len - n, false));
	}
	ARRAY_EACH(rival, rivals.at, rivals.n)
		rule_out_rival(c, *rival);
}

static void name_cuts_release(struct name_cuts *c)
{
	free_all(c->words.at, c->heads.at, c->tails.at);
}

/* ---- labels ---- */

/* Returns whether a label leaves something out, fits no rival, and isn't only digits. */
static bool is_telling(const struct name_cuts *c, struct cut_name l)
{
	const size_t ntail = c->len - l.tail->at;

	if (l.head->at >= l.tail->at || ntail < l.head->least_tail || !(l.head->at + ntail))
		return false;
	return l.head->has_letter || l.tail->has_letter || !has_letter(c->name, c->len);
}

static bool has_whole_words(const struct name_cuts *c, struct cut_name l)
{
	VEC_EACH(w, &c->words)
		if (w->is_own_number && w->end > l.head->at && w->start < l.tail->at)
			return false;
	return l.head->is_whole && l.tail->is_whole;
}

/* Returns whether a label keeps one of the words with letters that the fewest rivals have. */
static bool keeps_rarest_word(const struct name_cuts *c, struct cut_name l)
{
	size_t rarest = SIZE_MAX, rarest_kept = SIZE_MAX;

	VEC_EACH(w, &c->words) {
		if (!has_letter(c->name + w->start, w->end - w->start))
			continue;
		rarest = MIN(rarest, w->nrivals);
		if (w->end <= l.head->at || w->start >= l.tail->at)
			rarest_kept = MIN(rarest_kept, w->nrivals);
	}
	return rarest_kept == rarest;
}

static bool is_cut_at_end(const struct name_cuts *c, struct cut_name l)
{
	return !l.head->at || l.tail->at == c->len;
}

enum label_aim { MOST_TELLING, FEWEST_WHOLE_WORDS, NARROWEST };

static int rank_label(const struct name_cuts *c, struct cut_name l, enum label_aim aim)
{
	enum { WORTH_OF_CELL = 10000 };

	if (aim == MOST_TELLING)
		return l.worth + (is_cut_at_end(c, l) ? WORTH_OF_CUT_AT_END : 0);
	if (aim == NARROWEST)
		return -l.cells;
	return l.worth - WORTH_OF_CELL * (l.cells + (is_cut_at_end(c, l) ? 0 : WORTH_SAVING));
}

/* Returns the best label of at most `cells`, or one without a head. */
static struct cut_name find_label(const struct name_cuts *c, int cells, enum label_aim aim)
{
	const int dots_w = text_cells(c->dots);
	struct cut_name best = {.head = NULL};

	VEC_EACH(head, &c->heads)
		VEC_EACH(tail, &c->tails) {
			const struct cut_name l = {head, tail, head->cells + dots_w + tail->cells,
			                           head->worth + tail->worth};

			if (l.cells > cells)
				break;
			if (!is_telling(c, l))
				continue;
			if (aim == FEWEST_WHOLE_WORDS && !(has_whole_words(c, l) && keeps_rarest_word(c, l)))
				continue;
			if (!best.head || rank_label(c, l, aim) > rank_label(c, best, aim))
				best = l;
		}
	return best;
}

/* The last resort, which can also stand for a rival. */
static void add_start_of_name(struct strbuf *sb, const struct name_cuts *c, int cells)
{
	const int room = cells - text_cells(c->dots);

	sb_addn(sb, c->name, text_fit(c->name, room > 0 ? room : cells));
	sb_add(sb, room > 0 ? c->dots : "");
}

void sb_add_fitted_name(struct strbuf *sb, const char *name, struct rival_names rivals, int cells,
                        bool ascii)
{
	if (text_cells(name) <= cells) {
		sb_add(sb, name);
		return;
	}
	CLEANUP(name_cuts_release) struct name_cuts c;

	name_cuts_init(&c, name, rivals, ascii);
	const struct cut_name l = cells == FEWEST_WORDS ?
	                              find_label(&c, text_cells(name) - WORTH_SAVING,
	                                         FEWEST_WHOLE_WORDS) :
	                              find_label(&c, cells, MOST_TELLING);

	if (l.head) {
		sb_addn(sb, name, l.head->at);
		sb_addf(sb, "%s%s", c.dots, name + l.tail->at);
	} else if (cells == FEWEST_WORDS) {
		sb_add(sb, name);
	} else {
		add_start_of_name(sb, &c, cells);
	}
}

int name_least_cells(const char *name, struct rival_names rivals, bool ascii)
{
	CLEANUP(name_cuts_release) struct name_cuts c;

	name_cuts_init(&c, name, rivals, ascii);
	const struct cut_name l = find_label(&c, text_cells(name), NARROWEST);

	return l.head ? l.cells : text_cells(name);
}
