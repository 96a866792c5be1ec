/* reasons - says in one line why the failures of a finding stop a shard or lose its data */
#include "check/check_p.h"
#include "words/reason_words.h"
#include "words/vocabulary.h"

const char *loss_words(const struct check *c, struct missing_data missing)
{
	if (!(missing.flags & LOSS_FLAGS))
		return "can lose writes";
	return TEXT(&c->diags->arena, sb_add_loss_predicate, missing);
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
