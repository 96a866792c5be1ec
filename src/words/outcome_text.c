/* outcome_text - all rows and labeled lines about a state */
#include "words/lost_data.h"
#include "words/outcome_text.h"

void document_add_state_lines(struct document *doc, const struct outcome_table *t,
                              const struct ways_out *ways, enum detail detail)
{
	document_add_sides(doc, t, NULL);
	document_add_causes(doc, t, detail);
	document_add_ways_out(doc, t, ways, detail);
	if (detail == DETAIL_ALL)
		document_add_pauses(doc, t, detail);
	else
		document_add_longest_pauses(doc, t);
}

void document_add_state(struct document *doc, const struct outcome_table *t,
                        const struct ways_out *ways, enum detail detail)
{
	document_add_outcome_rows(doc, t, TENSE_NOW, detail);
	document_add_lost_data(doc, t, detail);
	document_add_state_lines(doc, t, ways, detail);
}
