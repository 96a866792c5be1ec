/* latency_text - the text of latency */
#ifndef CMD_LATENCY_LATENCY_TEXT_P_H
#define CMD_LATENCY_LATENCY_TEXT_P_H

#include "cmd/latency/latency_report.h"

void print_latency_text(FILE *out, const struct latency_report *r);

#endif
