/* traffic_text - the text of traffic */
#ifndef CMD_TRAFFIC_TRAFFIC_TEXT_P_H
#define CMD_TRAFFIC_TRAFFIC_TEXT_P_H

#include "cmd/traffic/traffic_report.h"

void print_traffic_text(FILE *out, const struct model *m, const struct traffic *t,
                        const struct traffic_report *r);

#endif
