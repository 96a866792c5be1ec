/*
 * file_changes - describes how a file has changed since a session saved it: added, removed and
 * changed domains, services and shards
 */
#include <string.h>

#include "base/prose.h"
#include "base/text.h"
#include "loader/load_quietly.h"
#include "loader/loader.h"
#include "model/names.h"
#include "model/topology.h"
#include "output/log/file_changes.h"
#include "sql/journal/saved_file.h"
#include "words/phrases.h"

#define MAX_ITEMS 400000 /* for larger models, only the lines are compared */
#define NAMED 2           /* names shown for each type of change */

/* a named item of a model, and the text that changes with its contents */
struct compared_item { const char *name, *value; };
struct compared_items {
	struct arena arena;
	VEC(struct compared_item) all; /* sorted by name */
};

static int by_name(const void *a, const void *b)
{
	return strcmp(((const struct compared_item *)a)->name, ((const struct compared_item *)b)->name);
}

static void add_item(struct compared_items *t, const char *kind, const char *name,
                     const char *value)
{
	vec_push(&t->all, (struct compared_item){arena_printf(&t->arena, "%s %s", kind, name), value});
}

static char *format_replicas(struct compared_items *t, const struct model *m, uint32_t shard)
{
	struct strbuf text = {0};

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		sb_add_path(&text, m, shard_places(m, shard)[i]);
		sb_addf(&text, " %u ", shard_roles(m, shard)[i]);
	}
	return sb_to_arena(&text, &t->arena);
}

static bool collect_items(struct compared_items *t, const struct model *m)
{
	if ((size_t)m->ndomains + m->nshards > MAX_ITEMS)
		return false;
	for (place_id p = 1; p < m->ndomains; p++)
		if (!place_is_hidden(m, p))
			add_item(t, "domain", place_path(m, p, &t->arena), "");
	for (uint32_t i = 0; i < m->nshared; i++) {
		struct strbuf members = {0};

		for (uint32_t k = 0; k < m->shared[i].nmembers; k++)
			sb_addf(&members, "%u ", m->shared[i].members[k]);
		add_item(t, "shared domain", place_name(m, m->ndomains + i), "");
		t->all.at[t->all.len - 1].value = sb_to_arena(&members, &t->arena);
	}
	ARRAY_EACH(sv, m->services, m->nservices) {
		const char *name = str_text(m->strings, sv->name);

		add_item(t, "service", name, "");
		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
			add_item(t, "shard",
			         arena_printf(&t->arena, "%s/%s", name,
			                      str_text(m->strings, m->shards[shard].name)),
			         format_replicas(t, m, shard));
	}
	vec_sort(&t->all, by_name);
	return true;
}

static void release_items(struct compared_items *t)
{
	vec_free(&t->all);
	arena_release(&t->arena);
}

/* ---- comparing ---- */

enum difference { ADDED, REMOVED, CHANGED, CHANGES };
struct differences {
	VEC(const char *) names[CHANGES];
};

static void compare_items(const struct compared_items *saved, const struct compared_items *current,
                          struct differences *ret)
{
	size_t i = 0, k = 0;

	while (i < saved->all.len || k < current->all.len) {
		int order = i == saved->all.len ? 1 :
		            k == current->all.len  ? -1 :
		                                by_name(&saved->all.at[i], &current->all.at[k]);

		if (order < 0)
			vec_push(&ret->names[REMOVED], saved->all.at[i].name);
		else if (order > 0)
			vec_push(&ret->names[ADDED], current->all.at[k].name);
		else if (strcmp(saved->all.at[i].value, current->all.at[k].value) != 0)
			vec_push(&ret->names[CHANGED], current->all.at[k].name);
		i += order <= 0;
		k += order >= 0;
	}
}

