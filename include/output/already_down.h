/* already_down - the line of an answer that names what was down when a cluster was exported */
#ifndef OUTPUT_ALREADY_DOWN_H
#define OUTPUT_ALREADY_DOWN_H

#include "output/export_status.h"
#include "words/document/document.h"

/* Adds the line, unless `now` is NULL or nothing was down. */
static inline void add_already_down(struct document *doc, const struct export_status *now)
{
	CLEANUP(sb_release) struct strbuf down = {0};

	if (!now || !export_status_any_down(now))
		return;
	sb_add_down(&down, now);
	if (now->scenario)
		document_line(doc, LABEL_DOWN_ALREADY, "%s (scenario '{text %s}')", sb_text(&down),
		              now->scenario);
	else
		document_line(doc, LABEL_DOWN_ALREADY, "%s", sb_text(&down));
}

#endif
