/* name_fitting - cuts a name to a width, so that it still differs from its rivals */
#include "base/name_fitting.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/text.h"

enum { WORTH_SAVING = 3 /* cells */, MAX_CUT_WORDS = 24 };

static const char name_separators[] = "-_./: ";

struct word_span {
	size_t start, end; /* without separators */
	size_t shared;     /* by how many rivals */
	bool is_number;
};

struct name_cut {
	const char *name, *dots;
	size_t len;
	struct rival_names rivals;
	VEC(struct word_span) words; /* in the order in which they go */
	bool *is_cut;                /* [len] */
	struct strbuf label;
	struct strbuf pieces; /* the label with '\0' for each cut */
};

static bool separates_words(char c)
{
	return !c || strchr(name_separators, c);
}

/* ---- the label ---- */

/* A separator next to a cut goes with it. */
static bool is_left_out(const struct name_cut *c, size_t i)
{
	return c->is_cut[i] ||
	       (separates_words(c->name[i]) && ((i && c->is_cut[i - 1]) || c->is_cut[i + 1]));
}

/* Sets `label` and `pieces`, and returns the width. */
static int write_label(struct name_cut *c)
{
	sb_clear(&c->label);
	sb_clear(&c->pieces);
	for (size_t i = 0; i < c->len; i++) {
		if (!is_left_out(c, i)) {
			sb_addc(&c->label, c->name[i]);
			sb_addc(&c->pieces, c->name[i]);
		} else if (!i || !is_left_out(c, i - 1)) {
			sb_add(&c->label, c->dots);
			sb_addn(&c->pieces, "", 1);
		}
	}
	return text_cells(sb_text(&c->label));
}

/* Returns whether the label, which has a cut, can also stand for a rival. */
static bool label_fits_name(const struct name_cut *c, const char *rival)
{
	const char *piece = c->pieces.text, *end = piece + c->pieces.len;
	size_t len = strlen(piece);

	if (strncmp(rival, piece, len) != 0)
		return false;
	for (;;) {
		rival += len;
		piece += len + 1;
		len = strlen(piece);
		if (!*rival++) /* a cut stands for something */
			return false;
		if (piece + len == end)
			return strlen(rival) >= len && !strcmp(rival + strlen(rival) - len, piece);
		rival = strstr(rival, piece);
		if (!rival)
			return false;
	}
}

static bool is_label_unique(const struct name_cut *c)
{
	ARRAY_EACH(rival, c->rivals.at, c->rivals.n)
		if (label_fits_name(c, *rival) && strcmp(*rival, c->name) != 0)
			return false;
	return c->pieces.len > 1;
}

/* Cuts some bytes, unless the label would then fit a rival. */
static bool try_cut(struct name_cut *c, size_t start, size_t end)
{
	memset(c->is_cut + start, true, end - start);
	write_label(c);
	const bool is_unique = is_label_unique(c);

	memset(c->is_cut + start, is_unique, end - start);
	return is_unique;
}

/* ---- words ---- */

static size_t count_rivals_with(const struct name_cut *c, size_t start, size_t len)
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

/*
 * Shared words go from the start, and then a name's own words from the end. Numbers stay longest.
 */
static int first_to_go(const void *x, const void *y)
{
	const struct word_span *a = x, *b = y;

	if (a->is_number != b->is_number)
		return ORDER(a->is_number, b->is_number);
	if (a->shared != b->shared)
		return ORDER(b->shared, a->shared);
	return a->shared ? ORDER(a->start, b->start) : ORDER(b->start, a->start);
}

static void list_word_spans(struct name_cut *c)
{
	for (size_t at = strspn(c->name, name_separators); at < c->len;
	     at += strspn(c->name + at, name_separators)) {
		const size_t len = c->words.len < MAX_CUT_WORDS ? strcspn(c->name + at, name_separators) :
		                                                  c->len - at;
		const bool ends_label = !c->name[at + len] || c->name[at + len] == '.';

		vec_push(&c->words,
		         (struct word_span){at, at + len, count_rivals_with(c, at, len),
		                            ends_label && ascii_is_digit(c->name[at + len - 1])});
		at += len;
	}
	vec_sort(&c->words, first_to_go);
}

