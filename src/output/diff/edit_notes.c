/* edit_notes - the lines about edits that count in a way of their own */
#include "analysis/diff/diff_result.h"
#include "output/diff/diff_text_p.h"
#include "output/words/phrases.h"

enum { NOTES_SHOWN = 4 };

void diff_add_applied_edits(struct document *doc, const struct diff *d)
{
	static const char *const reasons[] = {
		[APPLIED_SETTING] = "{service %u} needs this '{text %s}' to pass 'faultline check'",
		[APPLIED_FACT] = "{service %u} states '{text %s}', which was assumed before",
		[APPLIED_SWITCHOVER] = "{service %u} has switched over, and is no worse itself",
	};
	const size_t shown = document_limit(doc, d->applied.len, NOTES_SHOWN);

	ARRAY_EACH(edit, d->applied.at, shown)
		document_line(doc, LABEL_WHY, "%s",
		              TEXT(&doc->arena, sb_add_phrase, diff_model(d, DIFF_NEW), reasons[edit->kind],
		                   edit->service, applied_edit_key(edit)));
	if (shown < d->applied.len)
		document_line(doc, LABEL_WHY, "and %zu more", d->applied.len - shown);
}

void diff_add_changed_claims(struct document *doc, const struct diff *d)
{
	const size_t shown = document_limit(doc, d->claims.len, NOTES_SHOWN);

	ARRAY_EACH(c, d->claims.at, shown)
		document_line(
			doc, LABEL_ASSUMES, "%s, which is a changed claim and no improvement",
			TEXT(&doc->arena, sb_add_phrase, diff_model(d, DIFF_NEW),
		         c->needed == NO_SERVICE ? "{service %u} no longer has any data" :
		                                   "requests to {service %u} never touch {service %u}",
		         c->service, c->needed));
	if (shown < d->claims.len)
		document_line(doc, LABEL_ASSUMES, "and %zu more", d->claims.len - shown);
}
