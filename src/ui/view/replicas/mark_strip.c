/* mark_strip - the marks of one shard side by side, for a table without a column for each domain */
#include "ui/view/replicas/replicas_p.h"

#include "base/text.h"
#include "model/labels.h"

enum { MAX_STRIP_MARKS = 6 };

static int compare_strip_marks(const void *a, const void *b)
{
	const struct strip_mark *x = a, *y = b;

	return order_by(order_by(ORDER(x->side, y->side), ORDER(y->votes, x->votes)),
	                order_by(ORDER(x->place, y->place), ORDER(x->state, y->state)));
}

void mark_strip_release(struct mark_strip *strip)
{
	vec_free(&strip->marks);
}

/* What is down is on no side, so it stays with its neighbor in the tree. */
static void join_dead_to_sides(struct mark_strip *strip)
{
	unsigned side = 0;

	VEC_EACH(mark, &strip->marks)
		side = side ? side : mark->side;
	VEC_EACH(mark, &strip->marks)
		side = mark->side = mark->side ? mark->side : side;
}

static struct mark_strip list_strip_marks(const struct ui *ui, uint32_t shard)
{
	CLEANUP(vec_release) replica_marks marks = {0};
	CLEANUP(vec_release) place_list lit = list_lit_places(ui);
	struct mark_strip strip = {.is_cut = false};

	replica_marks_of_shard(&REPLICAS(ui)->table, shard, &marks);
	hide_unknown_winners(ui, shard, &marks);
	VEC_EACH(mark, &marks) {
		const bool is_down = mark->state >= REPLICA_SHUT_DOWN;
		struct strip_mark own = {.state = mark->state,
		                         .count = 1,
		                         .place = mark->place,
		                         .side = is_down ? 0 : grid_side_of(ui, mark->place),
		                         .votes = mark->votes,
		                         .is_strained = mark->strain != STRAIN_NONE};

		VEC_EACH(p, &lit)
			own.is_lit |= place_covers(ui->m, *p, mark->place);
		vec_push(&strip.marks, own);
	}
	join_dead_to_sides(&strip);
	vec_sort(&strip.marks, compare_strip_marks);
	return strip;
}

/* ---- the text ---- */

static bool has_counts(const struct mark_strip *strip)
{
	VEC_EACH(mark, &strip->marks)
		if (mark->count > 1)
			return true;
	return false;
}

/* Returns what stands between a mark and the one before it. */
static const char *gap_before(const struct ui *ui, const struct mark_strip *strip,
                              const struct strip_mark *mark)
{
	if (mark == strip->marks.at)
		return "";
	if (mark->side != mark[-1].side && strip->form == STRIP_NAMED)
		return ui->ascii ? " :" : " ┊";
	if (mark->side != mark[-1].side)
		return partition_line(ui);
	if (strip->form == STRIP_NAMED || strip->form == STRIP_PACKED)
		return strip->form == STRIP_NAMED ? "  " : "";
	if (mark->votes != mark[-1].votes)
		return strip->form == STRIP_SPACED ? "  " : " ";
	return strip->form == STRIP_SPACED || has_counts(strip) ? " " : "";
}

static void add_strip_mark(struct strbuf *sb, const struct ui *ui, const struct strip_mark *mark)
{
	char number[16];

	sb_addf(sb, "%s%s", mark->count > 1 ? short_number(mark->count, number) : "",
	        sign_of_replica(ui, mark->state));
}

/* The replica of an external service is on no machine. */
static const char *name_of_machine(const struct model *m, enum strip_form form, domain_id d)
{
	return form == STRIP_NAMED && d != ROOT ? place_label(m, d) : "";
}

/* Returns the cell after the first `n` marks. */
static int end_of_marks(const struct ui *ui, const struct mark_strip *strip, size_t n)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	ARRAY_EACH(mark, strip->marks.at, n) {
		const char *name = name_of_machine(ui->m, strip->form, mark->place);

		sb_add(&text, gap_before(ui, strip, mark));
		add_strip_mark(&text, ui, mark);
		sb_addf(&text, "%s%s", *name ? " " : "", name);
	}
	return text_cells(sb_text(&text));
}

static enum text_style style_of_strip_mark(const struct strip_mark *mark)
{
	if (mark->is_lit)
		return style_of_lit_replica(mark->state);
	return mark->is_strained ? STYLE_AT_RISK : style_of_replica(mark->state);
}

static const char *sign_of_cut(const struct ui *ui)
{
	return ui->ascii ? "+" : "…";
}

void put_mark_strip(const struct ui *ui, struct pen *p, const struct mark_strip *strip)
{
	VEC_EACH(mark, &strip->marks) {
		CLEANUP(sb_release) struct strbuf text = {0};
		const char *name = name_of_machine(ui->m, strip->form, mark->place);
		const bool is_wall = mark != strip->marks.at && mark->side != mark[-1].side;

		pen_put(p, is_wall ? STYLE_AT_RISK : STYLE_PLAIN, gap_before(ui, strip, mark));
		add_strip_mark(&text, ui, mark);
		pen_put(p, style_of_strip_mark(mark), sb_text(&text));
		pen_putf(p, STYLE_FAINT, "%s%s", *name ? " " : "", name);
	}
	pen_put(p, STYLE_FAINT, strip->is_cut ? sign_of_cut(ui) : "");
}

