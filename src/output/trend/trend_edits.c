/* trend_edits - what was edited between two recorded checks */
#include "output/trend/trend_edits_p.h"

#include <string.h>

#include "base/table.h"

#define EDITS_SHOWN 3

/* Adds a setting to the set, or a service for an empty text. Returns whether it was new. */
static bool add_known(struct table *known, const char *service, const char *text)
{
	const uint64_t key = hash_text(hash_text(0, service), text);
	const bool is_new = table_first(known, key) == TABLE_END;

	if (is_new)
		table_add(known, key, 0);
	return is_new;
}

/* Lists the services and settings of a check that another one doesn't have. */
static void list_missing(struct document *doc, const struct saved_check *check,
                         const struct saved_check *other, const char *verb, change_texts *ret)
{
	CLEANUP(table_release) struct table known = {0};
	const char *whole = ""; /* the last service that is missing as a whole */

	VEC_EACH(s, &other->settings) {
		add_known(&known, s->service, "");
		add_known(&known, s->service, s->text);
	}
	VEC_EACH(s, &check->settings)
		if (add_known(&known, s->service, "")) {
			whole = s->service;
			vec_push(ret, document_text(doc, "edit: %s service {text %s}", verb, whole));
		} else if (strcmp(s->service, whole) != 0 && add_known(&known, s->service, s->text)) {
			vec_push(ret, document_text(doc, "edit of {text %s}: %s {text %s}", s->service, verb,
			                            s->text));
		}
}

void list_recorded_edits(struct document *doc, const struct saved_check *before,
                         const struct saved_check *after, change_texts *ret)
{
	CLEANUP(vec_release) change_texts all = {0};

	if (before->settings.len && after->settings.len) {
		list_missing(doc, before, after, "removed", &all);
		list_missing(doc, after, before, "added", &all);
	}
	if (!all.len && strcmp(before->file.hash, after->file.hash) != 0)
		vec_push(&all, "edit: the file changed; no details were recorded");
	const size_t shown = document_limit(doc, all.len, EDITS_SHOWN);

	ARRAY_EACH(text, all.at, shown)
		vec_push(ret, *text);
	if (shown < all.len) {
		vec_push(ret, document_text(doc, "and %zu more edits", all.len - shown));
		document_line(doc, LABEL_MORE, "--verbose shows every row");
	}
}
