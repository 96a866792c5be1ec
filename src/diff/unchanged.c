/*
 * unchanged - finds shards that have the same findings in both files.
 *
 * Most changes touch a few lines of a large file. The findings of a shard depend on its own line
 * and on all lines that don't list shards. If those are equal in both files, shards with equal
 * lines don't need to be checked and compared one by one.
 */
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "diff/diff.h"
#include "model/service.h"
#include "yaml/ignore_comments.h"

struct entry_line { const char *text; size_t len; };

/* Iterates over the lines of a file that don't list shards. */
struct other_line_reader {
	const struct source *source;
	const struct model *m;
	size_t at;
	uint32_t number;      /* of the last line that was read */
	uint32_t shard;       /* the next one */
	/* [shard] its line; `text` is NULL if the shard isn't written on a single line */
	struct entry_line *of_shard;
};

/* Returns whether a line is a plain "name: [domain, domain]", without YAML features or comments. */
static bool is_whole_entry(struct entry_line l)
{
	const char *open = memchr(l.text, '[', l.len), *end = l.text + l.len;

	if (!open || end[-1] != ']' || open - l.text < 2 || open[-1] != ' ' || open[-2] != ':')
		return false;
	for (const char *at = l.text; at < end; at++)
		if (strchr("{}\"'#&*!|>?", *at) || ((*at == '[' || *at == ']') && at != open && at != end - 1))
			return false;
	return true;
}

/* Returns whether shards begin in this line, and stores the line for them. */
static bool begins_shards(struct other_line_reader *o, struct entry_line l)
{
	bool whole = false;

	for (; o->shard < o->m->nshards && o->m->shards[o->shard].line == o->number; o->shard++) {
		whole = whole || is_whole_entry(l);
		o->of_shard[o->shard] = whole ? l : (struct entry_line){NULL, 0};
	}
	return whole;
}

static bool next_other_line(struct other_line_reader *o, struct entry_line *ret)
{
	while ((ret->text = source_next_line(o->source, &o->at, &ret->len))) {
		o->number++;
		if (!ret->len || !begins_shards(o, *ret))
			return true;
	}
	return false;
}

static bool same_line(struct entry_line a, struct entry_line b)
{
	return a.text && b.text && a.len == b.len && !memcmp(a.text, b.text, a.len);
}

/* Returns whether all other lines are equal, without comments that suppress findings. */
static bool are_other_lines_equal(struct other_line_reader sides[DIFF_SIDES])
{
	struct entry_line old, new;

	while (next_other_line(&sides[DIFF_OLD], &old)) {
		if (!next_other_line(&sides[DIFF_NEW], &new) || old.len != new.len ||
		    (old.len && memcmp(old.text, new.text, old.len) != 0) ||
		    (old.len && ignore_comments_find_marker(old.text, old.len)))
			return false;
	}
	return !next_other_line(&sides[DIFF_NEW], &new) &&
	       sides[DIFF_OLD].shard == sides[DIFF_OLD].m->nshards &&
	       sides[DIFF_NEW].shard == sides[DIFF_NEW].m->nshards;
}

#define MAX_SKIPPED 64u /* maximum number of consecutive shards that were added or removed */

/* Returns how many shards to skip until a line equals `wanted`, or 0 if none nearby does. */
static uint32_t count_skipped(const struct entry_line *from, uint32_t n, struct entry_line wanted)
{
	for (uint32_t i = 1; i < n && i <= MAX_SKIPPED; i++)
		if (same_line(from[i], wanted))
			return i;
	return 0;
}

/* Marks the unchanged shards of a service. Shards that moved far in the list count as changed. */
static void mark_unchanged_shards(const struct other_line_reader sides[DIFF_SIDES],
                                  uint32_t service, bool *ret[DIFF_SIDES])
{
	const struct service *old = &sides[DIFF_OLD].m->services[service];
	const struct service *new = &sides[DIFF_NEW].m->services[service];
	const struct entry_line *a = sides[DIFF_OLD].of_shard + old->first_shard;
	const struct entry_line *b = sides[DIFF_NEW].of_shard + new->first_shard;

	for (uint32_t i = 0, j = 0; i < old->nshards && j < new->nshards; i++, j++) {
		if (!same_line(a[i], b[j])) {
			uint32_t removed = count_skipped(a + i, old->nshards - i, b[j]);
			uint32_t added = removed ? 0 : count_skipped(b + j, new->nshards - j, a[i]);

			i += removed;
			j += added;
			if (!removed && !added)
				continue;
		}
		ret[DIFF_OLD][old->first_shard + i] = ret[DIFF_NEW][new->first_shard + j] = true;
	}
}

void diff_unchanged_shards(const struct source *const sources[DIFF_SIDES],
                           const struct model *const models[DIFF_SIDES], bool *ret[DIFF_SIDES])
{
	struct other_line_reader sides[DIFF_SIDES];
	bool comparable = true;

	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const struct model *m = models[side];

		sides[side] = (struct other_line_reader){.source = sources[side], .m = m};
		sides[side].of_shard = xcalloc((size_t)m->nshards + 1, sizeof(struct entry_line));
		ret[side] = xcalloc((size_t)m->nshards + 1, sizeof(bool));
		comparable &= source_nfiles(sources[side]) == 1;
		/* these keys let shards affect those of other services, even if their lines are equal */
		for (uint32_t s = 0; s < m->nservices; s++)
			comparable &= !m->services[s].nneeds && !m->services[s].napart;
	}
	comparable = comparable && are_other_lines_equal(sides);
	for (uint32_t s = 0; comparable && s < models[DIFF_NEW]->nservices; s++)
		mark_unchanged_shards(sides, s, ret);
	free_all(sides[DIFF_OLD].of_shard, sides[DIFF_NEW].of_shard);
}