place_id place_in_mark_strip(const struct ui *ui, const struct mark_strip *strip, int x)
{
	for (size_t n = 1; n <= strip->marks.len && !has_counts(strip); n++) {
		const struct strip_mark *mark = &strip->marks.at[n - 1];
		const int start = end_of_marks(ui, strip, n - 1) + text_cells(gap_before(ui, strip, mark));

		if (x >= start && x < end_of_marks(ui, strip, n))
			return mark->place == ROOT ? NO_PLACE : mark->place;
	}
	return NO_PLACE;
}

/* ---- fitting ---- */

/* What marks can differ in, and still be counted together. Each includes those before it. */
enum strip_merge { MERGE_NONE, MERGE_EQUAL, MERGE_SIDES };

static bool look_alike(const struct strip_mark *a, const struct strip_mark *b)
{
	return a->state == b->state && a->side == b->side && a->votes == b->votes &&
	       a->is_strained == b->is_strained;
}

/* Replaces the marks that look alike with their count, which is lit if all of them are. */
static void count_marks(struct mark_strip *strip, enum strip_merge merge)
{
	struct strip_mark *marks = strip->marks.at;
	size_t ncounts = 0;

	for (size_t i = 0; i < strip->marks.len; i++) {
		struct strip_mark *same = marks;

		marks[i].is_lit &= marks[i].state != REPLICA_FAILED;
		marks[i].side = merge < MERGE_SIDES ? marks[i].side : 0;
		while (same < marks + ncounts && !look_alike(same, &marks[i]))
			same++;
		if (same == marks + ncounts) {
			marks[ncounts++] = marks[i];
		} else {
			same->count += marks[i].count;
			same->is_lit &= marks[i].is_lit;
			same->place = NO_DOMAIN;
		}
	}
	strip->marks.len = ncounts;
}

struct mark_strip fit_mark_strip(const struct ui *ui, uint32_t shard, enum strip_form form,
                                 int cells)
{
	static const struct {
		enum strip_form form;
		enum strip_merge merge;
		bool is_for_few; /* many marks are easier to read as counts */
	} trials[] = {
		{STRIP_NAMED, MERGE_NONE, false},  {STRIP_SPACED, MERGE_NONE, true},
		{STRIP_TIGHT, MERGE_NONE, true},   {STRIP_SPACED, MERGE_EQUAL, false},
		{STRIP_TIGHT, MERGE_EQUAL, false}, {STRIP_TIGHT, MERGE_NONE, false},
		{STRIP_PACKED, MERGE_NONE, false}, {STRIP_PACKED, MERGE_EQUAL, false},
		{STRIP_TIGHT, MERGE_SIDES, false}, {STRIP_PACKED, MERGE_SIDES, false},
	};
	CLEANUP(mark_strip_release) struct mark_strip all = list_strip_marks(ui, shard);
	struct mark_strip strip = {.is_cut = false};

	ARRAY_EACH(trial, trials, COUNT_OF(trials)) {
		if (trial->form < form || (trial->is_for_few && all.marks.len > MAX_STRIP_MARKS) ||
		    (!trial->merge && all.marks.len > (size_t)cells))
			continue;
		vec_clear(&strip.marks);
		VEC_EACH(mark, &all.marks)
			vec_push(&strip.marks, *mark);
		strip.form = trial->form;
		if (trial->merge)
			count_marks(&strip, trial->merge);
		if (end_of_marks(ui, &strip, strip.marks.len) <= cells)
			return strip;
	}
	strip.is_cut = true;
	while (strip.marks.len && end_of_marks(ui, &strip, strip.marks.len) >= cells)
		strip.marks.len--;
	return strip;
}

/* Many replicas need counts for the dead, the leader, the other voters, and each further role. */
static int width_of_counts(const struct model *m, uint32_t shard, enum strip_form form)
{
	char number[16];
	const int count_w = text_cells(short_number(shard_size(m, shard), number)) + 1;
	unsigned roles = 0;
	int w = 2 * count_w + 3 + (form == STRIP_SPACED ? 2 : 0);

	ARRAY_EACH(role, shard_roles(m, shard), shard_size(m, shard))
		roles |= 1u << *role;
	for (unsigned role = ROLE_WITNESS; role < ROLES; role++)
		w += roles >> role & 1 ? 2 : 0;
	return w;
}

int usual_strip_width(const struct model *m, uint32_t shard, enum strip_form form)
{
	const int n = (int)shard_size(m, shard);
	int nvoters = 0, names_w = 0;

	for (int i = 0; i < n; i++) {
		nvoters += role_info[shard_roles(m, shard)[i]].votes;
		if (form == STRIP_NAMED && names_w < UI_MAX_W)
			names_w += 1 + text_cells(name_of_machine(m, form, shard_places(m, shard)[i]));
	}
	const int w = (form == STRIP_SPACED ? 2 * n - 1 : n) +
	              (form != STRIP_PACKED && nvoters && nvoters < n);

	if (form == STRIP_NAMED)
		return 3 * n - 2 + names_w;
	return n > MAX_STRIP_MARKS ? least(w, width_of_counts(m, shard, form)) : w;
}
