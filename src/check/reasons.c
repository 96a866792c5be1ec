/* reasons - says in one line why the failures of a finding stop a shard or lose its data */
#include "check/check_p.h"
#include "output/words/reason_words.h"

const char *loss_words(enum data_verdict data)
{
	if (data == DATA_LOST)
		return "loses its data";
	return data == DATA_BACKUP ? "loses all but its backup" : "loses recent writes";
}

void add_failure_reason(struct strbuf *sb, const struct check *c, const struct finding_text *w,
                        const struct shard_why *why, enum target target)
{
	CLEANUP(reasons_release) struct reason_list reasons = {.why = why};
	const struct failed_places failed = {w->failed.at, w->failed.len};
	const struct outcome *before = evaluate_outcome(c->engine, class_of(c, why->shard)->start);

	if (target == TARGET_DATA)
		reasons_for_loss(&reasons, failed, before->leader);
	else
		reasons_for_stop(&reasons, failed);
	if (c->is_dependency)
		sb_add_reasons_by_name(sb, &reasons);
	else
		sb_add_reasons(sb, &reasons);
}
