/* already_down - the line of an answer that names what was down when a cluster was exported */
#ifndef OUTPUT_ALREADY_DOWN_P_H
#define OUTPUT_ALREADY_DOWN_P_H

#include "output/document/document.h"
#include "output/export_status.h"

/* `now` may be NULL. */
static inline void add_already_down(struct answer_form *a, const struct export_status *now)
{
	CLEANUP(sb_release) struct strbuf down = {0};

	if (!now || !any_down(now))
		return;
	sb_add_down(&down, now);
	if (now->scenario)
		answer_line(a, LABEL_DOWN_ALREADY, "%s (scenario '{text %s}')", sb_text(&down),
		            now->scenario);
	else
		answer_line(a, LABEL_DOWN_ALREADY, "%s", sb_text(&down));
}

#endif
