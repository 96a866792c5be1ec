/*
 * baseline - suppresses the findings that a baseline lists, and keeps it up to date
 *
 * A run often checks only some inputs. Entries about other ones are neither stale nor removed.
 */
#ifndef PIPELINE_BASELINE_P_H
#define PIPELINE_BASELINE_P_H

#include "pipeline/stages_p.h"

/*
 * Returns the baseline for the current settings, which belongs to the run, or NULL if there is none
 * or it is invalid. The first call reads it and reports its errors.
 */
struct open_baseline *find_baseline(struct check_run *c);
/* Returns whether a text has the key that marks a baseline. */
bool is_baseline_file(const struct source *source);
/*
 * Moves the findings that the baseline accepts to `f->suppressed`, and explains those that got
 * worse. `f` must have a separate finding for each shard.
 */
void apply_baseline(struct check_run *c, const struct checked_file *checked,
                    struct finding_list *f);
/*
 * Reports stale entries, or replaces the file if an option says so. Call it after all inputs. Does
 * neither if the run is incomplete. With --new-only or --after, no entry is reported as stale.
 */
void finish_baselines(struct check_run *c);
/* Prints a line for each baseline that can be upgraded or tightened. It is not a finding. */
void print_baseline_advice(const struct check_run *c);
void release_baselines(struct check_run *c);

#endif
