/* export_scenario - writes a saved session as a scenario */
#ifndef CMD_LOG_EXPORT_SCENARIO_P_H
#define CMD_LOG_EXPORT_SCENARIO_P_H

#include "output/log/log_report.h"
#include "sql/journal/journal.h"

/*
 * Writes a new file with the session's steps as a scenario, and its placement if possible. With the
 * path "-", prints only the scenario. Returns an exit status. A session without steps in force is
 * an error.
 */
int export_scenario(const char *path, const struct saved_session *e,
                    const struct session_placement *p);

#endif