static void add_changes(struct strbuf *sb, const struct differences *c)
{
	static const char *const words[CHANGES][2] = {
		[ADDED] = {"was added", "were added"},
		[REMOVED] = {"was removed", "were removed"},
		[CHANGED] = {"has other members", "have other members"},
	};

	for (int i = 0; i < CHANGES; i++) {
		size_t n = c->names[i].len;

		if (!n)
			continue;
		sb_add(sb, sb->len ? "; " : "");
		sb_add_names(sb, c->names[i].at, n < NAMED + 1 ? n : NAMED, n);
		sb_addf(sb, " %s", words[i][n > 1]);
	}
}

static uint32_t first_line_that_differs(const struct source *a, const struct source *b)
{
	size_t at = 0, bt = 0;

	for (uint32_t line = 1;; line++) {
		size_t alen = 0, blen = 0;
		const char *x = source_next_line(a, &at, &alen), *y = source_next_line(b, &bt, &blen);

		if (!x || !y || alen != blen || memcmp(x, y, alen) != 0)
			return line;
	}
}

/*
 * Adds the first line that differs. Included files are compared in the order in which they are
 * included.
 */
static void add_first_difference(struct strbuf *sb, const struct source *saved,
                                 const struct source *current)
{
	size_t n = source_nfiles(saved) < source_nfiles(current) ? source_nfiles(saved) :
	                                                           source_nfiles(current);

	for (size_t i = 0; i < n; i++) {
		const struct source *a = source_file(saved, i), *b = source_file(current, i);

		if (a->len == b->len && memcmp(a->text, b->text, a->len) == 0)
			continue;
		sb_addf(sb, "line %u ", first_line_that_differs(a, b));
		if (i)
			sb_add_phrase(sb, NULL, "of {file %s} ", b->name);
		sb_add(sb, "is the first that differs");
		return;
	}
	sb_add(sb, "it includes other files");
}

static void add_differences(struct strbuf *sb, struct source *saved, struct source *current,
                            const struct model *now)
{
	struct model *then = load_quietly(saved);
	CLEANUP(sb_release) struct strbuf item_changes = {0};

	if (!now)
		sb_add(&item_changes, "it no longer loads");
	else if (then) {
		struct compared_items a = {0}, b = {0};
		struct differences found = {0};

		if (collect_items(&a, then) && collect_items(&b, now))
			compare_items(&a, &b, &found);
		add_changes(&item_changes, &found);
		for (int i = 0; i < CHANGES; i++)
			vec_free(&found.names[i]);
		release_items(&a);
		release_items(&b);
	}
	sb_addf(sb, "%s%s", sb_text(&item_changes), item_changes.len ? "; " : "");
	add_first_difference(sb, saved, current);
	model_free(then);
}

/*
 * Compares a file with its saved version. It has to be loaded first, because that reads its
 * included files.
 */
static void add_compared(struct strbuf *sb, struct source *current, const struct saved_session *e)
{
	struct model *now = load_quietly(current);
	CLEANUP(source_release) struct source saved = {0};
	const char *why;

	if (saved_file_is_unchanged(current, e)) {
		sb_add(sb, " is unchanged");
	} else {
		sb_add(sb, " has changed since");
		if (e->text)
			source_from_text(&saved, "", e->text, e->len);
		if (e->text && saved_file_add_inclusions(&saved, e, &why)) {
			sb_add(sb, ": ");
			add_differences(sb, &saved, current, now);
		}
	}
	model_free(now);
}

void sb_add_file_changes(struct strbuf *sb, const struct saved_session *e)
{
	CLEANUP(source_release) struct source current = {0};
	const char *why;

	sb_add_file_name(sb, e->about.file);
	if (!*e->about.path && *e->about.file == '<' && strcmp(e->about.file, "<stdin>") != 0)
		sb_add(sb, " is built in"); /* "<demo>" or a lesson */
	else if (*e->about.path && !saved_file_read(&current, e->about.path, &why))
		sb_addf(sb, " is no longer readable (%s)", why);
	else if (*e->about.path && load_is_placement_file(&current))
		add_compared(sb, &current, e);
	else /* exports, manifests and standard input: the saved text is not theirs */
		sb_add(sb, ": changes since then are not known");
}
