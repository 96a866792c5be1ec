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
		[APPLIED_ASSUMPTION] = "{service %u} stays within its limit with the '{text %s}' that is "
		                       "assumed for its new system",
		[APPLIED_SWITCHOVER] = "{service %u} has switched over, and is no worse itself",
	};
	const size_t shown = document_limit(doc, d->applied.len, NOTES_SHOWN);

	ARRAY_EACH(edit, d->applied.at, shown)
		document_line(doc, LABEL_WHY, "%s",
		              TEXT(&doc->arena, sb_add_phrase, diff_model(d, DIFF_NEW), reasons[edit->kind],
		                   edit->service, setting_without_sections(edit->key)));
	if (shown < d->applied.len)
		document_line(doc, LABEL_WHY, "and %zu more", d->applied.len - shown);
}

void diff_add_enough_values(struct document *doc, const struct diff *d)
{
	size_t shown = 0;

	VEC_EACH(c, &d->enough)
		if (d->senses & DIFF_WORSE && (shown++ < NOTES_SHOWN || doc->is_verbose))
			document_line(doc, LABEL_FIX,
			              "set '{text %s}: {text %s}' for {service %u}, which is enough and costs less",
			              setting_without_sections(c->setting.key), c->setting.value, c->service);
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
