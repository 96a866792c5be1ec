/* missed_while_drained - requirements that are missed until drained domains return */
#include "advice/missed_while_drained.h"

#include <string.h>

#include "advice/adviser.h"
#include "check/rule_list.h"

void advise_missed_while_drained(struct analysis *a, const char *service,
                                 struct finding_filter filter, const struct suggestions *found,
                                 struct diag_list *diags, word_list *ret)
{
	const struct state *start = analysis_start(a);
	bool is_drained = start && state_count_marks(start, MARK_DRAINED);

	if (!is_drained || found->unsolved.len || found->missed.all.len || found->shards.len)
		return;
	check_model(a, CHECK_MERGED, NULL, diags);
	if (filter.apply)
		filter.apply(filter.with, diags);
	diag_sort(diags);
	DIAG_EACH(d, diags) {
		bool other = service && d->service && strcmp(d->service, service) != 0;

		if (strstr("FL201 FL202 FL203", d->code) && !other)
			vec_push(ret, d->message);
	}
}
