/*
 * diff_files - runs `diff` on two files, on a git revision, or as a diff driver
 *
 * This directory finds, loads and checks the two versions of a file, each a struct file_version
 * (file_version.h). src/diff compares them, and diff_report.h prints the result.
 *
 * Both versions are checked with the same options and today's settings, so that only a change of
 * the file itself makes a difference.
 */
#ifndef CMD_DIFF_DIFF_FILES_H
#define CMD_DIFF_DIFF_FILES_H

#include <stdbool.h>

#include "input/request.h"

enum diff_format { DIFF_TEXT, DIFF_JSON, DIFF_MARKDOWN };

/* The changes that cause exit status 1. */
enum fail_on_change {
	FAIL_BY_DEFAULT, /* changes for the worse, but none in a diff driver */
	FAIL_ON_WORSE,
	FAIL_ON_ANY,
	FAIL_ON_NO_CHANGE, /* never fails */
};

struct diff_options {
	const char *revision; /* --git: compare each file with its version there; or NULL */
	int format;           /* enum diff_format */
	int fail_on;          /* enum fail_on_change */
};

/* Returns whether the words are the arguments that git passes to an external diff driver. */
bool diff_files_is_driver(const struct input_request *in, const struct diff_options *set);
/* Compares the files in `in->words`, and prints the differences. Returns the exit status. */
int diff_files_run(const struct input_request *in, const struct diff_options *set);

#endif
