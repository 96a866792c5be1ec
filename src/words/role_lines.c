/* role_lines - says that a product may choose roles that do worse than the listed ones */
#include "words/role_lines.h"

#include "words/phrases.h"

enum { ROLE_LINES = 3 };

void sb_add_worse_roles(struct strbuf *sb, const struct model *m, const struct worse_roles *w)
{
	const char *harm = w->stops ? "stops" : "risks more data";

	if (w->place != NO_PLACE)
		sb_add_phrase(sb, m, "with other roles, {service %u} %s if {place %u} fails", w->service,
		              harm, w->place);
	else
		sb_add_phrase(
			sb, m,
			"with other roles, {service %u} %s after {count %u} {kind %u} [failure|failures]",
			w->service, harm, w->failures, w->level);
}

/* Ends the lines about other roles, and limits a headline that gives the all-clear. */
static void conclude_worse_roles(struct document *doc, size_t nhidden)
{
	if (nhidden)
		document_line(doc, LABEL_RISK, "other roles are also worse for %zu more", nhidden);
	document_line(doc, LABEL_TERMS,
	              "other roles: any restart can change the primary and synchronous standbys");
	if (doc->verdict && doc->tone < TONE_BAD) {
		doc->verdict = document_text(doc, "%s with the listed roles", doc->verdict);
		doc->tone = TONE_WARNING;
	}
}

void document_add_worse_roles(struct document *doc, struct analysis *a, uint32_t most)
{
	CLEANUP(vec_release) worse_roles_list all = {0};

	worse_roles_find(a, most, &all);
	if (!all.len)
		return;
	const size_t shown = document_limit(doc, all.len, ROLE_LINES);

	ARRAY_EACH(one, all.at, shown)
		document_line(doc, LABEL_RISK, "%s",
		              TEXT(&doc->arena, sb_add_worse_roles, doc->model, one));
	conclude_worse_roles(doc, all.len - shown);
}
