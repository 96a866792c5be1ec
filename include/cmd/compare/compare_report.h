/*
 * compare_report - failure tolerance, recovery and cost of services side by side.
 *
 * Prints the result of `faultline compare`: a struct file_profiles for each file, with the profiles
 * from analysis/compare.
 */
#ifndef CMD_COMPARE_COMPARE_REPORT_H
#define CMD_COMPARE_COMPARE_REPORT_H

#include <stdio.h>

#include "analysis/compare/profile.h"
#include "output/format.h"
#include "output/print_document.h"

/* the services of a file; `all` has model->nservices elements */
struct file_profiles {
	const char *file;
	const struct model *model;
	struct analysis *analysis;
	struct profile *all;
	uint8_t level; /* the level whose failures the profiles are about */
	bool priced; /* the file sets prices of traffic */
};

/* Prints `n` files. Text has separate tables for each, and CSV has one table for all. */
void compare_print(FILE *out, enum format format, const struct file_profiles *files, size_t n,
                   struct text_look look);

#endif
