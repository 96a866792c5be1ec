/* loss_report - the probability of data loss if random domains fail at the same time. */
#ifndef CMD_ODDS_LOSS_REPORT_H
#define CMD_ODDS_LOSS_REPORT_H

#include <stdint.h>
#include <stdio.h>

#include "analysis/analysis.h"
#include "output/format.h"
#include "output/print_document.h"

struct loss_report {
	const char *file;
	uint8_t level;
	uint32_t kill; /* how many domains of the level fail */
	uint64_t seed; /* for simulated results */
	struct text_look look;
};

/* Runs analysis_fleet_loss() and prints the results. r->kill can't exceed odds_loss_domains(). */
void loss_print(FILE *out, enum format format, struct analysis *a, const struct loss_report *r);

#endif
