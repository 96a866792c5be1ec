/* caveat_lines - says what a failure does although no service stops */
#include "words/caveat_lines.h"

#include "words/unknown_words.h"

enum { MAX_CAVEAT_LINES = 4 };

const char *document_caveat(struct document *doc, const struct failure_caveat *caveat)
{
	static const char *const states[CAVEAT_KINDS] = {[CAVEAT_DOUBT] = "in doubt",
	                                                 [CAVEAT_OVERLOAD] = "overloaded",
	                                                 [CAVEAT_CUT_OFF] = "cut off"};
	const char *subject = caveat->service == NO_SERVICE ?
	                          "the result" :
	                          document_text(doc, "{service %u}", caveat->service);

	if (caveat->second)
		return document_text(doc, "if {place %u} and {place %u} fail, %s is %s", caveat->place,
		                     caveat->second, subject, states[caveat->kind]);
	return document_text(doc, "if {place %u} fails, %s is %s", caveat->place, subject,
	                     states[caveat->kind]);
}

static void add_caveat_line(struct document *doc, const struct failure_caveat *caveat)
{
	if (caveat->unknown)
		document_line(doc, LABEL_UNCERTAIN, "if {place %u} fails: %s", caveat->place,
		              TEXT(&doc->arena, sb_add_unknown, doc->model, caveat->unknown));
	else
		document_line(doc, LABEL_RISK, "%s", document_caveat(doc, caveat));
}

static bool repeats_caveat(const caveat_list *earlier, const struct failure_caveat *caveat)
{
	for (size_t i = earlier->len;
	     i-- > 0 && (caveat->unknown || earlier->at[i].service == caveat->service);)
		if (earlier->at[i].kind == caveat->kind && earlier->at[i].unknown == caveat->unknown)
			return true;
	return false;
}

void document_add_caveats(struct document *doc, struct analysis *a, struct caveat_filter only)
{
	CLEANUP(vec_release) caveat_list all = {0}, distinct = {0};

	if (!list_caveats(a, only, &all))
		document_line(doc, LABEL_NOT_CHECKED, CAVEATS_NOT_CHECKED);
	VEC_EACH(caveat, &all)
		if (!repeats_caveat(&distinct, caveat))
			vec_push(&distinct, *caveat);
	const size_t shown = document_limit(doc, distinct.len, MAX_CAVEAT_LINES);

	ARRAY_EACH(caveat, distinct.at, shown)
		add_caveat_line(doc, caveat);
	if (shown < distinct.len)
		document_line(doc, LABEL_RISK, "and {count %zu} more", distinct.len - shown);
}

bool document_add_cut_off_services(struct document *doc, const struct state *s)
{
	CLEANUP(vec_release) caveat_list all = {0};

	list_cut_off_services(s, &all);
	VEC_EACH(one, &all)
		document_line(doc, LABEL_RISK, "{service %u} runs, but is cut off until {place %u} is back",
		              one->service, one->place);
	return all.len;
}
