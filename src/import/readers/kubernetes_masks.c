/*
 * kubernetes_masks - hides all words of a container that don't show its system
 *
 * One argument can have both a sign and a secret: "redis-server --requirepass X --cluster-enabled
 * yes". So texts are cut into pieces, and a piece stays only if the rules of the systems give
 * another result without it. This is delta debugging: it tries to hide all pieces, and then halves.
 */
#include "import/readers/kubernetes_masks_p.h"

#include <string.h>

#include "base/ascii.h"
#include "base/strbuf.h"
#include "kubernetes/pods/pods_needed.h"

/* A run of letters and digits, any other single character, or the name of a variable. */
struct text_piece {
	const char *at;
	size_t len;
};

/* All that readers conclude from the containers of a pod, up to one. */
struct container_signs {
	struct masked_pod pod;
	struct data_copies erasure_sets;
};

struct masking {
	const struct masked_pod *before;
	const struct container *whole;
	struct container_signs wanted;
	VEC(struct text_piece) pieces;
	/* where the pieces of each text begin: the words, and then names and values; and their end */
	VEC(size_t) first;
	bool *is_hidden; /* [pieces.len] */
};

/* ---- what a container shows ---- */

static struct container_signs read_signs(const struct masked_pod *before, const struct container *c)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct container_signs signs = {.pod = *before};
	const struct pod_product *divided = &signs.pod.with_claims.divided;

	pod_system_add_container(&signs.pod.with_claims, c);
	pod_system_add_container(&signs.pod.without_claims, c);
	if (divided->name && divided->signs->has_erasure_sets)
		erasure_sets_add(&arena, c, &signs.erasure_sets);
	signs.erasure_sets.source = NULL; /* it was in the arena */
	return signs;
}

static bool is_same_pod_system(const struct pod_system *a, const struct pod_system *b)
{
	return a->product.name == b->product.name && a->divided.name == b->divided.name &&
	       a->need == b->need && a->has_no_data == b->has_no_data && a->is_arbiter == b->is_arbiter;
}

static bool are_same_signs(const struct container_signs *a, const struct container_signs *b)
{
	return is_same_pod_system(&a->pod.with_claims, &b->pod.with_claims) &&
	       is_same_pod_system(&a->pod.without_claims, &b->pod.without_claims) &&
	       a->erasure_sets.copies == b->erasure_sets.copies &&
	       a->erasure_sets.quorum == b->erasure_sets.quorum;
}

/* ---- pieces ---- */

static bool is_in_word(char c)
{
	return ascii_is_alnum(c) || (c & 0x80);
}

static void cut_into_pieces(struct masking *x, const char *text)
{
	vec_push(&x->first, x->pieces.len);
	while (*text) {
		size_t len = 1;

		while (is_in_word(*text) && is_in_word(text[len]))
			len++;
		vec_push(&x->pieces, (struct text_piece){text, len});
		text += len;
	}
}

static void list_pieces(struct masking *x)
{
	VEC_EACH(word, &x->whole->words)
		cut_into_pieces(x, *word);
	VEC_EACH(variable, &x->whole->variables) {
		vec_push(&x->first, x->pieces.len);
		vec_push(&x->pieces, (struct text_piece){variable->name, strlen(variable->name)});
		cut_into_pieces(x, variable->value);
	}
	vec_push(&x->first, x->pieces.len);
}

/* Returns whether any piece of some consecutive texts stays. */
static bool has_shown_piece(const struct masking *x, size_t text, size_t ntexts)
{
	return memchr(x->is_hidden + x->first.at[text], false,
	              x->first.at[text + ntexts] - x->first.at[text]);
}

/* Returns a text with its masks. A single sign between two pieces that stay isn't hidden. */
static const char *masked_text(const struct masking *x, size_t text, struct arena *arena)
{
	const size_t first = x->first.at[text], end = x->first.at[text + 1];
	struct strbuf masked = {0};

	for (size_t i = first; i < end; i++) {
		const struct text_piece *piece = &x->pieces.at[i];
		const bool follows_shown = i > first && !x->is_hidden[i - 1];
		const bool is_separator = follows_shown && i + 1 < end && !x->is_hidden[i + 1] &&
		                          !is_in_word(*piece->at);

		if (!x->is_hidden[i] || is_separator)
			sb_addn(&masked, piece->at, piece->len);
		else if (i == first || follows_shown)
			sb_add(&masked, MASK);
	}
	return sb_to_arena(&masked, arena);
}

/* Returns the container without its hidden pieces. The caller releases it. */
static struct container masked_container(const struct masking *x, struct arena *arena)
{
	const struct container *whole = x->whole;
	const size_t nwords = has_shown_piece(x, 0, whole->words.len) ? whole->words.len : 0;
	struct container c = {
		.name = whole->name, .image = whole->image, .has_command = whole->has_command && nwords};

	vec_append_all(&c.ports, &whole->ports);
	for (size_t text = 0; text < nwords; text++)
		vec_push(&c.words, masked_text(x, text, arena));
	for (size_t name = whole->words.len; name + 1 < x->first.len; name += 2)
		if (has_shown_piece(x, name, 2))
			vec_push(&c.variables, (struct container_variable){masked_text(x, name, arena),
			                                                   masked_text(x, name + 1, arena)});
	return c;
}

/* ---- the search ---- */

static bool shows_the_same(const struct masking *x)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(container_release) struct container c = masked_container(x, &arena);
	const struct container_signs signs = read_signs(x->before, &c);

	return are_same_signs(&signs, &x->wanted);
}

/* Hides the pieces in a range that aren't needed. Returns whether that was any more. */
static bool hide_pieces(struct masking *x, size_t first, size_t n)
{
	bool *is_hidden = x->is_hidden + first;

	if (!memchr(is_hidden, false, n))
		return false;
	CLEANUP(free_pointer) bool *was_hidden = xcalloc(n, sizeof(*was_hidden));

	memcpy(was_hidden, is_hidden, n);
	memset(is_hidden, true, n);
	if (shows_the_same(x))
		return true;
	memcpy(is_hidden, was_hidden, n);
	if (n == 1)
		return false;
	const bool has_hidden_some = hide_pieces(x, first, n / 2);

	return hide_pieces(x, first + n / 2, n - n / 2) || has_hidden_some;
}

void mask_container(struct masked_pod *pod, struct container *c, struct arena *arena)
{
	struct masking x = {.before = pod, .whole = c, .wanted = read_signs(pod, c)};

	list_pieces(&x);
	x.is_hidden = xcalloc(x.pieces.len + 1, sizeof(*x.is_hidden));
	/* a piece may have been needed only to cancel another one, which is hidden now */
	while (hide_pieces(&x, 0, x.pieces.len))
		continue;
	const struct container masked = masked_container(&x, arena);

	container_release(c);
	*c = masked;
	*pod = x.wanted.pod;
	free_all(x.pieces.at, x.first.at, x.is_hidden);
}
