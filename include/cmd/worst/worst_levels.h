/* worst_levels - prints the worst failures of each level, as soon as they are ranked */
#ifndef CMD_WORST_WORST_LEVELS_H
#define CMD_WORST_WORST_LEVELS_H

#include "analysis/analysis.h"
#include "output/format.h"
#include "output/print_document.h"

struct worst_question {
	const char *file; /* name of the placement, for JSON */
	const struct model *model;
	struct analysis *analysis;
	uint8_t level; /* of the failing domains, LEVEL_SHARED, or 0 for all levels */
	uint64_t size; /* number of simultaneous failures */
	uint64_t top;  /* number of sets to list for each target */
	enum format format;
	struct text_look look;
};

/* Ranks the failures with analysis_worst, and prints the whole result of `faultline worst`. */
void worst_print_levels(FILE *out, const struct worst_question *q);

#endif
