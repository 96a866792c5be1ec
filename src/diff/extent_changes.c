/* extent_changes - finds the findings that both files have, but with another extent */
#include "analysis/fault.h"
#include "diff/diff_p.h"
#include "diff/known_findings.h"

/* Returns what the new file calls a level or a service. NULL: only one file has the level. */
static const char *word_in_new_file(const struct diff *d, enum diff_side side, const char *word)
{
	const struct model *own = diff_model(d, side), *new = diff_model(d, DIFF_NEW);

	for (uint32_t level = 1; level <= own->nlevels; level++) {
		if (strcmp(level_label(own, level), word) != 0)
			continue;
		if (side == DIFF_NEW)
			return d->old_level[level] ? word : NULL;
		return d->new_level[level] ? level_label(new, d->new_level[level]) : NULL;
	}
	VEC_EACH(pair, &d->service_renames)
		if (!strcmp(diff_name_in(own, own->services[pair->at[side]].name), word))
			return diff_name_in(new, new->services[pair->at[DIFF_NEW]].name);
	return word;
}

static const char *where_in_new_file(struct diff *d, enum diff_side side, const char *where)
{
	CLEANUP(sb_release) struct strbuf renamed = {0};

	while (*where) {
		const size_t len = strcspn(where, " ");
		CLEANUP(free_pointer) char *own = xstrndup(where, len);
		const char *word = word_in_new_file(d, side, own);

		if (!word)
			return NULL;
		sb_addf(&renamed, "%s%s", renamed.len ? " " : "", word);
		where += len + (where[len] == ' ');
	}
	return sb_to_arena(&renamed, &d->arena);
}

static const struct extent *extent_in_new_file(struct diff *d, enum diff_side side,
                                               const struct extent *own)
{
	struct extent *renamed = extent_new(&d->arena);

	VEC_EACH(each, own) {
		struct measure m = *each;

		m.where = where_in_new_file(d, side, m.where);
		if (m.where)
			extent_raise(renamed, &d->arena, m);
	}
	return renamed;
}

static uint64_t key_in_new_file(const struct diff *d, enum diff_side side, const struct diag *f)
{
	const char *names[2];

	diff_names_of_finding(d, side, f, names);
	if (!names[1] || (f->fault && f->fault->has_example_shard))
		names[1] = names[0];
	return hash_text(hash_text(hash_text(0, f->code), names[0]), names[1]);
}

/* Lists all findings of a side in their order. Those without an extent get no key. */
static void list_measured(struct diff *d, enum diff_side side, compared_findings *ret)
{
	CLEANUP(table_release) struct table first_with = {0}; /* many shards share an extent */

	DIAG_EACH(f, d->files[side].findings) {
		struct compared_finding one = {.requirement = f->requirement};

		if (f->extent) {
			const uint32_t first = table_find_or_add(&first_with, (uintptr_t)f->extent,
			                                         (uint32_t)ret->len);

			one.key = key_in_new_file(d, side, f);
			one.extent = first < ret->len ? ret->at[first].extent :
			                                extent_in_new_file(d, side, f->extent);
		}
		vec_push(ret, one);
	}
}

static void find_worse_on_side(struct diff *d, enum diff_side side, compared_findings *own,
                               const compared_findings *others)
{
	CLEANUP(known_findings_release) struct known_findings known = {0};

	VEC_EACH(other, others) {
		other->match = FINDING_UNMATCHED;
		if (other->key)
			known_findings_add(&known, *other);
	}
	known_findings_match(&known, own);
	VEC_EACH(one, own) {
		const struct diag *f = d->files[side].findings->all.at[one - own->at];

		if (one->match != FINDING_WORSE)
			continue;
		vec_push(&d->extents[side],
		         (struct extent_change){f, one->extent, known.all.at[one->partner].extent});
	}
}

void diff_find_extents(struct diff *d)
{
	const struct analysis *a = d->files[DIFF_NEW].analysis;
	CLEANUP(vec_release) compared_findings old = {0}, new = {0};

	if (a && work_ended(analysis_work_limit(a))) /* the extents are incomplete */
		return;
	list_measured(d, DIFF_OLD, &old);
	list_measured(d, DIFF_NEW, &new);
	find_worse_on_side(d, DIFF_NEW, &new, &old);
	find_worse_on_side(d, DIFF_OLD, &old, &new);
}
