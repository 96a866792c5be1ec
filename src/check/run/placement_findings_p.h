/* placement_findings - runs the rules on a loaded placement, and removes suppressed findings */
#ifndef CHECK_RUN_PLACEMENT_FINDINGS_P_H
#define CHECK_RUN_PLACEMENT_FINDINGS_P_H

#include "check/run/check_run_p.h"
#include "input/command_input.h"
#include "output/export_status.h"

/* what the rules need for a loaded model */
struct evaluation {
	struct engine *engine;
	struct start_point start;
	struct export_status now;
};

void file_findings_release(struct file_findings *f);

/* Removes findings that are suppressed by comments in the file or settings, or not selected. */
void filter_findings(const struct check_run *c, const struct selection *selection,
                     const ignore_comment_list *ignore_comments, struct file_findings *f);

/*
 * Records the findings for `trend`, also those that --select and --ignore hide. Ignore comments and
 * settings still apply. Does nothing without a journal.
 */
void record_unfiltered_findings(struct check_run *c, const ignore_comment_list *ignore_comments,
                                const struct file_findings *f);

/*
 * Returns whether a report or the journal needs findings with one cause merged. The journal always
 * does, so that its counts don't depend on the format.
 */
bool wants_merged_findings(const struct check_run *c);

/*
 * Runs the rules and removes suppressed findings. If something was down when a cluster was
 * exported, the healthy state is checked, too. `by_shard`: gets the same findings separately for
 * each shard; NULL if the reports don't need both forms. Also sets f->results, and records the
 * findings if there is a journal.
 */
void run_rules(struct check_run *c, struct file_findings *f, struct file_findings *by_shard);
/* Tries fixes for the findings that are left. */
void advise_file(struct file_findings *f);

/*
 * Sets the analyses of `f` for the state after --after, or after what was down in an export.
 * Returns an exit status. end_evaluation must be called in any case.
 */
int begin_evaluation(struct check_run *c, struct file_findings *f, struct evaluation *ret);

void end_evaluation(struct file_findings *f, struct evaluation *e);

#endif
