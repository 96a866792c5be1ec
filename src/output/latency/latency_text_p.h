/* latency_text - the text of latency */
#ifndef OUTPUT_LATENCY_LATENCY_TEXT_P_H
#define OUTPUT_LATENCY_LATENCY_TEXT_P_H

#include "output/latency/latency_report.h"

void print_latency_text(FILE *out, const struct latency_report *r);

#endif
