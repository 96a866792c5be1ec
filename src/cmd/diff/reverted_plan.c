/* reverted_plan - finds out whether a change takes back a step of a saved plan */
#include "base/ascii.h"
#include "cmd/diff/diff_text_p.h"
#include "diff/diff_result.h"
#include "model/names.h"
#include "model/unknowns.h"
#include "yaml/comments.h"

/* A placement with its includes, split in two. */
struct split_text {
	struct strbuf yaml;
	struct strbuf comments; /* their words, with a blank before each */
};

static void split_text_release(struct split_text *text)
{
	sb_release(&text->yaml);
	sb_release(&text->comments);
}

static void add_words_of_comment(struct strbuf *sb, const struct found_comment *c)
{
	for (const char *at = c->at; (at += strspn(at, "# \t")) < c->end;) {
		const size_t len = MIN(strcspn(at, " \t\r\n"), (size_t)(c->end - at));

		sb_addf(sb, " %.*s", (int)len, at);
		at += MAX(len, 1u);
	}
}

static void split_off_comments(const struct source *source, struct split_text *ret)
{
	for (uint16_t i = 0; i < source_nfiles(source); i++) {
		const struct source *file = source_file(source, i);
		CLEANUP(vec_release) found_comments found = {0};
		const char *rest = file->text;

		if (!rest)
			continue;
		comments_find(file, "#", &found);
		VEC_EACH(c, &found) {
			sb_addn(&ret->yaml, rest, (size_t)(c->at - rest));
			add_words_of_comment(&ret->comments, c);
			rest = c->end;
		}
		sb_add(&ret->yaml, rest);
	}
}

/* ---- members ---- */

/* Returns the end of a name in a mark, where it can end a path; or NULL. `mark` can be NULL. */
static const char *find_name_in_mark(const char *mark, const char *name)
{
	const size_t len = strlen(name);

	for (const char *at = mark; at && (at = strstr(at, name)); at++)
		if (at > mark && strchr(" /", at[-1]) && strchr(" ,", at[len]))
			return at + len;
	return NULL;
}

static const char *name_place_of_change(const struct diff *d, const struct replica_change *c,
                                        enum diff_side side)
{
	return c->place[side] == NO_MATCH ? NULL : place_name(diff_model(d, side), c->place[side]);
}

static bool is_member_reverted(const struct diff *d, const struct replica_change *c,
                               const char *mark)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	const char *service = diff_name_in(m, m->services[model_service_of(m, c->shard)].name);
	const char *planned = name_place_of_change(d, c, DIFF_OLD);
	const char *now = name_place_of_change(d, c, DIFF_NEW);

	if (!find_name_in_mark(mark, diff_name_in(m, m->shards[c->shard].name)) &&
	    !find_name_in_mark(mark, service))
		return false;
	if (!planned)
		return find_name_in_mark(strstr(mark, "remove the "), now);
	if (!now)
		return find_name_in_mark(strstr(mark, "add a"), planned);
	if (c->role[DIFF_OLD] != c->role[DIFF_NEW] && !strcmp(planned, now))
		return find_name_in_mark(strstr(mark, "'role: "), now);
	return find_name_in_mark(find_name_in_mark(strstr(mark, " from "), now), planned);
}

/* ---- settings ---- */

static size_t count_occurrences(const struct strbuf *text, const char *part)
{
	size_t n = 0;

	for (const char *at = sb_text(text); (at = strstr(at, part)); at++)
		n++;
	return n;
}

/* Returns whether the new file has lost one of the settings that a mark quotes. */
static bool is_setting_reverted(const struct split_text *texts, const char *mark)
{
	for (const char *at = mark, *end; (at = strstr(at, " '")) && (end = strchr(at + 2, '\''));
	     at = end) {
		CLEANUP(free_pointer) char *setting = xstrndup(at + 2, (size_t)(end - at - 2));

		if (strstr(setting, ": ") && count_occurrences(&texts[DIFF_NEW].yaml, setting) <
		                                 count_occurrences(&texts[DIFF_OLD].yaml, setting))
			return true;
	}
	return false;
}

/* ---- all marks ---- */

/* Returns a copy of a mark, from the word "planned" up to its number or its instructions. */
static char *copy_mark(const char *start)
{
	enum { MAX_MARK_BYTES = 1000 };
	static const char *const ends[] = {"(step", " how: ", " planned"};
	char *mark = xstrndup(start, strnlen(start, MAX_MARK_BYTES));

	ARRAY_EACH(end, ends, COUNT_OF(ends))
		if (strstr(mark, *end))
			*strstr(mark, *end) = '\0';
	return mark;
}

static bool is_mark_reverted(const struct diff *d, const struct split_text *texts, const char *mark)
{
	VEC_EACH(c, &d->moves)
		if (is_member_reverted(d, c, mark))
			return true;
	return is_setting_reverted(texts, mark);
}

bool diff_reverts_planned_step(const struct diff *d)
{
	enum { MAX_COMPARED_MARKS = 2000 }; /* each is compared with every edit */
	struct split_text texts[DIFF_SIDES] = {0};
	bool is_reverted = false;

	if (!model_find_saved_plan(diff_model(d, DIFF_OLD)) || !d->files[DIFF_OLD].source ||
	    !d->files[DIFF_NEW].source)
		return false;
	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		split_off_comments(d->files[side].source, &texts[side]);
	const char *at = sb_text(&texts[DIFF_OLD].comments);

	for (int n = 0; n < MAX_COMPARED_MARKS && !is_reverted && (at = ascii_casestr(at, "planned"));
	     n++) {
		CLEANUP(free_pointer) char *mark = copy_mark(at++);

		is_reverted = is_mark_reverted(d, texts, mark);
	}
	ARRAY_EACH(text, texts, DIFF_SIDES)
		split_text_release(text);
	return is_reverted;
}
