/*
 * extend_survive - adds failures to a `survive` in place
 *
 * A new value would drop the comments inside the old one, such as ignore comments, and the keys
 * `load` and `min_replicas`.
 */
#include "loader/rewrite/rewrite_p.h"

#include <string.h>

#include "base/shell_words.h"
#include "model/requirements.h"

struct survive_writer {
	const struct source *source;
	struct arena *arena;
	text_changes changes;
};

/* Lists the failures of a target in a value from advice: "[az, rack]" or "{data: [az]}". */
static void list_new_failures(struct arena *arena, const char *value, enum target target,
                              word_list *ret)
{
	const char *key = arena_printf(arena, "%s: [", target_names[target]);
	const char *at = *value == '{' ? strstr(value, key) : value;

	at = at ? strchr(at, '[') : NULL;
	while (at && *at && *at != ']') {
		at += strspn(at, "[, ");
		const size_t len = strcspn(at, ",]");

		if (len)
			vec_push(ret, arena_strndup(arena, at, len));
		at += len;
	}
}

/* Removes a written failure from a list. Returns false if the list lacks it. */
static bool take_written(const struct text_node *item, word_list *failures)
{
	const size_t before = failures->len;

	if (item->kind == EVENT_SCALAR)
		VEC_KEEP(failure, failures, strcmp(*failure, item->text) != 0);
	return failures->len < before;
}

static void add_flow_list(struct strbuf *sb, const word_list *failures)
{
	sb_addc(sb, '[');
	VEC_EACH(failure, failures)
		sb_addf(sb, failure == failures->at ? "%s" : ", %s", *failure);
	sb_addc(sb, ']');
}

/* Appends the failures that a list lacks. Returns false if it has one that has to go. */
static bool extend_list(struct survive_writer *w, const struct text_node *list, word_list *failures)
{
	struct strbuf added = {0};

	if (list->kind != EVENT_LIST || !list->first) {
		vec_push(&w->changes, (struct text_change){list->start, list->end,
		                                           TEXT(w->arena, add_flow_list, failures)});
		return list->end > list->start;
	}
	for (const struct text_node *item = list->first; item; item = item->next)
		if (!take_written(item, failures))
			return false;
	VEC_EACH(failure, failures) {
		sb_add_item_separator(&added, w->source, list);
		sb_add(&added, *failure);
	}
	end_list(w->source, list, list->last, sb_to_arena(&added, w->arena), &w->changes);
	return true;
}

/* Extends the list of each target, and puts those that the mapping lacks before its first key. */
static bool extend_mapping(struct survive_writer *w, const struct text_node *mapping,
                           const char *value)
{
	const size_t start = mapping->first->start;
	CLEANUP(sb_release) struct strbuf keys = {0};

	for (enum target t = 0; t < TARGETS; t++) {
		const struct text_node *key = find_own_key(mapping, target_names[t]);
		CLEANUP(vec_release) word_list failures = {0};

		list_new_failures(w->arena, value, t, &failures);
		if (!failures.len || (key && !extend_list(w, key->next, &failures)))
			return false;
		if (key)
			continue;
		sb_addf(&keys, "%s: ", target_names[t]);
		add_flow_list(&keys, &failures);
		sb_add_separator(&keys, w->source, mapping->flow, start, "");
	}
	if (keys.len)
		vec_push(&w->changes,
		         (struct text_change){start, start, arena_strdup(w->arena, keys.text)});
	return true;
}

bool extend_survive(const struct source *source, const struct text_node *old, const char *value,
                    struct arena *arena, text_changes *ret)
{
	struct survive_writer w = {source, arena, .changes = {0}};
	CLEANUP(vec_release) word_list failures = {0};
	bool is_extended = false;

	list_new_failures(arena, value, TARGET_WRITES, &failures);
	if (old->kind == EVENT_MAPPING && old->first)
		is_extended = extend_mapping(&w, old, value);
	else if (old->kind == EVENT_LIST && old->first && *value == '[')
		is_extended = extend_list(&w, old, &failures);
	ARRAY_EACH(change, w.changes.at, is_extended ? w.changes.len : 0)
		vec_push(ret, *change);
	vec_free(&w.changes);
	return is_extended;
}
