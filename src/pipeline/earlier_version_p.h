/* earlier_version - a placement as it was at the revision of --new-only */
#ifndef PIPELINE_EARLIER_VERSION_P_H
#define PIPELINE_EARLIER_VERSION_P_H

#include "diff/diff.h"
#include "input/file_version.h"
#include "pipeline/stages_p.h"

struct earlier_version {
	struct file_version file; /* without a model if there is no valid version */
	/* [side][shard] shards whose findings can't differ, or NULL */
	bool *unchanged[DIFF_SIDES];
	const struct diag_list *findings; /* one for each shard; NULL unless it was evaluated */
	/* for exports, which are checked with what was down then */
	struct evaluation evaluation;
	struct file_findings of_exports;
};

/* Fills a zeroed `ret`, which must not move, if --new-only is set. Returns an exit status. */
int earlier_version_load(struct check_run *c, const struct loaded_file *now,
                         struct earlier_version *ret);
/* Sets v->findings if there is a valid version. */
void earlier_version_evaluate(struct check_run *c, struct earlier_version *v);
void earlier_version_release(struct earlier_version *v);

#endif
