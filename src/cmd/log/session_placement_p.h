/* session_placement - the placement that a saved session had on the screen, with its edits */
#ifndef CMD_LOG_SESSION_PLACEMENT_P_H
#define CMD_LOG_SESSION_PLACEMENT_P_H

#include "output/log/log_report.h"

/*
 * Applies the edits of a session to its saved text, and compares the result with the files on disk.
 * The caller frees the list of edits; texts are in the arena.
 */
struct session_placement find_session_placement(const struct saved_session *e, struct arena *arena);

#endif