/* Puts back the words that fit after all, the last to go first. */
static void restore_words(struct name_cut *c, int cells)
{
	for (size_t i = c->words.len; i-- > 0;) {
		const struct word_span *w = &c->words.at[i];

		if (memchr(c->is_cut + w->start, false, w->end - w->start))
			continue;
		memset(c->is_cut + w->start, false, w->end - w->start);
		if (write_label(c) > cells)
			memset(c->is_cut + w->start, true, w->end - w->start);
	}
}

/* ---- letters ---- */

static size_t start_of_character(const char *text, size_t end)
{
	do
		end--;
	while (end && ((unsigned char)text[end] & 0xc0) == 0x80);
	return end;
}

/* Cuts the letters of a word from the last one on, but not its number or the first `kept` bytes. */
static void trim_word(struct name_cut *c, const struct word_span *w, size_t kept, int cells)
{
	size_t end = w->end;

	while (end > w->start && (c->is_cut[end - 1] || ascii_is_digit(c->name[end - 1])))
		end--;
	while (end > w->start + kept && write_label(c) > cells &&
	       try_cut(c, start_of_character(c->name, end), end))
		end = start_of_character(c->name, end);
}

/* Uses the cells that are left for the start of a word that no rival has. */
static void restore_start_of_word(struct name_cut *c, int cells)
{
	for (size_t i = c->words.len; i-- > 0;) {
		const struct word_span *w = &c->words.at[i];
		const int room = cells - write_label(c) - 1;

		if (w->shared || !c->is_cut[w->start] || w->start < 2 || c->is_cut[w->start - 2] ||
		    room < WORTH_SAVING)
			continue;
		memset(c->is_cut + w->start, false,
		       MIN(text_fit(c->name + w->start, room),
		           start_of_character(c->name, w->end) - w->start));
	}
}

/* Looks for one cut of any characters. Returns false if each one fits a rival. */
static bool cut_anywhere(struct name_cut *c, int cells)
{
	const int room = cells - text_cells(c->dots);

	for (int head = room / 2, tried = 0; tried <= room; tried++, head = (head + 1) % (room + 1)) {
		const size_t start = text_fit(c->name, head);
		const size_t end = text_fit(c->name, text_cells(c->name) - (room - head));

		memset(c->is_cut, false, c->len);
		if (start < end && try_cut(c, start, end) && write_label(c) <= cells)
			return true;
	}
	return false;
}

/* The last resort: its start, and its number among the sorted rivals. */
static void add_numbered_start(struct strbuf *sb, const struct name_cut *c, int cells)
{
	CLEANUP(sb_release) struct strbuf number = {0};
	size_t rank = 1;

	ARRAY_EACH(rival, c->rivals.at, c->rivals.n)
		rank += strcmp(*rival, c->name) < 0;
	sb_addf(&number, "~%zu", rank);
	if ((int)number.len > cells || c->rivals.n < 2)
		sb_clear(&number);
	sb_addn(sb, c->name, text_fit(c->name, cells - (int)number.len));
	sb_add(sb, sb_text(&number));
}

/* Returns false if no label fits. */
static bool cut_name(struct name_cut *c, int cells)
{
	static const size_t kept_letters[] = {5, 3, 1};

	VEC_EACH(word, &c->words)
		if (write_label(c) > cells &&
		    (!word->is_number || word->shared + 1 >= MAX(c->rivals.n, 3u)))
			try_cut(c, word->start, word->end);
	if (cells == FEWEST_WORDS) {
		if (write_label(c) + WORTH_SAVING > text_cells(c->name))
			memset(c->is_cut, false, c->len);
		return true;
	}
	ARRAY_EACH(kept, kept_letters, COUNT_OF(kept_letters))
		VEC_EACH(word, &c->words)
			trim_word(c, word, *kept, cells);
	restore_words(c, cells);
	restore_start_of_word(c, cells);
	return write_label(c) <= cells || cut_anywhere(c, cells);
}

void sb_add_fitted_name(struct strbuf *sb, const char *name, struct rival_names rivals, int cells,
                        bool ascii)
{
	if (text_cells(name) <= cells) {
		sb_add(sb, name);
		return;
	}
	struct name_cut c = {name, ascii ? ".." : "…", strlen(name), rivals,
	                     .is_cut = xcalloc(strlen(name) + 1, sizeof(bool))};

	list_word_spans(&c);
	if (cut_name(&c, cells)) {
		write_label(&c);
		sb_add(sb, sb_text(&c.label));
	} else {
		add_numbered_start(sb, &c, cells);
	}
	free_all(c.is_cut, c.words.at, c.label.text, c.pieces.text);
}
