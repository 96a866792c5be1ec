/*
 * wrong_shape - shows a valid file to somebody who has guessed the format
 *
 * Readers mark the errors that are more than a typo. Later errors can still replace these, so the
 * notes are added at the end.
 */
#include "base/prose.h"
#include "loader/hints_p.h"
#include "loader/loader_p.h"

struct wrong_shape { struct src_pos pos; enum file_part part; };

enum { MAX_MARKS = 1000, MAX_NAMED_LINES = 6 };

static const char *const example[] = {
	"a valid file looks like this:",
	"  faultline: 1",
	"  levels: [region, zone, rack]",
	"  topology:",
	"    us: {us-a: [r1, r2], us-b: [r3], us-c: [r4]}",
	"  services:",
	"    db: {system: etcd, replicas: [r1, r3, r4], anti_affinity: zone}",
	"    files: {system: single, replicas: [r1, {at: r3, role: backup}]}",
	"    web:",
	"      system: stateless",
	"      replicas: [r2, r3, r4]",
	"      quorum: 2        # how many must be up",
	"      survive: [zone]  # no outage or data loss if one fails",
	"      needs: [db]",
};

static const char *const allowed_in[FILE_PARTS] = {
	[PART_TOP] = "the main keys of a file are faultline, levels, topology and services",
	[PART_TOPOLOGY] = "the topology has only names of domains, nested in the order of 'levels'",
	[PART_SERVICE] = MAIN_KEYS_OF_SERVICE,
	[PART_REPLICA] = ("a replica is the name of a domain, or has the keys at and role, as in "
                      "{at: r2, role: standby}"),
};

static void append_note(struct diag_list *diags, struct diag *d, const char *text)
{
	if (d != &diags->scratch)
		diag_add_detail(&diags->arena, d, text);
}

void add_note(struct loader *l, struct diag *d, const char *text)
{
	append_note(l->errors.diags, d, text);
}

void add_example_file(struct diag_list *diags, struct diag *d)
{
	ARRAY_EACH(line, example, COUNT_OF(example))
		append_note(diags, d, *line);
}

void mark_wrong_shape(struct loader *l, struct src_pos pos, enum file_part part)
{
	const struct wrong_shape mark = {pos, part};

	if (l->opened.len && l->wrong_shapes.len < MAX_MARKS && !pos_equal(mark.pos, l->plain_mistake))
		vec_push(&l->wrong_shapes, mark);
}

void unmark_wrong_shape(struct loader *l, struct src_pos pos)
{
	VEC_KEEP(mark, &l->wrong_shapes, !pos_equal(mark->pos, pos));
}

bool has_guessed_top_level(const struct loader *l)
{
	VEC_EACH(mark, &l->wrong_shapes)
		if (mark->part == PART_TOP)
			return true;
	return false;
}

/* Returns FILE_PARTS if the message isn't marked. */
static enum file_part part_of(const struct loader *l, const struct diag *d)
{
	VEC_EACH(mark, &l->wrong_shapes)
		if (d->severity == SEVERITY_ERROR && pos_equal(mark->pos, d->pos))
			return mark->part;
	return FILE_PARTS;
}

static bool repeats_error(const struct diag *d, const struct diag *first)
{
	if (d == first || diag_compare(d, first) < 0)
		return false;
	return d->pos.file == first->pos.file && !strcmp(d->message, first->message) &&
	       !strcmp(d->hint ? d->hint : "", first->hint ? first->hint : "");
}

/* Replaces the later errors that say the same by a note with their lines. */
static void join_repetitions(struct loader *l, struct diag *first)
{
	struct diag_list *diags = l->errors.diags;
	const char *lines[MAX_NAMED_LINES];
	uint32_t last = first->pos.line;
	size_t n = 0;

	DIAG_EACH(d, diags) {
		if (d->pos.line == last || !repeats_error(d, first))
			continue;
		last = d->pos.line;
		if (n < MAX_NAMED_LINES)
			lines[n] = arena_printf(&l->arena, "%u", last);
		n++;
	}
	DIAG_REMOVE(d, diags, repeats_error(d, first));
	if (n)
		add_note(l, first, arena_printf(&l->arena, "also in %s %s", n == 1 ? "line" : "lines",
		                                TEXT(&l->arena, sb_add_names, lines, MAX_NAMED_LINES, n)));
}

void explain_wrong_shapes(struct loader *l)
{
	struct diag_list *diags = l->errors.diags;
	bool is_explained[FILE_PARTS] = {false}, has_example = false;

	if (!l->wrong_shapes.len || l->errors.broken.line) /* such as by a syntax error */
		return;
	diag_sort(diags);
	for (size_t i = 0; i < MIN(diags->all.len, (size_t)MAX_MARKS); i++) {
		struct diag *d = diags->all.at[i];
		const enum file_part part = part_of(l, d);

		if (part == FILE_PARTS)
			continue;
		join_repetitions(l, d);
		if (!is_explained[part])
			add_note(l, d, allowed_in[part]);
		is_explained[part] = true;
		if (has_example || part == PART_REPLICA) /* whose note has an example */
			continue;
		add_example_file(diags, d);
		has_example = true;
	}
}
