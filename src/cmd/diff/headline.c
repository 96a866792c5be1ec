/* headline - the verdict of a comparison in one line, and what qualifies it */
#include "cmd/diff/diff_text_p.h"
#include "diff/diff_result.h"
#include "words/name_words.h"
#include "words/phrases.h"

enum { HEADLINE_NAMES = 3 };

bool diff_has_services_in_common(const struct diff *d)
{
	for (uint32_t s = 0; s < diff_model(d, DIFF_NEW)->nservices; s++)
		if (d->services[DIFF_NEW][s] != NO_MATCH)
			return true;
	return !diff_model(d, DIFF_NEW)->nservices || !diff_model(d, DIFF_OLD)->nservices;
}

static const char *choose_headline(const struct diff *d)
{
	if (!diff_has_services_in_common(d) && d->senses & DIFF_WORSE)
		return "{file %s} is worse than {file %s}, and has no service in common with it";
	if (!diff_has_services_in_common(d))
		return "{file %s} has no service in common with {file %s}";
	if (d->senses & DIFF_WORSE && d->senses & DIFF_BETTER)
		return "{file %s} is worse than {file %s}, but better in some respects";
	if (d->senses & DIFF_WORSE)
		return "{file %s} is worse than {file %s}";
	if (d->senses & DIFF_BETTER)
		return "{file %s} is better than {file %s}";
	if (d->senses)
		return "{file %s} is neither worse nor better than {file %s}";
	return "{file %s} has no relevant differences from {file %s}";
}

/* Returns a sentence about the setbacks of one kind, or NULL if there is none. */
static const char *describe_setbacks(struct document *doc, const struct diff *d,
                                     const setbacks *all, enum setback_kind kind)
{
	static const char *const sentences[SETBACK_KINDS] = {
		[SETBACK_REMOVED] = "it removes %s",
		[SETBACK_SPLIT_BRAIN] = "%s can now have a split brain",
		[SETBACK_PARTITION] = "a partition can now do more harm to %s",
		[SETBACK_SHARED] = "a shared domain can now stop %s",
		[SETBACK_DATA] = "%s can now lose more data in some failures",
		[SETBACK_REQUESTS] = "some failures now stop more requests to %s",
		[SETBACK_PROTECTION] = "it removes a safeguard against lost writes from %s",
		[SETBACK_CLAIM] = "it makes a new claim about %s that faultline can't verify",
		[SETBACK_PROVIDER] = "a new external provider can stop %s",
		[SETBACK_MISSED_READS] = "reads of %s can now miss the latest write",
		[SETBACK_TOLERANCE] = "it now takes fewer simultaneous failures to harm %s",
		[SETBACK_ANTI_AFFINITY] = "it loosens the anti-affinity of %s",
		[SETBACK_TIME] = "%s can now take longer to recover",
	};
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	VEC_EACH(one, all)
		if (one->kind == kind)
			vec_push(&services, one->service);
	if (!services.len)
		return NULL;
	return document_text(doc, sentences[kind],
	                     TEXT(&doc->arena, sb_add_list_of,
	                          diff_model(d, kind == SETBACK_REMOVED ? DIFF_OLD : DIFF_NEW),
	                          services.at, services.len, HEADLINE_NAMES, sb_add_name_of_service));
}

void diff_describe_headline(struct document *doc, const struct diff *d)
{
	const char *now = d->files[DIFF_NEW].name, *old = d->files[DIFF_OLD].name;
	CLEANUP(vec_release) setbacks all = {0};

	diff_list_setbacks(d, &all);
	if (!all.len || !diff_has_services_in_common(d)) {
		document_headline(doc, NULL, TONE_PLAIN, choose_headline(d), now, old);
		return;
	}
	const enum setback_kind gravest = all.at->kind;

	document_headline(doc, NULL, TONE_PLAIN, "{file %s} has changed since {file %s}: %s", now, old,
	                  describe_setbacks(doc, d, &all, gravest));
	VEC_KEEP(one, &all, one->kind != gravest && !one->is_listed);
	for (enum setback_kind kind = 0; kind < SETBACK_KINDS; kind++) {
		const char *sentence = describe_setbacks(doc, d, &all, kind);

		if (sentence)
			document_line(doc, LABEL_COST, "%s", sentence);
	}
}
