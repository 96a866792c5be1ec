/* mark_strip - the marks of one shard side by side, for a table without a column for each domain */
#include "ui/view/replicas/replicas_p.h"

#include "base/sort.h"
#include "base/text.h"

enum { MAX_STRIP_MARKS = 6 };

static int compare_strip_marks(const void *a, const void *b)
{
	const struct strip_mark *x = a, *y = b;

	return order_by(order_by(ORDER(x->side, y->side), ORDER(y->votes, x->votes)),
	                order_by(ORDER(x->place, y->place), ORDER(x->state, y->state)));
}

/* What is down is on no side, so it stays with its neighbor in the tree. */
static void join_dead_to_sides(mark_strip *strip)
{
	unsigned side = 0;

	VEC_EACH(mark, strip)
		side = side ? side : mark->side;
	VEC_EACH(mark, strip)
		side = mark->side = mark->side ? mark->side : side;
}

mark_strip mark_strip_of_shard(const struct ui *ui, uint32_t shard)
{
	CLEANUP(vec_release) replica_marks marks = {0};
	CLEANUP(vec_release) place_list lit = list_lit_places(ui);
	mark_strip strip = {0};

	replica_marks_of_shard(&REPLICAS(ui)->table, shard, &marks);
	hide_unknown_winners(ui, shard, &marks);
	VEC_EACH(mark, &marks) {
		struct strip_mark own = {.state = mark->state,
		                         .count = 1,
		                         .place = mark->place,
		                         .side = grid_side_of(ui, mark->place),
		                         .votes = mark->votes,
		                         .is_strained = mark->strain != STRAIN_NONE};

		VEC_EACH(p, &lit)
			own.is_lit |= place_covers(ui->m, *p, mark->place);
		vec_push(&strip, own);
	}
	join_dead_to_sides(&strip);
	vec_sort(&strip, compare_strip_marks);
	if (strip.len > MAX_STRIP_MARKS)
		mark_strip_count(&strip);
	return strip;
}

static bool look_alike(const struct strip_mark *a, const struct strip_mark *b)
{
	return a->state == b->state && a->side == b->side && a->votes == b->votes &&
	       a->is_lit == b->is_lit && a->is_strained == b->is_strained;
}

void mark_strip_count(mark_strip *strip)
{
	size_t ncounts = 0;

	for (size_t i = 0; i < strip->len; i++) {
		struct strip_mark *same = strip->at;

		while (same < strip->at + ncounts && !look_alike(same, &strip->at[i]))
			same++;
		if (same == strip->at + ncounts) {
			strip->at[ncounts++] = strip->at[i];
		} else {
			same->count += strip->at[i].count;
			same->place = NO_DOMAIN;
		}
	}
	strip->len = ncounts;
}

/* ---- drawing ---- */

static bool has_counts(const mark_strip *strip)
{
	VEC_EACH(mark, strip)
		if (mark->count > 1)
			return true;
	return false;
}

/* Returns what stands between a mark and the one before it. */
static const char *gap_before(const struct ui *ui, const mark_strip *strip,
                              const struct strip_mark *mark, bool is_spaced)
{
	if (mark == strip->at)
		return "";
	if (mark->side != mark[-1].side)
		return partition_line(ui);
	if (mark->votes != mark[-1].votes)
		return is_spaced ? "  " : " ";
	return is_spaced || has_counts(strip) ? " " : "";
}

static void add_strip_mark(struct strbuf *sb, const struct ui *ui, const struct strip_mark *mark)
{
	char number[16];

	sb_addf(sb, "%s%s", mark->count > 1 ? short_number(mark->count, number) : "",
	        sign_of_replica(ui, mark->state));
}

static enum text_style style_of_strip_mark(const struct strip_mark *mark)
{
	if (mark->is_lit)
		return style_of_lit_replica(mark->state);
	return mark->is_strained ? STYLE_AT_RISK : style_of_replica(mark->state);
}

int mark_strip_width(const struct ui *ui, const mark_strip *strip, bool is_spaced)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	VEC_EACH(mark, strip) {
		sb_add(&text, gap_before(ui, strip, mark, is_spaced));
		add_strip_mark(&text, ui, mark);
	}
	return text_cells(sb_text(&text));
}

void put_mark_strip(const struct ui *ui, struct pen *p, const mark_strip *strip, bool is_spaced)
{
	VEC_EACH(mark, strip) {
		CLEANUP(sb_release) struct strbuf text = {0};
		const char *gap = gap_before(ui, strip, mark, is_spaced);

		pen_put(p, *gap == ' ' ? STYLE_PLAIN : STYLE_AT_RISK, gap);
		add_strip_mark(&text, ui, mark);
		pen_put(p, style_of_strip_mark(mark), sb_text(&text));
	}
}

place_id place_in_mark_strip(const struct ui *ui, const mark_strip *strip, bool is_spaced, int x)
{
	for (mark_strip first = {.at = strip->at, .len = 1}; first.len <= strip->len; first.len++) {
		const struct strip_mark *last = &strip->at[first.len - 1];

		if (!has_counts(strip) && x == mark_strip_width(ui, &first, is_spaced) - 1)
			return last->place == ROOT ? NO_PLACE : last->place;
	}
	return NO_PLACE;
}

int usual_strip_width(const struct model *m, uint32_t shard, bool is_spaced)
{
	enum { COUNTS_W = 7, SPACED_COUNTS_W = 9 }; /* "3✕ ★ 3●" */
	const int n = (int)shard_size(m, shard);
	int nvoters = 0;

	if (n > MAX_STRIP_MARKS)
		return is_spaced ? SPACED_COUNTS_W : COUNTS_W;
	ARRAY_EACH(role, shard_roles(m, shard), shard_size(m, shard))
		nvoters += role_info[*role].votes;
	return (is_spaced ? 2 * n - 1 : n) + (nvoters && nvoters < n);
}
