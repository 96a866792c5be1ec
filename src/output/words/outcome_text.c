/* outcome_text - all rows and labeled lines about a state */
#include "output/words/outcome_text.h"

void answer_add_state_lines(struct answer_form *a, const struct outcome_table *t,
                            const struct ways_out *ways, enum detail detail)
{
	answer_add_sides(a, t);
	answer_add_causes(a, t, detail);
	answer_add_ways_out(a, t, ways, detail);
	answer_add_pauses(a, t, detail);
}

void answer_add_state(struct answer_form *a, const struct outcome_table *t,
                      const struct ways_out *ways, enum detail detail)
{
	answer_add_outcome_rows(a, t, TENSE_NOW, detail);
	answer_add_state_lines(a, t, ways, detail);
}
