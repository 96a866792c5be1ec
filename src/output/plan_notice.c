/* plan_notice - says that an answer is about a plan */
#include "output/plan_notice.h"

#include "model/unknowns.h"
#include "words/phrases.h"

bool plan_notice_print(FILE *out, const struct model *m)
{
	const struct unknown *plan = model_find_saved_plan(m);

	if (plan && plan->pos.file < m->nfiles)
		phrase_print(out, NULL,
		             "planned: this answer assumes that the steps at {file %s}:%u are done\n",
		             m->files[plan->pos.file], plan->pos.line);
	return plan;
}
