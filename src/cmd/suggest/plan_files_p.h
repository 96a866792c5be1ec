/* plan_files - writes a plan to disk, and finds the other placements that it breaks */
#ifndef CMD_SUGGEST_PLAN_FILES_P_H
#define CMD_SUGGEST_PLAN_FILES_P_H

#include "cmd/suggest/saved_plan_p.h"

/*
 * Replaces the changed files, and sets `files` and `broken_roots` of the plan's steps. Returns
 * false with the reason.
 */
bool plan_files_write(struct saved_plan *plan, const struct source *on_disk, struct strbuf *why);

#endif
